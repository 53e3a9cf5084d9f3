import { NO_PLACE } from "../../../core/contracts/note.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type {
  Amendment,
  Doubt,
  Question,
  QuestionContext,
  VariantOptions,
} from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { endVariant } from "./false-ends.js";

/* Looks for a stop that is allowed only because all processes are done, although `done when` is false. */

/** The variant of a larger model is searched with `--reduce`. */
const MAX_UNREDUCED_STATES = 100_000;
/** Above these states, it gets only a share of them. Random walks follow if that is too few. */
const LARGE = { states: 1_000_000, share: 0.125 };
/** The length of a walk is counted in depths of the search. */
const WALKS = { runs: 1000, depths: 4 };

const MESSAGE = "all processes can be done, with no step left, while `done when`";
const UNDECIDED = remarkOn("end undecided", {
  claims: ["deadlock"],
  span: NO_PLACE,
  message: "only some states were searched for an end at which `done when` is false",
});

export const falseEnds: Doubt<Model> = {
  questions: listEndQuestions,
  sought: "ends at which `done when` is false",
  inProof: { needsCheck: (_, proved) => proved.some(({ name }) => name === "deadlock") },
};

function listEndQuestions(first: CheckResult, model: Model, context: QuestionContext): Question[] {
  const deadlock = first.claims.find(({ kind }) => kind === "deadlock");
  const isAsked = deadlock && (first.exact ? isGranted(deadlock) : deadlock.status === "undecided");
  const variant = isAsked && first.faults.length === 0 ? endVariant(model) : undefined;
  if (variant === undefined) return [];
  const { span, repair } = variant;
  const undecided: Amendment = (result) => withRemarks(result, first.exact ? [UNDECIDED] : []);
  const answer: Question["answer"] = async (check) => {
    const searched = await check(variant.model, [], optionsFor(first));
    if (searched.status === "holds") return (result) => result;
    const isOpen = first.exact && searched.status === "incomplete";
    const found = isOpen ? await walkToEnd(variant.model, first, context) : searched;
    const claims = found.claims.filter(isEnd);
    const faults = found.faults.filter(({ subject }) => first.exact && subject?.kind === "done when");
    if (claims.length + faults.length === 0) return undecided;
    const message = `${MESSAGE} ${claims.length > 0 ? "is false" : "has an error"}`;
    const content = { claims: ["deadlock"], span, message, evidence: { claims, faults }, repair };
    return (result) => withRemarks(result, [remarkOn("ends while done when is false", content)]);
  };
  return [{ name: "ends", leaveOpen: () => undecided, answer }];
}

function walkToEnd(variant: Outline, { counts, engine }: CheckResult, { simulate }: QuestionContext) {
  const steps = WALKS.depths * counts.depth;
  const runs = Math.min(WALKS.runs, Math.ceil((LARGE.share * counts.steps) / steps));
  const limits = { runs, steps, isEndedByViolation: true };
  return simulate(variant, { ...limits, claims: [], engine: engine.name, described: "failures" });
}

/** After a cut-off, the variant may also meet a deadlock of the model itself. A process waits in that one. */
function isEnd({ kind, status, waits = [] }: ClaimResult): boolean {
  return kind === "deadlock" && status === "fails" && waits.every(({ from }) => from === undefined);
}

/** The variant has the states of the model. A limit on its depth would turn off the reduction of orders. */
function optionsFor({ exact, counts, reduction }: CheckResult): VariantOptions {
  const isLarge = counts.states > MAX_UNREDUCED_STATES;
  if (!exact || !(isLarge || reduction)) return { continue: false };
  const maxStates = counts.states <= LARGE.states ? LARGE.states : Math.ceil(LARGE.share * counts.states);
  return { continue: false, reduce: true, maxDepth: undefined, maxStates };
}
