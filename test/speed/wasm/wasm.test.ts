import { describe, expect, it } from "vitest";
import type { Code } from "../../../src/speed/wasm/function-builder.js";
import { Module } from "../../../src/speed/wasm/module-builder.js";
import type { ValueType } from "../../../src/speed/wasm/opcodes.js";

/** Runs a function of one module on a memory of one page. */
function run(parameters: readonly ValueType[], result: ValueType, write: (code: Code) => void) {
  const memory = new WebAssembly.Memory({ initial: 1 });
  const module = new Module();
  const seen: number[] = [];
  const imported = module.import("env", "report", { parameters: ["i32"], results: [] });
  const { code } = module.function({ parameters, results: [result] }, "run");
  write(code);
  const reporter = module.function({ parameters: ["i32"], results: [] }, "reporter");
  reporter.code.i32(1000).call(imported);
  module.data(8, new Uint8Array([1, 2, 3, 4]));
  const instance = new WebAssembly.Instance(new WebAssembly.Module(module.encode()), {
    env: { memory, report: (value: number) => seen.push(value) },
  });
  const { run, reporter: report } = instance.exports;
  if (typeof run !== "function" || typeof report !== "function") throw new Error("nothing exported");
  report(0);
  return { run, seen, memory };
}

describe("the encoder", () => {
  it.each([0, 1, -1, 63, 64, -64, -65, 127, 128, 2 ** 31 - 1, -(2 ** 31)])("writes the constant %i", (value) => {
    const { run: i32 } = run([], "i32", (code) => code.i32(value));
    expect(i32()).toBe(value);
    // Each seven bits are a byte, so the same values come last after a shift by 28.
    for (const shift of [0n, 28n, 31n]) {
      const { run: i64 } = run([], "i64", (code) => code.i64(BigInt(value) << shift));
      expect(i64()).toBe(BigInt(value) << shift);
    }
  });

  it("writes loops, branches and locals", () => {
    const { run: sum } = run(["i32"], "i32", (code) => {
      const [n] = code.parameters;
      if (n === undefined) throw new Error("no parameter");
      const total = code.local("i32");
      code.block("none", (out) => {
        code.loop("none", (again) => {
          code.get(n).op("i32.eqz").brIf(out);
          code.get(total).get(n).op("i32.add").set(total);
          code.get(n).i32(1).op("i32.sub").set(n).br(again);
        });
      });
      code.get(total);
    });
    expect(sum(10)).toBe(55);
  });

  it("writes tables of branches", () => {
    const { run: choose } = run(["i32"], "i32", (code) => {
      const [n] = code.parameters;
      if (n === undefined) throw new Error("no parameter");
      code.block("none", (other) => {
        code.block("none", (one) => {
          code.block("none", (zero) => code.get(n).brTable([zero, one], other));
          code.i32(100).op("return");
        });
        code.i32(101).op("return");
      });
      code.i32(102);
    });
    expect([choose(0), choose(1), choose(2), choose(-1)]).toEqual([100, 101, 102, 102]);
  });

  it("finds a mark at a point that dominates this one", () => {
    const asked: boolean[] = [];
    run(["i32"], "i32", (code) => {
      const ask = (what: string): void => void asked.push(code.hasDominatingMark(what));
      const [n] = code.parameters;
      if (n === undefined) throw new Error("no parameter");
      ask("before");
      code.block("none", (out) => {
        code.get(n).brIf(out);
        ask("skipped");
        ask("skipped");
        ask("before");
      });
      ask("skipped");
      code.get(n).if(
        "none",
        () => ask("one arm"),
        () => ask("one arm"),
      );
      code.loop("none", () => ask("one arm"));
      ask("one arm");
      code.loop("none", () => ask("one arm"));
      code.get(n);
    });
    expect(asked).toEqual([false, false, true, true, false, false, false, false, false, true]);
  });

  it("imports, exports, and puts data into memory", () => {
    const { run: load, seen } = run([], "i32", (code) => code.i32(4).memory("i32.load", 4));
    expect(load()).toBe(0x04030201);
    expect(seen).toEqual([1000]);
  });

  it("gives released locals again", () => {
    const { run: last } = run([], "f64", (code) => {
      const first = code.local("f64");
      code.f64(1.5).set(first).release(first);
      expect(code.local("f64")).toEqual(first);
      code
        .get(first)
        .i32(1)
        .if(
          "f64",
          () => code.f64(2.5),
          () => code.f64(3.5),
        )
        .op("f64.add");
    });
    expect(last()).toBe(4);
  });
});
