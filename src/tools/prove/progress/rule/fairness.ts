import { present } from "../../../../core/base/present.js";
import { cover } from "../../../../core/base/source.js";
import type { Model } from "../../../../core/language/model.js";
import { quoteOnOneLine } from "../../../../core/language/quote.js";
import type * as ast from "../../../../core/language/syntax/ast.js";
import { declarationsOf } from "../../../../core/language/syntax/visit.js";
import type { FairnessGroup, StepReference } from "../../../../core/model/ir.js";

/** A fair action, a fair process, or a `fairness` declaration. */
export interface FairSource {
  readonly strength: "weak" | "strong";
  readonly steps: readonly Pick<StepReference, "kind" | "index">[];
  /** Undefined for an action or a process. */
  readonly declared: FairnessGroup | undefined;
  /** The group as a `helpful` line writes it: `Send(i, _) or Retry(i)`. */
  readonly text: string;
  /** The names in `text`, each with its set: `i in Proc`. */
  readonly binders: readonly string[];
}

export function declaredFairness({ proof, fairness }: Model): readonly FairnessGroup[] {
  return proof?.sets?.fairness ?? fairness;
}

export function fairSourcesOf(model: Model): readonly FairSource[] {
  const { declarations } = model.tree.spec;
  const own = (["action", "process"] as const).flatMap((kind) =>
    (kind === "action" ? model.actions : model.processes).flatMap(({ fairness }, index): FairSource[] => {
      if (fairness === "none") return [];
      const head = headOf(present(declarationsOf(declarations, kind)[index]), model);
      return [{ strength: fairness, steps: [{ kind, index }], declared: undefined, ...head }];
    }),
  );
  const others = declaredFairness(model).map((declared, index): FairSource => {
    const { group, binders, span } = present(declarationsOf(declarations, "fairness")[index]);
    const text = quoteOnOneLine({ start: present(group[0]).span.start, end: span.end }, model);
    return { strength: declared.strength, steps: declared.group, declared, text, binders: quoteAll(binders, model) };
  });
  return [...own, ...others];
}

/** Returns `P(i)` and `i in Proc`. */
export function headOf(declaration: ast.ActionDeclaration | ast.ProcessDeclaration, model: Model) {
  const parameters =
    declaration.kind === "action"
      ? declaration.parameters.flatMap(({ patterns, set }) => patterns.map((name) => ({ name, set })))
      : [declaration.parameter ?? []].flat();
  const names = parameters.map(({ name }, at) => (isValue(name) ? quoteOnOneLine(name.span, model) : `value${at + 1}`));
  return {
    text: declaration.name.text + (names.length === 0 ? "" : `(${names.join(", ")})`),
    binders: parameters.map(({ set }, at) => `${names[at]} in ${quoteOnOneLine(set.span, model)}`),
  };
}

/** True if the text of a pattern is also an expression for all that it matches. */
function isValue(pattern: ast.Pattern | ast.Name): boolean {
  return "text" in pattern || ("items" in pattern && pattern.items.every(isValue));
}

function quoteAll(binders: readonly ast.Binder[], model: Model): readonly string[] {
  return binders.map(({ patterns, set }) => quoteOnOneLine(cover(present(patterns[0]).span, set.span), model));
}

/** "weak fairness of each `P(i)`" */
export function describeFairness({ strength, binders, text }: FairSource): string {
  return `${strength} fairness of ${binders.length > 0 ? "each " : ""}\`${text}\``;
}
