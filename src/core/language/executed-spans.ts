import { present } from "../base/present.js";
import { isInside, type Span } from "../base/source.js";
import type { TraceStep } from "../contracts/result.js";
import { isAmong } from "../model/analysis/settings.js";
import type { Block, CallEvent, Executed, Statement } from "../model/ir.js";
import { type Model, routineAt } from "./model.js";
import type * as ast from "./syntax/ast.js";
import { isJump } from "./syntax/statement-kinds.js";
import { blocksOf, declarationsOf, labelsIn } from "./syntax/visit.js";

/*
 * Maps what one branch of a step executed to the text of the spec. `skip`, `var`, the exits of a loop and the use of a
 * macro have no statement of their own in the model. They ran if the branch passed the statements before them.
 */

/**
 * Returns the head of the action or the label of the step, and then the statements that ran. Of a statement with
 * blocks, only its keyword and what it evaluated are included. The loss of a message has no text.
 */
export function executedSpans(
  model: Model,
  step: Pick<TraceStep, "name" | "from" | "isCrash">,
  executed: readonly Executed[],
): readonly Span[] {
  const { name, from, isCrash = false } = step;
  const { declarations } = model.tree.spec;
  const steppers = [...declarationsOf(declarations, "action"), ...declarationsOf(declarations, "process")];
  const declaration = steppers.find((each) => each.name.text === name);
  if (declaration === undefined) return [];
  const label = model.processes.find((each) => each.name === name)?.labels.find((each) => each.name === from)?.span;
  const first = (label && routineAt(label, model)) ?? declaration;
  const statement = labelsIn(first.body).find((each) => each.name.span.start === label?.start);
  if (!isCrash && isSplit(model, step)) return [...(statement ? [statement.span] : []), ...effectsIn(executed, model)];
  const { start } = declaration.span;
  const head = model.source.slice({ start, end: declaration.body.span.start }).replace(/\s*\{?\s*$/, "");
  const text = new ExecutedText(declarations, executed, isCrash ? "crash" : statement);
  text.mark(statement?.span ?? { start, end: start + head.length });
  text.visit((isCrash ? declaration : first).body, statement === undefined);
  for (const { kind, call } of text.events) {
    const callee = declarationsOf(declarations, "procedure").find((each) => each.name.text === call.procedure);
    text.visit(present(kind === "call" ? callee : routineAt(call.span, model)).body, kind === "call");
  }
  return [...text.spans.values()];
}

function isSplit({ memory, processes }: Model, { name, from }: Pick<TraceStep, "name" | "from">): boolean {
  const process = processes.findIndex((each) => each.name === name);
  const label = processes[process]?.labels.findIndex((each) => each.name === from) ?? -1;
  return isAmong(memory?.splitSteps ?? [], process, label);
}

/** A part of a split step can end inside a statement, so only effects count. `TraceStep.readSpans` has the reads. */
function effectsIn(executed: readonly Executed[], { variables }: Model): readonly Span[] {
  const isEffect = (statement: Statement): boolean => {
    if (statement.kind !== "assign") return statement.kind === "send" || statement.kind === "receive";
    const { scope, isBuffer = false } = present(variables[statement.slot]);
    return isBuffer || (scope === undefined && statement.implicit === undefined);
  };
  const spans = executed.flatMap((each) => ("kind" in each && isEffect(each) ? each.span : []));
  return [...new Map(spans.map((span) => [span.start, span])).values()];
}

class ExecutedText {
  readonly spans = new Map<number, Span>();
  readonly events: readonly CallEvent[];
  readonly #entered: ReadonlySet<Executed>;
  readonly #reached: readonly Statement[];
  /** The exits of the innermost loop that ran. */
  #exits = new Set<"break" | "continue">();

  constructor(
    readonly declarations: readonly ast.Declaration[],
    executed: readonly Executed[],
    readonly start: ast.Statement | "crash" | undefined,
  ) {
    this.#entered = new Set(executed);
    const statements = [...this.#entered].filter((each): each is Statement => "kind" in each);
    this.#reached = statements.filter((each) => each.kind !== "assign" || each.implicit !== "blank");
    this.events = statements.flatMap((each) => (each.kind === "let" && each.event) || []);
  }

  mark(span: Span): void {
    this.spans.set(span.start, span);
  }

  /** Marks what ran in a block. Returns true if the branch reached its end. */
  visit({ statements }: ast.Block, isEntered: boolean): boolean {
    return statements.reduce((isReached, statement) => this.#visitStatement(statement, isReached), isEntered);
  }

  /** Returns true if the branch went on after the statement. */
  #visitStatement(statement: ast.Statement, isReached: boolean): boolean {
    const { span } = statement;
    const events = blocksOf(statement).length > 0 ? [] : this.events.filter(({ call }) => isInside(call.span, span));
    if (events.length > 0) {
      this.mark(span);
      return !isJump(statement) && events.some(({ kind }) => kind === "return");
    }
    switch (statement.kind) {
      case "label":
        return statement === this.start;
      case "crash":
        if (this.start === "crash") this.mark({ start: span.start, end: (statement.body.name ?? statement).span.end });
        this.visit(statement.body, this.start === "crash");
        return isReached;
      case "skip":
      case "var":
      case "macro":
      case "break":
      case "continue":
        if (isReached) this.#visitUnlowered(statement);
        return isReached && !isJump(statement);
      default:
        return this.#visitLowered(statement, isReached);
    }
  }

  #visitUnlowered(statement: ast.Statement): void {
    this.mark(statement.span);
    if (statement.kind === "break" || statement.kind === "continue") this.#exits.add(statement.kind);
    if (statement.kind !== "macro") return;
    for (const { name, body } of declarationsOf(this.declarations, "macro"))
      if (name.text === statement.name.text) this.visit(body, true);
  }

  #visitLowered(statement: ast.Statement, isReached: boolean): boolean {
    const own = this.#reached.filter(({ span }) => span.start === statement.span.start);
    if (own.length > 0) for (const span of headsOf(statement, own)) this.mark(span);
    const isEntered = (at: number): boolean =>
      loweredBlocks(statement, at, own).some((each) => each !== undefined && this.#entered.has(each));
    if (statement.kind === "while" || statement.kind === "for")
      return this.#visitLoop(statement, own, isReached, isEntered(0));
    const ends = blocksOf(statement).map((block, at) => this.visit(block, isEntered(at)));
    if (statement.kind === "if" && statement.else === undefined) ends.push(isEntered(ends.length));
    return ends.length === 0 ? own.length > 0 && !isJump(statement) : ends.includes(true);
  }

  #visitLoop(
    loop: ast.StatementNode<"while" | "for">,
    own: readonly Statement[],
    isReached: boolean,
    isEntered: boolean,
  ): boolean {
    const outer = this.#exits;
    this.#exits = new Set();
    const isRepeated = this.visit(loop.body, isEntered) || this.#exits.has("continue");
    // The model has no test for `while true`, nor for the first iteration over a set that cannot be empty.
    const isTested = own.some(({ kind }) => kind !== "goto");
    const hasRunBody = this.#reached.some(({ span }) => isInside(span, loop.body.span));
    const endsBeforeHead = this.#reached.some(({ kind, span }) => kind === "goto" && span.start <= loop.span.start);
    if (!isTested && hasRunBody && (isReached || (isRepeated && !endsBeforeHead))) {
      for (const span of headsOf(loop, own)) this.mark(span);
      this.visit(loop.body, true);
    }
    const isLeft = this.#exits.has("break");
    this.#exits = outer;
    const endsInside = this.#reached.some(({ kind, span }) => kind === "goto" && isInside(span, loop.span));
    const returns = this.#reached.some((each) => each.kind === "let" && each.event && isInside(each.span, loop.span));
    return isLeft || own.some((each) => (each.kind === "if" ? this.#entered.has(each.else) : !endsInside && !returns));
  }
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
