import { expect, it } from "vitest";
import { checkRealStates } from "../../../../src/check/caveats.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { codesOf, specNamed, timeless } from "./support.js";

it.each([
  ["overflow", {}],
  ["finite_limit", {}],
  ["no_start", {}],
  ["chain", {}],
  ["no_flag", { maxStates: 100 }],
  ["no_flag", { maxDepth: 14 }],
  ["no_flag_step", { maxStates: 5000 }],
  ["spin", { maxStates: 150_000 }],
  ["tripwire", { maxStates: 1000 }],
])("%s with %o keeps its whole result", async (name, options) => {
  const model = specNamed(name);
  const { renumberingAttempt, isEndless = false, ...result } = await check(model, options);
  expect(isEndless).toBe(["no_flag", "no_flag_step", "spin"].includes(name));
  expect(timeless(result)).toEqual(timeless(await checkRealStates(model, options)));
});

it("a property beyond a constraint holds, or stays undecided without a trace", async () => {
  const more = "constraint Few: written <= 2  property Stays: always (closed => always closed)";
  const { claims, status } = await check(specNamed("catch_up", more));
  expect(status).toBe("incomplete");
  expect(claims.slice(1)).toMatchObject([{ status: "undecided", trace: undefined }, { status: "holds" }]);
});

it("witnesses and failures have real numbers", async () => {
  const model = specNamed("counter", "reachable Far: served == 40  invariant Small: served < 30");
  const { claims, status } = await check(model, { continue: true });
  expect([status, ...claims.map((each) => each.status)]).toEqual(["fails", "holds", "holds", "holds", "fails"]);
  expect(claims.slice(2).map(({ trace }) => trace?.states.at(-1)?.values[0])).toEqual([40, 30]);
});

it("both engines and a resumed checkpoint have one result", async () => {
  const model = specNamed("spin");
  const whole = timeless(await check(model));
  expect({ ...timeless(await check(model, { engine: "reference" })), engine: whole.engine }).toEqual(whole);
  const saved: Saved[] = [];
  const keep = ({ head, pieces }: Snapshot) =>
    saved.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
  expect(timeless(await check(model, { keeper: { due: () => true, keep } }))).toEqual(whole);
  expect(timeless(await check(model, { from: restored(present(saved.at(-1))) }))).toEqual(whole);
});

it("a check that is terminated in a further search has no bare `holds`", async () => {
  const results: CheckResult[] = [];
  const options: InternalOptions = { onProvisional: (result) => results.push(result) };
  await check(specNamed("no_flag"), options);
  expect(results.length).toBeGreaterThan(0);
  for (const result of results) expect(codesOf(result)).toContain("atomic steps assumed");
});
