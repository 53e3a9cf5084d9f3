import { boundsFrom } from "../../base/bounds.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { Source } from "../../base/source.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import type { MemorySettings } from "../../model/analysis/settings.js";
import type * as ir from "../../model/ir.js";
import { withReceivers } from "../../model/receivers.js";
import type { Model } from "../model.js";
import { listLateWaits } from "../processes/wait-labels.js";
import type { StepsLanguage } from "../stages.js";
import type * as ast from "../syntax/ast.js";
import { isSetting, modelsOf } from "../syntax/inheritance.js";
import { DEADLOCK, NO_DEADLOCK } from "../syntax/progress.js";
import { declarationsOf, isClaim } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";
import { ConstantError, checkBounds, reportConstantErrors } from "./bounds.js";
import { initialiseCells } from "./calls/cells.js";
import { checkLoopChoices } from "./calls/loop-choices.js";
import { checkGuestCode } from "./calls/private-code.js";
import { findStandIns } from "./calls/stand-ins.js";
import { Context, lookUp } from "./context.js";
import { lowerExpr, lowerTemplate, lowerValue } from "./expressions.js";
import { lowerFairness } from "./fairness.js";
import { findHoldingModel } from "./holding-model.js";
import type { EvaluateConstants } from "./interpreted-bounds.js";
import { warnOfKeptValues } from "./kept-values.js";
import { declareLanes } from "./lanes/lanes.js";
import { lowerLinearizable } from "./linearizable.js";
import { requireSameKeys } from "./maps.js";
import { lowerMemory } from "./memory.js";
import { lowerComparison, lowerNarration } from "./narration.js";
import { lowerBinders } from "./patterns.js";
import { startOfStep } from "./places.js";
import { lowerProcess } from "./processes.js";
import { lowerProgress } from "./progress.js";
import { lowerConstant, lowerDefinition } from "./references.js";
import { giveNumbers, lowerRefinement } from "./refinement.js";
import { lowerBlock } from "./statements.js";
import { constantToVary, SymbolicConstants } from "./symbolic-constants.js";
import { withSymbolicSets } from "./symbolic-sets.js";
import { lowerWithin } from "./time/lower.js";
import { assignSlots, lowerChannel, lowerInitialisations, programCounterOf } from "./variables.js";

/** A spec without errors of names or types, and one of its models with all that it inherits. */
export interface TypedChoice {
  readonly language: StepsLanguage;
  readonly typed: TypedSpec;
  readonly model: ast.ModelDeclaration | undefined;
  readonly source: Source;
}

export interface Lowered {
  /** Undefined if the values of the constants make the spec invalid; the diagnostics give the reasons. */
  readonly model: Model | undefined;
  /** The settings for `withMemory`, which has not been applied. */
  readonly memory?: MemorySettings | undefined;
  /** Those of each `fold` and `[e for …]` in the text. */
  readonly folds?: readonly ir.ExprNode<"fold">[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Lowers a spec with the constants of one of its models. Without a model, the constants have their
 * defaults. With `every`, the model is one for proofs: see symbolic-constants.ts.
 */
export function lowerToIr(
  { language, typed, model: chosen, source }: TypedChoice,
  evaluate: EvaluateConstants,
  every?: readonly string[],
): Lowered {
  const context = new Context(typed, valuesOf(typed, chosen), { language, source, evaluate, modelOf });
  reportConstantErrors(context, () => {
    const expected = chosen?.expectations.flatMap((each) => (each.kind === "proved" ? each.every : [])) ?? [];
    for (const { text, span } of expected) constantToVary(text, typed, span);
    if (every !== undefined && every.length > 0) context.symbolic = new SymbolicConstants(every, context);
  });
  checkBounds(context);
  const declared = typed.resolved.spec.declarations;
  for (const declaration of declarationsOf(declared, "const"))
    reportConstantErrors(context, () => lowerConstant(declaration, declaration.name, context));
  if (context.diagnostics.length > 0) return { model: undefined, diagnostics: context.diagnostics };
  // The type of `1..N` in an expression also has bounds.
  const model = reportConstantErrors(context, () => {
    if (typed.resolved.abstracts.size > 0) giveNumbers(evaluate(lowerSpec(chosen, source, context, [])), context);
    const lowered = lowerSpec(chosen, source, context);
    if (context.diagnostics.length > 0) return undefined;
    warnOfKeptValues(lowered, context.warnings);
    if (every === undefined) return lowered;
    lowerUnusedConditions(context);
    const blocks = declarationsOf(declared, "progress");
    const progress = context.inDisplay(() => blocks.map((block) => lowerProgress(block, context)));
    const proof = { every, conditions: context.symbolic?.conditions ?? [], ...(progress.length > 0 && { progress }) };
    const whole = { ...lowered, definitions: context.definitions, bindings: context.bindingCount, proof };
    return context.symbolic?.sets.length ? withSymbolicSets(whole, context.symbolic.sets) : whole;
  });
  const memory = model && chosen && reportConstantErrors(context, () => lowerMemory(chosen, context));
  const warnings = [...context.warnings.values(), ...context.orderWarnings.values()];
  return { model, memory, folds: context.folds, diagnostics: [...context.diagnostics, ...warnings] };
}

/** Returns a model of the constants and definitions that a context has lowered. */
function modelOf(part: Context, source: Source): Model {
  return lowerSpec(undefined, source, part, []);
}

/** Lowers a constant expression to the last constant of a model that has only what the expression needs. */
export function lowerAlone(
  expr: ast.Expr,
  { language, typed, model: chosen, source }: TypedChoice,
  evaluate: EvaluateConstants,
): Lowered {
  const context = new Context(typed, valuesOf(typed, chosen), { language, source, evaluate, modelOf });
  const model = reportConstantErrors(context, () => {
    const value = lowerValue(expr, context);
    context.constants.push({ name: "", type: value.type, value, inTypes: false, span: expr.span });
    return modelOf(context, source);
  });
  return { model, diagnostics: context.diagnostics };
}

/** A definition of a condition is a hint for the search for lemmas, even if nothing uses it. */
function lowerUnusedConditions(context: Context): void {
  const { signature, resolved } = context.typed;
  for (const [symbol, { parametric, result }] of signature) {
    if (symbol.kind !== "definition" || result.kind !== "bool" || parametric.length > 0) continue;
    if (resolved.imported.has(symbol.declaration) || resolved.recursion.has(symbol.declaration)) continue;
    // The spec is valid without the hint.
    unlessThrown([ConstantError], () => lowerDefinition(symbol, undefined, context));
  }
}

/** Returns the errors in the values of arithmetic bounds, for a spec with other errors. */
export function boundErrors(typed: TypedSpec, chosen: ast.ModelDeclaration | undefined): readonly Diagnostic[] {
  const context = new Context(typed, valuesOf(typed, chosen));
  checkBounds(context);
  return context.diagnostics;
}

export function valuesOf(
  typed: TypedSpec,
  chosen: ast.ModelDeclaration | undefined,
): Map<ast.ConstDeclaration, ast.Expr> {
  const values = new Map<ast.ConstDeclaration, ast.Expr>();
  for (const { name, value, isEach } of chosen?.constants ?? []) {
    const symbol = typed.resolved.globals.get(name.text);
    if (symbol?.kind === "const" && !isEach) values.set(symbol.declaration, value);
  }
  return values;
}

/** Without declarations, the model has only the constants and definitions that are already lowered. */
function lowerSpec(
  chosen: ast.ModelDeclaration | undefined,
  source: Source,
  context: Context,
  declared = context.typed.resolved.spec.declarations,
): Model {
  const { spec, imported, files } = context.typed.resolved;
  if (declared.length > 0) requireSameKeys(context);
  const processes = declarationsOf(declared, "process").map((declaration) => context.process(declaration));
  for (const [i, action] of declarationsOf(declared, "action").entries()) context.actionOf.set(action, i);
  for (const [i, process] of processes.entries()) context.processOf.set(process.declaration, i);
  const variables = assignSlots(declared, processes, context);
  const claims = lowerClaims(declared, variables, context);
  const hasOtherTypesInDisplay = context.displayTypes !== undefined || context.typed.hasOtherOrderInDisplay;
  const abstractReadsLostFrames = claims.some(({ refinement }) => refinement?.abstract.readsLostFrames);
  const model: Model = {
    language: present((context.whole ?? context).evaluator).language,
    name: spec.name.text,
    doc: spec.doc,
    source,
    chosen: chosen && {
      ...lowerChosen(chosen),
      ...findHoldingModel(chosen, modelsOf(declared), source),
    },
    assumptions: lowerAssumptions(declared, context),
    variables,
    claims,
    initialisations: lowerInitialisations(declared, processes, context),
    init: declarationsOf(declared, "init").flatMap((init) => lowerBlock(init.body, 0, startOfStep("init"), context)),
    channels: declarationsOf(declared, "channel").map((channel) => lowerChannel(channel, context)),
    actions: declarationsOf(declared, "action").map((action) => lowerAction(action, context)),
    processes: processes.map(({ declaration }, index) =>
      lowerProcess(declaration, programCounterOf(index, variables), context),
    ),
    steppers: lowerSteppers(declared, context),
    fairness: declarationsOf(declared, "fairness").map((fairness) => lowerFairness(fairness, context)),
    done: declarationsOf(declared, "done").map((done) => lowerValue(done.condition, context))[0],
    constraints: declarationsOf(declared, "constraint").map((constraint) => ({
      name: constraint.name.text,
      doc: constraint.doc,
      predicate: lowerValue(constraint.predicate, context),
      span: constraint.span,
    })),
    shows: declarationsOf(declared, "show").map((show) =>
      context.inDisplay(() => ({
        name: show.name.text,
        parameters: lowerBinders(show.parameters, context),
        value: show.value === undefined ? undefined : lowerExpr(show.value, context),
        says: lowerTemplate(show.says, context),
        span: show.span,
      })),
    ),
    symmetric: declarationsOf(declared, "type")
      .filter((type) => type.definition.kind === "symmetricType")
      .map((type) => type.name.text),
    constants: context.constants,
    definitions: context.definitions,
    sites: context.sites,
    arms: context.arms.all,
    bindings: context.bindingCount,
    aliases: spec.declarations.flatMap((each) => (each.kind === "import" && each.alias ? [each.alias.text] : [])),
    ...findStandIns(context.typed.resolved),
    tree: { spec, chosen, imported, files },
    ...(hasOtherTypesInDisplay && { isCorrected: true }),
    ...((context.cellsReadAtCrash.size > 0 || abstractReadsLostFrames) && { readsLostFrames: true }),
  };
  const initialisations = [...model.initialisations, ...initialiseCells(context)].toSorted((a, b) => a.slot - b.slot);
  const joined = checkGuestCode(model, context);
  // The labels that guest code needs may also repair the loops.
  if (context.diagnostics.length === 0) context.diagnostics.push(...checkLoopChoices(model, context));
  const lanes = declared.length > 0 && { lanes: declareLanes(model, context.typed.resolved) };
  const tree = { ...model.tree, joined, lateWaits: listLateWaits(model, context.typed) };
  return withReceivers({ ...model, ...lanes, tree, initialisations, bindings: context.bindingCount });
}

/** With several symbolic constants or a set, each conjunct is an assumption, since they may be about different ones. */
function lowerAssumptions(declared: readonly ast.Declaration[], context: Context): readonly ir.Assumption[] {
  const { names = [], sets = [] } = context.symbolic ?? {};
  const isSplit = names.length > 1 || sets.length > 0;
  const partsOf = (expr: ast.Expr): readonly ast.Expr[] =>
    isSplit && expr.kind === "binary" && expr.operator === "and" ? [expr.left, expr.right].flatMap(partsOf) : [expr];
  return declarationsOf(declared, "assume")
    .flatMap(({ condition }) => partsOf(condition))
    .map((part) => ({ condition: lowerValue(part, context), span: part.span }));
}

/** Claims are lowered before steps, so that a definition used by both has its sites in the claim. */
function lowerClaims(
  declared: readonly ast.Declaration[],
  variables: readonly ir.Variable[],
  context: Context,
): readonly ir.Claim<Model>[] {
  const claims = declared.filter(isClaim);
  const named = namedByModels(declared);
  const lowered = claims.map((claim, index): ir.Claim<Model> => {
    const isUnnamed = named !== undefined && !named.has(claim.name.text);
    const base = { name: claim.name.text, doc: claim.doc, span: claim.span, ...(isUnnamed ? { unnamed: true } : {}) };
    if (claim.kind === "refines") {
      const refinement = lowerRefinement(claim, variables, context, lowerSpec);
      return { kind: claim.isOfSteps ? "step refines" : "refines", ...base, predicate: undefined, refinement };
    }
    if (claim.kind === "linearizable") return { kind: "invariant", ...base, predicate: undefined };
    context.claim = index;
    const predicate = lowerValue(claim.predicate, context);
    context.claim = undefined;
    return { kind: claim.claim, ...base, predicate };
  });
  // Arms have no sites, so they too come after the predicates.
  return lowered.map((claim, index) => {
    const d = claims[index];
    if (d?.kind !== "linearizable") return claim;
    return { ...claim, linearizable: context.inDisplay(() => lowerLinearizable(d, context)) };
  });
}

/** Returns the claims that some model names. Undefined if a model checks all of them, or if there are no models. */
function namedByModels(declared: readonly ast.Declaration[]): ReadonlySet<string> | undefined {
  const models = modelsOf(declared);
  if (models.length === 0 || models.some(({ expectations }) => expectations.every(isSetting))) return undefined;
  const claims = models.flatMap(({ expectations }) =>
    expectations.flatMap((each) => ("claims" in each ? each.claims : [])),
  );
  return new Set(claims.map(({ text }) => text));
}

function lowerAction(action: ast.ActionDeclaration, context: Context): ir.Action {
  return {
    name: action.name.text,
    doc: action.doc,
    fairness: action.fairness,
    ...lowerWithin(action.name.text, action, context),
    parameters: lowerBinders(action.parameters, context),
    body: lowerBlock(action.body, 0, startOfStep(action.name.text), context),
    ...lowerNarration(action.name, undefined, action.says, context),
    span: action.span,
  };
}

function lowerSteppers(declared: readonly ast.Declaration[], context: Context): readonly ir.Stepper[] {
  const steppers = declared.flatMap((declaration): ir.Stepper[] => {
    if (declaration.kind === "action") return [{ kind: "action", action: lookUp(declaration, context.actionOf) }];
    if (declaration.kind === "process") return [{ kind: "process", process: lookUp(declaration, context.processOf) }];
    return [];
  });
  const losses = declarationsOf(declared, "channel").flatMap((declaration): ir.Stepper[] =>
    declaration.lossy ? [{ kind: "lose", channel: lookUp(declaration, context.channelOf) }] : [],
  );
  return [...steppers, ...losses];
}

function lowerChosen(chosen: ast.ModelDeclaration): ir.ChosenModel {
  const expectations = chosen.expectations.flatMap((expectation): ir.Expectation[] => {
    const { span } = expectation;
    switch (expectation.kind) {
      case "holds": {
        const within = expectation.within.map((name) => name.text);
        return expectation.claims.map((claim) => ({ kind: "holds", claim: claim.text, within, span: claim.span }));
      }
      case "fails":
        return expectation.claims.map((claim) => ({
          kind: "fails",
          claim: claim.text,
          steps: expectation.steps,
          span: claim.span,
        }));
      case "proved":
      case "reduced":
      case "bounded":
        return [];
      case "deadlock":
        return [{ kind: "deadlock", span }];
      default:
        return [{ kind: expectation.kind, count: expectation.count, span }];
    }
  });
  const proofs = chosen.expectations
    .filter((each) => each.kind === "proved")
    .flatMap(({ claims, every }) =>
      claims.map(({ text, span }) => ({
        claim: text === NO_DEADLOCK ? DEADLOCK : text,
        every: every.map((name) => name.text),
        span,
      })),
    );
  const bounded = chosen.expectations.filter((each) => each.kind === "bounded");
  const bounds = bounded.flatMap((each) => each.bounds);
  const boundsSpan = bounded.at(-1)?.span;
  const comparison = chosen.comparison && { comparison: lowerComparison(chosen.comparison) };
  return {
    name: chosen.name.text,
    doc: chosen.doc,
    expectations,
    ...(proofs.length > 0 && { proofs }),
    ...comparison,
    ...(chosen.expectations.some(({ kind }) => kind === "reduced") && { isReduced: true }),
    ...(boundsSpan && { bounds: boundsFrom(bounds), boundsSpan }),
    span: chosen.span,
  };
}
