import { fillLines } from "../../check/report/fill-lines.js";
import type { Datum } from "../../core/contracts/datum.js";
import { expressionText } from "../../core/contracts/datum-text.js";
import type { NamedValue, TraceStep } from "../../core/contracts/result.js";
import { isInternal } from "../../core/contracts/scopes.js";
import { groupBy, hasForm, isEqual } from "../../core/report/plain-data.js";
import { withSameKeys } from "../../core/report/sparse-maps.js";
import { partsInScope, type StatePart } from "../../core/report/state.js";
import { formatBranches } from "../../core/report/step.js";
import { isSameActor } from "./step-choices.js";
import type { Stepper, StepperState, StepperStep } from "./stepper.js";

/*
 * Writes the steps of a walk as a `run`. A line stands for all steps that it names, so it gets what rules out its
 * rivals, the other steps of that name: first `with` and a choice, then an `until` that is already true.
 *
 *     until traitors == {2}           one of several initial states
 *     Send(1) with order = attack     a `pick`
 *     P(2): ask -> wait
 *     until turn == 1                 a branch without a name
 *     fails Agreement
 */

export interface RunOfSteps {
  readonly name: string;
  /** Default: that of the stepper. */
  readonly model?: string | undefined;
  readonly start: StepperState;
  /** The last one may end in an error. The run then fails with it. */
  readonly steps: readonly StepperStep[];
  /** Further lines, such as `expect E`, each with the number of steps before it. */
  readonly checks?: readonly { readonly at: number; readonly line: string }[] | undefined;
}

/** Columns for the conditions of one `until`. */
const WIDTH = 80;

/** Returns a declaration of `.steps` that fits the stepper's model. It ends in a line break. */
export function formatRun(stepper: Stepper, run: RunOfSteps): string {
  const { name, model = stepper.about.model, start, steps, checks = [] } = run;
  const lines: string[] = [];
  const broken = new Set<string>();
  /** Adds the lines about a state. Returns the states that still fit. */
  const enter = (at: number, state: StepperState, rivals: readonly StepperState[], breaks: readonly string[]) => {
    const { conditions, left } = pinState(stepper, state, rivals);
    lines.push(...fillLines(conditions, " and ", WIDTH).map((condition) => `until ${condition}`));
    const own = checks.filter((check) => check.at === at).map(({ line }) => line);
    const fails = breaks.filter((claim) => !broken.has(claim)).map((claim) => `fails ${claim}`);
    for (const claim of breaks) broken.add(claim);
    lines.push(...fails.filter((line) => !own.includes(line)), ...own);
    return [state, ...left];
  };
  const falseAtStart = stepper.claims(start).filter(({ kind, value }) => kind !== "reachable" && value === false);
  let states = enter(0, start, stepper.initialStates(), [...new Set(falseAtStart.map((claim) => claim.name))]);
  let last = start;
  for (const [at, { step, state, breaks }] of steps.entries()) {
    const enabled = states.flatMap((each) => stepper.steps(each));
    const line = withoutWholeSteps(step, enabled);
    const named = enabled.filter((each) => isNamedBy(each.step, line));
    const rivals = named.filter((each) => !isEqual(each.state?.values, state?.values));
    const { choices, left } = pinChoices(step, rivals);
    lines.push(formatName(line) + (choices.length === 0 ? "" : ` with ${choices.join(", ")}`));
    if (state === undefined) break;
    const others = left.flatMap((each) => each.state ?? []);
    states = enter(at + 1, state, others, breaks);
    last = state;
  }
  if (stepper.ending(last) === "deadlock" && !lines.includes("fails deadlock")) lines.push("fails deadlock");
  const head = `run ${name}${model === undefined ? "" : ` in model ${model}`} {`;
  return `${[head, ...lines.map((line) => `  ${line}`), "}"].join("\n")}\n`;
}

/** Under `memory`, a target label would also name the steps that reach it by further accesses. So it is left out. */
function withoutWholeSteps(step: TraceStep, enabled: readonly StepperStep[]): TraceStep {
  const open = { ...step, to: undefined, written: step.written && { ...step.written, to: undefined } };
  const mayGoOn = enabled.some((each) => each.step.isUnfinished && isNamedBy(each.step, { ...open, branches: [] }));
  return mayGoOn && !step.isUnfinished && !step.isCrash ? open : step;
}

/** Formats a step as traces do, but with values that are expressions. */
function formatName(step: TraceStep): string {
  const values = step.arguments.map(expressionText).join(", ");
  if (step.kind === "lose") {
    const lost = step.messages.map(({ message }) => `: ${expressionText(message)}`);
    return `lose ${step.name}${step.arguments.map(formatIndex).join("")}${lost.join("")}`;
  }
  const actor = step.name + (values === "" ? "" : `(${values})`);
  const { from, to } = step.written ?? step;
  const labels = step.isUnfinished ? `: in ${from}` : `: ${from}${to === undefined ? "" : ` -> ${to}`}`;
  return actor + (step.kind === "label" ? labels : "") + formatBranches(step);
}

function formatIndex(key: Datum): string {
  return `[${(hasForm(key, "tuple") ? key.tuple : [key]).map(expressionText).join(", ")}]`;
}

/** True if the name of `line` may stand for `step` too. A name omits branches, and the label after an error. */
function isNamedBy(step: TraceStep, line: TraceStep): boolean {
  if (!isSameActor(step, line) || !isEqual(step.arguments, line.arguments)) return false;
  if (line.kind === "lose") return isEqual(step.messages, line.messages);
  const hasBranches = (line.branches ?? []).every((name) => step.branches?.includes(name));
  if (line.to === undefined) return hasBranches;
  return hasBranches && (step.to === undefined || (step.written ?? step).to === (line.written ?? line).to);
}

/** Returns choices of a step that its rivals do not make, and the rivals that make them all. */
function pinChoices(step: TraceStep, rivals: readonly StepperStep[]) {
  const choices: string[] = [];
  let left = rivals;
  for (const [choice, ...again] of groupBy(step.bindings, ({ name }) => name).values()) {
    if (again.length > 0) continue;
    const isSame = ({ name, value }: NamedValue): boolean => name === choice.name && isEqual(value, choice.value);
    const agreeing = left.filter((rival) => rival.step.bindings.some(isSame));
    if (agreeing.length < left.length) choices.push(`${choice.name} = ${expressionText(choice.value)}`);
    left = agreeing;
  }
  return { choices, left };
}

/**
 * Returns conditions that are true in a state and false in its rivals, and the rivals that no expression tells from
 * it. Those differ in a hidden variable, such as a write buffer.
 */
function pinState(stepper: Stepper, state: StepperState, rivals: readonly StepperState[]) {
  const conditions: string[] = [];
  let left = rivals.filter(({ values }) => !isEqual(values, state.values));
  const isTrue = (each: StepperState, condition: string): boolean => {
    const result = stepper.evaluate(each, condition);
    return result.kind === "value" && result.value === true;
  };
  const alike: StepperState[] = [];
  for (let [rival] = left; rival !== undefined; [rival] = left) {
    const other = rival;
    const found = conditionsAgainst(stepper, state, other).find((each) => isTrue(state, each) && !isTrue(other, each));
    if (found === undefined) alike.push(rival);
    else conditions.push(found);
    left = left.slice(1).filter((each) => found === undefined || isTrue(each, found));
  }
  return { conditions, left: alike.filter((rival) => conditions.every((each) => isTrue(rival, each))) };
}

/** Describes the parts of a state that are different in another one. */
function conditionsAgainst(stepper: Stepper, state: StepperState, other: StepperState): readonly string[] {
  const trace = stepper.trace(state, []);
  return stepper.variables.flatMap((variable, slot) => {
    if (variable.isBuffer || isInternal(variable)) return [];
    const others = partsInScope(trace, slot, other.values);
    return partsInScope(trace, slot, state.values).flatMap((part) => {
      const old = others.find(({ path }) => path === part.path);
      return old === undefined ? [] : describePart(part, old.value);
    });
  });
}

function describePart({ path, kind, value }: StatePart, other: Datum): readonly string[] {
  if (isEqual(value, other)) return [];
  if (kind === "pc") return [`${path} at ${expressionText(value)}`];
  const [own, theirs] = withSameKeys(value, other).map(childrenOf);
  const parts = [...(own ?? [])].flatMap(([suffix, part]) =>
    describePart({ path: path + suffix, kind, value: part }, theirs?.get(suffix) ?? null),
  );
  if (typeof value === "boolean") return [value ? path : `not ${path}`, `${path} == ${value}`];
  // A part of an optional record has no value in some states, so the whole follows.
  return [...parts, `${path} == ${expressionText(value)}`];
}

function childrenOf(value: Datum): ReadonlyMap<string, Datum> | undefined {
  if (hasForm(value, "function")) return new Map(value.function.map(([key, part]) => [formatIndex(key), part]));
  return hasForm(value, "record") ? new Map(value.record.map(([name, part]) => [`.${name}`, part])) : undefined;
}
