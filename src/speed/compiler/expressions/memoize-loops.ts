import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { ownLevelOf } from "../../../core/model/analysis/levels.js";
import type { Binder, Binding, Definition, Expr, ExprNode, Model, Type } from "../../../core/model/ir.js";
import { isEmptyType } from "../../../core/model/values/bounded-types.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { childrenOf, namesBoundBy } from "../../../core/model/visit.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { isInterned, isWide, widthOf } from "../layout/value-encoding.js";
import { pushMemoized } from "../values/memoize.js";
import { fromImage, toImage } from "../values/places.js";
import { evaluate, evaluateToLocal } from "./expressions.js";

/*
 * The result of a loop over an interned set, or over its subsets, is cached by the set and by the other inputs of the
 * loop. The key holds all of them, so they must fit into 64 bits. Counters of sites are only ever set, so a skipped
 * loop would not change them.
 */

type Loop = ExprNode<"quantifier" | "the" | "filter" | "map">;

/** Entries for each loop. Larger tables leave the processor's cache, and gain nothing. */
const ENTRIES = 1 << 8;

/** Sets that a loop does not build. */
const UNBUILT = new Set<Expr["kind"]>(["interval", "domain", "set"]);

/** Pushes what `write` pushes for the loop, from a cache if possible. Returns its type, by default that of the loop. */
export function memoizeLoop<T extends Loop>(
  expr: T,
  f: FunctionContext,
  write: (loop: T) => Type,
  result?: Type,
): Type {
  const { context, typing } = f;
  const first = firstBinderOf(expr);
  const subsets = first.set.kind === "builtin" && first.set.name === "powerset" ? first.set : undefined;
  const set = subsets === undefined ? first.set : present(subsets.arguments[0]);
  if (f.stackFrame !== undefined || UNBUILT.has(set.kind) || isLazy(set, context.model)) return write(expr);
  if (!isInterned(typing.of(set)) || isSwitchedOff("loop-results")) return write(expr);

  const binding: Binding = { number: context.freshBindingNumber(), name: "", type: set.type };
  const name: Expr = { kind: "binding", binding, type: set.type, span: set.span };
  const loop = withFirstBinder(expr, {
    ...first,
    set: subsets === undefined ? name : { ...subsets, arguments: [name] },
  });
  const inputs = inputsOf(loop, context.model)?.filter(
    ({ root }) => root !== name && !(root.kind === "binding" && f.constants.has(root.binding.number)),
  );
  const type = result ?? typing.of(expr);
  const exprs = inputs?.map((each) => each.expr);
  if (exprs === undefined || !fitsEntry(exprs, type, f)) return write(expr);

  const whole = evaluateToLocal(set, f);
  f.bind(binding, whole.type, whole.local);
  pushCached(whole.local, exprs, { type, entries: ENTRIES }, f, () => write(loop));
  return type;
}

/** Entries for each definition with `isOfMonitor`. */
const CALL_ENTRIES = 1 << 14;

/** The same for the body of a definition whose first parameter is the set. The parameters are bound. */
export function memoizeCall(definition: Definition, type: Type, f: FunctionContext, write: () => void): void {
  const { isOfMonitor, parameters, span } = definition;
  const [set, ...inputs] = parameters.map((binding): Expr => ({ kind: "binding", binding, type: binding.type, span }));

  const hasKey = isOfMonitor && set && isInterned(f.typing.of(set)) && fitsEntry(inputs, type, f);
  if (!hasKey || isSwitchedOff("loop-results")) write();
  else pushCached(evaluateToLocal(set, f).local, inputs, { type, entries: CALL_ENTRIES }, f, write);
}

function pushCached(
  set: Local,
  inputs: readonly Expr[],
  { type, entries }: { readonly type: Type; readonly entries: number },
  f: FunctionContext,
  write: () => void,
): void {
  const { code } = f;
  code.get(set).op("i32.wrap_i64");
  const node = f.pop("i32");
  pushMemoized(node, packInputs(inputs, f), entries, f, () => {
    write();
    toImage(type, f);
    code.op("i32.wrap_i64");
  });
  code.op("i64.extend_i32_u");
  fromImage(type, f);
}

function firstBinderOf(loop: Loop): Binder {
  return "binder" in loop ? loop.binder : present(loop.binders[0]);
}

function withFirstBinder<T extends Loop>(loop: T, binder: Binder): T {
  return "binders" in loop ? { ...loop, binders: loop.binders.with(0, binder) } : { ...loop, binder };
}

/** True if an entry of the cache has room for the inputs and the result. */
function fitsEntry(inputs: readonly Expr[], result: Type, { typing }: FunctionContext): boolean {
  const types = inputs.map((each) => typing.of(each));
  return fits(types, 64) && fits([result], 32);
}

function fits(types: readonly Type[], bits: number): boolean {
  if (types.some((type) => isWide(type) || isEmptyType(type))) return false;
  return types.reduce((sum, type) => sum + widthOf(type), 0) <= bits;
}

/** Returns a local with the images of the inputs side by side. */
function packInputs(inputs: readonly Expr[], f: FunctionContext): Local {
  const { code } = f;
  let shift = 0;
  code.i64(0);
  for (const expr of inputs) {
    const type = evaluate(expr, f);
    toImage(type, f);
    code.i64(shift).op("i64.shl", "i64.or");
    shift += widthOf(type);
  }
  return f.pop("i64");
}

/** A variable or a name, or a field of an input. Reading it cannot fail. */
interface Input {
  readonly expr: Expr;
  readonly root: ExprNode<"variable" | "binding">;
  /** Equal for inputs with the same root and fields. */
  readonly path: string;
}

function asInput(expr: Expr): Input | undefined {
  if (expr.kind === "variable") return { expr, root: expr, path: `variable ${expr.slot}` };
  if (expr.kind === "binding") return { expr, root: expr, path: `name ${expr.binding.number}` };
  if (expr.kind !== "field" || !["record", "tuple"].includes(expr.target.type.kind)) return undefined;
  const target = asInput(expr.target);
  return target && { expr, root: target.root, path: `${target.path}.${expr.field}` };
}

const knownInputs = new WeakMap<Expr, { readonly inputs: readonly Input[] | undefined }>();

/** Returns the inputs that determine the value of an expression; undefined if it depends on more. */
function inputsOf(expr: Expr, model: Model): readonly Input[] | undefined {
  return knownInputs.getOrInsertComputed(expr, () => ({ inputs: findInputs(expr, model) })).inputs;
}

function findInputs(expr: Expr, model: Model): readonly Input[] | undefined {
  const own = asInput(expr);
  if (own !== undefined) return [own];
  // Whether a recursive call fails depends on the calls that are in progress.
  if (ownLevelOf(expr) !== "constant" || expr.kind === "recursiveCall") return undefined;
  const called = expr.kind === "call" ? present(model.definitions[expr.definition]) : undefined;
  const parts = childrenOf(expr).map((child) => without(namesBoundBy(expr), inputsOf(child, model)));
  if (called !== undefined) parts.push(without(called.parameters, inputsOf(called.body, model)));
  if (parts.includes(undefined)) return undefined;
  return [...new Map(parts.flatMap((part) => present(part).map((input) => [input.path, input]))).values()];
}

function without(names: readonly Binding[], inputs: readonly Input[] | undefined): readonly Input[] | undefined {
  return inputs?.filter(
    ({ root }) => root.kind !== "binding" || names.every((it) => it.number !== root.binding.number),
  );
}
