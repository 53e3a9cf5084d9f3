import type { StepperState, StepperStep } from "everystep";
import { formatOneLine } from "../../../src/check/report/explain-violation.js";
import { present } from "../../../src/core/base/present.js";
import { asLabelStep } from "../../../src/core/contracts/label-step.js";
import type { ClaimOutline, Outline } from "../../../src/core/contracts/outline.js";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { sanitize } from "../../../src/core/report/printable-text.js";
import { selectClaims } from "../../../src/core/verdict/select-claims.js";
import { engineOf } from "../../../src/tools/stepping/engine-of.js";
import type { Stepper } from "../../../src/tools/stepping/stepper.js";
import type { SpecInput } from "../../types.js";

/* Which claims decide a game. */

/** Each claim that the spec states for a model is in at most one list, as an index into `Outline.claims`. */
export interface GameClaims {
  /** A check decides them, and so does a game. */
  readonly goals: readonly number[];
  /** Only a check decides them. */
  readonly beyond: readonly number[];
  /** A game can break them, but the check leaves them out. */
  readonly others: readonly number[];
}

const MAX_FORMULA = 80;
const PLAYABLE = ["invariant", "inductive invariant", "step invariant", "property"];

export function claimsOfGame(model: Outline, { allClaims }: SpecInput): GameClaims {
  const stated = model.claims.flatMap((claim, at) => (isStated(claim) ? at : []));
  const selected = allClaims ? stated : selectClaims(model, undefined).filter((claim) => stated.includes(claim));
  // A check evaluates `TLCGet("level")` only on the first way to a state, and a game can take any other.
  const playable = stated.filter((claim) => {
    const { kind, linearizable } = present(model.claims[claim]);
    return !linearizable && PLAYABLE.includes(kind) && !engineOf(model).dependsOnPath?.(claim);
  });
  return {
    goals: selected.filter((claim) => playable.includes(claim)),
    beyond: selected.filter((claim) => !playable.includes(claim)),
    others: playable.filter((claim) => !selected.includes(claim)),
  };
}

/** Returns the name of the first goal that a step breaks. */
export function goalBrokenBy(step: StepperStep | undefined, model: Outline, spec: SpecInput): string | undefined {
  return step?.breaks.find((name) => namesOf(claimsOfGame(model, spec).goals, model).includes(name));
}

/** True for a claim that has no value in a state of the page, which lacks its level and the way to it. */
export function needsPath(name: string, model: Outline): boolean {
  return model.claims.some((claim, at) => claim.name === name && engineOf(model).dependsOnPath?.(at));
}

/** Returns the steps out of a state of the page. None is said to break a claim that `needsPath`. */
export function stepsFrom(state: StepperState, stepper: Stepper): readonly StepperStep[] {
  const steps = stepper.steps(state);
  const unknown = [...new Set(steps.flatMap(({ breaks }) => breaks))].filter((name) => needsPath(name, stepper.model));
  if (unknown.length === 0) return steps;
  return steps.map((step) => ({ ...step, breaks: step.breaks.filter((name) => !unknown.includes(name)) }));
}

/** True if a TLA+ module can only stutter, and no process does so. PlusCal has such a step after its end. */
export function isTerminated(state: StepperState, stepper: Stepper): boolean {
  if (stepper.about.language !== "tla" || stepper.ending(state) !== undefined) return false;
  const isIdle = (next: StepperStep): boolean =>
    asLabelStep(next.step).kind !== "label" && isSameDatum(next.state?.values, state.values);
  return stepper.steps(state).every(isIdle);
}

/** Returns each name with the first sentence of its comment, or else its formula. Expected failures come first. */
export function describeGoals(goals: readonly number[], model: Outline): { name: string; words: string }[] {
  const isExpected = (name: string): boolean =>
    model.chosen?.expectations.some((each) => each.kind === "fails" && each.claim === name) ?? false;
  const names = namesOf(goals, model).toSorted((one, other) => Number(isExpected(other)) - Number(isExpected(one)));
  return names.map((name) => {
    const { doc, predicate } = present(model.claims.find((claim, at) => claim.name === name && goals.includes(at)));
    const formula = predicate ? formatOneLine(model.source.slice(predicate.span)) : "";
    const [sentence] = doc ? formatOneLine(doc).split(/(?<=[.!?]) (?=\p{Lu})/u) : [];
    return { name, words: sanitize(sentence ?? (formula.length > MAX_FORMULA ? "" : formula)) };
  });
}

export function namesOf(claims: readonly number[], model: Outline): readonly string[] {
  return [...new Set(claims.map((claim) => present(model.claims[claim]).name))];
}

function isStated({ isProviso, isLeftOut, refusal }: ClaimOutline): boolean {
  return !isProviso && !isLeftOut && refusal === undefined;
}
