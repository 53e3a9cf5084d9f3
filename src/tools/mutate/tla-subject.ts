import type { Decided } from "../../check/decide/decision.js";
import { checkPlainly } from "../../check/decide/plain-check.js";
import { CallError } from "../../core/base/call-error.js";
import { isError } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { type CompileTlaOptions, loadTla, type TlaOriginal } from "../../features/assembly/languages.js";
import { MAX_TRANSITIONS } from "../lab/transitions.js";
import { baselineOf, checkMutant } from "./check-mutant.js";
import type { Mutant } from "./mutant.js";
import { comparerOf, type Original, obstacleIn, type Subject, skipped } from "./subject.js";

const ALLOW_DEADLOCK = "`--no-deadlock` assumes that the real system may stop for ever wherever no step is enabled";

/** Returns the subject for a TLA+ model without errors. As for TLC, any failure of the original is a mistake. */
export async function tlaSubject(
  original: TlaOriginal,
  { claims, host, checksDeadlock }: Pick<CompileTlaOptions, "claims" | "host" | "checksDeadlock">,
): Promise<Subject> {
  const { compileMutant, compileTla, transitionsOfTla } = await loadTla();
  const compile = (mutant?: Mutant) => compileMutant(original, mutant, { host, checksDeadlock });
  const { input } = original;
  const findModule = (name: string) => input.modules.find(({ module }) => module === name);
  const compare = comparerOf(
    () => present(compile().model),
    (model, numbers) => transitionsOfTla(model, numbers, MAX_TRANSITIONS),
  );
  return {
    modelOf: (mutant) => compile(mutant).model,
    async checkOriginal(limits): Promise<Original> {
      const { model, diagnostics } = compile();
      if (model === undefined) return { status: "wrong", reason: present(diagnostics.find(isError)).message };
      try {
        // The mutants are those of the algorithm, but a translation that differs has to hold too.
        const both = input.renewed && compileTla(input.text, { ...input, renewed: undefined, host, findModule });
        const ofBoth = both && obstacleOf(await checkPlainly(both, { ...limits, claims }));
        if (ofBoth) return ofBoth;
        const result = await checkPlainly({ model }, { ...limits, claims });
        return obstacleOf(result) ?? { status: "checked", baselines: [baselineOf(result)] };
      } catch (error) {
        if (error instanceof CallError) return { status: "wrong", reason: error.diagnostic.message };
        throw error;
      }
    },
    async checkMutant(mutant, baselines, limits) {
      const baseline = present(baselines[0]);
      const { model, diagnostics } = compile(mutant);
      if (model === undefined) return skipped({ diagnostics });
      const { outcome, result } = await checkMutant(model, baseline, { ...limits, claims });
      // A configuration expects no verdicts, so a claim notices only what violates it.
      if (outcome.status === "noticed" && outcome.by.kind === "claim" && result.status !== "fails")
        return { status: "undecided", reason: outcome.by.message };
      if (outcome.status !== "unnoticed" || outcome.states !== baseline.states) return outcome;
      const isSmall = Math.max(baseline.steps, outcome.steps) <= MAX_TRANSITIONS;
      return isSmall ? { ...outcome, difference: compare(model) } : outcome;
    },
  };
}

function obstacleOf(result: Decided<CheckResult>): Original | undefined {
  const failed = result.claims.find(({ status }) => status === "fails");
  if (failed === undefined) return obstacleIn(result);
  return failed.kind === "deadlock"
    ? { status: "wrong", reason: "it has a deadlock", remedy: ALLOW_DEADLOCK }
    : { status: "wrong", reason: `${failed.name} fails` };
}
