import { expect, test } from "vitest";
import { check } from "../../src/features/assembly/check.js";
import type { TlaModel } from "../../src/tla/engine/model.js";
import { inexactViewOf } from "../../src/tla/engine/views/exact-view.js";
import { oneOf, seeded } from "../support/mutations.js";
import { modelOf, statuses, TRUSTED_VIEW } from "../tla/packed/modules.js";

/* `MODULES=3000 npx vitest run soundness/view-parts.gate` tries more modules. */

const MODULES = Number(process.env.MODULES ?? 60);

/** All keep `r.a` and `f[i].a` at least. */
const VIEWS_OF_R = ["r.a", "[r EXCEPT !.b = 0]", "r"];
const VIEWS_OF_F = [
  String.raw`[i \in N |-> f[i].a]`,
  String.raw`{<<i, [f[i] EXCEPT !.b = 0]>> : i \in DOMAIN f}`,
  "<<f[1], f[2].a>>",
  "[f EXCEPT ![2].b = 0]",
];

function randomModule(seed: number) {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const of = (...items: string[]): string => oneOf(random, items);
  const any = (): string => of("r.b", "f[i].b", "f[1].b", "f[2].b", "1 - r.b");
  const kept = (): string =>
    random(12) === 0 ? any() : of("r.a", "1 - r.a", "f[i].a", "f[3 - i].a", "1 - f[2].a", "i - 1");
  const hidden = (): string => of(any(), kept(), kept());
  const key = (): string => of("i", "i", "1", "2", `1 + (${kept()})`);
  const record = (old: string): string =>
    of(
      `[${old} EXCEPT !.a = ${of(kept(), "1 - @")}]`,
      `[${old} EXCEPT !.b = ${of(hidden(), "1 - @")}, !.a = ${kept()}]`,
      `[a |-> ${kept()}, b |-> ${hidden()}]`,
      `[${of("r", "f[i]", "f[1]")} EXCEPT !.b = ${hidden()}]`,
      `IF ${kept()} = 0 THEN ${old} ELSE ${of("r", "f[2]")}`,
      random(4) === 0 ? `[${old} EXCEPT ![${of('"a"', 'IF i = 1 THEN "a" ELSE "b"')}] = ${hidden()}]` : old,
    );
  const table = (): string =>
    of(
      `[f EXCEPT ![${key()}] = ${record("@")}]`,
      `[f EXCEPT ![${key()}].b = ${hidden()}]`,
      `[f EXCEPT ![${key()}].a = ${kept()}]`,
      String.raw`[j \in N |-> ${record("f[j]")}]`,
    );
  const action = (): string =>
    `((${kept()}) = ${random(2)} /\\ ${of(`r' = (${record("r")}) /\\ f' = f`, `f' = ${table()} /\\ r' = r`)})`;
  // The claims show which combinations of the kept fields are reachable.
  const claims = Array.from({ length: 8 }, (_, at) => `C${at} == 4 * r.a + 2 * f[1].a + f[2].a # ${at}`);
  const body = String.raw`VARIABLES r, f
    N == {1, 2}
    Init == r = [a |-> 0, b |-> 0] /\ f = [i \in N |-> [a |-> 0, b |-> i - 1]]
    Next == \E i \in N : ${Array.from({ length: 3 }, action).join(" \\/ ")}
    V == <<${oneOf(random, VIEWS_OF_R)}, ${oneOf(random, VIEWS_OF_F)}>>
    Own == \A i \in N : (${hidden()}) + (${kept()}) < 2
    ${claims.join("\n")}`;
  return { body, names: ["Own", ...claims.map((_, at) => `C${at}`)] };
}

test("a view that keeps parts, and is exact for a claim, gives it the verdict of the whole search", async () => {
  const counts = { smaller: 0, misleading: 0 };
  for (let seed = 0; seed < MODULES; seed++) {
    const { body, names } = randomModule(seed);
    const config = `INVARIANTS ${names.join(" ")}`;
    const options = { continue: true, engine: "reference" } as const;
    const trusted = await check(modelOf(body, `${config} VIEW V`, TRUSTED_VIEW), options);
    const whole = await check(modelOf(body, config, TRUSTED_VIEW), options);
    const { machine } = modelOf(body, `${config} VIEW V`) as TlaModel;
    for (const name of ["deadlock", ...names]) {
      const isSame = statuses(trusted)[name] === statuses(whole)[name];
      const isExact = inexactViewOf(machine, [name]) === undefined;
      expect(isSame || !isExact, `${name} of\n${body}`).toBe(true);
      counts.smaller += Number(isExact && trusted.counts.states < whole.counts.states);
      counts.misleading += Number(!isSame);
    }
  }
  expect([counts.smaller > MODULES, counts.misleading > 0]).toEqual([true, true]);
});
