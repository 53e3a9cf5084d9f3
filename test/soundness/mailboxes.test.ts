import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { adviseOnSize } from "../../src/check/report/advice/large-search.js";
import { listFindings } from "../../src/core/contracts/remarks/caveat.js";
import { type CheckOptions, type CheckResult, check, formatReport } from "../../src/index.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";
import { randomRing } from "./random-mailboxes.js";

useSmallBatches();

afterEach(() => vi.unstubAllEnvs());

function verdictsOf({ status, claims, faults, remarks }: CheckResult) {
  return {
    status,
    claims: claims.map((each) => [each.name, each.status, each.trace?.states.length]),
    faults: faults.map(({ fault, trace }) => `${fault.span.start} ${trace.states.length}`).sort(),
    findings: listFindings({ remarks }).map((each) =>
      each.code === "cut off by a constraint" ? { ...each, message: "" } : each,
    ),
  };
}

async function compare(text: string, options: CheckOptions = {}) {
  const model = modelOf(text);
  const full = await check(model, { continue: true, ...options });
  const reduced = await check(model, { continue: true, ...options, reduce: true });
  expect(verdictsOf(reduced), text).toEqual(verdictsOf(full));
  return { full, reduced };
}

const HEAD = "spec S  channel c of 0..1 max 2, fifo  channel d of 0..1 max 1, fifo  var bad: bool = false\n";
const SENDER = "process P { a: send 0 to c }";
const SPOILER = "process Q { a: bad := true }";
const TAKES_ONE = "process R { a: receive v from c  bad := v == 1 }";

/* `I` would hold if `P` ran alone whenever it can. */
test.each([
  ["a second sender", `${SENDER}  process Q { a: send 1 to c }  ${TAKES_ONE}`],
  ...[
    ["(1..2 -> bool?)", "@"],
    ["(1..2 -> bool?)?", "@"],
    ["((1..2 -> bool?), bool)", "(@, true)"],
    ["{f: 1..2 -> bool?}", "{f: @}"],
    ["(seq of (1..2 -> bool?) max 1)", "[@]"],
  ].map(([type, form = ""]): [string, string] => [
    `an equal function with other keys in a key of ${type}`,
    `channel k: ${type} of 0..1 max 2, fifo  def other = [i in 1..1: true]
     process P { a: send 0 to k[${form.replace("@", "[1: true]")}] }
     process Q { a: send 1 to k[${form.replace("@", "other")}] }
     process R { a: receive v from k[${form.replace("@", "[1: true]")}]  bad := v == 1 }`,
  ]),
  ["an action that sends", `${SENDER}  action A { send 1 to c }  ${TAKES_ONE}`],
  ["members that share an end", `process P(i in 0..1) { a: send i to c }  ${TAKES_ONE}`],
  ["a second receiver", `process P { a: receive _ from c }  process Q { a: send 1 to c }  ${TAKES_ONE}`],
  ["a test of the mailbox", `${SENDER}  action A { when len(c) == 0  bad := true }`],
  ["a test of the label", `${SENDER}  action A { when P at a  bad := true }`],
  ["a test of a local", "process P { var t: 0..1 = 0  a: send 0 to c  t := 1 }  action A { bad := P.t == 0 }"],
  ["a shared variable", `var g: 0..1 = 0  process P { a: send g to c }  action A { g := 1 }  ${TAKES_ONE}`],
  [
    "a branch that waits for a message",
    "process P { a: either { receive _ from c } or { goto done }  b: bad := true }  process Q { a: send 0 to c }",
  ],
  [
    "a branch that waits for a second message",
    `process P { a: receive _ from c  either { receive _ from c } or { goto done }  b: bad := true }
     process Q { a: send 0 to c  b: send 0 to c }`,
  ],
  [
    "a branch that waits for room",
    `process P { a: send 0 to d  b: either { send 0 to d } or { goto done }  e: bad := true }
     process Q { a: receive _ from d }`,
  ],
  [
    "a loss",
    `channel l of 0..1 max 2, fifo, lossy
     process P { a: receive v from l  if v == 0 { goto done }  b: bad := true }
     process Q { a: send 0 to l  send 1 to l }`,
  ],
  [
    "an unordered mailbox",
    `channel u of 0..1 max 2
     process P { a: receive v from u  if v == 0 { goto done }  b: bad := true }
     process Q { a: send 0 to u  b: send 1 to u }`,
  ],
  [
    "a key that depends on the state",
    `channel k: 0..1 of 0..1 max 1, fifo  process P { a: send 0 to k[1] }
     process Q { var t: 0..1 = 1  a: send 1 to k[t] }  process R { a: receive v from k[1]  bad := v == 1 }`,
  ],
  ["a false guard", `process P { var t: 0..1 = 0  a: when t == 1  send 0 to c }  ${SPOILER}`],
  ["a message that does not match", `process P { a: send 0 to c  b: receive 1 from c }  ${SPOILER}`],
  ["an error", `process P { a: send 0 to c  assert false }  ${SPOILER}`],
  ["a constraint", `${SENDER}  ${SPOILER}  constraint C: len(c) == 0`],
  ["a loop with an error", `process P { a: send 0 to c  b: either { assert false } or { goto b } }  ${SPOILER}`],
  [
    "a loop and an error in a constraint",
    `var z: 0..2 = any  constraint C: 2 div z == 1  process P { a: send 0 to c  b: goto b }  ${SPOILER}`,
  ],
  ["a stuttering loop", `process P { a: send 0 to c  b: goto b }  ${SPOILER}`],
  [
    "a cycle of two processes",
    `process P { a: send 0 to c  b: receive _ from d  goto a }
     process R { a: receive _ from c  b: send 0 to d  goto a }  ${SPOILER}`,
  ],
])("a violation is found despite %s", async (_, text) => {
  const { reduced } = await compare(`${HEAD}${text}  invariant I: not bad`, { engine: "reference" });
  expect(reduced.claims.at(-1)?.status).toBe("fails");
});

test.each([
  "invariant I: not (bad and P at a)",
  "invariant I: not (bad and enabled P)",
  "step invariant I: not bad",
  "always possible I: not bad",
])("%s fails", async (claim) => {
  const { reduced } = await compare(`${HEAD}${SENDER}  ${SPOILER}  ${claim}`, { engine: "reference" });
  expect(reduced.claims.at(-1)?.status).toBe("fails");
});

test.each([
  ["mailbox", "channel u of 0..1, fifo  process P { a: send 0 to u  goto a }"],
  ["local", "process P { var n: int = 0  a: send 0 to c  b: n := n + 1  goto b }"],
])("an unbounded %s does not hide a violation", async (_, text) => {
  const model = modelOf(`${HEAD}${text}  ${SPOILER}  invariant I: not bad`);
  const { claims } = await check(model, { reduce: true, maxStates: 1000 });
  expect(claims.at(-1)?.trace?.states).toHaveLength(2);
});

test("a search that is cut off while a process runs alone still finds a near violation", async () => {
  const counter = "process P { var n: 0..200 = 0  a: send 0 to c  b: if n < 200 { n := n + 1  goto b } }";
  const checkOf = (claim: string) =>
    check(modelOf(`${HEAD}${counter}  ${SPOILER}  ${claim}`), { reduce: true, maxStates: 50, engine: "reference" });
  expect((await checkOf("invariant I: not bad")).claims.at(-1)?.trace?.states).toHaveLength(2);
  expect(await checkOf("")).toMatchObject({ status: "incomplete", reduction: { channels: ["c"] } });
});

test("the verdict does not say that all states were visited", async () => {
  const result = await check(modelOf(`${HEAD}${SENDER}  ${SPOILER}`), { reduce: true, engine: "reference" });
  expect(formatReport(result)).toContain("Holds: every reachable state was visited or safely skipped.");
});

function benchmark(name: string, size: number): string {
  return readFileSync(`bench/models/${name}.steps`, "utf8").replace(/const N = \d+/, `const N = ${size}`);
}

test("a pipeline has one order of its 2 + 4 + … + 2N steps", async () => {
  const { status, counts, reduction } = await check(modelOf(benchmark("pipeline", 20)), { reduce: true });
  expect([status, counts.states, reduction?.channels]).toEqual(["holds", 421, ["pipe"]]);
});

test("the longer trace is shown if the search for a shorter one does not finish", async () => {
  const model = modelOf(benchmark("ring", 8).replace("leaders <= 1", "leaders == 0"));
  const { status, claims, reduction } = await check(model, { reduce: true, maxStates: 200 });
  expect([status, reduction?.mayHaveLongTraces]).toEqual(["fails", true]);
  expect(claims.at(-1)?.trace?.states.at(-1)?.step).toMatchObject({ from: "lead" });
});

test("no claim holds if the check is interrupted before the proviso is known", async () => {
  const model = modelOf(`${HEAD}process P { a: send 0 to c  b: goto b }  ${SPOILER}  invariant I: not bad`);
  for (let allowed = 0; allowed < 12; allowed++) {
    let looks = 0;
    const { signal } = new AbortController();
    vi.spyOn(signal, "aborted", "get").mockImplementation(() => looks++ >= allowed);
    const { claims } = await check(model, { reduce: true, continue: true, engine: "reference", signal });
    expect(claims.at(-1)?.status).toMatch(/undecided|fails/);
  }
});

test("a search that is cut off suggests the rule, unless that is switched off", async () => {
  const model = modelOf(`${HEAD}${SENDER}  ${SPOILER}`);
  const result = await check(model, { maxStates: 2, engine: "reference" });
  expect(adviseOnSize(result, model).join()).toContain("share only `c`");
  vi.stubEnv("EVERYSTEP_OFF", "mailboxes");
  expect(adviseOnSize(result, model).join()).not.toContain("--reduce");
});

const SPECS = Number(process.env.SPECS ?? 20);

test("random rings keep their verdicts, findings and lengths of traces", { timeout: 3_600_000 }, async () => {
  let smaller = 0;
  for (let seed = 1; seed <= SPECS; seed++) {
    const text = randomRing(seed);
    const { full, reduced } = await compare(text);
    if (reduced.reduction?.channels === undefined) continue;
    if (reduced.counts.states < full.counts.states) smaller += 1;
    if (full.counts.states > 200) continue;
    const interpreted = await check(modelOf(text), { continue: true, reduce: true, engine: "reference" });
    expect(interpreted.counts, text).toEqual(reduced.counts);
  }
  expect(smaller).toBeGreaterThan(SPECS / 4);
});
