import type { PrintContext } from "../../../../core/language/print/context.js";
import { exprDoc } from "../../../../core/language/print/expressions.js";
import { commaSeparated } from "../../../../core/language/print/lists.js";
import type { Doc } from "../../../../core/language/print/pretty-printer.js";
import type { MemoryLine, MemoryOption } from "../../../../core/language/syntax/ast.js";
import { narratedName } from "../../../../core/language/syntax/narration.js";

export function memoryLineDoc(line: MemoryLine, ctx: PrintContext): Doc {
  if (line.kind === "memory") return [`memory ${line.level}`, line.options.map((option) => optionDoc(option, ctx))];
  return [`${line.kind} `, commaSeparated(line.labels, ctx, ({ owner, path }) => narratedName(owner, path))];
}

function optionDoc(option: MemoryOption, ctx: PrintContext): Doc {
  if (option.kind === "except") return [" except ", commaSeparated(option.names, ctx, ({ text }) => text)];
  return [` ${option.kind} `, exprDoc(option.value, ctx)];
}
