import { present } from "../../../core/base/present.js";
import type { Model } from "../../../core/language/model.js";
import { isInvariant } from "../check/obligations.js";
import { Runner } from "../concrete/runner.js";
import { conjunctsOf } from "../find/format-invariant.js";
import { Problem, type ProofInput } from "../problem.js";
import { prove } from "../prove.js";
import type { ProofResult, ProofVerdict } from "../result.js";
import type { Solver } from "../solver/session.js";
import { proofTable } from "./proof-table.js";
import { type CellName, claimRowsOf, type Hint, type HintOptions, type ProofTable, type TableRow } from "./result.js";
import { declarationsOf, ERRORS_ROW, foundRows, lemmasIn, writtenRow } from "./rows.js";

/*
 * If some lemmas make the rows inductive, one of them is false in the first state of each counterexample. That one
 * does not follow from the rows. So hints never repeat, and end in a proof. No proof trusts them.
 */

type Lemma = Extract<Hint, { kind: "lemma" }>;

/** The formulas that were proved about the latest algorithm. */
let known: { readonly algorithm: string; readonly formulas: readonly string[] } | undefined;

/** Returns one proved lemma that the table lacks. Throws like `proofTable`. */
export async function hint(input: ProofInput, solver: Solver, options: HintOptions = {}): Promise<Hint> {
  const { every, seconds, cell } = options;
  const onProgress = ({ activity }: Pick<ProofTable, "activity">) => activity && options.onProgress?.(activity);
  const table = options.table ?? (await proofTable(input, solver, { ...options, onProgress }));
  if (table.status === "proved") return { kind: "none", reason: "the proof is complete" };
  const wrong = table.rows.find(({ violation }) => violation);
  if (wrong) return falseRow(wrong, wrong.violation);
  const refuted = table.rows.find(({ name, refutation }) => refutation && name === (cell?.row ?? name));
  if (refuted) return wrongLine(refuted.formula);

  const { problem, model } = Problem.forEvery(input, every);
  const algorithm = JSON.stringify([{ ...input, text: textWithoutClaims(model) }, [every ?? []].flat()]);
  const [earlier] = ranked(known?.algorithm === algorithm ? known.formulas : [], problem, table, cell);
  if (earlier?.excludes.length) return earlier;

  const claims = claimRowsOf(table).map(({ name }) => name);
  const text = withPlainInvariants(input.text, model);
  const result = await prove({ ...input, text }, solver, { every, seconds, claims, onProgress, isInductionOnly: true });
  const verdicts = [...result.claims, { ...result.errors, name: ERRORS_ROW.name }];
  for (const row of table.rows) {
    const failed = verdicts.find(({ name, status }) => status === "fails" && name === row.name);
    if (failed) return falseRow(row, failed);
  }
  known = { algorithm, formulas: provedIn(result, model) };
  const [best] = ranked(known.formulas, problem, table, cell);
  if (best && (best.excludes.length > 0 || result.status === "proved")) return best;
  const line = result.claims.flatMap(({ lines = [] }) => lines).find(({ status }) => status === "fails");
  if (line) return wrongLine(line.text);
  return { kind: "none", reason: `the prover found no lemma that helps${result.cut ? " within its time limit" : ""}` };
}

function wrongLine(text: string): Hint {
  return { kind: "none", reason: `a run breaks the line \`${text}\`, so no lemma can help` };
}

function falseRow({ kind, name, title = name }: TableRow, violation: ProofVerdict | undefined): Hint {
  const fact = kind === "errors" ? "a step ends in an error" : `\`${title}\` is false`;
  return { kind: "none", reason: `${fact}, so no lemma can help`, violation };
}

function textWithoutClaims({ tree, source }: Model): readonly string[] {
  return tree.spec.declarations
    .filter(({ kind }) => kind !== "claim" && kind !== "progress")
    .map(({ span }) => source.slice(span));
}

/** In a table, an `inductive invariant` may rest on the other rows. All offsets stay. */
function withPlainInvariants(text: string, { tree }: Model): string {
  const claims = tree.spec.declarations.filter((each) => each.kind === "claim");
  return text.replace(/\binductive\b/g, (word, at: number) =>
    claims.some(({ span, name }) => span.start <= at && at < name.span.start) ? " ".repeat(word.length) : word,
  );
}

/** A proof may also use invariants of the spec that have no row. */
function provedIn({ claims, errors, lemmas }: ProofResult, model: Model): readonly string[] {
  const names = [
    ...claims.filter(({ status }) => status === "proved").map(({ name }) => name),
    ...[...claims, errors].flatMap(({ uses = [] }) => uses),
  ];
  const written = model.claims.flatMap(({ name }, claim) =>
    names.includes(name) && isInvariant(claim, model) ? conjunctsOf(writtenRow(claim, model).formula) : [],
  );
  return [...new Set([...lemmasIn(lemmas?.text), ...written])];
}

/** The best lemma excludes the counterexample of the cell, then as many others as possible, and then is short. */
function ranked(formulas: readonly string[], problem: Problem, table: ProofTable, cell?: CellName): readonly Lemma[] {
  const stated = new Set(table.rows.flatMap(({ formula }) => conjunctsOf(formula)));
  const missing = formulas.filter((formula) => !stated.has(formula));
  const rows = foundRows(missing, problem.input);
  const extended = problem.withText(declarationsOf(rows));
  if (rows.length === 0 || extended.compilation.model === undefined) return [];
  const runners = new Map<Model, Runner>();
  const broken = table.rows.flatMap(({ name: row, cells }) =>
    cells.flatMap(({ counterexample, at }, index) => {
      if (counterexample === undefined) return [];
      const { model } = extended.at(at);
      const runner = runners.getOrInsertComputed(model, () => new Runner(model));
      const state = runner.engine.stateOf(present(counterexample.trace.states[0]).values);
      return { name: { row, column: present(table.columns[index]).name }, runner, state };
    }),
  );
  const lemmas = rows.map(({ name, formula }): Lemma => {
    const claim = extended.model.claims.findIndex((each) => each.name === name);
    const excluded = broken.filter(({ runner, state }) => (runner.truthOf(claim, undefined, state) ?? true) !== true);
    return { kind: "lemma", name: present(rows[0]).name, formula, excludes: excluded.map((each) => each.name) };
  });
  // A written label shows the counterexample of its first broken call.
  const calls = table.columns.filter(({ name, copyOf = name }) => name === cell?.column || copyOf === cell?.column);
  const chosen = broken.find(({ name }) => name.row === cell?.row && calls.some((each) => each.name === name.column));
  const scoreOf = ({ excludes }: Lemma): number =>
    excludes.length + (chosen && excludes.includes(chosen.name) ? broken.length : 0);
  return lemmas.sort((one, other) => scoreOf(other) - scoreOf(one) || one.formula.length - other.formula.length);
}
