import { expect, test } from "vitest";
import { check } from "../../src/index.js";
import { watchShortcuts } from "../support/shortcuts.js";
import { modelOf } from "../support/spec.js";

/* `A` comes first, so it would be asleep after `B`. Each claim fails only if `A` follows `B`. */
test.each([
  [
    "`A` leaves a constraint",
    `action A { a := true }  action B { b := true }
     constraint C: not a  invariant I: not (a and b)`,
  ],
  [
    "`A` leaves a constraint that reads through a definition",
    `action A { a := true }  action B { b := true }
     def isLow = not a  constraint C: isLow  invariant I: not (a and b)`,
  ],
  [
    "a step to a known state violates a step invariant",
    `action A { a := true }  action B { b := true }
     step invariant I: b => a' == a`,
  ],
  [
    "the order of sends is visible",
    `channel c of 1..2, fifo
     action A { when not a  a := true  send 1 to c }  action B { when not b  b := true  send 2 to c }
     invariant I: c != [2, 1]`,
  ],
  [
    "a receive makes room for a send",
    `channel c of 1..2 max 2  init { send 1 to c }
     action A { when not a  a := true  either { skip } or { send 2 to c  send 2 to c } }
     action B { when not b  b := true  receive _ from c }
     invariant I: c != [2, 2]`,
  ],
  [
    "`B` changes the parameters of `A`",
    `action A(v in {false, b}) { a := v }  action B { b := true }
     invariant I: not a`,
  ],
  [
    "two processes have the same members",
    `var f: 1..1 -> 0..2 = [i in 1..1: 0]
     process A(i in 1..1) { go: f[i] := 1 }  process B(i in 1..1) { go: f[i] := 2 }
     invariant I: not (A(1) at done and B(1) at done and f[1] == 1)`,
  ],
])("no step is asleep if %s", async (_, text) => {
  const taken = watchShortcuts(["sleep sets"]);
  // A search has sleep sets only if some step is independent of another.
  const other = "var other: bool = false  action Other { other := true }";
  const model = modelOf(`spec T  var a: bool = false  var b: bool = false  ${text}  ${other}  done when true`);
  const reference = await check(model, { engine: "reference", continue: true });
  const compiled = await check(model, { engine: "generated", continue: true });
  expect(compiled.claims.at(-1)?.status).toBe("fails");
  expect(compiled.counts).toEqual(reference.counts);
  expect(taken.has("sleep sets")).toBe(!text.includes("step invariant"));
});
