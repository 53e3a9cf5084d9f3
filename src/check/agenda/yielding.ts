import type { Outline } from "../../core/contracts/outline.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import type { Clock } from "../clock.js";
import { hasEffects } from "../effects.js";
import { RUNS_AFTER_CUT } from "../further/budgets.js";
import type { Timing } from "../options/session.js";
import type { Options } from "../options.js";
import { MAX_LOOK_MS } from "../temporal/check-temporal.js";
import { refutable } from "../temporal/early-refutation.js";

/** A smaller search that is cut off was probably meant as a quick look. */
export const MIN_STATES = 100_000;

/** A resumed check leaves time for the walks if its limit is this many times the seconds of its checkpoint. */
const SLICE_GROWTH = 2;

/** Returns the option with which the first search saves time for the walks after a cut-off. */
export function yieldingToWalks(model: Outline, { request, session }: Options, clock: Clock): Timing {
  const { seconds } = request;
  // Walks that an earlier slice has mostly taken get only the time of grace.
  if (seconds === undefined || seconds < SLICE_GROWTH * (session.from?.seconds ?? 0)) return {};
  if (!request.maySeekBugs || hasEffects(model)) return {};
  // A stopped search still looks for violations of these claims.
  const hasLook = refutable(model, selectClaims(model, request.claims)).length > 0;
  const searchSeconds =
    (1 - RUNS_AFTER_CUT) * seconds - (hasLook ? Math.min(MAX_LOOK_MS / 1000, RUNS_AFTER_CUT * seconds) : 0);
  return { deadline: { clock, seconds: searchSeconds, states: MIN_STATES } };
}
