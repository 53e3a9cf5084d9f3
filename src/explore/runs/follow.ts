import { limits } from "../../base/limits.js";
import { present } from "../../base/present.js";
import { forbiddenDeadlock } from "../../check/point-of-no-return.js";
import { selectClaims } from "../../check/select-claims.js";
import type { CallBranch, Calls } from "../../engine/calls.js";
import type { Engine } from "../../engine/engine.js";
import type { RunLine } from "../../engine/runs/run.js";
import type { Signal } from "../../engine/time-slices.js";
import { PossibleStates, TooManyStates } from "../../search/possible-states.js";
import { findNearest } from "../find-nearest.js";
import * as misfits from "./misfits.js";
import { Interrupted, type Path, pathOf, TooManySteps, type Way, Ways } from "./ways.js";

/* Follows the lines of a run with the set of all states that fit them. See docs/internals/runs.md. */

export interface FollowOptions<S> {
  /** The state in which the lines begin. With it, they may break any claim. Default: the initial states. */
  readonly from?: S | undefined;
  readonly maxStates?: number | undefined;
  readonly signal?: Pick<Signal, "aborted"> | undefined;
}

export type Outcome<S> =
  | { readonly path: Path<S>; readonly states: number }
  /** `line` is undefined if the run has none. */
  | { readonly misfit: misfits.Misfit<S>; readonly line: RunLine<S> | undefined };

export async function followLines<S>(
  engine: Engine<S>,
  lines: readonly RunLine<S>[],
  options: FollowOptions<S>,
): Promise<Outcome<S>> {
  const { model } = engine;
  const expected = new Set(lines.flatMap((line) => (line.kind === "fails" ? line.claim : [])));
  const isExpected = (claim: number): boolean => expected.has(present(model.claims[claim]).name);
  const selected = options.from === undefined ? selectClaims(model, undefined) : [];
  const claims = new Set([...selected, ...[...model.claims.keys()].filter(isExpected)]);
  const follower = new Follower(new Ways(engine, claims, limits.runSteps.value, options.signal), options);
  const misfit = await follower.follow(lines);
  if (misfit !== undefined) return { misfit, line: lines[follower.ways.line] };
  const { set } = follower;
  const broken = set.flatMap((way) => way.broken).find(({ claim, fault }) => fault !== undefined || !isExpected(claim));
  if (broken !== undefined) return { misfit: misfits.brokenClaim(broken, engine), line: lines[broken.line] };
  return { path: pathOf(present(set[0])), states: set.length };
}

type LineOf<S, Member extends string> = Extract<RunLine<S>, Record<Member, unknown>>;

class Follower<S> {
  /** The ways that fit the lines so far. */
  set: readonly Way<S>[] = [];
  readonly #calls: Calls<S>;
  readonly #maxStates: number;

  constructor(
    readonly ways: Ways<S>,
    readonly options: FollowOptions<S>,
  ) {
    this.#calls = ways.engine.calls();
    this.#maxStates = options.maxStates ?? limits.runStates.value;
  }

  async follow(lines: readonly RunLine<S>[]): Promise<misfits.Misfit<S> | undefined> {
    try {
      let misfit = this.#start();
      for (let at = 0; misfit === undefined && at < lines.length; at++) {
        this.ways.line = at;
        misfit = await this.#advance(present(lines[at]));
      }
      return misfit;
    } catch (error) {
      if (error instanceof TooManyStates) return misfits.tooManyStates(this.set, this.#maxStates);
      if (error instanceof TooManySteps) return misfits.tooManySteps(this.set);
      if (error instanceof Interrupted) return misfits.interrupted(this.set);
      throw error;
    }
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
    this.set = states.list;
    return misfit ?? (this.set.length === 0 ? misfits.noInitialState(ways.engine) : undefined);
  }

  async #advance(line: RunLine<S>): Promise<misfits.Misfit<S> | undefined> {
    if ("stepIn" in line) return this.#step(line);
    if (line.kind === "fails") return this.#fails(line.claim);
    return line.kind === "until" ? this.#until(line) : this.#expect(line);
  }

  /** A step that ends in an error is enabled too. */
  #step(line: LineOf<S, "stepIn">): misfits.Misfit<S> | undefined {
    const { ways } = this;
    const next = new PossibleStates<Way<S>>(ways, this.#maxStates);
    let misfit: misfits.Misfit<S> | undefined;
    for (const from of this.set) {
      ways.countStep();
      const wanted = line.stepIn(from.state);
      if ("message" in wanted) return misfits.errorInLine(from, wanted);
      if (wanted.impossible !== undefined && line.kind === "refused")
        return misfits.impossible(from, wanted.impossible);
      next.addSteps(this.#calls, from.state, wanted.call, ({ next: state, fault, describe }: CallBranch<S>) => {
        ways.countStep();
        const step = describe();
        if (!(fault === undefined ? wanted.fits(step) : wanted.mayFit(step))) return undefined;
        if (line.kind === "refused") misfit ??= misfits.enabled(from, step, this.set.length);
        else if (state !== undefined) return ways.to(state, { from, describe: () => step });
        else misfit ??= misfits.errorInStep(from, step, present(fault));
        return undefined;
      });
      if (misfit !== undefined) return misfit;
    }
    if (line.kind === "refused") return undefined;
    if (next.list.length === 0) return misfits.blocked(this.set, line.stepIn, ways.engine);
    this.set = next.list;
    return undefined;
  }

  async #until({ condition }: LineOf<S, "condition">): Promise<misfits.Misfit<S> | undefined> {
    const query = { valueIn: ({ state }: Way<S>) => condition.valueIn(state) };
    const found = await findNearest(this.ways, this.set, query, this.#maxStates, undefined, true);
    if (found.kind === "nowhere") return misfits.nowhere(this.set, found);
    if (found.kind === "unknown") return misfits.tooFar(this.set, this.#maxStates);
    this.set = found.nearest;
    return undefined;
  }

  #expect(line: LineOf<S, "condition">): misfits.Misfit<S> | undefined {
    for (const way of this.set) {
      this.ways.countStep();
      const result = line.condition.valueIn(way.state);
      if ("fault" in result) return misfits.errorInLine(way, result.fault);
      if (result.value !== true) return misfits.unexpected(way, line.explain(way.state), this.set.length);
    }
    return undefined;
  }

  #fails(name: string): misfits.Misfit<S> | undefined {
    const { engine } = this.ways;
    const isDeadlock = !engine.model.claims.some((claim) => claim.name === name);
    const deadlock = forbiddenDeadlock(engine);
    const breaking = this.set.filter(({ state, broken }) =>
      isDeadlock ? deadlock.state?.(state) : broken.some(({ claim }) => engine.model.claims[claim]?.name === name),
    );
    if (breaking.length === 0) return misfits.notBroken(this.set, isDeadlock ? undefined : name);
    this.set = breaking;
    return undefined;
  }
}
