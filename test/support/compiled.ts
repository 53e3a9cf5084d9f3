import { expect } from "vitest";
import type { Truth } from "../../src/core/contracts/transition-system.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { State } from "../../src/core/interpreter/semantics/frame.js";
import { programOf } from "../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../src/core/language/model.js";
import type { CompiledModel } from "../../src/speed/abi/abi.js";
import { initializeHeap } from "../../src/speed/abi/heap-layout.js";
import { factoryOf, importEvaluate, type MayBeHosted } from "../../src/speed/abi/hosted.js";
import type { Nodes } from "../../src/speed/abi/stored-layout.js";
import { compileModel } from "../../src/speed/compiler/compile.js";
import { layoutOf } from "../../src/speed/compiler/layout/state-layout.js";
import { Module } from "../../src/speed/wasm/module-builder.js";
import { pack } from "./pack-state.js";

/** What both engines report about a model, state by state, as text: a branch is `transition:words`, an error `transition:!`. */
interface Account {
  readonly initial: readonly string[];
  /** By the words of each state reached. */
  readonly states: ReadonlyMap<string, { readonly branches: readonly string[]; readonly verdicts: readonly string[] }>;
  readonly tried: readonly number[];
  readonly evaluated: readonly number[];
  readonly witnessed: readonly number[];
}

/** Fails unless both agree on up to `limit` states, in the same order; returns how many there were. */
export function agree(model: Model, limit: number): number {
  const { reference, actual } = accounts(model, limit);
  expect(actual.initial).toEqual(reference.initial);
  for (const [key, account] of reference.states) {
    expect({ key, ...actual.states.get(key) }).toEqual({ key, ...account });
  }
  expect(actual.tried).toEqual(reference.tried);
  expect(actual.evaluated.map(Boolean)).toEqual(reference.evaluated.map(Boolean));
  expect(actual.witnessed.map(Boolean)).toEqual(reference.witnessed.map(Boolean));
  return reference.states.size;
}

const BASE = 1024;
export const STATE = 512;

/** The reference interpreter and compiled code on the same states, up to `limit`; both accounts should be equal. */
function accounts(model: Model, limit: number): { readonly reference: Account; readonly actual: Account } {
  const claims = [...model.claims.keys()];
  const layout = layoutOf(programOf(model));
  const { system, counters } = interpret(model, claims);
  const instance = new Instance(compileModel(programOf(model), claims));
  const keyOf = (state: State): string => pack(state.values, layout, instance).join();
  const states = new Map<string, State>();
  const reference = new Map<string, { branches: string[]; verdicts: string[] }>();
  const found = (state: State): string => {
    const key = keyOf(state);
    if (!states.has(key)) states.set(key, state);
    return key;
  };
  const first: string[] = [];
  system.initial({
    state: (state) => first.push(`-1:${found(state)}`) > 0,
    fault: () => first.push("-1:!") > 0,
  });
  for (const [key, state] of states) {
    if (reference.size === limit) break;
    const branches: string[] = [];
    const ofSteps: string[] = [];
    system.successors(state, {
      step: (next, transition) => {
        for (let at = 0; at < system.stepInvariants; at++)
          ofSteps.push(verdictText(3, at, system.stepInvariant(at, state, next), true));
        return branches.push(`${transition}:${found(next)}`) > 0;
      },
      fault: (_, transition) => branches.push(`${transition}:!`) > 0,
    });
    const verdicts = [
      ...ofSteps,
      ...Array.from({ length: system.invariants }, (_, at) => verdictText(0, at, system.invariant(at, state), true)),
      ...Array.from({ length: system.reachables }, (_, at) => verdictText(1, at, system.reachable(at, state), false)),
    ];
    const constraints = Array.from({ length: system.constraints }, (_, at) => system.constraint(at, state));
    // States that a constraint does not admit are counted, not reported.
    verdicts.push(...constraints.map((truth, at) => (truth === false ? "" : verdictText(2, at, truth, true))));
    const inside = constraints.every((truth) => truth === true);
    verdicts.push(`inside ${inside}`, `end ${truthText(system.mayTerminate(state))}`);
    reference.set(key, { branches, verdicts: verdicts.filter((text) => text !== "") });
  }
  const actual = runCompiled(instance, [...reference.keys()]);
  return {
    reference: {
      initial: first,
      states: reference,
      tried: Array.from(counters.tried),
      evaluated: Array.from(counters.evaluated),
      witnessed: Array.from(counters.witnessed),
    },
    actual,
  };
}

function verdictText(kind: number, index: number, truth: Truth, expected: boolean): string {
  return truth === expected ? "" : `${kind}.${index} ${truthText(truth)}`;
}

function truthText(truth: Truth): string {
  return typeof truth === "boolean" ? String(truth) : "fault";
}

/** A module that imports what compiled code calls. */
export function listening(model: MayBeHosted = {}) {
  const module = new Module();
  const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
  const host = {
    emit: module.import("env", "emit", signature),
    fault: module.import("env", "fault", signature),
    verdict: module.import("env", "verdict", { parameters: ["i32", "i32", "i32", "i32"], results: [] }),
    evaluate: importEvaluate(module, model),
  };
  return { module, host };
}

/** Compiled code as such a module. */
export function compiled(model: Model, claims: readonly number[], base: number) {
  return moduleOf(compileModel(programOf(model), claims), base);
}

function moduleOf(actual: CompiledModel, base: number) {
  const { module, host } = listening(actual);
  const written = actual.write({ module, host, base });
  const { initial, expand, checkState, mayTerminate } = written;
  const functions = { initial, expand, checkState, mayTerminate: mayTerminate, ...written.heap };
  for (const [name, callee] of Object.entries(functions)) module.export(name, callee);
  return { ...actual, ...written, code: module.encode() };
}

/** Bytes for the words of a node that is interned from outside. */
const NODE = 1 << 16;

/** Compiled code in a memory, with a heap. */
export class Instance implements Nodes {
  readonly spec;
  readonly #memory: WebAssembly.Memory;
  readonly #exports: WebAssembly.Instance["exports"];
  branches: string[] = [];
  verdicts: string[] = [];

  constructor(model: CompiledModel) {
    this.spec = moduleOf(model, BASE);
    const { code, end, words, hosted } = this.spec;
    this.#memory = new WebAssembly.Memory({ initial: Math.ceil((end + 2 * NODE) / 65536) });
    initializeHeap(this.all, this.#node + NODE);
    const own = { memory: this.#memory, function: (name: string) => this.call.bind(this, name) };
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(code), {
      env: {
        evaluate: hosted ? factoryOf(hosted).answer(hosted.data, own) : () => 0,
        memory: this.#memory,
        emit: (state: number, transition: number) => {
          this.branches.push(`${transition}:${this.all.slice(state / 4, state / 4 + words).join()}`);
          return 0;
        },
        fault: (transition: number) => {
          this.branches.push(`${transition}:!`);
          return 0;
        },
        verdict: (kind: number, index: number, truth: number) => {
          this.verdicts.push(`${kind}.${index} ${["false", "true"][truth] ?? "fault"}`);
        },
      },
    });
    this.#exports = exports;
  }

  /** The whole memory. It may be another one after a call. */
  get all(): Uint32Array {
    return new Uint32Array(this.#memory.buffer);
  }

  get #node(): number {
    return Math.ceil(this.spec.end / 8) * 8;
  }

  call(name: string, ...numbers: number[]): number {
    const called = this.#exports[name];
    if (typeof called !== "function") throw new Error(`no ${name}`);
    return Number(called(...numbers));
  }

  intern(words: Uint32Array): number {
    this.all.set(words, this.#node / 4);
    return words.length === 0 ? 0 : this.call("intern", this.#node, words.length) >>> 0;
  }

  words(number: number): Uint32Array {
    return this.all.slice(number + 2, number + 2 + (this.all[number + 1] ?? 0));
  }
}

function runCompiled(instance: Instance, keys: readonly string[]): Account {
  const { spec } = instance;
  instance.call("initial");
  const initial = instance.branches;
  const states = new Map<string, { branches: string[]; verdicts: string[] }>();
  for (const key of keys) {
    instance.branches = [];
    instance.verdicts = [];
    instance.all.set(key.split(",").map(Number), STATE / 4);
    instance.call("expand", STATE);
    const inside = instance.call("checkState", STATE, 0) === 1;
    const end = instance.call("mayTerminate", STATE);
    const { branches, verdicts } = instance;
    verdicts.push(`inside ${inside}`, `end ${["false", "true"][end] ?? "fault"}`);
    states.set(key, { branches, verdicts });
  }
  const counters = (at: number, count: number): number[] => Array.from(instance.all.slice(at / 4, at / 4 + count));
  return {
    initial,
    states,
    tried: counters(spec.tried, spec.transitions),
    evaluated: counters(spec.evaluated, spec.sites),
    witnessed: counters(spec.witnessed, spec.sites),
  };
}

/** A spec of one action, with some types to speak of. */
export const action = (vars: string, body: string, claims = "invariant I: true"): string =>
  `spec T\ntype P = 1..3\ntype Color = red | green | blue\ntype Msg = Ask(at: 0..5, who: P) | Ok | Tell(c: Color)\n${vars}\naction A { ${body} }\n${claims}`;
