/* Finds the `fifo` mailboxes that have several senders. Such a queue orders more messages than FIFO links do. */
import { ORDERS } from "../../../core/base/channel-order.js";
import { endNamedBy } from "../../../core/base/words.js";
import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { Frame } from "../../../core/interpreter/semantics/frame.js";
import {
  type Action,
  type Binding,
  type Block,
  type Channel,
  type Expr,
  type Model,
  type Process,
  type Statement,
  type Type,
  typeName,
} from "../../../core/model/ir.js";
import { toDatum } from "../../../core/model/values/datum.js";
import type { Value } from "../../../core/model/values/value.js";
import { bindingsOf, childrenOf, eachStatement, hasSend } from "../../../core/model/visit.js";
import type { KnownValues } from "./known-values.js";

interface Send {
  readonly owner: Action | Process;
  /** The member of the process, or the node for which the action runs. */
  readonly node: string | undefined;
  readonly statement: Statement;
  /** The items of the key. Undefined stands for an unknown one. */
  readonly key: readonly (string | undefined)[];
}

export function findSharedMailboxes(known: KnownValues): Remark[] {
  const { model } = known.program;
  if (!model.channels.some(mayBeShared)) return [];
  const sends = listSends(known);
  return model.channels.flatMap((channel, at) => {
    const own = mayBeShared(channel) ? [...(sends.get(at)?.values() ?? [])] : [];
    const shared = own.find((one) => own.some((other) => mayMeet(one, other) && areDifferent(one, other, model)));
    if (shared === undefined) return [];
    const example = `${channel.name}[${channel.key === undefined ? "sender" : "sender, receiver"}]`;
    const message =
      `assumes that \`${channel.name}\` orders the messages of different senders, as one shared queue does. ` +
      `FIFO links do not: give each link its own mailbox, as in \`${example}\``;
    return remarkOn("shared fifo", { claims: [], span: shared.statement.span, message });
  });
}

/** A pair of nodes is a link, even if several processes of one node send on it. */
function mayBeShared({ order, key }: Channel): boolean {
  if (!ORDERS[order].isQueue) return false;
  return !(key?.kind === "tuple" && new Set(key.items.map((item) => typeName(item))).size < key.items.length);
}

/** Returns the distinct sends, by channel. */
function listSends(known: KnownValues): Map<number, Map<string, Send>> {
  const { model } = known.program;
  const sends = new Map<number, Map<string, Send>>();
  const isSend = ({ kind }: Statement): boolean => kind === "send";
  const add = (owner: Send["owner"], parameter: Binding | undefined, body: Block, start: Frame): void => {
    if (!hasSend(body)) return;
    const node = textOf(parameter && start.environment[parameter.number]);
    known.follow(body, start.copy(), isSend, (statement, frame) => {
      if (statement.kind !== "send") return;
      const key = itemsOf(statement.key).map((item) => textOf(known.of(item, frame)));
      const distinct = sends.getOrInsertComputed(statement.channel, () => new Map<string, Send>());
      distinct.set(`${owner.name} ${node} ${key.join()}`, { owner, node, statement, key });
    });
  };
  for (const [at, process] of model.processes.entries())
    for (const member of known.membersOf(at))
      for (const { body } of known.labelsOf(process, member)) add(process, process.parameter, body, member);
  for (const action of model.actions) {
    const choicesOf = (count?: number) => known.choicesOf(action.parameters.slice(0, count), known.start);
    const node = nodeOf(action, model);
    for (const frame of choicesOf() ?? choicesOf(1) ?? [known.start]) add(action, node, action.body, frame);
  }
  return sends;
}

function itemsOf(key: Expr | undefined): readonly Expr[] {
  if (key?.kind === "check") return itemsOf(key.operand);
  if (key?.kind === "tuple") return key.items;
  return key === undefined ? [] : [key];
}

function textOf(value: Value | undefined): string | undefined {
  return value === undefined ? undefined : JSON.stringify(toDatum(value));
}

/** The first parameter of an action is a node if the state has an entry for each of its values. */
function nodeOf({ parameters, body }: Action, { variables }: Model): Binding | undefined {
  const first = parameters[0]?.patterns[0];
  if (first?.kind !== "binding") return undefined;
  const isNode = (type: Type): boolean => typeName(type) === typeName(first.binding.type);
  const hasEntries = (type: Type): boolean =>
    (type.kind === "function" && isNode(type.key)) || (type.kind === "set" && isNode(type.of));
  if (!variables.some(({ type }) => hasEntries(type))) return undefined;
  // With a second node, it names a link: `Send(i, j)`.
  const nodes = parameters
    .flatMap(({ patterns }) => patterns)
    .flatMap(bindingsOf)
    .filter(({ type }) => isNode(type));
  return nodes.length === 1 && isOnlyContent(first.binding, body) ? undefined : first.binding;
}

/** True if the parameter is sent, and has no other use. */
function isOnlyContent({ number }: Binding, body: Block): boolean {
  const content: Expr[] = [];
  const uses: Expr[] = [];
  eachStatement(body, {
    statement: (each) => each.kind === "send" && content.push(...contentOf(each.message)),
    expr: (part) => part.kind === "binding" && part.binding.number === number && uses.push(part),
  });
  return uses.length > 0 && uses.every((use) => content.includes(use));
}

/** Returns the values that a message is built from, or none if it has a field for its sender. */
function contentOf(message: Expr): readonly Expr[] {
  if (!["check", "variant", "record", "tuple"].includes(message.kind)) return [message];
  return namesSender(message) ? [] : childrenOf(message).flatMap(contentOf);
}

function namesSender(message: Expr): boolean {
  const { type } = message;
  const variant = type.kind === "variants" && message.kind === "variant" ? type.variants[message.variant] : undefined;
  const fields = type.kind === "record" ? type.fields : (variant?.fields ?? []);
  return fields.some(({ name }) => endNamedBy(name) === "sender");
}

function mayMeet({ key }: Send, { key: other }: Send): boolean {
  if (key.length !== other.length) return true;
  return key.every((item, at) => item === undefined || other[at] === undefined || item === other[at]);
}

/** An action without a node belongs to the sender with which it shares a variable, like `Send` and `Resend`. */
function areDifferent(one: Send, other: Send, model: Model): boolean {
  if (one.owner === other.owner) return one.node !== other.node;
  if ("labels" in one.owner && "labels" in other.owner) return true;
  if (one.node !== undefined && other.node !== undefined) return one.node !== other.node;
  const used = slotsOf(one.owner, model);
  return !slotsOf(other.owner, model).some((slot) => used.includes(slot));
}

/** Returns the variables that the steps name, except channels and functions, whose entries have different owners. */
function slotsOf(owner: Send["owner"], { variables }: Model): number[] {
  const slots = new Set<number>();
  eachStatement("labels" in owner ? owner.labels.flatMap(({ body }) => body) : owner.body, {
    statement: (each) => each.kind === "assign" && slots.add(each.slot),
    expr: (part) => part.kind === "variable" && slots.add(part.slot),
  });
  const isOwned = (slot: number) =>
    variables[slot]?.role.kind !== "channel" && variables[slot]?.type.kind !== "function";
  return [...slots].filter(isOwned);
}
