// Measures `everystep paths` and `everystep conform`, each as a whole process. `--lines N` sets the length of the logs.
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "rolldown";
import { measured } from "./processes.mjs";
import { grouped } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const { values } = parseArgs({ options: { lines: { type: "string", default: "1000000" } } });
const lines = Number(values.lines);
const command = "dist/cli/main.js";
const planning = `import { compileFile } from "everystep/node";
  import { planPaths } from "./dist/conformance/itf-paths.js";
  const { model } = compileFile("specs/conformance/bakery_slide.steps", { constants: { N: "3", MaxTicket: "4" } });
  console.log(planPaths(model, {}).coverage.report);`;
const testing = `import { testProgram } from "everystep/testing";
  const start = () => ({ count: [0, 0, 0] });
  const actions = { Up: ({ count }, { i }) => count[i - 1]++, Reset: ({ count }, { i }) => (count[i - 1] = 0) };
  console.log((await testProgram("bench/models/dials.steps", { start, actions, observe: (all) => all })).report);`;
const QUEUE = "examples/job_queue/job_queue.steps";
/** A driver in a child process may take this many times as long as in `testProgram`. */
const MAX_SLOWDOWN = 3;
const folder = mkdtempSync(join(tmpdir(), "everystep-bench-"));

/** A program that follows the ledger. Each line has the action, its arguments and all variables. */
function* ledger() {
  const state = { balance: [1000, 1000, 1000, 1000], pending: [], sent: 0 };
  let seed = 1;
  const draw = (count) => {
    seed = (seed * 48271) % 2147483647;
    return seed % count;
  };
  for (;;) {
    const [payer, payee, amount] = [1 + draw(4), 1 + draw(4), 1 + draw(20)];
    if (draw(4) < state.pending.length) {
      const [t] = state.pending.splice(draw(state.pending.length), 1);
      state.balance[t.payee - 1] += t.amount;
      yield { action: "Deliver", args: { t }, state };
    } else if (payer !== payee && state.balance[payer - 1] >= amount) {
      state.balance[payer - 1] -= amount;
      state.pending.push({ id: ++state.sent, payee, amount });
      yield { action: "Send", args: { payer, payee, amount }, state };
    }
  }
}

function writeLog(path) {
  const steps = ledger();
  for (let left = lines; left > 0; left -= 10_000) {
    const batch = Array.from({ length: Math.min(left, 10_000) }, () => `${JSON.stringify(steps.next().value)}\n`);
    appendFileSync(path, batch.join(""));
  }
}

/** Measures the driver of the job queue in `testProgram`, and in a child process. */
async function compareDrivers() {
  const file = join(folder, "driver.mjs");
  await build({ input: join(root, "examples/job_queue/driver.ts"), platform: "node", output: { file } });
  const loading = `import { driver } from ${JSON.stringify(pathToFileURL(file))};`;
  const inside = `${loading} import { testProgram } from "everystep/testing";
    console.log((await testProgram("${QUEUE}", driver("none"))).report);`;
  const serving = `${loading} import { createInterface } from "node:readline";
    const { start, actions, observe } = driver("none");
    let system;
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { id, action, args, choices = {} } = JSON.parse(line);
      if (action === undefined) system = start();
      else actions[action](system, args, choices);
      const follows = ["accepted", "j", "attempt"].filter((name) => name in choices);
      process.stdout.write(JSON.stringify({ id, state: observe(system), follows }) + "\\n");
    });`;
  const evaluating = (script) => ["--input-type=module", "-e", script];
  const outside = [command, "conform", QUEUE, "--program", "--", process.execPath, ...evaluating(serving)];
  const base = await row("test of the job queue", evaluating(inside), 31_353, /cover all ([\d,]+) steps/);
  const slowdown = (await row("the same, with --program", outside, 31_353, /cover all ([\d,]+) steps/)) / base;
  if (slowdown <= MAX_SLOWDOWN) return;
  console.error(`--program takes ${slowdown.toFixed(1)} times as long as testProgram, more than ${MAX_SLOWDOWN}`);
  process.exitCode = 1;
}

/** Returns the seconds. `expected` finds in the output the number of steps or lines, which has to be `count`. */
async function row(what, args, count, expected) {
  const { stdout, stderr, seconds, processor, memory } = await measured(process.execPath, args, { cwd: root });
  if (expected.exec(stdout)?.[1] !== grouped(count)) throw new Error(`${what}: ${stdout}${stderr}`);
  const cells = [grouped(count), seconds.toFixed(1), processor?.toFixed(1), grouped(count / seconds)];
  console.log(`| ${what} | ${cells.join(" | ")} | ${memory === undefined ? "" : grouped(memory / 1e6)} |`);
  return seconds;
}

try {
  console.log("| task | steps or lines | seconds | processor s | a second | peak MB |");
  console.log("| --- | ---: | ---: | ---: | ---: | ---: |");
  const config = join(folder, "bakery.cfg");
  writeFileSync(config, "INIT Init NEXT Next CONSTANTS N = 3 MaxTicket = 4 CONSTRAINT Bound\n");
  const bakeries = {
    ".steps": ["specs/conformance/bakery_slide.steps", "-c", "N=3", "-c", "MaxTicket=4"],
    "TLA+": ["bench/peers/bakery_slide.tla", "--config", config],
  };
  await row(
    "paths of the bakery, .steps",
    ["--input-type=module", "-e", planning],
    156_681,
    /cover all ([\d,]+) steps/,
  );
  for (const [language, spec] of Object.entries(bakeries)) {
    const args = [command, "paths", ...spec, "--out", mkdtempSync(join(folder, "paths-"))];
    await row(`the same, written as ITF, ${language}`, args, 156_681, /cover all ([\d,]+) steps/);
  }
  await row("test of three dials", ["--input-type=module", "-e", testing], 23_808, /cover all ([\d,]+) steps/);
  await compareDrivers();
  const log = join(folder, "ledger.jsonl");
  writeLog(log);
  for (const [language, spec] of Object.entries({ ".steps": "ledger.steps", "TLA+": "Ledger.tla" }))
    await row(
      `log of the ledger, ${language}`,
      [command, "conform", `bench/models/${spec}`, log],
      lines,
      /log, ([\d,]+) lines/,
    );
} finally {
  rmSync(folder, { recursive: true });
}
