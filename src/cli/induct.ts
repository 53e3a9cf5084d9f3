import { CHECKS } from "../check/decide/checks.js";
import { decide } from "../check/decide/decide.js";
import { formatJson } from "../check/report/formats/json.js";
import { formatInduction } from "../check/report/induction.js";
import type { TraceDisplay } from "../check/report/trace.js";
import { present } from "../core/base/present.js";
import { requireWholeSteps } from "../core/base/whole-steps.js";
import { isStateInvariant } from "../core/contracts/outline.js";
import type { CheckResult, Status } from "../core/contracts/result.js";
import { isGranted } from "../core/verdict/grant-holds.js";
import type { InductionProgress } from "../index.js";
import { checkWithin } from "../node/check-within.js";
import { refuseTla, type SpecOptions } from "../node/compile-file.js";
import { noInductionOf, unknownClaim } from "../node/errors.js";
import { loadFile } from "./compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "./exit-status.js";
import { InductionLine } from "./progress.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { supervisor } from "./supervisor/supervision.js";
import { styleFor, writeOut } from "./terminal.js";

/** Default limit on reachable states: there may be infinitely many, and the inductive step needs none. */
const MAX_REACHABLE = 1_000_000;

export interface InductCommand extends SpecOptions, TraceDisplay {
  readonly claim: string;
  readonly samples: number | undefined;
  readonly seed: number | undefined;
  /** Maximum number of reachable states visited to find out whether the counterexample begins in one. */
  readonly maxStates: number | undefined;
  readonly workers: number | undefined;
  readonly time: number | undefined;
  readonly format: "text" | "json";
  /** True if progress is shown even without a terminal. */
  readonly progress?: boolean;
}

export async function runInduct(path: string, command: InductCommand): Promise<ExitStatus> {
  refuseTla("everystep induct", path);
  const { model, diagnostics } = await loadFile(path, command, command.format);
  if (model === undefined) return status.wrong;
  requireWholeSteps(model, "`induct`");
  if (model.claims.find(({ name }) => name === command.claim)?.linearizable) throw noInductionOf(command.claim);
  const invariants = model.claims.filter(isStateInvariant);
  const names = invariants.map(({ name }) => name);
  if (!names.includes(command.claim)) throw unknownClaim(command.claim, names, "invariant");
  const interrupt = new Interrupt();
  const { samples, seed, maxStates = MAX_REACHABLE, time: seconds, workers } = command;
  const options = { maxStates, seconds, signal: interrupt.signal };
  const line = command.progress || process.stderr.isTTY ? new InductionLine(command.claim) : undefined;
  const induct = { samples, seed, onProgress: (now: InductionProgress): void => line?.show(now) };
  const settings = { claims: [command.claim], continue: true, induct, ...options };
  const claimIn = ({ claims }: CheckResult) =>
    present(claims.find(({ kind, name }) => kind !== "deadlock" && name === command.claim));
  // The search of the reachable states may be cut off, and decides nothing.
  const statusOf = (found: CheckResult): Status => {
    if (claimIn(found).status === "fails" || found.faults.length > 0) return "fails";
    return isGranted(claimIn(found)) ? "holds" : "incomplete";
  };
  const run = () => checkWithin(model, { ...settings, supervisor }, { workers });
  const decision = await decide({ model }, { ...CHECKS, statusOf }, { run });
  const { result } = decision;
  line?.clear();
  interrupt.release();
  const shown = { ...command, style: styleFor(process.stdout), source: model.source, receivers: model.allReceivers };
  if (command.format === "json") writeOut(formatJson(result, model.source, undefined, diagnostics));
  else writeOut(formatInduction(result, claimIn(result), shown));
  return exitStatusOf(decision);
}
