import { present } from "../core/base/present.js";
import type { Drawing } from "../core/contracts/draws.js";
import type { HostEvaluator, HostedInstance } from "../speed/abi/hosted.js";
import type { Spec } from "./core.js";
import type { MachineOptions } from "./engine/machine.js";
import { graphProgram } from "./packed/graph.js";
import { evaluatorOf, type Program } from "./packed/host.js";
import { searchProgram } from "./packed/search.js";
import type { ProgramData } from "./packed/stubs.js";
import { specWithResets } from "./reduce/reset-locals.js";

/** The programs of hosted code, by the name that `Stubs.finish` was given. */
const programs: Readonly<Record<string, Program<never>>> = {
  search: searchProgram,
  graph: graphProgram,
};

/** Another thread has only the texts and the options of a variant. This makes its spec again. */
export type SpecVariant = (spec: Spec, options: MachineOptions) => Spec;

export function specWith(
  variants: readonly SpecVariant[],
  { input, options }: Pick<ProgramData, "input" | "options">,
): Spec {
  return variants.reduce((spec, vary) => vary(spec, options), specWithResets(input, options));
}

export function evaluatorWith(
  variants: readonly SpecVariant[],
  data: unknown,
  instance: HostedInstance,
): HostEvaluator {
  const program: Program<never> = (host, parameters) => {
    // The operations may list all initial states while they are made.
    const operations = present(programs[(data as ProgramData).program])(host, parameters);
    host.machine.evaluator.wideSets.draws = evaluator.draws;
    return operations;
  };
  const resolve = () => specWith(variants, data as ProgramData);
  const evaluator: HostEvaluator & Drawing = evaluatorOf(program, data as ProgramData, instance, resolve);
  return evaluator;
}
