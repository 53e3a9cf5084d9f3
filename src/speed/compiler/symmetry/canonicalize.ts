import { present } from "../../../core/base/present.js";
import { type Type, unwrapped } from "../../../core/model/ir.js";
import { membersOf } from "../../../core/model/program/program.js";
import { elementsOf } from "../../../core/model/values/bounded-types.js";
import { sizeOf } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { symmetricIn } from "../../../core/model/values/permute.js";
import {
  isExact,
  MAX_SKETCHED_LENGTH,
  type Mark,
  needsLabelling,
  type StateSymmetry,
  sketchType,
} from "../../symmetry/orbits.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { isInterned, partsOf } from "../layout/value-encoding.js";
import { comparePlaces } from "../values/compare.js";
import { pushLength, readNode } from "../values/heap-nodes.js";
import { element, ifPresent, inMemory, itemIn, type Place, part, read, readHead, write } from "../values/places.js";
import { toRank } from "../values/rank.js";
import { writeLabelling } from "./labelling.js";
import { ValuePermuter } from "./permute-values.js";
import { defineCountOrders, defineNextOrder, defineSortMembers, MOVED, type Ordering, TIED } from "./sort-members.js";

/*
 * Replaces each successor by the representative of its orbit (src/speed/symmetry/orbits.ts) before it is emitted. For
 * each symmetric type, memory holds the marks of its members as numbers, the members sorted by marks, and the
 * permutation that sorts them. If members have equal marks and the state shows their order, the code tries all such
 * orders and keeps the least state. It alternates between two frames. If there may be too many orders, labelling.ts
 * finds one.
 *
 * Together, `breakTies`, `permuteIfMoved` and `permuteIfLess` save a third of the time for a queue with three jobs and
 * three workers.
 */

/**
 * `representative(state)` returns the address of the representative. Neither state is packed.
 *
 * @param chosen the address to which it writes the order of the members, type by type. The first call decides this
 */
export function defineRepresentative(
  context: ModuleContext,
  symmetry: StateSymmetry,
  chosen?: number,
): DefinedFunction {
  return context.define("representative", ["i32"], ["i32"], (f, state) => {
    const permuter = new ValuePermuter(context, symmetry);
    const orderings = symmetry.types.map((type) => ({
      type,
      marks: context.allocate(8 * type.size),
      order: context.allocate(4 * type.size),
      to: permuter.permutationOf(type.name),
    }));
    const { undetermined, slots, labellingLimit } = symmetry;
    const mayLabel = needsLabelling(symmetry) || labellingLimit !== undefined;
    const determined = slots.filter((slot) => !undetermined.includes(slot));
    const permuteEach = undetermined.map((slot) => permuteIfMoved(slot, orderings, permuter));
    const permuteUndetermined = callEach(permuteEach, context);
    const permuteDetermined = permuteVariables(determined, permuter);
    const computePermutation = writePermutation(orderings, permuter);
    const { code } = f;
    const [flags, best, candidate, previous] = f.locals("i32", "i32", "i32", "i32");
    code.i32(0).set(flags);
    orderings.forEach((ordering, index) => {
      storeMarks(state, ordering, present(symmetry.marks[index]), f);
      // Another order could give the same state, and `chosen` has to be that of the interpreter.
      if (chosen === undefined && !mayLabel) breakTies(state, ordering, undetermined[0], f);
      code.get(flags);
      callForType(ordering, defineSortMembers(context), f);
      code.op("i32.or").set(flags);
    });
    storeOrders(orderings, chosen, f);
    code.get(flags);
    if (undetermined.length === 0) code.i32(MOVED).op("i32.and");
    code.op("i32.eqz").returnIf(state);
    const frames = [context.allocate(context.frames.bytes), context.allocate(context.frames.bytes)] as const;
    f.copyState(state, frames[0]);
    const pushLabelled = (): void => {
      const compare = compareVariables(undetermined, context);
      const label = writeLabelling(context, symmetry, {
        orderings,
        computePermutation,
        permute: permuteUndetermined,
        compare,
      });
      f.copyState(state, frames[1]);
      code.get(state).i32(frames[0]).i32(frames[1]).call(label).set(best);
      storeOrders(orderings, chosen, f);
      code.get(state).get(best).call(permuteDetermined).get(best);
    };
    if (needsLabelling(symmetry)) return pushLabelled();
    if (labellingLimit !== undefined) {
      code.i32(1);
      for (const ordering of orderings) {
        callForType(ordering, defineCountOrders(context), f);
        code.op("i32.mul");
      }
      code.i32(labellingLimit).op("i32.gt_u");
      code.if("none", () => {
        pushLabelled();
        code.op("return");
      });
    }
    code.i32(frames[0]).set(best).call(computePermutation);
    if (undetermined.length > 0) {
      code.get(state).get(best).call(permuteUndetermined);
      code.get(flags).i32(TIED).op("i32.and");
      code.if("none", () => {
        f.copyState(state, frames[1]);
        code.i32(frames[1]).set(candidate);
        code.repeat((last) => {
          writeNextOrder(orderings, f);
          code.op("i32.eqz").brIf(last);
          code.call(computePermutation).get(state).get(candidate).get(best);
          code.call(permuteIfLess(undetermined, permuteEach, context));
          code.if("none", () => {
            code.get(best).set(previous).get(candidate).set(best).get(previous).set(candidate);
            storeOrders(orderings, chosen, f);
          });
        });
      });
    }
    // These variables are the same for every order of members with equal marks.
    code.get(state).get(best).call(permuteDetermined).get(best);
  });
}

function storeOrders(orderings: readonly Ordering[], into: number | undefined, { code }: FunctionContext): void {
  if (into === undefined) return;
  const cells = orderings.flatMap(({ type, order }) => Array.from({ length: type.size }, (_, at) => order + 4 * at));
  for (const [at, cell] of cells.entries()) code.copyWord(cell, 0, into, 4 * at);
}

function callForType({ marks, order, type }: Ordering, callee: DefinedFunction, { code }: FunctionContext): void {
  code.i32(marks).i32(order).i32(type.size).call(callee);
}

/** Advances to the next order. Pushes 0 after the last one. The first type changes fastest. */
function writeNextOrder(orderings: readonly Ordering[], f: FunctionContext): void {
  f.code.block("i32", (out) => {
    for (const ordering of orderings) {
      callForType(ordering, defineNextOrder(f.context), f);
      f.code.if("none", () => f.code.i32(1).br(out));
    }
    f.code.i32(0);
  });
}

/** Returns a function that compares variables of two states. Its result is below, equal to or above 0. */
function compareVariables(slots: readonly number[], context: ModuleContext): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32", "i32"], ["i32"]);
  const [one, other] = code.parameters;
  const order = f.local("i32");
  code.block("none", (differ) => {
    for (const slot of slots) {
      comparePlaces(placeIn(one, slot, context), placeIn(other, slot, context), f);
      code.tee(order).brIf(differ);
    }
  });
  code.get(order);
  return defined;
}

function placeIn(state: Local, slot: number, context: ModuleContext): Place {
  const { type, bit } = context.slot(slot);
  return inMemory(type, state, 0, bit);
}

/** Returns a function that permutes variables from one state into another. */
export function permuteVariables(slots: readonly number[], permuter: ValuePermuter): DefinedFunction {
  const { context } = permuter;
  const { defined, code, f } = context.beginFunction(["i32", "i32"], []);
  const [from, into] = code.parameters;
  for (const slot of slots) {
    const { role } = present(context.model.variables[slot]);
    f.scoped(() => {
      const place = placeIn(from, slot, context);
      if (role.kind === "channel") permuter.permuteChannel(place, present(context.model.channels[role.channel]), f);
      else if (role.kind === "local" && context.model.processes[role.process]?.parameter !== undefined)
        permuter.permuteLocal(place, membersOf(role.process, context.program), f);
      else permuter.permuteValue(place, f);
      write(placeIn(into, slot, context), f);
    });
  }
  return defined;
}

/** Like `permuteVariables`, but the function only copies a variable whose members all keep their places. */
function permuteIfMoved(slot: number, orderings: readonly Ordering[], permuter: ValuePermuter): DefinedFunction {
  const { context } = permuter;
  const permute = permuteVariables([slot], permuter);
  const { defined, code, f } = context.beginFunction(["i32", "i32"], []);
  const [from, into] = code.parameters;
  const names = symmetricIn(present(context.model.variables[slot]).type);
  code.block("none", (moved) => {
    for (const { type, to } of orderings.filter(({ type }) => names.has(type.name))) {
      for (let member = 1; member < type.size; member++) {
        code.i32(0).memory("i32.load", to + 4 * member);
        code.i32(member).op("i32.ne").brIf(moved);
      }
    }
    read(placeIn(from, slot, context), f);
    write(placeIn(into, slot, context), f);
    code.op("return");
  });
  code.get(from).get(into).call(permute);
  return defined;
}

function callEach(permutes: readonly DefinedFunction[], context: ModuleContext): DefinedFunction {
  const defined = context.function(["i32", "i32"], []);
  const [from, into] = defined.code.parameters;
  for (const permute of permutes) defined.code.get(from).get(into).call(permute);
  return defined;
}

/**
 * Returns `(state, candidate, best) → isLess`, which permutes the variables of a state into `candidate`. It stops at
 * the first one that makes it greater than `best`.
 */
function permuteIfLess(
  slots: readonly number[],
  permutes: readonly DefinedFunction[],
  context: ModuleContext,
): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32", "i32", "i32"], ["i32"]);
  const [state, candidate, best] = code.parameters;
  const order = f.zeroed("i32");
  code.block("none", (greater) => {
    for (const [at, slot] of slots.entries()) {
      code.get(state).get(candidate).call(present(permutes[at]));
      code.get(order).op("i32.eqz");
      code.if("none", () => {
        comparePlaces(placeIn(candidate, slot, context), placeIn(best, slot, context), f);
        code.tee(order).i32(0).op("i32.gt_s").brIf(greater);
      });
    }
  });
  code.get(order).i32(0).op("i32.lt_s");
  return defined;
}

/** Returns a function that computes the permutation that sorts the members. */
function writePermutation(orderings: readonly Ordering[], permuter: ValuePermuter): DefinedFunction {
  const { context } = permuter;
  const { defined, code, f } = context.beginFunction([], []);
  for (const { type, order, to } of orderings) {
    for (let position = 0; position < type.size; position++) {
      code.i32(0).memory("i32.load", order + 4 * position);
      code.i32(2).op("i32.shl").i32(position).memory("i32.store", to);
    }
  }
  permuter.writeUpdate(f);
  return defined;
}

function storeMarks(state: Local, ordering: Ordering, marks: readonly Mark[], f: FunctionContext): void {
  const { code } = f;
  for (let member = 0; member < ordering.type.size; member++) {
    f.scoped(() => {
      code.i32(0).i64(0);
      for (const each of marks) {
        code.i64(each.size).op("i64.mul");
        pushMark(state, each, present(each.ranks[member]), f);
        code.op("i64.add");
      }
      code.memory("i64.store", ordering.marks + 8 * member);
    });
  }
}

/**
 * Appends `jobs[j].status` to the marks of each j, if `jobs` is the variable that is compared first and `status` its
 * first field. The least state has tied members in that order anyway: if the records do not contain the key's type,
 * exchanging two keys only exchanges their records. So the representative stays, and fewer orders are tried.
 */
function breakTies(
  state: Local,
  { type: members, marks }: Ordering,
  slot: number | undefined,
  f: FunctionContext,
): void {
  if (slot === undefined || present(f.context.model.variables[slot]).role.kind !== "variable") return;
  const place = placeIn(state, slot, f.context);
  const { type } = place;
  if (type.kind !== "function" || type.key.kind !== "symmetric" || type.key.name !== members.name) return;
  if (isInterned(type) || type.value.kind !== "record" || symmetricIn(type.value).has(members.name)) return;
  const [field] = partsOf(type.value);
  if (field === undefined || !isExact(field.type)) return;
  for (let member = 0; member < members.size; member++) {
    const address = marks + 8 * member;
    f.scoped(() => {
      f.code.i32(0).i32(0).memory("i64.load", address).i64(sizeOf(field.type)).op("i64.mul");
      pushSketch(part(element(place, member, f), field), field.type, f);
      f.code.op("i64.extend_i32_u", "i64.add").memory("i64.store", address);
    });
  }
}

/** Pushes a mark of one member (i64). */
function pushMark(state: Local, { slot, kind }: Mark, ranks: readonly number[], f: FunctionContext): void {
  const { code } = f;
  const place = placeIn(state, slot, f.context);
  if (kind === "member") {
    read(place, f);
    code.i64(ranks.reduce((mask, at) => mask | (1n << BigInt(at)), 0n)).op("i64.and", "i64.popcnt");
    return;
  }
  if (kind === "field") {
    const field = itemIn(element(place, present(ranks[0]), f), 0);
    read(field, f);
    toRank(field.type, f);
    code.op("i64.extend_i32_u");
    return;
  }
  if (kind === "key") {
    const declared = kindOf(sketchType(present(f.context.model.variables[slot])), "function");
    code.i32(0);
    for (const at of ranks) {
      pushSketch(element(place, at, f), declared.value, f);
      code.op("i32.add");
    }
    code.op("i64.extend_i32_u");
    return;
  }
  ifPresent(place, "i32", f, (value) => testRank(value, ranks, f));
  code.op("i64.extend_i32_u");
}

/** Pushes whether the rank of a value is one of these (i32). */
function testRank(place: Place, ranks: readonly number[], f: FunctionContext): void {
  const { code } = f;
  const at = f.local("i32");
  read(place, f);
  toRank(place.type, f);
  code.set(at).i32(0);
  for (const each of ranks) code.get(at).i32(each).op("i32.eq", "i32.or");
}

/** Pushes the sketch of a value of a declared type (i32): see src/speed/symmetry/orbits.ts. */
function pushSketch(place: Place, declared: Type, f: FunctionContext): void {
  const { code } = f;
  const { type } = place;
  if (isExact(declared)) {
    read(place, f);
    toRank(type, f);
    return;
  }
  if (isInterned(type) && type.kind !== "function") {
    pushLength(readNode(place, f), elementsOf(type), f);
    limitTo(MAX_SKETCHED_LENGTH, f);
    return;
  }
  switch (type.kind) {
    case "option":
      ifPresent(place, "i32", f, (value) => {
        pushSketch(value, unwrapped(declared), f);
        code.i32(1).op("i32.add");
      });
      return;
    case "set":
      read(place, f);
      code.op("i64.popcnt", "i32.wrap_i64");
      return;
    case "seq":
      readHead(place, f);
      code.op("i32.wrap_i64");
      limitTo(MAX_SKETCHED_LENGTH, f);
      return;
    case "variants":
      readHead(place, f);
      code.op("i32.wrap_i64");
      return;
    default:
      code.i32(0);
  }
}

function limitTo(max: number, f: FunctionContext): void {
  const number = f.local("i32");
  f.code.tee(number).i32(max).get(number).i32(max).op("i32.lt_u", "select");
}
