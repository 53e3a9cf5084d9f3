import { present } from "../../../core/base/present.js";
import type { Type } from "../../../core/contracts/types.js";
import type { Model } from "../../../core/model/ir.js";
import { sizeOf } from "../../../core/model/sizes.js";
import { hasSymbolicBound } from "../../../core/model/symbolic-bounds.js";
import type { System } from "../encode/encode.js";
import { times } from "../encode/logic.js";
import { hasElement, setOf } from "../encode/sets.js";
import type { SymbolicValue } from "../encode/system.js";
import { hasPartType } from "../encode/types.js";
import { asKind } from "../encode/values.js";
import { orderOf } from "../order/structural-order.js";
import { add, all, and, boolVariable, le, type Term } from "../terms/term.js";

/** A search tries all values of the sets of `--every`, also those that the `assume`s exclude. */
const MAX_SETS = 2 ** 20;

export function hasTooManySets({ proof, variables }: Model): boolean {
  const slots = proof?.sets?.slots ?? [];
  return slots.reduce((count, slot) => count * sizeOf(present(variables[slot]).type), 1) > MAX_SETS;
}

/** True if a set holds sets whose size depends on `--every`, as a family of quorums does. */
export function hasFamily({ variables }: Model): boolean {
  const isGrowingSet = (type: Type): boolean => type.kind === "set" && hasSymbolicBound(type);
  const isFamily = (type: Type): boolean => type.kind === "set" && hasPartType(type.of, isGrowingSet);
  return variables.some(({ type }) => hasPartType(type, isFamily));
}

/** A listed set needs no axioms about counts. The sizes of the phase king then take about 2 s instead of 7. */
const LISTED_ELEMENTS = 8;

/**
 * Returns arbitrary values of the sets of `--every` by slot, the assumptions about them, and for each set that it has
 * an element. If `isNarrow`, a set over `1..N` has none but the first few numbers.
 */
export function arbitrarySets(system: System, isNarrow: boolean) {
  const { proof, variables } = system.model;
  const slots = orderOf(system.model).sortedBy(proof?.sets?.slots ?? [], (slot) => variables[slot]);
  const assumptions = orderOf(system.model).sorted(proof?.sets?.assumptions ?? []);
  const values: SymbolicValue[] = [];
  const guards = slots.map((slot): Term => {
    const { type } = present(variables[slot]);
    const listed = isNarrow ? narrowSet(type, system) : undefined;
    const { value, guard } = listed ? { value: listed, guard: true } : system.freshValue(type);
    values[slot] = value;
    return guard;
  });
  return {
    values,
    assumed: all([...guards, ...assumptions.map(({ condition }) => system.condition(condition, { values }))]),
    inhabited: slots.map((slot) => hasElement(asKind(present(values[slot]), "set"))),
  };
}

function narrowSet(type: Type, system: System): SymbolicValue | undefined {
  if (type.kind !== "set" || type.of.kind !== "range" || !hasSymbolicBound(type)) return undefined;
  const { low, high, lowBound = low, highBound = high } = type.of;
  const values = times(LISTED_ELEMENTS, (at) => add(system.bound(lowBound), at));
  const last = system.bound(highBound);
  return setOf(values.map((value) => ({ value, guard: and(boolVariable("has"), le(value, last)) })));
}
