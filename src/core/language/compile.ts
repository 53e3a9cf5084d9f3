import { type Diagnostic, isError } from "../base/diagnostic.js";
import { isOverlapping, type Source } from "../base/source.js";
import { resolvePath } from "../base/sources/paths.js";
import { proofWithMemory } from "../base/whole-steps.js";
import { expressionText } from "../contracts/datum-text.js";
import { type Combination, type EvaluateSet, listCombinations } from "../contracts/language/combinations.js";
import { evaluateConstants, examineRefinements } from "../interpreter/semantics/abstract-program.js";
import { examineConstants } from "../interpreter/semantics/program.js";
import { errorsInRepairedSpec } from "./check-repaired-spec.js";
import { type Chosen, chooseModel } from "./choose-model.js";
import { evaluateSet, locateFalseAssumption } from "./combinations.js";
import { type Choice, type Compilation, type CompileOptions, toCompilation } from "./compilation.js";
import { findSwallowedInAbstracts, warningsOfText } from "./compile-warnings.js";
import { partByItself } from "./errors/parts.js";
import { asErrorOfProof } from "./errors/proofs.js";
import { boundErrors, type Lowered, lowerToIr, type TypedChoice } from "./lower/lower-to-ir.js";
import { hasNow } from "./lower/time/lower.js";
import { type Model, withDeadlockAllowed } from "./model.js";
import { joinParts } from "./modules/load.js";
import { resolveNames } from "./names/resolve-names.js";
import { runHeadErrors } from "./runs/heads.js";
import { requireStage, type StepsLanguage } from "./stages.js";
import type { Spec } from "./syntax/ast.js";
import { withInherited } from "./syntax/inheritance.js";
import { findWholeModel, memoryChoiceOf } from "./syntax/memory.js";
import { parse } from "./syntax/parse.js";
import { isInProgressBlock } from "./syntax/progress.js";
import { withDivisionHints } from "./syntax/recovery/swallowed-code.js";
import { inferTypes } from "./typing/infer-types.js";

/*
 * Compiles the text of a spec to a model, in four stages. Each returns its result, or a `Compilation` with errors.
 *
 *     text → syntax tree → names and types → typed model → the model with time and memory
 */

/** A spec to compile. The stages keep here what is the same for all of its models. */
export interface Input {
  readonly language: StepsLanguage;
  readonly file: Source;
  readonly read?: CompileOptions["read"];
  /** See `Spec.original`. */
  readonly original?: Spec["original"];
  parsed?: Parsed | Compilation;
  examined?: Examined | undefined;
}

/**
 * Compiles a spec with the constants of one of its models, or returns all errors in it.
 *
 * @param hasValues true if the choice already has one value for each `N in …`
 */
export function compileInput(input: Input, choice: Choice, hasValues = false): Compilation {
  input.parsed ??= parseWithParts(input);
  if (isCompilation(input.parsed)) return input.parsed;

  const typed = checkTypes(input, input.parsed, choice);
  if (isCompilation(typed)) return typed;
  const hasSeveral = !hasValues && typed.model?.constants.some(({ isEach }) => isEach);
  if (hasSeveral) return compileFirstValues(input, input.parsed, typed, choice);

  const lowered = lower(typed, choice);
  if (isCompilation(lowered)) return lowered;

  return rewrite(lowered, typed);
}

function isCompilation(result: Parsed | Typed | Checked | Compilation): result is Compilation {
  return "models" in result;
}

/** A syntax tree with the declarations of its parts, and the file table that has them. */
interface Parsed {
  readonly spec: Spec;
  readonly source: Source;
}

function parseWithParts({ file, read, original }: Input): Parsed | Compilation {
  const parsed = parse(file);
  if (parsed.spec === undefined) {
    const { repaired, diagnostics } = parsed;
    const errors = repaired === undefined ? diagnostics : errorsInRepairedSpec(repaired, file, diagnostics);
    return toCompilation(undefined, [], file, errors);
  }
  const { partOf } = parsed.spec;
  if (partOf !== undefined)
    return toCompilation(undefined, [], file, [partByItself(partOf.span, resolvePath(file.name, partOf.text))]);
  const { spec, source, diagnostics } = joinParts(parsed.spec, file, read);
  const errors = diagnostics.length > 0 ? diagnostics : runHeadErrors(spec);
  return errors.length > 0 ? toCompilation(undefined, [], source, errors) : { spec: { ...spec, original }, source };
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

interface Typed extends Chosen, TypedChoice {
  readonly modelNames: readonly string[];
}

function checkTypes(input: Input, { spec, source: table }: Parsed, choice: Choice): Typed | Compilation {
  const models = spec.declarations.flatMap((each) => (each.kind === "model" ? [each.name.text] : []));
  const written = chooseModel(spec, table, choice);
  if (input.examined?.spec !== written.spec) input.examined = examine(written, input.read);
  const { resolved, typed } = input.examined;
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
  return { ...chosen, language: input.language, source, typed: typed.typed, diagnostics: found, modelNames: models };
}

/** The model has several values for some constants. Compiles it with the first that the assumptions allow. */
function compileFirstValues(input: Input, parsed: Parsed, typed: Typed, choice: Choice): Compilation {
  const withValues = (values?: Combination): Choice => ({ ...choice, constants: { ...choice.constants, ...values } });
  const names = typed.model?.constants.flatMap(({ name, isEach }) => (isEach ? name.text : [])) ?? [];
  const models = typed.modelNames;
  let { source } = typed;
  const evaluate: EvaluateSet = (name, given, open) => {
    const partial = checkTypes(input, parsed, withValues(given));
    source = partial.source;
    return isCompilation(partial) ? partial : evaluateSet(name, open, partial);
  };
  const combinations = listCombinations(names, evaluate, expressionText);
  if ("diagnostics" in combinations) return toCompilation(undefined, models, source, combinations.diagnostics);
  if (choice.isListing) return { model: undefined, models, diagnostics: [], source, combinations };
  for (const values of combinations) {
    const compiled = compileInput(input, withValues(values), true);
    const model = compiled.model && { ...compiled.model, combinations };
    if (compiled.excludedBy === undefined) return { ...compiled, model, combinations };
  }
  return { ...compileInput(input, withValues(combinations[0]), true), combinations };
}

/** A model without errors in its constants. The diagnostics are warnings. */
interface Checked extends Pick<Lowered, "memory" | "diagnostics"> {
  readonly model: Model;
}

function lower(typed: Typed, choice: Choice): Checked | Compilation {
  const { stages } = typed.language;
  const lowered = lowerChosen(typed, choice.every);
  if (lowered.model === undefined)
    return refuse(typed, [...typed.diagnostics, ...warningsOfText(typed, undefined), ...lowered.diagnostics]);
  const { model, memory, folds = [] } = lowered;
  const constants = examineConstants(model);
  const diagnostics = [
    ...typed.diagnostics,
    ...((choice.atomicity && !memory && stages.memory?.findNonAtomicSteps(model)) || []),
    ...warningsOfText(typed, model),
    ...lowered.diagnostics,
    ...(stages.symmetry?.findOrderedLoops(model, folds) ?? []),
    ...(constants.length > 0 ? constants : examineRefinements(model)),
    ...findSwallowedInAbstracts(model),
  ];
  if (diagnostics.some(isError)) return refuse(typed, diagnostics);
  return { model: choice.checksDeadlock === false ? withDeadlockAllowed(model) : model, memory, diagnostics };
}

function refuse(typed: Typed, diagnostics: readonly Diagnostic[]): Compilation {
  const excludedBy = locateFalseAssumption(typed);
  const refused = toCompilation(undefined, typed.modelNames, typed.source, diagnostics);
  return { ...refused, ...(excludedBy && { excludedBy }) };
}

/** An error that the spec has with fixed constants comes before those that only symbolic constants cause. */
function lowerChosen(chosen: Typed, every: readonly string[] | undefined): Lowered {
  const { language, typed, spec, model, source } = chosen;
  const memory = memoryChoiceOf(model);
  const refusal = language.stages.time?.findRefusal(typed.resolved, memory);
  if (refusal !== undefined) return { model: undefined, diagnostics: [refusal] };
  if (memory !== undefined && every !== undefined) {
    const whole = findWholeModel(spec, source, model?.name.text);
    return { model: undefined, diagnostics: [proofWithMemory(memory.span, source.name, whole)] };
  }
  const lowered = lowerToIr(chosen, evaluateConstants, every);
  if (lowered.model !== undefined || every === undefined) return lowered;
  const fixed = lowerToIr(chosen, evaluateConstants);
  if (fixed.model === undefined) return fixed;
  // Only proofs lower a `progress` block, so its errors can have any cause.
  const reword = (each: Diagnostic) =>
    isInProgressBlock(each.span, typed.resolved.spec) ? each : asErrorOfProof(each);
  return { model: undefined, diagnostics: lowered.diagnostics.filter(isError).map(reword) };
}

function rewrite({ model, memory, diagnostics }: Checked, { modelNames, source }: Typed): Compilation {
  const timed = hasNow(model) ? requireStage(model, "time").rewrite(model) : { model, diagnostics: [] };
  const whole = timed.model && memory ? requireStage(model, "memory").rewrite(timed.model, memory) : timed;
  return toCompilation(whole.model, modelNames, source, [...diagnostics, ...whole.diagnostics]);
}

/** Compiles a tree that has no `include`: see `joinParts`. */
export function compileTree(
  language: StepsLanguage,
  spec: Spec,
  file: Source,
  options: CompileOptions = {},
): Compilation {
  return compileInput({ language, file, read: options.read, parsed: { spec, source: file } }, options);
}
