import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Draws } from "../../../src/core/contracts/draws.js";
import { check } from "../../../src/features/assembly/check.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import { RecordedSystem } from "../../../src/tla/temporal/recorded-system.js";
import { modelOf, statuses } from "../../tla/packed/modules.js";
import { GRID } from "./tla-action-forms.js";
import { inModes, MEMOISED, ON_LOG, PLAIN, Run, SCRATCH } from "./tla-engines.js";
import { claimsOf, fill, list, Space } from "./tla-space.js";

/* Evaluations of which more than the result counts: their effects, their draws, and what they record. */

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

const DRAW = "RandomElement(1..1000000)";

test("a constant definition draws once, TLCCache once for each key, and any other expression in each use", () => {
  const units = String.raw`
    One == ${DRAW}  Other == ${DRAW}  Pair == {${DRAW}} \cup {0}  Table == [i \in 0..1 |-> ${DRAW}]
    Fresh(k) == ${DRAW}  Cached(k) == TLCCache(${DRAW}, k)  OfState == ${DRAW} + 0 * x`;
  const space = new Space({ variables: { x: "0..2" }, extended: "TLCExt", units });
  const counts = {
    1: list`
      {One + 0 * i : i \in 1..4}; {One, One + 0 * x}; {Table[0 * i] : i \in 1..4}; {Cached(x), Cached(x + 0)};
      LET d == ${DRAW} IN {d, d}; {e \in Pair : e \in Pair \ {0}};
      LET S == {Fresh(x)} \cup (0..0) IN {e \in S : e \in S /\ e > 0};
      LET f == [i \in {0} |-> ${DRAW}] IN {f[0], f[0]}`,
    2: list`
      {One, Other}; {Cached(i % 2) : i \in 1..4}; {OfState, OfState}; {TLCCache(x + Fresh(i), 0) : i \in 1..2};
      {TLCCache(x + i, 0) : i \in 1..2}`,
    4: list`
      {${DRAW} : i \in 1..4}; {Fresh(0) : i \in 1..4}; {LET d == ${DRAW} IN d : i \in 1..4};
      {{Fresh(x) : j \in {0}} : i \in 1..4}`,
  };
  const sizes = fill(["Cardinality(?)"], Object.values(counts).flat());
  const expected = Object.entries(counts).flatMap(([count, sets]) => sets.map(() => count));
  const { spec } = space.modelOf([], [...sizes, "<<One, Other, Cached(x), Cached(x + 5)>>"]);
  const drawn = new Set<string>();
  for (const mode of [PLAIN, MEMOISED, SCRATCH]) {
    vi.stubEnv("EVERYSTEP_FORCE", mode.forced ?? "");
    const run = new Run(space, spec, mode);
    const codeOf = (at: number) => run.machine.evaluator.value(run.formula(at));
    const codes = sizes.map((_, at) => codeOf(at));
    run.forEachState(() => expect(codes.map((code) => run.textOf(code()))).toEqual(expected));
    run.forEachState(() => drawn.add(run.textOf(codeOf(sizes.length)())));
  }
  expect(drawn.size).toBe(3);
});

test("registers are read again in each use, and written once", () => {
  const units = String.raw`
    Read == TLCGet(1)  Bump == TLCSet(1, Read + 1)  Reads[i \in 0..1] == IF i = 0 THEN Read ELSE Reads[0]
    RECURSIVE Late(_, _)  Late(e, n) == IF n = 0 THEN e ELSE IF Bump THEN Late(e, n - 1) ELSE 0`;
  const space = new Space({ variables: { x: "0..2" }, extended: "TLCExt", units });
  const actions = fill(
    ["TLCSet(1, x) /\\ ? MEANS ?"],
    list`
      Bump /\ Bump /\ x' = Read MEANS x' = x + 2; x' = Reads[1] MEANS x' = x;
      x' = Late(Read + 0, 2) MEANS x' = x + 2; \E i \in 1..3 : Bump /\ x' = Read MEANS x' \in (x + 1)..(x + 3);
      x' = TLCCache(Read, 0) MEANS x' = 0`,
  );
  inModes(space, space.modelOf(actions).spec, [PLAIN, ON_LOG, SCRATCH], (run) =>
    run.forEachState((state) => {
      const found = run.machine.effects.live(() => run.branches(actions.length));
      expect(found).toEqual(actions.map((action) => space.branchesOf(action)[state]));
    }),
  );
});

test("on a log, a false first guard skips the later cases of its loop", () => {
  // Each evaluation of the guard warns.
  const space = new Space({ variables: { x: "{0}" } });
  const { spec } = space.modelOf(list`\E i \in x..9 : [<<>> EXCEPT ![x] = 0] # <<>> /\ x' = i`);
  const evaluations = [PLAIN, ON_LOG].map((mode) => {
    const run = new Run(space, spec, mode);
    const warn = vi.spyOn(run.machine.evaluator.plainContext().run, "warn");
    run.forEachState(() => expect(run.branches(1)).toEqual([[]]));
    return warn.mock.calls.length;
  });
  expect(evaluations).toEqual([10, 2]);
});

test("a walk draws a successor from a wide set exactly if there is one", () => {
  const space = new Space({ variables: { x: "0..2" } });
  const actions = list`
    x' \in x..299 /\ x' = 299 * x; \E i \in x..299 : x > 0 /\ i % 100 = x /\ x' = i; x' \in x..256 /\ x' < 2;
    \E <<i, j>> \in (x..19) \X (0..19) : i - j = 19 * x /\ x' = i; (\E i \in x..299 : i = 299 * x) /\ x' = 0`;
  const expected = actions.map((action) => space.branchesOf(action));
  const opened = vi.spyOn(Draws.prototype, "open");
  inModes(space, space.modelOf(actions).spec, [PLAIN, MEMOISED], (run) => {
    run.machine.evaluator.wideSets.draws = new Draws();
    run.forEachState((state) => {
      for (const [at, found] of run.branches(actions.length).entries()) {
        const all = present(expected[at]?.[state]);
        expect(all).toEqual(expect.arrayContaining(found));
        expect(found.length, actions[at]).toBe(Math.min(all.length, 1));
      }
    });
  });
  expect(opened).toHaveBeenCalled();
});

test("each branch has the definitions that contain its whole step, and the values that it has chosen", () => {
  const units = String.raw`Put(n) == x' = n /\ y' = y  Half(n) == x' = n  Via(n) == Put(n + 1)`;
  const cases: Record<string, string[]> = {
    "Put(i) \\/ Via(i)": ["Put(1) i=1", "Put(2) Via(1) i=1"],
    "i > 0 /\\ Put(i)": ["Put(1) i=1"],
    "i > 0 => Put(i)": ["Put(1) i=1"],
    "IF i = 0 THEN Put(0) ELSE Via(0)": ["Put(1) Via(0) i=1"],
    "Half(i) /\\ y' = y": ["i=1"],
    "\\E j \\in 2..3 : Put(j)": ["Put(2) i=1 j=2", "Put(3) i=1 j=3"],
    "\\A k \\in 2..3 : \\E j \\in {k} : x' = 0 /\\ (k = 3 => Put(0))": ["i=1 j=2 j=3"],
  };
  const model = new Space({ ...GRID.options, units }).modelOf(fill(["\\E i \\in {x} : ?"], Object.keys(cases)));
  const engine = tla.engine(model, []);
  const branches = present(engine.calls)().branches(present(engine.stateOf)([1, 0]));
  const found = branches.map((branch) => {
    const calls = branch.calls
      .filter(({ args }) => args.length > 0)
      .map(({ name, args }) => `${name}(${args[0]?.value})`);
    const action = present(branch.calls.find(({ name }) => name.startsWith("Action")));
    const choices = branch.choices(action.name).filter(({ name }) => name !== "n");
    return [...calls.sort(), ...choices.map(({ name, value }) => `${name}=${value}`)].join(" ");
  });
  expect(found).toEqual(Object.values(cases).flat());
  expect(branches.slice(0, 3).map((branch) => branch.describe().name)).toEqual(["Put", "Via", "Action1"]);
});

test.each([false, true])(
  "liveness with effects uses the steps of the search; depth first: %s",
  async (isNewestFirst) => {
    const stepsOf = vi.spyOn(RecordedSystem.prototype, "stepsOf");
    const body = String.raw`VARIABLES x, y
    Init == x = 0 /\ y = ${DRAW}
    Go == x < 2 /\ x' = x + 1 /\ y' = ${DRAW}
    Stop == x = 2 /\ x' = 3 /\ y' = TLCGet("level")
    Next == Go \/ Stop
    Arrives == WF_x(Go) => <>(x = 2)
    Stops == WF_x(Go) => <>(x = 3)
    Ends == WF_x(Go) /\ WF_x(Stop) => <>[](y = 3)
    Goes == WF_x(Go) => []<><<Go>>_x
    Starts == <>ENABLED Go
    Levels == []<>(TLCGet("level") = x + 1)
    Deepens == [][LET level == TLCGet("level") IN level = x + 1 /\ level' = x + 2]_x`;
    const unrefuted = "only one value of `RandomElement` was tried";
    const expected = {
      Arrives: unrefuted,
      Stops: "fails",
      Ends: unrefuted,
      Goes: "fails",
      Starts: unrefuted,
      Levels: unrefuted,
      Deepens: unrefuted,
    };
    const model = modelOf(body, `CHECK_DEADLOCK FALSE PROPERTY ${Object.keys(expected).join(" ")}`, { isNewestFirst });
    const result = await check(model, { continue: true });
    const outcomes = result.claims.map(({ name, status, reason }) => [name, status === "undecided" ? reason : status]);
    expect(Object.fromEntries(outcomes)).toMatchObject(expected);
    expect(result.counts.states).toBe(4);
    expect(stepsOf).toHaveBeenCalled();
  },
);

test.each([
  ["with (k \\in 0..1) { assert k = 0 }", "fails"],
  ["with (j \\in {x}, k \\in 0..1) { await 1 \\div (1 - k) = j }", "fails"],
  ["either { skip } or { assert x = 0 }", "fails"],
  ["await \\E k \\in 0..1 : 1 \\div (1 - k) = 1", "holds"],
  ["either { await x = 0 } or { await x = 1 }", "holds"],
  ["with (k \\in 0..1) { await k > x }", "fails"],
])("a PlusCal step that assigns nothing in `%s` %s", async (statement, status) => {
  const model = modelOf(`(* --algorithm A { variable x = 1; { L: ${statement} } } *)`, "");
  expect((await check(model, { engine: "reference" })).status).toBe(status);
});

test("liveness is undecided if a step predicate draws outside `Next`", async () => {
  const body = String.raw`VARIABLE x  Init == x = 0  Next == x = 0 /\ x' = ${DRAW}  Again == []<><<x' # ${DRAW}>>_x`;
  const result = await check(modelOf(body, "CHECK_DEADLOCK FALSE PROPERTY Again"));
  expect(statuses(result).Again).toBe("undecided");
});

test.each(["reference", "generated"] as const)("the %s engine reads files and the environment", async (engine) => {
  const files: Record<string, string> = { "1.json": "[3]", "2.json": "[4, 5]" };
  const host = { read: (path: string) => files[path], write: () => true, environment: () => ({ LAST: "2.json" }) };
  const units = 'First == JsonDeserialize("1.json")  Read(name) == JsonDeserialize(name)  Offset == RandomElement({1})';
  const space = new Space({ variables: { x: "{0}" }, extended: "Json, IOUtils", units });
  const actions = list`x = 0 /\ x' = First[1]; x = 3 /\ (\E i \in 1..2 : x' = Read(IOEnv.LAST)[i] + Offset)`;
  const claims = list`x \in {0, 3, 5, 6} /\ "LAST" \in DOMAIN IOEnv; x # 6`;
  const model = space.modelOf(actions, claims, claimsOf("INVARIANT", claims), { host });
  const result = await check(model, { engine, continue: true });
  expect(result).toMatchObject({ engine: { name: engine }, counts: { states: 4, steps: 3 } });
  expect(statuses(result)).toMatchObject({ Formula0: "holds", Formula1: "fails" });
});
