import { isExhaustion } from "../../../core/contracts/time-slices.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { bytesIn, createStore, endOf } from "../../../speed/abi/node-store.js";
import type { Spec } from "../../../tla/core.js";
import { Machine } from "../../../tla/engine/machine.js";
import { haveSameValues, load } from "../../../tla/engine/state.js";
import { enumerators } from "../../../tla/evaluate/walks/enumerators.js";
import { forEach, Heap } from "../../../tla/values/index.js";
import type { Deadline } from "../deadline.js";
import { meanCost, type StateCost } from "../refute/probe.js";
import { spend } from "../work.js";

const MAX_BYTES = 2 ** 24;
const FEW_INITIAL = 200;
/** The most iterations of loops in one state. */
const MAX_ITERATIONS = 1_000_000;
/** A step of a module, and an iteration or a unit of its heap, cost as much as this many compiled nodes. */
const NODES = { step: 300, iteration: 5 };

class TooCostly extends Error {}

/** Like `probe`, for a module. It counts steps, the iterations of loops, and the growth of the heap. */
export function probeModule(
  spec: Spec,
  names: readonly string[],
  maxDepth: number,
  deadline: Deadline,
): StateCost | undefined {
  const store = createStore(MAX_BYTES);
  const heap = Heap.attach(store, { isAlone: () => true, noRoom: () => new TooCostly() }, spec.order);
  let [steps, iterations, limit] = [0, 0, MAX_ITERATIONS];
  enumerators.set(heap, {
    each: (set, _, visit) =>
      forEach(heap, set, (element) => {
        spend("interpretedNode");
        if (++iterations > limit) throw new TooCostly();
        return visit(element);
      }),
  });
  try {
    const machine = new Machine(spec, heap);
    const claims = machine.claims.flatMap(({ name }, at) => (names.includes(name) ? machine.claim(at) : []));
    const initial: Int32Array[] = [];
    machine.initial({ state: () => initial.push(machine.now.slice()) < FEW_INITIAL, fault: () => false });
    const expand = (values: Int32Array): Int32Array[] => {
      const state = { values, level: 1 };
      const states: Int32Array[] = [];
      limit = iterations + MAX_ITERATIONS;
      load(machine, state, state);
      for (const claim of claims) resultOrFault(claim);
      machine.successors({ state: () => states.push(machine.next.slice()) > 0, fault: () => true });
      spend("interpretedBranch", states.length);
      steps += states.length;
      return bytesIn(store) > MAX_BYTES / 2 ? [] : states.filter((next) => !haveSameValues(next, values));
    };
    const spent = () => ({ steps, nodes: NODES.step * steps + NODES.iteration * (iterations + endOf(store)) });
    return meanCost(initial, expand, spent, maxDepth, deadline);
  } catch (error) {
    if (error instanceof TooCostly || isExhaustion(error)) return undefined;
    throw error;
  }
}
