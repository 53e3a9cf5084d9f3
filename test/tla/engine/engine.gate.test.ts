import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Datum } from "../../../src/core/contracts/datum.js";
import { notationOf } from "../../../src/core/contracts/notation.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { Explanation, Trace } from "../../../src/core/contracts/result.js";
import type { Part } from "../../../src/core/contracts/transition-system.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckResult, check } from "../../../src/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { byGroup } from "../../support/remarks.js";

const COUNTER = String.raw`---- MODULE Counter ----
EXTENDS Naturals
CONSTANT Top
VARIABLE n
Inc == n < Top /\ n' = n + 1
Reset == n = Top /\ n' = 0
Next == Inc \/ Reset
Spec == n = 0 /\ [][Next]_n
====`;

const MAIL = String.raw`
VARIABLES box, sent
Ids == 1..2
Letter == [from : Ids, path : Seq(Ids)]
Init == box = {} /\ sent = [p \in Ids |-> "no"]
Send(p, hop) == /\ sent[p] = "no" \* only once
                /\ box' = box \cup {[from |-> p, path |-> <<p, hop>>]}
                /\ sent' = [sent EXCEPT ![p] = "yes"]
Read(m) == box' = box \ {m} /\ UNCHANGED sent
Never == Cardinality(box) > 2 /\ box' = {} /\ UNCHANGED sent
Next == \/ \E p \in Ids, hop \in {1, 7} : Send(p, hop)
        \/ \E m \in box : Read(m)
        \/ Never
Busy(i) == sent[i] = "yes"
`;

const INIT_NEXT = "INIT Init NEXT Next CHECK_DEADLOCK FALSE";

function compileUnits(units: string, config: string, options: Partial<CompileTlaOptions> = {}) {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt\n${units}\n====\n`;
  const findModule = (name: string) => (name === "Counter" ? { name: "Counter.tla", text: COUNTER } : undefined);
  return compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: config }, findModule, ...options });
}

function modelOf(units: string, config: string, options?: Partial<CompileTlaOptions>): Outline {
  const { model, diagnostics } = compileUnits(units, config, options);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

function run(units: string, config: string, options?: Partial<CompileTlaOptions>): Promise<CheckResult> {
  return check(modelOf(units, config, options), { engine: "reference" });
}

const show = (value: Datum): string => notationOf("tla").text(value);
const failed = ({ claims }: CheckResult) => present(claims.find(({ status }) => status === "fails"));
const partsOf = (parts: readonly Part[]) => parts.map(({ text, value }) => `${text} is ${show(value)}`);
const namesOf = (bindings: Explanation["bindings"]) => bindings.map(({ name, value }) => `${name} = ${show(value)}`);

function stepsOf(trace: Trace | undefined): string[] {
  return present(trace).states.flatMap(({ step }) =>
    step === undefined
      ? []
      : [[`${step.name}(${step.arguments.map(show).join(", ")})`, ...namesOf(step.bindings)].join(" ")],
  );
}

describe("actions", () => {
  test("are the named definitions of Next, also under instances and quantifiers over the state", () => {
    const names = (model: Outline) =>
      languageOf(model)
        .engine(model, [])
        .system.transitions.map(({ name }) => name);
    expect(names(modelOf(MAIL, INIT_NEXT))).toEqual(["Send", "Read", "Never"]);
    const instance = "VARIABLE x\nC == INSTANCE Counter WITH Top <- 2, n <- x\nInit == x = 0\nNext == C!Next";
    expect(names(modelOf(instance, INIT_NEXT))).toEqual(["C!Inc", "C!Reset"]);
  });

  test("have their arguments and witnesses, also if two branches have one successor", () => {
    const model = modelOf(
      String.raw`VARIABLE s
Init == s = {1, 2}
Clear(k) == \E e \in s : e >= k /\ s' = {}
Next == \E k \in 1..2 : Clear(k)`,
      INIT_NEXT,
    );
    const engine = languageOf(model).engine(model, []);
    const state = engine.stateOf([{ set: [1, 2] }]);
    const steps = engine.branches(state).map(({ step }) => step);
    const states = steps.map((step) => ({ step, values: [], shows: [] }));
    expect(stepsOf({ states, variables: [] })).toEqual(["Clear(1) e = 1", "Clear(1) e = 2", "Clear(2) e = 2"]);
    expect(steps.map((_, branch) => engine.describeStep(state, branch))).toEqual(steps);
  });

  test("too many to split still have all steps, and their names", async () => {
    const units = String.raw`VARIABLE x
Init == x = 0
Put(i) == x = 0 /\ x' = i
Next == \E i \in 1..5000 : Put(i)
Inv == x # 45`;
    expect(stepsOf(failed(await run(units, `${INIT_NEXT} INVARIANT Inv`)).trace)).toEqual(["Put(45)"]);
  });

  test("that are never taken are findings, unlike one that is meant to stutter", async () => {
    const { findings } = byGroup(
      await run(`${MAIL}\nRest == UNCHANGED <<box, sent>>\nAll == Next \\/ Rest`, "INIT Init NEXT All"),
    );
    expect(findings).toMatchObject([{ code: "step never taken", details: { name: "Never" } }]);
  });

  test("an error has the choices of its branch, and an EXCEPT outside the domain is a finding", async () => {
    const units = String.raw`VARIABLE f
Init == f = <<0, 1>>
Next == \E i \in DOMAIN f : f' = [f EXCEPT ![i] = f[i + f[i]], ![5] = 0]`;
    const { faults, findings } = byGroup(await run(units, INIT_NEXT));
    expect(faults).toMatchObject([{ fault: { kind: "key" }, step: { bindings: [{ name: "i", value: 2 }] } }]);
    expect(findings).toMatchObject([{ code: "update outside domain" }]);
  });
});

describe("a property", () => {
  const refinement = (first: string, jump: number) => String.raw`VARIABLES a, b
Init == a \in ${first} /\ b = 0
Next == a < 3 /\ a' = a + 1 /\ b' = IF a = 1 THEN b + ${jump} ELSE b
C == INSTANCE Counter WITH Top <- 4, n <- a + b
Refines == C!Spec
All == Refines /\ \A k \in {7, 8} : [](a # k) /\ <>(a < k)`;
  const config = `${INIT_NEXT} PROPERTY Refines`;

  test("has one claim for each kind of conjunct", () => {
    const kinds = (name: string) =>
      modelOf(refinement("{0}", 0), `${INIT_NEXT} PROPERTY ${name}`).claims.map(({ kind }) => kind);
    expect(kinds("Refines")).toEqual(["invariant", "step invariant"]);
    expect(kinds("All")).toEqual(["invariant", "invariant", "step invariant", "property"]);
  });

  describe.each(["reference", "generated"] as const)("in the %s engine", (engine) => {
    const checked = (units: string, text = config) => check(modelOf(units, text), { engine });

    test("applies a state predicate to initial states alone", async () => {
      expect((await checked(refinement("{0}", 0))).status).toBe("holds");
      const { trace, why } = failed(await checked(refinement("{0, 2}", 0)));
      expect(trace?.states.map(({ values }) => values)).toEqual([[2, 0]]);
      expect(why?.text).toBe("n = 0");
    });

    test("fails in an initial state if there are more such states than are listed", async () => {
      const { trace } = failed(await checked(refinement("-5000..0", 0)));
      expect(trace?.states.map(({ values }) => values)).toEqual([[-5000, 0]]);
    });

    test("reports an error in an initial state, and none in a later one", async () => {
      const units = (first: number) => `VARIABLE x\nInit == x = ${first}\nNext == x' = 0\nP == 6 \\div x = 3`;
      expect((await checked(units(2), `${INIT_NEXT} PROPERTY P`)).status).toBe("holds");
      expect((await checked(units(0), `${INIT_NEXT} PROPERTY P`)).faults).toHaveLength(1);
    });

    test("explains a step by the mapped variables and each abstract action", async () => {
      const { trace, why } = failed(await checked(refinement("{0}", 1)));
      expect(trace?.states).toHaveLength(3);
      const expected = ["n is 1", "n' is 3", "n' = n + 1 is FALSE", "n = Top is FALSE"];
      expect(partsOf(present(why).parts)).toEqual(expect.arrayContaining(expected));
    });
  });
});

describe("the explanation", () => {
  const whyFalse = async (invariant: string) =>
    present(failed(await run(`${MAIL}\nInv == ${invariant}`, `${INIT_NEXT} INVARIANT Inv`)).why);

  test("of an invariant has the false conjunct, the witnesses, and calls with their arguments", async () => {
    const mutex = String.raw`\A p, q \in Ids : p # q => ~(Busy(p) /\ Busy(q))`;
    const { text, bindings, parts } = await whyFalse(String.raw`DOMAIN sent = Ids /\ ${mutex}`);
    expect(text).toBe(mutex);
    expect(namesOf(bindings)).toEqual(["p = 2", "q = 1"]);
    expect(partsOf(parts)).toEqual(expect.arrayContaining(['sent[p] is "yes"', 'sent[q] is "yes"']));
  });

  test.each([
    [String.raw`sent \in [Ids -> {"no"}]`, 'sent[1] is "yes"'],
    [String.raw`sent \in [1..3 -> STRING]`, "DOMAIN sent is {1, 2}"],
    [String.raw`box \subseteq Letter`, "e.path[2] is 7"],
    [String.raw`box \in SUBSET [from : Nat]`, 'DOMAIN e is {"from", "path"}'],
  ])("of %s finds the wrong part", async (invariant, part) => {
    expect(partsOf((await whyFalse(invariant)).parts)).toContain(part);
  });

  test("of a step that is none of an abstract action has the closest case", async () => {
    const units = String.raw`${MAIL}
Forge == sent[2] = "no" /\ box' = box \cup {[from |-> 2, path |-> <<2, 7>>]} /\ sent' = [sent EXCEPT ![2] = "maybe"]
Abstract == [][Next]_<<box, sent>>`;
    const { why } = failed(await run(units, "INIT Init NEXT Forge PROPERTY Abstract"));
    const expected = ["p, in the closest case, is 2", "hop, in the closest case, is 7", "Send(p, hop) is FALSE"];
    expect(partsOf(present(why).parts)).toEqual(expect.arrayContaining(expected));
  });

  test("of a deadlock has the first false guard of each action", async () => {
    const { waits = [], trace } = failed(await run(MAIL, "INIT Init NEXT Next"));
    expect(stepsOf(trace).slice(1, 3)).toEqual(["Send(2, 1)", "Read([from |-> 1, path |-> <<1, 1>>])"]);
    expect(waits.map(({ name, text }) => `${name}: ${text}`)).toEqual([
      'Send: sent[p] = "no"',
      String.raw`Next: \E m \in box`,
      "Never: Cardinality(box) > 2",
    ]);
  });

  test("of an empty Init has the conjunct that rules out the last candidates", async () => {
    const units = String.raw`VARIABLES x, y
Init == x \in 1..4 /\ x > 1 /\ y \in {0, 1} /\ x + y > 9
Next == UNCHANGED <<x, y>>`;
    expect(await run(units, INIT_NEXT)).toMatchObject({ status: "incomplete", noStart: [{ text: "x + y > 9" }] });
  });
});

describe("conditions on constants", () => {
  test("a model without behaviour holds if its assumptions do", async () => {
    expect(await run("ASSUME 1 < 2", "")).toMatchObject({ status: "holds", counts: { states: 0 } });
    const { diagnostics } = compileUnits("CONSTANT S\nASSUME Big == \\A n \\in S : n > 1", "CONSTANT S = {1, 2}");
    expect(diagnostics).toMatchObject([{ code: "E1004", message: "the assumption `Big` is false" }]);
    expect(diagnostics[0]?.notes[0]?.message).toBe("`n` is 1");
  });

  test.each([
    [3, "holds"],
    [4, "fails"],
  ])("a postcondition that expects %i states %s", async (states, status) => {
    const units = String.raw`VARIABLE x
ASSUME TLCSet(1, 0)
Init == x \in {0, 0 + 0}
Next == x' = (x + 1) % 3 /\ TLCSet(1, TLCGet(1) + 1)
Post == TLCGet(1) = 3 /\ TLCGet("generated") = 4 /\ TLCGet("stats").distinct = ${states}`;
    const model = modelOf(units, `${INIT_NEXT} POSTCONDITION Post`);
    // The second check starts with the registers of the assumptions.
    expect([(await check(model)).status, (await check(model)).status]).toEqual([status, status]);
  });

  test.each([
    ["E1002", String.raw`x = 0 /\ [][x' = 1]_x /\ [][x' = 2]_x`],
    ["E1002", String.raw`x = 0 /\ [][x' = 1]_x /\ [](x = 0)`],
    ["E1002", "[][x' = 1]_x"],
    ["E1003", String.raw`x = 0 /\ [][x' = 1]_x /\ \EE y : [](y = x)`],
  ])("%s refuses the specification %s", (code, spec) => {
    expect(compileUnits(`VARIABLE x\nSpec == ${spec}`, "SPECIFICATION Spec").diagnostics).toMatchObject([{ code }]);
  });
});

describe("effects", () => {
  const counting = (next: string, more: string) => `VARIABLE x\nInit == x = 0\nNext == ${next}\n${more}`;

  test("Print shows each line once, although the trace is evaluated again", async () => {
    const lines: string[] = [];
    const units = counting(String.raw`PrintT(x) /\ x' = x + 1`, String.raw`Inv == x < 2 \/ Print("bad", FALSE)`);
    const result = await check(modelOf(units, `${INIT_NEXT} INVARIANT Inv`, { onPrint: (line) => lines.push(line) }));
    expect(failed(result).trace?.states).toHaveLength(3);
    expect(lines).toEqual(["0", "1", '"bad"  FALSE']);
    expect(result.engine).toEqual({ name: "generated", refused: undefined });
  });

  test("Print leaves the reduction by symmetry on, and its verification prints nothing", async () => {
    const lines: string[] = [];
    const units = String.raw`CONSTANT P
VARIABLE s
Init == s = {}
Next == PrintT(Cardinality(s)) /\ (CHOOSE p \in P : TRUE) \in P /\ \E p \in P : s' = s \cup {p}
Sym == Permutations(P)`;
    const config = `${INIT_NEXT} CONSTANT P = {a, b, c} SYMMETRY Sym`;
    const result = await check(modelOf(units, config, { onPrint: (line) => lines.push(line) }));
    expect(result).toMatchObject({ status: "holds", counts: { states: 4 } });
    expect(lines).toEqual(["0", "1", "2", "3"]);
  });

  test("a constraint reads the level, and an invariant the trace", async () => {
    const units = counting("x' = x + 1", 'Short == TLCGet("level") <= 4\nInv == Len(Trace) = x + 1');
    const result = await check(modelOf(units, `${INIT_NEXT} CONSTRAINT Short INVARIANT Inv`));
    expect(result).toMatchObject({ status: "holds", counts: { states: 4, outside: 1 } });
  });

  test("a search that the module ends is incomplete", async () => {
    const result = await run(counting(String.raw`x' = x + 1 /\ TLCSet("exit", x = 3)`, ""), INIT_NEXT);
    expect(result).toMatchObject({ status: "incomplete", cut: { kind: "exit" } });
  });

  test("a key that is not supported is an error with its name", async () => {
    const { faults } = await run(counting('x\' = TLCGet("-Dother")', ""), INIT_NEXT);
    expect(faults[0]?.fault.message).toBe('`TLCGet("-Dother")` is not supported');
  });

  test("a step of a search cannot read the action", async () => {
    const { faults } = await run(counting('x\' = TLCGet("action")', ""), INIT_NEXT);
    expect(faults[0]?.fault.message).toContain("is known only in `ALIAS` and in a simulation");
  });

  test("a random successor depends on the seed and the state", () => {
    const successors = (seed: number) => {
      const model = modelOf(counting("x' = RandomElement(1..1000000)", ""), INIT_NEXT, { seed });
      const engine = languageOf(model).engine(model, []);
      return [0, 1, 0].map((x) => engine.values(engine.branches(engine.stateOf([x]))[0]?.next)[0]);
    };
    const [first, other, again] = successors(1);
    expect(again).toBe(first);
    expect(new Set([first, other, successors(2)[0]]).size).toBe(3);
  });

  test("an alias shows its fields, with primes for the next state", async () => {
    const units = counting("x' = x + 1", "Inv == x < 2\nShown == [x |-> x, gain |-> x' - x]");
    const { trace } = failed(await run(units, `${INIT_NEXT} INVARIANT Inv ALIAS Shown`));
    expect(trace?.states.map(({ shows }) => shows)).toEqual(
      [1, 1, 0].map((value, x) => [
        { name: "x", value: x, alias: "variable" },
        { name: "gain", value, alias: "field" },
      ]),
    );
  });
});

test("a query has a value, an error of evaluation, or diagnostics", () => {
  const model = modelOf(MAIL, INIT_NEXT);
  const engine = languageOf(model).engine(model, []);
  const state = engine.stateOf([{ set: [] }, { seq: [{ string: "no" }, { string: "yes" }] }]);
  const answer = (text: string, kind: "value" | "condition" = "value") => {
    const query = engine.query(text, kind);
    return "diagnostics" in query ? query.diagnostics.map(({ source }) => source?.text) : query.valueIn(state);
  };
  expect(answer(String.raw`{p \in Ids : Busy(p)}`)).toEqual({ value: { set: [2] } });
  expect(answer("sent[3]")).toMatchObject({ fault: { kind: "key" } });
  expect(answer("box", "condition")).toMatchObject({ fault: { kind: "type" } });
  expect([answer("box'"), answer("boxes")]).toEqual([["box'"], ["boxes"]]);
  expect(() => engine.stateOf([1])).toThrow(RangeError);
});

test("an added claim that is no definition is an error", () => {
  const config = { name: "Counter.cfg", text: "SPECIFICATION Spec CONSTANT Top = 2" };
  const { model, diagnostics } = compileTla(COUNTER, {
    name: "Counter.tla",
    config,
    claims: ["Spce", "deadlock", "n"],
  });
  expect(model).toBeUndefined();
  expect(diagnostics).toMatchObject([
    { code: "E1006", message: "the spec has no claim `Spce`", hint: "did you mean `Spec`?" },
    { code: "E1006", message: "the spec has no claim `n`" },
  ]);
});
