import { UNSET, type Value } from "../values/index.js";
import type { Probe } from "./probes.js";
import type { ValueSite } from "./site.js";

/*
 * Recent values of sites, by the values of their inputs and of the whole variables that they reach. It takes one step
 * where a tree takes several, and it serves a site that rests. An entry of the direct-mapped table is the number of
 * a site, its value, and its key. A site with a longer key has one entry of its own.
 */

const ENTRY = 8;
export const MAX_KEY = ENTRY - 2;
const BITS = 15;

export class Recent {
  readonly #table = new Int32Array(ENTRY << BITS);
  readonly #key: number[] = [];

  /** `inputs`: the values of the inputs, if they are not in their cells. Returns `UNSET` if there is no entry. */
  get(site: ValueSite, inputs: readonly Value[] | undefined): Value {
    const key = this.#key;
    const at = this.#locate(site, inputs);
    const table = site.entry ?? this.#table;
    if (table[at] !== site.number) return UNSET;
    for (let index = 0; index < site.keyLength; index++) if (table[at + 2 + index] !== key[index]) return UNSET;
    return table[at + 1] as Value;
  }

  set(site: ValueSite, value: Value): void {
    const key = this.#key;
    const at = this.#locate(site, undefined);
    const table = site.entry ?? this.#table;
    table[at] = site.number;
    table[at + 1] = value;
    for (let index = 0; index < site.keyLength; index++) table[at + 2 + index] = key[index] as Value;
  }

  #locate({ number, inputs, variables, entry }: ValueSite, given: readonly Value[] | undefined): number {
    const key = this.#key;
    let hash = number;
    let length = 0;
    for (; length < inputs.length; length++) {
      const word = (given === undefined ? inputs[length]?.value : given[length]) as Value;
      key[length] = word;
      hash = (Math.imul(hash, 0x85eb_ca6b) + word) | 0;
    }
    for (let index = 0; index < variables.length; index++) {
      const variable = variables[index] as Probe;
      const word = variable.source[variable.key] as Value;
      key[length++] = word;
      hash = (Math.imul(hash, 0x85eb_ca6b) + word) | 0;
    }
    return entry === undefined ? (Math.imul(hash ^ (hash >>> 15), 0x9e37_79b1) >>> (32 - BITS)) * ENTRY : 0;
  }
}
