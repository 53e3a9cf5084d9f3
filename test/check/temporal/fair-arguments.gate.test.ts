import { expect, test } from "vitest";
import { refined } from "../../support/refinement.js";
import { sameResults } from "../../support/same-results.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

/* Fairness for actions whose arguments have too many possible values to be numbered by rank. */

useSmallBatches();

/** Only fairness to the first message gets it handled, since the second one is sent infinitely often. */
const network = (type: string, first: string, second: string, fair: string, more = ""): string => `spec Network
var msgs: set of ${type} = {${first}}
action Send { msgs := msgs union {${second}} }
${fair} action Handle(m in msgs, copy in 1..2) { msgs := msgs \\ {m} }
property Handled: eventually not (${first} in msgs)
property Silent: eventually always msgs == {}
always possible Quiet: msgs == {}
${more}`;

async function statusesOf(text: string, claims?: readonly string[]): Promise<string> {
  const result = await sameResults(modelOf(text), { continue: true, claims });
  return result.claims
    .flatMap(({ name, status }) => (name === "deadlock" || status === "not selected" ? [] : [status]))
    .join(" ");
}

test.each([
  ["int", "-7", "2000000000"],
  ["seq of int", "[1, 2]", "[]"],
  ["(int, int, seq of bool)", "(1, 2, [true])", "(1, 2, [false])"],
])("messages of type %s", async (type, first, second) => {
  const spec = (fair: string, more?: string): string => network(type, first, second, fair, more);
  expect(await statusesOf(spec("fair"))).toBe("holds fails holds");
  expect(await statusesOf(spec("fair"), ["Quiet"])).toBe("holds");
  expect(await statusesOf(spec("", "fairness weak: Handle(_, _)"))).toBe("fails fails holds");
  expect(await statusesOf(spec("", "fairness weak: Handle(_, 2)"))).toBe("fails fails holds");
  expect(await statusesOf(spec("", `fairness strong: Handle(${first}, _) when size(msgs) < 3`))).toBe(
    "holds fails holds",
  );
});

test("two actions with the same arguments are different actors, also if states have no interned values", async () => {
  const text = `spec Two
var n: int = 0
var seen: bool = false
fair action Turn(k in n - n..n - n) { n := 1 - n }
fair action See(k in n - n..n - n) { seen := true }
property Seen: eventually seen
property Rests: eventually always n == 0`;
  expect(await statusesOf(text)).toBe("holds fails");
});

test.each([
  ["fair", "", "holds"],
  ["", "fairness weak: Handle(_)", "fails"],
])("messages with symmetric values: %s%s", async (fair, group, status) => {
  const model = modelOf(`spec Nodes
type Node = symmetric 3
var msgs: set of (Node, int) = {}
action Send(a in Node) { msgs := msgs union {(a, 5)} }
${fair} action Handle(m in msgs) { msgs := msgs \\ {m} }
${group}
property Handled: forall a in Node: always eventually not ((a, 5) in msgs)`);
  const result = await sameResults(model, { continue: true });
  expect([result.counts.states, result.claims.at(-1)?.status]).toEqual([4, status]);
});

test("messages of an abstract spec", async () => {
  const each = network("seq of int", "[1]", "[2]", "fair");
  const any = network("seq of int", "[1]", "[2]", "", "fairness weak: Handle(_, _)");
  const claim = '\nrefines Network from "network.steps"';
  const refining = (text: string): string => text.replace("Network", "Own") + claim;
  expect((await refined(refining(each), each)).status).toBe("holds");
  expect((await refined(refining(each), any)).status).toBe("holds");
  expect((await refined(refining(any), each)).reason).toContain("weakly fair to Handle([1], 1)");
});
