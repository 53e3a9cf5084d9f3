import { isFairTo } from "../../../../core/contracts/finding.js";
import { listRemarks, type Remark, subjectOf } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import { Processes } from "../../../../tla/engine/explain/processes.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { analysisOf, forgetAnalyses, SwitchedOff, withoutWarnings } from "../../../shared/doubts/tla/switched-off.js";
import { raisesAlarm } from "./alarms.js";

/** Removes the findings about actions that stutter on purpose, that constants switch off, or that a claim forbids. */
export function withoutDeliberate(machine: Machine, result: CheckResult): readonly Remark[] {
  const findings = listRemarks("finding", result);
  const idle = findings.filter(({ code }) => code === "step never taken").map(subjectOf);
  const actions = (): SwitchedOff => analysisOf(machine, new Set(idle));
  const isDeliberate = (finding: Remark): boolean => {
    const name = subjectOf(finding);
    if (finding.code === "step changes nothing") return !hasPrime(machine, name) || actions().isMeantToStutter(name);
    if (finding.code !== "step never taken") return idle.some((step) => isFairTo(finding, step));
    if (isNeverMeant(machine, name)) return true;
    // Constants break such a model on purpose, even if they leave it no step.
    if (result.status === "fails" && actions().causeOf(name) === "flag") return true;
    return actions().excuseOf(name) !== undefined;
  };
  const kept = withoutWarnings(machine, () => findings.filter((finding) => !isDeliberate(finding)));
  forgetAnalyses(machine);
  return kept;
}

/** See `Doubt.excuse`. */
export function listDeliberate(machine: Machine, idle: readonly string[]): readonly string[] {
  const actions = new SwitchedOff(machine, new Set(machine.transitions.map(({ name }) => name)));
  // PlusCal adds `Terminating` even to an algorithm that never ends.
  return idle.filter((name) => name === "Terminating" || isNeverMeant(machine, name) || actions.needsFlag(name));
}

/** True for an action that is meant to stay idle with any constants. */
function isNeverMeant(machine: Machine, action: string): boolean {
  const own = machine.instances.filter(({ transition }) => machine.transitions[transition]?.name === action);
  if (own.length === 0) return false;
  // The last disjunct of a translation only stutters. Older translators give it no name.
  if (!hasPrime(machine, action) && hasEndlessProcess(machine)) return true;
  return own.every(({ term }) => raisesAlarm(term, machine));
}

function hasPrime({ instances, transitions }: Machine, action: string): boolean {
  const own = instances.filter(({ transition }) => transitions[transition]?.name === action);
  const reached = reachedFrom(own.map(({ term }) => term.expr));
  return [...reached].some((expr) => expr.kind === "unary" && expr.operator === "prime");
}

/** True if a process or procedure of PlusCal has no jump to its end, as after `while (TRUE)`. */
function hasEndlessProcess(machine: Machine): boolean {
  const routines = new Processes(machine).places.map((place) => place?.label.routine);
  return [...new Set(routines)].some((routine) => {
    if (routine === undefined) return false;
    // A `return` reads the field `pc` of the stack.
    const exits = routine.kind === "procedure" ? ["pc", "Error", "Done"] : ["Done"];
    const steps = machine.instances.filter((_, at) => routines[at] === routine).map(({ term }) => term.expr);
    return ![...reachedFrom(steps)].some((expr) => expr.kind === "string" && exits.includes(expr.value));
  });
}
