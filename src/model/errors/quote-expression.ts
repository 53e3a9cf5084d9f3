import type * as ast from "../../syntax/ast.js";

/** Returns the text of a short expression. Undefined if it is too long to quote in a message. */
export function shortText(e: ast.Expr): string | undefined {
  const text = write(e);
  return text === undefined || text.length > 30 ? undefined : text;
}

/** Returns "`x`", or "this" for an expression too long to quote. */
export function quoted(e: ast.Expr): string {
  const text = shortText(e);
  return text === undefined ? "this" : `\`${text}\``;
}

export function boundText(e: ast.Expr): string {
  return write(e) ?? "…";
}

function write(e: ast.Expr): string | undefined {
  switch (e.kind) {
    case "int":
    case "bool":
      return String(e.value);
    case "none":
      return "none";
    case "name":
      return e.text;
    case "call":
      return inBrackets(`${e.callee.text}(`, e.arguments, ")");
    case "index": {
      const target = write(e.target);
      return target === undefined ? undefined : inBrackets(`${target}[`, e.keys, "]");
    }
    case "field": {
      const target = write(e.target);
      return target === undefined ? undefined : `${target}.${e.name.text}`;
    }
    case "binary": {
      const left = write(e.left);
      const right = write(e.right);
      return left === undefined || right === undefined ? undefined : `${left} ${e.operator} ${right}`;
    }
    case "unary": {
      const operand = write(e.operand);
      return operand === undefined ? undefined : `${e.operator}${e.operator === "-" ? "" : " "}${operand}`;
    }
    case "paren":
      return inBrackets("(", [e.inner], ")");
    case "tuple":
      return inBrackets("(", e.items, ")");
    case "set":
      return inBrackets("{", e.elements, "}");
    case "seq":
      return inBrackets("[", e.elements, "]");
    default:
      return undefined;
  }
}

function inBrackets(open: string, items: readonly ast.Expr[], close: string): string | undefined {
  const texts = items.map(write);
  return texts.includes(undefined) ? undefined : `${open}${texts.join(", ")}${close}`;
}
