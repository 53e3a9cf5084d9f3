import { correcting, type Hint } from "../../base/diagnostic.js";
import { shortText, targetText } from "../errors/quote-expression.js";
import { patternText } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { symmetricTypeIn, whyInfinite } from "./infinite-types.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE, isNumeric } from "./unify.js";

/*
 * Hints that use each value of a function or a sequence. They avoid `range(f)`, because a set has equal values only
 * once and in its own order.
 */

/** For `sum(f)`: returns the expression that adds all values. */
export function addEachHint(t: Inference, e: ast.Expr, type: Type): string | undefined {
  if (type.kind !== "function" || !isNumeric(t.types.nonOptional(type.value))) return undefined;
  return `to add all its values, write \`${sumOfValuesText(shortText(e) ?? "…", targetText(e), isTaken(t))}\``;
}

/** Declared names and labels are taken everywhere. Bound names count as taken everywhere, too. */
export function isTaken({ resolved: { globals, symbolOf, processes } }: Inference): IsTaken {
  const others = [...processes.values()].flatMap((p) => [...p.labelIndices.keys(), ...p.locals.map((l) => l.name)]);
  const names = new Set([...globals.keys(), ...[...symbolOf.values()].map(({ name }) => name), ...others]);
  return (word) => names.has(word);
}

/** For a `fold` that adds numbers over a `symmetric` type: returns the `sum` of them. */
export function sumInsteadHint(fold: ast.ExprNode<"fold">): string | undefined {
  const { accumulator, initial, pattern, set, condition, body } = fold;
  if (body.kind !== "binary" || body.operator !== "+") return undefined;
  const isTotal = (part: ast.Expr): boolean => part.kind === "name" && part.text === accumulator.text;
  const added = isTotal(body.left) ? body.right : isTotal(body.right) ? body.left : undefined;
  if (added === undefined) return undefined;
  const chosen = condition === undefined ? "" : ` when ${shortText(condition) ?? "…"}`;
  const elements = `${shortText(set) ?? "S"}${chosen}`;
  const sum = sumText({ element: patternText(pattern), set: elements, value: shortText(added) ?? "…" });
  const first = initial.kind === "int" && initial.value === 0 ? "" : `${shortText(initial) ?? "…"} + `;
  return `the order of a sum does not matter: \`${first}${sum}\``;
}

/** For `fold` and `for`: returns an iteration over the keys. */
export function iterateKeysHint(t: Inference, e: ast.Expr, type: Type): string | undefined {
  if (type.kind !== "function" || symmetricTypeIn(t, type.key) !== undefined) return undefined;
  const key = freeName(KEY_NAMES, isTaken(t));
  const loop = `for ${key} in domain(${shortText(e) ?? "…"})`;
  return `iterate over its keys with \`${loop}\`, and read each value with \`${targetText(e)}[${key}]\``;
}

/** Returns a hint for a sequence where a set is needed. `range` has equal elements once, so it does not count them. */
export function sequenceAsSetHint(_: Inference, e: ast.Expr, type: Type): string | undefined {
  if (type.kind !== "seq" || e.kind === "seq") return undefined;
  const text = shortText(e) ?? "s";
  return `for its distinct elements, write \`range(${text})\`; to count all, use the positions \`1..len(${text})\``;
}

/** Returns a hint that converts a value of the one type to the other, if there is a conversion. */
export function conversionHint(t: Inference, e: ast.Expr, actual: Type, expected: Type): Hint | undefined {
  const given = t.types.nonOptional(actual);
  const needed = t.types.nonOptional(expected);
  const text = shortText(e) ?? "…";
  switch (needed.kind) {
    case "set":
      return toSetHint(t, e, given, needed.of, text);
    case "seq":
      if (e.kind === "set") return `for a sequence, write \`[${withoutBrackets(text)}]\``;
      if (given.kind === "function" && t.types.prune(needed.of).kind === "unknown")
        return "for a copy of a function with another value at a key, write `f with {[k]: v}`";
      if (given.kind === "set" || !t.types.unify(given, needed.of)) return indexHint(t, e, given, needed);
      return `for a sequence with one element, write \`[${text}]\``;
    case "function": {
      const [keys, key] = [t.describe.text(needed.key), t.types.prune(needed.key)];
      const hasFiniteKeys = whyInfinite(t, key) === undefined;
      const isSet = hasFiniteKeys && isSetByName(t, key);
      const k = freeName(KEY_NAMES, isTaken(t));
      if (e.kind === "set" && e.elements.length === 0 && t.types.prune(needed.value).kind === "option")
        return "for the empty map, write `[]`";
      if (given.kind === "seq" || given.kind === "record")
        return `for a function, write \`[key: value, …]\`${isSet ? ` or \`[${k} in ${keys}: …]\`` : ""}`;
      if (
        given.kind === "function" &&
        hasFiniteKeys !== (whyInfinite(t, given.key) === undefined) &&
        t.types.unify(given.key, key)
      )
        return `the keys differ; to copy the entries, write \`[${k} in domain(${text}): ${targetText(e)}[${k}]]\``;
      const eachHint = isSet && e.kind === "set" ? `write a value for each key: \`[${k} in ${keys}: …]\`` : undefined;
      return sameValueHint(t, e, given, needed) ?? eachHint;
    }
    default:
      if (needed.kind === "bool" && (given.kind === "set" || given.kind === "seq"))
        return `to test whether it has elements, write \`${text} != ${given.kind === "set" ? "{}" : "[]"}\``;
      if (isNumeric(needed) && given.kind === "set") return `for its number of elements, write \`size(${text})\``;
      if (isNumeric(needed) && given.kind === "seq") return `for its length, write \`len(${text})\``;
      return indexHint(t, e, given, needed);
  }
}

function withoutBrackets(text: string): string {
  return text.replace(/^[[{]|[\]}]$/g, "");
}

/** Returns a hint for a single value where a function is needed, or a function of functions. */
export function sameValueHint(t: Inference, e: ast.Expr, given: Type, needed: Type): Hint | undefined {
  const literal = (type: Type, taken: IsTaken): string | undefined => {
    if (type.kind !== "function" || whyInfinite(t, type.key) !== undefined) return undefined;
    const [key, value, name] = [t.types.prune(type.key), t.types.prune(type.value), freeName(KEY_NAMES, taken)];
    if (value === ERROR_TYPE) return undefined;
    const fits = e.kind === "none" ? value.kind === "option" : t.types.unify(given, value);
    const inner = fits ? (shortText(e) ?? "…") : literal(value, (word) => word === name || taken(word));
    return inner && `[${isSetByName(t, key) ? `${name} in ${t.describe.text(key)}` : "_"}: ${inner}]`;
  };
  const text = literal(needed, isTaken(t));
  return text && correcting(`for a function with this value for each key, write \`${text}\``, "replace", text);
}

/** True if the text of a finite type is also the set of its values. */
function isSetByName(t: Inference, type: Type): boolean {
  return t.describe.aliases.has(type) || ["bool", "range", "variants", "symmetric"].includes(type.kind);
}

function toSetHint(t: Inference, e: ast.Expr, given: Type, of: Type, text: string): Hint | undefined {
  if (isMadeOfTypes(t, e)) return `to use a type as the set of its values, give it a name: \`type T = ${text}\``;
  if (e.kind === "seq") return `for a set, write \`{${withoutBrackets(text)}}\``;
  if (given.kind === "seq") return `for the set of its elements, write \`range(${text})\``;
  if (given.kind === "function")
    return `for the set of its keys, write \`domain(${text})\`; for the set of its values, \`range(${text})\``;
  if (isNumeric(given) && t.types.prune(of).kind === "unknown") return `for the numbers up to it, write \`1..${text}\``;
  if (!t.types.unify(given, of)) return undefined;
  return correcting(`for a set with one element, write \`{${text}}\``, "replace", `{${text}}`);
}

/** True for `(A, B)`, `{p: A, q: B}` with names of types, which are probably meant as a type. */
function isMadeOfTypes(t: Inference, e: ast.Expr): boolean {
  const parts = e.kind === "tuple" ? e.items : e.kind === "record" ? e.fields.map(({ value }) => value) : [];
  return parts.length > 0 && parts.every((part) => t.isTypeName(part));
}

/** Returns a hint for a whole function in the position of one of its values. */
export function indexHint(t: Inference, e: ast.Expr, actual: Type, needed: Type): string | undefined {
  const given = t.types.nonOptional(actual);
  if (given.kind !== "function" || !t.types.unify(given.value, needed)) return undefined;
  return `for its value at a key, write \`${targetText(e)}[…]\``;
}

/* Expressions that add each of several numbers. `sum(S)` takes a set, where equal numbers are one element. */

/** The numbers to add: `value` for each `element` of `set`. */
export interface SumParts {
  readonly element: string;
  readonly set: string;
  readonly value: string;
}

/** True if a proposed expression must not bind the word, because no name may hide another. */
export type IsTaken = (word: string) => boolean;

const KEY_NAMES = ["k", "i", "j"] as const;

/** Returns the first free word, or the first word with a number appended. */
export function freeName(words: readonly [string, ...string[]], isTaken: IsTaken): string {
  const found = words.find((word) => !isTaken(word));
  for (let number = 2; ; number++) {
    const name = found ?? `${words[0]}${number}`;
    if (!isTaken(name)) return name;
  }
}

export function sumText({ element, set, value }: SumParts): string {
  return `sum(${value} for ${element} in ${set})`;
}

/** `target`: the text of `whole`, in parentheses if `[…]` needs them. */
export function sumOfValuesText(whole: string, target: string, isTaken: IsTaken): string {
  const key = freeName(KEY_NAMES, isTaken);
  return sumText({ element: key, set: `domain(${whole})`, value: `${target}[${key}]` });
}
