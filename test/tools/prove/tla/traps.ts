import type { SpecInput } from "../../../../src/tla/core.js";
import { inputOf } from "./beside-check.js";

/** A module with the variable `x`. Each member is the body of a definition, or a part of the configuration. */
export interface Small {
  readonly declarations?: string;
  readonly init?: string;
  readonly next?: string;
  readonly inv: string;
  readonly subscript?: string;
  readonly config?: string;
  readonly every?: readonly string[];
}

export function smallInput({ declarations = "", init = "x = 0", next = "x' = x", ...rest }: Small): SpecInput {
  const { inv, subscript, config = "" } = rest;
  const body = `EXTENDS Integers, Sequences, FiniteSets, TLC\nVARIABLE x\n${declarations}
Init == ${init}\nNext == ${next}\nInv == ${inv}\nSpec == Init /\\ [][Next]_${subscript ?? "x"}`;
  return inputOf(body, `${subscript ? "SPECIFICATION Spec" : "INIT Init NEXT Next"} INVARIANT Inv ${config}`);
}

const few = { declarations: "Few == 0..3", config: "CONSTANT Nat <- Few" };
const withY = { declarations: "VARIABLE y" };
const anyOfS = {
  declarations: "CONSTANT S",
  config: "CONSTANT S = {s1, s2}",
  every: ["S"],
  init: "x = CHOOSE s \\in S : TRUE",
};
/** Only a large value shows whether the formula is true. */
const late = (formula: string) => ({ next: "x' \\in Nat", inv: `x > 1000 => ${formula}` });
const everyN = (assumption: string) => ({
  declarations: `CONSTANT N ASSUME ${assumption}`,
  config: "CONSTANT N = 2",
  every: ["N"],
});

/** Modules on which a plausible translation is wrong. `open` is a refusal or the verdict `undecided`. */
export const TRAPS: Readonly<Record<string, readonly ["proved" | "fails" | "open", Small]>> = {
  "a subscript that omits a variable": [
    "open",
    { ...withY, init: "x = 0 /\\ y = 0", next: "x' = 1 - x /\\ y' = y", subscript: "x", inv: "y = 0" },
  ],
  "two arms of a CASE that apply": ["open", { next: "x' = CASE x >= 0 -> 0 [] x <= 0 -> 1", inv: "x = 0" }],
  "an error in a value that nothing reads": ["fails", { next: "x' = <<0, 1 \\div x>>[1]", inv: "x = 0" }],
  "a CHOOSE with two candidates": ["open", { init: "x = 1", next: "x' = CHOOSE n \\in 1..2 : TRUE", inv: "x = 1" }],
  "a maximum and a minimum by CHOOSE": [
    "proved",
    {
      ...everyN("N > 0 V == {x[i] : i \\in 1..N}"),
      init: "x = [i \\in 1..N |-> 0]",
      next: `\\/ x' = [x EXCEPT ![1] = 1 + CHOOSE m \\in V : \\A n \\in V : m >= n]
        \\/ x' = [x EXCEPT ![N] = CHOOSE m \\in V : \\A n \\in V : m <= n]`,
      inv: "\\A i \\in 2..N : x[i] = 0 /\\ x[1] >= 0",
    },
  ],
  "a CHOOSE that resembles a maximum": [
    "fails",
    { declarations: "A == 1..3 B == 1..2", inv: "x + 3 = CHOOSE m \\in A : \\A n \\in B : n <= m" },
  ],
  "the maximum of an empty set": [
    "fails",
    { declarations: "A == 1..x", next: "x' = CHOOSE m \\in A : \\A n \\in A : n <= m", inv: "x = 0" },
  ],
  "the same choice from a whole set": ["proved", { ...anyOfS, inv: "x = CHOOSE t \\in S : TRUE" }],
  "a choice from a whole set and from a part": [
    "open",
    { ...anyOfS, inv: "\\A t \\in S : x = CHOOSE s \\in {x, t} : TRUE" },
  ],
  "a choice beside an assumed element": [
    "open",
    { ...anyOfS, declarations: "CONSTANTS S, c ASSUME c \\in S", config: `${anyOfS.config} c = s1`, inv: "x = c" },
  ],
  "a choice beside a named element": [
    "open",
    { ...anyOfS, declarations: "CONSTANTS S, c", config: `${anyOfS.config} c = s1`, every: [], inv: "x = c" },
  ],
  "an EXCEPT outside the domain": [
    "proved",
    { init: "x = [i \\in 1..2 |-> 0]", next: "\\E i \\in 2..3 : x' = [x EXCEPT ![i] = 1]", inv: "DOMAIN x = 1..2" },
  ],
  "a number compared with a string": ["open", { init: "x = 1", inv: 'x # "a"' }],
  "a function that is a tuple": ["fails", { init: "x = [i \\in 1..2 |-> 0]", inv: "x # <<0, 0>>" }],
  "a replaced Nat": ["fails", { ...few, next: "x' \\in Nat", inv: "x < 100" }],
  "a largest natural number": ["open", { ...few, inv: "\\E m \\in Nat : \\A n \\in Nat : n + x <= m" }],
  "a named element of a varying set": [
    "open",
    {
      declarations: "CONSTANTS S, a, b",
      init: "x = a",
      next: "x' \\in S",
      inv: "x \\in {a, b}",
      config: "CONSTANTS S = {a, b} a = a b = b",
      every: ["S"],
    },
  ],
  "a larger second set": [
    "fails",
    {
      declarations: "CONSTANTS A, B",
      init: "x = [a \\in A |-> {}]",
      next: "\\E a \\in A, b \\in B : x' = [x EXCEPT ![a] = @ \\cup {b}]",
      inv: "\\A a \\in A : \\A p, q, r \\in x[a] : p = q \\/ q = r \\/ p = r",
      config: "CONSTANTS A = {a1, a2} B = {b1, b2}",
      every: ["A", "B"],
    },
  ],
  "an assertion in a printed value": ["open", late('PrintT(Assert(x # 1234, "boom"))')],
  "an assertion about another item of a filtered sequence": [
    "fails",
    {
      declarations: 'ToSet(s) == {s[i] : i \\in DOMAIN s} Ok(n) == Assert(n # 1234, "boom")',
      ...late("1 \\in ToSet(SelectSeq(<<1, x>>, Ok))"),
    },
  ],
  "a maximum whose test is that of another use": [
    "fails",
    {
      declarations: "Pick(S, P(_)) == CHOOSE m \\in S : \\A n \\in S : P(n <= m)",
      ...late("Pick({0}, LAMBDA b : Pick({1, 2}, LAMBDA c : b) = 2) = 0"),
    },
  ],
  "a swap": ["fails", { ...withY, init: "x = 0 /\\ y = 1", next: "x' = y /\\ y' = x", inv: "y = 1" }],
  "a witness beyond the cut": ["open", { ...few, init: "x = 100", inv: "\\E n \\in Nat : x = 2 * n" }],
  "a guard that only a cut makes true": [
    "open",
    { ...few, next: "(\\A n \\in Nat : n < 50 + x) /\\ x' = 1", inv: "x = 0" },
  ],
  "a constraint that hides the violation": [
    "fails",
    { declarations: "Small == x < 3", next: "x' = x + 1", inv: "x < 9", config: "CONSTRAINT Small" },
  ],
  "two large choices": [
    "fails",
    { next: "\\E a, b \\in Nat : a > 700 /\\ b > 3 * a /\\ x' = a + b", inv: "x # 1000000" },
  ],
  "a large constant": ["fails", { ...everyN("N \\in Nat"), next: "x' = N", inv: "x < 1000" }],
  "two functions into the subsets of nothing": ["fails", late("\\E f, g \\in [1..2 -> SUBSET {}] : f # g")],
  "two functions on a domain that stays empty": ["fails", { init: "x = {}", inv: "\\E f, g \\in [x -> 1..2] : f # g" }],
  "two functions into one kind of record": [
    "fails",
    { init: 'x = {[t |-> "a"], [u |-> 1]}', inv: '\\E f, g \\in [1..2 -> {r \\in x : "t" \\in DOMAIN r}] : f # g' },
  ],
  "a fold that looks into its result": [
    "open",
    {
      ...late("FoldSet(LAMBDA e, r : IF a \\in r THEN {} ELSE r \\cup {e}, {a}, {a}) = {a}"),
      declarations: "CONSTANT a INSTANCE FiniteSetsExt",
      config: "CONSTANT a = a",
    },
  ],
  "a late CHOOSE with two candidates": [
    "fails",
    { next: "x' = IF x > 1000 THEN CHOOSE n \\in {-1, -2} : TRUE ELSE x + 1", inv: "x >= 0" },
  ],
  "a fold that compares the elements of its result": [
    "open",
    {
      ...late("FoldSet(LAMBDA e, r : r \\cup UNION {IF y = a THEN {e} ELSE {} : y \\in r}, {a}, {0}) = {a}"),
      declarations: "CONSTANT a INSTANCE FiniteSetsExt",
      config: "CONSTANT a = a",
    },
  ],
  "an assertion about a later choice": [
    "fails",
    { ...everyN("N > 0"), next: "(\\E d \\in 1..N : Assert(d < 10, 0)) /\\ x' = x", inv: "x = 0" },
  ],
  "an assertion in a later branch": [
    "fails",
    { ...everyN("N > 0"), next: "(TRUE \\/ (x = 0 /\\ Assert(N < 10, 0))) /\\ x' = x", inv: "x = 0" },
  ],
  "an error in a later branch of a test of a new value": [
    "fails",
    {
      ...everyN("N > 0 VARIABLE y"),
      init: "x = 0 /\\ y = 0",
      next: "x' = x /\\ (x' = 0 \\/ [k \\in 1..9 |-> TRUE][N]) /\\ y' = y",
      inv: "x = 0",
    },
  ],
  "a subset whose sample lacks an element": [
    "fails",
    {
      declarations: 'CONSTANT F ASSUME F \\subseteq {"a", "b"}',
      config: 'CONSTANT F = {"a"}',
      every: ["F"],
      inv: 'x = 0 /\\ "b" \\notin F',
    },
  ],
  "an assertion after a test": ["proved", { next: "(x = 0 \\/ Assert(FALSE, 0)) /\\ x' = x", inv: "x = 0" }],
  "an assertion after a test of a new value": [
    "fails",
    {
      ...everyN("N > 0 VARIABLE y"),
      init: "x = 0 /\\ y = 0",
      next: "x' = x /\\ (x' = 0 \\/ Assert(N < 10, 0)) /\\ y' = y",
      inv: "x = 0",
    },
  ],
  "a range whose type lacks a value": [
    "open",
    {
      ...everyN("N > 0 Tier(d) == CASE d > 8 -> 1 [] TRUE -> 0"),
      init: "x = [c \\in 1..2 |-> 0]",
      next: "x' \\in [1..2 -> {Tier(d) : d \\in 1..N}]",
      inv: "x[1] = 0",
    },
  ],
  "an error behind the first witness of an image": [
    "fails",
    { ...everyN("N > 0"), inv: "x \\in {0 \\div (20 - p) : p \\in 1..N}" },
  ],
  "an error before a false guard": [
    "fails",
    { ...everyN("N > 0"), next: "x' = 0 \\div (20 - N) /\\ N < 20", inv: "x = 0" },
  ],
  "operands that could be errors, but are none": [
    "proved",
    {
      ...everyN('N > 0 Has(v) == \\E r \\in {"a", "b"}, i \\in DOMAIN x : x[i] = <<r, v>>'),
      init: "x = <<>>",
      next: `\\/ \\E v \\in 1..N : ~Has(v) /\\ x' = Append(x, <<"a", v>>)
        \\/ x # <<>> /\\ x' = Tail(x) /\\ \\E b \\in BOOLEAN : Has(1) \\/ Has(2) \\/ Has(3) \\/ Has(N)`,
      inv: "{x[i][2] : i \\in DOMAIN x} \\subseteq 1..N /\\ \\A i, j \\in DOMAIN x : x[i] = x[j] => i = j",
    },
  ],
  "a bag that grows and shrinks": [
    "proved",
    {
      ...everyN("N > 0 INSTANCE Bags"),
      init: "x = EmptyBag",
      next: "\\E v \\in 1..N : x' = x (+) SetToBag({v}) \\/ x' = x (-) SetToBag({v})",
      inv: "DOMAIN x \\subseteq 1..N",
    },
  ],
  "a negative dividend": ["fails", { next: "x' = (x - 1) \\div 2", inv: "x = 0" }],
};

/** False for N = 0, which the `ASSUME` allows. */
export const ZERO: Small = {
  ...everyN("N \\in Nat"),
  init: "x = [i \\in 1..N |-> 0]",
  inv: "\\E i \\in 1..N : x[i] = 0",
};
