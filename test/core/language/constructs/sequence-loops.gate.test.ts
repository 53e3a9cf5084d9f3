import { describe, expect, it } from "vitest";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, refusal, run } from "../../../support/meaning.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

const DECLARATIONS = `type Msg = Put(k: 1..2, v: int) | Nop
var q: seq of 1..3 = [2, 1, 2]
var n: int = 0
var log: seq of Msg max 4 = [Put(2, 7), Nop, Put(1, 8), Put(2, 7)]
var gaps: seq of (1..2)? max 3 = [none, 1, none]
channel bag of 1..3
channel line of 1..3, fifo
def twice(s) = [x for x in s] ++ s
def sort(s: seq of int): seq of int =
  if s == [] then []
  else sort([x for x in tail(s) when x < s[1]]) ++ [s[1]] ++ sort([x for x in tail(s) when x >= s[1]])
def Add(s) { for x in s { n := 10 * n + x } }`;

describe("loops over a sequence", () => {
  it.each([
    "assert (fold t = 0 for v in q: 10 * t + v) == 212 and (fold t = 5 for v in []: t + v) == 5",
    "assert [v for v in q when v != 1] == [2, 2] and [v * v for v in {3, 1}] == [1, 9] and [v for v in []] == q[2..1]",
    "assert [v for Put(== 2, v) in log] == [7, 7] and [0 for Nop in log] == [0]",
    "assert [v for v in gaps] == gaps and [v + 1 for v in gaps when v != none] == [2]",
    "assert [v for s in [q, [], [3]], v in s] == [2, 1, 2, 3]",
    "assert [[b for b in 1..a] for a in tail(q)] == [[1], [1, 2]]",
    "assert twice(q) == q ++ q and sort(q ++ [0]) == [0, 1, 2, 2]",
    "Add(q)  Add([4])  assert n == 2124",
    "for v in q { q := [3] ++ q  n := 10 * n + v }  assert n == 212 and len(q) == 6",
    "for a, b in q { q := []  n := n + a * b }  assert n == 25",
    "for a in q, b in q { q := [3]  n := 10 * n + b }  assert n == 21233",
    "for v in q when n == 0 { n := n + v }  assert n == 5",
    "for v in q { send v to bag  send v to line }  Add(bag)  Add(line)  assert n == 122212",
    "for v in q { send v to line }  for v in line { receive w from line  assert v == w }  assert line == []",
  ])("%s", async (body) => {
    const text = actionSpec(`when n == 0  ${body}  n := 1`, DECLARATIONS);
    expect(await graph(text)).toBe("2 1 2");
    expect(agree(modelOf(text), 10)).toBe(2);
  });

  it.each(["q := [v + 2 for v in q]", "log := [Nop for _, _ in q]", "q := [v for v in gaps]"])(
    "check the type in %s",
    async (body) => expect(await graph(actionSpec(body, DECLARATIONS))).toMatch(/!range$/),
  );

  it("read the next state below a prime", async () => {
    const text = `spec S
var q: seq of 0..2 = [0, 1]
action Turn { q := [(v + 1) mod 3 for v in q] }
step invariant Back: [(v + 2) mod 3 for v in q'] == q and [v for v in tail(q)]' == tail(q')
step invariant Same: [v for v in q]' == q`;
    expect(await graph(text)).toBe("3 3 3 Same");
  });
});

describe("loops over symmetric values", () => {
  const spec = (body: string, claim: string, options = ""): string => `spec S
type T = symmetric 2
var first: T = any
var seen: seq of T = []
channel c of T${options}
def listed(s) = [t for t in s union {}]
action A(other in T \\ {first}) { when seen == []  send first to c  send other to c  ${body} }
done when true
invariant I: seen == [] or ${claim}`;

  const OF_MAILBOX = [
    "seen := [t for t in c]",
    "for t in c { seen := append(seen, t) }",
    "seen := fold s = [] for t in c: append(s, t)",
  ];

  it.each(OF_MAILBOX)("keep the reduction for a fifo channel: %s", async (body) => {
    const { symmetry, claims } = await run(spec(body, "seen[1] == first", ", fifo"));
    expect(symmetry).toMatchObject({ permutations: 2, unreduced: undefined });
    expect(claims.at(-1)?.status).toBe("holds");
  });

  // Each claim is true of one initial state, so a search of orbits would miss one failure.
  it.each([...OF_MAILBOX, "seen := listed(T)"])("visit all states if the order shows: %s", async (body) => {
    const text = spec(body, "seen[1] == first\ninvariant J: seen == [] or seen[1] != first");
    expect(await graph(text)).toBe("4 2 2 I J");
  });

  it("visit all states if an iteration reads the sequence that another one changes", async () => {
    const text = `spec S
type T = symmetric 2
var first: T = any
var f: T -> seq of bool = [t in T: [true]]
action A { when len(f[first]) == 1  for t in T, b in f[first] { f[t] := append(f[t], b) } }
done when true
invariant I: sum(len(f[t]) for t in T) != 4
invariant J: sum(len(f[t]) for t in T) != 5`;
    expect(await graph(text)).toBe("4 2 2 I J");
  });

  it.each(["seen := [t for t in T]", "seen := [u for t in T, u in [t]]", "for u in c, t in T { seen := [t, u] }"])(
    "refuse %s",
    (body) => expect(refusal(spec(body, "true"))).toEqual([expect.stringMatching(/^E0314/)]),
  );
});
