// Measures `everystep prove` on unchanged TLA+ modules of other projects: see README.md.
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { claims, every, folder, measureProofs } from "./proofs.mjs";

const text = { type: "string" };
const { values: options, positionals: selected } = parseArgs({
  options: { examples: text, endive: text, projects: text, time: text },
  allowPositionals: true,
});

/** Copies the modules of a folder, and adds a configuration. An assumption goes into a module that extends `name`. */
function copied(source, name, config, assumption) {
  const target = mkdtempSync(join(folder, "proof-"));
  for (const file of readdirSync(source))
    if (file.endsWith(".tla")) copyFileSync(join(source, file), join(target, file));
  const main = assumption ? `${name}_assumed` : name;
  const file = join(target, `${main}.tla`);
  if (assumption) writeFileSync(file, `---- MODULE ${main} ----\nEXTENDS ${name}\nASSUME ${assumption}\n====\n`);
  writeFileSync(join(target, `${main}.cfg`), config);
  return file;
}

function example(path, constants, invariants, varying, specification = "Spec") {
  const name = basename(path);
  const config = `SPECIFICATION ${specification}\nCONSTANTS ${constants}\nINVARIANTS ${invariants.join(" ")}\n`;
  const prepare = (clone) => [
    copied(join(clone, "specifications", dirname(path)), name, config),
    ...claims(...invariants),
    ...every(...varying),
  ];
  return { name, prepare };
}

/** Takes the claim and the constants from the benchmark's configuration, but none of its predicates. */
function protocol(name) {
  const prepare = (clone) => {
    const source = join(clone, "benchmarks");
    const { safety, constants } = JSON.parse(readFileSync(join(source, `${name}.config.json`), "utf8"));
    const entries = [
      ...[constants]
        .flat()
        .join("\n")
        .matchAll(/^(\w+) *= *(.*)$/gm),
    ]
      .map(([, constant, value]) => ({ constant, value }))
      .filter(({ constant }) => !/^[a-z]+\d$/.test(constant));
    const varying = entries.filter(({ constant, value }) => constant === "N" || value.startsWith("{"));
    const family = entries.find(({ value }) => value.startsWith("{{"))?.constant;
    const nodes = entries[0].constant;
    const intersect = family && String.raw`\A A, B \in ${family} : A \subseteq ${nodes} /\ A \cap B # {}`;
    const needsQuorum = readFileSync(join(source, `${name}.tla`), "utf8").includes(`voting_quorum \\in ${family}`);
    const assumption = needsQuorum ? `${family} # {} /\\ ${intersect}` : intersect;
    const values = entries.map(({ constant, value }) => `${constant} = ${value}`).join("\n");
    const config = `INIT Init\nNEXT Next\nCONSTANTS\n${values}\nINVARIANT ${safety}\n`;
    return [copied(source, name, config, assumption), safety, ...every(...varying.map(({ constant }) => constant))];
  };
  return { name, prepare };
}

const protocols = `client_server_ae client_server_db_ae Consensus consensus_epr consensus_forall consensus_wo_decide
  firewall learning_switch lockserv lockserv_automaton lockserver majorityset_leader_election MongoLoglessDynamicRaft
  naive_consensus quorum_leader_election sharded_kv sharded_kv_no_lost_keys Simple simple_decentralized_lock
  simple_election SimpleRegular TCommit toy_consensus toy_consensus_epr toy_consensus_forall two_phase_commit TwoPhase`;

const written = [
  example("Bakery-Boulangerie/Bakery", "N = 2", ["Inv", "MutualExclusion"], ["N"]),
  example("Bakery-Boulangerie/Boulanger", "N = 2", ["Inv", "MutualExclusion"], ["N"]),
  example("ewd840/EWD840", "N = 3", ["TypeOK", "Inv", "TerminationDetection"], ["N"]),
];
const voters = "Acceptor = {a, b, c} Value = {v, w} Quorum = {{a, b}, {a, c}, {b, c}}";
const quorums = [
  example("Paxos/Voting", voters, ["Inv"], ["Acceptor", "Value", "Quorum"]),
  example(
    "bcastByz/bcastByz",
    "N = 4 T = 1 F = 1",
    ["IndInv_Unforg_NoBcast", "Unforg"],
    ["N", "T", "F"],
    "SpecNoBcast",
  ),
];
const found = [
  example("dijkstra-mutex/DijkstraMutex", "Proc = {a, b, c} defaultInitValue = none", ["MutualExclusion"], ["Proc"]),
  example("Bakery-Boulangerie/Bakery", "N = 2", ["MutualExclusion"], ["N"]),
];

/*
 * Repository, commit and path. The repositories took turns. Each gave its next module, by the SHA-1 of the path, that
 * has at most 400 lines, a .cfg of its name with an invariant, and a verdict of `check` within 100,000 states and 20 s.
 */
const small = [
  ["Cjen1/consensus-tlaplus", "48d85802", "msfp/SimpleValue.tla"],
  ["Isaac-DeFrain/TLAplusFun", "f75568a4", "BadInstance/MC.tla"],
  ["Isaac-DeFrain/TLAplusFun", "f75568a4", "PeerDiscovery/MC.tla"],
  ["adityavkk/chronicle", "5586a14f", "formal/tla/Liveness.tla"],
  ["adityavkk/chronicle", "5586a14f", "formal/tla/TokenRefresh.tla"],
  ["electricapp/pgbattery", "2d5ec8b7", "tla/commit_probing.tla"],
  ["electricapp/pgbattery", "2d5ec8b7", "tla/timeline_verification.tla"],
  ["elh/petri-tlaplus", "2ec7e58f", "Example4_Choice.tla"],
  ["elh/petri-tlaplus", "2ec7e58f", "Example7_ArcWeights.tla"],
  ["emiliaprotocol/emilia-protocol", "201972db", "formal/ep_capability_revocation.tla"],
  ["emiliaprotocol/emilia-protocol", "201972db", "formal/ep_complete_mediation.tla"],
  ["jafingerhut/tlaplus-learning", "632aded9", "andy-exercises/ABplusconstraints.tla"],
  ["jafingerhut/tlaplus-learning", "632aded9", "andy-exercises/TwoPhase.tla"],
  ["lemmy/BlockingQueue", "68715979", "BlockingQueue.tla"],
  ["ligustah/commitlog", "5bb15d92", "tla/MultiWriter.tla"],
  ["ligustah/commitlog", "5bb15d92", "tla/Offload.tla"],
  ["pingcap/tla-plus", "8ae629dd", "DistributedTransaction/Test3.tla"],
  ["pingcap/tla-plus", "8ae629dd", "DistributedTransaction/Test4.tla"],
  ["wallstop/fortress-rollback", "f1d0c472", "specs/tla/FreezeConvergence.tla"],
  ["wallstop/fortress-rollback", "f1d0c472", "specs/tla/SyncHandshakeV1Mismatch.tla"],
].map(([repository, , path]) => ({
  name: basename(path, ".tla"),
  prepare: (clones) => [resolve(clones, repository.replace("/", "+"), path)],
}));
const parts = [
  ["written", options.examples, "60", written],
  ["quorums", options.examples, "120", quorums],
  ["endive", options.endive, "120", protocols.split(/\s+/).map(protocol)],
  ["found", options.examples, "300", found],
  ["small", options.projects, "120", small],
].filter(([, clone]) => clone !== undefined);

const known = parts.flatMap(([part, , , proofs]) => [part, ...proofs.map(({ name }) => name)]);
if (parts.length === 0 || selected.some((name) => !known.includes(name))) {
  console.error(
    "usage: node bench/prove-tla.mjs [--examples CLONE] [--endive CLONE] [--projects FOLDER] " +
      "[--time SECONDS] [PART|MODULE]...",
  );
  process.exit(2);
}
for (const [part, clone, limit, proofs] of parts) {
  const isSelected = ({ name }) => selected.length === 0 || selected.includes(part) || selected.includes(name);
  const prepared = proofs.filter(isSelected).map(({ prepare }) => prepare(clone));
  if (prepared.length === 0) continue;
  console.log(`\n## ${part}\n`);
  await measureProofs(prepared, options.time ?? limit);
}
