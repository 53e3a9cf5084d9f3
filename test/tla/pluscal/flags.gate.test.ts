import { describe, expect, test } from "vitest";
import { CHECKS } from "../../../src/check/decide/checks.js";
import { decide } from "../../../src/check/decide/decide.js";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla, type PlusCalOptions, rewriteModule } from "../../../src/features/assembly/tla/index.js";

const SINGLE = "variable n = 0; { while (n < 2) n := n + 1 }";
const SEVERAL = "variable n = 0; process (P \\in 1..2) { a: n := n + 1 }";
const FAIR = SEVERAL.replace("process", "fair process");
const ENDS = "PROPERTY Termination CHECK_DEADLOCK FALSE";

const rewritten = (text: string, flags: PlusCalOptions = {}) => present(rewriteModule(text, flags).rewritten).module;
const unrecorded = (text: string) => text.replace(/ \(\w+ was made with.*\)/, "");
const unsummed = (text: string) => text.replace(/ \(chksum.*/, "");

function translated(algorithm: string, flags: PlusCalOptions = {}, rest = ""): string {
  return rewritten(`---- MODULE A ----\nEXTENDS Naturals\n(* --algorithm A { ${algorithm} } *)\n${rest}\n====`, flags);
}

/** Returns the status and the codes of the diagnostics. */
async function verdictOf(text: string, sections = ENDS): Promise<string> {
  const compiled = compileTla(text, {
    name: "A.tla",
    config: { name: "A.cfg", text: `SPECIFICATION Spec ${sections}` },
  });
  const codes = [...new Set(compiled.diagnostics.map(({ code }) => code))];
  if (compiled.model === undefined) return codes.join(" ");
  const { result } = await decide(compiled, CHECKS, { run: (model) => check(model, { engine: "reference" }) });
  return [result.status, ...codes].join(" ");
}

test.each<[PlusCalOptions, string, string, string]>([
  [{ termination: true }, "holds", "fails W0201", SEVERAL],
  [{ fairness: "sf", noDoneDisjunct: true }, "holds", "fails W0201", SEVERAL],
  [{ noDoneDisjunct: true }, "holds", "holds W0201", FAIR],
  [{ fairness: "nof" }, "fails", "fails W0201", FAIR],
  [{ version: "1.5" }, "holds", "holds", SINGLE.replace("{", "fair {")],
])("with %j, the verdict is `%s`, and `%s` without the record", async (flags, verdict, without, algorithm) => {
  const text = translated(algorithm, flags);
  expect(await verdictOf(unsummed(text).replace(/ *\n/g, "\r\n"))).toBe(verdict);
  expect(await verdictOf(unrecorded(text))).toBe(without);
  expect(rewritten(text, flags)).toBe(text);
});

test.each<[PlusCalOptions, string]>([
  [{ fairness: "sf", noDoneDisjunct: true, label: true }, SEVERAL.replace("a:", "")],
  [{ fairness: "wfNext" }, SEVERAL],
  [{ fairness: "wf", labelRoot: "at" }, SINGLE],
])("%j needs a record only in a file without checksums", async (flags, algorithm) => {
  const text = translated(algorithm, flags);
  expect(unrecorded(text)).toBe(text);
  expect(await verdictOf(text)).toBe("holds W0201");
  expect(await verdictOf(rewritten(unsummed(text), flags))).toBe("holds");
});

test("a translation without flags removes the record", () => {
  expect(rewritten(translated(SEVERAL, { fairness: "wf" }))).toBe(translated(SEVERAL));
});

test("a changed algorithm is checked, with the recorded flags", async () => {
  const text = translated(SEVERAL, { fairness: "wf" });
  expect(await verdictOf(text.replace("n := n + 1", "n := n + 2"))).toBe("holds W0201");
  expect(await verdictOf(text.replace("n := n + 1", "await n > 0"))).toBe("fails W0201");
});

test("deleted fairness is not taken for a flag", async () => {
  const texts = [
    translated(FAIR.replace("a:", ""), { noDoneDisjunct: true, label: true }).replace("fair ", ""),
    translated(FAIR, { termination: true }).replace("fair ", ""),
    rewritten(translated(SINGLE).replace("--algorithm", "--fair algorithm")).replace("fair ", ""),
    translated(SINGLE, {}, "\\* PlusCal options (wf)").replace("(wf)", ""),
    translated(FAIR).replace("fair ", "").replace("END TRANSLATION", "$& (5ca1ab1e was made with -wf)"),
  ];
  for (const text of texts) expect(await verdictOf(text)).toBe("fails W0201");
});

test.each(["at", "L0"])("the labels of the root %s need no record", async (labelRoot) => {
  const text = unrecorded(translated(SINGLE, { labelRoot }, `Small == ENABLED ${labelRoot}1 => n < 3`));
  for (const each of [text, unsummed(text)]) {
    expect(await verdictOf(each, "INVARIANT Small")).toBe("holds");
    expect(await verdictOf(each.replace("(n < 2)", "(n < 4)"), "INVARIANT Small")).toBe("fails W0201");
  }
});

describe("a translation without checksums, in which `defaultInitValue` is replaced,", () => {
  const algorithm =
    "variable n; procedure F(k) { f: return } process (P \\in 1..2) variable m; { a: n := n + 1; call F(n) }";
  const plain = unsummed(translated(algorithm)).replace("Naturals", "Naturals, Sequences");
  const edited = plain.replace("CONSTANT defaultInitValue", "").replaceAll("defaultInitValue", "0");

  test("keeps its verdict", async () => {
    const defined = plain.replace("CONSTANT defaultInitValue", "defaultInitValue == 0");
    const chosen = edited.replace("n = 0", "n \\in 0..1").replace(/m = \[.*/, "m \\in [1..2 -> {0}]");
    for (const text of [edited, defined, chosen]) expect(await verdictOf(text, "")).toBe("holds W0201");
    expect(await verdictOf(edited, "CONSTANT defaultInitValue = defaultInitValue")).toBe("holds W0201");
  });

  test.each([
    ["n := n + 1", "n := n + 2"],
    ["variable m;", "variable m = 1;"],
    ["variable m;", "variable m, o;"],
    ["process (", "fair process ("],
  ])("does not hide that `%s` became `%s`", async (old, changed) => {
    expect(await verdictOf(edited.replace(old, changed), "")).toBe("E0910");
  });
});
