import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { checkClaims } from "../../src/check/check-claims.js";
import type { InternalOptions } from "../../src/check/options.js";
import { check } from "../../src/index.js";
import { Module } from "../../src/wasm/module-builder.js";
import { tooLarge } from "../../src/wasm/unsupported.js";
import { modelOf } from "../support/spec.js";

afterEach(() => vi.restoreAllMocks());

const define = Module.prototype.function;
const FAILURES: [string, () => Error][] = [
  ["too large", tooLarge],
  ["too large for V8", () => new WebAssembly.CompileError("function is too large")],
  ["too deep", () => new RangeError("Maximum call stack size exceeded")],
];

/** Calls a function whenever graph code is written. Only that code exports `steps`. */
function onGraphCode(listener: () => void): void {
  vi.spyOn(Module.prototype, "function").mockImplementation(function (this: Module, signature, name) {
    if (name === "steps") listener();
    return define.call(this, signature, name);
  });
}

/** Lets graph code fail, except for the first `spared` times. */
function failGraphCode(error: () => Error, spared = 0): void {
  let left = spared;
  onGraphCode(() => {
    if (left-- <= 0) throw error();
  });
}

const flip = modelOf(`spec S
  var x: 0..2 = 0
  fair action Flip { x := if x == 0 then 1 else 0 }
  property Returns: always eventually x == 1
  property Never: eventually x == 2`);
const variant: InternalOptions = { isVariant: true, maxStates: 1000, continue: true, engine: "generated" };

test("a small variant writes its graph code once, and another search twice", async () => {
  const written = vi.fn();
  onGraphCode(written);
  await checkClaims(flip, variant);
  expect(written).toHaveBeenCalledTimes(1);
  await checkClaims(flip, { ...variant, maxStates: 1_000_000 });
  expect(written).toHaveBeenCalledTimes(3);
});

test.each(FAILURES)("the interpreter answers for a variant whose graph code is %s", async (_, error) => {
  failGraphCode(error);
  const { engine, claims, ...rest } = await checkClaims(flip, variant);
  const tried = await checkClaims(flip, { ...variant, needsTrial: true });
  expect({ engine, claims, ...rest, seconds: 0 }).toEqual({ ...tried, seconds: 0 });
  expect(engine).toEqual({ name: "reference", refused: tooLarge().construct });
  expect(claims.slice(-2).map(({ status }) => status)).toEqual(["holds", "fails"]);
});

test.each([
  ["all its searches", 0, "reference"],
  ["its variant", 1, "generated"],
])("renumbering decides a spec if the graph code of %s is too large", async (_, spared, name) => {
  const bakery = modelOf(readFileSync("examples/bakery.steps", "utf8"));
  const { claims, counts } = await check(bakery, { workers: 1 });
  failGraphCode(tooLarge, spared);
  expect(await check(bakery, { workers: 1 })).toMatchObject({ status: "holds", claims, counts, engine: { name } });
});
