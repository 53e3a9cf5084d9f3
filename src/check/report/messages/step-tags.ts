import type { TraceStep } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import type { DiagramStep } from "./space-time-diagram.js";

/*
 * Finds the steps that stand out in a diagram. An action has neither `on crash` nor a branch for its timeout, so its
 * name decides. That guess affects only how a step is drawn.
 */

const MACHINE = "(?:node|host|process|primary|backup|replica|client|participant|(?!timer|after|counter)[a-z]+[eo]r)";
const AND_RESTART = " (?:and )?(?:restart|recover|reboot)";
/** `Crash`, `RebootNode`, `LeaderCrashes`, but neither `DetectCrash` nor `RestartTimer`. */
const CRASH = new RegExp(`^(?:${MACHINE} )?(crash|reboot|restart)(?:e?s)?(?:${AND_RESTART}| ${MACHINE})?$`);
/** `Timeout`, `LeaseExpires`, but not `ResetTimeout`. */
const TIMEOUT = /^(?!(?:set|reset|start|cancel|clear|extend|no) ).*\b(time[sd]? ?out|expir(?:es?|y))\b/;

function wordsOf(name: string): string {
  return name.replace(/(?<=[a-z\d])(?=[A-Z])|_/g, " ").toLowerCase();
}

/** Returns the words that set a step apart: `crash`, the names of its branches, and its mark. */
export function tagsOf({ kind, name, process, isCrash, branches = [], mark }: TraceStep): readonly string[] {
  const words = kind === "action" && process === undefined ? wordsOf(name) : "";
  const guess = CRASH.exec(words)?.[1] ?? (mark === undefined ? TIMEOUT.exec(words)?.[1] : undefined);
  const tags = [isCrash ? "crash" : guess, ...branches, mark].flatMap((tag) => (tag ? sanitize(tag) : []));
  return [...new Set(tags)];
}

/** What a participant does after a crash, unless it takes another step. */
export type Crash = "stops" | "restarts";

/** Returns the crash in each step, if any. An action `Restart` after an action `Crash` is no second one. */
export function findCrashes(steps: readonly (DiagramStep | undefined)[]): readonly (Crash | undefined)[] {
  const latest = new Map<string, Crash | undefined>();
  return steps.map((taken) => {
    if (taken?.actor === undefined) return undefined;
    const crash = crashOf(taken.step, latest.get(taken.actor) === "stops");
    latest.set(taken.actor, crash);
    return crash;
  });
}

export function crashOf(step: TraceStep, isDown: boolean): Crash | undefined {
  const [words] = tagsOf(step).flatMap((tag) => CRASH.exec(wordsOf(tag))?.[1] ?? []);
  if (words === undefined) return undefined;
  // A branch `restart` of a process is more often a retry.
  if (step.kind === "label") return words === "restart" ? undefined : step.to === "done" ? "stops" : "restarts";
  if (words === "crash") return /restart|recover|reboot/i.test(step.name) ? "restarts" : "stops";
  return isDown ? undefined : "restarts";
}
