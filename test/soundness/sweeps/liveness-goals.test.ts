import { expect, test } from "vitest";
import { Exploration } from "../../../src/check/liveness/explore.js";
import { nearestWithout } from "../../../src/check/liveness/reachability.js";
import { type MappedGroups, starvedGroups } from "../../../src/check/liveness/starvation.js";
import type { EachStep } from "../../../src/check/liveness/state-graph.js";
import { resultOf } from "../../check/liveness/graphs.js";
import { graph as drawnSystem } from "../../support/graph.js";
import { oneOf, seeded } from "../../support/mutations.js";
import { fairGroupsOf, withGraph } from "./liveness-graphs.js";
import { closureOf, type Group, range, type System, verdictOf } from "./liveness-oracle.js";
import { allShapes, drawPlaces, drawShape, drawSystem, inOrder, Outcomes, STRENGTHS } from "./liveness-systems.js";

/* What src/check/liveness/ does without a formula: `always possible`, the fairness of a refined spec, and the graph. */

function compareGoals(shape: ReturnType<typeof inOrder>, goals: readonly number[]): string {
  const states = range(shape.states);
  const reaching = closureOf(goals, shape.steps, true);
  const leaving = closureOf(states.filter(shape.isOpen), shape.steps, true);
  const open = states.filter((state) => !reaching.has(state) && leaving.has(state));
  const lost = states.find((state) => !reaching.has(state) && !leaving.has(state));
  const state = lost ?? open.find((each) => !shape.isOpen(each));
  const reach = lost === undefined ? "open" : "no";
  const expected = state === undefined ? undefined : { state, reach, nearestOpen: open.find((each) => each <= state) };
  expect(withGraph(shape, (graph) => resultOf(nearestWithout(graph, (each) => goals.includes(each))))).toEqual(
    expected,
  );
  return expected?.reach ?? "yes";
}

test("the nearest state without a path to a goal, in all graphs of three states", () => {
  const seen = new Set<string>();
  for (const shape of allShapes([0]))
    for (const open of [[], [1], [2]])
      for (const goals of [[], [0], [1], [2], [1, 2]]) seen.add(compareGoals(inOrder(shape, open), goals));
  expect([...seen].sort()).toEqual(["no", "open", "yes"]);
});

test("the same along paths that turn back too often for sweeps", () => {
  const [seen, random] = [new Set<string>(), seeded(1)];
  for (const states of [...range(20).map((more) => 30 + more), 256, 257, 514]) {
    const path: number[] = [];
    for (const state of range(states).slice(1)) path.splice(random(state), 0, state);
    const steps = [
      ...path.map((_, at) => ({ from: 0, to: at + 1, actor: 0 })),
      ...path.slice(1).map((to, at) => ({ from: path[at] ?? 0, to, actor: 0 })),
    ];
    for (const open of [[], path.slice(-1)]) {
      const shape = inOrder({ states, initial: [0], steps }, open);
      for (const goals of [path.slice(-1), [oneOf(random, path)]]) seen.add(compareGoals(shape, goals));
    }
  }
  expect([...seen].sort()).toEqual(["no", "open", "yes"]);
});

/** The atoms `s1` and `t1` say that abstract group 1 is enabled and taken. Groups are listed as they are found. */
function mappedGroupsOf(
  system: System,
  strengths: readonly Group["strength"][],
  places: readonly number[],
  few: number,
): MappedGroups {
  const groups: Pick<Group, "strength">[] = [];
  const mapped = new Set<number>();
  const enabledAt = (state: number): number[] => {
    const enabled = places.filter((_, group) => system.isTrue(`s${group}`, state));
    while (groups.length <= Math.max(...enabled))
      groups.push({ strength: strengths[places.indexOf(groups.length)] ?? "weak" });
    mapped.add(state);
    return enabled;
  };
  const wordOf = (some: readonly number[], word: number): number =>
    some.reduce((bits, place) => (place >> 5 === word ? bits | (1 << place) : bits), 0);
  return {
    groups,
    /** The first `few` do not count, as if the graph were large. */
    get mappedStates() {
      return Math.max(0, mapped.size - few);
    },
    findGroups: enabledAt,
    hasEnabled: (state) => enabledAt(state).length > 0,
    enabledIn: (state, word) => wordOf(enabledAt(state), word),
    takenBy: (from, to, word) => {
      const taken = places.filter((_, group) => system.isTrue(`t${group}`, from, { from, to, actor: 0 }));
      return wordOf(taken, word);
    },
  };
}

test.each([0, 2, 100])("the starved ones among up to 65 abstract groups, if %i mapped states are few", (few) => {
  const [outcomes, random] = [new Outcomes(), seeded(few)];
  for (const round of range(80)) {
    const drawn = drawSystem(random, drawShape(random, 3 + (round % 5)));
    const isTrue: System["isTrue"] = (atom, state, step) =>
      drawn.isTrue(`s${atom.slice(1)}`, state) &&
      (atom.startsWith("s") || (step !== undefined && drawn.isTrue(atom, state, step)));
    const [system, places] = [{ ...drawn, isTrue }, drawPlaces(random)];
    const strengths = places.map(() => (round % 3 === 0 ? "weak" : oneOf(random, STRENGTHS)));
    const [fair, mapped] = [
      fairGroupsOf(system, drawPlaces(random, 8)),
      mappedGroupsOf(system, strengths, places, few),
    ];
    const starved = withGraph(system, (graph) => resultOf(starvedGroups(graph, fair, mapped)));
    const expected = places.filter((_, at) => {
      const claim = strengths[at] === "weak" ? `[]<>(s${at} => t${at})` : `[]<>s${at} => []<>t${at}`;
      return verdictOf(system, claim) === "lasso";
    });
    outcomes.compare([...starved].sort().join(), expected.sort().join(), { system, places, strengths });
  }
  expect(outcomes.seen).toEqual(expect.arrayContaining(["", "0", "31", "32"]));
});

test("the graph of the interpreter has each step once, and leaves the states beyond a limit open", () => {
  const [seen, random] = [new Set<boolean>(), seeded(2)];
  for (const round of range(90)) {
    const { states, initial, steps, isOpen } = drawSystem(random, drawShape(random, 3 + random(5), true));
    const limits = oneOf<{ maxStates?: number; maxDepth?: number }>(random, [
      {},
      { maxStates: 2 + random(4) },
      { maxDepth: 2 + random(3) },
    ]);
    const options = { ...limits, hasLoops: round % 3 === 1, hasOrbits: round % 3 === 2 };
    const eachStep: EachStep<number> = (state, visit) =>
      steps.filter(({ from }) => from === state).every(({ to, actor }, branch) => visit(to, branch, actor));
    const system = drawnSystem({ initial, branches: {}, outside: [range(states).filter(isOpen)] });
    const graph = new Exploration(system, eachStep, options);
    while (graph.advance(2));

    const depthOf = (state: number): number =>
      initial.includes(state) ? 1 : 1 + depthOf(steps.find(({ to }) => to === state)?.from ?? 0);
    const insideAfter = (state: number): number =>
      [
        ...closureOf(
          initial,
          steps.filter(({ from }) => from <= state),
        ),
      ].filter((each) => !isOpen(each)).length;
    const { maxStates = states, maxDepth = states + 1 } = limits;
    const inside = range(states).filter((state) => !isOpen(state));
    const expanded = inside.filter((state) => depthOf(state) < maxDepth && insideAfter(state) <= maxStates);
    const expected = steps
      .filter(({ from, to, actor }) => from !== to || options.hasOrbits || (options.hasLoops && actor !== 0))
      .flatMap(({ from, to, actor }) => (expanded.includes(from) ? [`${from} ${to} ${actor}`] : []));
    const actual = range(graph.states).flatMap((from) =>
      range(graph.offsets.at(from + 1))
        .slice(graph.offsets.at(from))
        .map((step) => `${from} ${graph.targets.at(step)} ${graph.actors.at(step)}`),
    );
    expect(actual).toEqual([...new Set(expected)]);
    expect(range(graph.states).filter((state) => !graph.isOpen(state))).toEqual(expanded);
    expect([graph.initial, graph.isComplete]).toEqual([initial, expanded.length === inside.length]);
    seen.add(graph.isComplete);
  }
  expect(seen.size).toBe(2);
});
