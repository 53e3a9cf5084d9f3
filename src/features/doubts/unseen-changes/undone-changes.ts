/* Finds the variables that a step may change and change back, like the counter of `cs: n += 1  n -= 1`. */

import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { type Model, withDeadlockAllowed } from "../../../core/language/model.js";
import { AccessWalk, type StateAccess } from "../../../core/model/analysis/accesses.js";
import type { Block, Expr, Statement, StatementNode, StepReference } from "../../../core/model/ir.js";
import { allSteps, withBodies } from "../../../core/model/steps.js";
import { blocksOf, ownExpressions, replaceStatements, statementsIn, unchecked } from "../../../core/model/visit.js";
import { joined } from "../../shared/conditions.js";
import { keepsValue } from "../../shared/doubts/steps/frozen-variables.js";
import { isOverlapping, isWithin, type Place, placeOf } from "./places.js";

type Assignment = StatementNode<"assign">;

/** Two assignments to one place that a branch can execute in this order. */
interface Pair {
  readonly first: Assignment;
  readonly second: Assignment;
  readonly step: Block;
  /** That of `first`. */
  readonly place: Place;
}

/** The statements of a step, outer ones first, and their indices. */
interface Order {
  readonly all: readonly Statement[];
  readonly positions: ReadonlyMap<Statement, number>;
}

const orders = new WeakMap<Block, Order>();

/** A variable, or a fixed part of one, that steps may change and change back. Its variants allow deadlock. */
export interface UndoneChange {
  readonly variable: string;
  /** True if a step without a pair may change it. `betweenSteps` exempts such steps. */
  readonly isChangedElsewhere: boolean;
  /** The claims that test it. `deadlock` stands for assertions. */
  readonly claims: readonly string[];
  /** Its successive assignments within a step. */
  readonly pairs: readonly { readonly first: Span; readonly second: Span; readonly isInAction: boolean }[];
  /** Adds the claim that no whole step changes it. `base` is the model, perhaps with other such claims. */
  betweenSteps(claim: string, base: Outline): Outline;
  /** Returns a variant that has an error at the `first` of a pair if that changes it. */
  withinSteps(): Outline;
}

/** Returns the variables that only steps with two assignments to them can change. */
export function findUndoneChanges(model: Model): UndoneChange[] {
  const steps = allSteps(model).map(({ body }) => body);
  const byPlace = Map.groupBy(
    steps.flatMap((step) => pairsIn(step, model)),
    (pair) => keyOf(pair.place),
  );
  return [...byPlace.values()].flatMap((pairs): UndoneChange | [] => {
    const { place } = present(pairs[0]);
    const { name, scope } = present(model.variables[place.slot]);
    if (scope !== undefined) return [];
    const mayChange = (each: Statement): boolean =>
      each.kind === "assign" && isWithin(placeOf(each, model), place) && !keepsValue(each, model);
    const others = steps.filter((body) => !pairs.some(({ step }) => step === body));
    const isChangedElsewhere = others.some((body) => statementsIn(body).some(mayChange));
    if (isChangedElsewhere && !pairs.every(raisesAndLowers)) return [];
    return {
      variable: name + place.path.join(""),
      isChangedElsewhere,
      claims: listReaders(place, pairs, steps, model),
      pairs: pairs.map(({ first, second, step }) => ({
        first: first.span,
        second: second.span,
        isInAction: model.actions.some(({ body }) => body === step),
      })),
      betweenSteps: (claim, base) => withKeptClaim(claim, place.expr, isChangedElsewhere ? others : [], base as Model),
      withinSteps: () => withKeptAssertions(pairs, model),
    };
  });
}

function pairsIn(step: Block, model: Model): Pair[] {
  const pairs: Pair[] = [];
  const paired = new Set<Assignment>();
  /** Returns the assignments that can be the last of their places after the block. */
  const visit = (block: Block, before: readonly Assignment[]): readonly Assignment[] => {
    let latest = before;
    for (const statement of block) {
      if (statement.kind === "goto") return [];
      const inner = blocksOf(statement).map((each) => visit(each, latest));
      if (inner.length > 0) latest = withoutCovered([...new Set(inner.flat())], paired, step, model);
      if (statement.kind !== "assign" || statement.implicit !== undefined) continue;
      const written = placeOf(statement, model);
      const earlier = latest.filter(
        (each) => each.slot === written.slot && isOverlapping(placeOf(each, model), written),
      );
      pairs.push(...earlier.map((first) => ({ first, second: statement, step, place: placeOf(first, model) })));
      for (const first of earlier) paired.add(first);
      latest = [...latest.filter((each) => !earlier.includes(each)), statement];
    }
    return latest;
  };
  visit(step, []);
  return pairs;
}

/**
 * Assignments to one place get the same further partners, and the pairs of the earliest span those of the others. So
 * one pair suffices for each of the others. Otherwise, n `if`s in a row would have n² pairs.
 */
function withoutCovered(
  latest: Assignment[],
  paired: ReadonlySet<Assignment>,
  step: Block,
  model: Model,
): Assignment[] {
  if (!latest.some((each) => paired.has(each))) return latest;
  const { positions } = orders.getOrInsertComputed(step, orderOf);
  const backwards = latest.toSorted((one, other) => present(positions.get(other)) - present(positions.get(one)));
  const kindOf = (each: Assignment): string => `${keyOf(placeOf(each, model))} ${isArithmetic(each)}`;
  const earliest = new Map(backwards.map((each) => [kindOf(each), each]));
  return latest.filter((each) => !paired.has(each) || earliest.get(kindOf(each)) === each);
}

function keyOf({ slot, path }: Place): string {
  return `${slot}${path.join("")}`;
}

function isArithmetic({ value }: Assignment): boolean {
  return unchecked(value).kind === "arithmetic";
}

/** True for `n += 1  n -= 1`, but not for a transfer between two entries. */
function raisesAndLowers({ first, second, place }: Pair): boolean {
  const applies = (operator: string, { path, value }: Assignment): boolean => {
    const expr = unchecked(value);
    return path.length === place.path.length && expr.kind === "arithmetic" && expr.operator === operator;
  };
  return applies("+", first) && applies("-", second);
}

function isReadBy(expr: Expr, places: readonly Place[], model: Model): boolean {
  const read: Place[] = [];
  const access = (each: StateAccess) => each.mode === "read" && read.push(placeOf(each, model));
  new AccessWalk(model, { access }).visitExpr(expr);
  return read.some((each) => places.some((place) => isOverlapping(each, place)));
}

/** Returns the claims that test the place. An assertion on a local sees all that can happen to it. */
function listReaders(place: Place, pairs: readonly Pair[], steps: readonly Block[], model: Model): string[] {
  const isShared = model.variables[place.slot]?.role.kind === "variable";
  const dependent = new Set(isShared ? listLongestCounts(pairs).flatMap((pair) => listUsesOfCount(pair, model)) : []);
  const places = [place, ...[...dependent].flatMap((each) => (each.kind === "assign" ? placeOf(each, model) : []))];
  const isTest = (each: Statement): boolean =>
    each.kind === "assert" && (dependent.has(each) || isReadBy(each.condition, places, model));
  const claims = model.claims.filter(
    ({ kind, predicate }) => kind !== "reachable" && predicate !== undefined && isReadBy(predicate, places, model),
  );
  const isAsserted = isShared && steps.flatMap(statementsIn).some(isTest);
  return [...claims.map(({ name }) => name), ...(isAsserted ? ["deadlock"] : [])];
}

/** Returns the arithmetic pairs, except those that lie within the next pair of their `first`. */
function listLongestCounts(pairs: readonly Pair[]): Pair[] {
  const counts = pairs.filter(({ first, second }) => isArithmetic(first) && isArithmetic(second));
  const byStep = new Map<Block, Map<Assignment, Pair>>();
  for (const pair of counts) byStep.getOrInsertComputed(pair.step, () => new Map()).set(pair.first, pair);
  return [...byStep.values()].flatMap((longest) => [...longest.values()]);
}

/** Returns the statements that depend on a counter while it is raised, as in `if n > 1 { clash := true }`. */
function listUsesOfCount({ first, second, step, place }: Pair, model: Model): readonly Statement[] {
  const { all, positions } = orders.getOrInsertComputed(step, orderOf);
  const between = all.slice(present(positions.get(first)) + 1, positions.get(second));
  const readers = between.filter((each) => ownExpressions(each).some((expr) => isReadBy(expr, [place], model)));
  const named = readers.find(({ kind }) => kind === "let");
  return [...statementsIn(readers), ...(named ? between.slice(between.indexOf(named)) : [])];
}

function orderOf(step: Block): Order {
  const all = statementsIn(step);
  const positions = new Map<Statement, number>();
  for (const [at, each] of all.entries()) positions.getOrInsert(each, at);
  return { all, positions };
}

function equalityOf(left: Expr, right: Expr): Expr {
  return { kind: "equal", negated: false, left, right, type: { kind: "bool" }, span: left.span };
}

function listStepsExcept(exempt: readonly Block[], { actions, processes }: Model): StepReference[] {
  const ofActions = actions.flatMap(({ body, parameters }, index): StepReference[] => {
    const wildcards = parameters.flatMap(({ patterns }) => patterns.map(() => undefined));
    return exempt.includes(body) ? [] : [{ kind: "action", index, arguments: wildcards }];
  });
  const ofProcesses = processes.flatMap(({ labels, parameter }, index): StepReference[] => {
    const part = {
      text: "",
      labels: labels.flatMap(({ body }, at) => (exempt.includes(body) ? [] : at)),
      branches: [],
    };
    return part.labels.length === 0 ? [] : [{ kind: "process", index, arguments: parameter ? [undefined] : [], part }];
  });
  return [...ofActions, ...ofProcesses];
}

/** Claims that only the exempt steps change the operand. */
function withKeptClaim(name: string, operand: Expr, exempt: readonly Block[], model: Model): Model {
  const { type, span } = operand;
  const isKept = equalityOf({ kind: "prime", operand, type, span }, operand);
  const node = { type: isKept.type, span };
  const taken = listStepsExcept(exempt, model).map((step): Expr => ({ kind: "taken", ...node, step }));
  const isExempt: Expr = { kind: "not", ...node, operand: joined("or", taken, span) };
  const predicate = exempt.length === 0 ? isKept : joined("or", [isKept, isExempt], span);
  const claim = { kind: "step invariant", name, doc: undefined, predicate, span } as const;
  return withDeadlockAllowed({ ...model, claims: [...model.claims, claim] });
}

function withKeptAssertions(pairs: readonly Pair[], model: Model): Model {
  let { bindings } = model;
  const byFirst = new Map<Statement, Pair>(pairs.map((pair) => [pair.first, pair]));
  const probe = (statement: Statement): Block | undefined => {
    const pair = byFirst.get(statement);
    if (pair === undefined) return undefined;
    const { span } = pair.first;
    const value = pair.place.expr;
    const binding = { number: bindings++, name: "before", type: value.type };
    const condition = equalityOf({ kind: "binding", binding, type: value.type, span }, value);
    return [
      { kind: "let", pattern: { kind: "binding", binding }, value, span },
      statement,
      { kind: "assert", condition, span },
    ];
  };
  const probed = withBodies(model, (body) => replaceStatements(body, probe));
  return withDeadlockAllowed({ ...probed, bindings });
}
