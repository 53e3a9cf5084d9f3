import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { hasPart, statementsIn } from "../../model/visit.js";
import type * as ast from "../syntax/ast.js";
import { type Context, readBinding } from "./context.js";
import { lowerExpr, lowerValue, type NodeBase } from "./expressions.js";
import {
  lowerBinderOver,
  lowerPattern,
  lowerSelectingBinder,
  type Naming,
  namingBlock,
  selectPositions,
  withNaming,
} from "./patterns.js";

/*
 * Lowers the forms that visit elements in order: `fold`, `[e for …]` and `for`. A loop over a sequence becomes a loop
 * over its positions, so `for x in s when p { … }` is
 *
 *     let all = s
 *     for i in {j in domain(all): let x = all[j]: p} { let x = all[i]  … }
 */

/** The loop of one pattern. */
interface Loop {
  /** Names the sequence, before the loop. */
  readonly sequence?: Naming | undefined;
  readonly binder: ir.Binder;
  /** Binds the pattern in each iteration, if the binder has only a position. */
  readonly element?: Naming;
}

/** @param mayChange true if the body can assign variables */
function loopsOver(values: ir.Expr, written: ast.Binder, context: Context, mayChange = false): readonly Loop[] {
  const isSequence = values.type.kind === "seq";
  const binding = isSequence && (mayChange || !isPath(values)) ? context.newBinding("", values.type) : undefined;
  const set = binding === undefined ? values : readBinding(binding, values.span);
  return written.patterns.map((pattern, at): Loop => {
    const one = { pattern, set, condition: at === written.patterns.length - 1 ? written.condition : undefined };
    if (!isSequence) return { binder: lowerSelectingBinder(one, context) };
    const { binder, element } = selectPositions(one, context);
    return {
      sequence: binding && at === 0 ? { pattern: { kind: "binding", binding }, value: values } : undefined,
      binder,
      element: { pattern: lowerPattern(pattern, context), value: element },
    };
  });
}

/** True for `x[k].f`, which is cheap to evaluate for each element. */
function isPath(expr: ir.Expr): boolean {
  if (expr.kind === "apply") return isPath(expr.target) && isPath(expr.key);
  return expr.kind === "field"
    ? isPath(expr.target)
    : ["variable", "constant", "binding", "literal"].includes(expr.kind);
}

function foldOver(
  { sequence, binder, element }: Loop,
  fold: NodeBase & Omit<ir.ExprOf["fold"], "binder">,
  context: Context,
): ir.Expr {
  const whole: ir.Expr = { kind: "fold", ...fold, binder, body: withNaming(element, fold.body) };
  context.folds.push(whole);
  return withNaming(sequence, whole);
}

export function lowerFold(expr: ast.ExprNode<"fold">, node: NodeBase, context: Context): ir.Expr {
  const initial = lowerExpr(expr.initial, context);
  const [loop] = loopsOver(lowerValue(expr.set, context), { ...expr, patterns: [expr.pattern] }, context);
  const accumulator = context.bindingOf(expr.accumulator);
  return foldOver(present(loop), { ...node, accumulator, initial, body: lowerExpr(expr.body, context) }, context);
}

/** Lowers `[e for x in s, y in t]` to a `fold` for each name. The innermost one appends e. */
export function lowerSeqMap(expr: ast.ExprNode<"seqMap">, node: NodeBase, context: Context): ir.Expr {
  const loops = expr.binders.flatMap((binder) => loopsOver(lowerValue(binder.set, context), binder, context));
  const element = lowerExpr(expr.element, context);
  const appendAll = (at: number, initial: ir.Expr): ir.Expr => {
    const loop = loops[at];
    if (loop === undefined) return { kind: "builtin", ...node, name: "append", arguments: [initial, element] };
    const accumulator = context.newBinding("", node.type);
    const body = appendAll(at + 1, readBinding(accumulator, node.span));
    return foldOver(loop, { ...node, accumulator, initial, body }, context);
  };
  return appendAll(0, { kind: "seq", ...node, elements: [] });
}

function forOver({ sequence, binder, element }: Loop, body: ir.Block, { span }: ast.Node): ir.Block {
  return [...namingBlock(sequence), { kind: "for", span, binders: [binder], body: [...namingBlock(element), ...body] }];
}

/** A binder that selects evaluates its set for each pattern. So a set that the body can change gets a `let`. */
export function lowerFor(loop: ast.StatementNode<"for">, lowerBody: () => ir.Block, context: Context): ir.Block {
  const lowered = loop.binders.map((written) => {
    const set = lowerValue(written.set, context);
    if (set.type.kind === "seq") return { written, set, loops: loopsOver(set, written, context, true) };
    return { written, set, binders: lowerBinderOver(set, written, context) };
  });
  let body = lowerBody();
  let pending: ir.Binder[] = [];
  const close = (): ir.Block =>
    pending.length > 0 ? [{ kind: "for", span: loop.span, binders: pending, body }] : body;
  for (const { written, set, binders, loops } of lowered.toReversed()) {
    if (loops !== undefined) {
      body = loops.reduceRight((inner, each) => forOver(each, inner, loop), close());
      pending = [];
      continue;
    }
    if (binders.length === 1 || !hasPart(set, context.definitions, (part) => isChangedBy(body, part, context))) {
      pending.unshift(...binders);
      continue;
    }
    const binding = context.newBinding("", set.type);
    pending.unshift(...lowerBinderOver(readBinding(binding, set.span), written, context));
    body = [{ kind: "let", span: set.span, pattern: { kind: "binding", binding }, value: set }, ...close()];
    pending = [];
  }
  return close();
}

/** True if the expression is a variable or a channel that the block may change. */
function isChangedBy(block: ir.Block, expr: ir.Expr, { channelOf, slotOf }: Context): boolean {
  if (expr.kind !== "variable") return false;
  const channel = [...channelOf].find(([declaration]) => slotOf.get(declaration) === expr.slot)?.[1];
  return statementsIn(block).some((each) =>
    "slot" in each ? each.slot === expr.slot : "channel" in each && each.channel === channel,
  );
}
