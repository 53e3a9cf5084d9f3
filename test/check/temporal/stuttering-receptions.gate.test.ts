import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { type CheckOptions, formatReport } from "../../../src/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";
import { compareWithOracle, expectFairLoss, stutteringSeeds } from "./fair-loss-compare.js";
import { LOOK, PUT_BACK, requeue } from "./requeue.js";

useSmallBatches();

async function statusesIn(text: string, options: CheckOptions = {}, abstract = ""): Promise<Record<string, string>> {
  const result = await checkWithBoth(text, abstract, options);
  expectFairLoss(result);
  return statusesOf(result);
}

test.each(stutteringSeeds(0, 1, 70))("a random spec has the verdicts of the oracle: seed %i", (seed) =>
  compareWithOracle(seed),
);

test.each([
  ["puts the job back", "fails", requeue(PUT_BACK)],
  ["only looks at the job", "holds", requeue(LOOK)],
  ["looks at the job or puts it back", "fails", requeue(`either { ${LOOK} } or { ${PUT_BACK} }`)],
  ["puts back another message", "holds", requeue("receive == 2 from jobs  send 2 to jobs")],
  ["puts back a message that it has sent itself", "fails", requeue("send 1 to jobs  receive == 1 from jobs")],
  ["can only keep a duplicate", "fails", requeue("receive _ from jobs  when jobs != []", "max 1, duplicating")],
])("if the worker %s, the property %s", async (_, status, text) => {
  expect((await statusesIn(text)).Served).toBe(status);
});

test("the loop shows the reception, and the explanation counts that step", async () => {
  const result = await checkWithBoth(
    requeue(
      PUT_BACK,
      "max 1",
      `property Settles: (eventually served) or eventually always not ready
       property Rests: (eventually served) or eventually always not taken Toggle`,
    ),
  );
  for (const name of ["Settles", "Rests"]) {
    const { trace, why } = present(result.claims.find((claim) => claim.name === name));
    const steps = [...present(trace).states.map(({ step }) => step?.name), trace?.loop?.back?.name];
    const last = present(why?.failing?.at(-1));
    const state = "state" in last ? last.state : -1;
    expect(steps.indexOf("Work")).toBeGreaterThan(0);
    expect(steps[name === "Rests" ? state + 1 : state]).toBe("Toggle");
  }
  expect(formatReport(result)).toContain("Served fails in a loop of 5 steps from the start");
});

test("only fair loss sees a stuttering reception", async () => {
  const claims = `
    property Untaken: always (taken Work => ready)
    property Changes: always (jobs' != jobs or ready' != ready)
    step invariant Moves: jobs' != jobs or ready' != ready
    always possible Serve: served`;
  const [putBack, look] = [requeue(PUT_BACK, "max 1", claims), requeue(LOOK, "max 1", claims)];
  const statuses = await statusesIn(putBack);
  expect(statuses).toEqual({ ...(await statusesIn(look)), Served: "fails" });
  expect(statuses.Untaken).toBe("holds");
});

test("a stuttering reception neither enables nor takes a fair group", async () => {
  const spec = (body: string) => `spec Groups
    channel c of bool max 1, fair lossy
    var x: bool = false
    action Send { send true to c }
    fair action A { ${body} }
    done when true
    property Set: eventually x`;
  const putBack = "receive m from c  send m to c";
  expect((await statusesIn(spec(`either { ${putBack} } or { x := true }`))).Set).toBe("holds");
  const { claims } = await checkWithBoth(spec(putBack).replace("eventually x", "always eventually c == []"));
  expect(claims.at(-1)?.trace?.loop).toMatchObject({ start: 1, back: undefined });
});

test("the fair loss of an abstract spec counts its own stuttering receptions", async () => {
  const refines = async (early: string, abstract: string) =>
    (await statusesIn(requeue(early, "max 1", 'refines R from "r.steps"'), {}, requeue(abstract))).R;
  expect(await refines(PUT_BACK, PUT_BACK)).toBe("holds");
  expect(await refines(PUT_BACK, LOOK)).toBe("fails");
});

test("a step that receives from two channels counts for both", async () => {
  const text = `spec TwoReceives
    channel a of 1..1 max 1, fair lossy
    channel b of 1..1 max 1, fair lossy
    var missed: bool = false
    var phase: 0..1 = 0
    fair action Fill { when phase == 0  send 1 to a  send 1 to b  phase := 1 }
    fair action Both { when phase == 1  receive _ from a  receive _ from b  missed := false  phase := 0 }
    fair action Refill { when phase == 1 and a == []  send 1 to a  missed := true }
    fair action RefillB { when phase == 1 and b == []  send 1 to b }
    property Calm: eventually always not missed`;
  expect((await statusesIn(text)).Calm).toBe("fails");
});
