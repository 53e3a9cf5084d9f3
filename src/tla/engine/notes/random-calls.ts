import { type ArmSet, hasArm } from "../../../core/contracts/arms.js";
import { listRemarks, type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Expr, Named, Spec } from "../../core.js";
import { bodyOf, type Evaluator, nativeNameOf, reachedBy, reachedFrom, searchedIn } from "../../evaluate/index.js";
import { ConstantDefinitions, isDraw } from "./samples.js";

/**
 * Records which calls have drawn one of several values. Those of the search have a bit after the arms
 * (core/contracts/arms.ts), so that threads, checkpoints and clusters keep them.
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
  remarksOnSearch({ status, claims, gaps = [] }: CheckResult, arms: ArmSet): Remark[] {
    if (this.#arms.size + this.offsets.size === 0 || gaps.some(({ code }) => code === "random sample")) return [];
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

  remarksOnPostconditions(result: CheckResult): Remark[] {
    if (result.status !== "holds") return [];
    const remarks = this.#spec.postconditions.flatMap((each) => this.#remarksOn([each], [each.name]));
    return remarks.filter(
      ({ span }) => !listRemarks("general", result).some((known) => known.span.start === span.start),
    );
  }

  /** True if a call has drawn in this machine, or in a search with these `Counters.arms`. */
  hasDrawn({ span }: Expr, arms?: ArmSet): boolean {
    const arm = this.#arms.get(span.start);
    return this.offsets.has(span.start) || (arms !== undefined && arm !== undefined && hasArm(arms, arm));
  }

  /** Returns a remark on the first call that has drawn, if there is one. */
  #remarksOn(roots: readonly Named[], claims: readonly string[], arms?: ArmSet): Remark[] {
    const call = this.#evaluator && drawsIn(roots).find((each) => this.hasDrawn(each, arms));
    if (call === undefined) return [];
    const message = `\`${nativeNameOf(call)}\` drew at random, so a claim holds only within that sample`;
    return [remarkOn("random sample", { claims: [...new Set(claims)], span: call.span, message })];
  }

  #take(offset: number): void {
    const arm = this.#arms.get(offset);
    if (arm !== undefined) this.#evaluator?.arms.take([arm]);
  }
}

/** Returns the remarks on draws that all runs share. As in TLC, these take place only once. */
export function findRandomConstants(spec: Spec): Remark[] {
  return [...findRandomDefinition(spec), ...findRandomRegister(spec)];
}

function findRandomDefinition(spec: Spec): Remark[] {
  const roots = searchedIn(spec);
  const draws = drawsIn(roots);
  if (draws.length === 0) return [];
  const constants = new ConstantDefinitions(spec);
  for (const definition of new Set(reachedBy(roots).flatMap((call) => constants.of(call) ?? []))) {
    const parts = reachedFrom([definition.body]);
    const draw = draws.find((each) => parts.has(each));
    if (draw !== undefined) return [remarkOnShared(draw, `\`${definition.name}\` is constant`)];
  }
  return [];
}

/** Finds the first draw that an assumption stores in a register that the runs may read. */
function findRandomRegister(spec: Spec): Remark[] {
  for (const assumption of spec.assumptions) {
    const draws = drawsIn([assumption]);
    if (draws.length === 0) continue;
    const reads = argumentsOf("TLCGet", searchedIn(spec));
    for (const [key, ...stored] of argumentsOf("TLCSet", [assumption])) {
      if (!reads.some(([read]) => mayRead(literalOf(read), literalOf(key)))) continue;
      const parts = reachedFrom(stored);
      const isPassedOn = stored.some((expr) => expr.kind === "call" && expr.target.kind === "parameter");
      const draw = draws.find((each) => isPassedOn || parts.has(each));
      if (draw !== undefined) return [remarkOnShared(draw, "an `ASSUME` stores this draw with `TLCSet`")];
    }
  }
  return [];
}

function remarkOnShared({ span }: Expr, cause: string): Remark {
  const message = `${cause}, so all runs share one sample; draw in the step that uses it`;
  return remarkOn("random constant", { claims: [], span, message });
}

/** Returns the arguments of each call of a native operator whose name has this prefix. */
function argumentsOf(prefix: string, roots: readonly Named[]): (readonly Expr[])[] {
  return reachedBy(roots).flatMap((expr) =>
    expr.kind === "call" && nativeNameOf(expr)?.startsWith(prefix) ? [expr.args] : [],
  );
}

/** The key of a register; undefined if it is computed. */
type Key = number | string | undefined;

function literalOf(key: Expr | undefined): Key {
  const expr = key && (bodyOf(key) ?? key);
  return expr?.kind === "integer" || expr?.kind === "string" ? expr.value : undefined;
}

function mayRead(read: Key, written: Key): boolean {
  if (typeof read === "string" && !read.startsWith("s:")) return read.startsWith("all");
  return read === undefined || written === undefined || read === written;
}

function drawsIn(roots: readonly Named[]): Expr[] {
  return reachedBy(roots).filter(isDraw);
}
