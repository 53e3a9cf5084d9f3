import { expect, onTestFinished, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { compileTree } from "../../../src/core/language/compile.js";
import type { Model } from "../../../src/core/language/model.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { steps } from "../../../src/features/assembly/languages.js";
import { FunctionContext } from "../../../src/speed/compiler/context/function-context.js";
import { Machine } from "./steps-machine.js";
import { sampleOf, type Type } from "./steps-types-oracle.js";
import { attempt, isSame, literalOf, type Outcome, type State } from "./steps-values-oracle.js";

/** The body of an action or the declaration of a lossy channel, and its branches in order. Channels come last. */
export type Row<S> = readonly [text: string, branches: (state: S) => Outcome | readonly Outcome[]];

export interface Sweep<S> {
  readonly variables: Readonly<Record<string, Type>>;
  readonly rows: readonly Row<S>[];
  /** A variable that a state lacks has the first sample of its type. */
  readonly states: readonly S[];
  readonly declarations?: string;
  /** Declarations of types and constants that differ between sweeps with the same rows. */
  readonly imported?: readonly string[];
  /** The number of branches of a state that are compared. */
  readonly limit?: number;
}

const trees = new Map<string, ReturnType<typeof parse>>();

/** Parses each text only once. So specs that differ only in named types cost little. */
export function modelWith(declarations: string, imported: readonly string[]): Model {
  const text = `spec Sweep\nimport "types.steps"\n${declarations}`;
  const file = new Source("sweep.steps", text);
  const { spec, diagnostics: syntax } = trees.getOrInsertComputed(text, () => parse(file));
  const read = () => ["spec Types", ...new Set(imported)].join("\n");
  const compiled = spec && compileTree(steps, spec, file, { read });
  if (compiled?.model !== undefined) return compiled.model;
  const { diagnostics = syntax, source = file } = compiled ?? {};
  throw new Error(diagnostics.map(({ message, span }) => `${message}: ${span && source.slice(span)}`).join("\n"));
}

/** The action of row n is `An`. There is no initial state. */
export function modelOfSweep<S>({ variables, rows, declarations = "", imported = [] }: Sweep<S>): Model {
  const lines = [
    ...Object.entries(variables).map(([name, { text }]) => `var ${name}: ${text} in {}`),
    ...rows.map(([text], at) => (text.startsWith("channel ") ? text : `action A${at} { ${text} }`)),
    declarations,
  ];
  return modelWith(lines.join("\n"), [...Object.values(variables).flatMap((type) => type.declarations), ...imported]);
}

export function outcomeText(outcome: Outcome): string {
  if (outcome === "error") return outcome;
  const values = Object.entries(outcome).map(([name, value]) => `${name} = ${literalOf(value)}`);
  return values.sort().join(", ");
}

function isAfter(state: State, changes: Outcome | undefined, actual: Outcome): boolean {
  if (typeof changes !== "object" || actual === "error") return changes === actual;
  for (const name in actual)
    if (!isSame(present(actual[name]), present(name in changes ? changes[name] : state[name]))) return false;
  return true;
}

/** Compares the branches of each row in each state. A branch that assigns a value outside its type must fail. */
export function sweep<S extends State>(space: Sweep<S>, model = modelOfSweep(space)): Machine {
  const { variables, rows, states, limit } = space;
  const machine = new Machine(model);
  const defaults = Object.fromEntries(Object.entries(variables).map(([name, type]) => [name, sampleOf(type, 0)]));
  const stored = (changes: Outcome): Outcome => {
    if (changes === "error") return changes;
    for (const name in changes) if (variables[name]?.has(present(changes[name])) === false) return "error";
    return changes;
  };
  let compared = 0;
  for (const given of states) {
    const state = { ...defaults, ...given };
    const found = rows.map((): Outcome[] => []);
    for (const { transition, outcome } of machine.successors(state, limit)) present(found[transition]).push(outcome);
    rows.forEach(([text, branchesOf], row) => {
      const [actual, expected] = [present(found[row]), [attempt(() => branchesOf(state))].flat().map(stored)];
      compared += expected.length;
      if (actual.length === expected.length && actual.every((each, at) => isAfter(state, expected[at], each))) return;
      const texts = expected.map((each) => outcomeText(each === "error" ? each : { ...state, ...each }));
      expect(actual.map(outcomeText), `${text}\nin ${outcomeText(state)}\n`).toEqual(texts);
    });
  }
  expect(compared).toBeGreaterThan(0);
  return machine;
}

/** Returns a state for each pair. Each item of either list meets consecutive values of `turn`. */
export function forPairs<A, B, S>(
  lefts: readonly A[],
  rights: readonly B[],
  state: (left: A, right: B, turn: number) => S,
): S[] {
  return lefts.flatMap((left, row) => rights.map((right, column) => state(left, right, row + column)));
}

/** Returns the cases of `test.each`, with the texts of their types as titles. */
export function titled<T extends readonly Type[]>(cases: readonly T[]): [string, ...T][] {
  return cases.map((types) => [types.map(({ text }) => text).join(" and "), ...types]);
}

/** Until the test ends, counts the functions that continue another: join points, loops with choices, shared calls. */
export function watchContinuations(): () => number {
  const spy = vi.spyOn(FunctionContext.prototype, "continueFrom");
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.length;
}

/** Until the test ends, code has join points, shared calls and stored literals, and loops free each pass. */
export function compileAsIfLarge(): void {
  const spy = vi.spyOn(FunctionContext.prototype, "codeSize", "get").mockReturnValue(2 ** 30);
  vi.stubEnv("EVERYSTEP_FORCE", "passes");
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllEnvs();
  });
}
