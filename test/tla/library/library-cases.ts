/** For a list of modules, formulas that are true, one on each line. */
export const truths: Readonly<Record<string, string>> = {
  "Integers, FiniteSets": String.raw`
(-7) \div 2 = -4 /\ 7 \div (-2) = -4 /\ (-7) % 3 = 2 /\ 3^19 = 1162261467 /\ (-2)^31 = -2147483647 - 1
1073741823 + 1 = 2^30 /\ 2^30 > 2^30 - 1 /\ -1 \notin Nat /\ -1 \in Int /\ 3..2 = {}
Cardinality(SUBSET (1..30)) = 2^30 /\ Cardinality([1..3 -> BOOLEAN] \X {1, 2}) = 16
IsFiniteSet(SUBSET (1..99)) /\ ~IsFiniteSet(Nat) /\ ~IsFiniteSet([a : Int]) /\ ~IsFiniteSet(Nat \ {0})
"none" \in Nat \cup {"none"}
`,
  "Sequences, Naturals": String.raw`
Append(<<1>>, 2) \o <<>> \o <<3>> = [i \in 1..3 |-> i] /\ Head(<<4, 5>>) = 4 /\ Tail(<<4, 5>>) = <<5>>
SubSeq(<<1, 2, 3>>, 2, 3) = <<2, 3>> /\ SubSeq(<<1>>, 7, 2) = <<>>
"ab" \o "c" = "abc" /\ Len("abc") = 3 /\ Tail("abc") = "bc" /\ SubSeq("abc", 2, 2) = "b"
SelectSeq(<<<<1, 2>>, <<3>>>>, LAMBDA s : SelectSeq(s, LAMBDA n : n < 3) # <<>>) = <<<<1, 2>>>>
<<1, 2>> \in Seq(Nat) /\ <<1, 2>> \notin Seq({1})
`,
  "TLC, TLCExt, Integers, FiniteSets": String.raw`
(2 :> "b" @@ 1 :> "a" @@ 2 :> "c") = <<"a", "b">> /\ ("k" :> 1 @@ <<>>) = [k |-> 1]
Permutations({1, 2}) = {<<1, 2>>, <<2, 1>>} /\ Cardinality(Permutations(3..7)) = 120 /\ Permutations({}) = {<<>>}
SortSeq(<<3, 1, 2>>, <) = <<1, 2, 3>> /\ SortSeq(<<21, 10, 20>>, LAMBDA a, b : a \div 10 < b \div 10) = <<10, 21, 20>>
ToString(<<-1, "a", {TRUE}, 0 :> 1>>) = "<<-1, \"a\", {TRUE}, (0 :> 1)>>" /\ ToString(1..3) = "1..3"
RandomElement([1..40 -> 1..40]) \in [1..40 -> 1..40] /\ RandomElement({7}) = 7 /\ <<1>> \in Any
TLCGetOrDefault(1, 5) = 5 /\ TLCGetAndSet(1, +, 2, 5) = 5 /\ TLCGet(1) = 7
Assert(TRUE, "unused") /\ AssertEq(1, 1) /\ ~AssertEq(1, 2) /\ ~AssertError("", TRUE) /\ TLCEval(1..2) = {1, 2}
ToTrace(CounterExample) = <<>> /\ CounterExample.action = {}
TLCModelValue("m") # 1 /\ TLCFP(<<1>>) = TLCFP(1 :> 1) /\ TLCFP(1) # TLCFP(2)
`,
  "Randomization, Naturals, FiniteSets": String.raw`
\A k \in 0..6 : \A S \in {RandomSubset(k, 1..6)} : Cardinality(S) = k /\ S \subseteq 1..6
\A S \in {RandomSubset(9, [1..30 -> BOOLEAN])} : Cardinality(S) = 9 /\ S \subseteq [1..30 -> BOOLEAN]
\A S \in {RandomSetOfSubsets(4, 2, 1..5)} : Cardinality(S) \in 1..4 /\ S \subseteq SUBSET (1..5)
`,
  "Bags, BagsExt, Integers": String.raw`
<<2, 1>> (+) (3 :> 1 @@ 1 :> 1) = <<3, 1, 1>> /\ <<2, 1>> (-) <<1, 5, 1>> = <<1>> /\ BagUnion({<<1>>, <<2>>}) = <<3>>
SubBag(<<2, 1>>) = {<<>>, <<1>>, <<2>>, 2 :> 1, <<1, 1>>, <<2, 1>>} /\ <<1>> \sqsubseteq <<2, 1>>
BagOfAll(LAMBDA n : n % 2, <<2, 1, 4>>) = (0 :> 1 @@ 1 :> 6) /\ BagCardinality(<<2, 1>>) = 3
IsABag(EmptyBag) /\ ~IsABag(<<0>>) /\ CopiesIn(3, <<1>>) = 0 /\ BagIn(1, SetToBag({1})) /\ BagToSet(<<5>>) = {1}
BagAdd(BagAdd(<<1>>, 1), 2) = <<2, 1>> /\ BagRemove(BagRemove(<<2, 1>>, 1), 2) = <<1>> /\ SumBag(<<2, 3>>) = 8
`,
  SequencesExt: String.raw`
SetToSeq({3, 1, 2}) = <<1, 2, 3>> /\ SetToSortSeq({3, 1, 2}, >) = <<3, 2, 1>> /\ Cardinality(SetToSeqs(1..4)) = 24
BoundedSeq({7}, 2) = {<<>>, <<7>>, <<7, 7>>} /\ ToSet(<<1, 1>>) = {1} /\ ToBag(<<1, 1, 2>>) = <<2, 1>>
FoldLeft(-, 10, <<1, 2>>) = 7 /\ FoldRight(-, <<1, 2>>, 10) = 9 /\ FoldLeftDomain(+, 0, <<9, 9>>) = 3
InsertAt(<<1, 3>>, 2, 2) = <<1, 2, 3>> /\ RemoveAt(<<1, 2>>, 1) = <<2>> /\ RemoveFirst(<<1, 2, 1>>, 1) = <<2, 1>>
SelectInSeq(<<5, 6, 6>>, LAMBDA n : n = 6) = 2 /\ SelectLastInSeq(<<5, 6, 6>>, LAMBDA n : n = 6) = 3
IsPrefix(<<1>>, <<1, 2>>) /\ ~IsStrictPrefix(<<1>>, <<1>>) /\ IsSuffix(<<2>>, <<1, 2>>) /\ ~IsPrefix(<<1, 2>>, <<1>>)
LongestCommonPrefix({<<1, 2, 3>>, <<1, 2>>, <<1, 4, 4>>}) = <<1>> /\ Suffixes(<<1, 2>>) = {<<>>, <<2>>, <<1, 2>>}
FlattenSeq(<<<<1>>, <<>>, <<2>>>>) = <<1, 2>> /\ Zip(<<1, 2>>, <<3>>) = <<<<1, 3>>>> /\ Reverse(<<1, 2>>) = <<2, 1>>
ReplaceFirstSubSeq(<<0>>, <<1, 1>>, <<2, 1, 1, 1>>) = <<2, 0, 1>> /\ IndexFirstSubSeq(<<2>>, <<1, 2>>) = 2
Contains(<<1, 2>>, 2) /\ ~Contains(<<>>, 2) /\ Cardinality(AllSubSeqs(<<1, 2, 1>>)) = 7
ReplaceAllSubSeqs("-", "ab", "abcabab") = "-c--" /\ ReplaceAllSubSeqs("-", "", "ab") = "-a-b"
SelectInSubSeq(<<6, 5, 6>>, 2, 3, LAMBDA n : n = 6) = 3
FoldSet(Cons, <<>>, {1, 2, 3}) = <<3, 2, 1>> /\ FoldSeq(Cons, <<>>, <<5, 4>>) = <<4, 5>>
MapThenFoldSet(Cons, <<>>, LAMBDA n : 2 * n, Max, 1..3) = <<6, 4, 2>>
`,
  FiniteSetsExt: String.raw`
Max({-1, 4}) = 4 /\ Min({-1, 4}) = -1 /\ SumSet(1..4) = 10 /\ ProductSet(1..4) = 24 /\ SymDiff(1..2, 2..3) = {1, 3}
kSubset(2, 1..3) = {{1, 2}, {1, 3}, {2, 3}} /\ kSubset(4, 1..3) = {} /\ Quantify(1..9, LAMBDA n : n > 6) = 3
Choices({{1, 2}, {2, 3}}) = {{2}, {1, 2}, {1, 3}, {2, 3}} /\ ChooseUnique(1..3, LAMBDA n : n > 2) = 3
Range(<<2, 2>>) = {2} /\ AntiFunction(<<2, 3, 1>>) = <<3, 1, 2>> /\ ~IsInjective(<<2, 2>>) /\ SumFunction(<<2, 2>>) = 4
Cardinality(Injection(1..2, 1..3)) = 6 /\ Cardinality(Surjection(1..3, 1..2)) = 6 /\ ~ExistsBijection(1..2, 1..3)
RestrictValues(<<1, 5>>, LAMBDA n : n < 2) = <<1>> /\ IsRestriction(<<1>>, <<1, 5>>)
`,
  Graphs: String.raw`
SimplePath([node |-> 1..2, edge |-> {<<1, 2>>, <<2, 2>>}]) = {<<1>>, <<2>>, <<1, 2>>}
\A G \in Graphs(1..2) : IsStronglyConnected(G) <=> \A m, n \in G.node : AreConnectedIn(m, n, G)
\A G \in Graphs(1..2) : IsDag(G) <=> \A n \in G.node : n \notin Descendants(G, n)
Cardinality({G \in Graphs(1..3) : IsDag(G)}) = 25 /\ Cardinality({G \in Graphs(1..3) : IsTreeWithRoot(G, 1)}) = 3
Cardinality({R \in [(1..3) \X (1..3) -> BOOLEAN] : IsPartiallyOrdered(R, 1..3)}) = 19
IsStrictlyTotallyOrderedUnder(<, 1..3) /\ ~IsTotallyOrderedUnder(<, 1..3)
`,
  "UndirectedGraphs, Naturals": `
ConnectedComponents([node |-> 1..4, edge |-> {{1, 3}, {2}, {3, 4}}]) = {{2}, {1, 3, 4}}
AreConnectedIn(2, 1, [node |-> 1..2, edge |-> {{1, 2}}])
`,
  "Bitwise, Combinatorics, DyadicRationals, VectorClocks": String.raw`
(12 & 10) = 8 /\ (12 | 10) = 14 /\ (12 ^^ 10) = 6 /\ Not(10) = 5 /\ shiftR(13, 2) = 3
factorial[12] = 479001600 /\ choose(10, 3) = 120
Add(Half(One), Half(One)) = One /\ PrettyPrint(Add(Half(Half(One)), Half(One))) = "3/4"
IsCausalOrder(<<<<1, 0>>, <<0, 1>>, <<2, 1>>>>, LAMBDA c : c) /\ ~IsCausalOrder(<<<<2, 1>>, <<1, 0>>>>, LAMBDA c : c)
CausalOrder(<<<<2>>, <<1>>>>, LAMBDA c : c, LAMBDA c : 1, LAMBDA c : DOMAIN c) = <<<<1>>, <<2>>>>
`,
  "Apalache, Variants, Integers": String.raw`
ApaFoldSet(LAMBDA sum, n : 10 * sum + n, 0, 1..3) = 123 /\ ApaFoldSeqLeft(-, 0, <<1, 2>>) = -3 /\ Repeat(+, 4, 1) = 11
SetAsFun({<<1, 5>>, <<2, 6>>}) = MkSeq(2, LAMBDA i : i + 4) /\ FunAsSeq(<<7, 8>>, 1, 5) = <<7>> /\ (1 := 1)
VariantFilter("A", {Variant("A", 1), Variant("B", UNIT)}) = {1} /\ VariantGetOrElse("A", Variant("B", 1), 2) = 2
`,
  "Option, Integers": String.raw`
IsSome(Some(None)) /\ IsNone(None) /\ ~IsNone(Some(7)) /\ Some(7) # None /\ Some(7) \in {None, Some(7)}
OptionGetOrElse(Some(7), 8) = 7 /\ OptionGetOrElse(None, 8) = 8 /\ OptionCase(None, Some, LAMBDA u : u) = UNIT
OptionMap(LAMBDA n : -n, Some(7)) = Some(-7) /\ OptionMap(Some, None) = None /\ OptionFlatMap(Some, Some(7)) = Some(7)
OptionToSeq(Some(7)) = <<7>> /\ OptionToSeq(None) = <<>> /\ OptionToSet(Some(7)) = {7} /\ OptionToSet(None) = {}
OptionGuess({}) = None /\ OptionGuess({7}) = Some(7) /\ OptionFunApp(<<7, 8>>, Some(2)) = Some(8)
OptionPartialFun(<<7, 8>>, {2, 3}) = <<Some(7), None, None>>
`,
  "Json, IOUtils, SVG, Integers": String.raw`
ToJson([k |-> <<1, {TRUE}, "\"">>]) = "{\"k\":[1,[true],\"\\\"\"]}" /\ ToJsonObject(<<5>>) = "{\"0\":5}"
atoi("-12") = -12 /\ zeroPadN(7, 3) = "007" /\ zeroPadN(1234, 3) = "1234"
SVGElemToString(Group(<<Svg(<<>>, <<>>)>>, [font_size |-> "1"])) = "<g font-size='1'><svg></svg></g>"
NodeOfRingNetwork(10, 10, 5, 0, 4) = [x |-> 15, y |-> 10]
`,
};

/** For a list of modules, expressions with a part of their error message. */
export const errors: Readonly<Record<string, string>> = {
  "Reals, Sequences, FiniteSets, TLC": String.raw`
2147483647 + 1 ==> the number 2147483648 is outside the 32-bit integers
2^2000 ==> is outside the 32-bit integers
1 \div 0 ==> divides by zero
1 % (-1) ==> is not positive
0^0 ==> is undefined
1 + "a" ==> expected an integer, but found the string "a"
1 / 2 ==> is not supported: the only numbers are integers
Head(<<>>) ==> is applied to the empty sequence
Len([a |-> 1]) ==> expected a sequence, but found the record [a |-> 1]
SubSeq(<<1>>, 1, 2) ==> the indices 1..2 are not all in <<1>>
Cardinality(Nat) ==> cannot enumerate Nat
IsFiniteSet({n \in Nat : n < 3}) ==> cannot decide whether
Permutations(1..20) ==> too many to build
Assert(FALSE, <<"why", 1>>) ==> the assertion is false: <<"why", 1>>
`,
  "IOUtils, Json, CSV, FiniteSetsExt, TLCExt": `
IOExec(<<"true">>) ==> \`IOExec\` is not supported: a spec cannot run programs
IOEnv ==> the environment is not available here
JsonDeserialize("in.json") ==> the file \`in.json\` is not available here
AssertError("", CSVRecords("in.csv")) ==> the file \`in.csv\` is not available here
kSubset(30, 1..60) ==> too many to build
Max({}) ==> is applied to the empty set
MapThenFoldSet(+, 0, LAMBDA n : n, LAMBDA S : 0, {1}) ==> which is not in {1}
`,
};
