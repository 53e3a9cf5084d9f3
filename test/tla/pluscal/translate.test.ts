import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { PlusCalOptions } from "../../../src/tla/pluscal/options.js";
import { translate } from "../../../src/tla/pluscal/translate.js";
import { inModule } from "../syntax/outline.js";

function read(name: string): string {
  return readFileSync(new URL(`algorithms/${name}.tla`, import.meta.url), "utf8");
}

function translated(algorithm: string): string {
  const { translation, diagnostics } = translate(inModule(`(* --algorithm A {\n${algorithm} } *)`), 0);
  expect(diagnostics).toEqual([]);
  return translation?.lines.join("\n") ?? "";
}

// `pcal.trans` wrote these checksums. `scripts/compare-with-pcal.mjs` shows the line that differs.
test.each<[string, PlusCalOptions, string, string]>([
  ["Depot", {}, "471085c2", "3ae2f5fa"],
  ["Halve", {}, "d04a597c", "b98469a3"],
  ["Ferry", {}, "a1549777", "10ee649d"],
  ["Ferry", { fairness: "wf" }, "4ab579e7", "d95fe5a3"],
  ["Ferry", { fairness: "sf" }, "b4cf34bf", "a4cf99c2"],
  ["Ferry", { fairness: "wfNext" }, "a1549777", "44aabc0f"],
  ["Ferry", { fairness: "nof" }, "a1549777", "1751ad7a"],
  ["Halve", { fairness: "wf" }, "d04a597c", "a1b97e3d"],
  ["Halve", { fairness: "sf" }, "d04a597c", "a1b97e3d"],
  ["Halve", { fairness: "wfNext" }, "d04a597c", "a1b97e3d"],
  ["Halve", { fairness: "nof" }, "d04a597c", "b98469a3"],
  ["Ferry", { termination: true }, "4ab579e7", "d95fe5a3"],
  ["Ferry", { noDoneDisjunct: true }, "a1549777", "7d25ece5"],
  ["Ferry", { lineWidth: 60 }, "a1549777", "b8c116c2"],
  ["Ferry", { lineWidth: 110 }, "a1549777", "d5147a3f"],
  ["Halve", { labelRoot: "step" }, "6c6499e", "7432b6c0"],
])("%s with %j has the text of pcal.trans", (name, options, pcal, tla) => {
  expect(translate(read(name), 0, options).translation?.checksums).toEqual({ pcal, tla });
});

test("a list stays aligned when the names before it grow", () => {
  const text = translated(String.raw`process (P \in S) variable u = 0; { a: u := 1;
    await u /\ \/ u /\ \/ A
                       \/ B
               \/ C }`);
  expect(text).toContain(String.raw`
           /\ u'[self] /\ \/ u'[self] /\ \/ A
                                         \/ B
                          \/ C`);
});

test.each([
  ["a: while (TRUE) { x := 1 }", false, false],
  ["a: while (TRUE) { b: x := 1 }", true, false],
  ["a: while (TRUE) { goto Done }", true, true],
  ["a: skip; b: while (TRUE) { x := 1 }", true, true],
])("`%s` has pc: %s, and Termination: %s", (body, hasPc, canEnd) => {
  const text = translated(`variable x = 0; { ${body} }`);
  expect([text.includes("pc"), text.includes("Termination")]).toEqual([hasPc, canEnd]);
});

test.each([
  ["a + b", "a + b"],
  ["a \\cup b", "(a \\cup b)"],
  ["a\n \\cup b", "a \\cup b"],
  ["IF a\n /\\ b THEN 1 ELSE 2", "IF a /\\ b THEN 1 ELSE 2"],
  // `pcal.trans` leaves these without parentheses.
  ["a\n /\\ b", "(a /\\ b)"],
  ["a ∨ b", "(a ∨ b)"],
])("the value %j is assigned as a whole", (value, expected) => {
  expect(translated(`variable x = 0; { x :=\n${value} }`).replace(/\s+/g, " ")).toContain(`x' = ${expected} /\\ pc'`);
});

test("a goto after a call stays in its process if its label is renamed", () => {
  const processes = "process (P = 1) { a: call F(); goto a } process (Q = 2) { a: skip }";
  expect(translated(`procedure F() { f: return } ${processes}`)).toMatch(/pc +\|-> +"a_"/);
});

test("words and statements lead back to the algorithm", () => {
  const text = read("Ferry");
  const { lines = [], origins = [] } = translate(text, 100).translation ?? {};
  const whole = lines.join("\n");
  const sources = new Map(
    origins.map(({ start, end, source }) => [
      whole.slice(start, end),
      text.slice(source.start - 100, source.end - 100),
    ]),
  );
  expect(sources.get("tip'[self]")).toBe("tip");
  expect(sources.get("tip' = [tip EXCEPT ![self] = 0]")).toBe("tip := 0");
  expect(sources.get("coins = [self \\in 1..3 |-> 2]")).toBe("coins = 2");
  expect(sources.get("haggle")).toBe("haggle");
});
