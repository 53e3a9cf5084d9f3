import { DEFAULT_ORDER } from "../../../../core/base/channel-order.js";
import type { PrintContext } from "../../../../core/language/print/context.js";
import {
  bindersInParentheses,
  exprDoc,
  lineOf,
  saysLines,
  valueAfterSign,
} from "../../../../core/language/print/expressions.js";
import {
  braced,
  bracketed,
  commaSeparated,
  type SequenceItem,
  sequence,
} from "../../../../core/language/print/lists.js";
import { type Doc, group, join, line, nest } from "../../../../core/language/print/pretty-printer.js";
import { progressDoc, stepGroupDoc } from "../../../../core/language/print/progress.js";
import {
  definitionDoc,
  lastTypeDoc,
  mayTakeMax,
  parenthesise,
  typeDoc,
} from "../../../../core/language/print/types.js";
import type {
  ChannelDeclaration,
  Declaration,
  DefDeclaration,
  Expectation,
  Initial,
  Mapping,
  ModelDeclaration,
  Node,
  Parameter,
  ProcedureDeclaration,
  ProcessDeclaration,
  RefinesDeclaration,
  Template,
  VarDeclaration,
} from "../../../../core/language/syntax/ast.js";
import { labelsIn, leadingVars } from "../../../../core/language/syntax/visit.js";
import { linearizableDoc } from "./linearizable.js";
import { memoryLineDoc } from "./memory.js";
import { comparisonDoc, narrationDoc } from "./narration.js";
import { blockGroup, bodyIndent, inside, outdentedCrashDoc, statementItems, withinText } from "./statements.js";

const FAIRNESS = { none: "", weak: "fair ", strong: "strongly fair " };

export function declarationItem(declaration: Declaration, ctx: PrintContext): SequenceItem {
  return { span: declaration.span, documentation: declaration.doc, doc: () => declarationDoc(declaration, ctx) };
}

function declarationDoc(declaration: Declaration, ctx: PrintContext): Doc {
  switch (declaration.kind) {
    case "include":
      return `include "${declaration.file.text}"`;
    case "import":
      return `import "${declaration.file.text}"${declaration.alias ? ` as ${declaration.alias.text}` : ""}`;
    case "const": {
      const { name, type, value } = declaration;
      const head = [`const ${name.text}`, type === undefined ? "" : [": ", typeDoc(type, ctx)]];
      return [head, valueAfterSign(" =", (type ?? name).span.end, value, ctx)];
    }
    case "assume":
      return ["assume ", exprDoc(declaration.condition, ctx)];
    case "type":
      return [`type ${declaration.name.text} =`, definitionDoc(declaration, ctx)];
    case "var":
      return varDoc(declaration, ctx);
    case "init":
      return ["init ", blockGroup(declaration.body, ctx)];
    case "def":
      return defDoc(declaration, ctx);
    case "macro": {
      const { isAtomic, name, parameters, result, body } = declaration;
      const head = [`${isAtomic ? "atomic " : ""}def ${name.text}`, parametersDoc(parameters, ctx)];
      return [head, result ? [": ", typeDoc(result, ctx)] : "", " ", blockGroup(body, ctx)];
    }
    case "action": {
      const { fairness, name, parameters, within, says, body } = declaration;
      const head = [`${FAIRNESS[fairness]}action ${name.text}`, bindersInParentheses(parameters, ctx)];
      return [
        head,
        withinText(declaration),
        saysDoc(says, within ?? parameters.at(-1) ?? name, ctx),
        " ",
        blockGroup(body, ctx),
      ];
    }
    case "procedure":
      return [declaration.isAtomic ? "atomic " : "", procedureDoc(declaration, ctx)];
    case "process":
      return processDoc(declaration, ctx);
    case "fairness": {
      const scope = bindersInParentheses(declaration.binders, ctx);
      return [`fairness ${declaration.strength}`, scope, ": ", stepGroupDoc(declaration, ctx)];
    }
    case "linearizable":
      return linearizableDoc(declaration, ctx);
    case "progress":
      return progressDoc(declaration, ctx);
    case "channel":
      return channelDoc(declaration, ctx);
    case "claim":
    case "constraint": {
      const { name, predicate } = declaration;
      const word = declaration.kind === "claim" ? declaration.claim : "constraint";
      return [`${word} ${name.text}`, valueAfterSign(":", name.span.end, predicate, ctx)];
    }
    case "done":
      return ["done when ", exprDoc(declaration.condition, ctx)];
    case "show": {
      const { name, parameters, value, says } = declaration;
      const before = parameters.at(-1) ?? name;
      const head = [`show ${name.text}`, bindersInParentheses(parameters, ctx)];
      if (value !== undefined) return [head, valueAfterSign(" =", before.span.end, value, ctx)];
      const [sentence, other] = says === undefined ? [] : saysLines(says, ctx);
      return [head, other === undefined ? ` ${sentence}` : saysDoc(says, before, ctx)];
    }
    case "narration":
      return narrationDoc(declaration, ctx);
    case "refines":
      return refinesDoc(declaration, ctx);
    case "model":
      return modelDoc(declaration, ctx);
  }
}

function varDoc({ name, type, initial }: VarDeclaration, ctx: PrintContext): Doc {
  const typed = typeDoc(type, ctx);
  return [`var ${name.text}: `, typed, initialDoc(initial, type.span.end, ctx)];
}

function initialDoc(initial: Initial, from: number, ctx: PrintContext): Doc {
  switch (initial.kind) {
    case "any":
      return " = any";
    case "in":
      return [" in ", exprDoc(initial.set, ctx)];
    case "value":
      return valueAfterSign(" =", from, initial.value, ctx);
  }
}

function defDoc({ name, parameters, result, body }: DefDeclaration, ctx: PrintContext): Doc {
  const head: Doc[] = [`def ${name.text}`, parametersDoc(parameters, ctx)];
  if (result !== undefined) head.push(": ", typeDoc(result, ctx));
  const from = result?.span.end ?? parameters.at(-1)?.span.end ?? name.span.end;
  return [head, valueAfterSign(" =", from, body, ctx)];
}

function parametersDoc(parameters: readonly Parameter[], ctx: PrintContext): Doc {
  if (parameters.length === 0) return "";
  const parameterDoc = ({ isVariable, name, type }: Parameter): Doc => {
    const head = isVariable ? `var ${name.text}` : name.text;
    return type === undefined ? head : [head, ": ", typeDoc(type, ctx)];
  };
  return ["(", commaSeparated(parameters, ctx, parameterDoc), ")"];
}

function procedureDoc({ name, parameters, result, body }: ProcedureDeclaration, ctx: PrintContext): Doc {
  const head: Doc[] = [`procedure ${name.text}`, parameters.length === 0 ? "()" : parametersDoc(parameters, ctx)];
  if (result !== undefined) head.push(": ", typeDoc(result, ctx));
  const isFlat = ctx.source !== undefined && ctx.isOnOneLine(body.span) && !ctx.hasComments(body.span.end);
  const indent = bodyIndent(body.statements) - 2;
  const locals = leadingVars(body).length;
  // The locals line up with what follows them: a label, or a statement.
  const outdented = body.statements[locals]?.kind === "label" ? locals : 0;
  const items = statementItems(body.statements, ctx).map((item, at) => (at < outdented ? item : { ...item, indent }));
  return [head, " ", group(!isFlat, braced(sequence(items, inside(body.span), ctx, isFlat), isFlat))];
}

function processDoc(process: ProcessDeclaration, ctx: PrintContext): Doc {
  const { fairness, name, parameter, locals, body } = process;
  const scope: Doc = parameter === undefined ? "" : [`(${parameter.name.text} in `, exprDoc(parameter.set, ctx), ")"];
  const head: Doc = [`${FAIRNESS[fairness]}process ${name.text}`, scope, withinText(process), " "];
  const isFlat = ctx.source !== undefined && ctx.isOnOneLine(body.span) && !ctx.hasComments(body.span.end);
  const declared = locals.map((local) => declarationItem(local, ctx));
  const indent = bodyIndent(body.statements) - 2;
  const steps = statementItems(body.statements, ctx).map((item, at) => {
    const statement = body.statements[at];
    if (statement?.kind !== "crash") return { ...item, indent };
    if (labelsIn(statement.body).length === 0) return item;
    if (!isInLabelColumn(statement.span.start, process, ctx)) return { ...item, indent };
    return { ...item, doc: () => outdentedCrashDoc(statement.body, indent, ctx) };
  });
  const items = [...declared, ...steps];
  return group(!isFlat, head, braced(sequence(items, inside(body.span), ctx, isFlat), isFlat));
}

/** True if the author has indented the text at this offset no further than the first label of the process. */
function isInLabelColumn(offset: number, { body }: ProcessDeclaration, { source }: PrintContext): boolean {
  const [label] = labelsIn(body);
  if (source === undefined || label === undefined) return false;
  const columnOf = (at: number): number => at - source.text.lastIndexOf("\n", at);
  return columnOf(offset) <= columnOf(label.span.start);
}

function channelDoc(channel: ChannelDeclaration, ctx: PrintContext): Doc {
  const { name, key, message, max, order } = channel;
  const docs: Doc[] = [`channel ${name.text}`];
  if (key !== undefined) docs.push(": ", typeDoc(key, ctx));
  docs.push(" of ");
  const faults = (["lossy", "duplicating"] as const).filter((option) => channel[option]);
  const delay = channel.delay ? [`delay ${lineOf(channel.delay)}`] : [];
  const options = [...(order === DEFAULT_ORDER ? [] : [order]), ...faults, ...delay];
  if (max === undefined) docs.push(options.length > 0 ? typeDoc(message, ctx) : lastTypeDoc(message, channel, ctx));
  else {
    docs.push(mayTakeMax(message) ? parenthesise(message, ctx) : typeDoc(message, ctx), " max ", exprDoc(max, ctx));
  }
  for (const option of options) docs.push(option === "lossy" && channel.hasFairLoss ? ", fair " : ", ", option);
  return docs;
}

function refinesDoc({ isOfSteps, name, file, mappings, span }: RefinesDeclaration, ctx: PrintContext): Doc {
  const head = `${isOfSteps ? "step " : ""}refines ${name.text} from "${file.text}"`;
  if (mappings.length === 0) return head;
  const braces = { start: file.span.end, end: span.end };
  return [head, " with ", bracketed("{", mappings, "}", braces, ctx, mappingDoc, line)];
}

function mappingDoc(mapping: Mapping, ctx: PrintContext): Doc {
  const value = exprDoc(mapping.value, ctx);
  if (mapping.kind === "variable") return [mapping.name.text, " = ", value];
  const parameter = mapping.parameter === undefined ? "" : `(${mapping.parameter.text})`;
  const part = mapping.kind === "at" ? " at" : `.${mapping.name.text}`;
  return [mapping.process.text, parameter, part, " = ", value];
}

function modelDoc(model: ModelDeclaration, ctx: PrintContext): Doc {
  const { name, base, constants, expectations, comparison, memory = [], span } = model;
  const head: Doc[] = [`model ${name.text}`, base === undefined ? "" : ` like ${base.text}`];
  if (constants.length > 0) {
    const items = constants.map((constant) => ({ ...constant, span: constant.name.span }));
    head.push(
      " with ",
      commaSeparated(items, ctx, (item) => [item.name.text, item.isEach ? " in " : " = ", exprDoc(item.value, ctx)]),
    );
  }
  const open = constants.at(-1)?.value.span.end ?? (base ?? name).span.end;
  const isFlat = ctx.source === undefined ? expectations.length <= 1 : !ctx.hasLineBreak(open, span.end);
  const items = expectations.map((each) => ({ span: each.span, doc: () => expectationDoc(each, ctx) }));
  const others = memory.map((each) => ({ span: each.span, doc: () => memoryLineDoc(each, ctx) }));
  if (comparison !== undefined) others.push({ span: comparison.span, doc: () => comparisonDoc(comparison, ctx) });
  for (const other of others)
    items.splice(items.findLastIndex((item) => item.span.start <= other.span.start) + 1, 0, other);
  if (items.length === 0 && !ctx.hasComments(span.end)) return [head, " { }"];
  const docs = sequence(items, { start: open, end: span.end - 1 }, ctx, isFlat);
  return [head, " ", group(!isFlat, braced(docs, isFlat))];
}

function expectationDoc(expectation: Expectation, ctx: PrintContext): Doc {
  switch (expectation.kind) {
    case "holds":
    case "proved":
    case "fails": {
      const claims = commaSeparated(expectation.claims, ctx, ({ text }) => text);
      return [expectation.kind, " ", claims, qualification(expectation)];
    }
    case "deadlock":
    case "reduced":
      return expectation.kind;
    case "bounded":
      return `bounded ${expectation.bounds.map((each) => each.join(" ")).join(", ")}`;
    case "states":
    case "steps":
    case "depth":
      return `${expectation.kind} ${expectation.count}`;
  }
}

function qualification(expectation: Extract<Expectation, { kind: "holds" | "fails" | "proved" }>): Doc {
  if (expectation.kind === "proved") {
    const { every } = expectation;
    return every.length === 0 ? "" : ` for every ${every.map(({ text }) => text).join(", ")}`;
  }
  if (expectation.kind === "holds") {
    const { within } = expectation;
    return within.length === 0 ? "" : ` within ${within.map(({ text }) => text).join(" and ")}`;
  }
  const { steps } = expectation;
  return steps === undefined ? "" : ` in ${steps} ${steps === 1 ? "step" : "steps"}`;
}

function saysDoc(says: Template | undefined, before: Node, ctx: PrintContext): Doc {
  if (says === undefined) return "";
  const lines = saysLines(says, ctx);
  const hasBreak = lines.length > 1 || ctx.hasLineBreak(before.span.end, says.span.start);
  return group(hasBreak, nest(4, line, join(lines, line)));
}
