import { present } from "../../base/present.js";
import type { BusyWaitVariant } from "../../engine/language.js";
import { NO_PLACE } from "../../engine/note.js";
import type { Outline } from "../../engine/outline.js";
import { type Remark, remarkOn, withRemarks } from "../../engine/remark.js";
import type { CheckResult, ClaimResult, Counts } from "../../engine/result.js";
import { engineFactoryOf, languageOf } from "../../languages.js";
import { isGranted } from "../outcome/grant-holds.js";
import type { CheckVariant, Question, VariantOptions } from "../variant-search.js";
import { describeBusyWait } from "./describe.js";
import { standstills } from "./standstills.js";
import { walkToBusyWait } from "./walks.js";

/*
 * Looks for a deadlock of busy waits after a search that has found no other deadlock. An exact answer needs the graph
 * of the states, which costs several times the search. So a large model gets only random walks, unless the search
 * has seen a standstill: a state that has no successor but itself.
 */

const MAX_STATES = 100_000;
/** Most actions may stutter as far as the text shows, and few of them hide a deadlock. */
const MAX_STATES_WITHOUT_WAIT_LOOP = 1000;
/** Above this, the variant is compiled even after a search by the reference interpreter. */
const MAX_INTERPRETED_STATES = 200;

export function listBusyWaitQuestions(first: CheckResult, model: Outline): Question[] {
  const variant = isAsked(first) ? languageOf(model).busyWaitVariant?.(model) : undefined;
  if (variant === undefined) return [];
  if (variant.needsStandstill && first.exact && standstills.get(first.counts) === false) return [];
  const message =
    "only some states were searched for a deadlock of busy waits: " +
    "check a smaller model too, or claim that the goal is `always possible`";
  const note = remarkOn("busy wait undecided", { claims: ["deadlock"], span: NO_PLACE, message });
  const undecided = first.exact && variant.hasWaitLoop ? [note] : [];
  return [
    {
      name: "busy waits",
      leaveOpen: () => (result) => withRemarks(result, undecided),
      answer: async (check) => {
        const remarks = await findBusyWait(variant, first, check);
        return (result) => withRemarks(result, remarks ?? undecided);
      },
    },
  ];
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

/** Returns undefined if it is not known whether there is one. */
async function findBusyWait(
  { model, hasWaitLoop }: BusyWaitVariant,
  first: CheckResult,
  check: CheckVariant,
): Promise<Remark[] | undefined> {
  const maxStates = hasWaitLoop ? MAX_STATES : MAX_STATES_WITHOUT_WAIT_LOOP;
  const isSmall = first.exact && first.counts.states <= maxStates;
  const isSuspect = first.exact && standstills.get(first.counts) === true;
  const options = optionsFor(first, isSuspect ? undefined : maxStates);
  const claim = isSmall || isSuspect ? await decide(model, options, check) : undefined;
  if (claim !== undefined && claim.status !== "fails") return [];
  const engine = engineFactoryOf(model)(model, []);
  const trace = claim?.trace ?? walkToBusyWait(engine, first.counts);
  return trace && [describeBusyWait(engine, trace)];
}

/** The variant has about the states of the model, but `--reduce` may have left out any number of those. */
function optionsFor({ counts, reduction }: CheckResult, maxUnreduced: number | undefined): VariantOptions {
  // The budget of steps suffices. Only a long search needs threads.
  if (counts.states > MAX_STATES) return { engine: undefined, maxStates: undefined };
  if (reduction)
    return { engine: undefined, workers: 1, ...(maxUnreduced !== undefined && { maxStates: maxUnreduced }) };
  return { engine: counts.states > MAX_INTERPRETED_STATES ? undefined : "reference", workers: 1 };
}

/** Checks the claim of the variant. As in any deadlock, a crash is no way out. */
async function decide(model: Outline, options: VariantOptions, check: CheckVariant): Promise<ClaimResult | undefined> {
  const { name } = present(model.claims[0]);
  const hasCrashes = model.processes?.some(({ mayCrash }) => mayCrash);
  const variant = hasCrashes ? languageOf(model).crashVariant?.(model, "possible only by crash") : undefined;
  const found = await check(variant?.model ?? model, [name], { ...options, reduce: false, log: undefined });
  const claim = found.claims.find((each) => each.name === name);
  if (claim?.status === "fails") return variant?.restate?.(claim) ?? claim;
  return found.exact && found.cut === undefined && found.faults.length === 0 ? claim : undefined;
}
