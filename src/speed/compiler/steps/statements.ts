import { present } from "../../../core/base/present.js";
import { FAILURE } from "../../../core/contracts/branch-origin.js";
import { withSpan } from "../../../core/contracts/language/unsupported.js";
import type { Block, Expr, Statement, StatementNode } from "../../../core/model/ir.js";
import { isSparse } from "../../../core/model/values/domain.js";
import { guardsBefore } from "../../../core/model/values/drawn-ranges.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { blocksOf } from "../../../core/model/visit.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { findKey, popPositionIndex, valueAtKey, variablePlace } from "../expressions/access.js";
import { bindLet, branchIf, evaluate, evaluateAs } from "../expressions/expressions.js";
import { type Choice, eagerElementsIn, forEachChoice } from "../expressions/iterate-sets.js";
import { locateEntry } from "../expressions/maps.js";
import { matchArms } from "../expressions/patterns.js";
import { element, fill, itemIn, newPlace, type Place, pushBuilt, read, unwrap, write } from "../values/places.js";
import { replaceInNode, type SequenceView, viewOf } from "../values/sequences.js";
import { copyValue, writeValue } from "../values/sparse-maps.js";
import { enterArm } from "./arms.js";
import { addToOrigin } from "./branch-origins.js";
import { type Branch, endBranch, onCopy, whileEntered, writeAlternative } from "./branches.js";
import { receive, send } from "./channels.js";
import { drawnFrom } from "./drawn-choices.js";
import { writeBranchingLoop } from "./for-with-choices.js";
import { withJoinPoint } from "./join-points.js";
import { mayBranch } from "./sleep-sets.js";

/** Writes the code after a block, for each branch that reaches the end, possibly in another function. */
export type Continuation = (f: FunctionContext, branch: Branch) => void;

/** Writes a block from the statement at `from` on, and the code after it. */
export function writeStatements(
  block: Block,
  f: FunctionContext,
  branch: Branch,
  continuation: Continuation,
  from = 0,
): void {
  for (let at = from; at < block.length; at++) {
    const statement = present(block[at]);
    const after: Continuation = (current, next) => writeStatements(block, current, next, continuation, at + 1);
    if (!isReadOnly(statement)) f.copyBeforeWrite();
    if (isBranching(statement, f)) {
      withSpan(statement.span, () =>
        writeBranching(statement, f, branch, withJoinPoint(after, choicesIn(block, f)[at + 1] ?? 0)),
      );
      return;
    }
    withSpan(statement.span, () => writeDeterministic(statement, f, branch));
    if (statement.kind === "goto") return;
  }
  continuation(f, branch);
}

/** True if the statement does not change the state in place. */
function isReadOnly({ kind }: Statement): boolean {
  return ["when", "assert", "let", "either", "pick", "receive"].includes(kind);
}

const choices = new WeakMap<Block, readonly number[]>();

/** Returns for each statement how many statements with several branches there are from it on. */
function choicesIn(block: Block, f: FunctionContext): readonly number[] {
  return choices.getOrInsertComputed(block, () => {
    let count = 0;
    return block.map((_, at) => (count += isBranching(present(block.at(-1 - at)), f) ? 1 : 0)).toReversed();
  });
}

const branching = new WeakMap<Statement, boolean>();

/** True if the statement may have several branches. */
function isBranching(statement: Statement, f: FunctionContext): boolean {
  if (mayBranch(statement, f.context.model.channels)) return true;
  const hasChoice = (block: Block): boolean => block.some((inner) => isBranching(inner, f));
  return branching.getOrInsertComputed(statement, () => blocksOf(statement).some(hasChoice));
}

/** Continues with the code that is written next. */
const fallThrough: Continuation = () => {};

function writeDeterministic(statement: Statement, f: FunctionContext, branch: Branch): void {
  const { code } = f;
  switch (statement.kind) {
    case "assign":
      if (f.context.program.blanks?.has(statement.slot)) {
        if (statement.implicit === "blank") return;
        f.usesScratch = true;
      }
      f.scoped(() => assignAt(variablePlace(statement.slot, f), statement, 0, f));
      return;
    case "when":
      f.scoped(() => branchIf(false, statement.condition, branch.next, f));
      return;
    case "assert":
      f.scoped(() => evaluate(statement.condition, f));
      code.op("i32.eqz");
      f.failIf(statement.span);
      return;
    case "let":
      bindLet(statement, f);
      return;
    case "send":
      f.scoped(() => send(statement, f, branch));
      return;
    case "receive":
      receive(statement, f, branch, fallThrough);
      return;
    case "if":
      writeIf(statement, f, branch, fallThrough);
      return;
    case "match":
      code.block("none", (out) =>
        matchArms(statement, f, (arm) => {
          enterArm(statement, statement.arms.indexOf(arm), branch.arms, f);
          writeStatements(arm.body, f, branch, fallThrough);
          code.br(out);
        }),
      );
      return;
    case "for": {
      const writeBody = (): void => f.scoped(() => writeStatements(statement.body, f, branch, fallThrough));
      forEachChoice(statement.binders, f, writeBody, { elements: eagerElementsIn });
      return;
    }
    case "goto":
      writeGoto(statement, f, branch);
      return;
    case "either":
    case "pick":
      throw new Error("internal error: a choice where there is none");
  }
}

function writeIf(statement: StatementNode<"if">, f: FunctionContext, branch: Branch, after: Continuation): void {
  const { code } = f;
  const hasElse = statement.else.length > 0 || Boolean(statement.marks?.[1]?.length) || after !== fallThrough;
  code.block("none", (end) => {
    code.block("none", (onFalse) => {
      f.scoped(() => branchIf(false, statement.condition, hasElse ? onFalse : end, f));
      enterArm(statement, 0, branch.arms, f);
      writeStatements(statement.then, f, branch, after);
      code.br(end);
    });
    enterArm(statement, 1, branch.arms, f);
    writeStatements(statement.else, f, branch, after);
  });
}

function writeBranching(statement: Statement, f: FunctionContext, branch: Branch, after: Continuation): void {
  const { code } = f;
  switch (statement.kind) {
    case "if":
      writeIf(statement, f, branch, after);
      return;
    case "match":
      matchArms(statement, f, (arm) => {
        enterArm(statement, statement.arms.indexOf(arm), branch.arms, f);
        writeStatements(arm.body, f, branch, after);
        code.br(branch.next);
      });
      return;
    case "either":
      for (const [index, body] of statement.branches.entries()) {
        const write = (inner: Branch): void => {
          enterArm(statement, index, branch.arms, f);
          // The crash is the last branch of its member, so the actor need not be restored.
          if (statement.hasCrash && index > 0) branch.actors?.setOther(f);
          onCopy(f, () => writeStatements(body, f, inner, after));
        };
        const alternative = branch.transition === undefined ? 0 : index * (statement.hasCrash ? FAILURE : 1);
        addToOrigin("alternative", alternative, f);
        whileEntered(statement.names?.[index], f, branch, () => writeAlternative(f, branch, write));
        addToOrigin("alternative", -alternative, f);
      }
      return;
    case "pick":
      chooseBranches(statement, f, branch, (inner) =>
        onCopy(f, () => writeStatements(statement.body, f, inner, after)),
      );
      return;
    case "receive":
      receive(statement, f, branch, after);
      return;
    case "for":
      writeBranchingLoop(statement, f, branch, after);
      return;
    default:
      throw new Error(`internal error: ${statement.kind} chooses`);
  }
}

/** Writes one branch for each choice of the binders. */
export function chooseBranches(
  { binders, body: block }: Pick<StatementNode<"pick">, "binders" | "body">,
  f: FunctionContext,
  branch: Branch,
  visit: (branch: Branch, chosen: readonly Choice[]) => void,
  wanted: readonly (Choice | undefined)[] = [],
): void {
  let current = branch;
  const alternative = (body: () => void): void => {
    const outer = current;
    writeAlternative(f, outer, (inner) => {
      current = inner;
      body();
    });
    current = outer;
  };
  const elements = (set: Expr) => drawnFrom(set, f, (pattern) => guardsBefore(pattern, binders, block));
  // `enabled` and `taken` need all values.
  const options = { alternative, wanted, ...((branch.transition !== undefined || branch.mayDraw) && { elements }) };
  forEachChoice(binders, f, (chosen) => visit(current, chosen), { ...options, mayFree: true });
}

/** Assigns to the part of a place that the path leads to, from `depth` on. */
function assignAt(whole: Place, statement: StatementNode<"assign">, depth: number, f: FunctionContext): void {
  const { slot, path, value } = statement;
  const access = path[depth];
  if (access === undefined) {
    evaluateAs(value, whole.type, f);
    write(whole, f);
    return;
  }
  const assignRest = (place: Place): void => assignAt(place, statement, depth + 1, f);
  const place = unwrap(whole, f, () => f.failIf(access.span));
  switch (access.kind) {
    case "key":
      if (isSparse(place.type)) {
        const entry = locateEntry(place, access.key, access.span, f);
        const copy = copyValue(entry, f);
        assignRest(copy);
        writeValue(entry, copy, f);
        return;
      }
      assignRest(valueAtKey(place, access.key, depth === 0 ? slot : undefined, access.span, f));
      return;
    case "element": {
      evaluate(access.index, f);
      const sequence = viewOf(place, f);
      const at = popPositionIndex(sequence, access.span, f);
      if (sequence.node === undefined) assignRest(sequence.element(at));
      else changeElement(sequence, at, assignRest, f);
      return;
    }
    case "field":
      assignRest(itemIn(place, access.field));
  }
}

/** Replaces an element in an interned sequence. Nodes are immutable, so this creates another node. */
function changeElement(sequence: SequenceView, at: Local, change: (element: Place) => void, f: FunctionContext): void {
  const { node, type, place } = sequence;
  if (node === undefined) return;
  const copy = newPlace(type.of, f);
  read(sequence.element(at), f);
  fill(copy, f);
  change(copy);
  pushBuilt(copy, f);
  replaceInNode(node, type.of, at, f);
  write(place, f);
}

function writeGoto({ label, span }: StatementNode<"goto">, f: FunctionContext, branch: Branch): void {
  const process = present(branch.running);
  f.scoped(() => {
    let place = variablePlace(process.pc, f);
    if (process.parameter !== undefined) {
      const type = kindOf(place.type, "function");
      const self: Expr = { kind: "binding", binding: process.parameter, type: type.key, span };
      place = element(place, findKey(self, type.key, span, f), f);
    }
    f.code.i64(label);
    write(place, f);
  });
  endBranch(f, branch);
}
