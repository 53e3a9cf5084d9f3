import type { Access, Block, Pattern, Statement, StatementNode } from "../../model/ir.js";
import { eachStatement } from "../../model/visit.js";
import { asFunction, asProduct, asSequence, cached, present, type Value } from "../../values/value.js";
import { setElement, setKey } from "./access.js";
import {
  type Alternative,
  alternativesOf,
  type BranchVisitor,
  type Progress,
  reportBlocked,
  runToChoice,
} from "./branches.js";
import { receive, send } from "./channels.js";
import { choicePointsOf, choicesAt } from "./enumerate-choices.js";
import { assertionFailed, noneInPath } from "./errors.js";
import { bindLet, evaluate, holds } from "./expressions.js";
import { Frame } from "./frame.js";
import { matches, recordNames } from "./patterns.js";
import { elementsIn, iterate } from "./sets.js";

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
  for (let at = from; at < block.length; at++) {
    const statement = present(block[at]);
    const after: Continuation = (next) => () => runBlock(block, next, visitor, continuation, at + 1);
    switch (statement.kind) {
      case "assign":
        frame = assign(statement, frame);
        break;
      case "when":
        if (!holds(statement.condition, frame)) return reportBlocked(statement, frame, visitor);
        break;
      case "assert":
        if (!holds(statement.condition, frame)) throw assertionFailed(statement.condition, statement.span, frame);
        break;
      case "let":
        frame = bindLet(statement, frame);
        if (!statement.isParameter) frame = recordNames([statement.pattern], frame);
        break;
      case "send": {
        const next = send(statement, frame);
        if (next === undefined) return reportBlocked(statement, frame, visitor);
        frame = next;
        break;
      }
      case "if":
      case "match": {
        const inner = statement.kind === "match" ? armOf(statement, frame) : branchOf(statement, frame);
        if (!hasSingleBranch(inner)) return runBlock(inner, frame, visitor, after);
        const here = frame;
        const next = runSingleBranch((onEnd) => runBlock(inner, here, visitor, onEnd));
        if (!(next instanceof Frame)) return next;
        frame = next;
        break;
      }
      case "either":
        return branchesOf(statement, frame, visitor, after);
      case "pick":
        return runPick(statement, frame, visitor, after);
      case "for":
        return runFor(statement, frame, visitor, after);
      case "receive":
        return receive(statement, frame, visitor, after);
      case "goto":
        return visitor.end(goTo(statement.label, frame, visitor));
    }
  }
  return continuation(frame);
}

function assign({ slot, path, value }: StatementNode<"assign">, frame: Frame): Frame {
  const [first] = path;
  frame.accesses?.add("write", slot, first?.kind === "key" ? evaluate(first.key, frame) : undefined);
  const change = (old: Value, depth: number): Value => {
    const access = path[depth];
    if (access === undefined) return evaluate(value, frame);
    const outer = path[depth - 1];
    const text = outer ? frame.text(outer.span) : present(frame.program.model.variables[slot]).name;
    return updatePart(old, access, (inner) => change(inner, depth + 1), text, frame);
  };
  return frame.assign(slot, path.length === 0 ? evaluate(value, frame) : change(frame.value(slot), 0));
}

/** Changes the part of a value that an access leads to. `text` is the source text of the value. */
function updatePart(old: Value, access: Access, change: (inner: Value) => Value, text: string, frame: Frame): Value {
  if (old === null) throw noneInPath(text, access.span, frame);
  switch (access.kind) {
    case "key": {
      const target = { text, span: access.span, operands: [access.key] };
      return setKey(asFunction(old), evaluate(access.key, frame), change, target, frame);
    }
    case "element": {
      const target = { text, span: access.span, operands: [access.index] };
      return setElement(asSequence(old), evaluate(access.index, frame), change, target, frame);
    }
    case "field": {
      const record = asProduct(old);
      return record.with(access.field, change(present(record.items[access.field])));
    }
  }
}

function branchOf(statement: StatementNode<"if">, frame: Frame): Block {
  return holds(statement.condition, frame) ? statement.then : statement.else;
}

function armOf(statement: StatementNode<"match">, frame: Frame): Block {
  const subject = evaluate(statement.subject, frame);
  return present(statement.arms.find((arm) => matches(arm.pattern, subject, frame))).body;
}

function* branchesOf(
  { branches }: StatementNode<"either">,
  frame: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Generator<Alternative> {
  for (const branch of branches) {
    const chosen = frame.record();
    yield { frame: chosen, run: () => runBlock(branch, chosen, visitor, continuation) };
  }
}

function runPick(
  statement: StatementNode<"pick">,
  frame: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Progress {
  const patterns = statement.binders.flatMap((binder) => binder.patterns);
  return alternativesOf(choicesAt(choicePointsOf(statement.binders, frame), true), statement, frame, visitor, () => {
    const picked = recordNames(patterns, frame);
    return { frame: picked, run: () => runBlock(statement.body, picked, visitor, continuation) };
  });
}

function runFor(
  { binders, body }: StatementNode<"for">,
  start: Frame,
  visitor: BranchVisitor,
  continuation: Continuation,
): Progress {
  const runEach = hasSingleBranch(body) ? runEachInPlace : runEachBranching;
  const fromBinder = (at: number, frame: Frame, after: Continuation): Progress => {
    const binder = binders[at];
    if (binder === undefined) return runBlock(body, frame, visitor, after);
    const elements = [...iterate(elementsIn(binder.set, frame))];
    const fromPattern = (position: number, before: Frame, afterPattern: Continuation): Progress => {
      const pattern = binder.patterns[position];
      if (pattern === undefined) return fromBinder(at + 1, before, afterPattern);
      return runEach(pattern, elements, before, (here, next) => fromPattern(position + 1, here, next), afterPattern);
    };
    return fromPattern(0, frame, after);
  };
  return fromBinder(0, start, continuation);
}

type Iteration = (frame: Frame, after: Continuation) => Progress;

function runEachInPlace(
  pattern: Pattern,
  elements: readonly Value[],
  start: Frame,
  iteration: Iteration,
  after: Continuation,
): Progress {
  let frame = start;
  for (const element of elements) {
    const here = frame;
    matches(pattern, element, here);
    const next = runSingleBranch((onEnd) => iteration(here, onEnd));
    if (!(next instanceof Frame)) return next;
    frame = next;
  }
  return after(frame);
}

/**
 * Each iteration has an environment of its own. After backtracking to a choice in it, its names still have their
 * values, although later iterations have run.
 */
function runEachBranching(
  pattern: Pattern,
  elements: readonly Value[],
  start: Frame,
  iteration: Iteration,
  after: Continuation,
): Progress {
  const from = (index: number, frame: Frame): Progress => {
    const element = elements[index];
    if (element === undefined) return after(frame);
    const here = frame.copy();
    matches(pattern, element, here);
    return iteration(here, (next) => () => from(index + 1, next));
  };
  return from(0, start);
}

const CHOOSING: ReadonlySet<Statement["kind"]> = new Set<Statement["kind"]>(["either", "pick", "receive", "goto"]);
const singleBranchBlocks = new WeakMap<Block, boolean>();

/** True if the block has at most one branch and does not leave it early. */
function hasSingleBranch(block: Block): boolean {
  return cached(singleBranchBlocks, block, () => {
    let hasChoice = false;
    eachStatement(block, { statement: ({ kind }) => (hasChoice ||= CHOOSING.has(kind)) });
    return !hasChoice;
  });
}

/** Runs a block with one branch. Returns the frame after it; if the branch is blocked, whether to continue. */
function runSingleBranch(run: (onEnd: Continuation) => Progress): Progress | Frame {
  let reached: Frame | undefined;
  const progress = runToChoice(
    run((next) => {
      reached = next;
      return true;
    }),
  );
  return reached ?? progress;
}

function goTo(label: number, frame: Frame, visitor: BranchVisitor): Frame {
  const { process, labels, instance } = present(visitor.running);
  const target = present(labels[label]);
  if (instance === undefined) return frame.assign(process.pc, target);
  return frame.assign(process.pc, asFunction(frame.value(process.pc)).set(instance, target));
}
