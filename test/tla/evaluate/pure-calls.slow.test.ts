import { describe, expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { oneOf, seeded } from "../../support/mutations.js";
import { modelOf } from "../packed/modules.js";
import { countedSearch, specOf, withoutWork } from "./counted-search.js";
import { LAZY_ARGUMENTS } from "./lazy-arguments.js";

/* `SEED` and `SPECS` set the first seed and the number of random modules. */

const FIRST = Number(process.env.SEED ?? 0);
const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 25) }, (_, at) => FIRST + at);

/** Makes a body costly. Its value is 0. */
const LOOPS = String.raw`Cardinality({i1 \in 0..1 : \E i2 \in 0..1 : \A i3 \in 0..1 : \E i4 \in 0..1 :
  \A i5 \in {i6 + 1 : i6 \in 0..1} : i1 + i2 + i3 + i4 + i5 + k < 0})`;

const DEFINITIONS = String.raw`VARIABLES x, y
N(n) == Cardinality({j \in 0..3 : j < n /\ \E h \in 0..3 : h = j})
Either(c, one, other) == IF c THEN one ELSE other
Has(S, e) == IF e \in S THEN 1 ELSE 0
Changed(key) == [<<1, N(key)>> EXCEPT ![key] = 0]
Quotients(n) == [j \in 1..3 |-> 6 \div (j - n)]
Costly(n) == Cardinality({j ^ 1 : j \in n..500})
RECURSIVE Endless(_)
Endless(n) == IF n ^ 1 < 0 THEN 0 ELSE Endless(n + 1)`;

/** Searches with and without the memo, and asserts that both find the same. */
function searchBoth(body: string, config = "") {
  const text = `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT P
Perms == Permutations(P)
${DEFINITIONS}
${body}
====`;
  const spec = specOf({ "M.tla": text, "M.cfg": `INIT Init NEXT Next CONSTANT P = {p1, p2} ${config}` });
  const plain = countedSearch(spec, false);
  const memoised = countedSearch(spec, true);
  expect(withoutWork(memoised), text).toEqual(withoutWork(plain));
  return { spec, plain, memoised };
}

const callOf = (body: string, argument: string): string => String.raw`Op(a, k) == (${body}) + ${LOOPS}
Init == x \in 0..2 /\ y = -1
Next == y = -1 /\ x' = x + 1 /\ y' = Op(${argument}, x)`;

describe.each(Object.entries(LAZY_ARGUMENTS))("an argument that %s stays lazy", (kind, rows) => {
  test.each(rows)("in %s, with %s", (body, argument, expected) => {
    const config = kind === "breaks symmetry" ? "SYMMETRY Perms" : "";
    const { spec, plain, memoised } = searchBoth(callOf(body, argument), config);
    const steps = memoised.outcomes
      .slice(3)
      .map((each) =>
        typeof each === "object" ? `${each.kind} at ${spec.source.slice(each.span)}` : `${each}`.slice(2),
      );
    const warnings = memoised.warnings.map(({ span }) => `warning at ${spec.source.slice(span)}`);
    expect([...steps, ...warnings, ...(memoised.hasEvents ? ["asymmetric"] : [])].join(", ")).toBe(expected);
    expect(memoised.powers).toBeLessThanOrEqual(3 * plain.powers);
    expect(memoised.work).toBeLessThan(3 * plain.work + 2000);
  });
});

test.each([
  ["a variable", "v' = a", "y"],
  ["an action", String.raw`a >= 0 /\ v`, String.raw`\E j \in {N(x)} : y' = j`],
])("a costly action assigns through %s that it receives", (_, body, argument) => {
  const { memoised } = searchBoth(String.raw`Op(v, a, k) == ${body} /\ ${LOOPS} = 0
Init == x \in 0..2 /\ y = -1
Next == y = -1 /\ x' = x /\ ENABLED Op(${argument}, N(x), x) /\ Op(${argument}, N(x), x)`);
  expect(memoised.outcomes.slice(3)).toEqual(["0 0", "1 1", "2 2"]);
});

test.each([
  ["k", "Print(x, N(x))", ""],
  ["a + a", "Print(x, N(x))", "0 1 2"],
  ["IF k = 1 THEN a ELSE 0", "Print(x, N(x))", "1"],
  ["Print(7, 0) + a", "Print(x, N(x))", "7 0 7 1 7 2"],
  ["a[2]", String.raw`[j \in 1..2 |-> Print(j, N(x))]`, "1 2 1 2 1 2"],
])("%s prints %s in the order of use", async (body, argument, expected) => {
  const printed: string[] = [];
  const onPrint = (line: string): void => void printed.push(line.slice(0, 1));
  await check(modelOf(`${DEFINITIONS}\n${callOf(body, argument)}`, "CHECK_DEADLOCK FALSE", { onPrint }));
  expect(printed.join(" ")).toBe(expected);
});

test.each(["RandomElement(0..99)", "100 * RandomElement(0..99) + a"])("%s draws in the order of use", (body) => {
  const argument = "RandomElement(N(x)..99)";
  const writtenOut = searchBoth(callOf(body.replace(/a$/, argument), "0")).plain;
  expect(writtenOut.faults).toEqual([]);
  expect(searchBoth(callOf(body, argument)).memoised.outcomes).toEqual(writtenOut.outcomes);
});

test("an unused entry is not evaluated through an infinite function", () => {
  const { memoised } = searchBoth(String.raw`Op(a, k) == Len(a[1]) + ${LOOPS}
Init == x = 0 /\ y = 0
Next == \E g \in {[n \in Nat |-> [<<x>> EXCEPT ![n] = 0]]} : x' = x /\ y' = Op([j \in 1..2 |-> g[j]], x)`);
  expect(memoised).toMatchObject({ states: 2, warnings: [] });
});

test("the work does not double with each nested call that goes back to names", () => {
  const workAt = (depth: number): number =>
    searchBoth(callOf("a", `${"Op(".repeat(depth)}1 \\div N(x)${", x)".repeat(depth)}`)).memoised.work;
  expect(workAt(12)).toBeLessThan(10 * workAt(6));
});

test.each([String.raw`(0..3) \ {N(x % 2)}`, String.raw`{j \in 0..3 : j # N(x % 2)}`, "0..N(x % 2)"])(
  "a costly operator runs once for each value of %s",
  (argument) => {
    const { memoised } = searchBoth(String.raw`Op(a) == LET k == Has(a, 1) IN k ^ 1 + ${LOOPS}
Init == x \in 0..19 /\ y = -1
Next == y = -1 /\ x' = x /\ y' = Op(${argument})`);
    expect(memoised).toMatchObject({ states: 40, powers: 2 });
  },
);

/** `$N` is a number, `$F` a function, `$S` a set, `#` a new name. The last ones can fail, warn or be infinite. */
const FORMS = {
  N: String.raw`N($N) ; $N + $N ; IF $N > 1 THEN $N ELSE $N ; Either($N = 1, $N, $N) ; $F[1] ; $F[1 + ($N % 2)] ;
    Has($S, $N) ; Has(DOMAIN $F, $N) ; Cardinality({$F[#] : # \in 1..($N % 3)}) ; LET # == $N IN # * # ;
    6 \div $N ; Len(Changed($N))`,
  F: String.raw`[# \in 1..2 |-> # + $N] ; [# \in 1..3 |-> N($N)] ; <<N($N), $N>> ; Either($N > 0, $F, $F) ;
    [g |-> $F].g ; [$F EXCEPT ![$N] = $N] ; [# \in Nat |-> # + $N] ; [# \in 1..3 |-> 6 \div (3 + $N - #)] ;
    [# \in 1..3 |-> Changed(#)[1] + $N]`,
  S: String.raw`{# \in $S : # > $N} ; {# + $N : # \in 0..1} ; $S \cup $S ; 0..N($N) ; DOMAIN $F ; Nat \ {$N}`,
};
const IN_BODY = { N: "a ; a ; k ; f[2]", F: "f", S: "s" };
const IN_CALL = { N: "x % 3 ; y ; N(x) ; c", F: String.raw`<<y, c>> ; [# \in 1..2 |-> x % (# + 1)]`, S: "{y, c}" };

function randomCalls(seed: number): string {
  const random = seeded(seed);
  let names = 0;
  const fill = (form: string, leaves: typeof FORMS, depth: number): string =>
    form.replaceAll("#", `v${names++}`).replace(/\$([NFS])/g, (_, sort: keyof typeof FORMS) => {
      const forms = (depth > 0 ? FORMS : leaves)[sort].split(/ ;\s+/);
      return `(${fill(oneOf(random, forms), leaves, depth - 1)})`;
    });
  const call = (number = "$N"): string => fill(`Op(${number}, $F, $S, c)`, IN_CALL, 1 + random(2));
  const body = oneOf(random, ["$N + $N", "$N + a + f[1] + Has(s, 1)", "Has({f}, f) + Has({s}, s) + a + $N"]);
  return String.raw`Op(a, f, s, k) == ${fill(body, IN_BODY, 2)} + ${LOOPS}
Init == x \in 0..5 /\ y \in 0..2
Next == \E c \in 1..2 : \/ x' = x /\ y' = ${call()} % 3
                        \/ y' = y /\ x' = (x + c) % 6 /\ ${call()}' % 2 = 0
Inv == \E c \in 1..2 : ${call(call())} % 3 = y`;
}

test.each(SEEDS)("the memo changes no value, error or warning in the calls of seed %i", (seed) => {
  expect(searchBoth(randomCalls(seed), "INVARIANT Inv").memoised.states).toBe(18);
});

test.each([
  ["a call", "Heard(link)"],
  ["a part of a call", "Boxes(link)[1]"],
  ["a part of a name", "boxes[1]"],
  ["a function constructor", String.raw`[q \in 1..2 |-> IF q \in link[1] THEN x + q ELSE 0]`],
  ["a constructor with EXCEPT", String.raw`[q \in 1..2 |-> [Box(link[1]) EXCEPT ![1] = @][q]]`],
  ["a call of a function constructor", "Box(link[1])"],
])("a costly operator runs about once for each value of %s", (_, argument) => {
  const { plain, memoised } = searchBoth(String.raw`Box(from) == [q \in 1..2 |-> IF q \in from THEN x + q ELSE 0]
Boxes(link) == [p \in 1..3 |-> Box(link[p])]
Heard(link) == SelectSeq(Boxes(link)[1], LAMBDA m : m >= 0)
Op(box) == LET k == Cardinality({box[q] : q \in DOMAIN box} \ {0}) IN k ^ 1 + ${LOOPS}
Init == x = 0 /\ y = {}
Next == x < 3 /\ x' = x + 1
        /\ y' = {LET boxes == Boxes(link) IN Op(${argument}) : link \in [1..3 -> SUBSET (1..2)]}`);
  const distinctArguments = 10;
  expect(memoised.outcomes.at(-1)).toBe("3 {0, 1, 2}");
  expect(plain.powers).toBe(3 * 64);
  expect(memoised.powers).toBeLessThanOrEqual(2 * distinctArguments);
});
