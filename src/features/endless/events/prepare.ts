import type { Request } from "../../../check/options/request.js";
import { walkedModelOf } from "../../../check/simulation/properties.js";
import { SIMULATED } from "../../../check/simulation/simulate.js";
import { reductionOf } from "../../../check/symmetry-reduction.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import { asPlainInvariant, type Outline } from "../../../core/contracts/outline.js";
import { claimOf } from "../../../core/verdict/claim-outcome.js";
import { searchedClaims, selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";
import { writeEventModule } from "./levels/event-code.js";
import { listMailboxes } from "./levels/mailboxes.js";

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
