/*
 * Decides whether all values of the constants of `--every` have an initial state. For the others, every claim is true.
 *
 * The solver looks for values at which the conditions of initial-choices.ts are false. If there are none, all values
 * have an initial state. Otherwise their size is encoded alone, where the question is exact: values count as having no
 * initial state only after an `unsat`.
 */

import { present } from "../../../core/base/present.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import { toDatum } from "../../../core/model/values/datum.js";
import type { Value } from "../../../core/model/values/value.js";
import type { Deadline } from "../deadline.js";
import { encode, type System } from "../encode/encode.js";
import { type Unknown, unlessRefused } from "../encode/system.js";
import { integersOf, type Problem, type Size, sizeFrom } from "../problem.js";
import type { NoInitialState } from "../result.js";
import { defaultOf } from "../solver/assignment.js";
import { type Session, type Solution, type Solver, withSession } from "../solver/session.js";
import { all, and, constant, eq, ge, ite, not, sum, type Term, type Variable } from "../terms/term.js";
import { arbitrarySets } from "./arbitrary-sets.js";
import { valuationOf } from "./counterexample.js";
import { conditionsOfChoosing, type Definition, isVariable, LEAST_CUT, withDefinitions } from "./initial-choices.js";
import { proposeAssumption, type Sample } from "./propose-assumption.js";
import { compareSizes } from "./small-sizes.js";
import { leastSize, smallSolution } from "./small-values.js";

export type InitialStates = "everywhere" | "unknown" | NoInitialState;

export interface InitialQuestion {
  readonly problem: Problem;
  readonly system: System;
  /** All that the proof assumes about the integers. */
  readonly assumptions: Term;
  /** Some small sizes in the scope. */
  readonly sizes: readonly Size[];
  readonly solver: Solver;
  readonly deadline: Deadline;
}

/** Seconds of work: for the search, for the samples behind an `assume`, and for one query. */
const [SEARCH_SECONDS, SAMPLE_SECONDS, QUERY_SECONDS] = [12, 6, 1];
/** The sizes that are tried in order, and then those of which each is twice the last. */
const [NEXT_SIZES, DOUBLED_SIZES] = [12, 5];
/** The values of the sets that are tried at one size: in the search, and as samples. */
const [SEARCHED_SETS, SAMPLED_SETS] = [64, 16];
const NAMED_VALUES = 3;

export function findInitialStates(question: InitialQuestion): InitialStates {
  const { problem, system, solver } = question;
  if (system.model.proof?.sets === undefined && [...system.constants.keys()].every((n) => n === problem.input.cut))
    return "everywhere";
  return unlessRefused(() => withSession(solver, (session) => new Search(question, session).run())) ?? "unknown";
}

/** The initialisation for arbitrary values of the sets. */
function initialisationOf(system: System, { input }: Problem) {
  const { values, assumed } = arbitrarySets(system, false);
  const { unblocked, choices } = system.initial(values);
  const cut = input.cut === undefined ? undefined : system.constants.get(input.cut);
  return { system, sets: values, assumed, guard: unblocked, choices, cut };
}

type Initialisation = ReturnType<typeof initialisationOf>;

class Search {
  readonly #integers: ReadonlyMap<string, Variable>;
  readonly #symbolic: Initialisation;
  readonly #samples: Sample[] = [];
  readonly #fixed = new Map<Size, { readonly start: Initialisation | undefined }>();
  #deadline: Deadline;

  constructor(
    private readonly question: InitialQuestion,
    private readonly session: Session,
  ) {
    const { system, problem, deadline } = question;
    this.#integers = new Map([...system.constants].filter(([name]) => name !== problem.input.cut));
    this.#symbolic = initialisationOf(system, problem);
    this.#deadline = deadline.renewed(SEARCH_SECONDS);
  }

  run(): InitialStates {
    const { guard, choices, cut, assumed } = this.#symbolic;
    const scope = and(this.question.assumptions, assumed);
    const whole = this.#deadline;
    let isShown = true;
    for (const condition of conditionsOfChoosing(guard, choices, cut)) {
      this.#deadline = whole.share(0.5);
      const outcome = condition === true ? "everywhere" : this.#searchSizes(scope, condition);
      if (typeof outcome === "object") return this.#describe(outcome);
      isShown &&= outcome === "everywhere";
    }
    return isShown ? "everywhere" : "unknown";
  }

  #ask(...formulas: readonly Term[]) {
    return this.session.check(formulas, this.#deadline.share(1, QUERY_SECONDS).limits);
  }

  #isSize(size: Size): Term {
    return all([...this.#integers].map(([name, term]) => eq(term, present(size[name]))));
  }

  /** Returns a size at which the condition may be false, and at which some values have no initial state. */
  #searchSizes(scope: Term, condition: Term): Size | "everywhere" | "unknown" {
    const excluded: Term[] = [];
    let [suspect, isComplete] = [not(condition), true];
    for (let round = 1; round <= NEXT_SIZES + DOUBLED_SIZES && !this.#deadline.isOver; round++) {
      const size = this.#leastSizeWith([scope, suspect, ...excluded], round === 1);
      if (size === "unsat") return isComplete ? "everywhere" : "unknown";
      if (size === "unknown") {
        suspect = true;
        continue;
      }
      const hasStates = this.#searchAt(size);
      if (hasStates === false) return size;
      isComplete &&= hasStates === true && round < NEXT_SIZES;
      excluded.push(not(this.#isSize(size)));
      const total = sum(Object.values(size));
      if (round >= NEXT_SIZES) excluded.push(ge(sum([...this.#integers.values()]), sum([total, total])));
    }
    return "unknown";
  }

  #leastSizeWith(formulas: readonly Term[], confirm: boolean): Size | "unsat" | "unknown" {
    const { session } = this;
    const budget = () => this.#deadline.share(1, QUERY_SECONDS);
    return session.scoped(() => {
      const answer = session.check(formulas, { ...budget().limits, confirm });
      if (answer.kind !== "sat") return answer.kind;
      const size = leastSize(session, formulas, this.#integers, answer.solution, budget());
      return Object.values(size).every(Number.isSafeInteger) ? size : "unknown";
    });
  }

  /** Returns whether all values of the sets have an initial state at a size. Undefined if that stays open. */
  #searchAt(size: Size): boolean | undefined {
    return this.#trySets(size, SEARCHED_SETS, true);
  }

  /** Adds samples. A search ends at values without an initial state, and skips those that earlier choices serve. */
  #trySets(size: Size, count: number, isSearch: boolean): boolean | undefined {
    const start = this.#initialisationAt(size);
    if (start === undefined) return undefined;
    const { system, guard, cut, sets } = start;
    const slots = system.model.proof?.sets?.slots ?? [];
    const given = and(start !== this.#symbolic || this.#isSize(size), cut === undefined || ge(cut, LEAST_CUT));
    let left = start.assumed;
    for (let round = 0; round < count; round++) {
      const values = this.#smallSets(start, left);
      if (typeof values === "string") return values === "unsat" ? true : undefined;
      const isThese = all(slots.map((slot, at) => system.equal(present(sets[slot]), system.lift(present(values[at])))));
      const answer = this.session.scoped(() => this.#ask(given, isThese, guard));
      if (answer.kind === "unknown" || (answer.kind === "sat" && !answer.isReal)) return undefined;
      this.#addSample(size, values, answer.kind === "sat");
      if (isSearch && answer.kind === "unsat") return false;
      const isServed = isSearch && slots.length > 0 && answer.kind === "sat" && servedBy(answer.solution, start);
      left = and(left, not(isThese), not(isServed));
    }
    return undefined;
  }

  #initialisationAt(size: Size): Initialisation | undefined {
    const { problem, system } = this.question;
    const { guard, sets } = this.#symbolic;
    const isPlain = typeof guard !== "object" || !(guard.hasQuantifier || guard.hasCount);
    if (this.#integers.size === 0 || (isPlain && sets.length === 0)) return this.#symbolic;
    const { start } = this.#fixed.getOrInsertComputed(size, () => {
      const { cut } = problem.input;
      const fixed = problem.at(cut === undefined ? size : { ...size, [cut]: LEAST_CUT });
      if (fixed.compilation.model === undefined) return { start: undefined };
      const model = cut === undefined ? fixed.model : fixed.modelForEvery(cut);
      return { start: unlessRefused(() => initialisationOf(encode(model, { room: system.room }), problem)) };
    });
    return start ?? (sets.length === 0 ? this.#symbolic : undefined);
  }

  /** Returns values of the sets that satisfy a formula, with few elements. */
  #smallSets({ system, sets }: Initialisation, formula: Term): readonly Value[] | "unsat" | "unknown" {
    const { session } = this;
    const { variables, proof } = system.model;
    const { slots = [], assumptions = [] } = proof?.sets ?? {};
    if (formula === false) return "unsat";
    if (slots.length === 0) return [];
    return session.scoped(() => {
      session.assert(formula);
      const answer = this.#ask();
      if (answer.kind !== "sat") return answer.kind;
      const solution = smallSolution(session, formula, this.#deadline.share(1, QUERY_SECONDS)) ?? answer.solution;
      const valuation = valuationOf(solution, formula);
      try {
        const values = slots.map((slot) =>
          system.decode(present(sets[slot]), present(variables[slot]).type, valuation),
        );
        // A solution of a formula with quantifiers or counts can be wrong.
        const state = { values: sets.map((_, slot) => system.lift(present(values[slots.indexOf(slot)]))) };
        const isAllowed = all(assumptions.map(({ condition }) => system.condition(condition, state)));
        return this.#ask(not(isAllowed)).kind === "unsat" ? values : "unknown";
      } catch (error) {
        if (error instanceof RangeError) return "unknown";
        throw error;
      }
    });
  }

  #addSample(size: Size, values: readonly Value[], hasState: boolean): void {
    const { variables, proof } = this.question.system.model;
    const sets = (proof?.sets?.slots ?? []).map(
      (slot, at): NamedValue => ({ name: present(variables[slot]).name, value: toDatum(present(values[at])) }),
    );
    const isKnown = (each: Sample) => each.size === size && JSON.stringify(each.sets) === JSON.stringify(sets);
    if (!this.#samples.some(isKnown)) this.#samples.push({ size, sets, hasState });
  }

  /** Tries further values near a size that lacks an initial state, to propose an `assume`. */
  #describe(found: Size): NoInitialState {
    const { problem, sizes, assumptions } = this.question;
    this.#deadline = this.#deadline.renewed(SAMPLE_SECONDS);
    const names = [...this.#integers.keys()];
    const moved = (size: Size, name?: string, by = 0): Size =>
      sizeFrom(names.map((each) => [each, present(size[each]) + (each === name ? by : 0)]));
    const around = (size: Size) => [-1, 1, 2].flatMap((by) => names.map((name) => moved(size, name, by)));
    const first = this.#leastSizeWith([assumptions, this.#symbolic.guard], false);
    const centres = typeof first === "string" ? [found] : [found, first];
    const near = [...centres, ...centres.flatMap(around), ...sizes.map((size) => moved(size))];
    for (const size of new Set([...near, ...near.flatMap(around)])) {
      if (this.#deadline.isOver) break;
      if (this.#ask(assumptions, this.#isSize(size)).kind !== "sat") continue;
      this.#searchAt(size);
      if (this.#symbolic.sets.length > 0) this.#trySets(size, SAMPLED_SETS, false);
    }
    const samples = this.#samples.toSorted((one, other) => compareSizes(one.size, other.size));
    const named = samples.filter(({ hasState }) => !hasState).slice(0, NAMED_VALUES);
    return {
      values: named.map(({ size, sets }) => [...integersOf(size), ...sets]),
      assume: proposeAssumption(samples, problem),
    };
  }
}

/** Returns a condition on the sets under which the choices of a solution pass the initialisation. */
function servedBy(solution: Solution, { guard, choices, cut }: Initialisation): Term {
  const definitions = [...choices, ...(cut ? [cut] : [])].map((choice) => {
    if (isVariable(choice)) return [choice, () => constant(solution.value(choice))] as const;
    const entries = solution.entries(choice);
    const lookUp: Definition = (keys) =>
      entries.reduce(
        (rest, entry) => {
          const isEntry = all(keys.map((key, at) => eq(key, constant(present(entry.keys[at])))));
          return ite(isEntry, constant(entry.value), rest);
        },
        constant(defaultOf(choice)),
      );
    return [choice, lookUp] as const;
  });
  return withDefinitions(guard, new Map<Unknown, Definition>(definitions)) ?? false;
}
