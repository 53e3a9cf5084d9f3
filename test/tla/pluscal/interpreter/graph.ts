import { present } from "../../../../src/core/base/present.js";
import type { Process } from "./tree.js";

export interface Node<S> {
  readonly state: S;
  readonly isInitial: boolean;
  /** For each instance of a process, its successors. */
  steps: Node<S>[][];
  /** The error in which a step from here ends. Then the node has no steps. */
  error: string | undefined;
}

/** Returns the reachable states; undefined if there are more than `limit`. `expand` returns steps or an error. */
export function explore<S>(
  initial: readonly S[],
  expand: (state: S) => S[][] | string,
  limit: number,
): Node<S>[] | undefined {
  const nodes = new Map<string, Node<S>>();
  const nodeOf = (state: S, isInitial: boolean) =>
    nodes.getOrInsertComputed(
      JSON.stringify(state),
      (): Node<S> => ({ state, isInitial, steps: [], error: undefined }),
    );
  for (const state of initial) nodeOf(state, true);
  for (const node of nodes.values()) {
    if (nodes.size > limit) return undefined;
    const result = expand(node.state);
    if (typeof result === "string") node.error = result;
    else node.steps = result.map((states) => states.map((state) => nodeOf(state, false)));
  }
  return [...nodes.values()];
}

/** Numbers the classes of bisimilar nodes, by refining the partition that their views give. */
export function bisimulationClasses<S>(views: ReadonlyMap<Node<S>, string>): Map<Node<S>, number> {
  let classes = new Map<Node<S>, number>();
  for (let count = 0; ;) {
    const numbers = new Map<string, number>();
    const refined = new Map<Node<S>, number>();
    for (const [node, view] of views) {
      const targets = node.steps.map((nodes) => [...new Set(nodes.map((next) => classes.get(next)))].sort());
      refined.set(node, numbers.getOrInsert(view + JSON.stringify(targets), numbers.size));
    }
    if (numbers.size === count) return refined;
    [classes, count] = [refined, numbers.size];
  }
}

/** True if a behaviour that is fair to each instance can stay among these nodes forever, perhaps by stuttering. */
export function hasFairCycle<S>(nodes: readonly Node<S>[], fairness: readonly Process["fairness"][]): boolean {
  const moves = (node: Node<S>, instance: number) => present(node.steps[instance]).filter((next) => next !== node);
  return componentsOf(nodes).some((component) => {
    for (const [instance, kind] of fairness.entries()) {
      if (kind === "" || component.some((node) => moves(node, instance).some((next) => component.includes(next))))
        continue;
      const disabled = component.filter((node) => moves(node, instance).length === 0);
      if (disabled.length === 0) return false;
      if (kind === "fair+" && disabled.length < component.length) return hasFairCycle(disabled, fairness);
    }
    return true;
  });
}

function componentsOf<S>(nodes: readonly Node<S>[]): Node<S>[][] {
  const reached = new Map(nodes.map((node) => [node, new Set([node])]));
  for (const found of reached.values())
    for (const node of found) for (const next of node.steps.flat()) if (reached.has(next)) found.add(next);
  return [...reached]
    .map(([node, found]) => nodes.filter((other) => found.has(other) && reached.get(other)?.has(node)))
    .filter(([first], at) => first === nodes[at]);
}
