/* Guesses at statements: choices, messages, and the end of a process. */

const NO_EXCEPTIONS =
  "there is no `$0`: the language has no exceptions # " +
  "return a failure as a value, and test it in the caller. For what must never happen, write `assert false`";

const MIXED_FIELDS =
  "E0113 the fields of `$v` must all have names, or none # " +
  "name each field, as in `$v($f: …)`. A pattern can leave out those that it does not need";

export const STATEMENTS: readonly string[] = [
  // Choices
  "let $y = «choose» $x in $s… :/where/when $p… # let $y = 1 # let y = choose x in S: x < 2 # E0135 # " +
    "to try each such element, write `pick $x in $s when $p { let $y = $x  … }` around the rest of the step; " +
    "for the smallest one, `let $y = min({$x in $s: $p})`",
  "$y→ := «choose» $x in $s… :/where/when $p… # $y := 1 # n := choose x in S: x < 2 # E0135 # " +
    "to try each such element, write `pick $x in $s when $p { $y := $x }`; " +
    "for the smallest one, `$y := min({$x in $s: $p})`",
  "$y→ := «choose/random/oneof/some» $x in $s‥ # pick $x in $s { $y := $x } # n := choose x in S # E0135 # " +
    "to try each element, write `$ours`",
  "$y→ := «choose/random/oneof/some» from/in/of $s‥ # pick value in $s { $y := value } # n := choose from S # " +
    "E0135 # to try each element, write `$ours`",
  "$y→ := «choose/random/oneof/some» $s‥ # pick value in $s { $y := value } # n := choose {1, 2} # E0135 # " +
    "to try each element, write `$ours`",
  "let $y = «choose/random/oneof/some» & $s… # let $y = 1 # let y = choose S # E0135 # " +
    "to try each element of a set S, write `pick $y in S { … }` around the rest of the step",
  "$y→ := «any/pick» $x in $s‥ # pick $x in $s { $y := $x } # n := any x in S # E0145 # " +
    "to try each element, write `$ours`",
  "^ «maybe/optionally» { $b⋮ } # either { $b } or { skip } # maybe { n := 1 } # E0135 # " +
    "write `either { … } or { skip }`",
  "«either» $x→ := … # skip # either n := 1 or n := 2 # E0115 each branch of `either` needs braces # " +
    "write `either { … } or { … }`",
  "$e→ «matches/instanceof» $v # $e is $v # if m matches Ask(t) { skip } # E0135 # " +
    "to test for a variant, write `$ours`",
  "$e→ == $v ( «_» $a… ) # $e is $v(_$a) # when m == Ask(_) # E0145 # to test for a variant, write `$ours`",
  "$e→ != $v ( «_» $a… ) # not $e is $v(_$a) # when m != Ask(_) # E0145 # to test for a variant, write `$ours`",
  "$e→ is $v «|» $w # ($e is $v or $e is $w) # when m is Ask | Ok # E0107 `is` tests for one variant # write `$ours`",
  "$e→ «is» { $v , $w… } # ($e is $v) # when m is {Ask, Ok} # E0107 `is` tests for one variant # " +
    "write `$e is $v or $e is …`; for values without fields, `$e in {$v, $w}`",
  `$v ( $f : $p… «, _» ) # $v($f: $p) # when m is Ask(term: t, _) # ${MIXED_FIELDS}`,
  `$v ( $f : $p… «, ..» ) # $v($f: $p) # when m is Ask(term: t, ..) # ${MIXED_FIELDS}`,
  `$v ( «$p=x/_/1» , $f : # $v($f: # when m is Ask(t, from: f) # ${MIXED_FIELDS}`,

  // Loops
  "^ «forall» $b… : $s→ := $e‥ # for $b { $s := $e } # forall x in S: f[x] := 0 # " +
    "E0143 `forall` is a condition, not a statement # write `$ours`",
  "^ «! forall» $b… : send $s… # for $b { send $s } # forall x in S: send 1 to d[x] # " +
    "E0143 `forall` is a condition, not a statement # write `$ours`",
  "^ «! forall» $b… { # «for» $b { # forall x in S { skip }",
  "$w=for/pick $x «of/from» # $w $x «in» # for x of S { skip }",
  "^ «for/forever» { $b⋮ } # «while true» { $b } # for { n := 1 }",
  "for «_ , $x := range» $s… { # «for $x in $s» { # for _, x := range S { skip } # E0135 # write `$ours`",
  "for «$x := range» $s… { # «for $x in $s» { # for x := range S { skip } # E0135 # " +
    "for the elements, write `$ours`; for keys, or positions from 1, `for $x in domain($s)`",
  "for «$i :=/= $a… ; x < $b… ; x ++» { # «for $i in $a..$b - 1» { # for i := 0; i < 3; i++ { skip } # " +
    "E0113 `for` has no counter: it iterates over a set, in order # write `$ours`",
  "for «$i :=/= $a… ; x <= $b… ; x ++» { # «for $i in $a..$b» { # for i := 1; i <= 3; i++ { skip } # " +
    "E0113 `for` has no counter: it iterates over a set, in order # write `$ours`",
  "for «$i :=/=/in/from $a… to $b…» $z={/do/: # «for $i in $a..$b» $z # for i = 1 to 3 { skip } # " +
    "E0113 `for` has no counter: it iterates over a set, in order # write `$ours`",
  "for «$i :=/= $a… step 1 until $b…» $z={/do # «for $i in $a..$b» $z # for i := 1 step 1 until 3 { skip } # " +
    "E0113 `for` has no counter: it iterates over a set, in order # write `for $i in a..b { … }`, which includes b",
  "^ «for» $a… ! $o=</<=/>/>=/==/!=/not # «while» $a $o # for n < 3 { skip }",

  // Calls and errors
  "^ «_ =/:=» #  # _ = skip # E0113 leave out `$0`: a call as a statement ignores its result",
  "if «$x := $e… ;» # let $x = $e  if # if ok := n < 3; ok { skip } # " +
    "E0113 an `if` has only a condition # write `$ours …`",
  `^ «try» { $b⋮ } catch/except/finally … { $c⋮ } # $b $c # try { skip } finally { skip } # E0135 ${NO_EXCEPTIONS}`,
  `^ «panic» $e‥ # skip # panic(1) # E0143 ${NO_EXCEPTIONS}`,
  `^ «raise/throw» $e‥ # skip # raise Error # E0135 ${NO_EXCEPTIONS}`,
  '^ "" ~"" ~"" #  # """Counts.""" # E0110 a string is not a comment # comments start with `//`',

  // Messages
  "^ «broadcast» $m… to $c # for each in domain($c) { send $m to $c[each] } # broadcast 1 to d # E0135 # " +
    "to send to each mailbox, write `$ours`",
  "receive $m… from $c→ «where» # receive $m from $c «when» # receive m from c where m > 1",
  "receive «» from $c→ # receive _ from $c # receive from c # " +
    "E0114 a name or pattern is missing after `receive` # for any message, write `$ours`",
  "let/const/var $x =/:= «receive» from $c→ # receive $x from $c # let m = receive from c # E0145 # write `$ours`",
  "let/const/var $x =/:= «receive» $c→ # receive $x from $c # let m = receive c # E0145 # write `$ours`",
  "$x→ := «receive» from $c→ # receive message from $c  $x := message # n := receive from c # E0145 # " +
    "write `$ours`",
  "$x→ := «< ~-» $c→ # receive message from $c  $x := message # n := <-c # " +
    "E0124 `<-` does not receive a message # write `$ours`",
  "if «receive» $m… { # if true { # if receive m from c { skip } # E0145 # " +
    "to receive or give up, write `either { receive $m  … } or timeout { … }`",
  "^ «select» { ⋮ } # skip # select { case m := <-c: skip } # E0135 # " +
    "write `either { receive m from c  … } or timeout { … }`",

  // Others
  "«const» ! $x =/:= # let $x = # skip  const x = 1 # E0137 `const` cannot be declared among statements # " +
    "for a value within one step, write `let $x = …`",
  "var $x «» $t=x/int/bool ¶ # var $x: $t = 0 # var x int # E0114 `:` is missing before the type # " +
    "write `var $x: $t = …`, with an initial value ⇒ append :",
  "var $x «:=» # var $x = # skip  var x := 1 # E0122 declare with `=`, not with `$0` ⇒ replace =",
  "$w=break/continue & «$l» ¶ # $w # while true { break outer } # " +
    "E0113 `$w` takes no label: it applies to the innermost loop # to leave several loops, jump with `goto`",
  "^ «pass/noop/nothing» ¶ # skip # pass",
  "^ «! done» # goto done # if n == 1 { done }",
  'assert $p… «,/:» $t="" # assert $p says "$t" # assert n < 3, "large" # ' +
    "E0140 the text of an assertion follows `says` # write `$ours`",
  'assert ( $p… «,» $t="" ) # assert $p says "$t" # assert(n < 3, "large") # ' +
    "E0140 the text of an assertion follows `says` # write `$ours`",
  "^ «del/delete» $m [ $k… ] # $m[$k] := none # del f[1] # E0135 # to remove an entry of a map, write `$ours`",
];
