// Builds the package: grammar → ES module with types, TypeScript → dist/, the command → a few files with all they need.
// `--grammar-only` stops after the first; the tests and the type check read src/ and need only that. The other stages
// run side by side, each in a process of its own.
//
// Everything is made in a folder of its own and moved into place when it is whole. So a build that fails leaves the last
// one as it was, two builds at once do not meet, and the command is never seen without its executable bit.
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { unmetNeed } from "./build-needs.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const require = createRequire(import.meta.url);
const generated = join(root, "src/steps/syntax/generated");
const validators = "node/validators.cjs";
const bundle = ["everystep.ohm-bundle.js", "everystep.ohm-bundle.d.ts"];

/** More would only take more memory: the longest stage is a third of the work. */
const STAGES_AT_ONCE = Math.min(availableParallelism(), 3);

/** A program has said what is wrong. A stack of this script would only hide that. */
class StageFailure extends Error {}

const workshop = mkdtempSync(join(root, ".build-"));
try {
  await buildGrammar();
  if (!process.argv.includes("--grammar-only")) await buildPackage();
} catch (error) {
  const reason = unmetNeed() ?? (error instanceof StageFailure ? error.message : undefined);
  if (reason === undefined) throw error;
  console.error(`error: ${reason}`);
  process.exitCode = 1;
} finally {
  rmSync(workshop, { recursive: true, force: true });
}

async function buildGrammar() {
  // The parser contains the text of its grammar.
  const grammar = readFileSync(join(root, "grammar/everystep.ohm"), "utf8").replaceAll("\r\n", "\n");
  writeFileSync(join(workshop, "everystep.ohm"), grammar);
  const ohm = join(dirname(require.resolve("@ohm-js/cli")), "index.js");
  await run([ohm, "generateBundles", "--esm", "--withTypes", "everystep.ohm"], workshop, "ignore");
  mkdirSync(generated, { recursive: true });
  for (const file of bundle) renameSync(join(workshop, file), join(generated, file));
}

async function buildPackage() {
  const stage = (name) => () => run(["scripts/build-stage.mjs", name, workshop], root, "inherit");
  // The longest stages come first.
  await runSideBySide([stage("code"), stage("explorer"), buildValidators, stage("manual"), stage("page")]);
  const dist = join(workshop, "dist");
  for (const folder of [dist, join(root, "src")]) copyFileSync(join(workshop, "validators"), join(folder, validators));
  renameSync(join(workshop, "site"), join(dist, "site"));
  renameSync(join(workshop, "manual"), join(dist, "site/manual"));
  writeFileSync(join(dist, "site/.nojekyll"), ""); // GitHub Pages then serves the files as they are.
  compressScripts(join(dist, "site/assets"));
  const page = readFileSync(join(workshop, "site.html"));
  writeFileSync(join(dist, "site.html.gz"), gzipSync(page)); // The package has only this copy.
  writeFileSync(join(dist, "site.html"), page);
  replace(join(root, "dist"), dist);
}

/** The package has only these copies, which `everystep explore` serves. */
function compressScripts(folder) {
  for (const name of readdirSync(folder).filter((each) => each.endsWith(".js")))
    writeFileSync(join(folder, `${name}.gz`), gzipSync(readFileSync(join(folder, name))));
}

async function buildValidators() {
  writeFileSync(join(workshop, "validators"), await run(["scripts/schema.mjs", "validators"], root, "pipe"));
}

/** After a failure, starts no other stage, and waits for those that still write to the workshop. */
async function runSideBySide(stages) {
  const errors = [];
  const work = async () => {
    while (stages.length > 0 && errors.length === 0) {
      const stage = stages.shift();
      await stage().catch((error) => errors.push(error));
    }
  };
  await Promise.all(Array.from({ length: STAGES_AT_ONCE }, work));
  if (errors.length > 0) throw errors[0];
}

/** Runs a script of Node. None runs long enough for V8's optimiser to pay. */
async function run(command, cwd, stdout) {
  const child = spawn(process.execPath, ["--no-opt", ...command], { cwd, stdio: ["ignore", stdout, "inherit"] });
  const [[status, signal], output] = await Promise.all([once(child, "close"), child.stdout && buffer(child.stdout)]);
  if (status !== 0) throw new StageFailure(`\`${command.slice(0, 2).join(" ")}\` ended with ${signal ?? status}`);
  return output;
}

/** Puts the folder `fresh` in the place of `old`, whoever else is doing the same. */
function replace(old, fresh) {
  for (let attempt = 0; ; attempt++) {
    try {
      renameSync(old, join(workshop, `old-${attempt}`));
    } catch (error) {
      if (error.code !== "ENOENT") throw error;
    }
    try {
      return renameSync(fresh, old);
    } catch (error) {
      if (attempt === 9 || !["ENOTEMPTY", "EEXIST", "EPERM"].includes(error.code)) throw error;
    }
  }
}
