import { expect, test } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { check } from "../../../../src/features/assembly/check.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";

/** The writer gets three ahead, and then waits. With a cap of 2, that gap could shrink for ever. */
const BATCHES = `spec Batches
var written: int = 0
var read: int = 0
fair process Writer {
  one: written += 1
  two: written += 1
  three: written += 1
  wait: when read == written  goto one
}
fair action Read { when read < written  read += 1 }
property GoesOn: always eventually Writer at one
`;
const BOUND = "constraint Few: written < 20\n";

test.each(["", BOUND])("a property holds in the finer variant: %#", async (bound) => {
  const { claims } = await check(modelOf(BATCHES + bound), { workers: 1 });
  expect(claims[1]?.status).toBe("holds");
});

/** The gap between its numbers counts three processes. */
const ROOM = `spec Room
var entered: int = 0
var left: int = 0
var inside: 1..3 -> bool = [_: false]
action Enter(i in 1..3) { when not inside[i]  inside[i] := true  entered += 1 }
action Leave(i in 1..3) { when inside[i]  inside[i] := false  left += 1 }
`;
const EMPTY = "invariant Empty: entered == left => not inside[1]\n";

test.each([EMPTY, "action Look { when inside[1]  assert left < entered }"])("so does %s", async (claim) => {
  expect((await check(modelOf(ROOM + claim), { workers: 1, seconds: 60 })).status).toBe("holds");
});

test("a further search tries the finer variant too", async () => {
  const store = "var up: bool = false  process Db { write: up := true  on crash { up := false  goto write } }";
  const model = modelOf(`${ROOM}${EMPTY}${store}  invariant Up: Db at done => up  constraint Few: entered < 8`);
  const { claims } = await check(model, { workers: 1 });
  expect(claims.map(({ holdsWithout }) => holdsWithout)).toEqual([["Few"], ["Few"], ["Few"]]);
});

test("a property that fails beyond the constraint stays undecided", async () => {
  const { claims } = await check(modelOf(`${BATCHES}${BOUND}property Low: always read < 40`), { workers: 1 });
  expect(claims.map(({ status }) => status)).toEqual(["holds within", "holds", "undecided"]);
});

test("a finer variant beyond the first budget gets the next one, also with `continue`", async () => {
  // Each value adds 21 states to the coarse variant, and 24 to the finer one.
  const model = modelOf(`${BATCHES}var pad: 1..700 = 1\ninit { pick p in 1..700 { pad := p } }`);
  const stop = new AbortController();
  const { claims, renumbering } = await check(model, {
    workers: 1,
    continue: true,
    signal: stop.signal,
    onProgress: ({ states }) => {
      if (states > 2_000_000) stop.abort();
    },
  });
  expect([claims[1]?.status, renumbering?.counts.states]).toEqual(["holds", 24 * 700]);
});

test("a check that is stopped in the finer variant is unfinished", async () => {
  const stop = new AbortController();
  let variants = 0;
  const options: InternalOptions = {
    workers: 1,
    signal: stop.signal,
    onSearchBegin: (_, role) => {
      if (role.examinesFairness && ++variants === 2) stop.abort();
    },
  };
  const result = await check(modelOf(BATCHES + BOUND), options);
  expect(byGroup(result).general).toContainEqual(expect.objectContaining({ level: "open", claims: ["GoesOn"] }));
});
