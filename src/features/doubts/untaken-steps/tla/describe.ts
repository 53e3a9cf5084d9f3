import { present } from "../../../../core/base/present.js";
import { type Arm, quoteStart } from "../../../../core/contracts/arms.js";
import type { Expr } from "../../../../tla/core.js";
import { isGenerated, oneLine } from "../../../../tla/engine/explain/text.js";
import { armsOf, type Evaluator } from "../../../../tla/evaluate/index.js";

/** Returns undefined for an arm that only a translation of PlusCal has. */
export function describeArm(evaluator: Evaluator, fork: Expr, index: number): Arm | undefined {
  const arm = present(armsOf(fork)[index]);
  if (isGenerated(evaluator, fork)) return describeInAlgorithm(evaluator, fork, arm, index);
  const quote = (expr: Expr, before = ""): string =>
    quoteStart(before + oneLine(evaluator, expr).replace(/^(\/\\|\\\/) /, ""));
  const placed = (phrase: string, { span } = arm): Arm => ({ phrase, span: evaluator.spec.source.origin(span) });
  if (fork.kind === "if") return placed(`the \`${index === 0 ? "THEN" : "ELSE"}\` of ${quote(fork.condition, "IF ")}`);
  if (fork.kind !== "case") return placed(`the disjunct ${quote(arm)}`);
  const guard = fork.arms[index]?.guard;
  return placed(`the arm ${guard ? quote(guard) : "`OTHER`"} of a \`CASE\``, guard);
}

function describeInAlgorithm({ spec: { source } }: Evaluator, fork: Expr, arm: Expr, index: number): Arm | undefined {
  const head = source.origin(fork.span);
  const text = source.slice(head);
  const keyword = /^(if|elsif|while|either)\b/.exec(text)?.[0];
  const { start } = (arm.kind === "and" ? present(arm.items[0]) : arm).span;
  const first = source.origins.find((each) => fork.span.start < each.start && each.start <= start && start < each.end);
  // A missing `else` has no statement. Nor has a branch that begins with a label, which gets a finding.
  if (keyword === undefined || first === undefined || (keyword === "while" && index > 0)) return undefined;
  // The statements of a macro come before its call.
  const span = first.source.start > head.start ? first.source : head;
  if (fork.kind === "or")
    return keyword === "either" ? { phrase: `branch ${index + 1} of an \`either\``, span } : undefined;
  if (index > 0) return { phrase: `the \`else\` of ${quoteStart(text)}`, span };
  return { phrase: `the ${keyword === "while" ? "body of" : "branch"} ${quoteStart(text)}`, span: head };
}
