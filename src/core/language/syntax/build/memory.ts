import type { Node } from "ohm-js";
import type { ListedLabel, MemoryChoice, MemoryLine, MemoryOption } from "../ast.js";
import { exprOf, listOf, nameOf, optional, spanOf } from "./ohm-nodes.js";

export function memoryLineOf(line: Node): MemoryLine {
  const form = line.child(0);
  const span = spanOf(form);
  switch (form.ctorName) {
    case "MemoryLine_atomic":
      return { kind: "atomic", labels: listOf(form.child(1)).map(listedLabelOf), span };
    case "MemoryLine_fence":
      return { kind: "fence before", labels: listOf(form.child(2)).map(listedLabelOf), span };
    default: {
      const level = form.child(1).sourceString as MemoryChoice["level"];
      return { kind: "memory", level, options: form.child(2).children.map(optionOf), span };
    }
  }
}

function optionOf(option: Node): MemoryOption {
  const form = option.child(0);
  const span = spanOf(form);
  switch (form.ctorName) {
    case "MemoryOption_max":
      return { kind: "max", value: exprOf(form.child(1)), span };
    case "MemoryOption_upTo":
      return { kind: "up to", value: exprOf(form.child(2)), span };
    default:
      return { kind: "except", names: listOf(form.child(1)).map(nameOf), span };
  }
}

function listedLabelOf(label: Node): ListedLabel {
  return { owner: nameOf(label.child(0)), path: optional(label.child(2), nameOf), span: spanOf(label) };
}
