import { joinList } from "../../base/diagnostic.js";
import { splitVariantsOf } from "../../doubts/atomicity/doubt.js";
import { listBusyWaitQuestions, listVariants } from "../../doubts/busy-waits/question.js";
import type { StampVariant } from "../../engine/language.js";
import { NO_PLACE } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import {
  hasRemark,
  listRemarks,
  needsAllStates,
  type Remark,
  remarkOn,
  replaceRemarks,
  withRemarks,
} from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import { listQuestions, listWithinStack } from "../caveats.js";
import { checkClaims } from "../check-claims.js";
import { answerAll, type CheckVariant, type Question } from "../further/variant-search.js";
import type { Check, InternalOptions } from "../options.js";
import { isGranted } from "../outcome/grant-holds.js";
import { listUnrefuted, withUnfinished } from "../outcome/unfinished.js";
import type { Attempts } from "./attempts.js";
import { joinResults } from "./join.js";
import { type Renumbered, stampVariantOf } from "./trial.js";

/*
 * A verdict by renumbering gets the findings of its variant, and the further searches of a complete check. These
 * change the real spec, so that their traces have real numbers. They are endless too, unless renumbering clears them.
 */

const MAX_NAMED_STEPS = 3;

/** With losses and repeats, more states are mostly other mailboxes. The random walks that follow get deeper. */
const MAX_STATES_BESIDE_SETS = 2000;

const NOT_RULED_OUT = "a deadlock of busy waits is not ruled out: renumbering cannot show that the waits end";

/** Returns the result of the whole check. */
export async function withDoubts(first: CheckResult, renumbered: Renumbered, attempts: Attempts): Promise<CheckResult> {
  const { model, clock } = attempts;
  const { real, addsMoves, hasSets, channels } = renumbered.variant;
  const finish = (doubts: CheckResult): CheckResult =>
    joinResults(first, renumbered, withAssumptions(doubts, first, renumbered.variant));
  const { onProvisional } = attempts.options;
  const options: InternalOptions = {
    ...attempts.options,
    onProvisional: onProvisional && ((doubts) => onProvisional(finish(doubts))),
  };
  const found = hasSets ? withoutIdleSteps(renumbered.found, renumbered.variant) : renumbered.found;
  const carried = carriedFrom(channels.length > 0 ? withForcedInDoubt(found) : found, first);
  // A variant with further moves may have seen no standstill.
  const base = addsMoves ? { ...carried, standstill: undefined } : carried;
  const ofReal = listQuestions(base, real, options, clock);
  const screened = addsMoves ? real : renumbered.variant.model;
  const [waits] = listWithinStack(() => listBusyWaitQuestions(base, screened, options, addsMoves));
  const screen = (question: Question, ofReal?: Question): Question => {
    if (hasSets) return amongFirstStates(question);
    return addsMoves ? question : screenBusyWaits(question, base, screened, ofReal);
  };
  const questions = ofReal.map((question): Question => {
    if (question.name === "busy waits") return waits ? screen(waits, question) : question;
    // The search for races has a small budget of its own, and its silence proves nothing.
    if (question.name === "accesses") return question;
    return { ...question, answer: (search) => question.answer(renumberFirst(search, renumbered.name)) };
  });
  // A loop that counts its tries has a cycle only in the variant.
  if (waits && !ofReal.some(({ name }) => name === waits.name)) questions.push(screen(waits));
  // A variant that is compiled from the text has all constraints again.
  const dropped = model.constraints.filter((each) => !hasConstraint(real, each.name)).map(({ name }) => name);
  const checkWithout: Check = (variant, own) => checkClaims(withoutConstraints(variant, dropped), own);
  const answered = await answerAll(questions, base, options, checkWithout, clock);
  const isStopped = options.signal?.aborted && options.signal.reason !== "memory";
  const mayHaveRace = questions.some(({ name }) => name === "accesses") && !hasRemark(answered, "depends on atomicity");
  // The checkpoint then stays, so that a resumed check can still find the race.
  const open = isStopped && mayHaveRace ? listUnrefuted(answered) : [];
  return finish(withUnfinished(answered, "the search for races within steps", open));
}

function hasConstraint({ constraints }: Outline, name: string): boolean {
  return constraints.some((each) => each.name === name);
}

function withoutConstraints(model: Outline, names: readonly string[]): Outline {
  if (!names.some((name) => hasConstraint(model, name))) return model;
  return { ...model, constraints: model.constraints.filter(({ name }) => !names.includes(name)) };
}

/** Keeps what the variant says about the claims that hold. A search that has ended early adds its witnesses. */
function carriedFrom(found: CheckResult, first: CheckResult): CheckResult {
  const holding = found.claims.filter(isGranted).map(({ name }) => name);
  const isOfHolding = ({ claims }: Remark): boolean =>
    claims.length === 0 || claims.some((name) => holding.includes(name));
  return {
    ...found,
    status: "holds",
    claims: found.claims.map((claim, at) => (claim.kind === "reachable" && !first.exact && first.claims[at]) || claim),
    remarks: [
      // Dropping a constraint can leave a variable or a constant without a reader.
      ...listRemarks("finding", found).filter(({ code }) => code !== "no claim depends on"),
      ...listRemarks("note", found).filter(needsAllStates),
      ...listRemarks("assumption", found),
      ...listRemarks("worded", found)
        .filter(isOfHolding)
        .map(({ evidence, ...remark }) => remark),
    ],
  };
}

/** A step that only removes a message changes nothing in a set. */
function withoutIdleSteps(found: CheckResult, { transfers = [] }: StampVariant): CheckResult {
  const findings = listRemarks("finding", found).filter(
    (each) => each.code !== "step changes nothing" || !transfers.includes(each.name),
  );
  return replaceRemarks("finding", found, findings);
}

/** The finding of a forced branch rests on a failure. That is often false if a mailbox need not drain. */
function withForcedInDoubt(found: CheckResult): CheckResult {
  const remarks = listRemarks("finding", found).map((finding) => {
    if (finding.code !== "fair branch only stutters") return finding;
    const { name, claims = [], span } = finding;
    const message =
      `a branch of ${name} only stutters, so fairness forces another branch. ` +
      `It is not known whether ${joinList(claims)} would hold without that: ` +
      "check a model whose channels have a `max`";
    return remarkOn("forced branch undecided", { claims, span, message });
  });
  return replaceRemarks("finding", found, remarks);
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

function amongFirstStates(question: Question): Question {
  const limit = { maxStates: MAX_STATES_BESIDE_SETS, engine: undefined };
  return {
    ...question,
    answer: (search) => question.answer((model, claims, own) => search(model, claims, { ...own, ...limit })),
  };
}

/** Only the variant has a complete graph. Unless it rules out a deadlock of busy waits, `ofReal` seeks the trace. */
function screenBusyWaits(ofVariant: Question, base: CheckResult, model: Outline, ofReal?: Question): Question {
  return {
    ...ofVariant,
    async answer(search) {
      const screened = await ofVariant.answer(search);
      const stuck = listRemarks("worded", screened(base)).find(({ code }) => code === "busy wait");
      if (!stuck && !hasRemark(screened(base), "busy wait undecided")) return screened;
      // The real spec uses up its budget however small the variant is, so the interpreter would be slow.
      const amend = await ofReal?.answer((model, claims, own) => search(model, claims, { ...own, engine: undefined }));
      if (amend && hasRemark(amend(base), "busy wait")) return amend;
      // It replaces the note of the real search.
      const isKept = amend && !hasRemark(amend(base), "busy wait undecided", "loop may hang");
      const remark = stuck ? remarkWithoutTrace(stuck) : remarkOnOpenWaits(base, model);
      return (result) => withRemarks(isKept ? amend(result) : result, [remark]);
    },
  };
}

/** No smaller model settles this question, so it is more than a note. */
function remarkOnOpenWaits(base: CheckResult, model: Outline): Remark {
  const loops = listVariants(base, model).flatMap((variant) => variant.loops);
  const properties = new Map(loops.map(({ property }) => [property.name, `\`${property.text}\``]));
  const message = `${NOT_RULED_OUT}. With fairness, check ${joinList([...properties.values()])}`;
  return { ...remarkOn("busy wait undecided", { claims: ["deadlock"], span: NO_PLACE, message }), level: "caveat" };
}

/** @param stuck the busy wait of the variant */
function remarkWithoutTrace(stuck: Remark): Remark {
  const about = { claims: ["deadlock"], span: NO_PLACE };
  const loops = stuck.message.replace("hides a deadlock:", "may hide a deadlock: after renumbering,");
  return remarkOn("possible busy wait", { ...about, message: `${loops}, but no real trace was found` });
}

/** The search for races never finishes in an endless spec. So an assumption replaces its note. */
function withAssumptions(doubts: CheckResult, first: CheckResult, { real, variables }: StampVariant): CheckResult {
  const claims = doubts.claims.filter((each) => isGranted(each) && each.kind !== "reachable").map(({ name }) => name);
  const hasRace = [first, doubts].some((each) => hasRemark(each, "depends on atomicity"));
  const message = "assumes integers without a bound: overflow is not covered";
  const remarks = [
    ...listRemarks("worded", doubts)
      .filter(({ code }) => code !== "atomicity undecided")
      .map(withAdviceOnBounds),
    ...(hasRace ? [] : assumeAtomicity(real, claims)),
    ...(variables.length === 0 ? [] : [remarkOn("no overflow assumed", { claims, span: NO_PLACE, message })]),
  ];
  return replaceRemarks("worded", doubts, remarks);
}

/** The usual advice fails here: a smaller model is endless too, and no variant accepts `always possible`. */
function withAdviceOnBounds(remark: Remark): Remark {
  if (remark.code !== "busy wait undecided" || remark.level !== "note") return remark;
  const message = "only some states were searched for a deadlock of busy waits: check a model with bounds too";
  return { ...remark, message };
}

function assumeAtomicity(real: Outline, claims: readonly string[]): Remark[] {
  const steps = splitVariantsOf(real, claims)?.steps ?? [];
  if (steps[0] === undefined) return [];
  const names = [...new Set(steps.map(({ name }) => name))];
  const named = names.length > MAX_NAMED_STEPS ? [...names.slice(0, MAX_NAMED_STEPS - 1), "other steps"] : names;
  const subject = `${joinList(named)} ${named.length === 1 ? "is" : "are"}`;
  const message = `assumes that ${subject} atomic: check with \`memory sequential\``;
  return [remarkOn("atomic steps assumed", { claims, span: steps[0].span, message })];
}
