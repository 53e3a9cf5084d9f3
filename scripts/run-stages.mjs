// Runs the outdated stages of the build side by side, each in a process of its own.
//
// A stage writes to a folder of its own, and its files move into place when it has succeeded. So a stage that fails leaves
// its last outputs, two builds at once do not meet, and the command is never seen without its executable bit.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { unmetNeed } from "./build-needs.mjs";
import { filesIn, outdatedStages, root, STAGES, stampOf, stampPath } from "./stages.mjs";

/** More would only take more memory: the longest stage is a quarter of the work. */
const STAGES_AT_ONCE = Math.min(availableParallelism(), 3);

/** Brings these stages up to date, or all. If that fails, prints the reason and exits. */
export async function build(names) {
  const failure = await runSideBySide(outdatedStages(names));
  if (failure === undefined) return;
  const need = unmetNeed();
  console.error(need === undefined ? failure : `error: ${need}`);
  process.exit(1);
}

/** Returns the first failure. After it, starts no other stage, and waits for those that still write. */
async function runSideBySide(stages) {
  const unfinished = new Set(stages.map(({ name }) => name));
  const waiting = new Set(stages);
  const running = new Set();
  let failure;
  for (;;) {
    for (const stage of waiting) {
      if (failure !== undefined || running.size === STAGES_AT_ONCE) break;
      if (unfinished.has(STAGES[stage.name].needs)) continue;
      const run = runStage(stage).then((message) => {
        failure ??= message;
        unfinished.delete(stage.name);
        running.delete(run);
      });
      waiting.delete(stage);
      running.add(run);
    }
    if (running.size === 0) return failure;
    await Promise.race(running);
  }
}

/** Returns the output of the stage if it fails. */
async function runStage(stage) {
  const workshop = mkdtempSync(join(root, ".build-"));
  try {
    // No stage runs long enough for V8's optimiser to pay.
    const command = ["--no-opt", "scripts/build-stage.mjs", stage.name, workshop];
    // Vitest sets NODE_ENV, and Vite would build other pages for it.
    const env = { ...process.env, NODE_ENV: undefined };
    const child = spawn(process.execPath, command, { cwd: root, env, stdio: ["ignore", "pipe", "pipe"] });
    const output = [];
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => output.push(chunk));
    const [status, signal] = await once(child, "close");
    if (status !== 0) return `${Buffer.concat(output)}error: the stage ${stage.name} ended with ${signal ?? status}`;
    install(stage, join(workshop, "out"));
    return undefined;
  } finally {
    rmSync(workshop, { recursive: true, force: true });
  }
}

function install(stage, folder) {
  const { outputs, isIncremental } = STAGES[stage.name];
  const stamp = join(root, stampPath(stage));
  const written = new Set(filesIn(".", /./, folder));
  rmSync(stamp, { force: true });
  for (const path of written) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    renameSync(join(folder, path), join(root, path));
  }
  const leftOver = isIncremental ? [] : outputs().filter((path) => !written.has(path));
  for (const path of leftOver) rmSync(join(root, path), { force: true });
  mkdirSync(dirname(stamp), { recursive: true });
  // After an edit during the stage, its outputs can belong to either text.
  const now = outdatedStages([stage.name]).find(({ name }) => name === stage.name);
  if (now?.digest === stage.digest) writeFileSync(stamp, stampOf(stage));
}
