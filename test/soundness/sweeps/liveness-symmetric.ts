import { oneOf, type Random } from "../../support/mutations.js";
import {
  type Group,
  groupOf,
  isEvaluatedAtStop,
  isOfStates,
  range,
  type Step,
  type System,
} from "./liveness-oracle.js";
import { drawTruths, STRENGTHS } from "./liveness-systems.js";

/*
 * Symmetric systems of three members. A state has a digit in 0..2 for each member. Actor 3k + m is action k of member
 * m. Actions 0 and 1 are fair, with a group for each actor. The atom `p1` is about member 1.
 */

export const MEMBERS = range(3);
export const STATES = 27;
export const FAIR_ACTORS = 6;
const PERMUTATIONS = ["012", "102", "120", "021", "201", "210"].map((images) => [...images].map(Number));
export const ALL_PERMUTATIONS = range(PERMUTATIONS.length);
export const GENERATORS = [1, 2];

export const permuteMember = (member: number, by: number): number => PERMUTATIONS[by]?.[member] ?? -1;
export const permuteActor = (actor: number, by: number): number => actor - (actor % 3) + permuteMember(actor % 3, by);
export const digitOf = (state: number, member: number): number => Math.floor(state / 3 ** member) % 3;

export function permuteState(state: number, by: number): number {
  return MEMBERS.reduce((sum, member) => sum + digitOf(state, member) * 3 ** permuteMember(member, by), 0);
}

export function compose(first: number, second: number): number {
  return PERMUTATIONS.findIndex((images) =>
    images.every((image, member) => image === permuteMember(permuteMember(member, first), second)),
  );
}

const orbits = range(STATES).map((state) => ALL_PERMUTATIONS.map((by) => permuteState(state, by)));
const representatives = orbits.map((orbit) => Math.min(...orbit));

/** Returns the image under each permutation. */
export const orbitOf = (state: number): readonly number[] => orbits[state] ?? [];
export const representativeOf = (state: number): number => representatives[state] ?? -1;

/** Returns a claim for each member, or each pair of them. `#` and `%` stand for the members. */
export function casesOf(claim: string): string[] {
  const cases = PERMUTATIONS.map(([one, other]) => `(${claim.replaceAll("#", `${one}`).replaceAll("%", `${other}`)})`);
  return [...new Set(cases)];
}

/** Some states, and for steps between their orbits two indices and an action. */
interface Plan {
  readonly used: readonly number[];
  readonly links: readonly Step[];
}

function drawPlan(random: Random): Plan {
  const used = range(1 + random(4)).map(() => random(STATES));
  const links = used.flatMap((_, from) =>
    range(1 + random(2)).map((at) => ({ from, to: random(used.length), actor: random(2 + at) })),
  );
  return { used, links };
}

export function drawSymmetric(
  random: Random,
  { used, links } = drawPlan(random),
  strengths: readonly Group["strength"][] = range(2).map(() => oneOf(random, STRENGTHS)),
): System {
  const found = new Map<number, Step>();
  for (const link of links) {
    const [source = 0, target, taker] = [
      used[link.from],
      oneOf(random, orbitOf(used[link.to] ?? 0)),
      3 * link.actor + random(3),
    ];
    for (const by of ALL_PERMUTATIONS) {
      const [from, to, actor] = [permuteState(source, by), permuteState(target, by), permuteActor(taker, by)];
      if (from !== to) found.set((actor * STATES + from) * STATES + to, { from, to, actor });
    }
  }
  const steps = [...found.values()];
  const open = representativeOf(used[1 + random(8)] ?? -1);
  const truthOf = drawTruths(random);
  const stepsOf = (wanted: number): Step[] => steps.filter(({ actor }) => actor === wanted);
  return {
    states: STATES,
    initial: [...new Set(used.slice(0, oneOf(random, [1, 1, 2])).flatMap(orbitOf))],
    steps,
    groups: strengths.flatMap((strength, action) =>
      MEMBERS.map((member) => groupOf(strength, stepsOf(3 * action + member))),
    ),
    isOpen: (state) => representativeOf(state) === open,
    isTrue: (atom, state, step) => {
      const member = Number(atom.charAt(1));
      if (isEvaluatedAtStop(atom) && step === undefined) return false;
      const context = isOfStates(atom) ? representativeOf(state) : digitOf(step?.to ?? state, member);
      return truthOf(atom.charAt(0), 3 * context + digitOf(state, member));
    },
  };
}
