import type { Source } from "../../core/base/source.js";
import { followWrittenPath } from "../../core/language/names/label-paths.js";
import type { AnySymbol, ProcessSymbol, Routine } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { namesIn, variantsIn } from "../../core/language/syntax/visit.js";
import type { Type, TypedSpec } from "../../core/language/typing/typed-spec.js";

/** What the mutants of a piece of a spec depend on. */
export interface Context {
  readonly source: Source;
  readonly typed: TypedSpec;
  /** The bound names and locals that are visible, innermost first. */
  readonly scope: readonly AnySymbol[];
  readonly routine?: Routine | undefined;
}

/** A name has at most this many mutants, so that their number grows linearly with the spec. */
const MAX_OTHERS = 3;

/** Adds the names in patterns, and those of parameters, to the scope. */
export function withBound(
  context: Context,
  patterns: readonly ast.Pattern[],
  others: readonly (ast.Node & Pick<ast.Parameter, "pattern">)[] = [],
): Context {
  const nodes = others.flatMap((each): readonly ast.Node[] => (each.pattern ? namesIn(each.pattern) : [each]));
  const bound = [...patterns.flatMap(namesIn), ...nodes].flatMap((node) => {
    const symbol = context.typed.resolved.symbolOf.get(node);
    return symbol?.kind === "binding" ? [symbol] : [];
  });
  return bound.length === 0 ? context : { ...context, scope: [...bound, ...context.scope] };
}

/** Returns names that can stand for a symbol: variants of its type, or bound names and variables of a like type. */
export function otherNames(symbol: AnySymbol, context: Context): readonly string[] {
  if (symbol.kind === "variant") {
    const others = following(variantsIn(symbol.type), symbol.index);
    const alike = others.filter(({ fields }) => fields.length === symbol.declaration.fields.length);
    return alike.slice(0, MAX_OTHERS).map(({ name }) => name.text);
  }
  const key = keyOfSymbol(symbol, context);
  if (key === undefined) return [];
  const globals = [...context.typed.resolved.globals.values()];
  return [...context.scope, ...following(globals, globals.indexOf(symbol))]
    .filter((other) => other.name !== symbol.name && keyOfSymbol(other, context) === key)
    .slice(0, MAX_OTHERS)
    .map(({ name }) => name);
}

/** Returns the paths after `at` that end in an adjacent label. A path that means a whole call has none. */
export function adjacentPaths(path: string, process: ProcessSymbol | undefined): readonly string[] {
  const [end] = process === undefined ? [] : followWrittenPath(path, process);
  if (end === undefined) return adjacentLabels(path, process);
  const { label, node } = end;
  return label === undefined ? [] : adjacentLabels(label, node).map((other) => path.slice(0, -label.length) + other);
}

/** Returns the labels before and after a label, in a circle. In a process, `done` follows the last one. */
export function adjacentLabels(label: string, routine: Routine | undefined): readonly string[] {
  if (routine === undefined) return [];
  const labels = [...routine.labels.map(({ text }) => text), ...(routine.kind === "process" ? ["done"] : [])];
  const others = following(labels, labels.indexOf(label));
  return [...others.slice(-1), ...others.slice(0, 1)];
}

/** Returns the items after an index, and then those before it. */
function following<T>(items: readonly T[], index: number): readonly T[] {
  return [...items.slice(index + 1), ...items.slice(0, Math.max(0, index))];
}

function keyOfSymbol(symbol: AnySymbol, { typed, source }: Context): string | undefined {
  const isVariable = symbol.kind === "variable" || symbol.kind === "local";
  const declared = isVariable ? typed.declaredType.get(symbol.declaration) : undefined;
  const type = symbol.kind === "binding" ? typed.bindingType.get(symbol) : declared;
  return type && keyOf(type, source);
}

/** Like types have equal keys. Ranges are alike if they start alike, as an index `1..N` and a counter `1..N + 1` do. */
function keyOf(type: Type, source: Source): string {
  const of = (...parts: readonly Type[]): string => `${type.kind}(${parts.map((part) => keyOf(part, source))})`;
  switch (type.kind) {
    case "bool":
    case "int":
      return type.kind;
    case "unknown":
      return `?${type.id}`;
    case "range":
      return `${source.slice(type.low.span)}..`;
    case "variants":
    case "symmetric":
      return type.declaration.name.text;
    case "record":
      return `${type.fields.map(({ name }) => name)} ${of(...type.fields.map((field) => field.type))}`;
    case "tuple":
      return of(...type.items);
    case "option":
    case "set":
    case "seq":
      return of(type.of);
    case "function":
      return of(type.key, type.value);
  }
}
