import { expect, test } from "vitest";
import { emptiedClaimOf } from "../../../src/core/contracts/finding.js";
import { check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

async function remarksOf(statement: string, claim: string): Promise<readonly string[]> {
  const model = modelOf(`spec S
    type Key = 0..2
    type Phase = idle | busy | over
    var x: Key = 0
    var phase: Phase = idle
    var bad: bool = false
    var lost: Key -> bool = [k in Key: false]
    action Next { x := (x + 1) mod 2  phase := busy  ${statement} }
    invariant C: ${claim}`);
  const { status, findings, notes } = byGroup(await check(model, { engine: "reference" }));
  expect(status).toBe("holds");
  return [
    ...findings.flatMap((each) => (emptiedClaimOf(each) ? each.code : [])),
    ...notes.flatMap(({ code, claims }) => (claims.length > 0 ? code : [])),
  ];
}

test.each([
  ["skip", "not bad", ["unchanged variables"]],
  ["bad := bad", "not bad", ["unchanged variables"]],
  ["bad := false  lost[x] := false", "not bad and not lost[0]", ["unchanged variables"]],
  ["if x == 2 { bad := true }", "not bad", []],
  ["lost[x] := x == 2", "not lost[0]", []],
  ["skip", "bad or x < 2", []],
  ["skip", "not (phase == idle and phase == busy)", ["true of every behaviour"]],
  ["skip", "x == 1 => 0 != x", ["true of every behaviour"]],
  ["skip", "phase == idle or phase == busy", []],
])("after `%s`, the claim `%s` has %j", async (statement, claim, remarks) => {
  expect(await remarksOf(statement, claim)).toEqual(remarks);
});
