import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import type { StampRefusal, StampVariant } from "../../../core/contracts/language.js";
import { transitionSources } from "../../../core/interpreter/semantics/successors.js";
import { type Model, mayDeadlock } from "../../../core/language/model.js";
import { withBodies } from "../../../core/model/steps.js";
import { statementsIn } from "../../../core/model/visit.js";
import { obstacleInClaim, obstacleToSet } from "../../shared/set-reads.js";
import { withSets, withTransfersOfSets } from "../../shared/set-transfers.js";
import { findFillingChannels } from "./filling.js";
import { withSizeLimit } from "./size-limit.js";
import { DEAD_LOCALS } from "./small-rules.js";
import { familiesOfSteps } from "./stamps.js";

/*
 * Chooses the channels that become sets, and the claims that allow it. docs/internals/sets.md has the argument.
 *
 * A channel is *filling* if a loop of steps is shown to leave ever more messages in it, as a repeated request does. It
 * has to become a set of all messages ever sent. Other channels that lose or duplicate become sets too, if they can.
 * The *finer* model keeps those for which a set would add behaviours, so it has fewer false failures.
 *
 * A set never loses a message, and so can hide a deadlock. An added step therefore empties all sets. The state after it
 * is *quiet*, and serves to test for a deadlock.
 */

/** A set has all messages of a behaviour, so it is larger than other collections. */
const MAX_SIZE = 256;

const losslessModels = new WeakMap<Model, Model>();

/**
 * @param isCovering true for a search that leaves out covered states
 * @param effort scales the search for channels that fill
 */
export function setVariant(
  model: Model,
  selected: readonly number[],
  isCovering: boolean,
  effort = 1,
): StampVariant | StampRefusal | undefined {
  if (model.memory || model.time || !model.channels.some(({ order }) => ORDERS[order].isBag)) return undefined;
  const proofs = [model, withoutLosses(model)].map((each) => findFillingChannels(each, effort, familiesOfSteps));
  const filling = [...model.channels.keys()].filter((at) => proofs.flat().includes(at));
  if (filling.length === 0 || filling.some((at) => !ORDERS[present(model.channels[at]).order].isBag)) return undefined;
  return setVariantWith(filling, model, selected, isCovering);
}

/** The channels that fill have to become sets. Any choice of them is sound. */
export function setVariantWith(
  filling: readonly number[],
  model: Model,
  selected: readonly number[],
  isCovering = false,
): StampVariant | StampRefusal {
  const channelAt = (at: number) => present(model.channels[at]);
  const namesOf = (channels: readonly number[]) => channels.map((at) => channelAt(at).name);
  for (const channel of filling) {
    const obstacle = obstacleToSet(channel, model);
    const variable = channelAt(channel).name;
    if (obstacle) return { ...obstacle, variable, variables: [variable], isOfChannels: true, hasSets: true };
  }
  const refusedWith = (channels: readonly number[]) => {
    const slots = channels.map((at) => channelAt(at).slot);
    return selected.flatMap((claim) => {
      const obstacle = obstacleInClaim(present(model.claims[claim]), slots, model);
      return obstacle ? { ...obstacle, claim } : [];
    });
  };
  const sets = [...filling];
  const refused = refusedWith(sets);
  for (const [at, { lossy, duplicating }] of model.channels.entries()) {
    const isCandidate = (lossy || duplicating) && !sets.includes(at) && obstacleToSet(at, model) === undefined;
    if (isCandidate && refusedWith([...sets, at]).length === refused.length) sets.push(at);
  }
  const claims = selected.filter((at) => !refused.some(({ claim }) => claim === at));
  const reset = DEAD_LOCALS.rewrite?.(model, { claims, filling }) ?? model;
  const write = (channels: readonly number[]): Model => ({
    ...withSizeLimit(withSets(reset, channels, needsQuiet(model, claims)), MAX_SIZE, model.channels),
    ...(isCovering && { coveredSets: channels.map((at) => present(model.variables[channelAt(at).slot]).name) }),
  });
  // A set adds no behaviour to a channel that loses and duplicates.
  const needed = sets.filter((at) => filling.includes(at) || (channelAt(at).lossy && channelAt(at).duplicating));
  const coarse = write(sets);
  return {
    model: coarse,
    finerModel: () => (needed.length < sets.length ? write(needed) : coarse),
    real: model,
    claims,
    refused,
    variables: [],
    channels: namesOf(sets),
    hasSets: true,
    transfers: transitionSources(model).flatMap(({ stepper, body, transition: { name, copyOf = name } }) =>
      stepper.kind === "lose" || statementsIn(body).some((each) => "channel" in each) ? copyOf : [],
    ),
    addsMoves: true,
    kept: [],
    proveEndless: () => namesOf(filling),
  };
}

/** To a step invariant, the step to a quiet state stands for each step that changes only the sets. */
function needsQuiet(model: Model, claims: readonly number[]): boolean {
  return mayDeadlock(model) || claims.some((at) => model.claims[at]?.kind === "step invariant");
}

/** Has only behaviours of the spec, so it is endless only if the spec is. Its random runs keep their messages. */
function withoutLosses(model: Model): Model {
  const copying = [...model.channels.entries()].flatMap(([at, { order, duplicating }]) =>
    duplicating && ORDERS[order].isBag ? at : [],
  );
  if (copying.length === 0) return model;
  return losslessModels.getOrInsertComputed(model, () => ({
    ...withBodies(model, (body) => withTransfersOfSets(body, copying, ["receive"])),
    steppers: model.steppers.filter(({ kind }) => kind !== "lose"),
  }));
}
