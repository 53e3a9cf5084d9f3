import { present } from "../base/present.js";
import type { Reader } from "../contracts/lanes.js";
import type { Action, Binding, Block, Expr, Label, Model, Type } from "./ir.js";
import { eachStatement, statementsIn } from "./visit.js";

/** Adds the receivers that the text determines. Only diagrams use them. */
export function withReceivers<M extends Model>(model: M): M {
  const allReceivers = model.channels.flatMap(({ name }) => {
    const readers = readersOf(name, model);
    return readers.length === 0 ? [] : [{ channel: name, readers }];
  });
  return { ...model, allReceivers };
}

function readersOf(channel: string, model: Model): readonly Reader[] {
  const { message } = present(model.channels.find(({ name }) => name === channel));
  const readersIn = ({ by, body }: Action | Label, own: () => Reader, member?: Binding): readonly Reader[] =>
    statementsIn(body).flatMap((each): Reader | [] => {
      if (each.kind !== "receive" || model.channels[each.channel]?.name !== channel) return [];
      const key = each.key === undefined ? [] : partsOf(each.key, member, model);
      const kind = each.pattern.kind === "variant" ? variantOf(message, each.pattern.variant) : undefined;
      if (by === undefined) return { ...own(), key, kind };
      const isConstant = by.condition === undefined && by.parts.every((part) => typeof part === "string");
      return { ...(isConstant ? { lane: by.parts.join("") } : { lane: "", varies: "freely" }), key, kind };
    });
  const ofActions = model.actions.flatMap((action) => {
    const varies = model.lanes?.actions.get(action.name)?.length ? ({ varies: "freely" } as const) : undefined;
    return readersIn(action, () => ({ lane: action.name, variables: variablesIn(action.body, model), ...varies }));
  });
  const ofLabels = model.processes.flatMap(({ name, parameter, labels }) =>
    labels.flatMap((label) =>
      readersIn(label, () => ({ lane: name, ...(parameter && { varies: "by member" }) }), parameter),
    ),
  );
  return [...ofActions, ...ofLabels];
}

/** See `Reader.key`. The parts are the items of a tuple, or the name and the arguments of a variant. */
function partsOf(key: Expr, member: Binding | undefined, model: Model): NonNullable<Reader["key"]> {
  const partOf = (expr: Expr): number | string | true | null => {
    if (expr.kind === "check") return partOf(expr.operand);
    if (expr.kind === "constant") return partOf(present(model.constants[expr.index]).value);
    if (expr.kind === "variant") return variantOf(expr.type, expr.variant) ?? null;
    if (expr.kind === "literal" && typeof expr.value === "number") return expr.value;
    return (expr.kind === "binding" && expr.binding.number === member?.number) || null;
  };
  if (key.kind === "check") return partsOf(key.operand, member, model);
  return (key.kind === "tuple" ? key.items : [key, ...(key.kind === "variant" ? key.arguments : [])]).map(partOf);
}

function variantOf(type: Type, index: number): string | undefined {
  return type.kind === "variants" ? type.variants[index]?.name : undefined;
}

function variablesIn(body: Block, { variables }: Model): readonly string[] {
  const slots = new Set<number>();
  eachStatement(body, {
    statement: (each) => each.kind === "assign" && slots.add(each.slot),
    expr: (each) => each.kind === "variable" && slots.add(each.slot),
  });
  return [...slots].flatMap((slot) => variables[slot]?.name ?? []);
}
