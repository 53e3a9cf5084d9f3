import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import { signaturesOf } from "../../../src/speed/symmetry/labelling.js";
import { needsLabelling, stateSymmetryOf } from "../../../src/speed/symmetry/orbits.js";
import { Machine, plainOf } from "./steps-machine.js";
import { permuted, type Renaming, renamingOf, renamings } from "./steps-orbits-oracle.js";
import { modelWith, outcomeText } from "./steps-sweep.js";
import {
  bits,
  bool,
  functionOf,
  int,
  named,
  optionOf,
  recordOf,
  sampleOf,
  seqOf,
  setOf,
  symmetric,
  type Type,
  tupleOf,
  variantsOf,
} from "./steps-types-oracle.js";
import { between, mapping, nth, type State, set, subsets, tuple, type Value, variant } from "./steps-values-oracle.js";

/* All states of an orbit have the same representative, and it is one of them. So a search counts each orbit once. */

/** The first transition must change nothing. */
function representativesOf(model: Model) {
  const [machine, engine] = [new Machine(model, { isReduced: true }), interpret(model, [])];
  const { representative } = present(engine.symmetry([]));
  const names = model.variables.map(({ name }) => name);
  const stateOf = (state: State) => engine.stateOf(machine.dataOf(state));
  return {
    stateOf,
    compiled: (state: State) => present(machine.successors(state, 1)[0]).outcome as State,
    interpreted: (state: State): State => {
      const values = engine.values(representative(stateOf(state)));
      return Object.fromEntries(names.map((name, at) => [name, plainOf(present(values[at]))]));
    },
  };
}

const symmetryOf = (model: Model) => present(stateSymmetryOf(programOf(model)));

/** Returns the states of each orbit by their texts. */
function orbitsOf(states: readonly State[], all: readonly Renaming[]): ReadonlyMap<string, State>[] {
  const seen = new Set<string>();
  return states.flatMap((state) => {
    if (seen.has(outcomeText(state))) return [];
    const orbit = new Map(all.map((each) => permuted(state, each)).map((each) => [outcomeText(each), each]));
    for (const text of orbit.keys()) seen.add(text);
    return [orbit];
  });
}

/** Sweeps twice. The type `Idle` has one value, and then so many that the orders cannot all be tried. */
function sweepOrbits(
  declarations: string,
  types: readonly string[],
  states: readonly State[],
  sizes: Record<string, number>,
): void {
  const orbits = orbitsOf(
    states.map((state) => ({ ...state, idle: set([]) })),
    renamings(sizes),
  );
  expect(orbits.some(({ size }) => size > 1)).toBe(true);
  for (const idle of [1, 7]) {
    const model = modelWith(`action Stay { skip }  var idle: set of Idle = {}\n${declarations}`, [
      ...types,
      `type Idle = symmetric ${idle}`,
    ]);
    expect(needsLabelling(symmetryOf(model))).toBe(idle > 1);
    const { compiled, interpreted } = representativesOf(model);
    for (const [at, orbit] of orbits.entries()) {
      const members = [...orbit.values()];
      // The interpreter is slow.
      const sample = at % 4 === 1 ? members.slice(-1) : [];
      const found = [...new Set([...members.map(compiled), ...sample.map(interpreted)].map(outcomeText))];
      if (found.length > 1 || !orbit.has(nth(found, 0)))
        expect.fail(`${[...orbit.keys()][0]} becomes\n${found.join("\n")}`);
    }
    if (symmetryOf(model).undetermined.length === 0) return;
  }
}

const [P, Q] = [symmetric("P", 3), symmetric("Q", 2)];
const PAIR = tupleOf(P, P);
const MESSAGE = variantsOf("M", [P], [], [bool, P, P]);

/** Returns all values of a small type. Of any other, returns its samples and some of its first values. */
function valuesOf(type: Type): readonly Value[] {
  const first = type.first(128);
  return first.length <= 64 ? first : [...type.samples, ...first.filter((_, at) => at < 4 || at % 13 === 0)];
}

describe("two variables", () => {
  const cases: [Type, Type][] = [
    [setOf(P), optionOf(P)],
    [functionOf(P, seqOf(bool, 1)), setOf(tupleOf(bool, Q))],
    [functionOf(P, optionOf(P)), PAIR],
    [functionOf(P, bits(13)), functionOf(Q, recordOf(P, bool))],
    [setOf(PAIR), MESSAGE],
    [functionOf(P, setOf(Q)), functionOf(Q, P)],
    [functionOf(P, recordOf(bool, Q)), seqOf(P, 3)],
    [functionOf(P, recordOf(bool, P)), seqOf(PAIR)],
    [functionOf(PAIR, bool), functionOf(P, MESSAGE)],
    [setOf(setOf(tupleOf(Q, Q))), functionOf(setOf(P), bool)],
    [functionOf(P, seqOf(P, 2)), functionOf(P, functionOf(P, optionOf(int)))],
    [setOf(tupleOf(bits(33), optionOf(P))), functionOf(P, setOf(tupleOf(int, P)))],
    [setOf(recordOf(bits(64), seqOf(P))), recordOf(bool, functionOf(tupleOf(int, P), optionOf(P)))],
  ];
  test.each(cases.map(([x, y]) => [x.text, y.text, x, y] as const))("of %s and %s", (_x, _y, x, y) => {
    const states = [
      ...valuesOf(x).map((value, at) => ({ x: value, y: sampleOf(y, at) })),
      ...valuesOf(y).map((value) => ({ x: sampleOf(x, 0), y: value })),
    ];
    const types = [...named("X", x).declarations, ...named("Y", y).declarations];
    sweepOrbits("var x: X in {}  var y: Y in {}", types, states, { P: 3, Q: (x.text + y.text).includes("Q") ? 2 : 1 });
  });
});

test.each<[string, Type]>([
  ["bag of P max 3", seqOf(P, 3)],
  ["bag of (int, P) max 3", seqOf(tupleOf(int, P), 3)],
  ["bag: P of P max 2", functionOf(P, seqOf(P, 2))],
  ["bag: P of (P, P)", functionOf(P, seqOf(PAIR, 3))],
  ["bag: P of bool max 1", functionOf(P, seqOf(bool, 1))],
  ["queue: P of P max 2, fifo", functionOf(P, seqOf(P, 2))],
])("channel %s", (text, type) => {
  const states = valuesOf(type).map((value) => ({ [text.includes("fifo") ? "queue" : "bag"]: value }));
  sweepOrbits(`channel ${text}`, P.declarations, states, { P: 3 });
});

test("the locals of a process that lacks some members of their type", () => {
  const members = PAIR.first(9).filter((_, at) => at % 4 > 0);
  const states = between(0, 20).map((code) => ({
    "R.at": mapping(members.map((member) => [member, variant("run")])),
    "R.v": mapping(members.map((member, at) => [member, sampleOf(P, Math.floor((37 * code) / 3 ** at))])),
  }));
  sweepOrbits(
    "process R(r in {(p, q) for p, q in P when p != q}) { var v: P = any  run: skip }",
    P.declarations,
    states,
    { P: 3 },
  );
});

describe("graphs", () => {
  const node = (at: number) => variant(`P#${at + 1}`);
  const edges = (from: number, to: number) => [tuple(node(from), node(to)), tuple(node(to), node(from))];
  const GRAPH = "var x: set of (P, P) = {}";

  test("all with four nodes", () => {
    const pairs = between(0, 3).flatMap((from) => between(from + 1, 3).map((to) => edges(from, to)));
    const states = subsets([...pairs.keys()]).map(({ items }) => ({
      x: set(items.flatMap((at) => nth(pairs, Number(at)))),
    }));
    expect(orbitsOf(states, renamings({ P: 4 }))).toHaveLength(11);
    sweepOrbits(GRAPH, ["type P = symmetric 4"], states, { P: 4 });
  });

  /** A prime, so that each factor permutes the nodes. */
  const NODES = 11;
  const modelOfGraph = () => modelWith(`action Stay { skip }  ${GRAPH}`, [`type P = symmetric ${NODES}`]);
  const SHUFFLES = between(1, 6).map((factor) =>
    renamingOf(
      "P",
      between(1, NODES).map((at) => ((factor * at ** 3 + factor) % NODES) + 1),
    ),
  );

  test("all unions of cycles, whose nodes no signature distinguishes", () => {
    const cycles = (first: number, least: number): (readonly [number, number])[][] =>
      first === NODES
        ? [[]]
        : between(least, NODES - first).flatMap((length) => {
            const cycle = between(0, length - 1).map((at) => [first + at, first + ((at + 1) % length)] as const);
            return cycles(first + length, length).map((rest) => [...cycle, ...rest]);
          });
    const states = [
      ...cycles(0, 3).map((arcs) => ({ x: set(arcs.flatMap((arc) => edges(...arc))) })),
      ...cycles(0, 2).map((arcs) => ({ x: set(arcs.map((arc) => tuple(...arc.map(node)))) })),
    ];
    const { compiled, interpreted } = representativesOf(modelOfGraph());
    const found = states.map((state) => [
      ...new Set([interpreted(state), ...SHUFFLES.map((each) => compiled(permuted(state, each)))].map(outcomeText)),
    ]);
    expect(found.filter(({ length }) => length > 1)).toEqual([]);
    expect(new Set(found.flat()).size).toBe(6 + 14);
  });

  test("both engines sort the nodes of a linear order by their signatures", () => {
    const model = modelOfGraph();
    const { compiled, interpreted, stateOf } = representativesOf(model);
    const order = {
      x: set(between(0, NODES - 1).flatMap((from) => between(0, from).map((to) => tuple(node(from), node(to))))),
    };
    const state = permuted(order, nth(SHUFFLES, 0));
    const signatures = (of: State) => [
      ...signaturesOf(stateOf(of).values, new Int32Array(NODES), symmetryOf(model), model),
    ];
    const sorted = [...new Set(signatures(state))].sort((one, other) => one - other);
    expect(signatures(state)).not.toEqual(sorted);
    expect([signatures(compiled(state)), signatures(interpreted(state))]).toEqual([sorted, sorted]);
  });
});
