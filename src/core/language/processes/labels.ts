import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside, type Span } from "../../base/source.js";
import { callInSingleStep, missingReturn, pathWithoutLabel, procedureWithoutLabel } from "../errors/calls.js";
import { crashWithoutGoto } from "../errors/crashes.js";
import { labelBefore, withFix } from "../errors/fixes.js";
import { prologueOf } from "../errors/label-places.js";
import { gotoIntoLoop, iterationWithoutLabel, severalNamesWithLabels } from "../errors/loops.js";
import {
  afterJump,
  gotoOutside,
  isLackOfLabel,
  labelNotAllowed,
  labelTwice,
  loopInStep,
  loopWithoutLabel,
  noFirstLabel,
  noLabelBeforeLoop,
  noSteps,
} from "../errors/steps.js";
import type { Control } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { exitOutsideLoop } from "../syntax/errors.js";
import { takeName } from "../syntax/fresh-names.js";
import { isJump } from "../syntax/statement-kinds.js";
import { blocksOf, labelsIn, repeatedNames, statementsIn } from "../syntax/visit.js";
import {
  type Exits,
  endsStep,
  exists,
  hasSteps,
  isEndless,
  isLoop,
  jumpsOf,
  mayTakeNoStep,
  pathsOf,
  pathsThrough,
  roundsOf,
} from "./paths.js";

/** Returns the `on crash` of a process. It is the last statement or, if it has no labels, the first. */
export function crashOf({ body: { statements } }: ast.ProcessDeclaration): ast.StatementNode<"crash"> | undefined {
  const [first, last] = [statements[0], statements.at(-1)];
  if (first?.kind === "crash" && labelsIn(first.body).length === 0) return first;
  return last?.kind === "crash" ? last : undefined;
}

function firstStatementOf({ statements }: ast.Block): ast.Statement | undefined {
  return statements.find(({ kind }) => kind !== "crash");
}

/** Returns the statement at which a process starts. Entering `while true` takes no step. */
function startOf(block: ast.Block): ast.Statement | undefined {
  const first = firstStatementOf(block);
  return first?.kind === "while" && isEndless(first) ? (startOf(first.body) ?? first) : first;
}

export function startsInLoop({ body }: ast.ProcessDeclaration): boolean {
  return startOf(body) !== firstStatementOf(body);
}

/** Checks that a process starts at a label, and that labels and loops are where a step can end. */
export function checkProcess(process: ast.ProcessDeclaration, control: Control): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const first = startOf(process.body);
  const labels = labelsIn(process.body).map(({ name }) => name);
  const start = first?.kind === "label" ? first.name.text : takeName("start", new Set(labels.map(({ text }) => text)));
  if (first === undefined) found.push(noSteps(process.name));
  else if (control.calls.has(first) && startsInLoop(process)) found.push(noLabelBeforeLoop(first, process.name, start));
  else if (first.kind !== "label") found.push(noFirstLabel(first, process.name, start));
  const crash = crashOf(process);
  if (crash !== undefined) {
    if (exists(pathsThrough(crash.body, control).end)) found.push(crashWithoutGoto(crash, start));
    // `P.crash` names the crash in narration and in a driver.
    if (crash.body.name) labels.unshift(crash.body.name);
  }
  for (const { name, first } of repeatedNames(labels)) found.push(labelTwice(name, first.span));
  const ofLoops = checkLoops(process.body, process.body, assumingConstants(control));
  // The first label also repairs the loops around it.
  const around = statementsIn(process.body).filter((s) => first && s !== first && isInside(first.span, s.span));
  const isRepaired = ({ span }: Diagnostic): boolean => around.some((loop) => loop.span.start === span?.start);
  return [...found, ...checkJumps(process.body), ...ofLoops.filter((each) => !isRepaired(each))];
}

/** Checks that every call of a procedure takes a step, and ends with a result if it has to. */
export function checkProcedure(procedure: ast.ProcedureDeclaration, control: Control): readonly Diagnostic[] {
  const { body, result } = procedure;
  const found: Diagnostic[] = [];
  const ofLoops = checkLoops(body, body, assumingConstants(control));
  const repaired = assumingRepairs(ofLoops, assumingElements(control));
  const exits = pathsThrough(body, repaired);
  const mayPass = exits.end.hasUnlabelled || exits.return.hasUnlabelled;
  const fix = labelBefore(body.statements[prologueOf(procedure).length], "start");
  if (!statementsIn(body).some((statement) => endsStep(statement, control))) {
    if (mayPass || ofLoops.length === 0) found.push(withFix(procedureWithoutLabel(procedure), fix));
  } else if (mayPass && !callsStepless(body, control))
    found.push(withFix(pathWithoutLabel(procedure, unlabelledPath(body, repaired)), fix));
  if (result !== undefined && exists(pathsThrough(body, control).end)) found.push(missingReturn(procedure));
  const labels = labelsIn(body).map(({ name }) => name);
  for (const { name, first } of repeatedNames(labels)) found.push(labelTwice(name, first.span));
  return [...found, ...checkJumps(body), ...ofLoops];
}

/** The label that repairs a loop may also repair the loops and the procedure around it. */
function assumingRepairs(errors: readonly Diagnostic[], control: Control): Control {
  const starts = errors.filter(isLackOfLabel).map(({ span }) => span?.start);
  return starts.length === 0 ? control : { ...control, isRepaired: ({ span }) => starts.includes(span.start) };
}

const assumed = new WeakMap<Control, Control>();

/** A call may do nothing because a `for` has no elements. Only a loop around such a call needs a further label. */
function assumingElements(control: Control): Control {
  return assumed.getOrInsertComputed(control, () => ({ ...control, nonEmptyLoops: { has: () => true } }));
}

const assumedConstants = new WeakMap<Control, Control>();

/** Lowering checks the loops again, with the values of the constants. */
function assumingConstants(control: Control): Control {
  const has = (loop: ast.Statement): boolean => control.nonEmptyLoops.has(loop) || control.constantLoops.has(loop);
  return assumedConstants.getOrInsertComputed(control, () => ({ ...control, nonEmptyLoops: { has } }));
}

/** True if the block calls a procedure that lacks a label, which is reported there. */
function callsStepless(block: ast.Block, control: Control): boolean {
  const calls = statementsIn(block).flatMap((statement) => control.calls.get(statement) ?? []);
  return calls.some(({ procedure }) => mayTakeNoStep(procedure.declaration, assumingElements(control)));
}

/** Checks that a jump ends its block, and that `break` and `continue` have a loop. */
function checkJumps(block: ast.Block, isInLoop = false): readonly Diagnostic[] {
  return block.statements.flatMap((statement, index) => {
    const { kind } = statement;
    const before = block.statements[index - 1];
    if (before && isJump(before) && kind !== "label" && kind !== "crash") return afterJump(statement.span, before);
    if ((kind === "break" || kind === "continue") && !isInLoop) return exitOutsideLoop(statement);
    return blocksOf(statement).flatMap((inner) => checkJumps(inner, isInLoop || isLoop(statement)));
  });
}

/** Checks the loops of several steps in a block of `body`. */
export function checkLoops(block: ast.Block, body: ast.Block, control: Control): readonly Diagnostic[] {
  return block.statements.flatMap((statement, index) => {
    const inner = blocksOf(statement).flatMap((each) => checkLoops(each, body, control));
    if (isLoop(statement) && callsStepless(statement.body, control)) return inner;
    const repaired = assumingRepairs(inner, control);
    if (statement.kind === "for" && hasSteps(statement, control))
      return [...checkFor(statement, body, repaired), ...inner];
    if (statement.kind !== "while" || block.statements[index - 1]?.kind === "label") return inner;
    const isWithinStep = !hasSteps(statement, control) && jumpsOf(statement.body.statements).length > 0;
    if (!isWithinStep && !roundsOf(statement, repaired).hasUnlabelled) return inner;
    const error = loopWithoutLabel(loopHead(statement), unlabelledPath(statement.body, repaired), control);
    return [withFix(error, labelBefore(statement, "loop")), ...inner];
  });
}

function checkFor(loop: ast.StatementNode<"for">, body: ast.Block, control: Control): readonly Diagnostic[] {
  if (loop.binders.flatMap(({ patterns }) => patterns).length > 1) return [severalNamesWithLabels(loop)];
  if (roundsOf(loop, control).hasUnlabelled) {
    const error = iterationWithoutLabel(loop, unlabelledPath(loop.body, control), control);
    return [withFix(error, labelBefore(loop.body.statements[0], "each"))];
  }
  const labels = new Set(labelsIn(loop.body).map(({ name }) => name.text));
  const inside = new Set(statementsIn(loop.body));
  return statementsIn(body).flatMap((statement) =>
    statement.kind === "goto" && labels.has(statement.label.text) && !inside.has(statement)
      ? gotoIntoLoop(statement, loop)
      : [],
  );
}

function loopHead(loop: ast.StatementNode<"while">): Span {
  return { start: loop.span.start, end: loop.condition.span.end };
}

/** Returns the span of a branch without a label, in a block that has labels elsewhere. */
function unlabelledPath(block: ast.Block, control: Control): Span | undefined {
  const isPassed = ({ end, continue: repeat, return: leave }: Exits): boolean =>
    end.hasUnlabelled || repeat.hasUnlabelled || leave.hasUnlabelled;
  const first = block.statements.findIndex((s) => hasSteps(s, control));
  if (first < 0) return undefined;
  const early = statementsIn({ ...block, statements: block.statements.slice(0, first) });
  const jump = early.find(({ kind }) => kind === "continue" || kind === "return");
  if (jump !== undefined) return jump.span;
  const statement = block.statements.find((s) => isPassed(pathsOf(s, control)) && hasSteps(s, control));
  if (statement?.kind === "if" && statement.else === undefined) return statement.branches[0]?.condition.span;
  const unlabelled = statement && blocksOf(statement).find((inner) => isPassed(pathsThrough(inner, control)));
  return unlabelled?.span ?? statement?.span;
}

/** Checks a body that is one step: no labels, calls, `goto` or `while`. `where`: "an action", "`init`". */
export function checkSingleStep(body: ast.Block, where: string, { calls }: Control): readonly Diagnostic[] {
  // Moving that block to its process also moves its `goto`.
  if (statementsIn(body).some(({ kind }) => kind === "crash")) return [];
  const found = statementsIn(body).flatMap((statement) => {
    const call = calls.get(statement);
    if (call !== undefined) return callInSingleStep(call, where);
    if (statement.kind === "label") return labelNotAllowed(statement.name, where);
    if (statement.kind === "goto") return gotoOutside(statement.span, where);
    return statement.kind === "while" ? loopInStep(loopHead(statement), where) : [];
  });
  return found.length > 0 ? found : checkJumps(body);
}
