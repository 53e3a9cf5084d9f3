import { present } from "../../../../core/base/present.js";
import { and, call, FALSE, ifElse, implies, infix, natural, not, or, truth } from "./code.js";
import { atomOf } from "./declarations.js";
import { apply, domainOf } from "./functions.js";
import type { Code } from "./node.js";
import { equal, member, quantify, waysOf, writeSet } from "./relations.js";
import type { Atom } from "./representation.js";
import { natureOf, type Part, type PartOf, tagOf } from "./types.js";
import type { Value } from "./value.js";
import { atom, codeOf, element, itemsOf, splitCondition } from "./values.js";

/** The order of tla/values/order.ts, in which a check tries the candidates of a `CHOOSE`. No proof rests on it. */
export class TlcOrder {
  /** @param tokens the names and strings of the spec, in their order */
  constructor(private readonly tokens: readonly string[]) {}

  /** Both values have the same type, and can be compared. */
  precedes(a: Value, b: Value): Code {
    if (a.type.length === 0) return FALSE;
    return splitCondition(a, (x, first) => splitCondition(b, (y, second) => this.#ofParts(x, first, y, second)));
  }

  #ofParts(a: Value, first: Part, b: Value, second: Part): Code {
    const isSameKind = tagOf(first) === tagOf(second);
    if (isSameKind && (first.kind === "integer" || (first.kind === "element" && first.sort.size)))
      return infix("<", codeOf(a), codeOf(b));
    if (isToken(first) && isToken(second)) return infix("<", this.#rankOf(a, first), this.#rankOf(b, second));
    if (natureOf(first) !== natureOf(second)) return truth(natureOf(first) === undefined);
    // An integer meets the elements of a sort only if it is below them.
    if (natureOf(first) === "a number") return truth(first.kind === "integer");
    if (first.kind === "boolean") return and([not(codeOf(a)), codeOf(b)]);
    if (first.kind === "set") return this.#ofSets(a, b);
    if (!("items" in first && "items" in second)) return this.#ofFunctions(a, b);
    const [these, those] = [this.#entriesOf(a, first), this.#entriesOf(b, second)];
    if (these.length !== those.length) return truth(these.length < those.length);
    const gap = these.map(({ rank }, i) => rank - present(those[i]).rank).find((each) => each !== 0);
    if (gap !== undefined) return truth(gap < 0);
    return these.reduceRight((later, { item }, i) => {
      const other = present(those[i]).item;
      return or([this.precedes(item, other), and([equal(item, other), later])]);
    }, FALSE);
  }

  #entriesOf(value: Value, part: PartOf<"tuple" | "record">) {
    const rankAt = (i: number) => (part.kind === "tuple" ? i : this.#rank({ string: present(part.names[i]) }));
    return itemsOf(value)
      .map((item, i) => ({ item, rank: rankAt(i) }))
      .sort((one, other) => one.rank - other.rank);
  }

  /** Of two sets of one size, the first has the least element that they do not share. */
  #ofSets(a: Value, b: Value): Code {
    const [size, otherSize] = [call("size", [writeSet(a)]), call("size", [writeSet(b)])];
    const isLeast = (x: Value) => quantify("forall", waysOf(b), (y) => or([member(y, a), this.precedes(x, y)]));
    const hasLeast = quantify("exists", waysOf(a), (x) => and([not(member(x, b)), isLeast(x)]));
    return ifElse(infix("==", size, otherSize), hasLeast, infix("<", size, otherSize));
  }

  #ofFunctions(a: Value, b: Value): Code {
    const [keys, otherKeys] = [domainOf(a), domainOf(b)];
    const agreeBefore = (key: Value) =>
      quantify("forall", waysOf(keys), (k) => implies(this.precedes(k, key), equal(apply(a, k), apply(b, k))));
    const decides = (key: Value) => and([this.precedes(apply(a, key), apply(b, key)), agreeBefore(key)]);
    return ifElse(equal(keys, otherKeys), quantify("exists", waysOf(keys), decides), this.#ofSets(keys, otherKeys));
  }

  /** The elements of a sort that varies all stand at the place of its first one: see `Images.tokens`. */
  #rankOf(value: Value, part: PartOf<"atom" | "element">): Code {
    const cases =
      part.kind === "atom"
        ? part.atoms.map((each) => ({ literal: atom(each), rank: this.#rank(atomOf(each)) }))
        : part.sort.elements
            .slice(0, part.sort.size ? 1 : undefined)
            .map((each, i) => ({ literal: element(part.sort, i + 1), rank: this.#rank(each as Atom) }));
    const last = natural(present(cases.pop()).rank);
    return cases.reduce((rest, { literal, rank }) => ifElse(equal(value, literal), natural(rank), rest), last);
  }

  /** Model values come before strings. */
  #rank(token: Atom): number {
    const { length } = this.tokens;
    const at = this.tokens.indexOf("string" in token ? token.string : token.variant);
    return (at < 0 ? length : at) + ("string" in token ? length + 1 : 0);
  }
}

function isToken(part: Part): part is PartOf<"atom" | "element"> {
  return part.kind === "atom" || (part.kind === "element" && part.sort.least === undefined);
}
