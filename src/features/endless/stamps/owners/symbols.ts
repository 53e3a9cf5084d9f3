import { present } from "../../../../core/base/present.js";
import { isUnbounded, TooComplex } from "../../../../core/language/flow/shapes.js";
import { type Site, siteOfElement, siteOfField, siteOfValue } from "../../../../core/language/flow/sites.js";
import { componentsOf, fieldTypesOf, type Type, unwrapped } from "../../../../core/model/ir.js";

const MAX_WORK = 400_000;

/** Names one value within one run of a step or a claim. Equal terms have equal values. */
export type Term = number;

/** Pairs of terms whose values are equal. */
export type Facts = readonly (readonly [Term, Term])[];

/** A stored stamp from which a number may be computed, and what is true if it is. */
export interface Origin extends Site<Term> {
  readonly facts: Facts;
}

/** What is known of a value. A part is described on the condition that it exists. */
export interface Symbolic {
  readonly term: Term;
  /** Empty unless it is a number. */
  readonly origins: readonly Origin[];
  /** Present if it is one of these, which have no options themselves. */
  readonly options?: readonly Symbolic[];
  field(variant: number, at: number): Symbolic;
  value(key: Symbolic): Symbolic;
  /** Without an index, each call means a new, arbitrary element. */
  element(index?: Term): Symbolic;
}

/** Returns the type of the elements of a set or sequence, or of the values of a function. */
export function elementTypeOf(type: Type): Type {
  return present(componentsOf(unwrapped(type)).at(-1));
}

export function siteAtKey(site: Site<Term>, type: Type, key: Symbolic): Site<Term> {
  return siteOfValue(site, present(componentsOf(type)[0]), (at) => (at === undefined ? key : key.field(0, at)).term);
}

/** Makes terms and symbolic values, and limits the work of the analysis. */
export class Symbols {
  readonly #terms = new Map<string, Term>();
  #work = 0;

  /** Returns a number that it has never returned before. */
  countWork(amount = 1): number {
    this.#work += amount;
    if (this.#work > MAX_WORK) throw new TooComplex();
    return this.#work;
  }

  /** Returns a term that is equal to no other. */
  fresh(): Term {
    return this.countWork();
  }

  /** The result of the operation must depend on nothing but the operands. */
  termOf(operation: string, ...operands: readonly Term[]): Term {
    return this.#terms.getOrInsertComputed(`${operation} ${operands}`, () => this.fresh());
  }

  /** A value without stamps. */
  plain(term = this.fresh()): Symbolic {
    return {
      term,
      origins: [],
      // Without the variant, a field that all variants have at one position has one term.
      field: (_, at) => this.plain(this.termOf(`field ${at}`, term)),
      value: (key) => this.plain(this.termOf("value", term, key.term)),
      element: (index = this.fresh()) => this.plain(this.termOf("element", term, index)),
    };
  }

  literal(value: boolean | number | null): Symbolic {
    const noPart = () => this.oneOf([]);
    return { term: this.termOf(`literal ${value}`), origins: [], field: noPart, value: noPart, element: noPart };
  }

  oneOf(given: readonly Symbolic[]): Symbolic {
    const options = given.flatMap((each) => each.options ?? [each]);
    if (options.length === 1) return present(options[0]);
    const origins = options.flatMap((each) => each.origins);
    this.countWork(options.length + origins.length);
    const terms = new Set(options.map((each) => each.term));
    return {
      term: terms.size === 1 ? present(options[0]).term : this.fresh(),
      origins,
      options,
      field: (variant, at) => this.oneOf(options.map((each) => each.field(variant, at))),
      value: (key) => this.oneOf(options.map((each) => each.value(key))),
      element: () => this.oneOf(options.map((each) => each.element())),
    };
  }

  /** A record, a tuple or a variant. */
  product(variant: number, parts: readonly Symbolic[]): Symbolic {
    return {
      ...this.plain(this.termOf(`product ${variant}`, ...parts.map((part) => part.term))),
      field: (asked, at) => (asked === variant ? present(parts[at]) : this.oneOf([])),
    };
  }

  /** A set or a sequence. */
  collection(element: () => Symbolic): Symbolic {
    return { ...this.plain(), element: () => element() };
  }

  /** A function with one of these values at a key. It may also lack the key. */
  table(valuesAt: (key: Symbolic) => readonly Symbolic[]): Symbolic {
    return { ...this.plain(), value: (key) => this.oneOf([...valuesAt(key), this.literal(null)]) };
  }

  /** The part of a variable at a site. */
  stored(whole: Type, site: Site<Term>, term: Term): Symbolic {
    const [type, plain] = [unwrapped(whole), this.plain(term)];
    if (!isUnbounded(type)) return plain;
    return {
      term,
      origins: componentsOf(type).length === 0 ? [{ ...site, facts: [] }] : [],
      field: (variant, at) => {
        const inner = siteOfField(site, type, variant, at, (other) => plain.field(variant, other).term);
        return this.stored(present(fieldTypesOf(type)[variant]?.[at]), inner, plain.field(variant, at).term);
      },
      value: (key) => this.stored(elementTypeOf(type), siteAtKey(site, type, key), plain.value(key).term),
      element: (index) => this.stored(elementTypeOf(type), siteOfElement(site), plain.element(index).term),
    };
  }

  /** An option that is taken only if the facts are true. */
  given(facts: Facts, value: Symbolic): Symbolic {
    if (facts.length === 0) return value;
    this.countWork(facts.length);
    const inner = (part: Symbolic): Symbolic => this.given(facts, part);
    if (value.options) return this.oneOf(value.options.map(inner));
    return {
      term: value.term,
      origins: value.origins.map((origin) => ({ ...origin, facts: [...origin.facts, ...facts] })),
      field: (variant, at) => inner(value.field(variant, at)),
      value: (key) => inner(value.value(key)),
      element: (index) => inner(value.element(index)),
    };
  }
}

/** Returns what follows if two values of a type are equal. */
export function factsOfEqual(one: Symbolic, other: Symbolic, type: Type): Facts {
  const items = type.kind === "tuple" ? [...type.items.keys()] : [];
  return [[one.term, other.term], ...items.map((at) => [one.field(0, at).term, other.field(0, at).term] as const)];
}
