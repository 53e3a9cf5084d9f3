import { expect, it } from "vitest";
import { startClock } from "../../../../src/check/clock.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { isUnfinished } from "../../../../src/check/outcome/unfinished.js";
import { formatGrowth } from "../../../../src/check/report/remarks/renumbering.js";
import { present } from "../../../../src/core/base/present.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/index.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { specNamed, timeless } from "./support.js";

it.each(["spin", "no_flag"])(
  "a check of %s that is stopped after renumbering resumes without that search",
  async (name) => {
    const model = specNamed(name);
    const saved: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) =>
      saved.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    const stop = new AbortController();
    const onProvisional = () => stop.abort();
    const stopped: InternalOptions = { keeper: { due: () => false, keep }, signal: stop.signal, onProvisional };
    await check(model, stopped);
    expect([stop.signal.aborted, saved.length]).toEqual([true, 1]);
    const whole = await check(model);
    expect(isUnfinished(whole)).toBe(false);
    expect(timeless(await check(model, { from: restored(present(saved[0])) }))).toEqual(timeless(whole));

    const marked = present(saved[0]);
    const [attempt] = present(marked.head.log).earlier;
    Object.assign((present(attempt).result as CheckResult).counts, { steps: 4711 });
    expect((await check(model, { from: restored(marked) })).renumbering?.counts.steps).toBe(4711);
  },
);

it("40 growing variables are decided in the first attempt, and the headline names four", async () => {
  const parts = Array.from(
    { length: 40 },
    (_, n) => `var c${n}: 0.. = 0  action T${n} { when turn == ${n}  c${n} += 1  turn := (turn + 1) mod 40 }`,
  );
  const { model } = compile(`spec Many  var turn: 0..39 = 0\n${parts.join("\n")}\ninvariant First: c0 >= c1`);
  const options: InternalOptions = { deadline: { clock: startClock({}), seconds: 0, states: 1_000_000 } };
  const { status, renumbering } = await check(present(model), options);
  expect(status).toBe("holds");
  expect(formatGrowth(present(renumbering))).toBe("however large `c0`, `c1`, `c2`, `c3` and 36 more grow");
});
