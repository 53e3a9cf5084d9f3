import { present } from "../../../core/base/present.js";
import { KEY_GAP } from "../../../core/contracts/memory/buffers.js";
import { keysOf, type Place, withKeys } from "../../../core/model/analysis/cells.js";
import type { Builder } from "../../../core/model/build/terms.js";
import { componentsOf, type Expr, type Pattern, type Type, unwrapped } from "../../../core/model/ir.js";
import { INT, WILDCARD } from "../../../core/model/terms.js";

export interface Write extends Place {
  readonly value: Expr;
}

/** Encodes writes as values. Places that differ only in their keys share a variant. */
export class Writes {
  readonly type: Type;
  /** By variant. */
  readonly #places: readonly Place[];

  constructor(
    readonly t: Builder,
    places: readonly Place[],
  ) {
    this.#places = [...new Map(places.map((place) => [this.#variantOf(place).name, place])).values()];
    this.type = { kind: "variants", name: "a write", variants: this.#places.map((place) => this.#variantOf(place)) };
  }

  #variantOf({ slot, path }: Place) {
    let { name, type } = present(this.t.variables[slot]);
    const keys: Type[] = [];
    for (const access of path) {
      const whole = unwrapped(type);
      const field = whole.kind === "record" && access.kind === "field" ? whole.fields[access.field] : undefined;
      if (field === undefined) keys.push(whole.kind === "function" ? whole.key : INT);
      name += field ? `.${field.name}` : KEY_GAP;
      type = field?.type ?? present(componentsOf(whole).at(-1));
    }
    return { name, fields: [...keys, type].map((each, at) => ({ name: `part${at}`, type: each })) };
  }

  encode(write: Write): Expr {
    const { name, fields } = this.#variantOf(write);
    const variant = this.#places.findIndex((place) => this.#variantOf(place).name === name);
    if (variant < 0) throw new Error(`internal error: no buffer has a place for ${name}`);
    const parts = [...keysOf(write), write.value].map((part, at) => this.t.check(part, present(fields[at]).type));
    return this.t.node("variant", this.type, { variant, arguments: parts });
  }

  /** Returns the arms of a `match` on a write. A variant for which `build` returns undefined has none. */
  arms<Body>(build: (write: Write) => Body | undefined): { readonly pattern: Pattern; readonly body: Body }[] {
    return this.#places.flatMap((place, variant) => {
      const names = this.#variantOf(place).fields.map(({ type }) => this.t.name(type));
      const parts = names.map(({ value }) => value);
      const next = () => present(parts.shift());
      const body = build({ ...withKeys(place, next), value: next() });
      const pattern: Pattern = { kind: "variant", variant, arguments: names.map((name) => name.pattern) };
      return body === undefined ? [] : [{ pattern, body }];
    });
  }

  match(subject: Expr, build: (write: Write) => Expr | undefined, otherwise: Expr): Expr {
    const arms = [...this.arms(build), { pattern: WILDCARD, body: otherwise }];
    return this.t.node("match", otherwise.type, { subject, arms });
  }
}
