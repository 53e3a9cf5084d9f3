import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { offerRepair } from "../../../src/check/report/advice/repairs.js";
import { applyRepair } from "../../../src/check/report/advice/suggestion.js";
import { formatCaveatSentence } from "../../../src/check/report/remarks/format.js";
import { toListedCheck, withListedRemarks } from "../../../src/check/report/remarks/remarks.js";
import { present } from "../../../src/core/base/present.js";
import { listLeadingCaveats } from "../../../src/core/contracts/remarks/caveat.js";
import { check as checkWithListeners } from "../../../src/features/assembly/check.js";
import { type CheckOptions, type CheckResult, check, compile } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const ABSTRACT = `spec A  var lost: bool = false  var acked: bool = false
  action Ack { acked := true }  done when true`;

function modelOf(text: string, abstract = ABSTRACT) {
  const { model, diagnostics } = compile(text, { read: () => abstract });
  return model ?? expect.fail(`${text}\n${diagnostics.map(({ message }) => message).join("\n")}`);
}

const sentencesOf = (result: CheckResult) => listLeadingCaveats(result).map(formatCaveatSentence).join(" ");
const remark = async (text: string, options?: CheckOptions) => sentencesOf(await check(modelOf(text), options));

const HEAD = "spec S\nvar acked: bool = false\nvar lost: bool = false\n";
const KEPT = "invariant C: not lost";
const CRASH = "on crash { lost := acked  goto a }";
const DB = `process Db { a: acked := true  ${CRASH} }`;
const WOULD = "A crash after the last statement would";
const BREAKS = `${WOULD} break C.`;
const ONLY = "From some state, only a crash leads to C.";
const TICK = "var tick: bool = false  action Tick { tick := not tick }";

const CAVEATS: Record<string, readonly [spec: string, sentence: string]> = {
  invariant: [`${DB} ${KEPT}`, BREAKS],
  "inductive invariant": [`${DB} inductive invariant C: not lost and (acked => Db at done)`, BREAKS],
  "step invariant": [`${DB} step invariant C: lost' == lost`, BREAKS],
  liveness: [`fair ${DB} property C: eventually always (acked and not lost)`, BREAKS],
  "always possible": [`${DB} always possible C: not lost`, BREAKS],
  refinement: [`${DB} refines C from "a.steps"`, BREAKS],
  "later, by another process": [
    `${DB} process Q { p: skip  q: if not lost { goto p }  r: skip  s: skip } invariant C: not (Q at s)`,
    BREAKS,
  ],
  assertion: [`process Db { a: assert not lost  acked := true  ${CRASH} }`, `${WOULD} break an assertion in Db at a.`],
  "error in the crash": [
    "var n: 0..1 = 0  process Db { a: n := 1  on crash { n := 2 * n  goto a } }",
    `${WOULD} cause an error of the spec.`,
  ],
  deadlock: [`process Db { a: when not acked  acked := true  ${CRASH} }`, `${WOULD} cause a deadlock.`],
  "goto done": [`process Db { a: either { acked := true  goto done } or { goto a }  ${CRASH} } ${KEPT}`, BREAKS],
  "goto done past a last label": [
    `process Db { a: either { acked := true  goto done } or { skip }  end: skip  ${CRASH} } ${KEPT}`,
    BREAKS,
  ],
  "the end of a recovery": [
    `process Db { a: skip  on crash { lost := acked  r: acked := true  goto done } } ${KEPT}`,
    BREAKS,
  ],
  "the block comes first": [`process Db { ${CRASH}  a: acked := true } ${KEPT}`, BREAKS],
  "a crash that stops": [`process Db { a: acked := true  on crash { lost := acked  goto done } } ${KEPT}`, BREAKS],
  "named branches": [
    `process Db { a: acked := true  on crash { either soft { skip } or hard { lost := acked }  goto a } } ${KEPT}`,
    BREAKS,
  ],
  "a client that waits for done": [
    `def over = Db at done  process Db { a: skip  ${CRASH} } process Q { q: when over  acked := true } ${KEPT}`,
    BREAKS,
  ],
  "the same, with a last label": [
    `process Db { a: skip  end: skip  ${CRASH} } process Q { q: when Db at {done}  acked := true } ${KEPT}`,
    BREAKS,
  ],
  "two crashes in a symmetric family": [
    `type T = symmetric 3  var twice: set of T = {}  var crashes: 0..2 = 0
     process P(i in T) { var ran: bool = false  var t: 0..1 = 0
       a: t := 1  b: if ran and t == 1 { twice := twice union {i} }  ran := true
       on crash { when crashes < 2  crashes := crashes + 1  goto a } }
     invariant C: size(twice) < 2`,
    BREAKS,
  ],
  "two kinds of process": [
    `${DB} var n: 0..2 = 0  process Q { q: n := min(n + 1, 2)  on crash { goto q } } invariant C: not lost or n < 2`,
    BREAKS,
  ],
  messages: [
    `channel c of 1..1, fifo, max 2  var n: 0..2 = 0
     process P { a: send 1 to c  on crash { when not lost  lost := true  goto a } }
     process Q { q: receive m from c  n := n + m  goto q }  done when true  invariant C: n < 2`,
    BREAKS,
  ],
  "stuck until a crash": [
    `${TICK} process Db { a: skip  b: when lost  goto a  on crash { goto a } } always possible C: Db at a`,
    ONLY,
  ],
  "stuck only after a crash": [
    `${TICK} process Db { a: when not lost  b: goto a  on crash { lost := not lost  goto a } }
     always possible C: Db at b`,
    ONLY,
  ],
  "stuck in a symmetric family": [
    `${TICK} type T = symmetric 2
     process P(i in T) { a: skip  b: when exists j in T: P(j) at a  goto a  on crash { goto a } }
     always possible C: exists i in T: P(i) at a`,
    ONLY,
  ],
};

const QUIET: Record<string, string> = {
  "a harmless crash": "fair process Db { a: acked := true  on crash { goto a } } invariant C: Db at done => acked",
  "a stopped process crashes once":
    "var n: 0..1 = 0  process Db { a: acked := true  on crash { n := n + 1  goto done } }",
  "both ends are done": `fair process P(i in 1..2) { a: acked := true  on crash { goto done } }
    property C: eventually always (forall i in 1..2: P(i) at done)`,
  "a guard": `process Db { a: acked := true  on crash { when not (Db at done)  lost := acked  goto a } } ${KEPT}`,
  "a crash at one label": `process Db { a: acked := true  on crash { when Db at a  lost := acked  goto a } } ${KEPT}`,
  "a claim that the model omits": `${DB} ${KEPT} invariant D: lost => acked  model m { holds D }`,
  "a done process is not enabled": `${DB} invariant C: Db at done => not enabled Db`,
  "a crash that is only a shortcut": `process Db { a: skip  b: skip  c: goto a  on crash { goto c } }
    always possible C: Db at c  reachable R: Db at c`,
};

describe("caveats about crashes", () => {
  it.each(Object.entries(CAVEATS))(
    "%s: is reported, and the repair makes it a failure",
    async (_, [spec, sentence]) => {
      const model = modelOf(HEAD + spec);
      const result = await check(model);
      expect([result.status, sentencesOf(result)]).toEqual(["holds", sentence]);
      const { caveats } = byGroup(result);
      const remarks = result.remarks.filter((each) => !caveats.includes(each) && each.code !== "busy wait");
      expect(withListedRemarks({ ...result, remarks })).toEqual({
        ...toListedCheck(await checkClaims(model)),
        seconds: result.seconds,
      });
      expect(JSON.stringify(caveats)).not.toContain("may crash");
      for (const options of [{ engine: "reference" }, { reduce: true }] as const)
        expect(sentencesOf(await check(model, options))).toBe(sentence);

      const caveat = present(caveats[0]);
      const { claims, faults } = present(caveat.evidence);
      const repair = present(offerRepair(caveat, model.source)[0]?.repair);
      const repaired = await check(modelOf(applyRepair(HEAD + spec, repair)), { engine: "reference", continue: true });
      const failed = repaired.claims.filter(({ status }) => status === "fails");
      expect(failed.map(({ name }) => name)).toEqual(claims.map(({ name }) => name));
      expect([repaired.faults.length, sentencesOf(repaired)]).toEqual([faults.length, ""]);
    },
  );

  it.each(Object.entries(QUIET))("%s: has none", async (_, spec) => {
    for (const engine of ["reference", "generated"] as const) {
      const result = await check(modelOf(HEAD + spec), { engine });
      expect([result.status, sentencesOf(result)]).toEqual(["holds", ""]);
    }
  });

  it("names a goal that no path without a crash reaches", async () => {
    const spec = "process Db { a: goto a  on crash { goto done } } reachable R: Db at done";
    expect(await remark(HEAD + spec)).toBe("Every path to R has a crash.");
  });

  it("leaves out what fails anyway", async () => {
    const spec = `${DB} action Bad { assert not acked } ${KEPT} invariant D: not acked`;
    expect(await remark(HEAD + spec, { continue: true })).toBe(BREAKS);
  });

  it("ends if such crashes make the states infinite", async () => {
    const spec = `${HEAD} var n: int = 0  process Db { a: n := n + 1  on crash { goto a } } invariant C: n >= 0`;
    const unknown = "It is not known whether a crash after the last statement would break C: that search was cut off";
    expect(await remark(spec)).toBe(`${unknown} at depth 1,008.`);
    expect(await remark(spec, { engine: "reference" })).toBe(`${unknown} at depth 108.`);
    expect(await remark(spec, { maxStates: 50 })).toBe(`${unknown} at 50 states.`);
  });

  it.each(["reference", "generated"] as const)("ends if few states have ever more steps: %s", async (engine) => {
    const spec = "var n: int = 1  process Db { a: n := 2 * n  pick t in 1..n { lost := t == 1 }  on crash { goto a } }";
    expect(await remark(HEAD + spec, { engine })).toMatch(/^It is not known .* was cut off at [\d,]+ steps\.$/);
  });

  it("keeps the verdict if the extra search is interrupted", async () => {
    const controller = new AbortController();
    const options = { signal: controller.signal, onDecided: () => controller.abort() };
    const spec = `${HEAD} var n: int = 0  process Db { a: n := n + 1  on crash { goto a } } invariant C: n >= 0`;
    const result = await checkWithListeners(modelOf(spec), options);
    expect([result.status, result.cut]).toEqual(["holds", undefined]);
    expect(sentencesOf(result)).toMatch(/^It is not known .*: that search was interrupted\.$/);
  });

  it("does not decide a refinement of a spec with the same rule", async () => {
    const result = await check(modelOf(`${HEAD + DB} refines C from "a.steps"`, HEAD + DB));
    expect(sentencesOf(result)).toMatch(/^It is not known .* break C: the refined spec needs a last label too\.$/);
  });
});
