import { isInside, type Span } from "../base/source.js";
import type { TraceStep } from "../engine/result.js";
import type { Block, Executed, Statement } from "../typed/ir/ir.js";
import type { Model } from "./model.js";
import type * as ast from "./syntax/ast.js";
import { blocksOf, declarationsOf, labelsIn } from "./syntax/visit.js";

/*
 * Maps what one branch of a step executed to the text of the spec. `skip` and the use of a macro have no statement in
 * the model. They ran if the branch entered their block and passed the statements before them.
 */

/**
 * Returns the head of the action or the label of the step, and then the statements that ran. Of a statement with
 * blocks, only its keyword and what it evaluated are included. The loss of a message has no text.
 */
export function executedSpans(
  { tree, source }: Model,
  step: Pick<TraceStep, "name" | "from" | "isCrash">,
  executed: readonly Executed[],
): readonly Span[] {
  const { name, from, isCrash = false } = step;
  const { declarations } = tree.spec;
  const steppers = [...declarationsOf(declarations, "action"), ...declarationsOf(declarations, "process")];
  const declaration = steppers.find((each) => each.name.text === name);
  if (declaration === undefined) return [];
  const entered = new Set(executed);
  const reached = [...entered].filter((each): each is Statement => "kind" in each);
  const label = labelsIn(declaration.body).find((each) => each.name.text === from);
  const { start } = declaration.span;
  const head = source.slice({ start, end: declaration.body.span.start }).replace(/\s*\{?\s*$/, "");
  const spans = new Map<number, Span>();
  const mark = (span: Span): unknown => spans.set(span.start, span);
  mark(label?.span ?? { start, end: start + head.length });

  const visit = ({ statements }: ast.Block, isEntered: boolean): void => {
    let isReached = isEntered;
    for (const statement of statements) {
      if (statement.kind === "label") {
        isReached = statement === label && !isCrash;
      } else if (statement.kind === "crash") {
        if (isCrash) mark({ start: statement.span.start, end: (statement.body.name ?? statement).span.end });
        visit(statement.body, isCrash);
      } else if (statement.kind === "skip" || statement.kind === "macro") {
        if (isReached) mark(statement.span);
        if (isReached && statement.kind === "macro") visitMacro(statement.name.text);
      } else {
        const own = reached.filter(({ span }) => span.start === statement.span.start);
        if (own.length > 0) for (const span of headsOf(statement, own)) mark(span);
        for (const [at, block] of blocksOf(statement).entries()) {
          const lowered = loweredBlocks(statement, at, own);
          visit(
            block,
            lowered.some((each) => each !== undefined && entered.has(each)),
          );
        }
        // A step that begins inside a loop leaves it only through its condition.
        const beginsInside =
          !isCrash && statement.kind !== "while" && label !== undefined && isInside(label.span, statement.span);
        const endsInside = reached.some(({ kind, span }) => kind === "goto" && isInside(span, statement.span));
        isReached = (own.length > 0 || beginsInside) && !endsInside;
      }
    }
  };
  const visitMacro = (macro: string): void => {
    for (const each of declarationsOf(declarations, "macro")) if (each.name.text === macro) visit(each.body, true);
  };
  visit(declaration.body, label === undefined);
  return [...spans.values()];
}

/** `own`: the statements of the model that stand for this one, and were reached. */
function headsOf(statement: ast.Statement, own: readonly Statement[]): readonly Span[] {
  const { start } = statement.span;
  switch (statement.kind) {
    case "if":
      return statement.branches.flatMap(({ condition: { span } }, at) =>
        testsOf(span, own).length === 0 ? [] : [at === 0 ? { start, end: span.end } : span],
      );
    case "while":
      return [{ start, end: statement.condition.span.end }];
    case "match":
      return [{ start, end: statement.subject.span.end }];
    case "pick":
    case "for":
      return [{ start, end: statement.binders.at(-1)?.span.end ?? start }];
    case "either":
      return [{ start, end: start + "either".length }];
    default:
      return [statement.span];
  }
}

/** Returns the blocks of the model that stand for one block of a statement. A macro gives one for each use. */
function loweredBlocks(
  statement: ast.Statement,
  at: number,
  own: readonly Statement[],
): readonly (Block | undefined)[] {
  if (statement.kind === "if") {
    const { branches } = statement;
    const tests = testsOf((branches[at] ?? branches.at(-1))?.condition.span ?? statement.span, own);
    return tests.map((test) => (at < branches.length ? test.then : test.else));
  }
  return own.map((each) => {
    if (each.kind === "either") return each.branches[at];
    if (each.kind === "match") return each.arms[at]?.body;
    if (each.kind === "if") return each.then;
    // A `for` with several binders can be several loops. The innermost one has the block.
    return "body" in each && each.body.at(-1)?.span !== each.span ? each.body : undefined;
  });
}

/** An `else if` is a nested `if` in the model, with the span of the whole statement. */
function testsOf(condition: Span, own: readonly Statement[]) {
  return own.flatMap((each) => (each.kind === "if" && isInside(each.condition.span, condition) ? [each] : []));
}
