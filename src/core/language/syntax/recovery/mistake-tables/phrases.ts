/* Phrases of PlusCal, TLA+, Promela and programming languages. The first of several wins. */

import { READS_NEW_VALUE } from "../../errors.js";

export const PHRASES: readonly string[] = [
  // Processes and steps
  "$w=action/process $a… «= $o=all/any {» # $w $a «{» # action Up = all { n := 1 }",
  "$w=action/process $a… «= {» # $w $a «{» # action Up = { n := 1 }",
  "process «$p \\in $s…» { # process $p(self in $s) { # process P \\in S { skip } # " +
    "E0133 the parameter of a process needs a name # write `process $p(self in $s)`",
  "process «$p \\in $s…» # process $p(self in $s) # process P \\in S\n{ skip } # " +
    "E0133 the parameter of a process needs a name # write `process $p(self in $s)`",
  "process «» ( # process P ( # process (self in S) { skip } # E0114 a name is missing after `process`",
  "fair+ # strongly fair # fair+ process P { skip }",
  "$w=action/process fair # fair $w # action fair A { n := 1 }",
  'pc [ $i… ] =/== $l="" # P($i) at $l # invariant I: pc[1] = "cs"',
  "«atomic/d_step» { $b⋮ } # $b # atomic { n := 1 } # " +
    "E0135 # the statements between two labels are one step, and so is an action",
  "«do ::» ⋮ od # skip # do :: n < 1 -> n := 1 od # " +
    "E0135 # for a choice of steps, write `either { when p … } or { … }`; to repeat them, `goto` a label",
  "«if ::» ⋮ fi # skip # if :: n < 1 -> n := 1 fi # " +
    "E0135 # for a choice of steps, write `either { when p … } or { … }`; to repeat them, `goto` a label",
  "$w=action/process $a… «when» $p… { $b… } # $w $a { when $p  $b } # action Up when n < 3 { n := 1 } # " +
    "E0150 a guard is the first statement within the braces # write `$w $a { when $p  $b }`",
  "$w=action/process $a… «when» $p… { $b⋮ } # $w $a { when $p  $b } # action Up when n < 2 {\n  n := 1\n} # " +
    "E0150 a guard is the first statement within the braces # write `$w $a { when $p  … }`",
  "when $p… «->» # when $p # when n < 3 -> n := 1 # " +
    "E0124 there is no `->` after a guard # write `when p`, followed by the statements",
  "^ $p… «->» # when $p # n < 3 -> n := 1 # " +
    "E0124 there is no `->` after a guard # write `when p`, followed by the statements",
  "when $p… «{» $b⋮ } # when $p $b # when n < 3 { n := 1 } # " +
    "E0150 `when` has no braces: it guards the rest of the step # " +
    "write `when p  x := …`; for a conditional statement, write `if p { … }`",
  "when $p… «then» # when $p # when n < 3 then n := 1 # " +
    "E0138 `when` has no `then`: it guards the rest of the step # write `when p  x := …`",
  "when $p… «,» # when $p «and» # when n < 3, n > 1  n := 1",

  "«wait until» # when # wait until n == 1 # E0135 # to wait for a condition, write `when p`",
  "^ «loop/repeat» { # while true { # loop { n := 1 } # " +
    "E0135 # for an endless loop, write `while true { … }` with a label inside",

  // Definitions
  "^^ «def $f ( ) :» # def $f = # def f(): n > 0 # E0131 `$f` has no parameters: write it without parentheses # " +
    "write `$ours …`",
  "^^ «function/func/fn» $f ( ) … { return $e‥ … } # def $f = $e # func f() bool { return n > 0 } # E0135 # " +
    "write `$ours`",
  "^^ «$x ( $p… ) ==» # def $x($p) = # Next(i) == n < i # E0135 there is no `$x(…) == …` in the language # " +
    "for a definition, write `def $x($p) = e`; for a step, `action $x(p in S) { … }`",
  "^^ «theorem/lemma» $p… # property X: true # THEOREM n < 4 # " +
    "E0135 # for a claim, write `invariant Name: p` or `property Name: formula`",
  "^^ «never» $p… # invariant X: not ($p) # never n == 4 # " +
    "E0135 # for what must never happen, write `invariant Name: not (p)`",
  "^^ «$w=eventually/always» $x : $p… # property $x: $w $p # eventually Go: n == 1 # " +
    "E0134 no declaration begins with `$w` # write `property $x: $w …`",
  "def $f ( $d… ) «->» $t… : return # def $f($d): $t = # def f(x: T) -> int: return x # " +
    "E0122 a definition has its type after `:` and its value after `=` # write `def f(x: T): U = e`",
  "def $f ( $d… ) «->» $t… : # def $f($d): $t = # def f(x: T) -> int: x # " +
    "E0122 a definition has its type after `:` and its value after `=` # write `def f(x: T): U = e`",
  "var «$x» =/:= $v=true/false # var $x: bool = $v # var x = true # E0127 the variable `$x` needs a type # " +
    "write `$ours`",
  "var «$x» =/:= # var $x: bool = # var x = 0 # " +
    "E0127 the variable `$x` needs a type # write `var $x: T = …`, for example `var $x: 0..3 = 0`",
  "var «$x» # var $x: bool = true # var x # " +
    "E0127 the variable `$x` needs a type # write `var $x: T = …`, for example `var $x: 0..3 = 0`",

  // Quantifiers and collections
  "«subset $s=x» # powerset($s) # invariant I: s in SUBSET S",
  "$o=and/or «» $c=</<=/>/>=/==/!= # $o 0 $c # invariant I: n >= 0 and <= 3 # " +
    "E0114 a value is missing before `$c` # repeat the variable: `x >= 0 and x <= 3`",
  "«$f=count/size/len/cardinality ( $x \\in $s… $o=where/when/if/:/| $p… )» # size({$x in $s: $p}) # " +
    "n := count(x \\in S: x < 2)",
  "«$f=count/size/len/cardinality ( $x in $s… $o=where/when/if/:/| $p… )» # size({$x in $s: $p}) # " +
    "n := count(x in S where x < 2)",
  "«choose» $x $o=in/\\ … : $p… # 1 # n := CHOOSE x \\in S: x < 2 # E0135 # " +
    "to try each element with p, write `pick x in S when p { … }`; " +
    "for the only one, `the x in S: p`; for the smallest one, `min({x in S: p})`",
  "$s→ . $o=filter ( $x => $p… ) # [$x for $x in $s when $p] ‖ x # s := s.filter(x => x < 2) # " +
    "E0107 there is no `.$o(…)` # for a sequence, write `$ours`; for a set, `{$x in $s: $p}`",
  "$s→ . $o=map ( $x => $e… ) # [$e for $x in $s] ‖ x # s := s.map(x => x + 1) # " +
    "E0107 there is no `.$o(…)` # write `$ours`; with braces it is a set, in which equal values count once",
  "$s→ . $o=forall/every ( $x => $p… ) # (forall $x in $s: $p) ‖ x # invariant I: S.forall(x => x < 2)",
  "$s→ . $o=exists/some ( $x => $p… ) # (exists $x in $s: $p) ‖ x # invariant I: S.exists(x => x < 2)",
  "$s→ . $o=union/intersect ( $a… ) # ($s $o ($a)) ‖ x # s := s.union(s \\ {1})",
  "all ( $p… for $b… ) # (forall $b: $p) # invariant I: all(x < 2 for x in S)",
  "any ( $p… for $b… ) # (exists $b: $p) # invariant I: any(x < 2 for x in S)",
  "for all # forall # invariant I: for all x in S: x < 2",
  "there exists # exists # invariant I: there exists x in S: x < 2",
  "$q=forall/exists $b… «,» $p… # $q $b: $p # invariant I: forall x in S, x < 2 # E0122",
  "«exists $x in $s→» ! # $s != {} # invariant I: exists x in S # " +
    "E0114 `:` and a condition are missing after `$0` # to test whether it has elements, write `$ours`",
  "$q=forall/exists «( $b… )» : # $q $b: # invariant I: forall (x in S): x < 2 # " +
    "E0131 `$q` has no parentheses around its names and sets # write `$q i in S: p`",
  "$q=forall/exists «( $b… )» # $q $b:  # invariant I: forall (x in S) x < 2 # " +
    "E0131 `$q` has no parentheses around its names and sets # write `$q i in S: p`",
  "$s→ [ $a… «:» $b… ] # $s[$a..$b] ‖ $s # n := len(q[1:2]) # " +
    "E0124 there is no `:` between two positions # " +
    "for the elements at positions a to b, write `s[a..b]`; positions start at 1, and b is included",
  "$s→ [ «..» $b… ] # $s[1..$b] # q := q[..2] # E0113 the first position is missing before `..` # write `$ours`",
  "{ $k : $e… for $x in $s… } # [$x in $s: $e] # f := {k: 0 for k in S} # " +
    "E0124 a function has square brackets, and its keys come first # write `$ours`",
  "$q=forall/exists $x in $s→ «=>» $p… # $q $x in $s: $p # invariant I: forall x in S => x < 2 # E0122",
  "^^ type $t = «[ $f : $b… ]» # type $t = {$f: $b} ‖ type $t = {x: int} # type M = [at: int] # " +
    "E0147 a record type has braces # " +
    "write `{$f: $b}`; for several kinds of messages, `type Message = Ask(at: 0..9) | Ok` ⇒ retype {$f: $b}",
  "$w=var/channel $x… $c=:/of/-> «[ $f : $t… ]» # $w $x $c {$f: $t} # var m: [at: S] = {at: 1} # " +
    "E0147 a record type has braces # write `{$f: $t}` ⇒ retype {$f: $t}",
  "[ x/1 | ~-> ⋮ ] # x # n := [a |-> 1, b |-> 2] # " +
    "E0124 there is no `|->` # write a record like `{a: 1, b: 2}`, and a function like `[a: 1, b: 2]`",
  '{ 1/""/true/false : ⋮ } # x # n := {1: true, 2: false} # ' +
    "E0124 a map has square brackets # write it like `[1: true, 2: false]`",
  "for $b… «if» $p… $z=}/]/) # for $b when $p$z # s := {x for x in S if x < 2} # " +
    "E0124 there is no `if` after the set # write the condition with `when`: `e for x in S when p`",
  "$w=pick/for/forall/exists $b… «if» $p… $z={/: # $w $b when $p $z # pick x in S if x < 2 { n := x } # " +
    "E0124 there is no `if` after the set # write the condition with `when`: `x in S when p`",
  "$w=pick/for/forall/exists $b… «where» # $w $b «when» # invariant I: forall x in S where x < 2: x < 3",
  "$f=sum/union/min/max ( «$x in $s… : $e…» ) # $f($e for $x in $s) # n := sum(x in S: x) # " +
    "E0124 write the value before the set # write `$ours`",
  "$f ( $e… «for» $b… ) # $f($e) # n := size(x for x in S) # " +
    "E0124 only `sum`, `union`, `min` and `max` take a value for each element # " +
    "to count, write `sum(1 for x in S when p)`",
  "$s=:=/= $a… & «if» $p… else $b… # $s if $p then $a else $b # n := 1 if n == 2 else 3 # " +
    "E0124 for a choice between two values, write `if p then a else b`",
  "$f=max/min/size/sum/powerset { $a… } # $f({$a}) # n := max{1, 2}",

  // Messages
  "«$o=fifo/lossy/duplicating» channel # channel # fifo channel d of T max 1 # " +
    "E0134 no declaration begins with `$o` # write it after the type of the messages: `channel c of T, $o`",
  "channel $c… «» ! $o=fifo/lossy/duplicating # channel $c, $o # channel d of T max 1 fifo # " +
    "E0114 `,` is missing before `$o` ⇒ append ,",
  "channel $c… «» fair ! lossy # channel $c, fair lossy # channel d of T max 1 fair lossy # " +
    "E0114 `,` is missing before `fair lossy` ⇒ append ,",
  "channel $c… , «fair - lossy» # channel $c, «fair lossy» # channel d of T, fair-lossy",
  "channel $c… , «fair» ¶ # channel $c, «fair lossy» # channel d of T, fair",
  "channel $c : $k… «->» $v… # channel $c: $k «of» $v # channel d: S -> T max 1",
  "channel «$c [/( x in $k… ]/)» # channel «$c: $k» # channel d[i in S] of T",
  "channel $c… «capacity/size/bounded/buffer» $n=1/x # channel $c «max» $n # channel d of T, capacity 2",
  "channel «$c [ $k… ]» # channel «$c: $k» # channel d[S] of T max 1",
  "$w=action/process/def «$c [ $k… ]» # $w «$c($k)» # action Up[x in S] { n := 1 }",
  "^ $c «?» # $c := # c ? n # E0124 `?` does not receive a message # write `receive m from c`",
  "^ $c [ $k… ] «?» # $c := # d[1] ? n # E0124 `?` does not receive a message # write `receive m from c`",
  "$w=to/from $c «( $k… )» # $w $c[$k] # send 1 to d(2) # " +
    "E0141 for an element of `$c`, write square brackets: `$c[…]` ⇒ index",

  // Methods
  "$c→ «. $m=send ( $a… )» # send $a to $c ‖ x # d[1].send(2) # E0124 # write `$ours`",
  "$c→ «. $m=receive/recv ( $a… )» # skip ‖ x # n := d[1].receive() # E0124 # write `receive m from $c`",
  "$o=:=/= $q→ «. $m=pop/shift/popleft/dequeue ( $a… )» # $o head($q) # n := q.pop() # E0124 # " +
    "to take the first element, write `head($q)  $q := tail($q)`; the last is `$q[len($q)]`; " +
    "for a channel, `receive m from $q`",
  "$q→ «. $m=isempty/empty/is_empty ( )» # true # when q.isEmpty() # E0124 # " +
    "for a sequence or a channel, write `$q == []`; for a set, `$q == {}`",
  "$q→ «. $m=get ( $a‥ )» # $q[$a] # n := f.get(1) # E0124 # " +
    "for a key, write `$ours`. Positions in a sequence start at 1, so add 1 to an index",
  "$q→ «. $m=set/put ( $k‥ , $a‥ )» # $q[$k] := $a # f.set(1, 2) # E0124 # " +
    "for a key, write `$ours`. Positions in a sequence start at 1, so add 1 to an index",
  "$q→ «. $m=append/push ( $a… )» # $q := append($q, $a) ‖ skip ‖ x # q.push(1) # E0124 # write `$ours`",
  "$q→ «. $m=pop/shift ( $a… )» # $q := tail($q) ‖ x # q.pop() # E0124 # " +
    "to drop the first element, write `$ours`; to drop the last, `$q := $q[1..len($q) - 1]`",
  "$q→ «. $m=add/insert ( $a… )» # $q := $q union {$a} ‖ x # s.add(1) # E0124 # write `$ours`",
  "$q→ «. $m=remove/delete ( $a… )» # $q := $q \\ {$a} ‖ x # s.remove(1) # E0124 # write `$ours`",
  "$q→ «. $m=contains/includes/has ( $a… )» # (($a) in $q) ‖ skip # when s.has(1) # E0124 # write `$ours`",
  "$q→ «. $m=length/len ( $a… )» # len($q) ‖ skip # n := q.length() # E0124 # write `$ours`",
  "$q→ «. $m=size/head/tail ( $a… )» # $m($q) ‖ skip # n := q.head() # E0124 # write `$ours`",
  "$q→ «. $m=keys ( $a… )» # domain($q) ‖ skip # s := f.keys() # E0124 # write `$ours`",
  "$q→ «. $m=values ( $a… )» # range($q) ‖ skip # s := f.values() # E0124 # " +
    "write `[$q[k] for k in domain($q)]`; in the set `$ours`, equal values count once",
  "$q→ «. $m ( $a… )» # skip ‖ x # q.reverse() # E0124 # " +
    "for the elements with a property, write `[x for x in s when p]`; for anything else, declare a `def`",

  // Assignments
  "^ $x→ «=» $y→ = # $x := $y == # n = m = 1 # E0122 `=` neither assigns nor compares # " +
    "`:=` assigns one variable, and `==` compares two values",
  `«$x→ '» =/:=/== # $x := # n' = n + 1 # E0124 in a step, write \`$x := …\` instead of \`'\` # ${READS_NEW_VALUE}`,
  "$x→ «| ~=» { $e… } # $x := $x union {$e} # s |= {1} # E0124 there is no `$0` # write `$ours`",
  "$x→ «++ ~=» [ $e… ] # $x := $x ++ [$e] # q ++= [1] # E0124 there is no `$0` # write `$ours`",
  "$x→ «$o=* ~=» $e‥ # $x := $x $o ($e) # when n < 3  n *= 2 # E0124 there is no `$0` # write `$ours`",
  "$x→ «* ~=» # $x := $x * # n *=\n2 # E0124 there is no `$0` # write `$ours (…)`",
  "$x→ «++» # $x := $x + 1 # f[1]++ # E0124 there is no `$0` # write `$ours` ⇒ increment +=",
  "$x→ «--» # $x := $x - 1 # f[1]-- # E0124 there is no `$0` # write `$ours` ⇒ increment -=",
  "^ «$x , $y» := $f ( $a… ) # let ($x, $y) = $f($a) # n, m := f(1) # " +
    "E0129 an assignment can have only one variable on its left # to name the parts of a tuple, write `$ours`",
  "^ «( $x , $y )» := $f ( $a… ) # let (first, second) = $f($a)  $x := first  $y := second # (n, m) := f(1) # " +
    "E0129 an assignment can have only one variable on its left # write `$ours`",
  "let «$x , $y…» = # let «($x, $y)» = # let a, b = (1, 2)",
  "^ «$x , … := …» # skip # n, m := m, n # " +
    "E0129 an assignment can have only one variable on its left # " +
    "assign one after the other, and each sees the earlier ones; to swap, write `let old = x  x := y  y := old`",

  "^ «( $x… , $y… ) := …» # skip # (n, m) := (m, n) # " +
    "E0129 an assignment can have only one variable on its left # " +
    "assign one after the other, and each sees the earlier ones; to swap, write `let old = x  x := y  y := old`",
  "x := $a… & «if» $p… # x := $a # n := 1 if n == 2 # " +
    "E0124 there is no `if` after a statement # write `if p { x := e }`",

  // Values
  "$o=:=/= «if $p… { $a… } else { $b… }» # := if $p then $a else $b # n := if n == 1 { 2 } else { 3 } # " +
    "E0138 an `if` with a value has no braces # write `if p then a else b`",
  "«?» $a… : # + $a + # n := n == 1 ? 2 : 3 # E0124 for a choice between two values, write `if p then a else b`",
  "? «?» # ? # type U = T?? # E0130 one `?` is enough: `T?` already contains `none`",
  "= «any» in # in # var x: T = any in S # " +
    "E0145 `any` means every value of the type # for the values of a set, leave out `any`: `var x: T in S`",
  "_ # 1 # n := _ # " +
    "E0145 `_` is not a value: it is only allowed in patterns and in `enabled A(_)` # " +
    "for every element, write `forall i in S: …`; for some element, `exists i in S: …`",
  "«**» # * # n := n ** 2 # E0124 there is no operator for powers # write out the product: `n * n`",
  "<<>> # [] # q := <<>>",
  "<< $a… >> # ($a) # q := <<1, 2>>",
  "$o={/, $f «=» # $o$f: # n := {a = 1} # E0122",
  "$w=pick/for $x in $s… «: $p…» { # $w $x in $s when $p { # pick x in S: x < 2 { n := x } # " +
    "E0124 `$w` has its condition after `when` # write `$w x in S when p { … }`",
  "let $x = $e… «in» $b… # let $x = $e: $b # n := let y = 1 in y # E0122",
];
