/** The number of arguments of each built-in function, and its use as messages show it. */
export const builtins: ReadonlyMap<string, { readonly min: number; readonly max: number; readonly usage: string }> =
  new Map([
    ["size", { min: 1, max: 1, usage: "size(set)" }],
    ["len", { min: 1, max: 1, usage: "len(seq)" }],
    ["min", { min: 1, max: 2, usage: "min(set)` or `min(a, b)" }],
    ["max", { min: 1, max: 2, usage: "max(set)` or `max(a, b)" }],
    ["sum", { min: 1, max: 1, usage: "sum(set)" }],
    ["union", { min: 1, max: 1, usage: "union(set of sets)` or `a union b" }],
    ["head", { min: 1, max: 1, usage: "head(seq)" }],
    ["tail", { min: 1, max: 1, usage: "tail(seq)" }],
    ["last", { min: 1, max: 1, usage: "last(seq)" }],
    ["append", { min: 2, max: 2, usage: "append(seq, element)" }],
    ["range", { min: 1, max: 1, usage: "range(function)` or `range(seq)" }],
    ["domain", { min: 1, max: 1, usage: "domain(function)` or `domain(seq)" }],
    ["powerset", { min: 1, max: 1, usage: "powerset(set)" }],
  ]);
