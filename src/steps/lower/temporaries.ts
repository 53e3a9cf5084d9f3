import type { Span } from "../../base/source.js";
import * as ir from "../../typed/ir/ir.js";
import { jumpsOf } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { blankOf, withBlank } from "./calls/blanks.js";
import { cellFor, targetOfCell } from "./calls/cells.js";
import { asKind, BOOL, type Context, lookUp, readBinding } from "./context.js";
import { isEndOfStep } from "./continuations.js";
import { lowerChecked } from "./expressions.js";
import { lowerFor } from "./loops.js";
import type { Place } from "./places.js";
import { withAnyBounds } from "./range-checks.js";
import { lowerBlock } from "./statements.js";
import { nonOptional } from "./targets.js";
import { readTarget, type Target } from "./var-parameters.js";

/*
 * A temporary is a cell that is blank between steps. It is assigned before it is read, so no step depends on its value
 * in a state. It has an entry for each member of its process, and for each iteration of a loop whose order must not
 * matter. In a `for` within a step, `break` and `continue` set temporaries that guard the rest of the loop.
 */

interface Temporary {
  readonly name: ast.Name;
  readonly type: ir.Type;
  readonly initial: ir.Expr;
}

/** Lowers the scope of a temporary, and blanks it on each way out. */
function withTemporary(
  { name, type, initial }: Temporary,
  place: Place,
  context: Context,
  lowerScope: (target: Target, inner: Place) => ir.Block,
): ir.Block {
  const { text, span } = name;
  const keys = place.loops.flatMap((loop) => loop.keys).map((key) => readBinding(key, span));
  const tuple: ir.Expr = {
    kind: "tuple",
    type: { kind: "tuple", items: keys.map((each) => each.type) },
    span,
    items: keys,
  };
  const key = keys.length > 1 ? tuple : keys[0];
  const isDense = keys.every((each) => each.type.kind === "symmetric" || each.type.kind === "range");
  const entry: ir.Type = isDense ? withBlank(type) : { kind: "option", of: nonOptional(type) };
  const request = { key: `${text} ${span.start}`, name: text, span, process: context.copy?.layout.process };
  const whole: ir.Type = key === undefined ? entry : { kind: "function", key: key.type, value: entry };
  const root = targetOfCell(cellFor({ ...request, type: whole, kind: "temporary" }, context), span, context);
  const path: readonly ir.Access[] = key === undefined ? root.path : [...root.path, { kind: "key", key, span }];
  const assign = { kind: "assign", span, slot: root.slot, path } as const;
  const blank: ir.Statement = { ...assign, value: blankOf(entry, span, context), implicit: "blank" };
  const scope = lowerScope({ ...root, path, type }, { ...place, cleanUp: [blank, ...place.cleanUp] });
  return [{ ...assign, value: initial }, ...scope, ...(isEndOfStep(scope, context) ? [] : [blank])];
}

/** Lowers `var x = e` with the rest of its block. Without a declared type, its value has no bounds. */
export function lowerTemporary(
  { name, type: declared, value }: ast.StatementNode<"var">,
  place: Place,
  context: Context,
  lowerRest: (inner: Place) => ir.Block,
): ir.Block {
  const symbol = asKind(context.symbol(name), "binding");
  const type = declared === undefined ? withAnyBounds(context.bindingType(symbol)) : context.bindingType(symbol);
  return withTemporary({ name, type, initial: lowerChecked(value, type, context) }, place, context, (target, inner) => {
    // After a `return`, another copy of the same statement may follow within this scope.
    const outer = context.targets.get(symbol);
    context.targets.set(symbol, target);
    const rest = lowerRest(inner);
    if (outer !== undefined) context.targets.set(symbol, outer);
    return rest;
  });
}

/** Lowers a `for` without labels and calls. */
export function lowerForInStep(loop: ast.StatementNode<"for">, outer: Place, context: Context): ir.Block {
  const jumps = jumpsOf(loop.body.statements);
  const withFlag = (
    word: string,
    place: Place,
    lower: (flag: Target | undefined, inner: Place) => ir.Block,
  ): ir.Block => {
    const span = jumps.find(({ kind }) => kind === word)?.span;
    if (span === undefined) return lower(undefined, place);
    return withTemporary(
      { name: { text: word, span }, type: BOOL, initial: truth(false, span) },
      place,
      context,
      lower,
    );
  };
  return withFlag("break", outer, (isLeft, place) => {
    const lowerBody = (): ir.Block => {
      const own = { keys: keysOf(loop, context), break: isLeft };
      return withFlag("continue", { ...place, loops: [...place.loops, own] }, (isSkipped, inner) =>
        lowerBlock(loop.body, 0, { ...inner, loops: [...place.loops, { ...own, continue: isSkipped }] }, context),
      );
    };
    if (isLeft === undefined) return lowerFor(loop, lowerBody, context);
    // After a `break`, the sets of later names are not evaluated either.
    const lowerFrom = ([binder, ...others]: readonly ast.Binder[]): ir.Block =>
      binder === undefined
        ? lowerBody()
        : lowerFor({ ...loop, binders: [binder] }, () => unless(isLeft, lowerFrom(others)), context);
    return lowerFrom(loop.binders);
  });
}

/** Returns the names that range over symmetric values, or over a range that a proof may leave open. */
function keysOf({ binders }: ast.StatementNode<"for">, context: Context): readonly ir.Binding[] {
  const overSets = binders.filter(({ set }) => nonOptional(context.typeOf(set)).kind === "set");
  return overSets
    .flatMap(({ patterns }) => patterns)
    .flatMap((pattern) => {
      const symbol = pattern.kind === "name" ? context.symbol(pattern) : undefined;
      if (symbol?.kind !== "binding") return [];
      const binding = context.binding(symbol);
      const written = lookUp(symbol, context.typed.bindingType);
      const mayVary = written.kind === "range" && written.high !== undefined && written.high.kind !== "int";
      return mayVary || hasSymmetricPart(binding.type) ? [binding] : [];
    });
}

function hasSymmetricPart(type: ir.Type): boolean {
  return type.kind === "symmetric" || ir.componentsOf(type).some(hasSymmetricPart);
}

export function raiseFlag({ slot, path }: Target, span: Span): ir.Block {
  return [{ kind: "assign", span, slot, path, value: truth(true, span) }];
}

/** Returns the flags that a statement may raise. */
export function flagsOf(statement: ast.Statement, { loops }: Place): readonly Target[] {
  const loop = loops.at(-1);
  if (loop?.break === undefined && loop?.continue === undefined) return [];
  const flags = jumpsOf([statement]).flatMap(
    ({ kind }) => ((kind === "break" || kind === "continue") && loop[kind]) || [],
  );
  return [...new Set(flags)];
}

export function unless(flag: Target, block: ir.Block): ir.Block {
  const node = { type: BOOL, span: flag.name };
  const condition: ir.Expr = { kind: "not", ...node, operand: readTarget(flag, node) };
  return block.length === 0 ? [] : [{ kind: "if", span: node.span, condition, then: block, else: [] }];
}

function truth(value: boolean, span: Span): ir.Expr {
  return { kind: "literal", type: BOOL, span, value };
}
