import type { AnySymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import type { KeyUse, Type, TypedSpec, TypeVariable } from "./typed-spec.js";

export const BOOL: Type = { kind: "bool" };
export const INT: Type = { kind: "int" };

/**
 * The type of an erroneous expression that is already reported. It unifies with every type, so that no further error
 * follows.
 */
export const ERROR_TYPE: Type = { kind: "unknown", id: -1 };

export function setOf(of: Type): Type {
  return { kind: "set", of };
}

export function seqOf(of: Type, isLiteral = false): Type {
  return { kind: "seq", of, max: undefined, isLiteral };
}

export function isLiteralType(type: Type): boolean {
  return type.kind === "option" ? isLiteralType(type.of) : "isLiteral" in type && type.isLiteral === true;
}

/** Returns the type of a variable, a local or a channel. A channel is a sequence of messages, or one for each key. */
export function stateTypeOf(
  symbol: AnySymbol | undefined,
  spec: Pick<TypedSpec, "declaredType" | "channelType">,
): Type | undefined {
  if (symbol?.kind === "variable" || symbol?.kind === "local") return spec.declaredType.get(symbol.declaration);
  const channel = symbol?.kind === "channel" ? spec.channelType.get(symbol) : undefined;
  if (channel === undefined) return undefined;
  const mailbox = seqOf(channel.message);
  return channel.key === undefined ? mailbox : { kind: "function", key: channel.key, value: mailbox };
}

/** Returns `T?`; `T??` is `T?`. */
export function optional(of: Type): Type {
  return of.kind === "option" ? of : { kind: "option", of };
}

export function isNumeric(type: Type): boolean {
  return type.kind === "int" || type.kind === "range";
}

/** Returns the type of an element of a literal without bounds, because `with` may later store any value there. */
export function unbounded(type: Type): Type {
  if (type.kind === "option") return optional(unbounded(type.of));
  return type.kind === "range" ? INT : type;
}

export interface Meeting {
  readonly literal: ast.Expr;
  readonly type: Extract<Type, { kind: "function" }>;
}

/** Returns the key types that a function may have. */
export function keysOf({ key, otherKeys = [] }: Meeting["type"]): readonly Type[] {
  return [key, ...otherKeys];
}

/** Unifies types by binding their type variables. Ranges count as `int`, and `T?` as T. */
export class Unifier {
  readonly #bindings = new Map<number, Type>();
  #next = 0;
  /** The function types that literals have met, and that have other keys than the literal. See maps.ts. */
  readonly meetings: Meeting[] = [];
  /** The functions that literals with borrowed keys have met. See shared-keys.ts. */
  readonly keyUses: KeyUse[] = [];
  /** The expression that was inferred last. */
  latest: ast.Expr | undefined;

  fresh(): TypeVariable {
    return { kind: "unknown", id: this.#next++ };
  }

  /** All type variables created from now on have at least this number. */
  get nextId(): number {
    return this.#next;
  }

  /** Replaces a type variable by its binding, and `T??` by `T?`. The parts may still be type variables. */
  prune(type: Type): Type {
    if (type.kind === "unknown") {
      const bound = this.#bindings.get(type.id);
      return bound === undefined ? type : this.prune(bound);
    }
    if (type.kind === "option") {
      const of = this.prune(type.of);
      return of.kind === "option" ? of : type;
    }
    return type;
  }

  /** Returns the T of `T?`, and any other type unchanged. */
  nonOptional(type: Type): Type {
    const pruned = this.prune(type);
    return pruned.kind === "option" ? this.prune(pruned.of) : pruned;
  }

  /** Binds type variables to make both types equal. False if they differ; matching parts are bound even then. */
  unify(left: Type, right: Type): boolean {
    const a = this.prune(left);
    const b = this.prune(right);
    if (a === b || a === ERROR_TYPE) return true;
    if (a.kind === "unknown") return this.#bind(a, b);
    if (b === ERROR_TYPE) return true;
    if (b.kind === "unknown") return this.#bind(b, a);
    if (a.kind === "option") return this.unify(a.of, b.kind === "option" ? b.of : b);
    if (b.kind === "option") return this.unify(a, b.of);
    if (isNumeric(a)) return isNumeric(b);
    if (!hasSameConstructor(a, b)) return this.#meet(a, b);
    const others = partsOf(b);
    const equal = partsOf(a).map((part, i) => this.unify(part, others[i] ?? part));
    return !equal.includes(false) && (a.kind !== "function" || this.#meet(a, b));
  }

  /**
   * True for two functions, whose keys are unified, unless only one has open keys.
   * Notes the literals that would fit with the keys of the other side.
   */
  #meet(a: Type, b: Type): boolean {
    const areFunctions = a.kind === "function" && b.kind === "function";
    if (areFunctions) {
      this.#noteUse(a, b);
      this.#noteUse(b, a);
      if (this.isSame(a.key, b.key)) return true;
    }
    const isFitting = areFunctions && this.#hasSameOpenParts(a.key, b.key);
    for (const [own, type] of [
      [a, b],
      [b, a],
    ] as const) {
      const literal = "origin" in own ? own.origin : undefined;
      // The keys of `[k in S: e]` are those of S, if that is no error.
      if (literal !== undefined && type.kind === "function" && (literal.kind !== "function" || !isFitting))
        this.meetings.push({ literal, type });
    }
    return isFitting;
  }

  #noteUse({ borrower, key }: Meeting["type"], other: Meeting["type"]): void {
    if (borrower === undefined) return;
    const use = this.latest ?? borrower;
    for (const given of keysOf(other)) this.keyUses.push({ subject: borrower, use, own: key, given });
  }

  /** True if two unified types have `int` and sequences without `max` at the same places. */
  #hasSameOpenParts(left: Type, right: Type): boolean {
    const [a, b] = [this.nonOptional(left), this.nonOptional(right)];
    if (a.kind === "unknown" || b.kind === "unknown") return true;
    const isOpen = (type: Type): boolean => type.kind === "int" || (type.kind === "seq" && type.max === undefined);
    const others = partsOf(b);
    return isOpen(a) === isOpen(b) && partsOf(a).every((part, i) => this.#hasSameOpenParts(part, others[i] ?? part));
  }

  #bind(unknown: TypeVariable, type: Type): boolean {
    if (type.kind === "option" && this.prune(type.of) === unknown) return true;
    if (this.#isPartOf(unknown, type)) return false;
    this.#bindings.set(unknown.id, type);
    return true;
  }

  /** Lets a type variable that stands for a total function stand for a map too, wherever `given` has one. */
  allowMaps(type: Type, given: Type, variables: readonly Type[]): void {
    if (type.kind !== "unknown") {
      const [parts, others] = [partsOf(this.nonOptional(type)), partsOf(this.nonOptional(given))];
      for (const [i, part] of parts.entries()) this.allowMaps(part, others[i] ?? part, variables);
    } else if (variables.includes(type) && this.#hasMoreMaps(given, type)) {
      this.#bindings.set(type.id, this.join(type, given) ?? this.prune(type));
    }
  }

  #hasMoreMaps(wider: Type, type: Type): boolean {
    const [a, b] = [this.nonOptional(wider), this.nonOptional(type)];
    if (a.kind === "function" && b.kind === "function") return this.hasMoreNone(a.value, b.value);
    return a.kind === b.kind && partsOf(a).some((part, i) => this.#hasMoreMaps(part, partsOf(b)[i] ?? part));
  }

  #isPartOf(unknown: TypeVariable, type: Type): boolean {
    const pruned = this.prune(type);
    return pruned === unknown || partsOf(pruned).some((part) => this.#isPartOf(unknown, part));
  }

  /**
   * Returns the smallest type with the values of both, if there is one: `T?` for T and `none`, `int` for two ranges.
   */
  join(left: Type, right: Type): Type | undefined {
    const a = this.prune(left);
    const b = this.prune(right);
    if (a === b || b === ERROR_TYPE) return a;
    if (a === ERROR_TYPE) return b;
    // A type variable T unifies with `T?` and stays unbound.
    if (a.kind === "unknown" || b.kind === "unknown")
      return this.unify(a, b) ? this.prune(b.kind === "option" ? b : a) : undefined;
    if (a.kind === "option" || b.kind === "option") {
      const of = this.join(this.nonOptional(a), this.nonOptional(b));
      return of === undefined ? undefined : this.#preferOriginal(optional(this.prune(of)), a, b);
    }
    if (isNumeric(a) && isNumeric(b)) return isSameRange(a, b) ? a : INT;
    return this.#joinParts(a, b);
  }

  #joinParts(a: Type, b: Type): Type | undefined {
    if (!hasSameConstructor(a, b)) {
      this.#meet(a, b);
      return undefined;
    }
    if (a.kind === "function" && b.kind === "function") {
      const value = this.unify(a.key, b.key) && this.#meet(a, b) ? this.join(a.value, b.value) : undefined;
      const others = keysOf(b).filter((key) => !keysOf(a).some((own) => this.isSame(own, key)));
      const otherKeys = others.length === 0 ? a.otherKeys : [...(a.otherKeys ?? []), ...others];
      return value && this.#preferOriginal({ ...a, key: this.#joinKeys(a.key, b.key), value, otherKeys }, a, b);
    }
    const others = partsOf(b);
    const parts = partsOf(a).map((part, i) => this.join(part, others[i] ?? part));
    if (parts.includes(undefined)) return undefined;
    const outer = a.kind === "seq" && b.kind === "seq" && !isSameBound(a.max, b.max) ? seqOf(a.of) : a;
    const joined = mapParts(outer, (part, i) => parts[i] ?? part);
    return this.#preferOriginal(joined, a, b);
  }

  /** Keys keep their bounds, so that they stay finite. They allow each `none` that either of the unified types does. */
  #joinKeys(left: Type, right: Type): Type {
    return this.hasMoreNone(right, left) ? this.#withNoneOf(right, left) : this.#withNoneOf(left, right);
  }

  #withNoneOf(type: Type, other: Type): Type {
    const [own, others] = [this.nonOptional(type), partsOf(this.nonOptional(other))];
    const wider = mapParts(own, (part, i) => this.#withNoneOf(part, others[i] ?? part));
    const isOptional = this.prune(type).kind === "option";
    if (isOptional && wider === own) return type;
    return isOptional || this.prune(other).kind === "option" ? optional(wider) : wider;
  }

  /** True if `wider` allows a `none` where `type` does not. The types are unified. */
  hasMoreNone(wider: Type, type: Type): boolean {
    if (this.prune(wider).kind === "option" && this.prune(type).kind !== "option") return true;
    const [a, b] = [this.nonOptional(wider), this.nonOptional(type)];
    const others = partsOf(b);
    return partsOf(a).some((part, i) => this.hasMoreNone(part, others[i] ?? part));
  }

  /** Returns one of the joined types itself if it equals the join, so that it keeps its name. */
  #preferOriginal(joined: Type, a: Type, b: Type): Type {
    return this.isSame(joined, a) ? a : this.isSame(joined, b) ? b : joined;
  }

  /** True if the types are the same in every part, including ranges. */
  isSame(left: Type, right: Type): boolean {
    const a = this.prune(left);
    const b = this.prune(right);
    if (a === b) return true;
    if (a.kind === "unknown" || !hasSameConstructor(a, b)) return false;
    if (isNumeric(a)) return isSameRange(a, b);
    if (a.kind === "seq" && b.kind === "seq" && !isSameBound(a.max, b.max)) return false;
    if (a.kind === "function" && b.kind === "function" && !a.otherKeys !== !b.otherKeys) return false;
    const [these, those] = [partsOf(a), partsOf(b)];
    return these.every((part, i) => this.isSame(part, those[i] ?? part));
  }

  /** Replaces every type variable by its binding, or by `rest`. Returns unchanged types as the same object. */
  substitute(type: Type, rest: (unknown: TypeVariable) => Type): Type {
    const pruned = this.prune(type);
    if (pruned.kind === "unknown") return rest(pruned);
    return mapParts(pruned, (part) => this.substitute(part, rest));
  }

  eachUnknown(type: Type, visit: (unknown: TypeVariable) => void): void {
    const pruned = this.prune(type);
    if (pruned.kind === "unknown") visit(pruned);
    else for (const part of partsOf(pruned)) this.eachUnknown(part, visit);
  }
}

/** True if two types differ at most in their bounds and in the types of their parts. */
function hasSameConstructor(a: Type, b: Type): boolean {
  if (a.kind !== b.kind || partsOf(a).length !== partsOf(b).length) return false;
  if (a.kind === "record" && b.kind === "record") return a.fields.every(({ name }, i) => name === b.fields[i]?.name);
  return "declaration" in a && "declaration" in b ? a.declaration === b.declaration : true;
}

function isSameRange(a: Type, b: Type): boolean {
  if (a.kind === "int" && b.kind === "int") return a.instant === b.instant;
  if (a.kind !== "range" || b.kind !== "range") return a.kind === b.kind;
  return isSameBound(a.low, b.low) && isSameBound(a.high, b.high);
}

/** Returns the types directly inside a type, in order, without the fields of variants. */
export function partsOf(type: Type): readonly Type[] {
  switch (type.kind) {
    case "bool":
    case "int":
    case "range":
    case "variants":
    case "symmetric":
    case "unknown":
      return [];
    case "record":
      return type.fields.map((field) => field.type);
    case "tuple":
      return type.items;
    case "option":
    case "set":
    case "seq":
      return [type.of];
    case "function":
      return [type.key, type.value];
  }
}

/** Returns the type with its parts changed, or the same object if `change` leaves all of them as they are. */
export function mapParts(type: Type, change: (part: Type, index: number) => Type): Type {
  const parts = partsOf(type);
  const changed = parts.map(change);
  if (changed.every((part, i) => part === parts[i])) return type;
  const part = (index: number): Type => changed[index] ?? type;
  switch (type.kind) {
    case "record":
      return { ...type, fields: type.fields.map((field, i) => ({ name: field.name, type: part(i) })) };
    case "tuple":
      return { kind: "tuple", items: changed };
    case "option":
      return optional(part(0));
    case "set":
      return setOf(part(0));
    case "seq":
      return { ...type, of: part(0) };
    case "function":
      return { ...type, key: part(0), value: part(1) };
    default:
      return type;
  }
}

/** True if two bounds have the same text, or if both are absent. */
function isSameBound(left: ast.Expr | undefined, right: ast.Expr | undefined): boolean {
  if (left === right) return true;
  if (left === undefined || right === undefined) return false;
  if (left.kind === "paren") return isSameBound(left.inner, right);
  if (right.kind === "paren") return isSameBound(left, right.inner);
  switch (left.kind) {
    case "int":
      return right.kind === "int" && right.value === left.value;
    case "name":
      return right.kind === "name" && right.text === left.text;
    case "unary":
      return right.kind === "unary" && right.operator === left.operator && isSameBound(left.operand, right.operand);
    case "binary":
      return (
        right.kind === "binary" &&
        right.operator === left.operator &&
        isSameBound(left.left, right.left) &&
        isSameBound(left.right, right.right)
      );
    default:
      return false;
  }
}
