import { expect, test } from "vitest";
import type { Model as SpecModel } from "../../../../src/core/language/model.js";
import type { Model } from "../../../../src/core/model/ir.js";
import type { Step } from "../../../../src/speed/compiler/steps/independence.js";
import * as independence from "../../../../src/speed/compiler/steps/independence.js";
import { seeded } from "../../../support/mutations.js";
import { replaceableIn } from "../../../support/replaceable.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { ReadyThreads } from "../../../support/threads.js";
import { byCompiled, byReference, difference, type Outcome, unusual, usual } from "./compare.js";
import { crowd } from "./crowd.js";

/*
 * Sleep sets (speed/compiler/steps/sleep-sets.ts) must not change any result. To show that these specs would reveal a
 * mistake, the test also breaks the analysis of independence with several mistakes, and expects a difference for each.
 */

useSmallBatches();

interface Analysis {
  readonly stepsOf: (model: Model) => readonly (readonly Step[])[];
  readonly isIndependent: (one: Step, other: Step) => boolean;
  readonly isInsideConstraints: (step: Step, model: Model) => boolean;
}

const { use } = independence;
const { stepsOf, isIndependent, isInsideConstraints } = replaceableIn(independence);
const current = { broken: {} as Partial<Analysis> };
const analysis = (): Analysis => ({ stepsOf, isIndependent, isInsideConstraints, ...current.broken });

// Spies would keep the arguments of each call.
Object.assign(replaceableIn(independence), {
  stepsOf: (model) => analysis().stepsOf(model),
  isIndependent: (one, other) => analysis().isIndependent(one, other),
  isInsideConstraints: (step, model) => analysis().isInsideConstraints(step, model),
} satisfies Analysis);

const SEED = Number(process.env.SEED ?? 20_261_122);
const SPECS = Number(process.env.SPECS ?? 100);
const MAX_STATES = 1500;

/** Ignores uses of one kind, or replaces them by another kind. */
function taking(some: number, others: number): Partial<Analysis> {
  const seen = (step: Step): Step => ({
    ...step,
    uses: new Map([...step.uses].map(([slot, uses]) => [slot, (uses & ~some) | (uses & some ? others : 0)])),
  });
  return { isIndependent: (one, other) => isIndependent(seen(one), seen(other)) };
}

/** Replaces properties of channels. */
const channels = (other: Partial<Model["channels"][number]>): Partial<Analysis> => ({
  stepsOf: (model) => stepsOf({ ...model, channels: model.channels.map((channel) => ({ ...channel, ...other })) }),
});

const wrong: readonly (readonly [string, Partial<Analysis>])[] = [
  ["all steps are independent", { isIndependent: () => true }],
  ["what is read is not seen", taking(use.reads, 0)],
  ["what is read of one's own is not seen", taking(use.readsOwn, 0)],
  ["what is written is not seen", taking(use.writes, 0)],
  ["what is written of one's own is not seen", taking(use.writesOwn, 0)],
  ["what is sent is not seen", taking(use.adds, 0)],
  ["what is read is taken for one's own", taking(use.reads, use.readsOwn)],
  ["what is written is taken for one's own", taking(use.writes | use.reads, use.writesOwn)],
  [
    "members of two processes are taken for members of one",
    {
      isIndependent: (one, other) => isIndependent(one, { ...other, owner: one.owner, kind: one.kind }),
    },
  ],
  ["no step is taken to lead outside a constraint", { isInsideConstraints: () => true }],
  ["mailboxes are taken to have no order", channels({ order: "unordered" })],
  ["mailboxes are taken to have no bounds", channels({ max: undefined })],
];

/** What random crowds do not cover: many processes, labels or variables, and steps with several branches. */
const special: readonly (readonly [string, string])[] = [
  [
    "more steps that depend on each other than a number has bit fields",
    `${lines(12, (at) => `var v${at}: 0..3 = 0`)}
process P(i in 1..2) {
${lines(12, (at) => `L${at}: when v${at} != 3\n v${at} := i`)}
}
invariant I: not (v9 == 1 and v11 == 2)`,
  ],
  [
    "more labels than a number has bits",
    `var g: 0..9 = 0
process P(i in 1..2) {
var x: 0..2 = 0
${lines(70, (at) => `L${at}: ${["x := 0", "when g < 5", "either { x := 1 } or { x := 2 }", "skip", "x := 1"][at % 5]}`)}
}
invariant I: not (P(1) at L60 and P(2) at L60)`,
  ],
  [
    "more who take steps than may sleep",
    `var a: 1..9 -> 0..2 = [k in 1..9: 0]
var g: 0..3 = 0
action B { when g == 0
g := 1 }
process P(i in 1..9) {
var x: 0..2 = 0
L0: x := 1
L1: a[i] := x
}
process Q { Q0: when a[9] == 1
g := 2 }
invariant I: not (a[2] == 1 and a[9] == 1 and g == 2)`,
  ],
  [
    "losses of several messages",
    `channel one of 0..2, lossy
channel two of 0..2, lossy
process P { A: send 0 to one
B: send 1 to one
C: send 2 to two
D: send 1 to two }
invariant I: true`,
  ],
  [
    "actions with parameters",
    `var a: 1..3 -> 0..2 = [k in 1..3: 0]
var b: 0..3 = 0
action Up(k in 1..3) { when a[k] < 2
a[k] := a[k] + 1 }
action Step { when b < 3
b := b + 1 }
invariant I: not (a[3] == 2 and b == 2)`,
  ],
  ...["", ", fifo, duplicating"].map((kind): readonly [string, string] => [
    `messages of which one of several comes, or stays${kind}`,
    `channel box: 1..2 of 0..2${kind}
process P(i in 1..2) {
var x: 0..2 = 0
A: send 0 to box[i]
B: send 1 to box[i]
C: receive m from box[i]
x := m
D: receive n from box[i]
x := n
}
invariant I: true`,
  ]),
  [
    "a process in a loop",
    `var a: 1..3 -> 0..2 = [k in 1..3: 0]
process P(i in 1..3) {
L0: a[i] := (a[i] + 1) mod 3
L1: if a[i mod 3 + 1] == 2 { goto L1 }
L2: goto L0
}
invariant I: not (a[1] == 2 and a[2] == 2 and a[3] == 1)`,
  ],
];

function lines(count: number, line: (at: number) => string): string {
  return Array.from({ length: count }, (_, at) => line(at)).join("\n");
}

test.each(special)("%s: both engines agree", async (_, text) => {
  const model = modelOf(`spec Special\n${text}`);
  for (const mayContinue of [true, false]) {
    const reference = await byReference(model, mayContinue, 4 * MAX_STATES);
    for (const workers of [1, 2, 4]) {
      const sizes = workers === 1 ? undefined : { wave: 50, records: 4000, wide: 3 };
      const threads = () => new ReadyThreads();
      const compiled = await byCompiled(model, mayContinue, { workers, threads, sizes, maxStates: 4 * MAX_STATES });
      expect(difference(reference, compiled)).toBeUndefined();
    }
  }
});

interface Prey {
  readonly model: SpecModel;
  readonly mayContinue: boolean;
  readonly reference: Outcome;
}

async function prey(at: number): Promise<Prey> {
  const model = modelOf(crowd(seeded(SEED + at)));
  const mayContinue = at % 3 > 0;
  return { model, mayContinue, reference: await byReference(model, mayContinue, MAX_STATES) };
}

const all: Prey[] = [];

test(`${SPECS} crowds (seed ${SEED}) come out the same from both engines`, async () => {
  let states = 0;
  for (let at = 0; at < SPECS; at++) {
    const { model, mayContinue, reference } = await prey(at);
    const how = at % 2 === 0 ? usual(at) : unusual(at);
    const compiled = await byCompiled(model, mayContinue, { ...how, wanders: undefined, maxStates: MAX_STATES });
    const found = difference(reference, compiled);
    expect(found && `${crowd(seeded(SEED + at))}\n${found}`).toBeUndefined();
    if ("result" in reference) states += reference.result.counts.states;
    all.push({ model, mayContinue, reference });
  }
  expect(states).toBeGreaterThan(100 * SPECS);
});

test.each(wrong)("%s: that is found", async (_, broken) => {
  current.broken = broken;
  let found: string | undefined;
  for (const { model, mayContinue, reference } of all) {
    found = difference(reference, await byCompiled(model, mayContinue, { maxStates: MAX_STATES }));
    if (found !== undefined) break;
  }
  current.broken = {};
  expect(found).toBeDefined();
});
