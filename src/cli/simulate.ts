import { startClock } from "../check/clock.js";
import { decide } from "../check/decide/decide.js";
import { SIMULATIONS } from "../check/decide/simulations.js";
import { formatSimulationResult } from "../check/report/formats/format-result.js";
import { isFigureFormat, type simulationFormats } from "../check/report/formats/formats.js";
import { withoutAccepted } from "../check/report/remarks/of-warnings.js";
import {
  checksNoClaim,
  coversClaims,
  formatNoClaim,
  formatSimulation,
  formatVerdict,
  hasNoInitialState,
} from "../check/report/simulation.js";
import { figureOf } from "../check/report/titled-traces.js";
import type { TraceDisplay } from "../check/report/trace.js";
import { present } from "../core/base/present.js";
import type { SimulationResult } from "../core/contracts/simulation-result.js";
import { simulateWithHangs } from "../features/assembly/simulate-hangs.js";
import { refuseUnknownClaims, type SpecOptions, unsupported } from "../node/compile-file.js";
import { affordableWorkers, checkResources, type EngineName } from "../node/resource-limits.js";
import { NodeThreads } from "../node/search-threads.js";
import { languageOf } from "../speed/language.js";
import { limitAssumptions, loadFile } from "./compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "./exit-status.js";
import { acceptColumns, type ColumnOptions, columnsForText, printFigure } from "./figures.js";
import { onSlowdown } from "./progress.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { sendFailures } from "./supervisor/supervision.js";
import { drawSeed, send, termination } from "./supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface SimulateCommand extends SpecOptions, TraceDisplay, ColumnOptions {
  /** Undefined means a different seed for each run. */
  readonly seed: number | undefined;
  readonly mix: boolean | undefined;
  readonly calm: boolean | undefined;
  readonly runs: number | undefined;
  readonly steps: number;
  readonly claim: readonly string[] | undefined;
  readonly time: number | undefined;
  readonly workers: number | undefined;
  readonly format: (typeof simulationFormats)[number];
  readonly engine: EngineName | undefined;
}

/** The failure that a terminated thread has found. */
interface Untraced {
  readonly found: SimulationResult;
  /** Present if it is in an algorithm. */
  readonly ofFile: SimulationResult | undefined;
}

export async function runSimulate(path: string, command: SimulateCommand): Promise<ExitStatus> {
  const ended = termination();
  const untraced = ended?.tested[0] as Untraced | undefined;
  if (ended !== undefined && untraced === undefined) {
    const reason = ended.cut === "memory" ? "ran out of memory" : "was stopped in the middle of an evaluation";
    process.stderr.write(`The simulation ${reason}, so there is no result.\n`);
    return status.incomplete;
  }
  const { runs, steps, engine, claim: claims, time: seconds, format } = command;
  checkResources(engine, command);
  const seed = command.seed ?? drawSeed();
  const mix = command.mix ?? command.seed === undefined;
  limitAssumptions(path, seconds);
  const compiled = await loadFile(path, { ...command, claims, simulationSeed: seed }, format);
  const { model: written, diagnostics } = compiled;
  if (written === undefined || !acceptColumns(written, command)) return status.wrong;
  refuseUnknownClaims(written, claims ?? []);
  const interrupt = new Interrupt();
  const resources = { workers: affordableWorkers(command.workers), threads: new NodeThreads() };
  const isUnspecified = command.seed === undefined && command.mix === undefined;
  const calm = command.calm ?? (isUnspecified && languageOf(written).bounding?.hasChannels(written));
  const options = { seed, mix, calm, runs, steps, engine, claims, signal: interrupt.signal, ...resources };
  if (untraced === undefined) send({ kind: "begun", seconds, isResumed: false });
  const clock = startClock({ seconds });
  const onNoClaim = (names: readonly string[]) => writeError(`${formatNoClaim(names, styleFor(process.stderr))}\n`);
  const isEachShown = format === "text" && runs !== undefined;
  const described = format === "json" ? "all" : isEachShown ? "each" : "report";
  const decision = await decide(compiled, SIMULATIONS, {
    seconds,
    async run(each, { ofFile, hasOtherVersion, seconds: left }) {
      if (untraced !== undefined)
        return ofFile ? untraced.ofFile && untraced.found : (untraced.ofFile ?? untraced.found);
      const onFailure = (found: SimulationResult): void => {
        send({ kind: "tested", outcome: { found, ofFile } satisfies Untraced });
        sendFailures(found, clock.secondsLeft());
      };
      // Runs use up any time, so a translation leaves half of it to its algorithm.
      const share = left && hasOtherVersion && ofFile === undefined ? left / 2 : left;
      const listeners = { onSlowdown, onFailure, onNoClaim };
      return simulateWithHangs(each, { ...options, ...listeners, described, seconds: share }).catch((error) => {
        throw unsupported(error, each.source);
      });
    },
  });
  const [{ result }, model] = [decision, present(decision.compilation.model)];
  // The time limit does not apply to the report.
  send({ kind: "begun", seconds: undefined, isResumed: false });
  interrupt.release();
  const warnings = withoutAccepted(diagnostics, command.pluscal);
  const { source, allReceivers: receivers } = model;
  const { chosenColumns, isRight } = columnsForText(result, command, () => model);
  const display = { ...command, chosenColumns, warnings, style: styleFor(process.stdout), source, receivers };
  if (isFigureFormat(format)) {
    const style = styleFor(process.stderr);
    if (hasNoInitialState(result)) writeError(formatSimulation(result, { ...display, style }));
    else writeError(`${formatVerdict(result, style).join("\n")}\n`);
    if (!printFigure(figureOf(result), format, command, () => model)) return status.wrong;
  } else writeOut(formatSimulationResult(result, format, display));
  if (!isRight) return status.wrong;
  const isNamedClaimUnchecked = claims !== undefined && !coversClaims(result);
  const isIdle = hasNoInitialState(result) || checksNoClaim(result);
  return exitStatusOf(decision, isIdle || isNamedClaimUnchecked || interrupt.signal.aborted ? "incomplete" : undefined);
}
