import type { Binding, Expr, Type } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { BOOL } from "../../core/model/values/bounded-types.js";
import { Module } from "../wasm/module-builder.js";
import { FunctionContext } from "./context/function-context.js";
import { ModuleContext } from "./context/module-context.js";
import { evaluate } from "./expressions/expressions.js";
import { frameWordsOf, layoutOf, type Slot } from "./layout/state-layout.js";
import { wordsOf } from "./layout/value-encoding.js";
import { evaluateEnabled } from "./steps/enabled.js";
import { discardAll } from "./values/heap-nodes.js";
import { defineIntern } from "./values/intern.js";
import { fill, inMemory, readToLocal } from "./values/places.js";

/** The image of a value in memory. */
export interface Cell {
  readonly type: Type;
  readonly address: number;
  readonly words: number;
}

/** A module that exports `evaluate()`, which returns 0 after an error, and `intern` and `rehash`. */
export interface ExpressionCode {
  readonly code: Uint8Array<ArrayBuffer>;
  readonly end: number;
  readonly slots: readonly Slot[];
  /** The whole state, and the one after the step. */
  readonly states: readonly Omit<Cell, "type">[];
  readonly names: readonly Cell[];
  readonly result: Cell;
  /** Addresses of the counters of sites, and of room for the words of a node. */
  readonly evaluated: number;
  readonly witnessed: number;
  readonly buffer: number;
}

/** Above the cells of the heap. */
const BASE = 1024;

/**
 * Compiles one expression, whose names from outside have these types.
 *
 * @throws Unsupported
 */
export function compileExpression(
  expr: Expr,
  given: readonly { readonly binding: Binding; readonly type: Type }[],
  program: Program,
): ExpressionCode {
  const module = new Module();
  const unused = module.function({ parameters: [], results: [] });
  const layout = layoutOf(program);
  const target = { module, host: { emit: unused, fault: unused, verdict: unused }, base: BASE };
  const context = new ModuleContext(program, layout, target, evaluateEnabled);
  const allocate = (words: number) => ({ words, address: context.allocate(4 * words + 8) });
  const cellOf = (type: Type): Cell => ({ type, ...allocate(wordsOf(type)) });
  const { length } = program.model.sites;
  const counters = { evaluated: allocate(length).address, witnessed: allocate(length).address };
  const [before, after] = [allocate(frameWordsOf(layout)), allocate(frameWordsOf(layout))];
  module.exportAll({ intern: defineIntern(context), rehash: context.heap.functions?.rehash });

  const { code } = context.function([], ["i32"], "evaluate");
  const f = new FunctionContext(context, code, counters);
  f.frame = before.address;
  f.next = after.address;
  const names = given.map(({ binding, type }) => {
    const cell = cellOf(type);
    f.bind(binding, type, readToLocal(inMemory(type, undefined, cell.address), f));
    return cell;
  });
  let result = cellOf(BOOL);
  f.returnUnlessFailing(() => {
    result = cellOf(evaluate(expr, f));
    fill(inMemory(result.type, undefined, result.address), f);
    code.i32(1);
  });
  discardAll(f);
  code.i32(0);
  const { buffer } = context.heap;
  const states = [before, after];
  return { code: module.encode(), end: context.end, slots: layout.slots, states, names, result, buffer, ...counters };
}
