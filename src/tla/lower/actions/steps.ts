import type { Cell } from "../shapes/places.js";
import {
  ALWAYS,
  and,
  arithmetic,
  assuming,
  ifElse,
  less,
  literal,
  NEVER,
  type Node,
  not,
  or,
  sum,
} from "../terms/index.js";
import type { Attempt } from "../values/run.js";
import type { Picked } from "./picks.js";

/** The branches of an action, in order. All nodes read the state before the step. */
export type Step =
  | { readonly kind: "end"; readonly writes: ReadonlyMap<Cell, Node>; readonly arms?: readonly number[] }
  | { readonly kind: "either"; readonly branches: readonly Step[] }
  | { readonly kind: "if"; readonly condition: Node; readonly yes: Step; readonly no: Step }
  | { readonly kind: "fail"; readonly condition: Node; readonly rest: Step }
  | { readonly kind: "pick"; readonly picked: Picked; readonly rest: Step }
  | { readonly kind: "repeat"; readonly times: Node; readonly rest: Step };

export const BLOCKED: Step = { kind: "either", branches: [] };
export const END: Step = { kind: "end", writes: new Map() };

export function either(given: readonly Step[]): Step {
  const branches = given.flatMap((step) => (step.kind === "either" ? step.branches : [step]));
  return branches.length > 1 ? { kind: "either", branches } : (branches[0] ?? BLOCKED);
}

/** Returns whether there is a branch. As in `ENABLED`, nothing after the first one can fail. */
export function hasBranch(step: Step): Attempt<Node> {
  switch (step.kind) {
    case "end":
      return { value: ALWAYS, failure: NEVER };
    case "either":
      return step.branches.map(hasBranch).reduce(orElse, { value: NEVER, failure: NEVER });
    case "if": {
      const [yes, no] = [hasBranch(step.yes), hasBranch(step.no)];
      return {
        value: cases(step.condition, yes.value, no.value),
        failure: cases(step.condition, yes.failure, no.failure),
      };
    }
    case "fail": {
      const { value, failure } = hasBranch(step.rest);
      return { value, failure: or(step.condition, failure) };
    }
    case "pick":
      throw new Error("internal error: a loop inside a guard");
    case "repeat":
      return hasBranch({ kind: "if", condition: less(literal(0), step.times), yes: step.rest, no: BLOCKED });
  }
}

function orElse(first: Attempt<Node>, second: Attempt<Node>): Attempt<Node> {
  const later = cases(first.value, NEVER, second.failure);
  return { value: or(first.value, second.value), failure: or(first.failure, later) };
}

function cases(condition: Node, yes: Node, no: Node): Node {
  return yes === no ? yes : or(and(condition, assuming(condition, yes)), and(not(condition), no));
}

export function countBranches(step: Step): Attempt<Node> {
  switch (step.kind) {
    case "end":
      return { value: literal(1), failure: NEVER };
    case "either": {
      const counts = step.branches.map(countBranches);
      return {
        value: sum(counts.map(({ value }) => value)),
        failure: counts.map(({ failure }) => failure).reduce(or, NEVER),
      };
    }
    case "if": {
      const [yes, no] = [countBranches(step.yes), countBranches(step.no)];
      return {
        value: ifElse(step.condition, yes.value, no.value),
        failure: cases(step.condition, yes.failure, no.failure),
      };
    }
    case "fail": {
      const { value, failure } = countBranches(step.rest);
      return { value, failure: or(step.condition, failure) };
    }
    case "pick":
      throw new Error("internal error: a loop inside a guard");
    case "repeat": {
      const { value, failure } = countBranches(step.rest);
      return { value: value === literal(1) ? step.times : arithmetic("*", step.times, value), failure };
    }
  }
}
