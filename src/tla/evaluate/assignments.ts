import type { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Expr } from "../core.js";
import { bodyOf, nativeNameOf, reachedFrom, setsOf } from "../expressions.js";
import { NO_CHANGE, type Probe } from "../memo/index.js";
import { brief, equal, hasTooLargeDomain, isStorable, UNSET, type Value } from "../values/index.js";
import type { Goal } from "./actions.js";
import { truth, value } from "./compile.js";
import {
  type Code,
  type Context,
  deferred,
  failing,
  fault,
  faultAtLimit,
  located,
  type Runtime,
  type Step,
  type Test,
} from "./context.js";
import { componentsOf, unchanged } from "./logic.js";
import { noteVariable } from "./reads.js";
import { is, part, type Term, type TermOf } from "./scope.js";
import { Level } from "./summary.js";
import { placeOf, primed, resolve } from "./unfold.js";
import { isUpdate, patchOf } from "./updates.js";

/* The conjuncts that give variables their values: see actions.ts. */

export function guard(test: Test, rest: Step): Step {
  return () => !test() || rest();
}

/** Returns the index of the variable that a term can assign. */
export function targetOf(given: Term, context: Context, goal: Goal): number | undefined {
  const term = resolve(given, context);
  if (is(term, "unary") && term.expr.operator === "prime") {
    const inner = primed(context);
    return inner && targetOf(part(term, term.expr.operand), inner, goal);
  }
  const place = placeOf(term, context);
  return place?.state === goal.state ? place.index : undefined;
}

/** `f[k]' = e` and `f'[k] = e` look like assignments. If `f'` has no value, the error says what to write. */
export function partAssignment(term: TermOf<"binary">, context: Context, goal: Goal, rest: Step): Step | undefined {
  let head = term.expr.left;
  let isPart = false;
  while (head.kind === "apply" || (head.kind === "unary" && head.operator === "prime")) {
    isPart ||= head.kind === "apply";
    head = head.kind === "apply" ? head.function : head.operand;
  }
  const after = primed(context);
  const isPrimed = isPart && context.run.analysis.of(term.expr.left).level === Level.action;
  const index = isPrimed && after !== undefined ? targetOf(part(term, head), after, goal) : undefined;
  if (index === undefined) return undefined;
  const name = context.run.spec.source.slice(head.span);
  const message = `\`${name}'\` has no value yet, and only a whole variable can get one`;
  const refuse = failing(
    "unassigned",
    term.expr.left.span,
    `${message}; write \`${name}' = [${name} EXCEPT ![k] = …]\``,
  );
  const test = guard(truth(term, context), rest);
  return () => (goal.state.values[index] === UNSET ? refuse() : test());
}

export function assignment(index: number, code: Code, { expr }: Term, context: Context, goal: Goal, rest: Step): Step {
  const { run } = context;
  const { values, patches } = goal.state;
  const memo = context.memo?.memo;
  const { heap } = run;
  const isSame = (one: Value, other: Value): boolean => {
    try {
      return equal(heap, one, other);
    } catch (error) {
      throw located(error, run, expr.span);
    }
  };
  return () => {
    const wanted = code();
    const present = values[index] as Value;
    if (present !== UNSET && memo?.isOn === true) noteVariable(goal.state, index, memo);
    if (present !== UNSET) return !isSame(present, wanted) || rest();
    if ((wanted & 1) === 0 && !isStorable(heap, wanted)) throw notStorable(run, wanted, expr);
    values[index] = wanted;
    if (patches !== undefined) patches[index] = UNSET;
    const goesOn = rest();
    values[index] = UNSET;
    return goesOn;
  };
}

/** `x' = e`. While a site records, a change of a part of `x` is a patch. */
export function equation(index: number, right: Term, term: Term, context: Context, goal: Goal, rest: Step): Step {
  const compile = () => value(right, context);
  const plain = assignment(index, context.memo ? deferred(compile) : compile(), term, context, goal, rest);
  const { values, patches, base } = goal.state;
  if (context.memo === undefined || patches === undefined || base !== context.now) return plain;
  if (!isUpdate(right, index, context)) return plain;
  const { memo, patcher, branches } = context.memo;
  const code = deferred(() => patchOf(right, index, context));
  const isOfSuccessor = patches === branches.patches;
  return () => {
    if (!memo.isOn || values[index] !== UNSET) return plain();
    const patch = code();
    values[index] = patcher.apply(base.values[index] as Value, patch);
    patches[index] = patch;
    // Nothing applies the patch of an `ENABLED` again, so the parts that can make it fail are read.
    if (!isOfSuccessor) patcher.noteTouched(patch, base.probes?.[index] as Probe, memo);
    const { count } = branches;
    const goesOn = rest();
    values[index] = UNSET;
    if (isOfSuccessor && branches.count === count) branches.collectDead(index, patch);
    return goesOn;
  };
}

/** The most variables that one closure copies: one bit each. */
const MAX_COPIED = 30;

/** `UNCHANGED term` */
export function keep(term: Term, context: Context, goal: Goal, rest: Step): Step {
  const after = primed(context);
  const pieces: (number[] | ((later: Step) => Step))[] = [];
  for (const component of componentsOf(term, context)) {
    const index = after && targetOf(component, after, goal);
    const last = pieces.at(-1);
    if (index === undefined) pieces.push((later) => guard(unchanged(component, context), later));
    else if (index >= context.run.indices.size) {
      pieces.push((later) => assignment(index, value(component, context), component, context, goal, later));
    } else if (Array.isArray(last) && last.length < MAX_COPIED) last.push(index);
    else pieces.push([index]);
  }
  return pieces.reduceRight<Step>(
    (later, piece) => (Array.isArray(piece) ? copy(piece, term, context, goal, later) : piece(later)),
    rest,
  );
}

function copy(indices: readonly number[], term: Term, context: Context, { state }: Goal, rest: Step): Step {
  const [from, to] = [context.now.values, state.values];
  const memo = context.memo?.memo;
  const { patches } = state;
  const isPatched = patches !== undefined && state.base === context.now;
  const note = (index: number, isCopied: boolean): void => {
    if (memo === undefined) return;
    if (!isCopied) noteVariable(state, index, memo);
    else if (patches !== undefined) patches[index] = isPatched ? NO_CHANGE : UNSET;
    if (!isCopied || !isPatched) noteVariable(context.now, index, memo);
  };
  const isUnchanged = (index: number): boolean => {
    const name = context.run.spec.variables[index]?.name;
    if (from[index] === UNSET) throw fault("unassigned", term.expr.span, `\`${name}\` is read before it has a value`);
    try {
      return equal(context.run.heap, to[index] as Value, from[index] as Value);
    } catch (error) {
      throw located(error, context.run, term.expr.span);
    }
  };
  return () => {
    let copied = 0;
    let isPossible = true;
    for (let at = 0; at < indices.length && isPossible; at++) {
      const index = indices[at] as number;
      if (memo?.isOn === true) note(index, to[index] === UNSET);
      if (to[index] !== UNSET || from[index] === UNSET) isPossible = isUnchanged(index);
      else {
        to[index] = from[index] as Value;
        copied |= 1 << at;
      }
    }
    const goesOn = !isPossible || rest();
    for (let at = 0; copied !== 0; at++, copied >>= 1) if ((copied & 1) === 1) to[indices[at] as number] = UNSET;
    return goesOn;
  };
}

/** Returns the error of an assignment whose value has an infinite part. */
export function notStorable(run: Runtime, value: Value, assignment: Expr): EvaluationFault {
  if (hasTooLargeDomain(run.heap, value))
    return faultAtLimit("limit", assignment.span, `${brief(run.heap, value)} is too large to build`);
  const message = `a variable cannot hold ${brief(run.heap, value)}, which has an infinite part`;
  return fault("limit", assignment.span, message + adviceOn(assignment, run));
}

/** Names an infinite set of numbers that a model can replace. The domains of functions come first. */
function adviceOn(assignment: Expr, { spec }: Runtime): string {
  const reached = [...reachedFrom([assignment])];
  const domains = reached.flatMap((expr) => (expr.kind === "function" ? setsOf(expr.binders) : []));
  for (const expr of [...reachedFrom(domains), ...reached]) {
    const body = bodyOf(expr);
    if (body === undefined || expr.kind !== "call" || expr.args.length > 0) continue;
    const { name } = expr.target;
    const isStandard = isInfinite(expr);
    if (spec.names.get(name) !== expr.target || !(isStandard || isInfinite(body))) continue;
    const meaning = isStandard ? "" : `\`${name}\` is \`${spec.source.slice(body.span).replace(/\s+/g, " ")}\`. `;
    const remedies = `pass \`--const '${name}=0..2'\`, or write \`${name} <- …\` in the configuration`;
    return `. ${meaning}To check a finite part, ${remedies}`;
  }
  return "";
}

function isInfinite(set: Expr): boolean {
  if (set.kind === "filter") return setsOf([set.binder]).some(isInfinite);
  if (set.kind === "binary" && set.operator === "union") return isInfinite(set.left) || isInfinite(set.right);
  if (set.kind === "binary" && set.operator === "difference") return isInfinite(set.left);
  return ["Nat", "Int"].includes(nativeNameOf(set) ?? "");
}
