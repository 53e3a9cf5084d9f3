import { meter } from "../../../core/base/meter.js";
import { type Datum, partsOf } from "../../../core/contracts/datum.js";
import { type Draw, PLAIN_DRAW, withDraw } from "../../../core/contracts/draws.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { MessageEvent, TraceStep } from "../../../core/contracts/result.js";
import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import { type Identity, NOWHERE, VisitedSet } from "../../../core/search/visited-set.js";
import { findStep } from "../../../speed/search/orbit-system.js";
import type { WalkState } from "../../../speed/search/walk/interpreted-walker.js";

/*
 * Describes steps in terms that also apply to other states. An element of a set counts as a message from the step that
 * adds it to the steps that find it there.
 *
 * Each step of this run is a *move*. `Put` is enabled once. As `c` is `duplicating`, `Get` has two similar moves.
 *
 *   step                                     actor   taken   sent   rank   draw
 *   pick n in 1..1000 { send n to c }        Put             c 7    0      the seed from which it has tried n = 7
 *   receive m from c, which leaves a copy    Get     c 7            1      PLAIN_DRAW
 *   receive m from c, which removes the 7    Get     c 7            0      PLAIN_DRAW
 */

const LOOKUPS_PER_BRANCH = 8;
/** Evaluated nodes depend on caches, so they count only in blocks that an ordinary step does not fill. */
const BLOCK = { nodes: 8192, work: 16 };

export interface Message {
  readonly mailbox: string;
  /** Includes the mailbox of a channel. */
  readonly text: string;
}

export interface Move<S> {
  readonly step: TraceStep;
  /** The action or process, with its arguments unless they are data. */
  readonly actor: string;
  readonly choices: readonly string[];
  /** The texts of the messages that it receives, loses or finds. */
  readonly taken: readonly string[];
  sent(): readonly Message[];
  /** Its position among the moves of its state that have the same actor and choices. It is 1 if it leaves a copy. */
  readonly rank: number;
  /** It tries the same values of a wide set in any state. */
  readonly draw: Draw;
  readonly next: S;
}

export class Moves<S> {
  /** In described branches. */
  work = 0;
  readonly #engine: Engine<S>;
  readonly #identity: Identity<S>;
  readonly #states: VisitedSet<S>;
  readonly #enabled = new Map<string, readonly Move<S>[]>();
  readonly #elements = new Map<number, readonly Message[]>();
  #readsSets = false;
  #nodes: number;

  constructor(engine: Engine<S>) {
    this.#engine = engine;
    this.#nodes = engine.code === undefined ? meter.spent : 0;
    // For `engine.system`, states with the same `VIEW` are equal, but they may have other branches.
    this.#identity = engine.calls();
    this.#states = new VisitedSet(this.#identity);
  }

  /** Adds the work of a costly evaluation since the last pause, and lets other work of the thread run. */
  *pause(): TimeSliced<void> {
    const countNodes = (): number => this.#engine.code?.evaluatedNodes() ?? meter.spent;
    this.work += BLOCK.work * Math.floor((countNodes() - this.#nodes) / BLOCK.nodes);
    yield undefined;
    this.#nodes = countNodes();
  }

  numberOf(state: S): number {
    return this.#states.add(state, NOWHERE, 0);
  }

  /** Describes a step of the run. All are described before the first call of `Move.sent`. */
  between(state: S, { state: next, branch, draw }: WalkState<S>): Move<S> {
    const step = withDraw(this.#engine.system, draw, () => this.#engine.describeStep(state, branch));
    const move = this.#moveOf(state, step, next, draw);
    this.#readsSets ||= foundIn(step).length > 0;
    return this.like(move, state, move.taken).find((each) => this.#identity.equals(each.next, next)) ?? move;
  }

  /**
   * Lists the moves of one actor. Only that actor runs, unless a draw may leave out its arguments.
   *
   * @param messages if given, it may leave out the moves that take other messages
   */
  like({ actor, step, draw }: Move<S>, state: S, messages?: readonly string[]): readonly Move<S>[] {
    const engine = this.#engine;
    const code = draw === PLAIN_DRAW ? engine.code : undefined;
    const mayTake = messages && ((event: MessageEvent) => messages.includes(messageOf(event).text));
    const list = () =>
      code?.briefBranches(state, { ...step, arguments: this.#fixedArguments(step) }, mayTake) ??
      engine.actions?.briefBranches(state, step) ??
      engine.branches(state, true);
    const part = code ? `${actor} ${messages}` : `${draw.position} ${engine.actions && !step.process && step.name}`;
    const key = `${this.numberOf(state)} ${part}`;
    const moves = this.#enabled.getOrInsertComputed(key, () => {
      const branches = withDraw(engine.system, draw, list);
      this.work += Math.max(1, branches.length);
      const counts = new Map<string, number>();
      return branches.flatMap(({ step, next }) => {
        if (next === undefined) return [];
        const move = this.#moveOf(state, step, next, draw);
        const same = move.actor + move.choices.join();
        const rank = counts.get(same) ?? 0;
        counts.set(same, rank + 1);
        return { ...move, rank };
      });
    });
    this.work += 1 / LOOKUPS_PER_BRANCH;
    return moves.filter((move) => move.actor === actor);
  }

  /** Returns the step of a walk from `state` to the successor of a move, if there is one. */
  stepTo(state: S, { next, draw }: Move<S>): WalkState<S> | undefined {
    const { system } = this.#engine;
    const found = withDraw(system, draw, () => findStep(system, state, (each) => this.#identity.equals(each, next)));
    return found && { ...found, draw };
  }

  #fixedArguments(step: TraceStep): readonly Datum[] {
    const isFixed = this.#engine.code?.hasFewInstances(step) ?? !step.arguments.some(isComposite);
    return isFixed ? step.arguments : [];
  }

  #moveOf(state: S, step: TraceStep, next: S, draw: Draw): Move<S> {
    const actor = JSON.stringify([step.process?.name ?? step.name, this.#fixedArguments(step)]);
    const values = [step.name, step.to, step.branches, ...step.arguments, ...step.bindings.map(({ value }) => value)];
    const received = step.messages.filter(({ kind }) => kind !== "send").map((event) => messageOf(event).text);
    const sends = step.messages.filter(({ kind }) => kind === "send").map(messageOf);
    const taken = [...received, ...foundIn(step)];
    const choices = [...values.map((value) => JSON.stringify(value)), ...taken, ...sends.map(({ text }) => text)];
    let all: readonly Message[] | undefined;
    const sent = () => (all ??= this.#readsSets ? [...sends, ...this.#added(state, next)] : sends);
    return { step, actor, choices, taken, sent, rank: 0, draw, next };
  }

  #added(state: S, next: S): Message[] {
    const old = new Set(this.#elementsOf(state).map(({ mailbox, text }) => mailbox + text));
    return this.#elementsOf(next).filter(({ mailbox, text }) => !old.has(mailbox + text));
  }

  #elementsOf(state: S): readonly Message[] {
    return this.#elements.getOrInsertComputed(this.numberOf(state), () =>
      this.#engine
        .values(state)
        .flatMap((value, slot) => elementsIn(value).map((text) => ({ mailbox: `${slot}`, text }))),
    );
  }
}

function messageOf({ channel, key, message }: MessageEvent): Message {
  const mailbox = `${channel} ${JSON.stringify(key)}`;
  return { mailbox, text: `${mailbox} ${JSON.stringify(message)}` };
}

function isComposite(value: Datum): boolean {
  return typeof value === "object" && value !== null && !("string" in value) && partsOf(value).length > 0;
}

function foundIn({ witnesses = [], arguments: values }: TraceStep): string[] {
  return [...witnesses.map(({ value }) => value), ...values.filter(isComposite)].map((each) => JSON.stringify(each));
}

function elementsIn(value: Datum): string[] {
  if (typeof value !== "object" || value === null || "string" in value) return [];
  return "set" in value ? value.set.map((each) => JSON.stringify(each)) : partsOf(value).flatMap(elementsIn);
}
