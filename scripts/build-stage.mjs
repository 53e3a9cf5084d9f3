// Runs one stage of scripts/stages.mjs: `node build-stage.mjs STAGE WORKSHOP`. A stage loads only its own tools. It writes
// its outputs to WORKSHOP/out, which stands for the root of the project.
import { spawnSync } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import { filesIn, root } from "./stages.mjs";

const [stage, workshop] = process.argv.slice(2);
const out = join(workshop, "out");
const { resolve } = createRequire(import.meta.url);

const stages = {
  parser() {
    // The parser contains the text of its grammar.
    const grammar = readFileSync(join(root, "grammar/everystep.ohm"), "utf8").replaceAll("\r\n", "\n");
    writeFileSync(join(workshop, "everystep.ohm"), grammar);
    const ohm = join(dirname(resolve("@ohm-js/cli")), "index.js");
    run([ohm, "generateBundles", "--esm", "--withTypes", "everystep.ohm"], workshop);
    for (const name of ["everystep.ohm-bundle.js", "everystep.ohm-bundle.d.ts"])
      write(`src/core/language/syntax/generated/${name}`, readFileSync(join(workshop, name)));
  },
  async modules() {
    const { compileModules } = await import("./modules.mjs");
    compileModules(write);
  },
  async library() {
    const { trimmedModules } = await import("./trim.mjs");
    for (const [name, text] of trimmedModules(join(root, ".modules"))) write(`dist/${name}`, text);
  },
  async declarations() {
    const { neededDeclarations } = await import("./trim.mjs");
    const all = join(workshop, "declarations");
    const tsc = join(dirname(resolve("typescript/package.json")), "bin/tsc");
    run([tsc, "-p", "tsconfig.build.json", "--noCheck", "--emitDeclarationOnly", "--outDir", all]);
    cpSync(join(root, "src/core/language/syntax/generated"), join(all, "core/language/syntax/generated"), {
      recursive: true,
    });
    for (const [name, text] of neededDeclarations(all)) write(`dist/${name}`, text);
  },
  async command() {
    const { bundleCommand } = await import("./bundle.mjs");
    await bundleCommand(join(root, ".modules/cli"), join(out, "dist/cli"));
    chmodSync(join(out, "dist/cli/main.js"), 0o755);
  },
  validators() {
    write("dist/node/validators.cjs", run(["scripts/schema.mjs", "validators"]));
  },
  async explorer() {
    await buildPages("explorer", "dist/site");
    write("dist/site/.nojekyll", ""); // GitHub Pages then serves the files as they are.
    for (const path of filesIn("dist/site", /\.(js|css|html)$/, out)) compress(path);
  },
  async manual() {
    await buildPages("website/manual", "dist/site/manual");
    for (const path of filesIn("dist/site/manual", /(\/search\.json|\.schema\.json|\.svg|\.html|\.css|\.js)$/, out))
      compress(path);
  },
  async page() {
    const { oneFile } = await import("./one-file.mjs");
    write("dist/site.html", await oneFile(join(workshop, "one-file")));
    compress("dist/site.html");
  },
};
await stages[stage]();

async function buildPages(source, target) {
  const { build } = await import("vite");
  const configFile = join(root, source, "vite.config.ts");
  await build({ configFile, logLevel: "error", build: { outDir: join(out, target) } });
}

function write(path, content) {
  mkdirSync(dirname(join(out, path)), { recursive: true });
  writeFileSync(join(out, path), content);
}

/** The package has only the compressed copy. Quality 10 saves a tenth more than 9, and takes several times as long. */
function compress(path) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 10, [constants.BROTLI_PARAM_LGWIN]: 24 };
  write(`${path}.br`, brotliCompressSync(readFileSync(join(out, path)), { params }));
}

/** Runs a script of Node, and returns its output. If the script fails, the stage ends with that output. */
function run(command, cwd = root) {
  const options = { cwd, stdio: ["ignore", "pipe", "inherit"], maxBuffer: 1 << 28 };
  const { status, stdout } = spawnSync(process.execPath, [...process.execArgv, ...command], options);
  if (status === 0) return stdout;
  console.error(String(stdout));
  process.exit(1);
}
