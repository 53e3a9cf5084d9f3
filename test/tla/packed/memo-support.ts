import { expect } from "vitest";
import { resultOrFault } from "../../../src/core/contracts/transition-system.js";
import { createStore } from "../../../src/speed/abi/node-store.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import { loadSpec } from "../../../src/tla/modules/index.js";
import { Heap } from "../../../src/tla/values/index.js";

export const MAX_STATES = 300;

/** Returns the number of states that were compared. */
export function compare(body: string, config: string, countsWitnesses = false, cacheBytes = 2 ** 30): number {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, Bags, BagsExt\n${body}\n====`;
  const files = { name: "M.tla", text, config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}` } };
  const { spec, diagnostics } = loadSpec({ ...files, findModule: () => undefined });
  if (spec === undefined) throw new Error(`${diagnostics[0]?.message}\n${text}`);
  const heap = Heap.attach({ ...createStore(), cacheBytes }, { isAlone: () => true, noRoom: Error }, spec.order);
  const [plain, kept] = [false, true].map((memoises) => new Machine(spec, heap, { memoises, countsWitnesses })) as [
    Machine,
    Machine,
  ];
  const states = new Map<string, Int32Array>();
  const add = (state: Int32Array) => states.size >= MAX_STATES || states.set(state.join(), state.slice()).size > 0;
  const describe = (machine: Machine, state: Int32Array): unknown[] => {
    const truths = (part: string) =>
      machine.claims.flatMap((claim, at) => (claim.part === part ? [resultOrFault(machine.claim(at))] : []));
    machine.now.set(state);
    const lines: unknown[] = truths("always");
    machine.successors({
      state: (transition) => lines.push(transition, machine.next.join(), ...truths("step")) > 0 && add(machine.next),
      fault: (fault) => lines.push(fault) > 0,
    });
    return [...lines, ...machine.effects.warnings.keys()];
  };
  plain.initial({ state: () => states.set(plain.now.join(), plain.now.slice()).size > 0, fault: () => false });
  for (const state of states.values()) {
    const [wanted, found] = [describe(plain, state), describe(kept, state)];
    if (JSON.stringify(found) !== JSON.stringify(wanted)) expect(found, text).toEqual(wanted);
  }
  return states.size;
}
