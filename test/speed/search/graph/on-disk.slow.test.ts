import { afterEach, expect, test, vi } from "vitest";
import { type CheckOptions, check, compile, type Disk, DiskError } from "../../../../src/index.js";
import { StateJoin } from "../../../../src/speed/search/graph/state-join.js";
import { GraphMemory } from "../../../../src/speed/search/storage/graph-memory.js";
import { PAGE_BYTES } from "../../../../src/speed/search/storage/page-pool.js";
import { byGroup } from "../../../support/remarks.js";
import { Shelf } from "../../../support/shelf.js";
import { useSmallBatches } from "../../../support/small-batches.js";

useSmallBatches();

const wheel = `spec Wheel
var turn: 0..39 = 0
fair action Turn { turn := (turn + 1) mod 40 }`;

const wheels = (laps: number, claims: string) => `spec Wheels
var left: 0..39 = 0
var right: 0..39 = 0
var laps: 0..${laps} = 0
fair action Left { left := (left + 1) mod 40 }
action Right { right := (right + 1) mod 40 }
action Lap { when left == right and laps < ${laps}  laps := laps + 1 }
${claims}`;

async function checked(text: string, options: CheckOptions) {
  const { model, diagnostics } = compile(text, { read: () => wheel });
  if (model === undefined) throw new Error(JSON.stringify(diagnostics));
  const { status, cut, counts, claims, findings } = byGroup(await check(model, { engine: "generated", ...options }));
  return { status, cut, counts, claims, findings };
}

/** Leaves a graph only some pages, and no index, so that small graphs need the disk. */
function limitGraph(pages: number): void {
  vi.spyOn(GraphMemory.prototype, "room", "get").mockReturnValue(0);
  const take = (held: number) => (held === 0 ? new Uint8Array(pages * PAGE_BYTES) : undefined);
  vi.spyOn(GraphMemory.prototype, "take").mockImplementation(take);
}

afterEach(() => vi.restoreAllMocks());

const ROUND = "property Round: left == 0 ~> left == 39";

test.each([
  [ROUND, "holds"],
  ["property Moves: always eventually left' != left", "holds"],
  ["property Other: (laps == 5 and right == 3) ~> right == 4", "fails"],
  ["always possible Home: left == 0 and right == 0", "holds"],
  ["always possible Early: laps < 5", "fails"],
  ['refines Wheel from "wheel.steps" with { turn = left }', "holds"],
  ['refines Wheel from "wheel.steps" with { turn = right }', "fails"],
  [`${ROUND}\nconstraint Few: laps < 5`, "undecided"],
])("the result on disk is that in memory: %s", async (claim, status) => {
  const expected = await checked(wheels(5, claim), {});
  expect(expected.claims[1]?.status).toBe(status);
  limitGraph(16);
  const disk = new Shelf();
  expect(await checked(wheels(5, claim), { disk })).toEqual(expected);
  expect(disk.written).toBeGreaterThan(0);
});

test("a state may have more branches than a block", async () => {
  const text = `spec Fan
var n: 0..40000 = 0
fair action Out { when n == 1  pick m in 2..40000 { n := m } }
fair action Back { when n != 1  n := 1 }
always possible Last: n == 40000`;
  limitGraph(16);
  expect((await checked(text, { disk: new Shelf() })).status).toBe("holds");
});

test("a graph that outgrows a real budget is continued on disk", async () => {
  const text = wheels(199, "property Late: laps == 199 ~> left == 39\nalways possible Early: laps < 199");
  const expected = await checked(text, {});
  const join = vi.spyOn(StateJoin.prototype, "resolve");
  const disk = new Shelf();
  const create = vi.spyOn(disk, "create");
  expect(await checked(text, { disk, memory: 16 * 2 ** 20 })).toEqual(expected);
  expect(expected.claims.map(({ status }) => status)).toEqual(["holds", "holds", "fails"]);
  expect(join).toHaveBeenCalled();
  expect(create).toHaveBeenCalledWith("graph");
});

function failingAt(method: "read" | "write"): Disk {
  const fail = (): never => {
    throw new DiskError("EIO");
  };
  return { written: 0, create: () => ({ ...new Shelf().create(), [method]: fail }) };
}

test.each([
  ["write", "after", 5],
  ["read", "after", 5],
  ["write", "during", 50],
  ["read", "during", 50],
] as const)("if a %s fails %s the search, the check is incomplete", async (method, _, laps) => {
  limitGraph(16);
  const { status, cut, claims } = await checked(wheels(laps, ROUND), { disk: failingAt(method) });
  expect([status, cut, claims[1]?.status]).toEqual(["incomplete", { kind: "disk", reason: "EIO" }, "undecided"]);
});

test("without a disk, the search goes on after its graph has run out of memory", async () => {
  limitGraph(16);
  const { cut, claims } = await checked(wheels(50, ROUND), {});
  expect([cut?.kind, ...claims.map(({ status }) => status)]).toEqual(["memory", "holds", "undecided"]);
});
