/*
 * The forms of random expressions, by the head of their type. A type is written like `set.seq.int`.
 *
 * `$type` is a hole. In it, T is the type of the form, E that of its elements, F that of theirs, and U a random one.
 * `?a` is a new name, and `$bool<a:U>` is a hole that can use it.
 */

export const SCALARS = ["int", "int", "int", "bool", "str", "proc"] as const;

/** The keys of a `fun` are `Proc`, and those of a `map` are some integers. An `opt` can be the model value `Nil`. */
export const CONTAINERS = ["set", "set", "seq", "seq", "fun", "map", "rec", "pair", "opt", "bag"] as const;

export type Forms = Readonly<Record<string, readonly string[]>>;

/** Splits at each semicolon and line break. */
function forms({ raw }: TemplateStringsArray): readonly string[] {
  return raw.flatMap((text) => text.trim().split(/\s*[;\n]\s*/));
}

export const LITERALS: Forms = {
  int: forms`0; 1; 1; 1; 2; 2; 2; 3; 3; (-1); (-2)`,
  bool: forms`TRUE; FALSE`,
  str: forms`"k"; "v"; "ab"`,
  proc: forms`p1; p2`,
  set: forms`{}; {$E}; {$E, $E}; {$E, $E, $E}`,
  seq: forms`<<>>; <<$E>>; <<$E, $E>>; <<$E, $E>>; <<$E, $E, $E>>`,
  fun: forms`[?a \in Proc |-> $E]; (p2 :> $E @@ p1 :> $E)`,
  map: forms`<<>>; ($int :> $E); ($int :> $E @@ $int :> $E); [?a \in 0..2 |-> $E]`,
  rec: forms`[k |-> $str, v |-> $E]; [v |-> $E, k |-> $str]; [k |-> $str, v |-> $E, w |-> $bool]`,
  pair: forms`<<$int, $E>>`,
  bag: forms`EmptyBag; ($E :> 1); ($E :> 2 @@ $E :> 1); ($E :> $int)`,
  opt: forms`Nil; $E; $E`,
  class: forms`{$E, $E}`,
};

/** A record with such a number has hundreds of cases. No other form reads that field. */
export const WIDE_LITERALS: Forms = {
  ...LITERALS,
  rec: forms`[k |-> $str, u |-> 0, v |-> $E]; [k |-> $str, u |-> 40, v |-> $E]`,
};

/** Forms of every type of values. */
export const GENERIC = forms`
  IF $bool THEN $T ELSE $T; CASE $bool -> $T [] $bool -> $T; CASE $bool -> $T [] $bool -> $T [] OTHER -> $T
  LET ?a == $U IN $T<a:U>; LET ?f(?a, ?b) == $T<a:U,b:T> IN ?f($U, $T); Twice(LAMBDA ?a : $T<a:T>, $T)
  CHOOSE ?a \in $set.T : $bool<a:T>; CHOOSE ?a \in $set.T : TRUE; CHOOSE ?a \in {$T, $T} : TRUE
  $fun.T[$proc]; $seq.T[$int]; $map.T[$int]; ($rec.T).v; $pair.T[2]; Head($seq.T); Last($seq.T)
  LET ?a == $opt.T IN IF ?a = Nil THEN $T ELSE ?a; LET ?a == $seq.T IN IF ?a # <<>> THEN ?a[Len(?a)] ELSE $T
  LET ?a == $map.T ?b == $int IN IF ?b \in DOMAIN ?a THEN ?a[?b] ELSE $T
  [?a \in $set.U |-> $T<a:U>][$U]; [?a \in Nat |-> $T<a:int>][$int]; [k |-> $T, v |-> $T][$str]
  [?a \in Proc, ?b \in 1..2 |-> $T<a:proc,b:int>][$proc, $int]; <<$T, $U>>[1]; TLCEval($T)
  LET ?f[?a \in 0..2] == IF ?a = 0 THEN $T ELSE LET ?b == ?f[?a - 1] IN $T<a:int,b:T> IN ?f[$int]
  FoldSet(LAMBDA ?a, ?b : $T<a:U,b:T>, $T, $set.U); FoldLeft(LAMBDA ?b, ?a : $T<a:U,b:T>, $T, $seq.U)
  FoldRight(LAMBDA ?a, ?b : $T<a:U,b:T>, $seq.U, $T); FoldSeq(LAMBDA ?a, ?b : $T<a:U,b:T>, $T, $seq.U)
  FoldFunction(LAMBDA ?a, ?b : $T<a:U,b:T>, $T, $map.U)
  FoldFunctionOnSet(LAMBDA ?a, ?b : $T<a:U,b:T>, $T, $fun.U, $set.proc)
  MapThenFoldSet(LAMBDA ?a, ?b : $T<a:U,b:T>, $T, LAMBDA ?a : $U<a:U>, LAMBDA ?b : CHOOSE ?a \in ?b : TRUE, $set.U)
  FoldBag(LAMBDA ?b, ?a : $T<a:U,b:T>, $T, $bag.U); Apa!ApaFoldSet(LAMBDA ?b, ?a : $T<a:U,b:T>, $T, $set.U)
  Apa!ApaFoldSeqLeft(LAMBDA ?b, ?a : $T<a:U,b:T>, $T, $seq.U)
`;

/** By the head of a type, or by a whole type. A `class` is a set that is only tested. */
export const OPERATORS: Forms = {
  int: forms`
    $int + $int; $int - $int; $int * $int; $int \div $int; $int % $int; $int \div 2; $int % 3; -$int; $int ^ $int
    ($int * 1073741824) % 5; ($int + 2147483600) % 3; (($int - 2147483600) \div 2) % 3
    Cardinality($set.U); Len($seq.U); Len($map.U); Len($str); $pair.U[1]; Max($set.int); Min($set.int)
    BagCardinality($bag.U); CopiesIn($U, $bag.U); SelectInSubSeq($seq.U, $int, $int, LAMBDA ?a : $bool<a:U>)
    SelectLastInSubSeq($seq.U, $int, $int, LAMBDA ?a : $bool<a:U>); SelectInSeq($seq.U, LAMBDA ?a : $bool<a:U>)
    Sum($set.int); Length($seq.U); Down($int); SumSet($set.int); Quantify($set.U, LAMBDA ?a : $bool<a:U>)
  `,
  bool: forms`
    $U = $U; $U # $U; $U = $U; $seq.U = $map.U; $int < $int; $int <= $int; $int > $int; $int >= $int
    ~$bool; $bool /\ $bool; $bool \/ $bool; $bool => $bool; $bool <=> $bool
    $U \in $set.U; $U \notin $set.U; $U \in $class.U; $U \notin $class.U; $U \in $class.U
    $set.U \subseteq $set.U; $set.U \subseteq $class.U; IsFiniteSet($set.U); ($rec.U).w; Assert($bool, "no")
    \A ?a \in $set.U : $bool<a:U>; \E ?a \in $set.U : $bool<a:U>; \A ?a, ?b \in $set.U : $bool<a:U,b:U>
    \E ?a \in $set.U, ?b \in $set.int : $bool<a:U,b:int>; \E <<?a, ?b>> \in $set.pair.U : $bool<a:int,b:U>
    IsPrefix($seq.U, $seq.U); Contains($seq.U, $U); IsInjective($map.U); IsPrefix($str, $str)
    IsABag($bag.U); IsABag($U); BagIn($U, $bag.U); $bag.U \sqsubseteq $bag.U
  `,
  str: forms`($rec.U).k; $str \o $str; Tail($str); SubSeq($str, $int, $int); ToString($U)`,
  set: forms`
    $T \cup $T; $T \cap $T; $T \ $T; $T \cup {$E}; $T \ {$E}; $T \cap $class.E; $T \ $class.E; UNION $set.T
    {?a \in $T : $bool<a:E>}; {$E<a:U> : ?a \in $set.U}; {$E<a:U,b:proc> : ?a \in $set.U, ?b \in $set.proc}
    UNION {$T<a:U> : ?a \in $set.U}; Range($map.E); ToSet($seq.E); DOMAIN [?a \in $T |-> $U<a:E>]; SymDiff($T, $T)
    BagToSet($bag.E)
  `,
  "set.int": forms`$int..$int; 1..$int; DOMAIN $seq.U; DOMAIN $map.U`,
  "set.bool": forms`BOOLEAN`,
  "set.str": forms`DOMAIN $rec.U`,
  "set.proc": forms`Proc; DOMAIN $fun.U`,
  "set.set": forms`SUBSET $E`,
  "set.fun": forms`[Proc -> $set.F]`,
  "set.map": forms`[$set.int -> $set.F]`,
  "set.rec": forms`[k : $set.str, v : $set.F]`,
  "set.pair": forms`$set.int \X $set.F; {<<?a, ?b>> \in $T : $bool<a:int,b:F>}`,
  "action.set": forms`$var' \subseteq $E`,
  class: forms`$set.E; $T \cup $T; $T \ $T; $T \cap $T; {?a \in $T : $bool<a:E>}`,
  "class.int": forms`Nat; Int; $int..$int; 1..1000`,
  "class.bool": forms`BOOLEAN`,
  "class.str": forms`STRING`,
  "class.set": forms`SUBSET $class.F`,
  "class.seq": forms`Seq($class.F)`,
  "class.fun": forms`[Proc -> $class.F]; [$set.proc -> $class.F]`,
  "class.map": forms`[$set.int -> $class.F]; Seq($class.F)`,
  "class.rec": forms`[k : $class.str, v : $class.F]; [k : STRING, v : $class.F, w : BOOLEAN]`,
  "class.pair": forms`$class.int \X $class.F`,
  "class.opt": forms`$class.F \cup {Nil}`,
  seq: forms`
    Append($T, $E); Tail($T); $T \o $T; SubSeq($T, $int, $int); SelectSeq($T, LAMBDA ?a : $bool<a:E>)
    [?a \in 1..$int |-> $E<a:int>]; Front($T); Reverse($T); Cons($E, $T); RemoveAt($T, $int); SetToSeq($set.E)
    LET ?a == $T IN IF Len(?a) > 0 THEN [?a EXCEPT ![Len(?a)] = $E<@:E>] ELSE ?a
    SortSeq($T, LAMBDA ?a, ?b : $bool<a:E,b:E>)
  `,
  fun: forms`
    [?a \in Proc |-> $E<a:proc>]; [$T EXCEPT ![$proc] = $E<@:E>]; $proc :> $E @@ $T
    [$T EXCEPT ![$proc] = $E<@:E>, ![$proc] = $E<@:E>]
  `,
  "fun.fun": forms`[$T EXCEPT ![$proc][$proc] = $F<@:F>]`,
  "fun.rec": forms`[$T EXCEPT ![$proc].v = $F<@:F>]`,
  map: forms`[?a \in $set.int |-> $E<a:int>]; $T @@ $T; $seq.E; Restrict($T, $set.int)`,
  rec: forms`[$T EXCEPT !.v = $E<@:E>]; [$T EXCEPT !.k = $str, !.v = $E<@:E>]; [w |-> $bool] @@ $T`,
  bag: forms`$T (+) $T; $T (-) $T; SetToBag($set.E); $T @@ $T`,
  pair: forms`[$T EXCEPT ![2] = $E<@:E>]`,
};

/** Forms that often warn. A spec is not lowered if its sample has a warning. */
export const WARNING: Forms = {
  seq: forms`[$T EXCEPT ![$int] = $E<@:E>]`,
  map: forms`[$T EXCEPT ![$int] = $E<@:E>]`,
  rec: forms`[$T EXCEPT !.w = $bool]`,
  "fun.seq": forms`[$T EXCEPT ![$proc][$int] = $F<@:F>]`,
};

/** `$var` is the variable that the action assigns, and E is its type. A `step` is a test that can read `$var'`. */
export const ACTIONS = forms`
  $var' \in $set.E; $bool /\ $T; $T /\ $step; $T \/ $T; $T /\ $T; ($bool \/ $bool) /\ $T; $T \/ UNCHANGED $var
  \E ?a \in $set.U : $T<a:U>; \E ?a \in $set.E : $bool<a:E> /\ $var' = ?a; \E ?a, ?b \in $set.U : $T<a:U,b:U>
  \E <<?a, ?b>> \in $set.pair.U : $T<a:int,b:U>; $T /\ \E ?a \in $set.U : $step<a:U>; \A ?a \in $set.U : $T<a:U>
  IF $bool THEN $T ELSE $T; CASE $bool -> $T [] $bool -> $T; CASE $bool -> $T [] OTHER -> UNCHANGED <<$var>>
  LET ?a == $U IN $T<a:U>; LET ?f(?a) == $T<a:U> IN ?f($U) \/ ?f($U); Assign($var, $E); ($bool => $T) /\ $T
  [$T]_$var; <<$T>>_$var; (ENABLED $T) /\ $T; (~ENABLED <<$T>>_$var) /\ $T; $T /\ ($step \/ $step)
  LET ?a == $step IN ($T \/ $T) /\ ?a; $T /\ ~UNCHANGED $var; $T /\ UNCHANGED $var
  \E ?a \in $int..66 : ?a < 3 /\ $T<a:int>; \E ?a \in SUBSET (0..4) : $bool<a:set.int> /\ $T<a:set.int>
  \E ?a \in [Proc -> 0..5] : $bool<a:fun.int> /\ $T<a:fun.int>
  LET RECURSIVE ?f(_) ?f(?a) == ?a # <<>> /\ ($var' = Head(?a) \/ ?f(Tail(?a))) IN ?f($seq.E)
  (\A ?a \in $set.U : $bool<a:U> \/ $bool<a:U>) /\ $T; (\E ?a \in $set.U : $bool<a:U>) /\ $T
`;

/** The definitions that the forms use. */
export const DEFINITIONS = forms`
  Apa == INSTANCE Apalache
  Proc == {p1, p2}
  Twice(F(_), v) == F(F(v))
  Assign(v, e) == v' = e
  RECURSIVE Sum(_), Length(_), Down(_)
  Sum(s) == IF s = {} THEN 0 ELSE LET e == CHOOSE e \in s : TRUE IN e - Sum(s \ {e})
  Length(s) == IF s = <<>> THEN 0 ELSE 1 + Length(Tail(s))
  Down(i) == IF i < -2 \/ i > 9 THEN 0 ELSE 1 + Down(i - 1)
`;
