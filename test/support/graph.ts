import type { Fault, TransitionSystem } from "../../src/core/contracts/transition-system.js";

/** A branch out of a node: to a node, or an error of this text. A number alone is a step of the first transition. */
export type Branch =
  number | { readonly to: number; readonly by?: number } | { readonly fault: string; readonly by?: number };

/** A system drawn by hand; its states are numbers. What is not given is empty, and predicates are true of what they list. */
export interface Graph {
  readonly initial: readonly (number | { readonly fault: string })[];
  readonly branches: { readonly [node: number]: readonly Branch[] };
  readonly transitions?: number;
  /** For each invariant the nodes in which it is false; an error where the node's entry is a text. */
  readonly bad?: readonly Predicate[];
  readonly reachable?: readonly Predicate[];
  /** For each step invariant the nodes that no step may lead to. */
  readonly forbidden?: readonly Predicate[];
  /** For each constraint the nodes that are outside. */
  readonly outside?: readonly Predicate[];
  readonly mayTerminate?: Predicate;
  /** Default: the node itself. */
  readonly hash?: (node: number) => number;
}

export type Predicate = readonly number[] | { readonly faultAt: number; readonly of: string };

export interface GraphSystem extends TransitionSystem<number> {
  /** Nodes in the order in which they were expanded. */
  readonly expanded: number[];
}

/** The fault's place is made of its text, so that different texts are different places. */
export function faultOf(message: string): Fault {
  const start = [...message].reduce((sum, letter) => sum * 31 + (letter.codePointAt(0) ?? 0), 0);
  return { message, kind: "assert", span: { start, end: start + 1 }, parts: [] };
}

export function graph(drawn: Graph): GraphSystem {
  const { bad = [], reachable = [], forbidden = [], outside = [], mayTerminate = [] } = drawn;
  const { hash = (node: number) => node } = drawn;
  const listed = (predicate: Predicate | undefined, node: number): boolean | Fault => {
    if (predicate === undefined) return false;
    if ("faultAt" in predicate) return node === predicate.faultAt ? faultOf(predicate.of) : false;
    return predicate.includes(node);
  };
  const unlisted = (predicate: Predicate | undefined, node: number) => {
    const truth = listed(predicate, node);
    return typeof truth === "boolean" ? !truth : truth;
  };
  const expanded: number[] = [];
  return {
    expanded,
    transitions: Array.from({ length: drawn.transitions ?? 1 }, (_, index) => ({
      kind: "action",
      name: `T${index}`,
      span: { start: index, end: index + 1 },
    })),
    invariants: bad.length,
    reachables: reachable.length,
    constraints: outside.length,
    stepInvariants: forbidden.length,
    initial(visitor) {
      for (const first of drawn.initial) {
        const mayContinue = typeof first === "number" ? visitor.state(first) : visitor.fault(faultOf(first.fault));
        if (!mayContinue) return;
      }
    },
    successors(node, visitor) {
      expanded.push(node);
      for (const branch of drawn.branches[node] ?? []) {
        if (!take(branch)) return;
      }
      function take(branch: Branch): boolean {
        if (typeof branch === "number") return visitor.step(branch, 0);
        if ("to" in branch) return visitor.step(branch.to, branch.by ?? 0);
        return visitor.fault(faultOf(branch.fault), branch.by ?? 0);
      }
    },
    hash,
    equals: (left, right) => left === right,
    invariant: (index, node) => unlisted(bad[index], node),
    reachable: (index, node) => listed(reachable[index], node),
    constraint: (index, node) => unlisted(outside[index], node),
    stepInvariant: (index, _, after) => unlisted(forbidden[index], after),
    mayTerminate: (node) => listed(mayTerminate, node),
  };
}
