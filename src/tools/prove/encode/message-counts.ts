import { present } from "../../../core/base/present.js";
import type { Binding, Expr, ExprNode } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";
import { add, all, and, isNode, ite, le, sum, type Term, variablesOf, within } from "../terms/term.js";
import { copiesOf, messagesIn, withCopies } from "./bags.js";
import { refuse, SIZE } from "./errors.js";
import { enterCall, evaluateSet, evaluateSome, evaluateTerm } from "./expressions.js";
import { isSameExpr } from "./independence.js";
import { asVariable, conjunctsOf, times } from "./logic.js";
import { demandSafeInteger, type Scope } from "./scope.js";
import { distinctElements, setOf, someElement } from "./sets.js";
import { substituteInMember } from "./substitution.js";
import { isBag, type Member, type SymbolicBag, type SymbolicSet } from "./values.js";

/* `len(c)` and `sum(1 for pattern in c when p)` of a bag. */

/** The most distinct messages whose copies are added up. */
const MAX_SUMMANDS = 64;
/** Each further message takes a quantifier. */
const MAX_COMPARED = 3;

/**
 * Returns undefined unless the expression counts messages of a bag.
 *
 * @param other what the result is compared with. If that is a literal, all greater results may be the same.
 */
export function countMessages(expr: Expr, scope: Scope, other?: Expr): Term | undefined {
  if (!scope.spec.universe.hasBags) return undefined;
  const limit = other?.kind === "literal" && typeof other.value === "number" ? other.value : Infinity;
  if (expr.kind === "call" && limit <= MAX_COMPARED) return countMessages(...enterCall(expr, scope), other);
  if (expr.kind === "builtin" && expr.name === "len") {
    const bag = evaluateSome(present(expr.arguments[0]), scope);
    return isBag(bag) ? totalOf(messagesIn(bag), bag, limit) : undefined;
  }
  if (expr.kind !== "fold") return undefined;
  const counted = countedBy(expr);
  if (counted === undefined) return undefined;
  const [initial, bag] = [evaluateTerm(expr.initial, scope), evaluateSome(counted.mailbox, scope)];
  if (!isBag(bag)) return undefined;
  const total = totalOf(evaluateSet(counted.selected, scope), bag, initial === 0 ? limit : Infinity);
  return demandSafeInteger(add(initial, total), counted.span, scope);
}

/** Matches the lowered sum: `fold a = … for i in domain(c): fold b = a for m in {m in {c[i]}: p}: 1 + b`. */
export function countedBy({ accumulator, binder, body: inner }: ExprNode<"fold">) {
  const reads = (expr: Expr, { number }: Binding) => expr.kind === "binding" && expr.binding.number === number;
  const [positions, position] = [binder.set, binder.patterns[0]];
  if (positions.kind !== "builtin" || positions.name !== "domain" || position?.kind !== "binding") return undefined;
  if (inner.kind !== "fold" || !reads(inner.initial, accumulator)) return undefined;
  const [step, set, mailbox] = [inner.body, inner.binder.set, present(positions.arguments[0])];
  if (step.kind !== "arithmetic" || step.operator !== "+" || !reads(step.right, inner.accumulator)) return undefined;
  if (step.left.kind !== "literal" || step.left.value !== 1) return undefined;
  const single = set.kind === "filter" ? set.binder.set : set;
  const cell = single.kind === "set" && single.elements.length === 1 ? single.elements[0] : undefined;
  if (cell?.kind !== "element" || !reads(cell.index, position.binding) || !isSameExpr(cell.target, mailbox))
    return undefined;
  const messages: Expr = { ...positions, name: "range", type: single.type };
  const selected: Expr = set.kind === "filter" ? { ...set, binder: { ...set.binder, set: messages } } : messages;
  const readsOrder = hasPart(selected, [], (part) => reads(part, position.binding) || reads(part, accumulator));
  return readsOrder ? undefined : { mailbox, selected, span: step.span };
}

function totalOf(selected: SymbolicSet, bag: SymbolicBag, limit: number): Term {
  const members = selected.members().flatMap((member) => casesOf(member, 1));
  if (members.every(({ unknowns }) => unknowns.length === 0)) {
    const messages = distinctElements(setOf(members), SIZE);
    // A message without copies adds 0 anyway. With a case for that, the solver would try all combinations.
    const summands = messages.map(({ guard, value }) => {
      const copies = copiesOf(value, bag);
      return ite(all([...conjunctsOf(guard)].filter((part) => part !== le(1, copies))), copies, 0);
    });
    return sum(summands);
  }
  if (limit > MAX_COMPARED) {
    const hint = `compare it with a number up to ${MAX_COMPARED}, or count senders: \`size({p for Ask(p) in c})\``;
    refuse("the number of these messages in a mailbox without `max`", hint);
  }
  const hasAtLeast = (count: number, rest: SymbolicBag): Term =>
    count === 0 ||
    someElement(selected, (each) =>
      and(le(1, copiesOf(each, rest)), hasAtLeast(count - 1, withCopies(rest, each, -1))),
    );
  return sum(times(limit + 1, (at) => ite(hasAtLeast(at + 1, bag), 1, 0)));
}

/** Returns members with the same elements, without the unknowns that an equation fixes or that have few values. */
function casesOf(member: Member, cases: number): readonly Member[] {
  const [first, ...unknowns] = member.unknowns;
  if (member.guard === false) return [];
  if (first === undefined) return [member];
  const variable = asVariable(first);
  const { sort, low, high } = variable;
  const fixed = [...conjunctsOf(member.guard)]
    .flatMap((part) => (isNode(part) && part.operator === "=" && part.operands.includes(variable) ? part.operands : []))
    .find((side) => !variablesOf([side]).some((each) => member.unknowns.includes(each)));
  const count = fixed !== undefined ? 1 : sort === "Bool" ? 2 : high - low + 1;
  if (cases * count > MAX_SUMMANDS) return [member];
  return times(count, (at) => fixed ?? (sort === "Bool" ? at === 1 : low + at)).flatMap((value) => {
    // The formulas rely on the bounds of the variable.
    const guard = and(within(value, variable), member.guard);
    return casesOf(substituteInMember({ ...member, unknowns, guard }, new Map([[variable, value]])), cases * count);
  });
}
