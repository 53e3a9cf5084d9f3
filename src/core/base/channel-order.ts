/** Each order but the default is named after its option in a `channel` declaration. */
export type ChannelOrder = "unordered" | "fifo";

export const DEFAULT_ORDER: ChannelOrder = "unordered";

/** What analyses may assume of an order. Code that implements `send` or `receive` has a case for each order instead. */
interface OrderTraits {
  /**
   * True if a mailbox is in the canonical order of values, so that sends commute. False if any sequence is a mailbox,
   * and no position depends on a value. Readers rely on both answers, so a partly sorted mailbox needs a third.
   */
  readonly isSorted: boolean;
  /** True if a mailbox is sorted, and `receive` may take any message. False is always sound. */
  readonly isBag: boolean;
  /** True if `send` appends, and `receive` may take only the first message. False is always sound. */
  readonly isQueue: boolean;
}

export const ORDERS: Readonly<Record<ChannelOrder, OrderTraits>> = {
  unordered: { isSorted: true, isBag: true, isQueue: false },
  fifo: { isSorted: false, isBag: false, isQueue: true },
};

export function isChannelOrder(word: string): word is ChannelOrder {
  return Object.hasOwn(ORDERS, word);
}

export function hasSortedMailboxes(
  slot: number,
  { channels }: { readonly channels: readonly { readonly slot: number; readonly order: ChannelOrder }[] },
): boolean {
  return channels.some((each) => each.slot === slot && ORDERS[each.order].isSorted);
}
