import { joinCode, joinList } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import { type Remark, type RemarkEvidence, remarkOn, withRemarks } from "../../../core/contracts/remark.js";
import type { CheckVariant, Doubt, Question } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { failuresBefore, faultsOf, hasPassed } from "../../shared/doubts/claims.js";
import { withoutNeedlessLabels } from "../../shared/doubts/needed-labels.js";
import { type JoinedLocal, type LocalVariants, localVariants } from "./local-variants.js";
import { isTiny } from "./race-search.js";

/*
 * Under `memory`, a local changes together with an access, so a claim never sees the state between the two. It is
 * checked again in a variant that has this state. See docs/internals/reductions.md.
 */

const PREMISE = "with a step between the local and the access";
const EXCUSE = "Leave the step as it is only if the real program does not have that local.";

export const joinedLocals: Doubt<Model> = { questions: listLocalQuestions, sought: "races at locals" };

function listLocalQuestions(first: CheckResult, model: Model): Question[] {
  if (!first.exact || first.faults.length > 0) return [];
  const asked = first.claims.filter((claim) => isWithoutTrace(claim, first)).map(({ name }) => name);
  const variants = localVariants(model, asked);
  if (variants === undefined || variants.joined.length === 0) return [];
  const claims = [...new Set(variants.joined.map(({ claim }) => claim))];
  const engine = isTiny(first) && !first.reduction ? "reference" : first.engine.name;
  return [
    {
      name: "locals",
      leaveOpen: () => (result) => withRemarks(result, remarksOnUndecided(claims, variants)),
      answer: async (check) => {
        const remarks = await examineLocals(claims, variants, async (variant, names) => {
          const found = await check(variant, names, { engine, log: undefined, continue: false });
          const isHidden = found.faults.length > 0 && !names.some((name) => evidenceIn(found, name));
          return isHidden ? check(variant, names, { engine, log: undefined }) : found;
        });
        return (result) => withRemarks(result, remarks);
      },
    },
  ];
}

/** One search clears most specs. Otherwise each claim gets its own variant, so that a false alarm hides no other. */
async function examineLocals(claims: readonly string[], variants: LocalVariants, search: CheckVariant) {
  const all = await search(variants.split(variants.joined), claims);
  const hasEvidence = claims.some((name) => evidenceIn(all, name));
  const remarks: Remark[] = [];
  const open: string[] = [];
  for (const claim of claims.filter((name) => !isCleared(all, name))) {
    const joined = variants.joined.filter((each) => each.claim === claim);
    const found = hasEvidence && claims.length > 1 ? await search(variants.split(joined), [claim]) : all;
    if (!evidenceIn(found, claim) && !isCleared(found, claim)) open.push(claim);
    const first = await confirm(found, joined, variants, search);
    if (first === undefined) continue;
    let remark = first;
    await withoutNeedlessLabels(joined, Infinity, search, async (fewer) => {
      const simpler = await confirm(await search(variants.split(fewer), [claim]), fewer, variants, search);
      remark = simpler ?? remark;
      return simpler !== undefined;
    });
    remarks.push(remark);
  }
  return [...remarks, ...remarksOnUndecided(open, variants)];
}

/** True for a verdict that more states could change. */
function isWithoutTrace(claim: ClaimResult, result: CheckResult): boolean {
  if (claim.kind !== "reachable") return hasPassed(claim, result);
  return result.exact && claim.status !== "not selected" && claim.trace === undefined;
}

function isCleared(found: CheckResult, name: string): boolean {
  return found.claims.some((claim) => claim.name === name && isWithoutTrace(claim, found));
}

function evidenceIn(found: CheckResult, name: string): RemarkEvidence | undefined {
  const named = found.claims.filter((claim) => claim.name === name);
  const claims = named.filter(({ kind, status, trace }) => trace && (kind === "reachable" || status === "fails"));
  const faults = named.flatMap((claim) => faultsOf(claim, found));
  return claims.length + faults.length === 0 ? undefined : { claims, faults };
}

/** A failure does not count if the labels remove it. The process then only stayed `at` its old label for too long. */
async function confirm(
  found: CheckResult,
  joined: readonly JoinedLocal[],
  variants: LocalVariants,
  search: CheckVariant,
): Promise<Remark | undefined> {
  const { claim, span } = present(joined[0]);
  const unlabelled = evidenceIn(found, claim);
  if (unlabelled === undefined) return undefined;
  const { model, repair } = variants.label(joined);
  const hasClaim = claim === "deadlock" || model?.claims.some(({ name }) => name === claim);
  const labelled = model && hasClaim ? await search(model, [claim]) : undefined;
  if (labelled && isCleared(labelled, claim)) return undefined;
  const shown = labelled && evidenceIn(labelled, claim);
  const evidence = shown ? { ...failuresBefore(repair.edits, shown), isRepaired: true } : unlabelled;
  return remarkOn("local joins an access", {
    claims: [claim],
    span,
    message: `${subjectOf(claim, evidence)} depends on ${describe(joined)}`,
    evidence: { ...evidence, premise: PREMISE },
    repair: { ...repair, advice: `${repair.advice} ${EXCUSE}` },
  });
}

function subjectOf(claim: string, { claims, faults }: RemarkEvidence): string {
  if (claims[0]?.kind === "reachable") return `the verdict on ${claim}`;
  if (claim !== "deadlock") return claim;
  return faults[0]?.fault.kind === "assert" ? "an assertion" : "the verdict";
}

function describe(joined: readonly JoinedLocal[]): string {
  const locals = new Set(joined.map(({ local }) => local));
  const steps = new Set(joined.map(({ step }) => step));
  return `${joinCode([...locals])} changing together with an access in ${joinList([...steps])}`;
}

function remarksOnUndecided(claims: readonly string[], { joined }: LocalVariants): Remark[] {
  if (claims.length === 0) return [];
  const cause = describe(joined.filter(({ claim }) => claims.includes(claim)));
  const message = `it is not known whether the verdict depends on ${cause}: add a label between them`;
  return [remarkOn("local undecided", { claims, span: NO_PLACE, message })];
}
