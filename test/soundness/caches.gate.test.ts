import { describe, test } from "vitest";
import { expectOutcome } from "../support/outcome.js";
import { requireShortcuts } from "../support/shortcuts.js";

/* `Clock` makes each footprint recur in many states before `late` changes, so the caches have entries for them. */

describe("a cached step or truth is used only where all that it depends on is equal", () => {
  const declared = `var time: 0..200 = 0
    var late: bool = false
    var x: 0..9 = 0
    var f: 0..1 -> bool = [k in 0..1: false]
    action Clock { if time < 200 { time := time + 1 } else { late := true  f[1] := true } }
    def isLate = late`;

  test.each([
    ["action A { when isLate  x := 1 }  invariant I: x == 0", "fails"],
    ["process P(i in 0..1) { a: when i == 0 and f[1 - i]  x := 1 }  invariant I: x == 0", "fails"],
    ["action A { x := 1 }  action B { x := 2 }  invariant I: x <= 2", "holds"],
    ["action A { when late  pick n in 0..9 { x := n } }  invariant I: x != 9", "fails"],
    ["action A { either { skip } or { when late  x := 10 } }  invariant I: true", "range error"],
    ["action A { x := 1 - x }  step invariant I: late => x' == x", "fails"],
    ["action A { when late }  invariant I: not enabled A", "fails"],
    ["invariant I: x != 0", "fails"],
    ["invariant I: isLate => 1 div x > 0", "division error"],
  ])("%s: %s", (text, expected) => {
    // A step invariant has to see each step, so then only the truths in states are cached.
    requireShortcuts([text.includes("step invariant") ? "masked cache" : "cached transitions"]);
    return expectOutcome(`${declared}\n${text}`, expected);
  });
});
