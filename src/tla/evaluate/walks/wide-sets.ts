import { type Draws, MAX_LISTED } from "../../../core/contracts/draws.js";
import type { Expr } from "../../core.js";
import { cardinality, type Heap, randomElement, setOf, UNSET, type Value } from "../../values/index.js";
import { elementNumbered } from "../../values/numbering.js";
import { loop } from "../binders.js";
import { type Cell, type Context, fault, guarded, withoutError } from "../context.js";
import type { Term } from "../scope.js";
import { resolve } from "../unfold.js";

/** Sends a memoised action to its plain code, like any error. A kept result would repeat the values of one draw. */
const NOT_MEMOISED = fault("limit", { start: 0, end: 0 }, "a draw is not memoised");

/** Lets the choices of `Init` and `Next` draw from wide sets: see core/contracts/draws.ts. */
export class WideSets {
  /** Code that memoises reads this when it is compiled. */
  draws: Draws | undefined;
  /** Counts the random numbers and the writes of registers, after which the same guards can have another result. */
  effects = 0;
  /** The values that have led to a successor or to an error in the last enumeration, by the text of their set. */
  readonly #taken = new Map<Expr, Value[]>();

  constructor(readonly heap: Heap) {}

  beginEnumeration(): void {
    this.draws?.closeAll();
    if (this.#taken.size > 0) this.#taken.clear();
  }

  /** Returns the part of a set through which a description finds the branches of the last enumeration. */
  takenFrom(set: Value, text: Expr): Value {
    const taken = this.draws && this.#taken.get(text);
    return taken === undefined || this.#sizeOf(set) <= MAX_LISTED ? set : setOf(this.heap, [...taken]);
  }

  /** A `loop` over `takenFrom`. */
  readonly loopOverTaken: typeof loop = (set, pattern, body, at, context) =>
    loop(() => this.takenFrom(set(), at.expr), pattern, body, at, context);

  /** A `loop` that draws while `draws` is set. */
  readonly loop: typeof loop = (set, pattern, body, at, context) => {
    const isMemoised = context.memo !== undefined;
    if ((isMemoised && this.draws === undefined) || !mayBeDrawn(at, context))
      return loop(set, pattern, body, at, context);
    let [elements, size] = [UNSET, 0];
    let measured = UNSET;
    const listed = loop(() => elements, pattern, body, at, context);
    const visit = (element: Value): boolean => {
      pattern.cell.value = element;
      pattern.split?.();
      return body();
    };
    let reads: Reads | undefined;
    const drawn = guarded(context.run, at.expr.span, () => {
      reads ??= countReads(pattern.cell);
      return this.#draw(elements, size, visit, reads, this.#taken.getOrInsert(at.expr, []));
    });
    return () => {
      elements = set();
      if (this.draws === undefined) return listed();
      if (measured !== elements) size = this.#sizeOf(elements);
      measured = elements;
      if (size <= MAX_LISTED) return listed();
      if (isMemoised) throw NOT_MEMOISED;
      return drawn();
    };
  };

  #draw(set: Value, size: number, visit: (element: Value) => boolean, reads: Reads, taken: Value[]): boolean {
    const draws = this.draws as Draws;
    const isNumbered = size <= Number.MAX_SAFE_INTEGER;
    draws.open(Math.min(size, Number.MAX_SAFE_INTEGER));
    for (let index = draws.next(); index >= 0; index = draws.next()) {
      const { successors, cuts } = draws;
      const count = reads.count + this.effects;
      const element =
        isNumbered || draws.below(4) === 0
          ? elementNumbered(this.heap, set, index)
          : randomElement(this.heap, set, (bound) => draws.below(bound));
      taken.push(element);
      if (!visit(element)) return false;
      if (draws.successors === successors) taken.pop();
      // Any other value would end in the same way.
      if (reads.count + this.effects === count && draws.cuts === cuts) {
        draws.close();
        break;
      }
    }
    return true;
  }

  /** Returns 0 if the set cannot be counted. Its loop then reports the error. */
  #sizeOf(set: Value): number {
    return withoutError(() => cardinality(this.heap, set)) ?? 0;
  }
}

/** True for a constant or a description. Memoised code narrows other sets, so their size depends on the engine. */
export function mayBeDrawn(set: Term, context: Context): boolean {
  if (context.run.analysis.isFixed(set)) return true;
  const { expr } = resolve(set, context);
  if (expr.kind === "native") return expr.name === "..";
  if ("operator" in expr) return expr.operator === "subsets" || expr.operator === "functionSet";
  return expr.kind === "product" || expr.kind === "recordSet";
}

interface Reads {
  count: number;
}

/** Counts the reads of a cell from now on. Its code is compiled before it is known that the set is wide. */
function countReads(cell: Cell): Reads {
  const reads = { count: 0 };
  let { value } = cell;
  Object.defineProperty(cell, "value", {
    get: () => {
      reads.count += 1;
      return value;
    },
    set: (given: Value) => {
      value = given;
    },
  });
  return reads;
}
