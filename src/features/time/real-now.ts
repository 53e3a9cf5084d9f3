import { List } from "immutable";
import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import { type Datum, partsOf } from "../../core/contracts/datum.js";
import type { Due } from "../../core/contracts/engine.js";
import type { TraceVariable } from "../../core/contracts/result.js";
import type { InterpretedEngine } from "../../core/interpreter/engine.js";
import { forEachChoice } from "../../core/interpreter/semantics/binders.js";
import { holds } from "../../core/interpreter/semantics/expressions.js";
import { Frame, State } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { placeOf } from "../../core/language/lower/time/instants.js";
import { NOW_SLOT } from "../../core/language/lower/time/lower.js";
import type { Model } from "../../core/language/model.js";
import { componentsOf, type Type } from "../../core/model/ir.js";
import { fromDatum } from "../../core/model/values/datum.js";
import { asProduct, asSequence, compare, entriesOf, keysOf, type Value } from "../../core/model/values/value.js";
import { namesOfBinders } from "../../core/model/visit.js";
import { evaluateComparisons } from "./comparisons.js";

/*
 * Relates the states that people see to those that a search stores. Plain values have the countdowns of all messages
 * in one more variable, which is hidden.
 *
 *     now = 9; heard = 1; beats = [true]; countdowns# = [2]     →     now = 0; heard = -7; beats = [(true, 2)]
 */

const COUNTDOWNS: TraceVariable = {
  name: "countdowns#",
  role: "variable",
  process: undefined,
  type: { kind: "seq", of: { kind: "int" }, max: undefined },
  scope: { kind: "hidden", labels: [] },
};

/** Adds `Engine.withRealNow`. `makeReal` interprets the model with a real `now`. */
export function withClock(
  engine: InterpretedEngine,
  makeReal: (mayIdle: boolean) => InterpretedEngine,
): InterpretedEngine {
  let real: InterpretedEngine | undefined;
  let idling: InterpretedEngine | undefined;
  // A search leaves out a tick that changes nothing, but a line of a run may name it.
  const calls = () => {
    idling ??= shownEngine(makeReal(true), stored);
    return idling.calls();
  };
  const stored: InterpretedEngine = {
    ...engine,
    stateOf: (values) => engine.stateOf(storedValues(withCountdowns(values, engine.model), engine.model)),
    withRealNow: () => (real ??= { ...shownEngine(makeReal(false), stored), calls }),
    agesOf: (state) => withAgesAsTexts(engine.values(state), engine.model),
  };
  return stored;
}

function withAgesAsTexts(values: readonly Datum[], { variables, channels }: Model): readonly Datum[] {
  const describe = (part: Datum, type: Type): Datum | undefined => {
    if (type.kind === "range" && placeOf(type) && typeof part === "number") {
      const offset = part === 0 ? "" : ` ${part < 0 ? "-" : "+"} ${Math.abs(part)}`;
      return { variant: `now${offset}${part === type.low ? " or earlier" : ""}` };
    }
    if (!channels.some(({ delay, message }) => delay && message === type)) return undefined;
    const [message = null, countdown] = (part as { readonly tuple: readonly Datum[] }).tuple;
    return { tuple: [mapParts(message, present(componentsOf(type)[0]), describe), { variant: `due in ${countdown}` }] };
  };
  return values.map((value, slot) => mapParts(value, present(variables[slot]).type, describe));
}

function shownEngine(real: InterpretedEngine, stored: InterpretedEngine): InterpretedEngine {
  const { model, system } = real;
  const delayed = model.channels.filter(({ delay }) => delay);
  const countdownsOf = (mailboxes: Value): Datum[] =>
    List.isList(mailboxes)
      ? Array.from(asSequence(mailboxes), (pair) => Number(asProduct(pair).items[1]))
      : keysOf(entriesOf(mailboxes)).flatMap((key) => countdownsOf(present(entriesOf(mailboxes).get(key))));
  const values = (state: State): readonly Datum[] => {
    const seq = delayed.flatMap(({ slot }) => countdownsOf(present(state.values[slot])));
    return [...real.values(state), ...(delayed.length > 0 ? [{ seq }] : [])];
  };
  const images = new WeakMap<State, State>();
  const imageOf = (state: State): State => images.getOrInsertComputed(state, () => stored.stateOf(values(state)));
  system.hash = (state) => imageOf(state).hash;
  system.equals = (left, right) => imageOf(left).equals(imageOf(right));
  const variables = real.variables.map((variable, slot): TraceVariable => {
    const { scope, ...shown } = variable;
    return slot === NOW_SLOT
      ? shown
      : { ...variable, type: model.time?.original.variables[slot]?.type ?? variable.type };
  });
  return {
    ...real,
    variables: [...variables, ...(delayed.length > 0 ? [COUNTDOWNS] : [])],
    values,
    phaseOf(state) {
      const results = evaluateComparisons(state, model) ?? state.values[NOW_SLOT];
      return `${countTurns(real.values(state), variables, model)} ${results}`;
    },
    dueIn: (state) => listDue(state, model),
    stateOf(plain) {
      const paired = withCountdowns(plain, model);
      // Only the stored types can tell whether the values fit.
      stored.stateOf(plain);
      return new State(model.variables.map(({ type }, slot) => fromDatum(paired[slot] ?? null, type)));
    },
  };
}

/** Counts the turns of comparisons that the instants of a state have passed. */
function countTurns(values: readonly Datum[], variables: readonly TraceVariable[], { time }: Model): number {
  let count = 0;
  const visit = (part: Datum, type: Type): undefined => {
    for (const turn of time?.turns.ages.get(placeOf(type) ?? "") ?? [])
      if (Number(part) - Number(values[NOW_SLOT]) <= turn) count += 1;
  };
  for (const [slot, { type }] of variables.entries()) if (type) mapParts(values[slot] ?? null, type, visit);
  return count;
}

function listDue({ values }: State, model: Model): readonly Due[] {
  const frame = new Frame(programOf(model), values);
  const due: Due[] = [];
  for (const { actor, bound, condition } of model.time?.holds ?? []) {
    const { stepper, binders } = actor;
    const { name } = present(
      stepper.kind === "action" ? model.actions[stepper.action] : model.processes[stepper.process],
    );
    forEachChoice(binders, frame, () => {
      const named = frame.describeNames(namesOfBinders(binders));
      if (holds(condition, frame)) due.push({ name, arguments: named.map(({ value }) => value), bound });
      return true;
    });
  }
  return due;
}

/** Gives each delayed message its countdown, unless it has one. */
function withCountdowns(values: readonly Datum[], { variables, channels }: Model): readonly Datum[] {
  const last = values[variables.length];
  if (typeof last !== "object" || last === null || !("seq" in last)) return values;
  const left = [...last.seq];
  const paired = values.toSpliced(variables.length, 1);
  for (const { slot, message } of channels.filter(({ delay }) => delay))
    paired[slot] = mapParts(paired[slot] ?? null, present(variables[slot]).type, (part, type) =>
      type === message ? { tuple: [part, left.shift() ?? null] } : undefined,
    );
  return paired;
}

/** Counts the instants from `now`, and clamps them. That can change the order in a mailbox. */
function storedValues(values: readonly Datum[], { variables, channels }: Model): readonly Datum[] {
  const now = Number(values[NOW_SLOT]);
  const age = (part: Datum, type: Type): Datum | undefined =>
    type.kind === "range" && placeOf(type) && typeof part === "number" ? Math.max(part - now, type.low) : undefined;
  const sort = (part: Datum, type: Type): Datum | undefined => {
    if (type.kind !== "seq" || typeof part !== "object" || part === null || !("seq" in part)) return undefined;
    const inOrder = (one: Datum, other: Datum): number => compare(fromDatum(one, type.of), fromDatum(other, type.of));
    return { seq: part.seq.toSorted(inOrder) };
  };
  return values.map((value, slot) => {
    const { type } = variables[slot] ?? {};
    if (type === undefined) return value;
    const aged = mapParts(value, type, age);
    return channels.some((each) => each.slot === slot && ORDERS[each.order].isSorted)
      ? mapParts(aged, type, sort)
      : aged;
  });
}

/** Replaces the outermost parts for which `replace` returns a value. Sets and keys have no instants, and stay. */
function mapParts(datum: Datum, type: Type, replace: (part: Datum, type: Type) => Datum | undefined): Datum {
  if (type.kind === "option" && datum !== null) return mapParts(datum, type.of, replace);
  const replaced = replace(datum, type);
  if (replaced !== undefined) return replaced;
  if (typeof datum !== "object" || datum === null || "set" in datum || "string" in datum) return datum;
  const variant =
    "variant" in datum && type.kind === "variants" && type.variants.find(({ name }) => name === datum.variant);
  const types = variant ? variant.fields.map((field) => field.type) : componentsOf(type);
  const parts = partsOf(datum).map((part, at) => {
    const of = "seq" in datum || "function" in datum ? types.at(-1) : types[at];
    return of ? mapParts(part, of, replace) : part;
  });
  if ("variant" in datum) return parts.length === 0 ? datum : { ...datum, arguments: parts };
  if ("record" in datum) return { record: datum.record.map(([name], at) => [name, parts[at] ?? null]) };
  if ("function" in datum) return { ...datum, function: datum.function.map(([key], at) => [key, parts[at] ?? null]) };
  return "seq" in datum ? { seq: parts } : { tuple: parts };
}
