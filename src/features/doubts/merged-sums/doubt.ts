import { present } from "../../../core/base/present.js";
import { isInside } from "../../../core/base/source.js";
import { findingOn } from "../../../core/contracts/finding.js";
import type { Remark } from "../../../core/contracts/remark.js";
import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { evaluate } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { asWritten, type Model } from "../../../core/language/model.js";
import { type IsTaken, type SumParts, sumOfValuesText, sumText } from "../../../core/language/typing/error-hints.js";
import type { Call } from "../../../core/model/analysis/call-graph.js";
import type { Binding, Expr, ExprNode, Pattern, Statement, Type } from "../../../core/model/ir.js";
import { eachSearchedPart } from "../../../core/model/program/program.js";
import { hasCollections, sizeOf, valuesOf } from "../../../core/model/values/domain.js";
import { namesIn, summaryOf } from "../../../core/model/values/evaluation-rules.js";
import type { Value } from "../../../core/model/values/value.js";
import { childrenOf, eachExpr, eachTemplateExpr, statementsIn } from "../../../core/model/visit.js";

/*
 * Finds sums over a set of values: `sum(range(f))`, `sum({f[x] for x in S})`, and a `fold` or `for` over one of these.
 * Equal values are one element of the set, and count once. Sets of distinct things are not reported: a variable, a
 * type, a range, a selection of their elements, or an injective image of them.
 */

export const mergedSums: Doubt<Model> = { find: (_, { original }) => findMergedSums(asWritten(original)) };

/** Returns the sets over which the model adds, although equal values may have been merged in them. */
export function findMergedSums(model: Model): Remark[] {
  return new Sums(model).findings();
}

/** The arguments of the definitions through which an expression was reached. */
type Arguments = ReadonlyMap<number, { readonly value: Expr; readonly inside: Arguments }>;
const NOWHERE: Arguments = new Map();

type Image = Pick<ExprNode<"map">, "binders" | "element">;

interface Walk {
  readonly visited: Set<Expr>;
  /** The walk through each S of `{e for x in S}`, where a literal or a parameter is meant as a set. Absent in it. */
  readonly sources?: Walk;
}

class Sums {
  readonly #model: Model;
  readonly #added: Expr[] = [];
  /** The sets of sums that add something other than the elements. A proposal would omit that. */
  readonly #weighted = new Set<Expr>();
  /** The arguments in all calls, by the number of a parameter over which no sum has been found yet. */
  readonly #passed = new Map<number, Expr[]>();
  /** Values that `let` names, by the number of the binding. */
  readonly #letValues = new Map<number, Expr>();
  readonly #isTaken: IsTaken;

  constructor(model: Model) {
    this.#model = model;
    const words = new Set(model.source.allText.match(/\w+/g));
    this.#isTaken = (word) => words.has(word);
    const visit = (node: Expr | Statement): void => this.#visit(node);
    const visitAll = (expr: Expr | undefined) => expr && eachExpr(expr, visit);
    eachSearchedPart(model, { statement: visit, expr: visit });
    for (const { value } of [...model.constants, ...model.shows]) visitAll(value);
    for (const { condition } of model.assumptions) visitAll(condition);
    for (const { set } of model.processes) visitAll(set);
    const labels = model.processes.flatMap((process) => process.labels);
    for (const { says } of [...model.actions, ...labels, ...model.shows]) eachTemplateExpr(says, visitAll);
  }

  findings(): Remark[] {
    const found = new Map<number, Remark>();
    // Grows during the iteration, by the arguments of definitions that add.
    for (const set of this.#added) {
      const { span } = set;
      const fix = this.#fixFor(set, NOWHERE, { visited: new Set(), sources: { visited: new Set() } });
      if (fix === undefined || found.has(span.start)) continue;
      const name = this.#model.source.slice(span);
      const instead = this.#weighted.has(set) ? sumText(ANY) : fix;
      found.set(span.start, findingOn("equal values add once", { name, instead, span }));
    }
    return [...found.values()].sort((left, right) => left.span.start - right.span.start);
  }

  #visit(node: Expr | Statement): void {
    if (node.kind === "call" || node.kind === "recursiveCall") {
      for (const [number, value] of this.#argumentsOf(node)) this.#passed.getOrInsert(number, []).push(value);
    }
    if (node.kind === "let" && node.pattern.kind === "binding") {
      this.#letValues.set(node.pattern.binding.number, node.value);
    }
    if (node.kind === "builtin" && node.name === "sum") this.#added.push(...node.arguments);
    if (node.kind === "for" && statementsIn(node.body).some(isAccumulating)) {
      for (const { set } of node.binders) this.#added.push(set);
    }
    if (node.kind !== "fold") return;
    const isTotal = (part: Expr): boolean => part.kind === "binding" && part.binding.number === node.accumulator.number;
    if (hasAdditionTo(node.body, isTotal)) this.#added.push(node.binder.set);
    const { set } = node.binder;
    const isOfPositions = set.kind === "builtin" && set.name === "domain";
    if (!isOfPositions && childrenOf(node.body).some(({ kind }) => kind !== "binding")) this.#weighted.add(set);
  }

  #argumentsOf(call: Call): readonly (readonly [parameter: number, value: Expr])[] {
    const { parameters } = present(this.#model.definitions[call.definition]);
    return parameters.map(({ number }, at) => [number, present(call.arguments[at])]);
  }

  /** Returns an expression that adds all values, if the set may merge equal ones. Visits each part once. */
  #fixFor(set: Expr, inside: Arguments, walk: Walk): string | undefined {
    if (walk.visited.has(set)) return undefined;
    walk.visited.add(set);
    const isSource = walk.sources === undefined;
    const hasMerged = (binders: Image["binders"]): boolean =>
      binders.some((binder) => this.#fixFor(binder.set, inside, walk.sources ?? walk) !== undefined);
    const among = (...parts: readonly Expr[]): string | undefined => {
      for (const part of parts) {
        const found = this.#fixFor(part, inside, walk);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    switch (set.kind) {
      case "builtin":
        // A sum over a sequence ranges over its positions.
        if (set.name === "domain") return among(...set.arguments.filter(({ kind }) => kind === "fold"));
        if (set.name !== "range" || (isSource && isRangeOfDistinct(set, this.#model))) return undefined;
        return this.#fixText(set, inside);
      case "fold": {
        // `[e for x in S]`
        const element = set.body.kind === "builtin" && set.body.name === "append" ? set.body.arguments[1] : undefined;
        if (element === undefined || !hasMerged([set.binder])) return undefined;
        return this.#sumOver({ binders: [set.binder], element }, inside, true);
      }
      case "map": {
        const isMerged = hasMerged(set.binders);
        return !isMerged && isInjective(set, this.#model) ? undefined : this.#sumOver(set, inside, isMerged);
      }
      case "set":
        return isSource || hasDistinctLiterals(set.elements) ? undefined : this.#fixText(set, inside);
      case "union":
      case "intersect":
        return among(set.left, set.right);
      case "difference":
        return among(set.left);
      case "filter":
        return among(set.binder.set);
      case "if":
        return among(set.then, set.else);
      case "let":
        return among(set.body);
      case "match":
        return among(...set.arms.map(({ body }) => body));
      case "check":
      case "require":
      case "prime":
        return among(set.operand);
      case "call":
      case "recursiveCall": {
        const bindings = new Map(this.#argumentsOf(set).map(([number, value]) => [number, { value, inside }]));
        return this.#fixFor(present(this.#model.definitions[set.definition]).body, bindings, walk);
      }
      case "binding":
        return this.#fixForName(set.binding.number, inside, walk);
      default:
        return undefined;
    }
  }

  #fixForName(number: number, inside: Arguments, walk: Walk): string | undefined {
    const argument = inside.get(number);
    if (argument !== undefined) return this.#fixFor(argument.value, argument.inside, walk);
    const named = this.#letValues.get(number);
    if (named !== undefined) return this.#fixFor(named, inside, walk);
    if (walk.sources === undefined) return undefined;
    this.#added.push(...(this.#passed.get(number) ?? []));
    this.#passed.delete(number);
    return undefined;
  }

  /** Formats the expression that adds all values. Names of a definition's parameters have no meaning outside of it. */
  #fixText(set: Expr, inside: Arguments): string {
    const text = ({ span }: Expr): string => this.#model.source.slice(span);
    const [target] = set.kind === "builtin" ? set.arguments : [];
    if (inside.size > 0) return sumText(ANY);
    const operand = (part: Expr): string => (isPath(text(part)) ? text(part) : `(${text(part)})`);
    if (target !== undefined) return sumOfValuesText(text(target), operand(target), this.#isTaken);
    if (set.kind === "set") return `(${set.elements.map(operand).join(" + ")})`;
    return sumText(ANY);
  }

  /** `isMerged`: true if the set that a name ranges over has lost equal values already. */
  #sumOver({ binders, element: value }: Image, inside: Arguments, isMerged: boolean): string {
    const text = ({ span }: Expr): string => this.#model.source.slice(span);
    const [pattern, ...others] = binders.flatMap(({ patterns }) => patterns);
    if (inside.size > 0 || !isNumber(value.type) || pattern?.kind !== "binding" || others.length > 0)
      return sumText(ANY);
    const { set } = present(binders[0]);
    const source = isMerged ? withEqualValues(set) : set;
    if (source === undefined) return sumText(ANY);
    // The text of a set that a `when` selects from begins with the name.
    const element = pattern.binding.name;
    const elements = text(source).replace(new RegExp(`^${element}\\s+in\\b\\s*`), "");
    return sumText({ element, set: elements, value: text(value) });
  }
}

/** Returns the part whose text is the sequence from which a set was made. */
function withEqualValues(set: Expr): Expr | undefined {
  const whole = set.kind === "filter" ? set.binder.set : set;
  // The set of `x in q` has the text of q.
  const isImplicit = childrenOf(whole).some(({ span }) => isInside(whole.span, span));
  if (isImplicit) return set;
  return set.kind === "builtin" && set.name === "range"
    ? set.arguments.find(({ type }) => type.kind === "seq")
    : undefined;
}

/** True for the `range` of a constant that has as many values as keys. */
function isRangeOfDistinct(range: ExprNode<"builtin">, model: Model): boolean {
  if (summaryOf(range, model).free?.size !== 0) return false;
  const frame = new Frame(programOf(model));
  const count = (set: Expr) => evaluate({ ...range, type: { kind: "int" }, name: "size", arguments: [set] }, frame);
  return resultOrFault(() => count(range) === count({ ...range, name: "domain" })) === true;
}

const ANY: SumParts = { element: "x", set: "S", value: "…" };

/** True for a text that has no operator outside of brackets, such as `f[x + 1].at`. */
function isPath(text: string): boolean {
  const shorter = text.replace(/[([{][^()[\]{}]*[)\]}]/g, "");
  return shorter === text ? /^[\w.']*$/.test(text) : isPath(shorter);
}

function hasDistinctLiterals(elements: readonly Expr[]): boolean {
  if (elements.length < 2) return true;
  const values = elements.map((element) => {
    if (element.kind === "variant" && element.arguments.length === 0) return element.variant;
    return element.kind === "literal" ? element.value : undefined;
  });
  return !values.includes(undefined) && new Set(values).size === values.length;
}

function isNumber({ kind }: Type): boolean {
  return kind === "int" || kind === "range";
}

/** True if the expression adds something to a total, or subtracts something from it. */
function hasAdditionTo(expr: Expr, isTotal: (part: Expr) => boolean): boolean {
  const isSum = expr.kind === "arithmetic" && (expr.operator === "+" || expr.operator === "-");
  return childrenOf(expr).some((child) => (isSum && isTotal(child)) || hasAdditionTo(child, isTotal));
}

/** True if a statement adds to a variable: `total := total + v`. */
function isAccumulating(statement: Statement): boolean {
  if (statement.kind !== "assign" || statement.path.length > 0) return false;
  return hasAdditionTo(statement.value, (part) => part.kind === "variable" && part.slot === statement.slot);
}

/*
 * Decides whether `{e for x in S}` has a distinct element for each choice of its names, so that a sum over it includes
 * every value. This is so if each name can be recovered from the element: `{2 * x + 1 for x in S}`, `{(x, f[x]) for x
 * in S}`. It is also so if e depends on constants alone and has a different value for each x: `{Price[x] for x in S}`,
 * if no two prices are equal.
 */

const MAX_VALUES = 1000;

/** True if different choices give different elements. */
function isInjective({ binders, element }: ExprNode<"map">, model: Model): boolean {
  const patterns = binders.flatMap((binder) => binder.patterns);
  const numbers = patterns.flatMap(numbersIn);
  const names = new Set(numbers);
  if (names.size > 0 && numbers.every((number) => number !== undefined && isRecoverable(element, number, names)))
    return true;
  const [pattern, ...others] = patterns;
  return pattern?.kind === "binding" && others.length === 0 && hasDistinctValues(element, pattern.binding, model);
}

/** Returns the numbers of the names in a pattern; undefined for a part without a name. */
function numbersIn(pattern: Pattern): readonly (number | undefined)[] {
  if (pattern.kind === "binding") return [pattern.binding.number];
  return pattern.kind === "tuple" ? pattern.items.flatMap(numbersIn) : [undefined];
}

/** True if the value of a name can be recovered from the element. `names`: all names that vary. */
function isRecoverable(element: Expr, number: number, names: ReadonlySet<number | undefined>): boolean {
  const isUsedIn = (expr: Expr): boolean => namesIn(expr).some((binding) => names.has(binding.number));
  const isRecoverableFrom = (expr: Expr): boolean => {
    switch (expr.kind) {
      case "binding":
        return expr.binding.number === number;
      case "check":
      case "require":
      case "negate":
      case "tuple":
      case "record":
      case "variant":
        return childrenOf(expr).some(isRecoverableFrom);
      case "arithmetic": {
        const [changing, fixed] = isUsedIn(expr.left) ? [expr.left, expr.right] : [expr.right, expr.left];
        if (isUsedIn(fixed) || !isRecoverableFrom(changing)) return false;
        if (expr.operator === "*") return fixed.kind === "literal" && fixed.value !== 0;
        return expr.operator === "+" || expr.operator === "-";
      }
      default:
        return false;
    }
  };
  return isRecoverableFrom(element);
}

/** True if the element is a number that depends on constants and one name, and differs for each of its values. */
function hasDistinctValues(element: Expr, binding: Binding, model: Model): boolean {
  const { number, type } = binding;
  const { free } = summaryOf(element, model);
  if (free === undefined || [...free].some((each) => each !== number)) return false;
  if (!isNumber(element.type) || hasCollections(type) || sizeOf(type) > MAX_VALUES) return false;
  const frame = new Frame(programOf(model));
  const evaluateAt = (value: Value): Value => {
    frame.bind(binding, value);
    return evaluate(element, frame);
  };
  return resultOrFault(() => new Set(valuesOf(type).map(evaluateAt)).size) === sizeOf(type);
}
