import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatBlocked } from "../../../../src/check/report/blocked-steps.js";
import { present } from "../../../../src/core/base/present.js";
import { SYNC_TEXT } from "../../../../src/core/language/modules/sync.js";
import { check, compile, remarksOf } from "../../../../src/index.js";
import { createFileReader } from "../../../../src/node/files.js";
import { createLanguageService } from "../../../../src/tools/editor/service.js";
import { temporaryFolder } from "../../../support/files.js";

const HEAD = 'spec S\nimport "sync.steps"\n';
const OBJECTS = `var l: Lock = newLock  var s: Semaphore = weakSemaphore(0)  var c: Condition = newCondition
  var m: Monitor = newMonitor  var q: MonitorCondition = newMonitorCondition\n`;
const ALONE = `${HEAD}var s: Semaphore = weakSemaphore(1)
process P { a: semWait(s, 1)  semSignal(s) }
invariant Binary: s.permits <= 1`;

function resultOf(body: string) {
  const { model, diagnostics } = compile(HEAD + body);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return check(model, { continue: true });
}

async function failuresOf(body: string): Promise<string[]> {
  const { claims, faults } = await resultOf(body);
  const failed = claims.filter(({ status }) => status !== "holds");
  return [...faults.map(({ fault }) => fault.message), ...failed.map(({ name }) => name)];
}

describe("the import of sync.steps", () => {
  function compileBeside(own: string | undefined, text: string) {
    const folder = temporaryFolder();
    if (own !== undefined) writeFileSync(join(folder, "sync.steps"), own);
    return compile(text, { read: createFileReader(join(folder, "s.steps"), undefined) });
  }

  it("is recorded for saved runs and other threads", () => {
    expect(compileBeside(undefined, ALONE).model?.tree.files).toEqual([{ path: "sync.steps", text: SYNC_TEXT }]);
  });

  it("prefers the user's file, even an unreadable one", () => {
    const text = `${HEAD}var x: bool = Mine\naction A { x := not x }`;
    expect(compileBeside("spec Own\nconst Mine = true", text).model).toBeDefined();
    expect(compileBeside("\0", ALONE).diagnostics).toMatchObject([{ code: "E0227" }]);
  });

  it("does not replace a missing file of another folder", () => {
    expect(compileBeside(undefined, ALONE.replace("sync", "lib/sync")).diagnostics).toMatchObject([{ code: "E0227" }]);
  });

  it("adds no warning or remark", async () => {
    const { model, diagnostics } = compile(ALONE, { atomicity: true });
    expect(diagnostics).toEqual([]);
    expect(remarksOf(await check(present(model)))).toEqual([]);
  });

  it("has help in the editor, but no link to a missing file", () => {
    const [service, uri, call] = [createLanguageService(), "file:///s.steps", { line: 3, character: 17 }];
    service.open(uri, ALONE);
    expect(service.diagnostics(uri)).toEqual([]);
    expect(JSON.stringify(service.hover(uri, call))).toContain("takes a permit");
    expect(service.references(uri, call)).toHaveLength(1);
    expect(service.rename(uri, call, "down")).toHaveProperty("refused");
    expect(service.definition(uri, call)).toBeUndefined();
    expect(service.links(uri)).toEqual([]);
  });
});

describe("the procedures of sync.steps", () => {
  it.each([
    ["weak", 2, []],
    ["weak", 3, ["Served"]],
    ["strong", 3, []],
  ])("a %s semaphore for %i threads fails %j", async (kind, threads, failures) => {
    const body = `var s: Semaphore = ${kind}Semaphore(1)
      fair process T(i in 1..${threads}) { ask: skip  semWait(s, i)  cs: skip  semSignal(s)  goto ask }
      invariant Mutex: not (T(1) at cs and T(2) at cs)
      property Served: T(1) at ask ~> T(1) at cs`;
    expect(await failuresOf(body)).toEqual(failures);
  });

  it.each([
    ["condBroadcast", []],
    ["condSignal", ["deadlock"]],
  ])("%s for two waiters fails %j", async (wake, failures) => {
    const body = `${OBJECTS}process T(i in 1..2) { a: mutexLock(l, i)  condWait(c, l, i)  mutexUnlock(l, i) }
      process W { a: when size(c.waiters) == 2  ${wake}(c) }`;
    expect(await failuresOf(body)).toEqual(failures);
  });

  it("mutexTryLock lets one thread in, and never waits", async () => {
    const body = `${OBJECTS}process T(i in 1..2) { var ok: bool = false  a: ok := mutexTryLock(l, i) }
      invariant One: T(1) at done and T(2) at done => T(1).ok != T(2).ok`;
    expect(await failuresOf(body)).toEqual([]);
  });

  it("a monitor runs the waiter, then the signaller, then a newcomer", async () => {
    const body = `${OBJECTS}var log: seq of int = []
      process T(i in 1..3) {
        a: when i == 1 or (i == 2 and q.waiters != []) or 2 in m.entered or len(log) == 2
           monitorEnter(m, i)
           if i == 1 { monitorWait(q, m, i) } else { monitorSignal(q, m, i) }
        b: log := append(log, i)  monitorLeave(m, i)
      }
      invariant InOrder: len(log) == 3 => log == [1, 2, 3]`;
    expect(await failuresOf(body)).toEqual([]);
  });

  it.each([
    ["mutexLock(l, 1)", "when l.owner == 1  mutexUnlock(l, 2)", "thread 2 unlocks a lock that it does not hold"],
    ["mutexLock(l, 1)", "mutexLock(l, 1)", "two threads use the number 1"],
    ["semWait(s, 1)", "when s.waiters != []  semSignal(s)  semWait(s, 1)", "two threads use the number 1"],
    ["condWait(c, l, 1)", "skip", "waits without holding the lock"],
    ["monitorEnter(m, 1)  monitorWait(q, m, 1)", "when q.waiters != []  monitorEnter(m, 1)", "two threads use"],
    ["monitorSignal(q, m, 1)", "skip", "signals outside the monitor"],
  ])("`%s` beside `%s` is a misuse", async (one, other, message) => {
    const { faults } = await resultOf(`${OBJECTS}process A { a: ${one} }\nprocess B { a: ${other} }`);
    expect(JSON.stringify(faults[0]?.fault)).toContain(message);
  });
});

describe("a deadlock", () => {
  const LOCKS = `var busy: 1..2 -> bool = [_: true]
    def Take(var flag) { when not flag  flag := true }
    procedure lock(var held: bool) { get: when not held  held := true }
    procedure nested(var outer: bool) { get: Take(outer) }\n`;

  it.each([
    ["process P { a: lock(busy[2]) }", ["P at lock.get, line 5: when not busy[2] — busy[2] is true"]],
    ["process P { a: nested(busy[1]) }", ["P at nested.get, line 4: when not busy[1] — busy[1] is true"]],
    [
      "action A(i in 1..2) { Take(busy[i]) }",
      ["A(1), line 4: when not flag — busy[1] is true", "A(2), line 4: when not flag — busy[2] is true"],
    ],
    [
      "var ls: 1..2 -> Lock = [_: {owner: 7}]  process P(i in {1}) { a: mutexLock(ls[i + 1], i) }",
      ["P(1) at mutexLock.acquire, line 7: mutexLock(ls[2], 1) — ls[2] is {owner: 7}"],
    ],
  ])("names the argument in `%s`", async (steps, lines) => {
    const { claims } = await resultOf(LOCKS + steps);
    expect(formatBlocked(claims[0]?.waits ?? [])).toEqual(lines);
  });
});

// Before this hash changes, every comparison with `SYNC_TEXT` must also accept the released text.
it("keeps the text by which saved runs and checkpoints recognise the built-in file", () => {
  expect(createHash("sha256").update(SYNC_TEXT).digest("hex")).toBe(
    "bfea30e8c231251e1b578e9b87f2c118873ec7db5912bacaa619158338db7994",
  );
});
