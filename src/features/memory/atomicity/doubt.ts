import { present } from "../../../core/base/present.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import { type Remark, type RemarkEvidence, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { Doubt, Question, QuestionContext } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, TraceStep } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { failuresBefore } from "../../shared/doubts/claims.js";
import { type Race, RaceSearch } from "./race-search.js";
import { resumable, withAtomicityAssumed } from "./renumbered.js";
import { type CoarseStep, type MachineModel, type SplitVariants, splitVariants } from "./split-variants.js";

/*
 * A claim can hold only because a step makes several accesses at once. So the claims are checked again under
 * `memory sequential`. Some steps stay whole, so silence proves nothing. See docs/internals/reductions.md.
 */

/** A race that occurs if only these steps are split. */
interface Cause {
  readonly race: Race;
  readonly steps: readonly CoarseStep[];
}

const PREMISE = "with each access as a step";

export const atomicity: Doubt<Model> = {
  questions: listAtomicityQuestions,
  sought: "races within steps",
  renumbered: {
    // The search for races has a small budget of its own, and its silence proves nothing.
    questions: (first, real, context) =>
      listAtomicityQuestions(first, real, context).map((each) => resumable(each, context)),
    restate: withAtomicityAssumed,
  },
  inProof: { needsCheck: (model, proved) => proved.some(({ name }) => splitVariants(model, [name]) !== undefined) },
};

function listAtomicityQuestions(first: CheckResult, model: Model, context: QuestionContext): Question[] {
  if (!first.exact || first.status === "fails" || first.faults.length > 0) return [];
  const holding = first.claims.filter(isGranted).map(({ name }) => name);
  const variants = splitVariants(model, holding);
  if (variants === undefined) return [];
  const message = "the search for races within steps did not finish: check a model with `memory sequential`";
  const claims = variants.claims.length > 0 ? variants.claims : ["deadlock"];
  const note = remarkOn("atomicity undecided", { claims, span: NO_PLACE, message });
  return [
    {
      name: "accesses",
      leaveOpen: () => (result) => withRemarks(result, [note]),
      answer: async (check) => {
        const search = new RaceSearch(check, first, context);
        const race = await search.findAtAnyDepth(variants.split(variants.steps), variants.claims);
        const remarks = race === undefined ? [] : await explainRace(race, variants, search);
        return (result) => withRemarks(result, remarks.length === 0 && search.isWalking ? [note] : remarks);
      },
    },
  ];
}

/** Makes each split step whole again if the claim still fails. */
async function findCause(first: Race, variants: SplitVariants, search: RaceSearch): Promise<Cause> {
  let cause = causeOf(first, variants.steps);
  for (const step of cause.steps.toReversed()) {
    const fewer = cause.steps.filter(({ name }) => name !== step.name);
    if (fewer.length === 0 || fewer.length === cause.steps.length || !search.mayRepeat(cause.race)) continue;
    const race = await search.findAny(variants.split(fewer), claimsOf(first));
    if (race !== undefined && race.claim === first.claim) cause = causeOf(race, fewer);
  }
  return cause;
}

/** A split step that no other process interrupts has the effect of the whole one. */
function causeOf(race: Race, split: readonly CoarseStep[]): Cause {
  const actorOf = (step: TraceStep | undefined): string => JSON.stringify([step?.name, step?.arguments]);
  const interrupted = race.steps.filter(
    (step, at) => step.from === step.to && actorOf(step) !== actorOf(race.steps[at + 1] ?? step),
  );
  const isInterrupted = ({ process, label }: CoarseStep): boolean =>
    interrupted.some(({ name, from }) => name === process && from === label);
  return { race, steps: split.filter(isInterrupted) };
}

function claimsOf({ claim }: Race): string[] {
  return claim === undefined ? [] : [claim];
}

async function explainRace(first: Race, variants: SplitVariants, search: RaceSearch): Promise<Remark[]> {
  const cause = await findCause(first, variants, search);
  const { race, steps } = cause;
  if (steps.length === 0) return [];
  const names = [...new Set(steps.map(({ name }) => name))];
  const remark = remarkOn("depends on atomicity", {
    claims: [race.claim ?? "deadlock"],
    span: present(steps[0]).span,
    message: `${race.claim ?? "an assertion"} depends on ${names.join(" or ")} being atomic`,
    ...(await proposeModel(first, cause, variants, search)),
  });
  return [remark];
}

/**
 * Prefers the model that splits all steps. That model also sees deadlocks and steps that are half done, so it can end
 * with another failure. The second choice splits only the steps of the cause. A model that is not searched, or
 * still ends with another failure, needs `--continue`, unless it is too large to be searched to its end.
 */
async function proposeModel(
  first: Race,
  { race, steps }: Cause,
  variants: SplitVariants,
  search: RaceSearch,
): Promise<Pick<Remark, "evidence" | "repair" | "details">> {
  let machine: MachineModel | undefined;
  let chosen = steps;
  /** `test` continues after the race, so a model that expects the race must also expect its deadlock. */
  const offer = async (plain: MachineModel, flags: string) => {
    const isExpecting = plain.twin === undefined && Boolean(plain.model.chosen?.expectations.length);
    const stuck = isExpecting && (await search.hasDeadlock(plain)) ? variants.write(chosen, race.claim, true) : plain;
    const { twin } = stuck ?? plain;
    return { repair: repairOf(stuck ?? plain, flags, steps), ...(twin !== undefined && { details: { twin } }) };
  };
  for (const split of steps.length < variants.steps.length ? [variants.steps, steps] : [steps]) {
    chosen = split;
    machine = variants.write(split, race.claim);
    if (search.isWalking || !search.mayRepeat(split === steps ? race : first)) break;
    const shown = machine && (await search.findFirst(machine, claimsOf(race)));
    if (machine === undefined || shown === undefined || shown.claim !== race.claim) continue;
    const isSameCause = shown.steps.length >= race.steps.length && causeOf(shown, steps).steps.length > 0;
    if (isSameCause || split === steps) return { evidence: evidenceOf(shown, machine), ...(await offer(machine, "")) };
  }
  const evidence = { claims: race.claims, faults: race.faults, premise: PREMISE, model: machine?.name };
  return { evidence, ...(machine && (await offer(machine, search.isWalking ? "" : " --continue"))) };
}

function repairOf(
  { name, text, edits, twin }: MachineModel,
  flags: string,
  steps: readonly CoarseStep[],
): Remark["repair"] {
  const add = twin === undefined ? `add \`${text}\` and ` : "";
  const race = `To see the race, ${add}check with \`--model ${twin ?? name}${flags}\`.`;
  const lines = [...new Set(steps.map((step) => `\`atomic ${step.name}\``))].join(" or ");
  return {
    advice: `${race} Only if the real step is one instruction, write ${lines} in a model with \`memory\`.`,
    edits,
  };
}

function evidenceOf(race: Race, { name, edits }: MachineModel): RemarkEvidence {
  return { ...failuresBefore(edits, race), premise: PREMISE, isRepaired: true, model: name };
}
