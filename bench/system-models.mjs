// Searches of real systems that took release 0.14.0 6 to 35 s. README.md names the commits.
import { sources } from "./industrial-models.mjs";

/** @typedef {Record<string, import("./industrial-models.mjs").Source>} Models */

const withMessages = (module, MessageLimit, constants = {}) => ({
  module,
  constraint: "FewMessages",
  constants: { ...constants, MessageLimit },
});

const TWO_SERVERS = { InitServer: "{s1, s2}", ReconfigurationLimit: 0, MaxTermLimit: 2, RequestLimit: 1 };

/** @type {Models} These guide tuning. */
export const tuning = {
  Raft: { ...sources.Raft, ...withMessages("BoundedRaft", 14), states: 1_130_785 },
  etcd: { ...sources.etcd, ...withMessages("BoundedEtcd", 3, TWO_SERVERS), states: 271_550 },
  Zab: { ...sources.Zab, constants: { Writes: 3 }, states: 1_068_333 },
  Mongo: { ...sources.Mongo, constants: { MaxTerm: 3, MaxLogLen: 2, MaxConfigVersion: 2 }, states: 532_983 },
  qspinlock: {
    ...sources.qspinlock,
    module: "BoundedSpinlock",
    constraint: "ShortQueue",
    constants: { PENDING_LOOPS: 4, QueueLimit: 1 },
    states: 1_643_324,
  },
  BookKeeper: {
    folder: "bookkeeper-tlaplus",
    config: "BookKeeperProtocol.cfg",
    ...withMessages("BoundedBookKeeper", 16),
    states: 507_936,
  },
  Viewstamped: {
    folder: "vsr-tlaplus/vsr-revisited/paper/analysis/01-view-changes",
    module: "VR_INC_RESEND",
    config: "VR_INC_RESEND.cfg",
    constants: { Values: "{v1}", StartViewOnTimerLimit: 1, NoProgressChangeLimit: 1 },
    states: 263_175,
  },
  TiKV: {
    folder: "tla-plus/DistributedTransaction",
    config: "Test1.cfg",
    ...withMessages("BoundedPercolator", 14),
    states: 1_490_996,
  },
};

/** @type {Models} Never profile these, and never tune on them. */
export const further = {
  Hermes: { folder: "Hermes/tla", module: "Hermes", states: 974_062 },
  DeltaLake: {
    folder: "table-formats-tlaplus/delta-lake/basic_cow",
    module: "delta_lake",
    config: "delta_lake.cfg",
    constants: { Column1Values: "{Red, Green}" },
    states: 1_505_957,
  },
  OmniPaxos: {
    folder: "omnipaxos-tla",
    module: "MC",
    config: "MC.cfg",
    constants: { const_1641974924431518000: 1, const_1641974924431519000: 3 },
    states: 2_606_735,
  },
  Osiris: {
    folder: "osiris/tla/OsirisMsgPassing.toolbox/OsirisSafety",
    module: "MC",
    config: "MC.cfg",
    constants: { const_1589378301396272000: "{r1, r2}", const_1589378301396273000: "{a, b, c, d}" },
    without: "SYMMETRY",
    states: 1_203_792,
  },
};
