import { Map as ImmutableMap, List } from "immutable";
import { present } from "../../base/present.js";
import { datumText } from "../../contracts/datum-text.js";
import type { Permutation } from "../../contracts/permutations.js";
import { type FairLoss, NO_TRANSFERS, type Transfers } from "../../contracts/temporal.js";
import type { Model } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { permuteUntyped } from "../../model/values/permute.js";
import type { Value } from "../../model/values/value.js";
import type { StepEvent } from "../semantics/frame.js";

interface Message {
  readonly channel: string;
  readonly name: string;
  /** The key of its mailbox, if the channel has keys, and then its value. */
  readonly values: readonly Value[];
}

export class FairMessages implements FairLoss {
  readonly channels: readonly string[];
  readonly messages: Message[] = [];
  /** By actor. */
  readonly transfers = new Map<number, Transfers>();
  readonly #model: Model;
  readonly #numbers = ImmutableMap<List<string | Value>, number>().asMutable();

  constructor(model: Model) {
    this.#model = model;
    this.channels = model.channels.flatMap(({ name, hasFairLoss }) => (hasFairLoss ? name : []));
  }

  transfersOf(actor: number): Transfers {
    return this.transfers.get(actor) ?? NO_TRANSFERS;
  }

  /** Returns the transfers of a branch, or undefined if it has none. */
  transfersIn(trail: readonly StepEvent[]): Transfers | undefined {
    const received: number[] = [];
    for (const event of trail) {
      if (event.kind !== "lose" && event.kind !== "receive") continue;
      const { name, hasFairLoss } = present(this.#model.channels[event.channel]);
      if (!hasFairLoss) continue;
      const message = this.#numberOf(name, event.key === undefined ? [event.message] : [event.key, event.message]);
      if (event.kind === "lose") return { lost: message, received };
      received.push(message);
    }
    return received.length === 0 ? undefined : { lost: undefined, received };
  }

  permuteMessage(message: number, by: Permutation): number {
    const { channel, values } = present(this.messages[message]);
    const permuted = values.map((value) => permuteUntyped(value, by));
    return this.#numberOf(channel, permuted);
  }

  #numberOf(channel: string, values: readonly Value[]): number {
    const key = List([channel, ...values]);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const texts = values.map((value) => datumText(toDatum(value)));
    const name = texts.length === 1 ? `${texts[0]} in ${channel}` : `${texts[1]} in ${channel}[${texts[0]}]`;
    this.#numbers.set(key, this.messages.length);
    return this.messages.push({ channel, name, values }) - 1;
  }
}
