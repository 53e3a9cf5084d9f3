/* State graphs as claims see them, and their comparison up to stuttering. */
import { type Machine, present, type State } from "./machine.js";
import { labelText } from "./program.js";

export interface Node {
  /** The cells, the ghost, the messages, each thread's label and local, and `flushed`. */
  readonly view: string;
  readonly next: readonly number[];
  /** `cut` means that too many writes wait. */
  readonly event: "deadlock" | "error" | "cut" | undefined;
}

export interface MachineNode extends Node {
  readonly state: State;
  readonly fairMoves: readonly { readonly to: number; readonly actor: string }[];
  /** True if each thread is done, and no write waits. */
  readonly isFinal: boolean;
}

/** Expands each reachable state. `indexOf` numbers a successor. Returns undefined beyond `limit` states. */
export function explore<S, N>(
  initial: S,
  keyOf: (state: S) => string,
  limit: number,
  expand: (state: S, indexOf: (next: S) => number) => N,
): readonly N[] | undefined {
  const states = [initial];
  const indices = new Map([[keyOf(initial), 0]]);
  const indexOf = (state: S) => {
    const key = keyOf(state);
    if (!indices.has(key)) indices.set(key, states.push(state) - 1);
    return present(indices.get(key));
  };
  const nodes: N[] = [];
  for (const state of states) {
    if (states.length > limit) return undefined;
    nodes.push(expand(state, indexOf));
  }
  return nodes;
}

function closureOf(first: readonly number[], next: (index: number) => readonly number[]): Set<number> {
  const reached = new Set(first);
  for (const index of reached) for (const to of next(index)) reached.add(to);
  return reached;
}

function predecessorsOf(successors: readonly (readonly number[])[]): (index: number) => readonly number[] {
  const lists = successors.map((): number[] => []);
  for (const [from, list] of successors.entries()) for (const to of list) present(lists[to]).push(from);
  return (index) => present(lists[index]);
}

function viewOf({ program, instances }: Machine, { cells, ghost, messages, threads }: State): string {
  const places = program.processes.flatMap((process) => {
    const own = threads.filter((_, index) => instances[index]?.process === process);
    return [...own.map(({ label }) => labelText(process, label)), ...own.map(({ local }) => local)];
  });
  const isFlushed = threads.every(({ hasHadEffect, buffer }) => !hasHadEffect && buffer.length === 0);
  return [...Object.values(cells), ghost, ...messages, ...places, isFlushed].join(" ");
}

/** A state is a deadlock if its threads can only spin, unless one of them crashes. */
export function graphOf(machine: Machine, limit: number): readonly MachineNode[] | undefined {
  const nodes = explore(machine.initial(), JSON.stringify, limit, (state: State, indexOf) => {
    const isCut = state.threads.some(({ buffer }) => buffer.length > machine.program.max);
    const moves = isCut ? [] : machine.movesOf(state);
    const edges = moves.flatMap(({ to, actor }) => (to === "error" ? [] : [{ to: indexOf(to), actor }]));
    const isFinal = state.threads.every(
      ({ label, buffer }, index) => label === machine.instances[index]?.process.steps.length && buffer.length === 0,
    );
    const failure = edges.length < moves.length ? "error" : undefined;
    const node: MachineNode = {
      state,
      view: viewOf(machine, state),
      next: edges.map(({ to }) => to),
      fairMoves: edges.flatMap(({ to, actor }) => (actor === undefined ? [] : [{ to, actor }])),
      event: isCut ? "cut" : failure,
      isFinal,
    };
    return { node, isLive: isCut || isFinal || moves.some((move) => move.isProgress && move.actor !== undefined) };
  });
  if (nodes === undefined) return undefined;
  const live = closureOf(
    nodes.flatMap(({ isLive }, index) => (isLive ? [index] : [])),
    predecessorsOf(nodes.map(({ node }) => node.fairMoves.map(({ to }) => to))),
  );
  return nodes.map(({ node }, index): MachineNode => (live.has(index) ? node : { ...node, event: "deadlock" }));
}

/** True if some weakly fair behaviour never reaches a final state. */
export function mayRunForEver(nodes: readonly MachineNode[]): boolean {
  const predecessors = predecessorsOf(nodes.map(({ next }) => next));
  const open = new Set(nodes.keys());
  for (const first of open) {
    const before = closureOf([first], (index) => predecessors(index).filter((from) => open.has(from)));
    const component = closureOf([first], (index) => present(nodes[index]).next.filter((to) => before.has(to)));
    for (const index of component) open.delete(index);
    const isServed = (actor: string) =>
      [...component].some((index) => {
        const moves = present(nodes[index]).fairMoves.filter((move) => move.actor === actor);
        return moves.length === 0 || moves.some(({ to }) => component.has(to));
      });
    const { isFinal, fairMoves } = present(nodes[first]);
    if (!isFinal && fairMoves.every(({ actor }) => isServed(actor))) return true;
  }
  return false;
}

/** Maps each view or event that can follow some nodes of one view to the nodes that it leads to. */
function continuationsOf(nodes: readonly Node[], first: readonly number[]): ReadonlyMap<string, readonly number[]> {
  const at = (index: number) => present(nodes[index]);
  const silent = closureOf(first, (index) => at(index).next.filter((to) => at(to).view === at(index).view));
  const continuations = new Map<string, readonly number[]>();
  const members = [...silent].map(at);
  for (const { event } of members) if (event !== undefined) continuations.set(event, []);
  for (const to of [...new Set(members.flatMap(({ next }) => next))].sort())
    if (!silent.has(to)) continuations.set(at(to).view, [...(continuations.get(at(to).view) ?? []), to]);
  return continuations;
}

/** Returns a shortest sequence of views that only the first graph has, by the subset construction on both. */
export function extraTraceOf(first: readonly Node[], second: readonly Node[]): string | undefined {
  type Pair = { readonly left: readonly number[]; readonly right: readonly number[]; readonly trace: string };
  const { view: initial } = present(first[0]);
  if (initial !== second[0]?.view) return initial;
  const pairs = new Map<string, Pair>([["0|0", { left: [0], right: [0], trace: initial }]]);
  for (const pair of pairs.values()) {
    const ofSecond = continuationsOf(second, pair.right);
    for (const [view, left] of continuationsOf(first, pair.left)) {
      const right = ofSecond.get(view);
      const trace = `${pair.trace}\n${view}`;
      if (right === undefined) return trace;
      if (!pairs.has(`${left}|${right}`)) pairs.set(`${left}|${right}`, { left, right, trace });
    }
  }
  return undefined;
}
