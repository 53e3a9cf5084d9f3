/* Incomplete declarations and statements, and bodies without braces. */

const NO_MESSAGE_TYPE =
  "E0114 the channel `$c` needs `of` and the type of its messages # " +
  "if they carry no data, write `$ours`, and send `true`";

export const DECLARATIONS: readonly string[] = [
  "^^ «$t=bool/int» $x # var $x: $t # bool b = false # E0134 no declaration begins with `$t` # write `var $x: $t = …`",
  "^^ «bit» $x # var $x: 0..1 # bit b = 0 # E0134 no declaration begins with `bit` # write `$ours = …`",
  "^^ «byte» $x # var $x: 0..255 # byte b = 0 # E0134 no declaration begins with `byte` # write `$ours = …`",
  "^^ «$x» == # def $x = # Next == n < 3 # " +
    "E0135 there is no `$x == …` in the language # " +
    "for a definition, write `def $x = e`; for a step, `action $x { … }`; for a claim, `invariant $x: p`",
  "var «$x» : set of $t… ! # var $x: set of $t = {}  # var x: set of T # " +
    "E0128 the variable `$x` needs an initial value # for the empty set, write `= {}`",
  "var «$x» : seq of $t… ! # var $x: seq of $t = []  # var x: seq of T # " +
    "E0128 the variable `$x` needs an initial value # for the empty sequence, write `= []`",
  "var «$x» : $k… -> $t… ! # var $x: $k -> $t = 0  # var x: S -> T # " +
    "E0128 the variable `$x` needs an initial value # write a value for each key: `= [k in $k: …]`",
  "var «$x» : $t… ! # var $x: $t = 0  # var x: T # " +
    "E0128 the variable `$x` needs an initial value # " +
    "write `= e` for one value, `= any` for any value of its type, or `in S`",
  "const «$x» $t… ! # const $x $t = 0  # const N # " +
    "E0128 the constant `$x` needs a default # write it like `const $x = 3`; a model may replace it",
  "$w=var/const $x… «,» $y… $z=:/= # $w $x $z # var x, y: T = 1 # " +
    "E0129 each `$w` declares one name # write one declaration for each",
  "$w=var/const $x… «,» $y… # $w $x # var x: T = 1, y: T = 1 # " +
    "E0129 each `$w` declares one name # write one declaration for each",
  "model $m { «$c =» $e‥ # model $m with $c = $e { # model M { N = 3 } # " +
    "E0146 a model sets its constants before the braces # write `$ours … }`",
  "^ «! $c $w=holds/fails» # $w $c # model M { I fails } # E0146 the result comes before the claim # write `$ours`",
  "let $x «: $t…» = # let $x = # let x: T = 1 # E0129 `let` has no type: Everystep infers it",

  "$f «( )» # $f # def f() = 1 # E0131 `$f` has no parameters: write it without parentheses ⇒ uncall",
  "$w=action/process $a «» ! $p… $z={/says # $w $a($p) $z # action Up x in S { n := 1 } # " +
    "E0114 `(` is missing after `$a`",
  "process $p ( $i «=» $e… ) # process $p($i in {$e}) # process P(i = 3) { skip } # " +
    "E0133 the parameter `$i` needs a set to range over # for a single process, write `process $p { … }`",
  "process $p ( $a… «, $b…» ) # process $p($a) # process P(i in S, j in S) { skip } # " +
    "E0129 a process has one parameter # " +
    "declare `type Pair = (A, B)`, write `process $p(pair in Pair)`, and in a step `let (a, b) = pair`",
  "$w=action/process/fairness/show $a… ( $p… «$x» : # $w $a($p $x in # action Up(x: S) { n := x } # " +
    "E0133 the parameter `$x` needs a set to range over # write `$x in S`, with a type or a set for `S` ⇒ range",
  "$w=action/process/fairness/show $a… ( $p… «$x» $z=)/, # $w $a($p $x in x$z # action Up(x) { n := x } # " +
    "E0133 the parameter `$x` needs a set to range over # write `$x in S`, with a type or a set for `S`",
  "$w=pick/for «$x» { # $w $x in x { # pick x { n := x } # E0133 `$x` needs a set to range over # write `$x in S`",
  "«$x» $z=:/)/, # $x in x $z # invariant I: forall x: x < 4 # E0133 `$x` needs a set to range over # write `$x in S`",
  "«$x» in # $x: # def f(x in S) = x # " +
    "E0133 the parameter `$x` of a definition has a type, not a set # write `$x: T`, or `$x` alone",

  "$f «( $i… )» := # $f[$i] := # f(1) := 2 # E0141 for an element of `$f`, write square brackets: `$f[…]` ⇒ index",
  "$p ( $i… ) . $x # x # P(1).x := 2 # " +
    "E0142 a process can assign only its own local variables, by their plain names # " +
    "inside the process, write `$x := …`; if other processes write it too, declare it as a `var` of the spec",
  "$f=append ( $q… , $e… ) # skip # append(q, 1) # " +
    "E0143 an expression is not a statement # to change `$q`, write `$q := append($q, $e)`",
  "$f ( $a… ) # skip # len(q) # " +
    "E0143 an expression is not a statement # " +
    "to store a value, write `x := …`; to wait for a condition, `when …`; " +
    "only a `procedure` or a macro, `def Crash(s) { … }`, can be used as a statement",

  "«IF» $p⋮ THEN $a⋮ ELSE $b… # «if» $p then $a else $b # n := IF n == 1 THEN 2 ELSE 3",
  "«IF» $p⋮ THEN $a⋮ ELSE $b… # if $p { $a } else { $b } # IF n == 1 THEN n := 2 ELSE n := 3 # " +
    "E0135 # for statements, write `if p { … } else { … }`; for a value, `if p then a else b`",
  "«IF» $p⋮ THEN $a… # if $p { $a } # IF n == 1 THEN n := 2 # " +
    "E0135 # for statements, write `if p { … } else { … }`; for a value, `if p then a else b`",
  "if $p… «then $a… else» $b… # if $p { $a } else { $b } # if n == 1 then goto a else goto b # " +
    "E0138 the statement `if` has braces instead of `then`: `if p { … } else { … }`",
  "«else» { ⋮ } # skip # else { n := 1 } # E0138 this `else` belongs to no `if`",
  "«or» { ⋮ } # skip # or { n := 1 } # E0138 this `or` belongs to no `either`",
  "«then» $b… # $b ‖ { $b } # if n == 1 then { n := 2 } # " +
    "E0138 the statement `if` has braces instead of `then`: `if p { … } else { … }`",
  "«do/loop/begin» $b… # $b ‖ { $b } # while n < 1 do { n := 1 } # E0135 # put the body of a statement in braces",
];

export const BODIES: readonly string[] = [
  // Claims, models and channels
  "$w=invariant/property/reachable/possible/constraint $x «{» $p⋮ } # $w $x: $p # invariant Small { n < 4 } # E0122",
  "always «possible» $p… # always possible X: $p # always possible n <= 1 # " +
    "E0114 this `always possible` needs a name # write `always possible Name: p`",
  "^^ «$w=always/eventually» $p… # property X: $w $p # eventually n == 1 # " +
    "E0134 no declaration begins with `$w` # write `property Name: $w …`",
  "«$w=invariant/property/reachable/constraint» : $p… # $w X: $p # invariant: n < 4 # " +
    "E0114 this `$w` needs a name # write `$w Name: p`",
  "«$w=invariant/property/reachable/constraint» $p… # $w X: $p # invariant n < 4 # " +
    "E0114 this `$w` needs a name # write `$w Name: p`",
  '«refines step/steps» $a from # «step refines» $a from # refines step A from "a.steps"',
  'refines $a «:» $p… # refines $a from "a.steps" # refines A: n < 4 # ' +
    "E0114 the file of the spec `$a` is missing # " +
    'write `refines $a from "file.steps" with { … }`, with an expression for each variable of `$a`',
  'refines $a from "" «» { # refines $a from "a.steps" with { # refines A from "a.steps" { n = m } # ' +
    "E0114 `with` is missing before `{` ⇒ append with",
  "model $m «:» $e⋮ # model $m { $e } # model Small: holds I # " +
    "E0115 the model `$m` needs braces # write `{ holds I }` with the claims to check",
  "model $m «» ! # model $m { } # model Small # " +
    "E0115 the model `$m` needs braces # write `{ holds I }` with the claims to check",
  "channel $c : «$t» ; # channel $c of $t # channel d: T; # " +
    "E0114 `of` is missing before the type of the messages # write `$ours`",
  "$e=holds/fails/proved/deadlock/states/steps/depth «:» # $e # model M { holds: I } # " +
    "E0116 there is no `:` after `$e`",
  "channel $c : «$t» # channel $c of $t # channel d: T # " +
    "E0114 `of` is missing before the type of the messages # " +
    "for one mailbox, write `channel $c of $t`; for one for each key, `channel $c: K of $t`",
  `channel «$c» ! , $o=fifo/lossy/duplicating # channel $c of bool, $o # channel d, lossy # ${NO_MESSAGE_TYPE}`,
  `channel «$c» ! max $n=1/x # channel $c of bool max $n # channel d max 1 # ${NO_MESSAGE_TYPE}`,
  `channel «$c» ! ¶ # channel $c of bool # channel d # ${NO_MESSAGE_TYPE}`,
  `channel «$c» ! $o=fifo/lossy/duplicating # channel $c of bool, $o # channel d lossy # ${NO_MESSAGE_TYPE}`,
  '} «says» "" # } # action Up { n := 1 } says "up" # ' +
    'E0136 write the sentence of an action before its braces # write `action A says "…" { … }`',

  // Separators
  "spec $n «:» # spec $n # spec S: # E0116 there is no `:` after `$n`",
  "«,» ! ) # ) # n := (1,) # E0116 remove this `,`: a tuple has two parts or more ⇒ remove",
  "«,» $z=x/]/} # $z # model M { holds I, } # E0116 remove this `,` ⇒ remove",
  "! ; # , # type R = {a: int; b: int} # E0116 fields are separated by `,`",
  "! ;/, #  # action A { n := 1 }, # " +
    "E0116 remove this `$0` # declarations need no separators; between statements, `;` is optional ⇒ remove $0",

  "$w=action/process $a «:» $b⋮ # $w $a { $b } # action Up:\n  n := 1 # " +
    "E0115 the statements of `$w $a` need braces: a `{` is missing",
  "$w=if/while/for/pick/either/else $c… «:» { # $w $c { # if n == 1: { n := 2 } # E0116 there is no `:` after `$w …`",
  "$w=if/while/for/pick/either/else $c… «:» $b… # $w $c { $b } # if n == 1: n := 2 # " +
    "E0115 the statements after `$w` need braces: `{ … }`",
  "$p=x/) «» done # $p at done # invariant I: P(1) done # E0114 `at` is missing before `done` ⇒ append at",
  "^ «» $c… { # if $c { # n == 1 { n := 2 } # E0114 `if` is missing before this condition",
  "for «( $i… = … )» # for x in x # for (i = 0; i < 3; i++) { n := 1 } # " +
    "E0135 `for` has no counter: it iterates over a set, in order # write `for $i in a..b { … }`, which includes b",
  "$q=forall/exists $b… «.» $p… # $q $b: $p # invariant I: forall x in 1..2. x < 4 # E0122",
];

export const NO_VALUES: readonly string[] = [
  "! «any» $e… # (1) $e ‖ (1) # n := any # " +
    "E0145 # `any` is only an initial value, `var x: T = any`; to choose a value in a step, write `pick v in T { " +
    "x := v }`",
  "! «pick» $e… # (1) $e ‖ (1) # n := pick S # E0145 # `pick` is a statement: `pick v in S { x := v }`",
  "! «receive» $e… # (1) $e ‖ (1) # n := receive c # " + "E0145 # `receive` is a statement: `receive m from c`",
  "! «int» $e… # (1) $e ‖ (1) # when n in int # " +
    "E0145 # `int` is infinite, so it is only a type; for a set of numbers, write a range such as `0..9`",
  "! «set» $e… # (1) $e ‖ (1) # s := set(1) # " + "E0145 # for a set, write `{a, b}` or `{}`; `set of T` is a type",
  "! «else» : # «_»: # n := match n { 1: 2, else: 3 }",
  "«» ! $z=:/in/with/:=/[ # x $z # invariant I: forall in S: n < 4 # E0114 a name is missing before `$z`",
  "$w=const/type/var/def «» ! = # $w x = # const = 3 # E0114 a name is missing before `=`",
];
