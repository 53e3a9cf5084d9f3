import type { Value } from "../values/index.js";

/*
 * Remembers which actions have no successor because of the value of one variable, such as `pc`. One look then skips
 * them all. A variable has a direct-mapped table. An entry is a value, and a bit for each action.
 */

/** A table starts small, for the processor's cache. It grows when it has replaced as many entries as it has. */
const FIRST_BITS = 10;
const GROWTH_BITS = 2;
const MAX_WORDS = 1 << 20;

interface Table {
  readonly variable: number;
  bits: number;
  entries: Int32Array;
  replaced: number;
}

export class DisabledActions {
  readonly #now: Int32Array;
  /** The actions that are known to be disabled in the state of the last `look`. */
  readonly #mask: Int32Array;
  readonly #tables: Table[] = [];
  readonly #byVariable: (Table | undefined)[];
  /** The words by which all tables together may still grow. */
  #room: number;

  constructor(now: Int32Array, actions: number, maxBytes: number) {
    this.#room = maxBytes / 4;
    this.#now = now;
    this.#byVariable = Array.from(now, () => undefined);
    this.#mask = new Int32Array((actions + 31) >> 5);
  }

  /** Looks up the values in `now`. */
  look(): void {
    const mask = this.#mask;
    const words = mask.length;
    const tables = this.#tables;
    for (let word = 0; word < words; word++) mask[word] = 0;
    for (let index = 0; index < tables.length; index++) {
      const { variable, bits, entries } = tables[index] as Table;
      const value = this.#now[variable] as Value;
      const at = slotOf(value, bits) * (words + 1);
      if (entries[at] !== value) continue;
      for (let word = 0; word < words; word++) mask[word] = (mask[word] as number) | (entries[at + 1 + word] as number);
    }
  }

  has(action: number): boolean {
    return ((this.#mask[action >> 5] as number) & (1 << (action & 31))) !== 0;
  }

  /** Notes that the value of a variable in `now` disables an action. */
  add(action: number, variable: number): void {
    const size = this.#mask.length + 1;
    const table = this.#byVariable[variable] ?? this.#addTable(variable, size);
    if (table.replaced > 1 << table.bits) this.#grow(table);
    const { bits, entries } = table;
    const value = this.#now[variable] as Value;
    const at = slotOf(value, bits) * size;
    if (entries[at] !== value) {
      table.replaced += 1;
      for (let word = 0; word < size; word++) entries[at + word] = word === 0 ? value : 0;
    }
    entries[at + 1 + (action >> 5)] = (entries[at + 1 + (action >> 5)] as number) | (1 << (action & 31));
  }

  #addTable(variable: number, size: number): Table {
    const table = { variable, bits: FIRST_BITS, entries: new Int32Array(size << FIRST_BITS), replaced: 0 };
    this.#tables.push(table);
    this.#byVariable[variable] = table;
    return table;
  }

  /** A larger table starts empty. */
  #grow(table: Table): void {
    const words = table.entries.length << GROWTH_BITS;
    table.replaced = 0;
    if (words > MAX_WORDS || words > this.#room) return;
    this.#room -= words - table.entries.length;
    table.bits += GROWTH_BITS;
    table.entries = new Int32Array(words);
  }
}

function slotOf(value: Value, bits: number): number {
  return Math.imul(value, 0x9e37_79b1) >>> (32 - bits);
}
