import { expect, onTestFinished, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Datum } from "../../../src/core/contracts/datum.js";
import { catchFault } from "../../../src/core/contracts/transition-system.js";
import type { Definition, Spec } from "../../../src/tla/core.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import { Orbits, watchOf } from "../../../src/tla/engine/orbits.js";
import { Outcome, type Term } from "../../../src/tla/evaluate/index.js";
import { Twin } from "../../../src/tla/evaluate/scratch/twin.js";
import { Branches } from "../../../src/tla/memo/branches.js";
import { Memo } from "../../../src/tla/memo/memo.js";
import { type Site, ValueSite } from "../../../src/tla/memo/site.js";
import { withData } from "../../../src/tla/modules/index.js";
import { fromDatum, Heap, toDatum } from "../../../src/tla/values/index.js";
import { ERROR, type Space, textOfState } from "./tla-space.js";
import { functionOf, setOf, textOf, tupleOf, type Value } from "./tla-values-oracle.js";

/* Runs the evaluator in each of its modes, without a search that could notice a wrong shortcut and start again. */

export interface Mode {
  readonly name: string;
  readonly memoises?: boolean;
  readonly countsWitnesses?: boolean;
  /** The value of `EVERYSTEP_FORCE`. */
  readonly forced?: string;
  readonly hasLog?: boolean;
  readonly hasRestingSites?: boolean;
}

export const PLAIN: Mode = { name: "plain" };
export const MEMOISED: Mode = { name: "memoised", memoises: true };
export const RESTING: Mode = { name: "with resting sites", memoises: true, hasRestingSites: true };
export const SCRATCH: Mode = { name: "on a scratch heap", forced: "scratch" };
export const MOVING: Mode = { name: "moving between heaps", forced: "scratch-moves" };
export const ON_LOG: Mode = { name: "on a log", hasLog: true };
export const COUNTING: Mode = { name: "counting witnesses", memoises: true, countsWitnesses: true };

/** Asserts that `run` calls a method. A spy of Vitest would keep the arguments of a million calls. */
export function expectCall<T extends object>(prototype: T, name: keyof T, run: () => void): void {
  const method = prototype[name] as (...values: unknown[]) => unknown;
  let isCalled = false;
  function spy(this: T, ...values: unknown[]): unknown {
    isCalled = true;
    return method.apply(this, values);
  }
  Object.assign(prototype, { [name]: spy });
  try {
    run();
  } finally {
    Object.assign(prototype, { [name]: method });
  }
  expect(isCalled, `a call of ${String(name)}`).toBe(true);
}

/** Asserts that no memoised action of `run` ends in an error, after which the plain code would hide a mistake. */
export function expectNoFallback(run: () => void): void {
  const { runWhole } = Branches.prototype;
  let unfinished = 0;
  Branches.prototype.runWhole = function (this: Branches, site, code, emit) {
    unfinished += 1;
    const goesOn = runWhole.call(this, site, code, emit);
    unfinished -= 1;
    return goesOn;
  };
  try {
    run();
  } finally {
    Branches.prototype.runWhole = runWhole;
  }
  expect(unfinished, "actions that were left to the plain code").toBe(0);
}

/** In a long search, the site of a whole action rests after many misses, and the sites inside it stand in. */
function withRestingSites(run: () => void): void {
  const { register } = Memo.prototype;
  Memo.prototype.register = function <S extends Site>(this: Memo, site: S): S {
    site.resting = site instanceof ValueSite || site.inputs.length > 0 ? this.sites.length % 4 : 2 ** 29;
    return register.call(this, site) as S;
  };
  try {
    run();
  } finally {
    Memo.prototype.register = register;
  }
}

function oracleValueOf(datum: Datum): Value {
  if (datum === null || typeof datum !== "object") return present(datum ?? undefined);
  if ("string" in datum) return `"${datum.string}"`;
  if ("variant" in datum) return datum.variant;
  if ("set" in datum) return setOf(datum.set.map(oracleValueOf));
  if ("seq" in datum) return tupleOf(datum.seq.map(oracleValueOf));
  if ("tuple" in datum) return tupleOf(datum.tuple.map(oracleValueOf));
  const entries = "record" in datum ? datum.record : datum.function;
  return functionOf(
    entries.map(([key]) => (typeof key === "string" ? `"${key}"` : oracleValueOf(key))),
    entries.map(([, value]) => oracleValueOf(value)),
  );
}

/** A machine in one mode, with the states of a space. */
export class Run {
  readonly machine: Machine;
  /** In the order of `Space.states`. */
  readonly states: readonly Int32Array[];
  /** The first one for each formula. */
  readonly differences = new Map<string, string>();
  readonly #claim: () => boolean;
  readonly #texts = new Map<number, string>();

  constructor(
    space: Space,
    given: Spec,
    readonly mode: Mode,
  ) {
    const spec = mode.hasLog ? withData(given, { files: [{ path: "log", text: "" }], strings: [] }) : given;
    const heap = Heap.create(spec.order);
    const orbits = Orbits.of({ spec, heap });
    this.machine = new Machine(spec, heap, mode, orbits && watchOf(orbits));
    const { now, evaluator } = this.machine;
    this.#claim = evaluator.truth(this.#definition("Claim"));
    const initial = new Map<string, Int32Array>();
    this.machine.initial({ state: () => initial.set(this.textOfState(now), now.slice()).size > 0, fault: () => false });
    expect([...initial.keys()].sort()).toEqual(space.states.map(textOfState).sort());
    this.states = space.states.map((state) => present(initial.get(textOfState(state))));
  }

  /** A search compares states by their ids, so a second id for one value gets another text. */
  textOf(id: number): string {
    return this.#texts.getOrInsertComputed(id, () => {
      const datum = toDatum(this.machine.heap, id);
      return textOf(oracleValueOf(datum)) + (fromDatum(this.machine.heap, datum) === id ? "" : " with another id");
    });
  }

  textOfState(state: Int32Array): string {
    return state.reduce((text, id, at) => (at === 0 ? this.textOf(id) : `${text} ${this.textOf(id)}`), "");
  }

  formula(index: number): Term {
    return this.#definition(`Formula${index}`);
  }

  #definition(name: string): Term {
    const { spec, evaluator } = this.machine;
    return evaluator.term((spec.names.get(name) as Definition).body);
  }

  /** Loads each state. If results are kept, some states come again to use them. */
  forEachState(visit: (index: number) => void): void {
    const entries = [...this.states.entries()];
    for (const [index, state] of this.mode.memoises
      ? [...entries, ...entries.filter(([at]) => at % 4 === 1)]
      : entries) {
      this.machine.now.set(state);
      visit(index);
    }
  }

  /** Returns the branches of each action in the loaded state, up to its first error. */
  branches(count: number): string[][] {
    const { machine } = this;
    const found = Array.from({ length: count }, (): string[] => []);
    const add = (branch: string): boolean => {
      // A search checks claims while an action is in progress, and they share the scratch heap.
      if (this.mode.forced) this.#claim();
      const name = present(machine.instances[machine.instance]?.path.find((each) => each.startsWith("Action")));
      const own = present(found[Number(name.slice("Action".length))]);
      return own.at(-1) === ERROR || own.push(branch) > 0;
    };
    machine.successors({ state: () => add(this.textOfState(machine.next)), fault: () => add(ERROR) });
    return found;
  }

  compare(formula: string, actual: string | undefined, expected: string | undefined): void {
    if (actual === expected || this.differences.has(formula)) return;
    const place = `${this.mode.name}, in ${this.textOfState(this.machine.now)}`;
    this.differences.set(formula, `${formula}; ${place}: ${actual} instead of ${expected}`);
  }
}

export const orError = (compute: () => unknown): string => String(catchFault(compute, () => ERROR));

/** Asserts that no mode has a difference, and that each has used its shortcut. */
export function inModes(space: Space, spec: Spec, modes: readonly Mode[], compare: (run: Run) => void): void {
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const mode of modes) {
    vi.stubEnv("EVERYSTEP_FORCE", mode.forced ?? "");
    const run = new Run(space, spec, mode);
    if (mode.hasRestingSites) withRestingSites(() => compare(run));
    else if (mode.forced) expectCall(Twin.prototype, "entered", () => compare(run));
    else if (mode.memoises) expectCall(Memo.prototype, "record", () => compare(run));
    else compare(run);
    expect([...run.differences.values()].slice(0, 10)).toEqual([]);
  }
}

/** Guards a sweep against cases that say nothing. */
function expectVariety(outcomes: readonly string[]): void {
  expect(new Set(outcomes).size).toBeGreaterThan(1);
  expect(outcomes.filter((outcome) => outcome === ERROR).length).toBeLessThan(outcomes.length / 2);
}

/** Compares the successors of each action in each state, with their order and repetitions. */
export function sweepActions(space: Space, actions: readonly string[], modes: readonly Mode[]): void {
  const tables = new Map<boolean, string[][]>();
  inModes(space, space.modelOf(actions).spec, modes, (run) => {
    const expected = tables.getOrInsertComputed(run.mode.countsWitnesses === true, (countsWitnesses) =>
      actions.map((action) => space.branchesOf(action, countsWitnesses).map((branches) => branches.join(" | "))),
    );
    run.forEachState((state) => {
      const found = run.branches(actions.length);
      for (const [at, action] of actions.entries()) run.compare(action, found[at]?.join(" | "), expected[at]?.[state]);
    });
  });
  expectVariety([...tables.values()].flat(2));
}

/** Compares the value of each expression in each state. One that is always a Boolean is compiled as an invariant. */
export function sweepValues(space: Space, formulas: readonly string[], modes: readonly Mode[]): void {
  const expected = formulas.map((formula) => space.valuesOf(formula));
  inModes(space, space.modelOf([], formulas).spec, modes, (run) => {
    const { evaluator } = run.machine;
    const codes = expected.map((values, at) => {
      const kinds = new Set(values.filter((text) => text !== ERROR).map((text) => text === "true" || text === "false"));
      if (kinds.has(true) && kinds.size === 1) return evaluator.truth(run.formula(at));
      const code = evaluator.value(run.formula(at));
      return () => run.textOf(code());
    });
    run.forEachState((state) => {
      for (const [at, code] of codes.entries())
        run.compare(present(formulas[at]), orError(code), expected[at]?.[state]);
    });
  });
  expectVariety(expected.flat());
}

/**
 * Compares the truth of each action on each pair of states.
 *
 * @param use memoised `atoms` of liveness share their work, and each of the `claims` has its own
 */
export function sweepSteps(
  space: Space,
  actions: readonly string[],
  modes: readonly Mode[],
  use: "atoms" | "claims",
): void {
  const steps = space.states.map((now) => space.states.map((next) => ({ now, next })));
  const { length } = steps;
  const expected = actions.map((action) => space.valuesOf(action, steps.flat()));
  inModes(space, space.modelOf([], actions).spec, modes, (run) => {
    const { evaluator, next } = run.machine;
    const tests = use === "atoms" ? evaluator.stepTests() : undefined;
    // As in a search, an outcome that does not vary stands for all later steps of its state.
    const settled: number[] = [];
    const codes = actions.map((_, at) => {
      if (tests === undefined) return evaluator.truth(run.formula(at));
      const test = tests.add(run.formula(at));
      return () => {
        const outcome = settled[at] ?? test();
        if ((outcome & Outcome.varies) === 0) settled[at] = outcome;
        return (outcome & Outcome.yes) !== 0;
      };
    });
    run.forEachState((from) => {
      for (const [to, state] of run.states.entries()) {
        next.set(state);
        if (tests?.begin()) settled.length = 0;
        codes.forEach((code, at) => {
          run.compare(present(actions[at]), orError(code), expected[at]?.[from * length + to]);
        });
      }
    });
  });
  expectVariety(expected.flat());
}
