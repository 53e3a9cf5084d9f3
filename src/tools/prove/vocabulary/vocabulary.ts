import { present } from "../../../core/base/present.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import type { Model } from "../../../core/language/model.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { Sampler } from "../samples/sampler.js";
import { TermReader } from "../samples/term-reader.js";
import { type Atom, type Binder, bindersText, type Scope, sizeOfText, type Vocabulary } from "./atom.js";
import { contentsOf, pointersOf, totalsOf } from "./collections.js";
import { arithmeticTerms, comparisonsOf, constantTerm, cyclicOrder, fieldEquations } from "./comparisons.js";
import { isLeanTerm } from "./lean.js";
import { placesOf } from "./places.js";
import { Relations } from "./relations.js";
import { scopesOf } from "./scopes.js";
import { Survey, type VocabularyOptions } from "./survey.js";
import { type Bound, cheapest, distinct, isNumber, type Term } from "./term.js";
import { faultTerms, quorumTerms, type Threshold, thresholdsOf } from "./thresholds.js";
import { writtenExpressions, writtenTerms } from "./written.js";

export type { Atom, Scope, Vocabulary } from "./atom.js";

/*
 * Makes the atoms of which lemmas consist. Each scope gets terms from the types of the variables and from the text of
 * the spec. Atoms compare terms that are related by data flow, or that sampled states show to be related. No proof
 * depends on this: a poor vocabulary can only leave a claim undecided.
 */

interface Draft {
  readonly binders: readonly Bound[];
  readonly terms: readonly Term[];
}

/** The limits are for each scope. They do not count the atoms of the scopes inside it. */
const MAX_COMPARISONS = 220;
const MAX_RELATIONS = 60;
const MAX_TOTALS = 48;
const MAX_ROWS = 1500;

const MAX_CANDIDATES = 12;
/** The parser takes about a second for terms of this total length. */
const MAX_CHARACTERS = 30_000;
const SAMPLING = { seed: 1, work: 400_000, states: 1500 };

export function vocabularyOf(model: Model, options: VocabularyOptions = {}): Vocabulary {
  const survey = new Survey(model, options);
  const thresholds = thresholdsOf(survey);
  const isDeep = survey.isWide || thresholds.length > 0;
  const all = draftsOf(survey, thresholds);
  const drafts = withinBudget(
    options.isLean ? all.map((draft) => ({ ...draft, terms: draft.terms.filter(isLeanTerm) })) : all,
  );
  const samples = sampleRows(drafts, survey, isDeep);
  const scopes: Scope[] = [];
  const candidates: { text: string; cost: number }[] = [];
  for (const [at, { binders, terms }] of drafts.entries()) {
    const rows = present(samples[at]);
    // One lemma can say that a binder has no values.
    if (drafts.slice(0, at).some((each, other) => samples[other]?.length === 0 && isPartOf(each.binders, binders)))
      continue;
    const usable = terms.filter((term, column) => isUsable(term, column, rows));
    const inner = scopes.filter((scope) => isPartOf(scope.binders, binders));
    const isOwn = (atom: Atom): boolean =>
      !inner.some((scope) => atom.binders.every((name) => scope.binders.some((binder) => binder.name === name)));
    const relations = new Relations(terms, usable, rows, survey);
    const equations = relations.equations().filter(isOwn);
    const atoms = distinct([
      ...inner.flatMap((scope) => scope.atoms),
      ...equations,
      ...(isDeep ? fieldEquations(binders) : []),
      ...cheapest(comparisonsOf(usable, survey).filter(isOwn), MAX_COMPARISONS),
      ...cheapest(distinct(relations.others().filter(isOwn)), MAX_RELATIONS),
    ]);
    scopes.push({ binders: binders.map(({ name, set, needs }) => ({ name, set, needs })), atoms });
    if (binders.length > 1) continue;
    const quantifier = binders.length === 0 ? "" : `forall ${bindersText(binders)}: `;
    candidates.push(
      ...[...equations, ...relations.windows()].map(({ text, cost }) => ({ text: quantifier + text, cost })),
    );
  }
  return { scopes, candidates: cheapest(candidates, MAX_CANDIDATES), isDeep };
}

/** False if `isWide` adds nothing. */
export function mayWiden(model: Model, options: VocabularyOptions): boolean {
  const { indices, isGeneral } = new Survey(model, options);
  return indices.some(({ size }) => isGeneral || size >= 3);
}

function isPartOf(inner: readonly Binder[], outer: readonly Binder[]): boolean {
  return inner.every(({ name, set }) => outer.some((binder) => binder.name === name && binder.set === set));
}

/** False if the term does not compile, or ends in an error that no guard prevents. */
function isUsable({ guards, cost }: Term, column: number, rows: readonly Float64Array[]): boolean {
  const hasValue = (row: Float64Array): boolean => !Number.isNaN(row[column]);
  if (rows.length === 0) return cost === 0;
  return guards.length === 0 ? rows.every(hasValue) : rows.some(hasValue);
}

function draftsOf(survey: Survey, thresholds: readonly Threshold[]): Draft[] {
  const written = writtenExpressions(survey);
  const drafts = scopesOf(survey).map((binders) => {
    const places = placesOf(binders, survey);
    const plain = [
      ...places,
      ...contentsOf(places, survey),
      ...arithmeticTerms(places),
      ...cyclicOrder(places, survey),
    ];
    const constants = places
      .filter(isNumber)
      .flatMap(({ sort }) => [...[...sort.constants].filter((text) => Number.isNaN(Number(text))), ...sort.moduli]);
    const terms = [
      ...plain,
      ...writtenTerms(written, binders, plain, survey),
      ...faultTerms(binders, survey),
      ...quorumTerms(thresholds, binders, survey),
      ...constants.map(constantTerm),
    ];
    return { binders, terms: terms.filter(({ type, text }) => type.kind !== "function" && !survey.readsCut(text)) };
  });
  return drafts.map(({ binders, terms }) => {
    const isSummable = binders.length < 2 || binders.every((binder) => binder.terms[0]?.index !== undefined);
    const totals = drafts
      .filter((outer) => isSummable && isPartOf(binders, outer.binders.slice(0, binders.length)))
      .flatMap((outer) => {
        const pointers = binders.length === 1 ? pointersOf(outer.binders, outer.terms) : [];
        return totalsOf(outer.binders, [...outer.terms, ...pointers], binders.length, survey);
      });
    return { binders, terms: distinct(cheapest([...terms, ...cheapest(totals, MAX_TOTALS)], Infinity)) };
  });
}

/** Keeps the terms that are cheap and short, and have few binders. */
function withinBudget(drafts: readonly Draft[]): Draft[] {
  const keyOf = ({ binders }: Draft, term: Term): string =>
    `${term.text} for ${bindersText(binders.filter(({ name }) => term.binders.includes(name)))}`;
  const all = drafts.flatMap((draft) =>
    draft.terms.map((term) => {
      const length = sizeOfText([term.text, ...term.guards].join(" and "));
      return { text: keyOf(draft, term), length, cost: term.cost + length / 200 + term.binders.length / 10 };
    }),
  );
  const kept = new Set<string>();
  let characters = 0;
  for (const { text, length } of cheapest(distinct(all), Infinity)) {
    characters += length;
    if (characters <= MAX_CHARACTERS) kept.add(text);
  }
  return drafts.map((draft) => ({ ...draft, terms: draft.terms.filter((term) => kept.has(keyOf(draft, term))) }));
}

/** Returns the values of the terms of each scope, for a uniform choice of the sampled bindings. */
function sampleRows(drafts: readonly Draft[], { model, program }: Survey, isDeep: boolean): Float64Array[][] {
  const reader = new TermReader(drafts, model);
  const tables = drafts.map(() => ({ seen: 0, rows: [] as Float64Array[] }));
  const random = new Random(SAMPLING.seed);
  const visit = ({ values }: State) => {
    let work = -reader.work;
    reader.read(values, (scope, row) => {
      const table = present(tables[scope]);
      const place = table.seen < MAX_ROWS ? table.seen : random.below(table.seen + 1);
      if (place < MAX_ROWS) table.rows[place] = row.slice();
      table.seen += 1;
      work += 1;
    });
    return { isNovel: true, work: work + reader.work };
  };
  new Sampler(program).run({ ...SAMPLING, isDeep, visit });
  return tables.map(({ rows }) => rows);
}
