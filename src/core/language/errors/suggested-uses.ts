import type { AnySymbol, DefinitionSymbol, ProcessSymbol } from "../names/symbols.js";
import { allExpressions } from "../syntax/visit.js";

/* The right use of a declared name, as a hint writes it. */

export function processUse(process: ProcessSymbol): string {
  return process.parameter === undefined ? process.name : `${process.name}(${process.parameter.name})`;
}

/** Returns `c`, or `c[…]` for a channel with keys. */
export function mailboxUse({ name, declaration }: Extract<AnySymbol, { kind: "channel" }>): string {
  return declaration.key === undefined ? name : `${name}[…]`;
}

/** Returns a further clause for an invariant that is used as a value, as in `Both: Mutex and Raised`. */
export function lemmaUse({ declaration }: Extract<AnySymbol, { kind: "claim" | "constraint" }>): string {
  const isInvariant = declaration.kind === "claim" && /^(inductive )?invariant$/.test(declaration.claim);
  return isInvariant ? "; a proof needs no conjunction, because it takes all invariants together" : "";
}

/** Returns the declaration that claims a definition. */
export function claimUse({ name, declaration }: DefinitionSymbol): string {
  const parts = allExpressions([declaration.body]);
  const isTemporal = parts.some((e) => "operator" in e && TEMPORAL.includes(e.operator));
  const keyword = isTemporal ? "property" : parts.some((e) => e.kind === "prime") ? "step invariant" : "invariant";
  return `${keyword} Name: ${name}${declaration.parameters.length === 0 ? "" : "(…)"}`;
}

const TEMPORAL: readonly string[] = ["always", "eventually", "~>", "until"];

export function callText(name: string, parameters: readonly string[]): string {
  return parameters.length === 0 ? name : `${name}(${parameters.join(", ")})`;
}
