import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";
import { checkRealStates } from "../caveats.js";
import { checkClaims } from "../check-claims.js";
import type { CheckOptions } from "../options.js";
import { CHECKS } from "./checks.js";
import { type Compiled, decide } from "./decide.js";
import type { Decided } from "./decision.js";

/**
 * Decides a small model, for hosts that check very many. It makes the further searches of a check only if one of them
 * can change a verdict: with time, or under a view that is not exact.
 */
export async function checkPlainly<C extends Compiled<C>>(
  compiled: C,
  options: CheckOptions,
): Promise<Decided<CheckResult>> {
  const run = (model: Outline): Promise<CheckResult> => {
    const names = model.claims.map(({ name }) => name);
    const hasFurtherSearch = model.time ?? languageOf(model).evaluating?.inexactView(model, names);
    return hasFurtherSearch ? checkRealStates(model, options) : checkClaims(model, options);
  };
  return (await decide(compiled, CHECKS, { run })).result;
}
