import type { ResolvedSpec } from "../../names/symbols.js";
import type * as ast from "../../syntax/ast.js";

/* Types do not tell `JobId` from `WorkerId` if both are `1..2`, so these functions follow the names in the text. */

export interface DeclaredSet {
  /** The name of a type or a constant, or else the text without blanks: `1..N`. */
  readonly id: string;
  readonly kind: "type" | "constant" | "text";
  /** The definition of the elements, if a type declares them. */
  readonly type?: ast.TypeExpr;
  readonly isSingleton?: boolean;
}

export function setOfType(type: ast.TypeExpr, spec: ResolvedSpec): DeclaredSet {
  if (type.kind === "optionType") return setOfType(type.of, spec);
  const symbol = type.kind === "namedType" ? spec.symbolOf.get(type.name) : undefined;
  if (symbol?.kind !== "type") return { ...setOfText(type, spec), type };
  const inner = setOfType(symbol.declaration.definition, spec);
  return inner.kind === "type" ? inner : { ...inner, id: symbol.name, kind: "type" };
}

function setOfText({ span }: ast.Node, { source }: ResolvedSpec): DeclaredSet {
  return { id: source.slice(span).replace(/\s/g, ""), kind: "text" };
}

/** Returns the set of which this one is a part: `Node` for `Node \ {n}`, and for a variable of type `set of Node`. */
export function setOfExpr(expr: ast.Expr, spec: ResolvedSpec): DeclaredSet {
  const type = typeOf(expr, spec)?.type;
  if (type?.kind === "setType" || type?.kind === "seqType") return setOfType(type.of, spec);
  switch (expr.kind) {
    case "paren":
      return setOfExpr(expr.inner, spec);
    case "filter":
      return setOfExpr(expr.set, spec);
    case "binary":
      return expr.operator === ".." ? setOfText(expr, spec) : setOfExpr(expr.left, spec);
    case "set": {
      const [first, second] = expr.elements;
      return (first && typeOf(first, spec)) ?? { ...setOfText(expr, spec), isSingleton: second === undefined };
    }
    case "name":
      return setOfName(expr, [], spec) ?? setOfText(expr, spec);
    case "call":
      return setOfName(expr.callee, expr.arguments, spec) ?? setOfText(expr, spec);
    default:
      return setOfText(expr, spec);
  }
}

function setOfName(name: ast.Name, [first]: readonly ast.Expr[], spec: ResolvedSpec): DeclaredSet | undefined {
  const symbol = spec.symbolOf.get(name);
  if (symbol?.kind === "type") return setOfType({ kind: "namedType", name, span: name.span }, spec);
  if (symbol?.kind === "builtin" && first !== undefined)
    return symbol.name === "domain" ? keysOf(first, spec)[0] : setOfExpr(first, spec);
  if (symbol?.kind === "definition" && !spec.recursion.has(symbol.declaration))
    return setOfExpr(symbol.declaration.body, spec);
  if (symbol?.kind !== "const") return undefined;
  const inner = setOfExpr(symbol.declaration.value, spec);
  return inner.kind === "text" ? { id: symbol.name, kind: "constant" } : inner;
}

/** Returns the declared type of a variable, a constant, or a part of one. */
function typeOf(expr: ast.Expr, spec: ResolvedSpec): DeclaredSet | undefined {
  const symbol = spec.symbolOf.get(expr);
  const outer = expr.kind === "index" || expr.kind === "field" ? typeOf(expr.target, spec)?.type : undefined;
  let type = symbol?.kind === "variable" || symbol?.kind === "const" ? symbol.declaration.type : undefined;
  if (outer?.kind === "functionType") type = outer.value;
  if (outer?.kind === "recordType" && expr.kind === "field")
    type = outer.fields.find(({ name }) => name.text === expr.name.text)?.type;
  return type && setOfType(type, spec);
}

/** Returns the sets of the keys of a function or a channel. */
export function keysOf(target: ast.Expr, spec: ResolvedSpec): readonly DeclaredSet[] {
  const symbol = spec.symbolOf.get(target);
  if (symbol?.kind === "channel") return splitKey(symbol.declaration.key, spec);
  const type = typeOf(target, spec)?.type;
  return type?.kind === "functionType" ? splitKey(type.key, spec) : [];
}

export function splitKey(key: ast.TypeExpr | undefined, spec: ResolvedSpec): readonly DeclaredSet[] {
  if (key === undefined) return [];
  const whole = setOfType(key, spec);
  return whole.type?.kind === "tupleType" ? whole.type.items.map((item) => setOfType(item, spec)) : [whole];
}
