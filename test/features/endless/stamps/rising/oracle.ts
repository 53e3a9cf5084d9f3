import { expect } from "vitest";
import { present } from "../../../../../src/core/base/present.js";
import type { Engine } from "../../../../../src/core/contracts/engine.js";
import { visitBranches } from "../../../../../src/core/contracts/transition-system.js";
import { numbersIn, outlineOf, treeOf } from "../random/states.js";

/*
 * Repeats a rising loop with plain numbers. It knows no family, anchor or gap. Each round has to pass through states
 * that look like those of the first round to the fairness and to the property, by steps of the same fair groups.
 */

export const ROUNDS = 25;

export interface Subject<S> {
  readonly engine: Engine<S>;
  readonly claim: number;
  readonly states: readonly S[];
  readonly start: number;
  /** The constraints that later rounds may leave. */
  readonly leaves?: readonly string[] | undefined;
}

/** Returns the number of further rounds that look like the first, up to `ROUNDS`. */
export function countRounds<S>({ engine, claim, states, start, leaves = [] }: Subject<S>): number {
  const { system, model } = engine;
  const semantics = engine.temporal();
  const property = semantics.property(claim);
  const treesOf = (state: S) => engine.values(state).map((value) => treeOf(value, false));
  const stepsOf = (state: S) => {
    const steps: { next: S; kind: string }[] = [];
    semantics.steps(state, (next, _, actor) => {
      const { fairness } = semantics;
      const kind = [system.equals(state, next), fairness.groupsOf(actor), fairness.loss?.transfersOf(actor)];
      return steps.push({ next, kind: JSON.stringify(kind) }) > 0;
    });
    return steps;
  };
  const lookOf = (state: S): string => {
    let errors = 0;
    visitBranches(
      system,
      state,
      () => true,
      () => ++errors > 0,
    );
    return JSON.stringify([
      treesOf(state).map(outlineOf),
      stepsOf(state)
        .map(({ kind }) => kind)
        .sort(),
      errors,
      property.atoms.map((_, atom) => property.truth(atom, state, undefined) === true),
      model.constraints.map(({ name }, at) => leaves.includes(name) || system.constraint(at, state) === true),
    ]);
  };

  const round = states.slice(start + 1).map((state, at) => {
    const kinds = stepsOf(present(states[start + at])).filter(({ next }) => system.equals(next, state));
    expect(kinds, "a step of the spec").not.toEqual([]);
    return { look: lookOf(state), kinds: kinds.map(({ kind }) => kind) };
  });
  const [first, last] = [present(states[start]), present(states.at(-1))];
  if (lookOf(first) !== lookOf(last)) return 0;
  // Several steps can look alike within a round. At its end, the numbers must have risen as in the first.
  let reached = [last];
  for (let done = 0; done < ROUNDS; done++) {
    for (const { look, kinds } of round) {
      const steps = reached.flatMap(stepsOf).filter(({ kind }) => kinds.includes(kind));
      const distinct = new Map(steps.map(({ next }) => [JSON.stringify(engine.values(next)), next]));
      reached = [...distinct.values()].filter((state) => lookOf(state) === look);
    }
    const isRaised = (state: S): boolean =>
      treesOf(state).every((tree, slot) => {
        const totalOf = (each: typeof tree | undefined) => sumOf(numbersIn(present(each)));
        const [before, after] = [totalOf(treesOf(first)[slot]), totalOf(treesOf(last)[slot])];
        return totalOf(tree) === after + (done + 1) * (after - before);
      });
    reached = reached.filter(isRaised);
    if (reached.length === 0) return done;
  }
  return ROUNDS;
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}
