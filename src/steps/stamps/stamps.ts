import { joinList } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import type { StampObstacle, StampRefusal, StampVariant } from "../../engine/language.js";
import { isInternal, shownName } from "../../engine/scopes.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import type { Claim, Constraint, Expr, Variable } from "../../typed/ir/ir.js";
import { hasPart } from "../../typed/ir/visit.js";
import type { Value } from "../../typed/values/value.js";
import type { Model, StampFamily } from "../model.js";
import { findRisingSlots, sampleStarts } from "./endless.js";
import { Inference } from "./infer.js";
import { MAX_INITIAL, placesOf, strip } from "./places.js";
import { withRenumbering } from "./rewrite.js";
import { type Family, familiesOf, isUnbounded, spoil } from "./shapes.js";
import { withSizeLimit } from "./size-limit.js";

/* Decides which numbers are renumbered, and for which claims. docs/internals/stamps.md has the argument. */

/** With a wide gap, a counter would forget how many processes it has counted. */
const COUNTER_ANCHOR = 8;

export interface Stamps extends StampVariant {
  readonly model: Model;
  readonly real: Model;
  readonly families: readonly StampFamily[];
}

export function stampVariant(original: Model, selected: readonly number[]): Stamps | StampRefusal | undefined {
  if (!original.variables.some(hasCandidate)) return undefined;
  const program = programOf(original);
  const inference = new Inference(program);
  const rising = rootsOf(familiesOf([...inference.raised])).filter((each) => slotsOf(each, inference).length > 0);
  if (original.memory?.settings.level === "safe") {
    for (const [slot, { span }] of original.variables.entries())
      spoil(inference.stored[slot], span, "a read under `memory safe` can return any number");
  }
  const refused = admitClaims(selected, rising.filter(isFree), inference);
  const stamps = rootsOf(rising).filter(isFree);
  const kept = rootsOf(rising).flatMap((each) =>
    each.obstacle ? refusalOf(each.obstacle, slotsOf(each, inference), original) : [],
  );
  const refusal = kept[0] && { ...kept[0], others: kept.slice(1) };
  if (stamps.length === 0) return refusal;

  const constraints = original.constraints.filter((each) => admitConstraint(each, stamps, inference));
  const dropped = original.constraints.filter((each) => !constraints.includes(each));
  if (dropped.some((each) => isBoundOfTrueValues(each, rising, inference))) return refusal;
  const real = constraints.length === original.constraints.length ? original : { ...original, constraints };
  const families = rootsOf(stamps).map((each) => describe(each, inference));
  const slots = families.flatMap((each) => each.slots);

  const starts = sampleStarts(program);
  const large = slots.find((slot) => starts.some((values) => isLarge(values, slot, families)));
  if (large !== undefined) {
    const { span } = present(original.variables[large]);
    return refusalOf({ reason: "it starts above 1,000,000, so it may overflow", span }, [large, ...slots], original);
  }

  let proof: { readonly slots?: readonly number[] | undefined; readonly effort: number } = { effort: 0 };
  return {
    model: withSizeLimit(withRenumbering(real, families)),
    finerModel: () => withSizeLimit(withRenumbering(real, families.map(withDoubleCap))),
    real,
    claims: selected.filter((index) => !refused.some(({ claim }) => claim === index)),
    refused,
    variables: namesOf(slots, original),
    kept,
    families,
    proveEndless: (effort = 1) => {
      if (proof.slots === undefined && proof.effort < effort)
        proof = { slots: findRisingSlots({ ...program, model: real }, families, starts, effort), effort };
      return proof.slots && namesOf(proof.slots, original);
    },
  };
}

function hasCandidate({ type, scope }: Variable): boolean {
  return scope?.kind !== "temporary" && isUnbounded(type);
}

function isLarge(values: readonly Value[], slot: number, families: readonly StampFamily[]): boolean {
  const { stamps } = strip(values[slot] ?? null, slot, families);
  return stamps.flat().some((stamp) => stamp > MAX_INITIAL);
}

function isFree({ root }: Family): boolean {
  return root.obstacle === undefined;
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
function namesOf(slots: readonly number[], model: Pick<Model, "variables">): readonly string[] {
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
  };
}

function withDoubleCap(family: StampFamily): StampFamily {
  return { ...family, cap: 2 * family.cap };
}

function obstacleOf(stamps: readonly Family[]): StampObstacle | undefined {
  return rootsOf(stamps).find(({ obstacle }) => obstacle)?.obstacle;
}

/** Returns the refused claims. Beside other stamps, a counter keeps its true values if a claim needs them. */
function admitClaims(selected: readonly number[], stamps: readonly Family[], inference: Inference): Stamps["refused"] {
  if (stamps.length === 0) return [];
  const others = stamps.filter((each) => !isCounter(each, inference));
  const needed = others.length > 0 ? others : stamps;
  return selected.flatMap((claim) => {
    const obstacle = admitClaim(present(inference.model.claims[claim]), needed, inference);
    return obstacle ? { ...obstacle, claim } : [];
  });
}

/** Adds a claim to the inference, or returns why not. More behaviours must only be able to break it. */
function admitClaim(claim: Claim, stamps: readonly Family[], inference: Inference): StampObstacle | undefined {
  const { kind, predicate, linearizable, span } = claim;
  if (predicate === undefined || linearizable || !["invariant", "step invariant", "property"].includes(kind))
    return { reason: `\`${linearizable ? "linearizable" : kind}\` needs the true values`, span };
  const restore = inference.save();
  inference.test(predicate);
  if (kind === "property") {
    refusePrimes(predicate, inference);
    addFairness(inference);
  }
  const obstacle = obstacleOf(stamps);
  if (obstacle === undefined) return undefined;
  const spoiled = rootsOf(stamps).filter((each) => !isFree(each));
  const slots = stamps.some(isFree) ? spoiled.flatMap((each) => slotsOf(each, inference)) : [];
  restore();
  // Without these numbers, the claim would be no obstacle to the others.
  const names = namesOf(slots, inference.model).map((name) => `\`${name}\``);
  const remedy = `, so give ${joinList(names)} a closed range if small values suffice`;
  return names.length === 0 ? obstacle : { ...obstacle, reason: obstacle.reason + remedy };
}

function refusePrimes(expr: Expr, { model, stored }: Inference): void {
  if (hasPart(expr, model.definitions, ({ kind }) => kind === "prime")) spoil(stored, expr.span, "it has a prime");
}

function addFairness(inference: Inference): void {
  const { actions, fairness: declared } = inference.model;
  for (const { binders, writtenCondition } of declared) {
    if (writtenCondition === undefined) continue;
    inference.test(writtenCondition, binders);
    refusePrimes(writtenCondition, inference);
  }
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
