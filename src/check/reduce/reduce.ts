import { present } from "../../core/base/present.js";
import type { Engine, EngineFactory } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { ReductionUsed } from "../../core/contracts/reduction.js";
import type { TraceStep } from "../../core/contracts/result.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { languageOf } from "../../speed/language.js";
import { specChecksum } from "../../speed/search/packed/snapshot.js";
import type { Options, Request } from "../options.js";
import { RealTraces } from "./real-traces.js";

/*
 * With the option `reduce`, the whole check runs on a rewritten model that has fewer states and the same verdicts.
 * Only its traces are replayed on the original.
 */

export interface ReduceOptions extends Pick<Request, "reduce" | "claims" | "induct"> {
  /** A result of `Rewriting.partialOrders`, to search in place of that of `Language.reduce`. */
  readonly reduced?: Outline | undefined;
  /** See `Language.reduce`. */
  readonly hasOldResets?: boolean | undefined;
}

/** Returns the model to search. `used` is undefined if neither the options nor the model request a reduction. */
export function reduceModel(model: Outline, options: ReduceOptions): { model: Outline; used?: ReductionUsed } {
  if (!(options.reduce ?? model.chosen?.isReduced)) return { model };
  const unchanged = (unreduced: string) => ({ model, used: { locals: [], unreduced } });
  const selected = selectClaims(model, options.claims);
  if (options.induct !== undefined || selected.some((claim) => model.claims[claim]?.kind === "inductive invariant"))
    return unchanged("because an inductive step is checked");
  const reduced = options.reduced ?? languageOf(model).reduce(model, selected, options.hasOldResets);
  const orders = languageOf(model).bounding?.hasChannels(model)
    ? ", and no step on a mailbox can run alone in this check"
    : "";
  if (reduced === undefined) return unchanged(`because no local can be reset${orders}`);
  const { original: _, ...used } = present(reduced.reduction);
  return { model: reduced, used };
}

/** A saved search goes on with the resets that it began with. */
function reduceAsSaved<S>(make: EngineFactory<S>, original: Outline, { request, role, session }: Options) {
  const wanted = { ...request, reduced: role.reduced };
  const current = reduceModel(original, wanted);
  const isSaved = ({ model }: typeof current): boolean => specChecksum(make(model, [])) === session.from?.head.spec;
  if (session.from === undefined || current.used === undefined || isSaved(current)) return current;
  const old = reduceModel(original, { ...wanted, hasOldResets: true });
  return isSaved(old) ? old : current;
}

/** Returns the model to search, and the factory of engines that conclude with a result about the original. */
export function reducedCheck<S>(
  make: EngineFactory<S>,
  original: Outline,
  options: Options,
): { readonly make: EngineFactory<S>; readonly model: Outline } {
  const { model, used } = reduceAsSaved(make, original, options);
  if (used === undefined) return { make, model };
  const branches = new WeakMap<TraceStep, number>();
  const makeReduced: EngineFactory<S> = (searched, claims) => {
    const engine = make(searched, claims);
    const describeStep = (state: S, branch: number): TraceStep => {
      const step = engine.describeStep(state, branch);
      branches.set(step, branch);
      return step;
    };
    const conclude: Engine<S>["conclude"] = (found, search, isSymmetryBroken) => {
      const replayed = model.reduction?.original;
      const real = replayed ? new RealTraces(make(replayed, claims), branches).resultOf(found) : found;
      const ofOriginal = replayed ? undefined : search;
      return { ...(engine.conclude?.(real, ofOriginal, isSymmetryBroken) ?? real), reduction: used };
    };
    return { ...engine, describeStep, conclude };
  };
  return { make: makeReduced, model };
}
