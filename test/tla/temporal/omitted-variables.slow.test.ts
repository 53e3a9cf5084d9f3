import { expect, test } from "vitest";
import { listRemarks } from "../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { checkSwitched } from "../../check/lowered/both.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../packed/modules.js";

useSmallBatches();

const INNER = String.raw`---- MODULE Inner ----
VARIABLES a, b
Go == a = 0 /\ a' = 1
Partial == WF_<<a, b>>(Go)
Whole == WF_<<a, b>>(Go /\ UNCHANGED b)
====`;

interface Case {
  readonly fair?: string;
  readonly claim?: string;
  readonly config?: string;
}

/** The server `s` may go down for ever, so the request `r` need not reach 2. */
function served(
  { fair = "WF_vars(Full)", claim = "<>(r = 2)", config = "PROPERTY P" }: Case,
  isOmissionAnError = false,
) {
  const body = String.raw`VARIABLES r, s
vars == <<r, s>>
Ask == r # 2 /\ r' = 1
Full == Ask /\ UNCHANGED s
From(i) == r = i /\ Ask
When(i) == s = i /\ Ask
Either(i) == IF s < i THEN Full ELSE Ask
Serve == s = 1 /\ r = 1 /\ r' = 2 /\ UNCHANGED s
Crash == s = 1 /\ s' = 0 /\ UNCHANGED r
Up == s = 1
Fair(A) == WF_vars(A)
Renamed == INSTANCE Inner WITH a <- r, b <- s
Mapped == INSTANCE Inner WITH a <- r + 0, b <- s + 1
Spec == r = 0 /\ s = 1 /\ [][Full \/ Serve \/ Crash \/ UNCHANGED vars]_vars /\ WF_vars(Serve) /\ ${fair}
P == ${claim}`;
  return modelOf(body, "", {
    config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` },
    findModule: (name) => (name === "Inner" ? { name: "Inner.tla", text: INNER } : undefined),
    isOmissionAnError,
  });
}

function omissionsIn(result: CheckResult): string[] {
  const { findings } = byGroup(result);
  return findings.flatMap(({ details }) => (details?.unassigned ? `${details.name}: ${details.unassigned}` : []));
}

test.each<[Case, ...string[]]>([
  [{ fair: "SF_vars(Ask)" }, "Ask: s"],
  [{ fair: "Fair(Ask) /\\ Fair(TRUE)" }, "Ask: s", "TRUE: r,s"],
  [{ fair: "\\A i \\in 0..1 : WF_vars(From(i))" }, "From(i): s"],
  [{ fair: "WF_vars(Serve \\/ Ask)" }, "Serve \\/ Ask: s"],
  [{ fair: "WF_vars(Either(1))" }, "Either(1): s"],
  [{ fair: "WF_<<r, <<s + 1>>>>(From(0))" }, "From(0): s"],
  [{ claim: "r = 1 => WF_vars(Ask)" }, "Ask: s"],
  [{ claim: "r = 1 => []<>(ENABLED <<Ask>>_vars)" }, "Ask: s"],
  [{ claim: "r = 1 => ENABLED <<Ask>>_vars", config: "INVARIANT P" }, "Ask: s"],
  [{ claim: "Renamed!Partial" }, "Go: s"],
  [{ claim: "Mapped!Partial" }, "Go: b"],
  [{ claim: "Mapped!Whole /\\ Renamed!Whole" }],
  [{ fair: "WF_r(Ask) /\\ WF_vars(Either(2)) /\\ WF_vars(From(7)) /\\ WF_vars(Crash \\/ When(1))" }],
  [{ fair: "WF_<<IF r < 9 THEN r ELSE s>>(Ask)" }],
  [{ fair: "WF_vars(Ask)", claim: "[](r = 1 => ENABLED Ask)" }],
  [{ fair: "WF_vars(When(0))", config: "PROPERTY P CONSTRAINT Up" }],
])("the omitted variables of %j", async (given, ...expected) => {
  const reference = await check(served(given), { engine: "reference" });
  expect(reference.faults).toEqual([]);
  expect(omissionsIn(reference)).toEqual(expected);
  for (const how of ["OFF", "FORCE"] as const) {
    const { status, findings } = byGroup(await checkSwitched(how, served(given), {}));
    expect({ status, findings }, how).toEqual({
      status: reference.status,
      findings: byGroup(reference).findings,
    });
  }
  const { faults } = await check(served(given, true));
  expect(faults.map(({ fault }) => fault.kind)).toEqual(expected.length > 0 ? ["unassigned"] : []);
});

test("the verdict stays, and the repair of the finding shows the violation", async () => {
  const result = await check(served({ fair: "WF_vars(Ask)" }));
  expect(result.status).toBe("holds");
  expect(listRemarks("finding", result).map(({ message }) => message)).toEqual([
    expect.stringMatching(/^`Ask` gives `s'` no value.*a subscript without `s`, such as `r`/),
  ]);
  expect((await check(served({ fair: "WF_r(Ask)" }))).status).toBe("fails");
  expect(byGroup(await check(served({ fair: "WF_vars(Ask /\\ UNCHANGED s)" })))).toMatchObject({
    status: "fails",
    findings: [],
  });
});
