import type { Request } from "../../check/options/request.js";
import { claimOf } from "../../check/outcome/claim-outcome.js";
import { searchedClaims, selectClaims } from "../../check/select-claims.js";
import { walkedModelOf } from "../../check/simulation/properties.js";
import { SIMULATED } from "../../check/simulation/simulate.js";
import { reductionOf } from "../../check/symmetry-reduction.js";
import { languageOf } from "../../engine/abi/language.js";
import { asUnsupported } from "../../engine/abi/unsupported.js";
import { asPlainInvariant, type Outline } from "../../engine/outline.js";
import { writeEventModule } from "../../search/events/event-code.js";
import { listMailboxes } from "../../search/events/mailboxes.js";

const MONITORED = new Set([...SIMULATED, "reachable"] as const);

export type PreparedEvents = Exclude<ReturnType<typeof prepareEvents>, string>;

/**
 * Compiles a spec for the search by events. Returns the reason as a clause if that is not possible.
 *
 * @param decided the claims to leave out
 */
export function prepareEvents(given: Outline, request: Request, decided: readonly string[] = []) {
  const language = languageOf(given);
  const { model, partial, restate } = walkedModelOf(given, request.claims, MONITORED);
  const isOpen = (claim: number): boolean => !decided.includes(claimOf(claim, model).name);
  const selected = searchedClaims(model, selectClaims(model, request.claims)).filter(isOpen);
  const engine = language.engine(model, selected);
  // No inductive step is checked, so these claims are plain invariants.
  const ofPlain = language.engine({ ...model, claims: model.claims.map(asPlainInvariant) }, selected);
  const reduction = reductionOf(language.engine, ofPlain, selected, { symmetry: request.symmetry });
  const split = language.bounding?.splitSteps(ofPlain.model, reduction.engine.model, selected);
  if (split === undefined) return "it needs channels, and no `memory`";
  const { isReduced, symmetryNote } = reduction;
  try {
    const { labellingLimit } = symmetryNote;
    const compiled = language.compile(split.model, split.claims, { isReduced, labellingLimit, parts: split.parts });
    const module = writeEventModule(split, compiled);
    if (listMailboxes(module) === undefined) return "a channel has too many mailboxes";
    return { partial, restate, engine, reduction, module };
  } catch (error) {
    const refused = asUnsupported(error);
    if (refused === undefined) throw error;
    return `the compiled engine does not support ${refused.construct}`;
  }
}
