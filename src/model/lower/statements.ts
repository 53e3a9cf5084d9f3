import type * as ast from "../../syntax/ast.js";
import type * as ir from "../ir.js";
import type { BindingSymbol, ProcessSymbol } from "../symbols.js";
import { fieldIndex, lowerKey, lowerPosition } from "./access.js";
import { type Context, numberOf } from "./context.js";
import { asArgument, lowerChecked, lowerExpr, lowerLet, lowerValue } from "./expressions.js";
import { type ComparedPart, lowerBinders, lowerComparison, lowerPattern } from "./patterns.js";
import { currentInstance, labelIndex } from "./references.js";

/**
 * Lowers the statements of a block from `index` on, up to the first label: reaching a label is a `goto` that ends the
 * step. `process` contains the statements; undefined in actions and `init`.
 */
export function lowerBlock(
  block: ast.Block,
  index: number,
  process: ProcessSymbol | undefined,
  context: Context,
): ir.Block {
  const lowered: ir.Statement[] = [];
  for (let i = index; i < block.statements.length; i++) {
    const statement = block.statements[i];
    if (statement === undefined) break;
    lowered.push(...[lowerStatement(statement, i, block, process, context)].flat());
    if (statement.kind === "label" || statement.kind === "goto") break;
  }
  return lowered;
}

function lowerStatement(
  statement: ast.Statement,
  index: number,
  block: ast.Block,
  process: ProcessSymbol | undefined,
  context: Context,
): ir.Statement | ir.Block {
  const { span } = statement;
  const inner = (body: ast.Block): ir.Block => lowerBlock(body, 0, process, context);
  switch (statement.kind) {
    case "skip":
      return [];
    case "label":
      return { kind: "goto", span, label: labelIndex(requireProcess(process), statement.name.text) };
    case "goto":
      return { kind: "goto", span, label: labelIndex(requireProcess(process), statement.label.text) };
    case "assign":
      return lowerAssignment(statement, context);
    case "when":
    case "assert":
      return { kind: statement.kind, span, condition: lowerValue(statement.condition, context) };
    case "let":
      return { kind: "let", span, ...lowerLet(statement, context) };
    case "if":
      return lowerIf(statement.branches, statement.else, span, inner, context);
    case "either":
      return { kind: "either", span, branches: statement.branches.map(inner) };
    case "pick":
    case "for": {
      const binders = lowerBinders(statement.binders, context);
      return { kind: statement.kind, span, binders, body: inner(statement.body) };
    }
    case "while": {
      const condition = lowerValue(statement.condition, context);
      return {
        kind: "if",
        span,
        condition,
        then: lowerIteration(statement, index, block, requireProcess(process), context),
        else: [],
      };
    }
    case "send":
      return lowerMessage(statement, context);
    case "receive": {
      const compared: ComparedPart[] = [];
      const received = lowerMessage(statement, context, compared);
      const tests = compared.map((each): ir.Statement => {
        return { kind: "when", span: each.pattern.span, condition: lowerComparison(each, context) };
      });
      return [received, ...tests];
    }
    case "match": {
      const subject = lowerExpr(statement.subject, context);
      const arms = statement.arms.map((arm) => ({
        pattern: lowerPattern(arm.pattern, context),
        body: inner(arm.body),
      }));
      return { kind: "match", span, subject, arms };
    }
    case "macro":
      return expandMacro(statement, context);
    default:
      return statement satisfies never;
  }
}

function requireProcess(process: ProcessSymbol | undefined): ProcessSymbol {
  if (process === undefined) throw new Error("lower: a label outside a process");
  return process;
}

/**
 * Lowers one iteration of a `while`. The resolver guarantees that every iteration reaches a label. It is one inside the
 * body, or the loop's own, directly before it, which is reached before each test.
 */
function lowerIteration(
  loop: Extract<ast.Statement, { kind: "while" }>,
  index: number,
  block: ast.Block,
  process: ProcessSymbol,
  context: Context,
): ir.Block {
  const body = lowerBlock(loop.body, 0, process, context);
  const own = ownLabel(block, index);
  return own === undefined ? body : [...body, { kind: "goto", span: loop.span, label: labelIndex(process, own.text) }];
}

export function ownLabel(block: ast.Block, index: number): ast.Name | undefined {
  const before = block.statements[index - 1];
  return before?.kind === "label" ? before.name : undefined;
}

function lowerIf(
  branches: readonly { readonly condition: ast.Expr; readonly body: ast.Block }[],
  otherwise: ast.Block | undefined,
  span: ast.Node["span"],
  inner: (body: ast.Block) => ir.Block,
  context: Context,
): ir.Statement {
  const lowered = branches.map(({ condition, body }) => ({
    condition: lowerValue(condition, context),
    then: inner(body),
  }));
  const last = otherwise === undefined ? [] : inner(otherwise);
  const [statement] = lowered.reduceRight<ir.Block>(
    (rest, branch) => [{ kind: "if", span, ...branch, else: rest }],
    last,
  );
  if (statement === undefined) throw new Error("lower: an `if` without a branch");
  return statement;
}

/** Lowers `x[k].f := e` to a slot, a path, and the value checked against the type at the end of the path. */
function lowerAssignment(statement: Extract<ast.Statement, { kind: "assign" }>, context: Context): ir.Statement {
  const { slot, path, type } = lowerTarget(statement.target, context);
  return { kind: "assign", span: statement.span, slot, path, value: lowerChecked(statement.value, type, context) };
}

interface Target {
  readonly slot: number;
  readonly path: readonly ir.Access[];
  readonly type: ir.Type;
}

function lowerTarget(target: ast.Expr, context: Context): Target {
  switch (target.kind) {
    case "paren":
      return lowerTarget(target.inner, context);
    case "name":
      return lowerRoot(target, context);
    case "index": {
      const outer = lowerTarget(target.target, context);
      const type = nonOptional(outer.type);
      const { span } = target;
      if (type.kind === "seq") {
        const index = lowerPosition(target.keys, context);
        return extend(outer, { kind: "element", index, span }, type.of);
      }
      if (type.kind === "function") {
        const key = lowerKey(target.keys, type.key, context);
        return extend(outer, { kind: "key", key, span }, type.value);
      }
      break;
    }
    case "field": {
      const outer = lowerTarget(target.target, context);
      const type = nonOptional(outer.type);
      const field = fieldIndex(type, target.name.text);
      const of = type.kind === "record" ? type.fields[field]?.type : undefined;
      if (of !== undefined) return extend(outer, { kind: "field", field, span: target.span }, of);
      break;
    }
    default:
  }
  throw new Error("lower: not a place that can be assigned");
}

function nonOptional(type: ir.Type): ir.Type {
  return type.kind === "option" ? type.of : type;
}

function extend(outer: Target, access: ir.Access, type: ir.Type): Target {
  return { slot: outer.slot, path: [...outer.path, access], type };
}

function lowerRoot(target: ast.ExprNode<"name">, context: Context): Target {
  const symbol = context.symbol(target);
  if (symbol.kind !== "variable" && symbol.kind !== "local") throw new Error(`lower: a ${symbol.kind} is not assigned`);
  const declared = context.typed.declaredType.get(symbol.declaration);
  if (declared === undefined) throw new Error("lower: a variable without a type");
  const root = { slot: numberOf(symbol.declaration, context.slotOf), type: context.concrete(declared) };
  if (symbol.kind === "variable") return { ...root, path: [] };
  const key = currentInstance(context.process(symbol.process), target, context);
  return { ...root, path: key === undefined ? [] : [{ kind: "key", key, span: target.span }] };
}

function lowerMessage(
  statement: Extract<ast.Statement, { kind: "send" | "receive" }>,
  context: Context,
  compared: ComparedPart[] = [],
): ir.Statement {
  const { span } = statement;
  const { channel: named } = statement;
  const name = named.kind === "index" ? named.target : named;
  const symbol = context.symbol(name);
  if (symbol.kind !== "channel") throw new Error(`lower: a ${symbol.kind} carries no messages`);
  const channel = numberOf(symbol.declaration, context.channelOf);
  const type = context.typed.channelType.get(symbol);
  if (type === undefined) throw new Error("lower: a channel without a type");
  const key =
    named.kind === "index" && type.key !== undefined
      ? lowerKey(named.keys, context.concrete(type.key), context)
      : undefined;
  if (statement.kind === "receive")
    return { kind: "receive", span, channel, key, pattern: lowerPattern(statement.pattern, context, compared) };
  const message = lowerChecked(statement.message, context.concrete(type.message), context);
  return { kind: "send", span, channel, key, message };
}

/**
 * Lowers the use of a macro to its statements. A parameter is the value that its argument has before the first of them.
 *
 * @throws ConstantError if there are too many uses
 */
function expandMacro(use: Extract<ast.Statement, { kind: "macro" }>, context: Context): ir.Block {
  const symbol = context.symbol(use.name);
  if (symbol.kind !== "macro") throw new Error(`lower: a ${symbol.kind} is no group of statements`);
  const { parameters, body } = symbol.declaration;
  const given = use.arguments.map((argument) => lowerExpr(argument, context));
  return context.inMacro(use, () => {
    const bound = given.flatMap((value, i) => {
      const parameter = parameters[i] && context.symbol(parameters[i]);
      if (parameter?.kind !== "binding") throw new Error("lower: an argument without a parameter");
      return bindParameter(parameter, value, context);
    });
    return [...bound, ...lowerBlock(body, 0, undefined, context)];
  });
}

/** Binds a parameter of a macro. If the argument is a name, the parameter means the same binding. */
function bindParameter(parameter: BindingSymbol, value: ir.Expr, context: Context): ir.Block {
  const type = context.bindingType(parameter);
  if (value.kind === "binding" && isWithin(value.binding.type, type)) {
    context.alias(parameter, value.binding);
    return [];
  }
  const pattern: ir.Pattern = { kind: "binding", binding: context.binding(parameter) };
  return [{ kind: "let", span: value.span, pattern, value: asArgument(value, type), isParameter: true }];
}

function isWithin(given: ir.Type, type: ir.Type): boolean {
  return given === type || (type.kind === "int" && given.kind === "range");
}
