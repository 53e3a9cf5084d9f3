import type { Span } from "../../base/source.js";
import { armNeverTaken, notHandled } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import { inFieldOrder, variantsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE } from "./unify.js";

/*
 * Checks that a `match` is exhaustive: Maranget, "Warnings for pattern matching", JFP 17(3), 2007. Patterns are rows of
 * a matrix whose columns are parts of the value. The first column is split by constructor. For each constructor, the
 * rows that can match it remain, with its parts as new columns. An unmatched value results as a row of constructors,
 * and is printed as a pattern.
 */

/** A constructor of the values of a type: `true`, `none`, a variant, the tuple, the record. */
interface Constructor {
  readonly name: string;
  readonly parts: readonly Type[];
  readonly write: (parts: readonly string[]) => string;
}

type Row = readonly (ast.Pattern | undefined)[];

export interface MatchNode {
  readonly span: Span;
  readonly subject: ast.Expr;
  readonly arms: readonly { readonly pattern: ast.Pattern }[];
}

/** Checks that every value has an arm and every arm has a value. All types must be known. */
export function checkExhaustive(t: Inference, match: MatchNode, subject: Type): void {
  t.finalChecks.push(() => {
    if (t.types.nonOptional(subject) === ERROR_TYPE) return;
    const patterns = match.arms.map((arm) => arm.pattern);
    const wildcards: Row[] = [];
    const groups = new Map<string, Row[]>();
    patterns.forEach((pattern, i) => {
      const isAny = isWildcard(t, pattern);
      const group = isAny ? wildcards : groupOf(pattern, groups);
      // Patterns of other constructors match other values.
      const earlier = isAny ? patterns.slice(0, i).map((each) => [each]) : [...wildcards, ...group];
      group.push([pattern]);
      if (earlier.length > 0 && !isUseful(t, earlier, [pattern], [subject])) t.report(armNeverTaken(pattern.span));
    });
    const missing = missingCases(t, patterns, subject);
    const head = { start: match.span.start, end: match.subject.span.end };
    if (missing.length > 0) t.report(notHandled(head, missing));
  });
}

/** Returns values that no pattern matches, in the form of patterns; at most one for each constructor. */
export function missingCases(t: Inference, patterns: readonly ast.Pattern[], type: Type): readonly string[] {
  const rows = patterns.map((pattern) => [pattern]);
  return findUncovered(t, rows, [type]).map((row) => row.join(", "));
}

/** Returns rows of values that no row of patterns matches. They differ in their first column. */
function findUncovered(t: Inference, rows: readonly Row[], types: readonly Type[]): readonly (readonly string[])[] {
  const [first, ...others] = types;
  if (first === undefined) return rows.length === 0 ? [[]] : [];
  const constructors = constructorsOf(t, first, rows);
  const hasConstructor = rows.some((row) => !isWildcard(t, row[0]));
  if (constructors === undefined || !hasConstructor) {
    const rest = findUncovered(t, withoutFirst(t, rows), others)[0];
    return rest === undefined ? [] : [["_", ...rest]];
  }
  const groups = new Map(constructors.map(({ name }): [string, Row[]] => [name, []]));
  for (const row of rows) {
    const [pattern] = row;
    const groupsOfRow = pattern === undefined || isWildcard(t, pattern) ? groups.values() : [groupOf(pattern, groups)];
    for (const group of groupsOfRow) group.push(row);
  }
  return constructors.flatMap((shape) => {
    const { name, parts, write } = shape;
    const below = findUncovered(t, specialise(t, groups.get(name) ?? [], shape), [...parts, ...others])[0];
    return below === undefined ? [] : [[write(below.slice(0, parts.length)), ...below.slice(parts.length)]];
  });
}

/** Returns the rows that begin with a pattern of the same constructor. */
function groupOf(pattern: ast.Pattern, groups: Map<string, Row[]>): Row[] {
  return groups.getOrInsert(constructorName(pattern), []);
}

/** True if some value matches `row` and none of `rows`. */
function isUseful(t: Inference, rows: readonly Row[], row: Row, types: readonly Type[]): boolean {
  const [first, ...others] = types;
  if (first === undefined) return rows.length === 0;
  const constructors = constructorsOf(t, first, [...rows, row]) ?? integersIn(t, [...rows, row]);
  const chosen = isWildcard(t, row[0]) ? constructors : constructors.filter((c) => isOfConstructor(row[0], c));
  const isSplit = rows.some((other) => !isWildcard(t, other[0])) || !isWildcard(t, row[0]);
  if (!isSplit) return isUseful(t, withoutFirst(t, rows), row.slice(1), others);
  return chosen.some((c) => {
    const narrowed = specialise(t, [row], c)[0];
    return narrowed !== undefined && isUseful(t, specialise(t, rows, c), narrowed, [...c.parts, ...others]);
  });
}

/** Returns the rows that begin with a wildcard, without it. They match values whose constructor occurs in no row. */
function withoutFirst(t: Inference, rows: readonly Row[]): readonly Row[] {
  return rows.filter((row) => isWildcard(t, row[0])).map((row) => row.slice(1));
}

function specialise(t: Inference, rows: readonly Row[], shape: Constructor): readonly Row[] {
  return rows
    .filter((row) => isWildcard(t, row[0]) || isOfConstructor(row[0], shape))
    .map((row) => [...partsOfPattern(t, row[0], shape), ...row.slice(1)]);
}

function isWildcard(t: Inference, pattern: ast.Pattern | undefined): boolean {
  if (pattern === undefined || pattern.kind === "wildcard") return true;
  // `Q.x` binds no name, even if it is unknown.
  return pattern.kind === "name" && t.symbol(pattern)?.kind !== "variant" && !pattern.text.includes(".");
}

function isOfConstructor(pattern: ast.Pattern | undefined, shape: Constructor): boolean {
  return pattern !== undefined && constructorName(pattern) === shape.name;
}

function constructorName(pattern: ast.Pattern): string {
  switch (pattern.kind) {
    case "name":
      return pattern.text;
    case "variant":
      return pattern.name.text;
    case "bool":
    case "int":
      return String(pattern.value);
    default:
      return pattern.kind;
  }
}

function partsOfPattern(t: Inference, pattern: ast.Pattern | undefined, shape: Constructor): Row {
  switch (pattern?.kind) {
    case "variant": {
      const symbol = t.symbol(pattern.name);
      const parts = symbol?.kind === "variant" ? inFieldOrder(pattern, symbol.declaration) : [];
      return shape.parts.map((_, i) => parts[i]);
    }
    case "tuple":
      return shape.parts.map((_, i) => pattern.items[i]);
    case "record": {
      const type = t.patternType.get(pattern);
      const names = type?.kind === "record" ? type.fields.map((field) => field.name) : [];
      return names.map((name) => pattern.fields.find((field) => field.name.text === name)?.pattern);
    }
    default:
      return shape.parts.map(() => undefined);
  }
}

/**
 * Returns all constructors of a type; undefined if there are infinitely many or they are unknown. For an optional int:
 * `none` and the integers in the first column of `rows`.
 */
function constructorsOf(t: Inference, type: Type, rows: readonly Row[]): readonly Constructor[] | undefined {
  const pruned = t.types.prune(type);
  switch (pruned.kind) {
    case "bool":
      return [constant("false"), constant("true")];
    case "option": {
      const of = constructorsOf(t, pruned.of, rows) ?? integersIn(t, rows);
      return [constant("none"), ...of.filter((shape) => shape.name !== "none")];
    }
    case "variants":
      return variantConstructors(t, pruned);
    case "tuple":
      return [{ name: "tuple", parts: pruned.items, write: (parts) => `(${parts.join(", ")})` }];
    case "record": {
      const write = (parts: readonly string[]) =>
        `{${pruned.fields.map((field, i) => `${field.name}: ${parts[i] ?? "_"}`).join(", ")}}`;
      return [{ name: "record", parts: pruned.fields.map((field) => field.type), write }];
    }
    default:
      return undefined;
  }
}

function constant(name: string): Constructor {
  return { name, parts: [], write: () => name };
}

function variantConstructors(t: Inference, type: Extract<Type, { kind: "variants" }>): readonly Constructor[] {
  return variantsIn(type.declaration).map((variant) => ({
    name: variant.name.text,
    parts: t.variantFields.get(variant) ?? [],
    write: (parts) => (parts.length === 0 ? variant.name.text : `${variant.name.text}(${parts.join(", ")})`),
  }));
}

/** Returns the integers in the first column, and one that is not there. */
function integersIn(t: Inference, rows: readonly Row[]): readonly Constructor[] {
  const names = rows.flatMap(([first]) => (first === undefined || isWildcard(t, first) ? [] : constructorName(first)));
  return [...[...new Set(names)].map(constant), { name: "another", parts: [], write: () => "_" }];
}
