import type { CheckResult } from "../../../src/core/contracts/result.js";

/** A module with the variable `x`, and the verdict of `check`. */
export interface VerdictCase {
  readonly name: string;
  readonly body: string;
  readonly config: string;
  /** `holds`, `fails`, `undecided`, the kind of an error of evaluation, or the code of a refusal. */
  readonly verdict: string;
  readonly states?: number;
}

const r = String.raw;
export const INV = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE";
export const LIVE = "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE";
export const CYCLE = "Init == x = 0\nNext == x' = (x + 1) % 6";
/** Stops at x = 2, where its step changes nothing. */
const CLIMB = "Climb == x' = IF x < 2 THEN x + 1 ELSE x\nLive == <>(x = 9)";

/** The modules that the cases can name. */
export const MODULES: Readonly<Record<string, string>> = {
  Gauge: r`EXTENDS Naturals
VARIABLE v
Now == v
Avoids(S) == Now >= 0 /\ \A i \in S : i # Now`,
  Counter: r`EXTENDS Naturals
VARIABLE x
Step == x < 9 /\ x' = x + 1
Spec == x = 0 /\ [][Step]_x /\ WF_x(Step)`,
  Fairly: "VARIABLE x\nFair(A) == WF_x(A)",
  Nested: "VARIABLE u\nInner == INSTANCE Fairly WITH x <- u\nFair(A) == Inner!Fair(A)",
  Cell: r`VARIABLES v, w
Set == v' = 1
Can(A) == ENABLED A
CanWith(A) == ENABLED (A /\ v' = 2)
CanFrom(P) == ENABLED (P /\ v' = 2)
Both == ENABLED (v' = 1 /\ w' = 2)
With(Op(_)) == Op(Set)`,
};

export function moduleText(name: string, body: string): string {
  return `---- MODULE ${name} ----\n${body}\n====\n`;
}

export function rootText({ body }: Pick<VerdictCase, "body">): string {
  const rest = body.startsWith("EXTENDS") ? body.replace("EXTENDS", ",") : `\nVARIABLE x\n${body}`;
  return moduleText("M", `EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, SequencesExt${rest}`);
}

export function verdictOf({ faults, status, claims, gaps = [] }: CheckResult): string | undefined {
  const last = claims.at(-1);
  if (faults[0] !== undefined || status !== "incomplete") return faults[0]?.fault.kind ?? status;
  const isOfSample = gaps.some(({ code, reason }) => code === "random sample" && reason === last?.reason);
  return isOfSample ? "true of the sample" : last?.status;
}

export function row(name: string, verdict: string, config: string, body: string, states?: number): VerdictCase {
  return { name, verdict, config, body, ...(states !== undefined && { states }) };
}

function ofCell(name: string, verdict: string, mapping: string, claim: string): VerdictCase {
  return row(name, verdict, INV, `C == INSTANCE Cell WITH ${mapping}\n${CYCLE}\nInv == ${claim}`);
}

function ofFairness(name: string, verdict: string, instance: string): VerdictCase {
  return row(
    name,
    verdict,
    LIVE,
    r`${instance}
${CLIMB}
Spec == x = 0 /\ [][Climb]_x /\ I!Fair(Climb)`,
  );
}

export const INSTANCES: readonly VerdictCase[] = [
  row(
    "a definition reads an instance argument in two sites",
    "fails",
    INV,
    r`G(p) == INSTANCE Gauge WITH v <- p
${CYCLE}
Inv == G(x + 1)!Avoids({4, 9})`,
    4,
  ),
  row(
    "a definition reads a LET around its instance in two sites",
    "fails",
    INV,
    r`${CYCLE}
Inv == LET p == x + 1  G == INSTANCE Gauge WITH v <- p IN G!Avoids({4, 9})`,
    4,
  ),
  row(
    "the configuration replaces a fair action",
    "fails",
    `${LIVE} CONSTANT Step <- [Counter] Climb`,
    `INSTANCE Counter\n${CLIMB}`,
  ),
  row(
    "two extended modules declare the variable",
    "fails",
    "SPECIFICATION Whole PROPERTY Live",
    r`EXTENDS Counter, Fairly
${CLIMB}
Whole == x = 0 /\ [][Climb]_x /\ Fair(Climb)`,
  ),
  ofFairness("an action is passed to fairness", "fails", "I == INSTANCE Fairly"),
  ofFairness("the variable is replaced through a definition", "fails", "Own == x\nI == INSTANCE Fairly WITH x <- Own"),
  ofFairness("an action is passed through two instances", "fails", "I == INSTANCE Nested WITH u <- x"),
  ofFairness("an action is passed to fairness about an expression", "E1007", "I == INSTANCE Fairly WITH x <- x + 1"),
  ofFairness("the outer of two instances has the expression", "E1007", "I == INSTANCE Nested WITH u <- <<x>>"),
  ofCell("an instance gets its own action", "fails", "v <- x, w <- 0", r`C!Can(C!Set /\ x' = 2)`),
  ofCell("an argument and the instance assign one variable", "fails", "v <- x, w <- 0", "C!CanWith(x' = 1)"),
  ofCell("an argument is substituted before ENABLED", "fails", "v <- x + 1, w <- 0", r`C!Can(x' = 2 /\ C!Set)`),
  ofCell("so is one of a LAMBDA", "fails", "v <- x + 1, w <- 0", r`ENABLED C!With(LAMBDA a : C!Can(x' = 2 /\ a))`),
  ofCell("an argument primes another kind of variable", "E1007", "v <- x + 1, w <- 0", "C!CanWith(x' = 1)"),
  ofCell("an argument only reads another kind of variable", "holds", "v <- x + 1, w <- 0", "C!CanFrom(x >= 0)"),
  ofCell("one variable replaces two", "holds", "v <- x, w <- x", "C!Both"),
];

const SYMMETRIC = `${INV} CONSTANTS Procs = {a, b} a = a SYMMETRY Sym`;

function ofSymmetry(name: string, good: string): VerdictCase {
  return row(
    name,
    "fails",
    SYMMETRIC,
    r`CONSTANTS Procs, a
Sym == Permutations(Procs)
Good == ${good}
Init == x \in Procs
Next == x' \in Procs
Inv == Cardinality(Good) = 2 /\ \E s \in Good : s[1] = x`,
  );
}

export const INFINITE_VALUES: readonly VerdictCase[] = [
  row(
    "an infinite set enters a quantifier again",
    "fails",
    INV,
    r`Init == x = 3
Next == UNCHANGED x
Shift(S, d) == {n \in Nat : \E j \in 1..2 : n >= j /\ (n - j) \in S /\ j = d}
Inv == x \notin FoldLeft(Shift, {0}, <<1, 2>>)`,
  ),
  row(
    "so does an infinite function",
    "fails",
    INV,
    r`Init == x = 3
Next == UNCHANGED x
Shift(f, d) == [n \in Int |-> \E j \in 1..2 : f[n - j] /\ j = d]
Inv == ~FoldLeft(Shift, [n \in Int |-> n = 0], <<1, 2>>)[x]`,
  ),
  row(
    "so does one that a loop over a variable tests",
    "fails",
    INV,
    r`VARIABLE t
Grow(S, k) == {n \in Nat : \E m \in x : m \in S /\ m = n}
Init == x = {1, 2} /\ t = 0
Next == t < 30 /\ t' = t + 1 /\ UNCHANGED x
Inv == t = 21 => \E n \in x : n \notin FoldLeft(Grow, Nat, <<1, 2>>)`,
  ),
  ofSymmetry("an intersection hides an asymmetry", r`[1..2 -> Procs] \cap {s \in Seq(Procs) : s[1] = a}`),
  ofSymmetry("a difference hides an asymmetry", r`[1..2 -> Procs] \ {s \in Seq(Procs) : s[1] # a}`),
  ofSymmetry("a filter hides an asymmetry", r`{s \in [1..2 -> Procs] : s[1] = a}`),
  row(
    "an infinite function reads a variable without a value",
    "unassigned",
    INV,
    r`VARIABLE y
Init == \E f \in {[n \in Nat |-> n + x]} : LET v == f[0] IN x \in 0..3 /\ y = v
Next == UNCHANGED <<x, y>>
Inv == y # 3`,
  ),
  row(
    "an infinite set reads a next value too early",
    "unassigned",
    INV,
    r`Init == x = 0
Next == \E S \in {{n \in Nat : n # x'}} : LET ok == 3 \in S IN x' \in 0..3 /\ (ok => x' = 0)
Inv == x # 3`,
  ),
  row(
    "an infinite set reads a next value in time",
    "fails",
    INV,
    r`Init == x = 0
Next == x' \in 0..3 /\ \E S \in {{n \in Nat : n # x'}} : LET ok == 3 \in S IN ok => x' = 0
Inv == x # 3`,
    2,
  ),
  row(
    "a register keeps an infinite set",
    "fails",
    INV,
    r`${CYCLE}
Inv == IF x = 0 THEN TLCSet(1, {n \in Nat : n <= x}) ELSE x \in TLCGet(1)`,
    2,
  ),
  row(
    "a negated composition reads a next value too early",
    "unassigned",
    INV,
    r`Init == x = 0
Inc == x' = x + 1
Next == (x = 0 /\ ~(Inc \cdot Inc) /\ x' \in 0..3) \/ UNCHANGED x
Inv == x # 3`,
  ),
  row(
    "a negated composition is a test",
    "holds",
    INV,
    r`Init == x = 0
Inc == x' = x + 1
Next == x = 0 /\ x' \in 0..3 /\ ~(Inc \cdot Inc)
Inv == x # 2`,
    3,
  ),
];

export const ACCEPTED: readonly VerdictCase[] = [
  row(
    "a recursive operator takes an operator",
    "holds",
    INV,
    r`RECURSIVE Combine(_, _, _)
Combine(Join(_, _), rest, sofar) ==
  IF rest = {} THEN sofar ELSE LET one == CHOOSE e \in rest : TRUE IN Combine(Join, rest \ {one}, Join(one, sofar))
${CYCLE}
Inv == Combine(+, 1..x, 0) = (x * (x + 1)) \div 2 /\ Combine(LAMBDA a, b : b + x, 1..3, 0) = 3 * x`,
    6,
  ),
  row(
    "a recursive operator builds on its operator",
    "holds",
    INV,
    r`RECURSIVE Nest(_, _)
Nest(Op(_), n) == IF n = 0 THEN Op(0) ELSE Nest(LAMBDA v : Op(v + n), n - 1) + Op(0)
${CYCLE}
Inv == Nest(LAMBDA v : v + x, 3) = 14 + 4 * x`,
    6,
  ),
  row(
    "mutually recursive operators take an operator",
    "holds",
    INV,
    r`RECURSIVE Even(_, _), Odd(_, _)
Even(Op(_), n) == IF n = 0 THEN Op(0) ELSE Odd(Op, n - 1)
Odd(Op(_), n) == IF n = 0 THEN Op(1) ELSE Even(Op, n - 1)
${CYCLE}
Inv == Even(LAMBDA v : v, x) = x % 2`,
    6,
  ),
  row(
    "FALSE replaces an action with a parameter",
    "holds",
    `${INV} CONSTANT Spill <- FALSE`,
    r`Init == x = 0
Spill(amount) == x' = x + amount
Next == x' = (x + 1) % 3 \/ \E a \in 5..6 : Spill(a)
Inv == x < 3`,
    3,
  ),
  row(
    "TRUE and BOOLEAN replace constants",
    "holds",
    `${INV} CONSTANT Ok <- TRUE S <- BOOLEAN`,
    r`CONSTANTS Ok(_), S
Init == x \in S
Next == UNCHANGED x
Inv == Ok(x)`,
    2,
  ),
  ...["CONSTRAINTS InRange Cheap", "CONSTRAINT InRange ACTION_CONSTRAINT CheapStep"].map((constraints) =>
    row(
      `a false constraint guards against an error: ${constraints}`,
      "holds",
      `INIT Init NEXT Next ${constraints}`,
      r`Init == x = 1
Next == x' = x + 1
InRange == x <= 3
Cheap == <<1, 2, 3>>[x] < 10
CheapStep == <<1, 2, 3>>[x'] < 10`,
      3,
    ),
  ),
  ...["N <- Itself F <- One", "N = 1 F <- Again"].map((constants) =>
    row(
      `the configuration closes an endless cycle: ${constants}`,
      "recursion",
      `${INV} CONSTANTS ${constants}`,
      r`CONSTANTS N, F(_)
Itself == N + 1
Again(a) == F(a)
One(a) == 1
${CYCLE}
Inv == F(x) + N > 0`,
    ),
  ),
];
