/* Guesses at crashes, timeouts and the names of branches. */

export const CRASHES: readonly string[] = [
  "^^ «on crash» … { ⋮ } #  # on crash { goto a } # " +
    "E0136 `on crash` belongs to a whole process, and applies at each of its labels # " +
    "move it before the closing `}` of the process that can crash, in the form `on crash { … }`",
  "on crash «when/if» $p… { # on crash { when $p  # on crash when n < 1 { goto a } # " +
    "E0150 a guard is the first statement within the braces # write `on crash { when $p  … }`",
  "«on crash :/=>/->/do» { # «on crash» { # on crash: { goto a }",
  "«on crash ( … )» { # «on crash» { # on crash() { goto a }",
  "«on crash :/=>/->» & $b… # on crash { $b } # on crash: goto a # " +
    "E0115 the statements after `on crash` need braces # write `$ours`",
  "«on crash» goto $l=x/done # on crash { goto $l } # on crash goto a # " +
    "E0115 the statements after `on crash` need braces # write `$ours`",
  "«on/upon/may/can crash/restart/reboot/recover/recovery/failure/fail» { # on crash { # on restart { goto a } # " +
    "E0135 # one block has the crash and the recovery: write `on crash { … }`, and end it with a `goto`",
  "^ «crash/oncrash/on_crash/recover/restart» { # on crash { # crash { goto a } # E0135 # " +
    "one block has the crash and the recovery: write `on crash { … }`, and end it with a `goto`",
  "on crash «max/at/once/1 …» { # on crash { # on crash max 1 { goto a } # " +
    "E0150 a guard is the first statement within the braces # " +
    "declare `var crashes: 0..1 = 0`, and write `on crash { when crashes < 1  crashes := crashes + 1  … }`",
  "«restart/resume» at/from $l # goto $l # restart at a # E0135 # write `$ours`",
  "«restart/retry/reboot» ¶ # skip # restart # E0135 # " +
    "write `goto L`, where L is the label at which the process goes on",
  "«stop/halt/exit/terminate» ¶ # goto done # stop # E0135 # to end the process, write `$ours`",
  "^ «crash» ¶ # skip # crash # E0135 there is no statement `crash` # " +
    "remove it, and end the process with `on crash { goto L }` to restart at the label L, " +
    "or with `on crash { goto done }` to stop",

  '$w=either/or «$n=""» { # $w $n { # either { skip } or "timeout" { skip } # ' +
    "E0140 write the name of a branch without quotes # write `$w $n { … }` ⇒ unquote",
  '$w=either/or «""» { # $w { # either { skip } or "no reply" { skip } # ' +
    "E0114 `says` is missing before the sentence of this branch # write `$w says $0 { … }`",
  "^ $w=either/or $n «:» { # $w $n { # either { skip } or timeout: { skip } # " +
    "E0116 there is no `:` after the name of a branch # write `$w $n { … }`",
  "$w=either/or $n… «when/if» $p… { # $w $n { when $p  # either { skip } or timeout when n < 1 { skip } # " +
    "E0150 a guard is the first statement within the braces # write `{ when $p  … }`",
  "} or «timeout/after $t‥» { # } or timeout { # either { skip } or timeout(3) { skip } # " +
    "E0135 a timeout has no duration: it can happen at any time # write `or timeout { … }`",
  "} or «timeout after $t‥» { # } or timeout { # either { skip } or timeout after 3 { skip } # " +
    "E0135 a timeout has no duration: it can happen at any time # write `or timeout { … }`",
  "} or «timeout» ¶ # } or timeout { skip } # either { skip } or timeout # " +
    "E0115 each branch of `either` needs braces # write `or timeout { skip }`",
  "or { «timeout» ¶ # or timeout { # either { skip } or { timeout } # " +
    "E0135 the name of a branch stands before its braces # write `or timeout { … }`",
  "} «or on timeout» { # } «or timeout» { # either { skip } or on timeout { skip }",
  "either $a… { $b⋮ } «else/on timeout» { # either $a { $b } «or timeout» { # " +
    "either { skip } else timeout { skip }",
  "either $a… { $b⋮ } «timeout» { # either $a { $b } «or timeout» { # either { skip } timeout { skip }",
  "either $a… { $b⋮ } «else» { # either $a { $b } «or» { # either { skip } else { skip } # " +
    "E0113 write `or`, not `else`",
  "receive $m… from $c→ «or/else/on timeout» … { # if true { # receive m from c or timeout { skip } # " +
    "E0135 a timeout is a branch of an `either` # write `either { receive $m from $c  … } or timeout { … }`",
  "receive $m… from $c→ & «or/else/with/timeout/after» … # skip # receive m from c or timeout # " +
    "E0135 a timeout is a branch of an `either` # write `either { receive $m from $c  … } or timeout { … }`",
  "«on/else/or timeout» … { # if true { # on timeout { skip } # E0135 a timeout is a branch of an `either` # " +
    "at the label that waits, write `either { … } or timeout { … }`",
  "^ «timeout/after» ! … { # if true { # timeout { skip } # E0135 a timeout is a branch of an `either` # " +
    "at the label that waits, write `either { … } or timeout { … }`",
  "^ «on ! $e» … { # if true { # on message { skip } # E0135 # a process has only `on crash { … }`; " +
    "to handle a message, write `receive m from c` after a label",
];
