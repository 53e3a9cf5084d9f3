// Remembers the files of tests that have passed, so that `.ci/run full` can go on where it stopped.
//
// `node .ci/passed.mjs FOLDER SCOPE` writes the plan of a run: the digest of each file, and what it may skip.
// As a reporter of Vitest, this adds a line to the list as soon as a file ends. The last line about a file counts.
import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { digestTests } from "./inputs.mjs";

const LIST = ".ci/passed.jsonl";
export const TIMES = ".ci/times.txt";

if (process.argv[1] === fileURLToPath(import.meta.url)) writePlan(process.argv[2], process.argv[3]);

function writePlan(folder, scope) {
  const listing = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const listed = execFileSync("git", listing, { encoding: "utf8", maxBuffer: Infinity }).split("\0");
  const paths = listed.filter((path) => path !== TIMES && statSync(path, { throwIfNoEntry: false })?.isFile());
  const digests = digestTests(paths.sort());
  const known = readList().filter(({ file, digest }) => digest === digests.get(file));
  writeFileSync(LIST, known.map(lineOf).join(""));
  const plan = { digests: Object.fromEntries(digests), skipped: scope === "full" ? known : [] };
  writeFileSync(join(folder, "plan.json"), JSON.stringify(plan));
}

/** Returns the last entry of each file. A run that was killed may have left half a line. */
function readList() {
  const lines = existsSync(LIST) ? readFileSync(LIST, "utf8").split("\n").slice(0, -1) : [];
  return [...new Map(lines.map((line) => JSON.parse(line)).map((entry) => [entry.file, entry])).values()];
}

function lineOf(entry) {
  return `${JSON.stringify(entry)}\n`;
}

export default class Recorder {
  #digests = JSON.parse(readFileSync(process.env.EVERYSTEP_TEST_PLAN, "utf8")).digests;

  onTestModuleEnd(module) {
    const file = relative(".", module.moduleId);
    const tests = [...module.children.allTests()].filter(({ options }) => options.mode === "run");
    // An interrupt ends a file without a failure, and leaves its other tests skipped or pending.
    const isWhole = tests.every((test) => test.result().state === "passed");
    if (module.state() !== "passed" || !isWhole) return this.#forget(file);
    const seconds = module.diagnostic().duration / 1000;
    appendFileSync(LIST, lineOf({ file, digest: this.#digests[file], passed: tests.length, seconds }));
  }

  /** An error outside a test fails the run. Without its place, it may belong to any file. */
  onTestRunEnd(modules, errors) {
    const all = modules.map(({ moduleId }) => moduleId);
    for (const path of errors.flatMap((error) => error.VITEST_TEST_PATH ?? all)) this.#forget(relative(".", path));
  }

  #forget(file) {
    appendFileSync(LIST, lineOf({ file, digest: "none" }));
  }
}
