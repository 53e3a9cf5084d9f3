import { limits } from "../../../../src/core/base/limits.js";
import { oneOf } from "../../../support/mutations.js";
import { expression } from "./expressions.js";
import type { Gen, Name, Scope } from "./gen.js";
import { INT, type Sort, typeOf } from "./sorts.js";
import { declaration } from "./spec.js";
import { block, type Shape } from "./statements.js";
import type { Piece } from "./template.js";

/*
 * Recursive definitions `r(n, x)`, alone or in pairs. For `n` from 1 to 2 the body is any expression, with calls for
 * `n - 1` among its leaves. For other `n` it only counts down. So a large `n` ends near the limit on the depth, a
 * negative one never ends, and both are cheap.
 */

interface Recursive {
  readonly name: string;
  readonly parameter: Sort;
  readonly result: Sort;
}

/** Returns recursive definitions, with an action and claims that call them. */
export function recursion(g: Gen, shape: Shape, scope: Scope): readonly Piece[] {
  g.isInClaim = false;
  const first = cycle(g, ["r0", "r1"], scope);
  const cycles = g.random(3) === 0 ? [first, cycle(g, ["r2", "r3"], withCalls(g, first.members, scope))] : [first];
  const members = cycles.flatMap((each) => each.members);
  const calling = withCalls(g, members, scope);
  const action = declaration("action A", "action Recur { $s0 }", { s0: block(g, shape, 1, calling) });
  g.isInClaim = true;
  const claims = members.map((called, at) => {
    const parts = { 0: entry(g, called, scope), 1: expression(g, called.result, 2, calling) };
    return declaration("invariant", `invariant Recurs${at}: $0 == $1`, parts);
  });
  const call = entry(g, oneOf(g.random, members), scope);
  const more = oneOf(g.random, ["step invariant Recurs: ($0)' == $0", "property Recurs: always (eventually $0 == $1)"]);
  claims.push(declaration("e'", more, { 0: call, 1: call }));
  return [...cycles.flatMap((each) => each.definitions), action, ...claims];
}

function withCalls(g: Gen, members: readonly Recursive[], scope: Scope): Scope {
  return withMade(scope, members, (called, inner) => entry(g, called, inner));
}

/** Adds calls to the leaves of expressions. Their arguments may have other calls, but not the same one. */
function withMade(scope: Scope, members: readonly Recursive[], call: (of: Recursive, scope: Scope) => Piece): Scope {
  const calls = members.map((called): Name => {
    const make = ({ names }: Scope): Piece => call(called, { names: names.filter((each) => each !== name) });
    const name = { text: "", sort: called.result, row: "f(x)", make };
    return name;
  });
  return { names: [...scope.names, ...calls, ...calls, ...calls, ...calls] };
}

/** Returns a call from outside the cycle. */
function entry(g: Gen, { name: f, parameter, result }: Recursive, scope: Scope): Piece {
  const rare = ["($0 mod 3 - 1)", `($0 mod 3 + ${limits.recursion.value - 1})`];
  const count = oneOf(g.random, g.random(12) === 0 ? rare : ["($0 mod 3)", "($0 mod 2 + 1)"]);
  const parts = { f, 0: expression(g, INT, 0, scope), 1: expression(g, parameter, 1, scope) };
  return g.made(result, "f(x)", `$f(${count}, $1)`, parts);
}

function cycle(g: Gen, names: readonly string[], scope: Scope) {
  const members = names.slice(0, g.random(3) === 0 ? 2 : 1).map((name): Recursive => {
    const result = g.anySort();
    return { name, parameter: g.random(2) === 0 ? result : g.anySort(), result };
  });
  return { members, definitions: members.map((each, at) => define(g, each, members[1 - at] ?? each, members, scope)) };
}

/** `next` is the member that the definition always calls. */
function define(g: Gen, own: Recursive, next: Recursive, members: readonly Recursive[], scope: Scope): Piece {
  const { name: f, parameter, result } = own;
  const [n, counting] = g.bound(scope, INT);
  const [x, plain] = g.bound(counting, parameter);
  const call = (called: Recursive, inner: Scope): Piece => {
    const parts = { f: called.name, n, 0: expression(g, called.parameter, 1, inner) };
    return g.made(called.result, "f(x)", "$f($n - 1, $0)", parts);
  };
  const calling = withMade(plain, members, call);
  const [y, inner] = g.bound(calling, next.result);
  const bodies = { 0: expression(g, result, 1, plain), 1: call(next, calling), 2: expression(g, result, 2, inner) };
  const body = "if $n == 0 then $0 else if $n in 1..2 then (let $y = $1: $2) else $f($n - 1, $x)";
  const row = members.length > 1 ? "mutually recursive def" : "recursive def";
  const parts = { f, n, x, y, t0: typeOf(parameter, g), t1: typeOf(result, g), ...bodies };
  return declaration(row, `def $f($n: int, $x: $t0): $t1 = ${body}`, parts);
}
