import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckOptions, check } from "../../../src/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { byGroup } from "../../support/remarks.js";

afterEach(() => void vi.unstubAllEnvs());

type Place = "init" | "guard" | "step" | "invariant" | "constraint" | "actionConstraint" | "property";
type Parts = Partial<Record<Place | "config" | "before", string>>;

function textOf(parts: Parts): string {
  const at = (place: Place): string => `(${parts[place] ?? "TRUE"})`;
  return String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES x, y
ASSUME \A r \in 1..3 : TLCSet(r, -1)
${parts.before ?? ""}
Init == x \in 0..1 /\ y = 0 /\ ${at("init")}
Next == \/ ${at("guard")} /\ x < 5 /\ \E d \in 1..2 : x' = (x + d) % 6 /\ y' = y /\ ${at("step")}
        \/ y' = (y + 1) % 6 /\ x' = x
I == ${at("invariant")}
C == ${at("constraint")}
A == ${at("actionConstraint")}
P == [][${at("property")}]_<<x, y>>
Post == PrintT(<<TLCGet(1), TLCGet(2), TLCGet(3)>>)
====`;
}

async function run(parts: Parts, options: CheckOptions = {}, { off = "", force = "" } = {}) {
  vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
  const lines: string[] = [];
  const entries = "INIT Init NEXT Next INVARIANT I CONSTRAINT C ACTION_CONSTRAINT A PROPERTY P POSTCONDITION Post";
  const config = { name: "M.cfg", text: `${entries} ${parts.config ?? ""}` };
  const { model } = compileTla(textOf(parts), { name: "M.tla", config, onPrint: (line) => void lines.push(line) });
  const { status, counts, claims, faults, findings, postconditions, engine } = byGroup(
    await check(present(model), options),
  );
  return { engine, seen: { status, counts, claims, faults, findings, postconditions, lines } };
}

/** Returns what the postcondition prints, which must be the same in all engines. */
async function registersOf(parts: Parts, options: CheckOptions = {}): Promise<string> {
  const { seen } = await run(parts, { ...options, engine: "reference" });
  // By default, the clock decides whether a search moves to lowered code.
  const hosted = await run(parts, options, { off: "lowering" });
  const lowered = await run(parts, options, { force: "lowering" });
  expect((await run(parts, options)).seen, textOf(parts)).toEqual(seen);
  expect(hosted, textOf(parts)).toEqual({ engine: { name: "generated" }, seen });
  expect(lowered.seen, textOf(parts)).toEqual(seen);
  if (seen.faults.length === 0) expect(lowered.engine, textOf(parts)).toEqual({ name: "generated", isLowered: true });
  return seen.lines.join();
}

// The values are those of TLC with one worker.
const CASES: readonly [string, Parts, string][] = [
  ["a flag in a constraint", { constraint: "x + y = 7 => TLCSet(1, 1)" }, "<<1, -1, -1>>"],
  ["a flag that is never set", { invariant: "x + y = 70 => TLCSet(1, 1)" }, "<<-1, -1, -1>>"],
  ["a flag of an initial state", { invariant: "x + y = 0 => TLCSet(2, TRUE)" }, "<<-1, TRUE, -1>>"],
  ["two literals", { invariant: "IF y = 5 THEN TLCSet(1, 5) ELSE TLCSet(1, 0)" }, "<<5, -1, -1>>"],
  ["each new state", { invariant: "TLCSet(1, <<x, y>>)" }, "<<<<5, 5>>, -1, -1>>"],
  ["each generated state", { constraint: "TLCSet(1, <<x, y>>)" }, "<<<<5, 0>>, -1, -1>>"],
  ["an early state", { invariant: "x + y = 2 => TLCSet(1, <<x, y>>)" }, "<<<<0, 2>>, -1, -1>>"],
  [
    "a property of initial states",
    { before: "Q == TLCSet(1, x)", config: "PROPERTY Q", invariant: "TLCSet(2, y)" },
    "<<1, 5, -1>>",
  ],
  ["a guard before a false one", { guard: "TLCSet(1, <<x, y>>)" }, "<<<<5, 5>>, -1, -1>>"],
  ["a step", { step: "y < 2 => TLCSet(1, <<x, x', y>>)" }, "<<<<4, 0, 1>>, -1, -1>>"],
  ["`Init`", { init: "TLCSet(3, x)" }, "<<-1, -1, 1>>"],
  ["`Init` and a step back to it", { init: "TLCSet(1, 0)", constraint: "x + y = 0 => TLCSet(1, 1)" }, "<<1, -1, -1>>"],
  ["an action constraint", { actionConstraint: String.raw`TLCSet(1, <<x', y'>>) /\ x' # 3` }, "<<<<5, 0>>, -1, -1>>"],
  [
    "a state outside",
    { constraint: String.raw`TLCSet(1, <<x, y>>) /\ y < 3`, guard: "TLCSet(2, y)" },
    "<<<<5, 3>>, 2, -1>>",
  ],
  [
    "a later visit of a state outside",
    { constraint: "<<x, y>> # <<3, 0>>", invariant: String.raw`<<x, y>> \in {<<3, 0>>, <<0, 4>>} => TLCSet(1, x)` },
    "<<3, -1, -1>>",
  ],
  ["an early and a late write", { invariant: String.raw`TLCSet(1, y) /\ (y = 0 => TLCSet(2, x))` }, "<<5, 5, -1>>"],
  [
    "an operator",
    { before: "Note(r, v) == TLCSet(r, v)", step: String.raw`Note(1, x') /\ Note(3, y)` },
    "<<0, -1, 5>>",
  ],
];

test.each(CASES)("a register that only the postcondition reads has its last value: %s", async (_, parts, value) => {
  expect(await registersOf(parts)).toBe(value);
});

test.each<Place>(["invariant", "constraint"])("`reduce` keeps the write in the %s", async (place) => {
  expect(await registersOf({ [place]: "x + y = 7 => TLCSet(1, 1)" }, { reduce: true })).toBe("<<1, -1, -1>>");
});

test("a search keeps no states for a write that it may never reach", () => {
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT I POSTCONDITION Post" };
  const model = present(compileTla(textOf({ invariant: "x = 9 => TLCSet(1, x)" }), { name: "M.tla", config }).model);
  const compile = (dropsWrites: boolean) => languageOf(model).compile(model, [0], { effects: "ordered", dropsWrites });
  expect([compile(false).dropsWrites, compile(true).dropsWrites]).toEqual([undefined, true]);
});

test.each<[string, Parts, CheckOptions]>([
  ["a cut-off", { invariant: "TLCSet(1, x)" }, { maxStates: 9 }],
  ["a violation", { invariant: String.raw`TLCSet(1, x) /\ x + y < 7` }, {}],
  ["an error in a value", { step: String.raw`TLCSet(1, 1 \div (y - 3))` }, {}],
])("no postcondition is evaluated after %s", async (_, parts, options) => {
  expect(await registersOf(parts, options)).toBe("");
});

test.each(Array.from({ length: 16 }, (_, seed) => seed))("random writes agree: seed %i", async (seed) => {
  const random = new Random(seed);
  const pick = <T>(...items: T[]): T => present(items[random.below(items.length)]);
  const parts: Parts = {};
  for (let count = 1 + random.below(3); count > 0; count--) {
    const place = pick<Place>("init", "guard", "step", "invariant", "constraint", "actionConstraint", "property");
    const condition = pick("TRUE", `x = ${random.below(6)}`, `x + y < ${random.below(9)}`, "y = 9");
    const write = `TLCSet(${pick(1, 2)}, ${pick("1", "1", "2", "<<x, y>>")})`;
    const bound = /onstraint/.test(place) ? pick("TRUE", "x + y < 8", "y # 4") : "TRUE";
    parts[place] = pick(
      String.raw`(${condition} => ${write}) /\ ${bound}`,
      String.raw`${bound} /\ (${condition} => ${write})`,
    );
  }
  await registersOf(parts);
});

test.each<[string, Parts, string?]>([
  ["the search reads it", { step: "TLCSet(1, x)", invariant: "TLCGet(1) < 9" }],
  ["the search reads the level", { step: 'TLCSet(1, TLCGet("level"))' }],
  ["an alias reads it", { step: "TLCSet(1, x)", before: "S == [n |-> TLCGet(1)]", config: "ALIAS S" }],
  ["its key is computed", { step: "TLCSet(1 + (x % 2), x)" }],
  ["a write ends the search", { step: String.raw`TLCSet(1, x) /\ TLCSet("exit", y = 3)` }],
  ["there is a view", { step: "TLCSet(1, x)", before: "V == x", config: "VIEW V" }],
  ["the shortcut is off", { step: "TLCSet(1, x)" }, "last-writes"],
])("the reference interpreter writes a register if %s", async (_, parts, off = "") => {
  expect((await run(parts, {}, { off })).engine.name).toBe("reference");
});
