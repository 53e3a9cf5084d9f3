import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { InternalOptions, Progress } from "../../src/check/options.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { formatReport } from "../../src/index.js";
import type { Snapshot } from "../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../support/checkpoints.js";
import { checkThenWalk } from "../support/random-runs.js";
import { byGroup } from "../support/remarks.js";
import { formatVerdictLines } from "../support/reports.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

/** The search drowns in the values of `noise` before `n` is 10. */
const specWith = (rest: string, guard = "true") =>
  modelOf(`spec Deep
    var noise: 0..999999999 = 0
    var n: 0..5000 = 0
    action Stir(digit in 1..5) { when ${guard}  noise := (7 * noise + digit) mod 999999937 }
    action Count { when ${guard}  n += 1 }
    ${rest}`);

const LIMIT = { maxStates: 100_001 };
const DEEP = specWith("invariant Small: n < 30\ninvariant Other: n >= 0");

describe("walks after a cut-off", () => {
  it("find a deep violation, shorten it, and keep the counts and the cut", async () => {
    const { counts, cut, status } = await check(DEEP, LIMIT);
    expect(status).toBe("incomplete");
    const result = await checkThenWalk(DEEP, LIMIT);
    expect(result).toMatchObject({ status: "fails", exact: false, counts, cut });
    expect(result.claims.map((claim) => claim.status)).toEqual(["undecided", "fails", "undecided"]);
    expect(result.claims[1]?.trace?.states).toHaveLength(31);
    expect(formatVerdictLines(result, plain)[0]).toContain("may not be the shortest");
    expect((await checkThenWalk(DEEP, LIMIT)).walks).toEqual(result.walks);
  });

  it("drop the remark on a broadcast if they find a failure", async () => {
    const model = specWith(`channel c: 1..2 of bool  invariant Small: n < 30
      process P { a: for j in 1..2 { send true to c[j] }  on crash { goto done } }`);
    expect(byGroup(await check(model, LIMIT)).general).toMatchObject([{ code: "no crash within broadcast" }]);
    const { status, general } = byGroup(await checkThenWalk(model, LIMIT));
    expect([status, general]).toEqual(["fails", []]);
  });

  it.each([
    [1, "time"],
    [8000, "max-states"],
  ])("take time from a resumed search only if they are new: after %i s", async (seconds, kind) => {
    let now = 0;
    const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 10));
    onTestFinished(() => clock.mockRestore());
    const all: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) =>
      all.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    await check(DEEP, { maxStates: 1000, keeper: { due: () => all.length === 0, keep } });
    const onProgress = ({ states }: Progress): void => {
      if (states > 1000) now = Math.max(now, 8_500_000);
    };
    const from = { ...restored(present(all[0])), seconds };
    const { cut } = await checkThenWalk(DEEP, { from, seconds: 10_000, maxStates: 400_000, onProgress });
    expect(cut?.kind).toBe(kind);
  });

  it.each([
    ["deadlock", specWith("", "n < 30")],
    ["Step", specWith("step invariant Step: n' < 30")],
    ["Low", specWith("property Low: always n < 30")],
    ["assert", specWith("action Test { when n >= 30  assert false }")],
    ["Far", specWith("action On { when n >= 12  n += 1 }\ninvariant Far: n < 120", "n < 12")],
  ])("find %s", async (name, model) => {
    const { claims, faults } = await checkThenWalk(model, LIMIT);
    const failing = claims.filter(({ status }) => status === "fails").map((claim) => claim.name);
    expect([...failing, ...faults.map(({ fault }) => fault.kind)]).toEqual([name]);
  });

  it.each<[string, typeof DEEP, InternalOptions]>([
    ["a constraint", specWith("invariant Small: n < 30\nconstraint Near: n < 29"), {}],
    ["the selected claims", DEEP, { claims: ["Other"] }],
    ["the greatest depth", DEEP, { maxDepth: 30 }],
  ])("respect %s, and take a fifth of the work", async (_, model, options) => {
    const { status, walks, counts } = await checkThenWalk(model, { ...LIMIT, ...options });
    expect(status).toBe("incomplete");
    const work = 7 * (walks?.steps ?? 0);
    expect(work / (work + counts.states + counts.steps)).toBeCloseTo(0.2, 1);
  });

  it.each([{ maxStates: 100_000 }, { maxDepth: 8 }])("do not follow %o", async (limit) => {
    const { status, walks, counts } = await checkThenWalk(DEEP, limit);
    expect(counts.states).toBeGreaterThanOrEqual(100_000);
    expect([status, walks]).toEqual(["incomplete", undefined]);
  });

  it("name the claims that they have not checked", async () => {
    const result = await checkThenWalk(specWith("invariant Other: n >= 0\nreachable Far: n == 4000"), LIMIT);
    expect(result.walks?.checked).toEqual(["Other"]);
    expect(formatVerdictLines(result, plain).join()).toContain(
      "random runs. Other runs may have a bug. Far is not covered.",
    );
  });

  it.each([
    ["n < 30", []],
    ["true", [expect.stringMatching(/^inbox keeps growing, and has reached \d elements/)]],
  ])("drop the note on growth only if they end by themselves: %s", async (guard, messages) => {
    const model = modelOf(`spec Mail
      type Msg = Hello(a: 1..4, b: 1..1)
      channel inbox: 1..4 of Msg
      var n: 0..30 = 0
      action Tell(p in 1..4, a in 1..4) { when ${guard}  n := (n + 1) mod 31  send Hello(a, 1) to inbox[p] }
      done when true`);
    const { notes } = byGroup(await checkThenWalk(model, LIMIT));
    expect(notes.map(({ message }) => message)).toEqual(messages);
  });

  it("leave their initial state, however many there are", async () => {
    const model = specWith("var a: 1..120 = any\nvar b: 1..120 = any\ninvariant Small: n < 4");
    expect((await checkThenWalk(model, LIMIT)).status).toBe("fails");
  });

  it("announce a find before its replay, without a verdict", async () => {
    const reports: string[] = [];
    await checkThenWalk(DEEP, {
      ...LIMIT,
      onProvisional: (result) => reports.push(formatVerdictLines(result, plain).join()),
    });
    expect(reports.at(-1)).toMatch(/^Incomplete.*met a violation, but its replay was stopped/);
  });

  it("do not get the comment of a model as their story", async () => {
    const text = `${DEEP.source.text}\n/// The story.\nmodel deep { fails Small in 30 steps }`;
    const model = modelOf(text, "deep");
    const result = await checkThenWalk(model, LIMIT);
    expect(formatReport(result, { model })).not.toContain("The story.");
    const claims = result.claims.map(({ finder, ...claim }) => claim);
    expect(formatReport({ ...result, claims, walks: undefined }, { model })).toContain("The story.");
  });

  it("stop at an interrupt, with the result of the search", async () => {
    const controller = new AbortController();
    const options = { ...LIMIT, signal: controller.signal, onProvisional: () => controller.abort() };
    const { status, cut, walks } = await checkThenWalk(DEEP, options);
    expect([status, cut?.kind, walks]).toEqual(["incomplete", "max-states", undefined]);
  });

  it("end at a step that is far more costly than those of the search", async () => {
    const model = specWith("invariant Costly: n > 20 => forall a, b, c in 1..100 * n: a + b + c > 2");
    expect((await checkThenWalk(model, LIMIT)).status).toBe("incomplete");
  });
});
