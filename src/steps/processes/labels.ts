import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { crashWithoutGoto } from "../errors/crashes.js";
import {
  afterGoto,
  gotoOutside,
  labelNotAllowed,
  labelTwice,
  loopInStep,
  loopWithoutLabel,
  noFirstLabel,
  noSteps,
} from "../errors/steps.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf, labelsIn, repeatedNames, statementsIn } from "../syntax/visit.js";

/**
 * The paths from the start of a statement or block to its end. `hasUnlabelled`: there is one without a label. `label`:
 * the last label on one with a label. If there is neither, every path ends in `goto`.
 */
export interface Paths {
  readonly hasUnlabelled: boolean;
  readonly label: ast.Name | undefined;
}

const STRAIGHT: Paths = { hasUnlabelled: true, label: undefined };
const NO_PATH: Paths = { hasUnlabelled: false, label: undefined };

export function pathsThrough(block: ast.Block): Paths {
  return block.statements.reduce((before, statement) => followedBy(before, statement), STRAIGHT);
}

function followedBy(before: Paths, statement: ast.Statement): Paths {
  const own = pathsOf(statement);
  // Statements after a `goto` can still be entered at a label inside them.
  if (!before.hasUnlabelled && before.label === undefined) return { hasUnlabelled: false, label: own.label };
  return {
    hasUnlabelled: before.hasUnlabelled && own.hasUnlabelled,
    label: own.label ?? (own.hasUnlabelled ? before.label : undefined),
  };
}

export function pathsOf(statement: ast.Statement): Paths {
  switch (statement.kind) {
    case "label":
      return { hasUnlabelled: false, label: statement.name };
    case "goto":
      return NO_PATH;
    case "if": {
      const branches = statement.branches.map((branch) => pathsThrough(branch.body));
      return anyOf([...branches, statement.else === undefined ? STRAIGHT : pathsThrough(statement.else)]);
    }
    case "either":
      return anyOf(statement.branches.map(pathsThrough));
    case "match":
      return anyOf(statement.arms.map((arm) => pathsThrough(arm.body)));
    case "pick":
      return pathsThrough(statement.body);
    case "for":
    case "while":
      return { hasUnlabelled: true, label: pathsThrough(statement.body).label };
    default:
      return STRAIGHT;
  }
}

function anyOf(paths: readonly Paths[]): Paths {
  return {
    hasUnlabelled: paths.some((path) => path.hasUnlabelled),
    label: paths.find((path) => path.label !== undefined)?.label,
  };
}

/** Returns the `on crash` of a process. It is the last statement or, if it has no labels, the first. */
export function crashOf({ body: { statements } }: ast.ProcessDeclaration): ast.StatementNode<"crash"> | undefined {
  const [first, last] = [statements[0], statements.at(-1)];
  if (first?.kind === "crash" && !hasLabel(first)) return first;
  return last?.kind === "crash" ? last : undefined;
}

export function firstStatementOf({ body }: ast.ProcessDeclaration): ast.Statement | undefined {
  return body.statements.find(({ kind }) => kind !== "crash");
}

/** Checks that a process starts at a label, and that labels and loops are where a step can end. */
export function checkProcess(process: ast.ProcessDeclaration): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const first = firstStatementOf(process);
  if (first === undefined) found.push(noSteps(process.name));
  else if (first.kind !== "label") found.push(noFirstLabel(first, process.name));
  const labels = labelsIn(process.body).map(({ name }) => name);
  const crash = crashOf(process);
  if (crash !== undefined) {
    const { hasUnlabelled, label } = pathsThrough(crash.body);
    if (hasUnlabelled || label) found.push(crashWithoutGoto(crash, labels[0]?.text ?? "start"));
    // `P.crash` names the crash in narration and in a driver.
    if (crash.body.name) labels.unshift(crash.body.name);
  }
  for (const { name, first } of repeatedNames(labels)) found.push(labelTwice(name, first.span));
  checkBlock(process.body, undefined, found);
  return found;
}

/** `within`: the surrounding construct in which labels are not allowed. */
function checkBlock(block: ast.Block, within: string | undefined, found: Diagnostic[]): void {
  block.statements.forEach((statement, index) => {
    if (statement.kind === "label" && within !== undefined) found.push(labelNotAllowed(statement.name, within));
    const before = block.statements[index - 1];
    if (before?.kind === "goto" && statement.kind !== "label" && statement.kind !== "crash")
      found.push(afterGoto(statement.span, before.span));
    if (statement.kind === "while" && before?.kind !== "label" && pathsThrough(statement.body).hasUnlabelled) {
      found.push(loopWithoutLabel(loopHead(statement), unlabelledPath(statement.body)));
    }
    for (const inner of blocksOf(statement)) checkBlock(inner, within ?? constructWithoutLabels(statement), found);
  });
}

function constructWithoutLabels({ kind }: ast.Statement): string | undefined {
  return kind === "pick" || kind === "for" || kind === "match" ? `a \`${kind}\`` : undefined;
}

function loopHead(loop: ast.StatementNode<"while">): Span {
  return { start: loop.span.start, end: loop.condition.span.end };
}

/** Returns the span of a branch without a label, in a block that has labels elsewhere. */
function unlabelledPath(block: ast.Block): Span | undefined {
  const statement = block.statements.find((s) => s.kind !== "label" && pathsOf(s).hasUnlabelled && hasLabel(s));
  if (statement?.kind === "if" && statement.else === undefined) {
    return statement.branches[0]?.condition.span;
  }
  const unlabelled =
    statement === undefined ? undefined : blocksOf(statement).find((inner) => pathsThrough(inner).hasUnlabelled);
  return unlabelled?.span ?? statement?.span;
}

function hasLabel(statement: ast.Statement): boolean {
  return blocksOf(statement).some((block) => block.statements.some((s) => s.kind === "label" || hasLabel(s)));
}

/** Checks an action or `init`, which is one step: no labels, no `goto`, no `while`. `where`: "an action", "`init`". */
export function checkSingleStep(body: ast.Block, where: string): readonly Diagnostic[] {
  // Moving that block to its process also moves its `goto`.
  if (statementsIn(body).some(({ kind }) => kind === "crash")) return [];
  return statementsIn(body).flatMap((statement) => {
    if (statement.kind === "label") return labelNotAllowed(statement.name, where);
    if (statement.kind === "goto") return gotoOutside(statement.span, where);
    return statement.kind === "while" ? loopInStep(loopHead(statement), where) : [];
  });
}
