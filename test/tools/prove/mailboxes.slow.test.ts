import { expect, test } from "vitest";
import type { Model } from "../../../src/core/language/model.js";
import { createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { BAGS } from "../../../src/tools/prove/encode/system.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { outgrows } from "../../../src/tools/prove/refute/growth.js";
import { dependentLoops, HEAD, readsOfOrder, traps } from "./mailbox-traps.js";
import { dischargedIn, provableClaims, refutedIn } from "./oracles.js";
import { randomProtocol } from "./random-protocols.js";
import { ample, testSolver } from "./support.js";

const solver = await testSolver();

/** Without a size, N stays symbolic. */
function modelOf(text: string, size?: number): Model {
  const { model, diagnostics } = createCompiler(
    text,
    {},
  )({ every: size ? [] : ["N"], constants: { N: `${size ?? 3}` } });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

const discharged = (model: Model) => dischargedIn(model, solver, provableClaims(model), BAGS);

function encodeAll(text: string): void {
  const system = encode(modelOf(HEAD + text), { room: BAGS });
  system.steps(system.freshState("now"));
}

test.each(traps)("a proof takes account of %s", async (_, body, wrong, right) => {
  const goal = body.includes("invariant") ? "I" : "errors";
  expect(await refutedIn(modelOf(HEAD + body, 5), 50)).toContain(goal);
  encodeAll(body);
  for (const size of [undefined, 5]) {
    expect(discharged(modelOf(HEAD + body, size))).not.toContain(goal);
    expect(discharged(modelOf(HEAD + body.replace(wrong, right), size))).toContain(goal);
  }
});

test.each(dependentLoops)("refuses the loop of %s", (body) => {
  expect(() => encodeAll(body)).toThrow("whose iterations share");
});

test("refuses a loop over compound values", () => {
  expect(() => encodeAll("var s: set of M = {}  action A { for m in s { assert m != Stop } }")).toThrow("compound");
});

test.each([
  "x[q] := max(s[q])",
  "pick p in P { x[q] := min(s[p]) }",
  "x[q] := the p in s[1]: p > q",
  "for p in P { assert max(s[q]) >= p }",
])("refuses one result for all iterations of %s", (body) => {
  const text = `var x: P -> P = any  var s: P -> set of P = any  action A { for q in P { ${body} } }`;
  expect(() => encodeAll(text)).toThrow("differs between the iterations");
});

test.each(readsOfOrder)("refuses %s for a bag", (condition) => {
  expect(() => encodeAll(`channel c of P  action A { when ${condition} }`)).toThrow("the order of the messages");
});

test.each([
  ["when len(c) < 2", "c == [] or head(c) == 1", 4],
  ["when len(c) < 6", "len(c) <= 6 and (forall i in domain(c): c[i] == 1)", 8],
  ["", "forall m in c: m == 1", BAGS],
])("the checker finds the encoding for a send %s with the claim %s", (guard, claim, room) => {
  const problem = new Problem({
    text: `${HEAD}channel c of P  action A { ${guard}  send 1 to c }  invariant I: ${claim}`,
  });
  const { failures, induction } = new Checker(problem, solver).attempt([0], { deadline: ample(), querySeconds: 600 });
  expect([failures.size, induction.obligations.system.room]).toEqual([0, room]);
  expect(outgrows(16, problem.model)).toBe(room === BAGS);
});

test("a check confirms what is proved of random protocols for every N", { timeout: 3_600_000 }, async () => {
  const [first, count] = [Number(process.env.SEED ?? 1), Number(process.env.SPECS ?? 4)];
  const [proved, refuted] = [new Set<string>(), new Set<string>()];
  for (let seed = first; seed < first + count; seed++) {
    const text = randomProtocol(seed);
    const model = modelOf(text);
    const names = discharged(model);
    for (const name of names) proved.add(name);
    for (const size of [2, 3, 4]) {
      for (const name of await refutedIn(modelOf(text, size), 300)) {
        expect(names, `seed ${seed}, N = ${size}`).not.toContain(name);
        refuted.add(name);
      }
    }
    const options = { solver, model: modelOf(text, 2 + (seed % 2)) };
    const { difference } = compareEncoding(encode(model, { room: BAGS }), provableClaims(model), options);
    expect(difference, `seed ${seed}`).toBeUndefined();
  }
  // I3 needs the intersection of two quorums.
  expect(proved).toContain("I3");
  expect(refuted.size).toBeGreaterThan(1);
});
