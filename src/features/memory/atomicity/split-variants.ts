import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { CrashRepair } from "../../../core/contracts/crash-caveat.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { compileTree } from "../../../core/language/compile.js";
import { insertion } from "../../../core/language/errors/fixes.js";
import { type Model, withDeadlockAllowed } from "../../../core/language/model.js";
import type { ModelDeclaration } from "../../../core/language/syntax/ast.js";
import { takeName } from "../../../core/language/syntax/fresh-names.js";
import { modelsOf } from "../../../core/language/syntax/inheritance.js";
import { labelListsOf } from "../../../core/language/syntax/memory.js";
import { isClaim } from "../../../core/language/syntax/visit.js";
import { Cells } from "../../../core/model/analysis/cells.js";
import type { LabelPlace, MemorySettings } from "../../../core/model/analysis/settings.js";
import { labelAt } from "../../../core/model/analysis/settings.js";
import type { Block, Claim, Expr } from "../../../core/model/ir.js";
import { allParts, hasPart, ownExpressions } from "../../../core/model/visit.js";
import { parseWith } from "../../shared/doubts/steps/joined-steps.js";
import { statementsOf } from "../../shared/ending.js";
import { findSplitSteps } from "../accesses.js";
import { withMemory } from "../memory.js";
import { refusalsOfSplitStep } from "../refusals/refusals.js";
import { findLocalsAroundAccess } from "../refusals/steps.js";
import { isMeantWhole } from "./meant-whole.js";

interface PlacedStep extends CoarseStep {
  readonly place: LabelPlace;
}

/** In expressions. To split a step and to search its parts takes time that is quadratic in its size. */
const MAX_STEP_SIZE = 500;

/** A step with several accesses of shared cells. */
export interface CoarseStep {
  /** As written after `atomic`. The copies of a procedure's label share it. */
  readonly name: string;
  readonly process: string;
  readonly label: string;
  readonly span: Span;
}

/** The variants of a model in which each access of some of its `steps` is a step. */
export interface SplitVariants {
  readonly claims: readonly string[];
  readonly steps: readonly CoarseStep[];
  /** The variant allows deadlock, and tests invariants only where `flushed` holds. Undefined if it is refused. */
  split(steps: readonly CoarseStep[]): SizedModel | undefined;
  /** Returns undefined if the spec would have errors. */
  write(steps: readonly CoarseStep[], failing: string | undefined, hasDeadlock?: boolean): MachineModel | undefined;
}

/** A `model` declaration with `memory sequential`. The edits append its text to the spec. */
export interface MachineModel extends SizedModel, Pick<CrashRepair, "edits"> {
  readonly name: string;
  readonly text: string;
  /** The name of an equal model that the spec has already. */
  readonly twin: string | undefined;
}

export interface SizedModel {
  readonly model: Outline;
  /** The number of expressions in its steps, with which the work of compiling grows. */
  readonly size: number;
}

/** Returns undefined if the text rules out that these claims, or an assertion, hold by an unintended atomic step. */
export function splitVariants(given: Model, holding: readonly string[]): SplitVariants | undefined {
  if (given.memory !== undefined || given.tree.skipsFinerSteps || !isProgram(given)) return undefined;
  const claims = given.claims.filter((each) => holding.includes(each.name) && isPlainInvariant(each, given));
  if (claims.length === 0 && !hasAssertion(given)) return undefined;
  const { proof, ...searched } = given;
  const model: Model = { ...searched, claims, chosen: undefined, done: undefined };
  const cells = new Cells(model);
  const refused = findStepsThatHideLocals(given);
  const all = [...findSplitSteps(cells, refused), ...refused].map((place) => describeStep(place, model));
  const others = (split: readonly CoarseStep[]) => all.filter((each) => !split.includes(each));
  const settingsFor = (split: readonly CoarseStep[]): MemorySettings => {
    const atomic = others(split).map(({ place }) => place);
    return { level: "sequential", ghosts: [], atomic, fences: [], span: model.tree.spec.name.span };
  };
  const steps = all
    .filter(({ place }) => !refused.includes(place))
    .filter(({ place }) => sizeOf(labelAt(place, model).body, model) <= MAX_STEP_SIZE)
    .filter((step) => !isListedAtomic(step, model))
    .filter(({ place }) => !isMeantWhole(labelAt(place, model).body, cells))
    .filter(({ place }) => refusalsOfSplitStep(place, cells).length === 0);
  if (steps.length === 0) return undefined;
  return {
    claims: claims.map(({ name }) => name),
    steps,
    split: (some) => {
      const split = withMemory(model, settingsFor(some)).model;
      return split && withSize(withDeadlockAllowed(withFlushedClaims(split)));
    },
    write: (some, claim, hasDeadlock = false) => writeModel(given, listNames(others(some), some), claim, hasDeadlock),
  };
}

/** Unless these are listed as atomic, `memory` refuses the whole model. */
function findStepsThatHideLocals(model: Model): readonly LabelPlace[] {
  const cells = new Cells(model);
  const steps = model.processes.flatMap(({ labels }, process) =>
    labels.flatMap(({ span, isAtomic }, label) => (isAtomic ? [] : { process, label, span })),
  );
  return steps.filter((step) => findLocalsAroundAccess(step, cells).length > 0);
}

/** True for threads that share memory. The steps of a protocol or of a design are large on purpose. */
function isProgram({ channels, actions, processes }: Model): boolean {
  const isConcurrent = processes.length > 1 || processes[0]?.parameter !== undefined;
  return isConcurrent && channels.length + actions.length === 0 && !processes.some(({ mayCrash }) => mayCrash);
}

function isPlainInvariant({ kind, predicate }: Claim, { definitions }: Model): boolean {
  return kind === "invariant" && !(predicate && hasPart(predicate, definitions, (part) => part.kind === "enabled"));
}

function hasAssertion({ processes }: Model): boolean {
  const labels = processes.flatMap((process) => process.labels);
  return labels.some(({ body }) => statementsOf(body).some(({ kind }) => kind === "assert"));
}

function describeStep(place: LabelPlace, model: Model): PlacedStep {
  const process = present(model.processes[place.process]).name;
  const { name: label, copyOf, span } = labelAt(place, model);
  return { name: `${process}.${copyOf?.name ?? label}`, process, label, span, place };
}

/** True if some model of the spec lists the step after `atomic`. */
function isListedAtomic({ name, process, label, place }: PlacedStep, model: Model): boolean {
  const names = [name, `${process}.${label}`, labelAt(place, model).copyOf?.name];
  const lists = model.tree.spec.declarations.flatMap((each) => (each.kind === "model" ? labelListsOf(each) : []));
  const listed = lists.flatMap(({ kind, labels }) => (kind === "atomic" ? labels : []));
  return listed.some(({ owner, path }) => names.includes(`${owner.text}.${path?.text}`));
}

/** One name covers all copies of a procedure's label, unless one of them is split. */
function listNames(whole: readonly CoarseStep[], split: readonly CoarseStep[]): string[] {
  const names = whole.map(({ name, process, label }) =>
    split.some((each) => each.name === name) ? `${process}.${label}` : name,
  );
  return [...new Set(names)];
}

/** An invariant was written for the states between steps, so a step that is half done excuses it. */
function withFlushedClaims(model: Model): Model {
  const left = present(model.memory).flushed;
  const guard = (right: Expr): Expr => {
    return { kind: "implies", type: right.type, span: right.span, left, right, site: undefined };
  };
  const claims = model.claims.map((each) => ({ ...each, predicate: each.predicate && guard(each.predicate) }));
  return { ...model, claims };
}

function writeModel(
  original: Model,
  atomic: readonly string[],
  claim: string | undefined,
  hasDeadlock: boolean,
): MachineModel | undefined {
  const { source, tree } = original;
  const name = newModelName(original);
  const constants = constantsOf(tree.chosen, original);
  const head = constants.length === 0 ? name : `${name} with ${constants.join(", ")}`;
  const lines = ["memory sequential"];
  if (atomic.length > 0) lines.push(`atomic ${atomic.join(", ")}`);
  const linesWithClaim =
    claim === undefined ? lines : [...lines, `fails ${claim}`, ...(hasDeadlock ? ["deadlock"] : [])];
  // Another claim could fail first, or be refused.
  const needed = tree.spec.declarations.filter(isClaim).length > 1 ? linesWithClaim : lines;
  const twin = findModel(original, [...constants, ...needed]) ?? findModel(original, [...constants, ...linesWithClaim]);
  const text = `model ${head} { ${needed.join("  ")} }`;
  const edits = [insertion(source.text.length, `${source.text.endsWith("\n") ? "" : "\n"}\n${text}\n`)];
  const { spec, file, options } = parseWith(edits, original);
  const model = spec && compileTree(original.language, spec, file, { ...options, model: name }).model;
  return model && { name, text, edits, twin, ...withSize(model) };
}

function constantsOf(declaration: ModelDeclaration | undefined, { source }: Model): string[] {
  return (declaration?.constants ?? []).map(
    ({ name, value, isEach }) => `${name.text} ${isEach ? "in" : "="} ${source.slice(value.span)}`,
  );
}

/** Returns the name of a model with just these constants and lines. It may also expect counts and lengths. */
function findModel(original: Model, parts: readonly string[]): string | undefined {
  const { source, tree } = original;
  for (const each of modelsOf(tree.spec.declarations)) {
    if (each.memory === undefined) continue;
    const verdicts = each.expectations.filter((expected) => !("count" in expected));
    const lines = [...each.memory, ...verdicts].map(({ span }) => source.slice(span));
    const own = [...constantsOf(each, original), ...lines.map((line) => line.replace(/ in \d+ steps?$/, ""))];
    if (own.length === parts.length && parts.every((part) => own.includes(part))) return each.name.text;
  }
  return undefined;
}

function withSize(model: Model): SizedModel {
  const steps = model.processes.flatMap(({ labels }) => labels);
  return { model, size: steps.reduce((sum, { body }) => sum + sizeOf(body, model), 0) };
}

function sizeOf(step: Block, model: Model): number {
  const exprs = statementsOf(step).flatMap(ownExpressions);
  return exprs.reduce((size, expr) => size + allParts(expr, model.definitions).length, 0);
}

function newModelName({ tree }: Model): string {
  const taken = tree.spec.declarations.flatMap((each) => (each.kind === "model" ? each.name.text : []));
  return takeName("machine", new Set(taken));
}
