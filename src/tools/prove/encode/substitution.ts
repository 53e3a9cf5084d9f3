import { replace, type Term, type TermNode } from "../terms/term.js";
import { functionOn } from "./functions.js";
import { mapItems } from "./products.js";
import { mapCells } from "./sequences.js";
import { setOf, unlistedSet } from "./sets.js";
import { identityOf, isTerm, type Member, option, type SymbolicSet, type SymbolicValue } from "./values.js";

type Replacements = ReadonlyMap<TermNode, Term>;

function substitute(term: Term, replacements: Replacements): Term {
  const oldest = Math.min(...[...replacements.keys()].map(({ id }) => id));
  return replace(term, replacements, ({ id }) => id > oldest);
}

/**
 * Replaces variables. The result is arbitrary if a replacement leaves the bounds of its variable. No key or element at
 * which the result is read may contain one of the variables.
 */
export function substituteIn(value: SymbolicValue, replacements: Replacements): SymbolicValue {
  if (isTerm(value)) return substitute(value, replacements);
  const inPart = (part: SymbolicValue) => substituteIn(part, replacements);
  switch (value.kind) {
    case "option":
      return value.content === undefined
        ? value
        : option(substitute(value.isSome, replacements), inPart(value.content));
    case "product": {
      const items = new Map([...value.items].map(([tag, own]) => [tag, mapItems(own, tag, value.order, inPart)]));
      return { ...value, tag: substitute(value.tag, replacements), items };
    }
    case "sequence":
    case "list":
      return mapCells(value, inPart, substitute(value.length, replacements));
    case "set":
      return substituteInSet(value, replacements);
    case "function":
      return functionOn(substituteInSet(value.keys, replacements), (key) => inPart(value.at(key)));
    case "bag":
      return { kind: "bag", counts: functionOn(value.counts.keys, (message) => inPart(value.counts.at(message))) };
  }
}

export function substituteInMember({ unknowns, guard, value }: Member, replacements: Replacements): Member {
  return { unknowns, guard: substitute(guard, replacements), value: substituteIn(value, replacements) };
}

/** Keeps a set that does not change, since functions on the very same set have simpler formulas. */
function substituteInSet(set: SymbolicSet, replacements: Replacements): SymbolicSet {
  const isKept = (member: Member): boolean => {
    const { guard, value } = substituteInMember(member, replacements);
    return guard === member.guard && identityOf(value) === identityOf(member.value);
  };
  if (set.members().every(isKept)) return set;
  const members = () => set.members().map((member) => substituteInMember(member, replacements));
  return set.isListed ? setOf(members()) : unlistedSet(members, (each) => substitute(set.has(each), replacements));
}
