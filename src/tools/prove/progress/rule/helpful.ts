import { present } from "../../../../core/base/present.js";
import { hasSameKind } from "../../../../core/contracts/types.js";
import type { Model } from "../../../../core/language/model.js";
import { ownLevelOf } from "../../../../core/model/analysis/levels.js";
import type { Binder, Expr, FairnessGroup, ProgressLine, StepReference } from "../../../../core/model/ir.js";
import { freeNamesIn } from "../../../../core/model/values/evaluation-rules.js";
import { hasPart } from "../../../../core/model/visit.js";
import { notFair } from "./errors.js";
import { type FairSource, fairSourcesOf } from "./fairness.js";
import { all, and, BOOL, equal, not, quantified, read, some } from "./formulas.js";

/** The fair groups of one declaration that a `helpful` line names: one for each choice of `binders` with `isChosen`. */
export interface Helpers {
  readonly source: FairSource;
  /** Those of a `fairness` declaration, inside those of the line. Their sets are constant. */
  readonly binders: readonly Binder[];
  /** The `when` of the line, and that the group has the arguments of the line. */
  readonly isChosen: Expr;
  /** Together with the bound names, their values identify the group. */
  readonly arguments: readonly Expr[];
  /** `ENABLED <<A>>_vars` */
  readonly canMove: Expr;
  /** `<<A>>_vars` */
  readonly isTaken: Expr;
}

type Line = ProgressLine<"helpful">;

/**
 * Any choice among the declarations is sound. It prefers one whose condition the line repeats, and then one without a
 * condition. Strong fairness replaces weak fairness of the same group.
 *
 * @throws NoArgument if no declaration has the steps of the line
 */
export function helpersOf(line: Line, model: Model): readonly Helpers[] {
  const sources = fairSourcesOf(model);
  const matching = sources.filter((source) => hasStepsOf(line, source));
  const repeated = matching.filter(
    ({ declared }) => line.condition && isAlike(declared?.writtenCondition, line.condition),
  );
  const plain = matching.filter(({ declared }) => declared?.writtenCondition === undefined);
  const isAboutStep = line.condition !== undefined && readsStep(line.condition, model);
  const chosen = repeated.length > 0 || isAboutStep ? repeated : plain.length > 0 ? plain : matching;
  if (chosen.length === 0) {
    const related = sources.filter(({ steps }) => steps.some((step) => line.group.some((own) => isOf(own, step))));
    throw notFair(line.span, [...new Set(related.map(({ text }) => text))]);
  }
  const when = (declared: FairnessGroup | undefined): readonly Expr[] => {
    if (line.condition === undefined) return [];
    return repeated.length === 0 ? [line.condition] : equalNames(present(declared?.writtenCondition), line.condition);
  };
  const isOutside = ({ declared }: FairSource): Expr =>
    not(quantified("exists", declared?.binders ?? [], all(equalArguments(line, declared), line.span)));
  const strong = chosen === matching ? [] : chosen.filter(({ strength }) => strength === "strong");
  return chosen.map((source): Helpers => {
    const { declared, strength } = source;
    const conditions = [
      ...when(declared),
      ...equalArguments(line, declared),
      ...(strength === "weak" ? strong.map(isOutside) : []),
    ];
    return {
      source,
      binders: declared?.binders ?? [],
      isChosen: all(conditions, line.span),
      arguments: declared ? [] : line.group.flatMap((step) => step.arguments.map(present)),
      ...stepsOf(declared ?? { group: line.group, writtenCondition: undefined }, line, model),
    };
  });
}

function stepsOf(steps: Pick<FairnessGroup, "group" | "writtenCondition">, { span }: Line, model: Model) {
  const { group, writtenCondition: condition } = steps;
  const outcome = condition && readsStep(condition, model) ? condition : undefined;
  const node = { type: BOOL, span };
  const moves = group.map(
    (step): Expr => ({ kind: "enabled", ...node, step, moves: true, ...(outcome && { outcome }) }),
  );
  const taken = group.map((step): Expr => ({ kind: "taken", ...node, step }));
  return {
    canMove: and(some(moves, span), outcome ? undefined : condition),
    isTaken: and(some(taken, span), condition),
  };
}

export function readsStep(expr: Expr, { definitions }: Model): boolean {
  return hasPart(expr, definitions, (part) => ownLevelOf(part) === "step");
}

function isOf(one: Pick<StepReference, "kind" | "index">, other: Pick<StepReference, "kind" | "index">): boolean {
  return one.kind === other.kind && one.index === other.index;
}

/** `fair` makes a group of each choice of all arguments. */
function hasStepsOf({ group }: Line, { steps, declared }: FairSource): boolean {
  if (declared !== undefined) return sorted(group).map(formOf).join() === sorted(declared.group).map(formOf).join();
  const step = present(group[0]);
  return group.length === 1 && isOf(step, present(steps[0])) && !step.part && !step.arguments.includes(undefined);
}

function formOf({ kind, index, part, arguments: values }: StepReference): string {
  return JSON.stringify([kind, index, part?.text, values.map((value) => value === undefined)]);
}

function sorted(group: readonly StepReference[]): readonly StepReference[] {
  return group.toSorted((one, other) => formOf(one).localeCompare(formOf(other), "en"));
}

function equalArguments({ group }: Line, declared: FairnessGroup | undefined): readonly Expr[] {
  const valuesOf = (steps: readonly StepReference[]) => sorted(steps).flatMap((step) => step.arguments);
  const own = valuesOf(group);
  return valuesOf(declared?.group ?? []).flatMap((value, at) => (value ? equal(value, present(own[at])) : []));
}

/** True if two expressions differ at most in their bound names, and the values of their free names can be compared. */
function isAlike(one: Expr | undefined, other: Expr): boolean {
  const textOf = (expr: Expr): string => {
    const free = freeNamesIn(expr).map(({ number }) => number);
    const places = new Map(free.map((number, at) => [number, `free ${at}`]));
    return JSON.stringify(expr, (key, value) => {
      if (key === "binding") return places.getOrInsertComputed(value.number, () => `inner ${places.size}`);
      return ["span", "type", "accumulator", "site"].includes(key) ? undefined : value;
    });
  };
  if (one === undefined || textOf(one) !== textOf(other)) return false;
  const others = freeNamesIn(other);
  return freeNamesIn(one).every(({ type }, at) => hasSameKind(type, present(others[at]).type));
}

/** The expressions are alike. */
function equalNames(one: Expr, other: Expr): readonly Expr[] {
  const names = freeNamesIn(other).map((name) => read(name, other.span));
  return freeNamesIn(one).map((name, at) => equal(read(name, one.span), present(names[at])));
}
