// Compares the processor time of a save under `--watch` with that of a new process: `node bench/watch.mjs [SAVES]`.
import { spawn } from "node:child_process";
import { appendFileSync, cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { builtCommand } from "./ours.mjs";
import { measured, processorTime } from "./processes.mjs";
import { markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const SPECS = ["01-counter.steps", "dijkstra.steps", "bakery.steps", "clocks.steps", "tla/Lock.tla"];

/** Returns the mean seconds of a save and of a new process, which take turns. */
async function measure(spec, cwd, saves) {
  const args = [builtCommand(root), "check", spec];
  await measured(process.execPath, args, { cwd });
  const child = spawn(process.execPath, [...args, "--watch"], { cwd, stdio: ["ignore", "ignore", "pipe"] });
  const sums = { save: 0, fresh: 0 };
  let [left, before] = [saves, undefined];
  for await (const line of createInterface({ input: child.stderr })) {
    if (!line.startsWith("Waiting for a save")) continue;
    if (before !== undefined) sums.save += processorTime(child.pid) - before;
    if (left-- === 0) break;
    sums.fresh += (await measured(process.execPath, args, { cwd })).processor;
    before = processorTime(child.pid);
    // The trees of recent texts are kept, so each save has a new text.
    appendFileSync(join(cwd, spec), "\n");
  }
  child.kill();
  return [sums.save / saves, sums.fresh / saves];
}

const [saves = "20"] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(saves) || process.platform !== "linux") {
  console.error("usage, on Linux: node bench/watch.mjs [SAVES]");
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "everystep-watch-"));
try {
  cpSync(join(root, "examples"), folder, { recursive: true });
  const rows = [];
  for (const spec of SPECS) {
    const [save, fresh] = await measure(spec, folder, Number(saves));
    rows.push([spec, save.toFixed(3), fresh.toFixed(3), (save / fresh).toFixed(2)]);
  }
  console.log(markdown(["spec", "a save, processor s", "a new process", "ratio"], rows, 1));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
