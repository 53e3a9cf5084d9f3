import { present } from "../../../../src/core/base/present.js";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { type Small, smallInput, TRAPS } from "./traps.js";

/** `inner` is the body of a module `A`, which the root module extends. */
export type Late = Small & { readonly inner?: string };

export function translatedFrom({ inner, ...small }: Late): TranslatedProof {
  const input = smallInput(small);
  const modules = [{ module: "A", name: "A.tla", text: `---- MODULE A ----\n${inner}\n====\n` }];
  const extended = inner ? { ...input, text: input.text.replace("EXTENDS", "EXTENDS A,"), modules } : input;
  return new TranslatedProof(compileInput(extended), { every: small.every });
}

/** x counts up to N. */
export const upToN = (inv: string, definitions = ""): Small => ({
  declarations: `CONSTANT N\n${definitions}`,
  config: "CONSTANT N = 2",
  every: ["N"],
  next: "x < N /\\ x' = x + 1",
  inv,
});
const checked = 'Low(k) == IF Assert(k < 9, "too many") THEN k ELSE 0';
const zeros = "x = [k \\in 1..2 |-> 0]";

/** On these, a fault of test/soundness/translator-faults.tsv changes a step or a claim only at large values. */
export const LATE: Readonly<Record<string, Late>> = {
  InstanceArgument: {
    inner: "EXTENDS Sequences CONSTANT Data",
    declarations: "I(d) == INSTANCE A WITH Data <- d",
    config: "CONSTANT Data = 1",
    init: "x = <<>>",
    next: "x' = Append(x, 1)",
    inv: "I(<<>>)!Len(x) < 600",
  },
  Folded: {
    inner: "EXTENDS Integers CONSTANT N Side == N Area == Side^2 + 1",
    declarations: "CONSTANT K I == INSTANCE A WITH N <- 3 More == N + 1 Other == K",
    config: "CONSTANTS N = 2 K <- More Side <- [A] Other",
    every: ["N"],
    inv: "x + I!Area < 1000",
  },
  Maximum: upToN(
    "N > 1000 => Pick({0}, LAMBDA b : Pick({1, 2}, LAMBDA c : b) = 2) = 0",
    present(TRAPS["a maximum whose test is that of another use"])[1].declarations,
  ),
  Selected: upToN(
    "1 \\in ToSet(SelectSeq(<<1, N>>, Ok))",
    'ToSet(s) == {s[i] : i \\in DOMAIN s} Ok(n) == Assert(n # 1234, "boom")',
  ),
  Remainder: upToN("N > 40 => (3 * N) % N > 0"),
  Difference: upToN("\\A k \\in (1..N) \\ (1..50) : k # 51"),
  Gap: upToN("N > 30 => \\E k \\in (0..N) \\cup {N + 2} : k = N + 1"),
  Count: upToN("N > 70 => Cardinality({x, N}) = 1"),
  Tiers: {
    ...upToN("x[1] = 0", "Tier(d) == CASE d > 8 -> 1 [] TRUE -> 0"),
    init: zeros,
    next: "x' \\in [1..2 -> {Tier(d) : d \\in 1..N}]",
  },
  Share: { ...upToN("x[1] >= 0"), init: zeros, next: "x' \\in [1..2 -> (0..4) \\cup {4 \\div (15 - 2 * N)}]" },
  Backlog: {
    declarations: "VARIABLE queue Alarm == CASE Len(queue) > 400 -> 9 [] TRUE -> 0",
    init: `queue = <<>> /\\ ${zeros}`,
    next: "queue' = Append(queue, 0) /\\ x' \\in [1..2 -> (0..1) \\cup {Alarm}]",
    inv: "x[1] < 2",
  },
  WithImage: { ...upToN("x \\in {0, 1}", checked), next: "\\E q \\in {Low(p) : p \\in 1..N} : x' = 1 - x" },
  InImage: upToN("0 \\in {Low(p) : p \\in 0..x}", checked),
  Table: upToN('"e" \\in {Zone[p] : p \\in 1..(x + 1)}', 'Zone == <<"e", "w", "e", "w", "e", "w">>'),
  InUnion: upToN("0 \\in {0} \\cup (1..Low(x))", checked),
  NonEmpty: upToN("{m \\in 0..x : Low(m) >= 0} # {}", checked),
  Pair: upToN('<<"vote", Low(x)>> # <<"ack", 0>>', checked),
  Order: upToN('\\E r \\in {"writer", "reader"} : IF r = "writer" THEN Low(x) >= 0 ELSE TRUE', checked),
  Swap: {
    ...upToN("x = 0 \\/ y = 1", "VARIABLE y"),
    init: "x = 0 /\\ y = 1",
    next: "IF N * N = 1369 THEN x' = y /\\ y' = x ELSE UNCHANGED <<x, y>>",
  },
  Primed: { ...upToN("x < 2", "Grows(a) == a < a'"), next: "x' \\in 0..2 /\\ (x' = 2 => N > 90 /\\ Grows(x))" },
  Recursion: upToN("N > 80 => F(N) > N", "RECURSIVE F(_) F(k) == IF k = 0 THEN 0 ELSE LET one == 1 IN one + F(k - 1)"),
  Pattern: upToN("\\A <<a, b>> \\in (1..N) \\X {1} : a < 500"),
  Old: { ...upToN("x[2] < 2"), init: zeros, next: "x' = IF N > 60 THEN [x EXCEPT ![2] = @ + 1] ELSE x" },
  Bounds: upToN("N > 20 => \\A k \\in 0..1 : \\A f \\in [1..N -> {0, 1 - k}] : f[1] = 0"),
  Assumed: upToN("x < 100", "ASSUME N \\div 2 < 100"),
  Quoted: upToN("x <= 64", "Fits(n) == n <= 64 \\/ TRUE ASSUME Fits(N)"),
};
