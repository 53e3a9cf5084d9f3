import { expect, test } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile, type Progress } from "../../../src/index.js";

test("a stopped check reports properties that the visited states refute", async () => {
  const { model } = compile(`spec Long
var n: 0..4000000000 = 0
var light: 0..1 = 0
action Up { when n < 4000000000  n := n + 1 }
fair action Change { light := 1 - light }
property Second: eventually n == 2
property Bright: always eventually light == 1
always possible Dark: light == 0`);
  if (model === undefined) throw new Error("it does not compile");
  const stop = new AbortController();
  const onProgress = ({ depth }: Progress): void => {
    if (depth > 9) stop.abort();
  };
  // A busy machine can use up the default time.
  const options: InternalOptions = { signal: stop.signal, onProgress, maxLookMs: Number.POSITIVE_INFINITY };
  const { claims, cut, status } = await check(model, options);
  expect([status, cut?.kind]).toEqual(["fails", "interrupted"]);
  expect(claims.map((claim) => [claim.name, claim.status, claim.trace?.states.length])).toEqual([
    ["deadlock", "undecided", undefined],
    ["Second", "fails", 2],
    ["Bright", "undecided", undefined],
    ["Dark", "undecided", undefined],
  ]);
});
