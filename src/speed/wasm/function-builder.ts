import { Bytes } from "./bytes.js";
import {
  type Atomic,
  atomic,
  type MemoryAccess,
  memory,
  type Plain,
  plain,
  type ValueType,
  type Vector,
  valueTypes,
  vector,
} from "./opcodes.js";
import { requireAffordable, requireSizes } from "./size-limits.js";

/** A parameter or local of the function being written. */
export interface Local {
  readonly index: number;
  readonly type: ValueType;
}

/** One local for each type. */
export type Locals<Types extends readonly ValueType[]> = { readonly [At in keyof Types]: Local };

/** A global variable of the module. */
export interface Global {
  readonly index: number;
  readonly type: ValueType;
}

/** The target of a branch: the end of a block or `if`, or the start of a loop. Valid only inside it. */
export interface Label {
  readonly depth: number;
}

export interface Callee {
  readonly index: number;
  /** Undefined if it is imported. */
  readonly code?: Pick<Code, "calls">;
}

/** Tells the engine which way the `if` or `br_if` at an offset usually goes. */
export interface BranchHint {
  readonly offset: number;
  readonly isLikely: boolean;
}

/** The type of the value that a block leaves on the stack. */
export type BlockType = ValueType | "none";

/**
 * The body of one function, written one instruction at a time in stack-machine order: operands first. The engine
 * validates types when it compiles the module. All writing methods return `this`.
 */
export class Code<Parameters extends readonly ValueType[] = readonly ValueType[]> {
  readonly #bytes = new Bytes();
  readonly #locals: ValueType[] = [];
  readonly #free = new Map<ValueType, Local[]>();
  readonly parameters: Locals<Parameters>;
  #depth = 0;
  #blocks = 0;
  /** The callee of each call that is written. */
  readonly calls: Callee[] = [];
  /** See `hint`. An offset counts from the first instruction. */
  readonly #hints: BranchHint[] = [];
  /** For each open block, outermost first: the keys marked directly in it, not in a block inside it. */
  readonly #marks: Set<unknown>[] = [new Set()];

  /** `inEachIteration` writes the first instructions of each loop. */
  constructor(
    parameters: Parameters,
    private readonly inEachIteration?: (code: Code) => void,
  ) {
    this.parameters = parameters.map((type, index) => ({ type, index })) as Locals<Parameters>;
  }

  get size(): number {
    return this.#bytes.length;
  }

  /** Replaces the instructions between two earlier values of `size` by `nop`. */
  erase(from: number, to: number): void {
    this.#bytes.view().fill(NOP, from, to);
  }

  /** The number of parameters and locals. */
  get localCount(): number {
    return this.parameters.length + this.#locals.length;
  }

  /** Returns a local. If it was released before, it still holds its old value. */
  local(type: ValueType): Local {
    const known = this.#free.get(type)?.pop();
    if (known !== undefined) return known;
    this.#locals.push(type);
    return { index: this.parameters.length + this.#locals.length - 1, type };
  }

  locals<const Types extends readonly ValueType[]>(...types: Types): Locals<Types> {
    return types.map((type) => this.local(type)) as Locals<Types>;
  }

  /** Frees locals for reuse by `local`. */
  release(...locals: readonly Local[]): this {
    for (const local of locals) this.#free.getOrInsert(local.type, []).push(local);
    return this;
  }

  /**
   * Returns true if the key was marked at a point that dominates this one, and otherwise marks it here. An earlier
   * point dominates this one if its block is still open: branches lead only to ends of blocks and starts of loops.
   */
  hasDominatingMark(key: unknown): boolean {
    if (this.#marks.some((each) => each.has(key))) return true;
    this.#marks.at(-1)?.add(key);
    return false;
  }

  op(...instructions: readonly Plain[]): this {
    for (const name of instructions) this.#bytes.byte(plain[name]);
    return this;
  }

  /** Pushes a constant, any integer from -2^31 to 2^32 - 1. */
  i32(value: number): this {
    this.#bytes.byte(0x41);
    this.#bytes.signed32(value);
    return this;
  }

  i64(value: bigint | number): this {
    this.#bytes.byte(0x42);
    this.#bytes.signed(BigInt.asIntN(64, BigInt(value)));
    return this;
  }

  f64(value: number): this {
    this.#bytes.byte(0x44);
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, value, true);
    this.#bytes.all(new Uint8Array(view.buffer));
    return this;
  }

  get(local: Local): this {
    return this.#writeIndexed(0x20, local.index);
  }

  set(local: Local): this {
    return this.#writeIndexed(0x21, local.index);
  }

  tee(local: Local): this {
    return this.#writeIndexed(0x22, local.index);
  }

  getGlobal(global: Global): this {
    return this.#writeIndexed(0x23, global.index);
  }

  setGlobal(global: Global): this {
    return this.#writeIndexed(0x24, global.index);
  }

  /** Loads or stores at the address on the stack plus `offset` bytes. For a store, the value is above the address. */
  memory(access: MemoryAccess, offset = 0): this {
    const [opcode, alignment] = memory[access];
    this.#bytes.byte(opcode);
    this.#bytes.unsigned(alignment);
    this.#bytes.unsigned(offset);
    return this;
  }

  /** Runs an atomic instruction at the address on the stack, with its operands above. */
  atomic(instruction: Atomic, offset = 0): this {
    this.#bytes.all([0xfe, atomic[instruction], 2]);
    this.#bytes.unsigned(offset);
    return this;
  }

  vector(...instructions: readonly Vector[]): this {
    for (const name of instructions) {
      this.#bytes.byte(0xfd);
      this.#bytes.unsigned(vector[name]);
    }
    return this;
  }

  /** Loads two 64-bit lanes from the address on the stack. */
  vectorLoad(offset = 0): this {
    this.#bytes.all([0xfd, 0x00, 3]);
    this.#bytes.unsigned(offset);
    return this;
  }

  /** Stores the vector on the stack at the address below it. */
  vectorStore(): this {
    this.#bytes.all([0xfd, 0x0b, 3, 0]);
    return this;
  }

  call(callee: Callee): this {
    this.calls.push(callee);
    return this.#writeIndexed(0x10, callee.index);
  }

  block(type: BlockType, body: (label: Label) => void): this {
    return this.#writeBlock(0x02, type, body);
  }

  loop(type: BlockType, body: (label: Label) => void): this {
    return this.#writeBlock(0x03, type, (label) => {
      this.inEachIteration?.(this);
      body(label);
    });
  }

  if(type: BlockType, then: (label: Label) => void, otherwise?: (label: Label) => void): this {
    return this.#writeBlock(0x04, type, (label) => {
      then(label);
      if (otherwise === undefined) return;
      this.#bytes.byte(0x05);
      this.#marks.at(-1)?.clear();
      otherwise(label);
    });
  }

  /** Pops a condition, and pushes 0 if it is 0. Only otherwise does it run `right`, which pushes the result (i32). */
  andThen(right: () => void): this {
    return this.if("i32", right, () => this.i32(0));
  }

  /** The same, but pushes 1 unless the condition is 0. */
  orElse(right: () => void): this {
    return this.if("i32", () => this.i32(1), right);
  }

  /** Pops a condition, and returns from the function if it is not 0. The result is a constant or a local (i32). */
  returnIf(result?: number | Local): this {
    return this.if("none", () => {
      if (result !== undefined) this.push(result);
      this.op("return");
    });
  }

  /** Repeats the body until it branches to `exit`. A branch to `next` starts the body again. */
  repeat(body: (exit: Label, next: Label) => void): this {
    return this.block("none", (exit) => {
      this.loop("none", (next) => {
        body(exit, next);
        this.br(next);
      });
    });
  }

  /** Repeats the body for `at` from `first` up to, not including, `end`. All numbers are unsigned. */
  for(at: Local, first: number | Local, end: number | Local, body: (exit: Label) => unknown): this {
    return this.forStep(at, first, end, 1, body);
  }

  /** Like `for`, but adds `step` to `at` each time. */
  forStep(at: Local, first: number | Local, end: number | Local, step: number, body: (exit: Label) => unknown): this {
    if (first !== at) this.push(first).set(at);
    return this.loop("none", (next) => {
      this.get(at).push(end).op("i32.lt_u");
      this.if("none", (exit) => {
        body(exit);
        this.add(at, step).br(next);
      });
    });
  }

  /** Pushes a constant or a local (i32). */
  push(value: number | Local): this {
    return typeof value === "number" ? this.i32(value) : this.get(value);
  }

  /** Adds to a local (i32). */
  add(local: Local, amount: number | Local): this {
    return this.get(local).push(amount).op("i32.add").set(local);
  }

  /** Adds to the 32-bit number at an address. */
  addAt(address: number, amount: number): this {
    return this.i32(address).i32(address).memory("i32.load").i32(amount).op("i32.add").memory("i32.store");
  }

  /** Copies the 32-bit word at an address and offset to another address and offset. */
  copyWord(from: number | Local, fromOffset: number, to: number | Local, toOffset = 0): this {
    return this.push(to).push(from).memory("i32.load", fromOffset).memory("i32.store", toOffset);
  }

  /** Pushes the lesser of two unsigned numbers (i32). */
  min(one: number | Local, other: number | Local): this {
    return this.push(one).push(other).push(one).push(other).op("i32.lt_u", "select");
  }

  /** Replaces the index on the stack by the address of the element, of `size` bytes, in an array. */
  elementAddress(size: number, array: number | Local): this {
    return this.i32(size).op("i32.mul").push(array).op("i32.add");
  }

  /** Says whether the condition of the `if` or `br_if` that follows is nearly always true, or nearly never. */
  hint(isLikely: boolean): this {
    this.#hints.push({ offset: this.size, isLikely });
    return this;
  }

  /** Their offsets count from the start of `encode()`. */
  get hints(): readonly BranchHint[] {
    const start = this.#hints.length === 0 ? 0 : this.#declarations().length;
    return this.#hints.map(({ offset, isLikely }) => ({ offset: start + offset, isLikely }));
  }

  br(label: Label): this {
    return this.#writeIndexed(0x0c, this.#depth - label.depth);
  }

  brIf(label: Label): this {
    return this.#writeIndexed(0x0d, this.#depth - label.depth);
  }

  /** Branches to the label whose index is on the stack, or to `otherwise`. */
  brTable(labels: readonly Label[], otherwise: Label): this {
    requireSizes({ branchTable: labels.length });
    this.#bytes.byte(0x0e);
    this.#bytes.unsigned(labels.length);
    for (const label of [...labels, otherwise]) this.#bytes.unsigned(this.#depth - label.depth);
    return this;
  }

  /** Grows memory by the pages (64 KiB) on the stack. Leaves the previous size in pages, or -1. */
  memoryGrow(): this {
    return this.#writeIndexed(0x40, 0);
  }

  memorySize(): this {
    return this.#writeIndexed(0x3f, 0);
  }

  memoryCopy(): this {
    this.#bytes.all([0xfc, 0x0a, 0x00, 0x00]);
    return this;
  }

  /** Sets this many bytes from the address on the stack on. */
  memoryFill(bytes: number, value = 0): this {
    this.i32(value).i32(bytes);
    this.#bytes.all([0xfc, 0x0b, 0x00]);
    return this;
  }

  /** Returns the entry of the code section: local declarations, instructions, end. */
  encode(): Bytes {
    const body = this.#declarations();
    body.all(this.#bytes.view());
    body.byte(END);
    requireSizes({ functionBytes: body.length, locals: this.localCount });
    requireAffordable(this.localCount, this.#blocks);
    return body;
  }

  #declarations(): Bytes {
    const bytes = new Bytes();
    bytes.unsigned(this.#locals.length);
    for (const type of this.#locals) {
      bytes.unsigned(1);
      bytes.byte(valueTypes[type]);
    }
    return bytes;
  }

  #writeIndexed(opcode: number, index: number): this {
    this.#bytes.byte(opcode);
    this.#bytes.unsigned(index);
    return this;
  }

  #writeBlock(opcode: number, type: BlockType, body: (label: Label) => void): this {
    this.#bytes.byte(opcode);
    this.#bytes.byte(type === "none" ? 0x40 : valueTypes[type]);
    this.#depth++;
    this.#blocks++;
    this.#marks.push(new Set());
    body({ depth: this.#depth });
    this.#marks.pop();
    this.#depth--;
    this.#bytes.byte(END);
    return this;
  }
}

const NOP = 0x01;
const END = 0x0b;
