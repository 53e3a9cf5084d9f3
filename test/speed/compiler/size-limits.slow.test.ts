import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { check, simulate, stateGraph } from "../../../src/index.js";
import { Code } from "../../../src/speed/wasm/function-builder.js";
import { Module } from "../../../src/speed/wasm/module-builder.js";
import { sizeLimits, withCheapCompiling } from "../../../src/speed/wasm/size-limits.js";
import { modelOf } from "../../support/spec.js";

const times = <T>(length: number, item: T): T[] => Array.from({ length }, () => item);
const define = (module: Module) => module.function({ parameters: [], results: [] }).code;

describe("the module builder", () => {
  const builders: Partial<Record<keyof typeof sizeLimits, (module: Module, size: number) => void>> = {
    functionBytes: (module, size) => {
      const code = define(module);
      // The number of locals and the end take a byte each.
      for (let at = 2; at < size; at++) code.op("unreachable");
    },
    locals: (module, size) => define(module).locals(...times(size, "i32" as const)),
    parameters: (module, size) => module.function({ parameters: times(size, "i32" as const), results: [] }),
    branchTable: (module, size) => {
      const code = define(module);
      code.block("none", (end) => code.i32(0).brTable(times(size, end), end));
    },
    dataSegments: (module, size) => {
      for (let at = 0; at < size; at++) module.data(0, new Uint8Array());
    },
  };

  it.each(Object.entries(builders))("stops at the limit of %s", (name, build) => {
    const encode = (size: number) => {
      const module = new Module();
      build(module, size);
      return module.encode();
    };
    const limit = sizeLimits[name as keyof typeof sizeLimits];
    expect(WebAssembly.validate(encode(limit))).toBe(true);
    expect(() => encode(limit + 1)).toThrow(Unsupported);
  });
});

describe("the interpreter takes over if any function is too large", () => {
  const large = (uses: number) => times(uses, "[7, 5, 3, 9][f[x] + 1] + size({f[x], x} union {2})").join(" + ");
  const model = modelOf(`spec S
    var x: 0..1 = 0
    var f: 0..1 -> 0..1 = [i in 0..1: 0]
    fair action Flip { when ${large(20)} >= 0  x := 1 - x }
    inductive invariant Low: x <= 1
    property Returns: always eventually (x == 1 and ${large(22)} >= 0)
    property Moves: always eventually (x' != x and ${large(24)} >= 0)`);
  /** Functions of the search itself are smaller. */
  const LARGE = 5000;

  const statuses = ({ claims }: { claims: readonly { status: string }[] }) => claims.map(({ status }) => status);
  it.each<[string, () => Promise<unknown>]>([
    ["check", () => check(model).then(statuses)],
    ["induct", () => check(model, { induct: {} }).then(statuses)],
    ["simulate", () => simulate(model, { runs: 1 }).then(statuses)],
    ["graph", () => stateGraph(model, { by: ["x"] })],
  ])("in %s", async (_, run) => {
    const encode = vi.spyOn(Code.prototype, "encode");
    const { functionBytes } = sizeLimits;
    onTestFinished(() => {
      encode.mockRestore();
      sizeLimits.functionBytes = functionBytes;
    });
    const expected = await run();
    const sizes = new Set(encode.mock.results.map(({ value }) => value.length).filter((size) => size > LARGE));
    expect(sizes.size).toBeGreaterThan(0);
    for (const size of sizes) {
      sizeLimits.functionBytes = size - 1;
      expect(await run()).toEqual(expected);
    }
  });
});

it("only a task with cheap compiling refuses a function with many locals and blocks", async () => {
  const encode = async () => {
    const module = new Module();
    const { code } = module.function({ parameters: [], results: [] });
    code.locals(...Array.from({ length: 9000 }, () => "i32" as const));
    for (let at = 0; at < 9000; at++) code.block("none", () => {});
    return module.encode();
  };
  await expect(withCheapCompiling(encode)).rejects.toThrow(/a step of this size/);
  await expect(encode()).resolves.toBeInstanceOf(Uint8Array);
});
