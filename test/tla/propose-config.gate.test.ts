import { expect, it } from "vitest";
import { completeModule } from "../../src/core/base/pasted-text.js";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { proposeConfig } from "../../src/features/assembly/tla/internal.js";

/** Returns the proposal for a pasted text, which has to compile with it. */
function propose(pasted: string): string {
  const { name, text } = present(completeModule(pasted));
  const config = { name: "M.cfg", text: proposeConfig(text, { name: `${name}.tla` }).join("\n") };
  expect(compileTla(text, { name: `${name}.tla`, config }).diagnostics).toEqual([]);
  return config.text.replaceAll("\n", "; ").replaceAll("CONSTANT ", "");
}

const COUNTER = "VARIABLE x\nInit == x = 0\nNext == x' = 1 - x\n";

it.each([
  ["N, F ASSUME N > 3 * F /\\ F > 0", "N = 4; F = 1"],
  ["N ASSUME N >= 10", "N = 10"],
  ["Nodes, Root ASSUME Root \\in Nodes /\\ Cardinality(Nodes) > 2", "Nodes = {n1, n2, n3}; Root = n1"],
  ["Nodes, Quorums ASSUME \\A q \\in Quorums : q \\subseteq Nodes", "Nodes = {n1, n2}; Quorums = {{n1, n2}}"],
  ["Sizes Big(s) == s > 1 Some == \\E s \\in Sizes : Big(s)", "Sizes = {1, 2}"],
  ["Lossy, NULL Value == IF Lossy THEN NULL ELSE 1", "Lossy = TRUE; NULL = NULL"],
  ['Mode ASSUME Mode \\in {"fast", "slow"}', 'Mode = "fast"'],
  ["Keys None == CHOOSE k : k \\notin Keys", "Keys = {k1, k2}; None = None"],
])("guesses the constants %s", (constants, values) => {
  expect(propose(`CONSTANTS ${constants}\n${COUNTER}`)).toBe(`INIT Init; NEXT Next; ${values}`);
});

it("does not turn a claim into a constraint, which would hide its violations", () => {
  expect(propose(`${COUNTER}SafetyConstraint == x < 1\nStateConstraint == x < 5`)).toBe(
    "INIT Init; NEXT Next; CONSTRAINT StateConstraint; INVARIANT SafetyConstraint",
  );
});

it("takes neither goals nor helpers as invariants", () => {
  const predicates = "Goal == x = 1\nIsZero == x = 0\nLow == x < 1\nSmall == Low \\/ x = 1\nTypeOK == x \\in {5}";
  expect(propose(COUNTER + predicates)).toBe(
    "INIT Init; NEXT Next; \\* INVARIANT Goal; \\* INVARIANT IsZero; INVARIANT Small; INVARIANT TypeOK",
  );
});

it.each([
  "--algorithm A variable x = 0; begin a: x := 1; end algorithm;\nSmall == x < 2",
  "--fair algorithm A { variable x = 0; define { Small == x < 2 } { a: x := 1 } }",
  "(*\n--algorithm A { variable x = 0; { a: x := 1 } } *)\nSmall == x < 2",
  "Here's mine:\n---- MODULE A ----\nVARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x\nSmall == x # 2",
])("completes %j", (text) => {
  expect(propose(text)).toBe("SPECIFICATION Spec; INVARIANT Small");
});

it("leaves other texts alone, and proposes nothing for a module with errors", () => {
  expect(completeModule("// --algorithm A\nvar x: bool = any")).toBeUndefined();
  expect(completeModule("/// A spec.\nspec S\n---- MODULE A ----")).toBeUndefined();
  expect(proposeConfig("---- MODULE A ----\nInit == y\n====", { name: "A.tla" })).toEqual([]);
});

it("can go by names alone, and evaluates nothing then", () => {
  const { name, text } = present(
    completeModule(`CONSTANT N ASSUME N < 0 /\\ N > 0\n${COUNTER}TypeOK == x < 2 Low == x < 1`),
  );
  expect(proposeConfig(text, { name: `${name}.tla` }, false).at(-1)).toBe("INVARIANT TypeOK");
});
