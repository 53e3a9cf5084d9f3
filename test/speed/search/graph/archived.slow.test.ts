import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { CheckOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { FlatIndex } from "../../../../src/speed/search/archive/flat-index.js";
import { MappedStates } from "../../../../src/speed/search/graph/mapped-states.js";
import { ownHeap } from "../../../../src/speed/search/graph/until-drop.js";
import { Batch } from "../../../../src/speed/search/packed/batch.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { ValueBudget } from "../../../../src/speed/search/packed/value-budget.js";
import { DiskError } from "../../../../src/speed/search/storage/disk.js";
import { GraphMemory } from "../../../../src/speed/search/storage/graph-memory.js";
import { Chunks, Rows } from "../../../../src/speed/search/storage/row-file.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { Shelf } from "../../../support/shelf.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { comparable, modelOf } from "../../../tla/packed/modules.js";
import { randomTemporalModel } from "../../../tla/temporal/random-temporal.js";
import { checkArchived, POST } from "../archive/archived.js";

useSmallBatches();

function reset(): void {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
}

afterEach(reset);

/** When the archive opens. */
const OPENINGS = {
  "in the search": () => vi.stubEnv("EVERYSTEP_FORCE", "archive"),
  "in the graph": () => {
    let blocks = 0;
    vi.spyOn(ValueBudget.prototype, "isForcedInGraph").mockImplementation(() => ++blocks < 8 || blocks % 7 === 0);
  },
};

function checkOnDisk(model: Outline, options: CheckOptions = {}) {
  return check(model, { engine: "generated", continue: true, disk: new Shelf(), ...options });
}

/** Returns the statuses of the claims after that of deadlock. */
async function checkAllWays(model: () => Outline, options: CheckOptions = {}): Promise<string> {
  const expected = await checkOnDisk(model(), { ...options, disk: undefined });
  for (const open of Object.values(OPENINGS)) {
    open();
    const drop = vi.spyOn(ValueBudget.prototype, "dropInGraph");
    expect(comparable(await checkOnDisk(model(), options))).toEqual(comparable(expected));
    if (options.continue !== false) expect(drop).toHaveBeenCalled();
    reset();
  }
  return expected.claims.flatMap(({ name, status }) => (name === "deadlock" ? [] : [status])).join(" ");
}

const POOL = `spec Pool
var held: set of seq of int = {}
action Put(n in 1..4) { held := held union {[n, 1000 * n]} }
fair action Take(m in held) { held := held \\ {m} }`;

function steps(text: string): () => Outline {
  return () => {
    const { model, diagnostics } = compile(text, { read: () => POOL });
    if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
    return model;
  };
}

/** The actors of `Handle` are interned. */
const network = (fairness: string, claims: string) =>
  steps(`spec Network
var msgs: set of seq of int = {}
var last: seq of int = []
action Send(n in 1..4) { msgs := msgs union {[n, 1000 * n]} }
${fairness} action Handle(m in msgs) { msgs := msgs \\ {m}  last := m }
${claims}`);

const HANDLED = "property Handled: [4, 4000] in msgs ~> not ([4, 4000] in msgs)";
const REFINES = 'refines Pool from "pool.steps" with { held = msgs }';
const ANY = "fairness weak: Handle(_)\n";

const QUEUE = steps(`spec Queue
type Node = symmetric 3
var queue: seq of Node = []
var served: seq of int = []
fair action Join(n in Node) { when len(queue) < 4  queue := queue ++ [n] }
fair action Serve { when queue != []  served := [len(queue)]  queue := tail(queue) }
property Served: forall n in Node: n in range(queue) ~> (queue != [] and head(queue) == n)
property Joins: forall n in Node: always eventually n in range(queue)`);

const LIVE_POST = `${POST}
  vars == <<bag, got, last>>
  Arrives == WF_vars(Send) /\\ WF_vars(Take) => <>(\\E p \\in P : got[p] # <<>>)
  Reaches == WF_vars(Send) /\\ WF_vars(Take) => \\A p \\in P : <>(got[p] # <<>>)
  Fewer == Cardinality(DOMAIN bag) < 3`;

const post = (config: string) => () =>
  modelOf(LIVE_POST, `CONSTANT P = {a, b, c} CONSTRAINT Fewer PROPERTY Arrives Reaches ${config}`, {
    staysInConstraints: true,
  });

test.each([
  ["interned actors", network("fair", `${HANDLED}\n${REFINES}`), "holds holds"],
  ["one group", network("", `${ANY}${HANDLED}\n${REFINES}`), "fails fails"],
  ["a view", post("VIEW Seen"), "holds within holds within"],
])("the result with an archive is that in memory: %s", async (_, model, statuses) => {
  expect(await checkAllWays(model)).toBe(statuses);
});

test("steps that were recorded before a drop in their batch are taken again", async () => {
  const expected = comparable(await checkOnDisk(post("")()));
  OPENINGS["in the search"]();
  vi.spyOn(Batch.prototype, "accept").mockReturnValue(false);
  vi.spyOn(ValueBudget.prototype, "isCrowded", "get").mockReturnValue(true);
  const relieve = vi.spyOn(ValueBudget.prototype, "relieveInBatch");
  expect(comparable(await checkOnDisk(post("")()))).toEqual(expected);
  expect(relieve).toHaveBeenCalled();
});

test("the graph reads archived states into a part of a shared memory that was added later", async () => {
  const expected = comparable(await checkOnDisk(post("")()));
  const result = await checkArchived(post("")(), [2, 1000], { workers: 2, retainStates: true }, { continue: true });
  expect(comparable(result)).toEqual(expected);
});

test("states with equal hashes keep their numbers", () => {
  const chunks = new Chunks();
  const [starts, forms] = [new Rows(8, { chunks, name: "starts" }), new Rows(1, { chunks, name: "forms" })];
  const index = new FlatIndex({ starts, forms }, { disk: new Shelf(), bytes: 1024, hashMask: 0 });
  const keys = Array.from({ length: 60 }, (_, at) => Buffer.from(`${"x".repeat((at % 3) * 2100)}${at}.`));
  for (const key of keys) {
    expect(index.find(key, 0, key.length)).toBeUndefined();
    starts.append(new Uint8Array(Float64Array.of(forms.length).buffer));
    forms.append(key);
  }
  expect(keys.map((key) => index.find(key, 0, key.length))).toEqual([...keys.keys()]);
});

function randomModule(seed: number): Outline {
  const files = randomTemporalModel(seed);
  const file = (name: string) => ({ name, text: present(files[name]) });
  const findModule = (name: string) => (name === "Abs" ? file("Abs.tla") : undefined);
  const options = { name: "M.tla", config: file("M.cfg"), findModule, staysInConstraints: true };
  return present(compileTla(file("M.tla").text, options).model);
}

test.each([
  ["predicates of steps", network("fair", "property Rests: eventually always last' == last"), "fails"],
  ["conditions", network("", `fairness strong: Handle([4, 4000]) when size(msgs) > 0\n${HANDLED}`), "holds"],
  ["always possible", network("", "always possible A: msgs == {}\nalways possible B: last == []"), "holds fails"],
  ["a constraint", network("fair", `${HANDLED}\nconstraint Few: size(msgs) < 3`), "undecided"],
  ["symmetry", QUEUE, "holds fails"],
  ["an action constraint", post("ACTION_CONSTRAINT Calm"), "holds within holds within"],
])("the result with an archive is that in memory: %s", async (_, model, statuses) => {
  expect(await checkAllWays(model)).toBe(statuses);
  await checkAllWays(model, { maxStates: 20 });
});

test("random modules have the same result with an archive", async () => {
  for (let seed = 0; seed < Number(process.env.SPECS ?? 6); seed++)
    await checkAllWays(() => randomModule(seed), { continue: false });
});

test("lowered code has the same result with an archive", async () => {
  const body = `VARIABLES s, wide Init == s = <<>> /\\ wide = [k \\in 1..150 |-> 0]
      Add == Len(s) < 3 /\\ \\E n \\in 1..3 : s' = Append(s, n) /\\ wide' = [k \\in 1..150 |-> 1000 * n + k]
      Next == Add \\/ (s # <<>> /\\ s' = Tail(s) /\\ UNCHANGED wide)
      Grows == WF_s(Add) => []<>(s # <<>>)  Fills == WF_s(Add) => <>(Len(s) = 3)`;
  const model = () => modelOf(body, "PROPERTY Grows Fills");
  const expected = comparable(await checkOnDisk(model()));
  vi.stubEnv("EVERYSTEP_FORCE", "archive,lowering");
  const drop = vi.spyOn(ValueBudget.prototype, "dropInGraph");
  const result = await checkOnDisk(model());
  expect([comparable(result), result.engine.isLowered, drop.mock.calls.length > 0]).toEqual([expected, true, true]);
});

test.each(["1..2", "symmetric 2"])("a heap that no state refers to can be emptied: %s", async (type) => {
  const model = steps(`spec Dials
type Dial = ${type}
var at: Dial -> 0..79 = [d in Dial: 0]
fair action Turn(d in Dial) { when at[d] < 79  at[d] := at[d] + 1 }
property Round: forall d in Dial: always eventually {at[d], 1000} == {79, 1000}
property Rests: forall d in Dial: eventually always {at'[d], 1000} == {at[d], 1000}`);
  const expected = comparable(await checkOnDisk(model()));
  const before = { ...ownHeap };
  onTestFinished(() => void Object.assign(ownHeap, before));
  ownHeap.maxBytes = 0;
  expect(comparable(await checkOnDisk(model()))).toEqual(expected);
});

test("mapped states move to disk although no state has interned values", async () => {
  const grid = (name: string, strength: string) => `spec ${name}
var x: 0..349 = 0
var y: 0..349 = 0
done when true
fair action X { when x < 349  x := x + 1 }
${strength} action Y { when y < 349  y := y + 1 }`;
  const text = `${grid("Fine", "")}\nrefines Grid from "grid.steps" with { x = x, y = y }`;
  vi.spyOn(GraphMemory.prototype, "mayGrowBy").mockReturnValue(false);
  const leave = vi.spyOn(MappedStates.prototype, "leave");
  const { claims } = await checkOnDisk(present(compile(text, { read: () => grid("Grid", "fair") }).model));
  expect(claims.at(-1)?.status).toBe("fails");
  expect(leave).toHaveBeenCalled();
});

describe.each([
  ["TLA+", post("VIEW Seen")],
  [".steps", network("", `${ANY}${HANDLED}\n${REFINES}`)],
])("in %s", (_, model) => {
  test.each(Object.entries(OPENINGS))("a checkpoint resumes if the archive opens %s", async (_, open) => {
    const expected = comparable(await checkOnDisk(model()));
    open();
    const stopping = new AbortController();
    let batches = 0;
    vi.spyOn(ValueBudget.prototype, "batchAfter").mockImplementation(() => {
      if (++batches === 4) stopping.abort();
      return 4;
    });
    let saved: Saved | undefined;
    const keep = ({ head, pieces }: Snapshot): void => {
      saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
    };
    await checkOnDisk(model(), { signal: stopping.signal, keeper: { due: () => false, keep } });
    reset();
    expect(comparable(await checkOnDisk(model(), { from: restored(present(saved)) }))).toEqual(expected);
  });

  test.each(Object.entries(OPENINGS))("a disk error leaves claims open if the archive opens %s", async (_, open) => {
    open();
    vi.spyOn(FlatIndex.prototype, "formOf").mockImplementation(() => {
      throw new DiskError("EIO");
    });
    const { cut, claims } = await checkOnDisk(model());
    expect([cut, claims.at(-1)?.status]).toEqual([{ kind: "disk", reason: "EIO" }, "undecided"]);
  });
});
