import { present } from "../../../core/base/present.js";
import { TRANSFER } from "../../../core/contracts/branch-origin.js";
import type { Channel, Expr, StatementNode, Type } from "../../../core/model/ir.js";
import { fullWordOf } from "../../../core/model/program/full-mailboxes.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { findKey, variablePlace } from "../expressions/access.js";
import { clear } from "../expressions/enumerate-type.js";
import { evaluateToLocalAs } from "../expressions/expressions.js";
import { matchPattern } from "../expressions/patterns.js";
import { testAfter, testDifferent } from "../values/compare.js";
import { element, headIn, type Place, placeOf, popToCopy, read, write } from "../values/places.js";
import { addToNode, lengthBound, removeFromNode, type SequenceView, viewOf } from "../values/sequences.js";
import { setTransfer } from "./branch-origins.js";
import { type Branch, onCopy, writeAlternative } from "./branches.js";
import type { Continuation } from "./statements.js";

/* A mailbox is a sequence of messages: in sending order for a fifo channel, else in canonical order. */

/** Branches to `next` if the mailbox is full. */
export function send(statement: StatementNode<"send">, f: FunctionContext, branch: Branch): void {
  const { code } = f;
  const channel = present(f.context.model.channels[statement.channel]);
  const message = messageType(channel, f);
  const value = evaluateToLocalAs(statement.message, message, f);
  const index = mailboxIndex(channel, statement.key, f);
  const mailbox = mailboxAt(channel, index, f);
  const { type, node, place, length } = mailbox;
  if (channel.max !== undefined) {
    code.get(length).i32(lengthBound(channel.max)).op("i32.ge_u");
    blockIfFull(statement.channel, f, branch);
  }
  const insertion = ({ unordered: statement.isOfSet ? "once" : "sorted", fifo: "end" } as const)[channel.order];
  if (node !== undefined) {
    code.get(value);
    addToNode(node, type.of, insertion, f);
    write(place, f);
    return;
  }
  const at = f.local("i32");
  code.get(length).set(at);
  if (insertion !== "end") makeRoom(mailbox, placeOf(message, value, f), at, f);
  code.get(value);
  write(mailbox.element(at), f);
  addToLength(mailbox, 1, f);
}

/** Pops whether the mailbox is full. */
function blockIfFull(channel: number, { code, context }: FunctionContext, { fullMailboxes, next }: Branch): void {
  if (fullMailboxes === undefined) {
    code.brIf(next);
    return;
  }
  const address = fullMailboxes + 4 * fullWordOf(channel, context.model);
  code.if("none", () => code.i32(address).i32(1).memory("i32.store").br(next));
}

/** Moves each later message up by one, and `at` down to the position of the new message. */
function makeRoom(mailbox: SequenceView, message: Place, at: Local, f: FunctionContext): void {
  const { code } = f;
  const before = f.local("i32");
  code.repeat((found) => {
    code.get(at).op("i32.eqz").brIf(found);
    code.get(at).i32(1).op("i32.sub").set(before);
    const earlier = mailbox.element(before);
    testAfter(earlier, message, f);
    code.op("i32.eqz").brIf(found);
    read(earlier, f);
    write(mailbox.element(at), f);
    code.get(before).set(at);
  });
}

/** Continues with `continuation` for each message that can be received. A duplicating channel also keeps it. */
export function receive(
  statement: StatementNode<"receive">,
  f: FunctionContext,
  branch: Branch,
  continuation: Continuation,
): void {
  const { code } = f;
  const channel = present(f.context.model.channels[statement.channel]);
  const index = mailboxIndex(channel, statement.key, f);
  const take = (mailbox: SequenceView, at: Local | 0, isRemoved: boolean, inner: Branch, note?: Note): void => {
    let message = mailbox.element(at);
    // Nodes never change, but a flat mailbox does.
    if (mailbox.node === undefined) {
      read(message, f);
      message = popToCopy(message.type, f);
    }
    matchPattern(statement.pattern, message, f, inner.next);
    setTransfer({ kind: isRemoved ? TRANSFER.delivery : TRANSFER.copy, channel, index, message }, f, inner);
    note?.(message);
    if (isRemoved) removeMessage(makeWritable(mailbox), at, f);
    continuation(f, inner);
  };
  const makeWritable = (mailbox: SequenceView): SequenceView => {
    if (f.copy === undefined) return mailbox;
    f.copyBeforeWrite();
    if (mailbox.node === undefined) return mailboxAt(channel, index, f);
    return { ...mailbox, place: mailboxPlace(channel, index, f) };
  };
  const removals = channel.duplicating && !statement.only ? [true, false] : [statement.only !== "copy"];
  const branchAt = (at: Local | 0): void => {
    for (const isRemoved of statement.isOfSet ? [false] : removals) {
      writeTransfer(channel, index, f, branch, (inner, note) =>
        onCopy(f, () => take(mailboxAt(channel, index, f), at, isRemoved, inner, note)),
      );
    }
  };
  const mailbox = mailboxAt(channel, index, f);
  code.get(mailbox.length).op("i32.eqz").brIf(branch.next);
  switch (channel.order) {
    case "unordered":
      f.forEachIndex(mailbox.length, (at) => ifDistinct(mailbox, at, f, () => branchAt(at)));
      break;
    case "fifo":
      if (channel.duplicating || channel.hasFairLoss) branchAt(0);
      else take(mailbox, 0, true, branch);
      break;
    default:
      channel.order satisfies never;
  }
}

/** Makes a message part of the actor. */
type Note = (message: Place) => void;

/** Writes an alternative that receives or loses a message. The body gets a `note` if fairness depends on it. */
export function writeTransfer(
  channel: Channel,
  index: Local | number | undefined,
  f: FunctionContext,
  branch: Omit<Branch, "next">,
  body: (branch: Branch, note?: Note) => void,
): void {
  const { actors } = branch;
  if (!actors?.isFollowed(channel)) writeAlternative(f, branch, body);
  else actors.whileTransferring(index, f, (note) => writeAlternative(f, branch, (inner) => body(inner, note)));
}

/** Runs the body if the message at an index differs from the one before it. */
export function ifDistinct(mailbox: SequenceView, at: Local, f: FunctionContext, body: () => void): void {
  const { code } = f;
  const before = f.local("i32");
  code.get(at).op("i32.eqz");
  code.orElse(() => {
    code.get(at).i32(1).op("i32.sub").set(before);
    testDifferent(mailbox.element(at), mailbox.element(before), f);
  });
  code.if("none", body);
}

export function removeMessage(mailbox: SequenceView, index: Local | 0, f: FunctionContext): void {
  const { code } = f;
  const { place, type, node, length } = mailbox;
  if (node !== undefined) {
    removeFromNode(node, type.of, index, f);
    write(place, f);
    return;
  }
  const at = f.local("i32");
  const next = f.local("i32");
  code.push(index).set(at);
  code.repeat((done) => {
    code.get(at).i32(1).op("i32.add").tee(next).get(length).op("i32.ge_u").brIf(done);
    read(mailbox.element(next), f);
    write(mailbox.element(at), f);
    code.get(next).set(at);
  });
  clear(mailbox.element(at), f);
  addToLength(mailbox, -1, f);
}

function addToLength({ place, length }: SequenceView, change: number, f: FunctionContext): void {
  f.code.get(length).i32(change).op("i32.add", "i64.extend_i32_u");
  write(headIn(place), f);
}

/** Returns the index of a mailbox in its channel, or undefined if the channel has only one. */
function mailboxIndex(channel: Channel, key: Expr | undefined, f: FunctionContext): Local | number | undefined {
  if (key === undefined) return undefined;
  const { type } = f.context.slot(channel.slot);
  return findKey(key, kindOf(type, "function").key, key.span, f);
}

export function mailboxAt(channel: Channel, index: Local | number | undefined, f: FunctionContext): SequenceView {
  return viewOf(mailboxPlace(channel, index, f), f);
}

function mailboxPlace(channel: Channel, index: Local | number | undefined, f: FunctionContext): Place {
  const whole = variablePlace(channel.slot, f);
  return index === undefined ? whole : element(whole, index, f);
}

function messageType(channel: Channel, f: FunctionContext): Type {
  const { type } = f.context.slot(channel.slot);
  return kindOf(type.kind === "function" ? type.value : type, "seq").of;
}
