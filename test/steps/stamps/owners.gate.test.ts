import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../src/check/check.js";
import { compile } from "../../../src/steps/compile.js";
import type { Model } from "../../../src/steps/model.js";
import { OWNERS } from "../../../src/steps/stamps/owners/owners.js";
import { FLOATING } from "../../../src/steps/stamps/small-rules.js";
import { type Stamps, stampVariant, USUAL } from "../../../src/steps/stamps/stamps.js";

function variantOf(text: string): Stamps {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const variant = stampVariant(model, [...model.claims.keys()], { ...USUAL, rules: [FLOATING, OWNERS] });
  if (variant === undefined || !("model" in variant)) throw new Error(`no variant: ${variant?.reason}`);
  expect(variant.refused).toEqual([]);
  return variant;
}

const hasOwners = ({ families }: Stamps): boolean => families.some(({ owners }) => owners !== undefined);

async function statusOf(model: Model, maxStates: number, engine: "reference" | "generated"): Promise<string> {
  const { status, faults } = await checkClaims(model, { engine, workers: 1, maxStates, reduce: false });
  return faults.length > 0 ? "fails" : status;
}

/** With an order for each link, all numbers are equal whenever `Calm` is true. The real ones are not. */
const LINKS = `type Link = 1..2
var sent: Link -> int = [_: 0]
var got: Link -> int = [_: 0]
action Send(k in Link) { when sent[k] == got[k]  sent[k] += 1 }
action Get(k in Link) { when got[k] < sent[k]  got[k] += 1 }
def Calm = sent == got
`;
const CURSOR = "var cursor: Link = 1\n";
const calm = (claim: string): string => `invariant I: Calm => (${claim})`;
const routed = (condition: string): string => `forall j, k in Link: ${condition} => sent[j] == got[k]`;
const audit = (body: string): string => `action Audit { when Calm  ${body} }`;
const POST = `channel road: 1..1 of (int, Link) max 2
action Post { when Calm and len(road[1]) == 0  for k in Link { send (sent[k], k) to road[1] } }
`;
const NOTE = `var note: {link: Link, n: int}? = none
action Note(k in Link) { when note == none  note := {link: k, n: got[k]} }
invariant I: note != none => note.n <= got[note.link]
`;
const COPY = "var copy: Link -> int = [_: 0]\ninvariant I: forall k in Link: copy[k] <= sent[k]\n";
const PAIRS = "{(sent[k], k) for k in Link}";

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
    ["an accumulator", calm("(fold t = sent[1] for k in {2}: sent[k]) == got[1]")],
    ["a first accumulator", calm("(fold t = sent[2] for k in Link: t) == got[1]")],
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
      "a later state",
      `${CURSOR}action Move { cursor := 2 }\nproperty P: cursor == 1 => always (Calm => sent[cursor] == got[1])`,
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
    ["a step invariant", "step invariant S: (sent[1] == got[2])' or sent[1] != got[2]"],
  ])("%s is a meeting too", (_, text) => {
    expect(hasOwners(variantOf(LINKS + text))).toBe(false);
  });
});

test.each([
  ["equal keys", calm(routed("j == k"))],
  ["keys that are not unequal", calm("forall j, k in Link: j != k or sent[j] == got[k]")],
  ["a computed key", `def Next(k: Link) = if k == 2 then 1 else k + 1\n${calm("sent[Next(1)] == got[Next(1)]")}`],
  ["the head of a queue", `var q: seq of Link = [1, 2]\n${calm("sent[head(q)] == got[q[1]]")}`],
  ["pairs that are sorted by their links", calm("exists (k, n) in {(k, sent[k]) for k in Link}: n == got[k]")],
  ["an invariant for all pairs", calm(`forall (n, k) in ${PAIRS}: n == got[k]`)],
  ["a literal in a pattern", `${POST}action Take { receive (n, 1) from road[1]  assert n <= got[1] }`],
  ["an owner that changes with its stamp", `${NOTE}action Move(k in Link) { note := {link: k, n: got[k]} }`],
  ["a changed key", `${COPY}action Copy(k in Link) { copy := copy with {[k]: sent[k]} }`],
  ["a fold over vectors", `${COPY}action Copy { copy := fold v = copy for k in Link: v with {[k]: got[k]} }`],
  ["a recursion", `def Same(k: 0..2): bool = k == 0 or sent[k] == got[k] and Same(k - 1)\n${calm("Same(2)")}`],
])("links keep their owners with %s", async (_, text) => {
  const variant = variantOf(LINKS + text);
  expect(hasOwners(variant)).toBe(true);
  expect(await statusOf(variant.model, 20_000, "generated")).toBe("holds");
});

/** Each is right. The replacement breaks it, but keeps its owners. */
const ALGORITHMS: readonly (readonly [name: string, text: string, right: string, broken: string])[] = [
  [
    "a counter that spreads by gossip",
    `type Node = 1..2
     type Vector = Node -> int
     var count: Node -> Vector = [_: [_: 0]]
     channel gossip: Node of Vector max 1, lossy
     action Add(p in Node) { count[p] := [k in Node: if k == p then count[p][p] + 1 else count[p][k]] }
     action Tell(p in Node) { send count[p] to gossip[3 - p] }
     action Merge(p in Node) { receive v from gossip[p]  count[p] := [k in Node: max(count[p][k], v[k])] }
     invariant Behind: forall p, k in Node: count[p][k] <= count[k][k]`,
    "max(count[p][k], v[k])",
    "max(count[p][k], v[k]) + 1",
  ],
  [
    "numbered messages in a shared inbox",
    `type Client = symmetric 2
     var next: Client -> int = [_: 0]
     var seen: Client -> int = [_: 0]
     channel inbox of {number: int, sender: Client} max 2
     action Put(c in Client) { when next[c] == seen[c]  next[c] += 1  send {number: next[c], sender: c} to inbox }
     action Take { receive m from inbox  assert m.number == seen[m.sender] + 1  seen[m.sender] := m.number }
     invariant Sent: forall m in range(inbox): m.number <= next[m.sender]`,
    "when next[c] == seen[c]",
    "",
  ],
  [
    "a token that carries the served requests",
    `type Site = 1..2
     type Message = Request(sender: Site, number: int) | Token(served: Site -> int)
     var heard: Site -> (Site -> int) = [_: [_: 0]]
     var token: Site -> (Site -> int)? = [1: [_: 0]]
     var waiting: set of Site = {}
     channel inbox: Site of Message
     def Pass(i: Site) {
       if token[i] != none and i not in waiting and heard[i][3 - i] == token[i][3 - i] + 1 {
         send Token(token[i]) to inbox[3 - i]
         token[i] := none
       }
     }
     action Ask(i in Site) {
       when i not in waiting and token[i] == none
       waiting := waiting union {i}
       heard[i][i] += 1
       send Request(i, heard[i][i]) to inbox[3 - i]
     }
     fair action Hear(i in Site) { receive Request(j, n) from inbox[i]  heard[i][j] := max(heard[i][j], n)  Pass(i) }
     fair action Get(i in Site) { receive Token(served) from inbox[i]  token[i] := served }
     fair action Leave(i in Site) {
       when i in waiting and token[i] != none
       waiting := waiting \\ {i}
       token[i][i] := heard[i][i]
       Pass(i)
     }
     property Served: forall i in Site: i in waiting ~> i not in waiting`,
    "token[i][i] := heard[i][i]",
    "",
  ],
  [
    "heartbeats of processes",
    `type Node = 1..2
     var latest: Node -> int = [_: 0]
     channel beats of (Node, int) max 2, fifo
     process Beater(n in Node) {
       var beat: int = 0
       while true { tick: when beat == latest[n]  beat += 1  send (n, beat) to beats }
     }
     action Watch(n in Node) { receive (== n, b) from beats  assert b > latest[n]  latest[n] := b }`,
    ", fifo",
    ", duplicating",
  ],
  [
    "a window for each link",
    `type Link = 1..2
     var next: Link -> int = [_: 0]
     var acked: Link -> int = [_: 0]
     var open: Link -> seq of int = [_: []]
     action Put(k in Link) { when len(open[k]) < 2  next[k] += 1  open[k] := append(open[k], next[k]) }
     action Ack(k in Link) {
       when open[k] != []
       acked[k] := head(open[k])
       open[k] := [n for n in open[k] when n > acked[k]]
     }
     invariant Open: forall k in Link, n in range(open[k]): n > acked[k]`,
    "when n > acked[k]",
    "when n >= acked[k]",
  ],
];

describe.each(ALGORITHMS)("%s", (_, text, right, broken) => {
  test("holds with owners", async () => {
    const variant = variantOf(text);
    expect(hasOwners(variant)).toBe(true);
    expect(await statusOf(variant.model, 20_000, "generated")).toBe("holds");
  });

  test("fails with owners if it is broken", async () => {
    const variant = variantOf(text.replace(right, broken));
    expect(hasOwners(variant)).toBe(true);
    expect(await statusOf(variant.model, 20_000, "generated")).toBe("fails");
  });
});
