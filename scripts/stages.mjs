// The stages of the build: what each reads and writes, and whether it is current. scripts/build-stage.mjs runs one.
// `npx everystep` loads this file on every call in a clone, so it imports no package.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("..", import.meta.url));

const GRAMMAR = "grammar/everystep.ohm";
const PARSER = "src/core/language/syntax/generated";

const sources = () => [GRAMMAR, ...filesIn("src", /\.ts$/).filter((path) => !path.startsWith(PARSER))];
const specs = () => [...filesIn("specs"), ...filesIn("examples"), ...filesIn("docs/teaching/labs", /\.steps$/)];
const pageSources = () => [
  ...sources().filter((path) => !/^src\/(cli|node)\//.test(path)),
  ...filesIn("explorer").filter((path) => !/^explorer\/test\/|\.md$/.test(path)),
];

/** The inputs of every stage. */
const tools = () => [
  ...["package.json", "package-lock.json", "tsconfig.json", "tsconfig.build.json", "LICENSE"],
  ...withImports("scripts/build-stage.mjs", "scripts/schema.mjs"),
];

/**
 * A stage starts when the one that it `needs` has ended, and otherwise in this order: the longest come first. It owns
 * its `outputs`, so no file belongs to two stages. Paths start at the root, and have `/` on Windows too.
 */
export const STAGES = {
  parser: { inputs: () => [GRAMMAR], outputs: () => filesIn(PARSER) },
  modules: {
    needs: "parser",
    inputs: sources,
    outputs: () => filesIn(".modules", /^\.modules\/(?!site).*\.c?js$/),
    isIncremental: true,
  },
  declarations: { needs: "parser", inputs: sources, outputs: () => filesIn("dist", /^dist\/(?!site\/).*\.d\.ts$/) },
  explorer: {
    needs: "parser",
    inputs: () => [...pageSources(), ...specs()],
    // The menu links each example to the page of the tutorial that names it.
    facts: () => filesIn("docs/tutorial", /\.md$/).map((page) => [page, read(page).match(/examples\/\S+?\.steps/g)]),
    outputs: () => filesIn("dist/site", /^dist\/site\/(?!manual\/)/),
  },
  page: { needs: "parser", inputs: pageSources, outputs: () => ["dist/site.html", "dist/site.html.br"].filter(exists) },
  command: { needs: "modules", inputs: sources, outputs: () => filesIn("dist/cli", /^(?!.*\.cache)/) },
  validators: {
    needs: "parser",
    inputs: () => withImports("src/node/saved-file-types.ts"),
    outputs: () => ["dist/node/validators.cjs"].filter(exists),
  },
  manual: {
    needs: "parser",
    inputs: () => [
      ...["docs", "grammar", "specs", "examples"].flatMap((folder) => filesIn(folder)),
      ...withImports(...filesIn("website")),
      "CHANGELOG.md",
    ],
    outputs: () => filesIn("dist/site/manual"),
  },
  library: { needs: "modules", inputs: sources, outputs: () => filesIn("dist", /^dist\/(?!cli\/|site\/).*\.js$/) },
};

/** Returns those of these stages, and of the ones that they need, that have to run. Each has the digest of its inputs. */
export function outdatedStages(names = Object.keys(STAGES)) {
  const wanted = new Set(names);
  for (const name of wanted) if (STAGES[name].needs) wanted.add(STAGES[name].needs);
  const digests = new Map();
  const describe = (path) => {
    if (!digests.has(path)) digests.set(path, exists(path) && digestOf(readFileSync(join(root, path))));
    return [path, digests.get(path)];
  };
  const shared = tools().map(describe);
  return Object.entries(STAGES)
    .filter(([name]) => wanted.has(name))
    .map(([name, { inputs, facts }]) => ({
      name,
      digest: digestOf(JSON.stringify([shared, inputs().map(describe), facts?.()])),
    }))
    .filter((stage) => !exists(stampPath(stage)) || read(stampPath(stage)) !== stampOf(stage));
}

/** A stage is current if this file has its stamp. */
export function stampPath({ name }) {
  return `.modules/${name}.stamp`;
}

/** The stamp covers the names of the outputs, so a stage also runs if one of them is deleted. */
export function stampOf({ name, digest }) {
  return digestOf(JSON.stringify([digest, STAGES[name].outputs()]));
}

export function digestOf(content) {
  return createHash("sha1").update(content).digest("hex");
}

/** Returns the files below a folder whose paths match. A missing folder has none. */
export function filesIn(folder, pattern = /./, base = root) {
  if (!existsSync(join(base, folder))) return [];
  const entries = readdirSync(join(base, folder), { withFileTypes: true });
  const paths = entries.flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    // Tests create and delete the folders `shrunk-*` at any time.
    if (/^(node_modules$|shrunk-)/.test(entry.name)) return [];
    if (entry.isDirectory()) return filesIn(path, pattern, base);
    return pattern.test(path) ? [path] : [];
  });
  return paths.sort();
}

/** Returns these files and all that they import, types included. The grammar stands for the parser. */
function withImports(...entries) {
  const reached = new Set(entries);
  for (const path of reached) {
    if (!exists(path)) continue;
    for (const [, name] of read(path).matchAll(/\b(?:from |import[ (])"(\.[^"]*)"/g)) {
      const imported = posix.join(path, "..", name);
      reached.add(imported.startsWith(PARSER) ? GRAMMAR : imported.replace(/\.js$/, ".ts"));
    }
  }
  return [...reached];
}

function exists(path) {
  return statSync(join(root, path), { throwIfNoEntry: false })?.isFile() ?? false;
}

function read(path) {
  return readFileSync(join(root, path), "utf8");
}
