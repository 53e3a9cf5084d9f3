// The third of a census that was set aside: never profile these models, and never tune on them. README.md has the rule.
import { measuredOnly } from "./held-out.mjs";

/** @type {readonly import("./industrial-models.mjs").Source[]} All are complete searches. */
const models = [
  {
    name: "OmniPaxos",
    folder: "omnipaxos-tla",
    module: "MC",
    config: "MC.cfg",
    constants: { const_1641974924431518000: 2, const_1641974924431519000: 2 },
    states: 959664,
  },
  {
    name: "Streamlet",
    folder: "streamlet",
    module: "StreamletMC",
    config: "StreamletMC.cfg",
    constants: { MaxEpoch: 4 },
    without: "SYMMETRY",
    states: 37034,
  },
  {
    name: "Radix",
    folder: "tlaplus-radix-tree",
    module: "RadixDeletePrefix",
    config: "models/RadixDeletePrefix/MC.cfg",
    constants: { ElementCounts: "{2,3,4,5}" },
    states: 648700,
  },
  {
    name: "Disruptor",
    folder: "disruptor-rs/verification",
    module: "MPMC",
    constants: { Writers: "{w1, w2, w3}", Readers: "{r1, r2, r3}" },
    states: 1149589,
  },
  { name: "Voldemort", folder: "PlusCal-examples/VoldemortKV", module: "voldchain", states: 950442 },
  {
    name: "ClockSI",
    folder: "Clock-SI-TLA/Detailed Model",
    module: "MC",
    config: "MC.cfg",
    constants: { TIME_DELTA: "{1}" },
    without: "SYMMETRY",
    states: 111664,
  },
  { name: "FPaxos", folder: "fpaxos-tlaplus", module: "MCFPaxosThreeAcc", config: "MCFPaxos.cfg", states: 362361 },
  {
    name: "Evolv",
    folder: "Evolv-BFT-Artifact/tla",
    module: "EvolvbftByzantine",
    config: "EvolvbftByzantine_mini.cfg",
    states: 224502,
  },
  {
    name: "Osiris",
    folder: "osiris/tla/OsirisMsgPassing.toolbox/OsirisSafety",
    module: "MC",
    config: "MC.cfg",
    constants: { const_1589378301396272000: "{r1, r2}" },
    without: "SYMMETRY",
    states: 233946,
  },
  {
    name: "ArilKV",
    folder: "ArilKV/formal/tla/specs",
    module: "OwnerThreadKV",
    config: "OwnerThreadKV.cfg",
    constants: { MaxSteps: 7, Values: "{1, 2, 3}" },
    states: 5790368,
  },
  {
    name: "JGroups",
    folder: "pluscal",
    module: "MessageBatchDrainTest3",
    constants: { N: 5, ADD: 2, MAX_QUEUE_SIZE: 3 },
    states: 3702662,
  },
  {
    name: "MoneyTransfer",
    folder: "tlaplus-journey/src/moneyTransfer",
    module: "MoneyTransferReference",
    constants: { Account: "{1, 2, 3, 4, 5, 6, 7, 8, 9}", Nat: "{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}" },
    states: 349057,
  },
  {
    name: "Summerset",
    folder: "summerset/tla+/multipaxos_smr_style",
    module: "MultiPaxos_MC",
    constants: { Replicas: "{s1, s2}", ConstMaxBallot: 4 },
    states: 662643,
  },
  {
    name: "OnnxPressure",
    folder: "onnx-genai/specs/tla",
    module: "PressureProtocol",
    config: "PressureProtocol.cfg",
    constants: { NumTickets: 5, NumDevices: 2 },
    states: 1534403,
  },
];

export const setAside = measuredOnly("set-aside", models);
