/* Words of other languages. */

import { INSTEAD_OF_NEXT } from "../../errors.js";

export const WORDS: readonly string[] = [
  "«active proctype» $p ( ) # process $p # active proctype P() { skip } # " +
    "E0135 # every declared process runs: write `process P { … }`, or `process P(i in 1..N) { … }` for N of them",
  "«active proctype» # process # active proctype P { skip } # " +
    "E0135 # every declared process runs: write `process P { … }`, or `process P(i in 1..N) { … }` for N of them",
  "«active [ $n… ] proctype» $p ( ) # process $p # active [3] proctype P() { skip } # " +
    "E0135 # every declared process runs: write `process P { … }`, or `process P(i in 1..$n) { … }` for several",
  "«active [ $n… ] proctype» # process # active [3] proctype P { skip } # " +
    "E0135 # every declared process runs: write `process P { … }`, or `process P(i in 1..$n) { … }` for several",
  "active #  # active process P { skip } # E0135 # every declared process runs: write `process P(i in S) { … }`",
  "await/wait # when # await n == 1 # E0135 # to wait for a condition, write `when p` ⇒ replace",
  "guard/require # when # guard n == 1 # E0135 # to guard a step, write `when p`; if p must hold, `assert p`",
  "function/fn/fun/func/define # def # function f(x) = 1 # E0135 # for a definition, write `def f(x) = e`",
  "macro/inline # def # macro M(v) { n := v } # " +
    "E0135 # for a macro, write `def Crash(s) { … }`, and use it as the statement `Crash(s)`",
  "constant/constants # const # CONSTANT N = 3 # E0135 # for a constant, write `const N = 3`",
  "variable/variables # var # VARIABLE x: T = 1 # E0135 # for a variable, write `var x: T = e`",
  "^^ «pure $w=val/def» # def # pure def f(x) = x # E0135 # " +
    "for a definition, write `def f(x) = e`; for a constant, `const N = 3`",
  "^^ «val» # def # val f = 3 # E0135 # for a definition, write `def f = e`; for a constant, `const N = 3`",
  "«nondet» $e… # skip # nondet x = oneOf(S) # E0135 # to choose an element, write `pick x in S { … }`",
  "^^ «mtype» = { $v , $w… } # type Message = $v | $w| # mtype = { req, ack } # " +
    "E0135 # for an enumeration, write `type Message = $v | $w|`",
  "^^ «chan» $c… # channel $c # chan c = [1] of { byte } # E0135 # for a channel, write `channel c of T max 1`",
  "^^ «enum» $t { $v… } # type $t = $v| # enum C { red, green } # E0135 # write `$ours`",
  "^^ «struct/interface/record/class» $t { # type $t = { # struct R { a: T } # E0135 # " +
    "for a record, write `type $t = {f: T, …}`",
  "enum # type # enum C = red | green # E0135 # for an enumeration, write `type T = a | b`",
  "^^ model $m «extends/inherits/from/:» $b # model $m like $b # model b extends a { } # " +
    "E0135 a model names its base with `like`, not with `$0` # write `$ours`",
  "^^ model $m with $c… «like $b» { # model $m like $b with $c { # model b with N = 3 like a { } # " +
    "E0113 `like` stands before `with` # write `model $m like $b with $c`",
  "^^ model $m like $b «, $c» # model $m like $b # model c like a, b { } # " +
    "E0113 a model builds on only one other # write `$ours`, and add the lines that you need of `$c`",
  "proctype/proc # process # proctype P { skip } # E0135 # for a process, write `process P(i in S) { … }`",
  "ltl/temporal/liveness # property # ltl F: always n < 4 # E0135 # " +
    "for a temporal property, write `property F: formula`",
  "assertion/safety # invariant # assertion I: n < 4 # E0135 # for a claim about every state, write `invariant I: p`",
  "chan # channel # chan d of T max 1 # E0135 # for a channel, write `channel c of T`",
  "elif/elsif/elseif # else if # if n == 1 { skip } elif n == 2 { skip } # E0135 # write `else if` ⇒ replace",
  "foreach # for # foreach x in S { skip } # E0135 # to iterate over a set, write `for x in S { … }`",
  "switch # match # switch n { _: { skip } } # E0135 # " +
    "to distinguish cases, write `match e { red: { … }, _: { … } }`",
  "choose # pick # choose x in S { n := x } # " +
    "E0135 # to choose any element in a step, write `pick x in S { … }`; for the only element with p, `the x in S: p`",
  "sf # strongly fair # SF action A { n := 1 } # " +
    "E0135 # for strong fairness, write `strongly fair action A` or `strongly fair process P`",
  "wf # fair # WF action A { n := 1 } # E0135 # for weak fairness, write `fair action A` or `fair process P`",
  "weakly #  # weakly fair action A { n := 1 } # " +
    "E0135 # for weak fairness, write `fair`; for strong fairness, `strongly fair`",
  "case #  # n := match n { case 1: 2, _: 3 } # " +
    "E0135 # an arm of a `match` is a pattern, a `:` and its result: `match c { red: …, _: … }`",

  // Words that begin a statement or a declaration
  "^^ def $f… : «return» # def $f = # def f(x): return x # " +
    "E0135 a definition is one expression, without `return` # write `$ours …`",
  "= «return» # = # def f(x) = return x # E0135 a definition is one expression, without `return` # " +
    "leave it out ⇒ remove",
  "«end $w=if/while/with/either/process/algorithm/macro/procedure/define» #  # if n == 1 { skip } end if # " +
    "E0135 # a block ends with `}`",
  "«print» $e… # skip # print n # " +
    'E0135 # `show name = e` adds a value to each state of a trace; `says "…"` describes a step',
  "^^ «include» … #  # include A # " +
    'E0135 an `include` has the form `include "a.steps"` # ' +
    'write the name of the file in quotes. For only its constants, types and definitions, write `import "a.steps"`',
  "^^ «import» … #  # import A # " +
    'E0135 an import has the form `import "a.steps"` or `import "a.steps" as A` # ' +
    'to use the constants, types and definitions of another file, write `import "a.steps"`',
  "^^ «extends» … #  # EXTENDS Naturals # E0135 # " +
    'numbers, sets and sequences are built in: leave this line out. For a file of your own, write `import "a.steps"`',
  "«unchanged» $e… # true ‖ skip # UNCHANGED n # E0135 # " +
    "leave it out: a variable keeps its value unless a step assigns it ⇒ remove",
  "«call» $e… # skip # call f(1) # E0135 # " +
    "leave it out: the name of a procedure or a macro begins the statement ⇒ remove",

  "«next» ! $p=x/not/forall/exists # $p # property F: next n == 1 # " +
    `E0114 there is no temporal operator \`$0\` # ${INSTEAD_OF_NEXT}`,
  "is not empty # != {} # when s is not empty # " +
    "E0107 write `!= []` for a sequence or a channel, and `$ours` for a set",
  "$e→ «is not» $v # not $e is $v # when m is not Ask # E0107 there is no `$0` # " +
    "for a variant, write `$ours`; for another value, `$e != $v`",
  "is not # != # when n is not 1",
  "is/equals # == # when n is 1",
  "isnt/xor # != # when n isnt 1 # E0107 # it is a comparison, so put each operand with an operator in parentheses",
  "implies # => # invariant I: n == 1 implies n < 2",
  "iff # <=> # invariant I: n == 1 iff n < 2",
  "notin # not in # when n notin S",
  "subseteq # subset of # when s subseteq S",
  "leadsto # ~> # property F: n == 1 leadsto n == 2",
  "leads to # ~> # property F: n == 1 leads to n == 2",

  // Choices of PlusCal
  "«with» ( $x… in $s… ) # pick $x in $s # with (x in S) { n := x } # " +
    "E0135 there is no statement `$0` # to choose an element, write `pick x in S { … }`",
  "«with» ( $b… ) # let $b # with (x = 1) { n := x } # " +
    "E0135 there is no statement `$0` # to name a value until the end of the block, write `let x = e`",
  "«with» $x = $e… { $b⋮ } # «let» $x = $e $b # with x = 1 { n := x }",
  "^ «with» $x # pick $x # with x in S { n := x } # " +
    "E0135 there is no statement `$0` # to choose an element, write `pick x in S { … }`",
  "pick $x «:=/=» # pick $x «in» # pick x := S { n := x }",
];
