import { present } from "../../../base/present.js";
import type * as ir from "../../../model/ir.js";
import { hasPart } from "../../../model/visit.js";
import { hasResult } from "../../names/macro-results.js";
import type { BindingSymbol } from "../../names/symbols.js";
import { jumpsOf } from "../../processes/paths.js";
import type * as ast from "../../syntax/ast.js";
import { allExpressions, subexpressions } from "../../syntax/visit.js";
import { asKind, BOOL, type Context, LoweredTerms, lookUp } from "../context.js";
import { asArgument, lowerChecked, lowerExpr, lowerValue } from "../expressions.js";
import { booleanLiteral, lowerPattern, namingBlock } from "../patterns.js";
import type { Place } from "../places.js";
import { withAnyBounds } from "../range-checks.js";
import { lowerBlock } from "../statements.js";
import { lowerTarget } from "../targets.js";
import { raiseFlag, withFlag } from "../temporaries.js";
import { hasInstants } from "../time/instants.js";
import { bindVarParameter } from "../var-parameters.js";
import { blankCells, type Cell, fillCell, readCell, temporaryCell } from "./cells.js";

/*
 * The use of a macro becomes its statements. Those of a use in an expression come first, and leave a binding:
 *
 *   if p and m(x) {…}      t := p  if t { …statements of m…  t := its result }  let r = t  if r {…}
 */

type Use = ast.StatementNode<"macro"> | ast.ExprNode<"call" | "name">;

function macroOf(use: ast.Expr | Use, context: Context): ast.MacroDeclaration | undefined {
  const symbol = context.typed.resolved.symbolOf.get(
    use.kind === "macro" ? use.name : use.kind === "call" ? use.callee : use,
  );
  return symbol?.kind === "macro" ? symbol.declaration : undefined;
}

function usesMacro(e: ast.Expr, context: Context): boolean {
  return allExpressions([e]).some((part) => macroOf(part, context) !== undefined);
}

/** Returns the statements that run the macros of an expression. It must be lowered next. */
export function lowerMacrosIn(e: ast.Expr, place: Place, context: Context): ir.Block {
  if (!usesMacro(e, context)) return [];
  if (macroOf(e, context) !== undefined) return expandMacro(asKind(e, "call", "name"), place, context);
  if (e.kind !== "binary" || !usesMacro(e.right, context))
    return lowerMacrosIn(present(subexpressions(e)[0]), place, context);
  const { span, operator } = e;
  const cell = temporaryCell({ text: operator, span: e.right.span }, BOOL, context);
  const evaluate = (side: ast.Expr): ir.Block => [
    ...lowerMacrosIn(side, place, context),
    fillCell(cell, lowerValue(side, context), context),
  ];
  const [left, right] = [evaluate(e.left), evaluate(e.right)];
  const branches = operator === "and" ? { then: right, else: [] } : { then: [], else: right };
  const test: ir.Statement = { kind: "if", span, condition: readCell(cell, e.left.span, context), ...branches };
  return [...left, test, ...takeResult(e, cell, context)];
}

/** `when cas(…)` waits within its atomic access, unless the rest of the condition reads a variable too. */
export function lowerWhen(statement: ast.StatementNode<"when">, place: Place, context: Context): ir.Block {
  const { condition, span } = statement;
  if (condition.kind === "binary" && condition.operator === "and" && usesMacro(condition, context))
    return [condition.left, condition.right].flatMap((side) =>
      lowerWhen({ ...statement, condition: side }, place, context),
    );
  const uses = lowerMacrosIn(condition, place, context);
  const wait: ir.Statement = { kind: "when", span, condition: lowerValue(condition, context) };
  // The last two statements are those of `takeResult`.
  const body = uses.at(-3);
  if (body?.kind !== "if" || !body.isAtomic) return [...uses, wait];
  if (hasPart(wait.condition, context.definitions, ({ kind }) => kind === "variable")) return [...uses, wait];
  return [...uses.slice(0, -3), { ...body, then: [...body.then, ...uses.slice(-2), wait] }];
}

/**
 * A parameter is the value that its argument has before the first statement of the macro. A `var` parameter is the
 * part of a variable that its argument names then.
 *
 * @throws ConstantError if there are too many uses
 */
export function expandMacro(use: Use, place: Place, context: Context): ir.Block {
  const macro = present(macroOf(use, context));
  const { parameters } = macro;
  const { span } = use;
  const given = (use.kind === "name" ? [] : use.arguments).map((argument, i) =>
    parameters[i]?.isVariable ? lowerTarget(argument, context) : lowerExpr(argument, context),
  );
  const name = use.kind === "macro" ? use.name : use.kind === "call" ? use.callee : use;
  return context.inMacro(use, name, () => {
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
    const { result } = lookUp(asKind(context.symbol(name), "macro"), context.typed.signature);
    const type = hasResult(macro) ? context.concrete(result) : undefined;
    // An inferred range is no promise, but an inferred `time` is.
    const isExact = macro.result !== undefined || (type !== undefined && hasInstants(type));
    const cell = type && temporaryCell(macro.name, isExact ? type : withAnyBounds(type), context);
    const jumps = jumpsOf(macro.body.statements).filter((jump) => jump !== macro.body.statements.at(-1));
    // An error about guest code belongs to the use, where a label can stand.
    const then = withFlag(jumps[0], { ...place, guest: undefined, loops: [] }, context, (hasReturned, inner) =>
      lowerBlock(macro.body, 0, { ...inner, macro: cell && { cell, hasReturned } }, context),
    );
    const access: ir.Statement = {
      kind: "if",
      span,
      condition: booleanLiteral(true, span),
      then,
      else: [],
      isAtomic: true,
    };
    return [...bound, ...(macro.isAtomic ? [access] : then), ...(cell ? takeResult(use, cell, context) : [])];
  });
}

export function lowerMacroReturn(
  { value, span }: ast.StatementNode<"return">,
  place: Place,
  context: Context,
): ir.Block {
  const { cell, hasReturned } = present(place.macro);
  const store = fillCell(cell, lowerChecked(present(value), cell.type, context), context);
  return [{ ...store, span }, ...(hasReturned ? raiseFlag(hasReturned, span) : [])];
}

/** Moves the value of a cell to a binding, for which the node then stands. */
function takeResult(node: ast.Node, cell: Cell, context: Context): ir.Block {
  const { span } = node;
  const { pattern, value } = new LoweredTerms(span, context).name(cell.type);
  context.results.set(node, value);
  return [...namingBlock({ pattern, value: readCell(cell, span, context) }), ...blankCells([cell], span, context)];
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
