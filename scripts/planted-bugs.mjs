// Tests the tests: puts each bug of a table into a copy of the project, and expects `npm test` to fail.
//
//   node scripts/planted-bugs.mjs [--table FILE] [NUMBER…]
//
// A row replaces `before` by `after` in `file`. Its `test` names the files that have to catch it: those of
// `npm test`, or of the gate if the name ends in `.gate`. If it names none, all of `npm test` run.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const root = fileURLToPath(new URL("..", import.meta.url));
/** A bug can make a test loop for ever. */
const MAX_MINUTES = 15;

export function readBugs(table = join(root, "test/soundness/planted-bugs.tsv")) {
  const [, ...rows] = readFileSync(table, "utf8").trimEnd().split(/\r?\n/);
  return rows.map((row, at) => {
    const [file, before, after, effect, test] = row.split("\t");
    return { number: at + 1, file, before, after, effect, test };
  });
}

/** Returns the text of a file with its bug. Throws unless the bug has exactly one place. */
export function textWith({ number, file, before, after }, folder = root) {
  const parts = readFileSync(join(folder, file), "utf8").split(before);
  if (parts.length !== 2) throw new Error(`bug ${number} has ${parts.length - 1} places in ${file}`);
  return parts.join(after);
}

function copyProject(copy) {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", list, { cwd: root, encoding: "utf8" }).split("\0");
  // With the outputs of the build, only what a bug changes is built again.
  for (const path of [...paths, "src/core/language/syntax/generated", ".modules", "dist"])
    if (path !== "" && existsSync(join(root, path))) cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");
  execFileSync("git", ["init", "--quiet"], { cwd: copy });
}

function isOfGate(filter) {
  return filter.endsWith(".gate");
}

/** Returns the first failure of a test. */
async function firstFailure(copy, filters, interrupt) {
  const report = join(copy, ".git/report.json");
  rmSync(report, { force: true });
  const flags = ["--bail=1", "--reporter=json", `--outputFile=${report}`];
  const command = ["run", filters.some(isOfGate) ? "test:all" : "test", "--", ...filters, ...flags];
  const child = spawn("npm", command, { cwd: copy, stdio: "ignore", detached: true });
  const stop = () => process.kill(-child.pid, "SIGKILL");
  const timer = setTimeout(stop, MAX_MINUTES * 60_000);
  interrupt.onabort = stop;
  const [status] = await once(child, "close");
  clearTimeout(timer);
  interrupt.onabort = null;
  interrupt.throwIfAborted();
  if (status === 0) return undefined;
  if (status === null) return { file: "a test that does not end", message: `stopped after ${MAX_MINUTES} minutes` };
  const { testResults = [] } = existsSync(report) ? JSON.parse(readFileSync(report, "utf8")) : {};
  const failed = testResults.find((each) => each.status === "failed");
  if (failed === undefined) throw new Error("the tests did not start, or one of their processes died");
  const [message = failed.message] = failed.assertionResults.flatMap((each) => each.failureMessages);
  return { file: relative(copy, failed.name), message };
}

async function testBugs(bugs, copy, interrupt) {
  const run = (...filters) => firstFailure(copy, filters, interrupt);
  const texts = bugs.map((bug) => textWith(bug, copy));
  const filtersOf = ({ test }) => (test ? test.split(" ") : []);
  const named = [...new Set(bugs.flatMap(filtersOf))];
  const ofGate = named.filter(isOfGate);
  const quick = bugs.every(({ test }) => test) ? named.filter((each) => !isOfGate(each)) : [];
  const failure =
    (ofGate.length > 0 ? await run(...ofGate) : undefined) ??
    (bugs.every(({ test }) => test && isOfGate(test)) ? undefined : await run(...quick));
  if (failure !== undefined) throw new Error(`${failure.file} fails without a bug: ${failure.message}`);
  let missed = 0;
  for (const [at, bug] of bugs.entries()) {
    const { number, file, effect } = bug;
    const path = join(copy, file);
    const original = readFileSync(path);
    writeFileSync(path, texts[at]);
    const catcher = await run(...filtersOf(bug));
    writeFileSync(path, original);
    console.log(`${number}\t${file}\t${catcher ? `caught by ${catcher.file}` : `MISSED: ${effect}`}`);
    if (catcher === undefined) missed += 1;
  }
  console.log(`${bugs.length - missed} caught, ${missed} missed`);
  return missed === 0;
}

async function main() {
  const { values, positionals } = parseArgs({ options: { table: { type: "string" } }, allowPositionals: true });
  const all = readBugs(values.table);
  const bugs = positionals.length === 0 ? all : positionals.map((number) => all[number - 1]);
  if (bugs.includes(undefined)) throw new Error(`the bugs have the numbers 1 to ${all.length}`);
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interrupt.abort());
  const copy = mkdtempSync(join(tmpdir(), "everystep-bugs-"));
  try {
    copyProject(copy);
    process.exitCode = (await testBugs(bugs, copy, interrupt.signal)) ? 0 : 1;
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  await main().catch(({ message }) => {
    console.error(`error: ${message}`);
    process.exitCode = 2;
  });
