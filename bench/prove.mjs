// Measures `everystep prove`. `node bench/prove.mjs` runs the main proofs. `node bench/prove.mjs specs [SECONDS]` tries
// the first invariant that each other spec directly in specs/ expects to hold. `quorums` runs the proofs with counts,
// `found` those without their lemmas, and `wrong` the variants that must not be proved.
// `shuffled [SECONDS] [FIRST SEED]` proves each spec of specs/proofs/ as it is, and shuffled and renamed in five ways.
// `sizes` runs claims that fail only from N = 63, 32 and 44 on.
// `progress` runs the theorems about liveness and deadlock, and then the arguments that must not be proved.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { compile } from "../dist/index.js";
import { load } from "./load-test.mjs";
import { claims, every, folder, measureProofs, root } from "./proofs.mjs";

const [part, limit = part === "specs" ? "60" : "300", firstSeed = "1"] = process.argv.slice(2);

const mainProofs = [
  ["bakery.steps", "MutualExclusion", "--every", "N"],
  ["dijkstra.steps", "MutualExclusion", "--every", "N"],
  ["proofs/account.steps", "MutualExclusion", "--every", "N"],
  ["proofs/ticket_lock.steps", "MutualExclusion", "--every", "N"],
  ["two_phase_commit.steps", "Consistent", "--every", "M"],
  ["proofs/bakery_invariant.steps", "MutualExclusion", "--every", "N"],
  ["proofs/clocks.steps", "ClockCondition", "--every", "N"],
  ["proofs/request_queue.steps", "MutualExclusion", "--const", "N=3"],
];

const quorumProofs = [
  ["proofs/phase_king.steps", ...claims("Agreement", "Validity"), ...every("N", "T", "Traitors")],
  ["proofs/bracha.steps", ...claims("Agreement", "Integrity", "Totality"), ...every("N", "T", "Traitors")],
  ["proofs/raft_election.steps", "ElectionSafety", ...every("N")],
  ["proofs/paxos.steps", "Agreement", ...every("N", "B", "V")],
  ["proofs/oral_step.steps", ...claims("IC1", "IC2"), ...every("N", "M")],
  ["proofs/generals.steps", ...claims("IC1", "IC2"), ...every("N", "Traitors")],
  ["../bench/models/replies.steps", "Known", ...every("N")],
  ["../bench/models/abd.steps", "Fresh", ...every("N")],
];

const progressProofs = [
  ["proofs/ticket_progress.steps", ...claims("Served", "deadlock"), ...every("N")],
  ["proofs/bakery_progress.steps", ...claims("Served", "deadlock"), ...every("N")],
  ["proofs/dijkstra_progress.steps", "DeadlockFree", ...every("N")],
  ["proofs/generals_progress.steps", "AllDecide", ...every("N", "Traitors")],
  ["proofs/ring_progress.steps", "Elected", ...every("N")],
  ["proofs/commit_progress.steps", "AllDecide", ...every("M")],
];

const textOf = (file) => readFileSync(join(root, file), "utf8");

function written(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const withoutLemmas = (file) => written(basename(file), textOf(file).split(/^\/\/ (?:The l|L)emmas/m)[0]);
const foundProofs = () => [
  [withoutLemmas("test/prove/quorums/om1.steps"), ...claims("IC1", "IC2"), ...every("N", "Traitors")],
  [withoutLemmas("test/prove/quorums/ring_election.steps"), "OneLeader", ...every("N")],
  [withoutLemmas("specs/proofs/raft_election.steps"), "ElectionSafety", ...every("N")],
];

function wrongProofs() {
  return JSON.parse(textOf("test/prove/quorums/wrong.json")).map(
    ({ title, file, claim, right, wrong, every: names }) => [
      written(`${title}.steps`, textOf(file).replaceAll(right, wrong)),
      claim,
      ...every(...names),
    ],
  );
}

const sizeProofs = () =>
  ["links", "pages", "bytes"].map((name) => [join(root, `bench/models/sizes/${name}.steps`), "Fits", ...every("N")]);

function otherProofs() {
  const isOther = (file) => file.endsWith(".steps") && !mainProofs.some(([main]) => main === file);
  return readdirSync(join(root, "specs")).filter(isOther).map(firstInvariantOf).filter(Boolean);
}

function firstInvariantOf(file) {
  const read = (path) => readFileSync(join(root, "specs", path), "utf8");
  for (const name of compile(read(file), { read }).models) {
    const { claims, chosen } = compile(read(file), { read, model: name }).model;
    const holding = chosen.expectations.filter(({ kind }) => kind === "holds").map(({ claim }) => claim);
    const claim = claims.find((each) => each.kind === "invariant" && holding.includes(each.name));
    if (claim !== undefined) return [file, claim.name, "--model", name];
  }
  return undefined;
}

/** Exits with 1 unless each variant is proved in at most twice the time of its original. */
async function measureShuffled() {
  const { shuffle } = await load("prove/shuffle.ts");
  for (const file of readdirSync(join(root, "specs/proofs"))) {
    const text = textOf(`specs/proofs/${file}`);
    const { proofs } = compile(text).model.chosen;
    const [names, constants] = [proofs.map(({ claim }) => claim), proofs[0].every];
    const variants = Array.from({ length: 5 }, (_, at) => {
      const seed = Number(firstSeed) + at;
      const { text: shuffled, renamed } = shuffle(text, seed);
      return [written(`${seed}_${file}`, shuffled), ...claims(...renamed(names)), ...every(...renamed(constants))];
    });
    const rows = await measureProofs(
      [[`proofs/${file}`, ...claims(...names), ...every(...constants)], ...variants],
      limit,
    );
    const ratio = Math.max(...rows.slice(1).map(({ seconds }) => seconds)) / rows[0].seconds;
    console.log(`The slowest variant takes ${ratio.toFixed(2)} times as long as the original.\n`);
    if (ratio > 2 || rows.some(({ answer }) => answer !== "proved")) process.exitCode = 1;
  }
}

function wrongArguments() {
  const wrong = "test/prove/progress/wrong";
  return readdirSync(join(root, wrong)).map((file) => {
    const text = textOf(`${wrong}/${file}`);
    const [, claim] = text.match(/^progress (\w+)/m);
    return [join(root, wrong, file), claim, ...(/\bconst N\b/.test(text) ? every("N") : [])];
  });
}

/** Exits with 1 unless each theorem is proved, and no wrong argument is. */
async function measureProgress() {
  const theorems = await measureProofs(progressProofs, limit);
  console.log();
  const wrong = await measureProofs(wrongArguments(), limit);
  const isRejected = ({ answer }) => ["fails", "refused", "undecided"].includes(answer);
  if (theorems.some(({ answer }) => answer !== "proved") || !wrong.every(isRejected)) process.exitCode = 1;
}

const parts = {
  specs: otherProofs,
  quorums: () => quorumProofs,
  found: foundProofs,
  wrong: wrongProofs,
  sizes: sizeProofs,
};
if (part === "shuffled") await measureShuffled();
else if (part === "progress") await measureProgress();
else await measureProofs(parts[part]?.() ?? mainProofs, limit);
