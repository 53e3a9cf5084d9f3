import { isError } from "../base/diagnostic.js";
import { present } from "../base/present.js";
import { type CheckOptions, checkClaims } from "../check/check.js";
import { expectsOnlyProofs } from "../check/expectations.js";
import { MAX_TRANSITIONS, transitionsOf } from "../lab/transitions.js";
import { type Compilation, type CompileOptions, compile, createCompiler } from "../steps/compile.js";
import type { Model } from "../steps/model.js";
import { parseOnce } from "../steps/modules/load.js";
import { type Baseline, baselineOf, checkMutant, describeCut } from "./check-mutant.js";
import { applyMutant, type Mutant } from "./mutant.js";
import type { Outcome, Unnoticed } from "./outcome.js";

/** The default limit for a model that expects only proofs. It may have infinitely many states. */
const MAX_STATES_FOR_PROOFS = 200_000;

export type Limits = Pick<CheckOptions, "maxStates" | "memory" | "signal">;

/** The results of the unchanged text, one for each model, or why mutants cannot be compared with it. */
export type Original =
  | { readonly status: "checked"; readonly baselines: readonly Baseline[] }
  | { readonly status: "wrong" | "limit"; readonly reason: string };

/** A spec or a lab whose mutants are checked. */
export interface Subject {
  checkOriginal(limits: Limits): Promise<Original>;
  checkMutant(mutant: Mutant, baselines: readonly Baseline[], limits: Limits): Promise<Outcome>;
}

/** Returns the subject for one model of a spec without errors. */
export function specSubject(text: string, options: CompileOptions & Pick<CheckOptions, "claims">): Subject {
  const { claims } = options;
  const original = parseOnce(text).spec?.declarations;
  let compare: ReturnType<typeof comparerOf> | undefined;
  return {
    checkOriginal: (limits) => checkOriginals([compile(text, options)], { ...limits, claims }),
    async checkMutant(mutant, [baseline], limits) {
      if (baseline === undefined) throw new Error("internal error: the original has no result");
      const { model, diagnostics } = createCompiler(applyMutant(text, mutant), options, original)(options);
      if (model === undefined) return skipped({ diagnostics });
      const { outcome } = await checkMutant(model, baseline, { ...limits, claims });
      if (outcome.status !== "unnoticed") return outcome;
      if (mutant.isOfFairness) return { ...outcome, effect: "other fairness" };
      if (Math.max(baseline.steps, outcome.steps) > MAX_TRANSITIONS) return outcome;
      compare ??= comparerOf(present(compile(text, options).model));
      return { ...outcome, difference: compare(model) };
    },
  };
}

function comparerOf(original: Model): (mutant: Model) => Unnoticed["difference"] {
  const numbers = new Map<string, number>();
  const before = transitionsOf(original, numbers);
  return (mutant) => {
    const after = before && transitionsOf(mutant, new Map(numbers));
    if (before === undefined || after === undefined) return undefined;
    const common = [...after].filter((each) => before.has(each)).length;
    return { lost: before.size - common, added: after.size - common };
  };
}

export async function checkOriginals(compilations: readonly Compilation[], options: CheckOptions): Promise<Original> {
  const baselines: Baseline[] = [];
  for (const { model } of compilations) {
    if (model === undefined) throw new Error("internal error: the original has errors");
    const isLimited = options.maxStates === undefined && expectsOnlyProofs(model.chosen);
    const maxStates = isLimited ? MAX_STATES_FOR_PROOFS : options.maxStates;
    const result = await checkClaims(model, { ...options, maxStates, continue: true });
    const [first] = result.faults;
    if (first !== undefined) return { status: "wrong", reason: `${first.during}: ${first.fault.message}` };
    const hint = isLimited ? ". Its model expects only proofs, and mutants need a finite one" : "";
    if (result.cut !== undefined) return { status: "limit", reason: describeCut(result.cut) + hint };
    if (result.counts.states === 0) return { status: "wrong", reason: "there is no initial state" };
    baselines.push(baselineOf(result));
  }
  return { status: "checked", baselines };
}

export function skipped({ diagnostics }: Pick<Compilation, "diagnostics">): Outcome {
  return { status: "skipped", reason: diagnostics.find(isError)?.message ?? "it has errors" };
}
