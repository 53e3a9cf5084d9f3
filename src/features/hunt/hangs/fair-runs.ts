import { present } from "../../../core/base/present.js";
import { isMember } from "../../../core/contracts/branch-origin.js";
import type { RealLoop } from "../../../core/contracts/language/loops.js";
import { combine } from "../../../speed/abi/value-tree.js";
import { habitual, mixed } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { Round } from "../rarity/rounds/round.js";
import type { RunGraph, RunState, RunStep } from "./run-graph.js";

/*
 * Runs that end with fair steps. A run has a *prefix*, which is a random walk or a path of the search by rarity, and a
 * *tail*. For example, the prefix crashes a node and loses a message, and the tail takes only steps with fairness until
 * none is left or a state repeats. See docs/internals/hangs.md.
 */

/** The most steps of most runs. One in 16 has four times as many, and one in 256 sixteen times. */
const LENGTH = { prefix: 100, tail: 300 };

/** A tail ends after this many returns to its states. */
const MAX_REPEATS = 64;

/** A *batch* shares a round of the search by rarity, and interned values. It has at least this `RunGraph.work`. */
const BATCH = { work: 200_000, bytes: 40 * 2 ** 20 };

/** The graph forgets its states if it has more. */
const MAX_KEPT = 20_000;

type Path<S> = RunState<S>[];
type Choose<S> = (from: RunState<S>, steps: readonly RunStep<S>[]) => RunStep<S> | undefined;

export class FairRuns<S> {
  runs = 0;
  readonly #random: Random;
  #prefixes: Iterator<Path<S> | undefined>;

  /** @param maxLength the most states in a run */
  constructor(
    readonly graph: RunGraph<S>,
    seed: number,
    readonly maxLength: number,
  ) {
    this.#random = new Random(seed);
    this.#prefixes = this.#eachPrefix();
  }

  /** Takes a run, or prepares one. Returns `over` if there is no initial state. */
  advance(claims: readonly number[]): RealLoop<RunState<S>> | "over" | undefined {
    const { done, value: path } = this.#prefixes.next();
    if (done) return "over";
    if (path === undefined) return undefined;
    this.runs += 1;
    const found = this.#addTail(path, claims);
    // The groups of a step can depend on its state, so ever rarer samples correct the guesses.
    if (this.#random.chance(2 / Math.sqrt(this.runs))) this.graph.learn(this.#random.oneOf(path));
    return found;
  }

  /** Has to follow an error or other work on the ground, which may have cleared it. */
  restart(): void {
    this.#prefixes = this.#eachPrefix();
  }

  /** Half of the work goes to random runs, a quarter to the search by rarity, and a quarter to its tails. */
  *#eachPrefix(): Generator<Path<S> | undefined> {
    const [graph, random] = [this.graph, this.#random];
    const { ground } = graph;
    for (let number = 0; ; number++) {
      let round: Round | undefined = new Round(ground, random.below(2 ** 32), number, this.maxLength);
      graph.clear();
      const initial = graph.listInitial((bound) => random.below(bound)).map(({ words }) => words);
      if (initial.length === 0) return;
      const [ofGround, ofGraph] = [ground.work, graph.work];
      let [ofRandom, ofTails] = [0, 0];
      while ((round !== undefined || graph.work < ofGraph + BATCH.work) && ground.walker.internedBytes < BATCH.bytes) {
        if (graph.size > MAX_KEPT) graph.clear();
        const [before, searched] = [graph.work, ground.work - ofGround];
        if (round === undefined || ofRandom <= 2 * searched) {
          yield this.#walkFrom(graph.nodeOf(this.#random.oneOf(initial)));
          ofRandom += ++graph.work - before;
        } else if (round.advance() !== undefined) round = undefined;
        else {
          yield ofTails < searched ? round.path.map((words) => graph.nodeOf(words)) : undefined;
          ofTails += graph.work - before;
        }
      }
    }
  }

  get #scale(): number {
    const count = this.runs + 1;
    return count % 16 > 0 ? 1 : count % 256 > 0 ? 4 : 16;
  }

  #walkFrom(first: RunState<S>): Path<S> {
    const path = [first];
    const choose = this.#byChance();
    const length = this.#random.below(Math.ceil(Math.min(this.#scale * LENGTH.prefix, this.maxLength / 2)));
    while (path.length <= length && this.#takeStep(path, choose));
    // A walk that has ended by itself leaves a tail nothing to do, so most are cut.
    const isCut = path.length <= length && this.#random.below(4) > 0;
    return isCut ? path.slice(0, 1 + this.#random.below(path.length)) : path;
  }

  #takeStep(path: Path<S>, choose: Choose<S>, isWanted = (_: RunStep<S>) => true): boolean {
    const last = present(path.at(-1));
    const steps = this.graph.stepsOf(last).filter((step) => step.next.isInside && isWanted(step));
    this.graph.work += 1 + steps.length / 8;
    const step = steps.length > 0 ? choose(last, steps) : undefined;
    if (step !== undefined) path.push(step.next);
    return step !== undefined;
  }

  /** Looks for a hang in each new state, and at the repeats 1, 2, 4 and so on. */
  #addTail(path: Path<S>, claims: readonly number[]): RealLoop<RunState<S>> | undefined {
    const [graph, random] = [this.graph, this.#random];
    // Starvation needs steps without fairness inside its loop.
    const takesAnyStep = random.below(3) === 0;
    const choose = random.below(2) === 0 ? this.#byChance() : this.#byHabit(this.#random.oneOf(claims));
    const end = Math.min(this.maxLength, path.length + this.#scale * LENGTH.tail);
    const visits = new Map<RunState<S>, number[]>();
    for (let repeats = 0; repeats < MAX_REPEATS;) {
      const [last, at] = [present(path.at(-1)), path.length - 1];
      const earlier = visits.getOrInsert(last, []);
      const starts = earlier.length === 0 ? [at] : (++repeats & (repeats - 1)) === 0 ? earlier.toReversed() : [];
      const start = starts.find((start) => graph.seemsHang({ states: path, start }, claims));
      if (start !== undefined) return { states: path, start };
      earlier.push(at);
      const isWanted = (step: RunStep<S>) => takesAnyStep || graph.guessOf(last, step).sometimes.length > 0;
      if (path.length >= end || !this.#takeStep(path, choose, isWanted)) break;
    }
    return undefined;
  }

  #byChance(): Choose<S> {
    const policy = mixed(this.#random, this.#random.below(2 ** 32) | 0);
    return (_, steps) => steps[policy(steps.length, { originOf: (at) => present(steps[at]) })];
  }

  /** Like an adversary, it mostly avoids the steps that change one predicate of the property, such as `P(2) at cs`. */
  #byHabit(claim: number): Choose<S> {
    const atoms = this.graph.judge.stateAtomsOf(claim);
    const kept = atoms[this.#random.below(Math.ceil(1.5 * atoms.length) || 1)];
    const truthOf = this.graph.truthsOf(claim);
    const actorOf = ({ transition, actor }: RunStep<S>) => (isMember(actor) ? actor : combine(transition, actor));
    const choose = habitual(this.#random, actorOf);
    return (from, steps) =>
      choose(steps, ({ next }) => kept === undefined || truthOf(kept, next) === truthOf(kept, from));
  }
}
