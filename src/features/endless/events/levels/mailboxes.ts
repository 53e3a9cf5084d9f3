import { present } from "../../../../core/base/present.js";
import type { Form } from "../../../../speed/abi/stored-layout.js";
import { type EventCode, type EventModule, MAX_INTERNED, NODE, TooWide } from "./event-code.js";

/* Counts and forgets the messages of an unpacked state. */

interface Mailbox {
  readonly bit: number;
  readonly form: Form;
  readonly isForgettable: boolean;
}

/** Returns undefined if the mailboxes of a channel have no fixed places, as in a sparse map. */
export function listMailboxes({ split, layout }: EventModule): readonly Mailbox[] | undefined {
  const all: Mailbox[] = [];
  for (const { name, hasKey, isForgettable } of split.channels) {
    const { bit, form } = present(layout.variables.find((each) => each.name === name));
    const row = hasKey ? form.row : { bit: 0, form, count: 1, stride: 0 };
    if (row === undefined) return undefined;
    for (let at = 0; at < row.count; at++)
      all.push({ bit: bit + row.bit + at * Number(row.stride), form: row.form, isForgettable });
  }
  const isReadable = ({ form, bit, isForgettable }: Mailbox): boolean =>
    form.node ? bit % 32 === 0 : !isForgettable && form.head !== undefined;
  return all.every(isReadable) ? all : undefined;
}

export class Mailboxes {
  /** The messages of the state that cannot be forgotten. */
  fixed = 0;
  readonly #all: readonly Mailbox[];
  /** For each of the others, the index of its mailbox and its word. */
  readonly #boxes: number[] = [];
  readonly #places: number[] = [];
  /** Indices into these, in rising order. */
  readonly #kept: number[] = [];

  constructor(readonly code: EventCode) {
    this.#all = present(listMailboxes(code.module));
  }

  /** The messages that can be forgotten. */
  get forgettable(): number {
    return this.#boxes.length;
  }

  /** Lists the messages of the unpacked state. */
  read(): void {
    const { words, module } = this.code;
    this.fixed = 0;
    this.#boxes.length = 0;
    this.#places.length = 0;
    for (let box = 0; box < this.#all.length; box++) {
      const { bit, form, isForgettable } = this.#all[box] as Mailbox;
      if (form.node === undefined) {
        const head = present(form.head);
        this.fixed += bitsAt(words, 32 * module.whole + bit + head.bit, head.form.width);
        continue;
      }
      const node = words[module.whole + bit / 32] as number;
      const size = words[node + NODE.count] as number;
      if (!isForgettable) this.fixed += size / form.node.words;
      for (let at = 0; isForgettable && at < size; at += form.node.words) {
        this.#boxes.push(box);
        this.#places.push(node + NODE.words + at);
      }
    }
  }

  /** Chooses the first way to keep so many of the messages. */
  keepFirst(count: number): void {
    this.#kept.length = count;
    for (let at = 0; at < count; at++) this.#kept[at] = at;
  }

  /** Chooses the next way, in dictionary order. Returns false after the last. */
  keepNext(): boolean {
    const kept = this.#kept;
    let at = kept.length - 1;
    while (at >= 0 && kept[at] === this.forgettable - kept.length + at) at--;
    if (at < 0) return false;
    for (let next = (kept[at] as number) + 1; at < kept.length; at++) kept[at] = next++;
    return true;
  }

  /** Forgets all messages but the chosen ones. Returns the word of the packed state. */
  forget(): number {
    const { code } = this;
    const { whole, scratch } = code.module;
    const kept = this.#kept;
    for (let box = 0, next = 0; box < this.#all.length; box++) {
      const { bit, form, isForgettable } = this.#all[box] as Mailbox;
      if (!isForgettable) continue;
      const { words } = code;
      const width = present(form.node).words;
      let size = 0;
      for (; next < kept.length && this.#boxes[kept[next] as number] === box; next++) {
        if (size + width > MAX_INTERNED) throw new TooWide();
        const place = this.#places[kept[next] as number] as number;
        for (let word = 0; word < width; word++) words[scratch + size++] = words[place + word] as number;
      }
      const node = code.intern(size);
      code.words[whole + bit / 32] = node;
    }
    return code.pack();
  }
}

function bitsAt(words: Int32Array, bit: number, width: number): number {
  const low = words[Math.floor(bit / 32)] as number;
  const high = words[Math.floor(bit / 32) + 1] as number;
  const shift = bit % 32;
  return ((low >>> shift) | (shift === 0 ? 0 : high << (32 - shift))) & (2 ** width - 1);
}
