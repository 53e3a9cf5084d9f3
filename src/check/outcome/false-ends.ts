import { NO_PLACE } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import { type Remark, remarkOn, withRemarks } from "../../engine/remark.js";
import type { CheckResult, ClaimResult } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import type { InternalOptions } from "../check.js";
import { simulate } from "../simulate.js";
import type { Amendment, Question, VariantOptions } from "../variant-search.js";
import { isGranted } from "./grant-holds.js";

/* Looks for a stop that is allowed only because all processes are done, although `done when` is false. */

/** The variant of a larger model is searched with `--reduce`. */
const MAX_UNREDUCED_STATES = 100_000;
/** Above these states, it gets only a share of them. Random walks follow if that is too few. */
const LARGE = { states: 1_000_000, share: 0.125 };
/** The length of a walk is counted in depths of the search. */
const WALKS = { runs: 1000, depths: 4 };

const MESSAGE = "all processes can be done, with no step left, while `done when` is false";
const UNDECIDED: Remark = {
  code: "end undecided",
  level: "note",
  claims: ["deadlock"],
  span: NO_PLACE,
  message: "only some states were searched for an end at which `done when` is false",
};

export function listEndQuestions(first: CheckResult, model: Outline, options: InternalOptions): Question[] {
  const deadlock = deadlockIn(first);
  const isAsked = deadlock && (first.exact ? isGranted(deadlock) : deadlock.status === "undecided");
  const variant = isAsked && first.faults.length === 0 ? languageOf(model).endVariant?.(model) : undefined;
  if (variant === undefined) return [];
  const { span, repair } = variant;
  const undecided: Amendment = (result) => withRemarks(result, first.exact ? [UNDECIDED] : []);
  const answer: Question["answer"] = async (check) => {
    const found = await check(variant.model, [], optionsFor(first));
    const searched = deadlockIn(found);
    if (searched && isGranted(searched)) return (result) => result;
    const claim =
      first.exact && found.cut?.kind === "max-states" ? await walkToEnd(variant.model, first, options) : searched;
    if (claim?.status !== "fails") return undecided;
    const content = { claims: ["deadlock"], span, message: MESSAGE, evidence: { claims: [claim], faults: [] }, repair };
    return (result) => withRemarks(result, [remarkOn("ends while done when is false", content)]);
  };
  return [{ name: "ends", leaveOpen: () => undecided, answer }];
}

async function walkToEnd(variant: Outline, { counts, engine }: CheckResult, { signal }: InternalOptions) {
  const steps = WALKS.depths * counts.depth;
  const runs = Math.min(WALKS.runs, Math.ceil((LARGE.share * counts.steps) / steps));
  const limits = { runs, steps, signal, isEndedByViolation: true };
  return deadlockIn(await simulate(variant, { ...limits, claims: [], engine: engine.name, described: "failures" }));
}

function deadlockIn({ claims }: Pick<CheckResult, "claims">): ClaimResult | undefined {
  return claims.find(({ kind }) => kind === "deadlock");
}

/** The variant has the states of the model. A limit on its depth would turn off the reduction of orders. */
function optionsFor({ exact, counts, reduction }: CheckResult): VariantOptions {
  const isLarge = counts.states > MAX_UNREDUCED_STATES;
  if (!exact || !(isLarge || reduction)) return { continue: false };
  const maxStates = counts.states <= LARGE.states ? LARGE.states : Math.ceil(LARGE.share * counts.states);
  return { continue: false, reduce: true, maxDepth: undefined, maxStates };
}
