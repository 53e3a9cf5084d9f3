import { describe, expect, test } from "vitest";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { FOLDS, OPERATIONS } from "../../../src/tla/lower/interned/library.js";
import { compareLowered, modelOf } from "../random/compare-lowered.js";
import { CASES, DEFINITIONS, VALUES } from "./operator-cases.js";

/* A step stores an expression, for all pairs of values of x and y. Interned code is compared with the evaluator. */

const LISTS = {
  ...VALUES,
  anything: VALUES.anything.replace("P_1, Q_1", `"", -1, m :> 1, <<m>>, [k |-> "a"], {m, 1}, {1, 2}`),
  few: "1, m, {}, {1}, <<>>, <<1>>",
  edges: "-1073741824, -1073741823, -65536, -32768, -7, -2, -1, 0, 1, 2, 7, 32768, 46341, 65536, 1073741823",
  bags: `<<>>, <<1>>, <<2, 1>>, <<0>>, <<-1>>, <<"a">>, 2 :> 3, m :> 1, m :> 2 @@ 1 :> 1, [a |-> 2], [a |-> 1, b |-> 1]`,
  exponents: "-1, 0, 1, 2, 3, 11, 29, 30, 31, 32, 64",
  largeBags: "<<1>>, <<1073741823>>, <<1073741823, 1>>, <<1073741823, 1073741823, 1073741823>>",
  strings: `"", "k", "a", "ab", "a" \\o "b", "z" \\o "z", "z" \\o "za", "z" \\o "y", "is" \\o "Don", "e", "1"`,
  keys: String.raw`{}, {1}, {1, 2}, {1, 3}, {0, 1}, {1, m}, {"a"}, {"a", "b"}, 1..40, (1..40) \cup {m}, 20..60, {41}`,
};
type Cases = readonly (readonly [keyof typeof LISTS, keyof typeof LISTS, string])[];

const NATIVES: Cases = [
  [
    "strings",
    "strings",
    String.raw`x \o y; Len(x \o y); Tail(x); x \o y = "isDone"; {x, y, x \o y}; CHOOSE s \in {x, y \o x} : TRUE;
    (x \o y) :> 1 @@ [k |-> 2]; [k |-> 1, ab |-> 2][x \o y]; x \o y \in STRING; ToString(<<x, y \o "!">>)`,
  ],
  ["edges", "few", "ToString(x); ToString(y); Len(ToString(x))"],
  ["strings", "numbers", String.raw`SubSeq(x, y, y + 1); SubSeq(x, 2, y); x \o ToString(y); <<y>> \o x`],
  [
    "sets",
    "sequences",
    String.raw`Permutations(x); SetToSeqs(x); SelectInSubSeq(y, 1, Len(y), LAMBDA e : e \in x); SeqOf(x, Len(y))`,
  ],
  ["numbers", "numbers", "x ^ y"],
  ["edges", "edges", String.raw`x % y; x \div (IF y = -1 THEN 0 ELSE y); x < y; x <= y; x > y; x >= y; 0 \in x..y`],
  [
    "bags",
    "bags",
    `x (+) y; BagCardinality(x); x @@ y; x :> y; Range(x); IsInjective(x); BagToSet(x);
    CopiesIn(1, x); TLCEval(x); FoldFunctionOnSet(LAMBDA a, s : Append(s, a), <<>>, x, DOMAIN y)`,
  ],
  [
    "sequences",
    "numbers",
    String.raw`SubSeq(x, y, y - 1); SubSeq(x, y, Len(x)); SubSeq(x, 1, y); SortSeq(x, >); SortSeq(x, <=);
    SortSeq(x, LAMBDA a, b : a \div y < b); SelectSeq(x, LAMBDA e : e); ApaFoldSeqLeft(-, y, x); Assert(y > 0, x)`,
  ],
  [
    "sets",
    "numbers",
    String.raw`kSubset(y, x); IsFiniteSet(x); ApaFoldSet(-, y, x); FoldSet(-, y, x); FoldSet(LAMBDA a, s : s \div a, y, x);
    MapThenFoldSet(-, 0, LAMBDA a : a, LAMBDA s : y, x); MapThenFoldSet(-, y, LAMBDA a : 6 \div a, Min, x)`,
  ],
  [
    "sets",
    "sets",
    String.raw`x \in SUBSET y; x \in SUBSET SUBSET y; <<>> \in Seq(y); <<>> \in [x -> y]; m \in x \X y; m \in [k : y];
    x \subseteq y \cup x; x \subseteq x \ y; 1 \in x \cup y; 1 \in x \cap y; 1 \in {a \in y : a \in x}; [x -> y];
    y \in SUBSET ((SUBSET x) \ y); x \subseteq DOMAIN [a \in y |-> 0]; \A a \in x, b \in y : a < b; 1 \in UNION {x, y}`,
  ],
  [
    "keys",
    "keys",
    String.raw`x \cup y; x \cap y; x \ y; x \subseteq y; UNION {x, y}; {x, y}; 41 \in x; Max(x); Min(x);
    [a \in x |-> 1] @@ [a \in y |-> 2]; [a \in x |-> a] \in [y -> x]; [a \in x |-> a][2]; Len([a \in x |-> 0])`,
  ],
];

/**
 * These also fail where the evaluator has a value: a number of more than 31 bits, a difference of other functions, or a
 * union of different kinds that it does not build.
 */
const PARTIAL: Cases = [
  ["bags", "bags", "x (-) y"],
  ["sets", "sets", String.raw`x \in SUBSET ((x \X x) \cup y)`],
  ["edges", "edges", String.raw`x + y; x - y; x * y; x \div y; -x; (x * y) % 7; (x + y) - y`],
  ["edges", "exponents", "x ^ y"],
  ["largeBags", "largeBags", "x (+) y; BagCardinality(x)"],
];

const REFUSED = /THEN Nat/;
const REFUSED_WITH_CONSTANTS = /\\in UNION/;
/** The inner function is built, so it fails for a key that the evaluator never reads. */
const NESTED = /\[x\]\[y\]/;

/** A constant operand has other code than a variable. */
const CONSTANTS = [String.raw`1 \div 0`, `{1, "a"}`, "1", "m", "{}", "{1}", "<<>>", "<<1>>", "1..0"];

function compare(
  text: string,
  first: keyof typeof LISTS,
  second: keyof typeof LISTS,
  constants: readonly string[] = [],
) {
  const operands = ["x, y", ...constants.flatMap((constant) => [`x, ${constant}`, `${constant}, y`])];
  const actions = operands.map(
    (pair, at) => String.raw`A${at} == ~isDone /\ x' = E(${pair}) /\ y' = 0 /\ isDone' = TRUE`,
  );
  const module = String.raw`---- MODULE M ----
EXTENDS Integers, SequencesExt, BagsExt, Apalache
CONSTANT m
${DEFINITIONS}
E(x, y) == ${text}
VARIABLES x, y, isDone
Xs == <<${LISTS[first]}>>
Ys == <<${LISTS[second]}>>
Init == \E i \in DOMAIN Xs, j \in DOMAIN Ys : x = Xs[i] /\ y = Ys[j] /\ isDone = FALSE
${actions.join("\n")}
Next == ${actions.map((_, at) => `A${at}`).join(" \\/ ")}
====`;
  return compareLowered(modelOf({ "M.tla": module, "M.cfg": "INIT Init NEXT Next CONSTANT m = m" }), true);
}

describe.each([...CASES, ...NATIVES])("%s and %s", (first, second, all) => {
  test.each(all.split(/;\s*/))("%s", (text) => {
    const compared = compare(text, first, second);
    if (REFUSED.test(text)) expect(compared).toBeInstanceOf(Unsupported);
    else {
      expect(compared).toMatchObject({ failures: { result: text.match(NESTED) ? 6 : 0 } });
      expect(compare(text, "anything", "anything")).not.toBeInstanceOf(Unsupported);
      expect(compare(text, "few", "few", CONSTANTS) instanceof Unsupported).toBe(REFUSED_WITH_CONSTANTS.test(text));
    }
  });
});

describe.each(PARTIAL)("%s and %s, in part", (first, second, all) => {
  test.each(all.split(/;\s*/))("%s", (text) => {
    expect(compare(text, first, second)).toMatchObject({
      failures: { result: expect.toSatisfy((count) => count > 0) },
    });
  });
});

test("each native has a case", () => {
  const texts = [...CASES, ...NATIVES].map(([, , all]) => all).join();
  const spellings: Readonly<Record<string, string>> = { "-.": "-x", "\\oplus": "(+)", "\\ominus": "(-)" };
  const names = Object.keys({ ...OPERATIONS, ...FOLDS }).map((key) => key.slice(key.indexOf("!") + 1));
  expect(names.filter((name) => !texts.includes(spellings[name] ?? name))).toEqual([]);
});
