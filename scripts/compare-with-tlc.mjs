// Compares both engines, and interned code, with TLC on the random modules of the tests. Needs Java and a built dist/.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { check } from "everystep";
import { compileTla } from "everystep/tla";
import { rolldown } from "rolldown";

const USAGE = `usage: node scripts/compare-with-tlc.mjs CLASSPATH KIND [first seed] [number of modules]

KIND is temporal, instances, errors, effects, views, typed, composed or initial.
CLASSPATH is tla2tools.jar, or a list of jars and folders. \`instances\` and the last three also need the CommunityModules in it.`;

const ofOperators = (flavour) => [
  "random/operator-modules.ts",
  ({ randomOperatorModule, NOT_INITIAL, NOT_INTERNED }, seed) => {
    const { source } = flavour === "initial" ? NOT_INITIAL : NOT_INTERNED;
    // TLC lacks the module of Apalache.
    const model = randomOperatorModule(seed, flavour, new RegExp(`${source}|Apa!`));
    return { model: { ...model, "M.tla": model["M.tla"].replace("Apa == INSTANCE Apalache", "") } };
  },
];

/** The file of each generator in test/tla/, and how it makes the model of a seed. */
const GENERATORS = new Map([
  ["temporal", ["temporal/random-temporal.ts", (generator, seed) => ({ model: generator.randomTemporalModel(seed) })]],
  ["instances", ["random/modules.ts", (generator, seed) => generator.randomTwins(seed)]],
  ["errors", ["random/hazards.ts", (generator, seed) => ({ model: generator.randomHazards(seed, "errors") })]],
  ["effects", ["random/hazards.ts", (generator, seed) => ({ model: generator.randomHazards(seed, "effects") })]],
  ["views", ["random/views.ts", (generator, seed) => ({ model: generator.randomViews(seed) })]],
  ...["typed", "composed", "initial"].map((flavour) => [flavour, ofOperators(flavour)]),
]);

const [classPath = "", kind, first = "0", count = "100"] = process.argv.slice(2);
const entries = classPath.split(delimiter);
if (!entries.every(existsSync) || !GENERATORS.has(kind) || !/^\d+$/.test(first) || !/^\d+$/.test(count)) {
  console.error(USAGE);
  process.exit(2);
}

/** With these, an error of TLC is a result, and a search ends at its first failure: only TLC evaluates a claim again. */
const hasHazards = kind === "errors" || kind === "effects";

const [file, make] = GENERATORS.get(kind);
const bundle = await rolldown({ input: fileURLToPath(new URL(`../test/tla/${file}`, import.meta.url)) });
const [{ code }] = (await bundle.generate()).output;
const generator = await import(`data:text/javascript,${encodeURIComponent(code)}`);

const counts = {};
/** The number of modules for each way in which a search with forced interning has ended. */
const interning = {};
for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  const { model, twin } = make(generator, seed);
  const expected = runTlc(model);
  // Compiled code hands most effects over to the interpreter.
  const compiled = kind === "effects" ? undefined : "generated";
  const interned = await runInterned(model, compiled);
  const results = [await runEverystep(model, "reference"), await runEverystep(model, compiled), interned];
  const compared = hasHazards ? outcomeWithHazards(results, expected) : outcomeOf(results, expected, twin);
  // After a fault of interned code, the evaluator still has the right result.
  const outcome = interned.ending.includes("internal error") ? "different" : compared;
  interning[interned.ending] = (interning[interned.ending] ?? 0) + 1;
  counts[outcome] = (counts[outcome] ?? 0) + 1;
  if (!outcome.startsWith("equal")) console.log(`seed ${seed}: ${outcome}`, JSON.stringify({ expected, results }));
  if (outcome === "different") console.log(Object.values(model).join("\n"));
}
console.log(counts);
console.log("With forced interning:", interning);
process.exitCode = counts.different === undefined ? 0 : 1;

/** If TLC has no result or another one, its result for the twin decides. The twin has no names to substitute. */
function outcomeOf(results, expected, twin) {
  // A module without a twin has one property, and TLC names its parts by their lines.
  const keyOf = ({ status, states, violated }) => [status, states, twin && violated?.toSorted()].join();
  const agree = (other) => results.every((found) => keyOf(found) === keyOf(other));
  const isRefused = expected.status === "error";
  const error = expected.reason?.includes("Parsing") ? "an error in the text" : "an error";
  if (agree(expected)) return `equal: ${isRefused ? error : expected.status}`;
  // Without an initial state, Everystep gives no verdict.
  if (expected.states === "0" && agree({ ...expected, status: "incomplete" })) return "equal: no initial state";
  const ofTwin = twin && runTlc(twin);
  if (ofTwin && agree(ofTwin)) return `as TLC on the twin, and TLC ${isRefused ? "refuses" : "differs on"} the model`;
  return isRefused && (ofTwin ?? expected).status === "error" ? "refused by TLC" : "different";
}

/** Counts and output are compared only after a complete search. */
function outcomeWithHazards(results, expected) {
  const keyOf = ({ status, states, printed }) => (status === "holds" ? [states, printed].join() : status);
  if (expected.hasNoCounts) return "refused by TLC";
  return results.every((found) => keyOf(found) === keyOf(expected)) ? `equal: ${expected.status}` : "different";
}

function runTlc(files) {
  const cwd = mkdtempSync(join(tmpdir(), "everystep-tlc-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const absolute = entries.map((entry) => resolve(entry)).join(delimiter);
    const java = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", `-Djava.io.tmpdir=${cwd}`, "-cp", absolute];
    const args = [
      "-Dtlc2.tool.impl.Tool.cdot=true",
      ...java,
      "tlc2.TLC",
      ...(hasHazards ? [] : ["-continue"]),
      "-lncheck",
      "final",
      "M.tla",
    ];
    const { status, stdout, stderr, error } = spawnSync("java", args, { cwd, encoding: "utf8", maxBuffer: 2 ** 26 });
    if (error !== undefined) throw error;
    if (!stdout.includes("TLC2 Version")) throw new Error(`TLC did not start:\n${stdout}${stderr}`);
    const states = /^\d+ states generated, (\d+) distinct/m.exec(stdout)?.[1];
    const errors = stdout.match(/^Error: (?!The (following )?behavior).*/gm) ?? [];
    const reason = errors.find((line) => !/ (is|was|were) violated/.test(line));
    if (reason !== undefined || ![0, 12, 13].includes(status))
      return { status: "error", reason, hasNoCounts: states === undefined };
    const names = [...files["M.cfg"].matchAll(/^(?:INVARIANT|PROPERTY) (\w+)/gm)].map(([, name]) => name);
    const violated = names.filter((name) => errors.some((line) => line.split(/\W+/).includes(name)));
    const printed = stdout.match(/^<<"at".*>>/gm) ?? [];
    return { status: errors.length === 0 ? "holds" : "fails", states, violated, printed };
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

async function runInterned(files, engine) {
  const { EVERYSTEP_FORCE = "" } = process.env;
  process.env.EVERYSTEP_FORCE = `${EVERYSTEP_FORCE},interning,nursery,compiled-init`;
  const result = await runEverystep(files, engine);
  let ending = result.isLowered ? "interned code has the result" : "the compiled engine has no result";
  const onProfile = ({ notLowered }) => {
    if (notLowered !== undefined) ending = `the evaluator has it, because ${notLowered.replace(/ \(\S+\)$/, "")}`;
  };
  // Only a profile has the reason, but it changes the code.
  if (!result.isLowered) await runEverystep(files, engine, onProfile);
  process.env.EVERYSTEP_FORCE = EVERYSTEP_FORCE;
  return { ...result, ending };
}

async function runEverystep(files, engine, onProfile) {
  const file = (name) => files[name] && { name, text: files[name] };
  const findModule = (name) => file(`${name}.tla`);
  const options = { name: "M.tla", config: file("M.cfg"), findModule, staysInConstraints: true };
  const printed = [];
  const asTlc = hasHazards && { countsWitnesses: true, onPrint: (text) => printed.push(text) };
  const keys = { symmetry: "trusted", hasFlatKeys: true };
  const { model, diagnostics } = compileTla(files["M.tla"], { ...options, ...asTlc, ...keys });
  if (model === undefined) return { status: "error", reason: diagnostics[0].message };
  const result = await check(model, { engine, continue: !hasHazards, onProfile });
  const { status, faults, counts, claims } = result;
  const { isLowered } = result.engine;
  if (faults.length > 0) return { status: "error", reason: faults[0].fault.message, isLowered };
  const violated = claims.filter((claim) => claim.status === "fails").map(({ name }) => name);
  return { status, states: counts.states, violated, printed, isLowered };
}
