import { OutOfWork, spendUnit, withinUnits } from "../../core/base/meter.js";
import { present } from "../../core/base/present.js";
import { isForced, isSwitchedOff } from "../../core/base/shortcuts.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { mix } from "../../core/contracts/draws.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { hasKeys } from "../engine/identity.js";
import type { Machine } from "../engine/machine.js";
import type { loop } from "../evaluate/binders.js";
import { lazy } from "../evaluate/compile.js";
import { guarded, withoutError } from "../evaluate/context.js";
import type { Term } from "../evaluate/index.js";
import { contains, type Heap, partsOfUnion, randomElement, type Value } from "../values/index.js";
import { operand } from "../values/lazy-sets.js";
import { DIFFERENCE, FILTERED, INTERSECTION, TAG, UNION } from "../values/nodes.js";

/* What the evaluator knows of `Init` for lowered code: all its states, or a sample for the guard of its code. */

export interface InitialStates {
  /** The values of all states in a row, with repetitions. With a `sample`, only those of the first states. */
  readonly values: Int32Array;
  /** Defined if the code has to solve `Init`. Its states have to be among the solutions. */
  readonly sample?: Int32Array;
  /** What must be true of each state. */
  readonly claims: readonly Term[];
}

export const NO_STATES: InitialStates = { values: new Int32Array(), claims: [] };

/** The most values of all initial states together. */
const MAX_VALUES = 1 << 23;
/** An `Init` with more states or more work than this is compiled. */
const FEW = { states: 1024, units: 1 << 17 };
/** The sample ends with this many states, or after this much work. */
const SAMPLE = { states: 256, units: 1 << 19 };
/** A choice draws again this often while it leads to no state. */
const DRAWS = 2;

/** By heap, for the machine of the check and for those of its attempts to lower. */
const complete = new WeakMap<Heap, { readonly spec: Machine["spec"]; readonly values: Int32Array }>();

/**
 * @param wanted see `LoweringLimits.initial`. `either` lists the states if `Init` cannot be compiled.
 * @param poll throws to end the work
 * @throws Unsupported
 */
export function initialStatesOf(
  machine: Machine,
  claims: readonly Term[],
  wanted: "listed" | "solved" | "either",
  poll: () => void,
): InitialStates {
  const { heap, spec, now } = machine;
  const values: Value[] = [];
  const listUpTo = (most: number): boolean => {
    values.length = 0;
    return machine.initial({
      state: () => {
        if (values.length % (1024 * now.length) === 0) poll();
        for (const value of now) values.push(value);
        return values.length < most;
      },
      fault: ({ span }) => {
        throw new Unsupported("an error in the initial predicate", span);
      },
    });
  };
  const listed = (all: Int32Array): InitialStates => {
    if (all.length <= FEW.states * now.length) complete.set(heap, { spec, values: all });
    refuseFalseClaims(machine, all, claims);
    return { values: all, claims };
  };
  const known = complete.get(heap);
  if (known?.spec === spec) return listed(known.values);
  if (wanted !== "listed") {
    const few = (isForced("compiled-init") ? 1 : FEW.states) * now.length;
    if (unlessThrown([OutOfWork], () => withinUnits(FEW.units, () => listUpTo(few))))
      return listed(Int32Array.from(values));
    // The form of a key depends on the first state.
    const mayCompile = !isSwitchedOff("compiled-init") && (values.length > 0 || !hasKeys(spec, machine.options));
    const sample = mayCompile ? sampleOf(machine) : [];
    const first = Int32Array.from(values);
    if (sample.length > 0)
      return { values: first, sample: Int32Array.from([...sample, ...values.slice(-now.length)]), claims };
    if (wanted === "solved") throw new Unsupported("an initial predicate without a sample", undefined);
  }
  if (!listUpTo(MAX_VALUES)) throw new Unsupported("this many initial states", undefined);
  return listed(Int32Array.from(values));
}

function refuseFalseClaims(machine: Machine, values: Int32Array, claims: readonly Term[]): void {
  const { now } = machine;
  const holds = machine.predicate(claims);
  for (let at = 0; claims.length > 0 && at < values.length; at += now.length) {
    now.set(values.subarray(at, at + now.length));
    if (!holds()) throw new Unsupported("a false claim about initial states", undefined);
  }
}

/** Solves `Init` many times, from its first conjunct to its last, with a random value for each choice. */
function sampleOf({ evaluator, behaviour, heap, now }: Machine): readonly Value[] {
  const values: Value[] = [];
  let draws = 0;
  let runs = 0;
  // A wrong bound loses the last value. So the first run takes only such values, and the others often do.
  const random = (bound: number): number =>
    runs === 0 || (mix(++draws, 1) % 8 === 0 && bound > 2) ? bound - 1 : (mix(draws, 2) >>> 0) % bound;
  const choice: typeof loop = (set, { cell, split }, body, at, { run }) =>
    guarded(run, at.expr.span, () => {
      const [elements, before] = [set(), values.length];
      for (let left = DRAWS; left > 0 && values.length === before; left--) {
        spendUnit();
        const element = withoutError(() => drawFrom(heap, elements, random));
        if (element === undefined) continue;
        cell.value = element;
        split?.();
        if (!body()) return false;
      }
      return true;
    });
  const hasRoom = (): boolean => values.length < SAMPLE.states * now.length;
  const solve = evaluator.initialWith(
    present(behaviour).initial,
    { choice, range: lazy },
    () => values.push(...now) > 0 && hasRoom(),
  );
  const fill = (): void => {
    for (; solve(); runs++) spendUnit();
  };
  const { maxEffort } = heap;
  // A constant then stays on this heap. Copying a large one from a scratch heap would escape the limit.
  heap.maxEffort = Math.min(maxEffort, Number.MAX_SAFE_INTEGER);
  try {
    unlessThrown([OutOfWork], () => withinUnits(SAMPLE.units, fill));
  } catch (error) {
    if (error instanceof EvaluationFault) return [];
    throw error;
  } finally {
    heap.maxEffort = maxEffort;
  }
  return values;
}

/** Builds no filter and no union. Undefined if the drawn element is not in the set. */
function drawFrom(heap: Heap, set: Value, random: (bound: number) => number): Value | undefined {
  const tag = heap.header(set) & TAG;
  if (tag === UNION) {
    const parts = partsOfUnion(heap, set);
    return drawFrom(heap, present(parts[random(parts.length)]), random);
  }
  if (tag !== FILTERED && tag !== INTERSECTION && tag !== DIFFERENCE) return randomElement(heap, set, random);
  const element = drawFrom(heap, operand(heap, set, 0), random);
  return element !== undefined && contains(heap, set, element) ? element : undefined;
}
