import type * as ir from "../../model/ir.js";
import { setOf } from "../../model/terms.js";
import { hasPart } from "../../model/visit.js";
import type * as ast from "../syntax/ast.js";
import { lowerKey } from "./access.js";
import { asKind, BOOL, type Context, INT, LoweredTerms, lookUp, readBinding } from "./context.js";
import { lowerExpr } from "./expressions.js";
import { type ComparedPart, lowerComparison, lowerPattern, lowerSelectingBinder } from "./patterns.js";
import { channelType } from "./variables.js";

interface Mailbox {
  readonly declaration: ast.ChannelDeclaration;
  readonly channel: number;
  readonly key: ir.Expr | undefined;
  readonly message: ir.Type;
}

/** Lowers the `c` or `c[k]` of a `send` or a `receive`. */
export function lowerMailbox(named: ast.Expr, context: Context): Mailbox {
  const { declaration } = asKind(context.symbol(named.kind === "index" ? named.target : named), "channel");
  const type = channelType(declaration, context);
  const key = named.kind === "index" && type.key !== undefined ? lowerKey(named.keys, type.key, context) : undefined;
  return { declaration, channel: lookUp(declaration, context.channelOf), key, message: type.message };
}

/** Each `== e` of the pattern becomes a `when` after the message is removed, unless e reads the channel. */
export function lowerReceive(statement: ast.StatementNode<"receive">, context: Context): ir.Block {
  const mailbox = lowerMailbox(statement.channel, context);
  const compared: ComparedPart[] = [];
  const pattern = lowerPattern(statement.pattern, context, compared);
  const conditions = compared.map((each) => lowerComparison(each, context));
  const slot = lookUp(mailbox.declaration, context.slotOf);
  const isChannel = (part: ir.Expr): boolean => part.kind === "variable" && part.slot === slot;
  if (conditions.some((condition) => hasPart(condition, context.definitions, isChannel)))
    return selectBeforeReceiving(statement, mailbox, context);
  return [
    { kind: "receive", span: statement.span, channel: mailbox.channel, key: mailbox.key, pattern },
    ...conditions.map((condition): ir.Statement => ({ kind: "when", span: condition.span, condition })),
  ];
}

/** `let matching = {m in offered: m matches}  receive m from c  when m in matching  let pattern = m` */
function selectBeforeReceiving(statement: ast.StatementNode<"receive">, mailbox: Mailbox, context: Context): ir.Block {
  const { channel, key } = mailbox;
  const { span } = statement.pattern;
  const offered = offeredMessages(lowerExpr(statement.channel, context), mailbox, context);
  const { set } = lowerSelectingBinder({ pattern: statement.pattern, set: offered, condition: undefined }, context);
  const [matching, message] = [context.newBinding("", set.type), context.newBinding("", mailbox.message)];
  const operands = { element: readBinding(message, span), set: readBinding(matching, span) };
  return [
    { kind: "let", span, pattern: { kind: "binding", binding: matching }, value: set },
    { kind: "receive", span: statement.span, channel, key, pattern: { kind: "binding", binding: message } },
    { kind: "when", span, condition: { kind: "member", type: BOOL, span, negated: false, ...operands } },
    { kind: "let", span, pattern: lowerPattern(statement.pattern, context), value: operands.element },
  ];
}

/** Returns the messages that can be received: `range(c)`, or `range(c[1..min(1, len(c))])` if it is `fifo`. */
function offeredMessages(messages: ir.Expr, { declaration, message }: Mailbox, context: Context): ir.Expr {
  const terms = new LoweredTerms(messages.span, context);
  const one = terms.number(1);
  const first = terms.builtin(
    "slice",
    messages.type,
    messages,
    one,
    terms.builtin("least", INT, one, terms.len(messages)),
  );
  return terms.builtin("range", setOf(message), { unordered: messages, fifo: first }[declaration.order]);
}
