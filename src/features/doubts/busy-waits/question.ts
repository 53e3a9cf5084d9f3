import { withUnfinished } from "../../../check/outcome/unfinished.js";
import { present } from "../../../core/base/present.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type {
  Amendment,
  CheckVariant,
  Question,
  QuestionContext,
  VariantOptions,
} from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, ClaimResult, Counts, Cut } from "../../../core/contracts/result.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { describeHang, describeOpenLoop } from "./describe.js";
import type { BusyWaitAnalysis, BusyWaitVariant, ModelKind, WaitLoop } from "./variant.js";
import { walkToBusyWait } from "./walks.js";

/*
 * Looks for a deadlock of busy waits after a search that has found no other deadlock. An exact answer needs the graph
 * of the states, which costs several times the search. So a large model gets only random walks, unless the search
 * has seen a standstill, or may have missed one: a state that has no successor but itself.
 */

const MAX_STATES = 100_000;
/** Most actions may stutter as far as the text shows, and few of them hide a deadlock. */
const MAX_STATES_WITHOUT_WAIT_LOOP = 1000;
/** Above this, the variant is compiled even after a search by the reference interpreter. */
const MAX_INTERPRETED_STATES = 200;

const SEARCH = "the search for a deadlock of busy waits";
const PARTIAL = "only some states were searched for a deadlock of busy waits";

export function listBusyWaitQuestions(
  analysis: BusyWaitAnalysis,
  first: CheckResult,
  model: Outline,
  context: QuestionContext,
  kind: ModelKind = "real",
): Question[] {
  const isEndless = kind === "endless";
  const hasNoStandstill = first.exact && first.standstill === "none";
  const variants = listVariants(analysis, first, model).filter(
    ({ needsStandstill }) => !(needsStandstill && hasNoStandstill),
  );
  if (variants.length === 0) return [];
  const alternative = first.language !== "tla" ? ", or claim that the goal is `always possible`" : "";
  const message = `${PARTIAL}: check a smaller model too${alternative}`;
  const note = remarkOn("busy wait undecided", { claims: ["deadlock"], span: NO_PLACE, message });
  const caveats = variants.flatMap(({ purpose, loops }) =>
    isEndless && purpose === "exits" ? loops.map(describeOpenLoop) : [],
  );
  const notes = first.exact && variants.some(({ loops }) => loops.length > 0) ? [note] : [];
  const undecided: Amendment = (result) => withRemarks(result, caveats.length > 0 ? caveats : notes);
  const unfinished: Amendment = (result) => withUnfinished(result, SEARCH, ["deadlock"]);
  const answer = async (check: CheckVariant): Promise<Amendment> => {
    let isOpen = caveats.length > 0;
    let isTooLarge = false;
    for (const asked of variants.filter(({ purpose }) => !isEndless || purpose !== "exits")) {
      const { claim, cut }: Decision = isTooLarge ? {} : await decide(asked, first, check, analysis);
      if (claim !== undefined && claim.status !== "fails") continue;
      const engine = context.engineOf(asked.model);
      const trace = claim?.trace ?? walkToBusyWait(engine, first.counts);
      const remarks = trace === undefined ? [] : describeHang(engine, trace, asked, kind);
      if (context.isCutByCaller(cut)) return (result) => unfinished(withRemarks(result, remarks));
      if (trace !== undefined) return (result) => withRemarks(result, remarks);
      isOpen ||= asked.loops.length > 0;
      isTooLarge ||= cut !== undefined;
    }
    return isOpen ? undecided : (result) => result;
  };
  return [{ name: "busy waits", leaveOpen: (_, isStopped) => (isStopped ? unfinished : undecided), answer }];
}

/** A loop needs no caveat if the check includes its property. */
export function listVariants(analysis: BusyWaitAnalysis, first: CheckResult, model: Outline): BusyWaitVariant[] {
  const variants: BusyWaitVariant[] = [];
  const isChecked = ({ property }: WaitLoop): boolean =>
    first.claims.some(({ name, status }) => name === property.name && status !== "not selected");
  for (let each = isAsked(first) ? analysis.variantOf(model) : undefined; each; each = each.next) {
    const loops = each.loops.filter((loop) => !isChecked(loop));
    if (loops.length > 0 || each.purpose !== "exits") variants.push({ ...each, loops });
  }
  return variants;
}

function isAsked({ claims, faults, exact, cut, counts }: CheckResult): boolean {
  const deadlock = claims.find(({ kind }) => kind === "deadlock");
  if (deadlock === undefined || faults.length > 0) return false;
  return exact
    ? isGranted(deadlock) && cut === undefined && mayHaveCycle(counts)
    : deadlock.status === "undecided" && cut?.kind === "max-states";
}

/** False if each step has led to a new state. If a model has a cycle, each reduction keeps one. */
function mayHaveCycle({ states, initial, steps }: Counts): boolean {
  return steps !== states - initial;
}

/** The variant has about the states of the model, but neither `--reduce` nor the `SYMMETRY` of TLA+ applies to it. */
function optionsFor(first: CheckResult, maxUnreduced: number | undefined): VariantOptions {
  const { counts, reduction, symmetry, language } = first;
  // The budget of steps suffices. Only a long search needs threads.
  if (counts.states > MAX_STATES) return { engine: undefined, maxStates: undefined };
  if (reduction || (symmetry && language === "tla"))
    return { engine: undefined, workers: 1, ...(maxUnreduced !== undefined && { maxStates: maxUnreduced }) };
  return { engine: counts.states > MAX_INTERPRETED_STATES ? undefined : "reference", workers: 1 };
}

interface Decision {
  /** Missing if it stays undecided. */
  readonly claim?: ClaimResult | undefined;
  readonly cut?: Cut | undefined;
}

/** Checks the claim of the variant, if that is worth its cost. */
async function decide(
  { model, hasWaitLoop, premise, purpose }: BusyWaitVariant,
  first: CheckResult,
  check: CheckVariant,
  analysis: BusyWaitAnalysis,
): Promise<Decision> {
  const maxStates = hasWaitLoop ? MAX_STATES : MAX_STATES_WITHOUT_WAIT_LOOP;
  const { standstill } = first;
  const isSuspect = purpose !== "exits" && (standstill === "seen" || standstill === "unknown");
  if (!first.exact || (first.counts.states > maxStates && !isSuspect)) return {};
  const options = { ...optionsFor(first, isSuspect ? undefined : maxStates), ...(purpose && { purpose }) };
  const { name } = present(model.claims[0]);
  // As in any deadlock, a crash is no way out.
  const hasCrashes = model.processes?.some(({ mayCrash }) => mayCrash);
  const variant = hasCrashes ? analysis.withEndOfCrashes?.(model) : undefined;
  const names = premise === undefined ? [name] : [name, premise];
  const { claims, exact, cut, faults } = await check(variant?.model ?? model, names, { ...options, reduce: false });
  const claim = claims.find((each) => each.name === name);
  if (claim?.status === "fails") return { claim: variant?.restate(claim) ?? claim };
  if (claims.some((each) => each.name === premise && !isGranted(each))) return { cut };
  return exact && cut === undefined && faults.length === 0 ? { claim } : { cut };
}
