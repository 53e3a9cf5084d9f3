import { compile } from "../../src/features/assembly/steps/compile.js";
import { type ProofInput, ProofRefused } from "../../src/tools/prove/problem.js";
import { type EveryChoices, everyChoices } from "../../src/tools/prove/table/every-choices.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { otherTexts, readerFor } from "./spec-files.js";

export async function proofInputOf(spec: SpecInput): Promise<ProofInput> {
  const { text, file: name, model, constants } = spec;
  const input = { text, name, model, constants };
  if (Object.keys(await otherTexts(spec)).length === 0) return input;
  const { model: compiled, diagnostics, source } = compile(text, { ...input, read: await readerFor(spec), every: [] });
  if (compiled === undefined) throw new ProofRefused(diagnostics.map((each) => ({ source, ...each })));
  return { ...input, files: compiled.tree.files };
}

/** Needs neither Z3 nor the prover. */
export async function everyChoicesOf(spec: SpecInput): Promise<EveryChoices> {
  if (isTla(spec)) return (await import("./lemmas-tla.js")).everyChoices(spec);
  const input = await proofInputOf(spec).catch(() => undefined);
  return input === undefined ? { names: [], preferred: [] } : everyChoices(input);
}
