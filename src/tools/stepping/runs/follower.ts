import { forbiddenDeadlock } from "../../../check/point-of-no-return.js";
import { limits } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import type { Calls } from "../../../core/contracts/calls.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Copies, RunLine, WantedStep } from "../../../core/contracts/runs/run.js";
import { pacer, type Signal } from "../../../core/contracts/time-slices.js";
import { PossibleStates, TooManyStates } from "../../../speed/search/possible-states.js";
import { findNearest } from "../find-nearest.js";
import { findLineSteps } from "./line-steps.js";
import { checkProperties } from "./loops.js";
import * as misfits from "./misfits.js";
import {
  type Broken,
  Interrupted,
  NeedsRemovals,
  type Path,
  pathOf,
  TooManySteps,
  type Way,
  type Ways,
} from "./ways.js";

export interface FollowOptions<S> {
  /** The model of a search. Unlike the engine's, it has no rising `now`, so time can pass in a loop. */
  readonly model: Outline;
  /** The state in which the lines begin. With it, they may break any claim. Default: the initial states. */
  readonly from?: S | undefined;
  readonly maxStates?: number | undefined;
  readonly signal?: Pick<Signal, "aborted"> | undefined;
}

export type Outcome<S> =
  | { readonly path: Path<S>; readonly states: number }
  /** `line` is undefined if the run has none. */
  | { readonly misfit: misfits.Misfit<S>; readonly line: RunLine<S> | undefined };

/** From the line with the index `from` on, each `receive` keeps its copy. */
interface Keeping<S> {
  readonly copies: Copies<S>;
  readonly from: number;
}

type LineOf<S, Member extends string> = Extract<RunLine<S>, Record<Member, unknown>>;

/** Turns the set of ways into the next one, line by line. */
export class Follower<S> {
  /** The ways that fit the lines so far. */
  #set: readonly Way<S>[] = [];
  #calls: Calls<S>;
  readonly #maxStates: number;
  readonly #pace = pacer();

  /** @param expected the claims that `fails` names, as indices into `Outline.claims` */
  constructor(
    readonly ways: Ways<S>,
    readonly lines: readonly RunLine<S>[],
    readonly expected: readonly number[],
    readonly options: FollowOptions<S>,
  ) {
    this.#calls = ways.engine.calls();
    this.#maxStates = options.maxStates ?? limits.runStates.value;
  }

  async follow(keeping?: Keeping<S>): Promise<Outcome<S>> {
    const misfit = await this.#withinLimits(() => this.#followUpTo(this.lines.length, keeping));
    return misfit === undefined ? this.#conclude() : this.#outcomeOf(misfit);
  }

  /**
   * Keeps all copies up to the first line that sees a removal, and tries that line with the most and the fewest
   * copies. One state can refute an `expect`, or fit a last line that chooses states. Undefined if none does.
   */
  async trySamples(copies: Copies<S>): Promise<Outcome<S> | undefined> {
    const at = copies.seesRemoval.indexOf(true);
    const line = present(this.lines[at]);
    const misfit = await this.#withinLimits(async () => {
      const earlier = await this.#followUpTo(at, { copies, from: 0 });
      if (earlier !== undefined) return earlier;
      this.ways.line = at;
      if (this.ways.isOverfull && this.#set.some((way) => this.#findUnexpected(way))) throw new NeedsRemovals();
      this.#set = [this.#first, ...(this.ways.isOverfull ? [] : this.#set)];
      return line.kind === "expect" ? this.#expect(line) : undefined;
    });
    if (misfit !== undefined) return this.#outcomeOf(misfit);
    if (at < this.lines.length - 1 || this.#set.some((way) => this.#findUnexpected(way))) return undefined;
    const fitting = this.#set.find(({ state }) => {
      if (line.kind === "fails") return forbiddenDeadlock(this.ways.engine).state?.(state);
      const result = line.kind === "until" ? line.condition.valueIn(state) : undefined;
      return result !== undefined && "value" in result && result.value === true;
    });
    return fitting && { path: pathOf(fitting), states: 1 };
  }

  async #followUpTo(end: number, keeping: Keeping<S> | undefined): Promise<misfits.Misfit<S> | undefined> {
    let misfit = this.#start();
    for (let at = 0; misfit === undefined && at < end; at++) {
      if (at === keeping?.from) {
        this.ways.keep(keeping.copies, this.#set);
        this.#calls = keeping.copies.engine.calls();
      }
      this.ways.line = at;
      misfit = await this.#advance(present(this.lines[at]));
    }
    return misfit;
  }

  async #withinLimits(follow: () => Promise<misfits.Misfit<S> | undefined>): Promise<misfits.Misfit<S> | undefined> {
    try {
      return await follow();
    } catch (error) {
      if (error instanceof TooManyStates) return misfits.tooManyStates(this.#set, this.#maxStates);
      if (error instanceof TooManySteps) return misfits.tooManySteps(this.#set);
      if (error instanceof Interrupted) return misfits.interrupted(this.#set);
      throw error;
    }
  }

  #outcomeOf(misfit: misfits.Misfit<S>): Outcome<S> {
    if (misfit.reason === "limit" && this.ways.isOverfull && !this.options.signal?.aborted) throw new NeedsRemovals();
    return { misfit, line: this.lines[this.ways.line] };
  }

  #conclude(): Outcome<S> {
    const { ways } = this;
    const way = this.#set.find((each) => this.#findUnexpected(each)) ?? present(this.#set[0]);
    const shown = ways.trim(way);
    const broken = this.#findUnexpected(way);
    if (broken === undefined) return { path: pathOf(shown), states: this.#set.length + Number(shown !== way) };
    const { at } = present(shown.broken.find(({ claim, fault }) => claim === broken.claim && !fault === !broken.fault));
    return { misfit: misfits.brokenClaim({ ...broken, at }, ways.engine), line: this.lines[broken.line] };
  }

  #findUnexpected({ broken }: Way<S>): Broken<S> | undefined {
    return broken.find(({ claim, fault }) => fault !== undefined || !this.expected.includes(claim));
  }

  /** The number of states that fit the lines so far; undefined if the set stands for more. */
  get #count(): number | undefined {
    return this.ways.copies === undefined ? this.#set.length : undefined;
  }

  get #first(): Way<S> {
    return this.ways.trim(present(this.#set[0]));
  }

  #start(): misfits.Misfit<S> | undefined {
    const { ways } = this;
    const states = new PossibleStates<Way<S>>(ways, this.#maxStates);
    let misfit: misfits.Misfit<S> | undefined;
    if (this.options.from !== undefined) states.add(ways.to(this.options.from));
    else {
      ways.initial({
        state(way) {
          states.add(way);
          return true;
        },
        fault(fault) {
          misfit = misfits.errorAtStart(fault);
          return false;
        },
      });
    }
    this.#set = states.list;
    return misfit ?? (this.#set.length === 0 ? misfits.noInitialState(ways.engine) : undefined);
  }

  async #advance(line: RunLine<S>): Promise<misfits.Misfit<S> | undefined> {
    if ("stepIn" in line) return this.#step(line);
    if (line.kind === "fails") return this.#fails(line.claim);
    return line.kind === "until" ? this.#until(line) : this.#expect(line);
  }

  /** A step that ends in an error is enabled too. */
  async #step(line: LineOf<S, "stepIn">, isWhole = false): Promise<misfits.Misfit<S> | undefined> {
    const { ways } = this;
    const after = new PossibleStates<Way<S>>(ways, this.#maxStates);
    let first: { readonly wanted: WantedStep; readonly last: Way<S> } | undefined;
    for (const start of this.#set) {
      await this.#pace();
      ways.countStep();
      const wanted = line.stepIn(start.state);
      if ("message" in wanted) return misfits.errorInLine(ways.trim(start), wanted);
      if (wanted.impossible !== undefined && line.kind === "refused")
        return misfits.impossible(ways.trim(start), wanted.impossible);
      const meant = isWhole ? { ...wanted, isWhole } : wanted;
      const { steps, last } = findLineSteps(start, meant, ways, this.#calls, this.#maxStates);
      first ??= { wanted, last };
      for (const { from, step, next, fault } of steps) {
        // A full mailbox may have blocked the step before its error.
        if (fault !== undefined && ways.copies?.hasMax) throw new NeedsRemovals();
        const way = next === undefined ? undefined : ways.to(next, { from, describe: () => step });
        if (line.kind === "refused") {
          // The step has to fit into the mailboxes too.
          if (way !== undefined && ways.isOverfull) ways.trim(way);
          return misfits.enabled(way ? ways.trim(start, way) : start, step, this.#count);
        }
        if (way === undefined) return misfits.errorInStep(from, step, present(fault));
        after.add(step.isTick ? this.#afterTick(from, way) : way);
      }
    }
    const { wanted, last } = present(first);
    if (after.list.length === 0 && wanted.mayBeWhole && !isWhole) return this.#step(line, true);
    if (line.kind === "refused") {
      for (const way of this.#set) way.refused = [...(way.refused ?? []), line];
      return undefined;
    }
    if (after.list.length === 0) return misfits.blocked(ways.trim(last), this.#count, wanted, ways.engine);
    this.#set = after.list;
    return undefined;
  }

  /** A trace could not replay an idle tick for which the spec has no step. So only its broken claims remain. */
  #afterTick(from: Way<S>, to: Way<S>): Way<S> {
    if (this.ways.engine.branches(from.state, true).some(({ step }) => step.isTick)) return to;
    return { ...from, broken: to.broken.map((each) => (from.broken.includes(each) ? each : { ...each, at: from })) };
  }

  async #until({ condition }: LineOf<S, "condition">): Promise<misfits.Misfit<S> | undefined> {
    const query = { valueIn: ({ state }: Way<S>) => condition.valueIn(state) };
    const found = await findNearest(this.ways, this.#set, query, this.#maxStates, undefined, true);
    if (found.kind === "nowhere") return misfits.nowhere(this.#first, found);
    if (found.kind === "unknown") return misfits.tooFar(this.#set, this.#maxStates);
    this.#set = found.nearest;
    return undefined;
  }

  async #expect(line: LineOf<S, "condition">): Promise<misfits.Misfit<S> | undefined> {
    const test = (way: Way<S>): misfits.Misfit<S> | undefined => {
      const result = line.condition.valueIn(way.state);
      if ("fault" in result) return misfits.errorInLine(way, result.fault);
      return result.value === true ? undefined : misfits.unexpected(way, line.explain(way.state), this.#count);
    };
    for (const way of this.#set) {
      await this.#pace();
      this.ways.countStep();
      const misfit = test(way);
      if (misfit === undefined) continue;
      const trimmed = test(this.ways.trim(way));
      if (trimmed === undefined && this.ways.isOverfull) throw new NeedsRemovals();
      return trimmed ?? misfit;
    }
    return undefined;
  }

  #fails(name: string): misfits.Misfit<S> | undefined {
    const { engine } = this.ways;
    const parts = engine.model.claims.flatMap((claim, at) => (claim.name === name ? at : []));
    if (parts.some((at) => engine.model.claims[at]?.kind === "property")) return this.#failsProperty(name, parts);
    const isDeadlock = parts.length === 0;
    const deadlock = forbiddenDeadlock(engine);
    const breaking = this.#set.filter(({ state, broken }) =>
      isDeadlock ? deadlock.state?.(state) : broken.some(({ claim }) => engine.model.claims[claim]?.name === name),
    );
    if (breaking.length === 0) return misfits.notBroken(this.#first, isDeadlock ? undefined : name, engine);
    this.#set = breaking;
    return undefined;
  }

  /** Keeps the ways that break a property, if they stop here or repeat since an earlier visit of their last state. */
  #failsProperty(name: string, parts: readonly number[]): misfits.Misfit<S> | undefined {
    if (this.options.from !== undefined) return misfits.withoutStart(this.#first);
    const { engine } = this.ways;
    const owed = new Set<string>();
    const breaking = this.#set.filter((way) => {
      const { start, branches } = pathOf(way);
      const states = [start, ...branches.map(({ next }) => present(next))];
      for (const _ of states) this.ways.countStep();
      const steps = branches.map(({ step, next }) => ({ step, state: { values: engine.values(present(next)) } }));
      const walk = { start: { values: engine.values(start) }, steps };
      const all = [false, true].flatMap((isStopped) => checkProperties(this.options.model, parts, walk, { isStopped }));
      for (const step of all.flatMap((each) => (each.kind === "unfair" ? each.owed : []))) owed.add(step);
      // Fairness may demand a step that has an error.
      const hasError = (state: S): boolean => engine.branches(state, true).some(({ fault }) => fault);
      return all.some((each) => each.kind === "broken" && !states.slice(each.since ?? states.length).some(hasError));
    });
    if (breaking.length === 0) return misfits.noFairViolation(this.#first, name, [...owed]);
    this.#set = breaking;
    return undefined;
  }
}
