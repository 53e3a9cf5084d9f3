import { present } from "../../../../core/base/present.js";
import { PLAIN_DRAW } from "../../../../core/contracts/draws.js";
import type { TimeSliced } from "../../../../core/contracts/time-slices.js";
import { combine, type Tree } from "../../../abi/value-tree.js";
import { Random } from "../random-walk.js";
import { STORED_BRANCHES } from "../walk-code.js";
import { type Ground, keyOfState, type Stop } from "./ground.js";
import { addTokens, likenessOf, outlineOf } from "./tokens.js";

/*
 * Shortens a failing run by delta debugging (Zeller and Hildebrandt, 2002). A *trial* leaves steps out or moves them,
 * and replays the rest *by likeness*: it takes the successor whose changes are most like those of the old step. It
 * knows a state by a hash, so the caller has to confirm the result. See docs/internals/rarity.md.
 */

/** In `Ground.work`, so that a run always gives the same result. It ends sooner after so much work without a gain. */
const WORK = { most: 250_000, ofLongLoop: 1_000_000, vainPerStep: 4000, trial: 1, match: 1 / 2 };

/** The wanted steps without a match that a trial still looks for. */
const MAX_WAITING = 4;
const EDITS_PER_STEP = 4;
const LIKENESS = { least: 0.3, most: 0.7 };

interface Node extends Stop {
  /** The violations of its last check. */
  failure: string;
  isInside: boolean;
  steps?: readonly Step[];
  values?: readonly Tree[];
  outline?: number;
}

/** The failure of a run that ends in a loop, in place of the violations of the ground. */
export interface LoopGoal {
  /** The position in the given run, from its initial state on, at which the loop begins. */
  readonly start: number;
  /** True if the two ends of a loop may differ in their numbers. */
  readonly mayRise: boolean;
  /** The run begins with an initial state, and stops if `start` is its last position. */
  isMet(run: readonly Stop[], start: number): boolean;
}

/** A deadlock, or an error in a step, is a step that stays in its state. */
interface Step {
  readonly from: Node;
  readonly to: Node;
  readonly failure: string;
  readonly transition: number;
  /** Hashes of its `BranchOrigin`. */
  readonly origins: readonly number[];
  tokens?: Int32Array;
}

/** The last step of a run that has reached the goal of a `Shortener`. */
function goalIn(node: Node): Step {
  return { from: node, to: node, failure: "goal", transition: -1, origins: [] };
}

function startIn(root: Node, initial: Node): Step {
  return { from: root, to: initial, failure: "", transition: -1, origins: [] };
}

/** The states that the trials have met. Each is expanded once. */
class Graph {
  readonly #nodes = new Map<number, Node>();
  readonly #trees: Map<number, Tree>[] = [];

  constructor(readonly ground: Ground) {}

  nodeOf({ words, draw }: Stop): Node {
    const key = words ? keyOfState(words) : Number.NaN;
    return this.#nodes.getOrInsertComputed(key, () => ({
      words: words?.slice(),
      draw,
      failure: "unchecked",
      isInside: false,
    }));
  }

  stepsFrom(from: Node): readonly Step[] {
    from.steps ??= this.#expand(from);
    return from.steps;
  }

  /** Returns the step from `node` that is most like `wanted`, if its likeness exceeds `least`. */
  match(wanted: Step, node: Node, least: number): Step | undefined {
    this.ground.work += WORK.match;
    if (wanted.from === node) return wanted;
    let [best, most]: [Step | undefined, number] = [undefined, least];
    for (const step of this.stepsFrom(node)) {
      if (step.transition !== wanted.transition || step.failure) continue;
      const likeness = likenessOf(this.#tokensOf(step), this.#tokensOf(wanted));
      if (likeness > most) [best, most] = [step, likeness];
    }
    return best;
  }

  #expand(from: Node): readonly Step[] {
    const { walker, width, hasStepClaims } = this.ground;
    const branches = Math.min(STORED_BRANCHES, this.ground.expand(from));
    if (walker.violations.length > 0)
      return [{ from, to: from, failure: walker.violations.join(), transition: -1, origins: [] }];
    const steps: Step[] = [];
    const successor = { words: new Uint32Array(width), draw: PLAIN_DRAW };
    for (let branch = 0; branch < branches; branch++) {
      walker.copyTo(branch, successor.words);
      const to = this.nodeOf(successor);
      if (to.failure === "unchecked" || hasStepClaims) {
        walker.violations = [];
        to.isInside = walker.check(branch);
        to.failure = walker.violations.join();
      }
      if (!to.failure && (to === from || !to.isInside)) continue;
      const { transition, actor, alternative } = walker.originOf(branch);
      const origins = [combine(transition, actor), combine(~transition, alternative)];
      steps.push({ from, to, failure: to.failure, transition, origins });
    }
    return steps;
  }

  #tokensOf(step: Step): Int32Array {
    if (step.tokens !== undefined) return step.tokens;
    const tokens = [...step.origins];
    const after = this.valuesOf(step.to);
    for (const [variable, old] of this.valuesOf(step.from).entries())
      addTokens(old, after[variable] as Tree, combine(variable, 1), tokens);
    step.tokens = Int32Array.from(tokens).sort();
    return step.tokens;
  }

  /** Returns a hash of a state without its numbers. */
  outlineOf(node: Node): number {
    node.outline ??= this.valuesOf(node).reduce<number>((hash, value) => combine(hash, outlineOf(value)), 0);
    return node.outline;
  }

  valuesOf(node: Node): readonly Tree[] {
    if (node.values !== undefined) return node.values;
    const { ground } = this;
    ground.read(present(node.words));
    node.values = Array.from({ length: ground.variables }, (_, variable) => {
      this.#trees[variable] ??= new Map();
      return this.#trees[variable].getOrInsertComputed(ground.ids[variable] as number, () => ground.treeOf(variable));
    });
    return node.values;
  }
}

export class Shortener {
  /** Like `LoopGoal.start`, for `run`. */
  start: number;
  readonly #graph: Graph;
  readonly #random = new Random(1);
  /** The first leads to the initial state, and the last has the failure. Empty if the run could not be followed. */
  #steps: readonly Step[] = [];
  #workAtGain = 0;

  constructor(
    ground: Ground,
    private readonly loop?: LoopGoal,
  ) {
    this.#graph = new Graph(ground);
    this.start = loop?.start ?? Infinity;
  }

  /** The shortest run so far. */
  get run(): readonly Stop[] | undefined {
    const steps = this.#steps;
    return (
      steps[0] && [
        steps[0].from,
        ...steps.flatMap(({ from, to, transition }) => (from === to && transition < 0 ? [] : to)),
      ]
    );
  }

  /** It may be left at any pause. */
  *shorten(run: readonly Stop[]): TimeSliced<void> {
    const { ground } = this.#graph;
    const start = ground.work;
    yield* this.#follow(run);
    this.#workAtGain = ground.work;
    const hasWork = (): boolean => {
      const vain = WORK.vainPerStep * this.#steps.length;
      // Few trials close a loop again, so a hang gets more work while it is long.
      const most = Math.max(WORK.most, this.loop ? Math.min(vain, WORK.ofLongLoop) : 0);
      return ground.work < Math.min(start + most, this.#workAtGain + vain);
    };
    while (hasWork() && this.#steps.length > 2) {
      for (const _ of this.#attemptAll()) {
        if (!hasWork()) return;
        yield undefined;
      }
    }
  }

  *#follow(run: readonly Stop[]): TimeSliced<void> {
    const graph = this.#graph;
    const nodes = run.map((stop) => graph.nodeOf(stop));
    const steps: Step[] = [];
    if (nodes[1] !== undefined) graph.valuesOf(nodes[1]);
    for (const [at, node] of nodes.entries()) {
      const [next, isLast] = [nodes[at + 1] ?? node, at + 2 >= nodes.length];
      if (this.loop && at + 1 === nodes.length) break;
      // The graph has only the first block of initial states, and no trial changes this step.
      const toNext =
        this.loop && at === 0 ? [startIn(node, next)] : graph.stepsFrom(node).filter(({ to }) => to === next);
      const step = (isLast ? toNext.find(({ failure }) => failure) : undefined) ?? toNext[0];
      // There is no step for a branch that changes nothing.
      if (step === undefined && next !== node) return;
      if (step !== undefined) steps.push(step);
      if (step?.failure) break;
      yield undefined;
    }
    if (this.loop) steps.push(goalIn(present(nodes.at(-1))));
    if (steps.at(-1)?.failure) this.#steps = steps;
  }

  /** Leaves out ever smaller blocks, from the end to the start. If that gains nothing, it makes random edits. */
  *#attemptAll(): TimeSliced<void> {
    const before = this.#steps.length;
    const below = (bound: number): number => this.#random.below(bound);
    const least = this.#anyLikeness();
    // A loop may work much earlier than the run has begun it.
    for (let kept = 1; this.loop && kept + 2 * this.#round.length < this.start; kept += 1 + below((kept >> 2) + 1)) {
      const round = this.#round;
      this.#attempt(kept, [...round.slice(below(round.length + 1)), ...round], this.#anyLikeness(), before - 1);
      yield undefined;
    }
    for (let size = Math.ceil((before + below(before)) / 4); size > 0; size >>= 1) {
      for (let at = this.#steps.length - size - 1; at > 0; at -= size) {
        if (at < this.#steps.length) this.#attempt(at, this.#steps.slice(at + size), least, this.#steps.length - 1);
        yield undefined;
      }
    }
    for (let edits = 0; this.#steps.length === before && edits < EDITS_PER_STEP * before; edits++) {
      const [edited, from, to] = [[...this.#steps], 1 + below(before - 1), 1 + below(before - 1)];
      const others = this.#graph.stepsFrom(present(edited[from]).from);
      const isMove = this.#random.chance(1 / 2);
      if (isMove) edited.splice(to, 0, ...edited.splice(from, 1 + below(3)));
      else if (others.length > 0) edited.splice(from, below(2), present(others[below(others.length)]));
      const kept = isMove ? Math.min(from, to) : from;
      this.#attempt(kept, edited.slice(kept), this.#anyLikeness(), before);
      yield undefined;
    }
  }

  get #round(): readonly Step[] {
    return this.#steps.slice(this.start + 1, -1);
  }

  #anyLikeness(): number {
    return LIKENESS.least + ((LIKENESS.most - LIKENESS.least) * this.#random.below(1024)) / 1024;
  }

  /**
   * Keeps the first steps, and replays the given ones. Adopts the result if it fails alike within `limit` steps. After
   * an edit, a loop may need some steps to settle, so a trial goes on into a second round.
   */
  #attempt(kept: number, given: readonly Step[], least: number, limit: number): void {
    const round = this.#round;
    const wanted = [...given, ...round];
    const graph = this.#graph;
    const goal = present(this.#steps.at(-1)).failure;
    const taken = this.#steps.slice(0, kept);
    const waiting: Step[] = [];
    graph.ground.work += WORK.trial;
    for (let [next, tests] = [0, 0]; taken.length < limit;) {
      const node = present(taken.at(-1)).to;
      let step = graph.stepsFrom(node).find(({ failure }) => failure === goal);
      if (step !== undefined) {
        this.#adopt([...taken, step]);
        return;
      }
      // A waiting process returns to its states all the time, and a test of each return would be costly.
      const isFresh = () => taken.slice(-1 - (round.length >> 1), -1).every(({ to }) => to !== node);
      if (this.loop && next >= given.length - 1 && (tests++ === 0 || isFresh()) && this.#adoptLoop(taken)) return;
      for (let at = 0; step === undefined && at < waiting.length; at++) {
        step = graph.match(waiting[at] as Step, node, least);
        if (step !== undefined) waiting.splice(at, 1);
      }
      for (; step === undefined && next < wanted.length; next++) {
        step = graph.match(wanted[next] as Step, node, least);
        if (step === undefined && waiting.push(wanted[next] as Step) > MAX_WAITING) waiting.shift();
      }
      if (step === undefined || step.failure) {
        this.#adoptLoop(taken);
        return;
      }
      taken.push(step);
    }
  }

  /** True if the steps end in a stop or a loop that meets the goal. The shortest loop comes first. */
  #adoptLoop(steps: readonly Step[]): boolean {
    if (this.loop === undefined) return false;
    const { mayRise, isMet } = this.loop;
    const [graph, run] = [this.#graph, steps.map(({ to }) => to)];
    const last = present(run.at(-1));
    const isAlike = (node: Node) => node === last || (mayRise && graph.outlineOf(node) === graph.outlineOf(last));
    const start = run.findLastIndex((node, at) => isAlike(node) && isMet(run, at));
    if (start < 0) return false;
    this.start = start;
    this.#adopt([...steps, goalIn(last)]);
    return true;
  }

  #adopt(steps: readonly Step[]): void {
    if (steps.length < this.#steps.length) this.#workAtGain = this.#graph.ground.work;
    this.#steps = steps;
  }
}
