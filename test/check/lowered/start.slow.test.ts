import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { LoweredGuard } from "../../../src/check/lowered/guard.js";
import { isError } from "../../../src/core/base/diagnostic.js";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import type { EmitTarget } from "../../../src/speed/abi/abi.js";
import { stepLogSizes } from "../../../src/speed/search/packed/step-log.js";
import { Instance } from "../../../src/speed/search/runtime/instance.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { costlyConstants } from "../../../src/tla/evaluate/costly-constants.js";
import { nativeOf } from "../../../src/tla/library/index.js";
import { compiledConstant } from "../../../src/tla/lower/interned/compiled-constant.js";
import { OPERATIONS } from "../../../src/tla/lower/interned/library.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { ReadyThreads } from "../../support/threads.js";
import { comparable, compiled, modelOf } from "../../tla/packed/modules.js";
import { CODES, checkForced, checkSwitched } from "./both.js";

/* Searches that run on interned code from their first state. */

useSmallBatches();

const lowering = present(tla.evaluating?.lowering);
const { compile } = tla;
const OPEN = "CHECK_DEADLOCK FALSE";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Checks with the result of the evaluator. Returns the modules that were written for the spec, in their order. */
async function start(body: string, config = OPEN) {
  const whole = config.startsWith("SPECIFICATION") ? { config: { name: "M.cfg", text: config } } : {};
  const expected = await checkSwitched("OFF", modelOf(body, config, whole));
  const modules: string[] = [];
  const noting =
    <T>(name: string, write: (target: EmitTarget) => T) =>
    (target: EmitTarget): T => {
      modules.push(name);
      return write(target);
    };
  const spies = [
    vi.spyOn(tla, "compile").mockImplementation((...given) => {
      const hosted = compile(...given);
      return { ...hosted, write: noting("evaluator", hosted.write) };
    }),
    vi.spyOn(present(tla.evaluating), "lowering").mockImplementation((model, claims, limits) => {
      const real = lowering(model, claims, limits);
      const lowered = real.lower();
      const { write, writeInitial, statePredicates } = lowered.compiled;
      Object.assign(lowered.compiled, {
        write: noting(limits.isInterned ? "interned" : "unrolled", write),
        writeInitial:
          writeInitial && noting("Init", (target) => withWrongInit(model as TlaModel, () => writeInitial(target))),
        statePredicates: (...given: Parameters<NonNullable<typeof statePredicates>>) => {
          const graph = present(statePredicates)(...given);
          return { ...graph, write: noting("graph", graph.write) };
        },
      });
      return Object.assign(real, { lower: () => lowered });
    }),
  ];
  const result = await check(modelOf(body, config, whole));
  for (const spy of spies) spy.mockRestore();
  expect(comparable(result)).toEqual(comparable(expected));
  return { status: result.status, isLowered: result.engine.isLowered === true, modules };
}

/** Plants a fault: while `Init` is compiled, it is the definition `Wrong`. */
function withWrongInit<T>({ machine }: TlaModel, write: () => T): T {
  const [behaviour, wrong] = [present(machine.behaviour), machine.spec.names.get("Wrong")];
  if (wrong?.kind !== "definition") return write();
  const { initial } = behaviour;
  Object.assign(behaviour, { initial: [machine.evaluator.term(wrong.body)] });
  const written = write();
  Object.assign(behaviour, { initial });
  return written;
}

const ring = (size: number, more = "") => String.raw`VARIABLES x, y
  Init == x = 0 /\ y = 0
  Step(k) == x % 3 = k /\ x' = (x + 1) % ${size} /\ y' = y
  Turn == y' = (y + 1) % 8 /\ x' = x
  Next == Turn \/ \E k \in 0..2 : Step(k)
  ${more}`;

const MANY_STARTS = String.raw`VARIABLE x  Init == x \in 1..5000  Next == x' = x  Inv == x # 100`;

describe("a search", () => {
  test("that is long has one module, and one evaluator", async () => {
    const successors = vi.spyOn(Machine.prototype, "successors");
    const model = modelOf(ring(60), OPEN) as TlaModel;
    await check(model);
    expect(new Set(successors.mock.contexts).size).toBe(1);
    expect(await start(ring(60))).toEqual({ status: "holds", isLowered: true, modules: ["interned"] });
  });

  test.each([
    ["is short", ring(6), OPEN],
    ["soon meets a violation", ring(60, "Inv == x < 3"), `${OPEN} INVARIANT Inv`],
    ["has a violation among its first initial states", MANY_STARTS, `${OPEN} INVARIANT Inv`],
    ["soon meets a warning", ring(60, "Inv == [<<1>> EXCEPT ![x] = 2] # <<>>"), `${OPEN} INVARIANT Inv`],
  ])("that %s has only the evaluator", async (_, body, config) => {
    expect((await start(body, config)).modules).toEqual(["evaluator"]);
  });

  test("has no warning of a constant that it never reaches", async () => {
    const body = ring(60, "Inv == x > 99 => [<<1>> EXCEPT ![2] = 2] # <<>>");
    expect((await start(body, `${OPEN} INVARIANT Inv`)).modules).toEqual(["interned"]);
  });

  test("starts the evaluator once its code fails", async () => {
    const body = ring(60, "Inv == x * 20000000 >= 0");
    expect((await start(body, `${OPEN} INVARIANT Inv`)).modules).toEqual(["interned", "evaluator"]);
  });
});

describe("the graph", () => {
  const live = (fairness: string, claim = "[]<>(x = 0)") =>
    ring(60, String.raw`Near == y < 7  Live == ${claim}  Spec == Init /\ [][Next]_<<x, y>> /\ ${fairness}`);
  const CONFIG = "SPECIFICATION Spec PROPERTY Live";

  test.each([
    [String.raw`\A k \in 0..2 : WF_x(Step(k))`, "", "holds"],
    [String.raw`\A k \in 0..1 : WF_x(Step(k))`, "", "fails"],
    [String.raw`\A k \in 0..2 : WF_y(Step(k))`, "", "fails"],
    [String.raw`\A k \in 0..2 : WF_x(y = 3 /\ Step(k))`, "", "fails"],
    [String.raw`WF_y(Turn) /\ \A k \in 0..2 : SF_x(y = 3 /\ Step(k))`, "", "holds"],
    [String.raw`\A k \in 0..2 : WF_x(x % 3 = k /\ x' = (x + 1) % 60 /\ y' = y)`, "", "holds"],
    [String.raw`\A k \in 0..2 : WF_x(x % 3 = k /\ x' = (x + 2) % 60 /\ y' = y)`, "", "holds"],
    [String.raw`\A k \in 0..1 : WF_x(Step(k))`, "CONSTRAINT Near", "fails"],
  ])("is recorded by the search, with %s %s", async (fairness, more, status) => {
    expect(await start(live(fairness), `${CONFIG} ${more}`)).toEqual({
      status,
      isLowered: true,
      modules: ["interned"],
    });
  });

  test.each(CODES)("has the truths in a state outside the constraint, with %s", async (code) => {
    const body = live("TRUE", "[](y = 0 => ~<>(y = 7))");
    const config = { name: "M.cfg", text: `${CONFIG} CONSTRAINT Near` };
    const { status, engine } = await checkForced(() => modelOf(body, "", { config }), {}, code);
    expect([status, engine.isLowered]).toEqual(["fails", true]);
  });

  test("has the error of a guard of fairness that no step depends on", async () => {
    const body = live(String.raw`WF_x(10 \div (59 - x) >= 0 /\ Step(0))`);
    expect(await start(body, CONFIG)).toMatchObject({ status: "fails", isLowered: false });
  });

  test("gets a module of its own for the states that the log has no room for", async () => {
    const { worker } = stepLogSizes;
    onTestFinished(() => void Object.assign(stepLogSizes, { worker }));
    stepLogSizes.worker = 200;
    const { modules, status } = await start(live(String.raw`\A k \in 0..2 : WF_x(Step(k))`), CONFIG);
    expect([status, modules]).toEqual(["holds", ["interned", "graph"]]);
  });
});

describe("`Init`", () => {
  const table = (init: string, inv = "TRUE") => String.raw`VARIABLES f, n
    Init == ${init}
    Next == n = 0 /\ n' = 1 /\ f' = f
    Inv == ${inv}
    Spec == Init /\ [][Next]_<<f, n>>`;
  const ALL = String.raw`f \in [1..6 -> 0..3] /\ n = 0`;
  const CONFIG = `${OPEN} INVARIANT Inv`;

  test.each([
    [ALL, "TRUE", "holds"],
    [String.raw`n = 0 /\ f \in {g \in [1..7 -> 0..3] : g[1] < g[7]}`, "TRUE", "holds"],
    [String.raw`\E a, b \in 1..50 : f = <<a, b>> /\ (n = 0 \/ n = a)`, "TRUE", "holds"],
    [ALL, "f # <<3, 3, 3, 3, 3, 2>>", "fails"],
  ])("is compiled if it has many states: %s", async (init, inv, status) => {
    expect(await start(table(init, inv), CONFIG)).toEqual({ status, isLowered: true, modules: ["interned", "Init"] });
  });

  test("has no warning of a constant that it never reaches", async () => {
    const init = String.raw`${ALL} /\ (f[1] > 9 => [<<1>> EXCEPT ![2] = 2] # <<>>)`;
    expect(await start(table(init), CONFIG)).toMatchObject({ status: "holds" });
  });

  test("leaves a late error to the evaluator", async () => {
    const init = String.raw`${ALL} /\ (f = <<3, 1, 2, 0, 2, 1>> => f[7] = 0)`;
    expect(await start(table(init), CONFIG)).toMatchObject({ status: "fails", isLowered: false });
  });

  test.each([
    ["the last state", String.raw`f # [a \in 1..3 |-> 15]`],
    ["a sixteenth of the states, all of them late", "f[1] # 14"],
    ["every sixteenth state", "f[3] # 7"],
  ])("has a guard that notices if its code misses %s", async (_, condition) => {
    const body = String.raw`${table(String.raw`f \in [1..3 -> 0..15] /\ n = 0`)}
      Wrong == Init /\ ${condition}`;
    expect((await start(body, CONFIG)).modules.slice(0, 3)).toEqual(["interned", "Init", "evaluator"]);
  });
});

describe("the guard", () => {
  /** Returns the samples of a chain of 600 states, each of which has a loop of some length. */
  async function samplesOf(length: number, width = 1): Promise<number> {
    const onSample = vi.spyOn(LoweredGuard.prototype, "onSample").mockClear();
    const body = String.raw`VARIABLES n, k
      Init == n = 1 /\ k \in 1..${width}
      Next == n < 600 /\ n' = n + 1 /\ k' = k /\ \A i \in 1..${length} : i + n > 0`;
    expect((await checkSwitched("FORCE", modelOf(body, OPEN), {}, "interning")).engine.isLowered).toBe(true);
    return onSample.mock.calls.length;
  }

  test("has a state of each level of a cheap search", async () => {
    expect(await samplesOf(10)).toBeGreaterThanOrEqual(600);
  });

  test("has a share of the levels of a costly one that is narrow", async () => {
    expect(await samplesOf(20_000)).toSatisfy((count: number) => count > 50 && count < 80);
  });

  test("has each level of a costly one that is wide", async () => {
    expect(await samplesOf(2000, 64)).toBeGreaterThanOrEqual(600);
  });
});

describe("interned code", () => {
  test("asks once for each set of arguments", async () => {
    const run = vi.spyOn(present(nativeOf("TLC", "ToString")), "run");
    vi.spyOn(LoweredGuard.prototype, "onSample").mockImplementation(() => {});
    const model = modelOf(ring(60, 'Inv == ToString(<<y>>) # "9"'), `${OPEN} INVARIANT Inv`);
    const { engine, counts } = await checkSwitched("FORCE", model, {}, "interning");
    expect([engine.isLowered, counts.states, run.mock.calls.length]).toEqual([true, 480, 8]);
  });

  test("asks in each thread, and their strings are the same", async () => {
    const own = new ReadyThreads();
    const threads = Object.assign(new ReadyThreads(), { fork: () => own });
    onTestFinished(() => [own, threads].forEach((each) => void each.end()));
    const body = String.raw`VARIABLES a, b
      Init == a \in {ToString(<<i>>) : i \in 1..100} /\ b = ""
      Next == \E i \in 1..200 : b = "" /\ b' = ToString(<<i % 100>>) \o "." /\ a' = a`;
    const options = { workers: 2, threads };
    const { counts, engine } = await checkSwitched("FORCE", modelOf(body, OPEN), options, "interning");
    expect([counts.states, engine.isLowered, own.started]).toEqual([10_100, true, 1]);
  });

  test("has the representatives of the evaluator for computed strings", async () => {
    const body = String.raw`CONSTANT P VARIABLE names
      Perms == Permutations(P)
      Init == names = [p \in P |-> ""]
      Next == \E p \in P, c \in {"q", "r"} : Len(names[p]) < 3 /\ names' = [names EXCEPT ![p] = @ \o c]`;
    const { isLowered } = await start(body, `${OPEN} CONSTANT P = {a, b, c} SYMMETRY Perms`);
    expect(isLowered).toBe(true);
  });

  test("frees its temporary values", async () => {
    const body = String.raw`VARIABLE n
      Init == n = 1
      Next == n < 3000 /\ n' = n + 1 /\ Cardinality({[j \in 1..100 |-> n * 100 + i + j] : i \in 1..100}) = 100`;
    const heapEnd = vi.spyOn(Instance.prototype, "heapEnd", "get");
    await checkSwitched("FORCE", modelOf(body, OPEN), {}, "interning");
    const ends = heapEnd.mock.results.map(({ value }) => value as number);
    // All these functions together have 120 MB.
    expect(Math.max(...ends) - present(ends[0])).toBeLessThan(2 ** 22);
  });
});

describe("a costly assumption", () => {
  const assuming = (condition: string) => String.raw`ASSUME \A r \in SUBSET (1..14) : ${condition}
    VARIABLE x  Init == x = 0  Next == x' = x`;
  const SUMS = String.raw`Cardinality({a + b : a, b \in r}) >= Cardinality(r)`;

  /** Returns its errors, and for each attempt whether compiled code had the result. */
  function decide(condition: string, body = assuming(condition)) {
    const attempts: boolean[] = [];
    const noting: typeof compiledConstant = (...given) => {
      const value = compiledConstant(...given);
      attempts.push(value !== undefined);
      return value;
    };
    // Loading a module sets the compiler.
    Object.defineProperty(costlyConstants, "compile", { get: () => noting, set: () => {}, configurable: true });
    onTestFinished(
      () => void Object.defineProperty(costlyConstants, "compile", { value: compiledConstant, writable: true }),
    );
    const { diagnostics } = compiled(body, OPEN);
    return { errors: diagnostics.filter(isError).map(({ message }) => message), attempts };
  }

  test("leaves a large table in it to the evaluator", () => {
    const { errors, attempts } = decide(
      "",
      String.raw`ASSUME {<<i, i + 1>> : i \in 1..250000} # {}
      VARIABLE x  Init == x = 0  Next == x' = x`,
    );
    expect([errors, attempts]).toEqual([[], []]);
  });

  test("is decided by compiled code", () => {
    expect(decide(SUMS)).toEqual({ errors: [], attempts: [true] });
  });

  test.each([
    ["is false", String.raw`${SUMS} /\ r # 2..14`],
    ["has an error", String.raw`${SUMS} /\ 1 \div (13 - Cardinality(r)) >= 0`],
  ])("that %s late has the message of the evaluator", (_, condition) => {
    const { errors } = decide(condition);
    vi.stubEnv("EVERYSTEP_OFF", "constant-code");
    expect([errors.length, errors]).toEqual([1, decide(condition).errors]);
  });

  test("is left to the evaluator if that disagrees about a part", () => {
    const name = "FiniteSets!Cardinality";
    const right = OPERATIONS[name];
    onTestFinished(() => void Object.assign(OPERATIONS, { [name]: right }));
    // Each set now has one element.
    Object.assign(OPERATIONS, { [name]: () => 3 });
    const { errors, attempts } = decide(String.raw`${SUMS} /\ \A k \in {13} : \E j \in {k} : Cardinality(r) < j`);
    expect([errors.length, attempts[0]]).toEqual([1, false]);
  });
});
