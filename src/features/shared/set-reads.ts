import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import type { StampObstacle } from "../../core/contracts/language.js";
import type { Model } from "../../core/language/model.js";
import type { Claim, Expr } from "../../core/model/ir.js";
import { allSteps } from "../../core/model/steps.js";
import { hasPart, ownExpressions, statementsIn } from "../../core/model/visit.js";
import { isEmpty, unchecked } from "./mailbox-uses.js";

/* Finds what could tell a channel from the set of all messages ever sent. docs/internals/sets.md has the argument. */

const ACCEPTED: readonly Claim["kind"][] = ["invariant", "step invariant", "step refines"];

/** Returns what keeps a channel from being a set, whatever the claims. */
export function obstacleToSet(channel: number, model: Model): StampObstacle | undefined {
  const { slot, max, order, lossy } = present(model.channels[channel]);
  const { span } = present(model.variables[slot]);
  if (!ORDERS[order].isBag) return { reason: `it is \`${order}\``, span };
  if (max !== undefined) return { reason: "it has a `max`", span };
  const bodies = allSteps(model).map(({ body }) => body);
  const read = [
    ...bodies.flatMap(statementsIn).flatMap(ownExpressions),
    ...model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set)),
    ...model.processes.flatMap(({ runsAlone }) => runsAlone ?? []),
    ...model.constraints.map(({ predicate }) => predicate),
    // In a deadlock, only a lossy channel is known to be empty.
    ...(model.done === undefined || lossy ? [] : [model.done]),
  ].find((expr) => mayRead(expr, [slot], model));
  const found = read ?? (model.done && mayRead(model.done, [], model) ? model.done : undefined);
  return found && { reason: "it can see that a message is gone", span: found.span };
}

/** Returns why the claim may hold although it fails with fewer messages in these slots. */
export function obstacleInClaim(claim: Claim, slots: readonly number[], model: Model): StampObstacle | undefined {
  const { kind, predicate, refinement, linearizable, span } = claim;
  if (linearizable || !ACCEPTED.includes(kind))
    return { reason: `sets of messages cannot decide \`${linearizable ? "linearizable" : kind}\``, span };
  const exprs = predicate ? [predicate] : (refinement?.parts.map(({ value }) => value) ?? []);
  const isSafe = (expr: Expr): boolean =>
    kind === "invariant" ? new Removal(slots, model).keeps(expr, true) : !mayRead(expr, slots, model);
  return exprs.every(isSafe) ? undefined : { reason: "it can see that a message is gone", span };
}

/** `enabled` and `taken` read all that their steps do. */
export function mayRead(expr: Expr, slots: readonly number[], { definitions }: Model): boolean {
  const isRead = (part: Expr): boolean =>
    part.kind === "variable" ? slots.includes(part.slot) : part.kind === "enabled" || part.kind === "taken";
  return hasPart(expr, definitions, isRead);
}

/** Compares the values of a predicate before and after messages are removed or repeated. */
class Removal {
  constructor(
    readonly slots: readonly number[],
    readonly model: Model,
  ) {}

  /** True if the predicate still has this truth afterwards, and evaluates nothing new. */
  keeps(expr: Expr, truth: boolean): boolean {
    if (this.#isBlind(expr)) return true;
    switch (expr.kind) {
      case "not":
        return this.keeps(expr.operand, !truth);
      case "and":
      case "or":
      case "implies": {
        const left = expr.kind === "implies" ? !truth : truth;
        const needsBoth = truth === (expr.kind === "and");
        // If the left side changes, it must not have an error that the right side used to make up for.
        return (
          (needsBoth ? this.keeps(expr.left, left) : this.#isTest(expr.left, left)) && this.keeps(expr.right, truth)
        );
      }
      case "quantifier": {
        const mayShrink = (set: Expr): boolean => this.#isBlind(set) || this.#isMessages(set);
        const needsAll = truth === (expr.quantifier === "forall");
        return needsAll && expr.binders.every(({ set }) => mayShrink(set)) && this.keeps(expr.body, truth);
      }
      case "call": {
        const { body } = present(this.model.definitions[expr.definition]);
        return expr.arguments.every((each) => this.#isBlind(each)) && this.keeps(body, truth);
      }
      default:
        return this.#isTest(expr, truth);
    }
  }

  /** True if it keeps this truth, and if its errors do not depend on the messages. */
  #isTest(expr: Expr, truth: boolean): boolean {
    if (this.#isBlind(expr)) return true;
    if (expr.kind === "not") return this.#isTest(expr.operand, !truth);
    if (expr.kind === "equal") return expr.negated !== truth && this.#isMailbox(expr.left) && isEmpty(expr.right);
    return (
      expr.kind === "member" && expr.negated === truth && this.#isBlind(expr.element) && this.#isMessages(expr.set)
    );
  }

  #isMessages(set: Expr): boolean {
    return set.kind === "builtin" && set.name === "range" && set.arguments.every((each) => this.#isMailbox(each));
  }

  #isMailbox(checked: Expr): boolean {
    const expr = unchecked(checked);
    if (expr.kind === "apply") return expr.target.kind === "variable" && this.#isBlind(expr.key);
    return expr.kind === "variable" && expr.type.kind === "seq";
  }

  #isBlind(expr: Expr): boolean {
    return !mayRead(expr, this.slots, this.model);
  }
}
