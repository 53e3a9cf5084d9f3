import { describe, expect, it } from "vitest";
import { parseBounds } from "../../../src/cli/option-values.js";
import { followRun } from "../../../src/cli/runs/follow-run.js";
import { listLeastBounds } from "../../../src/cli/runs/least-bounds.js";
import { type Bounds, boundOf, formatBounds, listAxes, withBound } from "../../../src/core/base/bounds.js";
import { present } from "../../../src/core/base/present.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { folderWith } from "../../cli/specs.js";
import { everystep } from "../../support/command.js";
import { modelOf } from "../../support/spec.js";

async function boundsOf(text: string): Promise<string[] | undefined> {
  const model = modelOf(text);
  const { result } = (await followRun("r", model, {}, new AbortController().signal)) as { result: CheckResult };
  expect(result.run?.misfit).toBeUndefined();
  return listLeastBounds(model, present(result.claims.at(-1)?.trace))?.map(formatBounds);
}

/** Returns the bounds with one of them lower by 1. */
function listLower(bounds: Bounds): Bounds[] {
  const ofRung = listAxes(bounds).map((axis) => [axis, boundOf(bounds, axis)] as const);
  const all = [...ofRung, ["events", bounds.events] as const, ["late", bounds.late] as const];
  return all.flatMap(([axis, most]) => (most ? withBound(bounds, axis, most - 1) : []));
}

/** A search also checks one step beyond its bounds. So the last step of each run needs no more than those before. */
const specOf = (declarations: string, goal: string, lines: string) => `spec S  ${declarations}
  var bad: bool = false  action Fire { when ${goal}  bad := true }  done when true  invariant Safe: not bad
  run r { ${lines}  Fire  fails Safe }`;

const WIRE = specOf(
  `channel wire: 1..2 of bool, fifo  var sent: bool = false  var got: int = 0  var log: seq of bool = []
   action Tell { when not sent  sent := true  for i in 1..2 { send true to wire[i] } }
   action Note { when len(wire[2]) == 1 and got == 1  log := log ++ [true] }
   action Take(i in 1..2) { receive _ from wire[i]  got += 1 }`,
  "got == 2 and len(log) == 3",
  "Tell  Take(1)  Note  Note  Note  Take(2)",
);

describe("the bounds of a run", () => {
  it.each([
    ["messages, numbers and lists", WIRE, ["messages=2,numbers=2,lists=3", "events=5,late=1"]],
    [
      "two counters",
      specOf(
        "var a: int = 0  var b: int = 0  action A { a += 1 }  action B { b += 5 }",
        "a == 2 and b == 5",
        "A  A  B",
      ),
      ["numbers=2,numbers.b=5"],
    ],
    ["a large start", specOf("var a: int = 100  action A { a += 1 }", "a == 102", "A  A"), ["numbers=2"]],
    ["a negative number", specOf("var a: int = 0  action A { a -= 3 }", "a == -6", "A  A"), ["numbers=6"]],
    ["an unused bound", specOf("var a: int = 0  action A { a += 1 }", "a == 0", ""), ["numbers=0"]],
    ["a huge number", specOf("var a: int = 0  action A { a += 2000000000 }", "a > 0", "A"), ["numbers=2000000000"]],
    [
      "a copy, which is an event, and a loss, which is none",
      specOf(
        `channel c of bool, fifo, lossy, duplicating  var got: 0..2 = 0  init { send false to c  send true to c }
         action Take { receive true from c  when got < 2  got += 1 }`,
        "got == 2 and c == []",
        "lose c: false  Take  Take",
      ),
      ["messages=2", "events=2,late=1"],
    ],
  ])("are the least that find its violation: %s", async (_, text, expected) => {
    expect(await boundsOf(text)).toEqual(expected);
    const statusWithin = async (bounded: Bounds) => (await check(modelOf(text), { bounded })).status;
    for (const bounds of expected.map(parseBounds)) {
      expect(await statusWithin(bounds)).toBe("fails");
      for (const lower of listLower(bounds)) expect(await statusWithin(lower), formatBounds(lower)).toBe("incomplete");
    }
  });

  it("include the steps after a violation", async () => {
    const text = "spec S  var a: int = 0  action A { a += 1 }  invariant Low: a < 1  run r { A  A  A  fails Low }";
    expect(await boundsOf(text)).toEqual(["numbers=3"]);
  });

  it("are missing if the spec has nothing to bound, or the run goes on outside a constraint", async () => {
    expect(await boundsOf(specOf("", "true", ""))).toBeUndefined();
    const constrained = specOf("var a: int = 0  action A { a += 1 }  constraint Low: a < 2", "a == 2", "A  A");
    expect(await boundsOf(constrained)).toEqual([]);
  });

  it("are printed by `check --run`, also in JSON", () => {
    const cwd = folderWith({ "a.steps": WIRE });
    expect(everystep(["check", "a.steps", "--run", "r"], { cwd }).stdout).toContain(
      "It lies within `--bounded=messages=2,numbers=2,lists=3` and `--bounded=events=5,late=1`.\n",
    );
    const { stdout } = everystep(["check", "a.steps", "--run", "r", "-f", "json"], { cwd });
    expect(JSON.parse(stdout).run.bounds).toEqual([
      { messages: 2, numbers: 2, lists: 3 },
      { events: 5, late: 1 },
    ]);
  });
});
