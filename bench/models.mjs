// The models, with their known numbers of states, steps and depth. Most were found by another program. `steps` leaves
// out the choice of an initial state. `depth` is the number of states on the longest of the shortest paths.

/**
 * @typedef {object} Model
 * @property {string} name
 * @property {string} spec path from the project's folder
 * @property {Record<string, number | boolean>} constants
 * @property {number} states
 * @property {number} steps
 * @property {number} [depth]
 * @property {number} [outside] states that a constraint excludes
 * @property {string} source where the numbers are from
 * @property {readonly number[]} workers the numbers of workers to measure
 * @property {readonly string[]} peers names of peers.mjs
 * @property {string} [invariant] the claim that every run checks
 * @property {string} [constraint]
 * @property {Record<string, string>} [claims] further claims by their kind, each checked in a run of its own
 * @property {boolean} [isInductive] measure `induct`; `states` are the type-correct ones that satisfy the invariant
 * @property {string} [expansion] also measure this spec, which has the same steps without procedures
 * @property {boolean} [reference] also measure the reference interpreter
 * @property {boolean} [isReduced] measure `--reduce`; the numbers are those of the reduced search
 * @property {number} [unreducedStates] decides the size of the tables of SPIN
 * @property {Promela} [promela] for a model with one Promela file, which has our states and steps
 * @property {string} [memory] the value of `--memory`
 * @property {boolean} [long] only with `--long`: takes minutes or most of the memory
 *
 * @typedef {object} Promela
 * @property {number} depth bounds the depth-first search
 * @property {string} [liveness] the macro that switches its LTL claim on
 */

const conformance = "specs/conformance";
const tlc = "TLC";
const rumur = "Rumur; the depth is from Everystep, whose two engines agree at smaller sizes";

const dij = { spec: `${conformance}/dij.steps`, invariant: "Mutex", source: "TLC and Rumur" };
const wide = { spec: "bench/models/dij_wide.steps", invariant: "Mutex", source: "the same graph as dij's" };
const bakery = { spec: `${conformance}/bakery_slide.steps`, invariant: "Mutex", constraint: "Bound" };
const request = {
  spec: `${conformance}/request.steps`,
  invariant: "Mutex",
  constraint: "Bound",
  constants: { N: 3 },
  peers: [],
};
const counters = { spec: "bench/models/counters.steps", invariant: "Digits", source: "arithmetic", peers: [] };
const paxos = { spec: "bench/models/paxos.steps", invariant: "Agreement", source: rumur };

/** @type {readonly Model[]} */
export const models = [
  {
    ...dij,
    name: "dij N = 3",
    constants: { N: 3 },
    states: 90_882,
    steps: 282_807,
    depth: 54,
    workers: [1],
    peers: ["spin-dfs", "spin-bfs", "spin-reduced", "rumur"],
    reference: true,
  },
  {
    ...dij,
    name: "dij N = 4",
    constants: { N: 4 },
    states: 33_288_512,
    steps: 146_157_712,
    depth: 89,
    workers: [1, 2],
    peers: ["spin-dfs", "spin-bfs", "spin-reduced", "rumur", "rumur-2"],
  },
  {
    ...wide,
    name: "dij_wide N = 4",
    constants: { N: 4 },
    states: 33_288_512,
    steps: 146_157_712,
    depth: 89,
    workers: [1],
    peers: [],
  },
  {
    ...bakery,
    name: "bakery_slide N = 3, MaxTicket = 4",
    constants: { N: 3, MaxTicket: 4 },
    states: 58_764,
    steps: 156_681,
    depth: 144,
    outside: 2708,
    source: tlc,
    workers: [1],
    peers: ["rumur"],
    reference: true,
  },
  {
    ...bakery,
    name: "bakery_slide N = 4, MaxTicket = 3",
    constants: { N: 4, MaxTicket: 3 },
    states: 1_749_362,
    steps: 6_177_732,
    depth: 158,
    outside: 153_527,
    source: rumur,
    workers: [1, 2],
    peers: ["rumur"],
  },
  {
    ...bakery,
    name: "bakery_slide N = 4, MaxTicket = 14",
    constants: { N: 4, MaxTicket: 14 },
    states: 72_228_005,
    steps: 253_026_622,
    depth: 610,
    outside: 975_340,
    source: "an earlier version; smaller sizes as above",
    workers: [1, 2],
    peers: [],
    long: true,
  },
  {
    ...request,
    name: "request N = 3, MaxClock = 6",
    constants: { N: 3, MaxClock: 6 },
    states: 724_274,
    steps: 2_729_078,
    depth: 61,
    source: tlc,
    workers: [1],
  },
  {
    ...request,
    name: "request N = 3, MaxClock = 8",
    constants: { N: 3, MaxClock: 8 },
    states: 2_763_329,
    steps: 10_216_215,
    depth: 72,
    source: tlc,
    workers: [1, 2],
  },
  {
    ...request,
    name: "request N = 3, MaxClock = 10",
    constants: { N: 3, MaxClock: 10 },
    states: 6_859_761,
    steps: 25_165_147,
    depth: 89,
    source: tlc,
    workers: [1, 2],
  },
  {
    name: "twophase M = 7",
    spec: `${conformance}/twophase.steps`,
    invariant: "Consistent",
    constants: { M: 7 },
    states: 296_448,
    steps: 2_744_705,
    depth: 23,
    source: "TLC",
    workers: [1],
    peers: [],
  },
  {
    ...paxos,
    name: "paxos, 3 ballots",
    constants: { Ballots: 3, Values: 2 },
    states: 185_369,
    steps: 491_535,
    depth: 25,
    workers: [1],
    peers: ["rumur"],
  },
  {
    ...paxos,
    name: "paxos, 3 ballots, 4 values",
    constants: { Ballots: 3, Values: 4 },
    states: 612_185,
    steps: 1_682_775,
    depth: 25,
    workers: [1, 2],
    peers: [],
  },
  {
    ...counters,
    name: "counters N = 6",
    constants: { N: 6 },
    states: 1_000_000,
    steps: 6_000_000,
    depth: 55,
    workers: [1],
  },
  {
    name: "bakery_waits N = 4, Large = 9",
    spec: "bench/models/bakery_waits.steps",
    constants: { N: 4, Large: 9 },
    states: 13_887_264,
    steps: 45_884_244,
    depth: 330,
    source: "both engines at smaller sizes",
    invariant: "MutualExclusion",
    claims: { property: "Served", "nested always": "ServedLater" },
    workers: [1, 2],
    peers: [],
  },
  {
    name: "ticket N = 8",
    spec: "bench/models/ticket.steps",
    constants: { N: 8 },
    states: 1_753_608,
    steps: 3_507_136,
    depth: 31,
    source: "arithmetic",
    invariant: "Exclusive",
    claims: {
      "step invariant": "InTurn",
      reachable: "AllWait",
      "always possible": "AllLeave",
      property: "Served",
      until: "Waits",
      refines: "Mutex",
    },
    workers: [1],
    peers: [],
  },
  {
    name: "bakery_distributed N = 3",
    spec: "specs/bakery_distributed.steps",
    constants: { N: 3, Top: 2 },
    states: 112_558,
    steps: 448_726,
    depth: 65,
    source: "both engines at smaller sizes",
    invariant: "MutualExclusion",
    claims: { refines: "BakeryDeconstructed" },
    workers: [1],
    peers: [],
  },
  {
    name: "bakery_clocks N = 3",
    spec: "specs/bakery_clocks.steps",
    constants: { N: 3, Top: 3 },
    states: 903_023,
    steps: 3_710_230,
    depth: 77,
    source: "both engines at smaller sizes",
    invariant: "MutualExclusion",
    claims: { refines: "BakeryDistributed" },
    workers: [1],
    peers: [],
  },
  {
    name: "teaching N = 8, induction",
    spec: "specs/teaching.steps",
    constants: { N: 8 },
    states: 16_777_215,
    steps: 100_663_296,
    source: "arithmetic",
    invariant: "Kept",
    isInductive: true,
    workers: [1, 2],
    peers: [],
  },
  {
    name: "saga, 2 orders",
    spec: "test/core/language/procedures/pairs/saga.steps",
    expansion: "test/core/language/procedures/pairs/saga.expanded.steps",
    constants: { Orders: 2, MaxTries: 1, Tombstones: true },
    states: 3_624_072,
    steps: 12_553_638,
    depth: 75,
    source: "the same spec with its calls written out",
    invariant: "NoChargeIfCancelled",
    workers: [1],
    peers: [],
  },
  {
    name: "narrow",
    spec: "bench/models/narrow.steps",
    constants: { Depth: 300_000 },
    states: 3_000_000,
    steps: 5_999_980,
    depth: 300_000,
    source: "arithmetic",
    invariant: "Bounded",
    workers: [1, 2],
    peers: [],
  },
  {
    ...counters,
    name: "counters N = 9",
    constants: { N: 9 },
    states: 1_000_000_000,
    steps: 9_000_000_000,
    depth: 82,
    workers: [2],
    long: true,
  },
  {
    name: "Lossy.tla N = 27",
    spec: "bench/models/Lossy.tla",
    invariant: "LastArrived",
    constants: { N: 27 },
    states: 2 ** 27,
    steps: 2 ** 27 - 1,
    depth: 28,
    source: "arithmetic",
    workers: [1],
    peers: [],
    memory: "16g",
    long: true,
  },
];

const twin = { source: "SPIN; the depth is from Everystep", workers: [1] };

/** @type {readonly Model[]} These have no version in TLA+. */
export const promelaModels = [
  {
    ...twin,
    name: "window, Capacity = 5",
    spec: "bench/models/window.steps",
    constants: { W: 3, Capacity: 5 },
    states: 12_368_968,
    steps: 46_091_224,
    depth: 87,
    promela: { depth: 6_500_000 },
    peers: ["spin-dfs", "spin-reduced"],
  },
  {
    ...twin,
    name: "filter N = 4",
    spec: "bench/models/filter.steps",
    constants: { N: 4 },
    states: 1_810_967,
    steps: 7_243_868,
    depth: 135,
    invariant: "Exclusion",
    claims: { property: "Served" },
    promela: { depth: 1_000_000, liveness: "Served" },
    peers: ["spin-dfs", "spin-reduced", "spin-reduced-fair"],
  },
];

const reduced = { isReduced: true, workers: [1], peers: [], source: "Everystep" };

/** @type {readonly Model[]} */
export const reducedModels = [
  {
    ...dij,
    ...reduced,
    name: "dij N = 4 --reduce",
    constants: { N: 4 },
    states: 725_464,
    unreducedStates: 33_288_512,
    steps: 3_573_224,
    depth: 60,
    peers: ["spin-reduced"],
  },
  {
    ...reduced,
    name: "ring N = 20 --reduce",
    spec: "bench/models/ring.steps",
    invariant: "OneLeader",
    constants: { N: 20 },
    states: 162,
    steps: 161,
    depth: 162,
  },
  {
    ...reduced,
    name: "pipeline N = 20 --reduce",
    spec: "bench/models/pipeline.steps",
    invariant: "Trivial",
    constants: { N: 20 },
    states: 421,
    steps: 420,
    depth: 421,
  },
];
