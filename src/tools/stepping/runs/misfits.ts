import { formatBlocked } from "../../../check/report/blocked-steps.js";
import { formatOneLine, listShownParts } from "../../../check/report/explain-violation.js";
import { limits } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { Explanation, TraceStep } from "../../../core/contracts/result.js";
import type { MisfitReason, WantedStep } from "../../../core/contracts/runs/run.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import { groupDigits, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatChoices, formatStep } from "../../../core/report/step.js";
import { formatBindings, formatDatum } from "../../../core/report/values.js";
import { waitsOf } from "../engine-of.js";
import type { Nearest } from "../find-nearest.js";
import { type Broken, type Path, pathOf, type Way } from "./ways.js";

/* Why a run does not fit. The sentences are about its line, which a report shows before them. */

export interface Misfit<S> {
  readonly reason: MisfitReason;
  readonly message: string;
  readonly details: readonly string[];
  /** The run so far. Undefined if there is no initial state. */
  readonly path: Path<S> | undefined;
}

/** The most blocked or enabled steps that are listed. */
const MAX_DETAILS = 6;

function misfit<S>(
  reason: MisfitReason,
  way: Broken<S>["at"] | undefined,
  message: string,
  details: readonly string[] = [],
): Misfit<S> {
  return { reason, message, details, path: way && pathOf(way) };
}

function listParts({ parts, bindings = [] }: Pick<Explanation, "parts"> & Partial<Explanation>): readonly string[] {
  const values = listShownParts(parts).map(({ text, value }) => `${formatOneLine(text)} is ${formatDatum(value)}`);
  return bindings.length === 0 ? values : [`for ${formatBindings(bindings)}`, ...values];
}

/** `states` is undefined if their number is unknown. */
function ofStates(words: string, states: number | undefined): string {
  const count = states === undefined ? "" : `${groupDigits(states)} `;
  return states === 1 ? "" : `${words} of the ${count}states that fit the lines above`;
}

function inSome(states: number | undefined): string {
  return ofStates(", in at least one", states);
}

function describe(step: TraceStep): string {
  return formatStep(step) + formatChoices(step);
}

export function blocked<S>(way: Way<S>, states: number | undefined, wanted: WantedStep, engine: Engine<S>) {
  const waits = waitsOf(engine, way.state, wanted.begins);
  const others = engine.branches(way.state, true).map(({ step }) => step);
  const ofActor = others.filter(wanted.hasArguments);
  const near = waits.length > 0 || ofActor.length > 0 ? ofActor : others;
  const details = [
    ...(wanted.impossible === undefined ? [] : [wanted.impossible]),
    ...formatBlocked(waits.length > 0 ? waits : waitsOf(engine, way.state, wanted.hasArguments), MAX_DETAILS),
    ...[...new Set(near.map((step) => `enabled: ${describe(step)}`))].slice(0, MAX_DETAILS),
  ];
  return misfit("step", way, `this step is not enabled${ofStates(" in any", states)}`, details);
}

export function enabled<S>(way: Way<S>, step: TraceStep, states: number | undefined): Misfit<S> {
  return misfit("refused", way, `this step is enabled${inSome(states)}`, [`enabled: ${describe(step)}`]);
}

export function impossible<S>(way: Way<S>, why: string): Misfit<S> {
  return misfit("error", way, "no state has this step, so refusing it says nothing", [why]);
}

export function unexpected<S>(way: Way<S>, why: Explanation, states: number | undefined): Misfit<S> {
  return misfit("expect", way, `this is false${inSome(states)}`, listParts(why));
}

export function nowhere<S>(way: Way<S>, found: Extract<Nearest<unknown>, { kind: "nowhere" }>): Misfit<S> {
  const { states, outside, fault } = found;
  return misfit("until", way, `this is true in no state that can follow (${pluralize(states, "state")} searched)`, [
    ...(outside === 0 ? [] : [`the search took no step from ${pluralize(outside, "state")} outside a constraint`]),
    ...(fault === undefined ? [] : [`in some state it has an error: ${sanitize(fault.message)}`]),
  ]);
}

/** Without a claim, it is about deadlock. */
export function notBroken<S>(way: Way<S>, claim: string | undefined, engine: Engine<S>): Misfit<S> {
  if (claim !== undefined) return misfit("fails", way, `${sanitize(claim)} has held so far`);
  const isStuck = engine.branches(way.state, true).every(({ step }) => step.isCrash);
  const mayEnd = isStuck && engine.system.mayTerminate(way.state);
  return typeof mayEnd === "boolean" ? misfit("fails", way, "this is no deadlock") : errorInLine(way, mayEnd);
}

/** @param owed the fair steps that rule out a stop or a loop */
export function noFairViolation<S>(way: Way<S>, property: string, owed: readonly string[]): Misfit<S> {
  const details = owed.slice(0, MAX_DETAILS).map((name) => `fairness demands ${sanitize(formatOneLine(name))}`);
  return misfit("fails", way, `no fair stop or loop here breaks ${sanitize(property)}`, details);
}

export function withoutStart<S>(way: Way<S>): Misfit<S> {
  return misfit(
    "error",
    way,
    "a property depends on all steps so far, so only a run in the spec can expect its failure",
  );
}

export function brokenClaim<S>({ claim, fault, at }: Broken<S>, engine: Engine<S>): Misfit<S> {
  const name = sanitize(present(engine.model.claims[claim]).name);
  if (fault !== undefined)
    return misfit("error", at, `${name} has an error: ${sanitize(fault.message)}`, listParts(fault));
  const why = engine.invariants.includes(claim) ? listParts(engine.explain(claim, at.state)) : [];
  const message = at.last === undefined ? `${name} is false in an initial state` : `this breaks ${name}`;
  return misfit("claim", at, message, [...why, `if the run is meant to show that, add the line \`fails ${name}\``]);
}

export function errorInLine<S>(way: Way<S>, fault: Fault): Misfit<S> {
  return misfit("error", way, `this line has an error: ${sanitize(fault.message)}`, listParts(fault));
}

export function errorInStep<S>(way: Way<S>, step: TraceStep, fault: Fault): Misfit<S> {
  const before = pathOf(way);
  const path = { ...before, branches: [...before.branches, { step, next: undefined, fault }] };
  const message = `${describe(step)} ends in an error: ${sanitize(fault.message)}`;
  return { reason: "error", message, details: listParts(fault), path };
}

export function errorAtStart<S>(fault: Fault): Misfit<S> {
  return misfit<S>("error", undefined, `an initial state has an error: ${sanitize(fault.message)}`, listParts(fault));
}

export function noInitialState<S>(engine: Engine<S>): Misfit<S> {
  return misfit<S>("error", undefined, "the model has no initial state", formatBlocked(engine.whyNoInitialState()));
}

export function tooFar<S>(set: readonly Way<S>[], most: number): Misfit<S> {
  return misfit("limit", set[0], `the search for the nearest states gave up after ${pluralize(most, "state")}`, [
    "if such a state exists, name some steps towards it, or add an `until` for a state on the way",
  ]);
}

export function tooManyStates<S>(set: readonly Way<S>[], most: number): Misfit<S> {
  if (set.length === 0)
    return misfit<S>("limit", undefined, `the model has more than ${groupDigits(most)} initial states`);
  return misfit("limit", set[0], `more than ${pluralize(most, "state")} fit this line`, [
    "give the arguments of more steps, or choose among the states with `until`",
  ]);
}

export function tooManySteps<S>(set: readonly Way<S>[]): Misfit<S> {
  return misfit("limit", set[0], `the run gave up after trying ${pluralize(limits.runSteps.value, "step")}`, [
    "name more of its steps, with their arguments",
  ]);
}

export function interrupted<S>(set: readonly Way<S>[]): Misfit<S> {
  const held = set.length > 1 ? [`it had kept ${pluralize(set.length, "state")} that fit the lines above`] : [];
  return misfit("limit", set[0], "the run was stopped before this line was decided", held);
}
