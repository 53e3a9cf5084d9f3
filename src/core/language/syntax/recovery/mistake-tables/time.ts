/* Clocks, units, timeouts and deadlines as other tools write them. */

const UNIT = "s/ms/us/ns/sec/secs/seconds/m/min/minutes/h/ticks";

/** A number with a unit, or any other duration, each with an example. The hints repeat `$d`. */
const DURATIONS = [
  [`$d=1 ${UNIT}`, "3s"],
  ["$d‥", "3"],
];

const AFTER =
  "E0135 there is no `after`: a timeout is a guard on `now` # " +
  "declare `var deadline: time = now`, set `deadline := now + $d` in an earlier step, and wait with " +
  "`when now >= deadline`";

export const TIME: readonly string[] = [
  "^^ «clock/timer» $x # var $x: time = now # clock now # E0135 there is no `$0`: the clock `now` is built in # " +
    "remove this line. To measure a duration, store an instant in `var since: time = now`, and test " +
    "`now - since >= 3`",
  ...DURATIONS.flatMap(([duration, example]) => [
    `or «after» ${duration} { # or { # action A { either { skip } or after ${example} { skip } } # ${AFTER}`,
    `^ «after» ${duration} # when $d > 0 # after ${example} # ${AFTER}`,
    `property $p… «within» ${duration} ¶ # property $p # property P: p ~> q within ${example} # ` +
      "E0135 a property has no `within`: a deadline is an invariant # " +
      "declare `var since: time? = none`. Set it to `now` when the oldest open wait begins, and to `none` when it " +
      "ends. Then write `invariant InTime: since == none or now <= since + $d`",
  ]),
  `«$n=1 $u=~${UNIT}» # $n # const T = 10s # E0135 a duration has no unit: it counts ticks # ` +
    "choose the length of one tick for the whole spec. If that is 1 $u, write `$n`",
];
