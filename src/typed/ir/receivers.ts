import type { Block, Expr, Model, Process } from "./ir.js";
import { statementsIn } from "./visit.js";

/** Adds the receivers that the text determines. Only diagrams use them. */
export function withReceivers<M extends Model>(model: M): M {
  // Undefined stands for a `receive` that several participants could run.
  const found = model.channels.map(() => new Set<Process | undefined>());
  const visit = (body: Block, process: Process | undefined): void => {
    for (const each of statementsIn(body))
      if (each.kind === "receive") found[each.channel]?.add(process && isOwn(each.key, process) ? process : undefined);
  };
  for (const { body } of model.actions) visit(body, undefined);
  for (const process of model.processes) {
    const isRenamed = process.labels.some(({ by }) => by !== undefined);
    for (const { body } of process.labels) visit(body, isRenamed ? undefined : process);
  }
  const receivers = model.channels.flatMap(({ name }, at) => {
    const [process, ...others] = found[at] ?? [];
    if (process === undefined || others.length > 0) return [];
    return [{ channel: name, process: process.name, isByKey: process.parameter !== undefined }];
  });
  return receivers.length === 0 ? model : { ...model, receivers };
}

/** True for `receive m from c` in a single process, and for `receive m from c[i]` in `P(i)`. */
function isOwn(key: Expr | undefined, { parameter }: Process): boolean {
  if (parameter === undefined) return key === undefined;
  return key?.kind === "binding" && key.binding.number === parameter.number;
}
