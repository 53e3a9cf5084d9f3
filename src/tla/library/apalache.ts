import { force } from "../values/index.js";
import { type LibraryModule, native, refused } from "./native.js";
import { membersOf } from "./operands.js";
import { foldLeft } from "./sequences-ext.js";

/* The modules of the symbolic checker Apalache, with the meaning that they have in TLC. */

export const Apalache: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
variable := value == variable = value
Gen(size) == NATIVE
Guess(S) == CHOOSE x \in S : TRUE
SetAsFun(pairs) == [key \in {pair[1] : pair \in pairs} |-> (CHOOSE pair \in pairs : pair[1] = key)[2]]
MkSeq(length, F(_)) == [i \in 1..length |-> F(i)]
FunAsSeq(f, length, capacity) == SubSeq([i \in 1..capacity |-> IF i <= length THEN f[i] ELSE 0], 1, length)
Skolem(formula) == formula
Expand(S) == S
ConstCardinality(formula) == formula
ApaFoldSet(Op(_, _), base, S) == NATIVE
ApaFoldSeqLeft(Op(_, _), base, seq) == NATIVE
Repeat(F(_, _), times, base) == ApaFoldSet(F, base, 1..times)
`,
  natives: {
    ...refused("it needs the types of a symbolic check", { Gen: 1 }),
    ApaFoldSet: native(["operator", "value", "value"], ({ heap: h }, op, base, set) =>
      membersOf(h, set).reduce((result, element) => force(h, op(result, element)), base),
    ),
    ApaFoldSeqLeft: foldLeft,
  },
};

export const Variants: LibraryModule = {
  body: String.raw`
UNIT == "U_OF_UNIT"
Variant(tag, value) == [tag |-> tag, value |-> value]
VariantTag(variant) == variant.tag
VariantGetUnsafe(tag, variant) == variant.value
VariantGetOrElse(tag, variant, otherwise) == IF VariantTag(variant) # tag THEN otherwise ELSE variant.value
VariantFilter(tag, S) == {variant.value : variant \in {each \in S : VariantTag(each) = tag}}
`,
};

export const Option: LibraryModule = {
  body: String.raw`
EXTENDS Apalache, Variants
Some(value) == Variant("Some", value)
None == Variant("None", UNIT)
IsSome(option) == VariantTag(option) = "Some"
IsNone(option) == VariantTag(option) = "None"
OptionGetOrElse(option, otherwise) == VariantGetOrElse("Some", option, otherwise)
OptionCase(option, Present(_), Absent(_)) ==
  IF IsNone(option) THEN Absent(UNIT) ELSE Present(VariantGetUnsafe("Some", option))
OptionFlatMap(F(_), option) == OptionCase(option, F, LAMBDA unit : None)
OptionMap(F(_), option) == OptionFlatMap(LAMBDA value : Some(F(value)), option)
OptionFunApp(f, option) == OptionFlatMap(LAMBDA key : Some(f[key]), option)
OptionToSeq(option) == OptionCase(option, LAMBDA value : <<value>>, LAMBDA unit : <<>>)
OptionToSet(option) == VariantFilter("Some", {option})
OptionGuess(S) == IF S = {} THEN None ELSE Some(Guess(S))
OptionPartialFun(f, absent) == [key \in absent \cup DOMAIN f |-> IF key \notin absent THEN Some(f[key]) ELSE None]
`,
};
