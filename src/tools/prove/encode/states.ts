import { hasSortedMailboxes } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { blankIn, isTemporary, predicateOfFact, scopeFactsOf } from "../../../core/model/analysis/scopes.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { all, and, isNode, not, type Scalar, type Term } from "../terms/term.js";
import { locate } from "./errors.js";
import { evaluate } from "./expressions.js";
import { functionOn } from "./functions.js";
import { functionLayout, type Layout, layoutOf } from "./layout.js";
import { holds } from "./quantifiers.js";
import { newScope } from "./scope.js";
import { isSorted } from "./sequences.js";
import { everyElement } from "./sets.js";
import type { Spec } from "./spec.js";
import type { Assignment, Branches, FreshState, SymbolicFault, Unknown } from "./system.js";
import { needsRoom } from "./types.js";
import { asKind, isSequence, type SymbolicValue } from "./values.js";

/*
 * A proof assumes five things of a state. Each step establishes them again:
 * - Its values have their types. statements.ts and initial.ts check each value that they store.
 * - Mailboxes that are neither `fifo` nor bags are sorted. They only change by `insertSorted` and `without`.
 * - Its sequences are lists, or within the room. `withinRoom` adds a fault for that.
 * - The sets of `--every` satisfy their `assume`s. They do so initially, and no step can assign a constant.
 * - Temporaries are blank, and the variables of calls and loops satisfy `scopeFactsOf`.
 */

const layoutsByState = new WeakMap<FreshState, readonly Layout[]>();

export function freshState(name: string, spec: Spec): FreshState {
  const { model, universe, types } = spec;
  const slots = spec.mapSlots(model.variables, (variable, slot) =>
    locate(variable.span, model.source, () => {
      const [type, owners] = [present(types[slot]), spec.ownersOf(slot)];
      const unknowns: Unknown[] = [];
      const place = { name: `${name}.${variable.name}`, parameters: [], unknowns, universe };
      if (isTemporary(variable)) {
        const value = blankValue(slot, spec);
        return { layout: { read: () => value, write: () => undefined }, value, unknowns, wellFormed: true };
      }
      const layout = owners ? functionLayout(owners, kindOf(type, "function"), place) : layoutOf(type, place);
      const value = layout.read([]);
      return { layout, value, unknowns, wellFormed: and(hasType(value, slot, spec), isOrdered(value, slot, spec)) };
    }),
  );
  const values = slots.map(({ value }) => value);
  const assumed = universe.order
    .sorted(model.proof?.sets?.assumptions ?? [])
    .map(({ condition, span }) => locate(span, model.source, () => holds(condition, newScope(spec, values))));
  const scoped = universe.order
    .sortedBy(scopeFactsOf(model), ({ slot }) => model.variables[slot])
    .map((fact) => predicateOfFact(fact, model))
    .map((predicate) => locate(predicate.span, model.source, () => holds(predicate, newScope(spec, values))));
  const state = {
    values,
    unknowns: slots.map(({ unknowns }) => unknowns),
    wellFormed: all([...spec.slots.map((slot) => present(slots[slot]).wellFormed), ...assumed, ...scoped]),
  };
  const layouts = slots.map(({ layout }) => layout);
  layoutsByState.set(state, layouts);
  return state;
}

function blankValue(slot: number, spec: Spec): SymbolicValue {
  const blank = evaluate(blankIn(slot, spec.model), newScope(spec));
  const owners = spec.ownersOf(slot);
  return owners ? functionOn(owners, () => blank) : blank;
}

function everyValue(value: SymbolicValue, test: (part: SymbolicValue) => Term): Term {
  const map = asKind(value, "function");
  return everyElement(map.keys, (key) => test(map.at(key)));
}

function hasType(value: SymbolicValue, slot: number, spec: Spec): Term {
  const type = present(spec.types[slot]);
  if (spec.ownersOf(slot) === undefined) return spec.universe.fits(value, type);
  return everyValue(value, (own) => spec.universe.fits(own, kindOf(type, "function").value));
}

function isOrdered(value: SymbolicValue, slot: number, spec: Spec): Term {
  if (spec.holdsBags(slot) || !hasSortedMailboxes(slot, spec.model)) return true;
  const test = (mailbox: SymbolicValue): Term => isSorted(asKind(mailbox, "sequence"));
  return isSequence(value) ? test(value) : everyValue(value, test);
}

/** Adds a fault for each changed variable that may exceed the room, and drops the cells beyond it. */
export function withinRoom<B extends Branches>(branches: B, before: readonly SymbolicValue[], spec: Spec): B {
  const { model, universe, types } = spec;
  const faults: SymbolicFault[] = [...branches.faults];
  let { guard } = branches;
  const values = spec.mapSlots(branches.next.values, (value, slot) => {
    const [type, owners] = [present(types[slot]), spec.ownersOf(slot)];
    if (value === before[slot] || !needsRoom(type)) return value;
    const { span } = present(model.variables[slot]);
    const isShort = locate(span, model.source, () => universe.isWithinRoom(value, type));
    const condition = and(branches.guard, not(isShort));
    if (condition !== false) faults.push({ kind: "room", span, source: model.source, condition });
    guard = and(guard, isShort);
    if (owners === undefined) return universe.conform(value, type, true);
    const map = asKind(value, "function");
    return functionOn(map.keys, (key) => universe.conform(map.at(key), kindOf(type, "function").value, true));
  });
  return { ...branches, guard, faults, next: { values } };
}

export function assignmentOf(state: FreshState, values: readonly SymbolicValue[], spec: Spec): Assignment | undefined {
  const tables = new Map<Unknown, Map<string, Scalar>>();
  for (const [slot, layout] of present(layoutsByState.get(state)).entries()) {
    const value = present(values[slot]);
    if (spec.universe.isWithinRoom(value, present(spec.types[slot])) !== true) return undefined;
    layout.write(value, [], (unknown, keys, part) => {
      if (isNode(part)) throw new Error("internal error: a lifted value is not constant");
      tables.getOrInsertComputed(unknown, () => new Map<string, Scalar>()).set(keys.join(), part);
    });
  }
  return new Map(
    state.unknowns.flat().map((unknown) => {
      const absent = unknown.sort === "Int" && Math.max(unknown.low, Math.min(unknown.high, 0));
      return [unknown, (keys) => tables.get(unknown)?.get(keys.join()) ?? absent];
    }),
  );
}
