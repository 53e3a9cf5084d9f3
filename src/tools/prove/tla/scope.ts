/* What the verdicts on a TLA+ model assume. */

import { joinCode, joinList } from "../../../core/base/diagnostic.js";
import { isInside, type Span } from "../../../core/base/source.js";
import type { Model } from "../../../core/language/model.js";
import { quoteOnOneLine } from "../../../core/language/quote.js";
import type { Expr } from "../../../tla/core.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import { namesIn } from "../../../tla/engine/notes/constant-values.js";
import { reachedBy } from "../../../tla/expressions.js";
import type { EveryRange, ProofBasis, ProofResult } from "../result.js";
import type { Translation } from "./translate/translation.js";
import { restateCondition } from "./wording.js";

export type Scope = Pick<ProofResult, "constants" | "derived" | "every" | "scope" | "basis">;

const SETS = { size: "set", subset: "subset" } as const;

/** Returns the conditions that the prover adds to those of the translation, so that no type is empty: `K <= N`. */
export function addedConditions(range: EveryRange | undefined, model: Model): readonly string[] {
  const stated = [...model.assumptions, ...(model.proof?.sets?.assumptions ?? [])];
  return range?.conditions.filter((text) => !stated.some(({ span }) => quoteOnOneLine(span, model) === text)) ?? [];
}

/** `range` and `added` are those of the prover, whose least values can exceed those of the translation. */
export function scopeOf(
  model: TlaModel,
  translation: Translation,
  range: EveryRange | undefined,
  added: readonly string[],
): Scope {
  const floors = new Map((range ? [range, ...(range.others ?? [])] : []).map(({ name, from }) => [name, from]));
  const { constants } = translation;
  const integers = constants.flatMap((each) =>
    each.kind === "integer" ? { name: each.name, from: floors.get(each.id) ?? each.least } : [],
  );
  const isNumberSet = (name: string) => translation.numberSets.some((each) => each.name === name);
  const sets = constants.flatMap(({ kind, name }) =>
    kind === "integer" || kind === "cut" ? [] : { name, type: SETS[isNumberSet(name) ? "size" : kind] },
  );
  const sizes = constants.flatMap(({ kind, id }) =>
    kind === "size" && (floors.get(id) ?? 1) > 1 ? `${id} >= ${floors.get(id)}` : [],
  );
  const restated = [...sizes, ...added].map((text) => restateCondition(text, translation));
  const isStandard = (name: string): boolean => {
    const known = model.spec.names.get(name);
    return known?.kind === "definition" && ["Naturals", "Integers"].includes(known.module);
  };
  const isFloor = (text: string): boolean => {
    const [, name] = /^(\w+) ?(?:\\in (?:Int|Nat(?: \\ \{0\})?)|(?:>=?|\\geq) ?-?\d+)$/.exec(text) ?? [];
    return (
      integers.some((each) => each.name === name) && [">", ...(text.match(/\b(Int|Nat)\b/g) ?? [])].every(isStandard)
    );
  };
  const assumed = translation.assumptions.flatMap(({ span, isUsed }) => (isUsed ? quote(span, model) : []));
  const inclusions = constants.flatMap((each) =>
    each.kind === "subset" && each.within ? `${each.name} \\subseteq ${each.within}` : [],
  );
  const numbers = translation.numberSets.map(({ name, least }) => `${name} \\subseteq ${integersFrom(least)}`);
  const conditions = [
    ...new Set([...numbers, ...inclusions, ...assumed.filter((text) => !isFloor(text)), ...restated]),
  ];
  const bounds = integers.map(({ name, from }) => `${name} >= ${from}`);
  const members = translation.sorts.flatMap(({ first, isFirstVaried }) => (first && isFirstVaried ? first : []));
  const ranges = joinList(
    [...bounds, ...sets.map(({ name }) => `set ${name}`), ...members].map((each) => `every ${each}`),
  );
  const scope = {
    integers: integers.map(({ name }) => name),
    sets,
    conditions: [...bounds, ...conditions],
    text: conditions.length === 0 ? ranges : `${ranges}, such that ${joinCode(conditions)}`,
  };
  const [first, ...others] = integers;
  const ignored = translation.overrides.filter(({ isKept }) => !isKept);
  return {
    ...constantsOf(model, [...integers, ...sets, ...ignored, ...members.map((name) => ({ name }))], translation.sorts),
    every: first && { ...first, conditions, ...(others.length > 0 && { others }) },
    scope: sets.length + others.length > 0 ? scope : undefined,
    basis: basisOf(model, translation),
  };
}

function integersFrom(least: number): string {
  if (least === -Infinity) return "Int";
  if (least === 0 || least === 1) return least === 0 ? "Nat" : "Nat \\ {0}";
  return `{n \\in Int : n >= ${least}}`;
}

/** A constant is derived if it depends on a varying one or on an ignored replacement, or if it has no finite value. */
function constantsOf(model: TlaModel, varying: readonly { readonly name: string }[], sorts: Translation["sorts"]) {
  const isAmong = (all: typeof varying, name: string): boolean => all.some((each) => each.name === name);
  const derived = model.spec.constants.flatMap(({ name, definition }) => {
    if (definition === undefined || isAmong(varying, name) || definition.body.kind === "modelValue") return [];
    const varies = [...namesIn(definition.body)].some(
      (each) => each.kind !== "parameter" && isAmong(varying, each.name),
    );
    const isTable = definition.parameters.length > 0 && definition.body.kind !== "call";
    const text = isTable ? "the table of the configuration" : quote(definition.body.span, model);
    return varies || !isAmong(model.constants, name) ? { name, text } : [];
  });
  // The configuration alone can make a sort the range of a subset that varies.
  const unread = constantsOfBounds(model, varying).filter(({ name }) => !isAmong(sorts, name));
  const omitted = [...varying, ...derived, ...unread];
  const constants = model.constants.filter(({ name }) => !isAmong(omitted, name));
  return { constants, derived: derived.length > 0 ? derived : undefined };
}

/** Returns the constants that only constraints read. Their values do not limit a verdict. */
function constantsOfBounds({ spec }: TlaModel, varying: readonly { readonly name: string }[]) {
  const read = (all: readonly { readonly expr: Expr }[]) =>
    reachedBy(all).flatMap((each) => (each.kind === "call" && each.target.kind === "constant" ? each.target : []));
  const isVarying = ({ name }: { readonly name: string }) => varying.some((each) => each.name === name);
  const used = read([
    ...[spec.specification, spec.init, spec.next].flatMap((each) => each ?? []),
    ...[...spec.invariants, ...spec.properties],
    ...spec.assumptions.filter((each) => read([each]).some(isVarying)),
  ]);
  return read([...spec.constraints, ...spec.actionConstraints]).filter((each) => !used.includes(each));
}

function basisOf(model: TlaModel, translation: Translation): ProofBasis {
  const { specification, overrides, numberSets, dropped } = translation;
  const sorts = translation.sorts.filter(({ size, least }) => size !== undefined && least === undefined);
  const { spec } = model;
  const members = sorts.flatMap(({ first }) => first ?? []);
  const others = `all other values${members.length > 0 ? `, except ${joinList(members)}` : ""}`;
  const clause = (named: readonly { readonly name: string }[], one: string, several: string): string[] =>
    named.length === 0 ? [] : [`${joinList(named.map(({ name }) => name))} ${named.length === 1 ? one : several}`];
  const values = spec.constants.filter(({ definition }) => definition?.body.kind === "modelValue");
  const replaced = (isKept: boolean) =>
    overrides.flatMap((each) => (each.isKept === isKept && each.name !== each.by ? `${each.name} <- ${each.by}` : []));
  const sections = {
    CONSTRAINT: spec.constraints,
    ACTION_CONSTRAINT: spec.actionConstraints,
    SYMMETRY: [spec.symmetry ?? []].flat(),
    VIEW: [spec.view ?? []].flat(),
  };
  const ignored = Object.entries(sections).flatMap(([word, all]) => all.map(({ name }) => `${word} ${name}`));
  const assumptions = [
    ...clause(numberSets, "is finite and nonempty", "are finite and nonempty"),
    ...clause(
      sorts,
      `is finite and nonempty, and its elements differ from ${others}`,
      `are finite, nonempty and disjoint, and their elements differ from ${others}`,
    ),
    ...clause([...values, ...overrides.filter(({ name, by }) => name === by)], "is a model value", "are model values"),
  ];
  return {
    specification,
    assumptions,
    replaced: replaced(true),
    ignored: [...ignored, ...replaced(false), ...dropped.map((span) => quote(span, model))],
  };
}

/** Returns a formula on one line. Parentheses keep the meaning of the bullet lists of `ASSUME`s. */
export function quote(span: Span, { source, spec }: TlaModel): string {
  const characters = withoutComments(source.slice(span)).split("");
  for (const list of reachedBy(spec.assumptions)) {
    if ((list.kind !== "and" && list.kind !== "or") || !isInside(list.span, span)) continue;
    if (!/^(\/\\|\\\/|[∧∨])/.test(source.slice(list.span))) continue;
    for (const { start, end } of [list, ...list.items].map((each) => each.span)) {
      characters[start - span.start] = `(${characters[start - span.start]}`;
      characters[end - span.start - 1] += ")";
    }
  }
  return characters.join("").replaceAll(/\s+/g, " ").trim();
}

/** Replaces comments by spaces. Block comments nest, and hide all other marks. */
function withoutComments(text: string): string {
  let [kept, depth] = ["", 0];
  while (kept.length < text.length) {
    const token = depth > 0 ? /^(?:\(\*|\*\)|[\s\S])/ : /^(?:"(?:[^"\\]|\\.)*"|\\\*.*|\(\*|[\s\S])/;
    const [part = " "] = token.exec(text.slice(kept.length)) ?? [];
    if (part === "(*") depth += 1;
    kept += depth > 0 || part.startsWith("\\*") ? " ".repeat(part.length) : part;
    if (part === "*)") depth -= 1;
  }
  return kept;
}
