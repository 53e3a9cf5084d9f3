import {
  apply,
  brief,
  cardinality,
  difference,
  elementAt,
  expected,
  explicit,
  force,
  forEachCombination,
  fromBoolean,
  fromInteger,
  functionFrom,
  type Heap,
  isEnumerable,
  isInfinite,
  kindOf,
  setOf,
  sizeOf,
  sortedSetOf,
  toInteger,
  type Value,
  ValueError,
} from "../values/index.js";
import { type LibraryModule, type Native, native } from "./native.js";
import { combinations } from "./numbers.js";
import { keysOf, membersOf, rangeOf, requireRoom } from "./operands.js";

export const FiniteSets: LibraryModule = {
  body: `
IsFiniteSet(S) == NATIVE
Cardinality(S) == NATIVE
`,
  natives: {
    IsFiniteSet: native(["lazy"], ({ heap: h }, set) => {
      if (isEnumerable(h, set) || isInfinite(h, set)) return fromBoolean(isEnumerable(h, set));
      throw new ValueError("limit", `cannot decide whether ${brief(h, set)} is finite`);
    }),
    Cardinality: native(["lazy"], ({ heap: h }, set) => fromInteger(h, cardinality(h, set))),
  },
};

export const Folds: LibraryModule = {
  body: `
MapThenFoldSet(op(_, _), base, f(_), choose(_), S) == NATIVE
`,
  natives: {
    MapThenFoldSet: native(
      ["operator", "value", "operator", "operator", "value"],
      ({ heap: h }, op, base, map, choose, set) => {
        const chosen: Value[] = [];
        for (let rest = explicit(h, set); rest !== h.emptySet;) {
          const element = force(h, choose(rest));
          const smaller = difference(h, rest, setOf(h, [element]));
          if (smaller === rest) {
            throw new ValueError("key", `\`choose\` yields ${brief(h, element)}, which is not in ${brief(h, rest)}`);
          }
          chosen.push(element);
          rest = smaller;
        }
        return chosen.reduceRight((result, element) => force(h, op(map(element), result)), base);
      },
    ),
  },
};

export const Functions: LibraryModule = {
  body: String.raw`
EXTENDS Integers, Folds
Restrict(f, S) == [x \in S |-> f[x]]
RestrictDomain(f, Test(_)) == [x \in {key \in DOMAIN f : Test(key)} |-> f[x]]
RestrictValues(f, Test(_)) == RestrictDomain(f, LAMBDA x : Test(f[x]))
IsRestriction(narrow, wide) == \A x \in DOMAIN narrow : x \in DOMAIN wide /\ wide[x] = narrow[x]
Range(f) == NATIVE
Pointwise(f, g, T(_, _)) == [x \in DOMAIN f |-> T(f[x], g[x])]
Inverse(f, S, T) == LET image == Range(f) IN [y \in T |-> CHOOSE x \in S : y \notin image \/ f[x] = y]
AntiFunction(f) == NATIVE
IsInjective(f) == NATIVE
Injection(S, T) == {f \in [S -> T] : IsInjective(f)}
Surjection(S, T) == {f \in [S -> T] : T \subseteq Range(f)}
Bijection(S, T) == {f \in Surjection(S, T) : IsInjective(f)}
ExistsInjection(S, T) == \E f \in [S -> T] : IsInjective(f)
ExistsSurjection(S, T) == \E f \in [S -> T] : T \subseteq Range(f)
ExistsBijection(S, T) == ExistsInjection(S, T) /\ ExistsInjection(T, S)
FoldFunctionOnSet(op(_, _), base, fun, indices) == NATIVE
FoldFunction(op(_, _), base, fun) == FoldFunctionOnSet(op, base, fun, DOMAIN fun)
SumFunctionOnSet(fun, indices) == FoldFunctionOnSet(LAMBDA x, y : x + y, 0, fun, indices)
SumFunction(fun) == FoldFunction(LAMBDA x, y : x + y, 0, fun)
`,
  natives: {
    Range: native(["value"], ({ heap: h }, f) => setOf(h, rangeOf(h, f))),
    AntiFunction: native(["value"], ({ heap: h }, f) => functionFrom(h, rangeOf(h, f), keysOf(h, f))),
    IsInjective: native(["value"], ({ heap: h }, f) => {
      const values = rangeOf(h, f);
      return fromBoolean(cardinality(h, setOf(h, values)) === values.length);
    }),
    FoldFunctionOnSet: native(["operator", "value", "value", "value"], ({ heap: h }, op, base, f, keys) => {
      if (kindOf(h, f) !== "function") throw expected(h, "a function", f);
      return membersOf(h, keys).reduce((result, key) => force(h, op(apply(h, f, key), result)), base);
    }),
  },
};

/** Returns the first or last element of a set of integers. */
function extreme(name: string, isLast: boolean): Native {
  return native(["value"], ({ heap: h }, given) => {
    const set = explicit(h, given);
    const size = sizeOf(h, set);
    if (size === 0) throw new ValueError("empty", `\`${name}\` is applied to the empty set`);
    // Only model values can stand beside integers, and they come first.
    toInteger(h, elementAt(h, set, 0));
    return elementAt(h, set, isLast ? size - 1 : 0);
  });
}

function subsetsOfSize(h: Heap, size: number, elements: readonly Value[]): Value {
  requireRoom("kSubset", combinations(elements.length, size));
  const found: Value[] = [];
  forEachCombination(h, elements, size, (subset) => found.push(subset) > 0);
  return sortedSetOf(h, found);
}

export const FiniteSetsExt: LibraryModule = {
  body: String.raw`
EXTENDS Integers, FiniteSets, Folds, Functions
FoldSet(op(_, _), base, set) == NATIVE
SumSet(set) == FoldSet(LAMBDA x, y : x + y, 0, set)
ProductSet(set) == FoldSet(LAMBDA x, y : y * x, 1, set)
ReduceSet(op(_, _), set, acc) == FoldSet(op, acc, set)
MapThenSumSet(op(_), set) == FoldSet(LAMBDA x, y : op(x) + y, 0, set)
FlattenSet(S) == UNION S
SymDiff(A, B) == (A \cup B) \ (A \cap B)
Quantify(S, P(_)) == FoldSet(LAMBDA x, n : IF P(x) THEN n + 1 ELSE n, 0, S)
kSubset(k, S) == NATIVE
Max(S) == NATIVE
Min(S) == NATIVE
Choices(Sets) == FoldSet(LAMBDA S, found : {T \cup {x} : T \in found, x \in S}, {{}}, Sets)
ChooseUnique(S, P(_)) == LET found == {x \in S : P(x)} IN CHOOSE x \in found : found = {x}
`,
  natives: {
    FoldSet: native(["operator", "value", "value"], ({ heap: h }, op, base, set) =>
      membersOf(h, set).reduce((result, element) => force(h, op(element, result)), base),
    ),
    kSubset: native(["value", "value"], ({ heap: h }, k, set) => subsetsOfSize(h, toInteger(h, k), membersOf(h, set))),
    Max: extreme("Max", true),
    Min: extreme("Min", false),
  },
};

export const Quorum: LibraryModule = {
  body: String.raw`
QuorumSystem(S) ==
  {system \in (SUBSET (SUBSET S)) \ {{}} :
    \A Q \in system : (\A x \in S : Q \cup {x} \in system) /\ (\A R \in system : Q \cap R # {})}
`,
};
