import { oneOf, seeded } from "../../support/mutations.js";
import type { RandomModel } from "../temporal/random-temporal.js";

/* Random modules that name or order the values of their `SYMMETRY`. Most of them are symmetric all the same. */

const DEFINITIONS = String.raw`Least == CHOOSE q \in P : \A r \in P : f[q] <= f[r]
First == CHOOSE q \in s \cup {Least} : TRUE
RECURSIVE Sum(_), Digits(_)
Sum(S) == IF S = {} THEN 0 ELSE LET q == CHOOSE q \in S : TRUE IN f[q] + Sum(S \ {q})
Digits(S) == IF S = {} THEN 0 ELSE LET q == CHOOSE q \in S : TRUE IN f[q] + 3 * Digits(S \ {q})
Weight[q \in P] == IF q = a THEN 1 ELSE 0`;

const NUMBERS = {
  harmless: [
    "x",
    "f[Least]",
    "Sum(s)",
    "f[a] + f[b] + f[c]",
    "FoldSet(LAMBDA q, sum : f[q] + sum, 0, s)",
    "FoldSet(LAMBDA q, most : IF f[q] > most THEN f[q] ELSE most, 0, s)",
    "Len(SetToSeq(s))",
    "Cardinality({q \\in P : q # Least /\\ f[q] = f[Least]})",
    "(IF ENABLED (f' = [f EXCEPT ![Least] = 0] /\\ f' # f) THEN 1 ELSE 0)",
  ],
  telling: ["f[First]", "Digits(s)", "f[b]", "Weight[Least]", "FoldSet(LAMBDA q, last : f[q], 0, s)"],
};

export function randomEvents(seed: number): RandomModel {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const isTelling = (): boolean => random(10) === 0;
  // A telling part mostly applies only in a few late states.
  const number = (): string =>
    isTelling()
      ? `(IF x = 2 /\\ Cardinality(s) = ${1 + random(3)} THEN ${oneOf(random, NUMBERS.telling)} ELSE 0)`
      : `(${oneOf(random, NUMBERS.harmless)})`;
  const test = (): string => `${number()} ${oneOf(random, ["<", "#", "#"])} ${1 + random(5)}`;
  const action = (): string => {
    const member = random(8) === 0 ? "Least" : "p";
    const [changed, rest] = oneOf(random, [
      [`f' = [f EXCEPT ![${member}] = (@ + 1) % 3]`, "s, x"],
      [`f' = [f EXCEPT ![p] = ${number()} % 3]`, "s, x"],
      [`s' = s \\cup {${member}}`, "f, x"],
      [`x' = (${number()} + 1) % 3`, "f, s"],
    ]);
    return `(\\E p \\in ${oneOf(random, ["P", "P", "P \\ s", "s"])} : ${test()} /\\ ${changed} /\\ UNCHANGED <<${rest}>>)`;
  };
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, SequencesExt, TLC
CONSTANTS a, b, c
VARIABLES f, s, x
P == {a, b, c}
${DEFINITIONS}
Init == f = [p \in P |-> 0] /\ s = {} /\ x = 0
Grow == \E p \in P : s' = s \cup {p} /\ x' = (x + 1) % 3 /\ f' = [f EXCEPT ![p] = x]
Next == Grow \/ ${Array.from({ length: 3 }, action).join("\n  \\/ ")}
Perms == Permutations(P)
Seen == <<f, s, x>>
Safe == ${number()} + ${number()} < ${6 + random(8)}
Inside == ${test()}
Allowed == x' = x \/ ${test()}
Steady == [][x' = x \/ (${number()})' < 7]_x
====`;
  const further = ["CONSTRAINT Inside", "ACTION_CONSTRAINT Allowed", "PROPERTY Steady", "VIEW Seen"];
  const config = [
    "CONSTANTS a = a b = b c = c INIT Init NEXT Next CHECK_DEADLOCK FALSE SYMMETRY Perms INVARIANT Safe",
    ...further.filter(() => random(4) === 0),
  ];
  return { "M.tla": text, "M.cfg": config.join("\n") };
}
