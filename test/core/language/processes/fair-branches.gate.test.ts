import { expect, test } from "vitest";
import { compile } from "../../../../src/index.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

useSmallBatches();

const HEAD = "spec S\nvar x: 0..3 = 0\nvar t: bool = false\nproperty Ends: eventually x != 0\n";
const CHOICE = "either hit { x := 1 } or miss { t := not t }";
const RETRY = `procedure f() { try: ${CHOICE} }\nfair process P(i in 1..1) { a: while true { f() f() } }`;

test.each([
  ["holds", `action A { ${CHOICE} } fairness weak: A.hit`],
  ["fails", `action A { ${CHOICE} } fairness strong: A.miss`],
  ["fails", `action A { ${CHOICE} } fairness strong: A.hit or A.miss`],
  ["fails", `action A { ${CHOICE} when x == 0 } fairness strong: A.hit`],
  ["holds", `def M { ${CHOICE} } action A { M } fairness weak: A.hit`],
  ["holds", `action A { for k in 1..3 { ${CHOICE} } } fairness weak: A.hit`],
  [
    "fails",
    `action A { for k in 1..2 { either hit { if k == 2 { x := 1 } } or { t := not t } } } fairness weak: A.hit`,
  ],
  ["holds", `action A { either { ${CHOICE} } or { t := not t } } fairness weak: A.hit`],
  ["fails", `action A { either hit { x := 1 } or hit { t := not t } } fairness weak: A.hit`],
  ["fails", `${RETRY} fairness weak: P(1).f.hit`],
  ["holds", `${RETRY} fairness strong: P(_).f[2].hit`],
  ["fails", `${RETRY} fairness strong: P(1).f.try`],
  ["fails", "process P { a: t := true  b: x := 1 } fairness weak: P.a"],
  ["holds", "process P { a: t := true  b: x := 1 } fairness weak: P.a or P.b"],
  ["fails", `process P { a: goto a  on crash { ${CHOICE} goto a } } fairness strong: P.hit`],
])("Ends %s in %s", async (status, text) => {
  expect(statusesOf(await checkWithBoth(HEAD + text)).Ends).toBe(status);
});

test.each([
  [`fair action A { ${CHOICE} }`, "fairness weak: A.hit"],
  [`fair action A(k in 1..1, j in {x}) { ${CHOICE} }`, "fairness weak(k in 1..1): A(k, _).hit"],
  [`fair action A(k in 1..2 when k > 1) { ${CHOICE} }`, "fairness weak: A(_).hit"],
  [RETRY, "fairness strong(i in 1..1): P(i).f.hit"],
])("the loop of %s proposes %s", async (text, declaration) => {
  const { claims } = await checkWithBoth(HEAD + text);
  expect(claims.find(({ name }) => name === "Ends")?.trace?.loop?.avoidedBranches).toMatchObject([{ declaration }]);
  expect(statusesOf(await checkWithBoth(`${HEAD}${text}\n${declaration}`)).Ends).toBe("holds");
});

test("a loop names the group as it is written", async () => {
  const { claims } = await checkWithBoth(`${HEAD}${RETRY} fairness weak(i in 1..1): P(i).f.hit when x == 0`);
  const groups = claims.flatMap(({ trace }) => trace?.loop?.fairness ?? []);
  expect(groups.map(({ name }) => name)).toEqual(["P(1).f.hit when x == 0", "P(1)"]);
});

test.each([
  [`${RETRY} fairness weak: P(1).hit`, "it has `f.hit`"],
  [`${RETRY} fairness weak: P(1).f[3].hit`, "it has `f.hit`"],
  ["action A { t := not t } fairness weak: A.hit", "name a branch"],
  [`process P { hit: ${CHOICE} } fairness weak: P.hit`, "rename the branch"],
  ["process P { a: skip  on crash { goto a } } fairness weak: P.crash", "a failure that has to happen"],
])("%s is refused", (text, hint) => {
  const errors = compile(HEAD + text).diagnostics.filter(({ severity }) => severity === "error");
  expect(errors).toMatchObject([{ code: "E0205", hint: expect.stringContaining(hint) }]);
});
