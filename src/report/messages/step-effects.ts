import type { Datum } from "../../engine/datum.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import { isInScope, shownName } from "../../engine/scopes.js";
import { joinWords } from "../phrases.js";
import { hasForm, isSameDatum } from "../plain-data.js";
import { sanitize } from "../printable-text.js";
import { withSameKeys } from "../sparse-maps.js";
import { partsOf } from "../state.js";
import { findChanges } from "../state-changes.js";
import { formatCalls } from "../step.js";
import { formatDifference } from "../steps/differences.js";
import { formatBrief, formatDatum } from "../values.js";
import { keysOf } from "./diagram-actors.js";

/*
 * A step without a `says` sentence is described by what it read and assigned. `TraceStep.effects` has that, in the
 * forms of `typed/interpreter/explain/effects.ts`. The difference of two states supplies the long values, and all
 * effects of a step that has no such list.
 */

const MAX_ASSIGNMENTS = 9;
const MAX_READS = 6;
/** A longer value is replaced by its difference, or else left out. */
const MAX_VALUE = 40;

/* A variable can be named `reads` or `changes`. */
const READS = /^reads (?!:=)/;
const CHANGES = /^changes (?!:=)/;
/** Only with simple keys, which effects and changes write alike. */
const ASSIGNED_PLACE = /^([\p{L}\d_.]|\[[\p{L}\d_", -]+\])+(?= := )/u;
const COPY = / := \p{L}.* \(.*\)$/u;

interface Mover {
  readonly step: TraceStep;
  /** The participant, if its index is to be left out: `term := 2` for `term[1]` or `node[1].term`. */
  readonly owner: string | undefined;
  /** True in a diagram, where an assignment that changes nothing gives way to the others. */
  readonly isDrawn?: boolean;
}

/** Returns the calls and returns, and then `listAccesses`. */
export function listEffects(trace: Trace, state: number, mover: Mover, hidden: readonly number[]): string[] {
  return mover.step.says === undefined
    ? [...formatCalls(mover.step), ...listAccesses(trace, state, mover, hidden)]
    : [];
}

/**
 * Returns the effects of the step that leads to a state: `reads turn = 1`, `fork[1] := 0`. It omits labels, channels
 * and `hidden` variables, which the name of the step and its messages show.
 */
export function listAccesses(trace: Trace, state: number, mover: Mover, hidden: readonly number[]): string[] {
  const { step, owner, isDrawn } = mover;
  if (step.says !== undefined) return [];
  const names = hidden.map((slot) => trace.variables[slot]?.name);
  // A call can change a state without any effect.
  const effectsOfStep = step.effects ?? (step.calls && []);
  const recorded = effectsOfStep?.map(sanitize).filter((effect) => !names.includes(variableOf(effect)));
  const needsChanges = isDrawn || recorded === undefined || recorded.some((effect) => CHANGES.test(effect));
  const changes = needsChanges ? listChanges(trace, state, hidden) : [];
  const isUnfinished = state === trace.states.length && trace.loop === undefined;
  const isScoped = (place: string): boolean =>
    trace.variables.some((each) => each.scope && isWithin(`${step.name}.${place}`, shownName(each)));
  const expand = (effect: string): readonly string[] => {
    if (!CHANGES.test(effect)) return [effect];
    const place = effect.replace(CHANGES, "");
    const own = changes.filter(({ path }) => isWithin(path, place) || isWithin(place, path));
    return own.length === 0
      ? [isUnfinished || isScoped(place) ? effect : `leaves ${place} unchanged`]
      : own.map(({ text }) => text);
  };
  const isIdle = (effect: string): boolean => {
    const place = ASSIGNED_PLACE.exec(effect)?.[0];
    if (place === undefined || isUnfinished) return false;
    // A local of PlusCal is written without the index of its process.
    const part = trace.language === "tla" ? (variableOf(place) ?? place) : place;
    if (changes.some(({ path }) => isWithin(path, part) || isWithin(part, path))) return false;
    return isCompared(trace, step, place);
  };
  const effects = [...new Set(recorded?.flatMap(expand) ?? changes.map(({ text }) => text))];
  const shown = isDrawn ? demoteIdle(effects, isIdle) : effects;
  return abridge(shown.map((effect) => withoutIndex(effect, owner)));
}

/** False for a local that comes or goes with the step. `listChanges` says nothing about it. */
function isCompared(trace: Trace, { name, from = "", to = "" }: TraceStep, place: string): boolean {
  const own = trace.variables.filter((each) => [place, `${name}.${place}`].some((p) => isWithin(p, shownName(each))));
  return own.some(({ scope, processes }) => {
    if (scope === undefined) return processes === undefined;
    return scope.kind === "named" && scope.labels.includes(from) && scope.labels.includes(to);
  });
}

/** Omits assignments that change nothing if there is a real change, and otherwise marks them. A copy is also a read. */
function demoteIdle(effects: readonly string[], isIdle: (effect: string) => boolean): readonly string[] {
  const idle = effects.filter((each) => !isUnchanged(each) && isIdle(each));
  const hasChange = effects.some((each) => !READS.test(each) && !isUnchanged(each) && !idle.includes(each));
  // In a step that only reads, the assignment has the result.
  if (!hasChange && effects.some((each) => READS.test(each))) return effects;
  return effects.flatMap((effect) => {
    if (!idle.includes(effect)) return effect;
    if (COPY.test(effect)) return hasChange ? effect.replace(/\)$/, ", unchanged)") : effect;
    return hasChange ? [] : `${effect} (unchanged)`;
  });
}

export function isUnchanged(effect: string): boolean {
  return /(\(|, )unchanged\)$|^leaves .* unchanged$/.test(effect);
}

/** Like `listEffects`. A place that the crash sets back to its first value comes first, as `forgets term = 2`. */
export function listCrashEffects(trace: Trace, state: number, mover: Mover, hidden: readonly number[]): string[] {
  const lasting = listChanges(trace, state, hidden, 0);
  const lost = listChanges(trace, state, hidden)
    .filter(({ place }) => !lasting.some((other) => isWithin(place, other.place) || isWithin(other.place, place)))
    .map(({ path, before }) => ({ path: withoutIndex(path, mover.owner), value: formatBrief(before, MAX_VALUE) }));
  const others = listEffects(trace, state, mover, hidden).filter(
    (effect) => !lost.some(({ path }) => isWithin(path, effect.split(/ :=|: /)[0] ?? "")),
  );
  const texts = lost.slice(0, MAX_READS).map(({ path, value }) => `${path} = ${value}`);
  if (lost.length > MAX_READS) texts.push(`${lost.length - MAX_READS} more`);
  return lost.length === 0 ? others : [`forgets ${joinWords(texts)}`, ...others];
}

function variableOf(effect: string): string | undefined {
  return effect
    .replace(READS, "")
    .replace(CHANGES, "")
    .split(/[\s.[(]/, 1)[0];
}

/** In TLA+, `f["a"]` and `f.a` are the same place. */
function isWithin(path: string, outer: string): boolean {
  const normalize = (place: string): string => `${place.replace(/\["([^"[.]*)"\]/g, ".$1").replaceAll("[", ".[")}.`;
  return normalize(path).startsWith(normalize(outer));
}

/** In `next[1][2]`, the remaining index would look like that of another participant, so both stay. */
function withoutIndex(effect: string, owner: string | undefined): string {
  if (owner === undefined) return effect;
  return effect.replace(/(?<=^|^\w+ | := )([\p{L}\d_]+)\[([^\]]*)\](?!\[)(\.?)/gu, (whole, name, key, dot) =>
    key !== owner ? whole : dot === "" ? name : "",
  );
}

/** Joins consecutive reads, and counts the effects that exceed the limits. */
function abridge(effects: readonly string[]): string[] {
  let [reads, unchanged, assignments] = [0, 0, 0];
  const kept = effects.filter((each) => {
    if (READS.test(each)) return reads++ < MAX_READS;
    return (isUnchanged(each) ? unchanged++ : assignments++) < MAX_ASSIGNMENTS;
  });
  const isRead = kept.map((each) => READS.test(each));
  const texts: string[] = [];
  for (const [at, effect] of kept.entries()) {
    const separator = isRead[at + 1] ? ", " : " and ";
    texts.push(isRead[at] && isRead[at - 1] ? texts.pop() + effect.replace(READS, separator) : effect);
  }
  return kept.length < effects.length ? [...texts, `and ${effects.length - kept.length} more`] : texts;
}

function listChanges(trace: Trace, state: number, hidden: readonly number[], since = state - 1) {
  const { states, variables, loop } = trace;
  const [before, after] = [states[since], states[state] ?? (loop && states[loop.start])];
  if (before === undefined || after === undefined) return [];
  return variables.flatMap((variable, slot) => {
    if (variable.role === "pc" || variable.role === "channel" || hidden.includes(slot)) return [];
    if (variable.processes !== undefined) return [];
    const whole = [before.values[slot] ?? null, after.values[slot] ?? null] as const;
    const [old, now] = variable.scope === undefined ? withoutEqualEntries(...whole) : whole;
    const parts = partsOf(variable, now, trace);
    const found = partsOf(variable, old, trace).flatMap(({ path, value }, at) =>
      isInScope(variable, trace, after.values, at) ? findChanges(path, value, parts[at]?.value ?? null) : [],
    );
    return found.map((change) => {
      const path = variable.role === "local" ? localPath(change.path, shownName(variable)) : change.path;
      return {
        path,
        place: change.path,
        before: change.before ?? null,
        text: formatEffect(path, change.before ?? null, change.after ?? null),
      };
    });
  });
}

/** Formatting a path for each entry of each function would take longer than the rest of a diagram. */
function withoutEqualEntries(before: Datum, after: Datum): readonly [Datum, Datum] {
  const [old, now] = withSameKeys(before, after);
  if (!hasForm(old, "function") || !hasForm(now, "function")) return [old, now];
  // A function of TLA+ can gain and lose keys.
  if (!isSameDatum(keysOf(old), keysOf(now))) return [old, now];
  const isChanged = old.function.map(([, value], at) => {
    const other = now.function[at]?.[1];
    return value !== other && !isSameDatum(value, other);
  });
  const changed = (entries: typeof old.function): Datum => ({ function: entries.filter((_, at) => isChanged[at]) });
  return [changed(old.function), changed(now.function)];
}

/** Only its own process assigns a local, so `P(1).j` becomes `j`. */
function localPath(path: string, name: string): string {
  return path.slice(path.indexOf(`.${name.slice(name.indexOf(".") + 1)}`) + 1);
}

function formatEffect(path: string, before: Datum, after: Datum): string {
  const value = formatDatum(after);
  if (value.length <= MAX_VALUE) return `${path} := ${value}`;
  const difference = formatDifference({ before, after });
  return difference.length <= 2 * MAX_VALUE ? `${path}: ${difference}` : `changes ${path}`;
}
