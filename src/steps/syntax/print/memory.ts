import type { MemoryLine, MemoryOption } from "../ast.js";
import { narratedName } from "../narration.js";
import type { PrintContext } from "./context.js";
import { exprDoc } from "./expressions.js";
import { commaSeparated } from "./lists.js";
import type { Doc } from "./pretty-printer.js";

export function memoryLineDoc(line: MemoryLine, ctx: PrintContext): Doc {
  if (line.kind === "memory") return [`memory ${line.level}`, line.options.map((option) => optionDoc(option, ctx))];
  return [`${line.kind} `, commaSeparated(line.labels, ctx, ({ owner, path }) => narratedName(owner, path))];
}

function optionDoc(option: MemoryOption, ctx: PrintContext): Doc {
  if (option.kind === "except") return [" except ", commaSeparated(option.names, ctx, ({ text }) => text)];
  return [` ${option.kind} `, exprDoc(option.value, ctx)];
}
