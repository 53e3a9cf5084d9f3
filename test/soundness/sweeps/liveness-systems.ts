import { expect } from "vitest";
import { oneOf, type Random } from "../../support/mutations.js";
import { closureOf, type Group, groupOf, isOfStates, range, type Step, type System } from "./liveness-oracle.js";

/* The systems and claims of the sweeps of liveness. */

export const STRENGTHS = ["weak", "strong"] as const;

/** Their negations stay in some states, so they need no automaton. */
export const PERSISTENCE_CLAIMS = [
  ...["<>p", "[]<>p", "<>[]p", "p ~> q", "~p ~> ~q", "p => <>q", "(p & r) ~> (q | s)", "(p | r) ~> (q & s)"],
  ...["<>p | <>q", "<>[]p | <>[]q", "<>p | <>[]q", "p ~> []q", "[](p => <>q | <>[]r)", "p => <>q | r"],
];

/** The claims about states that both languages have. */
export const STATE_CLAIMS = [
  ...PERSISTENCE_CLAIMS,
  ...[
    "[]p",
    "[](p | q & r)",
    "[]<>p => []<>q",
    "<>[]p => []<>q",
    "[]<>p | <>[]q | <>[]r",
    "[]<>p | <>q",
    "<>[]p | []<>q",
  ],
  ...["(p ~> q) | []<>r", "[](p => []q)", "<>(p & <>q)", "<>(p & []q)", "<>p => <>q", "<>p <=> []<>q", "[]p | []q"],
  ...["[]<>p => q ~> r", "(p ~> q) => <>[]r", "<>p & []<>q", "p ~> (q & <>r)"],
];

/** The claims about steps that both languages have. */
export const TAKEN_CLAIMS = [
  ...["<>t", "[]~t", "[]<>t", "<>[]~t", "t ~> u", "p ~> t", "t ~> p", "[](t => p)", "[]<>(p => t)", "[]<>(p & t)"],
  ...["[]<>p => []<>t", "[]<>t => []<>u", "[]<>t | []<>u", "[]<>(t | u) => <>p", "<>[]~t | <>[]~u", "[](p => []~t)"],
];

/** The claims that TLA+ lacks. */
export const STEPS_CLAIMS = [
  ...["p U q", "~(p U q)", "[](p => q U r)", "(p U q) U r", "p U q U r", "p U []q", "a U p", "p U a", "~(a U b)"],
  ...[
    "[]a",
    "<>~a",
    "[]<>a",
    "<>[]a",
    "a ~> b",
    "[](p & a)",
    "[](a | p)",
    "[](t & p)",
    "[]t",
    "<>~t",
    "[]<>~t",
    "<>[]t",
  ],
];

export const CLAIMS = [...STATE_CLAIMS, ...TAKEN_CLAIMS, ...STEPS_CLAIMS];

export type Shape = Pick<System, "states" | "initial" | "steps">;

/** Actor n is in group i if n has bit i. */
export const GROUPS = 3;

/** Returns the part that is reachable through states that are not open, numbered in breadth-first order. */
export function inOrder({ initial, steps }: Shape, open: readonly number[] = []): Shape & Pick<System, "isOpen"> {
  const used = steps.filter(({ from }) => !open.includes(from));
  const order = [...closureOf(initial, used)];
  return {
    states: order.length,
    initial: range(initial.length),
    steps: used
      .map(({ from, to, actor }) => ({ from: order.indexOf(from), to: order.indexOf(to), actor }))
      .filter(({ from }) => from >= 0)
      .sort((one, other) => one.from - other.from),
    isOpen: (state) => open.includes(order[state] ?? -1),
  };
}

/** Returns all graphs of up to three states in which each step has one of these actors. */
export function allShapes(actors: readonly number[]): Shape[] {
  let lists: Step[][] = [[]];
  for (const from of range(3))
    for (const to of range(3).filter((each) => each !== from))
      lists = lists.flatMap((steps) => [steps, ...actors.map((actor) => [...steps, { from, to, actor }])]);
  const shapes = lists.map((steps) => inOrder({ states: 3, initial: [0], steps }));
  return [...new Map(shapes.map((shape) => [JSON.stringify(shape), shape])).values()];
}

/** Most states have a fair step, so that loops decide most verdicts. */
export function drawShape(random: Random, states: number, hasLoops = false): Shape {
  const steps = range(states).flatMap((from) =>
    range(oneOf(random, [1, 1, 2, 2, 2, 3])).map((at) => ({
      from,
      to: (from + 1 + random(hasLoops ? states : states - 1)) % states,
      actor: random(at === 0 ? 16 : 3) === 0 ? 0 : oneOf(random, [1, 1, 1, 2, 2, 4, 4, 3, 6]),
    })),
  );
  return { states, initial: range(oneOf(random, [1, 1, 2])), steps };
}

/** Returns a function that draws each truth once. An atom is mostly true, mostly false, or neither. */
export function drawTruths(random: Random): (atom: string, key: number) => boolean {
  const atoms = new Map<string, readonly boolean[]>();
  return (atom, key) => {
    if (!atoms.has(atom)) {
      const odds = oneOf(random, [1, 2, 3]);
      const truths = range(31).map(() => random(4) < odds);
      atoms.set(atom, truths);
    }
    return atoms.get(atom)?.[key % 31] === true;
  };
}

/** Adds strengths and truths to a shape. Now and then, a state is open. */
export function drawSystem(random: Random, shape: Shape, mayBeOpen = true): System {
  const ordered = inOrder(shape, mayBeOpen && random(4) === 0 ? [1 + random(shape.states)] : []);
  const truthOf = drawTruths(random);
  const groups = range(GROUPS).map((group): Group => {
    const steps = ordered.steps.filter(({ actor }) => (actor >> group) & 1);
    return groupOf(oneOf(random, STRENGTHS), steps);
  });
  const isTrue: System["isTrue"] = (atom, state, step) =>
    truthOf(atom, isOfStates(atom) ? state : 5 * state + (step?.to ?? state));
  return { ...ordered, groups, isTrue };
}

/** Returns a system with one fair behaviour. Its last state stops, is open, or leads back to a state. */
export function lineOf(
  states: number,
  end: "stop" | "open" | number,
  truthOf: (atom: string, state: number) => boolean,
): System {
  const targets = [...range(states).slice(1), ...(typeof end === "number" ? [end] : [])];
  const steps = targets.map((to, from) => ({ from, to, actor: 1 + (from << GROUPS) }));
  const isOpen = (state: number): boolean => end === "open" && state === states - 1;
  return { states, initial: [0], steps, groups: [groupOf("weak", steps)], isOpen, isTrue: truthOf };
}

/** Returns the first wanted one of some draws, or else the last. */
export function preferring<T>(draws: number, draw: () => T, isWanted: (drawn: T) => boolean): T {
  const drawn = draw();
  return draws === 1 || isWanted(drawn) ? drawn : preferring(draws - 1, draw, isWanted);
}

/** Returns ascending numbers for the groups. Once in `odds`, they leave room for many groups that are never enabled. */
export function drawPlaces(random: Random, odds = 1): readonly number[] {
  const last = random(odds) === 0 ? oneOf(random, [30, 31, 32, 32, 33, 63, 64]) : 2;
  const middle = last > 33 ? oneOf(random, [31, 32, last - 1]) : oneOf(random, [1, last - 1]);
  return [oneOf(random, [0, middle - 1]), middle, last];
}

/** Compares many outcomes with little overhead, and notes which occur. */
export class Outcomes {
  readonly #seen = new Set<string>();

  compare(actual: string, expected: string, context: unknown): void {
    if (actual !== expected) expect(actual, JSON.stringify(context)).toBe(expected);
    this.#seen.add(expected);
  }

  get seen(): string[] {
    return [...this.#seen].sort();
  }
}
