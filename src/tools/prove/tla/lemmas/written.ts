/* Reads and edits the invariants that a module and its configuration have. It needs no prover. */

import { present } from "../../../../core/base/present.js";
import type { Span } from "../../../../core/base/source.js";
import type { Expr, Spec } from "../../../../tla/core.js";
import { parseConfig } from "../../../../tla/syntax/config.js";
import { parseModules } from "../../../../tla/syntax/parse.js";
import { appended, definitionOf, instancesOf, missingModules } from "./module-text.js";

export type { TlaModel } from "../../../../tla/engine/model.js";

/** Returns the invariants of the model. `Inv == TypeOK /\ A` stands for `TypeOK` and `A`. */
export function invariantNames(
  { invariants, names }: Spec,
  chosen: readonly string[] = invariants.map(({ name }) => name),
): readonly string[] {
  const namesIn = (expr: Expr): (string | undefined)[] => {
    if (expr.kind === "and") return expr.items.flatMap(namesIn);
    const target = expr.kind === "call" && expr.args.length === 0 ? expr.target : undefined;
    return [
      target?.kind === "definition" && names.get(target.name) === target && /^\w+$/.test(target.name)
        ? target.name
        : undefined,
    ];
  };
  const split = (name: string, outer: readonly string[]): readonly string[] => {
    const named = names.get(name);
    if (named?.kind !== "definition" || named.body.kind !== "and" || outer.includes(name)) return [name];
    const parts = namesIn(named.body);
    return parts.length > 0 && parts.every((part) => part !== undefined)
      ? parts.flatMap((part) => split(part, [...outer, name]))
      : [name];
  };
  return [...new Set(chosen.flatMap((name) => split(name, [])))];
}

/** Returns the definitions without parameters in the text of a module. The lines of a formula are moved left alike. */
export function definitionsIn(text: string): ReadonlyMap<string, { readonly span: Span; readonly formula: string }> {
  const units = parseModules(text, 0).modules[0]?.units ?? [];
  const entries = units.flatMap((unit) => {
    if (unit.kind !== "operator" || unit.parameters.length > 0) return [];
    const { name, span } = unit;
    const lines = text
      .slice(text.lastIndexOf("\n", name.span.start) + 1, span.end)
      .replace(new RegExp(`^[^]*?\\b${name.text}\\b[^]*?(==|≜)`), (head) => head.replace(/\S/g, " "))
      .split(/\r?\n/)
      .filter((line) => line.trim() !== "");
    const indent = Math.min(...lines.map((line) => line.search(/\S/)));
    return [[name.text, { span, formula: lines.map((line) => line.slice(indent)).join("\n") }] as const];
  });
  return new Map(entries);
}

/** Returns the module and the configuration with a new invariant, or with `replaces` changed or removed. */
export function withInvariant(
  spec: Spec,
  lemma: { readonly name: string; readonly formula: string } | undefined,
  replaces: string | undefined,
): { readonly text: string; readonly config: string } {
  const [text, config] = [spec.input.text, spec.input.config.text];
  const definition = lemma
    ? instancesOf(missingModules(lemma.formula, spec)) + definitionOf(lemma.name, lemma.formula)
    : "";
  const old = definitionsIn(text).get(replaces ?? "")?.span;
  if (old === undefined)
    return lemma
      ? { text: appended(text, definition), config: `${config.trimEnd()}\nINVARIANT ${lemma.name}\n` }
      : { text, config };
  const listed = present(parseConfig(config, 0).config).invariants.filter((each) => each.text === replaces);
  const renamed = listed.reduceRight((all, { span }) => replaced(all, span, lemma?.name ?? ""), config);
  // A keyword without names is allowed, but says nothing.
  const cleaned = renamed.replace(/^INVARIANTS? +\r?\n(?=INVARIANT|\s*(?![\s\S]))/gm, "");
  return { text: replaced(text, old, definition), config: cleaned };
}

/** Leaves no empty line. */
function replaced(text: string, { start, end }: Span, by: string): string {
  const [before, after] = [text.slice(0, start) + by, text.slice(end)];
  return before + (before.endsWith("\n") ? after.replace(/^[ \t]*\r?\n/, "") : after);
}
