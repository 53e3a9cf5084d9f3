import { type LabelDecoder, labelWords } from "../../abi/abi.js";
import { NODE_HEADER } from "../../abi/heap-layout.js";
import type { LoadedCode } from "../packed/retained-states.js";
import { type ActorOf, GraphBlock, type StateSource } from "./batch.js";
import { BRANCH, type GraphCode } from "./batch-code.js";

/** A block of a graph of orbits. Steps have labels in place of actors, and may lead back to their own state. */
export class LabelledBlock extends GraphBlock {
  readonly #decoder: LabelDecoder;
  /** The numbers of labels by their nodes in the heap, and those of actors by their numbers in compiled code. */
  readonly #labels = new Map<number, number>();
  readonly #actors = new Map<number, number>();

  constructor(source: StateSource, code: LoadedCode<GraphCode>, decoder: LabelDecoder) {
    super(source, code);
    this.#decoder = decoder;
  }

  override makeSteps(first: number, count: number, numbers: Uint32Array, actorOf: ActorOf): boolean {
    const { plan } = this;
    const { words } = this.views;
    const [targets, labels] = [words.subarray(plan.stepTargets >>> 2), words.subarray(plan.stepActors >>> 2)];
    let [branch, steps] = [0, 0];
    for (let at = 0; at < count; at++) {
      const firstBranch = branch;
      const firstStep = steps;
      for (const end = words[(plan.ends >>> 2) + at] ?? 0; branch < end; branch++) {
        const word = (plan.out + BRANCH * branch) >>> 2;
        const node = words[word + 1] ?? 0;
        const label = this.#labels.get(node) ?? this.#decode(node, first + at, branch - firstBranch, actorOf);
        targets[steps] = numbers[(words[word] ?? 0) - 1] ?? 0;
        labels[steps] = label;
        if (label !== 0 && !isRepeated(targets, labels, firstStep, steps)) steps += 1;
      }
      words[(plan.stepEnds >>> 2) + at] = steps;
    }
    return true;
  }

  protected override clearHeap(): void {
    super.clearHeap();
    this.#labels.clear();
    this.#actors.clear();
  }

  #decode(node: number, state: number, branch: number, actorOf: ActorOf): number {
    const words = this.views.words.subarray(node + NODE_HEADER / 4);
    const compiled = words[labelWords.actor] ?? 0;
    const actor = this.#actors.get(compiled) ?? actorOf(state, branch, compiled);
    if (actor === undefined) throw new Error("internal error: a step without an actor");
    this.#actors.set(compiled, actor);
    const label = this.#decoder.decode(actor, words);
    this.#labels.set(node, label);
    return label;
  }
}

/** True if the step `last` equals an earlier one from `first` on. */
function isRepeated(targets: Int32Array, labels: Int32Array, first: number, last: number): boolean {
  for (let at = first; at < last; at++) if (targets[at] === targets[last] && labels[at] === labels[last]) return true;
  return false;
}
