import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { type ClusterSetup, checkOnLocalCluster } from "../../support/local-cluster.js";
import { seeded } from "../../support/mutations.js";
import { checkLocally, expectSameOnCluster } from "../../support/same-on-cluster.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { LAMPS, modelOf, statuses, TRUSTED_VIEW } from "../../tla/packed/modules.js";

useSmallBatches();

const setups = (mischief: number): ClusterSetup[] => [
  { partitions: 1, limits: { visitedBytes: 0, workBytes: 1 << 10 } },
  { partitions: 16 },
  { partitions: 3, mischief },
];

const COUNTERS = `CONSTANT P
VARIABLES count, last
Init == count = [p \\in P |-> 0] /\\ last \\in P
Up(p) == count[p] < 3 /\\ count' = [count EXCEPT ![p] = @ + 1] /\\ last' = p
Idle == UNCHANGED <<count, last>>
Next == Idle \\/ \\E p \\in P : Up(p)
Seen == count
Swaps == Permutations(P)
Low == \\E p \\in P : count[p] < 2
Fresh == \\E p \\in P : count[p] = 1
Slow == [][\\A p \\in P : count'[p] < 3]_count`;
const CLAIMS = "CONSTANT P = {a, b, c} INVARIANT Low PROPERTY Slow";

/** The view of the state inside is the tuple that identifies the state outside. */
const LOOKALIKE = `VARIABLE x
Init == x \\in {0, 1}
Next == x' = 2
Seen == <<x - 1, 0>>
Inside == x > 0
Small == x' < 2`;

test.each([
  ["a history", LAMPS, "CONSTANT N = 6 INVARIANTS Few NotAll"],
  ["a step that changes nothing", COUNTERS, "CONSTANT P = {a, b}"],
  ["a symmetry", COUNTERS, `${CLAIMS} SYMMETRY Swaps`],
  ["a symmetry and a constraint", COUNTERS, `${CLAIMS} SYMMETRY Swaps CONSTRAINT Low`],
  ["a false initial property", COUNTERS, `${CLAIMS} Fresh`],
  ["a key like that of a state outside", LOOKALIKE, "CONSTRAINT Inside ACTION_CONSTRAINT Small"],
  ["an error in the view", "VARIABLE x\nInit == x = 3\nNext == x' = x - 1\nSeen == 6 \\div x", ""],
])("a view that hides nothing from the steps gives the local result, with %s", async (_, body, config) => {
  const local = present(await checkLocally(() => modelOf(body, `${config} VIEW Seen`)));
  for (const setup of setups(1)) await expectSameOnCluster(local, setup);
});

const [SHOWN, HIDDEN] = [40, 4];
const viewOf = (state: number): number => Math.floor(state / HIDDEN);

/** Returns the levels of a search in which the least state stands for its view. */
function levelsOf(graph: readonly (readonly number[])[]): number[][] {
  const seen = new Set<number>();
  const levels: number[][] = [];
  for (let reached = [0]; ;) {
    const level = reached.sort((a, b) => a - b).filter((state) => !seen.has(viewOf(state)) && seen.add(viewOf(state)));
    if (level.length === 0) return levels;
    levels.push(level);
    reached = level.flatMap((state) => present(graph[state]));
  }
}

test.each([1, 2, 3, 4, 5, 6])("under a lossy view, random graph %i keeps the least states", async (seed) => {
  const random = seeded(seed);
  const successors = () => Array.from({ length: 2 + random(3) }, () => random(SHOWN * HIDDEN));
  const graph = Array.from({ length: SHOWN * HIDDEN }, successors);
  const levels = levelsOf(graph);
  const last = present(levels.at(-1)?.[0]);
  const model = modelOf(
    `VARIABLES shown, hidden
Graph == <<${graph.map((targets) => `<<${targets}>>`)}>>
At == ${HIDDEN} * shown + hidden
Init == shown = 0 /\\ hidden = 0
Next == \\E k \\in DOMAIN Graph[At + 1] :
  shown' = Graph[At + 1][k] \\div ${HIDDEN} /\\ hidden' = Graph[At + 1][k] % ${HIDDEN}
Seen == shown
Least == At \\in {${levels.flat()}}
Early == At # ${last}`,
    "VIEW Seen INVARIANTS Least Early",
    TRUSTED_VIEW,
  );
  for (const setup of setups(seed)) {
    const result = await checkOnLocalCluster(() => model, { continue: true }, setup);
    const steps = levels.flat().flatMap((state) => graph[state]).length;
    expect(result.counts).toMatchObject({ states: levels.flat().length, steps, depth: levels.length });
    expect(statuses(result)).toMatchObject({ Least: "holds", Early: "fails" });
    const path = present(result.claims.at(-1)?.trace).states.map(
      ({ values }) => HIDDEN * Number(values[0]) + Number(values[1]),
    );
    expect([path[0], path.length, path.at(-1)]).toEqual([0, levels.length, last]);
    for (const [at, state] of path.slice(1).entries()) expect(graph[present(path[at])]).toContain(state);
  }
});

test.each([1, 2, 3])("random module %i with a lossy view, symmetry and constraints has one result", async (seed) => {
  const random = seeded(seed);
  const body = `CONSTANT P
VARIABLES count, last, fuel
Init == count = [p \\in P |-> 0] /\\ last \\in SUBSET P /\\ fuel \\in 0..2
Next == \\E p \\in P, k \\in 1..2 :
  /\\ p \\notin last \\/ fuel = ${random(3)}
  /\\ count' = [count EXCEPT ![p] = (@ + k + ${1 + random(3)} * fuel) % 7]
  /\\ last' = {q \\in P : count[q] > count[p]}
  /\\ fuel' = (fuel + k * count[p] + ${random(3)}) % 3
Seen == <<count, last = {}>>
Swaps == Permutations(P)
Inside == \\E p \\in P : count[p] + fuel < 6
Gentle == fuel' + 2 > fuel
Low == \\E p \\in P : count[p] < 3`;
  const config = "CONSTANT P = {a, b, c} VIEW Seen SYMMETRY Swaps CONSTRAINT Inside ACTION_CONSTRAINT Gentle";
  const model = () => modelOf(body, `${config} INVARIANT Low`);
  const whole = await checkOnLocalCluster(model, { continue: true }, { partitions: 1 });
  expect([whole.symmetry?.unreduced, statuses(whole).Low]).toEqual([undefined, "fails"]);
  for (const setup of setups(seed)) await expectSameOnCluster({ model, options: {}, whole, onGraph: [] }, setup);
});
