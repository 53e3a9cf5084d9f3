import { isStackOverflow } from "../../../core/base/limits.js";
import type { Span } from "../../../core/base/source.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { armsOf, childrenOf, guardsOf, namesBoundBy, nativeNameOf } from "../../expressions.js";
import {
  cardinality,
  explicitDomain,
  type Heap,
  kindOf,
  textLength,
  toInteger,
  type Value,
} from "../../values/index.js";
import { type Code, deferred, fault, faultAtLimit, type Runtime } from "../context.js";

/*
 * Tells an endless recursion, which is an error of the spec, from one that is only too deep for Everystep. While the
 * calls unwind, some of them measure the *distances* of their guards, such as |n - 0| for `IF n = 0`. A recursion
 * *approaches its end* if one distance has never risen, and still falls in the deeper half of the calls. That holds of
 * `F(n - 1)` from 20,000, but not of `F(n + 1)`, of `F(n - 2)` from 5, or of a binary search that is stuck at 1.
 */

export interface Gauge {
  readonly body: Expr;
  /** Returns the distances of its guards in the innermost call. */
  readonly measure: () => readonly number[];
}

/** Of each 64 calls, 4 in a row are measured, since definitions may alternate. */
const SAMPLING = { period: 64, calls: 4 };

/** With fewer calls in progress, something else has filled the stack. */
const MIN_DEPTH = 100;

interface Descent {
  readonly depth: number;
  /** By the body of a definition. The deepest call comes first. */
  readonly samples: Map<Expr, (readonly number[])[]>;
}

const descents = new WeakMap<object, Descent>();

/** `compile` returns the code of an expression in the scope of `body`. */
export function gaugeOf(body: Expr, { heap }: Runtime, compile: (operand: Expr) => Code): Gauge {
  const measure = deferred(() => {
    const guards = operandsOfGuards(body).map((operands) => operands.map((each) => deferred(() => compile(each))));
    return () => guards.map((operands) => distanceOf(operands, heap));
  });
  return { body, measure };
}

/** Notes that an error leaves a recursive call. */
export function noteUnwinding(error: unknown, run: Runtime, gauge: Gauge | undefined): void {
  if (!isStackOverflow(error) && !(error instanceof EvaluationFault && error.fault.kind === "recursion")) return;
  const { depth } = run;
  const { samples } = descents.getOrInsertComputed(error as Error, () => ({ depth, samples: new Map() }));
  if (gauge === undefined || depth % SAMPLING.period >= SAMPLING.calls) return;
  // A guard that recurses itself fails at once.
  run.depth = Number.POSITIVE_INFINITY;
  try {
    samples.getOrInsert(gauge.body, []).push(gauge.measure());
  } finally {
    run.depth = depth;
  }
}

/** Makes a fault of a full stack, and marks the depths that no endless recursion has caused. Returns other errors. */
export function blameForDepth(error: unknown, span: Span): unknown {
  const descent = descents.get(error as Error);
  const mayEnd = descent === undefined || descent.depth < MIN_DEPTH || approachesEnd(descent);
  if (isStackOverflow(error)) {
    const message = "the evaluation is nested too deeply";
    if (mayEnd) return faultAtLimit("recursion", span, message);
    return fault("recursion", span, `${message}; check that each recursion ends`);
  }
  const isAtLimit = error instanceof EvaluationFault && descent !== undefined && approachesEnd(descent);
  return isAtLimit ? new EvaluationFault({ ...error.fault, isAtLimit }) : error;
}

function approachesEnd({ samples }: Descent): boolean {
  const hasFallen = (distances: readonly number[]): boolean =>
    distances.every((each, at) => each >= (distances[at - 1] ?? 0)) &&
    Number(distances[0]) < Number(distances[distances.length >> 1]);
  return [...samples.values()].some((calls) =>
    calls[0]?.some((_, guard) => hasFallen(calls.map((each) => Number(each[guard])).filter(Number.isFinite))),
  );
}

function distanceOf(operands: readonly Code[], heap: Heap): number {
  try {
    const [left = 0, right = 0] = operands.map((code) => sizeOf(heap, code()));
    return Math.abs(left - right);
  } catch {
    // The call itself may never have evaluated this guard, and the stack may be full.
    return Number.NaN;
  }
}

function sizeOf(heap: Heap, value: Value): number {
  const kind = kindOf(heap, value);
  if (kind === "integer") return toInteger(heap, value);
  if (kind === "string") return textLength(heap, value);
  return cardinality(heap, kind === "function" ? explicitDomain(heap, value) : value);
}

/** Returns the operands of each test in the guards of a body. Each keeps the `LET`s around it. */
function operandsOfGuards(expr: Expr, isGuard = false): readonly (readonly Expr[])[] {
  if (expr.kind === "let")
    return operandsOfGuards(expr.body, isGuard).map((operands) => operands.map((body) => ({ ...expr, body })));
  if (expr.kind === "and" || expr.kind === "or") return expr.items.flatMap((item) => operandsOfGuards(item, true));
  if (isGuard && expr.kind === "unary") return operandsOfGuards(expr.operand, true);
  if (isGuard && (expr.kind === "binary" || expr.kind === "call")) {
    const operands = childrenOf(expr).slice(0, 2);
    // A remainder can also reach a smaller number by rising to its divisor.
    const remainders = operands.filter((each) => nativeNameOf(each) === "%");
    return [operands, ...remainders.map((each) => [each, ...childrenOf(each).slice(1)])];
  }
  const guards = guardsOf(expr).flatMap((guard) => operandsOfGuards(guard, true));
  if (guards.length > 0) return [...guards, ...armsOf(expr).flatMap((arm) => operandsOfGuards(arm, isGuard))];
  // An operand can have a guard, as in `1 + IF …`. One that reads a bound name cannot be measured.
  const hasScope = expr.kind === "instance" || namesBoundBy(expr).length > 0;
  return hasScope ? [] : childrenOf(expr).flatMap((child) => operandsOfGuards(child));
}
