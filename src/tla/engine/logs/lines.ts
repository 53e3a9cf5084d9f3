import { type Evaluator, is, part, storeOf, type Term } from "../../evaluate/index.js";
import { itemsOf } from "../../library/operands.js";
import { fromInteger, fromString, kindOf, toInteger, type Value } from "../../values/index.js";
import { attempt } from "../explain/parts.js";
import { MAX_DEPTH, unfolded } from "../terms.js";

/*
 * Finds the line of a record. Values are interned, so equal records are one value. Therefore the index is followed
 * back through the operators that made the sequence. Only behind any other operator is the record sought by its value.
 */

interface Item {
  readonly sequence: Term;
  /** From 1. */
  readonly index: number;
}

export function placeOfRecord(evaluator: Evaluator, record: Item): { file?: string; lines: readonly number[] } {
  let item = record;
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const source = attempt(() => sourceOf(evaluator, item));
    if (source === undefined) break;
    item = source;
  }
  const places = attempt(() => placesOf(evaluator, item)) ?? [];
  const file = places[0]?.path;
  if (file === undefined || places.some(({ path }) => path !== file)) return { lines: [] };
  return { file, lines: [...new Set(places.flatMap(({ lines }) => lines))] };
}

function placesOf(evaluator: Evaluator, { sequence, index }: Item): { path: string; lines: readonly number[] }[] {
  const { heap, spec } = evaluator;
  const value = evaluator.value(sequence)();
  const all = storeOf(spec).sequences(heap);
  let root = unfolded(evaluator, sequence);
  while (is(root, "apply")) root = unfolded(evaluator, part(root, root.expr.function));
  const name = is(root, "native") && /Deserialize$|^CSVRead$/.test(root.expr.name) && root.expr.args.at(-1);
  if (name) {
    const file = evaluator.value(part(root, name))();
    const own = all.filter((each) => each.value === value && fromString(heap, each.path) === file);
    return own.map(({ path, lines }) => ({ path, lines: lines.slice(index - 1, index) }));
  }
  // A computed value can equal a record by chance.
  const read = new Set(all.flatMap((each) => itemsOf(heap, each.value)));
  const items = itemsOf(heap, value);
  if (!items.every((each) => read.has(each) && kindOf(heap, each) === "function")) return [];
  return all.flatMap(({ path, value: whole, lines: starts }) => {
    const lines = itemsOf(heap, whole).flatMap((each, at) => (each === items[index - 1] ? (starts[at] ?? []) : []));
    return lines.length === 0 ? [] : { path, lines };
  });
}

/** Goes back through one operator. */
function sourceOf(evaluator: Evaluator, { sequence, index }: Item): Item | undefined {
  const { heap } = evaluator;
  const term = unfolded(evaluator, sequence);
  const { expr } = term;
  const items = (of: Term): Value[] => itemsOf(heap, evaluator.value(of)());
  if (expr.kind === "if")
    return { sequence: part(term, evaluator.truth(part(term, expr.condition))() ? expr.then : expr.else), index };
  if (expr.kind === "apply") {
    const body = bodyAt(unfolded(evaluator, part(term, expr.function)), evaluator.value(part(term, expr.key))());
    return body && { sequence: body, index };
  }
  const body = bodyAt(term, fromInteger(heap, index));
  if (body !== undefined) return onlyItemIn(evaluator, body);
  const [first, second] = expr.kind === "native" ? expr.args.map((each) => part(term, each)) : [];
  if (expr.kind !== "native" || first === undefined) return undefined;
  switch (expr.name) {
    case "TLCEval":
      return { sequence: first, index };
    case "Tail":
      return { sequence: first, index: index + 1 };
    case "SubSeq":
      return second && { sequence: first, index: index - 1 + toInteger(heap, evaluator.value(second)()) };
    case "\\o": {
      const { length } = items(first);
      return index <= length ? { sequence: first, index } : second && { sequence: second, index: index - length };
    }
    case "SelectSeq":
    case "SortSeq": {
      // Equal records are all kept, and count as being in their order.
      const own = items(term).slice(0, index);
      let left = own.filter((each) => each === own.at(-1)).length;
      return { sequence: first, index: 1 + items(first).findIndex((each) => each === own.at(-1) && --left === 0) };
    }
    default:
      return undefined;
  }
}

/** Returns `e` of `[x \in S |-> e]`, for a value of x. */
function bodyAt({ expr, scope }: Term, value: Value): Term | undefined {
  if (expr.kind !== "function") return undefined;
  const [name, other] = expr.binders.flatMap(({ names }) => names);
  return name && !other ? { expr: expr.body, scope: scope.with([[name, { kind: "value", value }]]) } : undefined;
}

/** Returns the item of a sequence from which a term is computed, if there is just one. */
function onlyItemIn(evaluator: Evaluator, root: Term): Item | undefined {
  const found = new Map<string, Item | undefined>();
  evaluator.traverse(root, (term) => {
    if (!evaluator.dependsOnData(term)) return false;
    if (is(term, "native") && /Deserialize$|^CSVRead$/.test(term.expr.name)) found.set("unknown", undefined);
    if (!is(term, "apply") || !evaluator.isClosed(term)) return true;
    const sequence = part(term, term.expr.function);
    const key = evaluator.value(part(term, term.expr.key))();
    if (kindOf(evaluator.heap, key) !== "integer") return true;
    found.set(`${evaluator.value(sequence)()} ${key}`, { sequence, index: toInteger(evaluator.heap, key) });
    return false;
  });
  return found.size === 1 ? [...found.values()][0] : undefined;
}
