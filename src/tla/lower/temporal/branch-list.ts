import { FAILED_ACTOR } from "../../../speed/abi/abi.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import { defineIntern } from "../../../speed/compiler/values/intern.js";
import type { Callee, Code, Local } from "../../../speed/wasm/function-builder.js";

/*
 * Holds the branches of a state until all are known, like temporal/listed-steps.ts. Each has a label, with a bit for
 * each atom of steps. Branches with equal successors get the union of their labels, which becomes their actor.
 *
 * An entry is words: a hash of the packed successor, that successor, and the label.
 */

const MAX_BRANCHES = 1 << 12;

export class BranchList {
  /** The addresses of the label of the next branch, and of a word that is not 0 if some label is not known. */
  readonly label: number;
  readonly hasFailed: number;
  /** The highest bit is free, so no label is `FAILED_ACTOR`. */
  readonly labelWords: number;
  /** See `EmittedStatePredicates`. */
  readonly actor: number;
  readonly #context: ModuleContext;
  /** The offset of the label in an entry, and the bytes of an entry. */
  readonly #labelOffset: number;
  readonly #size: number;
  /** The addresses of the entries, and of the pointer to their end. */
  readonly #start: number;
  readonly #end: number;

  constructor(context: ModuleContext, atoms: number) {
    this.#context = context;
    this.labelWords = (atoms >> 5) + 1;
    this.#labelOffset = 4 + 4 * context.layout.packed;
    this.#size = this.#labelOffset + 4 * this.labelWords;
    this.label = context.allocate(4 * this.labelWords + 8);
    this.hasFailed = context.allocate(4);
    this.actor = context.allocate(4);
    this.#start = context.allocate(MAX_BRANCHES * this.#size + 8);
    this.#end = context.allocate(4);
  }

  /** Writes the body of an `emit` that adds a branch. */
  writeAdd(code: Code<["i32", "i32"]>): void {
    const [state] = code.parameters;
    const [entry, hash, word] = code.locals("i32", "i32", "i32");
    const limit = this.#start + MAX_BRANCHES * this.#size;
    code.i32(this.#end).memory("i32.load").tee(entry).i32(limit).op("i32.eq");
    code.if("none", () => code.i32(this.hasFailed).i32(1).memory("i32.store").i32(1).op("return"));
    for (let from = 0, to = 4; to < this.#labelOffset; from += 4, to += 4) {
      code.get(entry).get(state).memory("i32.load", from).tee(word).memory("i32.store", to);
      code.get(hash).i32(0x2c1b_3c6d).op("i32.mul").get(word).op("i32.add").set(hash);
    }
    for (let from = this.label, to = this.#labelOffset; to < this.#size; from += 4, to += 4)
      code.get(entry).i32(from).memory("i32.load").memory("i32.store", to);
    code.get(entry).get(hash).memory("i32.store");
    code.i32(this.#end).get(entry).i32(this.#size).op("i32.add").memory("i32.store").i32(0);
  }

  /** `expand(state)` fills the list by `list(state)`, and passes it to `emit`. The graph needs no transitions. */
  writeExpand(list: Callee, emit: Callee): Callee {
    const defined = this.#context.function(["i32"], []);
    const { code } = defined;
    const [entry, other, end] = code.locals("i32", "i32", "i32");
    code.i32(this.#end).i32(this.#start).memory("i32.store").i32(this.hasFailed).i32(0).memory("i32.store");
    code.get(code.parameters[0]).call(list).i32(this.#end).memory("i32.load").set(end);
    code.forStep(entry, this.#start, end, this.#size, () =>
      code.forStep(other, this.#start, entry, this.#size, () => this.#uniteIfEqual(code, entry, other)),
    );
    code.forStep(entry, this.#start, end, this.#size, () => {
      code.i32(this.actor).i32(FAILED_ACTOR);
      this.#pushActor(code, entry);
      code.i32(this.hasFailed).memory("i32.load").op("select").memory("i32.store");
      code.get(entry).i32(4).op("i32.add").i32(0).call(emit);
      code.if("none", () => code.op("return"));
    });
    return defined;
  }

  #uniteIfEqual(code: Code, one: Local, other: Local): void {
    const both = (at: number): Code => code.get(one).memory("i32.load", at).get(other).memory("i32.load", at);
    code.block("none", (differ) => {
      for (let at = 0; at < this.#labelOffset; at += 4) both(at).op("i32.ne").brIf(differ);
      for (let at = this.#labelOffset; at < this.#size; at += 4) {
        for (const entry of [one, other]) {
          code.get(entry);
          both(at).op("i32.or").memory("i32.store", at);
        }
      }
    });
  }

  #pushActor(code: Code, entry: Local): void {
    code.get(entry).i32(this.#labelOffset).op("i32.add");
    if (this.labelWords === 1) code.memory("i32.load");
    else code.i32(this.labelWords).call(defineIntern(this.#context));
  }
}
