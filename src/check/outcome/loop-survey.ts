import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import { actorKeyOf, asLabelStep } from "../../core/contracts/label-step.js";
import type { Needs } from "../../core/contracts/nearest-first.js";
import type { Trace, TraceStep } from "../../core/contracts/result.js";
import type { BlockedBranch } from "../../core/contracts/step-code.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import { groupOf, operandsOf } from "../liveness/formula-groups.js";

/** Bounds the enabled and blocked branches of all states together, and the nodes that one pass evaluates. */
const [MAX_BRANCHES, MAX_WORK] = [10_000, 200_000];

/** The states that a behaviour repeats for ever. */
export interface Cycle<S> {
  /** Index of the first one in the trace. */
  readonly start: number;
  readonly states: readonly S[];
  /** The step out of each state. Empty if the behaviour stops. */
  readonly steps: readonly TraceStep[];
  /** Where the last step leads: the first state, unless the loop rises. */
  readonly end: S;
  readonly isDeadlock: boolean;
}

/** Returns the loop of a trace, or else its deadlock. `stateAt` gets an index into the unrolled trace. */
export function cycleOf<S>({ states, loop }: Trace, stateAt: (index: number) => S): Cycle<S> {
  const start = loop?.start ?? states.length - 1;
  const rows = states.slice(start);
  const steps = [...rows.slice(1).map(({ step }) => step), loop?.back].filter((step) => step !== undefined);
  const end = stateAt(loop?.rising ? states.length : start);
  return { start, states: rows.map((_, at) => stateAt(start + at)), steps, end, isDeadlock: loop === undefined };
}

/** What a process or action instance can do in the states of a loop. States are indices into the trace. */
export class SurveyedActor {
  /** True if a step of the loop is its own, or has the same effect as one of its own. */
  isMoving = false;
  hasFault = false;
  isUnfair = false;
  /** True if something in a state blocks a branch, and not only constants and arguments. */
  isPossible = false;
  /** By state: a step that changes it, and the names of the fair groups of all such steps. */
  readonly enabled = new Map<number, { readonly step: TraceStep; readonly groups: Set<string> }>();
  stuttering: { readonly state: number; readonly step: TraceStep } | undefined;
  readonly blocked = new Map<
    number,
    { readonly step: TraceStep; readonly points: Set<string>; readonly needs: Needs[] }
  >();
  readonly statesAtLabel = new Map<string | undefined, Set<number>>();
  readonly statesAtPoint = new Map<string, Set<number>>();

  constructor(readonly name: string) {}
}

/** Tries all branches out of the states of a loop, apart from crashes and losses. */
export class LoopSurvey<S> {
  readonly actors = new Map<string, SurveyedActor>();
  /** For each state, the names of the fair groups that have a step out of it. */
  readonly enabledGroups = new Map<number, Set<string>>();
  readonly takenGroups = new Set<string>();
  #semantics: TemporalSemantics<S> | undefined;
  #remaining = MAX_BRANCHES;

  constructor(
    readonly engine: Engine<S>,
    readonly cycle: Cycle<S>,
  ) {}

  /** Returns false if the branches are too many or too costly. */
  run(): boolean {
    const { engine, cycle } = this;
    const maxWork = cycle.isDeadlock ? Infinity : MAX_WORK / cycle.states.length;
    for (const [offset, state] of cycle.states.entries()) {
      const visit = (branch: BlockedBranch): void => this.#addBlocked(branch, cycle.start + offset);
      const isComplete = (engine.code ?? engine.actions)?.eachBlocked(state, visit, maxWork);
      if (cycle.isDeadlock) return true;
      if (!isComplete) return false;
      const count = (): boolean => --this.#remaining > 0;
      if (this.#remaining > 0) engine.system.successors(state, { step: count, fault: count });
      if (this.#remaining <= 0) return false;
    }
    for (const [offset, state] of cycle.states.entries()) this.#addSteps(state, offset);
    for (const step of cycle.steps) this.#actorOf(step).isMoving = true;
    return true;
  }

  #actorOf(step: TraceStep): SurveyedActor {
    return this.actors.getOrInsertComputed(actorKeyOf(step), () => new SurveyedActor(step.name));
  }

  #actorIn(at: number, step: TraceStep): SurveyedActor {
    const actor = this.#actorOf(step);
    actor.statesAtLabel.getOrInsertComputed(asLabelStep(step).from, () => new Set<number>()).add(at);
    return actor;
  }

  #addBlocked({ step, point, needs, isImpossible, isUnfair }: BlockedBranch, at: number): void {
    this.#remaining -= 1;
    // A model in which processes crash at `done` has a false guard there.
    if (step.kind === "lose" || step.from === "done") return;
    const actor = this.#actorIn(at, step);
    const here = actor.blocked.getOrInsertComputed(at, () => ({ step, points: new Set<string>(), needs: [] }));
    here.points.add(point);
    here.needs.push(needs);
    actor.isPossible ||= !isImpossible || asLabelStep(step).kind === "label";
    actor.isUnfair = isUnfair && !this.cycle.isDeadlock;
    actor.statesAtPoint.getOrInsertComputed(point, () => new Set<number>()).add(at);
  }

  #addSteps(state: S, offset: number): void {
    const { engine, cycle } = this;
    const at = cycle.start + offset;
    const enabledGroups = this.enabledGroups.getOrInsertComputed(at, () => new Set<string>());
    // A stuttering step is described by its effects in the first state.
    const branches = engine.branches(state, offset > 0);
    if (branches.length === 0) return;
    this.#semantics ??= engine.temporal();
    const { ofWalks } = this.#semantics;
    const groupsOf = groupFinder(this.#semantics, state);
    const [taken, successor] = [cycle.steps[offset], cycle.states[offset + 1] ?? cycle.end];
    for (const [branch, { step, next }] of branches.entries()) {
      if (step.kind === "lose" || step.isCrash) continue;
      const actor = this.#actorIn(at, step);
      if (next === undefined) actor.hasFault = true;
      else if ((ofWalks ?? engine.system).equals(next, state)) actor.stuttering ??= { state: at, step };
      else {
        // In TLA+, a step belongs to each action that is true of it.
        const mayBeTaken = taken !== undefined && (ofWalks !== undefined || actorKeyOf(taken) === actorKeyOf(step));
        const isTaken = mayBeTaken && engine.system.equals(next, successor);
        const { groups } = actor.enabled.getOrInsertComputed(at, () => ({ step, groups: new Set<string>() }));
        actor.isMoving ||= isTaken;
        for (const group of groupsOf(branch, next)) {
          groups.add(group);
          enabledGroups.add(group);
          if (isTaken) this.takenGroups.add(group);
        }
      }
    }
  }
}

/** Returns a function that names the fair groups of a step out of the state. */
function groupFinder<S>(semantics: TemporalSemantics<S>, state: S): (branch: number, next: S) => readonly string[] {
  const { assumed, ofWalks, fairness } = semantics;
  if (assumed === undefined || ofWalks === undefined) {
    const actors: number[] = [];
    semantics.steps(state, (_, branch, actor) => {
      actors[branch] = actor;
      return true;
    });
    return (branch) => fairness.groupsOf(actors[branch] ?? 0).map((group) => present(fairness.groups[group]).name);
  }
  const { formulas, assumptions } = assumed;
  const groups = assumptions.conjuncts.map(({ formula, name = assumptions.name }) => ({
    name,
    atoms: operandsOf("and", formula, formulas).flatMap((each) => groupOf(each, formulas)?.taken ?? []),
  }));
  return (_, next) => {
    const actor = ofWalks.actorOf(state, next);
    return groups.flatMap(({ name, atoms }) =>
      atoms.some((atom) => assumptions.truthOfActor(atom, actor)) ? name : [],
    );
  };
}
