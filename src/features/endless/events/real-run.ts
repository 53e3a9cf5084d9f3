import { present } from "../../../core/base/present.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { PLAIN_DRAW } from "../../../core/contracts/draws.js";
import type { Engine } from "../../../core/contracts/engine.js";
import { confirmInside, unconfirmed } from "../../../core/verdict/confirm.js";
import { findStep } from "../../../speed/search/orbit-system.js";
import { InterpretedWalker } from "../../../speed/search/walk/interpreted-walker.js";
import type { EventCode } from "./levels/event-code.js";
import type { Waypoint } from "./levels/levels.js";
import type { PreparedEvents } from "./prepare.js";

/*
 * Turns a way of the search by events into a run of the spec, in the interpreter. Its *shadow* follows the way without
 * permuting, and forgets messages. The run takes the same steps, and leaves those messages in flight.
 */

/** Returns a walker at the end of the run, or at its first violation. */
export function followWay({ engine, reduction, module }: PreparedEvents, code: EventCode, way: readonly Waypoint[]) {
  const { system } = engine;
  const representative = reduction.engine.reducedBy?.representative ?? ((state: unknown) => state);
  const messages = new Messages(
    engine,
    module.split.channels.flatMap(({ slot, isForgettable }) => (isForgettable ? slot : [])),
  );
  const walker = new InterpretedWalker(system, way.length + 1);
  let shadow: unknown;
  for (const { packed, isQuiet } of way) {
    if (walker.violations.length > 0) break;
    const wanted = representative(engine.stateOf(valuesOf(packed, code)));
    const isWanted = (state: unknown): boolean => system.equals(representative(state), wanted);
    if (isQuiet) {
      shadow = confirmed(messages.forget(shadow, wanted, representative));
      continue;
    }
    const before = walker.path.at(-1)?.state;
    if (before !== undefined) confirmInside(system, before);
    const next = confirmed(findStep(system, shadow, isWanted)).state;
    const kept = messages.listIn(next);
    const step = findStep(system, before, (state) => system.equals(messages.withOnly(state, kept), next));
    walker.enter({ ...confirmed(step), draw: PLAIN_DRAW });
    shadow = next;
  }
  return walker;
}

/** A way ends before a step that has an error, or that breaks a step invariant. */
export function takeFailingStep<S>({ system }: Engine<S>, walker: InterpretedWalker<S>): void {
  if (walker.violations.length > 0) return;
  if (walker.path.length > 0) confirmInside(system, walker.state);
  const count = walker.expand();
  for (let branch = 0; branch < count && walker.violations.length === 0; branch++) {
    walker.check(branch);
    if (walker.violations.length > 0) walker.move(branch);
  }
}

export function valuesOf(packed: Int32Array, { module, nodes }: EventCode): readonly Datum[] {
  // The last variable is the flag of the split.
  return present(module.compiled.storage?.()).values(Uint32Array.from(packed), nodes).slice(0, -1);
}

function confirmed<T>(found: T | undefined): T {
  if (found === undefined) throw unconfirmed("a step of the search by events");
  return found;
}

/** The messages in some channels. Each is a text that includes its mailbox. */
class Messages<S> {
  constructor(
    readonly engine: Engine<S>,
    readonly slots: readonly number[],
  ) {}

  listIn(state: S): readonly string[] {
    const all: string[] = [];
    this.#filter(state, (message) => all.push(message) > 0);
    return all;
  }

  /** Keeps one message for each entry of `kept`. */
  withOnly(state: S, kept: readonly string[]): S {
    const left = [...kept];
    const isKept = (message: string): boolean =>
      left.includes(message) && left.splice(left.indexOf(message), 1).length > 0;
    return this.engine.stateOf(this.#filter(state, isKept));
  }

  /** Returns the state with only some of its messages, so that its representative is `wanted`. */
  forget(state: S, wanted: S, representative: (state: S) => S): S | undefined {
    const { system } = this.engine;
    const late = this.listIn(wanted);
    const orbitOf = (whole: S, kept: readonly string[]): S => representative(this.withOnly(whole, kept));
    // It matches one message after the other, since all choices together can be too many.
    const extend = (kept: readonly string[], left: readonly string[]): S | undefined => {
      if (!system.equals(orbitOf(state, kept), orbitOf(wanted, late.slice(0, kept.length)))) return undefined;
      if (kept.length === late.length) return this.withOnly(state, kept);
      for (const message of new Set(left)) {
        const found = extend([...kept, message], left.toSpliced(left.indexOf(message), 1));
        if (found !== undefined) return found;
      }
      return undefined;
    };
    return extend([], this.listIn(state));
  }

  #filter(state: S, isKept: (message: string) => boolean): readonly Datum[] {
    const filter = (datum: Datum, place: readonly unknown[]): Datum => {
      if (typeof datum !== "object" || datum === null) return datum;
      if ("seq" in datum) return { seq: datum.seq.filter((each) => isKept(JSON.stringify([place, each]))) };
      if (!("function" in datum)) return datum;
      return { ...datum, function: datum.function.map(([key, box]) => [key, filter(box, [place, key])] as const) };
    };
    return this.engine.values(state).map((value, slot) => (this.slots.includes(slot) ? filter(value, [slot]) : value));
  }
}
