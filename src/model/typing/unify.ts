import type * as ast from "../../syntax/ast.js";
import type { Type, TypeVariable } from "../typed-spec.js";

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

export function seqOf(of: Type): Type {
  return { kind: "seq", of, max: undefined };
}

/** Returns the type of a channel's contents: a sequence of messages, or one for each key. */
export function channelContents(channel: { readonly key: Type | undefined; readonly message: Type }): Type {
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

/** Unifies types by binding their type variables. Ranges count as `int`, and `T?` as T. */
export class Unifier {
  readonly #bindings = new Map<number, Type>();
  #next = 0;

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
    switch (a.kind) {
      case "bool":
        return b.kind === "bool";
      case "variants":
      case "symmetric":
        return b.kind === a.kind && b.declaration === a.declaration;
      case "set":
        return b.kind === "set" && this.unify(a.of, b.of);
      case "seq":
        return b.kind === "seq" && this.unify(a.of, b.of);
      case "function": {
        if (b.kind !== "function") return false;
        const hasSameKeys = this.unify(a.key, b.key);
        return this.unify(a.value, b.value) && hasSameKeys;
      }
      case "tuple":
        return b.kind === "tuple" && this.#unifyAll(a.items, b.items);
      case "record":
        return (
          b.kind === "record" &&
          hasSameNames(a.fields, b.fields) &&
          this.#unifyAll(
            a.fields.map((f) => f.type),
            b.fields.map((f) => f.type),
          )
        );
      default:
        return false;
    }
  }

  #unifyAll(left: readonly Type[], right: readonly Type[]): boolean {
    if (left.length !== right.length) return false;
    const equal = left.map((type, i) => this.unify(type, right[i] ?? type));
    return !equal.includes(false);
  }

  #bind(unknown: TypeVariable, type: Type): boolean {
    if (type.kind === "option" && this.prune(type.of) === unknown) return true;
    if (this.#occurs(unknown, type)) return false;
    this.#bindings.set(unknown.id, type);
    return true;
  }

  #occurs(unknown: TypeVariable, type: Type): boolean {
    const pruned = this.prune(type);
    return pruned === unknown || partsOf(pruned).some((part) => this.#occurs(unknown, part));
  }

  /**
   * Returns the smallest type with the values of both, if there is one: `T?` for T and `none`, `int` for two ranges.
   */
  join(left: Type, right: Type): Type | undefined {
    const a = this.prune(left);
    const b = this.prune(right);
    if (a === b || b === ERROR_TYPE) return a;
    if (a === ERROR_TYPE) return b;
    if (a.kind === "unknown" || b.kind === "unknown") return this.unify(a, b) ? this.prune(a) : undefined;
    if (a.kind === "option" || b.kind === "option") {
      const of = this.join(this.nonOptional(a), this.nonOptional(b));
      return of === undefined ? undefined : this.#preferOriginal(optional(this.prune(of)), a, b);
    }
    if (isNumeric(a) && isNumeric(b)) return isSameRange(a, b) ? a : INT;
    return this.#joinParts(a, b);
  }

  #joinParts(a: Type, b: Type): Type | undefined {
    switch (a.kind) {
      case "set":
      case "seq": {
        if (b.kind !== a.kind) return undefined;
        const of = this.join(a.of, b.of);
        if (of === undefined) return undefined;
        if (a.kind === "set") return this.#preferOriginal(setOf(of), a, b);
        const max = b.kind === "seq" && isSameBound(a.max, b.max) ? a.max : undefined;
        return this.#preferOriginal({ kind: "seq", of, max }, a, b);
      }
      case "function": {
        if (b.kind !== "function" || !this.unify(a.key, b.key)) return undefined;
        const value = this.join(a.value, b.value);
        return value === undefined ? undefined : this.#preferOriginal({ kind: "function", key: a.key, value }, a, b);
      }
      case "tuple": {
        if (b.kind !== "tuple") return undefined;
        const items = this.#joinAll(a.items, b.items);
        return items === undefined ? undefined : this.#preferOriginal({ kind: "tuple", items }, a, b);
      }
      case "record": {
        if (b.kind !== "record" || !hasSameNames(a.fields, b.fields)) return undefined;
        const types = this.#joinAll(
          a.fields.map((f) => f.type),
          b.fields.map((f) => f.type),
        );
        if (types === undefined) return undefined;
        const fields = a.fields.map((field, i) => ({ name: field.name, type: types[i] ?? field.type }));
        return this.#preferOriginal({ kind: "record", fields }, a, b);
      }
      default:
        return this.unify(a, b) ? a : undefined;
    }
  }

  #joinAll(left: readonly Type[], right: readonly Type[]): readonly Type[] | undefined {
    if (left.length !== right.length) return undefined;
    const joined = left.map((type, i) => this.join(type, right[i] ?? type));
    const found = joined.filter((type) => type !== undefined);
    return found.length === joined.length ? found : undefined;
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
    if (a.kind !== b.kind) return false;
    if (a.kind === "range") return isSameRange(a, b);
    if (a.kind === "variants" || a.kind === "symmetric") return this.unify(a, b);
    if (a.kind === "unknown") return false;
    if (a.kind === "record" && b.kind === "record" && !hasSameNames(a.fields, b.fields)) return false;
    if (a.kind === "seq" && b.kind === "seq" && !isSameBound(a.max, b.max)) return false;
    const [these, those] = [partsOf(a), partsOf(b)];
    return these.length === those.length && these.every((part, i) => this.isSame(part, those[i] ?? part));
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

function hasSameNames(
  left: readonly { readonly name: string }[],
  right: readonly { readonly name: string }[],
): boolean {
  return left.length === right.length && left.every((field, i) => field.name === right[i]?.name);
}

function isSameRange(a: Type, b: Type): boolean {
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
export function mapParts(type: Type, change: (part: Type) => Type): Type {
  const parts = partsOf(type);
  const changed = parts.map(change);
  if (changed.every((part, i) => part === parts[i])) return type;
  const part = (index: number): Type => changed[index] ?? type;
  switch (type.kind) {
    case "record":
      return { kind: "record", fields: type.fields.map((field, i) => ({ name: field.name, type: part(i) })) };
    case "tuple":
      return { kind: "tuple", items: changed };
    case "option":
      return optional(part(0));
    case "set":
      return setOf(part(0));
    case "seq":
      return { kind: "seq", of: part(0), max: type.max };
    case "function":
      return { kind: "function", key: part(0), value: part(1) };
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
