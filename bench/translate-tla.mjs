// How many models of tlaplus/Examples with an invariant translate for `prove`, with the same counts as a check.
// node bench/translate-tla.mjs CLONE [PATTERN]
// Constraints and overrides are kept, but not symmetry, views or action constraints. A large model is compared up to
// the last depth that fits into MAX_STEPS.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runInNewContext } from "node:vm";
import { compileTla } from "../dist/features/assembly/tla/index.js";
import { check, compile } from "../dist/index.js";
import { languageOf } from "../dist/speed/language.js";
import { translate } from "../dist/tools/prove/tla/translate/translate.js";

const MAX_STEPS = 3000;
const MAX_INITIAL = 25_000;
const LIMIT_MS = Number(process.env.LIMIT_MS ?? 60_000);
const TARGET = 0.7;

const [clone, pattern = ""] = process.argv.slice(2);
if (clone === undefined) throw new Error("give the path of a clone of tlaplus/Examples");
const read = (name) => (existsSync(name) ? { name, text: readFileSync(name, "utf8") } : undefined);

/** Returns for each depth the number of new states, and how many of them violate each invariant. */
function levelsOf(model, names, depth) {
  const claims = names.map((name) => model.claims.findIndex((claim) => claim.name === name));
  const { system } = languageOf(model).engine(model, claims);
  const seen = new Map();
  const levels = [];
  let found = [];
  let steps = 0;
  const fault = ({ message }) => {
    throw new Error(`error in ${depth ? "the translation" : "the check"}: ${message}`);
  };
  const isTrue = (truth) => (typeof truth === "boolean" ? truth : fault(truth));
  const hasRoom = () => depth !== undefined || steps < (levels.length < 2 ? MAX_INITIAL : MAX_STEPS);
  const add = (state) => {
    const alike = seen.get(system.hash(state)) ?? [];
    if (!alike.some((other) => system.equals(state, other))) {
      seen.set(system.hash(state), [...alike, state]);
      found.push(state);
    }
    steps += 1;
    return hasRoom();
  };
  const constraints = Array.from({ length: system.constraints }, (_, index) => index);
  system.initial({ state: add, fault });
  while (hasRoom() && found.length > 0) {
    const level = found.filter((state) => constraints.every((index) => isTrue(system.constraint(index, state))));
    const violations = claims.map(
      (_, index) => level.filter((state) => !isTrue(system.invariant(index, state))).length,
    );
    if (levels.push([level.length, ...violations].join("/")) === depth) break;
    found = [];
    for (const state of level) if (hasRoom()) system.successors(state, { step: add, fault });
  }
  return { levels, isComplete: hasRoom() && found.length === 0 };
}

/** For a model with too many initial states for the interpreters. */
async function compareCompiled(models, claims) {
  const found = [];
  for (const [index, model] of models.entries()) {
    const signal = AbortSignal.timeout(LIMIT_MS);
    const { counts, faults } = await check(model, { claims: claims[index], maxDepth: 2, continue: true, signal });
    if (signal.aborted || faults.length > 0) return "too large to compare a step";
    found.push(counts.states);
  }
  return found[0] === found[1] ? "equal to depth 2" : `DIFFERENT: ${found}`;
}

function compare(path, config) {
  const { name, text } = read(path);
  const findModule = (module) => read(join(dirname(path), `${module}.tla`));
  const { model, diagnostics } = compileTla(text, { name, config, findModule, symmetry: false });
  if (model === undefined) return `not loaded: ${diagnostics[0].message}`;
  const claims = model.spec.invariants.map((each) => each.name);
  const translation = translate(model.spec, { claims, isAsChecked: true });
  if (translation.refusedClaims.length > 0) return `refused claim: ${translation.refusedClaims[0].what}`;
  const compiled = compile(translation.text);
  if (compiled.model === undefined) return `not compiled: ${compiled.diagnostics[0].message}`;
  const { levels, isComplete } = levelsOf(model, claims);
  if (!isComplete && levels.length < 2)
    return compareCompiled([model, compiled.model], [claims, translation.claims.map(({ id }) => id)]);
  const ids = translation.claims.map(({ id }) => id);
  const other = levelsOf(compiled.model, ids, isComplete ? levels.length + 1 : levels.length).levels;
  if (`${levels}` !== `${other}`) return `DIFFERENT: ${levels} and ${other}`;
  return isComplete ? "equal" : `equal to depth ${levels.length}`;
}

function* models() {
  for (const folder of readdirSync(join(clone, "specifications"))) {
    const manifest = read(join(clone, "specifications", folder, "manifest.json"));
    for (const module of manifest ? JSON.parse(manifest.text).modules : []) {
      for (const { path, mode } of module.models) {
        const { name, text } = read(join(clone, path));
        const plain = text
          .replace(/\\\*.*|\(\*[\s\S]*?\*\)/g, "")
          .replace(/\b(VIEW|SYMMETRY|ACTION_CONSTRAINTS?)\s+\w+/g, "");
        if (mode === "exhaustive search" && /\bINVARIANTS?\s+\w/.test(plain) && new RegExp(pattern).test(path))
          yield { path, run: () => compare(join(clone, module.path), { name, text: plain }) };
      }
    }
  }
}

const results = [];
for (const { path, run } of models()) {
  try {
    results.push(await runInNewContext("run()", { run }, { timeout: LIMIT_MS }));
  } catch (error) {
    results.push(error.what ? `refused: ${error.what}` : error.message);
  }
  console.log(`${path}\t${results.at(-1)}`);
}
const count = (form) => results.filter((result) => form.test(result)).length;
console.log(
  `${count(/^equal/)} of ${results.length} have equal counts, ${count(/^equal to/)} of them to a bounded depth`,
);
process.exitCode = count(/^DIFFERENT/) === 0 && count(/^equal/) >= TARGET * results.length ? 0 : 1;
