import { describe, expect, it } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";

const folder = "file:///my%20specs/";

/** A lock, and two specs that refine it: one by equal names, one by mappings. */
const specs: Readonly<Record<string, string>> = {
  "lock.steps": `spec Lock
const N = 2
type Light = red | green
var light: Light = red
process P(i in 1..N) {
  var tries: 0..1 = 0
  out: when light == red light := green tries := 1
  cs:  light := red
}
invariant Free: (exists i in 1..N: P(i) at cs) => light == green
`,
  "same.steps": `spec Same
const N = 2
type Light = red | green
var light: Light = red
process P(i in 1..N) {
  var tries: 0..1 = 0
  out: when light == red light := green tries := 1
  cs:  light := red
}
refines Lock from "lock.steps"
`,
  "mapped.steps": `spec Mapped
const N = 2
type Light = red | green
var out: bool = false
process P(i in 1..N) {
  try: when not out out := true
  in1: out := false
}
refines Lock from "lock.steps" with {
  light = if out then green else red,
  P(i) at = if P(i) at try then out else if P(i) at in1 then cs else cs,
  P(i).tries = if P(i) at try then 0 else 1
}
`,
};

function service(open: readonly string[]) {
  const read = (uri: string): string => {
    const text = specs[decodeURIComponent(uri).split("/").at(-1) ?? ""];
    if (text === undefined) throw new Error("there is no such file");
    return text;
  };
  const made = createLanguageService({ read, specs: () => Object.keys(specs).map((name) => folder + name) });
  for (const name of open) {
    made.open(folder + name, specs[name] ?? "");
    expect(made.diagnostics(folder + name).filter(({ severity }) => severity === 1)).toEqual([]);
  }
  return made;
}

function at(name: string, part: string) {
  const before = (specs[name] ?? "").slice(0, specs[name]?.indexOf(part)).split("\n");
  return { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
}

/** Returns the texts after a rename, without those that stay, or the reason against it. */
function renamed(name: string, part: string, newName: string, open = [name]) {
  const result = service(open).rename(folder + name, at(name, part), newName);
  if ("refused" in result) return result.refused;
  return Object.fromEntries(
    Object.entries(result.changes).map(([uri, edits]) => {
      const file = uri.slice(folder.length);
      const lines = (specs[file] ?? "").split("\n");
      for (const { range, newText } of edits.toReversed()) {
        const line = lines[range.start.line] ?? "";
        lines[range.start.line] = line.slice(0, range.start.character) + newText + line.slice(range.end.character);
      }
      return [file, lines.join("\n")];
    }),
  );
}

const text = (name: string, from: RegExp | string, to: string) => specs[name]?.replaceAll(from, to);

describe("renaming across specs", () => {
  it("changes a variable in its spec, the mappings to it, and refinements by the same name", () => {
    const all = {
      "lock.steps": text("lock.steps", "light", "lamp"),
      "same.steps": text("same.steps", "light", "lamp"),
      "mapped.steps": text("mapped.steps", "light =", "lamp ="),
    };
    expect(renamed("lock.steps", "light:", "lamp")).toEqual(all);
    expect(renamed("mapped.steps", "light =", "lamp")).toEqual(all);
    expect(renamed("same.steps", "light:", "lamp", ["same.steps", "lock.steps"])).toEqual(all);
  });

  it("leaves a name alone that is only mapped", () => {
    expect(renamed("mapped.steps", "out: bool", "taken")).toEqual({
      "mapped.steps": specs["mapped.steps"]?.replace(/\bout\b(?! else if)/g, "taken"),
    });
  });

  it("changes labels, processes and types", () => {
    expect(renamed("lock.steps", "cs:", "inside")).toEqual({
      "lock.steps": text("lock.steps", /\bcs\b/g, "inside"),
      "same.steps": text("same.steps", /\bcs\b/g, "inside"),
      "mapped.steps": text("mapped.steps", /\bcs\b/g, "inside"),
    });
    expect(renamed("same.steps", "P(i", "Clerk")).toEqual({
      "lock.steps": text("lock.steps", "P(", "Clerk("),
      "same.steps": text("same.steps", "P(", "Clerk("),
      "mapped.steps": text("mapped.steps", /P\((?=i\)(?: at =|\.))/g, "Clerk("),
    });
    expect(renamed("lock.steps", "green", "go")).toEqual({
      "lock.steps": text("lock.steps", "green", "go"),
      "same.steps": text("same.steps", "green", "go"),
      "mapped.steps": text("mapped.steps", "green", "go"),
    });
  });

  it("is refused if another spec would have an error", () => {
    expect(renamed("lock.steps", "Light =", "Same")).not.toBeTypeOf("string");
    expect(renamed("lock.steps", "red |", "try")).toMatch(/^mapped\.steps: .*`try`/);
  });

  it("finds the uses of a name in the mappings of other specs", () => {
    const found = service(["lock.steps"]).references(`${folder}lock.steps`, at("lock.steps", "tries:"));
    expect(found.map(({ uri }) => uri.slice(folder.length))).toEqual(["lock.steps", "lock.steps", "mapped.steps"]);
  });
});

describe("a spec that another one refines", () => {
  it("counts as it is typed", () => {
    const made = service(["lock.steps", "same.steps"]);
    made.change(`${folder}lock.steps`, [{ text: `${specs["lock.steps"]}var more: int = 0\n` }]);
    expect(made.diagnostics(`${folder}same.steps`)).toMatchObject([{ message: expect.stringContaining("`more`") }]);
    made.close(`${folder}lock.steps`);
    expect(made.diagnostics(`${folder}same.steps`).filter(({ severity }) => severity === 1)).toEqual([]);
  });
});
