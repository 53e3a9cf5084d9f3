import { present } from "../../core/base/present.js";
import { withSpan } from "../../core/contracts/language/unsupported.js";
import type { Expr, Type } from "../../core/model/ir.js";
import type { ExprAtom, ExprPart } from "../../core/model/program/atoms.js";
import { BOOL, withBoundsFor } from "../../core/model/values/bounded-types.js";
import { kindOf } from "../../core/model/values/infer-bounds.js";
import type { Value } from "../../core/model/values/value.js";
import type { EmittedPredicates, EmittedStatePredicates, EmittedStepPredicates, EmittedView } from "../abi/abi.js";
import type { DefinedFunction } from "../wasm/module-builder.js";
import type { FunctionContext } from "./context/function-context.js";
import type { ModuleContext } from "./context/module-context.js";
import { evaluateAs } from "./expressions/expressions.js";
import { type PredicateContext, writeTruth } from "./invariants.js";
import { partsOf, widthOf } from "./layout/value-encoding.js";
import { Actors } from "./steps/actor-numbers.js";
import { unpackState } from "./steps/pack-states.js";
import { emittingIn, expand, expandByMember } from "./steps/successors.js";
import { discardAll } from "./values/heap-nodes.js";
import { defineIntern } from "./values/intern.js";
import { fill, inMemory, type Place, part } from "./values/places.js";

/** Compiles a model's steps with their actors, and predicates of states. */
export function emitStatePredicates(
  context: ModuleContext,
  atoms: readonly ExprAtom[],
  hasActors: boolean,
): EmittedStatePredicates {
  const frame = context.allocate(context.layout.words * 4 + 8);
  const actors = new Actors(context, hasActors ? "fair" : "none");
  const steps = expandByMember(emittingIn(context, actors));
  const truths = atoms.map((atom) => writeStateTruth(atom, { context, frame, counting: undefined }));
  return {
    ...steps,
    actor: actors.cell,
    actors: actors.count,
    truths,
    end: context.end,
    heap: context.heap.functions,
  };
}

/** `truth(state)`: see speed/abi/abi.ts. */
export function writeStateTruth(atom: ExprAtom, evaluation: PredicateContext): DefinedFunction {
  const { context } = evaluation;
  const predicate = writeAtom(atom, evaluation);
  const { defined, code, f } = context.beginFunction(["i32"], ["i32"]);
  unpackState(present(code.parameters[0]), evaluation.frame, f);
  code.call(predicate);
  return defined;
}

/** `truth(state, successor)`: the same for a predicate of steps. */
export function writeStepTruth(atom: ExprAtom, evaluation: PredicateContext): DefinedFunction {
  const { context, frame } = evaluation;
  const next = context.allocate(context.frames.bytes);
  const predicate = writeAtom(atom, { ...evaluation, next });
  const { defined, code, f } = context.beginFunction(["i32", "i32"], ["i32"]);
  unpackState(code.parameters[0], frame, f);
  unpackState(code.parameters[1], next, f);
  code.call(predicate);
  return defined;
}

export function writeAtom(atom: ExprAtom, evaluation: PredicateContext): DefinedFunction {
  const names = [...atom.names];
  const expr = predicateOf(atom, evaluation.context, (each) => names.push(each));
  return writeTruth(expr, evaluation, names);
}

/** Compiles a model's steps, and predicates of them. */
export function emitStepPredicates(context: ModuleContext, atoms: readonly ExprAtom[]): EmittedStepPredicates {
  const steps = expand(emittingIn(context));
  return { expand: steps, ...emitTruths(context, atoms) };
}

export function emitTruths(context: ModuleContext, atoms: readonly ExprAtom[]): EmittedPredicates {
  const { sites } = context.model;
  const bytes = context.layout.words * 4 + 8;
  const [frame, next] = [context.allocate(bytes), context.allocate(bytes)];
  const counting = { evaluated: context.allocate(4 * sites.length), witnessed: context.allocate(4 * sites.length) };
  const [before, after] = [writeUnpack(frame, context), writeUnpack(next, context)];
  const truths = atoms.map((atom) => writeAtom(atom, { context, frame, next, counting }));
  return { before, after, truths, ...counting, end: context.end, heap: context.heap.functions };
}

function writeUnpack(frame: number, context: ModuleContext): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32"], []);
  unpackState(present(code.parameters[0]), frame, f);
  return defined;
}

type BoundName = ExprAtom["names"][number];

function predicateOf({ expr, is, has }: ExprAtom, context: ModuleContext, named: (name: BoundName) => void): Expr {
  const { span } = expr;
  const name = (value: Value, type: Type): Expr => {
    const binding = { number: context.freshBindingNumber(), name: "it", type };
    named({ binding, value });
    return { kind: "binding", binding, type, span };
  };
  if (has !== undefined) {
    const element = name(has, kindOf(expr.type, "set").of);
    return { kind: "member", negated: false, element, set: expr, type: BOOL, span };
  }
  if (is === undefined) return expr;
  return { kind: "equal", negated: false, left: expr, right: name(is, expr.type), type: BOOL, span };
}

/*
 * A view is a number. Its values are laid out like the items of a tuple, and the words are interned. Equal
 * values have equal images, so equal numbers mean equal views.
 */

/** Compiles a model's steps and the view of its states. */
export function emitView(context: ModuleContext, parts: readonly ExprPart[]): EmittedView {
  const frame = context.allocate(context.layout.words * 4 + 8);
  const actors = new Actors(context, "few");
  const steps = expand(emittingIn(context, actors));
  const view = writeView(parts, frame, context);
  const instances = { actor: actors.cell, actors: actors.count };
  return { expand: steps, view, instances, end: context.end, heap: context.heap.functions };
}

function writeView(parts: readonly ExprPart[], frame: number, context: ModuleContext): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32"], ["i32"]);
  f.frame = frame;
  unpackState(present(code.parameters[0]), frame, f);
  const types = parts.map((each) => withNames(each, f, () => f.typing.of(each.expr)));
  // Behind the values, a bit for each part is set if its evaluation fails.
  const errors = parts.map((): Type => ({ kind: "bool" }));
  const all: Type = { kind: "tuple", items: [...types, ...errors] };
  const words = Math.max(1, Math.ceil(widthOf(all) / 32));
  const at = context.allocate(4 * words + 8);
  const place = inMemory(all, undefined, at);
  const write = (each: ExprPart, item: number): void => {
    const into = part(place, present(partsOf(all)[item]));
    withNames(each, f, () => withSpan(each.expr.span, () => evaluateAs(each.expr, into.type, f)));
    fill(into, f);
  };
  code.i32(at).memoryFill(4 * words + 8);
  for (const [item, each] of parts.entries())
    writeOrMark(f, () => write(each, item), part(place, present(partsOf(all)[parts.length + item])));
  code.i32(at).i32(words).call(defineIntern(context));
  return defined;
}

/** Emits code that stores a value, or sets `failed` if its evaluation fails. */
function writeOrMark(f: FunctionContext, write: () => void, failed: Place): void {
  const { code } = f;
  code.block("none", (done) => {
    code.block("none", (fault) => {
      f.catching(fault, write);
      code.br(done);
    });
    discardAll(f);
    code.i32(1);
    fill(failed, f);
  });
}

/** Runs the body with the names of a part bound to their values. */
function withNames<T>({ names }: ExprPart, f: FunctionContext, body: () => T): T {
  for (const { binding, value } of names) f.bindConstant(binding, withBoundsFor(value, binding.type), value);
  return body();
}
