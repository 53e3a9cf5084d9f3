import { present } from "../../../../core/base/present.js";
import { isInside } from "../../../../core/base/source.js";
import { quoteStart } from "../../../../core/contracts/arms.js";
import type { Engine } from "../../../../core/contracts/engine.js";
import { type Remark, remarkOn } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import { resultOrFault } from "../../../../core/contracts/transition-system.js";
import { buildersAt } from "../../../../tla/builders.js";
import type { Expr } from "../../../../tla/core.js";
import { oneLine } from "../../../../tla/engine/explain/text.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import { load, type State } from "../../../../tla/engine/state.js";
import { constantCases } from "../../../../tla/engine/terms.js";
import { callOf, truth, withArms } from "../../../../tla/engine/vacuity/requirements.js";
import { armsOf, is, Level, part, reachedFrom, setsOf, type TermOf } from "../../../../tla/evaluate/index.js";
import { type StateSample, sampleOf } from "../../../shared/doubts/state-sample.js";
import { withoutWarnings } from "../../../shared/doubts/tla/switched-off.js";

/*
 * In `\E i \in S : A(i) \/ B`, the `\E` extends over `B`, which is disabled while `S` is empty. That is a doubt if a
 * reachable state loses a step by it. Parentheses or bullets around the disjunction show that it is meant.
 */

/** The steps that the reference interpreter may take to find such a state. */
const MAX_STEPS = 300_000;
const MAX_QUOTED = 60;

interface Swallowed {
  readonly exists: TermOf<"exists">;
  readonly disjunct: Expr;
}

export const swallowedDisjuncts: Doubt<TlaModel, Engine<State>> = {
  find: (result, { model, engine }) => remarksOnSwallowed(result, model.machine, sampleOf(engine.system)),
};

/** Returns at most one remark for each `\E`. */
function remarksOnSwallowed(result: CheckResult, machine: Machine, sample: StateSample<State>): Remark[] {
  // `everystep tlc` shows no remarks.
  if (machine.behaviour === undefined || machine.options.staysInConstraints) return [];
  const { evaluator, spec } = machine;
  const next = machine.behaviour.next.term;
  const { use, and, tuple, unary } = buildersAt(next.expr.span);
  const not = (operand: Expr): Expr => unary("not", operand);
  const stutters = unary("unchanged", tuple(spec.variables.map((variable) => use(variable))));
  // Beyond an incomplete search, a step may take any time.
  const states = result.exact ? sample.upTo(MAX_STEPS) : undefined;
  const isEverEnabled = (operand: Expr): boolean => {
    const code = evaluator.truth(part(next, unary("enabled", operand)));
    const isEnabled = (state: State): boolean => {
      load(machine, state);
      return resultOrFault(code) === true;
    };
    return states?.some(isEnabled) === true;
  };
  const claims = [...new Set(result.claims.filter(({ status }) => status.startsWith("holds")).map(({ name }) => name))];

  const remarksOn = (all: readonly Swallowed[]): Remark[] => {
    const first = present(all[0]);
    const { exists } = first;
    const isEmpty = not({ ...exists.expr, body: truth(true, exists.expr) });
    const whileEmpty = (action: Expr) => narrowed(next.expr, exists.expr, and([isEmpty, action]));
    const reached = whileEmpty(truth(true, exists.expr));
    if (reached === undefined || isEverEnabled(reached)) {
      const isLost = ({ disjunct }: Swallowed) =>
        isEverEnabled(and([present(whileEmpty(disjunct)), not(stutters), not(next.expr)]));
      const lost = reached && all.find(isLost);
      if (lost) return [remarkOn("swallowed disjunct", { claims, ...describe(lost, machine, true) })];
    } else {
      const isFixed = setsOf(exists.expr.binders).every((set) => evaluator.level(part(exists, set)) === Level.constant);
      if (isFixed || states?.isComplete()) return [];
    }
    return [remarkOn("disjunct may be swallowed", { claims: [], ...describe(first, machine, false) })];
  };
  return withoutWarnings(machine, () => findSwallowed(machine).flatMap(remarksOn));
}

/** Returns the swallowed disjuncts of each `\E` in `Next`, unless it ranges over constant sets with elements. */
export function findSwallowed(machine: Machine): (readonly Swallowed[])[] {
  const { evaluator, behaviour } = machine;
  const { term: next } = present(behaviour).next;
  const mayHave = (expr: Expr): boolean => expr.kind === "exists" && openDisjunctsOf(expr, machine).length > 0;
  if (![...reachedFrom([next.expr])].some(mayHave)) return [];
  const found = new Map<Expr, readonly Swallowed[]>();
  evaluator.traverse(next, (exists) => {
    if (evaluator.level(exists) < Level.action) return false;
    if (!is(exists, "exists") || found.has(exists.expr)) return true;
    const all = openDisjunctsOf(exists.expr, machine)
      .filter((each) => !usesNameOf(exists.expr, each) && evaluator.level(part(exists, each)) === Level.action)
      .map((disjunct) => ({ exists, disjunct }));
    const isClosed = setsOf(exists.expr.binders).every((set) => evaluator.isClosed(part(exists, set)));
    if (all.length > 0 && !(isClosed && constantCases(evaluator, exists, 1)?.length !== 0)) found.set(exists.expr, all);
    return true;
  });
  return [...found].sort(([one], [other]) => one.span.start - other.span.start).map(([, all]) => all);
}

/** Returns the operands after each infix `\/` that no parenthesis or bullet separates from the end of an expression. */
function openDisjunctsOf(expr: Expr, machine: Machine): Expr[] {
  const within = (last: Expr): Expr[] => (last.span.end === expr.span.end ? openDisjunctsOf(last, machine) : []);
  if (expr.kind === "exists" || expr.kind === "let") return within(expr.body);
  if (expr.kind !== "or") return [];
  const [first, ...others] = expr.items;
  const before = machine.spec.source.slice({ start: expr.span.start, end: present(first).span.start });
  return others.length === 0 || /^(\\\/|∨)/.test(before) ? [] : [...others, ...within(present(others.at(-1)))];
}

/** True if a part of an expression uses a name that the rest of it introduces. */
function usesNameOf(whole: Expr, inner: Expr): boolean {
  return [...reachedFrom([inner])].some(
    (expr) => expr.kind === "call" && isInside(expr.target.span, whole.span) && !isInside(expr.target.span, inner.span),
  );
}

/** Returns the branches of an action that contain `target`, with `replacement` in its place. */
function narrowed(action: Expr, target: Expr, replacement: Expr): Expr | undefined {
  const copies = new Map<Expr, Expr | undefined>([[target, replacement]]);
  const copyOf = (expr: Expr): Expr | undefined => {
    // The first entry ends a recursion.
    if (!copies.has(expr)) copies.set(expr, undefined).set(expr, build(expr));
    return copies.get(expr);
  };
  const build = (expr: Expr): Expr | undefined => {
    if (expr.kind === "call") {
      const definition = expr.target.kind === "definition" ? expr.target : undefined;
      const body = definition && copyOf(definition.body);
      return body && callOf({ ...definition, body }, expr);
    }
    if (expr.kind === "exists" || expr.kind === "let" || expr.kind === "instance") {
      const body = copyOf(expr.body);
      return body && { ...expr, body };
    }
    const parts = "items" in expr ? expr.items : armsOf(expr);
    if (!parts.some(copyOf)) return undefined;
    if (expr.kind === "and") return { ...expr, items: parts.map((item) => copyOf(item) ?? item) };
    if (expr.kind === "or") return { ...expr, items: parts.flatMap((item) => copyOf(item) ?? []) };
    if (expr.kind !== "if" && expr.kind !== "case") return undefined;
    return withArms(expr, (at) => copyOf(present(parts[at])) ?? truth(false, expr));
  };
  return copyOf(action);
}

function describe(swallowed: Swallowed, machine: Machine, isLost: boolean): Pick<Remark, "span" | "message"> {
  const { disjunct } = swallowed;
  const exists = swallowed.exists.expr;
  const { evaluator, spec } = machine;
  const textTo = (end: number): string => oneLine(evaluator, { ...exists, span: { start: exists.span.start, end } });
  const head = textTo(exists.body.span.start).replace(/ ?:[ (]*$/, "");
  const sets = setsOf(exists.binders)
    .map((set) => quoteStart(oneLine(evaluator, set)))
    .join(" or ");
  const effect = isLost
    ? `it is disabled in a reachable state, only because ${sets} is empty`
    : `it is disabled if ${sets} is empty`;
  const text = textTo(disjunct.span.start).replace(/ ?(\\\/|\\lor|∨)[ (]*$/, "");
  const closed = text.length <= MAX_QUOTED ? text : `${head} : …`;
  const rest = openDisjunctsOf(exists, machine).filter((each) => each.span.start > disjunct.span.start);
  const advice = rest.some((each) => usesNameOf(exists, each))
    ? "move it before the `\\E`"
    : `end the \`\\E\` before it: \`(${closed}) \\/ …\``;
  const quoted = quoteStart(oneLine(evaluator, disjunct));
  const message = `the disjunct ${quoted} lies inside \`${head}\`, so ${effect}; ${advice}`;
  return { span: spec.source.origin(disjunct.span), message };
}
