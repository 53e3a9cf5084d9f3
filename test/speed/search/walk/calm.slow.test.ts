import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { randomSpec } from "../../../features/endless/events/random-spec.js";
import { modelOf } from "../../../support/spec.js";
import { ReadyThreads } from "../../../support/threads.js";
import { counting, simulateCalmly } from "./calm-engines.js";

const paxos = (bug: number) =>
  modelOf(readFileSync("bench/models/endless/paxos.steps", "utf8").replace("const Bug = 0", `const Bug = ${bug}`));

it("both engines take the same calm runs through random specs", async () => {
  let steps = 0;
  for (let seed = 1; seed <= 40; seed++) {
    const { model } = compile(randomSpec(seed));
    if (model !== undefined) steps += (await simulateCalmly(model, 12)).steps;
  }
  expect(steps).toBeGreaterThan(2500);
});

it.each([
  ["an error in a step that they skip", "action Wrong { assert len(air) < 3  last := 0 }"],
  ["an error before a receive", "action Wrong { assert len(air) < 3  receive _ from air }"],
  ["a receive inside a wide choice", "action Wide(n in 1..100000) { receive m from air  when m mod 4 == n mod 4 }"],
  ["a wide choice after a receive", "action Wide { receive m from air  pick n in 1..100000 { last := n mod 7 } }"],
  ["two receives", "action Two { receive a from air  receive b from air  last := a + b }"],
  ["a receive or a timeout", "action Wait { either { receive _ from air } or { last := 0 } }"],
  ["a claim about a receive", "step invariant Ready: enabled Take or last == last'"],
  ["a step invariant", "step invariant Near: last' < last + 4"],
])("calm runs are the same in both engines with %s", async (_, more) => {
  await simulateCalmly(modelOf(`${counting(", lossy, duplicating", "")}\n${more}`), 30);
});

it("both engines give a message the same hash", async () => {
  const text = `spec Forms
      type Node = symmetric 3
      type Msg = Plain | Rich(by: Node?, seen: set of Node, log: seq of int, votes: Node -> bool, pair: (int, bool))
      channel air: (Node, bool) of Msg, lossy
      var n: int = 0
      action Send(a in Node, b in Node) {
        n += 1
        send Rich(a, {a, b}, [n, -n], [c in Node: c == b], (n, true)) to air[b, n mod 2 == 0]
        send Plain to air[a, true]
      }
      action Take(a in Node, side in bool) { receive _ from air[a, side] }`;
  await simulateCalmly(modelOf(text), 30);
});

it.each([2, 3, 4])("calm runs find bug %i of Paxos", async (bug) => {
  const options = { calm: true, runs: 30_000, steps: 60, isEndedByViolation: true, described: "unshortened" } as const;
  expect((await simulate(paxos(bug), options)).claims).toMatchObject([{ name: "Agreement", status: "fails" }]);
});

it("any number of workers takes the same calm runs", async () => {
  const options = { calm: true, runs: 3000, steps: 40, described: "failures" } as const;
  const alone = await simulate(paxos(0), options);
  expect(await simulate(paxos(0), { ...options, workers: 2, threads: new ReadyThreads() })).toEqual(alone);
});
