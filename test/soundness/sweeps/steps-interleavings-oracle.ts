import { nth } from "./steps-values-oracle.js";

/* Threads that each choose one access to shared variables, and make it in a second step. */

interface Shared {
  readonly f: readonly number[];
  readonly g: number;
  readonly bag: readonly number[];
  readonly slot: readonly number[];
  readonly queue: readonly number[];
}

/** `v` is the thread's local. */
type Effect = Partial<Shared> & { readonly v?: number };

/** `i` is 0 or 1. */
export type Access = readonly [text: string, branches: (shared: Shared, i: number) => readonly Effect[]];

export const SHARED = `var f: 0..1 -> 0..2 = [_: 0]  var g: 0..2 = 0
  channel bag of 0..1  channel slot of 0..1 max 1  channel queue of 0..1, fifo  done when true`;

export const ACCESSES: readonly Access[] = [
  ["v := f[1 - i]", ({ f }, i) => [{ v: nth(f, 1 - i) }]],
  ["v := f[i]  f[i] := 2", ({ f }, i) => [{ v: nth(f, i), f: f.with(i, 2) }]],
  ["either { g := 1 } or { v := g }", ({ g }) => [{ g: 1 }, { v: g }]],
  ["when g > 0", ({ g }) => (g > 0 ? [{}] : [])],
  ["v := f[i]", ({ f }, i) => [{ v: nth(f, i) }]],
  ["f[0] := 1", ({ f }) => [{ f: f.with(0, 1) }]],
  ["pick k in 1..2 * i { v := k }", (_, i) => (i === 0 ? [] : [{ v: 1 }, { v: 2 }])],
  ["send i to bag", ({ bag }, i) => [{ bag: [...bag, i].sort() }]],
  ["v := len(bag)", ({ bag }) => [{ v: bag.length }]],
  [
    "receive m from bag  v := m",
    ({ bag }) => [...new Set(bag)].map((v) => ({ v, bag: bag.toSpliced(bag.indexOf(v), 1) })),
  ],
  ["send i to queue", ({ queue }, i) => [{ queue: [...queue, i] }]],
  ["send i to slot", ({ slot }, i) => (slot.length === 0 ? [{ slot: [i] }] : [])],
  ["f[i] := f[1 - i]", ({ f }, i) => [{ f: f.with(i, nth(f, 1 - i)) }]],
  ["receive m from queue  v := m", ({ queue }) => queue.slice(0, 1).map((v) => ({ v, queue: queue.slice(1) }))],
];

/** Counts the states and steps of threads with these values of `i`. */
export function countInterleavings(members: readonly number[], accesses: readonly Access[]) {
  interface Thread {
    readonly chosen?: number;
    /** Defined once the thread is done. */
    readonly v?: number;
  }
  const states = new Map<string, readonly [Shared, readonly Thread[]]>();
  const add = (...state: [Shared, readonly Thread[]]) => states.set(JSON.stringify(state), state);
  add(
    { f: [0, 0], g: 0, bag: [], slot: [], queue: [] },
    members.map(() => ({})),
  );
  let steps = 0;
  for (const [shared, threads] of states.values()) {
    for (const [at, { chosen, v: result }] of threads.entries()) {
      if (chosen === undefined) {
        for (const access of accesses.keys()) add(shared, threads.with(at, { chosen: access }));
        steps += accesses.length;
      } else if (result === undefined) {
        const effects = nth(accesses, chosen)[1](shared, nth(members, at));
        for (const { v = 0, ...changes } of effects) add({ ...shared, ...changes }, threads.with(at, { chosen, v }));
        steps += effects.length;
      }
    }
  }
  return { states: states.size, steps };
}
