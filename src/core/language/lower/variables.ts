import type * as ir from "../../model/ir.js";
import { isSparse } from "../../model/sizes.js";
import type { ProcessSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { declarationsOf } from "../syntax/visit.js";
import { type Layout, layOut } from "./calls/copies.js";
import { allocateFrames } from "./calls/frames.js";
import { asKind, type Context, lookUp } from "./context.js";
import { lowerChecked } from "./expressions.js";
import { declareNow, initialiseNow, lowerDeadline } from "./time/lower.js";

/** Assigns a slot to every variable and channel, and to the label and the locals of every process, in this order. */
export function assignSlots(
  declared: readonly ast.Declaration[],
  processes: readonly ProcessSymbol[],
  context: Context,
): readonly ir.Variable[] {
  const variables: ir.Variable[] = declared.length > 0 ? [...declareNow(context)] : [];
  context.variables = variables;
  for (const declaration of declarationsOf(declared, "var")) {
    context.slotOf.set(declaration, variables.length);
    variables.push(variableOf(declaration, { kind: "variable" }, context.declaredType(declaration)));
  }
  declarationsOf(declared, "channel").forEach((declaration, channel) => {
    context.slotOf.set(declaration, variables.length);
    context.channelOf.set(declaration, channel);
    const { key, message } = channelType(declaration, context);
    const mailbox: ir.Type = { kind: "seq", of: message, ...capacityOf(declaration, context) };
    const type: ir.Type = key === undefined ? mailbox : { kind: "function", key, value: mailbox };
    const { name, doc, span } = declaration;
    variables.push({ name: name.text, doc, role: { kind: "channel", channel }, type, span });
  });
  processes.forEach((process, index) => {
    const { name, doc, span } = process.declaration;
    const role = { kind: "pc", process: index } as const;
    const layout = layOut(process, context);
    context.layouts.set(process, layout);
    variables.push({
      // No local can have this name.
      name: `${name.text}.at`,
      doc,
      role,
      type: perMember(process, labelsType(layout), context),
      span,
    });
    for (const { declaration } of process.locals) {
      context.slotOf.set(declaration, variables.length);
      const type = perMember(process, context.declaredType(declaration), context);
      const variable = variableOf(declaration, { kind: "local", process: index }, type);
      variables.push({ ...variable, name: `${name.text}.${variable.name}` });
    }
    allocateFrames(layout, context);
  });
  return variables;
}

function variableOf(declaration: ast.VarDeclaration, role: ir.VariableRole, type: ir.Type): ir.Variable {
  return { name: declaration.name.text, doc: declaration.doc, role, type, span: declaration.span };
}

export function perMember(process: ProcessSymbol, value: ir.Type, context: Context): ir.Type {
  if (process.parameter === undefined) return value;
  const type = { kind: "function", key: context.binding(process.parameter).type, value } as const;
  // Only the members are keys, whatever their type is.
  return isSparse(type) ? { ...type, isDense: true } : type;
}

function labelsType({ process, labels }: Layout): ir.Type {
  const names = [...labels.map((label) => label.name), "done"];
  return { kind: "variants", name: process.name, variants: names.map((name) => ({ name, fields: [] })) };
}

export function programCounterOf(process: number, variables: readonly ir.Variable[]): number {
  return variables.findIndex(({ role }) => role.kind === "pc" && role.process === process);
}

export function channelType({ name }: ast.ChannelDeclaration, context: Context): Pick<ir.Channel, "key" | "message"> {
  const symbol = asKind(context.typed.resolved.globals.get(name.text), "channel");
  const { key, message } = lookUp(symbol, context.typed.channelType);
  return { key: key && context.concrete(key), message: context.concrete(message) };
}

function capacityOf({ max }: ast.ChannelDeclaration, context: Context): Pick<ir.Channel, "max" | "maxBound"> {
  return { max: max && context.evaluateBound(max), ...context.symbolicMember("maxBound", max) };
}

export function lowerChannel(declaration: ast.ChannelDeclaration, context: Context): ir.Channel {
  const { order, lossy, duplicating, hasFairLoss } = declaration;
  const delay = declaration.delay && { delay: lowerDeadline(declaration.name.text, declaration.delay, context) };
  const options = { order, lossy, duplicating, ...(hasFairLoss && { hasFairLoss }), ...delay };
  const slot = lookUp(declaration, context.slotOf);
  const max = capacityOf(declaration, context);
  return { name: declaration.name.text, slot, ...channelType(declaration, context), ...max, ...options };
}

export function lowerInitialisations(
  declared: readonly ast.Declaration[],
  processes: readonly ProcessSymbol[],
  context: Context,
): readonly ir.Initialisation[] {
  const globals = declarationsOf(declared, "var").map((each) => lowerInitialisation(each, undefined, context));
  const locals = processes.flatMap((process) =>
    process.locals.map(({ declaration }) => lowerInitialisation(declaration, process, context)),
  );
  return [...initialiseNow(context.variables), ...globals, ...locals];
}

function lowerInitialisation(
  declaration: ast.VarDeclaration,
  process: ProcessSymbol | undefined,
  context: Context,
): ir.Initialisation {
  const type = context.declaredType(declaration);
  const parameter = process?.parameter === undefined ? undefined : context.binding(process.parameter);
  const slot = lookUp(declaration, context.slotOf);
  return { slot, initial: lowerInitial(declaration.initial, type, context), parameter, span: declaration.span };
}

function lowerInitial(initial: ast.Initial, type: ir.Type, context: Context): ir.Initial {
  switch (initial.kind) {
    case "any":
      return { kind: "any" };
    case "value":
      return { kind: "value", value: lowerChecked(initial.value, type, context) };
    case "in":
      return { kind: "in", set: lowerChecked(initial.set, { kind: "set", of: type }, context) };
  }
}
