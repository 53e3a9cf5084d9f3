import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee, Code, Local } from "../../../speed/wasm/function-builder.js";

/* The arithmetic of engine/image-hashes.ts, on four hashes of a row at a time. */

const VECTOR_BYTES = 16;

export function rowBytes(permutations: number): number {
  return VECTOR_BYTES * Math.ceil(permutations / 4);
}

/** Replaces two hashes on the stack, or two vectors of them, by the hash of the pair. */
export function writePair(code: Code, type: "i32" | "v128"): Code {
  const own = code.local(type);
  const apply = (name: "add" | "mul" | "shr_u"): Code =>
    type === "i32" ? code.op(`i32.${name}`) : code.vector(`i32x4.${name}`);
  const withConstant = (name: "add" | "mul", number: number): void => {
    code.i32(number);
    if (type === "v128") code.vector("i32x4.splat");
    apply(name);
  };
  const mix = (shift: number): Code => {
    code.tee(own).get(own).i32(shift);
    apply("shr_u");
    return type === "i32" ? code.op("i32.xor") : code.vector("v128.xor");
  };
  code.set(own);
  withConstant("mul", 0x9e37_79b1);
  code.get(own);
  apply("add");
  withConstant("add", 0x632b_e5ab);
  mix(16);
  withConstant("mul", 0x85eb_ca6b);
  mix(13);
  withConstant("mul", 0xc2b2_ae35);
  return mix(16).release(own);
}

/** Functions on rows. Each takes the address of the row that it changes first. */
export class Rows {
  constructor(
    readonly context: ModuleContext,
    readonly bytes: number,
  ) {}

  /** `fill(sums, number)` */
  get fill(): Callee {
    return this.context.define("fill row", ["i32", "i32"], [], ({ code }, sums, number) => {
      const at = code.local("i32");
      code.forStep(at, 0, this.bytes, VECTOR_BYTES, () =>
        code.get(sums).get(at).op("i32.add").get(number).vector("i32x4.splat").vectorStore(),
      );
    });
  }

  /** `addTimes(sums, row, factor)` */
  get addTimes(): Callee {
    return this.context.define("add row", ["i32", "i32", "i32"], [], ({ code }, sums, row, factor) =>
      this.#add(code, sums, (load) => load(row).get(factor).vector("i32x4.splat", "i32x4.mul")),
    );
  }

  /** `addFixed(sums, hash, row)` adds the pairs of one hash with each of a row. */
  get addFixed(): Callee {
    return this.context.define("add fixed pairs", ["i32", "i32", "i32"], [], ({ code }, sums, hash, row) =>
      this.#add(code, sums, (load) => {
        code.get(hash).vector("i32x4.splat");
        writePair(load(row), "v128");
      }),
    );
  }

  /** `addPairs(sums, first, second)` adds the pairs of two rows. */
  get addPairs(): Callee {
    return this.context.define("add pairs", ["i32", "i32", "i32"], [], ({ code }, sums, first, second) =>
      this.#add(code, sums, (load) => {
        load(first);
        writePair(load(second), "v128");
      }),
    );
  }

  #add(code: Code, sums: Local, pushTerms: (load: (row: Local) => Code) => void): void {
    const at = code.local("i32");
    const load = (row: Local): Code => code.get(row).get(at).op("i32.add").vectorLoad();
    code.forStep(at, 0, this.bytes, VECTOR_BYTES, () => {
      code.get(sums).get(at).op("i32.add");
      pushTerms(load);
      load(sums).vector("i32x4.add").vectorStore();
    });
  }
}
