// The third of a census that was set aside: never profile these models, and never tune on them. README.md has the rule.
import { measuredOnly } from "./held-out.mjs";

/** About the processor time that TLC takes. */
const SIZES = ["3 s", "15 s", "2 min"];

/** Returns the set of the numbers from `first` to `last`, each after `prefix`. A configuration has no `..`. */
function setOf(first, last, prefix = "") {
  const elements = Array.from({ length: last - first + 1 }, (_, at) => `${prefix}${first + at}`);
  return `{${elements.join(", ")}}`;
}

/** Each is a `Source` of industrial-models.mjs. `sizes` has its constants and all its states, for each of SIZES. */
const models = [
  {
    name: "OmniPaxos",
    folder: "omnipaxos-tla",
    module: "MC",
    config: "MC.cfg",
    sizes: [
      { const_1641974924431518000: 3, const_1641974924431519000: 1, states: 20_524 },
      { const_1641974924431518000: 6, const_1641974924431519000: 1, states: 338_795 },
      { const_1641974924431518000: 1, const_1641974924431519000: 3, states: 2_606_735 },
    ],
  },
  {
    name: "Streamlet",
    folder: "streamlet",
    module: "StreamletMC",
    config: "StreamletMC.cfg",
    constants: { MaxEpoch: 4 },
    without: "SYMMETRY",
    sizes: [{ TxSet_MC: "{tx1}", states: 5218 }, { states: 37_034 }, { TxSet_MC: setOf(1, 4, "tx"), states: 278_878 }],
  },
  {
    name: "Radix",
    folder: "tlaplus-radix-tree",
    module: "RadixDeletePrefix",
    config: "models/RadixDeletePrefix/MC.cfg",
    sizes: [
      { ElementCounts: setOf(2, 3), states: 69_926 },
      { ElementCounts: setOf(2, 5), states: 648_700 },
      { ElementCounts: setOf(2, 7), states: 2_078_530 },
    ],
  },
  {
    name: "Disruptor",
    folder: "disruptor-rs/verification",
    module: "MPMC",
    sizes: [
      { MaxPublished: 14, states: 27_925 },
      { Writers: "{w1, w2, w3}", Readers: "{r1, r2, r3}", MaxPublished: 7, states: 393_745 },
      { Writers: "{w1, w2, w3}", Readers: "{r1, r2, r3}", MaxPublished: 13, states: 2_500_837 },
    ],
  },
  {
    name: "Voldemort",
    folder: "PlusCal-examples/VoldemortKV",
    module: "voldchain",
    sizes: [
      { N: 2, STOP: 4, states: 39_113 },
      { STOP: 1, states: 559_776 },
      { STOP: 3, FAILNUM: 2, states: 4_376_349 },
    ],
  },
  {
    name: "ClockSI",
    folder: "Clock-SI-TLA/Detailed Model",
    module: "MC",
    config: "MC.cfg",
    without: "SYMMETRY",
    trusted: "SnapshotIsolation, Type_OK within vars_view",
    sizes: [
      { TIME_DELTA: "{0}", states: 52_336 },
      { TIME_DELTA: "{1}", states: 111_664 },
      { TIME_DELTA: "{0, 1}", states: 3_313_572 },
    ],
  },
  {
    name: "FPaxos",
    folder: "fpaxos-tlaplus",
    module: "MCFPaxosThreeAcc",
    config: "MCFPaxos.cfg",
    sizes: [
      { MCValue: setOf(0, 5), MCBallot: "{0, 1}", states: 19_281 },
      { MCValue: setOf(0, 1), states: 185_369 },
      { MCValue: setOf(0, 5), states: 1_379_481 },
    ],
  },
  {
    name: "Evolv",
    folder: "Evolv-BFT-Artifact/tla",
    module: "EvolvbftByzantine",
    config: "EvolvbftByzantine_mini.cfg",
    sizes: [
      { VIEWS: 1, MAX_BLOCKS: 4, states: 14_007 },
      { states: 224_502 },
      { N: 6, VIEWS: 1, MAX_BLOCKS: 3, states: 1_303_588 },
    ],
  },
  {
    name: "Osiris",
    folder: "osiris/tla/OsirisMsgPassing.toolbox/OsirisSafety",
    module: "MC",
    config: "MC.cfg",
    constants: { const_1589378301396272000: "{r1, r2}" },
    without: "SYMMETRY",
    sizes: [
      { const_1589378301396273000: "{a}", states: 14_406 },
      { states: 233_946 },
      { const_1589378301396273000: "{a, b, c, d}", states: 1_203_792 },
    ],
  },
  {
    name: "ArilKV",
    folder: "ArilKV/formal/tla/specs",
    module: "OwnerThreadKV",
    config: "OwnerThreadKV.cfg",
    sizes: [
      { MaxSteps: 5, Values: setOf(1, 3), states: 103_520 },
      { MaxSteps: 6, Values: setOf(1, 4), states: 2_762_640 },
      { MaxSteps: 11, Values: "{1}", states: 13_631_120 },
    ],
  },
  {
    name: "JGroups",
    folder: "pluscal",
    module: "MessageBatchDrainTest3",
    constants: { ADD: 2 },
    sizes: [
      { N: 4, MAX_QUEUE_SIZE: 3, states: 106_304 },
      { N: 7, MAX_QUEUE_SIZE: 2, states: 754_364 },
      { N: 8, MAX_QUEUE_SIZE: 2, states: 4_524_954 },
    ],
  },
  {
    name: "MoneyTransfer",
    folder: "tlaplus-journey/src/moneyTransfer",
    module: "MoneyTransferReference",
    constants: { Nat: setOf(0, 9) },
    sizes: [
      { Account: setOf(1, 5), states: 28_161 },
      { Account: setOf(1, 9), states: 349_057 },
      { Account: setOf(1, 14), states: 2_189_097 },
    ],
  },
  {
    name: "Summerset",
    folder: "summerset/tla+/multipaxos_smr_style",
    module: "MultiPaxos_MC",
    constants: { Replicas: "{s1, s2}" },
    sizes: [
      { ConstMaxBallot: 3, states: 31_789 },
      { ConstMaxBallot: 6, Reads: "{}", states: 176_887 },
      { ConstMaxBallot: 3, Writes: "{w1, w2}", states: 1_756_505 },
    ],
  },
  {
    name: "OnnxPressure",
    folder: "onnx-genai/specs/tla",
    module: "PressureProtocol",
    config: "PressureProtocol.cfg",
    sizes: [
      { NumTickets: 3, NumDevices: 4, states: 40_732 },
      { NumTickets: 4, NumDevices: 4, states: 380_072 },
      { NumTickets: 5, NumDevices: 3, states: 2_982_751 },
    ],
  },
];

function atSize({ sizes, ...model }, at) {
  const { states, ...constants } = sizes[at];
  return { ...model, constants: { ...model.constants, ...constants }, states };
}

/** A group for each size, by its name. */
export const setAside = Object.fromEntries(
  SIZES.map((size, at) => {
    const group = `set-aside ${size}`;
    const sources = models.map((model) => atSize(model, at));
    return [group, measuredOnly(group, sources)];
  }),
);
