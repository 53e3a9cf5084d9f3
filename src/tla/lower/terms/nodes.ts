import { TOO_LARGE, Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Arithmetic } from "../../../core/model/expressions.js";

/* Total expressions over the integer cells of a state. Equal nodes are one object. */

export type Operation = "literal" | "cell" | "nextCell" | "if" | "greatest" | Arithmetic | Test;
type Test = "truth" | "among" | "not" | "and" | "or" | "iff" | "equal" | "less";

/** An integer with at most this many values has a `mask`. */
const MAX_MASKED = 256;

/** An integer or a condition. */
export class Node {
  /** For an integer: bit i is set if it can be `low + i`; 0 if it is too wide. For `among`: the bits that pass. */
  mask = 0n;
  /** For a cell. */
  slot = -1;
  negation: Node | undefined;
  /** The `among` nodes of an integer, by their masks. */
  tests: Map<bigint, Node> | undefined;

  /** The bounds hold in every state, also where the value of the node is not used. A condition has none. */
  constructor(
    readonly graph: Graph | undefined,
    readonly id: number,
    readonly operation: Operation,
    readonly operands: readonly Node[],
    readonly low = 0,
    readonly high = -1,
  ) {
    if (low <= high && high - low < MAX_MASKED) this.mask = lowBits(high - low + 1);
  }

  get isCondition(): boolean {
    return this.low > this.high;
  }

  get first(): Node {
    return this.operands[0] as Node;
  }

  get second(): Node {
    return this.operands[1] as Node;
  }

  get third(): Node {
    return this.operands[2] as Node;
  }
}

/** Something that counts only where a condition holds. */
export interface Guarded<T> {
  readonly guard: Node;
  readonly value: T;
}

export function lowBits(count: number): bigint {
  return (1n << BigInt(count)) - 1n;
}

export const ALWAYS = new Node(undefined, -1, "truth", []);
export const NEVER = new Node(undefined, -2, "truth", []);
ALWAYS.negation = NEVER;
NEVER.negation = ALWAYS;

const literals = new Map<number, Node>();

export function literal(number: number): Node {
  return literals.getOrInsertComputed(
    number,
    () => new Node(undefined, -3 - literals.size, "literal", [], number + 0, number + 0),
  );
}

export function isLiteral(node: Node): boolean {
  return node.operation === "literal";
}

const POLL_INTERVAL = 1024;

/** Owns the nodes of one lowering. */
export class Graph {
  readonly #cells = new Map<string, Node>();
  /** By a hash of their operands. */
  readonly #nodes = new Map<number, Node>();
  #size = 0;
  #work = 0;

  /** @param poll is called now and then, and may throw to end the lowering */
  constructor(
    private readonly poll: () => void = () => {},
    private readonly maxWork = 20_000_000,
  ) {}

  get work(): number {
    return this.#work;
  }

  /** Counts one small piece of work. */
  tick(): void {
    if (++this.#work % POLL_INTERVAL !== 0) return;
    if (this.#work > this.maxWork) throw new Unsupported(TOO_LARGE, undefined);
    this.poll();
  }

  /** @param isNext true for the cell in the state after a step */
  cell({ slot, low, high }: Pick<Node, "slot" | "low" | "high">, isNext = false): Node {
    if (low === high) return literal(low);
    const key = `${slot} ${low} ${high} ${isNext}`;
    const node = this.#cells.get(key) ?? this.create(isNext ? "nextCell" : "cell", [], low, high);
    node.slot = slot;
    this.#cells.set(key, node);
    return node;
  }

  create(operation: Operation, operands: readonly Node[], low?: number, high?: number): Node {
    this.tick();
    return new Node(this, this.#size++, operation, operands, low, high);
  }

  intern(operation: Operation, operands: readonly Node[], low?: number, high?: number): Node {
    let hash = operation.charCodeAt(0);
    for (const { id } of operands) hash = Math.imul(hash ^ (hash >>> 15), 0x9e37_79b1) + id;
    for (hash >>= 0; ; hash++) {
      const known = this.#nodes.get(hash);
      if (known === undefined) break;
      const isSame = known.first === operands[0] && known.second === operands[1] && known.third === operands[2];
      if (isSame && known.operation === operation) return known;
    }
    const node = this.create(operation, operands, low, high);
    this.#nodes.set(hash, node);
    return node;
  }
}

/** Returns a node without folding it. One of the first two operands is no constant. */
export function nodeOf(operation: Operation, operands: readonly Node[], low?: number, high?: number): Node {
  const graph = (operands[0]?.graph ?? operands[1]?.graph) as Graph;
  return graph.intern(operation, operands, low, high);
}
