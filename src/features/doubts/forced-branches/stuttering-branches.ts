import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import { findingOn } from "../../../core/contracts/finding.js";
import { writtenName } from "../../../core/contracts/outline.js";
import type { Remark } from "../../../core/contracts/remark.js";
import type { ClaimResult, Trace } from "../../../core/contracts/result.js";
import { interpret } from "../../../core/interpreter/engine.js";
import { decodeState } from "../../../core/interpreter/semantics/decode-state.js";
import { Frame, State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import {
  eachBranch,
  type TransitionSource,
  transitionSources,
} from "../../../core/interpreter/semantics/successors.js";
import { groupName } from "../../../core/interpreter/temporal/fairness.js";
import type { Model } from "../../../core/language/model.js";
import { fairGroupsOf } from "../../../core/model/steps.js";

/*
 * Finds branches such as the second one of `away: either { skip } or { goto away }` in a fair process. It looks like
 * "may stay for ever", but fairness ignores stuttering steps, and forces the first branch. Such a branch is reported if
 * a claim fails once fairness no longer does that. The loop of the counterexample shows which branch it is.
 */

/** The branches of one process or action instance in a state. Each is the list of its arms. */
interface Choice {
  readonly source: TransitionSource;
  readonly stuttering: (readonly number[])[];
  readonly changing: (readonly number[])[];
  /** The fair groups of the stuttering branches. */
  readonly groups: Set<number>;
}

/** Returns the stuttering branches that counterexamples choose under `FairChoices.unforced`. */
export function findForcedBranches(model: Model, failed: readonly Pick<ClaimResult, "name" | "trace">[]): Remark[] {
  // The copies of a label have the same place.
  const byPlace = new Map<number, { readonly choice: Choice; readonly claims: Set<string> }>();
  for (const { name, trace } of failed)
    for (const choice of trace ? findForcedChoices(trace, model) : [])
      byPlace
        .getOrInsertComputed(choice.source.transition.span.start, () => ({ choice, claims: new Set() }))
        .claims.add(name);
  return [...byPlace.values()].map(({ choice, claims }) =>
    findingOn("fair branch only stutters", {
      ...describeStep(choice.source, model),
      claims: [...claims],
      span: placeOf(choice, model),
    }),
  );
}

/** Returns the steps in a loop that can stutter for a fair group which is enabled there, but is never taken. */
function findForcedChoices({ states, loop }: Trace, model: Model): Choice[] {
  if (loop === undefined) return [];
  const cycle = states.slice(loop.start).map(({ values }) => decodeState(values, model));
  const semantics = interpret(model, []).temporal();
  const taken = new Set<number>();
  const choices = cycle.flatMap((state, at) => {
    const groupsByBranch: (readonly number[])[] = [];
    const enabled = new Set<number>();
    semantics.steps(state, (next, _, actor) => {
      const isStuttering = next.equals(state);
      groupsByBranch.push(isStuttering ? semantics.choices.stutteringIn(state, [actor]) : []);
      for (const group of isStuttering ? [] : semantics.fairness.groupsOf(actor)) {
        enabled.add(group);
        if (next.equals(present(cycle[(at + 1) % cycle.length]))) taken.add(group);
      }
      return true;
    });
    const forced = semantics.choices.stutteringIn(state).filter((group) => enabled.has(group));
    const withChoice = groupsByBranch.map((groups) => groups.filter((group) => forced.includes(group)));
    return choicesIn(state, withChoice, model);
  });
  return choices.filter(({ groups }) => !groups.isSubsetOf(taken));
}

/** `groupsByBranch` has an entry for each branch that ends in a successor. */
function choicesIn(state: State, groupsByBranch: readonly (readonly number[])[], model: Model): Choice[] {
  const sources = transitionSources(model);
  const choices = new Map<string, Choice>();
  const arms: number[] = [];
  let branch = 0;
  eachBranch(model, new Frame(programOf(model), state.values).startTrail(), {
    arms,
    fault: () => true,
    end: (after, transition) => {
      const groups = present(groupsByBranch[branch++]);
      if (after.isCrash) return true;
      const source = present(sources[transition]);
      const values = present(after.trail).flatMap((event) => (event.kind === "argument" ? [event.value] : []));
      const instance = groupName(source.transition.name, values);
      const choice = choices.getOrInsertComputed(instance, () => ({
        source,
        stuttering: [],
        changing: [],
        groups: new Set<number>(),
      }));
      const isStuttering = new State(after.values, state).equals(state);
      (isStuttering ? choice.stuttering : choice.changing).push([...arms]);
      for (const group of groups) choice.groups.add(group);
      return true;
    },
  });
  return [...choices.values()];
}

/** Returns the first arm that only stuttering branches enter, or else the step. */
function placeOf({ source, stuttering, changing }: Choice, { arms = [] }: Model): Span {
  const shared = new Set(changing.flat());
  const own = stuttering.flat().find((arm) => !shared.has(arm));
  return (arms[own ?? -1] ?? source.transition).span;
}

/** For a process, `instead` is a `fairness` declaration that leaves the label out. */
function describeStep({ stepper, label, transition }: TransitionSource, model: Model) {
  if (stepper.kind !== "process") return { name: transition.name, instead: undefined };
  const { name, parameter, set, fairness, labels } = present(model.processes[stepper.process]);
  const [declared] = fairGroupsOf("process", stepper.process, model);
  const strength = fairness === "none" ? present(declared).strength : fairness;
  const binder = parameter && set ? `(${parameter.name} in ${model.source.slice(set.span)})` : "";
  const member = parameter ? `${name}(${parameter.name})` : name;
  const at = writtenName(present(labels[label]));
  return { name: `${name}.${at}`, instead: `fairness ${strength}${binder}: ${member} when not ${member} at ${at}` };
}
