import { joinCode } from "../../../core/base/diagnostic.js";
import type { Warning } from "../../../core/base/warning.js";
import { UNSET } from "../../values/index.js";
import { traverse } from "../children.js";
import { type Context, fault, type Step } from "../context.js";
import { is, part, type Term, type TermOf } from "../scope.js";
import { Level } from "../summary.js";
import { argumentOf, placeOf, primed } from "../unfold.js";

/*
 * If `A` gives a variable of `v` no value, `ENABLED <<A>>_v` is true even where `A` only stutters. Fairness then
 * demands a step that `Next` does not have, and excludes the behaviours that stay there. TLC stops with an error.
 */

/** These need not evaluate all their operands. */
const LAZY: ReadonlySet<string> = new Set(["if", "case", "and", "or", "forall", "exists"]);

interface SubscriptVariable {
  readonly name: string;
  /** Its index in the next state. */
  readonly index: number;
}

/** Returns the variables that a subscript reads in the next state, whatever their values are. */
export function variablesOfSubscript(subscript: Term, context: Context): readonly SubscriptVariable[] {
  const after = primed(context);
  const found = new Map<number, SubscriptVariable>();
  traverse(subscript, context.run, (term) => {
    const index = after && placeOf(term, after)?.index;
    if (index === undefined)
      return !LAZY.has(term.expr.kind) && context.run.analysis.facts(term).level > Level.constant;
    if (is(term, "call")) found.set(index, { name: term.expr.target.name, index });
    return false;
  });
  return [...found.values()].sort((one, other) => one.index - other.index);
}

/** Returns the code that follows a solution of the action of `angle`. It may warn, and goes on with `rest`. */
export function withOmissionWarning(angle: TermOf<"angle">, context: Context, rest: Step): Step {
  const { run, next } = context;
  const variables = variablesOfSubscript(part(angle, angle.expr.subscript), context);
  const isOmitted = ({ index }: SubscriptVariable): boolean => next?.values[index] === UNSET;
  let warning: Warning | undefined;
  return () => {
    if (variables.some(isOmitted)) {
      warning ??= omissionWarning(angle, variables.filter(isOmitted), context);
      run.warn(warning);
    }
    return rest();
  };
}

/**
 * The repair leaves the action's definition alone. A caller may assign the variable, and `UNCHANGED` would then remove
 * that step. A smaller subscript only weakens fairness, so it comes first.
 */
function omissionWarning(angle: TermOf<"angle">, omitted: readonly SubscriptVariable[], context: Context): Warning {
  const { span } = argumentOf(part(angle, angle.expr.action)).expr;
  const action = context.run.spec.source.slice(span).replace(/\s+/g, " ");
  const variables = omitted.map(({ name }) => name);
  const others = namesOfTuple(part(angle, angle.expr.subscript), context).filter((name) => !variables.includes(name));
  const tuple = others.length === 1 ? others[0] : `<<${others.join(", ")}>>`;
  const example = others.length > 0 ? `, such as \`${tuple}\`` : "";
  const problem = `\`${action}\` gives ${joinCode(variables.map((name) => `${name}'`))} no value`;
  const effect = "so it counts as enabled even where it only stutters, which can hide a violation";
  const repair =
    `only here, use a subscript without ${joinCode(variables)}${example}, ` +
    `or conjoin the action with what its step does to ${variables.length === 1 ? "that variable" : "these variables"}`;
  return { span, message: `${problem}, ${effect}; ${repair}`, omission: { action, variables } };
}

/** Returns the variables of a subscript that consists only of variables and tuples, in the root module. Or none. */
function namesOfTuple(subscript: Term, context: Context): readonly string[] {
  let isPlain = true;
  traverse(subscript, context.run, ({ expr, scope }) => {
    const isName = expr.kind === "call" && expr.args.length === 0;
    isPlain &&= scope.module === scope.module.root && (isName || expr.kind === "tuple");
    return isPlain;
  });
  return isPlain ? variablesOfSubscript(subscript, context).map(({ name }) => name) : [];
}

/** Begins with the sentence of TLC. */
export function omissionError({ span, message, omission }: Warning): Error {
  const subject = "The action formula A appearing in a WF_v(A) or SF_v(A) operator";
  const object = `the primed value of the variable ${omission?.variables[0]} occurring in the state formula v`;
  return fault("unassigned", span, `${subject} does not specify ${object}.\n${message}`);
}
