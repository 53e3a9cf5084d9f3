import { leastEnough } from "../../../core/base/bounds.js";
import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Engine, NumberedStates } from "../../../core/contracts/engine.js";
import { SearchCounters } from "../../../core/contracts/search-counters.js";
import type { Named } from "../../core.js";
import { expressionsOf, nativeNameOf, reachedBy } from "../../evaluate/index.js";
import { UNREAD_WRITE } from "../../library/index.js";
import { fromDatum, type Value } from "../../values/index.js";
import { lateAccess } from "../data.js";
import { effectsInSearch } from "../findings.js";
import { Machine } from "../machine.js";
import type { State } from "../state.js";
import { TlaSystem } from "../system.js";
import { type Key, keyFinder } from "./keys.js";

/*
 * If a search writes registers but reads none, compiled code drops the writes. Only the postconditions can see them,
 * and only the last write of each register. So after a complete search, the reference interpreter expands its states
 * again, from the last one backwards, until it has met a write of each register. States are numbered as one worker
 * finds them, so no thread, checkpoint or kept result has any influence.
 */

interface DroppedWrites {
  readonly keys: readonly Key[];
  /**
   * True if the last state whose predicates write a register gives its value. A constraint runs again for each step
   * to a state, and so does an invariant outside it. Each register must then get one literal.
   */
  readonly areByState: boolean;
}

/** Thrown at the first write of a register that is still open. */
const WRITE = Symbol("write");
const STATES_BETWEEN_STOPS = 256;

const known = new WeakMap<Machine, DroppedWrites | undefined>();

/** Returns undefined if a search by compiled code has to stop at its first write. */
export function droppedWritesOf(machine: Machine): DroppedWrites | undefined {
  return known.getOrInsertComputed(machine, () => findDroppedWrites(machine));
}

function findDroppedWrites(machine: Machine): DroppedWrites | undefined {
  const { spec, options, claims } = machine;
  // `everystep tlc` also evaluates the postconditions of a search that is not complete.
  if (spec.postconditions.length === 0 || options.staysInConstraints || isSwitchedOff("last-writes")) return undefined;
  if ((spec.view ?? spec.symmetry) !== undefined || claims.some(({ part }) => part === "liveness")) return undefined;
  if (lateAccess(spec) !== undefined) return undefined;
  const calls = (name: string, named: readonly (Named | undefined)[]): boolean =>
    reachedBy(named).some((expr) => nativeNameOf(expr) === name);
  const writes = effectsInSearch(machine).filter((call) => nativeNameOf(call) !== UNREAD_WRITE);
  if (writes.length === 0 || calls("TLCGet", [spec.alias]) || calls("TLCGetOrDefault", [spec.alias])) return undefined;
  const keysOf = keyFinder(new Set(expressionsOf(spec)));
  const literals = new Map<Key, unknown>();
  let areFlags = true;
  for (const write of writes) {
    const [key, value] = write.args;
    const keys = nativeNameOf(write) === "TLCSet" ? keysOf(key) : undefined;
    if (keys === undefined || keys.some((each) => typeof each === "string" && !each.startsWith("s:"))) return undefined;
    const literal =
      value?.kind === "integer" || value?.kind === "boolean" || value?.kind === "string" ? value.value : undefined;
    for (const each of keys) areFlags &&= literal !== undefined && literals.getOrInsert(each, literal) === literal;
    for (const each of keys) literals.set(each, literal);
  }
  const ofSteps = [spec.specification, spec.init, spec.next, ...spec.actionConstraints, ...spec.properties];
  const hasOutside = spec.constraints.length + spec.actionConstraints.length > 0;
  const repeated = hasOutside ? [...spec.constraints, ...spec.invariants] : [];
  const areByState = !calls("TLCSet", areFlags ? ofSteps : [...ofSteps, ...repeated]);
  return { keys: [...literals.keys()], areByState };
}

/**
 * Gives the registers the values that they have after a search of the reference interpreter.
 *
 * @returns false if `stop` has ended it
 */
export function restoreLastWrites(
  machine: Machine,
  engine: Engine<State>,
  states: NumberedStates,
  stop: () => boolean,
) {
  const { heap, effects } = machine;
  const { keys, areByState } = present(droppedWritesOf(machine));
  const open = new Set(keys.map((key) => fromDatum(heap, typeof key === "number" ? key : { string: key })));
  const restored = new Map<Value, Value>();
  const stateAt = (number: number): State => ({
    values: Int32Array.from(states.values(number), (datum) => fromDatum(heap, datum)),
    level: 2,
  });
  const expand = (system: System, from: number | undefined): void =>
    expandAsSearch(system, from === undefined ? undefined : stateAt(from), newBranchesOf(states, from));
  const settle = (from: number | undefined): void => {
    effects.onWrite = (key, value) => open.has(key) && restored.set(key, value);
    try {
      effects.unmuted(new SearchCounters(), () => expand(engine.system, from));
    } finally {
      effects.onWrite = undefined;
    }
    for (const key of restored.keys()) open.delete(key);
  };
  const hasWrite = writeFinder(machine, engine, open);
  for (let number = states.length - 1; number >= 0 && open.size > 0; number--) {
    if (number % STATES_BETWEEN_STOPS === 0 && stop()) return false;
    if (areByState) {
      if (hasWrite((system) => checkState(system, stateAt(number), true))) settle(states.arrival(number).from);
    } else if (states.isInside(number) && hasWrite((system) => expand(system, number))) settle(number);
  }
  if (open.size > 0) settle(undefined);
  for (const [key, value] of restored) effects.live(() => effects.hooks.set(key, value));
  return true;
}

type System = Engine<State>["system"];

/** Returns a test of whether an evaluation writes an open register. It keeps results, as compiled code does. */
function writeFinder({ spec, heap, options }: Machine, engine: Engine<State>, open: ReadonlySet<Value>) {
  const machine = new Machine(spec, heap, { ...options, memoises: true });
  machine.evaluator.gate = { before: () => {} };
  // This evaluates `Init` and the properties of initial states.
  const system = new TlaSystem(machine, engine.invariants, engine.stepInvariants);
  machine.effects.onWrite = (key) => {
    if (open.has(key)) throw WRITE;
  };
  return (evaluate: (system: System) => void): boolean => {
    try {
      evaluate(system);
      return false;
    } catch (error) {
      if (error !== WRITE) throw error;
      return true;
    }
  };
}

/** Returns the branches of a state, or of `Init`, by which the search has found new states. */
function newBranchesOf(states: NumberedStates, from: number | undefined): ReadonlySet<number> {
  const first =
    from === undefined ? 0 : leastEnough(-1, states.length, (at) => (states.arrival(at).from ?? -1) >= from);
  const branches = new Set<number>();
  for (let at = first; at < states.length && states.arrival(at).from === from; at++)
    branches.add(states.arrival(at).branch);
  return branches;
}

/** Evaluates what core/search/breadth-first.ts does for one state, or for `Init`, in the same order. */
function expandAsSearch(system: System, before: State | undefined, newBranches: ReadonlySet<number>): void {
  let branch = 0;
  const visit = (state: State): boolean => {
    for (let at = 0; before !== undefined && at < system.stepInvariants; at++) system.stepInvariant(at, before, state);
    checkState(system, state, newBranches.has(branch++));
    return true;
  };
  if (before === undefined) system.initial({ state: visit, fault: () => false });
  else system.successors(before, { step: visit, fault: () => false });
}

function checkState(system: System, state: State, isNew: boolean): void {
  let isInside = true;
  for (let at = 0; isInside && at < system.constraints; at++) isInside = system.constraint(at, state) === true;
  for (let at = 0; (isNew || !isInside) && at < system.invariants; at++) system.invariant(at, state);
}
