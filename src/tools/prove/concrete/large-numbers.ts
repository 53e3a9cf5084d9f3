import { present } from "../../../core/base/present.js";
import { catchFault } from "../../../core/contracts/transition-system.js";
import { hasSameKind } from "../../../core/contracts/types.js";
import { evaluate } from "../../../core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Binder, Block, Expr, Initialisation, Model, Type } from "../../../core/model/ir.js";
import { ALL_INTS, componentsOf } from "../../../core/model/ir.js";
import { eachSearchedPart } from "../../../core/model/program/program.js";
import { hasType, sizeOf } from "../../../core/model/values/domain.js";
import { FunctionValue, Product, type Value } from "../../../core/model/values/value.js";
import { withParts } from "../../../core/model/visit.js";

/* Changes of a model with which the interpreter can take steps at large numbers. */

/** `withFewChoices` leaves ranges of this size as they are. */
export const MAX_LISTED = 32;

const MAX_LISTED_FUNCTIONS = 10_000;

const BOOL: Type = { kind: "bool" };
const WIDE_INT: Type = { ...ALL_INTS, isOpen: true };
const SHARED_MEMBERS = new Set(["source", "language", "tree", "span"]);
const widened = new WeakMap<object, unknown>();

/** Returns a copy of a model, or of a part of one, in which a stored `int` has 53 bits in place of 32. */
export function withWideInts<Part>(part: Part): Part {
  if (typeof part !== "object" || part === null || (part as object) === ALL_INTS) return part;
  return widened.getOrInsertComputed(part, () => {
    if (Array.isArray(part)) return part.map(withWideInts);
    if (Object.getPrototypeOf(part) !== Object.prototype) return part;
    if ("kind" in part && part.kind === "int") return WIDE_INT;
    return Object.fromEntries(
      Object.entries(part).map(([name, member]) => [name, SHARED_MEMBERS.has(name) ? member : withWideInts(member)]),
    );
  }) as Part;
}

/**
 * Returns a model that chooses only the ends of a large range, and those of `numbers` that are in it. Each of its
 * branches is one of the given model. `enabled` and `taken` would notice the missing ones, so their steps stay whole.
 *
 * @param states if there are any, only their functions are chosen from a large type. Only the interpreter takes that.
 */
export function withFewChoices<M extends Model>(
  model: M,
  numbers: readonly number[],
  states: readonly State[] = [],
): M {
  const narrow = (set: Expr): Expr => narrowFunctions(set, states, model) ?? narrowSet(set, numbers, model);
  const observed = new Set<string>();
  eachExprOf(model, (expr) => {
    if (expr.kind === "enabled" || expr.kind === "taken") observed.add(`${expr.step.kind} ${expr.step.index}`);
  });
  return {
    ...model,
    bindings: model.bindings + 1,
    initialisations: model.initialisations.map((each) => narrowInitialisation(each, model, narrow)),
    init: narrowBlock(model.init, narrow),
    actions: model.actions.map((action, index) =>
      observed.has(`action ${index}`)
        ? action
        : { ...narrowBody(action, narrow), parameters: narrowBinders(action.parameters, narrow) },
    ),
    processes: model.processes.map((process, index) =>
      observed.has(`process ${index}`)
        ? process
        : { ...process, labels: process.labels.map((label) => narrowBody(label, narrow)) },
    ),
  };
}

type Narrow = (set: Expr) => Expr;

function narrowInitialisation(given: Initialisation, model: Model, narrow: Narrow): Initialisation {
  const { initial, slot, parameter, span } = given;
  if (initial.kind === "in") return { ...given, initial: { kind: "in", set: narrow(initial.set) } };
  const { type } = present(model.variables[slot]);
  const of = parameter !== undefined && type.kind === "function" ? type.value : type;
  if (initial.kind === "value") return given;
  const all: Expr = { kind: "domain", of, type: { kind: "set", of }, span };
  const set = narrow(all);
  return set === all && of.kind !== "range" ? given : { ...given, initial: { kind: "in", set } };
}

function narrowBinders(binders: readonly Binder[], narrow: Narrow): Binder[] {
  return binders.map((binder) => ({ ...binder, set: narrow(binder.set) }));
}

function narrowBody<Owner extends { readonly body: Block }>(owner: Owner, narrow: Narrow): Owner {
  return { ...owner, body: narrowBlock(owner.body, narrow) };
}

function narrowBlock(block: Block, narrow: Narrow): Block {
  const narrowInner = (inner: Block): Block => narrowBlock(inner, narrow);
  // The only expressions of a `pick` are its sets.
  return block.map((each) => withParts(each, each.kind === "pick" ? narrow : (expr) => expr, narrowInner));
}

/** Turns `a..b` into `if b < a + MAX_LISTED then a..b else {x in {a, b, …numbers}: x in a..b}`. */
function narrowSet(set: Expr, numbers: readonly number[], model: Model): Expr {
  if (set.kind === "check") return { ...set, operand: narrowSet(set.operand, numbers, model) };
  const ends = endsOf(set, model);
  if (ends === undefined) return set;
  const [{ low, high }, { span }] = [ends, set];
  const [ofInt, ofBool] = [ALL_INTS, BOOL].map((type) => ({ type, span })) as [Typed, Typed];
  const ofSet: Typed = { type: { kind: "set", of: ALL_INTS }, span };
  const binding = { number: model.bindings, name: "", type: ALL_INTS };
  const whole: Expr = { ...ofSet, kind: "interval", low, high };
  const elements = [low, high, ...numbers.map((number) => literal(number, set))];
  const few: Expr = {
    ...ofSet,
    kind: "filter",
    binder: { patterns: [{ kind: "binding", binding }], set: { ...ofSet, kind: "set", elements } },
    predicate: {
      ...ofBool,
      kind: "member",
      negated: false,
      element: { ...ofInt, kind: "binding", binding },
      set: whole,
    },
  };
  const right: Expr = { ...ofInt, kind: "arithmetic", operator: "+", left: low, right: literal(MAX_LISTED, set) };
  const condition: Expr = { ...ofBool, kind: "compare", operator: "<", left: high, right };
  return { ...ofSet, kind: "if", condition, then: whole, else: few };
}

/** Returns undefined unless the set is a large type of functions, and the states hold some of them. */
function narrowFunctions(set: Expr, states: readonly State[], model: Model): Expr | undefined {
  if (set.kind !== "domain" || set.of.kind !== "function" || sizeOf(set.of) <= MAX_LISTED_FUNCTIONS) return undefined;
  const { of, span } = set;
  const slots = [...model.variables.entries()].flatMap(([slot, { type }]) => (hasSameKind(type, of) ? slot : []));
  const stored = states.flatMap(({ values }) => slots.map((slot) => present(values[slot])));
  // The interpreter returns any value of a literal as it is.
  const elements = [...new Set(stored)]
    .filter((value) => hasType(value, of))
    .map((value) => ({ kind: "literal", value, type: of, span }) as Expr);
  return elements.length === 0 ? undefined : { kind: "set", elements, type: set.type, span };
}

type Typed = Pick<Expr, "type" | "span">;

/** Returns the ends of a set that is written as a range, unless it is known to be small. */
function endsOf(set: Expr, model: Model): { readonly low: Expr; readonly high: Expr } | undefined {
  if (set.kind === "interval") return set;
  if (set.kind === "constant") return endsOf(present(model.constants[set.index]).value, model);
  if (set.kind === "call" && set.arguments.length === 0)
    return endsOf(present(model.definitions[set.definition]).body, model);
  if (set.kind !== "domain" || set.of.kind !== "range" || set.of.high - set.of.low < MAX_LISTED) return undefined;
  return { low: literal(set.of.low, set), high: literal(set.of.high, set) };
}

function literal(value: number, { span }: Expr): Expr {
  return { kind: "literal", value, type: ALL_INTS, span };
}

function eachExprOf(model: Model, expr: (expr: Expr) => void): void {
  eachSearchedPart(model, { expr, statement: () => {} });
}

/** Returns the numbers at which a spec may change its behaviour: constant expressions, and the ends of ranges. */
export function thresholdsOf(model: Model): number[] {
  const found = new Set<Value>();
  const frame = new Frame(programOf(model));
  const addEnds = (type: Type): void => {
    if (type.kind === "range") found.add(type.low).add(type.high);
    componentsOf(type).forEach(addEnds);
  };
  for (const { type } of model.variables) addEnds(type);
  eachExprOf(model, (expr) => {
    if (isConstant(expr))
      catchFault(
        () => found.add(evaluate(expr, frame)),
        () => {},
      );
  });
  return [...found].filter((value) => typeof value === "number").filter((value) => Math.abs(value) < 2 ** 52);
}

function isConstant(expr: Expr): boolean {
  if (expr.kind === "arithmetic") return isConstant(expr.left) && isConstant(expr.right);
  return expr.kind === "negate" ? isConstant(expr.operand) : expr.kind === "literal" || expr.kind === "constant";
}

export function eachNumber(value: Value, visit: (number: number) => void): void {
  if (typeof value === "number") visit(value);
  if (typeof value !== "object" || value === null) return;
  if (value instanceof FunctionValue) {
    value.entries.forEach((item, key) => {
      eachNumber(key, visit);
      eachNumber(item, visit);
    });
  } else for (const item of value instanceof Product ? value.items : value) eachNumber(item, visit);
}

/** Returns the distinct numbers in some states. */
export function numbersIn(states: readonly State[]): number[] {
  const found = new Set<number>();
  for (const value of new Set(states.flatMap(({ values }) => values))) eachNumber(value, (each) => found.add(each));
  return [...found];
}

export function withNeighbours(numbers: readonly number[]): number[] {
  return [...new Set(numbers.flatMap((number) => [number, number - 1, number + 1]))].filter(Number.isSafeInteger);
}
