import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { InternalOptions } from "../../src/check/options.js";
import { strictStatusOf } from "../../src/check/report/remarks/levels.js";
import { remarksOf } from "../../src/check/report/remarks/remarks.js";
import { TemporalClaims } from "../../src/check/temporal/claims.js";
import { present } from "../../src/core/base/present.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { checkFile } from "../../src/node/check-file.js";
import type { Snapshot } from "../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../support/checkpoints.js";
import { useCountingClock } from "../support/clock.js";
import { temporaryFolder } from "../support/files.js";
import { byGroup } from "../support/remarks.js";
import { formatVerdictLines } from "../support/reports.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

const RACE = "release()  leads := false";
const NO_RACE = "leads := false  release()";
const ENDLESS = "var n: 0..2000000000 = 0  action Tick { n += 1 }";
const COUNTER = "var n: 0..60 = 0  fair action Tick { when n < 60  n += 1 }";

const leader = (work: string, rest = "", isActive = "P(i).leads") => `spec Leader
var lock: bool = false
procedure acquire() { a: when not lock  lock := true }
procedure release() { r: lock := false }
process P(i in 1..2) { var leads: bool = false  s: acquire()  leads := true  w: ${work}  idle: skip }
def active(i) = ${isActive}
invariant One: not (active(1) and active(2))
${rest}`;

const store = (rest: string) => `spec Store
var cache: bool = false
var acked: bool = false
process S { c: skip  w: cache := true  acked := true  on crash { cache := false  goto c } }
invariant Durable: acked => cache
${rest}`;

const RETRIES = `spec Retries
type Reply = ok | unknown
var cell: 0..1 = 0
var tries: 0..60 = 0
procedure write(): Reply { put: either { cell := 1  return ok } or { return unknown } }
procedure read(): 0..1 { get: return cell }
fair process User { again: while tries < 60 { tries += 1  write() }  look: read() }
invariant Patient: User at done => tries == 60
linearizable Register from r: 0..1 = 0 { write() becomes 1 returns ok pending unknown, read() returns r }`;

const strictOf = (result: CheckResult) => strictStatusOf(remarksOf(result));

/** Interrupts a check as soon as its first search has ended. */
function interruptingLater(): InternalOptions {
  const controller = new AbortController();
  return { signal: controller.signal, onDecided: () => controller.abort() };
}

describe("a later search that does not finish", () => {
  it("is open at each limit of the caller, and the status stays", async () => {
    const model = modelOf(leader(NO_RACE));
    const whole = await check(model);
    expect(strictOf(whole)).toBe("holds");
    const { states, depth } = whole.counts;
    for (const options of [{ maxStates: states }, { maxDepth: depth + 1 }, interruptingLater()]) {
      const result = await check(model, options);
      expect([result.status, strictOf(result)]).toEqual(["holds", "incomplete"]);
      const verdict = formatVerdictLines(result, plain).join("\n");
      expect(verdict.match(/that search was|did not finish/g)).toEqual(["that search was"]);
    }
  });

  it.each([leader(NO_RACE), RETRIES])("is open if it never returns: %#", async (text) => {
    const provisional: CheckResult[] = [];
    const options: InternalOptions = { onProvisional: (result) => provisional.push(result) };
    await check(modelOf(text), options);
    expect(provisional.map(strictOf)).toEqual(["incomplete"]);
  });

  it("is only a caveat if it is about crashes", async () => {
    const result = await check(modelOf(store("")), interruptingLater());
    expect([byGroup(result).caveats[0]?.details?.cut?.kind, strictOf(result)]).toEqual(["interrupted", "holds"]);
  });
});

describe("after a cut-off", () => {
  it.each([{ maxStates: 500 }, { maxDepth: 12 }, { seconds: 3 }])("by %o, variants show failures", async (limit) => {
    useCountingClock(1);
    const codesOf = async (text: string) => {
      const remarks = remarksOf(await check(modelOf(text), { ...limit, engine: "reference" }));
      return remarks.filter(({ level }) => level !== "note").map(({ code }) => code);
    };
    expect(await codesOf(leader(RACE, ENDLESS))).toEqual(["hidden race"]);
    expect(await codesOf(store(ENDLESS))).toEqual(["crash at done"]);
    expect(await codesOf(leader(NO_RACE, ENDLESS))).toEqual([]);
    expect(await codesOf(leader(RACE, ENDLESS, "P(i).leads and P(i) not at {idle, done}"))).toEqual([]);
  });
});

it("a race that an `at` of the next label may excuse is one note, with its trace", async () => {
  const result = await check(modelOf(leader(RACE, "", "P(i).leads and P(i) not at {idle, done}")));
  expect(remarksOf(result)).toMatchObject([{ level: "note", evidence: { claims: [{ name: "One", trace: {} }] } }]);
});

it("a monitor gets the time that the other claims leave", async () => {
  useCountingClock(1);
  const model = modelOf(`spec Count
    procedure add(): bool { a: return true }
    fair process P { next: add()  goto next }
    linearizable Counter from c: int = 0 { add() becomes c + 1 returns c >= 0 }
    property Returns: always eventually P at next`);
  const { claims, cut, seconds } = await check(model, { seconds: 0.6 });
  expect([claims.at(-1)?.status, cut]).toEqual(["holds", { kind: "time", seconds: 0.6 }]);
  expect(seconds).toBeGreaterThanOrEqual(0.6);
});

describe("a check in slices", () => {
  it.each([
    ["`linearizable`", RETRIES],
    ["`linearizable` and a property", `${RETRIES}\nproperty Ends: eventually User at done`],
    ["a variant with labels", leader(NO_RACE, COUNTER)],
    ["a hidden race", leader(RACE, COUNTER)],
    ["a variant with crashes", store(COUNTER)],
  ])("ends with the result of one run, beside %s", async (_, text) => {
    const folder = temporaryFolder();
    const [path, checkpoint] = [join(folder, "a.steps"), join(folder, "a.saved")];
    writeFileSync(path, text);
    const { result: whole } = await checkFile(path, { workers: 1 });
    useCountingClock(10);
    const slices: CheckResult[] = [];
    do slices.push((await checkFile(path, { workers: 1, checkpoint, seconds: 1.5, onNotice() {} })).result);
    while (existsSync(checkpoint) && slices.length < 50);
    expect({ ...slices.pop(), seconds: 0 }).toEqual({ ...whole, seconds: 0 });
    expect(
      slices
        .map(byGroup)
        .some(({ general, caveats }) => general.length > 0 || caveats.some(({ details }) => details?.caveat)),
    ).toBe(true);
    const states = slices.map(({ counts }) => counts.states);
    expect(states).toEqual(states.toSorted((one, other) => one - other));
  });

  it("asks for more time if liveness does not fit into one", async () => {
    const folder = temporaryFolder();
    const [path, checkpoint] = [join(folder, "a.steps"), join(folder, "a.saved")];
    writeFileSync(path, `spec Up\n${COUNTER}\ndone when true\nproperty Ends: eventually n == 60`);
    useCountingClock(10);
    const slice = async () => (await checkFile(path, { workers: 1, checkpoint, seconds: 4, onNotice() {} })).report;
    const endless = vi.spyOn(TemporalClaims.prototype, "decide").mockImplementation(function* () {
      while (true) yield;
    });
    onTestFinished(() => endless.mockRestore());
    expect(await slice()).not.toContain("no further");
    expect(await slice()).toContain("liveness must fit into one run");
    endless.mockRestore();
    expect(await slice()).not.toContain("no further");
    expect(existsSync(checkpoint)).toBe(false);
  });

  async function save(text: string, options: InternalOptions) {
    let saved: Saved | undefined;
    const keep = ({ head, pieces }: Snapshot): void => {
      saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
    };
    const result = await check(modelOf(text), { ...options, keeper: { due: () => false, keep } });
    return { result, from: restored(present(saved)) };
  }

  it("refuses the results of another spec", async () => {
    const { from } = await save(leader(NO_RACE, COUNTER), interruptingLater());
    await expect(check(modelOf(leader(RACE, COUNTER)), { from })).rejects.toThrow("another spec");
  });

  it("continues with a higher limit of states, although variants were searched after the cut-off", async () => {
    useCountingClock(10);
    const model = modelOf(leader(NO_RACE, COUNTER));
    const all: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) =>
      all.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    await check(model, { maxStates: 500, keeper: { due: () => true, keep } });
    expect((await check(model, { from: restored(present(all.at(-1))) })).status).toBe("holds");
  });

  it.each([60, 61])("continues a complete search with its property about %i", async (goal) => {
    const text = `spec Up\n${COUNTER}\ndone when true\nproperty Ends: eventually n >= ${goal}`;
    const { result, from } = await save(text, { isSavedAtEnd: true, continue: true });
    expect(from.head.search.next).toBe(result.counts.states);
    expect({ ...(await check(modelOf(text), { from, continue: true })), seconds: 0 }).toEqual({
      ...result,
      seconds: 0,
    });
  });
});
