import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { hasRemark } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { formatScope } from "../../../src/tools/prove/report/verdicts.js";
import type { ProofProgress } from "../../../src/tools/prove/result.js";
import { proofTable } from "../../../src/tools/prove/table/proof-table.js";
import { textOf } from "../../support/models.js";
import { formatProof } from "../../support/proof-reports.js";
import { AMPLE_SECONDS, testSolver } from "../../tools/prove/support.js";
import { compareProofWithOracle } from "./random/compare.js";
import { checked, errorsOf, failing } from "./support.js";

const solver = await testSolver();
const FISCHER = textOf("specs/proofs/fischer.steps");

const proofOf = (text: string, every: readonly string[], claims?: readonly string[]) =>
  prove({ text }, solver, { every, claims, seconds: AMPLE_SECONDS });

/** Only the written invariants may help. */
const inductionOf = (text: string, ...every: string[]) =>
  prove({ text }, solver, { every, seconds: AMPLE_SECONDS, isInductionOnly: true });

describe("Fischer's lock", () => {
  it("is proved for every Wait > Write, in continuous time", async () => {
    const result = await proofOf(FISCHER, ["N", "Write", "Wait"]);
    expect(result.status).toBe("proved");
    expect(formatScope(result)).toBe(" for every N >= 1, Write >= 1 and Wait > Write, in continuous time");
    expect(result.remarks[0]?.message).toBe("assumes that P.write happens within Write");
    expect(hasRemark(result.smallSearch ?? { remarks: [] }, "whole ticks")).toBe(false);
  });

  it("fails for Wait >= Write, with a tie", async () => {
    const { claims } = await proofOf(FISCHER.replace("Wait > Write", "Wait >= Write"), ["Write", "Wait"], ["Mutex"]);
    const [write, wait] = claims[0]?.constants?.map(({ value }) => value) ?? [];
    expect([claims[0]?.status, write]).toEqual(["fails", wait]);
  });

  it("has its assumption in the table of the explorer", async () => {
    const table = await proofTable({ text: FISCHER }, solver, { every: ["Write", "Wait"], seconds: AMPLE_SECONDS });
    expect(formatScope(table)).toMatch(/Wait > Write, in continuous time$/);
  });

  it.each(["Enters", "deadlock"])("is refused for %s", async (claim) => {
    const text = `${FISCHER}property Enters: always eventually P(1) at cs`;
    await expect(proofOf(text, ["Wait"], [claim])).rejects.toThrow("with time, `prove` covers only invariants");
  });
});

describe("a symbolic duration", () => {
  const WATCHDOG = `spec Watchdog
    const Period = 3  const Late = 1  const Timeout = 5
    assume Timeout > Period + Late and Late >= 0
    var next: time = now
    var heard: time = now
    action Beat within Late { when now >= next  next := now + Period  heard := now }
    invariant Accurate: now - heard < Timeout
    invariant Soon: max(next, now - Late) <= heard + Period
    invariant InTime: now >= next => deadline of Beat <= next + Late`;

  it("is at least 1 if it is a bound, whatever the spec assumes", async () => {
    expect(failing(await checked(WATCHDOG))).toEqual([]);
    const result = await inductionOf(WATCHDOG, "Period", "Late", "Timeout");
    expect([result.status, formatScope(result)]).toEqual(["proved", expect.stringContaining("Late >= 1")]);
  });

  it.each([
    ["within", "action A within D { when not isDone  isDone := true }"],
    [
      "delay",
      "channel c of bool max 1, delay D\ninit { send true to c }\naction A { receive _ from c  isDone := true }",
    ],
  ])("after `%s` does not keep the value of the model", async (_, steps) => {
    const text = `spec T  const D = 2  var start: time = now  var isDone: bool = false  done when true
      ${steps}
      invariant Soon: now > start + 5 => isDone`;
    expect(failing(await checked(text))).toEqual([]);
    const { status, claims } = await proofOf(text, ["D"]);
    expect([status, Number(claims[0]?.size) > 5]).toEqual(["fails", true]);
  });

  it("lets a message carry the end of a lease", async () => {
    const text = `spec Lease  const Term = 4  const Delay = 2  type Client = 1..2
      var expiry: time = now
      var holder: Client = 1
      var ends: Client -> time = [_: now]
      channel grants: Client of time, lossy, delay Delay
      action Grant(c in Client) { when now >= expiry  expiry := now + Term  holder := c  send expiry to grants[c] }
      action Accept(c in Client) { receive t from grants[c]  ends[c] := t }
      def limit(c) = if c == holder then max(expiry, now) else now
      invariant OneLeader: not (now < ends[1] and now < ends[2])
      invariant Covered: forall c in Client: ends[c] <= limit(c) and forall t in grants[c]: t <= limit(c)`;
    expect(errorsOf(text)).toEqual([]);
    expect((await inductionOf(text, "Term", "Delay")).status).toBe("proved");
  });

  it("gets found lemmas beside a delayed channel", async () => {
    const text = `spec T  const D = 2  var next: time = now  var isBusy: bool = false  var isEarly: bool = false
      channel c of bool max 1, delay D
      action Ask { when not isBusy  isBusy := true  send true to c  next := now }
      action Hear { receive _ from c  isEarly := not isBusy or now < next  isBusy := false }
      invariant InOrder: not isEarly
      model m { holds InOrder within ticks }`;
    const { status, lemmas } = await proofOf(text, ["D"]);
    expect([status, lemmas?.text]).toEqual(["proved", expect.stringContaining("now")]);
  });

  it("cannot come from a symbolic set", () => {
    const text = "spec T  const S: set of 1..3 = {1}  var n: 0..1 = 0  action A within size(S) { n := 1 - n }";
    expect(errorsOf(text)).toEqual([]);
    expect(errorsOf(text, { every: ["S"] })).toEqual([expect.stringMatching(/^E13/)]);
  });
});

it("proves nothing from the room that a mailbox has in the model", async () => {
  const text = `spec T  const Room = 1  var start: time = now  var sent: 0.. = 0  done when true
    channel c of bool max Room
    action Send within 1 { send true to c  sent += 1 }
    invariant Counted: sent == len(c)
    invariant Due: sent > 0 => deadline of Send == none`;
  expect((await inductionOf(text, "Room")).status).not.toBe("proved");
});

describe("a claim that only half ticks break", () => {
  const WHOLE = "spec T  var t: time = now  invariant Whole: now <= t or now >= t + 1  invariant Past: t <= now";
  const REASON = "whole ticks show no violation, but half ticks do";

  it("is undecided, as in a check, and gets its trace", async () => {
    expect(hasRemark(await checked(WHOLE), "fails between ticks")).toBe(true);
    const result = await proofOf(WHOLE, []);
    const claims = [{ status: "undecided", reason: REASON }, { status: "proved" }];
    expect(result).toMatchObject({ status: "undecided", claims });
    const report = formatProof(result, { source: new Source("t.steps", WHOLE), style: plain });
    expect(report).toMatch(/With ticks of half the length.*now = 1.*this is a bug of the design/s);
  });

  it("is proved in no report of progress", async () => {
    const statuses: unknown[] = [];
    const onProgress = ({ result }: ProofProgress) => void statuses.push(result.status, result.claims[0]?.status);
    await prove({ text: textOf("test/features/time/traps/between_ticks.steps") }, solver, { onProgress });
    expect(new Set(statuses)).toEqual(new Set(["undecided"]));
  });

  it("is undecided for every duration, and in the table of the explorer", async () => {
    const text = "spec T  const D = 2  var t: time = now  invariant Whole: now <= t + D or now >= t + D + 1";
    expect((await proofOf(text, ["D"])).status).toBe("undecided");
    const table = await proofTable({ text }, solver, { every: ["D"], seconds: AMPLE_SECONDS });
    expect(table).toMatchObject({ status: "undecided", reason: REASON });
  });

  it("can be the absence of errors", async () => {
    const text = "spec T  var t: time = now  action Look { assert now <= t or now >= t + 1 }  invariant Past: t <= now";
    expect(await proofOf(text, [])).toMatchObject({ status: "undecided", errors: { reason: REASON } });
  });

  it("is undecided if it breaks beyond a constraint, which a proof ignores", async () => {
    const text = `spec T  var t: time = now  var n: 0.. = 0  action Raise { n += 1 }  constraint Small: n <= 1
      invariant Whole: n < 3 or now <= t or now >= t + 1`;
    expect(await proofOf(text, [])).toMatchObject({ status: "undecided", claims: [{ reason: REASON }] });
  });

  it("is undecided beside a list that grows for ever", async () => {
    const text = `${WHOLE}  var log: seq of int = []  action Append { log := log ++ [len(log)] }`;
    expect(await proofOf(text, [], ["Whole"])).toMatchObject({ status: "undecided", errors: { status: "proved" } });
  });

  it("does not concern the proof of another claim", async () => {
    expect(await proofOf(WHOLE, [], ["Past"])).toMatchObject({ status: "proved" });
  });

  it("is proved if the model counts ticks", async () => {
    const text = `${WHOLE}  model m { holds Whole within ticks }`;
    const report = formatProof(await proofOf(text, []), { source: new Source("t.steps", text), style: plain });
    expect(report).toMatch(/Proved within ticks/);
  });
});

describe("a spec that is not closed", () => {
  const SLIP = `spec T  const D = 3  const C = 1  assume D >= 1
    var start: time = now  var bad: bool = false  var a: 0..C = 0  var b: 0..C = 0
    action RaiseA { when a < C  a += 1 }
    action RaiseB { when b < C  b += 1 }
    action Slip { when a + b == 2 * C and now > start + D and now < start + 2  bad := true }
    invariant Safe: not bad`;

  it("is proved if a complete search covers the time between its ticks", async () => {
    const result = await proofOf(SLIP, []);
    expect([result.status, formatScope(result)]).toEqual(["proved", expect.stringMatching(/in continuous time$/)]);
  });

  it.each([
    ["other values", SLIP, ["D"], "no search with half ticks covers every D"],
    ["more states than the cap", SLIP.replace("C = 1", "C = 400").replace("D = 3", "D = 1"), [], "was cut off"],
    ["an age as a number", `${SLIP.replace("D = 3", "D = 1")}  invariant Age: min(now - start, 3) <= 3`, [], "counts"],
    [
      "two instants that a check cannot compare",
      `${SLIP}  var t: time = now  invariant Same: t == start`,
      [],
      "neither",
    ],
  ])("is undecided for %s, also in the table", async (_, text, every, reason) => {
    const verdict = { status: "undecided", reason: expect.stringContaining(reason) };
    expect((await proofOf(text, every)).claims[0]).toMatchObject(verdict);
    if (!text.includes("C = 400"))
      expect((await proofTable({ text }, solver, { every, seconds: AMPLE_SECONDS })).status).toBe("undecided");
  });
});

it("covers continuous time with a lemma that compares two stored instants", async () => {
  const text = `spec T  const Term = 3  var expiry: time = now  var ends: time = now
    action Grant { when now >= expiry  expiry := now + Term }
    action Learn { ends := expiry }
    assume Term >= 0
    invariant Covered: ends <= expiry`;
  const result = await proofOf(text, ["Term"]);
  expect([result.status, formatScope(result)]).toEqual(["proved", expect.stringMatching(/in continuous time$/)]);
});

it.each([
  ["a violation", "invariant Early: now < t + 2"],
  ["an error", "action Look { assert now < t + 2 }  invariant Past: t <= now"],
])("does not blame half ticks for %s that whole ticks show", async (_, rest) => {
  const result = await proofOf(`spec T  var t: time = now  ${rest}`, []);
  expect([result.status, hasRemark(result, "fails between ticks")]).toEqual(["fails", false]);
});

it.each([19_000, 90_000])("leaves time for the proof if a step has %d branches", async (count) => {
  const text = `spec T  var t: time = now  var x: 0..${count} = 0  invariant Past: t <= now
    action Store(v in 1..${count}) { x := v  t := now }`;
  expect((await proofOf(text, [])).status).toBe("proved");
});

it("leaves time for the proof if a list grows for ever", async () => {
  const text = `spec T  var t: time = now  var log: seq of int = []  invariant Past: t <= now
    action Append { log := log ++ [len(log)]  t := now }`;
  expect((await prove({ text }, solver, { seconds: 30 })).status).toBe("proved");
});

it("gives a proof the steps of the oracle", () => {
  const ticks = Array.from({ length: 20 }, (_, seed) => compareProofWithOracle(seed + 1));
  expect(ticks.reduce((sum, count) => sum + count)).toBeGreaterThan(100);
});
