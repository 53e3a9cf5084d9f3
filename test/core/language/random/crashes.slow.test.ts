import { expect, it } from "vitest";
import { check } from "../../../../src/index.js";
import { withoutFinerSteps } from "../../../support/finer-steps.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { checkLocally, expectSameOnCluster } from "../../../support/same-on-cluster.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

/* `on crash` against two forms without it: a branch at each label, and an action beside one for the other steps. */

useSmallBatches();

const LABELS = ["a", "b", "c"];
const STATEMENTS = [
  ...[
    "skip",
    "x := (x + 1) mod 3",
    "x := mine",
    "mine := x",
    "mine := 0",
    "mine := 1",
    "when x != 1",
    "when mine == 0",
  ],
  ...["send mine to box[i]", "receive m from box[i]  mine := m", "either { x := 0 } or late { when x == 2 }"],
];

function formsOf(random: Random) {
  const draw = (to: string[]) =>
    `${oneOf(random, STATEMENTS)}  ${oneOf(random, STATEMENTS.slice(0, 8))}  goto ${oneOf(random, to)}`;
  const steps = [draw(["b"]), draw(["c", "c", "a"]), draw(["a", "done"])];
  const crash = draw(["a", "b", "done"]);
  const fair = oneOf(random, ["fair", "strongly fair"]);
  const done = oneOf(random, ["false", "x == 0", "x != 2"]);
  const head = `spec S type Proc = ${oneOf(random, ["1..2", "symmetric 2"])} var x: 0..2 = 0
    channel box: Proc of 0..2 max 1, fifo
    invariant Small: x < 2  property Moves: eventually x > 0  property Returns: x == 1 ~> x != 1`;
  const process = (bodies: string[], last: string) =>
    `${head} done when ${done} ${fair} process P(i in Proc) { var mine: 0..2 = 0
      ${bodies.map((body, at) => `${LABELS[at]}: ${body}`).join("\n")} ${last} }`;
  const plain = (body: string) => body.replaceAll("mine", "mine[i]").replace("goto", "pc[i] :=").replace("done", "end");
  return {
    short: process(steps, `on crash { ${crash} }`),
    written: process(
      steps.map((body) => `either { ${body} } or { ${crash} }`),
      "",
    ),
    actions: `${head} type Label = a | b | c | end  var pc: Proc -> Label = [_: a]  var mine: Proc -> 0..2 = [_: 0]
      ${fair} action Step(i in Proc) {
        either ${steps.map((body, at) => `{ when pc[i] == ${LABELS[at]}  ${plain(body)} }`).join(" or ")} }
      action Crash(i in Proc) { when pc[i] != end  ${plain(crash)} }
      done when true  invariant Live: enabled Step(_) or ${done} or forall i in Proc: pc[i] == end`,
    late: `${head} type Label = a | b | c | end | down  var pc: Proc -> Label = [_: a]  var mine: Proc -> 0..2 = [_: 0]
      ${fair} action Step(i in Proc) {
        either ${steps.map((body, at) => `{ when pc[i] == ${LABELS[at]}  ${plain(body)} }`).join(" or ")} }
      action Crash(i in Proc) { when pc[i] != down  ${plain(crash.replace("done", "down"))} }
      done when true  invariant Live: enabled Step(_) or ${done} or forall i in Proc: pc[i] in {end, down}`,
  };
}

it("a crash has the states of the written form, and the verdicts of an unfair action", async () => {
  const random = seeded(59);
  const differing = new Set<string>();
  for (let round = 0; round < 60; round++) {
    const { short, written, actions, late } = formsOf(random);
    const result = await checkWithBoth(short);
    const { Live, ...others } = statusesOf(await check(modelOf(actions), { continue: true }));
    const expected: Record<string, string | undefined> = { ...others, deadlock: Live };
    expect(statusesOf(result), short).toEqual(expected);
    const withLateCrash = statusesOf(await check(modelOf(late), { continue: true }));
    const broken = result.claims.filter(
      ({ name, status }) => status === "holds" && withLateCrash[name === "deadlock" ? "Live" : name] === "fails",
    );
    expect(result.remarks.find(({ code }) => code === "crash at done")?.evidence?.claims ?? [], short).toMatchObject(
      broken.map(({ name }) => ({ name })),
    );
    const long = await check(withoutFinerSteps(modelOf(written)), { continue: true });
    expect(result.counts, short).toEqual(long.counts);
    for (const { name, status } of long.claims) if (status !== expected[name]) differing.add(name);
    const reduced = await checkWithBoth(short, "", { reduce: true, claims: ["Small"] });
    expect(statusesOf(reduced), short).toMatchObject({ deadlock: Live, Small: others.Small });
    const local =
      long.claims[0]?.status === Live ? undefined : await checkLocally(() => modelOf(short), { claims: ["Small"] });
    if (local !== undefined) await expectSameOnCluster(local, { partitions: 2 });
  }
  expect([...differing].sort()).toEqual(["Moves", "Returns", "deadlock"]);
});
