import { describe, expect, test } from "vitest";
import { check } from "../../../../src/features/assembly/check.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { Untranslatable } from "../../../../src/tools/prove/tla/translate/translation.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { inputOf } from "./beside-check.js";

function translated(body: string, every: readonly string[] = []) {
  const head = "EXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt, SequencesExt, Bags\nCONSTANTS N, S, Nil";
  const config = "CONSTANTS N = 2 S = {s1, s2} Nil = Nil INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE";
  const model = compileInput(inputOf(`${head}\nVARIABLES i, x\n${body}`, config));
  return { model, translation: translate(model.spec, { every }) };
}

const claiming = (claim: string, more = "") =>
  `${more}\nInit == i = 3 /\\ x = [k \\in 1..2 |-> {k}]\nNext == UNCHANGED <<i, x>>\nInv == ${claim}`;
const run = (text: string) => check(new Problem({ text }).model, { engine: "reference" });
const rows = (text: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => line.split(" ; ") as [string, string]);

/** A first value, and a step for i = 1, 2 and 3. */
const STEPS = String.raw`
<<>> ; x' = (2 * i :> i) @@ x
<<>> ; \E s \in S : x' = (s :> IF i = 1 THEN Nil ELSE i) @@ x
[k \in 1..2 |-> 0] ; x' = IF i = 2 THEN Append(x, i) ELSE [x EXCEPT ![i + 2] = 7, ![1] = @ + 1]
[k \in {"a", "b"} |-> 0] ; x' = IF x = [a |-> 0, b |-> 0] THEN [a |-> 1] ELSE [x EXCEPT !.b = 2, !.a = i]
[a |-> 0, b |-> 1] ; \E k \in {"a", "b", "c"} : x' = [x EXCEPT ![k] = x[k] + 1]
<<0, "a">> ; x' = [x EXCEPT ![1] = i, ![3] = 0]
Nil ; x' \in S \/ x' \in SUBSET S
[s \in S \cup {Nil} |-> Nil] ; \E s \in DOMAIN x : x' = [x EXCEPT ![s] = IF @ = Nil THEN [n |-> i] ELSE @]
{} ; x' = {m \in x : m.t = "a"} \cup {[t |-> "a", n |-> i], [t |-> "b"]}
[k \in {1, 3} |-> <<>>] ; x' = [x EXCEPT ![i] = Append(@, i)]
[k \in 1..2 |-> <<0>>] ; x' = [x EXCEPT ![i][i] = 5]
<<>> ; x' \in UNION {[1..n -> S] : n \in 0..2} /\ x' \in Seq(S)
<<>> ; x' \in [2..(i % 4) -> {0, 2}]
<<>> ; x' \in [S -> {<<>>, <<i>>}]
<<>> ; x' \in SeqOf({i}, 2)
<<3, 1>> ; x' = SelectSeq(Reverse(x) \o <<i>>, LAMBDA n : n # 2)
<<3, 1, 3>> ; x' = Append(x, Len(SelectSeq(x, LAMBDA n : n > i)))
<<3, 1, 3>> ; x' = LET s == SelectSeq(x, LAMBDA n : n > i) IN Append(x, Cardinality({s[k] : k \in DOMAIN s}))
<<3, 1, 4>> ; x' = LET s == SelectSeq(x, LAMBDA n : n > i) IN Append(x, SumSet({s[1] : k \in DOMAIN s} \cup DOMAIN s))
0 ; x' = FoldLeft(LAMBDA a, b : 2 * a - b, x, <<i, 1>>) + SumSet(1..i) + Max({i, 2})
Nil ; x' = IF x \in STRING THEN "b" ELSE "a"
EmptyBag ; x' = (x (+) SetToBag({i, 1})) (-) SetToBag({2})
0 ; x' = LET f[n \in Nat] == IF n = 0 THEN 1 ELSE 2 * f[n - 1] IN f[i % 3]
0 ; x' = LET f[n \in 1..4] == IF n = 1 THEN x ELSE n * n + f[n - 1] IN f[i]
0 ; x' = LET f[T \in SUBSET (1..i)] == IF T = {} THEN x ELSE LET n == CHOOSE n \in T : TRUE IN n + f[T \ {n}] IN f[2..i]
{} ; x' = LET RECURSIVE F(_, _) F(k, T) == IF T = {} THEN x ELSE LET n == CHOOSE n \in T : TRUE IN {k * n} \cup F(k, T \ {n}) IN F(i, 1..i)
<<5>> ; x' = LET RECURSIVE F(_) F(s) == IF s = <<>> THEN <<i>> ELSE Append(F(Tail(s)), Head(s) + Len(s)) IN F(x)
<<5>> ; x' = LET RECURSIVE F(_) F(s) == IF Len(s) = 0 THEN i ELSE Head(s) + F(Tail(s)) IN Append(x, F(x))
<<5>> ; x' = LET RECURSIVE F(_) F(s) == IF s = <<>> THEN i ELSE Head(s) - F(Tail(s)) IN Append(x, F(x))
<<>> ; x' = LET RECURSIVE F(_) F(n) == IF n = 0 THEN x ELSE Append(F(n - 1), n) IN F(i)
0 ; x' = Quantify(1..i, LAMBDA n : n > x)
0 ; x' = (CHOOSE a \in {x, i, 2} : \A b \in {x, i, 2} \ {a} : a > b) + CHOOSE a \in {i, 9} : \A b \in {5, 9} : a <= b
[s \in S |-> 0] ; \E s \in S : x' = (s :> i) @@ x
[k \in 1..2 |-> 0] ; x' = (i :> i) @@ x
0 ; x' = LET f[n \in 0..3] == IF n = 1 THEN 1 ELSE IF n = 0 THEN 1 ELSE n * f[n - 1] IN f[i % 3]
0 ; x' = 2^(i - 1) + 10^i
0 ; x' = CASE i < 3 -> i [] i = 2 -> 2 [] OTHER -> (x - 7) % N
{} ; x' = UNION {{n \div k} : n, k \in {m \in 0..i : m > 0}}
0 ; x' = Cardinality(Permutations(1..3)) + i
0 ; (x' = x + 1 /\ i' = x) \cdot (x' = 2 * x + i /\ i' \in 1..4)
0 ; x' = IF ENABLED (\E n \in 1..i : x' = n /\ x' > 1) THEN 1 ELSE 2`;

describe("a translation", () => {
  test.each(rows(STEPS))("has the states of x = %s and %s", async (first, step) => {
    const body = `Init == i = 1 /\\ x = ${first}\nNext == i < 4 /\\ (${step}) /\\ i' = i + 1\nInv == i > 0`;
    const { model, translation } = translated(body);
    const { counts } = await check(model, { engine: "reference" });
    expect(await run(translation.text)).toMatchObject({ status: "holds", counts: { states: counts.states } });
    const guard = new Guard(model.spec, translation);
    expect(guard.confirm(new Problem({ text: translation.text })).difference).toBeUndefined();
  });

  test.each([
    "x[i] \\subseteq Int",
    "x[i] # Nil",
    "Nil \\notin x[i]",
    "{n \\in x[i] : n = Nil} = {}",
    "IsFiniteSet(x[i])",
    "(IF i = 3 THEN [k \\in 1..2 |-> Nil] ELSE x)[i] = Nil",
    "DOMAIN <<x, x>>[i] = 1..2",
    "[<<[a |-> 0]>>[i] EXCEPT !.a = 1] = [a |-> 1]",
    "[k \\in 1..2 |-> 0][i] = 0",
    "<<{}, {}>>[i] \\subseteq {}",
    "(1 :> 0 @@ 4 :> 0)[i] # 1",
    "UNION <<{{}}, {{}}>>[i] = {}",
    "[<<[a |-> 0, b |-> 0]>>[i] EXCEPT !.a = 1, !.b = 2] = [a |-> 1, b |-> 2]",
    "\\E <<a, b>> \\in {<< <<1, 2>> >>[k] : k \\in {i}} : TRUE",
    "[k \\in (1..(2^30 + 2^30)) \\cup {2} |-> 0][i * 2^30] = 0",
    "LET f[n \\in 1..9] == IF n = 0 THEN 0 ELSE 1 + f[n - 1] IN f[3 * i] = 9",
    "LET RECURSIVE F(_) F(n) == IF n = 4 THEN 0 ELSE 1 + F(n - 1) IN F(i) = 0",
  ])("concludes nothing from the type of an undefined value: %s", async (claim) => {
    expect((await run(translated(claiming(claim)).translation.text)).status).toBe("fails");
  });

  test.each([
    ["\\A m \\in Nat : m > i => \\A n \\in Nat : m + n > i", true],
    ["\\A m \\in Nat : ~ \\E n \\in Nat : m + n < 0", true],
    ["\\A m \\in Nat : (\\A n \\in Nat : n <= m) => i = 0", false],
    ["\\A m \\in Nat : (\\A n \\in Nat : n <= m) = FALSE", false],
    ["\\E m \\in Nat : Nat \\subseteq 0..m", false],
    ["\\E m \\in Nat : m + 1 \\notin {n + 0 : n \\in Nat}", false],
    ["\\A f \\in [S -> SUBSET Nat] : \\A s \\in S : IsFiniteSet(f[s])", false],
    ["Cardinality(Permutations(1..N)) = 2", false],
    ["FoldSet(LAMBDA a, b : a - b, 0, {1, 2}) = 1", false],
  ])("takes %s: %s", (claim, isTaken) => {
    expect(translated(claiming(claim), ["N"]).translation.claims).toHaveLength(isTaken ? 1 : 0);
  });

  test.each([
    ["N \\in Nat", "TRUE", 0],
    ["N \\in Nat \\ {0}", "TRUE", 1],
    ["{N} \\subseteq Nat", "TRUE", 0],
    ["N > -3", "TRUE", -2],
    ["N \\in Int", "TRUE", 1],
    ["N \\in Nat", "[k \\in 1..N |-> {}] # x", 1],
  ])("under %s and with the claim %s starts at %i", (assumption, claim, least) => {
    const { constants } = translated(claiming(claim, `ASSUME ${assumption}`), ["N"]).translation;
    expect(constants).toMatchObject([{ name: "N", least }]);
  });

  test.each([2, 300])("takes no model value for what lies outside the domain 1..%i", async (size) => {
    const init = `i = 0 /\\ x = [k \\in 1..${size} |-> IF k = 1 THEN Nil ELSE k]`;
    const { text } = translated(`Init == ${init}\nNext == UNCHANGED <<i, x>>\nInv == x[i] = Nil`).translation;
    expect((await run(text)).status).toBe("fails");
  });

  test("lets one constant name an element of a set that varies", () => {
    const config = "CONSTANTS S = {s1, s2} a = s2 b = s1 INIT Init NEXT Next INVARIANTS One Two";
    const body = "CONSTANTS S, a, b ASSUME a \\in S /\\ b \\in S VARIABLE x Init == x = a Next == x' = x";
    const { spec } = compileInput(inputOf(`${body} One == x = a Two == x # b`, config));
    expect(translate(spec, { every: ["S"] })).toMatchObject({
      sorts: [{ first: "a", elements: [{ variant: "s2" }, { variant: "s1" }] }],
      claims: [{ name: "One" }],
      refusedClaims: [{ name: "Two" }],
    });
  });

  test("keeps similar names apart", async () => {
    const { text } = translated(
      claiming('"Nil" # Nil /\\ \\A s \\in {"a b", "a_b"} : s \\notin {"ab", "ab2"}'),
    ).translation;
    expect((await run(text)).status).toBe("holds");
  });
});

test.each([
  "n - F(k, T \\ {n})",
  "n + 2 * F(k, T \\ {n})",
  "n * Cardinality(T) + F(k, T \\ {n})",
  "n * k + F(k + 1, T \\ {n})",
  "n + F(k, T \\ {n, 2})",
  "(IF 2 \\in T THEN n ELSE 0) + F(k, T \\ {n})",
  "(CHOOSE m \\in T : m > 1) + F(k, T \\ {n})",
])("a recursion with the step %s depends on the order, and is no sum", (step) => {
  const sum = `RECURSIVE F(_, _)\nF(k, T) == IF T = {} THEN 0 ELSE LET n == CHOOSE n \\in T : TRUE IN ${step}`;
  expect(translated(claiming("F(1, 1..i) > 0", sum)).translation.refusedClaims).toHaveLength(1);
});

test.each([
  ["RECURSIVE G(_) G(k) == [n \\in 0..k |-> IF n = 0 THEN <<0>> ELSE <<Cardinality(DOMAIN G(n - 1))>>]", "G(9)[i][1]"],
  ["H(Op(_), v) == LET RECURSIVE F(_) F(n) == IF n = 0 THEN Op(n) ELSE F(n - 1) IN F(v)", "H(LAMBDA a : a', i)"],
  ["Or(a, b) == a \\/ b", "0 /\\ \\A k \\in 1..i : Or(x = 0, Assert(k < 25, 0))"],
])("refuses what only looks like a simpler form: %s", (definition, value) => {
  const body = `${definition}\nInit == i = 0 /\\ x = 0\nNext == i' = i + 1 /\\ x' = ${value}\nInv == i >= 0`;
  expect(() => translated(body)).toThrow(Untranslatable);
});
