import { present } from "../../../core/base/present.js";
import { firstMembersOf, INSIDE_CELL, LEAF } from "../../symmetry/labelling.js";
import type { StateSymmetry } from "../../symmetry/orbits.js";
import type { Callee, Code, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { Partition, Words } from "./partition.js";
import type { Ordering } from "./sort-members.js";

/* The search of src/speed/symmetry/labelling.ts, step for step, so that both engines find the same permutation. */

/** What the search needs to permute and compare the variables that marks do not determine. */
export interface Permuting {
  readonly orderings: readonly Ordering[];
  /** Computes the permutation from the orders of `orderings`. */
  readonly computePermutation: Callee;
  /** `permute(from, into)` */
  readonly permute: Callee;
  /** `compare(left, right)` returns a number below, equal to or above 0. */
  readonly compare: Callee;
}

/**
 * `label(state, frame, otherFrame)` starts from the members sorted by their marks. It returns the frame that has the
 * undetermined variables of the representative. The orders and the permutation are then those of the representative.
 */
export function writeLabelling(context: ModuleContext, symmetry: StateSymmetry, permuting: Permuting): DefinedFunction {
  return new LabellingWriter(new Partition(context, symmetry), permuting).label;
}

/** Indices of the search's variables. `known` is the number of levels that have a trace. */
const [STATE, BEST, CANDIDATE, HAS_BEST, KNOWN, COMMON, VARIABLES] = [0, 1, 2, 3, 4, 5, 6] as const;

class LabellingWriter {
  readonly #context: ModuleContext;
  readonly #partition: Partition;
  readonly #permuting: Permuting;
  readonly #variables: Words;
  readonly #traces: Words;
  readonly #bestOrder: Words;
  readonly #parents: Words;

  constructor(partition: Partition, permuting: Permuting) {
    const { context, size } = partition;
    this.#context = context;
    this.#partition = partition;
    this.#permuting = permuting;
    this.#variables = new Words(context, VARIABLES);
    this.#traces = new Words(context, size + 1);
    this.#bestOrder = new Words(context, size);
    this.#parents = new Words(context, size);
  }

  get label(): DefinedFunction {
    const variables = this.#variables;
    return this.#context.define("label", ["i32", "i32", "i32"], ["i32"], (f, state, frame, otherFrame) => {
      const { code } = f;
      variables.store(code, STATE, state);
      variables.store(code, BEST, frame);
      variables.store(code, CANDIDATE, otherFrame);
      variables.store(code, KNOWN, 0);
      variables.store(code, COMMON, -1);
      this.#partitionByMarks(f);
      code.get(state).i32(0).call(this.#partition.refine).op("drop");
      code.i32(0).call(this.#search).op("drop");
      code.i32(this.#bestOrder.address).call(this.#useOrder);
      variables.load(code, BEST);
    });
  }

  #partitionByMarks(f: FunctionContext): void {
    const { code } = f;
    const partition = this.#partition;
    this.#forEachMember(f, ({ marks, order }, first, at) => {
      const pushPosition = () => code.get(at).i32(first).op("i32.add");
      partition.order.store(code, pushPosition, () => {
        code.get(at).elementAddress(4, order).memory("i32.load").i32(first).op("i32.add");
      });
      partition.levels.store(code, pushPosition, () => {
        code.i32(INSIDE_CELL).i32(0);
        code.get(at).elementAddress(8, marks).memory("i64.load");
        code.get(at).elementAddress(8, marks - 8);
        code.memory("i64.load").op("i64.eq").get(at).i32(0).op("i32.ne", "i32.and", "select");
      });
    });
  }

  /** `first` is the number of the type's first member, and `at` counts from 0 in each type. */
  #forEachMember(f: FunctionContext, body: (ordering: Ordering, first: number, at: Local) => void): void {
    const firstMembers = firstMembersOf(this.#partition.symmetry);
    for (const ordering of this.#permuting.orderings) {
      const { name, size } = ordering.type;
      f.forEachIndex(size, (at) => body(ordering, present(firstMembers.get(name)), at));
    }
  }

  /** `useOrder(address)` computes the permutation for an order of all members. */
  get #useOrder(): DefinedFunction {
    return this.#context.define("use order", ["i32"], [], (f, address) => {
      const { code } = f;
      this.#forEachMember(f, ({ order }, first, at) => {
        code.get(at).elementAddress(4, order).get(at).elementAddress(4, address);
        code.memory("i32.load", 4 * first);
        code.i32(first).op("i32.sub").memory("i32.store");
      });
      code.call(this.#permuting.computePermutation);
    });
  }

  /** Writes the state, permuted by an order, to the candidate frame. */
  #permuteBy(code: Code, order: Words): void {
    code.i32(order.address).call(this.#useOrder);
    this.#variables.load(code, STATE);
    this.#variables.load(code, CANDIDATE).call(this.#permuting.permute);
  }

  #compareCandidate(code: Code, other: typeof STATE | typeof BEST): Code {
    this.#variables.load(code, CANDIDATE);
    return this.#variables.load(code, other).call(this.#permuting.compare);
  }

  /** `search(level)` returns the level at which the search goes on, or a deeper one. */
  get #search(): DefinedFunction {
    const variables = this.#variables;
    const { size, cells, restore } = this.#partition;
    return this.#context.define("search labelling", ["i32"], ["i32"], ({ code }, level) => {
      const [start, member, next] = code.locals("i32", "i32", "i32");
      const forEachInCell = (body: (pushEntered: () => Code) => void): void => {
        code.for(member, 0, size, () => {
          cells.load(code, member).get(start).op("i32.eq");
          code.if("none", () => {
            body(() => code.get(member).get(start).get(level).call(this.#enter));
            code.get(level).call(restore).op("drop");
          });
        });
      };
      code.get(level).call(this.#separateTwins).tee(start).i32(size).op("i32.eq");
      code.if("none", () => code.get(level).call(this.#visitLeaf).op("return"));
      variables.load(code, KNOWN).get(level).op("i32.le_s");
      code.if("none", () => forEachInCell((pushEntered) => pushEntered().op("drop")));
      forEachInCell((pushEntered) =>
        code.block("none", (skip) => {
          variables.load(code, COMMON).get(level).op("i32.ge_s");
          this.#parents.load(code, member).get(member).op("i32.ne", "i32.and").brIf(skip);
          pushEntered().op("i32.eqz").brIf(skip);
          variables.load(code, COMMON).get(level).op("i32.gt_s");
          code.if("none", () => variables.store(code, COMMON, level));
          code.get(level).i32(1).op("i32.add").call(this.#search).tee(next).get(level).op("i32.lt_s").returnIf(next);
        }),
      );
      code.get(level);
    });
  }

  /** `enter(member, start, level)` makes the partition that of a child. Returns whether the child is admitted. */
  get #enter(): DefinedFunction {
    return this.#context.define("enter child", ["i32", "i32", "i32"], ["i32"], ({ code }, member, start, level) => {
      const deeper = code.local("i32");
      code.get(level).i32(1).op("i32.add").set(deeper);
      this.#partition.individualise(code, member, start, deeper);
      this.#variables.load(code.get(level), STATE).get(deeper).call(this.#partition.refine).call(this.#admit);
    });
  }

  /** `separateTwins(level)` returns the start of the first cell with several members that are no twins, or the end. */
  get #separateTwins(): DefinedFunction {
    const partition = this.#partition;
    return this.#context.define("separate twins", ["i32"], ["i32"], ({ code }, level) => {
      const [start, end, at] = code.locals("i32", "i32", "i32");
      code.repeat((done) => {
        code.get(level).call(partition.restore).tee(start).i32(partition.size).op("i32.eq").brIf(done);
        code.get(start).i32(2).op("i32.add").tee(at).set(end);
        code.get(start).get(end).call(this.#changesState).brIf(done);
        code.for(end, end, partition.size, (found) => partition.testInside(code, end).op("i32.eqz").brIf(found));
        code.get(end).get(at).op("i32.ne");
        code.if("none", () => code.get(start).get(end).call(this.#changesState).brIf(done));
        code.get(start).i32(1).op("i32.add").set(at);
        code.for(at, at, end, () => partition.levels.store(code, at, level));
      });
      code.get(start);
    });
  }

  /** `changesState(start, end)` returns 0 if the cycle of the members at these positions is an automorphism. */
  get #changesState(): DefinedFunction {
    const { size, order } = this.#partition;
    return this.#context.define("cycle changes state", ["i32", "i32"], ["i32"], ({ code }, start, end) => {
      const cycle = new Words(this.#context, size);
      const [at, previous] = code.locals("i32", "i32");
      code.for(at, 0, size, () => cycle.store(code, at, at));
      order.load(code, () => code.get(end).i32(1).op("i32.sub")).set(previous);
      code.for(at, start, end, () => cycle.store(code, previous, () => order.load(code, at).tee(previous)));
      this.#permuteBy(code, cycle);
      this.#compareCandidate(code, STATE);
    });
  }

  /** `admit(level, trace)` returns 0 if the best leaf cannot be below a child with this trace. */
  get #admit(): DefinedFunction {
    const [variables, traces] = [this.#variables, this.#traces];
    return this.#context.define("admit trace", ["i32", "i32"], ["i32"], ({ code }, level, trace) => {
      variables.load(code, KNOWN).get(level).op("i32.gt_s");
      traces.load(code, level).get(trace).op("i32.le_s", "i32.and");
      code.if("none", () => traces.load(code, level).get(trace).op("i32.eq", "return"));
      traces.store(code, level, trace);
      variables.store(code, KNOWN, () => code.get(level).i32(1).op("i32.add"));
      variables.store(code, HAS_BEST, 0).i32(1);
    });
  }

  get #visitLeaf(): DefinedFunction {
    const [variables, parents, bestOrder] = [this.#variables, this.#parents, this.#bestOrder];
    const { size, order } = this.#partition;
    return this.#context.define("visit leaf", ["i32"], ["i32"], ({ code }, level) => {
      const [comparison, at, one, other] = code.locals("i32", "i32", "i32", "i32");
      code.get(level).i32(LEAF).call(this.#admit).op("drop");
      this.#permuteBy(code, order);
      variables.load(code.i32(-1).set(comparison), HAS_BEST);
      code.if("none", () => this.#compareCandidate(code, BEST).set(comparison));
      code.get(comparison).i32(0).op("i32.lt_s");
      code.if("none", () => {
        variables.load(code, BEST).set(one);
        variables.store(code, BEST, () => variables.load(code, CANDIDATE));
        variables.store(code, CANDIDATE, one);
        variables.store(code, HAS_BEST, 1);
        variables.store(code, COMMON, level);
        code.for(at, 0, size, () => {
          bestOrder.store(code, at, () => order.load(code, at));
          parents.store(code, at, at);
        });
      });
      code.get(comparison).returnIf(level);
      code.for(at, 0, size, () => {
        this.#findRoot(order.load(code, at), one);
        this.#findRoot(bestOrder.load(code, at), other);
        code.get(one).get(other).op("i32.lt_u");
        code.if(
          "none",
          () => parents.store(code, other, one),
          () => parents.store(code, one, other),
        );
      });
      variables.load(code, COMMON);
    });
  }

  /** Pops a member, and sets a local to the least member of its class. */
  #findRoot(code: Code, root: Local): void {
    code.set(root).repeat((found) => {
      code.get(root);
      this.#parents.load(code, root).tee(root).op("i32.eq").brIf(found);
    });
  }
}
