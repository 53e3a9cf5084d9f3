import { expect, test } from "vitest";
import { BreadthFirst } from "../../../src/core/search/breadth-first.js";
import { PathReplay, stepTo } from "../../../src/core/search/path.js";
import { findStep, OrbitSystem, unpermuted } from "../../../src/speed/search/orbit-system.js";
import { Traversal } from "../../../src/speed/search/traversal.js";
import { EVENTS, layered, MEDIUM, SMALL, withAllEvents, withoutPredicates, withView } from "./search-graphs.js";
import { type Graph, isInside, type Limits, OracleSearch, type Outcome, type Place, range } from "./search-oracle.js";
import { countsOf, expectFlags, expectOutcome, expectSame, systemOf } from "./search-runs.js";

/* The search of the reference interpreter finds the states of the oracle, in its order, and ends where it ends. */

function outcomeOf({ verdicts: found, counters, store }: BreadthFirst<number>): Outcome {
  const verdicts = found.mapFaults((fault) => fault);
  const events: Outcome["events"] = {};
  const add = (event: string, state: number | undefined, branch?: number): void => {
    if (state !== undefined) events[event] = branch === undefined ? [state] : [state, branch];
  };
  add("deadlock", verdicts.deadlock);
  for (const [at, state] of verdicts.violations.entries()) add(`invariant ${at}`, state);
  for (const [at, state] of verdicts.witnesses.entries()) add(`reachable ${at}`, state);
  for (const [at, step] of verdicts.violatingSteps.entries()) add(`step invariant ${at}`, step?.from, step?.branch);
  for (const [at, { example }] of verdicts.constraints.entries()) add(`outside ${at}`, example);
  for (const { fault, where = -1, during } of verdicts.faults)
    add(`error ${fault.span.start}`, where, "branch" in during ? during.branch : undefined);
  const states = range(counters.states + counters.outside);
  const arrivals = states.map((state): Place => [store.predecessor(state), store.branch(state)]);
  const excluded = verdicts.constraints.map(({ outside }) => outside);
  return { end: counters.end, counts: countsOf(counters), arrivals, events, excluded };
}

function searched(system: ReturnType<typeof systemOf>, limits: Limits & { isDecidedByLevel?: boolean } = {}) {
  const search = new BreadthFirst(system, { ...limits, continueAfterViolation: !limits.endsAtFailure });
  while (search.advance(3));
  return search;
}

function expectRight(graph: Graph, limits: Limits = {}): Outcome {
  const search = searched(systemOf(graph), limits);
  const expected = new OracleSearch(graph, limits);
  expectOutcome(outcomeOf(search), expected.outcome, JSON.stringify(limits));
  if (search.counters.end === "exhausted") expectFlags(search, expected);
  return expected.outcome;
}

const NODES = range(SMALL.branches.length);
/** The visited set grows twice. */
const LARGE = withAllEvents(layered([300, 900, 900, 9, 2]));

test.each(Object.entries(EVENTS))("%s at each node", (event, add) => {
  const outcomes = NODES.flatMap((node) =>
    [false, true].map((endsAtFailure) => expectRight(add(SMALL, node), { endsAtFailure })),
  );
  expect(outcomes.filter(({ events }) => event in events).length).toBeGreaterThan(NODES.length);
});

test("a deadlock at each node whose steps are crashes", () => {
  const outcomes = NODES.map((at) => expectRight({ ...SMALL, hasCrashes: true, mayTerminate: (node) => node !== at }));
  expect(new Set(outcomes.map(({ events }) => "deadlock" in events)).size).toBe(2);
});

test("each limit of states and of depth", () => {
  const endsOutside = { ...SMALL, constraints: [(node: number) => node < 9] };
  const limits = NODES.flatMap((at) => [{ maxStates: at + 1 }, { maxDepth: at + 1 }]);
  const ends = [SMALL, endsOutside].flatMap((graph) => limits.map((each) => expectRight(graph, each).end));
  expect(new Set(ends)).toEqual(new Set(["exhausted", "max-states", "max-depth"]));
});

test("all events in a large graph", () => {
  expect(Object.keys(expectRight(LARGE).events).length).toBeGreaterThan(16);
});

test.each([
  ["error 2", { kind: "invariant", index: 1 }],
  ["error 3", { kind: "reachable", index: 1 }],
  ["error 7", { kind: "step invariant", index: 1 }],
  ["error 5", "deadlock"],
] as const)("only %s leaves %o without a value", (wanted, claim) => {
  const causes = Object.entries(EVENTS).filter(([, add]) => {
    const { verdicts } = searched(systemOf(add(SMALL, 2)));
    return verdicts.mapFaults((fault) => fault).isUnevaluable(claim);
  });
  expect(causes.map(([event]) => event)).toEqual([wanted]);
});

test.each(["invariants", "reachables"])("decided %s can be evaluated to the end of their level", (kind) => {
  const { nodes, levels } = new OracleSearch(SMALL);
  for (const [state, decided] of nodes.entries()) {
    const claim = (node: number) => (node === decided ? kind === "reachables" : node);
    const { faults } = searched(systemOf({ ...SMALL, [kind]: [claim] }), { isDecidedByLevel: true }).verdicts;
    const evaluated = nodes.slice(0, levels.lastIndexOf(levels[state] ?? 0) + 1);
    expect(faults.map(({ fault }) => fault.span.start)).toEqual(evaluated.toSpliced(state, 1));
  }
});

test("depth first, the same states are found", () => {
  const { end, counts, excluded, arrivals } = outcomeOf(searched({ ...systemOf(MEDIUM), isNewestFirst: true }));
  const expected = new OracleSearch(MEDIUM).outcome;
  expect([end, { ...counts, depth: 0 }, excluded]).toEqual([
    expected.end,
    { ...expected.counts, depth: 0 },
    expected.excluded,
  ]);
  expect(arrivals).not.toEqual(expected.arrivals);
});

test("a traversal and a replay have the same states", () => {
  const system = systemOf(LARGE);
  const follow = (branches: Graph["initial"] = [], from?: number): void => {
    for (const [at, branch] of branches.entries()) if ("to" in branch) traversal.add(branch.to, at, from);
  };
  const expand = (node: number, state: number) => follow(LARGE.branches[node], state);
  const traversal = new Traversal(system, { mayContinue: () => true, expand });
  follow(LARGE.initial);
  while (traversal.advance(7));
  const replay = new PathReplay(system);
  const { nodes, levels, outcome } = new OracleSearch(LARGE);
  const arrivalOf = (state: number) => {
    const [from = -1, branch = 0] = outcome.arrivals[state] ?? [];
    return { from: from < 0 ? undefined : from, branch };
  };
  expect([traversal.states, traversal.outside]).toEqual([nodes.length, outcome.counts.outside]);
  for (const [state, node] of [...nodes.entries()].filter(([at]) => at % 7 === 0)) {
    const path = traversal.path(state);
    const { from = -1, branch } = arrivalOf(state);
    expectSame([path.length, traversal.isOutside(state)], [levels[state], !isInside(LARGE, node)]);
    expectSame(replay.path(path.map((each) => each.branch)), path);
    expectSame([replay.state(state, arrivalOf), stepTo(system, nodes[from], branch)], [node, { state: node }]);
    expectSame(
      findStep(system, nodes[from], (each) => each === node),
      { state: node, branch },
    );
  }
});

test("orbits of one state each have all events", () => {
  const graph = { ...withAllEvents(SMALL), hasCrashes: true, mayTerminate: (node: number) => node !== 9 };
  const search = searched(new OrbitSystem(systemOf(graph), (node) => node));
  const expected = new OracleSearch(graph);
  expectOutcome(outcomeOf(search), expected.outcome, "");
  expectFlags(search, expected);
});

test("a search of orbits checks and shows the real steps", () => {
  const plain = withoutPredicates(SMALL);
  const system = systemOf({ ...withView(plain), stepInvariants: [(_, to) => to % 2 === 0] });
  const representative = (node: number): number => node & ~1;
  const search = searched(new OrbitSystem(system, representative));
  const { nodes, outcome } = new OracleSearch(plain);
  expect(outcomeOf(search)).toEqual({ ...outcome, events: { "step invariant 0": [expect.any(Number), 1] } });
  for (const [state, node] of nodes.entries()) {
    const path = unpermuted(system, representative, search.path(state));
    expectSame(new PathReplay(system).path(path.map(({ branch }) => branch)), path);
    expectSame(representative(path.at(-1)?.state ?? -1), 2 * node);
  }
});
