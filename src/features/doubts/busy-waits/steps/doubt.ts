import { joinList } from "../../../../core/base/diagnostic.js";
import type { StampVariant } from "../../../../core/contracts/language.js";
import { NO_PLACE } from "../../../../core/contracts/note.js";
import type { Outline } from "../../../../core/contracts/outline.js";
import {
  hasRemark,
  listRemarks,
  type Remark,
  remarkOn,
  replaceRemarks,
  withRemarks,
} from "../../../../core/contracts/remark.js";
import type { Doubt, Question, QuestionContext } from "../../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import type { Model } from "../../../../core/language/model.js";
import { withEndOfCrashes } from "../../../shared/doubts/steps/end-of-crashes.js";
import { listBusyWaitQuestions, listVariants } from "../question.js";
import type { BusyWaitAnalysis, ModelKind } from "../variant.js";
import { busyWaitVariant } from "./busy-waits.js";

/*
 * A *standstill* is a state whose only successor is itself, and in which the spec may not stop. An example is a lone
 * process at `spin: while not flag { skip }`.
 *
 * The finite variant of an endless spec has *further moves* if a step can change the state although the real
 * step stutters. It can then miss a standstill, so only the real spec is searched. Any other variant *screens* it:
 * it is searched first, and the real spec only if that has not ruled out a deadlock of busy waits.
 */

/** With losses and repeats, more states are mostly other mailboxes. The random walks that follow get deeper. */
const MAX_STATES_BESIDE_SETS = 2000;

const NOT_RULED_OUT = "a deadlock of busy waits is not ruled out: renumbering cannot show that the waits end";

const analysis: BusyWaitAnalysis<Model> = { variantOf: busyWaitVariant, withEndOfCrashes };

export const busyWaits: Doubt<Model> = {
  questions: (first, model, context) => listBusyWaitQuestions(analysis, first, model, context),
  sought: "deadlocks of busy waits",
  renumbered: {
    // A variant with further moves may have seen no standstill.
    carry: (found, { addsMoves }) => (addsMoves ? { ...found, standstill: undefined } : found),
    questions: listRenumberedQuestions,
    restate: (result) => replaceRemarks("general", result, listRemarks("general", result).map(withAdviceOnBounds)),
  },
  inProof: { needsCheck: (_, proved) => proved.some(({ name }) => name === "deadlock") },
};

/** A loop that counts its tries has a cycle only in the variant. */
function listRenumberedQuestions(first: CheckResult, real: Model, context: QuestionContext, variant: StampVariant) {
  const ask = (model: Outline, kind: ModelKind) => listBusyWaitQuestions(analysis, first, model, context, kind);
  if (variant.addsMoves) return variant.hasSets ? ask(real, "endless").map(amongFirstStates) : ask(real, "endless");
  const ofReal = ask(real, "real");
  const [ofVariant] = ask(variant.model, "renumbered");
  return ofVariant ? [screenBusyWaits(ofVariant, first, variant.model, ofReal[0])] : ofReal;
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
      const stuck = listRemarks("general", screened(base)).find(({ code }) => code === "possible busy wait");
      if (!stuck && !hasRemark(screened(base), "busy wait undecided")) return screened;
      // The real spec uses up its budget however small the variant is, so the interpreter would be slow.
      const amend = await ofReal?.answer((model, claims, own) => search(model, claims, { ...own, engine: undefined }));
      if (amend && hasRemark(amend(base), "busy wait")) return amend;
      // It replaces the note of the real search.
      const isKept = amend && !hasRemark(amend(base), "busy wait undecided", "loop may hang");
      const remark = stuck ?? remarkOnOpenWaits(base, model);
      return (result) => withRemarks(isKept ? amend(result) : result, [remark]);
    },
  };
}

/** No smaller model settles this question, so it is more than a note. */
function remarkOnOpenWaits(base: CheckResult, model: Outline): Remark {
  const loops = listVariants(analysis, base, model).flatMap((variant) => variant.loops);
  const properties = new Map(loops.map(({ property }) => [property.name, `\`${property.text}\``]));
  const message = `${NOT_RULED_OUT}. With fairness, check ${joinList([...properties.values()])}`;
  return { ...remarkOn("busy wait undecided", { claims: ["deadlock"], span: NO_PLACE, message }), level: "caveat" };
}

/** The usual advice fails here: a smaller model is endless too, and no variant accepts `always possible`. */
function withAdviceOnBounds(remark: Remark): Remark {
  if (remark.code !== "busy wait undecided" || remark.level !== "note") return remark;
  const message = "only some states were searched for a deadlock of busy waits: check a model with bounds too";
  return { ...remark, message };
}
