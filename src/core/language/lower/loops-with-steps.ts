import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { mayOrderSequences, orderOfSequences } from "../errors/orders.js";
import type * as ast from "../syntax/ast.js";
import { namesIn } from "../syntax/visit.js";
import { fillCell, readCell } from "./calls/cells.js";
import { countedRange } from "./calls/frames.js";
import { asKind, BOOL, type Context, LoweredTerms, lookUp, readBinding } from "./context.js";
import { lowerValue } from "./expressions.js";
import { lowerPattern, lowerSelectingBinder, namingBlock, selectPositions } from "./patterns.js";
import { noteGuest, type Place } from "./places.js";
import { withoutMax } from "./range-checks.js";
import { lowerBlock } from "./statements.js";

/*
 * A `for x in S` with labels or calls is a `while`:
 *
 *     pending := S  while pending != {} { x := min(pending)  pending := pending \ {x}  … }
 *
 * A sequence has `head` and `tail` instead. A loop over a range whose end cannot change only counts its name up.
 * Any other set that cannot change is not stored either: its elements above the name are pending.
 * Symmetric values have no `min`, so their loop picks any pending element: see calls/loop-choices.ts.
 * `place.outer` is the position of the loop. Each iteration reaches a label, so only the test falls through.
 */

type For = ast.StatementNode<"for">;

/** `take` gives the names their next values if `condition` is true. */
interface Iteration {
  readonly condition: ir.Expr;
  readonly take: ir.Block;
  /** Binds the element for `take`, if any pending one can be next. */
  readonly choice?: ir.Binder | undefined;
}

export function lowerFirstIteration(loop: For, place: Place, context: Context): ir.Block {
  const range = countedRange(loop, present(context.copy), context);
  const values = range === undefined ? selectedValues(present(loop.binders[0]), context) : undefined;
  const isOrderedSet = values?.type.kind === "set" && !context.typed.unorderedLoops.has(loop);
  if (isOrderedSet && mayOrderSequences(values))
    context.orderWarnings.set(values.span.end, orderOfSequences("for", values.span));
  const iteration = values
    ? takeFirst(values, loop, context)
    : count(lowerValue(present(range).low, context), present(range).high, loop, context);
  const then = lowerIteration(iteration, loop, place, context);
  if (context.copy?.layout.enteredLoops.has(loop)) return then;
  return [{ kind: "if", span: loop.span, condition: iteration.condition, then, else: [] }];
}

export function lowerAdvance(loop: For, outer: Place, context: Context): ir.Block {
  const place = noteGuest(loop, "advance", outer, context);
  const iteration = nextIteration(loop, context);
  place.guest?.previous?.lowered.push(...iteration.take);
  const then = lowerIteration(iteration, loop, { ...place, mayStutterAt: undefined }, context);
  return [{ kind: "if", span: loop.span, condition: iteration.condition, then, else: [], isNextIteration: true }];
}

function lowerIteration({ take, choice }: Iteration, loop: For, place: Place, context: Context): ir.Block {
  const rest = [...take, ...lowerBlock(loop.body, 0, place, context)];
  if (choice === undefined) return rest;
  const copy = present(context.copy);
  // No element was pending before such a step, and a choice among several leaves some pending.
  const hasFinished = place.finished.some((each) => each.loop === loop && each.copy === copy);
  context.loopChoices.push({ loop, copy, rest, mayStutterAt: hasFinished ? undefined : place.mayStutterAt });
  return [{ kind: "pick", span: present(loop.binders[0]).span, binders: [choice], body: rest, isOfLoop: true }];
}

function nextIteration(loop: For, context: Context): Iteration {
  const copy = present(context.copy);
  const { patterns, span } = present(loop.binders[0]);
  const range = countedRange(loop, copy, context);
  if (range === undefined) return takeFirst(pendingValues(loop, context), loop, context);
  const name = present(patterns[0]);
  const terms = new LoweredTerms(span, context);
  const previous = readCell(lookUp(name, copy.cells), name.span, context);
  return count(terms.plus(previous, terms.number(1)), range.high, loop, context);
}

function pendingValues(loop: For, context: Context): ir.Expr {
  const { cells } = present(context.copy);
  const written = present(loop.binders[0]);
  const { span } = written;
  const stored = cells.get(loop);
  if (stored !== undefined) return readCell(stored, span, context);
  const terms = new LoweredTerms(span, context);
  return terms.filter(selectedValues(written, context), (element) =>
    terms.less(readCell(lookUp(present(written.patterns[0]), cells), span, context), element),
  );
}

function count(next: ir.Expr, high: ast.Expr, loop: For, context: Context): Iteration {
  const { patterns, span } = present(loop.binders[0]);
  const cell = lookUp(present(patterns[0]), present(context.copy).cells);
  const condition = new LoweredTerms(span, context).atMost(next, lowerValue(high, context));
  return { condition, take: [fillCell(cell, { ...next, span }, context)] };
}

function takeFirst(values: ir.Expr, loop: For, context: Context): Iteration {
  const { cells } = present(context.copy);
  const { patterns, span } = present(loop.binders[0]);
  const pattern = present(patterns[0]);
  const type = asKind(withoutMax(values.type), "set", "seq");
  const binding = context.newBinding("", type.of);
  const first = readBinding(binding, span);
  const rest: ir.Expr =
    type.kind === "seq"
      ? { kind: "builtin", type, span, name: "tail", arguments: [values] }
      : { kind: "difference", type, span, left: values, right: { kind: "set", type, span, elements: [first] } };
  const names = namesIn(pattern).filter((name) => cells.has(name));
  const fill = (name: ast.Node, value: ir.Expr) => fillCell(lookUp(name, cells), value, context);
  const element: ir.Pattern = { kind: "binding", binding };
  const choice = context.typed.unorderedLoops.has(loop) ? { patterns: [element], set: values } : undefined;
  const take = [
    ...(choice ? [] : namingBlock({ pattern: element, value: firstOf(values, context) })),
    ...(cells.has(loop) ? [fill(loop, rest)] : []),
    ...namingBlock({ pattern: lowerPattern(pattern, context), value: first }),
    ...names.map((name) => fill(name, readBinding(context.bindingOf(name), span))),
  ];
  const empty: ir.Expr = { kind: type.kind, type, span, elements: [] };
  return { condition: { kind: "equal", type: BOOL, span, negated: true, left: values, right: empty }, take, choice };
}

function firstOf(values: ir.Expr, context: Context): ir.Expr {
  const { kind, of } = asKind(values.type, "set", "seq");
  const terms = new LoweredTerms(values.span, context);
  if (kind === "seq" || isComparable(of)) return terms.builtin(kind === "seq" ? "head" : "min", of, values);
  const [binder, element] = terms.each(values);
  return firstOf(sequenceOf(element, binder, context), context);
}

/** `min` fails on `none`, also in a tuple. */
function isComparable(type: ir.Type): boolean {
  return type.kind === "tuple" ? type.items.every(isComparable) : type.kind !== "option";
}

/** Returns the elements that match the pattern and the condition, as a set or a sequence. */
function selectedValues({ patterns, set, condition }: ast.Binder, context: Context): ir.Expr {
  const written = { pattern: present(patterns[0]), set: lowerValue(set, context), condition };
  if (written.set.type.kind === "set") return lowerSelectingBinder(written, context).set;
  const { binder, element } = selectPositions(written, context);
  return binder.set.kind === "filter" ? sequenceOf(element, binder, context) : written.set;
}

function sequenceOf(element: ir.Expr, binder: ir.Binder, context: Context): ir.Expr {
  const node = { type: { kind: "seq", of: element.type, max: undefined } as const, span: element.span };
  const terms = new LoweredTerms(node.span, context);
  const { binding: accumulator, value: earlier } = terms.name(node.type);
  const body = terms.builtin("append", node.type, earlier, element);
  return { kind: "fold", ...node, accumulator, initial: { kind: "seq", ...node, elements: [] }, binder, body };
}
