import { callText } from "../../../core/language/errors/suggested-uses.js";
import { itemTypes } from "../../../core/model/values/value.js";
import { bindersText, sizeOfText } from "./atom.js";
import { Sort } from "./flow.js";
import type { Survey } from "./survey.js";
import {
  type Bound,
  cheapest,
  combinations,
  conditionOf,
  INT,
  isInfinite,
  isNumber,
  isScalar,
  isWithin,
  NATURAL,
  type Term,
  termOf,
} from "./term.js";

const MAX_FIELD_VALUES = 4;
const MAX_PATTERNS = 12;

/** Returns terms about the contents of sets and mailboxes: the presence and the number of messages, and subsets. */
export function contentsOf(places: readonly Term[], survey: Survey): Term[] {
  const values = places.filter(({ role, cost }) => role === undefined && cost === 0);
  return places.flatMap((collection) => {
    const { text, type, sort, cost } = collection;
    if ((type.kind !== "set" && type.kind !== "seq") || cost > 0) return [];
    const members = values
      .filter((value) => value.sort.is(sort.element))
      .flatMap((value) => [
        membership(value.text, collection, [value]),
        ...(isCountable(collection, survey) && isScalar(value) && value.binders.includes(value.text)
          ? [countOf(`== ${value.text}`, collection, [value], 0.3)]
          : []),
      ]);
    const subsets = values
      .filter((other) => other !== collection && type.kind === "set" && other.type.kind === "set")
      .filter((other) => other.sort.element.is(sort.element))
      .flatMap((other) => overlapsOf(collection, other));
    const emptiness = type.kind === "set" ? [conditionOf(`${text} == {}`, `${text} != {}`, [collection])] : [];
    return [...emptiness, ...literalsIn(collection), ...members, ...subsets, ...messagesIn(collection, values, survey)];
  });
}

/** A set of a few numbers, such as the values that a read may return, is tested for those that the spec names. */
function literalsIn(collection: Term): Term[] {
  const { type, sort } = collection;
  if (type.kind !== "set" || type.of.kind !== "range") return [];
  const literals = [...sort.element.constants].filter((text) => /^\d+$/.test(text));
  const namesAll = literals.length === type.of.high - type.of.low + 1 && literals.length <= MAX_FIELD_VALUES;
  return namesAll ? literals.map((text) => membership(text, collection, [])) : [];
}

function overlapsOf(one: Term, other: Term): Term[] {
  const [subset, common] = [`${one.text} subset of ${other.text}`, `${one.text} intersect ${other.text}`];
  const isDisjoint = conditionOf(`${common} == {}`, `${common} != {}`, [one, other], 0.2);
  return [conditionOf(subset, `not ${subset}`, [one, other], 0.2), ...(one.text < other.text ? [isDisjoint] : [])];
}

function membership(element: string, collection: Term, parts: readonly Term[]): Term {
  const set = collection.type.kind === "set" ? collection.text : `range(${collection.text})`;
  return conditionOf(
    `${element} in ${set}`,
    `${element} not in ${set}`,
    [collection, ...parts],
    0.05 + surchargeOf(collection, parts),
  );
}

/** A message whose fields come from several sources is often a coincidence. In an infinite set it slows the solver. */
function surchargeOf({ type }: Term, fields: readonly Term[]): number {
  const isCopy = fields.every(({ text, binders }) => !/[[(]/.test(text) && `${binders}` === `${fields[0]?.binders}`);
  return type.kind === "set" && isInfinite(type.of) && !isCopy ? 1.5 : 0;
}

function isCountable({ type, role }: Term, { hasLists }: Survey): boolean {
  return type.kind === "seq" && (role === "unordered" || !hasLists);
}

function countOf(pattern: string, collection: Term, parts: readonly Term[], cost: number): Term {
  const text = `sum(1 for ${pattern} in ${collection.text})`;
  return { ...termOf(text, NATURAL, new Sort(), [collection, ...parts], cost), role: "count" };
}

/** Each field of a message is either open, or equal to a related value. */
function messagesIn(collection: Term, values: readonly Term[], survey: Survey): Term[] {
  if (!("of" in collection.type)) return [];
  const { of: type, kind } = collection.type;
  const names = type.kind === "variants" ? type.variants.map(({ name }) => name) : [""];
  if (type.kind !== "variants" && type.kind !== "record" && type.kind !== "tuple") return [];
  return names.flatMap((name, variant) => {
    const types = itemTypes(type, variant);
    const write = (fields: readonly string[]): string =>
      type.kind === "record"
        ? `{${type.fields.map((field, at) => `${field.name}: ${fields[at]}`).join(", ")}}`
        : callText(name, fields);
    const choices = types.map((item, at) => {
      const sort = collection.sort.element.field(at, variant);
      const related = values.filter((value) => isScalar(value) && value.sort.is(sort));
      const isEnumeration = item.kind === "variants" && isScalar({ type: item });
      const literals = isEnumeration ? item.variants.map((each) => termOf(each.name, item, sort)) : [];
      const shortest = related.toSorted((one, other) => sizeOfText(one.text) - sizeOfText(other.text));
      return [undefined, ...literals, ...shortest.slice(0, MAX_FIELD_VALUES)];
    });
    const terms = combinations(choices, 256).flatMap((fields) => {
      const parts = fields.filter((field) => field !== undefined);
      const pattern = write(fields.map((field) => (field === undefined ? "_" : `== ${field.text}`)));
      const isCounted =
        isCountable(collection, survey) &&
        parts.every(({ sort }) => survey.isIndex(sort)) &&
        names.length + parts.length > 1;
      const counts = isCounted ? [countOf(pattern, collection, parts, 0)] : [];
      if (types.every((item, at) => fields[at] !== undefined && isWithin(fields[at].type, item)))
        return [membership(write(parts.map(({ text }) => text)), collection, parts), ...counts];
      const text = `(exists ${pattern} in ${collection.text}: true)`;
      const cost = parts.every(({ index }) => index !== undefined) ? 0.04 : 0.2 + 0.05 * parts.length;
      return [
        conditionOf(text, `not ${text}`, [collection, ...parts], cost + (isInfinite(type) && kind === "set" ? 1.5 : 0)),
        ...counts,
      ];
    });
    return cheapest(terms, MAX_PATTERNS);
  });
}

/** Returns `next[q] == p` for a scope of the processes p and q, or `next[p] == p` for p alone. Totals count these. */
export function pointersOf(scope: readonly Bound[], terms: readonly Term[]): Term[] {
  const [target, source = target] = scope.map((binder) => binder.terms[0]);
  if (scope.length > 2 || scope.some(({ terms }) => terms.length !== 1)) return [];
  if (target?.index === undefined || source?.index === undefined) return [];
  return terms
    .filter((term) => isScalar(term) && term.index === undefined && term.role === undefined)
    .filter(({ sort, binders }) => sort.is(target.sort) && `${binders}` === `${source.binders}`)
    .map((term) => conditionOf(`${term.text} == ${target.text}`, `${term.text} != ${target.text}`, [term, target]));
}

/** Returns sums of the terms of a scope over its binders from `first` on. A condition counts as 0 or 1. */
export function totalsOf(scope: readonly Bound[], terms: readonly Term[], first: number, survey: Survey): Term[] {
  const summed = scope.slice(first);
  const names = summed.flatMap((binder) => binder.terms);
  // A proof for every size can count the members of one index, but has no other sums over them.
  const isCount = survey.isGeneral && names.some(({ index }) => index !== undefined);
  if (names.some(({ role }) => role === "position") || (isCount && (!survey.isWide || summed.length > 1))) return [];
  if (names.some(({ index }) => !index) && scope.at(-1)?.needs.length !== scope.length - 1) return [];
  if (scope.slice(0, -1).some(({ terms }) => !terms[0]?.index)) return [];
  const own = terms
    .filter(({ text, role }) => role !== "cell" && !isMirrored(text, names) && !isLookUp(text, scope.at(-1)))
    .filter(
      ({ text, cost }) =>
        cost === 0 &&
        scope.every((binder) => isUsed(binder, `${text} ${names.at(-1)?.index ? "" : summed.at(-1)?.set}`)),
    );
  const binders = scope.slice(0, first).map(({ name }) => name);
  const total = (value: string, conditions: readonly string[], cost: number, sort = new Sort()): Term => {
    const summand = conditions.length === 0 ? value : `if ${conditions.join(" and ")} then ${value} else 0`;
    const text = summed.length === 0 ? `(${summand})` : `sum(${summand} for ${bindersText(summed)})`;
    return { ...termOf(text, INT, sort, [], cost), binders, role: "total" };
  };
  const amounts = own.filter(
    (term) => isNumber(term) && (term.role === "count" || !(survey.isIndex(term.sort) || survey.isOnlyName(term.sort))),
  );
  // The first member of a group follows from the others.
  const cases = own.filter(
    ({ type, group }, at) => type.kind === "bool" && (!group || own[at - 1]?.group?.subject === group.subject),
  );
  if (isCount)
    return cases.map(({ text, guards }) => ({
      ...total("1", [], 0.2),
      text: `size({${bindersText(summed)}: ${[...guards, text].join(" and ")}})`,
    }));
  const held = amounts.filter(({ role, sort }) => role === undefined && sort.isAmount);
  return [
    ...amounts
      .filter(
        ({ guards }) => summed.length > 0 || (guards.length > 0 && !scope.some(({ terms }) => terms[0]?.sequence)),
      )
      .map(({ text, guards, sort }) => total(text, guards, 0.1, sort)),
    ...cases.map(({ text, guards }) => total("1", [...guards, text], 0.2)),
    ...held.flatMap((amount) =>
      cases.map(({ text, guards }) => total(amount.text, [...new Set([...guards, text, ...amount.guards])], 0.3)),
    ),
  ];
}

/** True for `f[m.sender]`, which is no amount that the message carries. */
function isLookUp(text: string, binder: Bound | undefined): boolean {
  if (binder === undefined || binder.terms[0]?.index !== undefined) return false;
  const [, target, key] = /^(.*?)[[(](.*)/.exec(text) ?? [];
  return key !== undefined && isUsed(binder, key) && binder.set !== `domain(${target})`;
}

/** True for `f[q][p]`, which has the same sum as `f[p][q]`. */
function isMirrored(text: string, [first, second]: readonly Term[]): boolean {
  const words = text.split(/\W+/);
  if (first?.index === undefined || first.index !== second?.index) return false;
  return words.indexOf(second.text) < words.indexOf(first.text);
}

function isUsed({ terms }: Bound, text: string): boolean {
  const words = text.split(/\W+/);
  return terms.some((term) => words.includes(term.text));
}
