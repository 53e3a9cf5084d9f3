import type { Reader } from "../../engine/lanes.js";
import type { Action, Block, Expr, Label, Model, Process } from "./ir.js";
import { eachStatement, statementsIn } from "./visit.js";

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
  const receivers = model.channels.flatMap(({ name }, at): NonNullable<Model["receivers"]> => {
    const [process, ...others] = found[at] ?? [];
    if (process !== undefined && others.length === 0)
      return [{ channel: name, process: process.name, isByKey: process.parameter !== undefined }];
    const readers = readersOf(at, model);
    return readers[0] === undefined ? [] : [{ channel: name, process: readers[0].lane, isByKey: false, readers }];
  });
  return receivers.length === 0 ? model : { ...model, receivers };
}

/** True for `receive m from c` in a single process, and for `receive m from c[i]` in `P(i)`. */
function isOwn(key: Expr | undefined, { parameter }: Process): boolean {
  if (parameter === undefined) return key === undefined;
  return key?.kind === "binding" && key.binding.number === parameter.number;
}

/** Returns the actions and labels that receive from a channel; none if the lane of one depends on a value. */
function readersOf(channel: number, model: Model): readonly Reader[] {
  const receives = ({ body }: Action | Label): boolean =>
    statementsIn(body).some((each) => each.kind === "receive" && each.channel === channel);
  const readerOf = ({ by, body }: Action | Label, own: string | undefined): Reader | undefined => {
    const isConstant = by?.condition === undefined && by?.parts.every((part) => typeof part === "string");
    if (by !== undefined) return isConstant ? { lane: by.parts.join("") } : undefined;
    return own === undefined ? undefined : { lane: own, variables: variablesIn(body, model) };
  };
  const all = [
    ...model.actions.filter(receives).map((action) => {
      const hasParticipant = Boolean(model.lanes?.actions.get(action.name)?.length);
      return readerOf(action, hasParticipant ? undefined : action.name);
    }),
    ...model.processes.flatMap(({ name, parameter, labels }) =>
      labels.filter(receives).map((label) => readerOf(label, parameter === undefined ? name : undefined)),
    ),
  ];
  return all.every((each) => each !== undefined) ? all : [];
}

function variablesIn(body: Block, { variables }: Model): readonly string[] {
  const slots = new Set<number>();
  eachStatement(body, {
    statement: (each) => each.kind === "assign" && slots.add(each.slot),
    expr: (each) => each.kind === "variable" && slots.add(each.slot),
  });
  return [...slots].flatMap((slot) => variables[slot]?.name ?? []);
}
