import { present } from "../../../core/base/present.js";
import type { StampObstacle, StampRefusal, StampVariant } from "../../../core/contracts/language.js";
import { isInternal, shownName } from "../../../core/contracts/scopes.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { MAX_INITIAL, placesOf, strip } from "../../../core/language/flow/places.js";
import { type Family, familiesOf, isUnbounded, spoil } from "../../../core/language/flow/shapes.js";
import type { Model, StampFamily } from "../../../core/language/model.js";
import type { Claim, Constraint, Expr, Variable } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import { hasPart } from "../../../core/model/visit.js";
import { findRisingSlots, sampleStarts } from "./endless.js";
import { findFillingChannels } from "./filling.js";
import { Inference } from "./infer.js";
import { withoutGuesses, withRenumbering } from "./rewrite.js";
import type { Given, Recipe, Rule } from "./rule.js";
import { withSizeLimit } from "./size-limit.js";
import { DOUBLE_GAPS } from "./small-rules.js";

/* Decides which numbers are renumbered, and for which claims. docs/internals/stamps.md has the argument. */

/** With a wide gap, a counter would forget how many processes it has counted. */
const COUNTER_ANCHOR = 8;

export interface Stamps extends StampVariant {
  readonly model: Model;
  readonly real: Model;
  readonly families: readonly StampFamily[];
}

/** Renumbering without a further rule. */
export const USUAL: Recipe = {
  rules: [],
  finer: [DOUBLE_GAPS],
  accepts: ["invariant", "step invariant", "property"],
};

/** What the model of each variant is made of. */
export const origins = new WeakMap<Model, { readonly original: Model; readonly recipe: Recipe }>();

/** @param effort scales the search for channels that fill */
export function stampVariant(
  original: Model,
  selected: readonly number[],
  recipe = USUAL,
  effort = 1,
): Stamps | StampRefusal | undefined {
  const { rules, needs, accepts } = recipe;
  const unfit = selected.flatMap((claim) => {
    const obstacle = obstacleOfKind(present(original.claims[claim]), accepts);
    return obstacle ? { ...obstacle, claim } : [];
  });
  const fit = without(unfit, selected);
  const isMerging = rules.some(({ obstacleIn }) => obstacleIn);
  if (!isMerging && !original.variables.some(hasCandidate)) return undefined;
  const filling = isMerging ? findFillingChannels(original, effort, familiesOfSteps) : [];
  if (isMerging && filling.length === 0) return undefined;
  const slotOf = (channel: number): number => present(original.channels[channel]).slot;
  for (const channel of filling) {
    const [obstacle] = rules.flatMap((rule) => rule.obstacleIn?.(channel, original, fit) ?? []);
    if (obstacle) return { ...refusalOf(obstacle, [slotOf(channel)], original), isOfChannels: true };
  }

  const draft = draftOf(original, rules, { claims: fit, filling });
  if (draft === undefined) return undefined;
  if ("reason" in draft) return { ...draft, others: [...(draft.others ?? []), ...listUnfit(unfit, draft, original)] };
  if (needs && !needs.some((rule) => draft.applied.has(rule))) return undefined;
  const { real, families, starts } = draft;
  const refused = [...unfit, ...draft.refused].sort((one, other) => one.claim - other.claim);
  const claims = without(refused, selected);
  let model: Model | undefined;
  let proof: { readonly slots?: readonly number[] | undefined; readonly effort: number } = { effort: 0 };
  return {
    get model() {
      model ??= draft.write();
      origins.set(model, { original, recipe });
      return model;
    },
    finerModel() {
      const finer = draftOf(original, recipe.finer, { claims, filling });
      return finer && "write" in finer && finer.refused.length === 0 ? finer.write() : draft.write();
    },
    ...(families.length > 0 && { withoutGuesses: () => withSizeLimit(withoutGuesses(draft.write())) }),
    real,
    claims,
    refused,
    variables: namesOf(slotsIn(families), original),
    channels: namesOf(filling.map(slotOf), original),
    addsMoves: [...draft.applied].some(({ addsMoves }) => addsMoves),
    kept: draft.kept,
    anchoring: draft.anchoring,
    families,
    proveEndless: (effort = 1) => {
      // Once a channel fills, the proof only adds names. So it gets no second, larger effort.
      if (proof.slots === undefined && proof.effort < effort) {
        const rising = findRisingSlots({ ...programOf(original), model: real }, draft.inferred, starts, effort);
        proof = { slots: isMerging ? [...(rising ?? []), ...filling.map(slotOf)] : rising, effort };
      }
      return proof.slots && namesOf(proof.slots, original);
    },
  };
}

/** A `reachable` needs no variant, since a trace decides it. */
function listUnfit(unfit: Stamps["refused"], { variable, variables }: StampRefusal, model: Model): StampRefusal[] {
  const blocking = unfit.filter(({ claim }) => model.claims[claim]?.kind !== "reachable");
  return blocking.map(({ reason, span }) => ({ reason, span, variable, variables }));
}

interface Draft extends Pick<Stamps, "real" | "families" | "refused" | "kept" | "anchoring"> {
  /** The families with the caps of the inference, on which the proof of endlessness rests. */
  readonly inferred: readonly StampFamily[];
  readonly starts: readonly (readonly Value[])[];
  /** The rules that have changed something. */
  readonly applied: ReadonlySet<Rule>;
  write(): Model;
}

function draftOf(original: Model, rules: readonly Rule[], given: Given): Draft | StampRefusal | undefined {
  const applied = new Set<Rule>();
  const apply = <T>(start: T, change: (rule: Rule, last: T) => T | undefined): T =>
    rules.reduce((last, rule) => {
      const next = change(rule, last);
      if (next !== undefined) applied.add(rule);
      return next ?? last;
    }, start);
  const rewritten = apply(original, (rule, last) => rule.rewrite?.(last, given));

  const acceptsRemainders = rules.some((rule) => rule.acceptsRemainders);
  const inference = new Inference(programOf(rewritten), { acceptsRemainders });
  const rising = rootsOf(familiesOf([...inference.raised])).filter((each) => slotsOf(each, inference).length > 0);
  if (original.memory?.settings.level === "safe") {
    for (const [slot, { span }] of original.variables.entries())
      spoil(inference.stored[slot], span, "a read under `memory safe` can return any number");
  }
  const keeper = rules.find(({ keepsTrueValues }) => keepsTrueValues);
  const isMerging = given.filling.length > 0;
  // Without a channel, the last family is all that could make the variant finite.
  const mayKeep = (stamps: readonly Family[]): boolean => {
    if (keeper === undefined || !(isMerging || stamps.some(isFree))) return false;
    applied.add(keeper);
    return true;
  };
  const refused = admitClaims(given.claims, rising.filter(isFree), inference, mayKeep);
  const stamps = rootsOf(rising).filter(isFree);
  const kept = rootsOf(rising).flatMap((family) =>
    family.obstacles.map((obstacle) => refusalOf(obstacle, slotsOf(family, inference), original)),
  );
  const refusal = kept[0] && { ...kept[0], others: kept.slice(1) };
  if (stamps.length === 0 && !isMerging) return refusal;

  const constraints = original.constraints.filter((each) => admitConstraint(each, stamps, inference));
  const dropped = original.constraints.filter((each) => !constraints.includes(each));
  if (dropped.some((each) => isBoundOfTrueValues(each, rising, inference))) return refusal;
  const constrained = (model: Model): Model => (dropped.length === 0 ? model : { ...model, constraints });
  const described = rootsOf(stamps).map((each) => describe(each, inference));
  const slots = slotsIn(described);

  const starts = sampleStarts(programOf(original));
  const large = slots.find((slot) => starts.some((values) => isLarge(values, slot, described)));
  if (large !== undefined) {
    const { span } = present(original.variables[large]);
    return refusalOf({ reason: "it starts above 1,000,000, so it may overflow", span }, [large, ...slots], original);
  }

  const model = constrained(rewritten);
  const admitted = { ...given, claims: without(refused, given.claims) };
  const families = apply<readonly StampFamily[]>(described, (rule, last) => rule.refine?.(last, model, admitted));
  return {
    real: constrained(original),
    families,
    inferred: families.map((family, at) => ({ ...family, cap: present(described[at]).cap })),
    refused,
    kept,
    anchoring: anchoringOf(rootsOf(stamps)),
    starts,
    applied,
    write: () => withSizeLimit(families.length === 0 ? model : withRenumbering(model, families)),
  };
}

/** Returns the families that the steps and all constraints allow, whatever the claims need. */
export function familiesOfSteps(model: Model): readonly StampFamily[] {
  if (model.memory || !model.variables.some(hasCandidate)) return [];
  const inference = new Inference(programOf(model));
  for (const { predicate } of model.constraints) inference.test(predicate);
  const rising = rootsOf(familiesOf([...inference.raised])).filter(isFree);
  return rising.map((each) => describe(each, inference)).filter(({ slots }) => slots.length > 0);
}

/** Returns the families of all stored numbers without a bound, also those that cannot be renumbered. */
export function allFamilies(model: Model): readonly StampFamily[] {
  if (model.memory) return [];
  const inference = new Inference(programOf(model));
  return rootsOf(familiesOf(inference.stored)).map((each) => describe(each, inference));
}

function without(refused: Stamps["refused"], claims: readonly number[]): readonly number[] {
  return claims.filter((index) => !refused.some(({ claim }) => claim === index));
}

function slotsIn(families: readonly StampFamily[]): readonly number[] {
  return families.flatMap(({ slots }) => slots);
}

function hasCandidate({ type, scope }: Variable): boolean {
  return scope?.kind !== "temporary" && isUnbounded(type);
}

function isLarge(values: readonly Value[], slot: number, families: readonly StampFamily[]): boolean {
  const { stamps } = strip(values[slot] ?? null, slot, families);
  return stamps.flat().some((stamp) => stamp > MAX_INITIAL);
}

function isFree({ root }: Family): boolean {
  return root.obstacles.length === 0;
}

/** A lone variable that goes up and down mostly counts processes. */
function isCounter(family: Family, inference: Inference): boolean {
  const { lowered, model } = inference;
  return namesOf(slotsOf(family, inference), model).length === 1 && familiesOf([...lowered]).includes(family);
}

function rootsOf(families: readonly Family[]): readonly Family[] {
  return [...new Set(families.map(({ root }) => root))];
}

function slotsOf(family: Family, { stored, model }: Inference): readonly number[] {
  return [...stored.keys()].filter(
    (slot) => model.variables[slot]?.scope?.kind !== "temporary" && placesOf(stored[slot], family) !== undefined,
  );
}

/** Names hidden variables only if there are no others. */
export function namesOf(slots: readonly number[], model: Pick<Model, "variables">): readonly string[] {
  const all = slots.map((slot) => present(model.variables[slot]));
  const written = all.filter((each) => !isInternal(each) && !each.isBuffer);
  return [...new Set((written.length > 0 ? written : all).map(shownName))];
}

function refusalOf(obstacle: StampObstacle, slots: readonly number[], model: Model): StampRefusal {
  const variables = namesOf(slots, model);
  return { ...obstacle, variable: present(variables[0]), variables };
}

function describe(family: Family, inference: Inference): StampFamily {
  const { stored } = inference;
  const slots = slotsOf(family, inference);
  return {
    places: stored.map((shape, slot) => (slots.includes(slot) ? placesOf(shape, family) : undefined)),
    slots,
    anchor: Math.max(family.anchor, isCounter(family, inference) ? COUNTER_ANCHOR : 0),
    cap: inference.reachOf(family) + 1,
    leastCap: Math.max(inference.reachOf(family), inference.testedReachOf(family) + 1),
    mayFloat: !family.isAnchored,
    period: family.period,
  };
}

function anchoringOf(families: readonly Family[]): StampObstacle | undefined {
  const [highest] = families.toSorted((one, other) => other.anchor - one.anchor);
  if (highest?.anchorSpan === undefined || highest.anchor <= COUNTER_ANCHOR) return undefined;
  const reason = `it mixes a growing number with others up to ${highest.anchor}, which keep their values`;
  return { reason, span: highest.anchorSpan };
}

function obstacleOf(stamps: readonly Family[]): StampObstacle | undefined {
  return rootsOf(stamps).flatMap(({ obstacles }) => obstacles)[0];
}

/** More behaviours must only be able to break a claim. */
function obstacleOfKind(claim: Claim, accepts: Recipe["accepts"]): StampObstacle | undefined {
  const { kind, predicate, linearizable, span } = claim;
  if (predicate !== undefined && !linearizable && accepts.includes(kind)) return undefined;
  return { reason: `\`${linearizable ? "linearizable" : kind}\` depends on the numbers themselves`, span };
}

/** Returns the refused claims. Beside other stamps, a counter keeps its true values if a claim needs them. */
function admitClaims(
  selected: readonly number[],
  stamps: readonly Family[],
  inference: Inference,
  mayKeep: (stamps: readonly Family[]) => boolean,
): Stamps["refused"] {
  const others = stamps.filter((each) => !isCounter(each, inference));
  const needed = others.length > 0 ? others : stamps;
  return selected.flatMap((claim) => {
    const obstacle = admitClaim(present(inference.model.claims[claim]), needed.filter(isFree), inference, mayKeep);
    return obstacle ? { ...obstacle, claim } : [];
  });
}

/** Adds a claim to the inference, or returns why not. */
function admitClaim(
  claim: Claim,
  stamps: readonly Family[],
  inference: Inference,
  mayKeep: (stamps: readonly Family[]) => boolean,
): StampObstacle | undefined {
  const predicate = present(claim.predicate);
  const prime = claim.kind === "property" ? findPrime(predicate, inference.model) : undefined;
  if (prime) return prime;
  const restore = inference.save();
  inference.test(predicate);
  if (claim.kind === "property") addFairness(inference);
  const obstacle = obstacleOf(stamps);
  if (obstacle === undefined || mayKeep(stamps)) return undefined;
  restore();
  return obstacle;
}

/** Looks into a property, and into the conditions of fairness. */
function findPrime(predicate: Expr, { definitions, fairness }: Inference["model"]): StampObstacle | undefined {
  const primed = [predicate, ...fairness.flatMap(({ writtenCondition }) => writtenCondition ?? [])].find((expr) =>
    hasPart(expr, definitions, ({ kind }) => kind === "prime"),
  );
  return primed && { reason: "it has a prime", span: primed.span };
}

function addFairness(inference: Inference): void {
  const { actions, channels, variables, fairness: declared } = inference.model;
  // Renumbering makes one message of many, each of which may be lost once.
  for (const { slot } of channels.filter(({ hasFairLoss }) => hasFairLoss)) {
    const reason = "a `fair lossy` channel carries a number that grows";
    spoil(inference.stored[slot], present(variables[slot]).span, reason);
  }
  for (const { binders, writtenCondition } of declared) if (writtenCondition) inference.test(writtenCondition, binders);
  // Fairness for one value of a parameter would follow a number, and not the stamp that has it.
  const named = declared.flatMap(({ group }) => group).filter(({ kind }) => kind === "action");
  for (const [index, { parameters, fairness, span }] of actions.entries()) {
    const isFixed = (at: number): boolean =>
      fairness !== "none" || named.some((step) => step.index === index && step.arguments[at] !== undefined);
    const fixed = inference.run(span, parameters, []).filter((_, at) => isFixed(at));
    spoil(fixed, span, "it is fair for each value of a number that grows");
  }
}

/** Without such a constraint, the variant is likely to be endless, and one of its steps can take any time. */
function isBoundOfTrueValues({ predicate }: Constraint, rising: readonly Family[], inference: Inference): boolean {
  const kept = rising.filter((each) => !isFree(each));
  const restore = inference.save();
  const read = inference.test(predicate);
  const isBound = kept.some(({ root }) => read.includes(root));
  restore();
  return isBound;
}

/** Adds a constraint to the inference, unless it reads a stamp. */
function admitConstraint({ predicate }: Constraint, stamps: readonly Family[], inference: Inference): boolean {
  const restore = inference.save();
  const read = inference.test(predicate);
  const isKept = obstacleOf(stamps) === undefined && !stamps.some(({ root }) => read.includes(root));
  if (!isKept) restore();
  return isKept;
}
