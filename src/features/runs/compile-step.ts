import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Signature } from "../../core/contracts/calls.js";
import { type Datum, isSame } from "../../core/contracts/datum.js";
import { writtenName } from "../../core/contracts/outline.js";
import type { TraceStep } from "../../core/contracts/result.js";
import type { WantedStep } from "../../core/contracts/runs/run.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { BRANCH_CHOICE } from "../../core/interpreter/branch-choice.js";
import { State } from "../../core/interpreter/semantics/frame.js";
import {
  impossibleStep,
  unknownPartOfStep,
  unknownStepOfRun,
  wrongCountOfArguments,
} from "../../core/language/errors/runs.js";
import { queryOf } from "../../core/language/queries.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { isLoss } from "../../core/language/syntax/runs.js";
import { readsState } from "../../core/model/analysis/levels.js";
import type { Expr, Model } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { writtenMessageOf } from "../shared/delayed-messages.js";
import { type Actor, actorsOf, findImpossible, type Given } from "./actors.js";
import { findMissingForm } from "./forms.js";

export interface RunContext {
  /** Of the copy of the model that has the expressions of the run. */
  readonly program: Program;
  readonly signatures: readonly Signature[];
  exprOf(expr: ast.Expr): Expr;
  /** False for the name of a variant without its fields. */
  hasExpr(expr: ast.Expr): boolean;
  readonly errors: Diagnostic[];
}

const CRASH = "crash";

/** Returns the function that evaluates the step of a line in a state; undefined after an error. */
export function compileStep(
  step: ast.RunStep,
  context: RunContext,
): ((state: State) => WantedStep | Fault) | undefined {
  const { program, errors } = context;
  const actors = actorsOf(program.model, context.signatures);
  const actor = actors.find(({ name }) => name === step.name.text);
  const names = actors.map(({ name }) => name);
  const wrong = actor === undefined ? [unknownStepOfRun(step.name, names)] : errorsIn(step, actor);
  errors.push(...wrong);
  if (actor === undefined || wrong.length > 0) return undefined;
  const ofConstants = evaluateStep(step, undefined, context);
  const impossible = "message" in ofConstants ? undefined : findImpossible(actor, ofConstants, program);
  if (impossible !== undefined)
    errors.push(impossibleStep(step.span, impossible, "correct it, or write `_` for any value"));
  let latest: { readonly given: Given; readonly wanted: WantedStep } | undefined;
  return (state) => {
    const given = evaluateStep(step, state, context);
    if ("message" in given) return given;
    if (latest === undefined || !isSame(latest.given, given))
      latest = { given, wanted: wantedStep(step, actor, given, program) };
    return latest.wanted;
  };
}

function errorsIn(step: ast.RunStep, { name, binders, key, labels, signatures }: Actor): readonly Diagnostic[] {
  const choices = signatures.flatMap((each) => each.choices);
  const branches = choices.flatMap(({ name, type }) =>
    name === BRANCH_CHOICE && type?.kind === "seq" && type.of.kind === "variants"
      ? type.of.variants.map((each) => each.name)
      : [],
  );
  if (signatures.some((each) => each.name === `${name}.${CRASH}`)) branches.push(CRASH);
  const namesOf = (some: Actor["labels"]) => some.flatMap((label) => [writtenName(label), label.name]);
  const unknown = (part: "label" | "branch" | "choice", written: ast.Name | undefined, known: readonly string[]) =>
    written === undefined || known.includes(written.text) ? [] : [unknownPartOfStep(written, part, name, known)];
  const keyCount = key?.kind === "tuple" && step.arguments.length > 1 ? key.items.length : Number(key !== undefined);
  const count = isLoss(step) ? keyCount : binders.flatMap(({ patterns }) => patterns).length;
  const bound = choices.map((each) => each.name).filter((each) => each !== BRANCH_CHOICE);
  return [
    ...([0, count].includes(step.arguments.length) ? [] : [wrongCountOfArguments(step.span, name, count)]),
    // Only a crash begins at the last label, `done`.
    ...unknown("label", step.from, namesOf(isCrash(step) ? labels : labels.slice(0, -1))),
    ...unknown("label", step.to, namesOf(labels)),
    ...step.branches.flatMap((branch) =>
      unknown(
        "branch",
        branch,
        branches.filter((each) => each !== "_"),
      ),
    ),
    ...step.choices.flatMap((choice) => unknown("choice", choice.name, bound)),
  ];
}

/** Returns `Ask` for `lose road: Ask`, if that leaves out the fields. It is then no expression. */
export function lostVariantOf({ name, message }: ast.RunStep, { channels }: Model): string | undefined {
  const channel = channels.find((each) => `lose ${each.name}` === name.text);
  const declared = channel && writtenMessageOf(channel);
  const type = declared?.kind === "option" ? declared.of : declared;
  if (message?.kind !== "name" || type?.kind !== "variants") return undefined;
  return type.variants.find((each) => each.name === message.text && each.fields.length > 0)?.name;
}

function variantOf(datum: Datum | undefined): string | undefined {
  return typeof datum === "object" && datum !== null && "variant" in datum ? datum.variant : undefined;
}

function itemsOf(datum: Datum): readonly Datum[] {
  return typeof datum === "object" && datum !== null && "tuple" in datum ? datum.tuple : [datum];
}

function isCrash({ branches }: ast.RunStep): boolean {
  return branches.some(({ text }) => text === CRASH);
}

/** Without a state, an expression that depends on one counts as `_`. */
function evaluateStep(step: ast.RunStep, state: State | undefined, { program, exprOf }: RunContext): Given | Fault {
  let fault: Fault | undefined;
  const evaluate = (written: ast.Expr | undefined): Datum | undefined => {
    const expr = written && exprOf(written);
    if (expr === undefined || (state === undefined && readsState(expr, program.model))) return undefined;
    const result = queryOf(expr, program).valueIn(state ?? new State([]));
    if ("value" in result) return result.value;
    fault ??= result.fault;
    return undefined;
  };
  const given = {
    arguments: step.arguments.map(evaluate),
    lost: lostVariantOf(step, program.model) === undefined ? evaluate(step.message) : undefined,
    choices: step.choices.map(({ name, value }) => ({ name: name.text, value: evaluate(value) })),
  };
  return fault ?? given;
}

function wantedStep(line: ast.RunStep, actor: Actor, given: Given, program: Program): WantedStep {
  const isAt = (label: ast.Name | undefined, ...names: readonly (string | undefined)[]) =>
    label === undefined || names.includes(label.text);
  const argumentsOf = (step: TraceStep): readonly Datum[] =>
    isLoss(line) && given.arguments.length > 1 ? step.arguments.flatMap(itemsOf) : step.arguments;
  const hasArguments = (step: TraceStep): boolean =>
    (step.kind === "lose" ? `lose ${step.name}` : step.name) === actor.name &&
    given.arguments.every((value, at) => value === undefined || isSame(value, argumentsOf(step)[at]));
  const mayCrash = actor.signatures.some(({ name }) => name === `${actor.name}.${CRASH}`);
  const wantsCrash = mayCrash && isCrash(line);
  const begins = (step: TraceStep): boolean =>
    hasArguments(step) && isAt(line.from, step.from, step.written?.from) && (step.isCrash === true) === wantsCrash;
  const hasBranches = (step: TraceStep): boolean =>
    line.branches.every(({ text }) => (step.isCrash && text === CRASH) || step.branches?.includes(text));
  const hasChoice = ({ bindings }: TraceStep, { name, value }: Given["choices"][number]): boolean =>
    bindings.some((each) => each.name === name && isSame(each.value, value));
  const variant = lostVariantOf(line, program.model);
  const fits = (step: TraceStep): boolean =>
    begins(step) &&
    // Under `memory`, a part that does not finish its step has not gone to any label.
    (step.isUnfinished ? line.to === undefined : !line.isUnfinished && isAt(line.to, step.to, step.written?.to)) &&
    hasBranches(step) &&
    (variant === undefined || variant === variantOf(step.messages[0]?.message)) &&
    (given.lost === undefined || isSame(given.lost, step.messages[0]?.message)) &&
    given.choices.every((choice) => hasChoice(step, choice));
  const mayFit = (step: TraceStep): boolean =>
    begins(step) &&
    (step.branches === undefined || hasBranches(step)) &&
    given.choices.every((choice) => hasChoice(step, choice) || !step.bindings.some(({ name }) => name === choice.name));
  const impossible = findImpossible(actor, given, program) ?? findMissingForm(line, wantsCrash, actor, given, program);
  const patterns = actor.binders.flatMap((binder) => binder.patterns);
  const scalars = given.arguments.flatMap((value, at) => {
    const pattern = patterns[at];
    const isScalar = impossible === undefined && pattern?.kind === "binding" && typeof value === "number";
    return isScalar ? [[pattern.binding.name, value] as const] : [];
  });
  const call = { name: actor.name, scalars: new Map(scalars) };
  const { memory, actions } = program.model;
  const maySplit = memory !== undefined && actor.labels.length > 0;
  const isWhole = maySplit && line.to !== undefined;
  const mayBeWhole = maySplit && !isWhole && line.branches.length + line.choices.length > 0;
  const arrival = actions.find(({ name }) => name === `flush ${actor.name}`);
  const flush = arrival && { name: arrival.name, scalars: new Map() };
  const isUnfinished = line.isUnfinished === true;
  return { call, isWhole, mayBeWhole, isUnfinished, flush, impossible, hasArguments, begins, mayFit, fits };
}
