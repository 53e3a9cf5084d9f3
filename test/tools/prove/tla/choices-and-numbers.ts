import type { Small } from "./traps.js";

const raw = String.raw;

type Cases = Readonly<Record<string, readonly ["proved" | "fails" | "undecided", Small]>>;

const ANY = raw`Any1(T) == CHOOSE t \in T : TRUE`;
const any = { declarations: ANY };
const everyS = (value: string, declarations = "") => ({
  declarations: `CONSTANT S ${declarations}`,
  config: `CONSTANT S ${value}`,
  every: ["S"],
});
const anyOfS = everyS("= {s1, s2}", ANY);
const numbers = everyS("= {1, 2, 3}");
const allocator = (all: string) => ({
  init: `x = [free |-> ${all}, used |-> {}]`,
  next: raw`x.free # {} /\ LET b == Any1(x.free) IN x' = [free |-> x.free \ {b}, used |-> x.used \cup {b}]`,
  inv: raw`x.free \cap x.used = {}`,
});
const lock = (none: string) => ({
  init: raw`x = [owner |-> ${none}, in |-> {}]`,
  next: raw`\E p \in S : \/ x.owner = ${none} /\ x' = [owner |-> p, in |-> x.in \cup {p}]
                     \/ x.owner = p /\ x' = [owner |-> ${none}, in |-> x.in \ {p}]`,
  inv: raw`\A p \in x.in : x.owner = p /\ x.owner # ${none}`,
});

export const CHOICES: Cases = {
  "a LET that is used twice": ["proved", { ...any, ...allocator("1..3") }],
  "the same for every set": ["proved", { ...anyOfS, ...allocator("S") }],
  "the same candidates in a step and a claim": [
    "proved",
    {
      ...anyOfS,
      init: raw`\E p, q \in S : x = [up |-> {p, q}, head |-> Any1({q, p})]`,
      next: raw`\E p \in S : x' = [up |-> x.up \cup {p}, head |-> CHOOSE q \in S : q = p \/ q \in x.up]`,
      inv: "x.head = Any1(x.up)",
    },
  ],
  "a choice for each key": [
    "proved",
    {
      ...anyOfS,
      init: raw`x = [p \in S |-> p]`,
      next: raw`\E q \in S : x' = [p \in S |-> Any1({x[p], q})]`,
      inv: raw`x \in [S -> S]`,
    },
  ],
  "candidates without a bound": ["proved", { ...any, next: "x' = Any1({x + 1, x + 2})", inv: "x >= 0" }],
  "a choice inside a quantifier over sets": [
    "undecided",
    { ...anyOfS, inv: raw`x = 0 /\ Cardinality(S) > 40 => \E p \in S : \A T \in SUBSET S : T # {} => Any1(T) = p` },
  ],
  "a violation by TLC's choice": [
    "fails",
    { ...any, next: `x' = IF Any1({"zz", "aa"}) = "zz" THEN 1 ELSE 0`, inv: "x = 0" },
  ],
  "no candidate after several": [
    "fails",
    { ...any, init: "x = 1..3", next: raw`x' = x \ {Any1(x)}`, inv: raw`x \subseteq 1..3` },
  ],
  "a choice among sequences": ["undecided", { ...any, init: "x = Any1({<<>>, <<1>>})", inv: "Len(x) = 0" }],
};

export const NUMBERS: Cases = {
  "0 for none": ["proved", { ...numbers, ...lock("0") }],
  "0 for none, although it can be an element": [
    "fails",
    { ...everyS("= {1, 2}", raw`ASSUME S \subseteq Nat`), ...lock("0") },
  ],
  "a negative element": [
    "fails",
    { ...everyS("= {1, 2}", raw`ASSUME S \subseteq Int`), init: raw`x \in S`, inv: "x >= 0" },
  ],
  "an element by a literal": ["fails", { ...numbers, init: "x = 1", inv: raw`x \in S` }],
  "an assumed element": ["proved", { ...everyS("= {1, 2}", raw`ASSUME 1 \in S`), init: "x = 1", inv: raw`x \in S` }],
  "no gap": ["fails", { ...everyS("<- Few", "Few == 1..3"), init: raw`x \in S`, inv: "x <= Cardinality(S)" }],
  "two sets that overlap": [
    "fails",
    {
      declarations: "CONSTANTS S, T",
      config: "CONSTANTS S = {1} T = {2}",
      every: ["S", "T"],
      init: raw`x \in S`,
      inv: raw`x \notin T`,
    },
  ],
  "a maximum": [
    "proved",
    {
      ...everyS("= {10, 20}"),
      next: raw`x' = CHOOSE m \in S : \A n \in S : n <= m`,
      inv: raw`x = 0 \/ \A p \in S : p < x + 1`,
    },
  ],
};

/** Each claim is inductive if `CHOOSE` takes the least candidate, and false for another choice. */
export const ONLY_FOR_TLC: Readonly<Record<string, Small>> = {
  "another candidate without a bound": { ...any, next: "x' = Any1({x - 1, x + 1})", inv: "x <= 0" },
  "another candidate in Init": { ...any, init: "x = Any1(1..2)", inv: "x = 1" },
  "another candidate under a negation": { ...any, inv: "~(Any1(1..2) = x + 2)" },
  "another Boolean": { ...any, inv: "x = 0 => ~Any1(BOOLEAN)" },
  "another candidate in ENABLED": { ...any, inv: raw`ENABLED (Any1(1..2) = 1 /\ x' = 1)` },
  "an error for another candidate": { ...any, next: "x' = <<0>>[Any1(1..2)]", inv: "x = 0" },
  "a choice that comes from no order": { ...any, inv: raw`x = 0 /\ Any1(1..3) = 1 => 1 = CHOOSE k \in 1..3 : k < 3` },
  "bindings that choose differently": {
    ...any,
    next: "x' = x + 1",
    inv: raw`\A k \in 0..x : k > 500 => Any1({k, k + 1}) - k = Any1({x, x + 1}) - x`,
  },
  "a choice that is the least only for TLC": {
    ...everyS("= {1, 2}", ANY),
    init: "x = Any1(S)",
    inv: raw`\A p \in S : x <= p`,
  },
};
