import { present } from "../../../core/base/present.js";
import type { Model } from "../../../core/language/model.js";
import { quoteOnOneLine } from "../../../core/language/quote.js";
import { declarationsOf } from "../../../core/language/syntax/visit.js";
import type { ExprNode } from "../../../core/model/ir.js";
import { namesOfBinders } from "../../../core/model/visit.js";
import { fairSourcesOf, headOf } from "./rule/fairness.js";
import { labelsAfter } from "./rule/labels.js";

/** Returns a block to start from. It ranks the labels as they are written, and calls each fair step helpful. */
export function draftOf(model: Model, property: string): string {
  const rename = renamerFor(property, model);
  const line = (word: string, binders: readonly string[], text: string): string =>
    word + rename(`${binders.length === 0 ? "" : `(${binders.join(", ")})`}: ${text}`);
  const rankings = declarationsOf(model.tree.spec.declarations, "process").flatMap((declaration, index) => {
    const { binders, text } = headOf(declaration, model);
    const labels = present(model.processes[index]).labels.map(({ name }) => name);
    const listed = labels.length > 2 ? labels.slice(0, -1) : labels;
    return `${line("decreases", binders, text)} at ${listed.join(" > ")}`;
  });
  const helpful = new Set(fairSourcesOf(model).map(({ binders, text }) => line("helpful", binders, text)));
  const lines = [
    ...waitFor(property, model),
    "// decreases: a number, a set or a condition that never rises during the wait",
    ...rankings,
    ...(helpful.size > 0
      ? helpful
      : ["// helpful: a `fair` action or process, which the real system must eventually run"]),
  ];
  return [`progress ${property} {`, ...lines.map((each) => `  ${each}`), "}", ""].join("\n");
}

/** Returns a `while` line if a process waits to reach a label, and passes others on its way. */
function waitFor(property: string, model: Model): readonly string[] {
  let formula = model.claims.find(({ name }) => name === property)?.predicate;
  while (formula?.kind === "quantifier") formula = formula.body;
  if (formula?.kind !== "leadsTo" && formula?.kind !== "eventually") return [];
  const [from, goal] = formula.kind === "leadsTo" ? [formula.left, formula.right] : [undefined, formula.operand];
  if (goal.kind !== "at") return [];
  const process = present(model.processes[goal.process]);
  const memberOf = ({ instance }: ExprNode<"at">) => (instance ? `(${quoteOnOneLine(instance.span, model)})` : "");
  if (from && (from.kind !== "at" || from.process !== goal.process || memberOf(from) !== memberOf(goal))) return [];
  const passed = labelsAfter(process, from?.labels ?? [0], goal.labels).map((label) => process.labels[label]?.name);
  return passed.length === from?.labels.length
    ? []
    : [`while ${process.name}${memberOf(goal)} at {${passed.join(", ")}}`];
}

/** A line cannot bind a name that the property binds. The function replaces these by names that the spec lacks. */
function renamerFor(property: string, { claims, source }: Model): (text: string) => string {
  const words = /(?<![\w.])[A-Za-z_]\w*/g;
  const used = new Set(
    [source, ...source.others.map((each) => each.source)].flatMap(({ text }) => text.match(words) ?? []),
  );
  const renamed = new Map<string, string>();
  let formula = claims.find(({ name }) => name === property)?.predicate;
  for (; formula?.kind === "quantifier"; formula = formula.body) {
    for (const { name } of namesOfBinders(formula.binders)) {
      let free = [..."kpqmuvw"].find((letter) => !used.has(letter)) ?? name;
      for (let number = 2; used.has(free); number++) free = `${name}${number}`;
      used.add(free);
      renamed.set(name, free);
    }
  }
  return (text) => text.replace(words, (word) => renamed.get(word) ?? word);
}
