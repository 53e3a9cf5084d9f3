import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Expr } from "../../core.js";
import { functionOf, isLazy, membersOf } from "../values/access.js";
import type { Run } from "../values/run.js";
import type { Symbolic } from "../values/symbolic.js";

const MAX_NESTED = 200;
/** The depth that a call adds if a constant argument changes. Such a counter mostly ends the recursion by itself. */
const COUNTING = 1 / 4;

interface Call {
  readonly body: Expr;
  readonly values: readonly Symbolic[];
  readonly guards: number;
}

/** Unrolls recursion. A call beyond the depth fails; only calls that depend on the state count for it. */
export class Recursion {
  depth = 0;
  /** Grows with each result that a greater depth could improve. */
  cuts = 0;
  readonly #calls: Call[] = [];

  constructor(
    private readonly run: Run,
    private readonly maxDepth: number,
  ) {}

  enter(body: Expr, values: readonly Symbolic[], evaluate: () => Symbolic): Symbolic {
    if (this.#calls.length === MAX_NESTED) throw new Unsupported("a recursion that is so deep", body.span);
    const call = { body, values, guards: this.run.guards };
    const cost = this.#costOf(call);
    if (this.depth + cost > this.maxDepth) {
      this.cuts += 1;
      return this.run.failed();
    }
    this.depth += cost;
    this.#calls.push(call);
    try {
      return evaluate();
    } finally {
      this.#calls.pop();
      this.depth -= cost;
    }
  }

  #costOf({ body, values, guards }: Call): number {
    const outer = this.#calls.filter((call) => call.body === body);
    const last = outer.at(-1);
    if (last === undefined || last.guards === guards) return 0;
    const isSmallest = (value: Symbolic, at: number) =>
      outer.every((call) => this.#sizeOf(value) < this.#sizeOf(call.values[at]));
    if (values.some(isSmallest)) return 0;
    const isCounting = values.some(
      (value, at) => value.form === "constant" && value.kind === "integer" && value !== last.values[at],
    );
    return isCounting ? COUNTING : 1;
  }

  /** A natural number, so it cannot shrink for ever. */
  #sizeOf(value: Symbolic | undefined): number {
    if (value === undefined || isLazy(this.run, value)) return 0;
    if (value.kind === "set") return membersOf(this.run, value).size;
    return value.kind === "function" ? functionOf(this.run, value).entries.size : 0;
  }
}
