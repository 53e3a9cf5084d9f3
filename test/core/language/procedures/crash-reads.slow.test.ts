import { expect, test } from "vitest";
import { check } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* `on crash` reads the values at the crash, however the lowering keeps them. */

useSmallBatches();

const CALLERS = [
  "write(1)  write(2)  write(3)",
  "for k in Block { write(k) }",
  "for k in [1, 2, 3] { outer(k) }",
  "for k in Block { next := k  outer(next) }",
  "for k in Block { next := k  write(next) }",
  "write(1)  next := 2  write(next)  outer(3)",
];

function specOf(calls: string, recovery: string): string {
  return `spec S
    type Block = 1..3
    var written: 0..3 = 0
    var seen: 0..3 = 0
    def current(n: int): int = if n == 0 then P.write.b else current(n - 1)
    def note(var into: 0..3) { into := P.write.b }
    procedure write(b: Block) {
      var copy: Block = b
      put: if seen == 0 { written := b }
    }
    procedure outer(c: Block) { write(c) }
    procedure report(r: Block) { tell: seen := r }
    process P {
      var next: Block = 1
      start: ${calls}
      end: skip
      on crash { when seen == 0 and P at write  ${recovery}  goto done }
    }
    invariant Exact: seen in {0, written + 1}
    reachable Last: seen == 3`;
}

test.each([
  "seen := P.write.b",
  "seen := P.write.copy",
  "when P.write.b == 3  seen := 3",
  "seen := current(2)",
  "note(seen)",
  "var t = 0  for k in Block { if k == P.write.b { t := k  break } }  seen := t",
  "report(P.write.b)",
  "seen := P.write.b  write(P.write.copy)",
  "for k in Block { assert k == 1  report(P.write.b)  break }",
  "for k in Block { if seen == 0 { break }  scan: skip }  seen := P.write.b",
  "for k in Block { if k == 1 { seen := current(0) }  scan: skip }",
  "for k in Block when k == P.write.b { report(k) }",
  "for k in 1..P.write.b { scan: if k > written { report(k) } }",
])("on crash { %s }", async (recovery) => {
  for (const [at, calls] of CALLERS.entries()) {
    const engine = at === 1 ? "generated" : "reference";
    const { status } = await check(modelOf(specOf(calls, recovery)), { engine, reduce: at % 2 === 1 });
    expect(status, calls).toBe("holds");
  }
});

test.each(["reference", "generated"] as const)("symmetric names of all members, in the %s engine", async (engine) => {
  const model = modelOf(`spec S
    type Id = symmetric 2
    var target: Id -> Id? = [_: none]
    procedure ask(i: Id, peer: Id) { wait: target[i] := none }
    process P(i in Id) {
      start: pick other in Id { target[i] := other  for k in [other] { ask(i, k)  next: skip } }
      end: skip
      on crash {
        for k in [i] {
          assert k == i and P(k).ask.peer == target[i]
          assert forall j in Id: P(j).ask.peer == target[j]
          target[i] := none
          scan: assert k == i
        }
        goto start
      }
    }`);
  expect((await check(model, { engine })).status).toBe("holds");
});

test("a procedure that the block calls reads the lost calls, and begins with blank locals", async () => {
  const model = modelOf(`spec S
    procedure get(): 1..2 { load: return 2 }
    procedure work() { var v: 1..2 = get()  use: skip }
    procedure repair() { var lost: 1..2 = P.work.v  fix: assert lost == 2 }
    process P {
      start: work()
      end: skip
      on crash { when P.work.v == 2  either { work() } or { repair() }  goto done }
    }
    invariant Blank: P.work.v == 2 => P at work.use
    reachable Repaired: P at repair`);
  expect((await check(model)).status).toBe("holds");
});

async function lastStepOf(text: string) {
  const { claims } = await check(modelOf(text), { engine: "reference" });
  return claims.find(({ name }) => name === "Last")?.trace?.states.at(-1)?.step;
}

test.each(CALLERS)("the sentence of a crash has the lost value: %s", async (calls) => {
  const text = specOf(calls, "seen := written + 1").replace("on crash", 'on crash says "tears {P.write.b}"');
  expect(await lastStepOf(text)).toMatchObject({ says: "tears 3" });
});

test("a trace shows the new element of a loop that shares its cell with a lost one", async () => {
  const recovery = 'for k in Block { seen := P.write.b  either says "scans {k}" { report(k)  break } or { scan: } }';
  const step = await lastStepOf(specOf("for k in Block { write(k) }", recovery));
  expect(step).toMatchObject({ says: "scans 1", calls: [{ arguments: [{ value: 1 }] }] });
});

test.each([
  ["P.work.owns", true],
  ["P.work.owns or P at work", false],
])("a crash between a return and an assignment matters to `if %s`: %s", async (condition, expected) => {
  const model = modelOf(`spec S
    var locked: bool = false
    procedure lock() { take: locked := true }
    procedure work() {
      var owns: bool = false
      begin: lock()  owns := true
      free: locked := false
    }
    process P { start: work()  end: skip  on crash { if ${condition} { locked := false }  goto done } }
    invariant Freed: P at {end, done} => not locked`);
  const { status, caveats } = byGroup(await check(model));
  expect([status, caveats.some(({ code }) => code.startsWith("hidden race"))]).toEqual(["holds", expected]);
});
