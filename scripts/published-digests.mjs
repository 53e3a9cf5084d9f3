// Writes src/tla/modules/published-digests.ts from the histories of git repositories. It copies none of their text.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { build } from "./run-stages.mjs";

const USAGE = `Usage: node scripts/published-digests.mjs CLONE…

Give it complete clones of tlaplus/CommunityModules, tlaplus/tlaplus, tlaplus/tlapm and tlaplus/Examples.`;
const DIGESTS_PER_LINE = 14;

const clones = process.argv.slice(2);
if (clones.length === 0) {
  console.error(USAGE);
  process.exit(2);
}
await build(["modules"]);
const { PUBLISHED } = await import("../.modules/tla/modules/published.js");
const { digestOf } = await import("../.modules/tla/modules/published-texts.js");
const { parseModules } = await import("../.modules/tla/syntax/parse.js");

/** The modules with overrides, and those in which these find helpers. */
const MODULES = [...PUBLISHED.keys(), "Folds", "Relation"];

/** Returns the definitions of each version of these modules that parses. */
function definitionsIn(clone) {
  const git = (...args) => execFileSync("git", ["-C", clone, ...args], { encoding: "utf8", maxBuffer: 2 ** 30 });
  const objects = git("rev-list", "--all", "--objects").matchAll(/^(\w+) (?:.*\/)?(\w+)\.tla$/gm);
  return [...objects].flatMap(([, blob, module]) => {
    const units = MODULES.includes(module) ? parseModules(git("cat-file", "blob", blob), 0).modules[0]?.units : [];
    return (units ?? []).flatMap((unit) => (["operator", "function"].includes(unit.kind) ? { module, unit } : []));
  });
}

const definitions = clones.flatMap(definitionsIn);
const needed = new Set([...PUBLISHED.values()].flatMap(({ overridden }) => overridden.split(/\s+/)));
const digests = new Set();
for (const name of needed) {
  for (const { module, unit } of definitions.filter((each) => each.unit.name.text === name)) {
    digests.add(digestOf(module, unit));
    for (const [, used] of JSON.stringify(unit).matchAll(/"text":("(?:[^"\\]|\\.)*")/g)) needed.add(JSON.parse(used));
  }
}

const sorted = [...digests].sort();
const lines = Object.values(Object.groupBy(sorted, (_, at) => Math.floor(at / DIGESTS_PER_LINE)));
writeFileSync(
  new URL("../src/tla/modules/published-digests.ts", import.meta.url),
  `/* Written by scripts/published-digests.mjs. */

/** \`digestOf\` each published version of an operator that TLC overrides, and of the definitions that it uses. */
export const DIGESTS: readonly string[] = \`
${lines.map((line) => `  ${line.join(" ")}`).join("\n")}
\`.split(/\\s+/);
`,
);
console.log(`${sorted.length} digests`);
