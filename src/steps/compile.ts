import { asMisreading, type Diagnostic, inTextOrder, isError } from "../base/diagnostic.js";
import { withinStack } from "../base/limits.js";
import { isOverlapping, Source, type Span } from "../base/source.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import { resolvePath } from "../base/sources/paths.js";
import type { Read } from "../base/sources/read-log.js";
import { proofWithMemory } from "../base/whole-steps.js";
import { expressionText } from "../engine/datum-text.js";
import { type Combination, type EvaluateSet, listCombinations } from "../engine/language/combinations.js";
import { gapsOfWarnings } from "../engine/remarks/gap.js";
import { evaluateConstants, examineRefinements } from "../typed/interpreter/semantics/abstract-program.js";
import { examineConstants } from "../typed/interpreter/semantics/program.js";
import { errorsInRepairedSpec } from "./check-repaired-spec.js";
import { type Chosen, chooseModel, type EachChoice, type ModelChoice } from "./choose-model.js";
import { evaluateSet, locateFalseAssumption, type TypedChoice } from "./combinations.js";
import { noClaims } from "./errors/claims.js";
import { fixOf, withFix } from "./errors/fixes.js";
import { partByItself } from "./errors/parts.js";
import { asErrorOfProof } from "./errors/proofs.js";
import { findPartialModulo } from "./errors/warnings.js";
import { findOrderedLoops } from "./findings/sequence-order.js";
import { boundErrors, type Lowered, lowerToIr } from "./lower/lower-to-ir.js";
import { withMemory } from "./memory/memory.js";
import { findNonAtomicSteps } from "./memory/non-atomic-steps.js";
import { type Model, withDeadlockAllowed } from "./model.js";
import { joinParts } from "./modules/load.js";
import { resolveNames } from "./names/resolve-names.js";
import { runHeadErrors } from "./runs/heads.js";
import type { Spec } from "./syntax/ast.js";
import { stackTooSmall } from "./syntax/errors.js";
import { withInherited } from "./syntax/inheritance.js";
import { findWholeModel, memoryChoiceOf } from "./syntax/memory.js";
import { parse } from "./syntax/parse.js";
import { isInProgressBlock } from "./syntax/progress.js";
import { findSwallowedLines, withDivisionHints } from "./syntax/recovery/swallowed-code.js";
import { scan } from "./syntax/tokens.js";
import { isClaim } from "./syntax/visit.js";
import { findRefusalOfTime, withTime } from "./time/time.js";
import { findCommentedDivisors } from "./typing/commented-divisors.js";
import { inferTypes } from "./typing/infer-types.js";
import type { TypedSpec } from "./typing/typed-spec.js";

export { findMissingSpecs } from "./modules/parts.js";
export { beginsAsSpec, specOfPart } from "./syntax/references.js";

export interface CompileOptions extends ModelChoice {
  readonly name?: string;
  /**
   * Returns the text of a file that an `import`, an `include` or a `refines` names. The path is relative to this spec,
   * whichever file names it. Throws an `Error` with the reason if there is none. If one file can have several paths, as
   * with links, give the function a member `identify` that returns one key for all of them.
   */
  readonly read?: Read;
  /** Also warns about steps that make several accesses of shared variables at once. */
  readonly atomicity?: boolean;
  /** False to leave out the check for deadlock. */
  readonly checksDeadlock?: boolean | undefined;
}

/** The library does not export these options. */
export interface ProofCompileOptions extends CompileOptions {
  /** Compiles a model for proofs, in which these integers and sets stay symbolic. The list may be empty. */
  readonly every?: readonly string[] | undefined;
}

export interface Compilation {
  /** Present exactly if no diagnostic is an error. */
  readonly model: Model | undefined;
  /** The names of the spec's models, in order. Empty if the text has syntax errors. */
  readonly models: readonly string[];
  /** Errors in the order of the text. If there are none, warnings: an error might have caused them. */
  readonly diagnostics: readonly Diagnostic[];
  /** The file table that the spans refer to: the spec, the constants that were passed in, and imported files. */
  readonly source: Source;
  /** Present if the model has `N in …`. `model` then has the first of these that the assumptions allow. */
  readonly combinations?: readonly Combination[];
  /** The assumption that is false, if that is why there is no model. */
  readonly excludedBy?: Span | undefined;
}

/** Compiles a text to a model, with the constants of one of its models, or returns all errors in it. */
export function compile(text: string, options: ProofCompileOptions = {}): Compilation {
  return createCompiler(text, options)(options);
}

/** Returns the names of the models in a text without compiling it. Exact if the text has no syntax errors. */
export function declaredModels(text: string): readonly string[] {
  const { tokens } = scan(text);
  return tokens.flatMap(({ kind, text: name }, at) => {
    const [before, after] = [tokens[at - 1]?.text, tokens[at + 1]?.text];
    const isOfRun = tokens[at - 2]?.text === "in" && tokens[at - 4]?.text === "run";
    const isHead = ["{", "with", "like"].includes(after ?? "");
    return kind === "word" && before === "model" && !isOfRun && isHead ? [name] : [];
  });
}

/**
 * Compiles one spec for several of its models. What is the same for all of them is done once.
 *
 * @param original see `Spec.original`
 */
export function createCompiler(
  text: string,
  { name, read }: Pick<CompileOptions, "name" | "read">,
  original?: Spec["original"],
): Compiler {
  const file = new Source(name ?? "spec", text);
  let compileFor: Compiler | undefined;
  return (options) =>
    withinStack(() => {
      compileFor ??= createSourceCompiler(file, read, original);
      return compileFor(options);
    }) ?? toCompilation(undefined, [], file, [stackTooSmall()]);
}

function createSourceCompiler(file: Source, read: CompileOptions["read"], original: Spec["original"]): Compiler {
  const parsed = parse(file);
  if (parsed.spec === undefined) {
    const { repaired, diagnostics } = parsed;
    const errors = repaired === undefined ? diagnostics : errorsInRepairedSpec(repaired, file, diagnostics);
    const wrong = toCompilation(undefined, [], file, errors);
    return () => wrong;
  }
  const { partOf } = parsed.spec;
  if (partOf !== undefined)
    return () => toCompilation(undefined, [], file, [partByItself(partOf.span, resolvePath(file.name, partOf.text))]);
  const { spec, source, diagnostics } = joinParts(parsed.spec, file, read);
  const errors = diagnostics.length > 0 ? diagnostics : runHeadErrors(spec);
  if (errors.length > 0) return () => toCompilation(undefined, [], source, errors);
  return createTreeCompiler({ ...spec, original }, source, read);
}

export type Compiler = (
  options: LowerOptions &
    EachChoice & {
      /** True if a model with `combinations` needs only these. */
      readonly isListing?: boolean | undefined;
    },
) => Compilation;

export function compileTree(spec: Spec, file: Source, options: CompileOptions = {}): Compilation {
  return createTreeCompiler(spec, file, options.read)(options);
}

/** `spec` has no `include`: see `joinParts`. `examined`: the names and types of the spec, if they are known. */
export function createTreeCompiler(
  spec: Spec,
  file: Source,
  read?: CompileOptions["read"],
  examined?: Examined,
): Compiler {
  const models = spec.declarations.flatMap((each) => (each.kind === "model" ? [each.name.text] : []));
  let latest = examined;
  const choose = (choice: EachChoice, values?: Combination): readonly [Chosen, Examined] => {
    const chosen = chooseModel(spec, file, { ...choice, constants: { ...choice.constants, ...values } });
    if (latest?.spec !== chosen.spec) latest = examine(chosen, read);
    return [chosen, latest];
  };
  return (options) => {
    const compileWith = (values?: Combination) => compileChosen(...choose(options, values), models, options);
    const checked = checkChosen(...choose(options), models);
    if (!("typed" in checked)) return checked;
    const names = checked.model?.constants.flatMap(({ name, isEach }) => (isEach ? name.text : [])) ?? [];
    if (names.length === 0) return lowerChecked(checked, models, options);

    // The model has several values for these constants.
    let { source } = checked;
    const evaluate: EvaluateSet = (name, given, open) => {
      const partial = checkChosen(...choose(options, given), models);
      source = partial.source;
      return "typed" in partial ? evaluateSet(name, open, partial) : partial;
    };
    const combinations = listCombinations(names, evaluate, expressionText);
    if ("diagnostics" in combinations) return toCompilation(undefined, models, source, combinations.diagnostics);
    if (options.isListing) return { model: undefined, models, diagnostics: [], source, combinations };
    for (const values of combinations) {
      const compiled = compileWith(values);
      const model = compiled.model && { ...compiled.model, combinations };
      if (compiled.excludedBy === undefined) return { ...compiled, model, combinations };
    }
    return { ...compileWith(combinations[0]), combinations };
  };
}

/** A spec with its names and types, which do not depend on the model. */
export interface Examined {
  readonly spec: Spec;
  readonly resolved: ReturnType<typeof resolveNames>;
  readonly typed: ReturnType<typeof inferTypes>;
}

export function examine({ spec, source }: Chosen, read: CompileOptions["read"]): Examined {
  const resolved = resolveNames(spec, read, source);
  return { spec, resolved, typed: inferTypes(resolved.resolved) };
}

type LowerOptions = Pick<ProofCompileOptions, "atomicity" | "checksDeadlock" | "every">;

export function compileChosen(
  written: Chosen,
  examined: Examined,
  models: readonly string[],
  options: LowerOptions,
): Compilation {
  const checked = checkChosen(written, examined, models);
  return "typed" in checked ? lowerChecked(checked, models, options) : checked;
}

/** Returns the errors of names and types, if there are any. */
function checkChosen(
  written: Chosen,
  { resolved, typed }: Examined,
  models: readonly string[],
): Compilation | (Chosen & TypedChoice) {
  const { declarations } = resolved.resolved.spec;
  const chosen = { ...written, model: written.model && withInherited(written.model, declarations) };
  // Without imports, names may have been resolved without the text.
  const source = resolved.resolved.source.others.length > 0 ? resolved.resolved.source : chosen.source;
  if (resolved.isIncomplete) return toCompilation(undefined, models, source, resolved.diagnostics);
  const found = [...chosen.diagnostics, ...resolved.diagnostics, ...typed.diagnostics];
  const errors = found.filter(isError);
  if (errors.length > 0) {
    const isNew = ({ span }: Diagnostic) => !errors.some((each) => span && each.span && isOverlapping(span, each.span));
    const bounds = boundErrors(typed.typed, chosen.model).filter(isNew);
    return toCompilation(undefined, models, source, [...withDivisionHints(errors, source.text), ...bounds]);
  }
  return { ...chosen, source, typed: typed.typed, diagnostics: found };
}

function lowerChecked(chosen: Chosen & TypedChoice, models: readonly string[], options: LowerOptions): Compilation {
  const { typed, source, diagnostics: found } = chosen;
  const lowered = lowerChosen(typed, chosen, source, options.every);
  const constants = lowered.model === undefined ? [] : examineConstants(lowered.model);
  const refinements = lowered.model === undefined || constants.length > 0 ? [] : examineRefinements(lowered.model);
  const steps = options.atomicity && lowered.model && !lowered.memory ? findNonAtomicSteps(lowered.model) : [];
  const model = lowered.model && options.checksDeadlock === false ? withDeadlockAllowed(lowered.model) : lowered.model;
  const diagnostics = [
    ...found,
    ...steps,
    ...findCommentedDivisors(typed, source, (end) => constantEndingAt(end, lowered.model)),
    ...[...typed.typeOf.keys()].flatMap(findPartialModulo),
    ...missingClaims(typed),
    ...lowered.diagnostics,
    ...(lowered.model ? findOrderedLoops(lowered.model, lowered.folds ?? []) : []),
    ...constants,
    ...refinements,
    ...(model ? findSwallowedInAbstracts(model) : []),
  ];
  if (model === undefined || diagnostics.some(isError)) {
    const excludedBy = locateFalseAssumption(chosen);
    return { ...toCompilation(model, models, source, diagnostics), ...(excludedBy && { excludedBy }) };
  }
  const timed = withTime(model);
  const whole = timed.model && lowered.memory ? withMemory(timed.model, lowered.memory) : timed;
  return toCompilation(whole.model, models, source, [...diagnostics, ...whole.diagnostics]);
}

/** A line that is missing from a refined spec concerns only its refinement. */
function findSwallowedInAbstracts({ claims }: Model): readonly Diagnostic[] {
  return claims.flatMap(({ name, refinement }) => {
    if (refinement === undefined) return [];
    const { source } = refinement.abstract;
    const reason = "a comment of the refined spec has swallowed a line";
    const located = findSwallowedLines(source).map((each) => ({ source, ...locateDiagnostic(each, source) }));
    return located.map((each) => asMisreading(each, reason, [name]));
  });
}

/** Returns the value of the constant whose expression ends at an offset. */
function constantEndingAt(end: number, model: Model | undefined): unknown {
  if (model === undefined) return undefined;
  const values = evaluateConstants(model);
  return "code" in values ? undefined : values[model.constants.findIndex(({ value }) => value.span.end === end)];
}

/** An error that the spec has with fixed constants comes before those that only symbolic constants cause. */
function lowerChosen(typed: TypedSpec, { spec, model }: Chosen, source: Source, every?: readonly string[]): Lowered {
  const memory = memoryChoiceOf(model);
  const refusal = findRefusalOfTime(typed.resolved, memory);
  if (refusal !== undefined) return { model: undefined, diagnostics: [refusal] };
  if (memory !== undefined && every !== undefined) {
    const whole = findWholeModel(spec, source, model?.name.text);
    return { model: undefined, diagnostics: [proofWithMemory(memory.span, source.name, whole)] };
  }
  const lowered = lowerToIr(typed, model, source, evaluateConstants, every);
  if (lowered.model !== undefined || every === undefined) return lowered;
  const fixed = lowerToIr(typed, model, source, evaluateConstants);
  if (fixed.model === undefined) return fixed;
  // Only proofs lower a `progress` block, so its errors can have any cause.
  const reword = (each: Diagnostic) =>
    isInProgressBlock(each.span, typed.resolved.spec) ? each : asErrorOfProof(each);
  return { model: undefined, diagnostics: lowered.diagnostics.filter(isError).map(reword) };
}

/** Warns about a spec without claims that has definitions that look like claims. */
function missingClaims({ resolved: { spec, imported }, signature }: TypedSpec): readonly Diagnostic[] {
  if (spec.declarations.some(isClaim)) return [];
  const candidates = [...signature].filter(
    ([symbol, { parameters, result }]) =>
      symbol.kind === "definition" &&
      !imported.has(symbol.declaration) &&
      parameters.length === 0 &&
      result.kind === "bool",
  );
  const names = candidates.map(([{ name }]) => name);
  return names.length === 0 ? [] : [noClaims(spec.name.span, spec.name.text, names)];
}

function toCompilation(
  model: Model | undefined,
  models: readonly string[],
  source: Source,
  diagnostics: readonly Diagnostic[],
): Compilation {
  const errors = diagnostics.filter(isError);
  const swallowed = findSwallowedLines(source);
  const reported = inTextOrder(errors.length > 0 ? errors : [...diagnostics, ...swallowed]);
  // A line that a comment has swallowed may be the cause of the errors.
  const causes = swallowed.flatMap(({ message, span }) => (span ? [{ message, span }] : []));
  const first = reported.find((each) => isError(each) && each.source === undefined);
  const ordered = reported.map((each) => {
    const noted = each === first ? { ...each, notes: [...each.notes, ...causes] } : each;
    return withFix(locateDiagnostic(noted, source), fixOf(each));
  });
  const misreadings = gapsOfWarnings(ordered);
  const marked = model && misreadings.length > 0 ? { ...model, misreadings } : model;
  return { model: errors.length > 0 ? undefined : marked, models, diagnostics: ordered, source };
}
