import { expect, it } from "vitest";
import { present } from "../../src/base/present.js";
import { textOf } from "../support/models.js";
import { importedFiles, withoutComments } from "./import-rules.js";

/** The table of calls in the page. The name of a method is given with its class. */
const calls = [...textOf("docs/internals/README.md").matchAll(/^\| `(?:\w+\.)?(\w+)` \| `(src\/\S+)` \|/gm)].map(
  ([, name, path]) => ({ name: present(name), path: present(path) }),
);

/** Returns the text of a function or method, from its name to the brace that has its indentation. */
function textOfFunction({ name, path }: (typeof calls)[number]): string {
  const pattern = new RegExp(String.raw`^( *)(?:export )?async (?:function\*? )?${name}[<(][^]*?^\1\}$`, "m");
  return present(pattern.exec(withoutComments(textOf(path)))?.[0]);
}

const way = calls.slice(calls.findIndex(({ name }) => name === "checkWithin"));

it.each(way.slice(1).map((callee, at) => [present(way[at]).name, callee.name, present(way[at]), callee] as const))(
  "%s calls %s by its name, and imports it",
  (_, name, caller, callee) => {
    expect(textOfFunction(caller)).toMatch(new RegExp(String.raw`\b${name}\(`));
    expect(importedFiles(caller.path, textOf(caller.path))).toContain(callee.path);
    expect(textOfFunction(callee)).toContain(name);
  },
);
