/* Signs of TLA+, of logic and of programming languages, and signs of this language that are confused. */

import { INSTEAD_OF_STRINGS } from "../../errors.js";

export const SIGNS: readonly string[] = [
  "\\in # in # s := {x \\in S: x < 2}",
  "«\\notin» $e… # «not in» $e # when n \\notin S",
  "\\A # forall # invariant I: \\A x in S: x < 4",
  "\\E # exists # invariant I: \\E x in S: x < 4",
  "«\\ ~cup/union» $e… # «union» $e # s := s \\cup {1}",
  "«\\ ~cap/intersect» $e… # «intersect» $e # s := s \\cap {1}",
  "«\\subseteq» $e… # «subset of» $e # when s \\subseteq S",
  "«\\div» $e… # «div» $e # n := n \\div 2",
  "«\\o» $e… # «++» $e # q := q \\o q",
  "«\\lor» $e… # «or» $e # when n == 1 \\lor n == 2",
  "«\\land» $e… # «and» $e # when n == 1 \\land m == 2",
  "\\ ~lnot/neg # not # when \\lnot (n == 1)",
  "[]<> # always eventually # property F: []<> (n == 1)",
  "<> # eventually # property F: <> (n == 1)",
  "[] # always # property F: [] (n < 4)",
  ": «f» # : «eventually» # property Q: F n == 1",
  ": «g» # : «always» # property Q: G n < 4",
  ": = # := # n : = 1",
  "=== # == # when n === 1",
  "!== # != # when n !== 1",
  "=< # <= # when n =< 1",
  "< ~- # := # n <- 1 # E0107 # to send a message, write `send m to c`",
  "< ~> # != # when n <> 1",
  "= ~!= # != # when n =!= 1",
  "| ~-> # : # r := {a |-> 1}",
  "- ~-> # ~> # property F: n == 1 --> n == 2",

  "! =/:= # == # when n = 1 # E0122 compare values with `==`, not with `$0` ⇒ replace",
  "! == # := # n == 1 # E0122 a comparison is not a statement # " +
    "to continue a condition, put `and` before it; to wait for it, `when`; to check it, `assert`. Only `:=` assigns",
  "! =/: # := # n = 1 # E0122 assign a variable with `:=`, not with `$0` ⇒ replace",
  "! :=/==/: # = # def f == 1 # E0122 declare with `=`, not with `$0` ⇒ replace",
  "$w=invariant/property/reachable/possible/constraint $x «==» # $w $x: # invariant I == n < 4 # " +
    "E0122 # if `$x` begins the condition, put a name before it: `$w Name: $x == …`",
  "! =/:=/== # : # invariant I = n < 4 # E0122",
  "[ $k… «! ->» # [$k: # f := [1 -> 2] # E0122",
  "[ $a… «_ : $d…» , $b… ] # [$a $b, _: $d] # f := [_: 0, 1: 2] # " +
    "E0113 the entry for all other keys must come last # move `$0` to the end, before the `]`",
  "$m ( $a… «var» $x # $m($a $x # n := max(var n, 1) # " +
    "E0113 an argument has no `var` # leave it out: only the declaration of the parameter has `var` ⇒ remove",
  "! -> # => # invariant I: n == 1 -> n < 2 # E0123 for implication, write `=>`; `->` is for types of functions",
  "! => # -> # var f: S => T = [x in S: 1] # E0123 for the type of a function, write `->`; `=>` is implication",
  "! ->/=> # : # n := match n { 1 => 2, _: 3 } # E0122",
  "! => # = # def f => 1 # E0122 declare with `=`, not with `$0`",
  "! | $a… - $b… | # 1 # n := |n - m| # E0124 there is no operator for absolute values # write `max(a - b, b - a)`",
  "! | [ $a… ] | # len([$a]) # n := |[1, 2]|",
  "! | $a… | # size($a) # n := |s|",
  "in $s… «|» # in $s: # s := {x in S | x < 2} # E0122",
  "«$a=& $b=^» # &~ # n := n &^ 1 # E0107 to clear bits, write `a & ~b`",
  "> ~> ~> # >> # n := n >>> 1",
  "$x→ «$o=|/&/^ ~=» $e‥ # $x := $x $o ($e) # n |= 2 # E0124 there is no `$0` # write `$ours`",
  "$x→ «< ~<=» $e‥ # $x := $x << ($e) # n <<= 1 # E0124 there is no `$0` # write `$ours`",
  "$x→ «> ~>=» $e‥ # $x := $x >> ($e) # n >>= 1 # E0124 there is no `$0` # write `$ours`",
  ".. $a… «| $b=x/1» # .. ($a | $b) # var w: 0..N | 8 = 0 # E0125 a bound with `|` needs parentheses # write `$ours`",
  ".. $a… «< ~< $b=x/1» # .. ($a << $b) # var w: 0..N << 2 = 0 # " +
    "E0125 a bound with `<<` needs parentheses # write `$ours`",

  // Names, numbers and strings
  "6= # != # when n 6= 1 # E0107 write `!=`, not `6=`, which is how some PDF files copy `≠`",
  "1.1 # 0 # n := 1.5 # E0120 numbers are integers; there are no decimals",
  "$p «~. ~1» # $p # n := pair.0 # E0120 the parts of a tuple have no numbers # " +
    "name them: `let (first, _) = $p`, or in an expression `let (first, _) = $p: first`",
  "1 ~x # x # var 2nd: T = 1 # E0118",
  "_ ~x/1/_ # x # var _n: T = 1 # E0118",
  "$w=spec/const/type/var/def/action/process/channel/invariant/property/reachable/show/model/let «$a ~- ~x» # " +
    "$w x # action Go-Up { n := 1 } # E0118",
  "«$a ~- ~x» := # x := # n-m := 1 # E0118",
  '^^ spec «""» # spec x # spec "S" # E0140 write the name of a spec without quotes ⇒ unquote',
  'at «$l=""» # at $l # invariant I: P(1) at "a" # E0140 write a label without quotes # write `at $l` ⇒ unquote',
  `"" # x # n := "a" # E0140 Everystep has no strings as values # ${INSTEAD_OF_STRINGS} ⇒ unquote`,
  "says «' ⋮ '» # says \"\" # action A says 'up' { n := 1 } # " +
    'E0108 a string needs straight quotes `"` # ' +
    "`everystep fmt FILE` replaces other quotes",
  "«goto» # goto x # if n == 1 { goto } # E0114 `goto` needs the name of a label, or `done`",
  "«done» : # x: # done: n := 1 # " +
    "E0119 a label cannot be called `done`, which means the end of a process # " +
    "choose another name; to end the process, write `goto done`",
];
