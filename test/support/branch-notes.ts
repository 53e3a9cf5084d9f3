import { expect } from "vitest";
import type { CheckOptions } from "../../src/check/options.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { check } from "../../src/features/assembly/check.js";
import { checkSwitched } from "../check/lowered/both.js";
import { modelOf } from "../tla/random/compare-lowered.js";
import { byGroup } from "./remarks.js";

/** The body starts in line 1. */
export function moduleOf(body: string, config = "", countsWitnesses = false): Outline {
  const files = {
    "M.tla": `---- MODULE M ---- EXTENDS Naturals, FiniteSets, TLC ${body}\n====`,
    "M.cfg": `${config.includes("SPECIFICATION") ? "" : "INIT Init NEXT Next"} CHECK_DEADLOCK FALSE ${config}`,
  };
  return modelOf(files, { countsWitnesses });
}

/** Returns the notes on branches, each after its line. */
export function notesIn(result: CheckResult, { source }: Outline): readonly string[] {
  const { notes } = byGroup(result);
  return notes
    .filter(({ code }) => code === "branch never taken" || code === "idle part")
    .map(({ span, message }) => `${source.lineOf(span.start)}: ${message}`);
}

/** Returns the notes of a complete search, which all engines must have. */
export async function notesOf(make: () => Outline, given: CheckOptions = {}): Promise<readonly string[]> {
  const [model, options] = [make(), { continue: true, ...given }];
  const reference = await check(model, { ...options, engine: "reference" });
  expect(reference).toMatchObject({ exact: true, faults: [] });
  const notes = notesIn(reference, model);
  for (const how of model.language.name === "tla" ? (["OFF", "FORCE"] as const) : (["OFF"] as const))
    expect(notesIn(await checkSwitched(how, make(), options), model), `lowering: ${how}`).toEqual(notes);
  return notes;
}
