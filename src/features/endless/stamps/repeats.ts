import { present } from "../../../core/base/present.js";
import type { Model } from "../../../core/language/model.js";
import type { Place } from "../../../core/model/analysis/cells.js";
import { addHiddenBit, Builder, blockOf } from "../../../core/model/build/terms.js";
import type { Block, Channel, Expr, Statement, StatementNode } from "../../../core/model/ir.js";
import { withBodies } from "../../../core/model/steps.js";
import { BOOL, setOf } from "../../../core/model/terms.js";
import { replaceStatements, statementsIn } from "../../../core/model/visit.js";
import { obstacleIn } from "../../shared/mailbox-uses.js";
import type { Given, Rule } from "./rule.js";

/*
 * `limit` equal messages stand for that many or more. In a `fifo` mailbox they have to be neighbours. A further one is
 * not stored, and a receiver may leave one there. docs/internals/repeats.md has the argument.
 */

type Limit = 1 | 2;
type Transfer = StatementNode<"send" | "receive">;

export const REPEATED_ONCE = repeated(1);
export const REPEATED_TWICE = repeated(2);

function repeated(limit: Limit): Rule {
  return { obstacleIn, rewrite: (model, given) => withRepeats(model, given, limit), addsMoves: true };
}

function withRepeats(model: Model, { filling }: Given, limit: Limit): Model | undefined {
  if (filling.length === 0) return undefined;
  const t = new Builder(model, model.tree.spec.name.span);
  // Fairness and findings depend on whether a step changes anything.
  const tick = addHiddenBit("tick", t);
  const isMerged = (statement: Statement): statement is Transfer =>
    (statement.kind === "send" || statement.kind === "receive") && filling.includes(statement.channel);
  const rewrite = (body: Block): Block => {
    const [first] = body;
    if (first?.kind === "either" && first.hasCrash) return [{ ...first, branches: first.branches.map(rewrite) }];
    if (!statementsIn(body).some(isMerged)) return body;
    return blockOf((out) => {
      // Each transfer assigns the same value, so two of them do not cancel.
      const flip = tick.put(t.not(t.bind(tick.get(), out)));
      out.push(...replaceStatements(body, (each) => (isMerged(each) ? [flip, ...merged(each, limit, t)] : undefined)));
    });
  };
  const channels = model.channels.map((channel, at) =>
    limit === 1 && filling.includes(at) ? { ...channel, duplicating: true } : channel,
  );
  return t.complete({ ...withBodies(model, rewrite), channels });
}

function merged(statement: Transfer, limit: Limit, t: Builder): Block {
  const channel = present(t.model.channels[statement.channel]);
  if (statement.kind === "receive" && (limit === 1 || channel.duplicating)) return [statement];
  // A refusal names the line of the transfer.
  t.span = statement.span;
  return blockOf((out) => {
    const key = statement.key && t.bind(statement.key, out);
    const place: Place = { slot: channel.slot, path: key ? [{ kind: "key", key, span: t.span }] : [] };
    const mailbox = t.place(place);
    if (statement.kind === "send") {
      const message = t.bind(statement.message, out);
      out.push(t.branch(isSaturated(mailbox, message, channel, limit, t), [], [{ ...statement, key, message }]));
      return;
    }
    const before = t.bind(mailbox, out);
    const putBack = [t.when(hadTwo(before, mailbox, channel, t)), t.statement("assign", { ...place, value: before })];
    out.push({ ...statement, key }, t.statement("either", { branches: [[], putBack] }));
  });
}

/** True if the message would join `limit` equal ones. */
function isSaturated(mailbox: Expr, message: Expr, channel: Channel, limit: Limit, t: Builder): Expr {
  const length = t.len(mailbox);
  const isAt = (index: Expr): Expr => t.equal(t.node("element", channel.message, { target: mailbox, index }), message);
  switch (channel.order) {
    case "fifo": {
      const ends = limit === 1 ? [length] : [length, t.plus(length, t.number(-1))];
      return t.join("and", t.atMost(t.number(limit), length), ...ends.map(isAt));
    }
    case "unordered":
      if (limit === 2) return t.atMost(t.number(limit), t.size(t.filter(t.interval(t.number(1), length), isAt)));
      return t.node("member", BOOL, { negated: false, element: message, set: messagesIn(mailbox, channel, t) });
  }
}

/** True if the message that is missing in `after` was one of several. */
function hadTwo(before: Expr, after: Expr, channel: Channel, t: Builder): Expr {
  const headOf = (mailbox: Expr): Expr => t.builtin("head", channel.message, mailbox);
  switch (channel.order) {
    case "fifo":
      return t.join("and", t.less(t.number(0), t.len(after)), t.equal(headOf(before), headOf(after)));
    case "unordered":
      return t.equal(messagesIn(before, channel, t), messagesIn(after, channel, t));
  }
}

function messagesIn(mailbox: Expr, { message }: Channel, t: Builder): Expr {
  if (message.kind !== "option") return t.builtin("range", setOf(message), mailbox);
  // `range` leaves out `none`.
  return t.map(t.positions(mailbox), (index) => t.node("element", message, { target: mailbox, index }));
}
