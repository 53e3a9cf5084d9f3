import { present } from "../../base/present.js";
import type { ArmSet } from "../../contracts/arms.js";
import type { FairChoices, TemporalSemantics } from "../../contracts/temporal.js";
import type { ExprAtom } from "../../model/program/atoms.js";
import { hasStuttered, withoutDuplicates } from "../../model/program/fair-choices.js";
import type { Program } from "../../model/program/program.js";
import type { RunningProcess } from "../semantics/branches.js";
import { holds } from "../semantics/expressions.js";
import { Frame, State } from "../semantics/frame.js";
import { eachBranch } from "../semantics/successors.js";
import type { Actors } from "./fairness.js";

/** Returns the actor of a branch. `after` needs a trail. */
type ActorOf = (after: Frame, transition: number, running: RunningProcess | undefined) => number;

export class InterpretedChoices implements FairChoices<State> {
  readonly atoms: readonly ExprAtom[];
  readonly unforced: () => TemporalSemantics<State>;
  readonly #program: Program;
  readonly #fairness: Actors;
  readonly #actorOf: ActorOf;

  constructor(program: Program, fairness: Actors, actorOf: ActorOf, unforced: () => TemporalSemantics<State>) {
    this.atoms = fairness.stutterAtoms;
    this.unforced = unforced;
    this.#program = withoutDuplicates(program);
    this.#fairness = fairness;
    this.#actorOf = actorOf;
  }

  hasStuttered(arms: ArmSet): boolean {
    return hasStuttered(this.#program.model, arms);
  }

  stutteringActors(state: State): readonly number[] {
    const actors: number[] = [];
    eachBranch(this.#program.model, new Frame(this.#program, state.values).startTrail(), {
      end: (after, transition, running) => {
        if (new State(after.values, state).equals(state)) actors.push(this.#actorOf(after, transition, running));
        return true;
      },
      fault: () => true,
    });
    return actors;
  }

  /** @param actors only the steps of these count */
  stutteringIn(state: State, actors = this.stutteringActors(state)): readonly number[] {
    return this.stutteringOf(actors, (atom) => {
      const { expr, names } = present(this.atoms[atom]);
      return holds(expr, new Frame(this.#program, state.values).bindAll(names));
    });
  }

  stutteringOf(actors: readonly number[], isTrue: (atom: number) => boolean): readonly number[] {
    const groups: number[] = [];
    for (const actor of actors)
      for (const group of this.#fairness.stutteringGroupsOf(actor, isTrue)) groups.push(group);
    return groups;
  }

  without(actor: number, groups: readonly number[]): number {
    return this.#fairness.actorWithout(actor, groups);
  }
}
