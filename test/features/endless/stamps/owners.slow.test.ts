import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { busyWaitVariant } from "../../../../src/features/doubts/busy-waits/steps/busy-waits.js";
import { COPY, CURSOR, calm, hasOwners, LINKS, NOTE, PAIRS, POST, routed, statusOf, variantOf } from "./links.js";

test.each([
  [
    "two links that are down have the same route",
    `def Route(k: Link) = if time < Far then k else none\n${calm(routed("Route(j) == Route(k)"))}`,
  ],
  [
    "the set of a loop is evaluated once",
    `${CURSOR}action Audit {
       when time == Far and Calm
       for (_, n) in {(1, sent[cursor]), (2, got[cursor])} { assert n == sent[cursor]  cursor := 3 - cursor }
     }`,
  ],
  [
    "each mailbox in the range of a channel is sorted",
    `${POST.replace("when", "when time == Far and")}
     action Look { pick box in range(road) { when len(box) > 0  let (_, k) = head(box)  assert k == 1 } }`,
  ],
])("`check` finds a late failure: %s", async (_, text) => {
  const late = "const Far = 100\nvar time: 0..Far = 0\naction Wait { when time < Far  time += 1 }\n";
  const variant = variantOf(late + LINKS + text);
  expect(hasOwners(variant)).toBe(false);
  expect((await check(variant.real, { workers: 1 })).status).toBe("fails");
});

test.each([
  ["equal keys", calm(routed("j == k"))],
  ["keys that are not unequal", calm("forall j, k in Link: j != k or sent[j] == got[k]")],
  ["a computed key", `def Next(k: Link) = if k == 2 then 1 else k + 1\n${calm("sent[Next(1)] == got[Next(1)]")}`],
  ["the head of a queue", `var q: seq of Link = [1, 2]\n${calm("sent[head(q)] == got[q[1]]")}`],
  ["pairs that are sorted by their links", calm("exists (k, n) in {(k, sent[k]) for k in Link}: n < got[k] + 1")],
  ["an invariant for all pairs", calm(`forall (n, k) in ${PAIRS}: n < got[k] + 1`)],
  [
    "a quantifier that cannot fail",
    `channel wire of {n: int, link: Link}
     action Put { when Calm and wire == []  for k in Link { send {n: sent[k], link: k} to wire } }
     action Take { receive _ from wire }
     invariant I: wire == [] or exists k in Link: exists m in wire: m.link == k and m.n <= got[k]`,
  ],
  ["a filter", calm(`forall j in Link, (n, _) in {(_, k) in ${PAIRS}: k == j}: n == got[j]`)],
  [
    "a field of all variants",
    `type M = Data(link: Link, n: int) | Ack(link: Link, n: int)
     channel wire of M max 1
     action Put(k in Link) { either { send Data(k, sent[k]) to wire } or { send Ack(k, got[k]) to wire } }
     action Take { receive m from wire  assert m.n <= sent[m.link] }`,
  ],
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

// Renumbering undoes each step of the sender, so only the bit for real changes shows its progress.
test.each([
  ["when not isStopped", true],
  ["", false],
])("with floating owners, a wait for a sender with `%s` is stuck: %s", async (guard, isStuck) => {
  const variant = variantOf(`type Link = 1..2
    var sent: Link -> int = [_: 0]
    var isStopped: bool = false
    action Send(k in Link) { ${guard}  sent[k] += 1 }
    action Stop { isStopped := true }
    process Waiter(k in Link) { spin: while sent[k] == sent[k] { skip } }`);
  expect(variant.families).toMatchObject([{ isFloating: true, owners: expect.any(Map) }]);
  const { model } = present(busyWaitVariant(variant.model));
  expect((await checkClaims(model, { workers: 1 })).status).toBe(isStuck ? "fails" : "holds");
});
