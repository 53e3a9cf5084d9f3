import { contextOf, listQuestions } from "../../../check/caveats.js";
import { searchToEnd } from "../../../check/check-claims.js";
import { answerAll } from "../../../check/further/variant-search.js";
import { type Check, withChanges } from "../../../check/options.js";
import { listHolding } from "../../../check/outcome/assumed.js";
import type { StampVariant } from "../../../core/contracts/language.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks, needsAllStates, type Remark, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { CheckVariant, Question } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { languageOf } from "../../../speed/language.js";
import type { Attempts } from "./attempts.js";
import { joinResults } from "./join.js";
import { type Renumbered, stampVariantOf } from "./trial.js";

/*
 * A verdict by renumbering gets the findings of its variant, and the further searches of a complete check. These
 * change the real spec, so that their traces have real numbers. They are endless too, unless renumbering clears them.
 */

/** Returns the result of the whole check. */
export async function withDoubts(first: CheckResult, renumbered: Renumbered, attempts: Attempts): Promise<CheckResult> {
  const { model, clock } = attempts;
  const { variant, name } = renumbered;
  const { real } = variant;
  const rules = languageOf(model).doubts.flatMap((doubt) => doubt.renumbered ?? []);
  const finish = (answered: CheckResult): CheckResult => {
    const restated = rules.reduce((result, rule) => rule.restate?.(result, real, first) ?? result, answered);
    return joinResults(first, renumbered, variant.variables.length === 0 ? restated : assumeNoOverflow(restated));
  };
  const { onProvisional } = attempts.options.session;
  const options = withChanges(attempts.options, {
    session: { onProvisional: onProvisional && ((doubts) => onProvisional(finish(doubts))) },
  });
  const base = withWitnessesOf(first, carryRemarks(renumbered.found, variant));
  const context = contextOf(options, clock);
  const viaVariant = (question: Question): Question => ({
    ...question,
    answer: (search) => question.answer(renumberFirst(search, name)),
  });
  const questions = listQuestions(
    model,
    (doubt) =>
      doubt.renumbered?.questions?.(base, real, context, variant) ??
      doubt.questions?.(base, real, context).map(viaVariant),
  );
  // A variant that is compiled from the text has all constraints again.
  const dropped = model.constraints.filter((each) => !hasConstraint(real, each.name)).map(({ name }) => name);
  const checkWithout: Check = (each, own) => searchToEnd(withoutConstraints(each, dropped), own);
  return finish(await answerAll(questions, base, options, checkWithout, clock));
}

function assumeNoOverflow(result: CheckResult): CheckResult {
  const message = "assumes integers without a bound: overflow is not covered";
  return withRemarks(result, [
    remarkOn("no overflow assumed", { claims: listHolding(result), span: NO_PLACE, message }),
  ]);
}

function hasConstraint({ constraints }: Outline, name: string): boolean {
  return constraints.some((each) => each.name === name);
}

function withoutConstraints(model: Outline, names: readonly string[]): Outline {
  if (!names.some((name) => hasConstraint(model, name))) return model;
  return { ...model, constraints: model.constraints.filter(({ name }) => !names.includes(name)) };
}

/** A search that has ended early adds its witnesses. */
function withWitnessesOf(first: CheckResult, found: CheckResult): CheckResult {
  const claims = found.claims.map(
    (claim, at) => (claim.kind === "reachable" && !first.exact && first.claims[at]) || claim,
  );
  return { ...found, status: "holds", claims };
}

/** Keeps what a variant says about the claims that hold. */
export function carryRemarks(ofVariant: CheckResult, variant: StampVariant): CheckResult {
  const rules = languageOf(variant.real).doubts.flatMap((doubt) => doubt.renumbered ?? []);
  const found = rules.reduce((result, rule) => rule.carry?.(result, variant) ?? result, ofVariant);
  const holding = found.claims.filter(isGranted).map(({ name }) => name);
  const isOfHolding = ({ claims }: Remark): boolean =>
    claims.length === 0 || claims.some((name) => holding.includes(name));
  return {
    ...found,
    remarks: [
      ...listRemarks("finding", found),
      ...listRemarks("note", found).filter(needsAllStates),
      ...listRemarks("assumption", found),
      ...listRemarks("general", found)
        .filter(isOfHolding)
        .map(({ evidence, ...remark }) => remark),
    ],
  };
}

/** Searches a model itself only if its renumbered variant leaves a claim open. */
function renumberFirst(search: CheckVariant, name: string): CheckVariant {
  return async (model, claims, options) => {
    const variant = stampVariantOf(model, claims, name) ?? stampVariantOf(model, claims);
    if (variant !== undefined && variant.refused.length === 0) {
      const own = { ...options, continue: false, reduce: false };
      const coarse = await search(variant.model, claims, own);
      const found = coarse.status === "fails" ? await search(variant.finerModel(), claims, own) : coarse;
      if (found.status === "holds" && found.counts.outside === 0) return found;
    }
    return search(model, claims, options);
  };
}
