import { describe, expect, it } from "vitest";
import { listOmissions } from "../../../src/check/ask-doubts.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import { subjectOf } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { byGroup } from "../../support/remarks.js";
import { formatHeadline, formatVerdict } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

const BASE = String.raw`EXTENDS Naturals
VARIABLES x, ok
Init == x = 0 /\ ok = [i \in {1} |-> TRUE]
Low == x < 2
Next == x' = (IF Low THEN x + 1 ELSE 0) /\ UNCHANGED ok
Spec == Init /\ [][Next]_<<x, ok>>`;

function tlaModel(root: string, config: string, base = BASE) {
  const fileOf = (name: string, body: string) => ({
    name: `${name}.tla`,
    text: `---- MODULE ${name} ----\n${body}\n====`,
  });
  const { name, text } = fileOf("M", root);
  const findModule = (module: string) => (module === "Base" ? fileOf(module, base) : undefined);
  const { model, diagnostics } = compileTla(text, { name, config: { name: "M.cfg", text: config }, findModule });
  expect(diagnostics).toEqual([]);
  return present(model);
}

function omitted(root: string, config = "", base = BASE): string {
  const model = tlaModel(root, `INIT Init NEXT Next ${config}`, base);
  return listOmissions(model).map(subjectOf).join(" ");
}

describe("the definitions that a configuration leaves out", () => {
  it.each([
    ["A == x < 3  B == ENABLED Next  C == <>(x = 1)  D == [][x' # x]_x", "", "A B C D"],
    ["A == ok[1]  B == IF Low THEN TRUE ELSE x = 2  Less(n) == x < n  C == Less(3)", "", "A B C"],
    ["A == x + 1  B == ok  C == {i \\in {1} : Low}  D == 1 < 2  E == x' = 1  F(n) == x < n", "", ""],
    ["A == x < 3  B == x < 4  Both == A /\\ B", "", "Both"],
    ["A == x < 3  B == x < 4  Both == A /\\ B  Always == []A", "INVARIANT A B", ""],
    ["A == x < 3  B == x < 4  Both == A /\\ B", "INVARIANT Both", ""],
    ["A == x < 3  Always == []A  Same == A", "", "A"],
    ["Top == x = 2  A == Top => ok[1]", "", "A"],
    ["A == x < 3  THEOREM Named == Spec => []A  Goal == Spec => []A", "", "A"],
    ["THEOREM Spec => []Low  THEOREM Unknown", "", "Low"],
    ["A == x < 3  Step == A /\\ Next => A'  Other == A /\\ [][Next]_x", "", "A"],
    ["TypeOK == x < 3  A == TypeOK => ok[1]", "INVARIANT A", "TypeOK"],
    ["A == x < 3  Shown == [a |-> A]", "ALIAS Shown", "A"],
    ["A == x < 3", "CONSTRAINT A", ""],
    ['INSTANCE TLC  Stop == x < 3 \\/ TLCSet("exit", TRUE)  A == x < 4', "", "A"],
    ["Top == x = 2  Reset == Top /\\ x' = 0", "", ""],
    ["InitHigh == x \\in {2}  Start == x = 1  Other == Start /\\ [][Next]_x  LeftInit == ~(x = 0)", "", "LeftInit"],
    ["InitOnce == x = 0 \\/ x = 1  InitAny == \\E i \\in {1} : x = i /\\ ok = i", "", "InitOnce"],
    ["Fair == \\A i \\in {1} : WF_x(Next)  Live == Spec /\\ Fair  Goal == Fair => <>Low", "", "Goal"],
    ["I == INSTANCE Base  Refines == I!Spec", "", "Refines"],
    ["I == INSTANCE Base  J == INSTANCE Base WITH x <- x + 1  A == I!Low  B == J!Low", "INVARIANT A", "B"],
  ])("%s, with `%s`", (text, config, names) => {
    expect(omitted(`EXTENDS Base\n${text}`, config)).toBe(names);
  });

  it.each(["EXTENDS Base", "VARIABLES x, ok INSTANCE Base"])("include those of %s", (root) => {
    expect(omitted(root, "INVARIANT B", `${BASE} A == x < 3  B == A /\\ ok[1]  C == x < 4`)).toBe("C");
  });

  it("include the Termination of PlusCal only if a theorem asserts it", () => {
    const algorithm = "(* --algorithm A { variable x = 0; define { Zero == x = 0 } process (P = 1) { a: x := 1 } } *)";
    expect(omitted(algorithm)).toBe("Zero");
    expect(omitted(`${algorithm}\nTHEOREM Spec => Termination`)).toBe("Zero Termination");
  });
});

it.each([
  ["Guess({1, 2})", "Guess"],
  ["A!Guess({1, 2})", "Guess"],
  ["OptionGetOrElse(OptionGuess({1, 2}), 0)", "OptionGuess"],
  ["Guess({1})  Unused == Guess({1, 2})", ""],
])("notes the guesses in %s", (value, names) => {
  expect(omitted(`EXTENDS Option VARIABLE x A == INSTANCE Apalache Init == x = 0 Next == x' = ${value}`)).toBe(names);
});

describe("a headline", () => {
  const HOLDS = "Holds: every reachable state was visited.";
  const steps = (models: string) =>
    modelOf(`spec S\nvar x: 0..1 = 0\naction Flip { x := 1 - x }\ninvariant A: x < 2\ninvariant B: x < 1\n${models}`);

  it.each([
    ["model m { holds A }", `${HOLDS} Not checked: B.`],
    ["model m { holds A }\nmodel n { fails B }", `${HOLDS} Not checked: B.`],
    ["model m { states 2 }", `${HOLDS} No invariant or property was checked. Not checked: A and B.`],
    ["model m { fails B }", "Fails: B. Not checked: A."],
    ["model m { fails B }\nmodel n { holds A }", "Fails: B."],
  ])("of %j", async (models, headline) => {
    expect(formatHeadline(await check(steps(models), { engine: "reference" }), plain)).toBe(headline);
  });

  it("names a predicate of TLA+, which is no finding", async () => {
    const result = await check(tlaModel("EXTENDS Base A == x < 1", "SPECIFICATION Spec"));
    expect(formatHeadline(result, plain)).toBe(`${HOLDS} No invariant or property was checked. Not checked: A.`);
    expect(byGroup(result)).toMatchObject({
      findings: [],
      notes: [{ code: "predicate not checked", details: { entry: "INVARIANT A" } }],
    });
  });

  it("of a simulation also names what it cannot decide", async () => {
    const tla = tlaModel("EXTENDS Base A == x < 1  B == <>Low", "SPECIFICATION Spec PROPERTY B");
    const verdictOf = async (model: typeof tla) => formatVerdict(await simulate(model, { runs: 1, seed: 1 }), plain)[0];
    expect(await verdictOf(tla)).toMatch(/No invariant or property was checked\. Not checked: A and B\.$/);
    expect(await verdictOf(steps("model m { holds A }"))).toMatch(/state\. Not checked: B\.$/);
  });
});
