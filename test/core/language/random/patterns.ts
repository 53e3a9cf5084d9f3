import { oneOf } from "../../../support/mutations.js";
import { expression } from "./expressions.js";
import type { Gen, Name, Scope } from "./gen.js";
import { BOOL, COLOR, INT, nameOf, optional, type Sort, twoOf } from "./sorts.js";
import { type Filling, type Piece, piece } from "./template.js";

export interface Taken {
  readonly pattern: Piece;
  readonly names: readonly Name[];
}

type Parts = Readonly<Record<string, Filling>>;

function made(row: string, text: string, parts: Parts, names: readonly Name[]): Taken {
  return { pattern: piece("pattern", "pattern", row, text, parts), names };
}

/** Returns the scope inside a pattern. Its names are repeated, so that they are drawn often. */
export function within({ names }: Scope, { names: own }: Taken): Scope {
  return { names: [...names, ...own, ...own, ...own, ...own] };
}

/** Returns a pattern that matches every value of the sort. */
export function total(g: Gen, sort: Sort, depth: number): Taken {
  const x = g.fresh();
  if (depth > 0 && sort.kind === "tuple") {
    return pair(g, twoOf(sort.items), (each) => total(g, each, depth - 1));
  }
  if (depth > 0 && sort.kind === "record") {
    const [f, of] = oneOf(g.random, sort.fields);
    const inner = total(g, of, depth - 1);
    return made("pattern {f: p}", "{$f: $0}", { f, 0: inner.pattern }, inner.names);
  }
  if (depth > 0 && sort.kind === "named" && sort.name === "Pack") {
    const [first, second] = [total(g, COLOR, 0), total(g, BOOL, 0)];
    const parts = { 0: first.pattern, 1: second.pattern };
    return made("pattern V(p)", "It($0, $1)", parts, [...first.names, ...second.names]);
  }
  if (g.random(8) === 0) return made("pattern _", "_", {}, []);
  return made("pattern name", "$x", { x }, [{ text: x, sort, row: "name" }]);
}

function pair(g: Gen, items: readonly [Sort, Sort], take: (sort: Sort) => Taken): Taken {
  const at = g.random(2);
  const [first, second] = items.map((item, index) => (index === at ? take(item) : total(g, item, 0)));
  if (first === undefined || second === undefined) throw new Error("two parts");
  const parts = { 0: first.pattern, 1: second.pattern };
  return made("pattern (p, q)", "($0, $1)", parts, [...first.names, ...second.names]);
}

/** Returns a pattern that some values of the sort do not match, or undefined if there is none. */
export function partial(g: Gen, sort: Sort, depth: number): Taken | undefined {
  const literal = (row: string, texts: readonly string[]): Taken => made(row, oneOf(g.random, texts), {}, []);
  switch (sort.kind) {
    case "bool":
      return literal("pattern true, false", ["true", "false"]);
    case "int":
      return literal("pattern integer", ["0", "1", "2", "-1"]);
    case "named":
      if (sort.name === "Color") return literal("pattern V", ["red", "green", "blue"]);
      if (sort.name === "Mail") return literal("pattern V", ["Stop"]);
      return sort.name === "Msg" ? ofMessage(g, depth) : undefined;
    case "tuple": {
      const items = twoOf(sort.items);
      const inner = partial(g, items[0], depth - 1);
      if (inner === undefined) return undefined;
      const other = total(g, items[1], depth - 1);
      const parts = { 0: inner.pattern, 1: other.pattern };
      return made("pattern (p, q)", "($0, $1)", parts, [...inner.names, ...other.names]);
    }
    case "record": {
      const [f, of] = oneOf(g.random, sort.fields);
      const inner = partial(g, of, depth - 1);
      return inner && made("pattern {f: p}", "{$f: $0}", { f, 0: inner.pattern }, inner.names);
    }
    case "option": {
      const { of } = sort;
      if (g.random(3) === 0) return made("pattern none", "none", {}, []);
      return partial(g, of, depth);
    }
    default:
      return undefined;
  }
}

function ofMessage(g: Gen, depth: number): Taken {
  if (g.random(2) === 0) {
    const inner = (depth > 0 ? partial(g, INT, 0) : undefined) ?? total(g, INT, 0);
    return made("pattern V(p)", "Num($0)", { 0: inner.pattern }, inner.names);
  }
  const [first, second] = [partial(g, COLOR, 0) ?? total(g, COLOR, 0), total(g, BOOL, 0)];
  const parts = { 0: first.pattern, 1: second.pattern };
  return made("pattern V(p)", "Of($0, $1)", parts, [...first.names, ...second.names]);
}

/** Returns a condition that uses the value of a name as its sort allows. */
export function lookedInto(g: Gen, { text: x, sort }: Name, depth: number, scope: Scope): Piece {
  const of = (inner: Sort): Piece => expression(g, inner, depth, scope);
  const one = (row: string, text: string, parts: Parts = {}): Piece => g.made(BOOL, row, text, { x, ...parts });
  switch (sort.kind) {
    case "bool":
      return one("not", "(not $x)");
    case "int":
      return one("<;+", "($x + 1 < $0)", { 0: of(INT) });
    case "named":
      return one("==", "($x == $0)", { 0: of(sort) });
    case "record": {
      const [f, field] = oneOf(g.random, sort.fields);
      return one("r.f;==", "($x.$f == $0)", { f, 0: of(field) });
    }
    case "tuple": {
      const [first, second] = twoOf(sort.items);
      const [y, z] = [g.fresh(), g.fresh()];
      const text = "(let ($y, $z) = $x: $y == $0 or $z == $1)";
      return one("let x = e;pattern (p, q);or;==", text, { y, z, 0: of(first), 1: of(second) });
    }
    case "option":
      return one("== none", "($x == none)");
    case "set":
      return one("size(S);in;or", "(size($x) < 2 or $0 in $x)", { 0: of(sort.of) });
    case "seq":
      return one("len(s);s[i];or;==", "(len($x) == 0 or $x[1] == $0)", { 0: of(sort.of) });
    case "function": {
      const [first = INT, second] = sort.key.sorts;
      const parts = { 0: g.keyValue(first, of), 1: g.keyValue(second, of), 2: of(sort.value) };
      return second === undefined
        ? one("m[k];==", "($x[$0] == $2)", parts)
        : one("m[a, b];==", "($x[$0, $1] == $2)", parts);
    }
  }
}

/** Returns arms that cover every value of a sort. The last one often names the value: for a `T?`, the T. */
export function arms(g: Gen, sort: Sort): readonly Taken[] {
  if (sort.kind !== "option") {
    const first = partial(g, sort, 1);
    return first === undefined ? [total(g, sort, 1)] : [first, total(g, sort, 1)];
  }
  const { of } = sort;
  const none = made("pattern none", "none", {}, []);
  const some = g.random(3) === 0 ? partial(g, of, 1) : undefined;
  const x = g.fresh();
  const named = made(`name after none: ${of.kind}`, "$x", { x }, [{ text: x, sort: of, row: "name" }]);
  const last = g.random(4) === 0 ? total(g, of, 1) : named;
  return some === undefined ? [none, last] : [none, some, last];
}

/** Returns the subject of a `match`: often an optional value, of exactly this type. */
export function subject(g: Gen, depth: number, scope: Scope): { readonly sort: Sort; readonly value: Piece } {
  const drawn = g.anySort();
  const sort = g.random(3) > 0 ? optional(drawn) : drawn;
  if (sort.kind !== "option") return { sort, value: expression(g, sort, depth, scope) };
  const known = scope.names.filter((each) => nameOf(each.sort) === nameOf(sort) && !each.make);
  if (known.length === 0 || g.random(3) === 0) return { sort, value: g.pinned(sort, depth, scope) };
  const { text, row } = oneOf(g.random, known);
  return { sort, value: g.made(sort, row, text) };
}

export function matched(g: Gen, sort: Sort, depth: number, scope: Scope): Piece {
  const { sort: taken, value } = subject(g, depth, scope);
  const made = arms(g, taken);
  const bodies = made.map((arm) => armBody(g, sort, depth, scope, arm));
  const [p = "", q = "", r = ""] = made.map(({ pattern }) => pattern);
  const [one = value, two = value, three = value] = bodies;
  const parts = { p, q, r, 0: value, 1: one, 2: two, 3: three };
  const texts = ["", "(match $0 { $p: $1 })", "(match $0 { $p: $1, $q: $2 })", "(match $0 { $p: $1, $q: $2, $r: $3 })"];
  return g.made(sort, "match", texts[made.length] ?? "", parts);
}

/** Half of the arms with names use the value of one. */
function armBody(g: Gen, sort: Sort, depth: number, scope: Scope, arm: Taken): Piece {
  const inner = within(scope, arm);
  const body = expression(g, sort, depth, inner);
  if (arm.names.length === 0 || g.random(2) === 0) return body;
  const condition = lookedInto(g, oneOf(g.random, arm.names), depth - 1, inner);
  const other = expression(g, sort, depth - 1, inner);
  return g.made(sort, "if then else", "(if $0 then $1 else $2)", { 0: condition, 1: body, 2: other });
}
