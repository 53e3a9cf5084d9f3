import { present } from "../../../core/base/present.js";
import { expressionText } from "../../../core/contracts/datum-text.js";
import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { catchFault } from "../../../core/contracts/transition-system.js";
import { forEachChoice, matches } from "../../../core/interpreter/semantics/binders.js";
import { evaluate, holds } from "../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { withinWork } from "../../../core/interpreter/semantics/work.js";
import type { Model } from "../../../core/language/model.js";
import { quoteOnOneLine } from "../../../core/language/quote.js";
import type { Expr } from "../../../core/model/ir.js";
import { fromDatum, toDatum } from "../../../core/model/values/datum.js";
import type { Value } from "../../../core/model/values/value.js";
import { namesOfBinders } from "../../../core/model/visit.js";
import { next, not, type Scope } from "./rule/formulas.js";
import { Names } from "./rule/names.js";
import { argumentOf, blockOf, type Demand } from "./rule/rule.js";

const MAX_WORK = 20_000_000;

export interface Flaw {
  readonly flaw: string;
  readonly advice: string;
}

/**
 * Says how the last step or state of a trace breaks a premise. Returns undefined if the interpreter finds no flaw.
 *
 * @param model has the premise among its claims, and the constants of the trace
 */
export function explainFlaw(model: Model, name: string, { states }: Trace): Flaw | undefined {
  const { premiseOf, kind } = present(model.claims.find((each) => each.name === name));
  const names = new Names(model.bindings);
  const premise = present(argumentOf(model, present(premiseOf), names).premises.find((each) => each.name === name));
  const [before, after] = states
    .slice(kind === "invariant" ? -1 : -2)
    .map(({ values }) => model.variables.map(({ type }, slot) => fromDatum(present(values[slot]), type)));
  const frame = new Frame(programOf(model), before, undefined, after);
  const step = states.at(-1)?.step;
  const hasWhile = blockOf(present(premiseOf), model)?.wait !== undefined;
  const explain = (): Flaw | undefined => {
    const scopesOf = (demand: Demand) => [...premise.scopes, ...demand.scopes, { given: not(demand.condition) }];
    const broken = premise.demands.find((demand) =>
      findCase(
        scopesOf(demand).map((each) => separate(each, names)),
        frame,
      ),
    );
    if (broken === undefined) return undefined;
    const bound = scopesOf(broken).flatMap((scope) => ("binders" in scope ? namesOfBinders(scope.binders) : []));
    const distinct = bound.filter((binding, at) => bound.findIndex((each) => each.name === binding.name) === at);
    const values = distinct.map((binding) => `${binding.name} = ${print(frame.lookUp(binding))}`);
    const { flaw, advice } = describe(broken, { frame, model, step: step ? nameOf(step) : "", hasWhile });
    return { flaw: values.length === 0 ? flaw : `${flaw}, for ${values.join(", ")}`, advice };
  };
  return withinWork(MAX_WORK, () =>
    catchFault(explain, ({ message }) => ({
      flaw: `it or an earlier line cannot be evaluated: ${message}`,
      advice: "Guard the expression with `if` or `and`, so that it has a value in every state.",
    })),
  );
}

/** Evaluating a condition must not change the names around it. */
function separate(scope: Scope, names: Names): Scope {
  return "given" in scope ? { given: names.unique(scope.given) } : scope;
}

/** True if all conditions hold for some choice of the names. The frame then has that choice. */
function findCase([scope, ...inner]: readonly Scope[], frame: Frame): boolean {
  if (scope === undefined) return true;
  if ("binders" in scope) return !forEachChoice(scope.binders, frame, () => !findCase(inner, frame));
  if ("given" in scope) return holds(scope.given, frame) && findCase(inner, frame);
  return matches(scope.pattern, evaluate(scope.value, frame), frame) && findCase(inner, frame);
}

function nameOf({ kind, name, arguments: values, from, isCrash }: TraceStep): string {
  if (kind === "lose") return `a loss in \`${name}\``;
  const actor = values.length === 0 ? name : `${name}(${values.map((value) => expressionText(value)).join(", ")})`;
  if (isCrash) return `a crash of \`${actor}\``;
  return kind === "label" ? `the step \`${from}\` of \`${actor}\`` : `\`${actor}\``;
}

function print(value: Value): string {
  return expressionText(toDatum(value));
}

interface Context {
  readonly frame: Frame;
  readonly model: Model;
  readonly step: string;
  readonly hasWhile: boolean;
}

const EARLIER_MEASURE = "Put a `decreases` line above this one, with a measure that this step lowers.";

function describe({ kind, subject }: Demand, context: Context): Flaw {
  const { step, model, frame, hasWhile } = context;
  const quoted = subject && `\`${quoteOnOneLine(subject.span, model)}\``;
  switch (kind) {
    case "begins":
      return {
        flaw: `the wait can begin where ${quoted} is false`,
        advice: "Widen the condition of `while`, so that it is true from the first state of the wait on.",
      };
    case "waits":
      return {
        flaw: `${step} makes ${quoted} false before the goal is reached`,
        advice: hasWhile
          ? "Widen the condition of `while`, so that it stays true until the goal."
          : "Begin the block with a `while` line, whose condition stays true until the goal.",
      };
    case "measure":
      return describeRise(present(subject), context);
    case "set":
    case "argument": {
      const [from, to] = [present(subject), next(present(subject))].map((each) => print(evaluate(each, frame)));
      return {
        flaw: `${step} changes the ${kind} ${quoted} from ${from} to ${to}`,
        advice: `The ${kind} has to stay the same. ${EARLIER_MEASURE}`,
      };
    }
    case "idle":
      return {
        flaw: `${step} is helpful, but it lowers no measure above this line`,
        advice:
          `${EARLIER_MEASURE} If it enables another fair step, put the \`helpful\` line of that one above. ` +
          "If it only spins, exclude it with `when`.",
      };
    case "chosen": {
      const effect = quoted ? `makes ${quoted} false` : "changes which step is meant";
      return {
        flaw: `${step} ${effect} before the helpful step is taken`,
        advice: `A helpful step has to stay helpful until it is taken. ${EARLIER_MEASURE}`,
      };
    }
    case "enabled":
      return {
        flaw: `${step} disables the helpful step before it is taken`,
        advice: `Weak fairness forces only a step that stays enabled. ${EARLIER_MEASURE}`,
      };
    case "moves":
      return {
        flaw: "no step is enabled, and the spec is not done",
        advice: "If it may stop there, say so with `done when`.",
      };
    default:
      return {
        flaw: `${quoted} is false, and no helpful step can change the state`,
        advice: "Add a `helpful` line for a fair step that is enabled in the last state.",
      };
  }
}

function describeRise(measure: Expr, { step, frame }: Context): Flaw {
  const [from, to] = [evaluate(measure, frame), evaluate(next(measure), frame)];
  const change = `from ${print(from)} to ${print(to)}`;
  if (typeof from === "number" && typeof to === "number" && to < from)
    return {
      flaw: `${step} lowers this measure ${change}, which is below 0`,
      advice: "A measure without a floor could fall for ever. Add an amount that keeps it at 0 or more.",
    };
  return {
    flaw:
      measure.type.kind === "set"
        ? `${step} adds to this set: it goes ${change}`
        : `${step} raises this measure ${change}`,
    advice: "Change the measure, or put one above it that this step lowers.",
  };
}
