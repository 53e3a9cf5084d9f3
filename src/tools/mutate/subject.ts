import type { Decided } from "../../check/decide/decision.js";
import { checkPlainly } from "../../check/decide/plain-check.js";
import { expectsOnlyProofs } from "../../check/expectations.js";
import type { CheckOptions } from "../../check/options.js";
import { isError } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { Source } from "../../core/base/source.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import { type CrashEdit, editFiles } from "../../core/contracts/crash-caveat.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Compilation, CompileOptions } from "../../core/language/compilation.js";
import { joinParts, parseOnce } from "../../core/language/modules/load.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { compile, createCompiler } from "../../features/assembly/steps/compile.js";
import { MAX_TRANSITIONS, transitionsOf } from "../lab/transitions.js";
import type { Budget } from "./budget.js";
import { type Baseline, baselineOf, checkMutant, describeCut } from "./check-mutant.js";
import type { Mutant } from "./mutant.js";
import type { Outcome, Unnoticed } from "./outcome.js";

/** The default limit for a model that expects only proofs. It may have infinitely many states. */
const MAX_STATES_FOR_PROOFS = 200_000;

export type Limits = Budget & Pick<CheckOptions, "memory" | "signal">;

/** The results of the unchanged text, one for each model, or why mutants cannot be compared with it. */
export type Original =
  | { readonly status: "checked"; readonly baselines: readonly Baseline[] }
  /** `remedy`: what the user can do instead of correcting the spec, with what that assumes. */
  | { readonly status: "wrong" | "limit"; readonly reason: string; readonly remedy?: string };

/** A spec or a lab whose mutants are checked. */
export interface Subject {
  checkOriginal(limits: Limits): Promise<Original>;
  checkMutant(mutant: Mutant, baselines: readonly Baseline[], limits: Limits): Promise<Outcome>;
  /** Returns undefined if the mutant has errors. Missing for a lab, which has several models. */
  modelOf?(mutant: Mutant): Outline | undefined;
}

/** Returns the subject for one model of a spec without errors. */
export function specSubject(text: string, options: CompileOptions & Pick<CheckOptions, "claims">): Subject {
  const { claims } = options;
  const { spec } = parseOnce(text);
  const main = new Source(options.name ?? "spec", text);
  const joined = spec && joinParts(spec, main, options.read);
  const [original, table] = [joined?.spec.declarations, joined?.source ?? main];
  const files = table.others.map(({ path = "", source }) => ({ path, text: source.text }));
  const blanks = declarationsOf(original ?? [], "progress").map(({ span }) => ({ span, text: "" }));
  const compileMutant = ({ file, span: { start, end }, replacement }: Mutant): Compilation => {
    const shift = table.others.find(({ source }) => source.name === file)?.start ?? 0;
    const change = { span: { start: start + shift, end: end + shift }, text: replacement };
    const compileWith = (edits: readonly CrashEdit[]): Compilation => {
      const edited = editFiles(
        edits.toSorted((a, b) => a.span.start - b.span.start),
        table,
        files,
      );
      const texts = storedReader(edited.files, options.read);
      const read = Object.assign(texts, { identify: options.read?.identify ?? texts.identify });
      return createCompiler(edited.text, { ...options, read }, original)(options);
    };
    const compiled = compileWith([change]);
    // A block may name a label or a branch that the mutant lacks. It may also give a definition its types.
    return compiled.model === undefined && blanks.length > 0 ? compileWith([change, ...blanks]) : compiled;
  };
  const compare = comparerOf(() => present(compile(text, options).model), transitionsOf);
  return {
    modelOf: (mutant) => compileMutant(mutant).model,
    checkOriginal: (limits) => checkOriginals([compile(text, options)], { ...limits, claims }),
    async checkMutant(mutant, [baseline], limits) {
      if (baseline === undefined) throw new Error("internal error: the original has no result");
      const { model, diagnostics } = compileMutant(mutant);
      if (model === undefined) return skipped({ diagnostics });
      const { outcome } = await checkMutant(model, baseline, { ...limits, claims });
      if (outcome.status !== "unnoticed") return outcome;
      if (mutant.isOfFairness) return { ...outcome, effect: "other fairness" };
      if (Math.max(baseline.steps, outcome.steps) > MAX_TRANSITIONS) return outcome;
      return { ...outcome, difference: compare(model) };
    },
  };
}

/** Returns a function that compares the steps of a mutant with those of the original. Its first call lists these. */
export function comparerOf<M>(
  original: () => M,
  list: (model: M, numbers: Map<string, number>) => ReadonlySet<string> | undefined,
): (mutant: M) => Unnoticed["difference"] {
  const numbers = new Map<string, number>();
  let listed: { readonly before: ReadonlySet<string> | undefined } | undefined;
  return (mutant) => {
    listed ??= { before: list(original(), numbers) };
    const { before } = listed;
    const after = before && list(mutant, new Map(numbers));
    if (before === undefined || after === undefined) return undefined;
    const common = after.intersection(before).size;
    return { lost: before.size - common, added: after.size - common };
  };
}

export async function checkOriginals(compilations: readonly Compilation[], options: CheckOptions): Promise<Original> {
  const baselines: Baseline[] = [];
  for (const { model } of compilations) {
    if (model === undefined) throw new Error("internal error: the original has errors");
    const isLimited = options.maxStates === undefined && expectsOnlyProofs(model.chosen);
    const maxStates = isLimited ? MAX_STATES_FOR_PROOFS : options.maxStates;
    const result = await checkPlainly({ model }, { ...options, maxStates, continue: true });
    const hint = isLimited ? ". Its model expects only proofs, and mutants need a finite one" : "";
    const obstacle = obstacleIn(result, hint);
    if (obstacle !== undefined) return obstacle;
    baselines.push(baselineOf(result));
  }
  return { status: "checked", baselines };
}

/** Returns why mutants cannot be compared with a result. `hint` follows the description of a limit. */
export function obstacleIn(
  { faults: [first], cut, counts, gaps }: Decided<CheckResult>,
  hint = "",
): Original | undefined {
  if (first !== undefined) return { status: "wrong", reason: `${first.during}: ${first.fault.message}` };
  if (cut !== undefined) return { status: "limit", reason: describeCut(cut) + hint };
  if (gaps?.[0] !== undefined) return { status: "limit", reason: gaps[0].reason };
  return counts.states === 0 ? { status: "wrong", reason: "there is no initial state" } : undefined;
}

export function skipped({ diagnostics }: Pick<Compilation, "diagnostics">): Outcome {
  return { status: "skipped", reason: diagnostics.find(isError)?.message ?? "it has errors" };
}
