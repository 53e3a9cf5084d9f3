import { present } from "../../base/present.js";
import type { AvoidedBranch } from "../../contracts/result.js";
import type { Binder, Model, Stepper } from "../../model/ir.js";
import type { Program } from "../../model/program/program.js";
import { allStatements, memberBinders } from "../../model/steps.js";
import { Frame, State } from "../semantics/frame.js";
import { eachBranch, transitionSources } from "../semantics/successors.js";
import { PART_WORK, withinWork } from "../semantics/work.js";
import { groupName } from "./fairness.js";

/** A branch of one member or instance, and the rest of its declaration after `fairness weak`. */
interface Candidate {
  readonly name: string;
  readonly group: string;
}

/**
 * Finds the named branches that a loop passes by. Those that are always enabled come first. Finds none if that takes
 * too much work. `mayBeFair` has an entry for each transition.
 */
export function findAvoidedBranches(
  loop: readonly State[],
  end: State,
  program: Program,
  mayBeFair: readonly boolean[],
): readonly AvoidedBranch[] {
  if (!hasNamedBranches(program.model)) return [];
  const sources = transitionSources(program.model);
  const enabled = new Map<string, Candidate & { readonly states: Set<State> }>();
  const taken = new Set<string>();
  const examine = (state: State, at: number): void =>
    eachBranch(program.model, new Frame(program, state.values).startTrail(), {
      omitsCrashes: true,
      fault: () => true,
      end: (after, transition) => {
        const next = new State(after.values, state);
        if (!mayBeFair[transition] || next.equals(state)) return true;
        for (const candidate of candidatesOn(after, present(sources[transition]).stepper)) {
          enabled
            .getOrInsertComputed(candidate.name, () => ({ ...candidate, states: new Set<State>() }))
            .states.add(state);
          if (next.equals(loop[at + 1] ?? end)) taken.add(candidate.name);
        }
        return true;
      },
    });
  const avoided = withinWork(PART_WORK, () => {
    loop.forEach(examine);
    return [...enabled.values()].filter(({ name }) => !taken.has(name));
  });
  return (avoided ?? [])
    .sort((one, other) => other.states.size - one.states.size)
    .map(({ name, group, states }) => {
      const isAlwaysEnabled = loop.every((state) => states.has(state));
      return { name, isAlwaysEnabled, declaration: `fairness ${isAlwaysEnabled ? "weak" : "strong"}${group}` };
    });
}

/** See `Loop.idleWithoutFairness`. Finds none if that takes too much work. */
export function findIdleWithoutFairness(
  loop: readonly State[],
  end: State,
  program: Program,
  mayBeFair: readonly boolean[],
): readonly string[] {
  const unfair = transitionSources(program.model).flatMap(({ stepper }, at) =>
    mayBeFair[at] || stepper.kind === "lose" ? [] : stepper,
  );
  const isIdleIn = (stepper: Stepper, state: State, at: number): boolean => {
    let isIdle = false;
    eachBranch({ ...program.model, steppers: [stepper] }, new Frame(program, state.values), {
      omitsCrashes: true,
      fault: () => true,
      end: (after) => {
        const next = new State(after.values, state);
        if (next.equals(state)) return true;
        isIdle = !next.equals(loop[at + 1] ?? end);
        return isIdle;
      },
    });
    return isIdle;
  };
  const idle = withinWork(PART_WORK, () =>
    [...new Set(unfair)].filter((stepper) => loop.every((state, at) => isIdleIn(stepper, state, at))),
  );
  return (idle ?? []).map((stepper) => headOf(stepper, program.model).name);
}

function hasNamedBranches(model: Model): boolean {
  return allStatements(model).some((each) => each.kind === "either" && each.names !== undefined && !each.hasCrash);
}

function candidatesOn(frame: Frame, stepper: Stepper): readonly Candidate[] {
  const trail = present(frame.trail);
  const paths = trail.flatMap((event) => (event.kind === "branch" && event.branch.writtenPath) || []);
  if (stepper.kind === "lose" || paths.length === 0) return [];
  const { name, parameters } = headOf(stepper, frame.program.model);
  // The names of a declaration range over constant sets. Any other parameter becomes `_`.
  const bound = parameters.flatMap(({ patterns, set }) => {
    const isConstant = frame.summaryOf(set).free?.size === 0 && set.kind !== "filter";
    return patterns.map((each) =>
      isConstant && each.kind === "binding" ? { name: each.binding.name, set } : undefined,
    );
  });
  const values = trail.filter((event) => event.kind === "argument").map(({ value }, at) => bound[at] && value);
  const binders = inParentheses(bound.flatMap((each) => (each ? `${each.name} in ${frame.text(each.set.span)}` : [])));
  const step = name + inParentheses(bound.map((each) => each?.name || "_"));
  return paths.map((path) => ({ name: `${groupName(name, values)}.${path}`, group: `${binders}: ${step}.${path}` }));
}

function headOf(
  stepper: Exclude<Stepper, { kind: "lose" }>,
  { actions, processes }: Model,
): { readonly name: string; readonly parameters: readonly Binder[] } {
  if (stepper.kind === "action") return present(actions[stepper.action]);
  const process = present(processes[stepper.process]);
  return { name: process.name, parameters: memberBinders(process) };
}

function inParentheses(items: readonly string[]): string {
  return items.length === 0 ? "" : `(${items.join(", ")})`;
}
