import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { isTemporary } from "../../../core/model/analysis/scopes.js";
import type { Channel, Type, Variable } from "../../../core/model/ir.js";
import { membersOf, type Program } from "../../../core/model/program/program.js";
import { withBoundsFor } from "../../../core/model/values/bounded-types.js";
import { hasType, MAX_SET_SIZE, sizeOf } from "../../../core/model/values/domain.js";
import type { Value } from "../../../core/model/values/value.js";
import type { Nodes } from "../../abi/stored-layout.js";
import { hasInterned, isOrdered, isWide, toWholeWords, widthOf } from "./value-encoding.js";

/*
 * The layout of a state. A state is `words` 32-bit words in memory, least significant byte first. Each variable has the
 * bits of its type (value-encoding.ts). Variables of more than 32 bits begin at a word. The others, widest first, go
 * into the first word with enough room. Unused bits are 0, so that equal states have equal words.
 *
 * The search stores packed states. A small state is its own packed state. In a large one, all but the last words are
 * cut into *chunks*. The packed state holds the node number of each chunk in the heap (compiler/values/intern.ts), then
 * the remaining words. A step changes few chunks, and most chunks recur in other states, so packed states are much
 * smaller and nodes are few (Holzmann, "State compression in SPIN: recursive indexing and compression training runs",
 * 1997).
 *
 * Temporaries are in no state. They have *scratch* words behind it, only in the frames in which a step runs. A step
 * assigns a temporary before it reads it, so these words may hold anything otherwise.
 */

/** Words of a state that a packed state stores as one heap node. */
export interface Chunk {
  readonly first: number;
  readonly words: number;
}

/** The largest states without chunks, in words: if variables are interned, so that a heap exists anyway, and if not. */
const MAX_WHOLE_WITH_HEAP = 4;
const MAX_WHOLE = 8;
const TAIL_WORDS = 2;
/** An 8-byte read at the end of a state does not reach the scratch words. */
const PADDING_WORDS = 2;

/** The widest variable in bits. Positions of bits have to fit in 32-bit numbers. */
const MAX_WIDTH = 2 ** 30;

/** The position and type of a variable. `bit` counts from the start of the state. */
export interface Slot {
  readonly type: Type;
  readonly bit: number;
}

export interface Layout {
  readonly words: number;
  /** The chunks cover the first words, in order. */
  readonly chunks: readonly Chunk[];
  readonly packed: number;
  readonly scratch?: Chunk | undefined;
  /** In the order of `Model.variables`. */
  readonly slots: readonly Slot[];
}

/** @throws Unsupported if a variable has no fixed number of bits */
export function layoutOf(program: Program, storedAs = (type: Type): Type => type): Layout {
  const { model } = program;
  const types = model.variables.map((variable) => storedAs(slotType(variable, program)));
  // The width is NaN for infinitely many keys whose values have no bits.
  const tooWide = model.variables.find((_, slot) => !(widthOf(present(types[slot])) <= MAX_WIDTH));
  if (tooWide !== undefined) throw new Unsupported("a variable of more than 128 MiB", tooWide.span);
  const slots = new Array<Slot>(types.length);
  const temporaries = [...(program.blanks?.keys() ?? [])];
  const stored = [...types.keys()].filter((slot) => !temporaries.includes(slot));
  const order = stored.sort((a, b) => widthOf(present(types[b])) - widthOf(present(types[a])));
  const free: { bit: number; room: number }[] = [];
  let end = 0;
  for (const slot of order) {
    const type = present(types[slot]);
    const width = widthOf(type);
    const gap = width > 32 ? undefined : free.find(({ room }) => room >= width);
    if (gap !== undefined) {
      slots[slot] = { type, bit: gap.bit };
      gap.bit += width;
      gap.room -= width;
      continue;
    }
    slots[slot] = { type, bit: end };
    const next = end + toWholeWords(width);
    if (!isWide(type)) free.push({ bit: end + width, room: next - end - width });
    end = next;
  }
  const words = Math.max(1, end / 32);
  const chunks =
    words > (types.some(hasInterned) ? MAX_WHOLE_WITH_HEAP : MAX_WHOLE) ? chunksOf(words - TAIL_WORDS) : [];
  const packed = chunks.length === 0 ? words : chunks.length + TAIL_WORDS;
  if (temporaries.length === 0) return { words, chunks, packed, slots };
  const scratch = { first: words + PADDING_WORDS, words: 0 };
  for (const slot of temporaries) {
    const type = present(types[slot]);
    slots[slot] = { type, bit: 32 * (scratch.first + scratch.words) };
    scratch.words += toWholeWords(widthOf(type)) / 32;
  }
  return { words, chunks, packed, slots, scratch };
}

/** Returns the words of a state with its scratch words. */
export function frameWordsOf({ words, scratch }: Layout): number {
  return scratch === undefined ? words : scratch.first + scratch.words;
}

export function isScratch({ bit }: Slot, { scratch }: Layout): boolean {
  return scratch !== undefined && bit >= 32 * scratch.first;
}

function chunksOf(words: number): readonly Chunk[] {
  const count = chunkCount(words);
  return Array.from({ length: count }, (_, at) => {
    const first = Math.floor((at * words) / count);
    return { first, words: Math.floor(((at + 1) * words) / count) - first };
  });
}

/** Short chunks recur more often. With at most two, a packed state fits in two 64-bit words of the search. */
function chunkCount(words: number): number {
  if (words <= 3) return 1;
  return words <= 16 ? 2 : Math.ceil(words / Math.ceil(Math.sqrt(words)));
}

/** Returns the type that defines a variable's encoding. A channel's mailboxes are sequences with its bound. */
function slotType(variable: Variable, program: Program): Type {
  const { role, span } = variable;
  if (role.kind === "channel") return mailboxType(present(program.model.channels[role.channel]));
  const type = withMemberKeys(variable, program);
  if (role.kind === "pc" && type.kind === "function" && sizeOf(type.key) > MAX_SET_SIZE)
    throw new Unsupported("a process whose members have a type of more than a million values", span);
  // The assignment of one entry of a sparse map would read the others.
  const isByMember = isTemporary(variable) && keysOf(variable, program) !== undefined;
  return isByMember && type.kind === "function" ? { ...type, isDense: true } : type;
}

/**
 * Fits the keys to the members of a process, which may lie outside the static type. If they are ints, the keys are the
 * range from the least member to the greatest.
 */
function withMemberKeys(variable: Variable, program: Program): Type {
  const { type, span } = variable;
  const members = keysOf(variable, program);
  if (type.kind !== "function" || members === undefined) return type;
  const numbers = members.filter((key) => typeof key === "number");
  if (numbers.length === 0) {
    const key = members.reduce<Type>((own, each) => (hasType(each, own) ? own : withBoundsFor(each, own)), type.key);
    if (members.every((member) => hasType(member, key))) return { ...type, key };
    throw new Unsupported("functions with different keys in one expression", span);
  }
  const key: Type = { kind: "range", low: Math.min(...numbers), high: Math.max(...numbers) };
  return { ...type, key: type.key.kind === "option" ? { kind: "option", of: key } : key };
}

/** The bound is part of the type only if the messages are in the order of a flat sequence's elements. */
function mailboxType({ key, message, max, order, lossy }: Channel): Type {
  const isFlat = (!ORDERS[order].isSorted && !lossy) || isOrdered(message);
  const mailbox: Type = { kind: "seq", of: message, max: isFlat ? max : undefined };
  return key === undefined ? mailbox : { kind: "function", key, value: mailbox };
}

/** Writes the packed form of a whole state. Returns `to`. */
export function packChunks(whole: Uint32Array, { chunks, words, packed }: Layout, nodes: Nodes, to: Uint32Array) {
  for (const [at, chunk] of chunks.entries())
    to[at] = nodes.intern(whole.slice(chunk.first, chunk.first + chunk.words));
  to.set(whole.subarray(words - packed + chunks.length), chunks.length);
  return to;
}

/** Returns the keys of a pc or a local, if it is a function. They may be fewer than the values of the key type. */
export function keysOf({ role }: Variable, program: Program): readonly Value[] | undefined {
  if (role.kind !== "pc" && role.kind !== "local") return undefined;
  if (present(program.model.processes[role.process]).parameter === undefined) return undefined;
  return membersOf(role.process, program);
}
