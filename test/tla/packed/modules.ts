import { expect, vi } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { toListedCheck } from "../../../src/check/report/remarks/remarks.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { subjectOf } from "../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { diskIfForced } from "../../support/forced-archive.js";

export function compiled(body: string, config: string, options: Partial<CompileTlaOptions> = {}) {
  return compileTla(`---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====\n`, {
    name: "M.tla",
    config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}` },
    findModule: () => undefined,
    ...options,
  });
}

export function modelOf(body: string, config: string, options: Partial<CompileTlaOptions> = {}): Outline {
  const { model, diagnostics } = compiled(body, config, options);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

/** The rules of `everystep tlc`: the search under a view decides, and none without it follows. */
export const TRUSTED_VIEW = { staysInConstraints: true };
/** It also trusts a `SYMMETRY`. */
export const RULES_OF_TLC = { ...TRUSTED_VIEW, symmetry: "trusted", hasFlatKeys: true } as const;

/** A result without what depends on the engine or the machine. */
export function comparable(result: CheckResult): unknown {
  const remarks = result.remarks.filter((each) => subjectOf(each) !== "interpreter");
  return { ...toListedCheck({ ...result, remarks }), seconds: 0, engine: undefined, spilled: undefined };
}

/** Checks a model with both searches, and returns their common result. */
export async function checkBoth(model: Outline, options: CheckOptions = {}): Promise<CheckResult> {
  const checkPacked = () => check(model, { ...diskIfForced(), ...options, engine: "generated" });
  const packed = await checkPacked();
  expect({ ...packed.engine, isLowered: undefined }).toEqual({ name: "generated", refused: undefined });
  expect(comparable(packed)).toEqual(comparable(await check(model, { ...options, engine: "reference" })));
  // Interned code that runs from the first state would leave the evaluator's caches untested.
  if (packed.engine.isLowered) expect(comparable(await onEvaluatorFirst(checkPacked))).toEqual(comparable(packed));
  return packed;
}

function onEvaluatorFirst<T>(run: () => Promise<T>): Promise<T> {
  const before = process.env.EVERYSTEP_OFF;
  vi.stubEnv("EVERYSTEP_OFF", before ? `${before},interned-start` : "interned-start");
  return run().finally(() => vi.stubEnv("EVERYSTEP_OFF", before));
}

export function statuses({ claims }: CheckResult): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}

/** Eleven words in a state, sets that grow, and a `history` that the view `Seen` hides. */
export const LAMPS = `
CONSTANT N
VARIABLES on, history, a, b, c, d, e, f, g, h, i
rest == <<a, b, c, d, e, f, g, h, i>>
Init == on = {} /\\ history = <<>> /\\ a = 0 /\\ b = "b" /\\ c = {} /\\ d = 0 /\\ e = 0 /\\ f = 0 /\\ g = 0 /\\ h = 0
        /\\ i = 2000000000
Next == \\E k \\in 1..N : on' = on \\cup {k} /\\ history' = <<on \\ {k}>> /\\ UNCHANGED rest
Seen == on
Few == Cardinality(on) <= N
NotAll == on # 1..N`;
