import { expect, test } from "vitest";
import { compileTla } from "../../../src/features/assembly/tla/index.js";

/* A set has many forms, and operators have a shortcut for many pairs of them. Each agrees with plain listing. */

const FAMILIES = {
  numbers: String.raw`{}; {2}; {0, 3}; 1..2; 1..3; 2..5; -1..1; 3..2; (1..2) \cup {5}; (0..3) \ {1}; (-1..2) \cap Nat;
    (0..2000) \cap (-5..3); {k \in 0..5 : k % 2 = 1}`,
  sets: String.raw`{{}}; {{1}, 1..2}; SUBSET {1}; SUBSET (1..2); SUBSET {2, 3}; (SUBSET (1..2)) \ {{}};
    (SUBSET {1}) \cup (SUBSET {3}); (SUBSET (1..2)) \cap (SUBSET (2..3))`,
  tuples: String.raw`{<<1, 2>>, <<>>}; {1} \X (1..2); (1..2) \X {2}; {1} \X {}; [1..2 -> 1..2]; [{1} -> 1..2];
    [{} -> {}]; [1..2 -> {1}] \cup [1..3 -> {2}]; [1..2 -> 1..2] \cap Seq({2})`,
  records: String.raw`{[a |-> 1]}; [a : 1..2]; [a : {1}, b : 1..2]; [b : {2}, a : 1..2]; [{"a", "b"} -> 1..2];
    [a : {2}] \cup [b : {2}]`,
};

const LAWS = String.raw`
Has(S, e) == \E k \in S : k = e
Listed(S) == {k : k \in S}
All == {e : e \in UNION {Listed(Form(i)) : i \in Forms}}
Is(S, P(_)) == /\ \A e \in All : (e \in S) = P(e) /\ Has(S, e) = P(e)
               /\ Cardinality(S) = Cardinality({e \in All : P(e)})
Agree(A, B) ==
  /\ Is(A, LAMBDA e : Has(A, e))
  /\ Is(A \cup B, LAMBDA e : Has(A, e) \/ Has(B, e))
  /\ Is(UNION {A, B}, LAMBDA e : Has(A, e) \/ Has(B, e))
  /\ Is(A \cap B, LAMBDA e : Has(A, e) /\ Has(B, e))
  /\ Is(A \ B, LAMBDA e : Has(A, e) /\ ~Has(B, e))
  /\ (A \subseteq B) = \A e \in A : Has(B, e)
  /\ (A \in SUBSET B) = \A e \in A : Has(B, e)
  /\ (A = B) = \A e \in All : Has(A, e) = Has(B, e)
  /\ (A = B) = (Cardinality({A, B}) = 1)
ASSUME \A i, j \in Forms : Assert(Agree(Form(i), Form(j)), <<i, j>>)`;

function errorsOf(body: string): string[] {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====`;
  const { diagnostics } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "" } });
  return diagnostics.map(({ message }) => message);
}

test.each(Object.entries(FAMILIES))("all forms of sets of %s obey the same laws", (_, family) => {
  const arms = family.split(/;\s*/).map((form, at) => `i = ${at + 1} -> ${form}`);
  expect(errorsOf(`Forms == 1..${arms.length}\nForm(i) == CASE ${arms.join(" [] ")}${LAWS}`)).toEqual([]);
});

test("a false law is reported", () => {
  expect(errorsOf(`Forms == 1..2\nForm(i) == {i}${LAWS.replace("~Has", "Has")}`)).toHaveLength(1);
});
