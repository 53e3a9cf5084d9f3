import { describe, expect, it } from "vitest";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { initialOf } from "../../support/spec.js";
import { check, failureOf, moduleOf, verdict } from "./support.js";

const FAST = { timeout: Infinity };
const head = "VARIABLES x, todo\nvars == <<x, todo>>\nInit == x = 0 /\\ todo = {1, 2}\n";
const setting = "Set(n) == x' = n /\\ UNCHANGED todo\n";

/** Returns the names of the branches out of the first initial state. */
function callsOf(model: Outline): string[] {
  const engine = languageOf(model).engine(model, []);
  const { branches, signatures } = engine.calls();
  const known = signatures.map((chain) => chain.map(({ name }) => name).join());
  return branches(initialOf(engine)[0]).map(({ calls }) => {
    expect(known).toContain(calls.map(({ name }) => name).join());
    return calls
      .map(({ name, args }) => name + args.map((each) => ` ${each.name}=${each.value}`).join(""))
      .join(" in ");
  });
}

describe("the names of a TLA+ step", () => {
  it.each<[string, string[], string?]>([
    ["Up(k) == Set(k + 1)\nNext == \\E c \\in {1} : Up(c)", ["Set n=2 in Up k=1 in Next"]],
    ["Next == \\E m \\in todo : Set(m)", ["Set n=1 in Next", "Set n=2 in Next"]],
    ["Next == Set(x + 5) \\/ UNCHANGED vars", ["Set n=5 in Next", "Next"]],
    ["Next == x = 0 /\\ (Set(1) \\/ Set(2))", ["Set n=1 in Next", "Set n=2 in Next"]],
    ["X == x' = 1\nNext == X /\\ UNCHANGED todo", ["Next"]],
    [
      "Up == x = 0 /\\ Set(1)\nSome == \\E m \\in todo : Set(m)\nNext == Up \\/ Some",
      ["Up in Set n=1 in Next", "Some in Set n=1 in Next", "Some in Set n=2 in Next"],
    ],
    ["Next == IF x = 0 THEN Set(1) \\/ Set(2) ELSE Set(3)", ["Set n=1 in Next", "Set n=2 in Next"]],
    [
      "Ping(m) == Set(1) /\\ (x' > 0 \\/ x' < 5)\nNext == \\E m \\in todo : Ping(m)",
      ["Ping m=1 in Next", "Ping m=2 in Next"],
    ],
    [
      "Spec == Init /\\ [][\\E m \\in todo : Set(m)]_vars",
      ["Set n=1 in Spec", "Set n=2 in Spec"],
      "SPECIFICATION Spec",
    ],
    ["Spec == Init /\\ [][x' = 1 /\\ todo' = {}]_vars", ["Spec"], "SPECIFICATION Spec"],
  ])("%s", (text, expected, config) => {
    expect(callsOf(moduleOf(head + setting + text, config))).toEqual(expected);
  });

  it("include the instance", () => {
    const inner = `${head}${setting}Next == \\E m \\in todo : Set(m)`;
    const model = moduleOf(`${head}I == INSTANCE Inner\nNext == I!Next`, undefined, { Inner: inner });
    expect(callsOf(model)).toEqual([1, 2].map((n) => `I!Next in I!Set n=${n} in Next`));
  });

  it("have the parameters of the instance", () => {
    const inner = `CONSTANT Id\n${head}Put(n) == x' = Id + n /\\ UNCHANGED todo`;
    const text = `${head}C(n) == INSTANCE Inner WITH Id <- n\nNext == \\E i \\in {1} : C(i)!Put(7)`;
    expect(callsOf(moduleOf(text, undefined, { Inner: inner }))).toEqual(["C!Put n=1 n2=7 in Next"]);
  });

  it("are found at once in an action with many recursive calls", async () => {
    const arms = Array.from({ length: 14 }, (_, n) => `n = ${n + 1} -> R(${n})`).join(" [] ");
    const model = moduleOf(`${head}${setting}RECURSIVE R(_)\nR(n) == CASE ${arms} [] OTHER -> Set(1)\nNext == R(3)`);
    expect(await verdict(model, [{ action: "Set", state: { x: 1 } }])).toBe("matches");
  });

  it("let a driver test a definition that only calls another, and leave no function unused", async () => {
    const model = moduleOf(`${head}${setting}Clear == Set(0)\nNext == Clear \\/ Set(1)`);
    const actions = { Set: (system: object, { n }: { n: number }) => Object.assign(system, { x: n }), Clear() {} };
    const driver = { start: () => ({ x: 0 }), actions, observe: (system: object) => system };
    expect((await failureOf(testProgram(model, driver))).replay).toEqual(["Set(1)", "Clear"]);
    const test = testProgram(model, { ...driver, actions: { ...actions, Next() {} } });
    await expect(test).rejects.toThrow("`Next` would never be called");
  });

  it.each([
    "Audit == \\E v \\in {2} : x' = v\nNext == Audit /\\ \\E v \\in {1} : todo' = {v}",
    "Next == (\\A i \\in 1..2 : \\E v \\in {i} : IF i = 1 THEN x' = v ELSE todo' = {v})",
  ])("bind the first value in their own text: %s", async (text) => {
    const line = (v: number) => verdict(moduleOf(head + text), [{ action: "Next", args: { v } }]);
    expect([await line(1), await line(2)]).toEqual(["matches", "fails 1"]);
  });

  it("decide which of two equal names an argument means", async () => {
    const model = moduleOf(`${head}${setting}Double == \\E n \\in 1..2 : Set(2 * n)\nNext == Double`);
    const line = (action: string, x: number) => verdict(model, [{ action, args: { n: 2 }, state: { x } }]);
    const verdicts = [await line("Double", 4), await line("Double", 2), await line("Set", 2), await line("Set", 4)];
    expect(verdicts).toEqual(["matches", "fails 1", "matches", "fails 1"]);
  });
});

describe("a TLA+ module", () => {
  const queue = moduleOf(
    `CONSTANT Client
VARIABLES q, served
Init == q = <<>> /\\ served = [c \\in Client |-> FALSE]
Join(c) == Len(q) < 2 /\\ q' = Append(q, [who |-> c, what |-> "job"]) /\\ UNCHANGED served
Serve == q # <<>> /\\ q' = Tail(q) /\\ served' = [served EXCEPT ![Head(q).who] = TRUE]
Next == Serve \\/ \\E c \\in Client : Join(c)
Waiting == Len(q)
Perms == Permutations(Client)
View == q`,
    "INIT Init NEXT Next CONSTANT Client = {a, b} SYMMETRY Perms VIEW View",
  );
  const driver = (take: "shift" | "pop"): Driver<{ q: { who: string }[]; served: Map<unknown, boolean> }> => ({
    start: ({ served }: { served: Map<unknown, boolean> }) => ({ q: [], served }),
    actions: {
      Join: ({ q }, { c }: { c: string }) => q.push({ who: c, ...{ what: "job" } }),
      Serve: ({ q, served }) => served.set(q[take]()?.who, true),
    },
    observe: ({ q, served }) => ({ q, served, Waiting: q.length }),
  });

  it("tests a program without its symmetry and its view", async () => {
    expect(await testProgram(queue, driver("shift"), FAST)).toMatchObject({ steps: 48, isComplete: true });
    const { replay, message } = await failureOf(testProgram(queue, driver("pop"), FAST));
    expect(replay).toHaveLength(3);
    expect(message).toContain("q = <<>>");
  });

  it("is refused if it draws random values, which an argument would draw again", async () => {
    const model = moduleOf(`${head}${setting}Next == Set(RandomElement(1..1000))`);
    expect(await verdict(model, [{}])).toMatch(/^E0794 M draws random values with `RandomElement`/);
    const test = testProgram(model, { start() {}, actions: { Set() {} }, observe: () => ({ x: 0 }) });
    await expect(test).rejects.toThrow("draws random values");
  });

  it("checks a log", async () => {
    const join = { action: "Join", args: { c: "b" }, state: { "q[1].who": "b" } };
    const served = (a: boolean, b: boolean) => ({ action: "Serve", state: { q: {}, served: { a, b } } });
    expect(await verdict(queue, [join, served(false, true)])).toBe("matches");
    expect(await verdict(queue, [join, served(true, false)])).toBe("fails 2");
    expect(await verdict(queue, [{ state: { Nat: "Nat" } }])).toMatch(/^E0792/);
    expect((await check(queue, [join, join, join])).report).toContain("Join(b), line 6: Len(q) < 2");
  });

  it("keeps the possible states when a long log moves them to a new heap", async () => {
    const model = moduleOf(`VARIABLES n, wide, hidden
Init == n = 0 /\\ wide = <<>> /\\ hidden \\in {{"a"}, {"b"}}
Next == n' = n + 1 /\\ wide' = [i \\in 1..500 |-> n + i] /\\ UNCHANGED hidden`);
    const lines = Array.from({ length: 6000 }, (_, n) => ({ state: { n: n + 1, "wide[2]": n + 2 } }));
    expect(await check(model, lines)).toMatchObject({ status: "matches", states: 2 });
    expect(await verdict(model, [...lines, { state: { hidden: ["b"] } }, { state: { hidden: ["a"] } }])).toBe(
      "fails 6002",
    );
  });
});
