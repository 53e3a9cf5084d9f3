// Measures `everystep paths` and `everystep conform`, each as a whole process. `--lines N` sets the length of the logs.
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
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

/** `expected` finds in the output the number of steps or lines, which has to be `count`. */
async function row(what, args, count, expected) {
  const { stdout, stderr, seconds, processor, memory } = await measured(process.execPath, args, { cwd: root });
  if (expected.exec(stdout)?.[1] !== grouped(count)) throw new Error(`${what}: ${stdout}${stderr}`);
  const cells = [grouped(count), seconds.toFixed(1), processor?.toFixed(1), grouped(count / seconds)];
  console.log(`| ${what} | ${cells.join(" | ")} | ${memory === undefined ? "" : grouped(memory / 1e6)} |`);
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
