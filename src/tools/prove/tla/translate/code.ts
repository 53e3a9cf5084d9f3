import type { Span } from "../../../../core/base/source.js";
import { layoutOf } from "./layout.js";
import type { Binding, Code, Facts, Id, Infix, Node } from "./node.js";

/* Builds trees of `.steps`. */

/** Adds its facts to a new node. They follow from those of its children. */
export function make<N extends Node>(node: N): N & Facts {
  const made = node as N & { -readonly [K in keyof Facts]: Facts[K] };
  let hasAssertion = node.kind === "assertion";
  let hasError = hasAssertion || node.kind === "error";
  let dependsOnCut = "isCut" in node && node.isCut;
  let length = 0;
  for (const piece of layoutOf(node)) {
    length += piece.length;
    if (typeof piece === "string") continue;
    hasError ||= piece.hasError;
    hasAssertion ||= piece.hasAssertion;
    dependsOnCut ||= piece.dependsOnCut;
  }
  made.hasError = hasError;
  made.hasAssertion = hasAssertion;
  made.dependsOnCut = dependsOnCut;
  made.length = length;
  return made;
}

export const TRUE: Code = make({ kind: "boolean", value: true, parts: [] });
export const FALSE: Code = make({ kind: "boolean", value: false, parts: [] });
export const NONE: Code = make({ kind: "none", parts: [] });
export const WILDCARD: Code = make({ kind: "wildcard", parts: [] });

/** An error of any type. It stands for every value that TLA+ leaves open. */
export const ERROR: Code = make({ kind: "error", parts: [] });
export const FAILED_ASSERTION: Code = make({ kind: "assertion", parts: [] });

export const isTrue = (code: Code): boolean => code.kind === "boolean" && code.value;
export const isFalse = (code: Code): boolean => code.kind === "boolean" && !code.value;

export const truth = (value: boolean): Code => (value ? TRUE : FALSE);
export const natural = (value: number): Code => make({ kind: "natural", value, parts: [] });
export const named = (id: string): Id => make({ kind: "name", id, parts: [] });
export const call = (id: string, args: readonly Code[]): Code => make({ kind: "call", id, parts: args });
export const ifElse = (p: Code, a: Code, b: Code): Code => make({ kind: "if", parts: [p, a, b] });
export const brackets = (inside: Code): Code => make({ kind: "brackets", parts: [inside] });
export const fieldOf = (record: Code, field: string): Code => make({ kind: "field", field, parts: [record] });
export const indexed = (subject: Code, key: Code): Code => make({ kind: "index", parts: [subject, key] });
export const collection = (kind: "set" | "sequence" | "tuple", parts: readonly Code[]): Code => make({ kind, parts });

export const chain = (operator: Infix, parts: readonly Code[]): Code =>
  make({ kind: "infix", operator, isBare: false, parts });
export const infix = (operator: Infix, a: Code, b: Code): Code => chain(operator, [a, b]);

/** Like `infix`, but without brackets. Put it at once into a node that needs none. */
export function bare(operator: Infix, a: Code, b: Code): Code {
  return make({ kind: "infix", operator, isBare: true, parts: [a, b] });
}

export function table(entries: readonly (readonly [key: Code, value: Code])[]): Code {
  return make({ kind: "table", parts: entries.map((parts) => make({ kind: "entry", parts })) });
}

export function letIn(pattern: Code, value: Code, body: Code): Code {
  return make({ kind: "let", pattern, parts: [value, body] });
}

export function over(kind: "the" | "filter" | "function" | "sum", heads: readonly Binding[], body: Code): Code {
  return make({ kind, heads, parts: [body] });
}

export function exists(heads: readonly Binding[], body: Code): Code {
  return make({ kind: "exists", heads, isCut: false, parts: [body] });
}

/** `{value for heads when guard}`, or the same for a sequence. */
export function comprehension(kind: "image" | "list", value: Code, heads: readonly Binding[], guard?: Code): Code {
  return make({ kind, heads, parts: guard ? [value, guard] : [value] });
}

export function site(inside: Code, span: Span, doubt?: string): Code {
  return make({ kind: "site", span, doubt, parts: [inside] });
}

/** Reads no part after one that decides the result. */
function junction(operator: "and" | "or", parts: Iterable<Code>): Code {
  const neutral = operator === "and";
  const kept: Code[] = [];
  for (const part of parts) {
    if (part.kind === "boolean" && part.value === neutral) continue;
    kept.push(part);
    if (part.kind === "boolean") break;
  }
  return kept.length < 2 ? (kept[0] ?? truth(neutral)) : chain(operator, kept);
}

export const and = (parts: Iterable<Code>): Code => junction("and", parts);
export const or = (parts: Iterable<Code>): Code => junction("or", parts);
export const not = (p: Code): Code => (p.kind === "boolean" ? truth(!p.value) : make({ kind: "not", parts: [p] }));
export const implies = (p: Code, q: Code): Code => (isTrue(p) ? q : isFalse(p) ? TRUE : infix("=>", p, q));
