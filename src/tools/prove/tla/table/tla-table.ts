import type { SpecInput } from "../../../../tla/core.js";
import { restrictTo } from "../../finite/small-search.js";
import { DEFAULT_PROOF_SECONDS, type ProverOptions } from "../../options.js";
import type { ProofResult } from "../../result.js";
import type { Solver } from "../../solver/session.js";
import { hint } from "../../table/hint.js";
import { proofTable } from "../../table/proof-table.js";
import { type Hint, type HintOptions, type ProofTable, provedClaimsOf, type TableOptions } from "../../table/result.js";
import { searchModule } from "../empty-claims.js";
import { formulasIn, tlaFormulas } from "../lemmas/lemmas.js";
import { appended, definitionOf, freshNames, instancesOf, missingModules } from "../lemmas/module-text.js";
import { invariantNames } from "../lemmas/written.js";
import { proveTla } from "../prove-tla.js";
import { compileInput, TranslatedProof } from "../translated-proof.js";
import { nameOf } from "../wording.js";
import { restateTable, type TableTask } from "./restate.js";

/*
 * The *table* shows a proof by induction. It has a row for each invariant, and a column for the initial states and for
 * each action. The cell of `TypeOK` and `Send` says whether `Send` keeps `TypeOK`.
 *
 * The prover makes it for the module's translation to `.steps`. To *restate* it is to put it into the module's terms:
 * its names, its places, and only counterexamples that the evaluator of TLA+ replays (restate.ts).
 */

/** Makes the table of a TLA+ model, like `proofTable`. `lemmas` is a text of `proveTla`. */
export async function tlaTable(input: SpecInput, solver: Solver, options: TableOptions = {}): Promise<ProofTable> {
  const task = taskOf(input, options);
  const { proof } = task;
  const onProgress = (table: ProofTable) => options.onProgress?.(restateTable(table, task));
  const { every = [], seconds = DEFAULT_PROOF_SECONDS } = options;
  const start = performance.now();
  try {
    const found = await proofTable(proof.input, proof.solverFrom(solver), { every: proof.every, seconds, onProgress });
    const table = restateTable(found, task);
    if (found.smallSearch === undefined) return table;
    const claims = provedClaimsOf(table);
    const search = await searchModule(proof, found.smallSearch, {
      claims: claims.map(({ name }) => name),
      every: [every].flat(),
      seconds: seconds - (performance.now() - start) / 1000,
    });
    return { ...table, smallSearch: search && restrictTo(claims, search) };
  } catch (error) {
    throw proof.error(error);
  }
}

/** Returns a lemma in TLA+, like `hint`. The counterexamples of a restated table are of no use, so it makes its own. */
export async function tlaHint(input: SpecInput, solver: Solver, options: HintOptions = {}): Promise<Hint> {
  const { proof } = taskOf(input, options);
  const { translation, every, model } = proof;
  const row = translation.claims.find(({ name }) => name === options.cell?.row)?.id;
  const column = translation.actions.find(({ name }) => name === options.cell?.column)?.id;
  const onProgress = (activity: string) => options.onProgress?.(proof.text(activity));
  const cell = row && column ? { row, column } : undefined;
  const found = await hint(proof.input, proof.solverFrom(solver), {
    every,
    seconds: options.seconds,
    cell,
    onProgress,
  }).catch((error) => {
    throw proof.error(error);
  });
  if (found.kind === "none") {
    // Only the replay of a whole proof can tell whether the violation is one of the module.
    if (found.violation) return { kind: "none", reason: "a row may be false", violation: { status: "undecided" } };
    return { kind: "none", reason: "the prover found no lemma that helps" };
  }
  const [formula] = tlaFormulas([found.formula], model.spec, translation);
  if (formula === undefined) return { kind: "none", reason: "the prover found no lemma that this module can state" };
  const restate = (id: string): string => nameOf(id, translation) ?? id;
  const excludes = found.excludes.map((each) => ({ row: restate(each.row), column: restate(each.column) }));
  return { kind: "lemma", name: freshNames(input, 1).join(), formula, excludes };
}

/** Like `proveTla`, but `uses` names rows. */
export async function proveRows(input: SpecInput, solver: Solver, options: ProverOptions = {}): Promise<ProofResult> {
  const [result, { spec }] = [await proveTla(input, solver, options), compileInput(input)];
  return { ...result, claims: result.claims.map((each) => ({ ...each, uses: invariantNames(spec, each.uses ?? []) })) };
}

function taskOf(input: SpecInput, options: Omit<TableOptions, "onProgress">): TableTask {
  const { spec, claims } = compileInput(input);
  const { without = [], every = [], lemmas = "" } = options;
  const isSafety = (name: string) => !claims.some((each) => each.name === name && each.kind === "property");
  const all = [...new Set([...invariantNames(spec), ...spec.properties.map(({ name }) => name).filter(isSafety)])];
  const written = (options.claims ?? all).filter((name) => !without.includes(name));
  const formulas = formulasIn(lemmas);
  const found = new Map(freshNames(input, formulas.length).map((name, at) => [name, formulas[at] ?? ""]));
  const definitions = [...found].map((each) => definitionOf(...each)).join("\n");
  const text = definitions
    ? appended(input.text, instancesOf(missingModules(definitions, spec)) + definitions)
    : input.text;
  const names = [...written, ...found.keys()];
  const proof = new TranslatedProof(compileInput({ ...input, text, claims: names }), {
    claims: names,
    every: [every].flat(),
    choices: "any",
  });
  const temporal = proof.translation.refusedClaims.flatMap(({ name, isTemporal }) => (isTemporal ? name : []));
  const leftOut = all.filter((name) => !written.includes(name));
  return { proof, names: names.filter((name) => !temporal.includes(name)), found, leftOut };
}
