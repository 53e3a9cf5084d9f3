import { present } from "../../../src/core/base/present.js";
import type { Warning } from "../../../src/core/base/warning.js";
import { catchFault, type Fault } from "../../../src/core/contracts/transition-system.js";
import type { Spec } from "../../../src/tla/core.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import { Orbits, watchOf } from "../../../src/tla/engine/orbits.js";
import { nativeOf } from "../../../src/tla/library/index.js";
import { loadSpec } from "../../../src/tla/modules/index.js";
import { Heap, show } from "../../../src/tla/values/index.js";

/* A small search with or without the memo, which lists all that it finds and counts its work. */

export interface CountedSearch {
  /** Each branch and the truth of each claim, in order. */
  readonly outcomes: readonly (string | boolean | Fault)[];
  readonly faults: readonly Fault[];
  readonly states: number;
  /** In the order of the text, as in a report. */
  readonly warnings: readonly Warning[];
  /** True if an evaluation may have broken the symmetry. */
  readonly hasEvents: boolean;
  /** The words that were written to any heap, and the single words that were read. */
  readonly work: number;
  /** The calls of `^`, with which a module marks an expression to count. */
  readonly powers: number;
}

export function specOf(files: Readonly<Record<string, string>>): Spec {
  const file = (name: string) => (files[name] === undefined ? undefined : { name, text: files[name] });
  const findModule = (name: string) => file(`${name}.tla`);
  const { spec, diagnostics } = loadSpec({ ...present(file("M.tla")), config: present(file("M.cfg")), findModule });
  if (spec === undefined) throw new Error(`${diagnostics[0]?.message}\n${Object.values(files).join("\n")}`);
  return spec;
}

/** Returns a function that restores the method. A spy of Vitest would keep the arguments of a million calls. */
function watchCalls(owner: object, name: string, onCall: (first: unknown) => void): () => void {
  const original: (...given: unknown[]) => unknown = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: unknown, ...given: unknown[]) {
    onCall(given[0]);
    return original.apply(this, given);
  });
  return () => void Reflect.set(owner, name, original);
}

export function countedSearch(spec: Spec, memoises: boolean): CountedSearch {
  let work = 0;
  let powers = 0;
  const restorers = [
    watchCalls(Heap.prototype, "finish", (words) => {
      work += Number(words);
    }),
    watchCalls(Heap.prototype, "word", () => work++),
    watchCalls(Heap.prototype, "header", () => work++),
    watchCalls(present(nativeOf("Naturals", "^")), "run", () => powers++),
  ];
  try {
    const heap = Heap.create(spec.order);
    const orbits = Orbits.of({ spec, heap });
    const machine = new Machine(spec, heap, { memoises }, orbits && watchOf(orbits));
    const { found, states } = search(machine);
    const counts = { work, powers, states };
    const outcomes = found.map((each) =>
      each instanceof Int32Array ? Array.from(each, (value) => show(heap, value)).join(" ") : each,
    );
    return {
      ...counts,
      outcomes,
      faults: outcomes.filter((each) => typeof each === "object"),
      warnings: [...machine.effects.warnings.values()].sort((one, other) => one.span.start - other.span.start),
      hasEvents: Boolean(machine.watch?.events),
    };
  } finally {
    for (const restore of restorers) restore();
  }
}

function search(machine: Machine) {
  const found: (Int32Array | boolean | Fault)[] = [];
  const states = new Map<string, Int32Array>();
  const fault = (each: Fault): boolean => found.push(each) > 0;
  const add = (state: Int32Array): boolean => {
    states.set(state.join(), state.slice());
    return found.push(state.slice()) > 0;
  };
  const checkClaims = (wanted: string): boolean => {
    for (const [at, { part }] of machine.claims.entries())
      if (part === wanted) catchFault(() => found.push(machine.claim(at)()) > 0, fault);
    return true;
  };
  machine.initial({ state: () => add(machine.now), fault });
  for (const state of states.values()) {
    machine.now.set(state);
    checkClaims("always");
    machine.successors({ state: () => add(machine.next) && checkClaims("step"), fault });
  }
  return { found, states: states.size };
}

/** Returns what the memo must not change. */
export function withoutWork({ outcomes, warnings, hasEvents }: CountedSearch) {
  return { outcomes, warnings, hasEvents };
}
