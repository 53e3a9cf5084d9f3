import { present } from "../../../core/base/present.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import { type CompiledStatePredicates, TRUE } from "../../abi/abi.js";
import type { RetainedStates } from "../packed/retained-states.js";
import { isSameAt } from "../words.js";
import { GraphBlock } from "./batch.js";
import { BLOCK, BRANCH, BRANCHES } from "./batch-code.js";
import { UntilDrop } from "./until-drop.js";

/** Returns the actor of each stuttering branch of a state, in order. */
type ActorsOf = (state: number) => readonly number[];

/** Receives a state, the actors of its stuttering steps, and the predicates of the code in that state. */
type VisitStuttering = (state: number, actors: readonly number[], isTrue: (atom: number) => boolean) => void;

/**
 * Visits the expanded states that have stuttering steps, in order. The graph lacks these steps, so code enumerates the
 * branches again. It looks up no successor.
 *
 * @throws RangeError if there is no memory
 */
export function* findStutteringSteps(
  retained: RetainedStates,
  model: CompiledStatePredicates,
  actorsOf: ActorsOf,
  visit: VisitStuttering,
): TimeSliced<void> {
  const createBlocks = (branches: number) => {
    const load = GraphBlock.loader(retained, model, branches);
    return new UntilDrop(retained.values, () => new StutteringBlock(retained, load()));
  };
  let blocks = createBlocks(BRANCHES);
  try {
    for (let first = 0; first < retained.finished;) {
      const block = blocks.current;
      const count = Math.min(BLOCK, retained.values?.blockSize ?? BLOCK, retained.finished - first);
      block.load(first, count);
      const done = block.expand(count);
      block.visitStates(first, done, actorsOf, visit);
      block.makeRoom();
      if (done === 0) blocks = createBlocks(8 * block.plan.branches);
      retained.values?.relieve(done);
      first += done;
      yield;
    }
  } catch (error) {
    throw blocks.existing?.isFull ? new RangeError("no memory for more values") : error;
  }
}

class StutteringBlock extends GraphBlock {
  /** The actors of the graph, by those of compiled code. */
  readonly #actors = new Map<number, number>();

  visitStates(first: number, count: number, actorsOf: ActorsOf, visit: VisitStuttering): void {
    const { states, ends, out, targets, state: bytes, words: length } = this.plan;
    let address = states;
    const isTrue = (atom: number): boolean => this.call(`truthIn${atom}`, address) === TRUE;
    let { words } = this.views;
    for (let at = 0, branch = 0; at < count; at++, address += bytes) {
      // A predicate that grows the memory detaches the view.
      if (words.length === 0) ({ words } = this.views);
      const actors: number[] = [];
      let interpreted: readonly number[] | undefined;
      for (const end = words[(ends >>> 2) + at] ?? 0; branch < end; branch++) {
        const word = (out + BRANCH * branch) >>> 2;
        const target = targets + ((words[word] ?? 0) - 1) * bytes;
        if (!isSameAt(words, address >>> 2, words, target >>> 2, length)) continue;
        const compiled = words[word + 1] ?? 0;
        if (!this.#actors.has(compiled)) {
          interpreted ??= actorsOf(first + at);
          this.#actors.set(compiled, present(interpreted[actors.length]));
        }
        actors.push(present(this.#actors.get(compiled)));
      }
      if (actors.length > 0) visit(first + at, actors, isTrue);
    }
  }

  protected override clearHeap(): void {
    super.clearHeap();
    this.#actors.clear();
  }
}
