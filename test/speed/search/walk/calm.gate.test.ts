import { describe, expect, it } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { plain } from "../../../../src/core/report/style.js";
import { checkThenWalk } from "../../../support/random-runs.js";
import { formatSimulation } from "../../../support/reports.js";
import { modelOf } from "../../../support/spec.js";
import { counting, simulateCalmly } from "./calm-engines.js";

/** Any timeout starts the relay again. Other runs hardly ever let the token make all its hops. */
const RELAY = `spec Relay
  channel air of (int, int), lossy, duplicating
  var round: int = 0
  var hops: int = 0
  var noise: 0..39 = 0
  action Timeout(n in 0..39) { noise := n  round += 1  hops := 0  send (round, 1) to air }
  action Pass { receive (r, hop) from air  if r == round and hop == hops + 1 { hops := hop  send (r, hop + 1) to air } }
  invariant Short: hops < 20`;

describe("calm runs", () => {
  it("finish a long exchange that the mix interrupts", async () => {
    const model = modelOf(RELAY);
    expect((await simulate(model, { mix: true, runs: 20, steps: 50, described: "failures" })).status).toBe(
      "no violation found",
    );
    const result = await simulate(model, { calm: true, runs: 20, steps: 50, described: "report" });
    expect(result).toMatchObject({ status: "fails", calm: true });
    expect(formatSimulation(result, { style: plain, source: model.source })).toContain("--seed 1 --calm");
  });

  it("let a process finish a handler of several labels", async () => {
    const handler = `process Relay {
      var taken: (int, int) = (0, 0)
      wait: while true {
        receive m from air
        taken := m
        count: if taken == (round, hops + 1) { hops += 1 }
        pass: if taken == (round, hops) { send (round, hops + 1) to air }
      }
    }`;
    const model = modelOf(RELAY.replace(/action Pass.*/, handler).replace("spec Relay", "spec Labels"));
    const result = await simulate(model, { calm: true, runs: 20, described: "unshortened" });
    expect(result.claims).toMatchObject([{ name: "Short", status: "fails" }]);
  });

  it.each([
    ["a late message", "", "assert n > last - 3"],
    ["a copy", ", duplicating", "assert n != last"],
    ["a loss in a queue", ", fifo, lossy", "assert n == last + 1"],
    ["a copy in a bounded queue", ", fifo, duplicating, max 2", "assert n != last"],
  ])("find %s", async (_, options, receiver) => {
    expect((await simulateCalmly(modelOf(counting(options, receiver)), 40)).faults).toHaveLength(1);
  });

  it("report no deadlock while messages are held", async () => {
    const text = `spec Ring
      channel air: 1..3 of bool
      var hasBegun: bool = false
      action Begin { when not hasBegun  hasBegun := true  send true to air[1] }
      action Pass(p in 1..3) { receive m from air[p]  send m to air[p mod 3 + 1] }`;
    expect((await simulateCalmly(modelOf(text), 40)).endings).toMatchObject({ length: 40 });
    expect((await simulateCalmly(modelOf(text.replace("of bool", "of bool, lossy")), 40)).claims).toMatchObject([
      { kind: "deadlock" },
    ]);
  });

  it("follow a search that is cut off, and vary with the seed", async () => {
    const model = modelOf(RELAY);
    const [one, other] = [
      await checkThenWalk(model, { maxStates: 110_000 }),
      await checkThenWalk(model, { maxStates: 110_000, seed: 2 }),
    ];
    expect([one.status, other.status]).toEqual(["fails", "fails"]);
    expect(one.claims).not.toEqual(other.claims);
  });
});
