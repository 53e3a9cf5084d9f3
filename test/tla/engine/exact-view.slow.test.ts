import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { hasRemark } from "../../../src/core/contracts/remark.js";
import { check } from "../../../src/features/assembly/check.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { remarkOnView } from "../../../src/tla/engine/views/exact-view.js";
import { oneOf, seeded } from "../../support/mutations.js";
import { modelOf, statuses } from "../packed/modules.js";

const MODULES = Number(process.env.SPECS ?? 200);

/** Returns a module with the listed variables x and y, and the hidden h and s. A few of its parts read those. */
function randomModule(seed: number): { readonly body: string; readonly config: string } {
  const random = seeded(seed);
  const pick = (...options: string[]): string => oneOf(random, options);
  const rarely = (odd: string, usual: string): string => (random(30) === 0 ? odd : usual);
  const number = () => rarely(pick("h", "Cardinality(s)", "Old", "Call(LAMBDA i : h)"), pick("x", "y", "0", "1", "2"));
  const test = () => `${number()} ${pick("=", "#", "#", "<=")} ${number()}`;
  const guard = () => rarely(`ENABLED (h' \\in h..1)`, pick("TRUE", test(), `ENABLED (h' = h + 1 /\\ ${test()})`));
  const listed = (name: string) => pick(`${name}' = (${number()} + 1) % 3`, `${name}' \\in 0..1`, `UNCHANGED ${name}`);
  const write = () =>
    rarely(
      pick("h' \\in h..1", "h' = 2 \\div (2 - h)", "h' = <<1, 2>>[h + 1]", "\\A i \\in 0..1 : h' = (h * i) % 3"),
      pick(
        "h' = (h + 1) % 3",
        "Set(h, (Old + x) % 3)",
        "h' \\in {h, y}",
        "UNCHANGED h",
        "h' = IF x' > h THEN x' ELSE h",
      ),
    );
  const hidden = () => pick(write(), `(${write()}) \\/ (${write()})`, `IF ${test()} THEN ${write()} ELSE ${write()}`);
  const last = () => rarely(pick("h' = 1", "UNCHANGED h", "h' # x", "x \\in s'"), "TRUE");
  const action = () =>
    [guard(), listed("x"), listed("y"), hidden(), pick("s' = s \\cup {h'}", "s' = s \\ {x}", "UNCHANGED s"), last()]
      .map((conjunct) => `(${conjunct})`)
      .join(" /\\ ");
  const subscript = () => (random(8) === 0 ? "vars" : pick("x", "V"));
  const fair = () =>
    `${pick("WF", "SF")}_${subscript()}(${rarely("x' # x /\\ h' = 1", pick("A", "B", "A \\/ C", "Next"))})`;
  const body = `VARIABLES x, y, h, s
vars == <<x, y, h, s>>
V == <<x, y>>
Finer == <<x, y, h % 2>>
Old == h
Call(F(_)) == F(0)
Set(v, e) == v' = e
Init == h \\in 0..${pick("0", "1")} /\\ x = ${pick("0", "h")} /\\ y = 0 /\\ s = {}
A == ${action()}
B == ${action()}
C == ${action()}
Next == A \\/ B \\/ C
Spec == Init /\\ [][Next]_vars /\\ ${fair()} /\\ ${fair()}
Inv == ${test()} \\/ ${test()}
Moves == [][x' # x \\/ ${test()}]_${subscript()}
Live == ${pick("[]<>", "<>[]", "<>")}(${test()})
Bound == ${test()} \\/ x = 0`;
  const bound = pick("", "", "", "CONSTRAINT Bound", "ACTION_CONSTRAINT Bound");
  return { body, config: `SPECIFICATION Spec INVARIANT Inv PROPERTY Moves Live ${bound}` };
}

it("a small search under any view has the verdicts of the search without it", async () => {
  const counts = { exact: 0, smaller: 0, noted: 0, inexact: 0 };
  for (let seed = 0; seed < MODULES; seed++) {
    const { body, config } = randomModule(seed);
    const modelWith = (view: string) => modelOf(body, "", { config: { name: "M.cfg", text: `${config} ${view}` } });
    const model = modelWith(seed % 4 === 0 ? "VIEW Finer" : "VIEW V");
    const { machine, spec } = model as TlaModel;
    const options = { continue: true, engine: "reference" } as const;
    const [viewed, whole] = [await check(model, options), await check(modelWith(""), options)];
    const [verdicts, expected] = [viewed, whole].map((each) => [each.status, statuses(each), each.faults.length > 0]);
    expect(verdicts, `${body}\n${config}`).toEqual(expected);
    if (remarkOnView(machine, present(spec.view), ["Inv", "Moves", "Live"]).code !== "view exact") {
      counts.inexact += 1;
      continue;
    }
    counts.exact += 1;
    if (viewed.counts.states < whole.counts.states) counts.smaller += 1;
    if (hasRemark(viewed, "view exact")) counts.noted += 1;
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(0);
  expect(counts.smaller).toBeGreaterThan(MODULES / 20);
});
