import { expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { textOf } from "../support/models.js";
import { importedFiles, withoutComments } from "./import-rules.js";

/** The table of calls in the page. The name of a method is given with its class. */
const calls = [...textOf("docs/internals/README.md").matchAll(/^\| `(?:\w+\.)?(\w+)` \| `(src\/\S+)` \|/gm)].map(
  ([, name, path]) => ({ name: present(name), path: present(path) }),
);

/** Returns the text of a function or method, from its name to the brace that has its indentation. */
function textOfFunction({ name, path }: (typeof calls)[number]): string {
  const pattern = new RegExp(
    String.raw`^( *)(?:export )?(?:async )?(?:function\*? |class )?${name}(?:[<(]| \{)[^]*?^\1\}$`,
    "m",
  );
  return present(pattern.exec(withoutComments(textOf(path)))?.[0]);
}

it("the page shows at most eight calls from the command to the search, and no folder is entered twice", () => {
  expect([calls[0]?.name, calls.at(-1)?.name]).toEqual(["runCheck", "runSearch"]);
  expect(calls.length).toBeLessThanOrEqual(8);
  const folders = calls.map(({ path }) => path.split("/")[1]);
  expect(folders.filter((folder, at) => folder !== folders[at - 1])).toEqual(["cli", "node", "features", "check"]);
});

const ordinaryCase = { name: "checkAllStates", path: "src/features/assembly/check.ts" };

it("check takes the ordinary case first, and then hunts and bounds", () => {
  const text = textOfFunction({ ...ordinaryCase, name: "check" });
  const cases = text.match(/\b(?:checkAllStates|hunt|checkInBounds)(?=\()/g);
  expect(cases?.slice(0, 3)).toEqual([ordinaryCase.name, "hunt", "checkInBounds"]);
});

it.each(calls.slice(1).map((callee, at) => ({ caller: present(calls[at]), callee })))(
  "$caller.name calls $callee.name by its name, and imports it",
  ({ caller, callee }) => {
    const own = caller.name === "check" ? ordinaryCase : caller;
    expect(textOfFunction(own)).toMatch(new RegExp(String.raw`\b${callee.name}\(`));
    expect(importedFiles(caller.path, textOf(caller.path))).toContain(callee.path);
    expect(textOfFunction(callee)).toContain(callee.name);
  },
);

/** Each name is called, constructed or extended in the text of the one before. */
const toStart = [
  { name: "runSearch", path: "src/check/run-search.ts" },
  { name: "RunningSearch", path: "src/check/run-search.ts" },
  { name: "startSearch", path: "src/check/choose-engine.ts" },
];
const toReference = [
  { name: "startReference", path: "src/check/choose-engine.ts" },
  { name: "ReferenceSearch", path: "src/check/reference-search.ts" },
  { name: "BreadthFirst", path: "src/core/search/breadth-first.ts" },
];
const toCompiled = [
  { name: "startCompiled", path: "src/check/choose-engine.ts" },
  { name: "CompiledSearch", path: "src/check/compiled-search.ts" },
  { name: "PackedSearch", path: "src/speed/search/packed/search.ts" },
];

it.each([[toReference], [toCompiled]])("the names lead on from runSearch to the breadth-first search: %#", (rest) => {
  const way = [...toStart, ...rest];
  for (const [at, callee] of way.slice(1).entries()) {
    const caller = present(way[at]);
    expect(textOfFunction(caller)).toMatch(new RegExp(String.raw`(?<![.\w])${callee.name}[<(]`));
    expect([caller.path, ...importedFiles(caller.path, textOf(caller.path))]).toContain(callee.path);
  }
  expect(textOfFunction(present(way.at(-1)))).toMatch(/^ {2}advance\(/m);
});
