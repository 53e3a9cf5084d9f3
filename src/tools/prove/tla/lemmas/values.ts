import { type Bound, componentsOf, type Type } from "../../../../core/contracts/types.js";
import type { Spec } from "../../../../tla/core.js";
import type { Atom, Representation, Variant } from "../translate/representation.js";
import type { Translation } from "../translate/translation.js";
import {
  and,
  arithmetic,
  call,
  closed,
  type Formula,
  infix,
  isAmong,
  list,
  not,
  number,
  prefix,
  relation,
  tight,
  unprintable,
  within,
} from "./formula.js";

export type Known = Representation | undefined;

/** Stands for the bound of a quantifier over `Nat` or `Int`. It is no TLA+. */
export const CUT = "\0";

export const withoutOption = (of: Known): Known => (of?.kind === "option" ? of.of : of);
export const setOf = (of: Known): Known => of && { kind: "set", of };

/** Returns the representation of the elements of a set, or of the values of a function. */
export function contentOf(whole: Known): Known {
  const of = withoutOption(whole);
  return of && "of" in of ? of.of : undefined;
}

export function keyOf(whole: Known): Known {
  const of = withoutOption(whole);
  return of && "key" in of ? of.key : undefined;
}

export function fieldsOf(whole: Known) {
  const of = withoutOption(whole);
  return of?.kind === "record" ? of.fields : [];
}

/** Returns the arguments of a variant. One without a name is the whole value. */
export function argumentsOf({
  of,
  stores,
}: Variant): readonly { readonly name?: string; readonly of: Representation }[] {
  if (stores === "value") return [{ of }];
  return stores.flatMap((stored) => fieldsOf(of).filter(({ name }) => name === stored));
}

/** Returns the parts in the order of `componentsOf` its type. */
export function partsOf(of: Known): readonly Representation[] {
  if (of === undefined) return [];
  if (of.kind === "tuple") return of.items;
  if (of.kind === "union") return of.variants.flatMap(argumentsOf).map((each) => each.of);
  if ("of" in of) return "key" in of ? [of.key, of.of] : [of.of];
  return fieldsOf(of).map((each) => each.of);
}

export function interval(low: Formula, high: Formula): Formula {
  if (high.text !== CUT) return { text: `${tight(low)}..${tight(high)}`, level: "set" };
  if (low.text.includes(CUT) || low.text === "0") return closed(low.text === "0" ? "Nat" : "Int");
  if (!/^\d+$/.test(low.text)) return unprintable();
  return infix("set", "\\", closed("Nat"), interval(number(0), number(Number(low.text) - 1)));
}

/** Writes the names, values and types of a translation in the words of its module. */
export class Values {
  readonly #all: readonly Representation[];

  constructor(
    private readonly spec: Spec,
    private readonly translation: Translation,
  ) {
    const inside = (of: Representation): Representation[] => [of, ...partsOf(of).flatMap(inside)];
    this.#all = [...translation.variables, ...translation.types].flatMap(({ of }) => inside(of));
  }

  /** Returns a variable or a symbolic constant. */
  named(id: string): Formula | undefined {
    const variable = this.translation.variables.find((each) => each.id === id);
    if (variable) return closed(variable.name, variable.of);
    const constant = this.translation.constants.find((each) => each.id === id);
    if (constant === undefined) return undefined;
    if (constant.kind === "size") return call("Cardinality", closed(constant.name));
    return closed(constant.kind === "cut" ? CUT : constant.name, "of" in constant ? setOf(constant.of) : undefined);
  }

  /** A module can name a model value only by a constant or definition that has it. */
  atom(atom: Atom | number | undefined): Formula {
    if (typeof atom === "number") return number(atom);
    if (atom === undefined) return unprintable();
    if ("string" in atom) return closed(JSON.stringify(atom.string));
    const name = [atom.variant, ...this.spec.names.keys()].find((each) => {
      const named = this.spec.names.get(each);
      const definition = named?.kind === "constant" ? named.definition : named;
      const body = definition?.kind === "definition" ? definition.body : undefined;
      return body?.kind === "modelValue" && body.name === atom.variant;
    });
    return closed(name ?? unprintable());
  }

  literal(value: boolean | number | null, expected: Known): Formula {
    if (value === null) return { ...this.atom(expected?.kind === "option" ? expected.none : undefined), of: expected };
    if (typeof value === "boolean") return closed(value ? "TRUE" : "FALSE");
    const of = withoutOption(expected);
    if (of?.kind !== "element") return number(value);
    const first = this.translation.sorts.find(({ name }) => name === of.sort)?.first;
    if (first !== undefined && value === 1) return closed(first, of);
    const sort = this.translation.sorts.find(({ name, size }) => name === of.sort && size === undefined);
    if (sort === undefined && value === 1 && !this.spec.names.has("any"))
      return closed(`(CHOOSE any \\in ${of.sort} : TRUE)`, of);
    return { ...this.atom(sort?.elements[value - 1]), of };
  }

  field(id: string, record: Known): { readonly name: string; readonly of?: Representation } {
    const find = (among: readonly Known[]) => among.flatMap(fieldsOf).find((each) => each.id === id);
    return find([record]) ?? { name: find(this.#all)?.name ?? id };
  }

  /** Returns a member of an enum, or the value that a variant holds. */
  variant(id: string, argument: (at: number, of: Representation) => Formula): Formula {
    const found = this.#variant(id);
    if (found === undefined) return this.atom(this.translation.atoms.find((each) => each.id === id)?.atom);
    const { union, variant } = found;
    const part = (of: Representation, name?: string): Formula => {
      const at = argumentsOf(variant).findIndex((each) => each.name === name);
      return at >= 0 ? argument(at, of) : this.atom(of.kind === "atom" ? of.possible[0] : undefined);
    };
    if (variant.stores === "value" || variant.of.kind !== "record") return { ...part(variant.of), of: union };
    const fields = variant.of.fields.map(({ name, of }) => `${name} |-> ${part(of, name).text}`);
    return closed(`[${fields.join(", ")}]`, union);
  }

  /** Returns the test that a value is of a variant, and its arguments. */
  matchVariant(id: string, value: Formula): { readonly test: Formula; readonly parts: readonly Formula[] } {
    const found = this.#variant(id);
    if (found === undefined) return { test: relation(value, "=", this.variant(id, unprintable)), parts: [] };
    const { union, variant } = found;
    const others = union.variants.filter((each) => each !== variant).map(({ of }) => of);
    const parts = argumentsOf(variant).map(({ name, of }) =>
      name === undefined ? { ...value, of } : closed(`${tight(value)}.${name}`, of),
    );
    return { test: this.#isOfKind(value, variant.of, others), parts };
  }

  /** Returns the set of all values of a type. `id` is its name in the translation. */
  domain(type: Type, expected: Known, id?: string): Formula {
    const sort = this.translation.sorts.find(
      (each) =>
        each.id === id || (type.kind === "range" && type.low === 1 && each.size && each.size === type.highBound),
    );
    const declared = this.translation.types.find((each) => each.id === id);
    const of: Known = sort ? { kind: "element", sort: sort.name } : (declared?.of ?? expected);
    const name = of?.kind === "element" ? of.sort : declared?.name;
    return { ...(name && this.spec.names.has(name) ? closed(name) : this.#spelled(type, of)), of: setOf(of) };
  }

  #spelled(type: Type, of: Known): Formula {
    const parts = componentsOf(type).map((each, at) => this.domain(each, partsOf(of)[at]));
    const [first = closed(""), second = first] = parts;
    switch (type.kind) {
      case "bool":
        return closed("BOOLEAN");
      case "int":
        return closed("Int");
      case "range":
        if (of?.kind === "element") return unprintable();
        if (this.translation.constants.some((each) => "isOfSets" in each && each.id === type.highBound))
          return this.#numberSets(type.lowBound === undefined ? type.low : Infinity);
        return interval(
          this.#bound(type.lowBound ?? type.low),
          type.isOpen ? closed(CUT) : this.#bound(type.highBound ?? type.high),
        );
      case "variants": {
        const atoms = this.translation.atoms.filter(({ id }) => type.variants.some(({ name }) => name === id));
        return atoms.length === 0 ? unprintable() : closed(`{${list(atoms.map(({ atom }) => this.atom(atom)))}}`);
      }
      case "option":
        return infix("set", "\\cup", first, closed(`{${this.literal(null, of).text}}`));
      case "set":
        return prefix("SUBSET", first);
      case "tuple":
        return infix("set", "\\X", ...parts);
      case "record":
        return closed(
          `[${type.fields.map(({ name }, at) => `${this.field(name, of).name} : ${parts[at]?.text}`).join(", ")}]`,
        );
      case "function":
        return closed(`[${within("relation", first)} -> ${second.text}]`);
      default:
        return unprintable();
    }
  }

  /** Of the integers from `low` on, a lemma needs those of the sets that vary, and those below them all. */
  #numberSets(low: number): Formula {
    const { numberSets, sorts } = this.translation;
    const sets = numberSets.filter(({ name }) => !sorts.some((each) => each.name === name));
    const least = Math.min(...sets.map((each) => each.least));
    const below = low < least ? [interval(number(low), number(least - 1))] : [];
    return [...sets.map(({ name }) => closed(name)), ...below].reduce((all, each) => infix("set", "\\cup", all, each));
  }

  #bound(bound: Bound): Formula {
    if (typeof bound === "number") return number(bound);
    if (typeof bound === "string") return this.named(bound) ?? unprintable();
    if (bound.operator === "max" && [bound.left, bound.right].some((each) => this.#bound(each).text === CUT))
      return closed(CUT);
    return arithmetic(this.#bound(bound.left), bound.operator, this.#bound(bound.right));
  }

  #variant(id: string) {
    return this.#all
      .flatMap((union) => (union.kind === "union" ? union.variants.map((variant) => ({ union, variant })) : []))
      .find(({ variant }) => variant.id === id);
  }

  /** Model values compare with everything, so they are excluded first. Records differ in a tag, or in their fields. */
  #isOfKind(value: Formula, of: Representation, others: readonly Representation[]): Formula {
    if (of.kind === "atom")
      return isAmong(
        value,
        of.possible.map((atom) => this.atom(atom)),
      );
    if (of.kind === "element") return relation(value, "\\in", closed(of.sort));
    const simple = others.filter(({ kind }) => kind === "atom" || kind === "element");
    const rest = others.filter((each) => !simple.includes(each));
    const tests = simple.map((each) => not(this.#isOfKind(value, each, [])));
    if (rest.length === 0) return and(...tests);
    if (of.kind !== "record" || rest.some(({ kind }) => kind !== "record")) return unprintable();
    const tagsOf = (record: Representation, name: string) => {
      const field = fieldsOf(record).find((each) => each.name === name)?.of;
      return field?.kind === "atom" ? field.possible.map((atom) => JSON.stringify(atom)) : undefined;
    };
    const tag = of.fields.find(({ name }) =>
      rest.every((other) => tagsOf(other, name)?.every((each) => tagsOf(of, name)?.includes(each) === false)),
    );
    if (tag) return and(...tests, this.#isOfKind(closed(`${tight(value)}.${tag.name}`), tag.of, []));
    const names = list(of.fields.map(({ name }) => this.atom({ string: name })));
    return and(...tests, relation(prefix("DOMAIN", value), "=", closed(`{${names}}`)));
  }
}
