import type * as ir from "../../typed/ir/ir.js";
import type { BindingSymbol, ProcessSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { fieldIndex, fieldType, lowerKey, lowerPosition } from "./access.js";
import { asKind, type Context, lookUp } from "./context.js";
import { asArgument, lowerChecked, lowerExpr, lowerLet, lowerValue } from "./expressions.js";
import { lowerFor } from "./loops.js";
import { lowerMailbox, lowerReceive } from "./messages.js";
import { lowerNamedBranch } from "./narration.js";
import { lowerBinders, lowerPattern, namingBlock } from "./patterns.js";
import { currentInstance, labelIndex } from "./references.js";
import { bindVarParameter, type Target } from "./var-parameters.js";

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
  const jumpTo = ({ text }: ast.Name): ir.Statement => ({
    kind: "goto",
    span,
    label: labelIndex(asKind(process, "process"), text),
  });
  switch (statement.kind) {
    case "skip":
    case "crash":
      return [];
    case "label":
      return jumpTo(statement.name);
    case "goto":
      return jumpTo(statement.label);
    case "assign":
      return lowerAssignment(statement, context);
    case "when":
    case "assert":
      return { kind: statement.kind, span, condition: lowerValue(statement.condition, context) };
    case "let":
      return { kind: "let", span, ...lowerLet(statement, context) };
    case "if": {
      const branches = statement.branches.map(({ condition, body }, at, { length }) => ({
        condition: lowerValue(condition, context),
        then: inner(body),
        marks: [context.arms.of(body, "if", condition), at + 1 < length ? [] : context.arms.of(statement.else, "else")],
      }));
      const last = statement.else === undefined ? [] : inner(statement.else);
      return branches.reduceRight<ir.Block>((rest, branch) => [{ kind: "if", span, ...branch, else: rest }], last);
    }
    case "either": {
      const marks = statement.branches.map((body) => context.arms.of(body, "either"));
      const branches = statement.branches.map(inner);
      const names = statement.branches.map((branch) => lowerNamedBranch(branch, context));
      return { kind: "either", span, branches, marks, ...(names.some(Boolean) && { names }) };
    }
    case "pick":
      return { kind: "pick", span, binders: lowerBinders(statement.binders, context), body: inner(statement.body) };
    case "for":
      return lowerFor(statement, () => inner(statement.body), context);
    case "while": {
      const condition = lowerValue(statement.condition, context);
      // Every iteration reaches a label: one inside the body, or the loop's own, which is reached before each test.
      const own = ownLabel(block, index);
      const then = [...inner(statement.body), ...(own === undefined ? [] : [jumpTo(own)])];
      const marks = [context.arms.of(statement.body, "while", statement.condition)];
      return { kind: "if", span, condition, then, else: [], marks };
    }
    case "send": {
      const { channel, key, message } = lowerMailbox(statement.channel, context);
      return { kind: "send", span, channel, key, message: lowerChecked(statement.message, message, context) };
    }
    case "receive":
      return lowerReceive(statement, context);
    case "match": {
      const subject = lowerExpr(statement.subject, context);
      const arms = statement.arms.map((arm) => ({
        pattern: lowerPattern(arm.pattern, context),
        body: inner(arm.body),
      }));
      const marks = statement.arms.map(({ body, pattern }) => context.arms.of(body, "match", pattern));
      return { kind: "match", span, subject, arms, marks };
    }
    case "macro":
      return expandMacro(statement, context);
  }
}

export function ownLabel(block: ast.Block, index: number): ast.Name | undefined {
  const before = block.statements[index - 1];
  return before?.kind === "label" ? before.name : undefined;
}

/** Lowers `x[k].f := e` to a slot, a path, and the value checked against the type at the end of the path. */
function lowerAssignment(statement: ast.StatementNode<"assign">, context: Context): ir.Statement {
  const { slot, path, type } = lowerTarget(statement.target, context);
  return { kind: "assign", span: statement.span, slot, path, value: lowerChecked(statement.value, type, context) };
}

function lowerTarget(target: ast.Expr, context: Context): Target {
  switch (target.kind) {
    case "paren":
      return lowerTarget(target.inner, context);
    case "index": {
      const outer = lowerTarget(target.target, context);
      const type = nonOptional(outer.type);
      const { span } = target;
      if (type.kind === "seq") {
        const index = lowerPosition(target.keys, context);
        return extend(outer, { kind: "element", index, span }, type.of);
      }
      const { key, value } = asKind(type, "function");
      return extend(outer, { kind: "key", key: lowerKey(target.keys, key, context), span }, value);
    }
    case "field": {
      const outer = lowerTarget(target.target, context);
      const type = nonOptional(outer.type);
      const field = fieldIndex(type, target.name.text);
      return extend(outer, { kind: "field", field, span: target.span }, fieldType(type, field));
    }
    default:
      return lowerRoot(asKind(target, "name"), context);
  }
}

function nonOptional(type: ir.Type): ir.Type {
  return type.kind === "option" ? type.of : type;
}

function extend(outer: Target, access: ir.Access, type: ir.Type): Target {
  return { ...outer, path: [...outer.path, access], type };
}

function lowerRoot(target: ast.ExprNode<"name">, context: Context): Target {
  const symbol = asKind(context.symbol(target), "variable", "local", "binding");
  if (symbol.kind === "binding") return lookUp(symbol, context.targets);
  const root = {
    slot: lookUp(symbol.declaration, context.slotOf),
    name: target.span,
    type: context.declaredType(symbol.declaration),
  };
  if (symbol.kind === "variable") return { ...root, whole: root.type, path: [] };
  const key = currentInstance(context.process(symbol.process), target, context);
  if (key === undefined) return { ...root, whole: root.type, path: [] };
  const whole: ir.Type = { kind: "function", key: key.type, value: root.type };
  return { ...root, whole, path: [{ kind: "key", key, span: target.span }] };
}

/**
 * Lowers the use of a macro to its statements. A parameter is the value that its argument has before the first of them.
 * A `var` parameter is the part of a variable that its argument names then.
 *
 * @throws ConstantError if there are too many uses
 */
function expandMacro(use: ast.StatementNode<"macro">, context: Context): ir.Block {
  const { parameters, body } = asKind(context.symbol(use.name), "macro").declaration;
  const given = use.arguments.map((argument, i) =>
    parameters[i]?.isVariable ? lowerTarget(argument, context) : lowerExpr(argument, context),
  );
  return context.inMacro(use, () => {
    const bound = given.flatMap((value, i) => {
      const pattern = parameters[i]?.pattern;
      if (pattern !== undefined && "kind" in value)
        return namingBlock({
          pattern: lowerPattern(pattern, context),
          value: asArgument(value, context.patternType(pattern)),
        });
      const parameter = parameters[i] && context.symbol(parameters[i]);
      const symbol = asKind(parameter, "binding");
      return "kind" in value ? bindParameter(symbol, value, context) : bindVarParameter(symbol, value, context);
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
