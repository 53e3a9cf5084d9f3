import { Set as ImmutableSet, List } from "immutable";
import { present } from "../../../../../core/base/present.js";
import type { Datum } from "../../../../../core/contracts/datum.js";
import { countWork } from "../../../../../core/interpreter/semantics/work.js";
import { type Type, unwrapped } from "../../../../../core/model/ir.js";
import { functionOf, sizeOf, valuesOf } from "../../../../../core/model/values/domain.js";
import { denseFunction, itemTypes, product, type Value } from "../../../../../core/model/values/value.js";
import type { Random } from "../../../../../speed/search/walk/random-walk.js";
import type { Size } from "../../../problem.js";
import type { Bound } from "../../translate/bounds.js";
import type { Representation, Variant } from "../../translate/representation.js";
import type { Translation } from "../../translate/translation.js";
import { Images, isSame, NoImage } from "../images.js";

/* The values of the translator's types at one size. The declared types can have more. */

type FormOf<Kind> = Representation & { readonly kind: Kind };

/** Drawing a value, or mapping it, takes as long as this many nodes for each of its parts. */
const VALUE_NODES = 4;
/** The most elements of a drawn collection. */
export const MAX_ELEMENTS = 5000;

/** Has no image for a number outside the bounds that the translator has inferred. */
export class Forms extends Images {
  constructor(
    readonly translation: Translation,
    words: readonly string[],
    readonly size: Size,
  ) {
    super(translation, words, "refused");
  }

  override of(datum: Datum, form: Representation): Datum {
    countWork(VALUE_NODES);
    if (form.kind === "integer") {
      const [low, high] = this.boundsOf(form);
      if (typeof datum !== "number" || datum < low || datum > high) throw new NoImage();
    }
    return super.of(datum, form);
  }

  boundsOf(form: FormOf<"integer" | "element">): readonly [low: number, high: number] {
    if (form.kind === "integer") return [this.#numberOf(form.lo) ?? -Infinity, this.#numberOf(form.hi) ?? Infinity];
    const { size, elements } = present(this.translation.sorts.find(({ name }) => name === form.sort));
    return [1, size === undefined ? elements.length : present(this.size[size])];
  }

  #numberOf(bound: Bound | undefined): number | undefined {
    if (bound === undefined) return undefined;
    let total = bound.offset;
    for (const [{ id }, factor] of bound.factors) total += factor * present(this.size[id]);
    return total;
  }

  /** Returns the number of values. */
  count(form: Representation): number {
    switch (form.kind) {
      case "nothing":
        return 0;
      case "boolean":
        return 2;
      case "integer":
      case "element": {
        const [low, high] = this.boundsOf(form);
        return Math.max(0, high - low + 1);
      }
      case "atom":
        return form.possible.length;
      case "set":
        return 2 ** this.count(form.of);
      case "sequence":
        return this.count(form.of) === 0 ? 1 : Infinity;
      case "tuple":
      case "record": {
        const counts = itemsOf(form).map((item) => this.count(item));
        return counts.includes(0) ? 0 : counts.reduce((total, count) => total * count, 1);
      }
      case "function":
      case "map": {
        const entries = this.count(form.of) + Number(form.kind === "map");
        return entries === 1 ? 1 : entries ** this.count(form.key);
      }
      case "option":
        return 1 + this.count(form.of);
      case "union":
        return form.variants.reduce((total, { of }) => total + this.count(of), 0);
    }
  }
}

const itemsOf = (form: FormOf<"tuple" | "record">) =>
  form.kind === "tuple" ? form.items : form.fields.map(({ of }) => of);

function argumentsOf({ of, stores }: Variant): readonly Representation[] {
  if (stores === "value") return [of];
  return of.kind === "record" ? of.fields.flatMap((field) => (stores.includes(field.name) ? field.of : [])) : [];
}

/** Draws values. They are small, so that they often meet, or else near one number. */
export class Draws {
  constructor(
    readonly forms: Forms,
    readonly random: Random,
    readonly near: number | undefined,
    /** True if the outermost collections get more elements than that number. */
    readonly isLong: boolean,
  ) {}

  /**
   * @param form it has a value
   * @param type the declared one
   * @param isInner true inside a collection, where other collections stay small
   */
  value(form: Representation, type: Type, isInner = false): Value {
    countWork(VALUE_NODES);
    const compound = (items: readonly Representation[], variant = 0): Value => {
      const values = itemTypes(type, variant).map((of, at) => this.value(present(items[at]), of, isInner));
      return product(type, variant, values);
    };
    const variantOf = (id: string) => asKind(type, "variants").variants.findIndex(({ name }) => name === id);
    switch (form.kind) {
      case "nothing":
      case "boolean":
        return this.random.oneOf([false, true]);
      case "integer":
      case "element":
        return this.#integer(...this.forms.boundsOf(form));
      case "atom": {
        const wanted = this.random.oneOf(form.possible);
        return compound(
          [],
          variantOf(present(this.forms.translation.atoms.find(({ atom }) => isSame(atom, wanted))).id),
        );
      }
      case "set":
        return ImmutableSet(this.#elements(form.of, asKind(type, "set").of, isInner));
      case "sequence":
        return List(this.#items(form.of, asKind(type, "seq").of, this.#length(isInner)));
      case "tuple":
        return compound(form.items);
      case "record": {
        const { fields } = asKind(type, "record");
        return compound(fields.map(({ name }) => present(form.fields.find(({ id }) => id === name)).of));
      }
      case "function":
      case "map":
        return this.#function(form, asKind(type, "function"), isInner);
      case "option": {
        const isNone = this.forms.count(form.of) === 0 || this.random.below(4) === 0;
        return isNone ? null : this.value(form.of, unwrapped(type), isInner);
      }
      case "union": {
        const variant = this.random.oneOf(form.variants.filter(({ of }) => this.forms.count(of) > 0));
        return compound(argumentsOf(variant), variantOf(variant.id));
      }
    }
  }

  #integer(low: number, high: number): number {
    const { random, near } = this;
    const small = Math.max(low, Math.min(high - 3, 0)) + random.below(Math.min(high - low + 1, 4));
    const wanted =
      near !== undefined && random.below(4) > 0
        ? this.random.oneOf([near, near, near + 1, near + 1, near - 1, -near])
        : this.random.oneOf([small, small, small, small, low, high, -1 - random.below(3), random.below(12)]);
    return Number.isFinite(wanted) && low <= wanted && wanted <= high ? wanted + 0 : small;
  }

  #length(isInner: boolean): number {
    const { near = Infinity } = this;
    if (isInner) return this.random.below(4);
    return near < MAX_ELEMENTS && this.isLong ? near + 1 : this.random.oneOf([0, 1, 1, 2, 2, 3, 3, 5]);
  }

  #items(form: Representation, type: Type, length: number): readonly Value[] {
    return this.forms.count(form) === 0 ? [] : Array.from({ length }, () => this.value(form, type, true));
  }

  #elements(form: Representation, type: Type, isInner: boolean): readonly Value[] {
    const count = this.forms.count(form);
    const mayBeFull = count === sizeOf(type) && count <= (isInner ? 4 : form.kind === "element" ? MAX_ELEMENTS : 32);
    if (mayBeFull && (this.isLong || this.random.below(4) === 0)) return valuesOf(type);
    const length = this.#length(isInner);
    if (form.kind !== "integer" || length < 4) return this.#items(form, type, length);
    const [low, high] = this.forms.boundsOf(form);
    const first = Math.max(low, Math.min(1, high - length + 1));
    return Array.from({ length: Math.min(length, count) }, (_, at) => first + at);
  }

  #function(form: FormOf<"function" | "map">, type: Type & { readonly kind: "function" }, isInner: boolean): Value {
    const entry = (): Value => {
      if (form.kind === "function") return this.value(form.of, type.value, true);
      const stored = unwrapped(type.value);
      if (!form.isBoxed) return this.value(form.of, stored, true);
      return product(stored, 0, [this.value(form.of, present(itemTypes(stored)[0]), true)]);
    };
    if (form.kind === "function" && sizeOf(type.key) > MAX_ELEMENTS) throw new TooLarge();
    const keys = form.kind === "function" ? valuesOf(type.key) : this.#elements(form.key, type.key, isInner);
    const defined = this.forms.count(form.of) === 0 ? [] : keys;
    countWork(defined.length);
    // A statement about all entries is rarely true of independent ones.
    const common = defined.length > 0 && this.random.below(4) === 0 ? entry() : undefined;
    const table = denseFunction(defined.map((key) => [key, common === undefined ? entry() : common]));
    return functionOf(type.key, table.entries);
  }
}

export class TooLarge extends Error {}

function asKind<Kind extends Type["kind"]>(type: Type, kind: Kind): Type & { readonly kind: Kind } {
  if (type.kind !== kind) throw new Error(`internal error: a ${type.kind} is declared for a ${kind}`);
  return type as Type & { readonly kind: Kind };
}
