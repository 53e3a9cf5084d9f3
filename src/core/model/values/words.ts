import { present } from "../../base/present.js";
import type { Datum } from "../../contracts/datum.js";
import { type WithWords, withBits } from "../../contracts/language/bit-words.js";
import { isInternal } from "../../contracts/scopes.js";
import type { NamedValue } from "../../contracts/trace-step.js";
import { componentsOf } from "../../contracts/types.js";
import { bitLengthOf, isBitOperator } from "../bits.js";
import { type Binding, type Expr, type Model, type Statement, type Type, unwrapped } from "../ir.js";
import { allStatements } from "../steps.js";
import { childrenOf, eachExpr, ownExpressions } from "../visit.js";
import { toDatum } from "./datum.js";
import type { Value } from "./value.js";

/*
 * Finds the numbers that reports show as bits. No verdict depends on it. Places that pass values to each other form a
 * class, and a class is one of words if a bit operator takes it apart or makes it. All fields of one name are one
 * place, and so are a collection and its values. Comparisons join nothing: in `state & MASK == n`, n stays a count.
 */

/** `slot 3`, `binding 7`, `field state`, or an expression. */
type Place = string | Expr;

const cache = new WeakMap<Model, Words>();

export function wordsOf(model: Model): Words {
  // The parts of a split step pass their values through places that all types share.
  const written = model.memory?.original ?? model;
  return cache.getOrInsertComputed(written, () => new Words(written));
}

export function namedValue(binding: Binding, value: Value, model: Model): NamedValue {
  return { name: binding.name, value: toDatum(value), ...wordsOf(model).ofBinding(binding) };
}

/** Applies `withBits` to the value of a part of a variable. The strings of its path are fields. */
export function shownAt({ slot, path }: { slot: number; path: readonly unknown[] }, value: Value, model: Model): Datum {
  const field = path.findLast((part) => typeof part === "string");
  return withBits(toDatum(value), wordsOf(model).ofSlot(slot).words, field);
}

class Words {
  readonly #parents = new Map<Place, Place>();
  /** The widths of the classes of words, by their roots. */
  readonly #widths = new Map<Place, number>();
  /** The operands and results of bit operators. */
  readonly #seeds: Expr[] = [];
  /** The places that have a declared range. */
  readonly #ranges: (readonly [Place, high: number])[] = [];

  constructor(readonly model: Model) {
    const statements = allStatements(model);
    const roots = [
      ...statements.flatMap(ownExpressions),
      ...statements.flatMap(shownArgumentsOf),
      ...model.definitions.map(({ body }) => body),
      ...model.claims.flatMap(({ predicate }) => predicate ?? []),
    ];
    for (const root of roots) eachExpr(root, (expr) => this.#seeds.push(...wordsAt(expr)));
    if (this.#seeds.length === 0) return;
    for (const root of roots) eachExpr(root, (expr) => this.#joinParts(expr));
    for (const statement of statements) this.#joinTarget(statement);
    for (const [slot, variable] of model.variables.entries())
      if (!isInternal(variable)) this.#noteRanges(`slot ${slot}`, variable.type);
    for (const seed of this.#seeds) this.#widths.set(this.#rootOf(seed), 0);
    for (const [place, high] of this.#ranges) {
      const width = this.#widths.get(this.#rootOf(place));
      if (width !== undefined) this.#widths.set(this.#rootOf(place), Math.max(width, bitLengthOf(high)));
    }
  }

  ofExpr(expr: Expr): WithWords {
    const own = this.#describe(placeOf(expr), expr.type);
    if (own.words !== undefined || this.#widths.size === 0) return own;
    // The expression of a sentence or of a query is in no class.
    const [source] = sourcesOf(expr);
    return source === undefined ? {} : this.ofExpr(source);
  }

  ofBinding({ number, type }: Binding): WithWords {
    return this.#describe(`binding ${number}`, type);
  }

  ofSlot(slot: number): WithWords {
    const variable = this.model.variables[slot];
    return variable === undefined ? {} : this.#describe(`slot ${slot}`, variable.type);
  }

  #describe(place: Place, type: Type): WithWords {
    if (this.#widths.size === 0) return {};
    const places = [["", place] as const, ...fieldNamesIn(type).map((name) => [name, `field ${name}`] as const)];
    const widths = places.flatMap(([name, each]) => {
      const width = this.#widths.get(this.#rootOf(each));
      // A single bit looks the same as a number.
      return width === undefined || width === 1 ? [] : [[name, width] as const];
    });
    return widths.length === 0 ? {} : { words: Object.fromEntries(widths) };
  }

  #rootOf(place: Place): Place {
    let root = typeof place === "string" ? place : placeOf(place);
    for (let parent = this.#parents.get(root); parent !== undefined; parent = this.#parents.get(root)) root = parent;
    return root;
  }

  #join(place: Place, ...others: readonly Place[]): void {
    for (const other of others) {
      const [one, two] = [this.#rootOf(place), this.#rootOf(other)];
      if (one !== two) this.#parents.set(two, one);
    }
  }

  #joinParts(expr: Expr): void {
    if (expr.kind === "let" && expr.pattern.kind === "binding")
      this.#join(`binding ${expr.pattern.binding.number}`, expr.value);
    if (expr.kind === "call" || expr.kind === "recursiveCall") {
      const { parameters, body } = present(this.model.definitions[expr.definition]);
      for (const [at, { number }] of parameters.entries()) this.#join(`binding ${number}`, present(expr.arguments[at]));
      this.#join(body, expr);
    }
    if (expr.kind === "record")
      for (const [at, value] of expr.fields.entries()) this.#join(fieldOf(expr.type, at), value);
    if (expr.kind === "withField") this.#join(fieldOf(expr.type, expr.field), expr.value);
    this.#join(expr, ...sourcesOf(expr));
  }

  #joinTarget(statement: Statement): void {
    if (statement.kind === "let" && statement.pattern.kind === "binding")
      this.#join(`binding ${statement.pattern.binding.number}`, statement.value);
    if (statement.kind !== "assign") return;
    let [place, type] = [`slot ${statement.slot}`, present(this.model.variables[statement.slot]).type];
    for (const access of statement.path) {
      if (access.kind === "field") place = fieldOf(type, access.field);
      type = present(componentsOf(unwrapped(type)).at(access.kind === "field" ? access.field : -1));
    }
    this.#join(place, statement.value, ...(statement.shownAs ? [`binding ${statement.shownAs.number}`] : []));
  }

  #noteRanges(place: string, type: Type): void {
    if (type.kind === "range" && type.high < Number.MAX_SAFE_INTEGER) this.#ranges.push([place, type.high]);
    if (type.kind === "record") for (const field of type.fields) this.#noteRanges(`field ${field.name}`, field.type);
    else if (type.kind === "function") this.#noteRanges(place, type.value);
    else if ("of" in type) this.#noteRanges(place, type.of);
  }
}

function shownArgumentsOf(statement: Statement): readonly Expr[] {
  const parameters = statement.kind === "let" ? statement.event?.call.parameters : undefined;
  return (parameters ?? []).flatMap(({ value }) => (typeof value === "string" ? [] : value));
}

/** Returns the words among an expression and its operands. `1 << i` has only its result, and `w >> 3` only w. */
function wordsAt(expr: Expr): readonly Expr[] {
  if (expr.kind !== "arithmetic" || !isBitOperator(expr.operator)) return [];
  return [expr.operator === ">>" ? expr.left : expr];
}

/** Returns the operands whose values an expression passes on, whole or with other bits. */
function sourcesOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "arithmetic":
      if (expr.operator === "+" || expr.operator === "-") return [expr.left];
      return ["&", "& ~", "|", "^"].includes(expr.operator) ? [expr.left, expr.right] : [];
    case "check":
    case "require":
    case "prime":
      return childrenOf(expr);
    case "withKey":
    case "withElement":
      return [expr.target, expr.value];
    case "if":
      return [expr.then, expr.else];
    case "let":
    case "function":
      return [expr.body];
    case "match":
      return expr.arms.map(({ body }) => body);
    case "fold":
      return expr.viewOf === undefined ? [] : [expr.initial];
    default:
      return [];
  }
}

function placeOf(expr: Expr): Place {
  if (expr.kind === "variable") return `slot ${expr.slot}`;
  if (expr.kind === "binding") return `binding ${expr.binding.number}`;
  if (expr.kind === "apply" || expr.kind === "element") return placeOf(expr.target);
  return expr.kind === "field" ? fieldOf(expr.target.type, expr.field) : expr;
}

function fieldOf(type: Type, at: number): string {
  const record = unwrapped(type);
  return `field ${record.kind === "record" ? record.fields[at]?.name : at}`;
}

function fieldNamesIn(type: Type): readonly string[] {
  const own = type.kind === "record" ? type.fields.map(({ name }) => name) : [];
  return [...own, ...componentsOf(type).flatMap(fieldNamesIn)];
}
