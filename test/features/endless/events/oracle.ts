import { expect } from "vitest";
import { splitOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import type { Branch, Engine } from "../../../../src/core/contracts/engine.js";
import type { Rung } from "../../../../src/core/contracts/result.js";
import { BRANCH_KINDS } from "../../../../src/core/contracts/split-model.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { Model } from "../../../../src/core/language/model.js";
import { EventSearch } from "../../../../src/features/endless/events/event-search.js";
import { EventCode } from "../../../../src/features/endless/events/levels/event-code.js";
import type { Plan } from "../../../../src/features/endless/events/levels/levels.js";
import { type PreparedEvents, prepareEvents } from "../../../../src/features/endless/events/prepare.js";
import { valuesOf } from "../../../../src/features/endless/events/real-run.js";

/* The meaning of the search by events, in the reference interpreter. It sorts a branch by counting messages. */

type Values = readonly Datum[];

const MAX_STATES = { search: 3000, plain: 500, partition: 25 };

function countMessages(values: Values, model: Model): number {
  const count = (datum: Datum): number => {
    if (typeof datum !== "object" || datum === null) return 0;
    if ("seq" in datum) return datum.seq.length;
    return "function" in datum ? datum.function.reduce((sum, [, mailbox]) => sum + count(mailbox), 0) : 0;
  };
  return model.channels.reduce((sum, { slot }) => sum + count(present(values[slot])), 0);
}

function isEvent<S>({ step, next }: Branch<S>, before: Values, engine: Engine<S>): boolean {
  const model = engine.model as Model;
  const sent = (step.messages ?? []).filter(({ kind }) => kind === "send").length;
  return countMessages(engine.values(present(next)), model) === countMessages(before, model) + sent;
}

/** Expects that each branch of the first states is in exactly one part, and in the right one. */
export function expectPartition(model: Model): void {
  const prepared = prepareEvents(model, { symmetry: false });
  if (typeof prepared === "string") throw new Error(prepared);
  const { engine, module } = prepared;
  let emitted: Int32Array[] = [];
  const code: EventCode = new EventCode(
    module,
    (at) => emitted.push(code.words.slice(at, at + module.layout.packed)) < 0,
  );
  const call = (part: Parameters<EventCode["call"]>[0], state: Int32Array): Int32Array[] => {
    emitted = [];
    code.call(part, state, 0);
    return emitted;
  };
  const textOf = (state: Int32Array): string => JSON.stringify(engine.values(engine.stateOf(valuesOf(state, code))));
  const isForgotten = ({ step }: Branch<unknown>): boolean =>
    step.kind === "lose" && module.split.channels.some((each) => each.name === step.name && each.isForgettable);
  const states = new Map(call("initial", new Int32Array(module.layout.packed)).map((each) => [textOf(each), each]));
  let left = MAX_STATES.partition;
  for (const packed of states.values()) {
    const values = valuesOf(packed, code);
    const branches = engine.branches(engine.stateOf(values));
    if (left-- === 0 || branches.some(({ fault }) => fault)) return;
    const [deliveries = [], events = [], copies = [], forgotten = []] = BRANCH_KINDS.map((part) => call(part, packed));
    const expected = (isWanted: (branch: Branch<unknown>) => boolean): string[] =>
      branches.flatMap((each) => (isWanted(each) ? JSON.stringify(engine.values(each.next)) : [])).sort();
    const isDelivery = (each: Branch<unknown>): boolean => !isEvent(each, values, engine) && !isForgotten(each);
    expect([...events, ...copies].map(textOf).sort()).toEqual(expected((each) => isEvent(each, values, engine)));
    expect(deliveries.map(textOf).sort()).toEqual(expected(isDelivery));
    expect(forgotten.map(textOf).sort()).toEqual(engine.stepInvariants.length > 0 ? expected(isForgotten) : []);
    for (const next of [...deliveries, ...events, ...copies]) states.set(textOf(next), next);
  }
}

export type Agreement = "find" | "equal" | "covered" | "part" | "too large";

/** Runs one complete search, and expects that its sentence is true. The search itself confirms a find. */
export async function expectTrueSentence(model: Model, bounds: Omit<Plan, "deliveries">): Promise<Agreement> {
  const plan = { deliveries: 32, ...bounds };
  const search = new EventSearch(model, splitOptions({}), plan);
  while (!search.isOver) {
    await search.advance();
    if (search.running.search.states.size > MAX_STATES.search) return "too large";
  }
  if (search.hasFailed) return "find";
  const { prepared, search: levels } = search.running;
  const { states, code } = levels;
  const rung = present(search.bounded.byEvents?.[0]);
  const { events = plan.events + 2, late = Infinity, deliveries = Infinity } = rung.bounds;
  const plain = searchSentence(model, rung, { events, late, deliveries });
  const { states: inside, outside } = rung.counts;
  const visited = Array.from({ length: inside + outside }, (_, at) => restOf(valuesOf(states.at(at), code), prepared));
  const literal = new Set(plain.states.map((values) => restOf(values, prepared)));
  expect([...literal].filter((each) => !visited.includes(each))).toEqual([]);
  if (!plain.isComplete) return "part";
  // Otherwise the search also visits runs in which a message stays in flight for ever, or a burst goes on later.
  const { channels } = prepared.module.split;
  const isAllLossy = channels.every(({ isForgettable }, at) => !isForgettable || model.channels[at]?.lossy);
  if (!isAllLossy || deliveries < Infinity || rung.bounds.events === undefined) return "covered";
  expect(visited.filter((each) => !literal.has(each))).toEqual([]);
  return "equal";
}

/** Returns the orbit of a state without the messages that may be forgotten, as a text. */
function restOf(values: Values, { engine, reduction, module }: PreparedEvents): string {
  const emptied = (datum: Datum): Datum =>
    typeof datum === "object" && datum !== null && "function" in datum
      ? { ...datum, function: datum.function.map(([key]) => [key, { seq: [] }] as const) }
      : { seq: [] };
  const isForgettable = (slot: number) =>
    module.split.channels.some((each) => each.slot === slot && each.isForgettable);
  const state = engine.stateOf(values.map((each, slot) => (isForgettable(slot) ? emptied(each) : each)));
  return JSON.stringify(engine.values(reduction.engine.reducedBy?.representative(state) ?? state));
}

/** Visits the runs that the sentence names, and expects of them all that the rung says. */
function searchSentence(model: Model, rung: Rung, { events, late, deliveries }: Plan) {
  const named = [...rung.claims, ...rung.unreached];
  const engine = interpret(
    model,
    model.claims.flatMap(({ name }, at) => (named.includes(name) ? at : [])),
  );
  const { system } = engine;
  type State = Parameters<typeof system.hash>[0];
  const states: Values[] = [];
  /** The fewest deliveries in a row with which each state was reached. */
  const rows = new Map<string, number>();
  let level: [State, number][] = [];
  system.initial({ state: (state) => level.push([state, 0]) > 0, fault: () => expect.unreachable() });
  for (let taken = 0; taken <= events; taken++) {
    const later: [State, number][] = [];
    for (const [state, row] of level) {
      const values = engine.values(state);
      const key = JSON.stringify(values);
      if ((rows.get(key) ?? Infinity) <= (deliveries === Infinity ? Number.MAX_VALUE : row)) continue;
      rows.set(key, row);
      if (states.push(values) > MAX_STATES.plain) return { states, isComplete: false };
      for (let at = 0; at < system.invariants; at++) expect(system.invariant(at, state), key).toBe(true);
      const cutting = model.constraints.filter((_, at) => system.constraint(at, state) !== true);
      for (const { name } of cutting) expect(rung.within).toContain(name);
      if (cutting.length > 0) continue;
      for (let at = 0; at < system.reachables; at++) expect(system.reachable(at, state), key).toBe(false);
      const mayHappen = taken < events && countMessages(values, model) <= late;
      for (const branch of engine.branches(state)) {
        const { step, next } = branch;
        const isOfEvent = next === undefined ? !step.messages?.some(isReceipt) : isEvent(branch, values, engine);
        if (isOfEvent ? !mayHappen : row >= deliveries) continue;
        if (next === undefined && !mayHappen && model.channels.some(({ duplicating }) => duplicating)) continue;
        expect(branch.fault, key).toBeUndefined();
        if (step.kind === "action") expect(rung.untaken).not.toContain(step.name);
        for (let at = 0; at < system.stepInvariants; at++)
          expect(system.stepInvariant(at, state, present(next)), key).toBe(true);
        (isOfEvent ? later : level).push([present(next), isOfEvent ? 0 : row + 1]);
      }
    }
    level = later;
  }
  return { states, isComplete: true };
}

function isReceipt({ kind }: { readonly kind: string }): boolean {
  return kind === "receive";
}
