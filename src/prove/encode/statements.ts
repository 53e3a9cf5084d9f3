import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Access, Binder, Block, Channel, Statement, StatementNode, Type } from "../../typed/ir/ir.js";
import { componentsOf } from "../../typed/ir/ir.js";
import { unwrapped } from "../../typed/values/bounded-types.js";
import { and, boolVariable, eq, intVariable, le, lt, not, some, type Term } from "../terms/term.js";
import { locate, refuse } from "./errors.js";
import {
  bindLet,
  casesOf,
  checked,
  evaluate,
  evaluateSet,
  evaluateTerm,
  partAt,
  unwrap,
  withPart,
} from "./expressions.js";
import { nestLoops } from "./quantifiers.js";
import { demand, match, type Scope, under } from "./scope.js";
import { cellAt, concat, insertSorted, sequence, sequenceOf, without } from "./sequences.js";
import { anyElement, orderedElements } from "./sets.js";
import type { Unknown } from "./system.js";
import type { Guarded, SymbolicSequence, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, itemsOf, merge, mergeLists, NONE, variant } from "./values.js";

/*
 * Executes all branches through a block at once. Each choice is a new unknown, and branches are joined after their
 * statement. Every stored value is checked against the declared type of its place, whatever the front end has checked.
 */

export interface Flow extends Scope {
  /** The conditions of the branches around this point. Unlike `guard`, it says nothing about blocking. */
  readonly path: Term;
  /** Receives the unknowns of the choices. */
  readonly choices: Unknown[];
  /** Receives the flows that have reached a `goto`. */
  readonly ended: Flow[];
  readonly running?: { readonly pc: number; readonly member: SymbolicValue | undefined };
}

export function runBlock(block: Block, start: Flow): Flow {
  const { source } = start.spec.model;
  const run = (flow: Flow, statement: Statement): Flow =>
    flow.guard === false ? flow : locate(statement.span, source, () => runStatement(statement, flow));
  return block.reduce(run, start);
}

function runStatement(statement: Statement, flow: Flow): Flow {
  const branch = (guard: Term, body: Block, start: Flow) => runBranch(guard, start, (inner) => runBlock(body, inner));
  switch (statement.kind) {
    case "assign":
      return assign(statement, flow);
    case "when":
      return under(flow, evaluateTerm(statement.condition, flow));
    case "assert":
      demand(evaluateTerm(statement.condition, flow), "assert", statement.span, flow);
      return flow;
    case "let":
      return bindLet(statement, flow);
    case "if":
    case "match": {
      const branches = casesOf(statement, flow).map(({ guard, body, scope }) => branch(guard, body, scope));
      return join(branches, flow);
    }
    case "either": {
      const choice = chooseUpTo(statement.branches.length, "either", flow);
      const branches = statement.branches.map((body, at) => branch(eq(choice, at + 1), body, flow));
      return join(branches, flow);
    }
    case "pick":
      return runBlock(statement.body, pickAll(statement.binders, flow)[1]);
    case "for":
      return nestLoops(statement.binders, flow, evaluateSet, runLoop, (inner) => runBlock(statement.body, inner));
    case "send":
      return send(statement, flow);
    case "receive":
      return receive(statement, flow);
    case "goto": {
      const { pc, member } = present(flow.running);
      flow.ended.push(store(pc, member, variant(statement.label), flow));
      return under(flow, false);
    }
  }
}

function runBranch(guard: Term, flow: Flow, run: (inner: Flow) => Flow): Guarded<Flow> {
  const start = { ...under(flow, guard), path: and(flow.path, guard) };
  return { guard, value: start.guard === false ? start : run(start) };
}

/** Joins branches of which exactly one is taken. */
function join(branches: readonly Guarded<Flow>[], before: Flow): Flow {
  const mayBlock = branches.some(({ guard, value }) => value.guard !== under(before, guard).guard);
  const after = { ...before, state: firstState(branches) ?? before.state };
  return mayBlock ? under(after, some(branches.map(({ value }) => value.guard))) : after;
}

/** Returns the state of the first branch whose guard is true. It skips those that never get to their end. */
export function firstState(branches: readonly Guarded<Flow>[]): Flow["state"] | undefined {
  return branches
    .filter(({ value }) => value.guard !== false)
    .reduceRight<Flow["state"] | undefined>(
      (rest, { guard, value }) => (rest === undefined ? value.state : mergeLists(guard, value.state, rest)),
      undefined,
    );
}

function runLoop(set: SymbolicSet, start: Flow, body: (element: SymbolicValue, flow: Flow) => Flow): Flow {
  return orderedElements(set, "a `for` over").reduce((flow, { guard, value }) => {
    const taken = runBranch(guard, flow, (inner) => body(value, inner));
    return join([taken, runBranch(not(guard), flow, (inner) => inner)], flow);
  }, start);
}

function chooseUpTo(last: number, name: string, flow: Flow): Term {
  if (last < 2) return 1;
  const choice = intVariable(name, 1, last);
  flow.choices.push(choice);
  return choice;
}

/** Chooses any element, or the required one. The flow is blocked if there is none. */
export function pick(set: SymbolicSet, flow: Flow, required?: SymbolicValue): readonly [SymbolicValue, Flow] {
  if (required !== undefined) return [required, under(flow, set.has(required))];
  const { unknowns, guard, value } = anyElement(set, "pick");
  flow.choices.push(...unknowns);
  return [value, under(flow, guard)];
}

export type RequiredArguments = readonly (SymbolicValue | undefined)[];

export function pickAll(binders: readonly Binder[], start: Flow, required: RequiredArguments = []) {
  return nestLoops<SymbolicSet, Flow, readonly [readonly SymbolicValue[], Flow]>(
    binders,
    start,
    evaluateSet,
    (set, flow, rest, position) => rest(...pick(set, flow, required[position])),
    (flow, chosen) => [chosen, flow],
  );
}

/** Replaces a variable, or its value at a key. */
export function store(slot: number, key: SymbolicValue | undefined, value: SymbolicValue, flow: Flow): Flow {
  const whole = key === undefined ? value : withPart(present(flow.state[slot]), key, value);
  return { ...flow, state: flow.state.with(slot, whole) };
}

function assign({ slot, path, value }: StatementNode<"assign">, flow: Flow): Flow {
  const { spec } = flow;
  const { role } = present(spec.model.variables[slot]);
  if (role.kind === "channel") refuse("an assignment to a channel");
  if (path.length === 0 && spec.ownersOf(slot)) refuse("an assignment to a local of all members of a process");
  const change = (old: SymbolicValue, type: Type, [access, ...rest]: readonly Access[]): SymbolicValue => {
    if (access === undefined) return checked(evaluate(value, flow), type, value.span, flow);
    const whole = unwrap(old, unwrapped(type), access.span, flow);
    const partType = present(componentsOf(unwrapped(type)).at(access.kind === "field" ? access.field : -1));
    if (access.kind === "field") {
      const items = itemsOf(whole);
      return variant(0, items.with(access.field, change(present(items[access.field]), partType, rest)));
    }
    const key = access.kind === "key" ? evaluate(access.key, flow) : evaluateTerm(access.index, flow);
    return withPart(whole, key, change(partAt(whole, key, access.span, flow), partType, rest));
  };
  return store(slot, undefined, change(present(flow.state[slot]), present(spec.types[slot]), path), flow);
}

function messagesOf({ slot }: Channel, key: SymbolicValue | undefined, span: Span, flow: Flow): SymbolicSequence {
  const whole = present(flow.state[slot]);
  const { content } = asOption(key === undefined ? whole : partAt(whole, key, span, flow));
  return content === undefined ? sequenceOf([]) : asKind(content, "sequence");
}

function send(statement: StatementNode<"send">, flow: Flow): Flow {
  const channel = present(flow.spec.model.channels[statement.channel]);
  const message = checked(evaluate(statement.message, flow), channel.message, statement.message.span, flow);
  const key = statement.key && evaluate(statement.key, flow);
  const messages = messagesOf(channel, key, (statement.key ?? statement).span, flow);
  const most = channel.maxBound ?? channel.max;
  const hasSpace = most === undefined || lt(messages.length, flow.spec.universe.bound(most));
  const { length, cells } = channel.fifo ? concat(messages, sequenceOf([message])) : insertSorted(messages, message);
  const after = sequence(length, typeof most === "number" ? cells.slice(0, most) : cells);
  return store(channel.slot, key, after, under(flow, hasSpace));
}

function receive(statement: StatementNode<"receive">, flow: Flow): Flow {
  const channel = present(flow.spec.model.channels[statement.channel]);
  const key = statement.key && evaluate(statement.key, flow);
  const messages = messagesOf(channel, key, (statement.key ?? statement).span, flow);
  const position = channel.fifo ? 1 : chooseUpTo(messages.cells.length, "received", flow);
  const [isMatch, inner] = match(statement.pattern, cellAt(messages, position) ?? NONE, flow);
  const isKept = channel.duplicating && boolVariable("duplicated");
  if (isKept) flow.choices.push(isKept);
  const after = merge(isKept, messages, without(messages, position));
  return store(channel.slot, key, after, under(inner, and(le(position, messages.length), isMatch)));
}

export function lose(channel: Channel, span: Span, start: Flow): Flow {
  const [key, flow] = channel.key ? pick(start.spec.universe.domainOf(channel.key), start) : [undefined, start];
  const messages = messagesOf(channel, key, span, flow);
  const position = chooseUpTo(messages.cells.length, "lost", flow);
  return store(channel.slot, key, without(messages, position), under(flow, le(position, messages.length)));
}
