import { present } from "../../../core/base/present.js";
import { callText } from "../../../core/language/errors/suggested-uses.js";
import type { Type } from "../../../core/model/ir.js";
import { itemTypes } from "../../../core/model/values/value.js";
import { bindersText } from "./atom.js";
import type { Sort } from "./flow.js";
import { placesOf } from "./places.js";
import type { Survey } from "./survey.js";
import { type Bound, distinct, INT, type Index, isScalar, pairsOf, type Term, termOf } from "./term.js";

type Binders = readonly Bound[];

const MAX_SCOPES = 36;
const MAX_TRIPLES = 2;

/** Returns the lists of binders over which lemmas can quantify, shorter ones first. */
export function scopesOf(survey: Survey): Binders[] {
  const { indices } = survey;
  const withIndices = (scope: Binders): Binders[] => indices.flatMap((index) => withIndex(scope, index, survey));
  const twice = indices.flatMap((index) =>
    withIndex([], index, survey).flatMap((one) => withIndex(one, index, survey)),
  );
  const mixed = pairsOf(indices).flatMap(([first, second]) =>
    withIndex([], first, survey).flatMap((one) => withIndex(one, second, survey)),
  );
  const plain = [[], ...withIndices([]), ...twice, ...mixed];
  const elements = withoutRenamings(plain.flatMap((scope) => withElements(scope, survey).filter(usesAllBinders)));
  const withOthers = elements.filter(({ length }) => length < 3).flatMap(withIndices);
  const pairs = withoutRenamings(elements.flatMap((scope) => withElements(scope, survey).filter(hasRelatedEnd)));
  const distant = withOthers.flatMap((scope) =>
    withElements(scope, survey).filter(
      (each) => each.at(-1)?.needs.includes(scope.at(-1)?.name ?? "") && hasRelatedEnd(each),
    ),
  );
  const all = [...plain, ...elements, ...withOthers, ...pairs, ...twice.flatMap(withIndices), ...distant];
  const triples = twice.flatMap((pair) => {
    const index = present(pair[0]?.terms[0]?.index);
    // In a small ring, lemmas about neighbours would stand in for those about the processes between two others.
    const isRing = survey.isGeneral && index.sort.moduli.size > 0 && !survey.hasCursor(index.sort);
    return survey.isWide || isRing ? withIndex(pair, index, survey, 3) : [];
  });
  return distinct(all.map((scope) => ({ scope, text: bindersText(scope) })))
    .slice(0, MAX_SCOPES)
    .map(({ scope }) => scope)
    .concat(triples.slice(0, MAX_TRIPLES))
    .sort((one, other) => one.length - other.length);
}

/** Returns the names that binders introduce. */
export function namesIn(scope: Binders): string[] {
  return scope.flatMap(({ terms }) => terms.map(({ text }) => text));
}

function usesAllBinders(scope: Binders): boolean {
  const words = scope.at(-1)?.set.split(/\W+/) ?? [];
  return scope.slice(0, -1).every(({ name }) => words.includes(name));
}

/** True if the last binder is worth comparing with an earlier element: two values, or two related positions. */
function hasRelatedEnd(scope: Binders): boolean {
  const [first, second] = scope.flatMap(({ terms: [term] }) => (term === undefined || term.index ? [] : [term]));
  return first?.role === second?.role && (first?.role !== "position" || first.sequence === second?.sequence);
}

/** Keeps one of the scopes that differ only in the order of their binders. */
function withoutRenamings(scopes: readonly Binders[]): Binders[] {
  const keyOf = ({ name, set }: Bound): string => `${/^(.*)\(/.exec(name)?.[1]} ${set}`;
  return distinct(scopes.map((scope) => ({ scope, text: scope.map(keyOf).sort().join() }))).map(({ scope }) => scope);
}

/** Adds a binder over an index, which differs from the earlier ones, unless the scope has `limit` of these. */
function withIndex(scope: Binders, index: Index, survey: Survey, limit = 2): Binders[] {
  const needs = scope.filter(({ terms }) => terms[0]?.index === index).map(({ name }) => name);
  if (needs.length >= limit || (needs.length === index.size && !survey.isGeneral)) return [];
  const name = survey.freshName(
    index === survey.indices[0] ? ["p", "q", "r"].slice(0, limit) : ["r", "s", "t"].slice(0, limit),
    namesIn(scope),
  );
  const set = needs.length === 0 ? index.set : `${index.set} \\ {${needs.join(", ")}}`;
  const term = { ...termOf(name, index.type, index.sort), binders: [...needs, name], index };
  return [[...scope, { name, set, needs, terms: [term] }]];
}

/** Adds a binder over the elements, keys or positions of each collection. */
function withElements(scope: Binders, survey: Survey): Binders[] {
  return placesOf(scope, survey)
    .filter(({ cost, guards }) => cost === 0 && guards.length === 0)
    .flatMap((collection) => bindersOver(collection, namesIn(scope), survey))
    .map((binder) => [...scope, binder]);
}

function bindersOver(collection: Term, taken: readonly string[], survey: Survey): Bound[] {
  const { text, type, sort, binders: needs } = collection;
  const over = (set: string, { name, terms }: Pattern): Bound => {
    return { name, set, needs, terms: terms.map((term) => ({ ...term, binders: [...needs, name] })) };
  };
  const overAll = (set: string, of: Type, element: Sort): Bound[] =>
    patternsOf(of, element, taken, survey).map((pattern) => over(set, pattern));
  if (type.kind === "function" && type.value.kind === "option" && !hasIndices(type.key, sort.key, survey))
    return overAll(`domain(${text})`, type.key, sort.key);
  if (type.kind === "set") return survey.indexOf(type.of, sort.element) ? [] : overAll(text, type.of, sort.element);
  if (type.kind !== "seq") return [];
  const elements = overAll(text, type.of, sort.element);
  if (collection.role === "unordered") return elements;
  const name = survey.freshName(["i", "j", "k"], taken);
  const position: Term = { ...termOf(name, INT, sort.key), role: "position", sequence: text };
  return [...elements, over(`domain(${text})`, { name, terms: [position] })];
}

function hasIndices(type: Type, sort: Sort, survey: Survey): boolean {
  if (type.kind === "tuple") return type.items.every((item, at) => hasIndices(item, sort.field(at), survey));
  return survey.indexOf(type, sort) !== undefined;
}

type Pattern = Pick<Bound, "name" | "terms">;

function patternsOf(type: Type, sort: Sort, taken: readonly string[], survey: Survey): Pattern[] {
  const withFields = (prefix: string, variant: number, wishes: readonly string[]): Pattern => {
    const names: string[] = [];
    const terms = itemTypes(type, variant).map((item, at) => {
      // A field can be named by a reserved word, but none of those has one letter.
      const name = survey.freshName(wishes[at] ? [wishes[at].charAt(0)] : ["x", "y", "z"], [
        ...taken,
        ...names,
        "p",
        "q",
      ]);
      names.push(name);
      return termOf(name, item, sort.field(at, variant));
    });
    return { name: callText(prefix, names), terms };
  };
  if (type.kind === "tuple") return [withFields("", 0, [])];
  if (type.kind === "variants" && !isScalar({ type }))
    return type.variants.flatMap(({ name, fields }, at) => {
      const wishes = fields.map((field) => field.name);
      return fields.length === 0 ? [] : [withFields(name, at, wishes)];
    });
  const name = survey.freshName(["m", "n"], taken);
  return [{ name, terms: [termOf(name, type, sort)] }];
}
