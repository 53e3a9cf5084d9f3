import { joinCode } from "../../core/base/diagnostic.js";
import { Source } from "../../core/base/source.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isStepsModel } from "../../core/language/model.js";
import { parse } from "../../core/language/syntax/parse.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { loadTla } from "../../features/assembly/languages.js";
import { endlessVariantOf } from "../../features/endless/renumbering/trial.js";
import type { Model } from "../../index.js";
import { refuseUnknownClaims, type SpecOptions } from "../../node/compile-file.js";
import { skipWrites } from "../../node/data-files.js";
import { type CallError, callError } from "../../node/errors.js";
import { isLab } from "../../tools/lab/marks.js";
import { readLab } from "../../tools/lab/read-lab.js";
import { solutionOf } from "../../tools/mutate/lab-subject.js";
import { type Mutant, mutantsOf } from "../../tools/mutate/mutants.js";
import type { MutationReport } from "../../tools/mutate/report.js";
import { loadFile, printDiagnostics } from "../compile-file.js";
import type { MutateSetup, StepsSetup } from "./mutate-job.js";

export interface PlanOptions extends SpecOptions {
  readonly claim: readonly string[] | undefined;
  readonly format: "text" | "json";
}

/** The mutants of a file, with what the pool and the report need to know of it. */
export interface Plan extends Pick<MutationReport, "source" | "isLab" | "tla"> {
  readonly setup: MutateSetup;
  readonly mutants: readonly Mutant[];
  /** The variables that are shown to grow for ever in the original. */
  readonly growing?: readonly string[] | undefined;
}

/** Returns undefined after printing the errors of the file. */
export async function planMutants(path: string, options: PlanOptions): Promise<Plan | undefined> {
  skipWrites();
  const claims = options.claim;
  const { model, renewed, texts } = await loadFile(path, { ...options, claims }, options.format);
  if (model === undefined) return undefined;
  const plan = isStepsModel(model)
    ? planSteps(new Source(path, texts[0] ?? ""), model, options)
    : await planTla(renewed?.compilation.model ?? model, options);
  if (plan?.mutants.length !== 0) return plan;
  const shared = plan.tla?.shared ?? [];
  const hint = `a change of ${joinCode(shared)} would also change a claim; choose other claims with \`--claim\``;
  throw nothingToMutate(`\`${path}\` has no step or initial value to change`, shared.length > 0 ? hint : undefined);
}

function planSteps(source: Source, model: Model, options: PlanOptions): Plan | undefined {
  const { name, text } = source;
  const { constants, claim: claims, deadlock: checksDeadlock = true } = options;
  const { files } = model.tree;
  const setup = { name, text, files, isLab: isLab(text), model: options.model, constants, claims, checksDeadlock };
  const mutants = setup.isLab ? mutantsOfLab(setup, options) : mutantsOfSpec(source, model, claims);
  const growing = setup.isLab ? undefined : endlessVariantOf(model, [])?.growing;
  return (
    mutants && { source: new Source(name, text, model.source.others), isLab: setup.isLab, setup, mutants, growing }
  );
}

async function planTla(model: Outline, options: PlanOptions): Promise<Plan> {
  if (model.tla?.dataError !== undefined) throw model.tla.dataError;
  const { claim: claims, allowRead, allowWrite, env } = options;
  const checksDeadlock = !model.isDeadlockAllowed;
  const { original, mutants, shared, hasAssertions } = (await loadTla()).mutantsOfTla(model, claims);
  const { input } = original;
  const postconditions = model.tla?.postconditions ?? [];
  refuseUnknownClaims(model, claims?.filter((name) => !postconditions.includes(name)) ?? []);
  if (claims === undefined && model.claims.length + postconditions.length === 0 && !hasAssertions)
    throw noClaim(`the configuration of \`${input.name}\` names`);
  const files = new Map([input, ...input.modules].map(({ name, text }) => [name, new Source(name, text)]));
  const setup = { original, claims, checksDeadlock, access: { allowRead, allowWrite, env } };
  return { source: model.source, isLab: false, tla: { files, shared }, setup, mutants };
}

function mutantsOfSpec(source: Source, model: Model, claims: readonly string[] | undefined): readonly Mutant[] {
  refuseUnknownClaims(model, claims ?? []);
  if (claims === undefined && selectClaims(model, claims).length === 0)
    throw noClaim(model.claims.length === 0 ? `\`${source.name}\` has` : `the model \`${model.chosen?.name}\` names`);
  const { spec } = parse(source);
  return spec === undefined ? [] : mutantsOf(spec, source, undefined, storedReader(model.tree.files));
}

/** Returns undefined after printing the errors of a lab. */
function mutantsOfLab(setup: StepsSetup, { format }: PlanOptions): readonly Mutant[] | undefined {
  const { name, text, model, claims, constants = {} } = setup;
  if (model !== undefined || claims !== undefined || Object.keys(constants).length > 0)
    throw callError("E0832", "a lab is checked with all its models", "leave out `--model`, `--const` and `--claim`");
  if (setup.checksDeadlock === false)
    throw callError("E0832", "a lab is checked with all its claims", "leave out `--no-deadlock`");
  const { lab, diagnostics, source } = readLab(text, { name, read: storedReader(setup.files) });
  printDiagnostics({ diagnostics, source }, format);
  if (lab?.hasSolution === false)
    throw nothingToMutate(`\`${name}\` is a handout, and has no solution to change`, "name the teacher's file");
  return lab && mutantsOf(lab.spec, lab.source, solutionOf(lab), lab.read);
}

function noClaim(subject: string): CallError {
  const hint = "add a claim, or use `--claim deadlock` to rely on deadlocks and assertions alone";
  return nothingToMutate(`${subject} no claim that could notice a change`, hint);
}

function nothingToMutate(message: string, hint?: string): CallError {
  return callError("E0830", message, hint);
}
