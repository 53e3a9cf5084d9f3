import { NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import type { Field, StoredLayout } from "../../abi/stored-layout.js";
import type { MemoryViews } from "../../wasm/memory.js";

/** A state in two parts. Two states with equal parts differ at most in repeats of messages. */
export interface SplitState {
  /** All bits of the state but those of the sets. */
  readonly rest: string;
  /** One bit for each pair of a mailbox and a message. */
  readonly messages: bigint;
}

/** A word of a state that is the node of a mailbox. */
interface Mailbox {
  /** Words per message. */
  readonly words: number;
  readonly bitsByMessage: Map<string, bigint>;
  readonly bitsByNode: Map<number, bigint>;
}

/** Reads packed states in the memory of compiled code. Its heap must keep all nodes. */
export class StateSplitter {
  /** By the index of their word. */
  readonly #mailboxes: (Mailbox | undefined)[] = [];
  #messageCount = 0n;

  /** @param sets the names of the variables that are sets of messages */
  constructor(
    readonly layout: StoredLayout,
    sets: readonly string[],
    readonly views: MemoryViews,
  ) {
    for (const field of layout.variables) if (sets.includes(field.name)) this.#addMailboxes(field);
  }

  split(packed: readonly number[]): SplitState {
    const { chunks } = this.layout;
    const whole: number[] = [];
    for (const [at, word] of packed.entries()) {
      if (at < chunks.length) for (const inner of this.wordsOf(word)) whole.push(inner);
      else whole.push(word);
    }
    const halves: number[] = [];
    let messages = 0n;
    for (const [at, word] of whole.entries()) {
      const mailbox = this.#mailboxes[at];
      if (mailbox === undefined) halves.push(word & 0xffff, word >>> 16);
      else messages |= mailbox.bitsByNode.get(word) ?? this.#addNode(mailbox, word);
    }
    return { rest: String.fromCharCode(...halves), messages };
  }

  wordsOf(node: number): Int32Array {
    const start = node + NODE_HEADER / 4;
    return this.views.words.subarray(start, start + this.views.get(4 * node + WORD_COUNT));
  }

  /** A mailbox in any other form stays in the rest, which only covers less. */
  #addMailboxes({ bit, form: { node, row, head, width } }: Field): void {
    if (node !== undefined && width === 32 && bit % 32 === 0)
      this.#mailboxes[bit / 32] = { words: node.words, bitsByMessage: new Map(), bitsByNode: new Map() };
    if (row === undefined || head !== undefined) return;
    for (let at = 0; at < row.count; at++) this.#addMailboxes({ bit: bit + row.bit + at * row.stride, form: row.form });
  }

  #addNode({ words, bitsByMessage, bitsByNode }: Mailbox, node: number): bigint {
    const all = this.wordsOf(node);
    let bits = 0n;
    for (let at = 0; at < all.length; at += words) {
      const message = all.subarray(at, at + words).join();
      const bit = bitsByMessage.getOrInsertComputed(message, () => 1n << this.#messageCount++);
      bits |= bit;
    }
    bitsByNode.set(node, bits);
    return bits;
  }
}
