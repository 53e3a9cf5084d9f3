import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { CrashRepair } from "../../../core/contracts/crash-caveat.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { asWritten, type Model } from "../../../core/language/model.js";
import { toOneLine } from "../../../core/language/quote.js";
import type { Action, Expr, Process } from "../../../core/model/ir.js";
import { targetsIn } from "../../../core/model/visit.js";

/* A *false end* is a state without an enabled step in which all processes are done, but `done when` is false. */

const NAME = "Finished";

/** A model with the steps of the original. Each stop at which its `done when` is false is a deadlock. */
export interface EndVariant {
  readonly model: Outline;
  /** Of the `done when`. */
  readonly span: Span;
  /** Adds a claim that forbids such a stop. */
  readonly repair: CrashRepair;
}

/** Returns undefined if the text rules out a false end. */
export function endVariant(model: Model): EndVariant | undefined {
  const written = asWritten(model);
  const { processes, done, source } = written;
  const declaration = model.tree.spec.declarations.find(({ kind }) => kind === "done");
  if (!declaration || !done || processes.length === 0 || isTrueAtEnd(done, written)) return undefined;
  const { members } = programOf(model);
  if (processes.some((each, index) => present(members[index]).length > 0 && !mayEnd(each))) return undefined;
  const { span } = declaration;
  let name = NAME;
  for (let count = 2; source.allText.includes(name); count++) name = `${NAME}${count}`;
  const claim = claimOf(name, toOneLine(source.slice(span)).replace(/^done when ?/, ""), model);
  const listing =
    model.chosen?.expectations.length || model.chosen?.proofs?.length ? `, and list ${name} in the model` : "";
  const advice = `If the real system must not end like this, add \`${claim}\`${listing}.`;
  const edits = [{ span: { start: source.text.length, end: source.text.length }, text: `\n${claim}\n` }];
  const variant: Model = { ...model, isDoneRequired: true };
  return { model: variant, span, repair: { advice, edits } };
}

/** True if the form of a condition shows that it holds whenever all processes are done. */
function isTrueAtEnd(expr: Expr, model: Model): boolean {
  if (expr.kind === "at") return expr.labels.includes(present(model.processes[expr.process]).labels.length - 1);
  if (expr.kind === "quantifier") return expr.quantifier === "forall" && isTrueAtEnd(expr.body, model);
  if (expr.kind === "and") return isTrueAtEnd(expr.left, model) && isTrueAtEnd(expr.right, model);
  if (expr.kind === "or") return isTrueAtEnd(expr.left, model) || isTrueAtEnd(expr.right, model);
  return expr.kind === "literal" && expr.value === true;
}

function mayEnd({ labels }: Process): boolean {
  return labels.some(({ body }) => targetsIn(body).includes(labels.length - 1));
}

function claimOf(name: string, condition: string, model: Model): string {
  const { processes, actions, channels } = asWritten(model);
  // No invariant can test whether a message can be lost, or under `memory` whether an action is enabled.
  if (channels.some(({ lossy }) => lossy) || (model.memory && actions.length > 0))
    return `always possible ${name}: ${condition}`;
  const premises = [
    ...processes.map((process) => allDoneText(process, model)),
    ...actions.map(disabledText),
    ...(model.memory ? ["flushed"] : []),
  ];
  return `invariant ${name}: ${premises.join(" and ")} => (${condition})`;
}

function allDoneText({ name, parameter, set }: Process, { source }: Model): string {
  if (parameter === undefined) return `${name} at done`;
  const members = toOneLine(source.slice(present(set).span));
  return `(forall ${parameter.name} in ${members}: ${name}(${parameter.name}) at done)`;
}

function disabledText({ name, parameters }: Action): string {
  const any = parameters.flatMap(({ patterns }) => patterns.map(() => "_"));
  return `not enabled ${name}${any.length === 0 ? "" : `(${any.join(", ")})`}`;
}
