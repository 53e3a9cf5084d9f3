// One or more public models for each kind of run that users of TLC make. README.md names the commits.
import { sources } from "./industrial-models.mjs";
import { further, tuning } from "./system-models.mjs";

/**
 * @typedef {object} Kind
 * @property {string} name
 * @property {string} kind
 * @property {number} [walks] for a simulation, of 100 steps each
 * @property {boolean} [hasCoverage] true for `-coverage`, which only `tlc` has
 * @property {Record<string, string>} [env] variables that the module reads
 *
 * @typedef {import("./industrial-models.mjs").Source & Kind} Row
 */

const example = (folder, module, config = module) => ({
  folder: `Examples/specifications/${folder}`,
  module,
  config: `${config}.cfg`,
});

const btree = { ...example("btree", "btree"), states: 374_727 };
const multiPaxos = example("MultiPaxos-SMR", "MultiPaxos_MC");
const smallMultiPaxos = { ...multiPaxos, config: "MultiPaxos_MC_small.cfg", states: 343_796 };
const ewd998 = { ...example("ewd998", "EWD998"), constants: { N: 5 }, without: ["CONSTRAINTS", "PROPERTIES"] };
const raft = (MessageLimit) => ({
  ...sources.Raft,
  module: "BoundedRaft",
  constraint: "FewMessages",
  constants: { MessageLimit },
});

const long = (models) => Object.fromEntries(Object.entries(models).map(([name, model]) => [`${name} long`, model]));

const kinds = {
  liveness: {
    Huang: { ...example("Huang", "Huang"), constants: { Procs: "{P1, P2, P3, L}" }, states: 29_016 },
    Elevator: { ...example("MultiCarElevator", "Elevator", "ElevatorLivenessMedium"), states: 4122 },
    transactions: sources.transactions,
  },
  "liveness, `VIEW`": {
    Viewstamped: {
      folder: "vsr-tlaplus/vsr-revisited/paper/analysis/01-view-changes",
      module: "VR_INC_RESEND",
      config: "VR_INC_RESEND.cfg",
      constants: { Values: "{v1}", StartViewOnTimerLimit: 1 },
      states: 52_635,
    },
  },
  refinement: {
    Allocator: { ...example("allocator", "AllocatorImplementation"), states: 17_701 },
    EWD998PCal: { ...example("ewd998", "EWD998PCal"), states: 321_370 },
    Paxos: { ...example("PaxosHowToWinATuringAward", "MCPaxos", "MCPaxosSmall"), states: 185_369 },
  },
  "all states initial": {
    CoffeeCan: {
      ...example("CoffeeCan", "CoffeeCan", "CoffeeCan1000Beans"),
      without: "PROPERTY",
      added: "PROPERTY MonotonicDecrease LoopInvariant",
      states: 501_500,
    },
    Bakery: { ...example("Bakery-Boulangerie", "MCBakery"), states: 655_200 },
  },
  "`SYMMETRY`": {
    FastPaxos: { ...example("SimplifiedFastPaxos", "FastPaxos"), states: 25_617 },
    MultiPaxos: smallMultiPaxos,
    Mongo: { ...sources.Mongo, constants: { MaxLogLen: 1, MaxTerm: 3, MaxConfigVersion: 2 }, states: 66_195 },
  },
  "`VIEW`": { Nano: { ...example("NanoBlockchain", "MCNano", "MCNanoMedium"), states: 530_587 } },
  "`VIEW`, `SYMMETRY`": { "Raft 10": { ...raft(10), states: 60_339 }, "Raft 12": { ...raft(12), states: 315_856 } },
  "trace validation": {
    "etcd log": {
      folder: "raft/tla",
      module: "Traceetcdraft",
      config: "Traceetcdraft.cfg",
      env: { MAX_TRACE: "600" },
      states: 621,
    },
    "EWD998 log": { ...example("ewd998", "EWD998ChanTrace"), env: { JSON: "EWD998ChanTrace.ndjson" }, states: 659 },
  },
  "heavy computation": {
    Life: { ...example("GameOfLife", "GameOfLife"), states: 65_536 },
    KVsnap: { ...example("KeyValueStore", "MCKVsnap"), without: ["SYMMETRY", "PROPERTIES"], states: 189_664 },
  },
  invariants: { btree },
  "a bound on the level": { "btree by level": { ...btree, module: "ShallowTree", constraint: "IsShallow" } },
  simulation: {
    "Raft walks": { ...sources.Raft, without: ["VIEW", "SYMMETRY"], walks: 4000 },
    "MultiPaxos walks": { ...multiPaxos, without: ["SYMMETRY", "CHECK_DEADLOCK"], walks: 3000 },
    "EWD998 walks": { ...ewd998, walks: 3000 },
    "EWD998 walks of 7": { ...ewd998, constants: { N: 7 }, walks: 3000 },
  },
  "simulation, liveness": { "EWD998 live walks": { ...ewd998, added: "PROPERTY Liveness", walks: 300 } },
  coverage: {
    "MultiPaxos coverage": { ...smallMultiPaxos, hasCoverage: true },
    "btree coverage": { ...btree, hasCoverage: true },
  },
  "for tuning": long(tuning),
  "never profiled": long(further),
};

/** @type {readonly Row[]} */
export const rows = Object.entries(kinds).flatMap(([kind, models]) =>
  Object.entries(models).map(([name, model]) => ({ ...model, name, kind })),
);
