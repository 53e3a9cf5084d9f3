import { present } from "../../core/base/present.js";
import { useLanguage } from "../../core/report/values.js";
import { CallError } from "../../node/errors.js";
import { writeOutput } from "../../node/files.js";
import { defaultMemory } from "../../node/free-memory.js";
import { reclaimMemory } from "../../node/heap-watch.js";
import { readVersion } from "../../node/version.js";
import { reportFailure } from "../report-failure.js";
import { continueAfterReport, termination } from "../supervisor/supervisor-messages.js";
import { writeOut } from "../terminal.js";
import type { Failure } from "./failures.js";
import { FlagError, parseFlags, type TlcFlags } from "./flags.js";
import { describe, loadJob, refuseUnsupported } from "./load.js";
import { codes, formatElapsed, formatNow, Messages } from "./messages.js";
import { createMetadir } from "./outputs.js";
import { runSany, SANY } from "./sany.js";
import { runSearch } from "./search.js";
import { printSimulationCounts, runSimulation } from "./simulation.js";
import { UserOutput } from "./user-output.js";

/** Runs `everystep tlc`, and returns TLC's exit status. */
export async function runTlc(args: readonly string[], write: (text: string) => void = writeOut): Promise<number> {
  const ended = termination();
  const start = performance.now() - 1000 * (ended?.seconds ?? 0);
  let out = new Messages(write, { switches: new Set(args.includes("-tool") ? ["-tool"] : []), suppressed: new Set() });
  let status = 255;
  try {
    if (args.some((word) => SANY.test(word))) return await runSany(args, out);
    const flags = parseFlags(args);
    refuseUnsupported(flags);
    createMetadir(flags);
    out = new Messages(write, flags);
    useLanguage("tla");
    if (ended === undefined) status = await run(flags, out);
    else if (ended.cut === "memory" && ended.hasFallback) {
      continueAfterReport();
      status = await startAgain(flags, out, start);
    } else if (ended.tested.length > 0) {
      const failure = ended.tested[0] as Failure;
      out.error(failure.code, failure.text);
      out.caution("The search was stopped before it had described the trace.");
      status = failure.status;
    } else {
      if (ended.cut === "memory") out.error(codes.general, "The search ran out of memory, so there is no verdict.");
      else out.caution("The search was stopped in the middle of an evaluation, so there is no verdict.");
      if (flags.simulation !== undefined) printSimulationCounts(out, ended.progress?.states ?? 0, flags.seed);
    }
  } catch (error) {
    if (error instanceof FlagError) {
      out.error(codes.general, `${error.message}\n\`everystep tlc --help\` lists the flags.`);
      return 1;
    }
    if (error instanceof CallError) out.error(codes.general, describe([error.diagnostic], undefined));
    else {
      out.error(codes.general, "The check failed, so there is no verdict.");
      reportFailure(error, []);
    }
  }
  const elapsed = Math.round(performance.now() - start);
  out.note(codes.finished, `Finished in ${out.isFramed ? `${elapsed}ms` : formatElapsed(elapsed)} at (${formatNow()})`);
  return status;
}

async function run(flags: TlcFlags, out: Messages): Promise<number> {
  const { simulation, workers } = flags;
  const threads = `${workers} worker${workers === 1 ? "" : "s"}`;
  out.note(codes.version, `Everystep ${readVersion()}, in place of TLC2`);
  if (simulation === undefined)
    out.note(codes.searchMode, `Running breadth-first search Model-Checking with ${threads}.`);
  else {
    flags.seed ??= Math.floor(Math.random() * 2 ** 32);
    out.note(codes.simulationMode, `Running Random Simulation with seed ${flags.seed} with ${threads}.`);
  }
  for (const warning of flags.warnings) out.warning(warning);
  const start = performance.now();
  return (await attempt(flags, out)) ?? startAgain(flags, out, start);
}

/** Searches without the flags that need the interpreter. `start` is the time of the first attempt. */
async function startAgain(flags: TlcFlags, out: Messages, start: number): Promise<number> {
  const order = flags.isNewestFirst ? "breadth first" : "in compiled code";
  const traces = flags.switches.has("-continue") ? ", and prints only the first violation of each claim" : "";
  out.caution(`The search ran out of memory. It starts again ${order}${traces}.`);
  await reclaimMemory(flags.memory ?? defaultMemory().bytes);
  const seconds = flags.seconds && Math.max(1, flags.seconds - (performance.now() - start) / 1000);
  return present(
    await attempt({ ...flags, isNewestFirst: false, isFirstOnly: true, ...(seconds && { seconds }) }, out),
  );
}

/** Returns what `runSearch` does. */
async function attempt(flags: TlcFlags, out: Messages): Promise<number | undefined> {
  const { simulation, userFile } = flags;
  const prints = new UserOutput(out, userFile !== undefined);
  const job = await loadJob(flags, out, prints);
  const status = typeof job === "number" ? job : await (simulation === undefined ? runSearch : runSimulation)(job);
  if (userFile !== undefined && (typeof job !== "number" || prints.kept.length > 0))
    writeOutput(userFile, prints.kept.join(""));
  return status;
}
