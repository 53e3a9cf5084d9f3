import type { Diagnostic } from "../../core/base/diagnostic.js";
import { Source } from "../../core/base/source.js";
import { expressionText } from "../../core/contracts/datum-text.js";
import { interpret } from "../../core/interpreter/engine.js";
import { State } from "../../core/interpreter/semantics/frame.js";
import type { Model } from "../../core/language/model.js";
import type { ModelDeclaration } from "../../core/language/syntax/ast.js";
import { parseExpression } from "../../core/language/syntax/parse.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { wordsIn } from "./declarations.js";
import * as errors from "./errors.js";
import type { Case, Lab, Trial } from "./lab.js";
import { type Mark, marksIn } from "./marks.js";

/* `// @each Places in 1..40` gives a hidden model or a test one case for each value. */

export const EACH = /^(\S+)\s+in\s+(.+)$/;

const MAX_CASES = 1000;

/** Returns the combinations of the `@each` marks above a declaration. The sets are evaluated in `model`. */
export function readCases(lab: Lab, trial: Trial, model: Model): readonly Case[] | Diagnostic {
  const { declarations, name } = lab.spec;
  const after = (declarations[declarations.indexOf(trial) - 1] ?? name).span.end;
  const marks = marksIn(lab.source.text).filter(
    ({ word, span }) => word === "each" && after < span.start && span.start < trial.span.start,
  );
  let cases: readonly Case[] = [[]];
  for (const mark of marks) {
    const values = readValues(lab, mark, model, MAX_CASES / cases.length);
    if (typeof values === "string") return errors.misplacedMark(mark.span, values);
    cases = cases.flatMap((before) => values.map((value) => [...before, value]));
  }
  return cases;
}

/** Returns the values of one mark, or the message of its error. */
function readValues({ spec, hidden, exercises, source }: Lab, mark: Mark, model: Model, most: number): Case | string {
  const [, name = "", set = ""] = EACH.exec(mark.rest.trim().normalize()) ?? [];
  const constant = declarationsOf(spec.declarations, "const").find((d) => d.name.text === name);
  if (constant === undefined || hidden.includes(constant) || exercises.some((each) => each.declaration === constant))
    return `\`${name}\` is not a constant that the handout gives`;
  const isConstant = (word: string): boolean =>
    !spec.declarations.some((d) => "name" in d && d.name.text === word && !["const", "type", "model"].includes(d.kind));
  if (!wordsIn(source, { start: mark.span.end - mark.rest.length, end: mark.span.end }).every(isConstant))
    return "the set of `@each` can use only constants and types";
  const query = interpret(model, []).query(set, "value");
  if ("diagnostics" in query) return `the set of \`@each\` has an error: ${query.diagnostics[0]?.message}`;
  const result = query.valueIn(new State([]));
  if ("fault" in result) return `the set of \`@each\` has an error: ${result.fault.message}`;
  const elements = typeof result.value === "object" && result.value && "set" in result.value ? result.value.set : [];
  if (elements.length === 0 || elements.length > most)
    return `\`@each\` needs a set, for 1 to ${MAX_CASES} cases in all`;
  const values = elements.map(expressionText).flatMap((text) => {
    const { expr } = parseExpression(new Source("", text), spec);
    return expr === undefined ? [] : [{ name: { text: name, span: expr.span }, value: expr, text }];
  });
  return values.length === elements.length ? values : "the values of `@each` cannot be symmetric";
}

/** Returns a case as the option `constants` of a compiler. */
export function constantsOf(values: Case): Readonly<Record<string, string>> {
  return Object.fromEntries(values.map(({ name, text }) => [name.text, text]));
}

/** Returns ` with Places = 5`, or nothing for a case without values. */
export function formatWith(values: Case): string {
  return values.length === 0 ? "" : ` with ${values.map(({ name, text }) => `${name.text} = ${text}`).join(", ")}`;
}

/** Returns a model without expectations. Its name has a blank, so no spec declares it. */
export function modelOf(constants: Case): ModelDeclaration {
  const span = { start: 0, end: 0 };
  const name = { text: `a test${formatWith(constants)}`, span };
  return { kind: "model", name, doc: undefined, constants, expectations: [], span };
}
