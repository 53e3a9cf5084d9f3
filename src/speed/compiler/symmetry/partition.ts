import { INSIDE_CELL } from "../../symmetry/labelling.js";
import type { StateSymmetry } from "../../symmetry/orbits.js";
import type { Code, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { ModuleContext } from "../context/module-context.js";
import { writeMix, writeSignatures } from "./signatures.js";

/* The ordered partition of src/speed/symmetry/labelling.ts, in memory. */

/** A constant, a local, or code that pushes a number (i32). */
type Operand = number | Local | (() => unknown);

function push(code: Code, operand: Operand): Code {
  if (typeof operand !== "function") return code.push(operand);
  operand();
  return code;
}

/** An array of 32-bit numbers. */
export class Words {
  readonly address: number;

  constructor(context: ModuleContext, length: number) {
    this.address = context.allocate(4 * length);
  }

  load(code: Code, index: Operand = 0): Code {
    return push(code, index).i32(2).op("i32.shl").memory("i32.load", this.address);
  }

  store(code: Code, index: Operand, value: Operand): Code {
    push(code, index).i32(2).op("i32.shl");
    return push(code, value).memory("i32.store", this.address);
  }
}

export class Partition {
  /** The number of members of all types. */
  readonly size: number;
  readonly order: Words;
  readonly cells: Words;
  readonly levels: Words;

  constructor(
    readonly context: ModuleContext,
    readonly symmetry: StateSymmetry,
  ) {
    this.size = symmetry.types.reduce((sum, { size }) => sum + size, 0);
    this.order = new Words(context, this.size);
    this.cells = new Words(context, this.size);
    this.levels = new Words(context, this.size + 1);
  }

  /** Pushes 1 if no cell begins at a position. */
  testInside(code: Code, at: Local): Code {
    return this.levels.load(code, at).i32(INSIDE_CELL).op("i32.eq");
  }

  /** `restore(level)` undoes deeper splits. It returns the start of the first cell with several members. */
  get restore(): DefinedFunction {
    const { size, order, cells, levels } = this;
    return this.context.define("restore partition", ["i32"], ["i32"], ({ code }, level) => {
      const [at, start, first] = code.locals("i32", "i32", "i32");
      code.i32(size).set(first);
      code.for(at, 0, size, () => {
        levels.load(code, at).get(level).op("i32.le_s");
        code.if(
          "none",
          () => code.get(at).set(start),
          () => {
            levels.store(code, at, INSIDE_CELL);
            code.min(first, start).set(first);
          },
        );
        cells.store(code, () => order.load(code, at), start);
      });
      code.get(first);
    });
  }

  /** `refine(state, level)` returns the trace. */
  get refine(): DefinedFunction {
    const { context, size, order, cells, levels } = this;
    return context.define("refine partition", ["i32", "i32"], ["i32"], (f, state, level) => {
      const { code } = f;
      const signatures = new Words(context, size);
      const sign = writeSignatures(context, this.symmetry, { cells: cells.address, signatures: signatures.address });
      const [at, trace, isSplit, signature, previous] = f.locals("i32", "i32", "i32", "i32", "i32");
      code.i32(1).set(isSplit);
      code.repeat((stable) => {
        code.get(level).call(this.restore).i32(size).op("i32.eq").get(isSplit).op("i32.eqz", "i32.or").brIf(stable);
        code.for(at, 0, size, () => signatures.store(code, at, 0));
        code.get(state).call(sign);
        this.#sortCells(code, signatures);
        code.i32(0).set(isSplit);
        code.for(at, 0, size, () => {
          code.get(trace);
          signatures.load(code, () => order.load(code, at)).tee(signature);
          writeMix(f);
          code.set(trace);
          this.testInside(code, at).get(signature).get(previous).op("i32.ne", "i32.and");
          code.if("none", () => levels.store(code, at, level).i32(1).set(isSplit));
          code.get(signature).set(previous);
        });
      });
      code.get(trace).i32(1).op("i32.shr_u");
    });
  }

  #sortCells(code: Code, signatures: Words): void {
    const { order } = this;
    const [from, to, member, before] = code.locals("i32", "i32", "i32", "i32");
    code.for(from, 0, this.size, () => {
      order.load(code, from).set(member).get(from).set(to);
      code.repeat((placed) => {
        this.testInside(code, to).op("i32.eqz").brIf(placed);
        order.load(code, () => code.get(to).i32(1).op("i32.sub")).set(before);
        signatures.load(code, before);
        signatures.load(code, member).op("i32.le_s").brIf(placed);
        order.store(code, to, before).add(to, -1);
      });
      order.store(code, to, member);
    });
  }

  /** Moves a member to the start of its cell, and splits the cell after it. */
  individualise(code: Code, member: Local, start: Local, level: Local): void {
    const { order } = this;
    const at = code.local("i32");
    code.for(at, start, this.size, (found) => order.load(code, at).get(member).op("i32.eq").brIf(found));
    order.store(code, at, () => order.load(code, start));
    order.store(code, start, member);
    this.levels.store(code, () => code.get(start).i32(1).op("i32.add"), level);
  }
}
