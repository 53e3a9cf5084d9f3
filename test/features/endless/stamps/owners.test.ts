import { describe, expect, test } from "vitest";
import {
  audit,
  COPY,
  CURSOR,
  calm,
  hasOwners,
  LINKS,
  NOTE,
  PAIRS,
  POST,
  routed,
  statusOf,
  variantOf,
} from "./links.js";

describe("a spec that is false because two links meet has no owners", () => {
  test.each([
    ["a comparison", calm("sent[1] <= got[2]")],
    ["a difference", calm("sent[1] - got[2] < 1")],
    ["an offset", calm("sent[1] + 1 > got[2]")],
    ["a member", calm("sent[1] in {got[2]}")],
    ["an interval", calm("sent[1] in got[2]..got[2]")],
    ["a subset", calm("{sent[1]} subset of {got[2]}")],
    ["an intersection", calm("size({sent[1]} intersect {got[2]}) == 1")],
    ["a set", calm("size({sent[1], sent[2]}) == 1")],
    ["a union", calm("size({sent[1]} union {sent[2]}) == 1")],
    ["a map", calm("size({sent[k] for k in Link}) == 1")],
    ["a range", calm("size(range(sent)) == 1")],
    ["the greatest element", calm(`let (_, k) = max(${PAIRS}): k == 2`)],
    ["the greater of two", calm("max(sent[1], sent[2]) == got[1]")],
    ["a later field", calm("(sent[1], 1) < (sent[2], 2)")],
    ["a sequence", calm("[sent[1]] ++ [sent[2]] == [sent[2], sent[1]]")],
    ["a changed element", calm("([sent[1]] with {[1]: sent[2]})[1] == got[1]")],
    ["an appended element", calm("last(append([sent[1]], sent[2])) == got[1]")],
    ["a loop", `${CURSOR}${audit(`for (_, k) in ${PAIRS} { cursor := k }  assert cursor == 2`)}`],
    ["a fold", calm(`(fold t = 0 for (_, k) in ${PAIRS}: k) == 2`)],
    ["a quantifier that hides an error", calm(`exists (_, k) in ${PAIRS}: 1 div (2 - k) == 1`)],
    ["the condition of a demand", calm(`(forall (_, k) in ${PAIRS}: 1 div (2 - k) == 0) => false`)],
    ["a filter", calm(`forall (n, _) in {(_, k) in ${PAIRS}: k != 1}: n == got[1]`)],
    ["the predicate of a filter", calm("size({k in Link: sent[k] == got[1]}) == 2")],
    ["the body of a function", calm("[k in Link: sent[k] == got[1]] == [_: true]")],
    ["a key of a function", calm("[k in Link: sent[1]] == got")],
    ["the arms of a match", calm("forall k in Link: sent[match k { 1: 1, _: 2 }] == got[1]")],
    ["fields at other positions", `type M = Both(a: Link, b: Link)\n${calm("forall m in M: sent[m.a] == got[m.b]")}`],
    ["an accumulator", calm("forall j in Link: (fold t = sent[j] for k in {2}: sent[k]) == got[j]")],
    ["a first accumulator", calm("forall j in Link: (fold t = sent[2] for k in Link: t) == got[j]")],
    [
      "an accumulator after many rounds",
      calm("let (a, _, _, _) = (fold t = (got[1], got[1], got[1], got[2]) for _ in 1..3: Turn(t)): a == sent[1]") +
        "\ndef Turn(t) = let (a, b, c, d) = t: (b, c, d, a)",
    ],
    ["a recursion", `def Same(n: 0..1): bool = if n == 0 then sent[1] == got[2] else Same(0)\n${calm("Same(1)")}`],
    [
      "a key that may be none",
      `def Route(k: Link) = if k > 2 then k else none\n${calm(routed("Route(j) == Route(k)"))}`,
    ],
    [
      "an entry that may be missing",
      `def Route(k: Link): Link -> Link? = [k: k]\n${calm(routed("Route(j)[3 - j] == Route(k)[3 - k]"))}`,
    ],
    [
      "a key that a function lacks",
      `def Route: Link -> Link? = [k in 1..0: k]\n${calm(routed("Route[j] == Route[k]"))}`,
    ],
    ["unequal keys", calm(routed("j != k"))],
    ["a negation", calm(routed("not (j == k)"))],
    ["one side of `or`", calm(routed("(j == k or j < k)"))],
    ["after `or`", calm("forall j, k in Link: j == k or sent[j] == got[k]")],
    ["after `else`", calm("forall j, k in Link: if j == k then true else sent[j] == got[k]")],
    ["a statement after `else`", audit("pick j, k in Link { if j == k { skip } else { assert sent[j] == got[k] } }")],
    ["two conditions", calm("forall j in Link: sent[if j < 2 then 1 else 2] == got[if j > 1 then 1 else 2]")],
    ["two calls", `def At(k: Link) = sent[k]\n${calm("At(1) == At(2)")}`],
    ["two elements", `var q: seq of Link = [1, 2]\n${calm("sent[q[1]] == got[q[2]]")}`],
    ["the head of a tail", `var q: seq of Link = [1, 2]\n${calm("sent[head(q)] == got[head(tail(q))]")}`],
    ["two patterns", calm("forall j, k in Link: sent[j] == got[k]")],
    ["a write", `${CURSOR}${audit("let n = sent[cursor]  cursor := 2  assert n == got[cursor]")}`],
    [
      "a write in a branch",
      `${CURSOR}${audit("when cursor == 1  either { cursor := 2 } or { skip }  assert sent[1] == got[cursor]")}`,
    ],
    [
      "a write in an earlier round",
      `${CURSOR}${audit("let n = sent[cursor]  for _ in 1..2 { assert n == got[cursor]  cursor := 3 - cursor }")}`,
    ],
    [
      "the set of a loop that writes",
      CURSOR +
        audit("for (_, n) in {(1, sent[cursor]), (2, got[cursor])} { assert n == sent[cursor]  cursor := 3 - cursor }"),
    ],
    [
      "a later set of a loop that writes",
      CURSOR + audit("for j in {cursor}, _ in 1..2, k in {cursor} { assert sent[j] == got[k]  cursor := 3 - cursor }"),
    ],
    [
      "a later state",
      `${CURSOR}action Move { cursor := 2 }\nproperty P: cursor == 1 => always (Calm => sent[cursor] == got[1])`,
    ],
    [
      "a prime",
      `${CURSOR}action Move { cursor := 2 }\nstep invariant S: cursor == 1 => (Calm => sent[cursor] == got[1])'`,
    ],
    ["a sorted mailbox", `${POST}invariant I: len(road[1]) == 2 => (let (_, k) = head(road[1]): k == 1)`],
    [
      "the mailboxes of a channel",
      `${POST}action Look { pick box in range(road) { when len(box) > 0  let (_, k) = head(box)  assert k == 1 } }`,
    ],
    [
      "a message to another link",
      `channel wire: Link of int max 1
       action Put { send got[1] to wire[2] }
       action Take(k in Link) { receive n from wire[k]  assert n <= got[k] }`,
    ],
    ["an owner that is assigned alone", `${NOTE}action Move { when note != none  note.link := 2 }`],
    ["an owner that is replaced", `${NOTE}action Move { when note != none  note := note with {link: 2} }`],
    ["a copy", `${COPY}action Copy { copy[1] := sent[2] }`],
    ["a changed key", `${COPY}action Copy { copy := copy with {[1]: sent[2]} }`],
    ["an unchanged key", `${COPY}action Copy { copy := [1: sent[1], _: sent[1]] }`],
    ["a swap", `${COPY}action Copy { copy := [k in Link: sent[3 - k]] }`],
    ["a function with `else`", `${COPY}action Copy { copy := [k in Link: if k == 1 then sent[k] else sent[1]] }`],
    ["a local", `${COPY}process P(k in Link) { var n: int = 0  read: n := sent[1]  write: copy[k] := n }`],
    ["a crash", `${COPY}process P(k in Link) { work: copy[k] := sent[k]  on crash { copy[k] := sent[1]  goto work } }`],
  ])("%s", async (_, text) => {
    const variant = variantOf(LINKS + text);
    expect(await statusOf(variant.real, 2000, "reference")).toBe("fails");
    expect(hasOwners(variant)).toBe(false);
  });

  test.each([
    ["`done when`", "done when sent[1] == got[2]"],
    ["a condition of fairness", "fairness weak: Get(1) when sent[1] == got[2]\nproperty P: always eventually Calm"],
    [
      "a predicate that a formula does not guard",
      "property P: forall j, k in Link: j == k => always sent[j] >= got[k]",
    ],
    ["a step invariant", "step invariant S: (sent[1] == got[2])' or sent[1] != got[2]"],
  ])("%s is a meeting too", (_, text) => {
    expect(hasOwners(variantOf(LINKS + text))).toBe(false);
  });
});
