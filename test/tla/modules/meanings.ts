import type { Bodies } from "./support.js";

export interface Meaning {
  readonly title: string;
  readonly bodies: Bodies;
  readonly config?: string;
  /** Expressions of the root module that are true, also in TLC. */
  readonly facts: readonly string[];
}

export const meanings: readonly Meaning[] = [
  {
    title: "instances with and without names, parameters and WITH",
    bodies: {
      M: `EXTENDS Integers
k == 2
INSTANCE Scale WITH F <- LAMBDA v : v
Twice(v) == 2 * v
I(n) == INSTANCE Scale WITH k <- n, F <- Twice
O == INSTANCE Outer WITH j <- 4
Apply(G(_, _)) == G(3, 5)`,
      Scale: "EXTENDS Integers\nCONSTANTS k, F(_)\nLOCAL Hidden == k\nTimes(v) == F(Hidden * v)",
      Outer: "EXTENDS Integers\nCONSTANT j\nF(v) == -v\nS(m) == INSTANCE Scale WITH k <- j + m",
    },
    facts: [
      "Times(3) = 6",
      "I(5)!Times(3) = 30",
      "I(I(1)!Times(1))!Times(1) = 4",
      "O!S(1)!Times(2) = -10",
      "Apply(I!Times) = 30",
      "\\A n \\in 1..2 : LET L == INSTANCE Scale WITH k <- n, F <- Twice IN L!Times(1) = 2 * n",
    ],
  },
  {
    title: "a module inside another one sees its names",
    bodies: {
      M: "INSTANCE Nest WITH a <- 10",
      Nest: `EXTENDS Naturals
CONSTANT a
---- MODULE In ----
CONSTANT b
Sum == a + b
====
I == INSTANCE In WITH b <- 1
All == I!Sum`,
    },
    facts: ["All = 11"],
  },
  {
    title: "recursion and operators as arguments",
    bodies: {
      M: `EXTENDS Integers
RECURSIVE Even(_), Odd(_)
Even(n) == n = 0 \\/ Odd(n - 1)
Odd(n) == n # 0 /\\ Even(n - 1)
fact[n \\in Nat] == IF n = 0 THEN 1 ELSE n * fact[n - 1]
On(_ ** _, a, b) == a ** b
Of(F(_), a) == F(a)`,
    },
    facts: [
      "Even(4) /\\ Odd(3)",
      "fact[4] = 24",
      "LET RECURSIVE S(_) S(n) == IF n = 0 THEN 0 ELSE n + S(n - 1) IN S(3) = 6",
      "On(+, 1, 2) = 3",
      "Of(Even, 2)",
      "[<<<<1>>>> EXCEPT ![1] = [@ EXCEPT ![1] = @ + 1]] = <<<<2>>>>",
    ],
  },
  {
    title: "labels, subexpressions, and named assumptions and theorems",
    bodies: {
      M: `EXTENDS Naturals
Op(a) == \\A x \\in {a} : LET d == x + 1 IN first(x):: d > a
Chain == FALSE /\\ FALSE /\\ 1 = 1
ASSUME Small == 1 < 2
THEOREM Large == 3 > 2
I == INSTANCE Parts WITH c <- 7`,
      Parts: "EXTENDS Naturals\nCONSTANT c\nP(a) == {c + a + x : x \\in {a}}",
    },
    facts: [
      "Op(1)!1 = {1}",
      "Op(1)!first(5)!1 = 6",
      "Op(1)!(5)!d = 6",
      "Chain!2 /\\ ~Chain!1!2",
      "Small /\\ Large /\\ Large!<< = 3",
      "I!P(1)!(2) = 10",
    ],
  },
  {
    title: "values and replacements of constants",
    bodies: { M: "CONSTANTS a, S, F(_), G(_), b\nId(v) == v\nNone == CHOOSE v : v \\notin S\nOther == {a}" },
    config: 'CONSTANTS a = a  S = {a, "s"}  F <- Id  G(1) = 2  G(2) = 3  None = None  b <- Other',
    facts: ["a \\in S", "F(1) = 1", "G(1) = 2 /\\ G(2) = 3", "None # a", "b = {a}"],
  },
  {
    title: "`<-` replaces the uses of a definition, but not its copies in instances",
    bodies: {
      M: "EXTENDS Base\nI == INSTANCE Base\nL == INSTANCE Local\nTwo == 2\nFew == 0..2",
      Base: "EXTENDS Naturals\nCONSTANT c\nOne == 1\nUse == One\nHas(n) == n \\in Nat",
      Local: "LOCAL INSTANCE Naturals\nHas(n) == n \\in Nat",
    },
    config: "CONSTANTS c = 0  One <- Two  Nat <- Few",
    facts: ["One = 2 /\\ Use = 2", "I!Use = 2", "I!One = 1", "~Has(3) /\\ ~I!Has(3)", "L!Has(3)"],
  },
  {
    title: "`<- [Mod]` also replaces the copies",
    bodies: {
      M: "EXTENDS Naturals\nI == INSTANCE Base WITH c <- 1\nL == INSTANCE Local\nNext(n) == n + 1\nFew == 0..2",
      Base: "CONSTANT c\nF(n) == n\nUse == F(c)\nValue == 0",
      Local: "LOCAL INSTANCE Naturals\nHas(n) == n \\in Nat",
    },
    config: "CONSTANTS F <- [Base] Next  Value = [Base] 5  Nat <- [Local] Few",
    facts: ["I!F(3) = 4", "I!Use = 2", "I!Value = 5", "~L!Has(3)", "3 \\notin Nat"],
  },
  {
    title: "a replacement reaches the uses in an extended module that declares a variable again",
    bodies: {
      M: "EXTENDS A, B\nTwo == 2\nSame(n) == n\nInit == x = 0\nNext == x' = x",
      A: "VARIABLE x",
      B: "VARIABLE x\nOne == 1\nValue == 0\nF(n) == 0\nUse == <<One, Value, F(7)>>",
    },
    config: "INIT Init NEXT Next CONSTANTS One <- Two  Value = 5  F <- Same",
    facts: ["Use = <<2, 5, 7>>", "<<One, Value, F(7)>> = Use"],
  },
  {
    title: "the first of two definitions stays",
    bodies: { M: "EXTENDS A, B\nINSTANCE C", A: "X == 1", B: "X == 2\nY == X", C: "X == 3" },
    facts: ["X = 1", "Y = 2"],
  },
  {
    title: "a name that a community module only passes on gives way to that of a later module",
    bodies: {
      M: "EXTENDS SequencesExt, A\nINSTANCE B",
      A: "CONSTANT Inverse\nMin(S) == 0\nMax(a, b) == b\nLast(s) == 0",
      B: "Range(f) == {}",
    },
    config: "CONSTANT Inverse = 3",
    facts: [
      "Min({1}) = 0",
      "Max(1, 2) = 2",
      "Inverse = 3",
      "Range(<<1>>) = {}",
      "ToSet(<<1>>) = {1}",
      "Last(<<1>>) = 1",
    ],
  },
  {
    title: "such a name can be declared, defined and bound",
    bodies: {
      M: "EXTENDS A, SequencesExt\nRECURSIVE Range(_)\nRange(n) == IF n = 0 THEN {} ELSE Range(0)\nFirst(FoldSet) == FoldSet",
      A: "LOCAL INSTANCE SequencesExt\nCONSTANT Max\nMin(a, b) == a",
    },
    config: "CONSTANT Max = 3",
    facts: ["Max = 3", "Min(1, 2) = 1", "Range(1) = {}", "First(1) = 1", "LET Restrict == 1 IN Restrict = 1"],
  },
  {
    title: "a name of a community module that is extended itself stays",
    bodies: { M: "EXTENDS SequencesExt, FiniteSetsExt, A", A: "Min(S) == 0\nRange(f) == {}" },
    facts: ["Min({1}) = 1", "Range(<<1>>) = {1}"],
  },
  {
    title: "the order of strings",
    bodies: {
      M: 'EXTENDS A, B\nCONSTANT c\nINSTANCE C\nFirst(S) == CHOOSE s \\in S : TRUE\nOwn == "ofRoot"',
      A: 'EXTENDS Naturals\nina == "ofA"',
      B: 'inb == "ofB"',
      C: 'inc == "ofC"',
    },
    config: 'CONSTANT c = "late"',
    facts: [
      'First({"Own", "late"}) = "late"',
      'First({"ina", "Own"}) = "Own"',
      'First({"b", "inb"}) = "inb"',
      'First({"inc", "b"}) = "b"',
      'First({"b", "a"}) = "a"',
      'First({"ofRoot", "ofC"}) = "ofC"',
      'First({"ofC", "ofB", "ofA"}) = "ofA"',
      'First({"Own", "+"}) = "+"',
    ],
  },
];
