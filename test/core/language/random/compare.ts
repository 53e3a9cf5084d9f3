import { checkWithCaveats } from "../../../../src/check/caveats.js";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import { type CheckOptions, type Options, splitOptions } from "../../../../src/check/options.js";
import { toListedCheck } from "../../../../src/check/report/remarks/remarks.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { Source } from "../../../../src/core/base/source.js";
import { Unsupported } from "../../../../src/core/contracts/language/unsupported.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import type { SimulationResult } from "../../../../src/core/contracts/simulation-result.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import { compileTree } from "../../../../src/core/language/compile.js";
import type { Model } from "../../../../src/core/language/model.js";
import type { ExprAtom } from "../../../../src/core/model/program/atoms.js";
import { check } from "../../../../src/features/assembly/check.js";
import { steps } from "../../../../src/features/assembly/languages.js";
import type { CompiledModel } from "../../../../src/speed/abi/abi.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import { checkWith } from "../../../support/check-with.js";
import { withoutFinerSteps } from "../../../support/finer-steps.js";
import { Shelf } from "../../../support/shelf.js";
import { twinOf } from "./places.js";
import { type Piece, treeOf } from "./template.js";

export type Outcome = { readonly result: CheckResult } | { readonly refused: string } | { readonly thrown: string };

/** Most random specs have fewer states. The others show that both engines stop at the same state. */
const FEW = 40;

const MANY = 2500;

/** Returns the model of a random spec. Undefined for the few that do not compile. */
export function modelOf(spec: Piece): Model | undefined {
  const { model } = compileTree(steps, treeOf(spec), new Source("random.steps", spec.text));
  return model && withoutFinerSteps(model);
}

export const options = (mayContinue: boolean, maxStates = FEW): CheckOptions => ({ continue: mayContinue, maxStates });

export async function outcomeOf(search: () => Promise<CheckResult>): Promise<Outcome> {
  try {
    return { result: await search() };
  } catch (error) {
    if (error instanceof Unsupported) return { refused: error.construct.replace(/^\w+: /, "") };
    return thrown(error);
  }
}

function thrown(error: unknown): { readonly thrown: string } {
  return { thrown: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
}

export function byReference(model: Model, mayContinue: boolean, maxStates?: number): Promise<Outcome> {
  // `byCompiled` has no further search after a deadlock.
  const given = { ...options(mayContinue, maxStates), engine: "reference", endsAtDeadlock: true } as const;
  return outcomeOf(() => check(withoutFinerSteps(model), given));
}

export async function behavioursDiffer(model: Model, seed: number): Promise<string | undefined> {
  const by = (engine: "reference" | "generated") =>
    simulate(model, { seed, mix: true, engine, runs: 6, steps: 9 }).catch(thrown);
  const [reference, compiled] = await Promise.all([by("reference"), by("generated")]);
  return exceptions(reference, compiled) ?? differences(reference, compiled);
}

/** Settings of the compiled engine that must not change its results. */
export interface SearchSettings {
  /** The sizes of a batch. Undefined: the defaults. */
  readonly sizes?: { readonly wave: number; readonly records: number; readonly wide?: number } | undefined;
  readonly shards?: number;
  /** True if shards are moved to disk repeatedly. */
  readonly isSpilling?: boolean;
  readonly workers?: number;
  /** The seed of random behaviours, if they are compared too. */
  readonly wanders?: number | undefined;
  readonly maxStates?: number | undefined;
  readonly threads?: (() => Threads) | undefined;
}

/** Little memory, because it takes time to allocate. */
const SMALL: SearchSettings = { sizes: { wave: 64, records: 4096 } };

/** Returns the settings for spec number `at`: mostly fast ones, but all of them sooner or later. */
export function usual(at: number): SearchSettings {
  if (at % 25 === 12) return { maxStates: MANY };
  if (at % 50 === 49) return { workers: at % 100 === 99 ? 4 : 2, sizes: { wave: 10, records: 1000, wide: 3 } };
  return at % 20 === 19 ? {} : SMALL;
}

export function unusual(at: number): SearchSettings {
  const sizes = { wave: 1 + (at % 7), records: 2 + (at % 40) };
  return { shards: 1 + (at % 4), isSpilling: at % 2 === 0, sizes, wanders: at };
}

/** `broken`: the model to compile instead. */
export async function byCompiled(
  model: Model,
  mayContinue: boolean,
  { sizes, shards, isSpilling = false, workers = 1, maxStates, ...more }: SearchSettings = SMALL,
  broken?: Model,
): Promise<Outcome> {
  const threads = workers > 1 ? more.threads?.() : undefined;
  let asked = 0;
  const spill = isSpilling ? { disk: new Shelf(), spillNow: () => asked++ % 3 > 0 } : {};
  const checkFirst = ({ request, role, session }: Options) =>
    checkWith(interpret, model, { ...request, ...role, ...session }, (engine, limits, claims, reduces) => {
      const compiled = fromCopy(
        compileModel(programOf(broken ?? (engine.model as Model)), claims, { isReduced: reduces }),
        broken ?? model,
      );
      const own = {
        sizes,
        shards,
        retainStates: true,
        workers: threads ? workers : 1,
        threads,
        memory: 2 ** 28,
        ...spill,
      };
      return {
        search: new CompiledSearch(engine, compiled, { ...limits, ...own }),
        engine: { name: "generated", refused: undefined },
      };
    });
  const found = await outcomeOf(() =>
    checkWithCaveats(withoutFinerSteps(model), splitOptions(options(mayContinue, maxStates)), checkFirst),
  );
  threads?.end();
  return found;
}

/** Evaluates predicates of the model as they are in its copy. */
function fromCopy(compiled: CompiledModel, copy: Model): CompiledModel {
  const { statePredicates, stepPredicates } = compiled;
  const inCopy = (atoms: readonly ExprAtom[]): readonly ExprAtom[] =>
    atoms.map((atom) => ({ ...atom, expr: twinOf(atom.expr, copy) }));
  return {
    ...compiled,
    ...(statePredicates && { statePredicates: (atoms: readonly ExprAtom[]) => statePredicates(inCopy(atoms)) }),
    ...(stepPredicates && { stepPredicates: (atoms: readonly ExprAtom[]) => stepPredicates(inCopy(atoms)) }),
  };
}

/** Returns the first difference of two results as text, or undefined. The time may differ. */
export function difference(reference: Outcome, compiled: Outcome): string | undefined {
  if (!("result" in reference) || !("result" in compiled)) return exceptions(reference, compiled);
  return differences(plain(reference.result), plain(compiled.result));
}

/** Describes the outcomes if either is an exception, even if both are the same one. */
function exceptions(reference: Outcome | SimulationResult, compiled: Outcome | SimulationResult): string | undefined {
  if (!("thrown" in reference) && !("thrown" in compiled)) return undefined;
  return `reference: ${brief(reference)}\ncompiled: ${brief(compiled)}`;
}

function differences(reference: unknown, compiled: unknown): string | undefined {
  const found = firstDifference(reference, compiled, "");
  return found === undefined ? undefined : `${found.path}\nreference: ${found.left}\ncompiled: ${found.right}`;
}

function brief(outcome: Outcome | SimulationResult): string {
  return "thrown" in outcome ? outcome.thrown : "a result";
}

function plain(result: CheckResult): unknown {
  return { ...toListedCheck(result), seconds: 0, engine: undefined, spilled: 0 };
}

interface Difference {
  readonly path: string;
  readonly left: string;
  readonly right: string;
}

function firstDifference(left: unknown, right: unknown, path: string): Difference | undefined {
  if (!isTree(left) || !isTree(right)) {
    return Object.is(left, right) ? undefined : { path, left: text(left), right: text(right) };
  }
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    const found = firstDifference(left[key], right[key], `${path}.${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isTree(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

function text(value: unknown): string {
  const written = JSON.stringify(value) ?? "nothing";
  return written.length > 300 ? `${written.slice(0, 300)}…` : written;
}
