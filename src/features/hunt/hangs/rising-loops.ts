import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { mix } from "../../../core/contracts/draws.js";
import { actorKeyOf } from "../../../core/contracts/label-step.js";
import type { Distance, LoopSource, RealLoop, RisingRule } from "../../../core/contracts/language/loops.js";
import type { ClaimResult, Trace } from "../../../core/contracts/result.js";
import { visitBranches } from "../../../core/contracts/transition-system.js";
import { staysInside } from "../../../core/verdict/trace.js";
import type { RunLimits } from "./compiled-loops.js";
import { EVALUATION, type HangJudge } from "./judge.js";

/*
 * Offers loops that raise numbers, such as the ballots of two proposers that duel. They come from random runs, and from
 * *guides*: lassos that the real spec follows, round after round, until the rule accepts one. For example, a run has
 * `Tick` from `now = 1` to 2, where `now >= 100` is still false. See docs/internals/rising-loops.md.
 */

/** A guide is followed for this many steps beyond its own. */
const MAX_FURTHER_STEPS = 1200;

/** A sample starts no further guide after this much work on guides. */
const WORK_OF_GUIDES = 100_000;
const MAX_FOLLOWED = 20_000;

/** Further branches of a state are not compared with a guide. */
const MAX_BRANCHES = 1000;

/** A real loop can take this many rounds of its guide. */
const ROUNDS = [1, 2, 3, 4];

/** One in this many samples has no adversary. The others find hangs of elections several times as often. */
const PLAIN_EVERY = 5;

export interface RisingOptions extends RunLimits {
  /** True to take no runs with fair tails. */
  readonly isRisingOnly?: boolean | undefined;
  /** Properties that a loop violates in a renumbered variant. The source removes each when it follows the loop. */
  readonly lassos?: Set<ClaimResult> | undefined;
}

interface Guide<S> extends RealLoop<S> {
  /** Returns the `actorKeyOf` of the step to a position. */
  actorAt(position: number): string | undefined;
}

type Offer<S> = (loop: RealLoop<S>) => boolean;

export class RisingLoops<S> implements LoopSource<S> {
  /** Each property has its own rule, so they take turns. */
  claims: readonly number[] = [];
  /** True once a sample has a loop that repeats for ever inside the constraints, which need be no hang. */
  hasEndlessRun = false;
  #samples = 0;
  /** The samples in a row without a raised loop. For every four, the source skips a turn after each. */
  #vain = 0;
  #skipped = 0;
  /** The ends of the rounds that guides have reached. A loop that ends there would only lead the same way. */
  readonly #followed = new Set<string>();

  constructor(
    readonly judge: HangJudge<S>,
    readonly listOpen: () => readonly number[],
    readonly options: RisingOptions,
  ) {}

  seek(offer: Offer<S>): number {
    const open = this.listOpen().filter((claim) => this.judge.ruleOf(claim));
    const { lassos = new Set() } = this.options;
    for (const lasso of lassos) {
      lassos.delete(lasso);
      this.claims = open.filter((claim) => this.judge.engine.model.claims[claim]?.name === lasso.name);
      const guide = this.claims.length > 0 && lasso.trace && this.#guideOf(lasso.trace);
      if (!guide) continue;
      this.#follow(guide, offer);
      return EVALUATION;
    }
    const isSkipped = !this.options.isRisingOnly && this.#skipped++ < this.#vain >> 2;
    if (open.length === 0 || isSkipped) return 0;
    this.claims = [present(open[this.#samples % open.length])];
    const seed = mix(this.options.seed, this.#samples++) >>> 0;
    const { loops, work } = this.#rule.sample(seed, this.#adversaryOf(seed));
    [this.#vain, this.#skipped] = [loops.length > 0 ? 0 : this.#vain + 1, 0];

    this.hasEndlessRun ||= loops.some((loop) => staysInside(this.#rule.risingOf(loop)));
    this.#offerShortest(loops, offer);
    return Math.max(1, work);
  }

  close(states: readonly S[], start: number): RealLoop<S> | undefined {
    return this.#rule.risingOf({ states, start }) && { states, start };
  }

  get #rule(): RisingRule<S> {
    return present(this.judge.ruleOf(this.#claim));
  }

  get #claim(): number {
    return present(this.claims[0]);
  }

  /** Avoids the steps that change one predicate of the property, such as `P(2) at cs`. */
  #adversaryOf(seed: number): ((before: S, after: S) => boolean) | undefined {
    const [atoms, truthOf] = [this.judge.stateAtomsOf(this.#claim), this.judge.truthsOf(this.#claim)];
    const kept = seed % PLAIN_EVERY === 0 ? undefined : atoms[Math.floor(seed / PLAIN_EVERY) % atoms.length];
    return kept === undefined ? undefined : (before, after) => truthOf(kept, before) !== truthOf(kept, after);
  }

  /** The violations that the rule does not accept yet become guides, the shortest first. */
  #offerShortest(loops: readonly RealLoop<S>[], offer: Offer<S>): void {
    const { maxLength = Infinity } = this.options;
    const fitting = loops.filter(({ states }) => states.length <= maxLength);
    const narrow: RealLoop<S>[] = [];
    for (const loop of fitting.sort((one, other) => one.states.length - other.states.length)) {
      this.judge.work += loop.states.length - loop.start;
      if (!this.judge.refutes(this.#claim, loop)) continue;
      if (this.close(loop.states, loop.start) && offer(loop)) return;
      narrow.push(loop);
    }
    if (this.#followed.size > MAX_FOLLOWED) this.#followed.clear();
    const end = this.judge.work + WORK_OF_GUIDES;
    for (const { states, start } of narrow) {
      if (this.judge.work > end) return;
      if (this.#followed.has(this.#keyOf(present(states.at(-1)), states.length - 1 - start))) continue;
      const actorAt = (at: number): string => this.#actorBetween(present(states[at - 1]), present(states[at]));
      if (this.#follow({ states, start, actorAt }, offer)) return;
    }
  }

  #keyOf(end: S, length: number): string {
    return JSON.stringify([this.#claim, length, this.judge.engine.values(end)]);
  }

  /** A variant adds variables after those of the spec. Returns undefined if it stores those in another way. */
  #guideOf({ states, variables, loop }: Trace): Guide<S> | undefined {
    const { engine } = this.judge;
    if (loop?.back === undefined || engine.variables.some(({ name }, at) => name !== variables[at]?.name)) return;
    const rows = [...states, { ...present(states[loop.start]), step: loop.back }];
    const read = () => rows.map(({ values }) => engine.stateOf(values.slice(0, engine.variables.length)));
    const wanted = unlessThrown([RangeError], read);
    return wanted && { states: wanted, start: loop.start, actorAt: (at) => actorKeyOf(present(rows[at]?.step)) };
  }

  /** True if a loop was offered and accepted. */
  #follow(guide: Guide<S>, offer: Offer<S>): boolean {
    const last = guide.states.length - 1;
    const round = last - guide.start;
    const length = Math.min(last + MAX_FURTHER_STEPS, this.options.maxLength ?? Infinity);
    const states: S[] = [];
    for (let at = 0; states.length < length; at = at < last ? at + 1 : guide.start + 1) {
      const next = this.#stepLike(states.at(-1), guide, at);
      if (next === undefined) break;
      states.push(next);
      if (at < last) continue;
      this.#followed.add(this.#keyOf(next, round));
      const starts = ROUNDS.map((count) => states.length - 1 - count * round).filter((each) => each >= guide.start);
      const isEqual = (start: number): boolean => this.judge.equals(present(states[start]), next);
      const raised = starts.filter((start) => this.#rule.isRaised(present(states[start]), next));
      const start = starts.find(isEqual) ?? raised.find((each) => this.close(states, each));
      // Once the rule accepts some rounds, all later ones would get the same answer.
      if (start !== undefined) return offer({ states, start });
      if (starts.length < ROUNDS.length) continue;
      if (raised.length === 0) break;
      // This test reads the whole path, so it runs only once.
      if (starts.at(-1) === guide.start && starts.every((start) => this.#rule.hasLeftEarly({ states, start }))) break;
    }
    return false;
  }

  /** Returns the successor, or else the initial state, that is most like a state of the guide. */
  #stepLike(from: S | undefined, guide: Guide<S>, at: number): S | undefined {
    const { system } = this.judge.engine;
    const rated: (Distance & { next: S; branch: number })[] = [];
    visitBranches(system, from, (next, branch) => {
      this.judge.work += 2 * EVALUATION;
      const isStuttering = from !== undefined && system.equals(from, next);
      if (!isStuttering) rated.push({ next, branch, ...this.#rule.distance(next, present(guide.states[at])) });
      return rated.length < MAX_BRANCHES;
    });
    const compare = (one: Distance, other: Distance): number =>
      one.variables - other.variables || one.comparisons - other.comparisons;
    const best = rated.sort(compare).filter((each) => compare(each, present(rated[0])) === 0);
    if (from === undefined || best.length < 2) return best[0]?.next;
    // A step that only widens a gap looks like any other such step.
    const actor = guide.actorAt(at);
    return (best.find(({ branch }) => this.#actorOf(from, branch) === actor) ?? best[0])?.next;
  }

  #actorBetween(state: S, after: S): string {
    const step = this.judge.stepsOf(state).find(({ next }) => this.judge.equals(next, after));
    return this.#actorOf(state, present(step).branch);
  }

  #actorOf(state: S, branch: number): string {
    this.judge.work += EVALUATION;
    return actorKeyOf(this.judge.engine.describeStep(state, branch));
  }
}
