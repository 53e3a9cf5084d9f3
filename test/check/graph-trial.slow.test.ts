import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { checkClaims } from "../../src/check/check-claims.js";
import type { InternalOptions } from "../../src/check/options.js";
import { tooLarge } from "../../src/core/contracts/language/unsupported-error.js";
import { check } from "../../src/index.js";
import { Module } from "../../src/speed/wasm/module-builder.js";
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

function failGraphCode(error: () => Error): void {
  onGraphCode(() => {
    throw error();
  });
}

const flip = modelOf(`spec S
  var x: 0..2 = 0
  fair action Flip { x := if x == 0 then 1 else 0 }
  property Returns: always eventually x == 1
  property Never: eventually x == 2`);
const variant: InternalOptions = { isVariant: true, maxStates: 1000, continue: true, engine: "generated" };

test("a search writes its graph code once, and twice if a late failure would lose something", async () => {
  const written = vi.fn();
  onGraphCode(written);
  await checkClaims(flip, variant);
  expect(written).toHaveBeenCalledTimes(1);
  await checkClaims(flip, {});
  expect(written).toHaveBeenCalledTimes(2);
  await checkClaims(flip, { engine: "generated" });
  expect(written).toHaveBeenCalledTimes(4);
  await checkClaims(flip, { continue: true });
  expect(written).toHaveBeenCalledTimes(6);
});

test.each(FAILURES)("the interpreter answers for a spec whose graph code is %s", async (_, error) => {
  failGraphCode(error);
  const { engine, claims } = await check(flip, { workers: 1 });
  expect(engine).toMatchObject({ name: "reference", refused: tooLarge().construct });
  expect(claims.slice(-2).map(({ status }) => status)).toEqual(["holds", "fails"]);
});

test.each(FAILURES)("the interpreter answers for a variant whose graph code is %s", async (_, error) => {
  failGraphCode(error);
  const { engine, claims, ...rest } = await checkClaims(flip, variant);
  const tried = await checkClaims(flip, { ...variant, needsTrial: true });
  expect({ engine, claims, ...rest, seconds: 0 }).toEqual({ ...tried, seconds: 0 });
  expect(engine).toEqual({ name: "reference", refused: tooLarge().construct });
  expect(claims.slice(-2).map(({ status }) => status)).toEqual(["holds", "fails"]);
});

test("renumbering decides a spec whose graph code is too large", async () => {
  const bakery = modelOf(readFileSync("examples/bakery.steps", "utf8"));
  const { claims, counts } = await check(bakery, { workers: 1 });
  failGraphCode(tooLarge);
  expect(await check(bakery, { workers: 1 })).toMatchObject({ status: "holds", claims, counts });
});
