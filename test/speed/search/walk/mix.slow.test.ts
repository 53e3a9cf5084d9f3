import { expect, it } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { modelOf } from "../../../support/spec.js";

const LATE_CRASH = `spec Late
  var n: 0..30 = 0
  var crashedAt: (0..30)? = none
  process P {
    work: while n < 30 { n += 1 }
    on crash { when crashedAt == none  crashedAt := n  goto work }
  }
  invariant Early: crashedAt == none or crashedAt < 20`;

const RETRIES = `spec Retries
  var misses: 0..20 = 0
  action Call { either { misses := 0 } or { misses += 1 } }
  invariant Few: misses < 20`;

const SLEEPER = `spec Sleeper
  var idle: 1..2 -> int = [_: 0]
  action Work(p in 1..2) { idle[p] := 0  idle[3 - p] += 1 }
  invariant Awake: idle[1] < 22`;

const MODULE = String.raw`---- MODULE Late ----
EXTENDS Naturals
VARIABLES n, crashedAt
Init == n = 1 /\ crashedAt = 0
Work(p) == n' = n + 1 /\ UNCHANGED crashedAt
Crash(p) == crashedAt = 0 /\ crashedAt' = n /\ UNCHANGED n
Next == \E p \in 1..2 : Work(p) \/ Crash(p)
Early == crashedAt < 20
====`;
const CONFIG = { name: "Late.cfg", text: "INIT Init NEXT Next INVARIANT Early" };

it.each([
  ["a late crash", () => modelOf(LATE_CRASH)],
  ["exhausted retries", () => modelOf(RETRIES)],
  ["an actor that falls behind", () => modelOf(SLEEPER)],
  ["a late crash of TLA+", () => present(compileTla(MODULE, { name: "Late.tla", config: CONFIG }).model)],
])("only mixed runs find %s, the same in both engines", async (_, compile) => {
  const model = compile();
  const options = { runs: 200, steps: 30 };
  expect((await simulate(model, options)).status).toBe("no violation found");
  const result = await simulate(model, { ...options, mix: true, engine: "generated" });
  expect(result).toMatchObject({ status: "fails", mix: true });
  expect(result).toEqual(await simulate(model, { ...options, mix: true, engine: "reference" }));
});

it.each([
  ["a set", "var sent: set of 0..40 = {0}  action Ack { pick m in sent { sent += {min(m + 1, 40)} } }"],
  ["a nested value", "var sent: set of int = {0}  action Ack { pick m in sent { sent += {m + 1} } }"],
])("mixed runs prefer steps that change %s, the same in both engines", async (_, declarations) => {
  const model = modelOf(`spec Resend  ${declarations}  invariant Few: size(sent) < 30`);
  const options = { runs: 20, steps: 40 };
  expect((await simulate(model, options)).status).toBe("no violation found");
  const result = await simulate(model, { ...options, mix: true, engine: "generated" });
  expect(result.status).toBe("fails");
  expect(result).toEqual(await simulate(model, { ...options, mix: true, engine: "reference" }));
});
