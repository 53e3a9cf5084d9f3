/*
 * The attempts at a module with a `CHOOSE`. The first shows that each has one candidate, so that its searches cover all
 * behaviours. The second covers every choice. The third takes TLC's choice: it can find a violation, or a reason.
 */

import { causeOf } from "../../../core/base/cause.js";
import { withCheapCompiling } from "../../../speed/wasm/size-limits.js";
import { Deadline } from "../deadline.js";
import type { ProofOptions } from "../options.js";
import { unlessProofRefused } from "../problem.js";
import { searchBriefly } from "../refute/refute.js";
import { type ProofResult, type ProofVerdict, worstOf } from "../result.js";
import type { Choices } from "./translate/translation.js";
import type { TranslatedProof } from "./translated-proof.js";
import { nameOf } from "./wording.js";

export interface Attempt {
  readonly proof: TranslatedProof;
  run(onProgress: ProofOptions["onProgress"]): Promise<ProofResult>;
}

/** Without `claims`, the attempt has all selected ones. */
type Prepare = (choices: Choices, claims?: readonly string[]) => Attempt;

const SEARCH_SECONDS = 1;

const isOpen = ({ status }: ProofVerdict): boolean => status === "undecided";
export const hasSeveral = ({ refusal }: ProofVerdict): boolean => causeOf(refusal) === "open choice";
const verdictsOf = ({ claims, errors }: ProofResult): readonly ProofVerdict[] => [...claims, errors];
const hasProof = (result: ProofResult): boolean => verdictsOf(result).some(({ status }) => status === "proved");
const scopeOf = ({ constants, derived, every, scope, basis }: ProofResult): string =>
  JSON.stringify([constants, derived, every, scope, basis]);
const isFinal = (result: ProofResult): boolean =>
  !verdictsOf(result).some(isOpen) || result.cut !== undefined || result.errors.status === "fails";

/** @throws ProofRefused if no attempt takes the module */
export async function proveForEveryChoice(prepare: Prepare, onProgress: ProofOptions["onProgress"]) {
  const unique = prepare("unique");
  if (!unique.proof.mayFreeChoices) return unique.run(onProgress);
  const first = await unlessProofRefused(() => unique.run(onProgress));
  if (first === undefined) return prepare("any").run(onProgress);
  const mayGain = isOpen(first.errors) || first.claims.some(({ refusal }) => refusal);
  if (isFinal(first) || !mayGain) return first;

  const improve = async (known: ProofResult, choices: Choices, claims: readonly string[]) => {
    const improved = await unlessProofRefused(async () => {
      const { run } = prepare(choices, claims);
      const merge = (later: ProofResult) => merged(known, later, choices);
      return merge(await run((now) => onProgress?.({ ...now, result: merge(now.result) })));
    });
    return improved ?? known;
  };
  const names = first.claims.flatMap(({ name, status }) => (status === "fails" ? [] : name));
  if (!verdictsOf(first).some(hasSeveral)) return improve(first, "any", names);
  const hopeful = await unlessProofRefused(() => survivorsOf(names, prepare("last").proof));
  if (hopeful === undefined) return first;
  const second = hopeful.length > 0 || names.length === 0 ? await improve(first, "any", hopeful) : first;
  const open = second.claims.filter(isOpen).map(({ name }) => name);
  return isFinal(second) ? second : improve(second, "first", open);
}

/** Returns the claims that a brief search does not break. A search for lemmas is slow to give up on the others. */
async function survivorsOf(names: readonly string[], { problem, translation }: TranslatedProof) {
  const { model } = problem;
  const found = await withCheapCompiling(() =>
    searchBriefly(model, [...model.claims.keys()], new Deadline(SEARCH_SECONDS)),
  );
  const broken = model.claims.flatMap(({ name }, at) => (found.claims.has(at) ? nameOf(name, translation) : []));
  return found.errors ? [] : names.filter((name) => !broken.includes(name));
}

/** Replaces undecided verdicts by those of a later attempt, if these say more. */
export function merged(known: ProofResult, later: ProofResult, choices: Choices): ProofResult {
  // A result states one scope, which has to be that of each of its proofs.
  const takesProofs = !hasProof(known) || (choices === "any" && scopeOf(known) === scopeOf(later));
  const better = <V extends ProofVerdict>(own: V, other: V = own): V => {
    if (other.status === "proved" && !takesProofs) return own;
    if (other.status === "fails" && own.status !== "fails") return other;
    const saysMore = !isOpen(other) || hasSeveral(own) || other.cause === "other choice";
    return isOpen(own) && saysMore ? other : own;
  };
  const byName = new Map(later.claims.map((each) => [each.name, each]));
  const claims = known.claims.map((each) => better(each, byName.get(each.name)));
  const errors = better(known.errors, later.errors);
  // The lemmas are those of the last attempt with a proof.
  const main = takesProofs && (hasProof(later) || hasSeveral(known.errors)) ? later : known;
  const isOther = ({ name }: { name: string }): boolean => !claims.some((each) => each.name === name);
  return {
    ...main,
    status: worstOf([...claims, errors]).status,
    claims,
    errors,
    openLemmas: main.openLemmas?.filter(isOther),
    notProved: main.notProved.filter((each) => each.kind === "deadlock" || isOther(each)),
    cut: later.cut,
    stages: later.stages && [...(known.stages ?? []), ...later.stages],
  };
}
