import { masksOf } from "../../core/contracts/arms.js";
import type { Expr } from "../../core/model/ir.js";
import { TRUE } from "../../speed/abi/abi.js";
import { type EvaluationContext, type PredicateContext, writeTruth } from "../../speed/compiler/invariants.js";
import type { Callee, Code } from "../../speed/wasm/function-builder.js";

/* The probes of engine/vacuity/probes.ts in lowered code. They run after the claims. */

export interface LoweredProbe {
  readonly arm: number;
  readonly isOfStep: boolean;
  readonly isUnmet: Expr;
  readonly inner: readonly LoweredProbe[];
}

export function allProbes(probes: readonly LoweredProbe[]): readonly LoweredProbe[] {
  return probes.flatMap((probe) => [probe, ...allProbes(probe.inner)]);
}

/** @param arms the address of `Counters.arms` */
export function withStateProbes(
  checkState: Callee,
  probes: readonly LoweredProbe[],
  evaluation: EvaluationContext,
  arms: number,
): Callee {
  if (probes.length === 0) return checkState;
  const defined = evaluation.context.function(["i32", "i32"], ["i32"]);
  const { code } = defined;
  const [state, number] = code.parameters;
  code.get(state).get(number).call(checkState);
  writeUntilMet(probes, code, arms, () => writeProbes(probes, code, evaluation, arms));
  return defined;
}

export function withStepProbes(
  checkStep: Callee | undefined,
  probes: readonly LoweredProbe[],
  { context }: EvaluationContext,
  arms: number,
): Callee | undefined {
  if (checkStep === undefined || probes.length === 0) return checkStep;
  const next = context.allocate(context.frames.bytes);
  const { defined, code, f } = context.beginFunction(["i32"], []);
  const [successor] = code.parameters;
  code.get(successor).call(checkStep);
  writeUntilMet(probes, code, arms, () => {
    f.copyState(successor, next);
    writeProbes(probes, code, { context, frame: context.frames.at(0), next, counting: undefined }, arms);
  });
  return defined;
}

function writeUntilMet(probes: readonly LoweredProbe[], code: Code, arms: number, write: () => void): void {
  code.i32(0);
  for (const [word, mask] of masksOf(allProbes(probes).map(({ arm }) => arm)))
    code
      .i32(arms + 4 * word)
      .memory("i32.load")
      .i32(mask)
      .op("i32.and")
      .i32(mask)
      .op("i32.ne", "i32.or");
  code.if("none", write);
}

function writeProbes(probes: readonly LoweredProbe[], code: Code, evaluation: PredicateContext, arms: number): void {
  for (const { arm, isUnmet, inner } of probes) {
    const [word, bit] = [arms + 4 * (arm >> 5), 1 << arm];
    const loadWord = (): Code => code.i32(word).memory("i32.load");
    const truth = writeTruth(isUnmet, evaluation);
    loadWord().i32(bit).op("i32.and", "i32.eqz");
    code.if("none", () => {
      code.call(truth).i32(TRUE).op("i32.ne");
      code.if("none", () => {
        code.i32(word);
        loadWord().i32(bit).op("i32.or").memory("i32.store");
      });
    });
    if (inner.length === 0) continue;
    loadWord().i32(bit).op("i32.and");
    code.if("none", () => writeProbes(inner, code, evaluation, arms));
  }
}
