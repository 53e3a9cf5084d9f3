// Compiles src/ to .modules/, file by file and without checking types. The tests and `npm run dev` run these modules, and
// the library and the command are made of them.
import { readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { transformSync } from "rolldown/utils";
import { digestOf, filesIn, root, STAGES } from "./stages.mjs";

const OPTIONS = { sourcemap: true, tsconfig: false, target: "esnext", typescript: { onlyRemoveTypeImports: true } };

/** Stand-ins for the files of dist/ that src/ loads by their paths. The validators are built at their first use. */
const STAND_INS = {
  ".modules/cli/command.cjs": 'require("./command.js");\n',
  ".modules/node/validators.cjs": `const build = [require.resolve("../../scripts/build.mjs"), "validators"];
require("node:child_process").execFileSync(process.execPath, build);
module.exports = require("../../dist/node/validators.cjs");
`,
};

const read = (path) => readFileSync(join(root, path), "utf8");

/** Writes the modules whose sources have changed, and removes those without a source. */
export function compileModules(write) {
  const compiler = digestOf(read("package-lock.json") + read("scripts/modules.mjs"));
  const leftOver = new Set(STAGES.modules.outputs());
  for (const source of filesIn("src", /(?<!\.d)\.[jt]s$/)) {
    const module = source.replace(/^src(.*)\.[jt]s$/, ".modules$1.js");
    const text = read(source);
    const ending = `// ${digestOf(compiler + text)}\n//# sourceMappingURL=${basename(module)}.map\n`;
    if (leftOver.delete(module) && read(module).endsWith(ending)) continue;
    const plain = source.endsWith(".ohm-bundle.js") ? plainGrammar(text) : text;
    const { code, map, errors } = transformSync(source, plain, OPTIONS);
    for (const { message } of errors) console.error(message);
    if (errors.length > 0) process.exit(1);
    const toRoot = "../".repeat(module.split("/").length - 1);
    write(`${module}.map`, JSON.stringify({ ...map, sources: [toRoot + source], sourcesContent: undefined }));
    write(module, code + ending);
  }
  for (const [path, text] of Object.entries(STAND_INS)) {
    leftOver.delete(path);
    write(path, text);
  }
  for (const path of leftOver) for (const each of [path, `${path}.map`]) rmSync(join(root, each), { force: true });
}

/** Leaves out the grammar's text and places, which only its own errors need. V8 reads JSON faster than code. */
function plainGrammar(code) {
  const [start, end] = [code.indexOf("makeRecipe(") + "makeRecipe(".length, code.lastIndexOf(")")];
  const recipe = JSON.parse(code.slice(start, end).replaceAll('"\t"', '"\\t"'), (_, part) =>
    part?.sourceInterval || part?.source ? null : part,
  );
  return `${code.slice(0, start)}JSON.parse(${JSON.stringify(JSON.stringify(recipe))})${code.slice(end)}`;
}
