import { formatCaveat } from "../../check/report/point-of-no-return.js";
import { present } from "../../core/base/present.js";
import { isStateInvariant } from "../../core/contracts/outline.js";
import type { Avoidable } from "../../core/contracts/result.js";
import type { Signal } from "../../core/contracts/time-slices.js";
import { groupDigits, joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import type { Stepper, StepperState, StepperStep } from "./stepper.js";

/* Reports whether violations and deadlocks can still be avoided. */

/** Number of states after which the search for one answer ends. */
const MAX_STATES = 20_000;

type AvoidabilityCheck = (state: StepperState) => Promise<Avoidable>;

/**
 * Describes the failures that are unavoidable, now or after one of the next steps.
 *
 * @param visited the states up to the current one
 * @param steps the steps out of the current state
 * @param numbers the numbers that the user sees beside these steps, by default from 1 on
 */
export async function formatAvoidability(
  stepper: Stepper,
  visited: readonly StepperState[],
  steps: readonly StepperStep[],
  style: Style,
  signal: Signal | undefined,
  numbers: readonly number[] = steps.map((_, at) => at + 1),
): Promise<string[]> {
  const invariants = stepper.model.claims.filter(isStateInvariant);
  const answers = new Set<Avoidable>();
  const lines: string[] = [];
  for (const name of [...invariants.map((claim) => claim.name), "deadlock"]) {
    const avoiding: AvoidabilityCheck = async (state) => {
      const answer = await stepper.avoidable(state, name, { maxStates: MAX_STATES, signal });
      answers.add(answer);
      return answer;
    };
    const event = name === "deadlock" ? "a deadlock" : `a violation of ${sanitize(name)}`;
    lines.push(...(await formatEventLines(event, visited, steps, avoiding, style, numbers)));
  }
  const others = stepper.model.claims.flatMap(({ name, linearizable }) => (linearizable ? sanitize(name) : []));
  const omitted = others.length === 0 ? [] : [`This leaves out ${joinWords(others)}, which only a check can decide.`];
  if (lines.length > 0) return ["", ...lines, ...omitted];
  const kept = "From here and after each next step, every invariant can still be kept, and a deadlock avoided";
  return [`${kept}${formatCaveat(answers.has("open"))}.`, ...omitted];
}

async function formatEventLines(
  event: string,
  visited: readonly StepperState[],
  steps: readonly StepperStep[],
  check: AvoidabilityCheck,
  style: Style,
  numbers: readonly number[],
): Promise<readonly string[]> {
  const notKnown = (where: string): string =>
    style.caution(
      `It is not known whether ${event} can be avoided ${where}: ` +
        `the search ended before that, after at most ${groupDigits(MAX_STATES)} states.`,
    );
  const now = await check(present(visited.at(-1)));
  if (now === "no") return [await formatNoReturn(event, visited.slice(0, -1), check, style)];
  if (now === "unknown") return [notKnown("from here")];
  const after: Record<Avoidable, string[]> = { yes: [], open: [], no: [], unknown: [] };
  for (const [at, { state }] of steps.entries()) if (state) after[await check(state)].push(String(numbers[at]));
  const fatal = `After step ${joinWords(after.no, "or")}, ${event} is unavoidable.`;
  const still = `Here, it can still be avoided${formatCaveat(now === "open")}.`;
  return [
    ...(after.no.length === 0 ? [] : [style.caution(`${fatal} ${still}`)]),
    ...(after.unknown.length === 0 ? [] : [notKnown(`after step ${joinWords(after.unknown, "or")}`)]),
  ];
}

/** Finds the last of the earlier states from which an event could be avoided that is now unavoidable. */
async function formatNoReturn(
  event: string,
  earlier: readonly StepperState[],
  avoiding: AvoidabilityCheck,
  style: Style,
): Promise<string> {
  for (const [at, state] of [...earlier.entries()].reverse()) {
    const then = await avoiding(state);
    if (then === "no") continue;
    if (then === "unknown") return `${style.bad("Last chance: not known.")} From here, ${event} is unavoidable.`;
    const title = style.bad(`Last chance: state ${groupDigits(at)}.`);
    return `${title} From there, ${event} could still be avoided${formatCaveat(then === "open")}.`;
  }
  return style.bad(`From state 0 on, ${event} is unavoidable.`);
}
