import { type Diagnostic, inTextOrder } from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import { characterAt, type Span } from "../../base/source.js";
import type { Binder, Expectation, Expr, ExprNode, Mapping, Pattern, Spec } from "./ast.js";
import {
  bindsTooManyNames,
  disputedOrder,
  doesNotAssociate,
  doneAsValue,
  nestedTooDeeply,
  numberTooLarge,
  prefixNeedsParentheses,
  reservedWord,
} from "./errors.js";
import { AT_LEVEL, isDisputed, isNonAssociative, levelOf, prefixLevelOf } from "./operator-precedence.js";
import { mappedLabels } from "./visit.js";

type Checked = Expr | Pattern | Expectation | Mapping;

export interface Structure {
  /** Chains of non-associative operators and numbers that are too large, in source order. */
  readonly diagnostics: readonly Diagnostic[];
  /** Present if the tree is too deep for recursion. */
  readonly tooDeep: Diagnostic | undefined;
}

export function structureErrors(root: Spec | Expr): Structure {
  const found: Diagnostic[] = [];
  const labels = new Set<object>();
  const visits: { readonly value: object; readonly depth: number; readonly span: Span }[] = [
    { value: root, depth: 0, span: root.span },
  ];
  for (let visit = visits.pop(); visit !== undefined; visit = visits.pop()) {
    const { value, depth } = visit;
    const span = isNode(value) ? value.span : visit.span;
    if (depth > limits.levels.value) {
      return { diagnostics: [], tooDeep: nestedTooDeeply(characterAt(span.start), limits.levels.value) };
    }
    if (isChecked(value)) found.push(...nodeErrors(value, labels));
    const children: readonly unknown[] = Object.values(value);
    for (const child of children) {
      if (typeof child !== "object" || child === null) continue;
      const excess = Array.isArray(child) ? boundBy(child)[limits.names.value] : undefined;
      if (excess !== undefined) return { diagnostics: [], tooDeep: bindsTooManyNames(excess.span) };
      visits.push({ value: child, depth: Array.isArray(child) ? depth : depth + 1, span });
    }
  }
  return { diagnostics: inTextOrder(found), tooDeep: undefined };
}

/** The patterns of binders; nothing for other lists. */
function boundBy(list: readonly unknown[]): readonly Pattern[] {
  return isBinder(list[0]) ? list.filter(isBinder).flatMap(({ patterns }) => patterns) : [];
}

function isBinder(value: unknown): value is Binder {
  return typeof value === "object" && value !== null && "patterns" in value && "set" in value;
}

function isNode(value: object): value is { readonly span: Span } {
  return "span" in value;
}

/** True if the value is a node of a kind that is checked here. The others are only traversed. */
function isChecked(value: object): value is Checked {
  return "kind" in value;
}

function nodeErrors(node: Checked, labels: Set<object>): readonly Diagnostic[] {
  switch (node.kind) {
    case "int":
      return Number.isSafeInteger(node.value) ? [] : [numberTooLarge(node.span)];
    case "states":
    case "steps":
    case "depth":
      return Number.isSafeInteger(node.count) ? [] : [numberTooLarge(node.span)];
    case "fails":
      return !("steps" in node) || node.steps === undefined || Number.isSafeInteger(node.steps)
        ? []
        : [numberTooLarge(node.span)];
    case "binary":
      return binaryErrors(node);
    case "unary":
      return node.operator === "-" ? negationErrors(node) : [];
    case "at":
      if ("value" in node) {
        for (const label of mappedLabels(node.value)) labels.add(label);
        return [];
      }
      return chainErrors(node.process, AT_LEVEL, "at", node.span);
    case "is":
      return chainErrors(node.subject, AT_LEVEL, "is", node.span);
    case "entries": {
      // `[done in S: e]` is meant to bind a name.
      const key = node.entries[0]?.key;
      const bound = key?.kind === "binary" && key.operator === "in" ? key.left : undefined;
      if (bound?.kind !== "name" || bound.text !== "done") return [];
      labels.add(bound);
      return [reservedWord(bound.span, bound.text)];
    }
    case "name":
      return "text" in node && node.text === "done" && !labels.has(node) ? [doneAsValue(node.span)] : [];
    default:
      return [];
  }
}

function binaryErrors(node: ExprNode<"binary">): readonly Diagnostic[] {
  const { operator, left, right, span } = node;
  const level = levelOf(operator);
  const found = [...chainErrors(left, level, operator, span), ...bitErrors(node)];
  if (right.kind === "unary" && prefixLevelOf(right.operator) < level) {
    found.push(prefixNeedsParentheses(right.span, right.operator, operator));
  }
  return found;
}

function bitErrors(node: ExprNode<"binary">): readonly Diagnostic[] {
  const { operator } = node;
  return (["left", "right"] as const).flatMap((side) => {
    const inner = node[side];
    if (inner.kind !== "binary" || !isDisputed(operator, inner.operator, side)) return [];
    return disputedOrder(node.span, operator, inner.operator);
  });
}

function negationErrors({ operand }: ExprNode<"unary">): readonly Diagnostic[] {
  const isLooser = operand.kind === "unary" && operand.operator !== "-";
  return isLooser ? [prefixNeedsParentheses(operand.span, operand.operator, "-")] : [];
}

/** Reports two adjacent operators of a non-associative level. Folding has put the earlier one to the left. */
function chainErrors(left: Expr, level: number, operator: string, span: Span): readonly Diagnostic[] {
  if (!isNonAssociative(level)) return [];
  if (left.kind === "binary" && levelOf(left.operator) === level) {
    const between = left.right.kind === "binary" ? left.right.operator : undefined;
    return [doesNotAssociate(span, left.operator, operator, between)];
  }
  const isTest = left.kind === "at" || left.kind === "is";
  return isTest && level === AT_LEVEL ? [doesNotAssociate(span, left.kind, operator)] : [];
}
