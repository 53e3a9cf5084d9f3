import { List } from "immutable";
import { present } from "../../base/present.js";
import { TRANSFER, transferOf } from "../../contracts/branch-origin.js";
import { catchFault } from "../../contracts/transition-system.js";
import type { Channel, Expr, StatementNode } from "../../model/ir.js";
import { valuesOf } from "../../model/values/domain.js";
import { hashOf, mix } from "../../model/values/signatures.js";
import {
  asSequence,
  compare,
  denseFunction,
  entriesOf,
  FunctionValue,
  keysOf,
  type SequenceValue,
  same,
  type Value,
} from "../../model/values/value.js";
import { matches, recordNames } from "./binders.js";
import { type Alternative, type BranchVisitor, type Progress, reportBlocked } from "./branches.js";
import { noSuchKey } from "./errors.js";
import { evaluate, holds } from "./expressions.js";
import type { Frame } from "./frame.js";

/*
 * A mailbox is a list of messages. A `fifo` channel has them in sending order. Other channels sort them canonically, so
 * that equal multisets are equal lists.
 */

interface Mailbox {
  readonly channel: Channel;
  readonly key: Value | undefined;
  readonly messages: SequenceValue;
}

/** Returns the frame after sending the message; undefined if the mailbox is full. */
export function send(statement: StatementNode<"send">, frame: Frame): Frame | undefined {
  const message = evaluate(statement.message, frame);
  const mailbox = mailboxOf(statement, frame);
  const { channel, key, messages } = mailbox;
  if (channel.max !== undefined && messages.size >= channel.max) return undefined;
  const isKnown = statement.isOfSet && messages.some((each) => same(each, message));
  const after = isKnown ? frame : replaceMessages(mailbox, withMessage(mailbox, message), frame);
  return statement.isSilent ? after : after.record({ kind: "send", channel: statement.channel, key, message });
}

/**
 * Continues once for each message that can be received. A duplicating channel then continues with it still there.
 *
 * @param comparisons guards at the start of the continuation. If one is false, the message counts as not matching.
 */
export function* receive(
  statement: StatementNode<"receive">,
  comparisons: readonly Expr[],
  frame: Frame,
  visitor: BranchVisitor,
  continuation: (frame: Frame) => Progress,
): Generator<Alternative> {
  const mailbox = mailboxOf(statement, frame);
  function* continueIn(next: Frame, kind: number, message: Value): Generator<Alternative> {
    const restore = setTransfer(kind, mailbox, message, visitor);
    yield { frame: next, run: () => continuation(next) };
    restore?.();
  }
  const { channel, key, messages } = mailbox;
  const findMismatch = () => comparisons.find((condition) => !holds(condition, frame));
  const mismatches: Expr[] = [];
  let hasMatch = false;
  for (const { message, at } of distinctMessages(offeredPrefix(mailbox))) {
    const event = { kind: "receive", channel: statement.channel, key, message } as const;
    if (visitor.mayTake?.(event) === false || !matches(statement.pattern, message, frame)) continue;
    // The continuation reports an error in a comparison.
    const mismatch = catchFault(findMismatch, () => undefined);
    if (mismatch !== undefined) {
      mismatches.push(mismatch);
      continue;
    }
    hasMatch = true;
    const received = recordNames([statement.pattern], frame.record(event));
    if (!statement.isOfSet)
      yield* continueIn(replaceMessages(mailbox, messages.delete(at), received), TRANSFER.delivery, message);
    if (statement.isOfSet || channel.duplicating) yield* continueIn(received, TRANSFER.copy, message);
  }
  if (!hasMatch) yield { frame, run: () => reportBlocked({ ...statement, mismatches }, frame, visitor) };
}

/**
 * Enumerates losses in canonical order, one branch for each distinct message of a mailbox. Any of several equal
 * messages in a `fifo` channel can be lost, if the position makes a difference.
 */
export function lose(index: number, frame: Frame, visitor: BranchVisitor): boolean {
  const channel = present(frame.program.model.channels[index]);
  for (const mailbox of mailboxesOf(channel, frame)) {
    const { key, messages } = mailbox;
    for (const { message, at } of distinctMessages(messages).sort((one, other) =>
      compare(one.message, other.message),
    )) {
      const event = { kind: "lose", channel: index, key, message } as const;
      if (visitor.mayTake?.(event) === false) continue;
      visitor.tried?.();
      const after = replaceMessages(mailbox, messages.delete(at), frame);
      const restore = setTransfer(TRANSFER.loss, mailbox, message, visitor);
      if (!visitor.end(after.record(event))) return false;
      restore?.();
    }
  }
  return true;
}

/** In a calm run, sets the first transfer of a branch. Returns a function that undoes this. */
function setTransfer(kind: number, { channel, key }: Mailbox, message: Value, { draws }: BranchVisitor) {
  if (draws?.filter === undefined || draws.origin.transfer !== TRANSFER.none) return undefined;
  const index = channel.key === undefined ? 0 : valuesOf(channel.key).findIndex((each) => same(each, key ?? null));
  draws.origin.transfer = transferOf(kind, mix(mix(channel.slot, index), hashOf(message, channel.message)));
  return (): void => {
    draws.origin.transfer = TRANSFER.none;
  };
}

export function emptyMailboxes({ key }: Channel): Value {
  const empty = List<Value>();
  return key === undefined ? empty : denseFunction(valuesOf(key).map((each) => [each, empty]));
}

function mailboxesOf(channel: Channel, frame: Frame): readonly Mailbox[] {
  const value = frame.value(channel.slot);
  if (channel.key === undefined) return [{ channel, key: undefined, messages: asSequence(value) }];
  const table = entriesOf(value);
  return keysOf(table).map((key) => ({ channel, key, messages: asSequence(present(table.get(key))) }));
}

export function mailboxOf(statement: StatementNode<"send" | "receive">, frame: Frame): Mailbox {
  const channel = present(frame.program.model.channels[statement.channel]);
  const value = frame.value(channel.slot);
  if (statement.key === undefined) return { channel, key: undefined, messages: asSequence(value) };
  const key = evaluate(statement.key, frame);
  const messages = entriesOf(value).get(key);
  if (messages === undefined)
    throw noSuchKey(key, { text: channel.name, span: statement.key.span, operands: [statement.key] }, frame);
  return { channel, key, messages: asSequence(messages) };
}

function replaceMessages(mailbox: Mailbox, messages: SequenceValue, frame: Frame): Frame {
  const { channel, key } = mailbox;
  if (key === undefined) return frame.assign(channel.slot, messages);
  return frame.assign(channel.slot, new FunctionValue(entriesOf(frame.value(channel.slot)).set(key, messages)));
}

function withMessage({ channel, messages }: Mailbox, message: Value): SequenceValue {
  switch (channel.order) {
    case "unordered":
      return insertSorted(messages, message);
    case "fifo":
      return messages.push(message);
  }
}

function offeredPrefix({ channel, messages }: Mailbox): SequenceValue {
  switch (channel.order) {
    case "unordered":
      return messages;
    case "fifo":
      return messages.take(1);
  }
}

function insertSorted(messages: SequenceValue, message: Value): SequenceValue {
  const at = messages.findIndex((other) => compare(other, message) > 0);
  return at < 0 ? messages.push(message) : messages.insert(at, message);
}

/** Lists the messages with their positions. Of equal neighbours only the first counts. */
function distinctMessages(messages: SequenceValue): { readonly message: Value; readonly at: number }[] {
  return messages
    .toArray()
    .map((message, at) => ({ message, at }))
    .filter(({ message, at }) => at === 0 || !same(message, present(messages.get(at - 1))));
}
