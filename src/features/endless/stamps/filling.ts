import { ORDERS } from "../../../core/base/channel-order.js";
import { closureOf } from "../../../core/base/closure.js";
import { present } from "../../../core/base/present.js";
import type { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { countWork } from "../../../core/interpreter/semantics/work.js";
import { joinParts, type Stripped, strip } from "../../../core/language/flow/places.js";
import type { Model, StampFamily } from "../../../core/language/model.js";
import type { Block, Channel, Process } from "../../../core/model/ir.js";
import {
  asSequence,
  denseFunction,
  entriesOf,
  FunctionValue,
  keysOf,
  type SequenceValue,
  same,
  sequenceOf,
  type Value,
} from "../../../core/model/values/value.js";
import { hasPart, statementsIn, targetsIn } from "../../../core/model/visit.js";
import { sampleStarts, thresholdsOf, type Visit, Walker } from "./endless.js";

/*
 * The proof that a channel fills is a loop that leaves more messages in some mailboxes, and cannot notice that. The
 * rest of the state is equal at its ends, or raised as in endless.ts. docs/internals/endlessness.md has the argument.
 *
 * A message that such a loop adds is *plentiful*. After the first proof, a loop may use up plentiful messages. That is
 * only evidence, but it finds the replies to repeated requests at once.
 */

/** A finite spec pays for the whole search for the first channel. */
const FIRST_SHARE = 0.5;
/** Only an endless spec pays for the search for further channels. */
const FURTHER_EFFORT = 1.5;
/** A greedy run avoids making a mailbox longer than this, so that it reaches later phases. */
const LONG = 3;

interface Mailbox {
  readonly index: number;
  readonly channel: Channel;
  readonly key: Value | undefined;
  /** The messages that are known to pile up in it, without their stamps. */
  readonly plentiful: Set<string>;
}

/** A mailbox at the two ends of a loop. */
interface Change {
  readonly mailbox: Mailbox;
  readonly isReceivedFrom: boolean;
  readonly gained: readonly Value[];
  readonly lost: readonly Value[];
}

const resultsByModel = new WeakMap<Model, Map<number, readonly number[]>>();

/** Returns the channels in which equal messages pile up. The list is empty unless the spec is proved endless. */
export function findFillingChannels(
  model: Model,
  effort: number,
  familiesOf: (model: Model) => readonly StampFamily[],
): readonly number[] {
  const results = resultsByModel.getOrInsertComputed(model, () => new Map<number, readonly number[]>());
  return results.getOrInsertComputed(effort, () => {
    const candidates = [...model.channels.keys()].filter((index) => mayFill(index, model));
    return candidates.length === 0 ? [] : new Filling(model, candidates, familiesOf(model)).find(effort);
  });
}

/** False if the text shows that the channel is bounded, or if a constraint may bound it. */
function mayFill(index: number, { channels, constraints, definitions, actions, processes }: Model): boolean {
  const { max, slot } = present(channels[index]);
  const isConstrained = constraints.some(({ predicate }) =>
    hasPart(
      predicate,
      definitions,
      (part) => part.kind === "enabled" || (part.kind === "variable" && part.slot === slot),
    ),
  );
  if (max !== undefined || isConstrained) return false;
  const sends = (body: Block) => statementsIn(body).some((each) => each.kind === "send" && each.channel === index);
  return (
    actions.some(({ body }) => sends(body)) ||
    processes.some((process) => process.labels.some(({ body }, at) => sends(body) && isInLoop(at, process)))
  );
}

function isInLoop(label: number, { labels }: Process): boolean {
  const targetsOf = (at: number) => targetsIn(present(labels[at]).body);
  return closureOf(targetsOf(label), targetsOf).has(label);
}

class Filling {
  readonly #walker: Walker;
  readonly #mailboxes: readonly Mailbox[];
  readonly #found = new Set<number>();

  constructor(
    model: Model,
    readonly candidates: readonly number[],
    readonly families: readonly StampFamily[],
  ) {
    const program = programOf(model);
    const starts = sampleStarts(program);
    this.#mailboxes = candidates.flatMap((index) => {
      const channel = present(model.channels[index]);
      const whole = starts[0]?.[channel.slot];
      const keys = whole instanceof FunctionValue ? keysOf(whole.entries) : [undefined];
      return keys.map((key) => ({ index, channel, key, plentiful: new Set<string>() }));
    });
    const slots = new Set(this.#mailboxes.map(({ channel }) => channel.slot));
    this.#walker = new Walker({ ...program }, families, starts, {
      slots,
      isSetback: (before, after) =>
        this.#mailboxes.some((each) => messagesIn(each, after).size > Math.max(LONG, messagesIn(each, before).size)),
    });
  }

  find(effort: number): readonly number[] {
    const found = this.#found;
    const seek = (count: number, within: number) =>
      this.#walker.search(within, (path, from) => {
        this.#examine(path, from);
        return found.size >= count || undefined;
      });
    if (seek(1, effort * FIRST_SHARE) && found.size < this.candidates.length)
      seek(this.candidates.length, Math.max(effort, FURTHER_EFFORT));
    return this.candidates.filter((index) => found.has(index));
  }

  /** Records the messages that pile up if the path repeats from that position on. */
  #examine(path: readonly Visit[], from: number): void {
    const [first, last] = [present(path[from]), present(path.at(-1))];
    countWork(this.#mailboxes.length);
    const changed = this.#mailboxes.filter((each) => messagesIn(each, first.values) !== messagesIn(each, last.values));
    if (!changed.some((each) => messagesIn(each, last.values).size > messagesIn(each, first.values).size)) return;
    const steps = path.slice(from + 1).map(({ step }) => present(step)());
    const changes = changed
      .filter((mailbox) => !steps.some((step) => looksAt(mailbox, step)))
      .map((mailbox) => changeOf(mailbox, first, last, steps))
      .filter((change) => this.#isUnnoticed(change));
    const isNew = (mailbox: Mailbox, message: Value) => !this.#isPlentiful(mailbox, message);
    if (!changes.some(({ mailbox, gained }) => gained.some((each) => isNew(mailbox, each)))) return;

    const without = (visit: Visit) => this.#without(changes, visit);
    const [start, end] = [without(first), without(last)];
    if (start.rest !== end.rest) return;
    const thresholds = thresholdsOf(start, end, () => path.slice(from).map(without), this.families);
    if (thresholds === undefined) return;
    // The gaps are checked without these mailboxes, so no stamp may come out of one.
    const isRising = thresholds.some(({ size }) => size > 0);
    if (isRising && this.#found.size === 0 && changes.some(({ isReceivedFrom }) => isReceivedFrom)) return;
    for (const { mailbox, gained } of changes) {
      for (const { rest, stamps } of gained.map((each) => this.#stripMessage(mailbox, each))) {
        const isRaised = thresholds.some((byOwner, at) =>
          stamps[at]?.some((stamp) => stamp > Math.min(...byOwner.values())),
        );
        if (isRaised) continue;
        mailbox.plentiful.add(rest);
        this.#found.add(mailbox.index);
      }
    }
  }

  /** True if the steps of the loop remain enabled after this change. No expression of theirs reads the mailbox. */
  #isUnnoticed({ mailbox, isReceivedFrom, gained, lost }: Change): boolean {
    if (!isReceivedFrom) return true;
    if (mailbox.plentiful.size > 0) return lost.every((each) => this.#isPlentiful(mailbox, each));
    return ORDERS[mailbox.channel.order].isBag && lost.length === 0 && gained.length > 0;
  }

  /** Returns the state with those mailboxes emptied. */
  #without(changes: readonly Change[], visit: Visit): Stripped {
    const values = [...visit.values];
    for (const { mailbox } of changes) {
      const { channel, key } = mailbox;
      const empty = messagesIn(mailbox, values).clear();
      values[channel.slot] =
        key === undefined ? empty : new FunctionValue(entriesOf(present(values[channel.slot])).set(key, empty));
    }
    const parts = values.map((value, slot) =>
      value === visit.values[slot] ? present(visit.parts[slot]) : this.#walker.strip(value, slot),
    );
    return joinParts(parts, this.families);
  }

  #stripMessage({ channel, key }: Mailbox, message: Value): Stripped {
    const alone = sequenceOf([message]);
    return strip(key === undefined ? alone : denseFunction([[key, alone]]), channel.slot, this.families);
  }

  #isPlentiful(mailbox: Mailbox, message: Value): boolean {
    return mailbox.plentiful.size > 0 && mailbox.plentiful.has(this.#stripMessage(mailbox, message).rest);
  }
}

function messagesIn({ channel, key }: Mailbox, values: readonly Value[]): SequenceValue {
  const whole = present(values[channel.slot]);
  return asSequence(key === undefined ? whole : present(entriesOf(whole).get(key)));
}

/** An access without a key is one of the whole channel. */
function hasKey(mailbox: Mailbox, key: Value | undefined): boolean {
  return key === undefined || mailbox.key === undefined || same(key, mailbox.key);
}

/** True if an expression of the step reads the mailbox, or a statement assigns it. */
function looksAt(mailbox: Mailbox, step: Frame): boolean {
  const accesses = present(step.accesses).all();
  countWork(1 + (accesses.length >> 3));
  return accesses.some(({ slot, key }) => slot === mailbox.channel.slot && hasKey(mailbox, key));
}

function changeOf(mailbox: Mailbox, first: Visit, last: Visit, steps: readonly Frame[]): Change {
  const isReceivedFrom = steps.some(({ trail = [] }) =>
    trail.some(
      (event) =>
        (event.kind === "receive" || event.kind === "lose") &&
        event.channel === mailbox.index &&
        hasKey(mailbox, event.key),
    ),
  );
  const gained = messagesIn(mailbox, last.values).toArray();
  const lost: Value[] = [];
  for (const message of messagesIn(mailbox, first.values)) {
    const at = gained.findIndex((each) => same(each, message));
    countWork(1 + (gained.length >> 3));
    if (at < 0) lost.push(message);
    else gained.splice(at, 1);
  }
  return { mailbox, isReceivedFrom, gained, lost };
}
