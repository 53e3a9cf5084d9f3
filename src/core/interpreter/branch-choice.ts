import type { Parameter } from "../contracts/calls.js";
import type { NamedValue } from "../contracts/result.js";
import type { Block, NamedBranch } from "../model/ir.js";
import { statementsIn } from "../model/visit.js";
import type { StepEvent } from "./semantics/frame.js";

/*
 * The choice that lists the branches of a step, in order: one for each executed `either` that names some branch.
 * An unnamed branch of such an `either` keeps its place, so that a position identifies the iteration of a loop.
 */

/** A reserved word, so no spec binds it. */
export const BRANCH_CHOICE = "either";

const UNNAMED = "_";

function namesOf(branches: readonly (NamedBranch | undefined)[] = []): readonly string[] {
  return branches.some((each) => each?.name !== undefined) ? branches.map((each) => each?.name ?? UNNAMED) : [];
}

/** Returns the choice, or nothing if the block has no named branch. */
export function branchChoiceIn(body: Block): readonly Parameter[] {
  const names = statementsIn(body).flatMap((each) => (each.kind === "either" ? namesOf(each.names) : []));
  if (names.length === 0) return [];
  const variants = [...new Set(names)].map((name) => ({ name, fields: [] }));
  const of = { kind: "variants", name: "branch", variants } as const;
  // It is optional so that a driver can pass its own `choices`, or a copy, to one of its functions.
  return [{ name: BRANCH_CHOICE, type: { kind: "seq", of, max: undefined }, isOptional: true }];
}

export function branchesTaken(trail: readonly StepEvent[]): NamedValue {
  const names = trail.flatMap((event) => (event.kind === "either" ? (namesOf(event.names)[event.index] ?? []) : []));
  return { name: BRANCH_CHOICE, value: { seq: names.map((variant) => ({ variant })) } };
}
