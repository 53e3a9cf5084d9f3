// Measures `everystep prove` on unchanged TLA+ modules of tlaplus/Examples and will62794/endive: see README.md.
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { claims, every, folder, measureProofs } from "./proofs.mjs";

const text = { type: "string" };
const { values: options, positionals: selected } = parseArgs({
  options: { examples: text, endive: text, time: text },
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
const parts = [
  ["written", options.examples, "60", written],
  ["quorums", options.examples, "120", quorums],
  ["endive", options.endive, "120", protocols.split(/\s+/).map(protocol)],
  ["found", options.examples, "300", found],
].filter(([, clone]) => clone !== undefined);

const known = parts.flatMap(([part, , , proofs]) => [part, ...proofs.map(({ name }) => name)]);
if (parts.length === 0 || selected.some((name) => !known.includes(name))) {
  console.error(
    "usage: node bench/prove-tla.mjs [--examples CLONE] [--endive CLONE] [--time SECONDS] [PART|MODULE]...",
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
