import { present } from "../../../core/base/present.js";
import type { Expr } from "../../../core/model/ir.js";
import { FAULT, TRUE } from "../../../speed/abi/abi.js";
import { FunctionContext } from "../../../speed/compiler/context/function-context.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import { writeTruth } from "../../../speed/compiler/invariants.js";
import { unpackState } from "../../../speed/compiler/steps/pack-states.js";
import type { Callee, Local } from "../../../speed/wasm/function-builder.js";
import {
  all,
  bitAnd,
  bitOr,
  call,
  declare,
  inTurn,
  lessUnsigned,
  load,
  named,
  not,
  same,
  shiftLeft,
  store,
  type Word,
  when,
} from "../interned/runtime/words.js";
import type { LoweredAtoms } from "./atoms.js";
import { BranchList } from "./branch-list.js";

/* Gives each branch of a state a label, with a bit for each atom of steps that is true of it. */

export class Labels {
  readonly list: BranchList;
  /** The address of the union of the labels of the state. */
  readonly #taken: number;
  readonly #atoms: LoweredAtoms;
  readonly #context: ModuleContext;
  /** The addresses of the successor, and of a word for the guard of each atom. */
  readonly #next: number;
  readonly #guards: number;
  readonly #label: Callee;
  readonly #byMask = new Map<string, Callee>();
  readonly #masks: readonly Int32Array[];

  /** @param instances the number of `Machine.instances` */
  constructor(atoms: LoweredAtoms, instances: number, context: ModuleContext) {
    this.#atoms = atoms;
    this.#context = context;
    this.list = new BranchList(context, atoms.ofSteps.length);
    this.#taken = context.allocate(4 * this.list.labelWords);
    this.#next = context.allocate(context.frames.bytes);
    this.#guards = context.allocate(4 * atoms.ofSteps.length);
    this.#label = this.#writeLabel();
    this.#masks = masksOf(atoms, instances, this.list.labelWords);
  }

  /** Returns `label(successor)` for the branches of an instance. */
  of(instance: number): Callee {
    const mask = present(this.#masks[instance]);
    return this.#byMask.getOrInsertComputed(mask.join(), () => {
      const { defined, define } = declare(this.#context, 1, 0);
      const restrict = (bits: number, word: number): Word => {
        const [label, taken] = [this.list.label + 4 * word, this.#taken + 4 * word];
        return inTurn(store(label, bitAnd(load(label), bits)), store(taken, bitOr(load(taken), load(label))));
      };
      define((successor) => inTurn(call(this.#label, successor), ...Array.from(mask, restrict)));
      return defined;
    });
  }

  /** Returns a function like `branches(state)` that first evaluates the guards. The state stays in the first frame. */
  withGuards(branches: Callee): Callee {
    const context = this.#context;
    const { defined, define } = declare(context, 1, 0);
    const guards = this.#atoms.ofSteps.flatMap(({ guard }, at) =>
      guard ? [store(this.#guards + 4 * at, this.#holds(guard))] : [],
    );
    const untaken = Array.from({ length: this.list.labelWords }, (_, word) => store(this.#taken + 4 * word, 0));
    define((state) => inTurn(unpacking(state), ...guards, ...untaken, call(branches, state)));
    return defined;
  }

  /** True if an atom of steps is true of some branch of the state. */
  isTaken(atom: number): Word {
    return not(not(bitAnd(load(this.#taken + 4 * (atom >> 5)), 1 << atom)));
  }

  /** Evaluates a predicate in the first frame, or on the step from there. */
  #holds(predicate: Expr): Word {
    const context = this.#context;
    const truth = writeTruth(predicate, {
      context,
      frame: context.frames.at(0),
      next: this.#next,
      counting: undefined,
    });
    const noteFailure = (found: Local): Word => when(not(lessUnsigned(found, FAULT)), store(this.list.hasFailed, 1));
    return named(call(truth), (found) => inTurn(noteFailure(found), same(found, TRUE)));
  }

  #writeLabel(): Callee {
    const [context, { ofSteps }] = [this.#context, this.#atoms];
    const { defined, define } = declare(context, 1, 0);
    const changes = [...new Set(ofSteps.flatMap(({ change }) => change ?? []))];
    const isChanged = context.allocate(4 * changes.length);
    const bits = ofSteps.map(({ change, guard, rest }, at) => {
      const parts = [
        change && load(isChanged + 4 * changes.indexOf(change)),
        guard && load(this.#guards + 4 * at),
        rest && this.#holds(rest),
      ];
      return shiftLeft(all(parts.filter((each) => each !== undefined)), at & 31);
    });
    const words = Array.from({ length: this.list.labelWords }, (_, word) =>
      store(
        this.list.label + 4 * word,
        bits.slice(32 * word, 32 * word + 32).reduce((sum, bit) => bitOr(sum, bit), 0),
      ),
    );
    const tests = changes.map((change, at) => store(isChanged + 4 * at, this.#holds(change)));
    define((successor) =>
      inTurn(
        ({ code }) => new FunctionContext(context, code, undefined).copyState(successor, this.#next),
        ...tests,
        ...words,
      ));
    return defined;
  }
}

/** Unpacks a state into the first frame. */
export function unpacking(state: Local): Word {
  return ({ code, context }) => unpackState(state, context.frames.at(0), new FunctionContext(context, code, undefined));
}

/** Returns for each instance the bits of the atoms that its branches can make true. */
function masksOf({ ofSteps }: LoweredAtoms, count: number, words: number): readonly Int32Array[] {
  const masks = Array.from({ length: count }, () => new Int32Array(words));
  for (const [bit, { instances }] of ofSteps.entries()) {
    for (const mask of instances?.map((instance) => present(masks[instance])) ?? masks)
      mask[bit >> 5] = present(mask[bit >> 5]) | (1 << (bit & 31));
  }
  return masks;
}
