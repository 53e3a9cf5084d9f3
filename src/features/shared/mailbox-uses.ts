import { present } from "../../core/base/present.js";
import type { StampObstacle } from "../../core/contracts/language.js";
import type { Model } from "../../core/language/model.js";
import type { Block, Expr, ExprNode, Statement } from "../../core/model/ir.js";
import { allSteps } from "../../core/model/steps.js";
import { blocksOf, eachChild, hasPart, ownExpressions, statementsIn } from "../../core/model/visit.js";

/* Finds what could tell a mailbox from one with fewer repeats. docs/internals/repeats.md has the argument. */

/** Their results do not depend on repeats. */
const BLIND: readonly string[] = ["range", "head", "last"];

export function obstacleIn(channel: number, model: Model, claims: readonly number[]): StampObstacle | undefined {
  const { slot, max } = present(model.channels[channel]);
  const { span } = present(model.variables[slot]);
  if (max !== undefined) return { reason: "it has a `max`", span };
  if (model.memory) return { reason: "`memory` splits the steps that use it", span };
  const uses = new MailboxUses(channel, model);
  for (const { body } of allSteps(model)) uses.addStep(body);
  for (const expr of exprsBesideSteps(model, claims)) uses.addExpr(expr);
  return uses.obstacles[0];
}

/** `init` is missing, because it runs before any message is merged. */
function exprsBesideSteps(model: Model, selected: readonly number[]): readonly Expr[] {
  const claims = selected.map((at) => present(model.claims[at]));
  const fairness = claims.some(({ kind }) => kind === "property") ? model.fairness : [];
  return [
    ...model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set)),
    ...model.processes.map(({ runsAlone }) => runsAlone),
    ...[...claims, ...model.constraints].map(({ predicate }) => predicate),
    // Their binders and arguments are constant.
    ...fairness.map(({ writtenCondition }) => writtenCondition),
    model.done,
  ].filter((expr) => expr !== undefined);
}

class MailboxUses {
  readonly obstacles: StampObstacle[] = [];
  readonly #slot: number;
  readonly #entered = new Set<number>();

  constructor(
    readonly channel: number,
    readonly model: Model,
  ) {
    this.#slot = present(model.channels[channel]).slot;
  }

  addStep(body: Block): void {
    for (const expr of statementsIn(body).flatMap(ownExpressions)) this.addExpr(expr);
    this.#follow(body, false);
  }

  addExpr(expr: Expr): void {
    const seen = blindlySeenIn(expr);
    const mailbox = seen && unchecked(seen);
    if (mailbox?.type.kind === "seq" && this.#isChannel(mailbox)) return;
    if (mailbox?.kind === "apply" && this.#isChannel(mailbox.target)) this.addExpr(mailbox.key);
    else if (expr.kind === "enabled" || expr.kind === "taken") this.#refuse(`the spec uses \`${expr.kind}\``, expr);
    else if (this.#isLength(expr)) this.#refuse("it reads how many messages wait", expr);
    else if (this.#isChannel(expr))
      this.#refuse("it reads more than `range`, `head` or whether a mailbox is empty", expr);
    else eachChild(expr, (child) => this.addExpr(child));
    if ((expr.kind !== "call" && expr.kind !== "recursiveCall") || this.#entered.has(expr.definition)) return;
    this.#entered.add(expr.definition);
    this.addExpr(present(this.model.definitions[expr.definition]).body);
  }

  /** Refuses each look after a `receive`. Returns true if a branch can leave the block at its end after one. */
  #follow(block: Block, hasReceivedBefore: boolean): boolean {
    let hasReceived = hasReceivedBefore;
    for (const statement of block) {
      if (statement.kind === "goto") return false;
      const isReceive = statement.kind === "receive" && statement.channel === this.channel;
      if (hasReceived && isReceive)
        this.#refuse("it may be the second `receive` from the channel in one step", statement);
      if (hasReceived) this.#refuseReadsOf(statement);
      const blocks = blocksOf(statement);
      const ends = blocks.map((inner) => this.#follow(inner, hasReceived));
      // A further round of a loop follows the first.
      if (statement.kind === "for" && !hasReceived && ends.includes(true)) this.#follow([statement], true);
      hasReceived ||= isReceive || ends.includes(true);
    }
    return hasReceived;
  }

  #refuseReadsOf(statement: Statement): void {
    for (const expr of ownExpressions(statement)) {
      if (hasPart(expr, this.model.definitions, (part) => this.#isChannel(part)))
        this.#refuse("it reads the channel after a `receive` in the same step", expr);
    }
  }

  #isChannel(expr: Expr): boolean {
    return expr.kind === "variable" && expr.slot === this.#slot;
  }

  #isLength(expr: Expr): boolean {
    const operand = operandOf(expr, ["len"]);
    const mailbox = operand && unchecked(operand);
    return mailbox !== undefined && this.#isChannel(mailbox.kind === "apply" ? mailbox.target : mailbox);
  }

  #refuse(reason: string, { span }: Expr | Statement): void {
    this.obstacles.push({ reason, span });
  }
}

/** A type with a `max` reads the length. */
export function unchecked(expr: Expr): Expr {
  const { type } = expr;
  return expr.kind === "check" && type.kind === "seq" && type.max === undefined ? unchecked(expr.operand) : expr;
}

export function isEmpty(expr: Expr): boolean {
  return expr.kind === "check" ? isEmpty(expr.operand) : expr.kind === "seq" && expr.elements.length === 0;
}

function operandOf(expr: Expr, builtins: readonly string[]): Expr | undefined {
  return expr.kind === "builtin" && builtins.includes(expr.name) ? expr.arguments[0] : undefined;
}

/** Returns the only operand of the expression that is no literal, if its repeats make no difference to the result. */
function blindlySeenIn(expr: Expr): Expr | undefined {
  if (expr.kind !== "equal" && expr.kind !== "compare") return operandOf(expr, BLIND);
  if (expr.kind === "equal" && isEmpty(expr.right)) return expr.left;
  if (expr.kind === "equal" && isEmpty(expr.left)) return expr.right;
  return asksForEmptiness(expr) ? operandOf(expr.left, ["len"]) : undefined;
}

/** True if all positive numbers on the left give the same result. */
function asksForEmptiness(expr: ExprNode<"equal" | "compare">): boolean {
  const { right } = expr;
  if (right.kind !== "literal") return false;
  return right.value === 0 || (right.value === 1 && expr.kind === "compare" && [">=", "<"].includes(expr.operator));
}
