import { FAR, gapBetween, type Requirement } from "../../../core/contracts/nearest-first.js";
import { Level, reachedBy, reachedFrom, type Term } from "../../evaluate/index.js";
import { mayBeEndless } from "../vacuity/endless.js";
import { attempt, datumOf } from "./parts.js";
import { oneLine } from "./text.js";
import type { Node, Trail } from "./walk.js";

/** Lists the conjuncts and sets of the state that a branch has passed, its false `guard`, and the next conjuncts. */
export function requirementsOf({ guards, evaluations, ahead = [] }: Trail, guard: Node): readonly Requirement[] {
  const { evaluator } = guard;
  const sets = evaluations
    .slice(0, -1)
    .filter(
      ({ term, assigns, isCondition }) =>
        assigns === undefined &&
        !isCondition &&
        evaluator.level(term) === Level.state &&
        guards.every((each) => each.term.expr !== term.expr),
    );
  return [
    ...guards.flatMap((node) => conjunctsOf(node, true)),
    ...sets.map(({ term }) => ({ text: oneLine(evaluator, term.expr), gap: 0 })),
    ...(guard.level > Level.state
      ? [{ text: oneLine(evaluator, guard.term.expr), gap: FAR }]
      : conjunctsOf(guard, false)),
    ...ahead.flatMap((node) => conjunctsOf(node, false)),
  ];
}

/** A conjunct after a false one can have an error, or be too costly. It then counts as false. */
function conjunctsOf(node: Node, isPassed: boolean): readonly Requirement[] {
  const { evaluator, term, level } = node;
  const { expr } = term;
  if (expr.kind === "and") return expr.items.flatMap((item) => conjunctsOf(node.part(item), isPassed));
  const inner = node.inner();
  if (inner?.term.expr.kind === "and") return conjunctsOf(inner, isPassed);
  if (level > Level.state || evaluator.hasEffect(term)) return [];
  const about = { text: oneLine(evaluator, expr), isFixed: level < Level.state };
  if (!isPassed && mayBeEndless(evaluator, term)) return [{ text: about.text, gap: FAR }];
  if (isPassed || attempt(() => node.truth())) return [{ ...about, gap: 0 }];
  const sides = expr.kind === "call" && /^[<>]=?$/.test(expr.target.name) ? expr.args : [];
  const [left, right] = sides.map((side) => datumOf(evaluator, node.part(side).term));
  return [{ ...about, gap: gapBetween(left, right) }];
}

/** Returns a test for the actions that a `WF` or `SF` names or that contain one. Without these, it is always true. */
export function fairnessTestOf(temporal: readonly Term[]): (action: Trail["action"]) => boolean {
  const namesIn = (exprs: Iterable<Term["expr"]>) =>
    [...exprs].flatMap((expr) => (expr.kind === "call" ? expr.target.name : []));
  const fair = reachedBy(temporal).flatMap((expr) => (expr.kind === "fairness" ? expr.action : []));
  const [named, reached] = [namesIn(fair), reachedFrom(fair)];
  const within = new Set(namesIn(reached));
  return ({ name, term }) =>
    fair.length === 0 ||
    within.has(name) ||
    reached.has(term.expr) ||
    namesIn(reachedFrom([term.expr])).some((each) => named.includes(each));
}
