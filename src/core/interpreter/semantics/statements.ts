import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import { FAILURE } from "../../contracts/branch-origin.js";
import { componentsOf, type Type } from "../../contracts/types.js";
import type { Access, Block, Expr, Statement, StatementNode, Variable } from "../../model/ir.js";
import { unwrapped } from "../../model/ir.js";
import { asProduct, entriesOf, FunctionValue, type Value } from "../../model/values/value.js";
import { blocksOf, statementsIn } from "../../model/visit.js";
import { update } from "./access.js";
import { branchPointsOf, choicesAt, matches, recordNames } from "./binders.js";
import { type Alternative, alternativesOf, type BranchVisitor, type Progress, reportBlocked } from "./branches.js";
import { receive, send } from "./channels.js";
import { assertionFailed, noneInPath } from "./errors.js";
import { bindLet, evaluate, holds, selectArm } from "./expressions.js";
import type { Frame, Place, StepEvent } from "./frame.js";
import { elementsIn, iterate } from "./sets.js";
import { recordWitnesses } from "./witnesses.js";

/*
 * Nondeterminism by continuations. `runBlock` executes a block up to a choice, and each branch through the block
 * continues with the continuation. Frames are persistent, so a choice backtracks by using its own frame again.
 */

type Continuation = (frame: Frame) => Progress;

export function runBlock(
  block: Block,
  start: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
  from = 0,
): Progress {
  let frame = start;
  if (from === 0) frame.accesses?.addExecuted(block);
  for (let at = from; at < block.length; at++) {
    const statement = present(block[at]);
    frame.accesses?.addExecuted(statement);
    const after: Continuation = (next) => () => runBlock(block, next, visitor, continuation, at + 1);
    switch (statement.kind) {
      case "assign":
        frame = assign(statement, frame);
        break;
      case "when":
        if (!holds(statement.condition, frame)) return statement.isSilent ?? reportBlocked(statement, frame, visitor);
        break;
      case "assert":
        if (!holds(statement.condition, frame)) throw assertionFailed(statement, frame);
        break;
      case "let":
        if (statement.isSilent && frame.trail !== undefined) break;
        frame = bindLet(statement, frame);
        if (!statement.isParameter) frame = recordNames([statement.pattern], frame);
        else if (frame.trail !== undefined) frame = recordAdded(statement, frame);
        break;
      case "send": {
        const next = send(statement, frame);
        if (next === undefined) return reportBlocked(statement, frame, visitor);
        frame = next;
        break;
      }
      case "if": {
        if (statement.isSilent && frame.trail !== undefined) break;
        const isTrue = holds(statement.condition, statement.hasHiddenReads ? frame.withoutTrail() : frame);
        return runArm(statement, isTrue ? 0 : 1, frame, visitor, after);
      }
      case "match":
        return runArm(statement, blocksOf(statement).indexOf(selectArm(statement, frame)), frame, visitor, after);
      case "either":
        return branchesOf(statement, frame, visitor, after);
      case "pick":
        return runPick(statement, frame, visitor, after);
      case "for":
        return runFor(statement, frame, visitor, after);
      case "receive": {
        const isExplained = visitor.blocked !== undefined && frame.trail !== undefined;
        return receive(statement, isExplained ? comparisonsOf(block, at) : [], frame, visitor, after);
      }
      case "goto":
        return visitor.end(goTo(statement.label, frame, visitor));
    }
    // A fault is reported in the frame of the last alternative. Under `memory`, that must have the later accesses.
    if (frame.accesses !== start.accesses && frame.program.model.memory) return onlyAlternative(frame, after);
  }
  return continuation(frame);
}

function onlyAlternative(frame: Frame, continuation: Continuation): Progress {
  return [{ frame, run: () => continuation(frame) }].values();
}

/** Returns the conditions for the parts `== e` of a `receive`. They follow it as guards. */
function comparisonsOf(block: Block, at: number): readonly Expr[] {
  const { span } = present(block[at]);
  const conditions: Expr[] = [];
  for (const next of block.slice(at + 1)) {
    if (next.kind !== "when" || !isInside(next.span, span)) break;
    conditions.push(next.condition);
  }
  return conditions;
}

/** Records what a `let` stands for that the text does not have. */
function recordAdded({ event, pattern, milestone, isRecalled, sightings }: StatementNode<"let">, frame: Frame): Frame {
  for (const each of sightings ?? []) frame.accesses?.addSighting({ ...each, frame: frame.withoutTrail().copy() });
  if (milestone !== undefined) frame.accesses?.addMilestone(milestone, frame.trail?.length ?? 0);
  if (isRecalled && pattern.kind === "binding") {
    const { binding } = pattern;
    return frame.record({ kind: "name", binding, value: frame.lookUp(binding), isTemporary: true });
  }
  if (event === undefined) return frame;
  const result = pattern.kind === "binding" ? frame.lookUp(pattern.binding) : undefined;
  return frame.record({ ...event, values: frame.values, result, pattern });
}

function runArm(
  statement: StatementNode<"if" | "either" | "match">,
  index: number,
  frame: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Progress {
  visitor.arms?.push(...(statement.marks?.[index] ?? []));
  return runBlock(present(blocksOf(statement)[index]), frame, visitor, continuation);
}

function assign({ slot, path, value: expr, implicit, shownAs }: StatementNode<"assign">, frame: Frame): Frame {
  const { accesses } = frame;
  const variable = present(frame.program.model.variables[slot]);
  const parts: Place["path"] | undefined = accesses && [];
  let value: Value = null;
  let replaced: Value = null;
  const change = (old: Value, type: Type, depth: number): Value => {
    const access = path[depth];
    if (access === undefined) {
      replaced = old;
      value = evaluate(expr, frame);
      return value;
    }
    const outer = path[depth - 1];
    const text = outer ? frame.text(outer.span) : writtenRoot(variable, frame);
    const whole = unwrapped(type);
    const part = present(componentsOf(whole).at(access.kind === "field" ? access.field : -1));
    return updatePart(old, access, (inner) => change(inner, part, depth + 1), { text, type: whole, parts }, frame);
  };
  const compute = (): Value => change(frame.values[slot] ?? null, variable.type, 0);
  if (accesses === undefined || parts === undefined) return frame.assign(slot, compute());
  const earlier = accesses.reads;
  // The elements that `msgs := {m in msgs: …}` keeps are no witnesses.
  const assigned = accesses.withoutWitnesses(slot, compute);
  const key = path[0]?.kind === "key" && typeof parts[0] !== "string" ? parts[0] : undefined;
  const [reads, lastRead] = [accesses.reads - earlier, accesses.lastRead];
  const place = { slot, key, path: parts, value, oldVariable: frame.value(slot) };
  accesses.addAssignment({ kind: "write", ...place, old: replaced, implicit, expr, reads, lastRead });
  const after = frame.assign(slot, assigned);
  if (shownAs !== undefined)
    return after.record({ kind: "name", binding: shownAs, value: replaced, isTemporary: true });
  if (implicit === undefined || variable.scope?.kind !== "named") return after;
  return after.record({ kind: "scope", slot, old: frame.value(slot) });
}

function writtenRoot({ name, scope, span }: Variable, frame: Frame): string {
  return scope === undefined ? name : frame.text(span);
}

/**
 * Changes the part of a value that an access leads to, and adds its key or field to `parts`. `text` is the source text
 * of the value.
 */
function updatePart(
  old: Value,
  access: Access,
  change: (inner: Value) => Value,
  { text, type, parts }: { readonly text: string; readonly type: Type; readonly parts: Place["path"] | undefined },
  frame: Frame,
): Value {
  if (old === null) throw noneInPath(text, access.span, frame);
  if (access.kind === "field") {
    const record = asProduct(old);
    parts?.push(present(record.shape.fields[access.field]));
    return record.with(access.field, change(present(record.items[access.field])));
  }
  const operand = access.kind === "key" ? access.key : access.index;
  const key = evaluate(operand, frame);
  parts?.push(key);
  return update(old, key, change, { text, type, span: access.span, operands: [operand] }, frame);
}

function* branchesOf(
  statement: StatementNode<"either">,
  frame: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Generator<Alternative> {
  const { names, hasCrash } = statement;
  for (const index of statement.branches.keys()) {
    const branch = names?.[index];
    const events: StepEvent[] = names === undefined || hasCrash ? [] : [{ kind: "either", names, index }];
    if (branch) events.push({ kind: hasCrash ? "crash" : "branch", branch });
    const chosen = frame.record(...events);
    const alternative = index * (hasCrash ? FAILURE : 1);
    if (visitor.draws) visitor.draws.origin.alternative += alternative;
    yield { frame: chosen, run: () => runArm(statement, index, chosen, visitor, continuation) };
    if (visitor.draws) visitor.draws.origin.alternative -= alternative;
  }
}

function runPick(
  statement: StatementNode<"pick">,
  frame: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Progress {
  const patterns = frame.trail === undefined ? [] : statement.binders.flatMap((binder) => binder.patterns);
  return alternativesOf(
    choicesAt(branchPointsOf(statement.binders, statement.body, frame, visitor.draws), true),
    statement,
    frame,
    visitor,
    (values) => {
      const picked = recordNames(patterns, frame);
      recordWitnesses(statement.binders, values, picked);
      return { frame: picked, run: () => runBlock(statement.body, picked, visitor, continuation) };
    },
  );
}

function runFor(
  { binders, body }: StatementNode<"for">,
  start: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Progress {
  const hasChoice = choosingBlocks.getOrInsertComputed(body, () =>
    statementsIn(body).some(({ kind }) => CHOOSING.has(kind)),
  );
  const fromBinder = (at: number, frame: Frame, after: Continuation): Progress => {
    const binder = binders[at];
    if (binder === undefined) return runBlock(body, frame, visitor, after);
    const elements = [...iterate(elementsIn(binder.set, frame))];
    const fromPattern = (position: number, before: Frame, afterPattern: Continuation): Progress => {
      const pattern = binder.patterns[position];
      if (pattern === undefined) return fromBinder(at + 1, before, afterPattern);
      const fromElement = (index: number, current: Frame): Progress => {
        const element = elements[index];
        if (element === undefined) return afterPattern(current);
        // After backtracking to a choice in an iteration, its names must have their values, although later ones have
        // run.
        const here = hasChoice ? current.copy() : current;
        matches(pattern, element, here);
        return fromPattern(position + 1, here, (next) => () => fromElement(index + 1, next));
      };
      return fromElement(0, before);
    };
    return fromPattern(0, frame, after);
  };
  return fromBinder(0, start, continuation);
}

const CHOOSING: ReadonlySet<Statement["kind"]> = new Set<Statement["kind"]>(["either", "pick", "receive"]);
const choosingBlocks = new WeakMap<Block, boolean>();

function goTo(label: number, frame: Frame, visitor: BranchVisitor): Frame {
  const { process, labels, instance } = present(visitor.running);
  const target = present(labels[label]);
  if (instance === undefined) return frame.assign(process.pc, target);
  return frame.assign(process.pc, new FunctionValue(entriesOf(frame.value(process.pc)).set(instance, target)));
}
