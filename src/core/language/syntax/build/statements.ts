import type { Node } from "ohm-js";
import type { Block, Branch, Expr, Statement, StatementOf } from "../ast.js";
import type { EverystepActionDict } from "../generated/everystep.ohm-bundle.js";
import { applyPostfix, armsOf, templateOf } from "./expressions.js";
import {
  bindersOf,
  blockOf,
  exprOf,
  listOf,
  nameOf,
  optional,
  patternOf,
  spanOf,
  statementOf,
  typeOf,
  withinOf,
} from "./ohm-nodes.js";

function statement<K extends keyof StatementOf>(source: Node, kind: K, parts: StatementOf[K]) {
  return { kind, span: spanOf(source), ...parts };
}

function mailboxOf(mailbox: Node): Expr {
  const channel = exprOf(mailbox.child(0));
  const key = (phrase: Node): Expr => ({
    kind: "index",
    target: channel,
    keys: listOf(phrase.child(1)).map(exprOf),
    span: spanOf(mailbox),
  });
  return optional(mailbox.child(1), key) ?? channel;
}

function branchOf(branch: Node): Branch {
  const head = optional(branch.child(0), (phrase) => ({
    name: optional(phrase.child(0), nameOf),
    says: optional(phrase.child(1), templateOf),
  }));
  return { ...blockOf(branch.child(1)), ...head };
}

export const blocks: EverystepActionDict<Block> = {
  Block(_open, statements, _semicolons, _close) {
    return { statements: statements.children.map(statementOf), span: spanOf(this) };
  },
};

export const statements: EverystepActionDict<Statement> = {
  Statement_label(name, deadline, says, _colon) {
    const within = optional(deadline, (phrase) => withinOf(phrase.child(1)));
    return statement(this, "label", { name: nameOf(name), ...within, says: optional(says, templateOf) });
  },
  Statement_assign(target, sign, value) {
    const path = target.child(1).children.reduce(applyPostfix, exprOf(target.child(0)));
    const parts = { target: path, value: exprOf(value) };
    const [operator] = sign.sourceString;
    return statement(this, "assign", operator === "+" || operator === "-" ? { ...parts, operator } : parts);
  },
  Statement_skip(_skip) {
    return statement(this, "skip", {});
  },
  Statement_when(_when, condition) {
    return statement(this, "when", { condition: exprOf(condition) });
  },
  Statement_assert(_assert, condition, reason) {
    const says = optional(reason, templateOf);
    return statement(this, "assert", { condition: exprOf(condition), ...(says && { says }) });
  },
  Statement_let(_let, pattern, _equals, value) {
    return statement(this, "let", { pattern: patternOf(pattern), value: exprOf(value) });
  },
  Statement_if(_if, condition, body, elseIfs, otherwise) {
    const first = { condition: exprOf(condition), body: blockOf(body) };
    const rest = elseIfs.children.map((branch) => ({
      condition: exprOf(branch.child(2)),
      body: blockOf(branch.child(3)),
    }));
    return statement(this, "if", {
      branches: [first, ...rest],
      else: optional(otherwise, (branch) => blockOf(branch.child(1))),
    });
  },
  Statement_either(_either, first, rest) {
    const others = rest.children.map((branch) => branchOf(branch.child(1)));
    return statement(this, "either", { branches: [branchOf(first), ...others] });
  },
  Statement_crash(_on, body) {
    return statement(this, "crash", { body: branchOf(body) });
  },
  Statement_pick(_pick, binders, body) {
    return statement(this, "pick", { binders: bindersOf(binders), body: blockOf(body) });
  },
  Statement_for(_for, binders, body) {
    return statement(this, "for", { binders: bindersOf(binders), body: blockOf(body) });
  },
  Statement_while(_while, condition, body) {
    return statement(this, "while", { condition: exprOf(condition), body: blockOf(body) });
  },
  Statement_goto(_goto, label) {
    return statement(this, "goto", { label: nameOf(label) });
  },
  Statement_send(_send, message, _to, mailbox) {
    return statement(this, "send", { message: exprOf(message), channel: mailboxOf(mailbox) });
  },
  Statement_receive(_receive, pattern, _from, mailbox) {
    return statement(this, "receive", { pattern: patternOf(pattern), channel: mailboxOf(mailbox) });
  },
  Statement_match(_match, subject, _open, arms, _close) {
    return statement(this, "match", { subject: exprOf(subject), arms: armsOf(arms, blockOf) });
  },
  Statement_var(_var, name, type, _equals, value) {
    return statement(this, "var", { name: nameOf(name), type: optional(type, typeOf), value: exprOf(value) });
  },
  Statement_result(_return, value) {
    return statement(this, "return", { value: exprOf(value) });
  },
  Statement_return(_return) {
    return statement(this, "return", { value: undefined });
  },
  Statement_exit(word) {
    return { kind: word.sourceString === "break" ? "break" : "continue", span: spanOf(word) };
  },
  Statement_call(name, _open, given, _close) {
    const parts = { name: nameOf(name), arguments: listOf(given).map(exprOf) };
    return statement(this, "macro", parts.arguments.length > 0 ? parts : { ...parts, hasEmptyParentheses: true });
  },
  Statement_macro(name, given) {
    const parts = optional(given, (list) => listOf(list.child(1)).map(exprOf));
    return statement(this, "macro", { name: nameOf(name), arguments: parts ?? [] });
  },
};
