import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseModules } from "../../../src/tla/syntax/parse.js";
import { inModule } from "../syntax/outline.js";

function read(name: string): string {
  return readFileSync(new URL(`algorithms/${name}.tla`, import.meta.url), "utf8");
}

/** The CRC-32 of `A == 1B == 2`: line breaks do not count. */
const OF_TRANSLATION = "136ef764";

function translated(text: string, checksum: string): string {
  const begin = `\\* BEGIN TRANSLATION (chksum(pcal) = "${checksum}" /\\ chksum(tla) = "${OF_TRANSLATION}")`;
  return text.replace("====", `${begin}\nA == 1\nB == 2\n\\* END TRANSLATION\n====`);
}

function messages(text: string): string[] {
  return parseModules(text, 0).diagnostics.map(({ message }) => message);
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
  ["a label", halve.replace("steps := steps + 1", "count: steps := steps + 1")],
])("a change of %s is a warning", (_, text) => expect(messages(text)).toEqual(CHANGED));

test("an edited translation is a warning, unless its checksum is switched off", () => {
  const edited = depot.replace("B == 2", "B == 3");
  expect(messages(edited)).toEqual(["this translation of PlusCal has been edited"]);
  expect(messages(edited.replace(`= "${OF_TRANSLATION}"`, "\\in STRING"))).toEqual([]);
});

test("an algorithm without a translation, or with an empty one, has an error for the loader to report", () => {
  const empty = read("Halve").replace("====", "\\* BEGIN TRANSLATION\n\n\\* END TRANSLATION\n====");
  for (const text of [read("Halve"), empty]) expect(parseModules(text, 0).algorithm?.untranslated?.code).toBe("E0855");
  expect(parseModules(halve, 0).algorithm).toMatchObject({ untranslated: undefined });
});

test("macros that grow exponentially leave the algorithm unchecked", () => {
  const macros = Array.from({ length: 60 }, (_, n) => `macro M${n + 1}() { M${n}(); M${n}() }`).join("\n");
  const text = inModule(`(* --algorithm A { macro M0() { skip } ${macros} { M60() } } *)`);
  expect(messages(translated(text, "0"))).toEqual([]);
});
