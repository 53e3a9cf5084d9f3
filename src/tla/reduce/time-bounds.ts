import { leastEnough } from "../../core/base/bounds.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { TimeBound } from "../../core/contracts/outline.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Expr, Named, Spec } from "../core.js";
import { lateAccess } from "../engine/data.js";
import { Machine } from "../engine/machine.js";
import type { TlaModel } from "../engine/model.js";
import { planEffects } from "../engine/run-time-effects.js";
import { MAX_DEPTH } from "../engine/terms.js";
import { Evaluator, type EvaluatorOptions, isWriting, reachedBy, reachedFrom } from "../evaluate/index.js";
import { withChanges } from "../modules/index.js";
import { fromDatum, fromInteger, fromString, Heap, TRUE } from "../values/index.js";

/*
 * A conjunct of a constraint that reads `TLCGet("duration")` and no variable is a function of the time. It is evaluated
 * for some durations before the search, to find the one at which it becomes false or sets "exit". The search then has
 * TRUE in its place, and ends at that time. A conjunct that changes more than once may end the search later than it
 * could, which leaves out no state.
 */

const MAX_SECONDS = 2 ** 31 - 1;

interface TimedConjunct {
  readonly expr: Expr;
  /** An index into `Outline.constraints`. */
  readonly constraint: number;
}

/** See `Language.withTimeBound`. */
export function withTimeBound(model: TlaModel): TlaModel | undefined {
  const { spec, conjuncts } = splitTimeBounds(model.spec);
  if (conjuncts.length === 0 || needsOwnMachine(model.machine)) return undefined;
  const bounds = boundsOf(conjuncts, model.machine);
  if (bounds === undefined) return undefined;
  const machine = new Machine(spec, Heap.create(spec.order), { ...model.machine.options, isUntimed: true });
  const plan = planEffects(machine, "ordered");
  if (plan !== undefined && "construct" in plan) return undefined;
  const { onPrint, evaluatedConstants, warnings } = model.machine.effects;
  machine.effects.onPrint = onPrint;
  for (const definition of evaluatedConstants) machine.effects.evaluatedConstants.add(definition);
  for (const [offset, warning] of warnings) machine.effects.warnings.set(offset, warning);
  for (const offset of model.machine.randomCalls.offsets) machine.randomCalls.onDraw(offset);
  const [timeBound] = bounds.toSorted((one, other) => one.seconds - other.seconds);
  return { ...model, spec, machine, timeBound, timedSpec: model.spec };
}

/** True if the spec may use registers or files that its assumptions have prepared, or the order of the interpreter. */
function needsOwnMachine({ spec, options }: Machine): boolean {
  const assumed = reachedBy(spec.assumptions);
  const hasRegisters = assumed.some((expr) => expr.kind === "native" && expr.name === "TLCSet");
  return hasRegisters || isWriting(spec) || lateAccess(spec) !== undefined || options.isNewestFirst === true;
}

/** Takes the functions of the time out of the constraints. */
export function splitTimeBounds(spec: Spec): { readonly spec: Spec; readonly conjuncts: readonly TimedConjunct[] } {
  const conjuncts: TimedConjunct[] = [];
  const split = (named: Named, constraint: number): Named => ({
    ...named,
    expr: withoutConjuncts(named.expr, ["duration", "stats"], (expr) => conjuncts.push({ expr, constraint })),
  });
  const constraints = spec.constraints.map(split);
  const actionConstraints = spec.actionConstraints.map((each, at) => split(each, constraints.length + at));
  return { spec: withChanges(spec, { constraints, actionConstraints }), conjuncts };
}

/** Replaces by TRUE each conjunct that reads one of these keys of `TLCGet`, and no variable. */
export function withoutConjuncts(expr: Expr, keys: readonly string[], take: (conjunct: Expr) => void, depth = 0): Expr {
  const reached = [...reachedFrom([expr])];
  if (depth > MAX_DEPTH || !reached.some((each) => isReading(each, keys))) return expr;
  const inner = (part: Expr): Expr => withoutConjuncts(part, keys, take, depth + 1);
  if (expr.kind === "and") return { ...expr, items: expr.items.map(inner) };
  if (expr.kind === "call" && expr.target.kind === "definition" && expr.args.length === 0)
    return inner(expr.target.body);
  if (reached.some((each) => each.kind === "call" && each.target.kind === "variable")) return expr;
  take(expr);
  return { kind: "boolean", value: true, span: expr.span };
}

function isReading(expr: Expr, keys: readonly string[]): boolean {
  const [key] = expr.kind === "call" && /(^|!)TLCGet$/.test(expr.target.name) ? expr.args : [];
  return key?.kind === "string" && keys.includes(key.value);
}

/** Returns undefined if a conjunct has an error, or does more than to bound the time. */
function boundsOf(conjuncts: readonly TimedConjunct[], machine: Machine): readonly TimeBound[] | undefined {
  return unlessThrown([NoBound, EvaluationFault], () => conjuncts.flatMap((each) => boundOf(each, machine) ?? []));
}

export class NoBound extends Error {}

export function refuse(): never {
  throw new NoBound();
}

/** Returns undefined if a constant turns the bound off. */
function boundOf({ expr, constraint }: TimedConjunct, { spec, effects }: Machine): TimeBound | undefined {
  const outcomeAt = compileTrial(expr, spec);
  const isQuietAt = (seconds: number): boolean => {
    const { isTrue, hasExited, lines } = outcomeAt(seconds);
    return isTrue === true && !hasExited && lines.length === 0;
  };
  if (!isQuietAt(0)) refuse();
  if (!outcomeAt(0).hasReadClock) return undefined;
  let quiet = 0;
  let seconds = 1;
  while (seconds < MAX_SECONDS && isQuietAt(seconds)) [quiet, seconds] = [seconds, 2 * seconds + 1];
  seconds = leastEnough(quiet, seconds, (each) => !isQuietAt(each));
  const { isTrue, hasExited, lines } = outcomeAt(seconds);
  // A constraint that becomes true again lets the search go on.
  if (!hasExited && (isTrue || outcomeAt(Math.min(seconds + 1, MAX_SECONDS)).isTrue)) refuse();
  const onReached = (): void => {
    for (const line of lines) effects.onPrint?.(line);
  };
  return { seconds, constraint: hasExited ? undefined : constraint, onReached };
}

interface Trial {
  readonly seconds: number;
  readonly lines: string[];
  isTrue?: boolean;
  hasExited?: boolean;
  hasReadClock?: boolean;
}

/** Returns a function that evaluates a conjunct at a duration, and only records its effects. */
function compileTrial(expr: Expr, spec: Spec): (seconds: number) => Trial {
  const heap = Heap.create(spec.order);
  let trial: Trial = { seconds: 0, lines: [] };
  const hooks: EvaluatorOptions["hooks"] = {
    print: (text) => trial.lines.push(text),
    random: refuse,
    get: (key) => {
      trial.hasReadClock = true;
      if (key === fromString(heap, "stats")) return fromDatum(heap, { record: [["duration", trial.seconds]] });
      return key === fromString(heap, "duration") ? fromInteger(heap, trial.seconds) : refuse();
    },
    set: (key, value) => {
      if (key !== fromString(heap, "exit")) refuse();
      trial.hasExited ||= value === TRUE;
    },
  };
  const evaluator = new Evaluator(spec, heap, { hooks });
  const truth = evaluator.truth(evaluator.term(expr));
  return (seconds) => {
    trial = { seconds, lines: [] };
    trial.isTrue = truth();
    return trial;
  };
}
