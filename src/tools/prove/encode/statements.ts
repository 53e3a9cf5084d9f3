import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type {
  Access,
  Binder,
  Block,
  Channel,
  Pattern,
  Statement,
  StatementNode,
  Type,
} from "../../../core/model/ir.js";
import { componentsOf, unwrapped } from "../../../core/model/ir.js";
import type { Term, Variable } from "../terms/term.js";
import {
  and,
  apply,
  boolVariable,
  eq,
  functionSymbol,
  intVariable,
  ite,
  le,
  lt,
  not,
  some,
  sortOf,
} from "../terms/term.js";
import { copiesOf, emptyMailbox, messagesIn, occurrencesOf, withCopies } from "./bags.js";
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
import { setUpdateOf } from "./independence.js";
import { asVariable } from "./logic.js";
import { type Iteration, runAtOnce } from "./loops.js";
import { withItems } from "./products.js";
import { nestLoops } from "./quantifiers.js";
import { bindPattern, demand, match, muted, type Scope, under } from "./scope.js";
import { cellAt, concat, firstCells, insertSorted, sequenceOf, without } from "./sequences.js";
import { anyElement, filter, listedIfPossible, orderedElements, setOfValues } from "./sets.js";
import { substituteInMember } from "./substitution.js";
import type { Receipt, Unknown } from "./system.js";
import type { Guarded, SymbolicBag, SymbolicSet, SymbolicValue } from "./values.js";
import { type AnySequence, asKind, asOption, asSequence, isBag, itemsOf, merge, NONE, variant } from "./values.js";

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
  /** Receives the named branches of `either`, by `NamedBranch.path`. Undefined if no formula asks for them. */
  readonly entered?: Guarded<string>[] | undefined;
  readonly receipts: Receipt[];
  readonly iteration?: Iteration;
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
      for (const [at, name] of (statement.names ?? []).entries())
        if (name?.path) flow.entered?.push({ guard: and(flow.guard, eq(choice, at + 1)), value: name.path });
      const branches = statement.branches.map((body, at) => branch(eq(choice, at + 1), body, flow));
      return join(branches, flow);
    }
    case "pick":
      return runBlock(statement.body, pickAll(statement.binders, flow));
    case "for":
      return nestLoops(statement.binders, flow, evaluateSet, loopOf(statement), (inner) =>
        runBlock(statement.body, inner),
      );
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
      (rest, { guard, value }) =>
        rest === undefined
          ? value.state
          : value.spec.mapSlots(value.state, (own, slot) => merge(guard, own, present(rest[slot]))),
      undefined,
    );
}

type Body = (element: SymbolicValue, flow: Flow) => Flow;

function loopOf(loop: StatementNode<"for">) {
  return (set: SymbolicSet, flow: Flow, body: Body, position: number): Flow =>
    listedIfPossible(set).isListed ? runInOrder(set, flow, body) : runAtOnce(loop, position, set, flow, body);
}

function runInOrder(set: SymbolicSet, start: Flow, body: Body): Flow {
  return orderedElements(set, "a `for` over").reduce((flow, { guard, value }) => {
    const taken = runBranch(guard, flow, (inner) => body(value, inner));
    return join([taken, runBranch(not(guard), flow, (inner) => inner)], flow);
  }, start);
}

function choosePosition(messages: AnySequence, name: string, flow: Flow): Term {
  return chooseUpTo(messages.kind === "list" ? Infinity : messages.cells.length, name, flow);
}

function chooseUpTo(last: number, name: string, flow: Flow): Term {
  return last < 2 ? 1 : choose(intVariable(name, 1, last), flow);
}

/** Returns the term of a new choice. In a loop that runs at once, each iteration has its own. */
function choose(choice: Variable, { choices, iteration }: Flow): Term {
  const variables = iteration?.variables ?? [];
  const symbol = iteration && functionSymbol(choice.name, variables.map(sortOf), choice.sort, choice.low, choice.high);
  choices.push(symbol ?? choice);
  return symbol ? apply(symbol, variables) : choice;
}

/** Chooses any element, or the required one. The flow is blocked if there is none. */
export function pick(set: SymbolicSet, flow: Flow, required?: SymbolicValue): readonly [SymbolicValue, Flow] {
  if (required !== undefined) return [required, under(flow, set.has(required))];
  let member = anyElement(set, "pick");
  if (flow.iteration === undefined) flow.choices.push(...member.unknowns);
  else member = substituteInMember(member, new Map(member.unknowns.map(asVariable).map((x) => [x, choose(x, flow)])));
  return [member.value, under(flow, member.guard)];
}

export type RequiredArguments = readonly (SymbolicValue | undefined)[];

export function pickAll(binders: readonly Binder[], start: Flow, required: RequiredArguments = []): Flow {
  return nestLoops<SymbolicSet, Flow, Flow>(
    binders,
    start,
    evaluateSet,
    (set, flow, rest, position) => rest(...pick(set, flow, required[position])),
    (flow) => flow,
  );
}

/** Replaces a variable, or its value at a key. */
export function store(slot: number, key: SymbolicValue | undefined, value: SymbolicValue, flow: Flow): Flow {
  const whole = key === undefined ? value : withPart(present(flow.state[slot]), key, value);
  return { ...flow, state: flow.state.with(slot, whole) };
}

function assign(statement: StatementNode<"assign">, flow: Flow): Flow {
  const { slot, path, value } = statement;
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
      return withItems(whole, items.with(access.field, change(present(items[access.field]), partType, rest)));
    }
    const key = access.kind === "key" ? evaluate(access.key, flow) : evaluateTerm(access.index, flow);
    return withPart(whole, key, change(partAt(whole, key, access.span, flow), partType, rest));
  };
  const changed = change(present(flow.state[slot]), present(spec.types[slot]), path);
  const changes = flow.iteration?.changes.get(slot);
  if (changes === undefined) return store(slot, undefined, changed, flow);
  const update = present(setUpdateOf(statement));
  const again = { ...muted(flow), witnesses: flow.witnesses };
  const keys = update.keys.map((key) => evaluate(key, again));
  changes.push({ variables: [], guard: flow.path, keys, elements: evaluateSet(update.operand, again) });
  return flow;
}

function messagesOf(channel: Channel, key: SymbolicValue | undefined, span: Span, flow: Scope) {
  const whole = present(flow.state[channel.slot]);
  const { content } = asOption(key === undefined ? whole : partAt(whole, key, span, flow));
  const mailbox = content ?? emptyMailbox(channel, flow.spec);
  return isBag(mailbox) ? mailbox : asSequence(mailbox);
}

/** Leaves the change of a bag to the loop around it. Returns undefined if no loop collects such changes. */
function deferred({ slot }: Channel, key: SymbolicValue | undefined, message: SymbolicValue, guard: Term, flow: Flow) {
  const changes = flow.iteration?.changes.get(slot);
  if (changes === undefined) return undefined;
  const keys = key === undefined ? [] : [key];
  changes.push({ variables: [], guard: and(flow.path, guard), keys, elements: setOfValues([message]) });
  return flow;
}

function send(statement: StatementNode<"send">, flow: Flow): Flow {
  const channel = present(flow.spec.model.channels[statement.channel]);
  const message = checked(evaluate(statement.message, flow), channel.message, statement.message.span, flow);
  const key = statement.key && evaluate(statement.key, flow);
  const messages = messagesOf(channel, key, (statement.key ?? statement).span, flow);
  if (isBag(messages))
    return (
      deferred(channel, key, message, true, flow) ?? store(channel.slot, key, withCopies(messages, message, 1), flow)
    );
  const most = channel.maxBound ?? channel.max;
  const hasSpace = most === undefined || lt(messages.length, flow.spec.universe.bound(most));
  const longer = {
    unordered: () => insertSorted(asKind(messages, "sequence"), message),
    fifo: () => concat(messages, sequenceOf([message])),
  }[channel.order]();
  const after = typeof most === "number" ? firstCells(longer, most) : longer;
  return store(channel.slot, key, after, under(flow, hasSpace));
}

function receive(statement: StatementNode<"receive">, flow: Flow): Flow {
  const channel = present(flow.spec.model.channels[statement.channel]);
  const key = statement.key && evaluate(statement.key, flow);
  const messages = messagesOf(channel, key, (statement.key ?? statement).span, flow);
  const chooseToKeep = () => channel.duplicating && choose(boolVariable("duplicated"), flow);
  if (isBag(messages)) {
    const [message, picked] = pickMessage(messages, statement.pattern, flow);
    if (picked.guard === false) return picked;
    const copiesIn = (state: Flow["state"]): Term => {
      const mailbox = messagesOf(channel, key, statement.span, { ...muted(flow), state });
      return isBag(mailbox) ? copiesOf(message, mailbox) : occurrencesOf(message, mailbox);
    };
    if (flow.iteration === undefined) flow.receipts.push({ guard: picked.guard, copiesIn });
    const isKept = chooseToKeep();
    const after =
      deferred(channel, key, message, not(isKept), picked) ??
      store(channel.slot, key, withCopies(messages, message, ite(isKept, 0, -1)), picked);
    return bindPattern(statement.pattern, message, after);
  }
  const position = { unordered: () => choosePosition(messages, "received", flow), fifo: () => 1 }[channel.order]();
  const [isMatch, inner] = match(statement.pattern, cellAt(messages, position) ?? NONE, flow);
  const after = merge(chooseToKeep(), messages, without(messages, position));
  return store(channel.slot, key, after, under(inner, and(le(position, messages.length), isMatch)));
}

function pickMessage(bag: SymbolicBag, pattern: Pattern, flow: Flow) {
  const matching = filter(messagesIn(bag), (message) => match(pattern, message, flow)[0]);
  return pick({ ...matching, members: () => matching.members().filter(({ guard }) => guard !== false) }, flow);
}

export function lose(channel: Channel, span: Span, start: Flow): Flow {
  const [key, flow] = channel.key ? pick(start.spec.universe.domainOf(channel.key), start) : [undefined, start];
  const messages = messagesOf(channel, key, span, flow);
  if (isBag(messages)) {
    const [message, picked] = pick(messagesIn(messages), flow);
    return store(channel.slot, key, withCopies(messages, message, -1), picked);
  }
  const position = choosePosition(messages, "lost", flow);
  return store(channel.slot, key, without(messages, position), under(flow, le(position, messages.length)));
}
