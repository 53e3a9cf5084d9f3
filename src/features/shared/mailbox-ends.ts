/* Finds which member of which process may send to each mailbox, and receive from it. */

import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../core/interpreter/semantics/frame.js";
import { ownLevelOf } from "../../core/model/analysis/levels.js";
import type { Binding, Block, Expr, Statement, StatementNode } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { toDatum } from "../../core/model/values/datum.js";
import { hasType } from "../../core/model/values/domain.js";
import { hasFunction } from "../../core/model/values/maps.js";
import type { Value } from "../../core/model/values/value.js";
import { blocksOf, hasPart, statementsIn, withChildren } from "../../core/model/visit.js";

type Transfer = StatementNode<"send" | "receive">;

/** A member of a process. */
export interface Member {
  readonly process: number;
  /** Index into its `Program.members`. */
  readonly index: number;
}

/** One end of a mailbox, as a step uses it. */
export interface End {
  readonly kind: Transfer["kind"];
  readonly channel: number;
  /** Uses only constants and the parameter of the process. */
  readonly key: Expr | undefined;
  /** The value of the key as a text, or `ANY`. */
  readonly mailbox: string;
  /** The index of its first statement among the sends and receives of the step. */
  readonly position: number;
  /** The most messages that one branch moves there. */
  readonly count: number;
}

const ANY = "any";

export class MailboxEnds {
  readonly #program: Program;
  /** By kind and channel, then by mailbox. Actions and losses are one user. */
  readonly #users = new Map<string, Map<string, Set<string>>>();

  constructor(program: Program) {
    this.#program = program;
    const { actions, channels, processes } = program.model;
    for (const { body } of actions) for (const end of this.endsIn(body)) this.#usersOf(end).add("other");
    for (const [channel, { lossy }] of channels.entries())
      if (lossy) this.#usersOf({ kind: "receive", channel, mailbox: ANY }).add("other");
    for (const [process, { labels }] of processes.entries()) {
      for (const index of present(program.members[process]).keys()) {
        const ends = labels.flatMap(({ body }) => this.endsIn(body, { process, index }));
        for (const end of ends) this.#usersOf(end).add(`${process} ${index}`);
      }
    }
  }

  /** True if the end of a member is one of a known FIFO mailbox, and has no other user. */
  isExclusive(end: End): boolean {
    const { order } = present(this.#program.model.channels[end.channel]);
    const users = new Set([...this.#usersOf(end), ...this.#usersOf({ ...end, mailbox: ANY })]);
    return ORDERS[order].isQueue && end.mailbox !== ANY && Number.isFinite(end.count) && users.size === 1;
  }

  /** Leaves out the statements whose key is an error for this member, since they touch no mailbox. */
  endsIn(body: Block, member?: Member): readonly End[] {
    const parameter = member && this.#program.model.processes[member.process]?.parameter;
    const value = member && this.#program.members[member.process]?.[member.index];
    const groups = new Map<string, { end: Omit<End, "count">; statements: Set<Statement> }>();
    for (const [position, [statement, key]] of [...transfersIn(body)].entries()) {
      const { kind, channel } = statement;
      const mailbox = key === undefined ? "" : this.#mailboxOf(key, channel, parameter, value);
      if (mailbox === undefined) continue;
      const begin = () => ({ end: { kind, channel, key, mailbox, position }, statements: new Set<Statement>() });
      groups.getOrInsertComputed(`${kind} ${channel} ${mailbox}`, begin).statements.add(statement);
    }
    return [...groups.values()].map(({ end, statements }) => ({ ...end, count: mostExecutions(statements, body) }));
  }

  #mailboxOf(key: Expr, channel: number, parameter?: Binding, member?: Value): string | undefined {
    const { definitions, channels } = this.#program.model;
    const isOpen = hasPart(key, [], (part) => part.kind === "binding" && part.binding.number !== parameter?.number);
    if (isOpen || hasPart(key, definitions, (part) => ownLevelOf(part) !== "constant")) return ANY;
    const keys = present(channels[channel]?.key);
    // Equal functions may have different key types, and so different texts.
    if (hasFunction(keys)) return ANY;
    const frame = new Frame(this.#program);
    if (parameter !== undefined && member !== undefined) frame.bind(parameter, member);
    return catchFault(
      () => {
        const value = evaluate(key, frame);
        return hasType(value, keys) ? JSON.stringify(toDatum(value)) : undefined;
      },
      // Compiled code may get past a limit of the interpreter.
      ({ kind }) => (kind === "limit" || kind === "recursion" ? ANY : undefined),
    );
  }

  #usersOf({ kind, channel, mailbox }: Pick<End, "kind" | "channel" | "mailbox">): Set<string> {
    const ofChannel = this.#users.getOrInsertComputed(`${kind} ${channel}`, () => new Map<string, Set<string>>());
    return ofChannel.getOrInsertComputed(mailbox, () => new Set());
  }
}

/** Limits how far a chain of `let`s can enlarge a key. */
const MAX_LET_DEPTH = 4;

/** Lists the sends and receives with their keys, in which the names of `let`s and macros are replaced. */
function* transfersIn(body: Block): Generator<readonly [Transfer, Expr | undefined]> {
  const values = new Map<number, Expr>();
  const expand = (expr: Expr, depth: number): Expr => {
    const value = expr.kind === "binding" && depth < MAX_LET_DEPTH ? values.get(expr.binding.number) : undefined;
    return value ? expand(value, depth + 1) : withChildren(expr, (child) => expand(child, depth));
  };
  for (const each of statementsIn(body)) {
    if (each.kind === "let" && each.pattern.kind === "binding") values.set(each.pattern.binding.number, each.value);
    if (each.kind === "send" || each.kind === "receive") yield [each, each.key && expand(each.key, 0)];
  }
}

/** Returns an upper bound of how often one branch through the block executes the statements. */
function mostExecutions(statements: ReadonlySet<Statement>, block: Block): number {
  return block.reduce((sum, each) => {
    const inner = Math.max(0, ...blocksOf(each).map((part) => mostExecutions(statements, part)));
    return sum + Number(statements.has(each)) + (each.kind === "for" && inner > 0 ? Number.POSITIVE_INFINITY : inner);
  }, 0);
}
