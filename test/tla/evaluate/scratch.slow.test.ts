import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { resultOrFault } from "../../../src/core/contracts/transition-system.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { createStore } from "../../../src/speed/abi/node-store.js";
import { machineOf } from "../../../src/tla/engine/checked-machine.js";
import type { Machine, MachineOptions } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { unfolded } from "../../../src/tla/engine/terms.js";
import { Heap, show } from "../../../src/tla/values/index.js";
import { randomTwins } from "../random/modules.js";
import { randomHolders } from "./random-holders.js";

/* `SEED` and `SPECS` set the first seed and the number of random modules. */

const FIRST = Number(process.env.SEED ?? 0);
const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => FIRST + at);
const CONFIG = "INIT Init NEXT Next INVARIANT Inv";
const MIB = 2 ** 20;

afterEach(() => vi.unstubAllEnvs());

function use(mode: "off" | "scratch" | "scratch-moves" | "early-moves"): void {
  vi.stubEnv("EVERYSTEP_OFF", mode === "off" ? "scratch" : "");
  vi.stubEnv("EVERYSTEP_FORCE", mode);
}

function modelOf(files: Readonly<Record<string, string>>) {
  const file = (name: string) => (files[name] === undefined ? undefined : { name, text: files[name] });
  const options = { name: "M.tla", config: present(file("M.cfg")), findModule: (name: string) => file(`${name}.tla`) };
  const { model, diagnostics } = compileTla(present(files["M.tla"]), options);
  expect(model, diagnostics[0]?.message).toBeDefined();
  return present(model);
}

function machineFor(text: string, config: string, options: MachineOptions): Machine {
  const { spec } = modelOf({ "M.tla": text, "M.cfg": config }) as TlaModel;
  const heap = Heap.attach(createStore(64 * MIB), { isAlone: () => true, noRoom: () => new Error("full") }, spec.order);
  return machineOf(spec, heap, options);
}

/** Lists the initial states with the truth of the invariant, and then their successors. */
function branchesOf(machine: Machine): unknown[] {
  const { heap, now, next } = machine;
  const lines: unknown[] = [];
  const states: Int32Array[] = [];
  const invariant = machine.claim(0);
  const add = (state: Int32Array) => lines.push(Array.from(state, (value) => show(heap, value)).join(" ")) > 0;
  const fault = ({ message }: { message: string }) => lines.push(message) > 0;
  const state = (): boolean => {
    states.push(now.slice());
    lines.push(resultOrFault(invariant));
    return add(now);
  };
  machine.initial({ state, fault });
  for (const each of states) {
    now.set(each);
    machine.successors({ state: () => add(next), fault });
  }
  return lines;
}

function compareFreed(seed: number): void {
  const text = randomHolders(seed);
  const config = `${CONFIG} CONSTANT M = {m1, m2} ${seed % 3 === 0 ? "SYMMETRY Symmetry" : ""}`;
  const [expected, freed, ...moved] = (["off", "scratch", "scratch-moves", "early-moves"] as const).map((mode) => {
    use(mode);
    const machine = machineFor(text, config, { memoises: seed % 2 === 0, symmetry: "verified" });
    return { branches: branchesOf(machine), hasEvents: Boolean(machine.watch?.events) };
  });
  expect(freed, text).toEqual(expected);
  for (const { branches, hasEvents } of moved) {
    expect(branches, text).toEqual(expected?.branches);
    // An interrupted recursion can add an event, which only makes the symmetry check compare more.
    if (expected?.hasEvents) expect(hasEvents, text).toBe(true);
  }
}

test.each(SEEDS.slice(0, 6))("freeing at every chance changes no value of the module of seed %i", compareFreed);
test.each(SEEDS.slice(6))("nor of the module of seed %i", compareFreed);

function moduleWith({ init = "x = 0", next = "UNCHANGED x", inv = "TRUE" }): string {
  return String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLE x
Big == [1..7 -> 1..5]
IsSorted(f) == \A i \in 1..Len(f) - 1 : f[i] <= f[i + 1]
Sorted == {f \in Big : IsSorted(f)}
RECURSIVE Leaves(_)
Leaves(s) == IF Len(s) = 15 THEN 1 ELSE Leaves(Append(s, 0)) + Leaves(Append(s, 1))
Init == ${init}
Next == ${next}
Inv == ${inv}
====`;
}

test.each(["scratch", "scratch-moves"] as const)("with %s, each effect takes place once", (mode) => {
  use(mode);
  const init = String.raw`x \in [1..3 -> 1..4] /\ x[2] = 1 /\ x[3] = 1 /\ (x[1] > 2 => PrintT(x[1]))`;
  const machine = machineFor(moduleWith({ init }), CONFIG, {});
  const printed: string[] = [];
  machine.effects.onPrint = (text) => printed.push(text);
  expect(machine.effects.live(() => branchesOf(machine))).toHaveLength(3 * 4);
  expect(printed).toEqual(["3", "4"]);
});

test("the cases of a quantifier outlast their passes", () => {
  use("scratch");
  const { evaluator, heap, claims } = machineFor(
    moduleWith({ inv: String.raw`\A f \in [{1} -> 1..70000] : f # x` }),
    CONFIG,
    {},
  );
  const cases = evaluator.cases(unfolded(evaluator, present(claims[0]?.conjuncts[0]).term), 3);
  expect(cases.map(({ bindings }) => show(heap, present(bindings[0]).value))).toEqual(["<<1>>", "<<2>>", "<<3>>"]);
});

test.each([
  [{ init: String.raw`x \in Big /\ IsSorted(x)` }, 3 * 330],
  [{ init: String.raw`x \in Sorted` }, 3 * 330],
  [{ init: String.raw`x \in UNION {[1..n -> 1..5] : n \in 0..7} /\ IsSorted(x)` }, 3 * 792],
  [{ init: String.raw`x \in (SUBSET (1..17)) \ {{}} /\ Cardinality(x) = 1` }, 3 * 17],
  [{ next: String.raw`\E f \in Big : IsSorted(f) /\ x' = f` }, 2 + 330],
  [{ next: String.raw`x' \in [a : 1..350, b : 1..350] /\ x'.a = x'.b` }, 2 + 350],
  [{ inv: String.raw`\A a, b \in 1..350 : Len(<<a, b, x>>) = 3` }, 3],
  [{ inv: String.raw`(CHOOSE f \in Big : f[1] + f[2] = 10 + x) = <<5, 5, 1, 1, 1, 1, 1>>` }, 3],
  [{ inv: String.raw`Cardinality({f \in Big : f[1] > x}) = 78125` }, 3],
  [{ inv: String.raw`{<<f[1], k>> : f \in Big, k \in {x, 1}} = (1..5) \X {0, 1}` }, 3],
  [{ inv: "Leaves(<<x>>) + Leaves(<<1>>) = 32768" }, 3],
  [{ init: String.raw`x \in 1..2000`, inv: String.raw`Len([i \in 1..60 |-> <<i, x>>]) = 60` }, 3 * 2000],
])("%o leaves little in the main heap", (parts, lines) => {
  const machine = machineFor(moduleWith(parts), CONFIG, { memoises: true });
  const found = branchesOf(machine);
  expect(found).toHaveLength(lines);
  expect(found[0]).toBe(true);
  expect(machine.heap.bytes).toBeLessThan(2.5 * MIB);
});

test("a set that is too large for any heap leaves a part of the memory free", () => {
  const machine = machineFor(moduleWith({ inv: String.raw`{[i \in 1..400 |-> f] : f \in Big} # {x}` }), CONFIG, {
    memoises: true,
  });
  expect(() => branchesOf(machine)).toThrow("full");
  expect(machine.heap.bytes).toBeLessThan(24 * MIB);
});

test.each(SEEDS.slice(0, SEEDS.length / 4))(
  "nor does it change the check of the instances of seed %i",
  async (seed) => {
    const outcomeWith = async (mode: Parameters<typeof use>[0]) => {
      use(mode);
      const { status, counts, claims, faults } = await check(modelOf(randomTwins(seed).model), { continue: true });
      return { status, counts, claims, faults };
    };
    const expected = await outcomeWith("off");
    expect(await outcomeWith("scratch")).toEqual(expected);
    expect(await outcomeWith("scratch-moves")).toEqual(expected);
    expect(await outcomeWith("early-moves")).toEqual(expected);
  },
);
