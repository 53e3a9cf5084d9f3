import { afterEach, expect, test, vi } from "vitest";
import { SparseActors } from "../../../src/speed/search/graph/sparse-actors.js";
import { StepLog } from "../../../src/speed/search/packed/step-log.js";
import { projectCompiled } from "../../../src/tools/stepping/compiled-projection.js";
import { modelOf } from "../thresholds/checker.js";
import { type CheckedGraph, checkAndKeepGraph } from "./liveness-checks.js";
import { closureOf, range, type Step } from "./liveness-oracle.js";

/*
 * Compares each step and truth of a compiled graph that has more states than a block, more actors than a byte, or more
 * atoms and variables than a word has bits. The steps from x lead to 2x + 1, 2x + 2 and half of x.
 */

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const isOutside = (x: number): boolean => x % 50 === 49;

/** Returns the values of x in the order of the search, and the steps between them. */
function treeOf(size: number) {
  const all = range(size)
    .filter((from) => !isOutside(from))
    .flatMap((from) => [2 * from + 1, 2 * from + 2, from >> 1].map((to, at): Step => ({ from, to, actor: at >> 1 })))
    .filter(({ from, to }) => to < size && to !== from);
  const states = closureOf([0], all);
  return { states: [...states], steps: all.filter(({ from }) => states.has(from)) };
}

const TREE = `spec Tree
  var x: 0..2299 = 0
  def Down { pick y in 2 * x + 1..2 * x + 2 when y < 2300 { x := y } }
  constraint Bound: x mod 50 != 49`;

function atomsOf({ areOfSteps }: CheckedGraph, isOfSteps: boolean): number[] {
  return range(areOfSteps.length).filter((atom) => areOfSteps[atom] === isOfSteps);
}

test.each([
  { name: "dense", actors: 256, set: "0..255", guard: "when i == x mod 256", atoms: 4 },
  { name: "sparse", actors: 300, set: "{1000003 * (x mod 300)}", guard: "", atoms: 5 },
])(
  "a graph of `.steps` with $actors $name actors and $atoms atoms of each kind",
  async ({ name, actors, set, guard, atoms }) => {
    const add = vi.spyOn(SparseActors.prototype, "add");
    const text = `${TREE}
    fair action A(i in ${set}) { ${guard}  either { Down } or { Down } }
    action Up { x := x div 2 }
    property P: forall k in 0..${atoms - 1}: x mod 7 == k + 1 => always (x + 2 * x') mod 5 == k`;
    const checked = await checkAndKeepGraph(modelOf({ "m.steps": text }), {});
    const { graph, truths, fair, result } = checked;
    const [ofStates, ofSteps] = [atomsOf(checked, false), atomsOf(checked, true)];
    const { states, steps } = treeOf(2300);
    const only = (k: number): number => (k < atoms ? k : -1);
    const trueOn = (step: number, from: number, to: number) =>
      ofSteps.findIndex((atom) => truths.ofStep(atom, step, from, to));
    expect([result.engine.name, add.mock.calls.length > 0]).toEqual(["generated", name === "sparse"]);

    const actualStates = range(graph.states).map(
      (at) => `${graph.isOpen(at)} ${ofStates.findIndex((atom) => truths.ofState(atom, at))} ${trueOn(-1, at, at)}`,
    );
    expect(actualStates.join("\n")).toBe(
      states.map((x) => `${isOutside(x)} ${only((x % 7) - 1)} ${only((3 * x) % 5)}`).join("\n"),
    );

    const actualSteps = checked.steps.map(({ from, to, actor }, at) => {
      const groups = fair.groupsOf(actor).map((group) => fair.groups[group]?.name);
      return `${states[from]} ${states[to]} ${groups} ${trueOn(at, from, to)}`;
    });
    const expectedSteps = steps.map(({ from, to, actor }) => {
      const group = actor === 0 ? `A(${(name === "sparse" ? 1000003 : 1) * (from % actors)})` : "";
      return `${from} ${to} ${group} ${only((from + 2 * to) % 5)}`;
    });
    expect(actualSteps.sort().join("\n")).toBe(expectedSteps.sort().join("\n"));
  },
);

test("a graph of TLA+ with 35 variables and 34 atoms, from the steps that the search has recorded", async () => {
  vi.stubEnv("EVERYSTEP_OFF", "lowering");
  const entryFrom = vi.spyOn(StepLog.prototype, "entryFrom");
  const copies = (prime: string): string =>
    range(34)
      .map((at) => `v${at}${prime} = (x${prime} \\div ${at + 1}) % 2`)
      .join(" /\\ ");
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLES x, ${range(34).map((at) => `v${at}`)}
Set(y) == y < 70 /\\ x' = y /\\ ${copies("'")}
Init == x = 0 /\\ ${copies("")}
Next == Set(2 * x + 1) \\/ Set(2 * x + 2) \\/ Set(x \\div 2)
Bound == x % 50 # 49
P == \\E k \\in 0..33 : <>(x % 34 = k)
====`;
  const checked = await checkAndKeepGraph(
    modelOf({ "M.tla": text, "M.cfg": "INIT Init NEXT Next CONSTRAINT Bound PROPERTY P" }),
    {},
  );
  const { states, steps } = treeOf(70);
  const atoms = atomsOf(checked, false);
  expect(checked.result.engine).toEqual({ name: "generated" });
  expect(entryFrom.mock.results.some(({ value }) => value !== undefined)).toBe(true);
  expect(range(checked.graph.states).map((at) => atoms.filter((atom) => checked.truths.ofState(atom, at)))).toEqual(
    states.map((x) => [x % 34]),
  );
  expect(checked.steps.map(({ from, to }) => `${states[from]} ${states[to]}`).sort()).toEqual(
    steps.map(({ from, to }) => `${from} ${to}`).sort(),
  );
});

test("a projection has the number of states of each view, and each change of it", async () => {
  const model = modelOf({ "m.steps": `${TREE}  action A { Down }  action Up { x := x div 2 }` });
  const { nodes, edges, isComplete } = await projectCompiled(model, ["x div 200"], { maxNodes: 100 });
  const { states, steps } = treeOf(2300);
  const viewOf = (x: number): string => `x div 200: ${Math.floor(x / 200)}`;
  const views = states.map(viewOf);
  const changes = steps.filter(({ from, to }) => viewOf(from) !== viewOf(to));
  expect(isComplete).toBe(true);
  expect(nodes).toMatchObject(
    [...new Set(views)].map((view, at) => ({
      label: [view],
      states: views.filter((each) => each === view).length,
      isInitial: at === 0,
      isDeadlock: false,
    })),
  );
  expect(new Set(edges.map(({ from, to, steps }) => `${nodes[from]?.label} ${nodes[to]?.label} ${steps}`))).toEqual(
    new Set(changes.map(({ from, to, actor }) => `${viewOf(from)} ${viewOf(to)} ${actor === 0 ? "A" : "Up"}`)),
  );
});
