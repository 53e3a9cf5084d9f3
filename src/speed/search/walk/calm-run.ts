import { present } from "../../../core/base/present.js";
import {
  type BranchOrigin,
  isMember,
  kindOfTransfer,
  messageOfTransfer,
  TRANSFER,
  type TransferFilter,
} from "../../../core/contracts/branch-origin.js";
import { mix } from "../../../core/contracts/draws.js";
import type { Policy } from "./policies.js";
import type { Random, Walker } from "./random-walk.js";

/*
 * A calm run delivers the messages that are due, and then takes an event: a step that neither receives nor loses one.
 * A delayed message is held, and is not due until an event releases it. The run expands only the branches that it
 * wants, so held messages cost little. docs/internals/walks.md has the reasons for its rules.
 */

/** True if a message between two actors is delayed. `isDown` gives the same answer until the faults change. */
type Network = (sender: number, receiver: number, isDown: (part: number) => boolean, random: Random) => boolean;

const slow: Network = (_sender, _receiver, _isDown, random) => random.chance(0.1);
const verySlow: Network = (_sender, _receiver, _isDown, random) => random.chance(0.3);
const deafActors: Network = (_sender, receiver, isDown) => isDown(receiver);
const twoSides: Network = (sender, receiver, isDown) => isDown(sender) !== isDown(receiver);
const cutLinks: Network = (sender, receiver, isDown) => isDown(mix(0, sender) + mix(0, receiver));
const prompt: Network = () => false;

/** No value is best for every bug, so each run draws its own. */
function drawStyle(random: Random) {
  const oneOf = <T>(...values: T[]): T => random.oneOf(values);
  return {
    network: oneOf(slow, verySlow, deafActors, twoSides, cutLinks, cutLinks),
    /** The probability of an event although a message is due. */
    haste: oneOf(0.01, 0.05),
    /** The probability that a step may leave a copy in a `duplicating` channel. */
    copying: oneOf(0, 0.1),
    /** The probability that a `lossy` channel loses a delayed message. */
    losing: oneOf(0, 0, 0.8),
    /** The probability that an event releases a held message. */
    releasing: oneOf(0.15, 0.5),
    /** The probability that a process goes on to its next label at once. */
    continuing: oneOf(0.9, 1),
    /** If a kind of event has had n branches in this run, each has the weight 1 / n ** rarity. */
    rarity: oneOf(0, 1, 1, 1, 2, 2),
  };
}

/** The share of the actors or links that are down, and the probability that an event draws them anew. */
const DOWN = { share: 0.3, change: 1 / 3 };
/** Conflicts need several actors, so the actor of the last step seldom takes the next event. */
const SAME_ACTOR_WEIGHT = 1 / 4;
/** Crashes are usually bounded, so a run should not spend them all at its start. */
const CRASH_WEIGHT = 1 / 4;

const isEvent: TransferFilter = (transfer) => transfer === TRANSFER.none;

export class CalmRun {
  readonly #walker: Walker;
  readonly #random: Random;
  readonly #style: ReturnType<typeof drawStyle>;
  /** Messages are hashes, so equal ones in a mailbox are held together. */
  readonly #held = new Set<number>();
  /** The held messages that are to be lost. */
  readonly #doomed = new Set<number>();
  /** For each message, the actor of the step after which it was first due. */
  readonly #senders = new Map<number, number>();
  /** For each `kindOfEvent`, how many branches it has had. */
  readonly #offers = new Map<number, number>();
  /** Determines what is down. */
  #faults: number;
  #lastActor = 0;
  /** The transitions that the last actor has taken in a row. */
  #chain: number[] = [];
  #mayCopy = false;
  /** The wanted branches in all expansions of the current state. */
  #listed = 0;
  #chosen: number | undefined;

  constructor(walker: Walker, random: Random) {
    this.#walker = walker;
    this.#random = random;
    this.#style = drawStyle(random);
    this.#faults = random.below(2 ** 30);
  }

  /** Takes the branch that `expand` has chosen, or any branch if there is none. */
  readonly policy: Policy = (count) => this.#chosen ?? this.#random.below(count);

  /** Chooses a branch, and returns how many it has listed. After 0, the caller has to expand the state in full. */
  expand(): number {
    const { haste, network } = this.#style;
    this.#listed = 0;
    const hasChosen =
      this.#chooseContinuation() ||
      (this.#random.chance(haste) && this.#chooseEvent()) ||
      this.#chooseDelivery(network) ||
      this.#chooseLoss() ||
      this.#chooseEvent() ||
      this.#chooseHeld();
    // After an error, the report needs all errors of the state.
    if (hasChosen && this.#walker.violations.length === 0) return this.#listed;
    this.#chosen = undefined;
    this.#walker.draws.filter = undefined;
    return 0;
  }

  /** Expands the state in part, and returns the wanted branches. Earlier branches become invalid. */
  #list(filter: TransferFilter): number[] {
    const walker = this.#walker;
    walker.draws.filter = filter;
    const count = walker.expand();
    const branches: number[] = [];
    for (let branch = 0; branch < count; branch++) if (filter(walker.originOf(branch).transfer)) branches.push(branch);
    this.#listed += branches.length;
    return branches;
  }

  #beginChain(branch: number): void {
    const { actor, transition } = this.#walker.originOf(branch);
    this.#chosen = branch;
    this.#lastActor = actor;
    this.#chain = [transition];
  }

  /** A handler may have several labels. So a process goes on until it waits, or comes back to a label. */
  #chooseContinuation(): boolean {
    if (!isMember(this.#lastActor) || this.#chain.length === 0) return false;
    const isNext = (branch: number): boolean => {
      const { actor, transition, alternative } = this.#walker.originOf(branch);
      return actor === this.#lastActor && alternative >= 0 && !this.#chain.includes(transition);
    };
    const next = this.#random.chance(this.#style.continuing) ? this.#list(isEvent).filter(isNext) : [];
    if (next.length === 0) this.#chain = [];
    else {
      this.#chosen = this.#random.oneOf(next);
      this.#chain.push(this.#walker.originOf(this.#chosen).transition);
    }
    return next.length > 0;
  }

  #messageOf(branch: number): number {
    return messageOfTransfer(this.#walker.originOf(branch).transfer);
  }

  readonly #isDue: TransferFilter = (transfer) => {
    const kind = kindOfTransfer(transfer);
    const isReceived = kind === TRANSFER.delivery || (kind === TRANSFER.copy && this.#mayCopy);
    return isReceived && !this.#held.has(messageOfTransfer(transfer));
  };

  readonly #isDown = (part: number): boolean => mix(this.#faults, part) >>> 0 < DOWN.share * 2 ** 32;

  #chooseDelivery(isDelayed: Network): boolean {
    const [random, style] = [this.#random, this.#style];
    this.#mayCopy = random.chance(style.copying);
    let due = this.#list(this.#isDue);
    for (const branch of due) {
      const message = this.#messageOf(branch);
      this.#senders.getOrInsert(message, this.#lastActor);
    }
    while (due.length > 0) {
      const branch = random.oneOf(due);
      const { transfer, actor } = this.#walker.originOf(branch);
      const message = messageOfTransfer(transfer);
      if (!isDelayed(present(this.#senders.get(message)), actor, this.#isDown, random)) {
        if (kindOfTransfer(transfer) === TRANSFER.copy) this.#held.add(message);
        else this.#senders.delete(message);
        this.#beginChain(branch);
        return true;
      }
      this.#held.add(message);
      if (random.chance(style.losing)) this.#doomed.add(message);
      due = due.filter((other) => this.#messageOf(other) !== message);
    }
    return false;
  }

  readonly #isDoomed: TransferFilter = (transfer) =>
    kindOfTransfer(transfer) === TRANSFER.loss &&
    (transfer === TRANSFER.loss || this.#doomed.has(messageOfTransfer(transfer)));

  #chooseLoss(): boolean {
    if (this.#doomed.size === 0) return false;
    const [branch] = this.#list(this.#isDoomed);
    if (branch === undefined) {
      this.#doomed.clear();
      return false;
    }
    const message = this.#messageOf(branch);
    for (const known of [this.#doomed, this.#held, this.#senders]) known.delete(message);
    this.#chosen = branch;
    return true;
  }

  #chooseEvent(): boolean {
    const [walker, random, offers] = [this.#walker, this.#random, this.#offers];
    const events = this.#list(isEvent).filter((branch) => !walker.isStuttering(branch));
    if (events.length === 0) return false;
    for (const branch of events) {
      const kind = kindOfEvent(walker.originOf(branch));
      offers.set(kind, (offers.get(kind) ?? 0) + 1);
    }
    let [sum, chosen] = [0, 0];
    for (const branch of events) {
      const weight = this.#weightOf(walker.originOf(branch));
      sum += weight;
      if (random.chance(weight / sum)) chosen = branch;
    }
    this.#beginChain(chosen);
    for (const message of this.#held) if (random.chance(this.#style.releasing)) this.#held.delete(message);
    if (random.chance(DOWN.change)) this.#faults = mix(this.#faults, 0);
    return true;
  }

  #weightOf(origin: BranchOrigin): number {
    let weight = 1 / present(this.#offers.get(kindOfEvent(origin))) ** this.#style.rarity;
    if (origin.alternative < 0) weight *= CRASH_WEIGHT;
    if (origin.actor === this.#lastActor) weight *= SAME_ACTOR_WEIGHT;
    return weight;
  }

  /** Without an event, nothing else would release a message. */
  #chooseHeld(): boolean {
    if (this.#held.size === 0) return false;
    this.#held.clear();
    return this.#chooseDelivery(prompt);
  }
}

function kindOfEvent({ transition, alternative }: BranchOrigin): number {
  return mix(transition, alternative);
}
