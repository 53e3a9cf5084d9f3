import { describe, expect, it, vi } from "vitest";
import { listShownNotes } from "../../src/check/report/unchecked-claims.js";
import { meter } from "../../src/core/base/meter.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { subjectOf } from "../../src/core/contracts/remark.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { checkThenWalk } from "../support/random-runs.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

function tlaModel(body: string, entries = "", onPrint?: (text: string) => void): Outline {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n${body}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next ${entries}` };
  return present(compileTla(text, { name: "M.tla", config, onPrint }).model);
}

function listGrowing(result: CheckResult): string {
  return listShownNotes(result)
    .flatMap((note) => (note.code === "variable grows" ? subjectOf(note) : []))
    .join(" ");
}

const LIMIT = { maxStates: 100_001 };

/** The search drowns in the values of `noise` before `n` is 10. */
const deep = (guard = "TRUE") => `VARIABLES noise, n
Init == noise = 0 /\\ n = 0
Next == (${guard}) /\\ n' = n + 1 /\\ \\E d \\in 1..5 : noise' = (7 * noise + d) % 99999989
Type == noise \\in 0..99999989
Noise == noise
Small == n < 30
Slow == [][n' < 30]_n
Inside == n < 25
Short == n' < 25`;

describe("runs after a cut-off of TLA+", () => {
  it.each([
    ["INVARIANT Small", "Small"],
    ["PROPERTY Slow", "Slow"],
    ["INVARIANT Small VIEW Noise", "Small"],
  ])("find a deep violation, with its trace: %s", async (entries, failing) => {
    const { status, claims, walks } = await checkThenWalk(tlaModel(deep(), entries), LIMIT);
    expect([status, walks?.checked]).toEqual(["fails", [failing]]);
    expect(claims.find(({ name }) => name === failing)?.trace?.states).toHaveLength(31);
  });

  it("find a deadlock", async () => {
    const { claims } = await checkThenWalk(tlaModel(deep("n < 25")), LIMIT);
    expect(claims[0]).toMatchObject({ kind: "deadlock", status: "fails" });
  });

  it.each([
    ["TRUE", "CONSTRAINT Inside"],
    ["TRUE", "ACTION_CONSTRAINT Short"],
    ["n < 25", "CHECK_DEADLOCK FALSE"],
  ])("end where the model does: %s, %s", async (guard, entries) => {
    const { status, walks } = await checkThenWalk(tlaModel(deep(guard), `INVARIANT Small ${entries}`), LIMIT);
    expect([status, walks?.endWithin]).toEqual(["incomplete", 25]);
  });

  it("see a counter that can repeat, beside a large table", async () => {
    const body = String.raw`VARIABLES table, n, phase, noise, done
      Init == table = [i \in 1..370 |-> [j \in 1..370 |-> FALSE]] /\ n = 0 /\ phase = 0 /\ noise = 0 /\ done = FALSE
      Begin == phase < 8 /\ phase' = phase + 1 /\ UNCHANGED <<n, done>> /\ \E v \in 0..5 : noise' = 6 * noise + v
      Retry == phase = 8 /\ n' = n + 1 /\ done' \in BOOLEAN /\ UNCHANGED <<phase, noise>>
      Next == ~done /\ UNCHANGED table /\ (Begin \/ Retry)
      Blank == ~table[1][1]
      Early == phase < 9`;
    const model = tlaModel(body, "CONSTRAINT Blank INVARIANT Early CHECK_DEADLOCK FALSE");
    const result = await checkThenWalk(model, LIMIT);
    expect(result.walks?.runs).toBeGreaterThan(0);
    expect([result.walks?.endWithin, listGrowing(result)]).toEqual([undefined, "n"]);
  });

  it.each(["INVARIANT Small", "INVARIANT Type"])("print nothing: %s", async (entries) => {
    const lines: string[] = [];
    const model = tlaModel(deep("n \\notin {1, 20} \\/ PrintT(n)"), entries, (line) => lines.push(line));
    const { walks } = await checkThenWalk(model, LIMIT);
    expect(walks?.steps).toBeGreaterThan(20);
    expect(lines).toEqual(["1", "1", "1", "1", "1"]);
  });

  it.each(["n < 20 \\/ (TLCSet(1, n) /\\ TLCGet(1) = n)", "n < 20 \\/ RandomElement({1, 2}) > 0"])(
    "leave out %s",
    async (guard) => {
      const { status, walks } = await checkThenWalk(tlaModel(deep(guard), "INVARIANT Small"), LIMIT);
      expect([status, walks]).toEqual(["incomplete", undefined]);
    },
  );

  it("check no claim after a small search", async () => {
    const result = await checkThenWalk(tlaModel(deep(), "INVARIANTS Small Type"), { maxStates: 50_000 });
    expect([result.status, result.walks, listGrowing(result)]).toEqual(["incomplete", undefined, "n"]);
  });

  /** Returns a result, and the units of evaluation after its search. The clock makes a jump at each look. */
  async function walkMetered(model: Outline, maxStates: number, jump = 0) {
    let [searched, now] = [0, performance.now()];
    const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += searched > 0 ? jump : 0));
    const onProvisional = (_: CheckResult, seconds = Infinity) => {
      expect(seconds).toBe(Infinity);
      searched ||= meter.spent;
    };
    const result = await checkThenWalk(model, { maxStates, onProvisional }).finally(() => clock.mockRestore());
    return { result, units: meter.spent - searched };
  }

  it.each([
    ["each step costs a multiple of the last", "F(n)"],
    ["one step never ends", "F(99 * (n \\div 400))"],
  ])("end by counted work although %s", async (_, value) => {
    const model = tlaModel(`VARIABLES n, t
RECURSIVE F(_)
F(k) == IF k < 2 THEN 1 ELSE (F(k - 1) + F(k - 2)) % 7
Init == n = 0 /\\ t = 0
Next == n' = n + 1 /\\ t' = ${value}`);
    const { result, units } = await walkMetered(model, 15);
    expect([result.status, listGrowing(result)]).toEqual(["incomplete", "n"]);
    expect(units).toBeLessThan(4_000_000);
  });

  it.each(["OFF", "FORCE"])("find a rare violation, with lowering %s", async (mode) => {
    const streak = `VARIABLES log, run
Init == log = <<>> /\\ run = 0
Next == \\E v \\in 1..4 : log' = Append(log, v) /\\ run' = IF v = 2 THEN run + 1 ELSE 0
Short == Len(log) < 30 \\/ run < 6`;
    vi.stubEnv(`EVERYSTEP_${mode}`, "lowering");
    const checked = checkThenWalk(tlaModel(streak, "INVARIANT Short"), LIMIT);
    const { status, engine, walks } = await checked.finally(() => vi.unstubAllEnvs());
    expect([status, engine.isLowered === true]).toEqual(["fails", mode === "FORCE"]);
    expect(walks).toMatchObject({ runs: 38, steps: 3772 });
  });

  it("lose no step to a costly invariant, and end by counted work if it has no limit", async () => {
    const costing = (passes: string) =>
      tlaModel(`${deep()}\nCostly == n > 20 => \\A i \\in 1..${passes} : (noise + i * n) % 7 < 7`, "INVARIANT Costly");
    const walksOf = async (passes: string) => (await checkThenWalk(costing(passes), LIMIT)).walks;
    const cheap = await walksOf("1");
    expect(cheap?.steps).toBeGreaterThan(8000);
    expect(await walksOf("300")).toEqual(cheap);
    const { result, units } = await walkMetered(costing("(100 * n * n)"), LIMIT.maxStates);
    expect(result.walks?.runs).toBeGreaterThan(4);
    expect(units).toBeLessThan(60_000_000);
  });

  it("are the same under any load, and if the search was lowered", async () => {
    const walksOf = async (jump: number) => (await walkMetered(tlaModel(deep()), 300_000, jump)).result.walks;
    const quick = await walksOf(0);
    expect(quick?.runs).toBeGreaterThan(10);
    expect(await walksOf(10)).toEqual(quick);
    vi.stubEnv("EVERYSTEP_FORCE", "lowering");
    expect(await walksOf(0).finally(() => vi.unstubAllEnvs())).toEqual(quick);
  });
});

describe("the note on growth", () => {
  const batch = `VARIABLES made, phase, work
Init == made = 0 /\\ phase = 0 /\\ work = [w \\in 1..5 |-> 0]
Make == made < 8 /\\ phase' = (phase + 1) % 5 /\\ made' = (IF phase = 4 THEN made + 1 ELSE made) /\\ UNCHANGED work
Next == Make \\/ \\E w \\in 1..5 : work' = [work EXCEPT ![w] = (@ + 1) % 3] /\\ UNCHANGED <<made, phase>>`;
  const queue = (guard: string) => `(* --algorithm A { variable q = <<>>;
process (P \\in 1..4) variable i = 0; { a: while (${guard}) { q := Append(q, self); i := (i + 1) % 10 } }
process (C = 0) { c: while (TRUE) { either skip or { await q # <<>>; q := Tail(q) } } } } *)`;
  const ladder = `VARIABLES rung, laps
Init == rung = 0 /\\ laps = 0
Next == \\/ rung' = (rung + 1) % 60 /\\ laps' = (IF rung = 59 THEN laps + 1 ELSE laps)
        \\/ \\E d \\in 1..9 : rung' = rung \\div (d + 1) /\\ laps' = laps`;
  const late = `VARIABLES t, y
Init == t = 0 /\\ y = 0
Next == t' = (t + 1) % 20 /\\ y' = (IF t = 19 /\\ y < 300 THEN y + 1 ELSE y)`;

  it.each([
    ["a finite, deep model", batch, 9000, ""],
    ["a finite, wide algorithm", queue("i < 9"), 100_001, ""],
    ["an infinite, wide algorithm", queue("TRUE"), 100_001, "q"],
    ["the same after a small search", queue("TRUE"), 20_000, "q"],
    ["a counter that runs never raise", ladder, 1200, "laps"],
    ["a counter that rises at a low rate", late.replace("y < 300", "TRUE"), 1000, "y"],
    ["the same with a bound far beyond the search", late.replace("300", "20"), 300, ""],
  ])("of %s", async (_, body, maxStates, names) => {
    const result = await checkThenWalk(tlaModel(body), { maxStates });
    expect([result.cut?.kind, listGrowing(result)]).toEqual(["max-states", names]);
  });

  it.each([
    ["<<noise, n>>", "n"],
    ["noise", ""],
    ["<<noise, n % 4>>", ""],
  ])("follows the view %s", async (view, names) => {
    const model = tlaModel(`${deep()}\nView == ${view}`, "INVARIANT Type VIEW View");
    expect(listGrowing(await checkThenWalk(model, LIMIT))).toBe(names);
  });
});

describe("the first pause", () => {
  const logOf = (guard: string) =>
    tlaModel(
      `VARIABLE log Init == log = <<>> Next == ${guard} /\\ log' = Append(log, 1) Odd == log = <<2>> => FALSE`,
      "INVARIANT Odd CHECK_DEADLOCK FALSE",
    );
  const history = modelOf("spec History  var log: seq of int = []  action Send { log := append(log, len(log)) }");

  it.each([
    [".steps", history],
    ["TLA+", logOf("TRUE")],
  ])("comes early if the states of %s grow", async (_, model) => {
    const controller = new AbortController();
    const named: string[] = [];
    const onInterim = (interim: CheckResult): void => {
      named.push(listGrowing(interim));
      controller.abort();
    };
    await checkThenWalk(model, { maxStates: 50_000, signal: controller.signal, onInterim });
    expect(named).toEqual(["log"]);
  });

  it("leaves the result of a search that ends", async () => {
    const pauses: CheckResult[] = [];
    const options = { engine: "reference", onInterim: (interim: CheckResult) => pauses.push(interim) } as const;
    const result = await checkThenWalk(logOf("Len(log) < 8000"), options);
    expect(pauses[0]?.walks?.steps).toBeGreaterThan(0);
    expect({ ...result, seconds: 0 }).toEqual({ ...(await check(logOf("Len(log) < 8000"), options)), seconds: 0 });
  });

  it("leaves the output of a constant to the search", async () => {
    const lines: string[] = [];
    const body = `VARIABLES a, b, c
Once == PrintT("late")
Init == a = 0 /\\ b = 0 /\\ c = 0
Next == /\\ a + b + c < 99 /\\ (a + b + c = 98 => Once)
        /\\ \\E d \\in {<<1, 0, 0>>, <<0, 1, 0>>, <<0, 0, 1>>} : a' = a + d[1] /\\ b' = b + d[2] /\\ c' = c + d[3]`;
    const model = tlaModel(body, "CHECK_DEADLOCK FALSE", (line) => lines.push(line));
    const { status } = await checkThenWalk(model, { engine: "reference" });
    expect([status, lines]).toEqual(["holds", ['"late"']]);
  });

  it("has no verdict yet if a view hides a failure, which the search without it then finds", async () => {
    const body = `VARIABLES a, b, hidden
Init == a = 0 /\\ b = 0 /\\ hidden = 0
Next == \\/ a < 400 /\\ a' = a + 1 /\\ UNCHANGED <<b, hidden>>
        \\/ b < 400 /\\ b' = b + 1 /\\ UNCHANGED <<a, hidden>>
        \\/ hidden' = hidden + 1 /\\ UNCHANGED <<a, b>>
View == <<a, b>>
Low == hidden < 5`;
    const statuses: string[] = [];
    const onInterim = ({ status }: CheckResult) => statuses.push(status);
    const result = await checkThenWalk(tlaModel(body, "VIEW View INVARIANT Low"), { engine: "reference", onInterim });
    expect([...statuses, result.status]).toEqual(["incomplete", "fails"]);
    expect(result.claims[1]?.trace?.states).toHaveLength(6);
  });

  it("does not come in a deep search of small states", async () => {
    const pauses: CheckResult[] = [];
    const model = modelOf("spec Count  var n: int = 0  action Up { when n < 100000  n += 1 }  done when true");
    const { status } = await checkThenWalk(model, { onInterim: (interim) => pauses.push(interim) });
    expect([status, pauses]).toEqual(["holds", []]);
  });
});
