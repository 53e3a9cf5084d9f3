import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import type { NamedValue } from "../../core/contracts/result.js";
import { datumOf } from "./explain/parts.js";
import type { Machine } from "./machine.js";
import { calledDefinition, isConstant, unfolded } from "./terms.js";

/** A disjunct of the next-state action, or the initial predicate, as TLC names it. */
export interface TlcAction {
  readonly name: string;
  /** The parameters of its definition. Empty unless all have constant values. */
  readonly parameters: readonly NamedValue[];
  readonly span: Span;
  /** The name in its definition. */
  readonly head: Span;
}

/** `instance` is an index into `Machine.instances`. */
export function actionOf({ evaluator, instances }: Machine, instance: number): TlcAction {
  const { name, span, term, arguments: terms, definition } = present(instances[instance]);
  const names = definition?.parameters.filter(({ arity }) => arity === 0) ?? [];
  const isEntered = calledDefinition(term) === undefined && terms.every((each) => isConstant(evaluator, each));
  const values = isEntered ? terms.map((each) => datumOf(evaluator, each)) : [];
  const parameters = values.flatMap((value, at) => (value === undefined ? [] : { name: names[at]?.name ?? "", value }));
  return {
    name: name.slice(name.lastIndexOf("!") + 1),
    parameters: parameters.length === terms.length ? parameters : [],
    span: term.expr.span,
    head: span,
  };
}

export function initialActionOf({ evaluator, behaviour, spec }: Machine): TlcAction | undefined {
  const [first] = behaviour?.initial ?? [];
  if (first === undefined) return undefined;
  const { name, span } = calledDefinition(first) ?? present(spec.init ?? spec.specification);
  return { name, parameters: [], span: unfolded(evaluator, first).expr.span, head: span };
}
