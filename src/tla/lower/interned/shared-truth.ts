import { present } from "../../../core/base/present.js";
import type { Cell } from "../../evaluate/context.js";
import type { Term } from "../../evaluate/index.js";
import type { Binding } from "../../evaluate/scope.js";
import type { Value } from "../../values/index.js";
import type { Frame } from "./frame.js";
import { truthOf } from "./runtime/nodes.js";
import { later, type Word } from "./runtime/words.js";

/** Compiles a predicate so that its instances, like those of `\A m \in M : WF_v(Receive(m))`, share their code. */
export function sharedTruth(term: Term, frame: Frame): Word {
  const { expr, scope } = term;
  if (scope.isInLet || frame.isFixed(term)) return frame.truth(term);
  const bound = [...frame.context.run.analysis.of(expr).free.keys()].flatMap((name) => {
    const value = name.kind === "parameter" ? boundValue(scope.get(name)) : undefined;
    return name.kind === "parameter" && value !== undefined ? [{ name, value }] : [];
  });
  if (bound.length === 0) return frame.truth(term);
  const termWith = (cells: readonly Cell[]): Term => ({
    expr,
    scope: scope.with(bound.map(({ name }, at) => [name, { kind: "cell", cell: present(cells[at]) }])),
  });
  const values = bound.map(({ value }) => later(() => frame.constant(value)));
  return truthOf(frame.procedure(termWith, values));
}

function boundValue(binding: Binding): Value | undefined {
  if (binding.kind !== "term") return binding.kind === "value" ? binding.value : undefined;
  const { expr, scope } = binding.term;
  const isName = expr.kind === "call" && expr.args.length === 0;
  return isName && expr.target.kind === "parameter" ? boundValue(scope.get(expr.target)) : undefined;
}
