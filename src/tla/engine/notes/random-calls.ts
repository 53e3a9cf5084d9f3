import { type ArmSet, hasArm } from "../../../engine/arms.js";
import { type Remark, remarkOn } from "../../../engine/remark.js";
import type { CheckResult } from "../../../engine/result.js";
import type { Expr, Named, Spec } from "../../core.js";
import { bodyOf, type Evaluator, reachedFrom, searchedIn } from "../../evaluate/index.js";

/**
 * Records which calls have drawn one of several values. Those of the search have a bit after the arms (engine/arms.ts),
 * so that threads, checkpoints and clusters keep them.
 */
export class RandomCalls {
  /** The offsets of the calls that have drawn in this machine. */
  readonly offsets = new Set<number>();
  onFirstDraw: ((offset: number) => void) | undefined;
  readonly #spec: Spec;
  readonly #arms = new Map<number, number>();
  #evaluator: Evaluator | undefined;

  constructor(spec: Spec) {
    this.#spec = spec;
  }

  readonly onDraw = (offset: number): void => {
    if (this.offsets.has(offset)) return;
    this.offsets.add(offset);
    this.#take(offset);
    this.onFirstDraw?.(offset);
  };

  /** Reserves the bits. Splitting `Next` or a claim may have drawn before. */
  reserve(evaluator: Evaluator): void {
    const calls = drawsIn(searchedIn(this.#spec));
    const first = evaluator.arms.reserve(calls.length);
    for (const [at, { span }] of calls.entries()) this.#arms.set(span.start, first + at);
    this.#evaluator = evaluator;
    for (const offset of this.offsets) this.#take(offset);
  }

  /** Returns the remarks on the draws of the assumptions, and of a search with these `Counters.arms`. */
  remarksOnSearch({ status, claims }: CheckResult, arms: ArmSet): Remark[] {
    if (this.#arms.size + this.offsets.size === 0) return [];
    const { assumptions, invariants, properties } = this.#spec;
    const standing = claims
      .filter((claim) => claim.status.startsWith("holds") || (claim.status === "undecided" && status !== "fails"))
      .map(({ name }) => name);
    if (status === "fails" && standing.length === 0) return [];
    const claimed = [...invariants, ...properties];
    const others = searchedIn(this.#spec).filter((each) => !claimed.includes(each));
    const ofAll = this.#remarksOn([...others, ...assumptions], standing, arms);
    if (ofAll.length > 0) return ofAll;
    const own = claimed.filter(({ name }) => standing.includes(name));
    return own.flatMap((claim) => this.#remarksOn([claim], [claim.name], arms));
  }

  remarksOnPostconditions({ status, ownRemarks = [] }: CheckResult): Remark[] {
    if (status !== "holds") return [];
    const remarks = this.#spec.postconditions.flatMap((each) => this.#remarksOn([each], [each.name]));
    return remarks.filter(({ span }) => !ownRemarks.some((known) => known.span.start === span.start));
  }

  /** Returns a remark on the first call that has drawn, if there is one. */
  #remarksOn(roots: readonly Named[], claims: readonly string[], arms?: ArmSet): Remark[] {
    const hasDrawn = ({ span }: Expr): boolean => {
      const arm = this.#arms.get(span.start);
      return this.offsets.has(span.start) || (arms !== undefined && arm !== undefined && hasArm(arms, arm));
    };
    const call = this.#evaluator && drawsIn(roots).find(hasDrawn);
    if (call === undefined) return [];
    const advice = "to check all values, write `\\E x \\in S` in a step, or `\\A` in a claim";
    const message = `\`${operatorOf(call)}\` drew at random, so only one sample was checked; ${advice}`;
    return [remarkOn("random sample", { claims: [...new Set(claims)], span: call.span, message })];
  }

  #take(offset: number): void {
    const arm = this.#arms.get(offset);
    if (arm !== undefined) this.#evaluator?.arms.take([arm]);
  }
}

/** Returns a remark on the first constant definition that draws. As in TLC, it does so only once. */
export function findRandomConstants(spec: Spec): Remark[] {
  const roots = searchedIn(spec);
  const draws = drawsIn(roots);
  if (draws.length === 0) return [];
  const targets = [...reachedFrom(roots.map(({ expr }) => expr))].flatMap((expr) =>
    expr.kind === "call" && expr.target.kind !== "parameter" ? [expr.target] : [],
  );
  for (const target of new Set(targets)) {
    const definition = target.kind === "definition" ? target : target.definition;
    if (definition === undefined || definition.isInLet || definition.parameters.length > 0) continue;
    const parts = reachedFrom([definition.body]);
    const draw = draws.find((each) => parts.has(each));
    if (draw === undefined || [...parts].some(mayChange)) continue;
    const message = `\`${definition.name}\` is constant, so all runs share one sample; draw in the step that uses it`;
    return [remarkOn("random constant", { claims: [], span: draw.span, message })];
  }
  return [];
}

function mayChange(expr: Expr): boolean {
  return (expr.kind === "call" && expr.target.kind === "variable") || /^TLC[GS]et/.test(operatorOf(expr) ?? "");
}

function operatorOf(call: Expr): string | undefined {
  const body = bodyOf(call);
  return body?.kind === "native" ? body.name : undefined;
}

function drawsIn(roots: readonly Named[]): Expr[] {
  return [...reachedFrom(roots.map(({ expr }) => expr))].filter((expr) => operatorOf(expr)?.startsWith("Random"));
}
