import type * as ast from "../syntax/ast.js";
import type { Loader } from "./loader.js";
import type { Module } from "./scope.js";

/*
 * TLC sorts strings and model values by the time at which it first meets their text, as any token. It reads the
 * configuration, sets up its operators, parses the modules, and then goes through their string literals.
 */

/** A module as TLC parses it. */
interface Unit extends ast.Interned {
  readonly extended: readonly Unit[];
  readonly instantiated: readonly Unit[];
  readonly inner: readonly Unit[];
}

const OPERATORS =
  "STRING FALSE TRUE BOOLEAN = /= . ' => SUBSET UNION DOMAIN \\ ~> [] <> ENABLED UNCHANGED [ ^ / * - + < > ... " +
  ".. | || && & $$ $ ?? %% % ## ++ -- ** // ^^ @@ !! |- |= -| =| <: :> := ::= ~ /\\ \\/ <=> # <= =< >= @";

/** For the standard modules: what they extend, what they instantiate, and the tokens that TLC meets in them. */
const STANDARD: ReadonlyMap<string, readonly [string, string, string]> = new Map([
  ["Naturals", ["", "", "Nat { } a b , n :"]],
  ["Integers", ["Naturals", "", "Int { } a 0"]],
  ["Reals", ["Integers", "", "Real a b m : Infinity i ( ) r"]],
  [
    "Sequences",
    ["", "Naturals", "Seq ( S ) { 1 n ] : Nat } Len s t i Append , e Head Tail SubSeq m SelectSeq Test _ F 0"],
  ],
  ["FiniteSets", ["", "Naturals Sequences", "IsFiniteSet ( S ) seq Seq : s n 1 Len ] Cardinality CS T { } 0 x"]],
  [
    "TLC",
    [
      "",
      "Naturals Sequences FiniteSets",
      "Print ( out , val ) PrintT Assert v : JavaTime n Nat TLCGet i TLCSet d e x { } ] f g Permutations S w " +
        "SortSeq s Op _ Perm p 1 Len j RandomElement Any ToString a b TLCEval",
    ],
  ],
  [
    "Bags",
    [
      "TLC",
      "Naturals",
      "IsABag ( B ) { n Nat : 0 } ] BagToSet SetToBag S e 1 BagIn , EmptyBag B1 B2 d Sum f DSum elt BagUnion SubBag " +
        "RemoveFromDom x y Combine BagSet i Biggest Range r s RSB BB BagOfAll F _ BagCardinality CopiesIn",
    ],
  ],
  ["Randomization", ["", "Naturals FiniteSets", "RandomSubset ( k , S ) T : Cardinality n i 1 5 ]"]],
  [
    "TLCExt",
    [
      "",
      "TLC Integers",
      "AssertEq ( a , b ) err exp e : s key n Op _ val v { } Trace CE str expression bool closure var i Int",
    ],
  ],
]);

/** `first` is what comes before the modules: the configuration, and the values of `--const`. */
export function internOrder(loader: Loader, root: Module, first: readonly ast.Interned[]): readonly string[] {
  const start = unitsOf(loader)(root);
  const parsed = parseOrder(start);
  const order = new Set([...first.flatMap(({ tokens, strings }) => [...tokens, ...strings]), ...words(OPERATORS)]);
  for (const { tokens } of parsed) for (const token of tokens) order.add(token);
  const done = new Set<Unit>();
  const analyse = (unit: Unit): void => {
    if (done.has(unit)) return;
    done.add(unit);
    for (const each of usedBy(unit, "extended")) analyse(each);
    for (const each of usedBy(unit, "instantiated")) analyse(each);
    for (const text of unit.strings) order.add(text);
  };
  analyse(start);
  return [...order];
}

function words(text: string): readonly string[] {
  return text === "" ? [] : text.split(" ");
}

function usedBy(unit: Unit, how: "extended" | "instantiated"): readonly Unit[] {
  return [...unit[how], ...unit.inner.flatMap((each) => usedBy(each, how))];
}

function unitsOf(loader: Loader): (module: Module) => Unit {
  const known = new Map<Module | string, Unit>();
  const standard = (name: string): Unit => {
    const [extended = "", instantiated = "", tokens = ""] = STANDARD.get(name) ?? [];
    return known.getOrInsertComputed(name, () => ({
      tokens: [name, ...words(extended), ...words(instantiated), ...words(tokens)],
      strings: [],
      extended: words(extended).map(standard),
      instantiated: words(instantiated).map(standard),
      inner: [],
    }));
  };
  const unitOf = (module: Module): Unit => {
    if (module.isBuiltIn && STANDARD.has(module.name)) return standard(module.name);
    const files = (modules: readonly Module[]) => modules.filter(({ outer }) => outer === undefined).map(unitOf);
    const interned = loader.internedOf(module);
    return known.getOrInsertComputed(module, () => ({
      // TLC does not see the names that only the text of a built-in module has.
      tokens: module.isBuiltIn ? module.exported.map(({ name }) => name) : (interned?.tokens ?? []),
      strings: interned?.strings ?? [],
      extended: files(module.extended),
      instantiated: files(module.instantiated),
      inner: [...module.inner.values()].filter(({ outer }) => outer === module).map(unitOf),
    }));
  };
  return unitOf;
}

/** SANY next parses the first missing module that is extended, and only if there is none, one that is instantiated. */
function parseOrder(root: Unit): ReadonlySet<Unit> {
  const parsed = new Set([root]);
  const missing = (unit: Unit, how: "extended" | "instantiated", seen: Set<Unit>): Unit | undefined => {
    if (seen.has(unit)) return undefined;
    seen.add(unit);
    let found = unit[how].find((each) => !parsed.has(each));
    for (const each of [...unit.extended, ...unit.instantiated])
      if (parsed.has(each)) found ??= missing(each, how, seen);
    for (const each of unit.inner) found ??= missing(each, how, seen);
    return found;
  };
  for (;;) {
    const next = missing(root, "extended", new Set()) ?? missing(root, "instantiated", new Set());
    if (next === undefined) return parsed;
    parsed.add(next);
  }
}
