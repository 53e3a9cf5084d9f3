import { expect } from "vitest";
import { checkClaims } from "../../../../../src/check/check-claims.js";
import type { Outline } from "../../../../../src/core/contracts/outline.js";
import { subjectOf } from "../../../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../../../src/core/contracts/result.js";
import type { Model } from "../../../../../src/core/language/model.js";
import { compile } from "../../../../../src/features/assembly/steps/compile.js";
import { setVariantWith } from "../../../../../src/features/endless/stamps/sets.js";
import { obstacleToSet } from "../../../../../src/features/shared/set-reads.js";
import { byGroup } from "../../../../support/remarks.js";
import { randomSpec } from "./specs.js";

export function modelOf(text: string): Model {
  const { model, diagnostics } = compile(text);
  if (model === undefined) throw new Error(`${diagnostics.map(({ message }) => message).join("\n")}\n${text}`);
  return model;
}

export function search(model: Outline, claims: readonly string[], engine: "reference" | "generated") {
  return checkClaims(model, { claims, engine, continue: true, workers: 1, maxStates: 50_000, isVariant: true });
}

/** Makes a set of each channel that allows it. */
export function variantOf(model: Model, isCovering = false) {
  const channels = [...model.channels.keys()].filter((at) => obstacleToSet(at, model) === undefined);
  const variant = setVariantWith(channels, model, [...model.claims.keys()], isCovering);
  if (!("model" in variant)) throw new Error(variant.reason);
  return { ...variant, names: variant.claims.map((at) => model.claims[at]?.name ?? "") };
}

/** The claims that do not hold, and whether there is an error. */
export function failuresOf({ claims, faults, exact }: CheckResult): readonly string[] {
  expect(exact).toBe(true);
  return [...claims.flatMap(({ name, status }) => (status === "fails" ? name : [])), ...(faults[0] ? ["error"] : [])];
}

function listUntaken(result: CheckResult): readonly string[] {
  const { findings } = byGroup(result);
  return findings.flatMap((each) => (each.code === "step never taken" ? subjectOf(each) : []));
}

/** Compares the sets and their covering with a plain search of each spec. Returns how often each outcome has occurred. */
export async function sweep(first: number, count: number): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  const note = (outcome: string): void => {
    counts[outcome] = (counts[outcome] ?? 0) + 1;
  };
  for (let seed = first; seed < first + count; seed++) {
    const text = randomSpec(seed);
    const model = modelOf(text);
    const variant = variantOf(model);
    const real = failuresOf(await search(model, variant.names, "generated"));
    const found = await search(variant.model, variant.names, "reference");
    const failures = failuresOf(found);
    const about = `seed ${seed}\n${text}`;
    expect(failures, about).toEqual(expect.arrayContaining([...real]));
    const compiled = await search(variant.model, variant.names, "generated");
    expect([failuresOf(compiled), compiled.counts.states], about).toEqual([failures, found.counts.states]);
    const covered = await search(variantOf(model, true).model, variant.names, "generated");
    expect(failuresOf(covered), about).toEqual(failures);
    expect(listUntaken(covered), about).toEqual(listUntaken(found));
    if (covered.counts.states < found.counts.states) note("covered");

    const sets = model.channels.filter(({ name }) => variant.channels.includes(name));
    if (sets.length > 0 && sets.every(({ lossy, duplicating }) => lossy && duplicating)) {
      const isExact = (name: string) => !model.claims.some((each) => each.name === name && each.kind !== "invariant");
      expect(failures.filter(isExact), about).toEqual(real.filter(isExact));
      note("exact");
    }
    if (variant.refused.length > 0) note("refused claim");
    if (sets.length === 0) continue;
    for (const name of ["deadlock", "error"]) note(`${failures.includes(name) ? "" : "no "}${name}`);
    if (failures.length > real.length) note("false failure");
  }
  return counts;
}
