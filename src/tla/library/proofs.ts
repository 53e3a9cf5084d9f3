import type { LibraryModule } from "./native.js";

/* The libraries of the proof system. Proofs are skipped, so these have the imports and operators but no theorems. */

const PROVERS = "SMT CVC3 CVC4 Yices veriT Zipper Z3 Spass LS4 Zenon Isa AllProvers AllSMT AllIsa";
const TACTICS = "Auto Force SimplifyAndSolve Simplification Blast";
const PRAGMAS =
  "SimpleArithmetic PTL IsaM(tactic) IsaMT(tactic,seconds) IsaWithSetExtensionality SlowZenon SlowerZenon " +
  "VerySlowZenon SlowestZenon AutoBlast ExpandENABLED ExpandCdot AutoUSE Lambdify ENABLEDaxioms LevelComparison " +
  "Trivial";

const backends = [
  ...PROVERS.split(" ").flatMap((name) => [name, `${name}T(seconds)`]),
  ...TACTICS.split(" ").flatMap((name) => ["", "Slow", "Slower", "Slowest"].map((speed) => speed + name)),
  ...PRAGMAS.split(" "),
];

const bodies = {
  TLAPS: `
${backends.map((name) => `${name} == TRUE`).join("\n")}
EnabledWrapper(Op(_)) == FALSE
CdotWrapper(Op(_)) == FALSE
`,
  NaturalsInduction: String.raw`
EXTENDS Integers
LOCAL Unfolded(f, S, first, base, Def(_, _)) == [n \in S |-> IF n # first THEN Def(f[n - 1], n) ELSE base]
NatInductiveDefConclusion(f, base, Def(_, _)) == f = Unfolded(f, Nat, 0, base, Def)
NatInductiveDefHypothesis(f, base, Def(_, _)) == f = CHOOSE g : NatInductiveDefConclusion(g, base, Def)
FiniteNatInductiveDefConclusion(f, base, Def(_, _), m, n) == f = Unfolded(f, m..n, m, base, Def)
FiniteNatInductiveDefHypothesis(f, base, Def(_, _), m, n) ==
  f = CHOOSE g : FiniteNatInductiveDefConclusion(g, base, Def, m, n)
`,
  WellFoundedInduction: String.raw`
EXTENDS NaturalsInduction
SetLessThan(x, R, S) == {below \in S : <<below, x>> \in R}
IsTransitivelyClosedOn(R, S) ==
  \A x \in S : \A y \in SetLessThan(x, R, S) : SetLessThan(y, R, S) \subseteq SetLessThan(x, R, S)
IsWellFoundedOn(R, S) == \A T \in SUBSET S : T = {} \/ \E x \in T : SetLessThan(x, R, T) = {}
WFDefOn(R, S, Def(_, _)) ==
  \A x \in S : \A f, g : Def(f, x) = Def(g, x) \/ \E y \in SetLessThan(x, R, S) : f[y] # g[y]
WFInductiveDefines(f, S, Def(_, _)) == [x \in S |-> Def(f, x)] = f
OpDefinesFcn(f, S, Def(_, _)) == f = CHOOSE g : WFInductiveDefines(g, S, Def)
WFInductiveUnique(S, Def(_, _)) == \A f : WFInductiveDefines(f, S, Def) => OpDefinesFcn(f, S, Def)
OpToRel(Less(_, _), S) == {<<x, y>> \in S \X S : Less(x, y)}
TransitiveClosureOn(R, S) ==
  LET IsClosed(T) == \A x \in T : SetLessThan(x, R, S) \subseteq T
  IN  OpToRel(LAMBDA x, y : \A T \in SUBSET S : (SetLessThan(y, R, S) \subseteq T /\ IsClosed(T)) => x \in T, S)
PreImage(F(_), S, R) == OpToRel(LAMBDA x, y : <<F(x), F(y)>> \in R, S)
LexPairOrdering(R1, R2, S1, S2) ==
  OpToRel(LAMBDA x, y : <<x[1], y[1]>> \in R1 \/ (x[1] = y[1] /\ <<x[2], y[2]>> \in R2), S1 \X S2)
LexProductOrdering(R, S, n) ==
  OpToRel(LAMBDA x, y : \E i \in 1..n : <<x[i], y[i]>> \in R /\ \A j \in 1..(i - 1) : x[j] = y[j], [1..n -> S])
`,
  FiniteSetTheorems: String.raw`
EXTENDS FiniteSets, Integers, Functions, WellFoundedInduction
FiniteSubsetsOf(S) == {part \in SUBSET S : IsFiniteSet(part)}
StrictSubsetOrdering(S) == OpToRel(LAMBDA A, B : A # B /\ A \subseteq B, SUBSET S)
`,
  SequenceTheorems: "\nEXTENDS Sequences, Functions\n",
  SequencesExtTheorems: `
EXTENDS Sequences, SequencesExt, Functions, Integers, WellFoundedInduction
StrictPrefixesDetermineDef(S, Def(_, _)) == WFDefOn(OpToRel(IsStrictPrefix, Seq(S)), Seq(S), Def)
StrictSuffixesDetermineDef(S, Def(_, _)) == WFDefOn(OpToRel(IsStrictSuffix, Seq(S)), Seq(S), Def)
LOCAL Recurs(f, S, base, Def(_, _), Shorter(_)) ==
  WFInductiveDefines(f, Seq(S), LAMBDA g, s : IF Len(s) > 0 THEN Def(g[Shorter(s)], s) ELSE base)
TailInductiveDefConclusion(f, S, base, Def(_, _)) == Recurs(f, S, base, Def, Tail)
TailInductiveDefHypothesis(f, S, base, Def(_, _)) == f = CHOOSE g : Recurs(g, S, base, Def, Tail)
FrontInductiveDefConclusion(f, S, base, Def(_, _)) == Recurs(f, S, base, Def, Front)
FrontInductiveDefHypothesis(f, S, base, Def(_, _)) == f = CHOOSE g : Recurs(g, S, base, Def, Front)
`,
  FunctionTheorems: "\nEXTENDS Functions, Integers, FiniteSets\n",
  FiniteSetsExtTheorems: "\nEXTENDS FiniteSetsExt, FiniteSets, Integers\n",
  FoldsTheorems: "\nEXTENDS Folds, FiniteSets\n",
  GraphTheorems: "\nEXTENDS Graphs, Sequences\n",
  QuorumTheorems: "\nEXTENDS Quorum, Integers, FiniteSets\n",
};

export const proofModules: Readonly<Record<string, LibraryModule>> = Object.fromEntries(
  Object.entries(bodies).map(([name, body]) => [name, { body }]),
);
