import { present } from "../../../core/base/present.js";
import { briefText } from "../../../core/contracts/datum-text.js";
import { State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { transitionSources } from "../../../core/interpreter/semantics/successors.js";
import type { Model } from "../../../core/model/ir.js";
import { hasSymbolicBound } from "../../../core/model/symbolic-bounds.js";
import { toDatum } from "../../../core/model/values/datum.js";
import { hasCollections } from "../../../core/model/values/domain.js";
import { asInteger, asSet } from "../../../core/model/values/value.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { decodeStates } from "../concrete/decode-states.js";
import { numbersIn, thresholdsOf, withNeighbours } from "../concrete/large-numbers.js";
import { type End, type Expansion, Runner, statesOf } from "../concrete/runner.js";
import type { System } from "../encode/encode.js";
import { boundedOverflowsOf } from "../encode/overflows.js";
import type { Branches, FreshState, SymbolicStep, Unknown } from "../encode/system.js";
import { type Solver, withSession } from "../solver/session.js";
import { all, and, eq, type Scalar, some, type Term, type Variable } from "../terms/term.js";
import { Evaluator } from "./evaluator.js";
import { RandomStates } from "./random-states.js";

/*
 * Compares an encoding with the interpreter, on reachable and on random states. It evaluates the terms of an arbitrary
 * state, which are those that a proof uses. Quantifiers and choices over many integers are tried on some of them. A
 * disagreement that this may have caused counts if the solver confirms it. All budgets count work. A part with a case
 * that they leave open is reported as unconfirmed.
 */

export interface CompareOptions {
  readonly solver: Solver;
  /** For an encoding for every N: the same spec at the size at which to compare. Default: `system.model`. */
  readonly model?: Model | undefined;
}

export interface Comparison {
  /** The first difference, as a clause. */
  readonly difference: string | undefined;
  /** Names of the steps, claims and other parts with a case that was neither an agreement nor a difference. */
  readonly unconfirmed: readonly string[];
  readonly states: number;
  /** The number of the interpreter's branches and truth values that the encoding was seen to have too. */
  readonly agreements: number;
}

const [MIN_STATES, MAX_STATES] = [6, 80];
/** In evaluated nodes: for the whole comparison, and for one step or claim in one state. */
const [MAX_WORK, MAX_PART_WORK] = [600_000, 60_000];
const [FEW_BRANCHES, MAX_BRANCHES] = [20, 300];
const MAX_QUERIES = 6;
/** If the encoding has too many branches to list, up to this many further results of the interpreter are sampled. */
const SOUGHT_RESULTS = 6;
const MAX_SEEKING_WORK = 300_000;
const QUERY_LIMITS = { resources: 300_000, milliseconds: 5000, confirm: false };

export function compareEncoding(system: System, claims: readonly number[], options: CompareOptions): Comparison {
  const comparer = new Comparer(system, claims, options.model ?? system.model, options.solver);
  let difference: string | undefined;
  try {
    comparer.run();
  } catch (error) {
    if (!(error instanceof Difference)) throw error;
    difference = error.message;
  }
  return { difference, unconfirmed: comparer.unconfirmed, states: comparer.states, agreements: comparer.agreements };
}

class Difference extends Error {}

function evenlyFrom<Item>(items: readonly Item[], count: number): readonly Item[] {
  if (items.length <= count) return items;
  return Array.from({ length: count }, (_, at) =>
    present(items[Math.floor((at * (items.length - 1)) / (count - 1 || 1))]),
  );
}

/** Values for the state before a step and the state after it, as far as they are needed. */
interface Sample {
  readonly states: readonly State[];
  readonly evaluator: Evaluator;
}

/** What the branches of an encoded transition lead to in one state. */
interface Outcomes {
  readonly states: State[];
  hasError: boolean;
  lacksRoom: boolean;
  /** True if `unblocked` differs from `guard` on a branch without a fault. */
  isInconsistent: boolean;
  isComplete: boolean;
}

class Comparer {
  states = 0;
  agreements = 0;
  #work = 0;
  #queries = 0;
  readonly #whole: Runner;
  readonly #narrowed: Runner;
  readonly #random = new Random(1);
  readonly #states: RandomStates;
  readonly #thresholds: readonly number[];
  readonly #constants: readonly (readonly [Variable, number])[];
  readonly #fresh: readonly [now: FreshState, next: FreshState];
  readonly #steps: readonly SymbolicStep[];
  readonly #claims = new Map<string, Term>();
  /** Names of the parts with a result of the interpreter that the encoding was not seen to have. */
  readonly #open = new Set<string>();
  /** For each part: true if the interpreter had a result within its budget, in some state. */
  readonly #hasResult = new Map<string, boolean>();

  constructor(
    readonly system: System,
    readonly claims: readonly number[],
    readonly model: Model,
    readonly solver: Solver,
  ) {
    this.#thresholds = thresholdsOf(model).slice(0, 8);
    // At a fixed size, more operands are bounded than for every N.
    const overflows = boundedOverflowsOf(system.model);
    this.#whole = new Runner(model, undefined, overflows);
    this.#narrowed = new Runner(model, this.#thresholds, overflows);
    this.#states = new RandomStates(this.#whole.model, system.room, this.#random);
    this.#constants = [...system.constants].map(([name, variable]) => {
      const index = model.constants.findIndex((constant) => constant.name === name);
      return [variable, asInteger(present(programOf(model).constants[index]))];
    });
    this.#fresh = [system.freshState("now"), system.freshState("next")];
    this.#steps = system.steps(this.#fresh[0]);
  }

  get unconfirmed(): string[] {
    const withoutResult = [...this.#hasResult].flatMap(([name, hasResult]) => (hasResult ? [] : name));
    return [...new Set([...this.#open, ...withoutResult, ...(this.states === 0 ? ["all steps"] : [])])];
  }

  /** The interpreter then has only one of the results of the encoding. */
  get #hasFreeChoice(): boolean {
    return this.model.proof?.freeChoice !== undefined;
  }

  #record(name: string, hasResult: boolean): void {
    if (!this.#hasResult.get(name)) this.#hasResult.set(name, hasResult);
  }

  /** Compares in the states of a random walk, and after each in a random variation of it. */
  run(): void {
    const starts = this.#compareInitialStates();
    let reached = starts;
    for (let round = 0; starts.length > 0 && 2 * round < MAX_STATES; round++) {
      if (this.#work > MAX_WORK && this.states >= MIN_STATES) return;
      const state = this.#random.oneOf(reached.length > 0 ? reached : starts);
      reached = this.#compareIn(state).filter((next) => !next.equals(state));
      this.#compareIn(this.#states.vary(state, 1 + (round % 3)));
    }
  }

  /** Lists the branches of an actor, by its index. If they are too many, it lists a few, with the ends of ranges. */
  #expand(from: State | undefined, actor = 0): Expansion {
    const whole = this.#whole.expand(from, this.#whole.actors[actor], MAX_BRANCHES);
    this.#work += 20 * (whole.isComplete ? whole.ends.length : MAX_BRANCHES);
    if (whole.isComplete) return whole;
    const { ends } = this.#narrowed.expand(from, this.#narrowed.actors[actor]);
    return { ends: evenlyFrom(ends, FEW_BRANCHES), isComplete: false };
  }

  #compareInitialStates(): readonly State[] {
    const expansion = this.#expand(undefined);
    const sample = present(this.#sample([], statesOf(expansion)));
    this.#compareTruth("the assumptions", this.system.assumptions, true, sample);
    this.#compareBranches("the initialisation", [this.system.initial()], expansion, sample);
    // Without a state to start from, no step would be compared.
    const isLost = expansion.ends.length === 0 && !expansion.isComplete;
    return isLost ? this.#solveInitialState() : statesOf(expansion);
  }

  #solveInitialState(): readonly State[] {
    const { guard, next } = this.system.initial();
    const facts = [guard, ...this.#constants.map(([variable, value]) => eq(variable, value))];
    const answer = withSession(this.solver, (session) => session.check(facts), { milliseconds: 10_000 });
    const states = answer.kind === "sat" ? decodeStates(this.system, [next], answer.solution, this.#thresholds) : [];
    if (!states?.length) throw new Difference("no state was found in which to compare the encoding");
    return states;
  }

  /** Returns the successors. */
  #compareIn(state: State): readonly State[] {
    const expansions = this.#whole.actors.map(({ stepper }, actor) => ({ stepper, ...this.#expand(state, actor) }));
    const successors = expansions.flatMap(statesOf);
    const sample = this.#sample([state], successors);
    if (sample === undefined) return [];
    this.states += 1;
    this.#compareTruth("the types", this.#fresh[0].wellFormed, true, sample);
    transitionSources(this.#whole.model).forEach(({ stepper, transition: { name } }, index) => {
      const isOwn = ({ transition }: End | SymbolicStep): boolean => transition === index;
      const parts = expansions.filter((part) => part.stepper === stepper);
      const ends = parts.flatMap((part) => part.ends.filter(isOwn));
      const isComplete = parts.every((part) => part.isComplete);
      this.#compareBranches(name, this.#steps.filter(isOwn), { ends, isComplete }, sample);
    });
    for (const claim of this.claims) this.#compareClaim(claim, sample, successors);
    return successors;
  }

  #compareClaim(claim: number, ofState: Sample, successors: readonly State[]): void {
    const { kind, name } = present(this.system.model.claims[claim]);
    const state = present(ofState.states[0]);
    const samples: (Sample | undefined)[] = kind === "step invariant" ? [] : [ofState];
    if (kind !== "invariant" && kind !== "inductive invariant") {
      for (const next of [this.#random.oneOf([state, ...successors]), this.#states.vary(state, 3)])
        samples.push(this.#sample([state, next], []));
    }
    for (const sample of samples.filter((each) => each !== undefined)) {
      const { states } = sample;
      const truth = this.#whole.truthOf(claim, states.at(-2), present(states.at(-1)));
      this.#record(name, truth !== undefined);
      if (truth === undefined) continue;
      const encodeClaim = () => this.system.claim(claim, this.#fresh[0], states[1] && this.#fresh[1]);
      this.#compareTruth(
        name,
        this.#claims.getOrInsertComputed(`${claim} ${states.length}`, encodeClaim),
        truth === true,
        sample,
      );
    }
  }

  /** Returns undefined if a state exceeds the room. */
  #sample(states: readonly State[], successors: readonly State[]): Sample | undefined {
    const assignment = new Map<Unknown, (keys: readonly Scalar[]) => Scalar>();
    for (const [variable, value] of this.#constants) assignment.set(variable, () => value);
    for (const [at, { values }] of states.entries()) {
      const part = this.system.assignmentOf(present(this.#fresh[at]), values);
      if (part === undefined) return undefined;
      for (const [unknown, read] of part) assignment.set(unknown, read);
    }
    // The encoding numbers the members of a family of sets.
    const families = this.system.model.variables.flatMap(({ type }, slot) =>
      type.kind === "set" && hasCollections(type.of) && hasSymbolicBound(type)
        ? [...states, ...successors].map(({ values }) => asSet(present(values[slot])).size)
        : [],
    );
    const largest = Math.max(0, ...this.#constants.map(([, size]) => size), ...families);
    const sizes = Array.from({ length: Math.min(largest, 16) }, (_, at) => at + 1);
    const integers = [...withNeighbours([0, ...sizes]), ...numbersIn([...states, ...successors]), ...this.#thresholds];
    return { states, evaluator: new Evaluator(assignment, [...new Set(integers)]) };
  }

  #eachBranch({ evaluator }: Sample, visit: () => void): boolean {
    const before = evaluator.work;
    const isComplete = evaluator.eachBranch(this.#work > 3 * MAX_WORK ? MAX_PART_WORK / 10 : MAX_PART_WORK, visit);
    this.#work += evaluator.work - before;
    return isComplete;
  }

  #compareTruth(name: string, term: Term, expected: boolean, sample: Sample): void {
    const values = new Set<Scalar>();
    this.#eachBranch(sample, () => values.add(sample.evaluator.evaluate(term)));
    const isWrong = values.has(!expected) && !(this.#hasFreeChoice && values.has(expected));
    const isCertain = !sample.evaluator.hasGuessed && !this.#hasFreeChoice;
    if (values.size > 0 && !isWrong) this.agreements += 1;
    else if ((isWrong && isCertain) || this.#isImpossible(name, () => eq(term, expected), sample))
      this.#report(`only the ${expected ? "interpreter" : "encoding"} finds ${name} true`, sample);
  }

  #outcomesOf(steps: readonly Branches[], sample: Sample): Outcomes {
    const { evaluator } = sample;
    const found: Outcomes = { states: [], hasError: false, lacksRoom: false, isInconsistent: false, isComplete: true };
    for (const { guard, unblocked, faults, next } of steps) {
      const isComplete = this.#eachBranch(sample, () => {
        const isTaken = evaluator.evaluate(guard);
        const raised = faults.filter(({ condition }) => evaluator.evaluate(condition));
        if (raised.some(({ kind }) => kind === "room")) found.lacksRoom = true;
        else if (raised.length > 0) found.hasError = true;
        else if (evaluator.evaluate(unblocked) !== isTaken) found.isInconsistent = true;
        if (isTaken) found.states.push(new State(this.system.decodeState(next, evaluator)));
      });
      found.isComplete &&= isComplete;
    }
    return found;
  }

  #compareBranches(name: string, steps: readonly Branches[], expansion: Expansion, sample: Sample): void {
    if (expansion.ends.length > 0 || !expansion.isComplete) this.#record(name, expansion.ends.length > 0);
    const found = this.#outcomesOf(steps, sample);
    // A proof has to show that this state is unreachable.
    if (found.lacksRoom) return;
    const { hasGuessed } = sample.evaluator;
    const missing = expansion.ends.filter(({ result }) =>
      result instanceof State ? !found.states.some((state) => state.equals(result)) : !found.hasError,
    );
    this.agreements += expansion.ends.length - missing.length;
    const sought = found.isComplete ? missing : evenlyFrom(missing, this.#work > MAX_WORK ? 1 : SOUGHT_RESULTS);
    for (const { result } of sought) {
      const isState = result instanceof State;
      const maySeek = isState && !found.isComplete && !this.#open.has(name);
      if (maySeek && this.#hasBranchTo(result, steps, sample)) this.agreements += 1;
      else if (
        (found.isComplete && !hasGuessed) ||
        this.#isImpossible(name, () => this.#leadsTo(steps, result), sample)
      )
        this.#report(`only in the interpreter, ${name} gives ${isState ? this.#print(result) : "an error"}`, sample);
    }
    // A further branch only makes a proof harder, so it is not worth a query.
    if (hasGuessed) return;
    if (found.isInconsistent) this.#report(`the encoding has two different guards for ${name}`, sample);
    if (!expansion.isComplete || this.#hasFreeChoice) return;
    const expected = statesOf(expansion);
    const further = found.states.find((state) => !expected.some((other) => other.equals(state)));
    if (further !== undefined || (found.hasError && expected.length === expansion.ends.length))
      this.#report(`only in the encoding, ${name} gives ${further ? this.#print(further) : "an error"}`, sample);
  }

  /** Seeks one successor. That is cheaper than listing all, because a wrong choice ends its branch at once. */
  #hasBranchTo(state: State, steps: readonly Branches[], sample: Sample): boolean {
    // Its guesses must not count as those of the sample.
    const evaluator = new Evaluator(sample.evaluator.assignment, sample.evaluator.integers);
    const target = this.system.liftState(state.values);
    const isFound = steps.some(({ guard, unblocked, next }) => {
      const conditions = [guard, unblocked, this.system.equalStates(next, target)];
      // The guard of the initialisation reads all choices, and excludes few.
      if (sample.states.length === 0) conditions.reverse();
      return evaluator.hasBranchWith(conditions, MAX_SEEKING_WORK - evaluator.work);
    });
    this.#work += evaluator.work;
    return isFound;
  }

  /** The condition that some branch has this result, or lacks room. */
  #leadsTo(steps: readonly Branches[], result: End["result"]): Term {
    const target = result instanceof State ? this.system.liftState(result.values) : undefined;
    return some(
      steps.flatMap(({ guard, unblocked, next, faults }) => [
        target !== undefined && and(guard, unblocked, this.system.equalStates(next, target)),
        ...faults.map(({ kind, condition }) => (target === undefined || kind === "room") && condition),
      ]),
    );
  }

  /** True if the solver shows that a condition is false in the sample, for all choices. */
  #isImpossible(name: string, condition: () => Term, { states }: Sample): boolean {
    if (this.#queries++ >= MAX_QUERIES) {
      this.#open.add(name);
      return false;
    }
    const { system } = this;
    const facts = all([
      ...this.#constants.map(([variable, value]) => eq(variable, value)),
      ...states.map(({ values }, at) => system.equalStates(present(this.#fresh[at]), system.liftState(values))),
      ...this.#fresh.slice(0, states.length).map(({ wellFormed }) => wellFormed),
    ]);
    const answer = withSession(this.solver, (session) => session.check([facts, condition()]), QUERY_LIMITS);
    if (answer.kind !== "sat" || !answer.isReal) this.#open.add(name);
    return answer.kind === "unsat";
  }

  #print({ values }: State): string {
    const parts = values.map(
      (value, slot) => `${this.model.variables[slot]?.name} = ${briefText(toDatum(value), 100)}`,
    );
    return `(${parts.join(", ")})`;
  }

  #report(what: string, { states }: Sample): never {
    const where = states.map(
      (state, at) => ` ${at === 0 ? "in the state" : "with the successor"} ${this.#print(state)}`,
    );
    throw new Difference(`${what}${where.join("")}`);
  }
}
