import { present } from "../../../../core/base/present.js";
import type { Datum } from "../../../../core/contracts/datum.js";
import type { Atom, Representation, Variant } from "../translate/representation.js";
import type { Translation } from "../translate/translation.js";

/** Thrown for a value of the translation's types that stands for no value of TLA+. */
export class NoImage extends Error {}

/**
 * What becomes of a *stray*: a value of a declared type that no run stores at its place, such as a string that is only
 * compared there. The solver can choose one for the first state of a counterexample to induction.
 */
export type Strays = "refused" | "replaced" | "kept";

type Compound = Exclude<Datum, boolean | number | null>;

function asForm<Key extends string>(datum: Datum, key: Key): Extract<Compound, Record<Key, unknown>> {
  if (typeof datum !== "object" || datum === null || !(key in datum)) throw new NoImage();
  return datum as Extract<Compound, Record<Key, unknown>>;
}

const textOf = (atom: Atom | number): string =>
  typeof atom === "number" ? `${atom}` : "string" in atom ? atom.string : atom.variant;
export const isSame = (one: Atom, other: Atom) =>
  "string" in one === "string" in other && textOf(one) === textOf(other);

/** Maps the values of a translation to those of TLA+, which are their *images*. */
export class Images {
  readonly #atoms: ReadonlyMap<string, Atom>;
  readonly #sorts: ReadonlyMap<string, (Atom | number)[]>;
  readonly #taken: Set<string>;

  /** @param words the names and strings of the spec */
  constructor(
    { atoms, sorts }: Translation,
    private readonly words: readonly string[],
    readonly strays: Strays,
  ) {
    this.#atoms = new Map(atoms.map(({ id, atom }) => [id, atom]));
    this.#sorts = new Map(sorts.map(({ name, elements }) => [name, [...elements]]));
    this.#taken = new Set([...words, ...sorts.flatMap(({ elements }) => elements.map(textOf))]);
  }

  /** Counts from 1. After the elements of the configuration, such as `r1` and `r2`, come new ones like them. */
  element(sort: string, index: number): Atom | number {
    const elements = present(this.#sorts.get(sort));
    for (let number = elements.length + 1; elements.length < index; number++) {
      const [first = { variant: sort }] = elements;
      if (typeof first === "number") {
        elements.push(Number(elements.at(-1)) + 1);
        continue;
      }
      const text = `${/^(.*\D)\d+$/.exec(textOf(first))?.[1] ?? sort.toLowerCase()}${number}`;
      if (!this.#taken.has(text)) elements.push("string" in first ? { string: text } : { variant: text });
      this.#taken.add(text);
    }
    if (index < 1) throw new NoImage();
    return present(elements[index - 1]);
  }

  /** Returns the words in an order in which the elements of each varying sort follow each other, by their indices. */
  tokens({ sorts }: Translation): readonly string[] {
    const rows = sorts.flatMap(({ name, size, least }) =>
      size && least === undefined ? [present(this.#sorts.get(name)).map(textOf)] : [],
    );
    const moved = new Set(rows.flat());
    return this.words.flatMap((word) => (moved.has(word) ? (rows.find(([first]) => first === word) ?? []) : word));
  }

  of(datum: Datum, form: Representation): Datum {
    switch (form.kind) {
      case "nothing":
        if (this.strays === "refused") throw new NoImage();
        return datum;
      case "boolean":
      case "integer":
        return datum;
      case "element":
        return this.element(form.sort, Number(datum));
      case "atom": {
        const atom = this.#atoms.get(asForm(datum, "variant").variant);
        const isPossible = atom !== undefined && form.possible.some((each) => isSame(each, atom));
        return isPossible ? atom : this.#ofStray(atom, present(form.possible[0]));
      }
      case "set":
        return { set: this.#ofItems(asForm(datum, "set").set, form.of) };
      case "sequence":
        return { seq: this.#ofItems(asForm(datum, "seq").seq, form.of) };
      case "tuple":
        return { seq: asForm(datum, "tuple").tuple.map((item, at) => this.of(item, present(form.items[at]))) };
      case "record": {
        const values = new Map(asForm(datum, "record").record);
        return { record: form.fields.map(({ name, id, of }) => [name, this.of(values.get(id) ?? null, of)]) };
      }
      case "function":
      case "map": {
        const entries = asForm(datum, "function").function.filter(([, item]) => form.kind !== "map" || item !== null);
        const unboxed = (item: Datum): Datum =>
          form.kind === "map" && form.isBoxed ? present(asForm(item, "record").record[0])[1] : item;
        return { function: entries.map(([key, item]) => [this.of(key, form.key), this.of(unboxed(item), form.of)]) };
      }
      case "option":
        return datum === null ? form.none : this.of(datum, form.of);
      case "union": {
        const { variant, arguments: items = [] } = asForm(datum, "variant");
        const found = form.variants.find(({ id }) => id === variant);
        if (found === undefined) throw new NoImage();
        return this.#ofVariant(items, found);
      }
    }
  }

  /** @param atom undefined for the second member that an enum of one atom gets */
  #ofStray(atom: Atom | undefined, possible: Atom): Atom {
    if (this.strays === "refused") throw new NoImage();
    if (this.strays === "replaced") return possible;
    let text = "other";
    while (this.#taken.has(text)) text += "_";
    return atom ?? ("string" in possible ? { string: text } : { variant: text });
  }

  #ofItems(items: readonly Datum[], form: Representation): Datum[] {
    return form.kind === "nothing" && this.strays === "replaced" ? [] : items.map((item) => this.of(item, form));
  }

  #ofVariant(items: readonly Datum[], { of: whole, stores }: Variant): Datum {
    const stored = (item: Datum | undefined, form: Representation): Datum => {
      if (item !== undefined) return this.of(item, form);
      if (form.kind !== "atom") throw new NoImage();
      return present(form.possible[0]);
    };
    if (stores === "value" || whole.kind !== "record") return stored(items[0], whole);
    return { record: whole.fields.map(({ name, of }) => [name, stored(items[stores.indexOf(name)], of)]) };
  }
}
