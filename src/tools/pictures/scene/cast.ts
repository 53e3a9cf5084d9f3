import { compareNames } from "../../../check/report/messages/diagram-actors.js";
import { type SpaceTimeDiagram, SYSTEM } from "../../../check/report/messages/space-time-diagram.js";
import { accessesOf } from "../../../check/report/steps/places.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace } from "../../../core/contracts/result.js";
import { isInScope, isInternal, shownName } from "../../../core/contracts/scopes.js";
import { formatProcess, positionsIn } from "../../../core/report/algorithm-state.js";
import { groupBy, hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { entriesOf } from "../../../core/report/untyped-values.js";
import { formatArguments, formatDatum } from "../../../core/report/values.js";
import { surveyOf } from "../../stepping/survey.js";

/* Says who the actors of a trace are, and which part of the state belongs to each. */

/** A variable, or the part of it that one actor owns. */
export interface Holding {
  readonly slot: number;
  readonly name: string;
  /** Undefined if it is shared. */
  readonly owner: string | undefined;
  readonly isLabel: boolean;
  /** One for each state; undefined out of scope. */
  readonly history: readonly (Datum | undefined)[];
}

export interface Cast {
  /** The participants of the diagram, and their peers that take no step. */
  readonly actors: readonly string[];
  /** Those that send or receive in the spec, even if not in this trace. */
  readonly talkers: readonly string[];
  readonly holdings: readonly Holding[];
  /** True if the spec has a channel, or keeps messages in a variable. */
  readonly hasMessages: boolean;
  /** The actor that the key of a variable or of a `show` names. */
  readonly actorOf: (name: string, key: Datum | undefined) => string | undefined;
  /** The owner of a place; undefined if it is shared. */
  readonly ownerOf: (slot: number, keys: readonly Datum[]) => string | undefined;
}

export function castOf(trace: Trace, model: Outline, diagram: SpaceTimeDiagram): Cast {
  const { variables, states } = trace;
  const setOf = (name: string) => model.lanes?.parts.get(name.replace(/\(.*/, ""))?.find(({ part }) => part === 0);
  const named = (name: string, key: Datum): string => diagram.nameOf(firstOf(key), setOf(name));
  const keys = variables.map((_, slot) => {
    const all = states.flatMap(({ values }) => entriesOf(values[slot] ?? null).map(([key]) => key));
    return [...new Map(all.map((key) => [formatDatum(key), key])).values()];
  });
  const keysOf = (slot: number) => keys[slot] ?? [];
  const uses = diagram.steps.flatMap((each) =>
    (each ? accessesOf(trace, each.step) : []).flatMap(({ slot, keys: [key] }) =>
      key === undefined ? [] : { domain: variables[slot]?.keyName ?? slot, isOwn: named("", key) === each?.actor },
    ),
  );
  const isDeclared = variables.some(({ name, role }) => role !== "variable" || setOf(name) !== undefined);
  // The keys of a table can look like actors. Without a declared set, steps must mostly use their actor's own cell.
  const areKeyed = variables.map(({ name, keyName }, slot): boolean => {
    if (setOf(name) !== undefined) return keysOf(slot).some((key) => diagram.participants.includes(named(name, key)));
    const own = uses.filter(({ domain }) => domain === (keyName ?? slot));
    const isUsedAsOwn = own.length > 0 && 2 * own.filter(({ isOwn }) => isOwn).length >= own.length;
    // In TLA+, a function of 1..N is a sequence. One that grows is a log or a queue.
    const isTable = states.every(({ values }) => entriesOf(values[slot] ?? null).length === keysOf(slot).length);
    return !isDeclared && isTable && isUsedAsOwn;
  });
  const ownerOf: Cast["ownerOf"] = (slot, [key]) => {
    const variable = variables[slot];
    if (variable?.process === undefined)
      return variable && key !== undefined && areKeyed[slot] ? named(variable.name, key) : undefined;
    const pc = variables.findIndex(({ role, process }) => role === "pc" && process === variable.process);
    const isMany = key !== undefined && hasForm(states[0]?.values[pc], "function");
    const name = variable.process + formatArguments(isMany ? [key] : []);
    return diagram.aliases.get(name) ?? name;
  };
  const slots = [...variables.entries()].filter(
    ([slot, variable]) => variable.role !== "channel" && !isInternal(variable) && !diagram.slots.includes(slot),
  );
  const peers = slots.flatMap(([slot]) =>
    keysOf(slot).length === 0 ? (ownerOf(slot, []) ?? []) : keysOf(slot).flatMap((key) => ownerOf(slot, [key]) ?? []),
  );
  // If the spec has words for its actors, those without words or steps are not on the stage.
  const shown = (states[0]?.shows ?? []).flatMap(({ name, key }) => (key === undefined ? [] : named(name, key)));
  const isOnStage = (name: string) =>
    shown.includes(name) || diagram.participants.includes(name) || !peers.some((each) => shown.includes(each));
  const met = surveyOf(model).flatMap((walk) => listTalkers(walk, diagram, [...peers, ...diagram.participants]));
  // A walk can meet b2 before b1.
  const talkers = [...groupBy(met, (name) => name.replace(/\d+/, "")).values()].flatMap((own) =>
    own.sort(compareNames),
  );
  const actors = [...new Set([...peers.filter(isOnStage), ...talkers.filter(isOnStage), ...diagram.participants])];
  const actorOf: Cast["actorOf"] = (name, key) =>
    key === undefined ? undefined : [name, named(name, key)].find((each) => actors.includes(each));

  const holdings = slots.flatMap(([slot, variable]): Holding[] => {
    const places = variable.processes && placesOf(trace, slot, diagram);
    if (places?.some(({ owner = "" }) => actors.includes(owner))) return places;
    const name = variable.role === "pc" ? "at" : shownName(variable).replace(`${variable.process}.`, "");
    const common = { slot, name, isLabel: variable.role === "pc" };
    const values = states.map((state) => state.values[slot] ?? null);
    const keyed = new Map(keysOf(slot).map((key) => [ownerOf(slot, [key]), key]));
    const whole = ownerOf(slot, []);
    if ([...keyed.keys()].some((owner) => owner !== whole))
      return [...keyed].map(([owner, key], member) => {
        const isShown = (at: number) => isInScope(variable, trace, states[at]?.values ?? [], member);
        return { ...common, owner, history: values.map((value, at) => (isShown(at) ? partOf(value, key) : undefined)) };
      });
    const history = values.map((value, at) =>
      isInScope(variable, trace, states[at]?.values ?? []) ? value : undefined,
    );
    return [{ ...common, owner: whole, history }];
  });
  // An actor that owns nothing, such as a coordinator, gets the variables that only its steps change, or else use.
  const owners = new Set([SYSTEM, ...shown, ...peers]);
  const adopted = holdings.map((holding): Holding => {
    const { owner, history } = holding;
    const changes = [...history.keys()].filter((at) => at > 0 && !isSameDatum(history[at], history[at - 1]));
    const users = diagram.steps.filter(
      (each) => each && accessesOf(trace, each.step).some(({ slot }) => slot === holding.slot),
    );
    const steps = changes.length > 0 ? changes.map((at) => diagram.steps[at]) : users;
    const [only, ...others] = new Set(steps.map((each) => each?.actor ?? SYSTEM));
    return owner !== undefined || others.length > 0 || owners.has(only ?? SYSTEM)
      ? holding
      : { ...holding, owner: only };
  });
  const hasMessages = diagram.slots.length > 0 || variables.some(({ role }) => role === "channel");
  return { actors, talkers, holdings: adopted, hasMessages, actorOf, ownerOf };
}

/** Returns the actors that send or receive in a walk, by the names that they have in `own`. */
function listTalkers({ participants, steps, aliases }: SpaceTimeDiagram, own: SpaceTimeDiagram, known: string[]) {
  const talkers = participants.filter((name) => steps.some((each) => each?.actor === name && each.arrows.length > 0));
  return talkers.flatMap((name) => {
    const lanes = [name, ...[...aliases.keys()].filter((lane) => aliases.get(lane) === name)];
    const present = lanes.map((lane) => own.aliases.get(lane) ?? lane).filter((each) => known.includes(each));
    return present.length > 0 ? present : name;
  });
}

/** Splits `pc` of a PlusCal algorithm into the labels of its processes. */
function placesOf(trace: Trace, slot: number, { aliases }: SpaceTimeDiagram): Holding[] {
  const positions = trace.states.map(({ values }) => positionsIn(trace, values));
  return (positions[0] ?? []).map(({ process }, at) => {
    const name = formatProcess(process);
    const history = positions.map((all) => all[at] && { variant: all[at].label });
    return { slot, name: "at", owner: aliases.get(name) ?? name, isLabel: true, history };
  });
}

function firstOf(key: Datum): Datum {
  return hasForm(key, "tuple") ? (key.tuple[0] ?? null) : key;
}

/** Returns a tuple without its first part. */
export function restOf(key: Datum): Datum {
  const [, second = null, ...more] = hasForm(key, "tuple") ? key.tuple : [];
  return more.length === 0 ? second : { tuple: [second, ...more] };
}

/** Of `queue[p, q]`, p owns the function from q. */
function partOf(value: Datum, key: Datum): Datum {
  const own = entriesOf(value).filter(([each]) => formatDatum(firstOf(each)) === formatDatum(firstOf(key)));
  if (!hasForm(key, "tuple")) return own[0]?.[1] ?? null;
  return { function: own.map(([each, cell]) => [restOf(each), cell]) };
}
