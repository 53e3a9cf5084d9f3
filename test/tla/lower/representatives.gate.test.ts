import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import { ModuleContext } from "../../../src/speed/compiler/context/module-context.js";
import { layoutOf } from "../../../src/speed/compiler/layout/state-layout.js";
import { evaluateEnabled } from "../../../src/speed/compiler/steps/enabled.js";
import { Module } from "../../../src/speed/wasm/module-builder.js";
import type { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Orbits } from "../../../src/tla/engine/orbits.js";
import { variableOrderOf } from "../../../src/tla/engine/variable-order.js";
import { type Cell, decode, encode, placeOf } from "../../../src/tla/lower/shapes/places.js";
import type { Shape } from "../../../src/tla/lower/shapes/shape.js";
import { bitOf } from "../../../src/tla/lower/symmetry/cells.js";
import { representativeOf } from "../../../src/tla/lower/symmetry/representative.js";
import { elementsOf, show, type Value } from "../../../src/tla/values/index.js";
import { type Random, seeded } from "../../support/mutations.js";
import { modelOf as stepsModelOf } from "../../support/spec.js";
import { modelOf } from "../packed/modules.js";

afterEach(() => vi.unstubAllEnvs());

/** `x` is each symmetric set that the shapes are made of. The first four have only atoms. */
const BODY = `CONSTANTS P, V, none VARIABLES x, y
  Perms == Permutations(P) \\cup Permutations(V)
  Init == y = 0 /\\ \\/ x = {"s", "t"} \\/ x = P \\/ x = V \\cup {none, TRUE} \\/ x = P \\cup {"s"}
                   \\/ x = {1, 2} \\/ x = V \\cup {1} \\/ x = (P \\cup {0}) \\X (P \\cup {0}) \\X (V \\cup {0})
  Next == UNCHANGED <<x, y>>`;

function newMachine() {
  const { machine } = modelOf(BODY, "CONSTANTS P = {a, b, c} V = {u, v} none = none SYMMETRY Perms") as TlaModel;
  const sets: Value[][] = [];
  machine.initial({
    state: () => sets.push(elementsOf(machine.heap, present(machine.now[0]))) > 0,
    fault: () => false,
  });
  return { machine, sets, orbits: present(Orbits.of(machine)) };
}

function randomShape(random: Random, sets: readonly Value[][], depth: number): Shape {
  const [isSequence, isOptional] = [random(4) === 0, random(2) === 0];
  const shape = depth > 0 ? randomShape(random, sets, depth - 1) : undefined;
  const entries =
    shape && sets[isSequence ? 4 : random(6)]?.map((key) => ({ key, shape, isOptional: isOptional || isSequence }));
  const elements = random(3) === 0 ? sets[random(7)] : undefined;
  const atoms = ((entries ?? elements) && random(3) > 0 ? undefined : sets[random(4)]) ?? [];
  return { ...(random(3) === 0 ? { low: -1, high: 1 } : { low: 0, high: -1 }), atoms, entries, elements, isSequence };
}

function lowered(machine: Machine, shapes: readonly Shape[], order: readonly number[]) {
  const cells: Cell[] = [];
  const places = shapes.map((shape) => placeOf(shape, cells));
  const variables = cells.map(({ low, high }, at) => `var c${at}: ${low}..${high} = ${low}`);
  const program = programOf(stepsModelOf(["spec Cells", ...variables].join("\n")));
  const layout = layoutOf(program);
  const module = new Module({ module: "env", name: "memory", minimum: 16, maximum: undefined });
  const unused = { index: 0 };
  const target = { module, host: { emit: unused, fault: unused, verdict: unused }, base: 4 * layout.words };
  module.export(
    "run",
    representativeOf({ machine, layout, places }, order)(new ModuleContext(program, layout, target, evaluateEnabled)),
  );
  const memory = new WebAssembly.Memory({ initial: 16 });
  const { run } = new WebAssembly.Instance(new WebAssembly.Module(module.encode()), { env: { memory } }).exports;
  const frame = new Int32Array(memory.buffer, 0, layout.words);
  const put = (cell: Cell, number: number): void => {
    const bit = cell.slot < 0 ? 0 : bitOf(layout, cell);
    frame[bit >> 5] = present(frame[bit >> 5]) | ((number - cell.low) << bit);
  };
  const wordsOf = (state: Int32Array): string => {
    frame.fill(0);
    for (const [at, place] of places.entries()) encode(machine.heap, place, present(state[at]), put);
    return frame.join();
  };
  const least = (state: Int32Array): string => {
    wordsOf(state);
    run?.(0);
    return frame.join();
  };
  return { cells, places, wordsOf, least };
}

/** Returns the representatives of states that differ in few cells. Lowered code must find the same. */
function walk({ machine, orbits }: ReturnType<typeof newMachine>, shapes: readonly Shape[], random: Random): string[] {
  const order = random(2) === 0 ? [...shapes.keys()] : [...shapes.keys()].reverse();
  const { cells, places, wordsOf, least } = lowered(machine, shapes, order);
  const numbers = cells.map(({ low }) => low);
  return Array.from({ length: 200 }, () => {
    for (const { slot, low, high } of cells) if (random(cells.length) < 3) numbers[slot] = low + random(high - low + 1);
    const state = Int32Array.from(places, (place) => decode(machine.heap, place, numbers));
    const expected = orbits.least(state, state.slice(), order);
    const text = Array.from(expected, (value) => show(machine.heap, value)).join();
    if (least(state) !== wordsOf(expected)) throw new Error(`another representative than ${text}`);
    return text;
  });
}

test("lowered code and the evaluator, with and without its shortcuts, select the same representatives", () => {
  const [fast, plain] = ["", "candidates,element-ranks,hash-differences"].map((off) => {
    vi.stubEnv("EVERYSTEP_OFF", off);
    const [own, random] = [newMachine(), seeded(1)];
    const shape = (): Shape => randomShape(random, own.sets, random(3));
    return Array.from({ length: 30 }, () => walk(own, [shape(), shape()], random));
  });
  expect(fast).toEqual(plain);
});

test("the order of values decides between images with the same hash, such as those of 1 :> u @@ v :> 1", () => {
  const own = newMachine();
  const keys = present(own.sets[5]);
  const shape: Shape = { low: 1, high: 1, atoms: keys.slice(0, 2), isSequence: false };
  const entries = keys.map((key) => ({ key, shape, isOptional: true }));
  const fixed = { ...shape, atoms: [] };
  const found = walk(own, [{ ...fixed, high: 0, entries }, fixed], seeded(1));
  expect(found).toContain("(u :> 1 @@ 1 :> v),1");
  expect(found).not.toContain("(v :> 1 @@ 1 :> u),1");
});

test("a shape that lacks an image is refused", () => {
  const { machine, sets } = newMachine();
  const shape: Shape = { low: 0, high: 1, atoms: present(sets[1]).slice(1), isSequence: false };
  expect(() => lowered(machine, [shape], [0])).toThrow("not symmetric");
});

test.each([
  ["x = {} /\\ y = 0", "", [1, 0]],
  ["\\E n \\in P : y = n /\\ x = None", "", [1, 0]],
  ["x = [m \\in {} |-> 0] /\\ y = P", "", [1, 0]],
  ["x = 0 /\\ y = {}", "", undefined],
  ["x = {} /\\ y = <<>>", "", undefined],
  ["x = {} /\\ y = 0", "VIEW Both", undefined],
])("variables that are empty at first select a representative last: %s %s", (init, view, order) => {
  const body = `CONSTANT P
    VARIABLES x, y
    None == <<>>
    Both == <<x, y>>
    Perms == Permutations(P)
    Init == ${init}
    Next == UNCHANGED Both`;
  const { machine } = modelOf(body, `CONSTANTS P = {a, b} SYMMETRY Perms ${view}`) as TlaModel;
  expect([variableOrderOf(machine), variableOrderOf(machine, [])]).toEqual([order, undefined]);
});
