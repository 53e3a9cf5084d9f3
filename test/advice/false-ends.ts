import { type CheckOptions, type CheckResult, check } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

export const CODE = "ends while done when is false";

const ORDERS = `channel orders of 1..2 max 2
var busy: bool = false
var shipped: set of 1..2 = {}
process Client(c in 1..2) { order: send c to orders }
action Ship { when not busy  receive c from orders  busy := true  shipped := shipped union {c} }
done when shipped == {1, 2}`;
const RELEASE = ["busy := true", ""] as const;

export const COUNTER = `var n: 0..2 = 0
process P(i in 1..2) { var t: 0..2 = 0  read: t := n  write: n := t + 1 }
done when n == 2`;
export const ATOMIC = ["write:", ""] as const;

/** Each spec has a false end, unless one text is replaced by another. */
export const BUGS: Record<string, readonly [spec: string, repair: readonly [string, string]]> = {
  "a stuck action": [ORDERS, RELEASE],
  "an action with parameters": [ORDERS.replace("Ship {", "Ship(w in 1..2, v in 1..2) {"), RELEASE],
  "a lost update": [COUNTER, ATOMIC],
  "a condition of several lines": [COUNTER.replace("n == 2", "(n > 1) // both\n  <=> (n < 3)"), ATOMIC],
  "a taken name": [`${COUNTER}\ninvariant Finished: n <= 2`, ATOMIC],
  "a condition on locals": [COUNTER.replace("n == 2", "P(1).t != P(2).t"), ATOMIC],
  "members in parentheses": [COUNTER.replace("i in 1..2", "i in ({1} union {2}) intersect (1..3)"), ATOMIC],
  "patterns as parameters": [
    ORDERS.replace("Ship {", "Ship((a, b) in {(1, 2)}) {").replace("c in 1..2) { order:", "c in {1, 2}) { order:"),
    RELEASE,
  ],
  symmetry: [`type T = symmetric 2\n${COUNTER.replace("i in 1..2", "i in T")}`, ATOMIC],
  "a process without members": [`${COUNTER}\nprocess Q(i in 1..0) { idle: n := 0  goto idle }`, ATOMIC],
  "a crash": [
    COUNTER.replace("t + 1 }", "t + 1\n on crash { when not lost  lost := true  goto read } }\nvar lost: bool = false"),
    ATOMIC,
  ],
  "a lossy channel": [
    `channel c of 1..1, lossy, max 1
    var n: 0..1 = 0
    process P { a: send 1 to c  n := 0 }
    done when n == 1 and c == []`,
    ["n := 0", "n := 1"],
  ],
  "store buffers": [
    `var n: 0..2 = 0
    process P(i in 1..2) { add: n += 1 }
    done when n == 2
    model m { memory tso }`,
    ["n += 1", "n := 2"],
  ],
  "an action under `memory`": [
    `var n: 0..3 = 0
    process P(i in 1..2) { add: n += 1 }
    action Reset { when n == 3  n := 0 }
    done when n == 2
    model m { memory sequential }`,
    ["n += 1", "n := 2"],
  ],
  "a linearizable object": [
    `var n: 0..2 = 0
    procedure add() { step: n := min({n + 1, 1}) }
    process P(i in 1..2) { start: add() }
    linearizable Adds from m: 0..2 = 0 { add() becomes m + 1 }
    done when n == 2`,
    ["n + 1, 1", "n + 1, 2"],
  ],
  "renumbered stamps": [
    `var clock: int = 0
    var seen: bool = false
    process P { run: either { clock += 1  goto run } or { seen := false } }
    done when seen`,
    ["seen := false", "seen := true"],
  ],
};

export function checkText(text: string, options: CheckOptions = {}): Promise<CheckResult> {
  return check(modelOf(`spec S\n${text}`, /model (\w+)/.exec(text)?.[1]), options);
}

export function listEnds(result: CheckResult) {
  return result.remarks.filter(({ code }) => code === CODE || code === "end undecided");
}
