import { type Diagnostic, joinList } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { hasAbstractFairness } from "../../core/contracts/outline.js";
import { type Remark, remarkOn } from "../../core/contracts/remark.js";
import { Refusal, refusalOf } from "../../core/language/lower/time/errors.js";
import {
  clamped,
  floorOf,
  hasInstants,
  hasInstantsAsKeys,
  instantsIn,
  placeOf,
  type Spans,
} from "../../core/language/lower/time/instants.js";
import { hasNow, NOW_PLACE, NOW_SLOT } from "../../core/language/lower/time/lower.js";
import type { Model } from "../../core/language/model.js";
import { declarationSpan, type ResolvedSpec } from "../../core/language/names/symbols.js";
import { isTimed } from "../../core/language/names/time.js";
import type { Rewritten, TimedQueries } from "../../core/language/stages.js";
import { Builder } from "../../core/model/build/terms.js";
import type { Expr, ProofParts, Statement, Type } from "../../core/model/ir.js";
import { replaceParts } from "../../core/model/replace.js";
import { printBound } from "../../core/model/symbolic-bounds.js";
import { INT } from "../../core/model/terms.js";
import { Countdowns } from "../shared/delayed-messages.js";
import { findFairCopies, withCopiesMarked } from "./copies.js";
import type { Urgency } from "./counters.js";
import { Inference } from "./infer.js";
import { FAR } from "./shapes.js";
import { type Clock, TICK, withTick } from "./tick.js";

/*
 * Rewrites a timed spec to bounded numbers and one more step. See docs/internals/time.md.
 *
 *     var heard: time = now                    var heard: -7..0 = 0
 *     when now - heard >= 7              →     when 0 - heard >= 7
 *                                              action Tick { heard := max(heard - 1, -7) }
 */

/** The span of a place that nothing stores or compares. */
const UNUSED = { low: 0, high: 0 };

/** Returns a model without time as it is. */
export function withTime(model: Model, queries?: TimedQueries, urgency?: Urgency): Rewritten {
  try {
    if (!hasNow(model)) return { model, diagnostics: [] };
    const timed = model.proof ? rewriteForProof(model, model.proof, urgency) : rewrite(model, queries, urgency);
    return { model: timed, diagnostics: [] };
  } catch (error) {
    if (error instanceof Refusal) return { model: undefined, diagnostics: [error.diagnostic] };
    throw error;
  }
}

/** Returns the same spec with `parts` ticks for each one; undefined if it counts ticks, or gets too large numbers. */
export function withFinerTicks(original: Model, parts: number): Model | undefined {
  const { durations, countsTicks } = new Inference(original).arithmetic;
  if (countsTicks) return undefined;
  const scaled = replaceParts(original, (part, old) => {
    if ("ticks" in part && "span" in part) return { ...part, ticks: parts * Number(part.ticks) };
    const side = durations.get(old as Expr);
    if (side === undefined) return part;
    const right = (part as Record<typeof side, Expr>)[side];
    const node = { type: INT, span: right.span };
    return {
      ...part,
      [side]: { kind: "arithmetic", ...node, operator: "*", left: { kind: "literal", ...node, value: parts }, right },
    };
  });
  return withTime(scaled).model;
}

/** Returns the model that traces show: `now` rises, and instants keep their values. It has the same slots and steps. */
export function withRealNow(stored: Model, mayIdle = false): Model {
  const time = present(stored.time);
  const clock = { spans: time.spans, isReal: true, mayIdle };
  const { model, holds } = withTick(withStores(time.original, clock), clock);
  return { ...withCopiesMarked(model, time.copies), time: { ...time, isReal: true, holds } };
}

/** Returns what a check or a proof of these claims assumes about time. */
export function assumeWholeTicks({ time, proof, channels, tree }: Model, claims: readonly string[]): Remark[] {
  const deadlines = (time ?? proof)?.deadlines;
  if (deadlines === undefined || claims.length === 0) return [];
  const clauses = deadlines.map(({ name, ticks, ticksBound }) => {
    const step = channels.some(({ delay }) => delay?.name === name) ? `\`${name}\` delivers` : `${name} happens`;
    return `that ${step} within ${printBound(ticksBound ?? ticks)}`;
  });
  const message = `assumes ${joinList([...new Set(clauses)]) || "nothing about how soon a step happens"}`;
  return [remarkOn("whole ticks", { claims, span: tree.spec.name.span, message })];
}

/** Finds what rules out time before the spec is lowered. */
export function findRefusalOfTime(
  resolved: ResolvedSpec,
  memory: { readonly span: Span } | undefined,
): Diagnostic | undefined {
  const [refining] = [...resolved.abstracts].find(([, abstract]) => isTimed(abstract)) ?? [];
  if (refining) return refusalOf("timedAbstract", refining.span);
  const tick = resolved.globals.get(TICK);
  const isStep = tick?.kind === "action" || tick?.kind === "process";
  if (isStep && isTimed(resolved)) return refusalOf("namedTick", present(declarationSpan(tick)));
  return memory && isTimed(resolved) ? refusalOf("withMemory", memory.span) : undefined;
}

/** Returns a model without `time`, in which `now` is a variable like any other. Durations can stay symbolic. */
function rewriteForProof(original: Model, proof: ProofParts, urgency?: Urgency): Model {
  const { scope, ...now } = present(original.variables[NOW_SLOT]);
  // A spec with a `now` of its own cannot name this one.
  const written =
    now.name === NOW_PLACE ? { ...original, variables: original.variables.with(NOW_SLOT, now) } : original;
  const clock = { spans: new Map(), isReal: true, urgency };
  const { model, deadlines } = withTick(withStores(written, clock), clock);
  return { ...model, proof: { ...proof, deadlines, written } };
}

function rewrite(original: Model, queries?: TimedQueries, urgency?: Urgency): Model {
  const shown = original.shows.slice(original.shows.length - (queries?.count ?? 0));
  if (queries && !queries.searched.time) throw new Refusal("untimedQuery", present(shown[0]));
  refuseDeclarations(original);
  const inference = new Inference(original, queries && spansOfCopy(original, queries.searched));
  // A search for a condition merges the states that are stored alike. Other values are only shown.
  for (const show of shown)
    if (!queries?.searched.time?.isReal || show.value?.type.kind === "bool") inference.addQuery(show);
  const spans = inference.floors.solve();
  const clock = { spans, isReal: false, urgency };
  const { model, deadlines, flags } = withTick(withStores(original, clock), clock);
  const unfair = original.claims.find((_, at) => deadlines.length > 0 && hasAbstractFairness(at, original));
  if (unfair) throw new Refusal("abstractFairness", unfair);
  const { countsTicks } = inference.arithmetic;
  const copies = findFairCopies(original, inference.copies);
  const time = { original, deadlines, flags, countsTicks, spans, turns: inference.floors.turns, copies };
  const stored = { ...withRanges(withCopiesMarked(model, copies), spans), time };
  return queries?.searched.time?.isReal ? withRealNow(stored) : stored;
}

function refuseDeclarations({ variables, channels, claims }: Model): void {
  const keyed = variables.find(({ type }) => hasInstantsAsKeys(type));
  if (keyed) throw new Refusal("inSet", keyed);
  const fair = channels.find(({ hasFairLoss, delay, message }) => hasFairLoss && (delay || hasInstants(message)));
  if (fair) throw new Refusal("fairLoss", present(variables[fair.slot]));
  for (const { linearizable, span } of claims) {
    const types = linearizable?.operations.flatMap(({ parameters, result }) => [...parameters, result]) ?? [];
    if ([...types, linearizable?.value.type].some((type) => type && hasInstants(type)))
      throw new Refusal("inCalls", { span });
  }
}

/** A copy has the same variables, but may have other names for their places. */
function spansOfCopy(copy: Model, searched: Model): Spans {
  const placesOf = ({ variables }: Model) => variables.flatMap(({ type }) => instantsIn(type).map(placeOf));
  const [{ spans }, known] = [present(searched.time), placesOf(searched)];
  return new Map(placesOf(copy).map((place, at) => [present(place), spans.get(present(known[at])) ?? UNUSED]));
}

/** Clamps each stored instant to its floor, and gives the delayed messages their countdowns. */
function withStores(model: Model, { spans, isReal }: Clock): Model {
  const t = new Builder(model, model.tree.spec.name.span);
  const countdowns = new Countdowns(t, { isHidden: isReal && !model.proof });
  const inExpr = (expr: Expr): Expr => {
    if (expr.kind === "check" && !isReal) return clamped(expr.operand, expr.type, spans, t) ?? expr;
    // Outside its call, a local stays at its floor.
    if (expr.kind === "literal" && placeOf(expr.type)) return { ...expr, value: floorOf(expr.type, spans) };
    return countdowns.inExpr(expr);
  };
  const changed = replaceParts(model, (part) => {
    if (!("kind" in part && "span" in part)) return part;
    return t.at(part.span as Span, () =>
      "type" in part ? inExpr(part as Expr) : countdowns.inStatement(part as Statement),
    );
  });
  return { ...changed, variables: t.variables, channels: countdowns.channels, bindings: t.bindings };
}

function withRanges(model: Model, spans: Spans): Model {
  return replaceParts(model, (part) => {
    const instant = placeOf(part as Type);
    if (instant === undefined) return part;
    const { low, high } = spans.get(instant) ?? UNUSED;
    return { kind: "range", low, ...(high < FAR ? { high } : { high: FAR, isOpen: true }), instant };
  });
}
