import type { AssumedFairness } from "../../core/contracts/assumed.js";
import { valueIn } from "../engine/explain/parts.js";
import { isGenerated, oneLine } from "../engine/explain/text.js";
import { type Conjunct, calledDefinition, isConstant } from "../engine/terms.js";
import { type Evaluator, part, type Term } from "../evaluate/index.js";
import { argumentOf } from "../evaluate/unfold.js";
import { brief } from "../values/index.js";

/**
 * Names the action of a conjunct `WF_v(A)` or `SF_v(A)`; undefined for any other. Examples: `Send(1)`, and
 * `<<Send(1)>>_x` if the subscript leaves variables out.
 */
export function groupName(evaluator: Evaluator, { term, bindings }: Conjunct): string | undefined {
  const { expr } = term;
  if (expr.kind !== "fairness") return undefined;
  const action = argumentOf(part(term, expr.action));
  const subscript = argumentOf(part(term, expr.subscript));
  const calls = callsText(evaluator, action) ?? exemptedText(evaluator, action);
  const text = calls ?? oneLine(evaluator, action.expr);
  const isWhole = evaluator.uses(subscript).size === evaluator.spec.variables.length;
  const name = isWhole ? text : `<<${text}>>_${oneLine(evaluator, subscript.expr)}`;
  const values = bindings.map((each) => `${each.name} = ${brief(evaluator.heap, each.value)}`);
  return calls !== undefined || values.length === 0 ? name : `${name} with ${values.join(", ")}`;
}

/** Describes a temporal conjunct of a specification as written, without the values of its names. */
export function declaredFairnessOf(evaluator: Evaluator, { term, call }: Conjunct): AssumedFairness {
  const { expr } = term;
  const place = call === undefined ? "" : ` in ${oneLine(evaluator, call)}`;
  if (expr.kind !== "fairness") return { name: oneLine(evaluator, expr) + place };
  const action = argumentOf(part(term, expr.action));
  const name = exemptedText(evaluator, action, writtenText) ?? writtenText(evaluator, action);
  return { strength: expr.strength, name: name + place };
}

/** A process or label of PlusCal has its name alone. */
function writtenText(evaluator: Evaluator, term: Term): string {
  const name = isGenerated(evaluator, term.expr) ? calledDefinition(term)?.name : undefined;
  return name ?? oneLine(evaluator, term.expr);
}

/** `P(1) outside ncs` for the fairness of a PlusCal process with the label `ncs:-`. */
function exemptedText(evaluator: Evaluator, term: Term, nameOf = callsText): string | undefined {
  const [guard, call, other] = term.expr.kind === "and" ? term.expr.items : [];
  if (guard === undefined || call === undefined || other !== undefined) return undefined;
  const [, labels] =
    /^\(?pc\[[^\]]*\] (?:# |\\notin \{)("\w+"(?:, "\w+")*)\}?\)?$/.exec(oneLine(evaluator, guard)) ?? [];
  const name = isGenerated(evaluator, guard) ? nameOf(evaluator, part(term, call)) : undefined;
  return labels && name && `${name} outside ${labels.replaceAll('"', "").replaceAll(", ", "/")}`;
}

/** Returns a disjunction of calls with the values of their arguments; undefined for any other action. */
function callsText(evaluator: Evaluator, term: Term): string | undefined {
  const { expr } = term;
  if (expr.kind === "or") {
    const texts = expr.items.map((item) => callsText(evaluator, part(term, item)));
    return texts.includes(undefined) ? undefined : texts.join(" \\/ ");
  }
  const name = calledDefinition(term)?.name;
  if (name === undefined || expr.kind !== "call") return undefined;
  const args = expr.args.map((each) => {
    const argument = part(term, each);
    const value = each.kind !== "lambda" && isConstant(evaluator, argument) ? valueIn(evaluator, argument) : undefined;
    return value === undefined ? undefined : brief(evaluator.heap, value);
  });
  if (args.includes(undefined)) return undefined;
  return args.length === 0 ? name : `${name}(${args.join(", ")})`;
}
