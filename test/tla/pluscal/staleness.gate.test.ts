import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { chooseTranslation } from "../../../src/tla/pluscal/algorithm.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";
import { translate } from "../../../src/tla/pluscal/translate.js";
import { inModule } from "../syntax/outline.js";

function read(name: string): string {
  return readFileSync(new URL(`algorithms/${name}.tla`, import.meta.url), "utf8");
}

/** Returns the module with its translation, and with the given checksum of the algorithm. */
function translated(text: string, checksum: string): string {
  return (rewriteModule(text, {}).rewritten?.module ?? "").replace(/(?<=pcal\) = ")\w+/, checksum);
}

function chosen(text: string) {
  return chooseTranslation({ text, start: 0, copyStart: text.length + 1 }, "file");
}

function messages(text: string): string[] | undefined {
  // Depot has a renamed label.
  return chosen(text)?.diagnostics.flatMap(({ code, message }) => (code === "W0221" ? [] : [message]));
}

const CHANGED = ["this PlusCal algorithm has changed since it was translated"];

// `pcal.trans` wrote these checksums.
const depot = translated(read("Depot"), "471085c2");
const halve = translated(read("Halve"), "d04a597c");
const fair = translated(inModule("(* --fair algorithm A { { skip } } *)"), "7c28162a");

test("an unchanged algorithm has no warning, with any line breaks and comments", () => {
  for (const text of [depot, halve, fair, depot.replaceAll("\n", "\r\n"), depot.replace("a comment", "A remark!")]) {
    expect(messages(text)).toEqual([]);
  }
});

test.each([
  ["a value", depot.replace("copy < 2", "copy < 3")],
  ["a macro", depot.replace("cell + amount", "cell - amount")],
  ["fairness", depot.replace("fair+ process", "fair process")],
  ["the column of a bullet", depot.replace("   \\/ cell > 0", "\\/ cell > 0")],
  ["a fair algorithm", fair.replace("skip", "await FALSE")],
  ["a label", halve.replace("steps := steps + 1", "count: steps := steps + 1")],
])("a change of %s is a warning", (_, text) => expect(messages(text)).toEqual(CHANGED));

test("an edited translation is a warning, also if its checksum is switched off", () => {
  for (const text of [depot, halve, fair]) {
    const edited = text.replace("Init ==", "Start ==");
    expect(messages(edited)).toEqual(["this translation of PlusCal has been edited"]);
    const unchecked = edited.replace(/(?<=tla\) )= "\w+"/, "\\in STRING");
    expect(messages(unchecked)).toEqual(["this translation of PlusCal differs from its algorithm"]);
  }
});

test("an algorithm without a translation, or with an empty one, has an error for the loader to report", () => {
  const empty = read("Halve").replace("====", "\\* BEGIN TRANSLATION\n\n\\* END TRANSLATION\n====");
  for (const text of [read("Halve"), empty]) expect(chosen(text)?.untranslated?.[0]?.code).toBe("E0855");
  expect(chosen(halve)?.untranslated).toBeUndefined();
});

test("a second algorithm is a warning, unless it is only mentioned or follows the module", () => {
  const second = "(* --algorithm B { { skip } } *)\n";
  for (const text of [read("Halve"), halve]) {
    const both = text.replace("====", `${second}====`);
    const expected = [{ code: "W0222", span: { start: both.indexOf("--algorithm B") } }];
    expect(chosen(both)?.diagnostics).toMatchObject(expected);
    expect(rewriteModule(both).diagnostics).toMatchObject(expected);
    expect(messages(text + second)).toEqual([]);
    expect(messages(text.replace("====", "(* Try --fair algorithm too. *)\n===="))).toEqual([]);
  }
});

test("macros that grow exponentially leave the algorithm unchecked", () => {
  const macros = Array.from({ length: 60 }, (_, n) => `macro M${n + 1}() { M${n}(); M${n}() }`).join("\n");
  const text = inModule(`(* --algorithm A { macro M0() { skip } ${macros} { M60() } } *)`);
  const written = text.replace("====", "\\* BEGIN TRANSLATION\nA == 1\n\\* END TRANSLATION\n====");
  expect(messages(written)).toEqual(["this PlusCal algorithm cannot be translated"]);
});

function withMacroCall(rest: string): string {
  const text = inModule(`(* --algorithm A { macro M() { call F() } procedure F() { f: return } ${rest} } *)`);
  return rewriteModule(text, {}).rewritten?.module ?? "";
}

// `pcal.trans` wrote these checksums.
test.each([
  ["fair process (P = 1) { a: M() }", "891360a6", 1],
  ["process (P = 1) { a: M() }", "86ed8dd4", 0],
  ["procedure G() { g: M(); h: return } fair+ process (P \\in {1}) { a: call G(); goto a }", "2c0cf1c", 1],
  ["procedure G() { g: call F(); return } fair process (P = 1) { a: M(); b: call G() }", "5e46229f", 0],
  ["{ a: M() }", "4b62e0b3", 0],
])("a call in a macro does not count for the checksum of %s", (rest, pcal, length) => {
  expect(translate(withMacroCall(rest), 0).translation).toMatchObject({ checksums: { pcal }, corrections: { length } });
});

test("a translation without the fairness of a macro's call is wrong, but its algorithm has not changed", () => {
  const text = withMacroCall("fair process (P = 1) { a: M() }");
  expect(chosen(text.replace(" /\\ WF_vars(F(1))", "").replace("e037fdb3", "68531414"))?.diagnostics).toMatchObject([
    {
      message: "this translation of PlusCal differs from its algorithm",
      notes: [{ message: expect.stringContaining("omits the fairness of this process in F") }],
    },
  ]);
});

test("the checksum of an earlier release still shows that only the translation was edited", () => {
  const text = withMacroCall("process (P = 1) { a: M() }").replace("86ed8dd4", "5ee4d533");
  expect(messages(text.replace("Init ==", "Start =="))).toEqual(["this translation of PlusCal has been edited"]);
});
