import { describe, expect, it } from "vitest";
import { startClock } from "../../../../../src/check/clock.js";
import { splitOptions } from "../../../../../src/check/options.js";
import { describeAttempt } from "../../../../../src/check/report/remarks/renumbering.js";
import { present } from "../../../../../src/core/base/present.js";
import type { Outline } from "../../../../../src/core/contracts/outline.js";
import type { ClaimResult } from "../../../../../src/core/contracts/result.js";
import { check } from "../../../../../src/features/assembly/check.js";
import { Attempts } from "../../../../../src/features/endless/renumbering/attempts.js";
import { HangSearch } from "../../../../../src/features/hunt/hangs/hang-search.js";
import { compileSpec } from "../../../../support/models.js";
import { modelOf } from "../../../../support/spec.js";
import { checkUpTo, FOLDER, hangNamed, requireRising, seekHang } from "./support.js";

it.each([
  ["bakery_newest", undefined],
  ["breaker", "stuck"],
  ["cas_version", undefined],
  ["raft_split", undefined],
  ["resend_pile", undefined],
  ["retry", undefined],
  ["ticket_skipped", undefined],
])("random runs find the hang of %s", async (name, chosen) => {
  const model = hangNamed(name, "", chosen);
  expect(requireRising(model, await seekHang(model, 10_000_000)).trace.states.length).toBeLessThan(40);
});

it("random runs find the duel of Paxos with mailboxes, and its stale messages are left out", async () => {
  const model = hangNamed("paxos_messages");
  const { rises, trace } = requireRising(model, await seekHang(model, 10_000_000));
  expect(rises[0]?.variables).toContain("ballot");
  expect(trace.states.length).toBeLessThan(40);
});

it.each([{ hunt: true }, { maySeekBugs: true }])("a check with %j ends at a rising loop", async (options) => {
  const model = hangNamed("primary_by_mod");
  expect(requireRising(model, (await check(model, options)).claims[1]).length).toEqual(3);
});

it("names a constraint on a mailbox that is empty where the loop begins", async () => {
  const model = modelOf(`spec S  var id: int = 0  channel box of int
    fair action Send { when box == []  id += 1  send id to box }  fair action Drop { receive _ from box }
    constraint Low: forall m in range(box): m <= 5  property Never: eventually false`);
  expect(requireRising(model, (await check(model, { maySeekBugs: true })).claims[1]).leaves).toEqual(["Low"]);
});

describe("the lasso of a variant", () => {
  /** Returns what following the lassos finds, before and after the search without guesses. */
  async function follow(model: Outline) {
    const attempts = new Attempts(model, splitOptions({ maySeekBugs: true }), startClock({}));
    const search = new HangSearch(model, [0], { seed: 0, lassos: attempts.lassos, isRisingOnly: true });
    const followAll = async (): Promise<ClaimResult | undefined> => {
      const found = attempts.lassos.size > 0 ? await search.advance() : undefined;
      return found ? found.claims[0] : attempts.lassos.size > 0 ? followAll() : undefined;
    };
    const trial = present(attempts.trials[0]);
    const size = await check(model, { maxStates: 10 });
    const allowance = { budget: 10_000, effort: 1 };
    trial.make();
    trial.last = await attempts.searchVariant(trial, size, allowance);
    const usual = await followAll();
    await attempts.seekExactLassos(trial, size, allowance);
    return { usual, exact: await followAll() };
  }

  it("is followed in the real spec", async () => {
    const model = hangNamed("cas_version");
    expect(requireRising(model, (await follow(model)).usual).rises[0]?.by).toEqual(1);
  });

  it("is sought again if a number catches up in the shortest one", async () => {
    const model = modelOf(`spec S  var written: int = 20  var read: int = 0  var door: 0..5 = 0
      fair action Read { when door == 0 and read < written  read += 1 }
      action Open { when door < 5 and read == 0  door += 1 }
      fair action Close { when door in 1..4  door := 0  read := written }
      fair action Write { when door == 5  written += 1 }
      done when true  property Done: eventually read == written`);
    const { usual, exact } = await follow(model);
    expect(usual).toBeUndefined();
    expect(requireRising(model, exact).rises).toEqual([{ variables: ["written"], by: 1 }]);
  });
});

it("says that a loop of a variant is unconfirmed", async () => {
  const result = await checkUpTo(present(compileSpec(`${FOLDER}/traps/hare.steps`).model), 40_000);
  expect(describeAttempt(result, false).join(" ")).toMatch(/^Overtakes is undecided.*found no real one.*catches up/);
});
