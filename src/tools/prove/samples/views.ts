import { present } from "../../../core/base/present.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Model } from "../../../core/language/model.js";
import { isTrueIn, type Reading, type RowTest, rowTestOf, type Vocabulary } from "../vocabulary/atom.js";
import { Sampler, type Visit } from "./sampler.js";
import { TermReader } from "./term-reader.js";

export interface Samples {
  /** The distinct views, by scope. */
  readonly views: Int32Array[][];
  /** The states that had a new view. */
  readonly states: State[];
}

const WORK = 2_500_000;
const STATES = 8000;
const SPARE_STATES = 2000;
/** The cost of an atom, in evaluated terms. */
const ATOM_WORK = 1 / 16;

/** Computes views. A view has the truth of a scope's atoms for one binding: atom a is bit a & 31 of word a >> 5. */
export class Viewer {
  readonly #reader: TermReader;
  readonly #tests: readonly (readonly RowTest[])[];
  /** By scope and hash. A collision loses a sample, which can only cost a wrong guess. */
  readonly #views: readonly Map<number, Int32Array>[];
  readonly #states: State[] = [];
  readonly #isDeep: boolean;
  #spareStates: readonly State[] | undefined;
  #sampler: Sampler | undefined;

  constructor(
    { scopes, isDeep }: Vocabulary,
    readonly model: Model,
  ) {
    const read = scopes.map(({ binders, atoms }) => {
      const terms: Reading[] = [];
      return { binders, terms, tests: atoms.map(({ test }) => rowTestOf(test, terms)) };
    });
    this.#isDeep = isDeep;
    this.#reader = new TermReader(read, model);
    this.#tests = read.map(({ tests }) => tests);
    this.#views = scopes.map(() => new Map());
  }

  /** Returns the views of any state, by scope. */
  viewsOf({ values }: Pick<State, "values">): Int32Array[][] {
    const views = this.#tests.map((): Int32Array[] => []);
    this.#reader.read(values, (scope, row) => views[scope]?.push(viewOf(present(this.#tests[scope]), row)));
    return views;
  }

  /** Call it once. An effort of 1 takes about a second. */
  sample(effort = 1, stop?: () => boolean): Samples {
    const visit = (state: State): Visit => this.#add(state);
    this.#sampler = new Sampler(programOf(this.model));
    this.#sampler.run({ seed: 1, work: effort * WORK, states: effort * STATES, isDeep: this.#isDeep, stop, visit });
    return { views: this.#views.map((views) => [...views.values()]), states: this.#states };
  }

  /** Reachable states without views. Testing one lemma in a state is far cheaper than viewing it. */
  get spareStates(): readonly State[] {
    this.#spareStates ??= this.#sampler?.draw(SPARE_STATES, 2);
    return this.#spareStates ?? [];
  }

  #add(state: State): Visit {
    let work = -this.#reader.work;
    let isNovel = false;
    this.#reader.read(state.values, (scope, row) => {
      const [tests, known] = [present(this.#tests[scope]), present(this.#views[scope])];
      const view = viewOf(tests, row);
      const hash = hashOf(view);
      work += 1 + tests.length * ATOM_WORK;
      if (known.has(hash)) return;
      known.set(hash, view);
      isNovel = true;
    });
    if (isNovel) this.#states.push(state);
    return { isNovel, work: work + this.#reader.work };
  }
}

function viewOf(tests: readonly RowTest[], row: Float64Array): Int32Array {
  const view = new Int32Array((tests.length + 31) >> 5);
  let at = 0;
  for (const test of tests) {
    if (isTrueIn(test, row)) view[at >> 5] = (view[at >> 5] ?? 0) | (1 << at);
    at += 1;
  }
  return view;
}

function hashOf(view: Int32Array): number {
  let hash = 0;
  for (const word of view) {
    hash = Math.imul(hash ^ word, 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35);
    hash ^= hash >>> 13;
  }
  return hash;
}
