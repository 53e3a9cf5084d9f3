import { type Fault, type TransitionSystem, visitBranches } from "../contracts/transition-system.js";
import { NOWHERE, type VisitedSet } from "./visited-set.js";

/** A state of a path, and the index of the branch to it. The first branch counts initial states. */
export interface PathState<S> {
  readonly state: S;
  readonly branch: number;
}

/** Returns the path by which the search found a state, from an initial state on. It is a shortest one. */
export function pathTo<S>(store: VisitedSet<S>, id: number): PathState<S>[] {
  const path: PathState<S>[] = [];
  for (let at = id; at !== NOWHERE; at = store.predecessor(at)) {
    path.push({ state: store.state(at), branch: store.branch(at) });
  }
  return path.reverse();
}

/** The branch by which a state was first reached. `from` is undefined for an initial state. */
export interface Arrival {
  readonly from: number | undefined;
  readonly branch: number;
}

/** Thrown if a path takes a branch that its state does not have. */
export class NoSuchBranch extends Error {}

/** The end of a branch, with `state` undefined for an error, and its remembered branches by index. */
interface ReplayNode<S> {
  readonly state: S | undefined;
  branches: Map<number, ReplayNode<S>> | undefined;
}

/** How many branches one replay remembers: at first, and at most. Twice as many are remembered in total. */
const FIRST_WINDOW = 1 << 16;
const MAX_WINDOW = 1 << 19;
/** The window doubles after this many replays beyond the first one. A few traces thus need little memory. */
const REPLAYS_PER_DOUBLING = 4;

/** Replays paths that are given by their branches. It remembers states, so a common prefix is replayed once. */
export class PathReplay<S> {
  readonly #system: TransitionSystem<S>;
  #start: ReplayNode<S> = { state: undefined, branches: undefined };
  #remembered = 0;
  #window = FIRST_WINDOW;
  #longReplays = 0;
  /** The states that `state` returned, and those on the paths to them, by number. */
  readonly #numbered = new Map<number, ReplayNode<S>>();

  constructor(system: TransitionSystem<S>) {
    this.#system = system;
  }

  /** Returns the path that takes the given branches. Branches that end in errors count too. */
  path(branches: readonly number[]): PathState<S>[] {
    this.#discardBranches();
    const path: PathState<S>[] = [];
    let at = this.#start;
    for (const branch of branches) {
      const next = this.#next(at, branch);
      path.push({ state: next.state, branch });
      at = next;
    }
    return path;
  }

  /** Returns the state with a number. It replays from the nearest predecessor that it remembers. */
  state(number: number, arrivalOf: (number: number) => Arrival): S {
    this.#discardBranches();
    const arrivals: (Arrival & { readonly to: number })[] = [];
    let before: number | undefined = number;
    while (before !== undefined && !this.#numbered.has(before)) {
      const arrival = arrivalOf(before);
      arrivals.push({ ...arrival, to: before });
      before = arrival.from;
    }
    let at = (before === undefined ? undefined : this.#numbered.get(before)) ?? this.#start;
    for (const { branch, to } of arrivals.reverse()) {
      at = this.#next(at, branch);
      this.#numbered.set(to, at);
    }
    if (at.state === undefined) throw new Error(`internal error: no path to state ${number}`);
    return at.state;
  }

  /**
   * Discards the branches if there are too many. Every second numbered state stays, the last one included: without
   * them, each state of a long path would be replayed from an initial one.
   */
  #discardBranches(): void {
    if (this.#remembered <= 2 * this.#window) return;
    this.#start = { state: undefined, branches: undefined };
    let isKept = this.#numbered.size % 2 === 0;
    for (const [number, { state }] of this.#numbered) {
      isKept = !isKept;
      if (isKept) this.#numbered.set(number, { state, branches: undefined });
      else this.#numbered.delete(number);
    }
    this.#remembered = this.#numbered.size;
  }

  #next(at: ReplayNode<S>, branch: number): ReplayNode<S> & { readonly state: S } {
    const next = at.branches?.get(branch) ?? this.#replay(at, branch);
    if (next === undefined || !hasState(next)) throw new NoSuchBranch(`internal error: branch ${branch} leads nowhere`);
    return next;
  }

  /**
   * Remembers a window around the requested branch, so that requests for its neighbours do not all start anew. It
   * replays at most twice as many branches as requested.
   */
  #replay(from: ReplayNode<S>, branch: number): ReplayNode<S> | undefined {
    const branches = from.branches ?? new Map<number, ReplayNode<S>>();
    from.branches = branches;
    if (branch >= FIRST_WINDOW && ++this.#longReplays % REPLAYS_PER_DOUBLING === 0)
      this.#window = Math.min(2 * this.#window, MAX_WINDOW);
    const end = Math.min(2 * (branch + 1), branch + this.#window / 2);
    const first = end - this.#window;
    let at = 0;
    const onEnd = (state: S | undefined): boolean => {
      if (at >= first && !branches.has(at)) {
        branches.set(at, { state, branches: undefined });
        this.#remembered += 1;
      }
      at += 1;
      return at < end;
    };
    const fault = (): boolean => onEnd(undefined);
    if (from === this.#start) this.#system.initial({ state: onEnd, fault });
    else if (from.state !== undefined) this.#system.successors(from.state, { step: onEnd, fault });
    return branches.get(branch);
  }
}

function hasState<S>(node: ReplayNode<S>): node is ReplayNode<S> & { readonly state: S } {
  return node.state !== undefined;
}

/** Returns the successor or error at the end of a branch of `from`. If that is undefined, of the initial states. */
export function stepTo<S>(
  system: TransitionSystem<S>,
  from: S | undefined,
  branch: number,
): { readonly state: S } | { readonly fault: Fault } | undefined {
  let found: { readonly state: S } | { readonly fault: Fault } | undefined;
  const onEnd = (result: typeof found, at: number): boolean => {
    if (at === branch) found = result;
    return found === undefined;
  };
  const state = (reached: S, at: number): boolean => onEnd({ state: reached }, at);
  const fault = (error: Fault, at: number): boolean => onEnd({ fault: error }, at);
  visitBranches(system, from, state, fault);
  return found;
}
