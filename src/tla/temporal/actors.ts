import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { haveSameValues } from "../engine/state.js";
import type { Atoms } from "./atoms.js";
import type { StepAtoms } from "./step-atoms.js";

/** A node of a trie. Its path is a list of marks: twice the index of an atom, plus one if its evaluation fails. */
interface Node {
  readonly marks: readonly number[];
  readonly children: (Node | undefined)[];
  actor: number;
}

/**
 * Numbers the steps by the atoms that are true of them. A step of which none is true has the actor 0. Other numbers
 * depend on the order of calls, but their marks are the same in every thread.
 */
export class Actors {
  readonly #now: Int32Array;
  readonly #next: Int32Array;
  readonly #atoms: readonly { readonly mark: number; readonly code: Predicate }[];
  readonly #together: StepAtoms | undefined;
  readonly #root: Node = { marks: [], children: [], actor: 0 };
  readonly #marks: (readonly number[])[] = [[]];

  constructor({ now, next }: Machine, atoms: Atoms) {
    this.#now = now;
    this.#next = next;
    this.#atoms = atoms.all.flatMap(({ index, isStep }) =>
      isStep ? [{ mark: 2 * index, code: atoms.code(index) }] : [],
    );
    this.#together = atoms.together;
  }

  /** Returns the actor of the step from `now` to `next`. Only the reference engine uses `truthOf`. */
  ofStep(truthOf?: (atom: number, code: Predicate) => boolean): number {
    if (this.#atoms.length === 0 || haveSameValues(this.#now, this.#next)) return 0;
    const node = this.#nodeTogether() ?? this.#nodeOneByOne(truthOf);
    if (node.actor < 0) node.actor = this.#marks.push(node.marks) - 1;
    return node.actor;
  }

  marksOf(actor: number): readonly number[] {
    return this.#marks[actor] ?? [];
  }

  /** Undefined if the evaluation of the atom fails. */
  truth(atom: number, actor: number): boolean | undefined {
    const marks = this.marksOf(actor);
    return marks.includes(2 * atom) || (marks.includes(2 * atom + 1) ? undefined : false);
  }

  #nodeTogether(): Node | undefined {
    const together = this.#together;
    const count = together?.evaluate();
    if (together === undefined || count === undefined) return undefined;
    let node = this.#root;
    for (let at = 0; at < count; at++) node = childOf(node, 2 * (together.found[at] as number));
    return node;
  }

  #nodeOneByOne(truthOf = (_: number, code: Predicate) => code()): Node {
    let node = this.#root;
    for (const { mark, code } of this.#atoms) {
      try {
        if (truthOf(mark / 2, code)) node = childOf(node, mark);
      } catch (error) {
        if (!(error instanceof EvaluationFault)) throw error;
        node = childOf(node, mark + 1);
      }
    }
    return node;
  }
}

function childOf(node: Node, mark: number): Node {
  node.children[mark] ??= { marks: [...node.marks, mark], children: [], actor: -1 };
  return node.children[mark];
}
