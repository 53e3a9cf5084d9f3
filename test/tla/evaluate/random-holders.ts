/* Random modules in which each holder of ids is filled inside a loop, and is used in a later pass. */

/** `N` is a small number, `Q` a tuple, `S` a set of tuples, `B` a Boolean. `#` and `%` are new names. */
const FORMS = {
  N: String.raw`
    Cardinality($S)
    Cardinality({# \in $S : $B#})
    Cardinality({# \in Pairs : $B#})
    (Len(ToString($Q) \o "a") \div 3)
    Cardinality({ToString($Q#) : # \in $S} \cap {"<<1, 2>>", ToString($Q)})
    Cardinality({# \in SUBSET {$Q, $Q} : $Q \in #})
    ((2000000000 + $N) - 2000000000)
    Head($Q)`,
  Q: String.raw`
    <<$N, $N>>
    Append($Q, $N)
    (IF $B THEN $Q ELSE $Q)
    [a# |-> $Q, b |-> $S].a#
    (CHOOSE # \in {[c# |-> $Q, m |-> %] : % \in M} : TRUE).c#
    (CHOOSE # \in {[c# |-> <<%>>, m |-> %] : % \in M} \X {$Q} : $B \/ TRUE)[2]
    (CHOOSE # \in $S \cup {<<0>>} : # = <<0>> \/ $B#)
    [[# \in $S \cup {x} |-> $Q#] EXCEPT ![x] = @ \o $Q][x]
    (LET # == $Q IN $Q#)
    Doubled[$Q]
    Grown($Q, 2)
    Folded(M, $Q)
    FoldSet(LAMBDA #, % : Append($Q#, Head(%)), $Q, $S)
    (LET %[# \in Seq(Int)] == IF Len(#) < 3 THEN $Q# ELSE Last({Append(%[Tail(#)], k#) : k# \in 1..2}) IN %[$Q])`,
  S: String.raw`
    {$Q, $Q}
    {# \in $S : $B#}
    {$Q# : # \in $S}
    {$Q# \o <<%>> : # \in $S, % \in 1..2}
    UNION {$S# : # \in $S}
    ((1..2) \X {$N, $N})
    [1..2 -> {$N, 7}]
    ($S \ $S)
    (LET # == $Q IN {% \o # \o $Q# : % \in $S})
    {%[x] \o %[<<5>>] : % \in {[k# \in Seq(Int) |-> k# \o $Q#] : # \in $S}}`,
  B: String.raw`
    (\A # \in $S : $B#)
    (\E # \in $S : $B#)
    ($Q \in $S)
    ($Q \in Pairs)
    ($S \subseteq $S)
    ($S = $S)
    ($N < $N)
    ~$B`,
};

const LEAVES = {
  N: ["1", "2", "Len(@)", "Head(@)"],
  Q: ["@", "@", "<<3, 1>>"],
  S: ["Pairs", "Rising", "{@, <<4>>}"],
  B: ["(Head(@) = 1)", "(@ \\in Rising)", "TRUE"],
};

/** Holders that random expressions rarely depend on. Each seed has one. */
const RARE = String.raw`
  {p[1] + p[2] + Len(<<p, x>>) : p \in [1..2 -> 5..(6 + Len(x))]}
  {Len(ToString(k) \o "s") : k \in {Len(x), 10, 100}}
  {IF k = 1 THEN 0 ELSE Len(<<k, x, k>>) + Len([q \in {k} |-> "late"][k]) : k \in 1..4}
  {[q \in {k} |-> (CHOOSE r \in {("fi" \o "eld") :> <<k, x>>} : TRUE).field][k] : k \in 1..3}
  (CHOOSE p \in (1..2) \X M : p[1] = Len(x))[1]
  Chosen(1..2, x)`
  .trim()
  .split(/\n */);

export function randomHolders(seed: number): string {
  let state = seed;
  let count = 0;
  const pick = (items: readonly string[]): string => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[(state >>> 12) % items.length] as string;
  };
  /** `$Q#` is a tuple that may use the new name. */
  const fill = (form: string, names: readonly string[], depth: number): string => {
    const name = `v${++count}`;
    return form.replace(/\$([NQSB])(#?)|[#%]/g, (found, sort: keyof typeof FORMS | undefined, binds: string) => {
      if (sort === undefined) return found === "#" ? name : `w${name}`;
      const inner = binds ? [...names, name, name] : names;
      if (depth === 0) return pick(LEAVES[sort]).replace("@", pick(inner));
      return fill(pick(FORMS[sort].trim().split(/\n */)), inner, depth - 1);
    });
  };
  const some = (form: string): string => fill(form, ["x"], 3);
  return String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, TLC
CONSTANT M
VARIABLES x, y
Pairs == [1..2 -> 1..2]
Rising == {p \in Pairs : p[1] <= p[2]}
Doubled == [q \in Seq(Int) |-> q \o q]
Last(S) == CHOOSE q \in S : q[Len(q)] = 2
RECURSIVE Grown(_, _), Folded(_, _), Chosen(_, _)
Grown(q, n) == IF n = 0 THEN q ELSE LET r == Grown(Append(q, n), n - 1) IN Last({Append(r, k) : k \in 1..2})
Folded(S, q) ==
  IF S = {} THEN q
  ELSE Last({LET m == CHOOSE p \in S \X {q} : TRUE IN Append(Folded(S \ {m[1]}, q), k) : k \in 1..2})
Chosen(S, q) ==
  IF S = {} THEN 0 ELSE {(CHOOSE p \in {<<m, q>> : m \in M} : k > 0)[2] \o <<Chosen({}, <<k, q>>)>> : k \in S}
Symmetry == Permutations(M)
Init == x \in Rising /\ y \in ${some("{$Q, $Q}")}
Next ==
  \/ x' = x /\ y' = ${RARE[Math.floor(seed / 3) % RARE.length]}
  \/ \E c \in {<<8, 9>>} : x' = x /\ y' = {c \o x}
  \/ ${some(String.raw`\E # \in $S : $B# /\ x' = # /\ y' = $S#`)}
  \/ ${some(String.raw`LET # == $Q IN x' \in $S /\ y' = <<#, $Q#>>`)}
  \/ ${some(String.raw`x' = x /\ \A # \in {$Q} \X (1..2) : \E % \in 1..2 : y' = <<#[1], % + #[2]>>`)}
Inv == ${some(String.raw`$B = ENABLED (x' \in $S /\ Head(x') = $N)`)}
====`;
}
