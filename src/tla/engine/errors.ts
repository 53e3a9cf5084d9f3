import { withCause } from "../../core/base/cause.js";
import { UNKNOWN_TLA_CLAIM } from "../../core/base/claims.js";
import {
  type Diagnostic,
  error,
  joinCode,
  type Note,
  suggestionHint,
  warning,
  withAdvice,
} from "../../core/base/diagnostic.js";
import { isInside, type Span } from "../../core/base/source.js";
import { notationOf } from "../../core/contracts/notation.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import type { Named, Spec } from "../core.js";
import { describeMixture, type Mixture } from "../evaluate/index.js";

const LEVELS = ["a constant", "a state predicate", "an action", "a temporal formula"];

const FORM = "a specification has the form `Init /\\ [][Next]_vars /\\ Fairness`";

export function wrongLevel({ name, expr, span }: Named, section: string, found: number, most: number): Diagnostic {
  const message = `\`${section}\` needs ${LEVELS[most]}, but \`${name}\` is ${LEVELS[found]}`;
  const refusal = error("E1001", expr.span, message, { notes: [{ message: `\`${name}\` is defined here`, span }] });
  return section === "INVARIANT" ? withCause(refusal, "level of invariant") : refusal;
}

export function unknownClaim(name: string, { names }: Spec): Diagnostic {
  const definitions = [...names].flatMap(([each, { kind }]) => (kind === "definition" ? [each] : []));
  const hint = suggestionHint(name, [...definitions, "deadlock"]) ?? "name a definition of the module, or `deadlock`";
  const message = `the spec has no claim \`${name}\``;
  return withAdvice({ code: UNKNOWN_TLA_CLAIM, severity: "error", message, notes: [], subject: name }, { hint });
}

export function actionAsConjunct(span: Span, name: string): Diagnostic {
  return error("E1001", span, `this conjunct of \`${name}\` is an action, not a temporal formula`, {
    hint: "to say that every step satisfies the action `A`, write `[][A]_vars`",
  });
}

export function missingInSpecification({ name, span }: Named, what: string): Diagnostic {
  return error("E1002", span, `the specification \`${name}\` has no ${what}`, { hint: FORM });
}

export function secondNext(span: Span, first: Span): Diagnostic {
  return error("E1002", span, "the specification has a second next-state action", {
    hint: "join both actions in one `[][Next]_vars`",
    notes: [{ message: "the first one is here", span: first }],
  });
}

export function invariantInSpecification(span: Span): Diagnostic {
  const message = "a specification cannot have a conjunct `[]P` with a state predicate `P`";
  const hint = "conjoin `P` to the initial predicate, and `P'` to the next-state action";
  return withCause(error("E1002", span, message, { hint }), "invariant in specification");
}

/** `what` is in backquotes. */
export function unsupported(span: Span, what: string): Diagnostic {
  return error("E1003", span, `${what} is not supported`);
}

export function mixedVariables(mixture: Mixture): Diagnostic {
  return error("E1007", mixture.span, describeMixture(mixture), {
    notes: [{ message: `\`${mixture.own.name}\` is declared here`, span: mixture.own.span }],
    hint: "write the condition outside the instance, or replace each variable of the instance by a variable of its own",
  });
}

export function incompleteSubscript(span: Span, missing: readonly string[]): Diagnostic {
  const them = missing.length === 1 ? "it" : "them";
  return warning("W0305", span, `the subscript of the next-state action lacks ${joinCode(missing)}`, {
    hint: `add ${them}: the specification allows steps that change only ${them}, but these are not checked`,
  });
}

export function queryOfSteps(span: Span, level: number): Diagnostic {
  return error("E1001", span, `an expression about one state is needed here, but this is ${LEVELS[level]}`);
}

/** `fault` has the false part and its values. */
export function falseAssumption({ name, expr, span }: Named, fault: Fault): Diagnostic {
  const isNamed = !isInside(span, expr.span);
  const whole = isInside(fault.span, expr.span) ? [] : [{ message: "the assumption is here", span: expr.span }];
  return error("E1004", fault.span, isNamed ? `the assumption \`${name}\` is false` : "an assumption is false", {
    notes: [...valueNotes(fault), ...whole],
  });
}

export function errorInAssumption(fault: Fault): Diagnostic {
  const message = `an assumption cannot be evaluated: ${fault.message}`;
  return error("E1005", fault.span, message, { notes: valueNotes(fault) });
}

const MAX_VALUE_LENGTH = 200;

function valueNotes({ parts }: Fault): readonly Note[] {
  const notation = notationOf("tla");
  return parts.map(({ text, value }) => ({ message: `\`${text}\` is ${notation.text(value, MAX_VALUE_LENGTH)}` }));
}
