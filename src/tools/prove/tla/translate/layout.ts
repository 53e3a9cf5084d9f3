import type { Binding, Code, Node } from "./node.js";

/* The syntax of each node. An expression is a name, a call, or in brackets, so it can stand anywhere. */

/** The words of one node, with all its children in their places. */
export type Layout = readonly (string | Code)[];

function joined(open: string, parts: readonly Code[], close: string, separator = ", "): Layout {
  const layout: (string | Code)[] = [open];
  for (const part of parts) {
    if (layout.length > 1) layout.push(separator);
    layout.push(part);
  }
  layout.push(close);
  return layout;
}

export function layoutOfHeads(heads: readonly Binding[]): Layout {
  const layout: (string | Code)[] = [];
  for (const { pattern, set } of heads) layout.push(layout.length > 0 ? ", " : "", pattern, " in ", set);
  return layout;
}

function layoutOfFields(fields: readonly string[], parts: readonly Code[]): Layout {
  return parts.flatMap((part, i) => [`${i > 0 ? ", " : ""}${fields[i]}: `, part]);
}

function layoutOfLinear({ factors, offset, parts }: Extract<Node, { kind: "linear" }>): Layout {
  const signed = (n: number, i: number): string => (i === 0 ? `${n}` : n < 0 ? ` - ${-n}` : ` + ${n}`);
  const terms = parts.flatMap((part, i) => {
    const factor = factors[i] ?? 1;
    return [factor !== 1 ? `${signed(factor, i)} * ` : i > 0 ? " + " : "", part];
  });
  return ["(", ...terms, offset === 0 && parts.length > 0 ? "" : signed(offset, parts.length), ")"];
}

export function layoutOf(node: Node): Layout {
  const { kind, parts } = node;
  switch (kind) {
    case "name":
    case "atom":
      return [node.id];
    case "boolean":
    case "natural":
      return [`${node.value}`];
    case "none":
      return ["none"];
    case "wildcard":
      return ["_"];
    case "error":
      return ["head([])"];
    case "assertion":
      return ["(head([]) and true)"];
    case "linear":
      return layoutOfLinear(node);
    case "not":
      return ["(not ", parts[0], ")"];
    case "minus":
      return ["-", parts[0]];
    case "primed":
      return [parts[0], "'"];
    case "infix": {
      const separator = node.operator === ".." ? ".." : ` ${node.operator} `;
      return node.isBare ? joined("", parts, "", separator) : joined("(", parts, ")", separator);
    }
    case "if":
      return ["(if ", parts[0], " then ", parts[1], " else ", parts[2], ")"];
    case "call":
      return parts.length === 0 ? [node.id] : joined(`${node.id}(`, parts, ")");
    case "set":
      return joined("{", parts, "}");
    case "sequence":
    case "table":
      return joined("[", parts, "]");
    case "tuple":
    case "brackets":
      return joined("(", parts, ")");
    case "record":
      return ["{", ...layoutOfFields(node.fields, parts), "}"];
    case "field":
      return [parts[0], ".", node.field];
    case "index":
      return [parts[0], "[", parts[1], "]"];
    case "slice":
      return [parts[0], "[", parts[1], "..", parts[2], "]"];
    case "withField":
      return ["(", parts[0], ` with {${node.field}: `, parts[1], "})"];
    case "withEntry":
      return ["(", parts[0], " with {[", parts[1], "]: ", parts[2], "})"];
    case "entry":
      return [parts[0], ": ", parts[1]];
    case "match":
      return ["(match ", parts[0], ...joined(" { ", parts.slice(1), " })")];
    case "arm":
      return [node.pattern, ": ", parts[0]];
    case "site":
      return parts;
    case "forall":
    case "exists":
    case "the":
      return [`(${kind} `, ...layoutOfHeads(node.heads), ": ", parts[0], ")"];
    case "filter":
      return ["{", ...layoutOfHeads(node.heads), ": ", parts[0], "}"];
    case "function":
      return ["[", ...layoutOfHeads(node.heads), ": ", parts[0], "]"];
    case "sum":
      return ["sum(", parts[0], " for ", ...layoutOfHeads(node.heads), ")"];
    case "image":
    case "list": {
      const [value, guard] = parts;
      const inside = [value, " for ", ...layoutOfHeads(node.heads), ...(guard ? [" when ", guard] : [])];
      return kind === "image" ? ["{", ...inside, "}"] : ["[", ...inside, "]"];
    }
    case "let":
      return ["(let ", node.pattern, " = ", parts[0], ": ", parts[1], ")"];
    case "fold":
      return ["(fold ", node.pattern, " = ", parts[0], " for ", ...layoutOfHeads(node.heads), ": ", parts[1], ")"];
    case "setType":
      return ["(set of ", parts[0], ")"];
    case "sequenceType":
      return ["(seq of ", parts[0], ")"];
    case "optionType":
      return [parts[0], "?"];
    case "functionType":
      return ["(", parts[0], " -> ", parts[1], ")"];
    case "integersFrom":
      return ["(", parts[0], "..)"];
    case "unionType":
      return joined("", parts, "", " | ");
    case "variant":
      return parts.length === 0 ? [node.id] : [node.id, "(", ...layoutOfFields(node.fields, parts), ")"];
  }
}
