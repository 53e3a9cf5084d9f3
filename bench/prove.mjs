// Measures `everystep prove`. `node bench/prove.mjs` runs the main proofs. `node bench/prove.mjs specs [SECONDS]` tries
// the first invariant that each other spec directly in specs/ expects to hold.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compile } from "../dist/index.js";
import { measured } from "./processes.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const [part, limit = "60"] = process.argv.slice(2);

const mainProofs = [
  ["bakery.steps", "MutualExclusion", "--every", "N"],
  ["dijkstra.steps", "MutualExclusion", "--every", "N"],
  ["proofs/ticket_lock.steps", "MutualExclusion", "--every", "N"],
  ["two_phase_commit.steps", "Consistent", "--every", "M"],
  ["proofs/bakery_invariant.steps", "MutualExclusion", "--every", "N"],
  ["proofs/clocks.steps", "ClockCondition", "--every", "N"],
  ["proofs/request_queue.steps", "MutualExclusion", "--const", "N=3"],
];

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

const proofs = part === "specs" ? otherProofs() : mainProofs;
let proved = 0;
console.log(
  "| spec | claim | answer | lemmas found | seconds | processor s |\n| --- | --- | --- | ---: | ---: | ---: |",
);
for (const [file, ...claim] of proofs) {
  const args = ["dist/cli/main.js", "prove", `specs/${file}`, "--claim", ...claim, "--time", limit, "--format", "json"];
  const { status, stdout, seconds, processor } = await measured(process.execPath, args, { cwd: root });
  const answer = ["proved", "fails", "refused", "undecided"][status] ?? "crashed";
  const lemmas = status === 0 ? (JSON.parse(stdout).lemmas?.count ?? 0) : "";
  if (status === 0) proved++;
  console.log(`| ${[file, claim.join(" "), answer, lemmas, seconds.toFixed(1), processor?.toFixed(1)].join(" | ")} |`);
}
console.log(`\n${proved} of ${proofs.length} proved.`);
