import { combine, isInBag, KIND, type Tree } from "../../../abi/value-tree.js";

/*
 * Describes what a step changes, as a bag of hashes. Each change gives three *tokens*, from coarse to exact: without
 * numbers and names, without numbers, and whole. So sending `Vote(term 2, n1)` shares two with `Vote(term 1, n1)`.
 */

const HOW = { removed: -1, added: -2, addedValue: -3 };

/** Adds the tokens of the parts that differ. `place` is a hash of the path to the values. */
export function addTokens(old: Tree, value: Tree, place: number, tokens: number[]): void {
  if (old.exact === value.exact) return;
  const add = (how: number, part: Tree): void => {
    const at = combine(place, how);
    tokens.push(combine(at, part.shape), combine(at + 1, outlineOf(part)), combine(at + 2, part.exact));
  };
  const kind = old.kind === value.kind ? old.kind : KIND.atom;
  if (kind === KIND.map) {
    const left = new Map(old.keys.map((key, at) => [key.exact, at]));
    for (const [at, key] of value.keys.entries()) {
      const [before, part] = [old.parts[left.get(key.exact) ?? -1], value.parts[at] as Tree];
      left.delete(key.exact);
      if (before?.exact === part.exact) continue;
      if (before === undefined || isInBag(key, part))
        add(before && before.leaf > part.leaf ? HOW.removed : HOW.added, key);
      else addTokens(before, part, combine(place, (key as Tree).exact), tokens);
      if (before === undefined && !isInBag(key, part)) add(HOW.addedValue, part);
    }
    for (const at of left.values()) add(HOW.removed, old.keys[at] as Tree);
  } else if (kind > KIND.number && kind !== KIND.set && old.parts.length === value.parts.length) {
    for (const [at, part] of value.parts.entries()) addTokens(old.parts[at] as Tree, part, combine(place, at), tokens);
  } else if (kind > KIND.record) {
    const left = [...old.parts];
    tokens.push(place);
    for (const part of value.parts) {
      const at = left.findIndex(({ exact }) => exact === part.exact);
      if (at < 0) add(HOW.added, part);
      else left.splice(at, 1);
    }
    for (const part of left) add(HOW.removed, part);
  } else tokens.push(place, combine(place + 1, outlineOf(value)), combine(place + 2, value.exact));
}

/** Returns a hash of a value with its names, but without its numbers. */
export function outlineOf(value: Tree): number {
  const { kind, parts, keys } = value;
  if (kind <= KIND.number) return kind === KIND.number ? value.shape : value.exact;
  const placeOf = (at: number): number => (kind === KIND.record ? at : keys[at] ? outlineOf(keys[at]) : 0);
  value.outline ??= parts.reduce<number>((sum, part, at) => (sum + combine(placeOf(at), outlineOf(part))) | 0, kind);
  return value.outline;
}

/** Returns the share of common tokens, from 0 to 1. Both lists are sorted. */
export function likenessOf(one: Int32Array, other: Int32Array): number {
  let common = 0;
  for (let [left, right] = [0, 0]; left < one.length && right < other.length;) {
    const [first, second] = [one[left] as number, other[right] as number];
    if (first === second) common += 1;
    if (first <= second) left += 1;
    if (first >= second) right += 1;
  }
  return (2 * common) / (one.length + other.length);
}
