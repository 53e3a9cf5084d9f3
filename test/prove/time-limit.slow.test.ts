import { expect, it } from "vitest";
import { OutOfTime } from "../../src/prove/deadline.js";
import { prove } from "../../src/prove/prove.js";
import type { Solver } from "../../src/prove/solver/session.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();

it("names the time limit wherever it stops a proof", async () => {
  const text = "spec S  var x: int = 0  action Up { x := x + 1 }  inductive invariant I: x >= 0  invariant J: x != -1";
  let stops = 0;
  for (; ; stops++) {
    let left = stops;
    const open: Solver["open"] = (options) => {
      if (left-- <= 0) throw new OutOfTime();
      return solver.open(options);
    };
    const result = await prove({ text }, { name: "stopped", open }, { seconds: AMPLE_SECONDS, isInductionOnly: true });
    if (result.status === "proved") break;
    expect(result).toMatchObject({ status: "undecided", cut: { kind: "time" } });
  }
  expect(stops).toBeGreaterThan(3);
});
