import { arithmetic } from "./arithmetic.js";
import { and, ERROR, FALSE, TRUE } from "./code.js";
import { allOf } from "./declarations.js";
import { apply, asSequence, domainOf, functionOf, functionsOn, tableOf } from "./functions.js";
import type { Code } from "./node.js";
import {
  amongst,
  crossWays,
  elementTypeOf,
  equal,
  isType,
  mapWays,
  member,
  quantify,
  wayOver,
  waysOf,
} from "./relations.js";
import { described, listed, literalsOf, refuseInfinite, setOf, unbuilt } from "./sets.js";
import { refuse } from "./translation.js";
import { isBounded, isSame, isWhole, type Part, partOf, type Type, tagOf } from "./types.js";
import type { Value, Way } from "./value.js";
import {
  after,
  atom,
  codeOf,
  constant,
  itemsOf,
  keysOf,
  opaque,
  record,
  splitCondition,
  tuple,
  valueAfter,
  writeDomain,
} from "./values.js";

/** `S \X T`, or with names `[a : S, b : T]`. */
export function product(sets: readonly Value[], names?: readonly string[]): Value {
  const build = (items: readonly Value[]): Value =>
    names ? record(items.map((item, i) => [names[i] ?? "", item])) : tuple(items);
  const { type } = build(sets.map((set) => opaque(ERROR, elementTypeOf(set))));
  const own = type[0] as Part;
  const sorted = itemsOf(build(sets));
  const has = amongst("a function", (value, part) => {
    if (tagOf(part) === tagOf(own)) return and(itemsOf(value).map((item, i) => member(item, sorted[i] as Value)));
    if (part.kind === own.kind) return after([value], FALSE);
    const keys = keysOf(own, sets);
    return and([
      equal(domainOf(value), listed(keys)),
      ...keys.map((key, i) => member(apply(value, key), sorted[i] as Value)),
    ]);
  });
  const isExact = sets.every((set) => set.isExact);
  const ways = (name: string) => mapWays(crossWays(sets, names ?? sets.map(() => name)), build);
  return described(ways, sets, { ...unbuilt(sets), has, isExact }, type);
}

/** Tests that a value of a bounded declared type belongs to its own type, which `has` takes for granted. */
function isGenuine(given: Value): Code {
  if (given.type.length === 0) return FALSE;
  if (isWhole(given.type)) return TRUE;
  const all = (set: Code, of: Type, test = isGenuine) => quantify("forall", [wayOver(set, of, "x", true)], test);
  return splitCondition(given, (value, part) => {
    if (part.kind === "atom") return member(value, listed(part.atoms.map(atom)));
    if (part.kind === "integer" && part.lo) return codeOf(arithmetic[">="](value, constant(part.lo)));
    if (part.kind === "set") return all(codeOf(value), part.of);
    if (part.kind !== "function") return "items" in part ? and(itemsOf(value).map(isGenuine)) : TRUE;
    return all(writeDomain(codeOf(value), part), part.key, (key) => and([key, apply(value, key)].map(isGenuine)));
  });
}

/** `[domain -> range]` */
export function functionSet(domain: Value, range: Value): Value {
  if (domain.members?.length === 0) return valueAfter([range], listed([tuple([])]));
  const own = functionsOn(domain, elementTypeOf(range));
  const has = amongst("a function", (f, part) => {
    const isOnDomain = own.isTotal && part.kind === "function" && part.isTotal && isSame(part.key, own.key);
    const hasDomain = isOnDomain ? after([f], TRUE) : equal(domainOf(f), domain);
    return and([hasDomain, quantify("forall", waysOf(domain, "k"), (key) => member(apply(f, key), range))]);
  });
  const ways = (name: string): readonly Way[] => {
    const [sole, second] = range.members ?? [];
    if (sole && !second) return waysOf(listed([functionOf(domain, () => sole)]), name);
    const keys = own.isTotal && isBounded([own]) ? undefined : literalsOf(domain);
    if (keys !== undefined) {
      const rows = crossWays(
        keys.map(() => range),
        [],
      );
      return mapWays(rows, (row) => tableOf(keys.map((key, i) => [key, row[i] as Value])));
    }
    // This refuses a range whose elements may be infinite, and so lie in no cut.
    const isCut = waysOf(range)
      .map((way) => codeOf(way.value) && way.isCut)
      .some(Boolean);
    if (!isBounded([own])) refuse("a choice among functions whose values have no constant bounds");
    const way = wayOver(allOf([own]), [own], name);
    const guard = own.isTotal && isType(range) ? TRUE : and([isGenuine(way.value), has(way.value)]);
    return [{ ...way, guard, isCut }];
  };
  const isExact = own.isTotal && range.isExact;
  return described(ways, [domain, range], { ...unbuilt([domain, range]), has, isExact }, [own]);
}

/** `Seq(set)` */
export function sequences(set: Value): Value {
  const has = amongst("a function", (value) => {
    const sequence = asSequence(value);
    const of = partOf(sequence.type, "sequence")?.of ?? [];
    if (of.length === 0) return after([sequence], TRUE);
    return quantify("forall", [wayOver(codeOf(sequence), of, "x")], (item) => member(item, set));
  });
  return setOf([{ kind: "sequence", of: elementTypeOf(set) }], refuseInfinite, { ...unbuilt([set]), has });
}
