// Measures when a hunt finds the hangs of models/hangs/bugs.tsv: `node bench/hangs.mjs --clones DIR [--seeds N]
// [--only REGEX] [--patience SECONDS] [--plain]`. DIR has a clone of each repository, and `--plain` runs `check`
// without `--hunt`. A bug is a copy of a public folder with one edit, and with a configuration of ours.
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

const data = fileURLToPath(new URL("models/hangs/", import.meta.url));
const text = (value) => ({ type: "string", ...(value !== undefined && { default: value }) });
const { values } = parseArgs({
  options: {
    ...{ clones: text(), seeds: text("5"), only: text(""), patience: text("15"), plain: { type: "boolean" } },
    main: text(fileURLToPath(new URL("../dist/cli/main.js", import.meta.url))),
  },
});

/** Writes the modules of a bug into a folder. Lines and columns count from 1. */
function makeBug([bug, repository, commit, folder, module, file, line, column, removed, inserted = ""], target) {
  const git = (...args) => execFileSync("git", ["-C", join(values.clones, basename(repository)), ...args]);
  const names = `${git("ls-tree", "--name-only", `${commit}:${folder}`)}`.split("\n");
  mkdirSync(target);
  for (const name of names.filter((each) => each.endsWith(".tla"))) {
    const lines = `${git("show", `${commit}:${folder}/${name}`)}`.split("\n");
    const old = lines[line - 1];
    if (name === file) lines[line - 1] = old.slice(0, column - 1) + inserted + old.slice(column - 1 + Number(removed));
    writeFileSync(join(target, name), lines.join("\n"));
  }
  writeFileSync(join(target, "Hang.tla"), `---- MODULE Hang ----\nEXTENDS ${module}\n====\n`);
  copyFileSync(join(data, `${bug}.cfg`), join(target, "Hang.cfg"));
}

/** Returns the processor seconds and the steps of the trace. A plain check is ended once it has printed one. */
async function seek(cwd, seed) {
  const mode = values.plain ? [] : ["--hunt", "--format", "json"];
  const args = [values.main, "check", "Hang.tla", ...mode, "--workers", "1", "--seed", `${seed}`];
  const isFound = (stderr) => values.plain && /\bfails\b/.test(stderr);
  const isKilled = (stderr, processor) => isFound(stderr) || processor > Number(values.patience);
  const run = await measured(process.execPath, args, { cwd, isKilled });
  if (run.status === null && !isFound(run.stderr)) return { seconds: Infinity };
  if (run.status !== 1 && run.status !== null) throw new Error(`${cwd}: status ${run.status}\n${run.stderr}`);
  const failed = values.plain ? undefined : JSON.parse(run.stdout).claims.find(({ trace }) => trace);
  return { seconds: run.processor ?? run.seconds, steps: failed && failed.trace.states.length - 1 };
}

if (values.clones === undefined) throw new Error("give the folder of the clones with --clones");
const scratch = mkdtempSync(join(tmpdir(), "hangs-"));
const shown = (seconds) => (seconds < Infinity ? seconds.toFixed(1) : "missed");
const rows = [];
try {
  for (const line of readFileSync(join(data, "bugs.tsv"), "utf8").split("\n").slice(1, -1)) {
    const fields = line.split("\t");
    const [bug] = fields;
    if (!new RegExp(values.only).test(bug)) continue;
    makeBug(fields, join(scratch, bug));
    const runs = [];
    for (let seed = 0; seed < Number(values.seeds); seed++) runs.push(await seek(join(scratch, bug), seed));
    const times = runs.map(({ seconds }) => seconds);
    rows.push([bug, shown(median(times)), times.map(shown).join(" "), runs.map(({ steps }) => steps ?? "-").join(" ")]);
  }
} finally {
  rmSync(scratch, { recursive: true });
}
console.log(markdown(["hang", "processor s", "by seed", "steps by seed"], rows, 1));
