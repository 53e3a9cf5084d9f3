import { afterEach, describe, expect, test, vi } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import type { CompileTlaOptions } from "../../../src/features/assembly/tla/index.js";
import type { Unit } from "../../../src/tla/lower/interned/frame.js";
import { KEY_WORDS, StateKeys } from "../../../src/tla/lower/interned/keys.js";
import { inTurn, load, same, store, type Word, when } from "../../../src/tla/lower/interned/runtime/words.js";
import { comparable, modelOf, RULES_OF_TLC, statuses } from "../../tla/packed/modules.js";
import { modelOf as modelOfFiles } from "../../tla/random/compare-lowered.js";
import { checkForced, checkSwitched } from "./both.js";

/* Interned code under a `VIEW` or a trusted `SYMMETRY`. Each result has to be that of the evaluator. */

afterEach(() => {
  vi.restoreAllMocks();
});

/** Guards read `turn`, and nothing reads `last`. */
const BODY = String.raw`CONSTANT P VARIABLES n, turn, last
  Perms == Permutations(P)
  Init == n \in [P -> {0, 1}] /\ turn = 0 /\ last = {}
  Up(p) == n[p] < 3 /\ n' = [n EXCEPT ![p] = @ + 1] /\ turn' = 1 - turn /\ last' = {p}
  Reset(p) == turn = 1 /\ n' = [n EXCEPT ![p] = 0] /\ turn' = 0 /\ last' = {}
  Next == \E p \in P : Up(p) \/ Reset(p)
  First == CHOOSE p \in P : TRUE
  Exact == <<n, <<turn>>>>
  Inexact == n
  Computed == <<[p \in P |-> n[p] % 3], turn, Cardinality(last)>>
  Named == <<n[First], turn>>
  Late == <<last, turn>>
  Empty == <<>>
  Partial == <<n, 6 \div (IF \A p \in P : n[p] = 3 THEN 0 ELSE 1)>>
  PartialAtOnce == <<n, 6 \div turn>>
  Large == <<n, turn * 1000 - 1073741000 - 1000>>
  Warning == <<n, [<<0, 0>> EXCEPT ![Cardinality({p \in P : n[p] < 3})] = 1]>>
  Small == Cardinality({p \in P : n[p] > 1}) < 2 \/ last = {}
  Slow == turn = 1 => \E p \in P : n'[p] < 2
  NotAll == \E p \in P : n[p] < 3`;

const RULES: readonly [string, Partial<CompileTlaOptions>][] = [
  ["check", {}],
  ["tlc", RULES_OF_TLC],
];

const counters = (config: string, rules: Partial<CompileTlaOptions> = RULES_OF_TLC) =>
  modelOf(BODY, `CONSTANT P = {a, b, c} CHECK_DEADLOCK FALSE ${config}`, rules);

/** Returns why the evaluator has the result. */
async function reasonFor(config: string, options: CheckOptions = {}): Promise<string | undefined> {
  let reason: string | undefined;
  const onProfile: CheckOptions["onProfile"] = ({ notLowered }) => (reason ??= notLowered);
  await checkForced(() => counters(config), options, "interning");
  await checkSwitched("FORCE", counters(config), { ...options, onProfile }, "interning");
  return reason;
}

describe.each(RULES)("by the rules of %s", (_, rules) => {
  test.each([
    "VIEW Exact",
    "VIEW Inexact INVARIANT NotAll",
    "VIEW Computed CONSTRAINT Small",
    "VIEW Named",
    "VIEW Late CONSTRAINT Small",
    "VIEW Empty ACTION_CONSTRAINT Slow",
    "VIEW Inexact SYMMETRY Perms CONSTRAINT Small ACTION_CONSTRAINT Slow",
    "VIEW Computed SYMMETRY Perms INVARIANT NotAll",
    "SYMMETRY Perms CONSTRAINT Small ACTION_CONSTRAINT Slow",
  ])("interned code has the result of %s", async (config) => {
    const result = await checkForced(() => counters(config, rules), { continue: true }, "interning");
    expect(result.engine.isLowered).toBe(true);
  });
});

test("an error in a view ends the interned search", async () => {
  const { faults, engine } = await checkForced(() => counters("VIEW Partial"), {}, "interning");
  expect([faults.length, engine.isLowered]).toEqual([1, true]);
});

test.each([
  ["VIEW PartialAtOnce", "an initial state whose key only the evaluator can compute"],
  ["VIEW Large", "an initial state whose key only the evaluator can compute"],
  ["VIEW Warning", "an initial state whose key only the evaluator can compute"],
  ["VIEW Named SYMMETRY Perms", "a `VIEW` that names or orders the values of its `SYMMETRY`"],
])("the evaluator has the result of %s", async (config, reason) => {
  expect(await reasonFor(config)).toContain(reason);
});

describe("a wrong key", () => {
  const { write } = StateKeys.prototype;
  /** `spoil` gets the addresses of the key and of the variables. */
  function plant(spoil: (key: number, variables: number) => Word): void {
    vi.spyOn(StateKeys.prototype, "write").mockImplementation(function (this: StateKeys, unit: Unit, address: number) {
      return inTurn(write.call(this, unit, address), spoil(address - 4 * KEY_WORDS, address));
    });
  }
  const [ZERO, ONE] = [1, 3];

  test.each([
    ["lacks a leaf", "VIEW Computed", (key: number) => store(key + 4, ZERO)],
    [
      "lacks a leaf in some states",
      "VIEW Computed",
      (key: number, variables: number) => when(same(load(variables + 4), ONE), store(key, ZERO)),
    ],
    ["has a hidden variable", "VIEW Inexact", (key: number, variables: number) => store(key, load(variables + 8))],
    ["is not the least image", "SYMMETRY Perms", (key: number, variables: number) => store(key, load(variables))],
    [
      "is the view of a state outside",
      "VIEW Exact CONSTRAINT Small",
      (key: number, variables: number) => inTurn(store(key, load(variables)), store(key + 4, load(variables + 4))),
    ],
  ])("that %s changes the result without the guard, and not with it", async (_, config, spoil) => {
    plant(spoil);
    expect(await reasonFor(config)).toContain("disagree about a key");
    vi.spyOn(StateKeys.prototype, "compileTest").mockReturnValue(() => true);
    const unguarded = await checkSwitched("FORCE", counters(config), {}, "interning");
    expect(unguarded.engine.isLowered).toBe(true);
    expect(comparable(unguarded)).not.toEqual(comparable(await checkSwitched("OFF", counters(config))));
  });
});

test.each([
  ["Exact", "holds"],
  // `Tick` leads back to the same view, and is fair.
  ["Coarse", "fails"],
])("interned code builds the graph under the view %s", async (view, status) => {
  const text = String.raw`---- MODULE M ----
    EXTENDS Naturals
    VARIABLES x, y, last
    Tick == y < 2 /\ y' = y + 1 /\ x' = x /\ last' = y
    Carry == x < 3 /\ x' = x + 1 /\ y' = 0 /\ last' = x
    Spec == x = 0 /\ y = 0 /\ last = 0 /\ [][Tick \/ Carry]_<<x, y, last>> /\ WF_<<x, y>>(Tick \/ Carry)
    Ends == <>(x = 3)
    Exact == <<x, y>>
    Coarse == x
    ====`;
  const files = { "M.tla": text, "M.cfg": `SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE VIEW ${view}` };
  const result = await checkForced(() => modelOfFiles(files, RULES_OF_TLC), {}, "interning");
  expect([statuses(result).Ends, result.engine.isLowered]).toEqual([status, true]);
});
