import { joinCode } from "../../core/base/diagnostic.js";
import { observeMemory } from "../../core/base/memory-observer.js";
import type { Span } from "../../core/base/source.js";
import type { Binder, Expr, Field, Name, Parameter } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { builtIns, unsupported } from "./built-ins.js";
import { bindAll, type Context, freshParameters, invalid, parameterOf, passOn } from "./context.js";
import { resolveLet } from "./definitions.js";
import { codes, countArguments, quote } from "./problems.js";
import { arityOf } from "./scope.js";
import { chains, labels, resolveSelection } from "./selectors.js";
import { reportUnknown } from "./unknown-names.js";

const MAX_INTEGER = 2 ** 31 - 1;

export function integerOf(value: number, span: Span): Expr {
  if (Math.abs(value) <= MAX_INTEGER) return { kind: "integer", span, value };
  return { kind: "unsupported", span, what: `an integer above \`${MAX_INTEGER}\``, isTemporal: false };
}

export function resolve(context: Context, node: ast.Expression): Expr {
  observeMemory();
  const { span } = node;
  switch (node.kind) {
    case "number":
      return integerOf(node.value, span);
    case "decimal":
      return { kind: "unsupported", span, what: `the decimal number \`${node.text}\``, isTemporal: false };
    case "string":
      return { kind: "string", span, value: node.value };
    case "apply":
      return resolveApplication(context, node);
    case "select":
      return resolveSelection(context, node, 0);
    case "list":
      return { kind: node.operator === "/\\" ? "and" : "or", span, items: resolveAll(context, node.items) };
    case "set":
    case "tuple":
      return { kind: node.kind, span, items: resolveAll(context, node.items) };
    case "index":
      return { kind: "apply", span, function: resolve(context, node.target), key: resolve(context, node.key) };
    case "field": {
      const key: Expr = { kind: "string", span: node.name.span, value: node.name.text };
      return { kind: "apply", span, function: resolve(context, node.target), key };
    }
    case "if": {
      const condition = resolve(context, node.condition);
      return { kind: "if", span, condition, then: resolve(context, node.ifTrue), else: resolve(context, node.ifFalse) };
    }
    case "let":
      return resolveLet(context, node);
    default:
      return resolveRare(context, node);
  }
}

/** The other half of `resolve`, whose stack frame stays small this way. */
function resolveRare(context: Context, node: ast.Expression): Expr {
  const { span } = node;
  const of = (part: ast.Expression): Expr => resolve(context, part);
  switch (node.kind) {
    case "case": {
      const arms = node.arms.map(({ condition, value }) => ({ guard: of(condition), value: of(value) }));
      return { kind: "case", span, arms, other: node.other && of(node.other) };
    }
    case "quantifier": {
      const { binders, body } = resolveBinding(context, node.bounds, node.body);
      if (node.operator === "\\A") return { kind: "forall", span, binders, body };
      if (node.operator === "\\E") return { kind: "exists", span, binders, body };
      return unsupported(node.operator, { kind: "exists", span, binders, body });
    }
    case "choose":
    case "filter": {
      const { binders, body } = resolveBinding(context, [node.bound], node.body);
      return { kind: node.kind, span, binder: binders[0] as Binder, body };
    }
    case "map":
      return { kind: "image", span, ...resolveBinding(context, node.bounds, node.body) };
    case "function":
      return { kind: "function", span, ...resolveBinding(context, node.bounds, node.body) };
    case "functions":
      return { kind: "binary", span, operator: "functionSet", left: of(node.domain), right: of(node.range) };
    case "record":
    case "records":
      return { kind: node.kind === "record" ? "record" : "recordSet", span, fields: resolveFields(context, node) };
    case "except": {
      const target = of(node.target);
      const updates = node.updates.map(({ path, value }) => {
        const old = parameterOf({ text: "@", span: value.span });
        return { path: path.map(of), old, value: resolve({ ...context, at: old }, value) };
      });
      return { kind: "except", span, function: target, updates };
    }
    case "at":
      if (context.at !== undefined) return { kind: "call", span, target: context.at, args: [] };
      context.problems.report(codes.misplaced, span, "`@` is outside the new value of an `EXCEPT`", {
        hint: "`@` is the old value in `[f EXCEPT ![k] = @ + 1]`",
      });
      return invalid(span);
    case "action": {
      const kind = node.brackets === "[]" ? "box" : "angle";
      return { kind, span, action: of(node.action), subscript: of(node.subscript) };
    }
    case "fairness": {
      const strength = node.operator === "WF" ? "weak" : "strong";
      return { kind: "fairness", span, strength, subscript: of(node.subscript), action: of(node.action) };
    }
    case "label":
      return resolveLabel(context, node);
    default:
      context.problems.report(codes.misplaced, span, "a value is needed here, but `LAMBDA` makes an operator", {
        hint: "write a function as `[x \\in S |-> e]`, or declare the parameter as an operator: `Op(F(_))`",
      });
      return invalid(span);
  }
}

function resolveAll(context: Context, nodes: readonly ast.Expression[]): Expr[] {
  const all: Expr[] = [];
  for (const node of nodes) all.push(resolve(context, node));
  return all;
}

function resolveFields(context: Context, { fields }: ast.ExpressionOf<"record" | "records">): readonly Field[] {
  const seen = new Set<string>();
  return fields.map(({ name: { text, span }, value }) => {
    if (seen.has(text)) context.problems.report(codes.twice, span, `the record has the field \`${text}\` twice`);
    seen.add(text);
    return { name: text, value: resolve(context, value) };
  });
}

export function resolveBinding(
  context: Context,
  bounds: readonly ast.Bound[],
  body: ast.Expression,
): { readonly binders: readonly Binder[]; readonly body: Expr } {
  const binders = bounds.flatMap(({ names, isTuple, set: node }): Binder[] => {
    const set = node && resolve(context, node);
    const parameters = names.map((name) => parameterOf(name));
    return isTuple ? [{ names: parameters, isTuple, set }] : parameters.map((one) => ({ names: [one], isTuple, set }));
  });
  const parameters = binders.flatMap(({ names }) => names);
  return { binders, body: resolveUnder(context, parameters, body) };
}

function resolveUnder(context: Context, parameters: readonly Parameter[], body: ast.Expression): Expr {
  return context.module.within(() => {
    bindAll(context, parameters);
    return resolve({ ...context, bound: [...context.bound, ...parameters] }, body);
  });
}

function resolveLabel(context: Context, node: ast.ExpressionOf<"label">): Expr {
  const { bound, problems } = context;
  const { text, span } = node.name;
  const written = node.parameters.map((each) => each.text);
  const parameters = [...new Set(written)].flatMap((each) => bound.filter(({ name }) => name === each));
  if (parameters.length !== written.length || parameters.length !== bound.length) {
    const names = bound.map(({ name }) => name);
    const needed = names.length === 0 ? "no parameters" : `the parameters ${joinCode(names)}`;
    problems.report(codes.misplaced, span, `the label \`${text}\` must have ${needed}`, {
      hint: "a label lists the names that are bound between it and the definition or label around it",
    });
  }
  if (context.at !== undefined) problems.report(codes.misplaced, span, "a label cannot stand inside `EXCEPT`");
  if (context.labels.has(text)) problems.report(codes.twice, span, `there is already a label \`${text}\` here`);
  context.labels.add(text);
  const body = resolve({ ...context, bound: [], labels: new Set() }, node.body);
  labels.set(body, [{ name: text, parameters }, ...(labels.get(body) ?? [])]);
  return body;
}

function resolveApplication(context: Context, node: ast.ExpressionOf<"apply">): Expr {
  const { name, operands, span } = node;
  if ((name.text === "/\\" || name.text === "\\/") && operands.length === 2) return resolveChain(context, node);
  if (isInfix(node)) return resolveInfix(context, node);
  const builtIn = builtIns.get(name.text);
  if (builtIn === undefined) {
    const target = findName(context, name, operands.length);
    if (target === undefined) return skip(context, operands, span);
    const args = resolveArguments(context, name, target, operands);
    return args === undefined ? invalid(span) : { kind: "call", span, target, args };
  }
  if (operands.length === builtIn.arity || (name.text === "\\X" && operands.length > 2)) {
    return builtIn.make(span, resolveAll(context, operands));
  }
  context.problems.report(codes.arity, name.span, describeArity(name.text, builtIn.arity, operands.length));
  return invalid(span);
}

function isInfix(node: ast.Expression): boolean {
  if (node.kind !== "apply" || node.operands.length !== 2) return false;
  const { text, span } = node.name;
  return text !== "/\\" && text !== "\\/" && (node.operands[0] as ast.Expression).span.start < span.start;
}

/** Resolves `a + b - c` and so on in a loop, since such a chain can be long. */
function resolveInfix(context: Context, node: ast.Expression): Expr {
  const chain: ast.ExpressionOf<"apply">[] = [];
  let rest = node;
  for (; rest.kind === "apply" && isInfix(rest); rest = rest.operands[0] as ast.Expression) chain.push(rest);
  let left = resolve(context, rest);
  for (const { name, operands, span } of chain.reverse()) {
    const builtIn = builtIns.get(name.text);
    const target = builtIn === undefined ? findName(context, name, 2) : undefined;
    const args = [left, resolve(context, operands[1] as ast.Expression)];
    left = builtIn?.make(span, args) ?? (target === undefined ? invalid(span) : { kind: "call", span, target, args });
  }
  return left;
}

function resolveChain(context: Context, node: ast.ExpressionOf<"apply">): Expr {
  const nodes: ast.Expression[] = [];
  let rest: ast.Expression = node;
  while (rest.kind === "apply" && rest.name.text === node.name.text && rest.operands.length === 2) {
    nodes.push(rest.operands[1] as ast.Expression);
    rest = rest.operands[0] as ast.Expression;
  }
  const items = resolveAll(context, [rest, ...nodes.reverse()]);
  const chain: Expr = { kind: node.name.text === "/\\" ? "and" : "or", span: node.span, items };
  if (items.length > 2) chains.add(chain);
  return chain;
}

/** Reports the errors in the operands of an application that has an error itself. */
export function skip(context: Context, operands: readonly ast.Expression[], span: Span): Expr {
  for (const operand of operands) {
    if (operand.kind === "lambda") resolveArgument(context, operand, operand.parameters.length);
    else if (operand.kind !== "select" && (operand.kind !== "apply" || operand.operands.length > 0)) {
      resolve(context, operand);
    } else if (operand.kind === "apply" && !builtIns.has(operand.name.text)) findName(context, operand.name, 0);
  }
  return invalid(span);
}

function findName(context: Context, name: ast.Name, arity: number): Name | undefined {
  const visible = context.module.find(name.text) ?? context.fallback?.(name, arity);
  const hidden = visible && arityOf(visible) !== arity ? context.loader.hidden.get(visible) : undefined;
  const entry = hidden !== undefined && arityOf(hidden) === arity ? hidden : visible;
  if (entry === undefined) reportUnknown(context, name);
  if (entry?.kind !== "instance") return entry;
  context.problems.report(codes.misplaced, name.span, `\`${name.text}\` is an instance, and has no value`, {
    hint: `name a definition of \`${entry.module}\` after it: \`${name.text}!Name\``,
  });
  return undefined;
}

export function describeArity(name: string, expected: number, given: number): string {
  return `${quote(name)} takes ${countArguments(expected)}, but is given ${given === 0 ? "none" : given}`;
}

/** Returns undefined if their number is wrong. */
export function resolveArguments(
  context: Context,
  name: ast.Name,
  target: Name,
  operands: readonly ast.Expression[],
): readonly Expr[] | undefined {
  const arity = arityOf(target);
  if (operands.length !== arity) {
    const isLibrary = target.kind === "definition" && context.loader.homeOf(target)?.isBuiltIn;
    const list = target.kind === "definition" ? target.parameters.map((each) => each.name).join(", ") : "";
    const form = list === "" ? undefined : `write \`${name.text}(${list})\``;
    context.problems.report(codes.arity, name.span, describeArity(name.text, arity, operands.length), {
      hint: arity === 0 ? `to apply a function, write square brackets: \`${name.text}[…]\`` : form,
      notes: isLibrary ? [] : [{ message: `${quote(name.text)} is declared here`, span: target.span }],
    });
    skip(context, operands, name.span);
    return undefined;
  }
  const args: Expr[] = [];
  for (const operand of operands) {
    const expected = target.kind === "definition" ? (target.parameters[args.length]?.arity ?? 0) : 0;
    args.push(expected === 0 ? resolve(context, operand) : resolveArgument(context, operand, expected));
  }
  return args;
}

/** Resolves what is given for a parameter or constant with an arity. */
export function resolveArgument(context: Context, node: ast.Expression, arity: number): Expr {
  if (arity === 0) return resolve(context, node);
  const { span } = node;
  if (node.kind === "select") return resolveSelection(context, node, arity);
  if (node.kind === "lambda") {
    const parameters = node.parameters.map((name) => parameterOf(name));
    const body = resolveUnder(context, parameters, node.body);
    if (parameters.length === arity) return { kind: "lambda", span, parameters, body };
    return refuseOperator(context, span, arity, `this \`LAMBDA\` takes ${parameters.length}`);
  }
  if (node.kind !== "apply" || node.operands.length > 0) return refuseOperator(context, span, arity, "this is a value");
  // The sign `-` alone is the prefix operator if one argument is needed.
  const name = node.name.text === "-" && arity === 1 ? { ...node.name, text: "-." } : node.name;
  const builtIn = builtIns.get(name.text);
  if (builtIn === undefined) {
    const target = findName(context, name, arity);
    return target === undefined ? invalid(span) : operatorOf(context, target, span, arity);
  }
  if (builtIn.arity !== arity) {
    return refuseOperator(context, span, arity, `${quote(name.text)} takes ${countArguments(builtIn.arity)}`);
  }
  const parameters = freshParameters(arity, span);
  return { kind: "lambda", span, parameters, body: builtIn.make(span, passOn(parameters, span)) };
}

/** Returns a `lambda` of `arity` parameters, which calls `target` with them after the `given` arguments. */
export function operatorOf(
  context: Context,
  target: Name,
  span: Span,
  arity: number,
  given: readonly Expr[] = [],
): Expr {
  const left = arityOf(target) - given.length;
  if (left !== arity)
    return refuseOperator(context, span, arity, `${quote(target.name)} takes ${countArguments(left)}`);
  if (target.kind === "definition" && target.parameters.slice(given.length).some((each) => each.arity > 0)) {
    return refuseOperator(context, span, arity, `${quote(target.name)} takes an operator, and so cannot be passed`);
  }
  const parameters = freshParameters(arity, span);
  const args = [...given, ...passOn(parameters, span)];
  return { kind: "lambda", span, parameters, body: { kind: "call", span, target, args } };
}

function refuseOperator({ problems }: Context, span: Span, arity: number, found: string): Expr {
  const names = Array.from({ length: arity }, (_, index) => "xyz"[index] ?? `x${index}`).join(", ");
  problems.report(codes.arity, span, `an operator with ${countArguments(arity)} is needed here, but ${found}`, {
    hint: `give the name of an operator, or write \`LAMBDA ${names} : …\``,
  });
  return invalid(span);
}
