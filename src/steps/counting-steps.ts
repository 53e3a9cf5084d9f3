import { isInside, type Span } from "../base/source.js";
import { storedReader } from "../base/sources/read-log.js";
import { applyEdits } from "../engine/crash-caveat.js";
import type { Counting, Raise } from "../engine/language.js";
import type * as ir from "../typed/ir/ir.js";
import { allStatements } from "../typed/ir/steps.js";
import { hasPart, ownExpressions, unchecked } from "../typed/ir/visit.js";
import { compile } from "./compile.js";
import { listCrashConditions } from "./findings/ending.js";
import { asWritten, choiceOf, type Model } from "./model.js";
import type * as ast from "./syntax/ast.js";
import { allExpressions, declarationStatements, keysOf, rootOf, statementExpressions } from "./syntax/visit.js";

/* Finds the statements that let a number or a log grow. It goes by names, so each edit that rests on it is tried. */

export function countingOf(model: Model): Counting {
  const { source, tree } = model;
  const own = tree.spec.declarations.filter(({ span }) => span.end <= source.text.length);
  const done = tree.spec.declarations.find((each) => each.kind === "done");
  return {
    raises: own.flatMap((declaration) => raisesIn(declaration, model)),
    mailboxes: mailboxesOf(asWritten(model)),
    done: done?.condition.span,
    readsSteps: (claims) => readsSteps(claims, model),
    compileWith: (edits) => {
      const options = { ...choiceOf(model), name: source.name, read: storedReader(tree.files) };
      return compile(applyEdits(source.text, edits), options).model;
    },
  };
}

function raisesIn(declaration: ast.Declaration, model: Model): readonly Raise[] {
  const textOf = ({ span }: { readonly span: Span }): string => model.source.slice(span).replace(/\s+/g, " ");
  const statements = declarationStatements(declaration);
  return statements.flatMap(asAssignments).flatMap((statement): Raise[] => {
    const { target, span } = statement;
    const root = rootOf(target)?.text ?? "";
    const isLocal = declaration.kind === "process" && declaration.locals.some(({ name }) => name.text === root);
    const variable = isLocal ? `${declaration.name.text}.${root}` : root;
    const grown = grownBy(statement, model);
    if (grown === undefined) return [];
    const measure = (text: string): string => (grown.isLog ? `len(${text})` : text);
    const keys = allExpressions(keysOf(target)).flatMap((each) => (each.kind === "name" ? each.text : []));
    const member = declaration.kind === "process" ? declaration.parameter?.name.text : undefined;
    const owner = isLocal ? `${declaration.name.text}${member === undefined ? "" : `(${member})`}.` : "";
    const binders = bindersOf(declaration, textOf).filter(
      ({ name }) => keys.includes(name) || (isLocal && name === member),
    );
    const isCopy = !allExpressions([grown.from]).some((each) => each.kind === "name" && each.text === root);
    const modulus = target.kind === "field" || grown.isLog || statement.isIndirect ? undefined : modulusOf(span, model);
    const sum = statement.operator ? `${textOf(target)} + ${textOf(statement.value)}` : textOf(statement.value);
    return [
      {
        variable,
        span,
        step: "name" in declaration ? declaration.name.text : "",
        receives: statements.some(({ kind }) => kind === "receive"),
        mayBeBounded: isCopy || statement.isIndirect || isLowered(target, model),
        before: measure(textOf(grown.from)),
        after: measure(owner + textOf(target)),
        binders,
        wrapped: modulus && `${textOf(target)} := (${sum}) mod ${modulus}`,
      },
    ];
  });
}

/** A `send` or a `let` with `x + 1` raises `x` if that value comes back to it. */
function asAssignments(statement: ast.Statement): readonly (ast.StatementNode<"assign"> & { isIndirect?: true })[] {
  if (statement.kind === "assign") return [statement];
  if (statement.kind !== "send" && statement.kind !== "let") return [];
  return allExpressions(statementExpressions(statement)).flatMap((value) =>
    value.kind === "binary" && value.operator === "+"
      ? { kind: "assign", span: statement.span, target: value.left, value, isIndirect: true }
      : [],
  );
}

/** Returns `e` for `x := e + 1` and `x := append(e, …)`, and `x` for `x += 1`. */
function grownBy({ target, value, operator }: ast.StatementNode<"assign">, model: Model) {
  if (operator !== undefined)
    return operator === "+" && isNumber(value, model) ? { from: target, isLog: false } : undefined;
  if (value.kind === "call" && value.callee.text === "append")
    return value.arguments[0] && { from: value.arguments[0], isLog: true };
  if (value.kind !== "binary") return undefined;
  if (value.operator === "++" && value.right.kind === "seq") return { from: value.left, isLog: true };
  if (value.operator !== "+") return undefined;
  if (isNumber(value.right, model)) return { from: value.left, isLog: false };
  return isNumber(value.left, model) ? { from: value.right, isLog: false } : undefined;
}

function isNumber(expr: ast.Expr, { constants }: Model): boolean {
  return expr.kind === "int" || (expr.kind === "name" && constants.some(({ name }) => name === expr.text));
}

function bindersOf(declaration: ast.Declaration, textOf: (node: ast.Node) => string): Raise["binders"] {
  if (declaration.kind === "action")
    return declaration.parameters.flatMap(({ patterns, set }) =>
      patterns.map((pattern) => ({ name: textOf(pattern), set: textOf(set) })),
    );
  if (declaration.kind === "macro" || declaration.kind === "procedure")
    return declaration.parameters.flatMap(({ name, type }) => (type ? { name: name.text, set: textOf(type) } : []));
  const parameter = declaration.kind === "process" ? declaration.parameter : undefined;
  return parameter ? [{ name: parameter.name.text, set: textOf(parameter.set) }] : [];
}

function assignmentsOf({ tree }: Model): readonly ast.StatementNode<"assign">[] {
  return tree.spec.declarations
    .flatMap((each) => (each.kind === "init" ? [] : declarationStatements(each)))
    .filter((each) => each.kind === "assign");
}

/** True if a step resets the target or takes from it, as with a count of acknowledgements or a queue. */
function isLowered(target: ast.Expr, model: Model): boolean {
  const nameOf = (expr: ast.Expr) => (expr.kind === "field" ? expr.name.text : rootOf(expr)?.text);
  return assignmentsOf(model).some(({ target: other, value, operator }) => {
    const isReset = value.kind === "int" || value.kind === "seq" || value.kind === "suffix";
    const isLess =
      (value.kind === "binary" && value.operator === "-") || model.source.slice(value.span).startsWith("tail(");
    return nameOf(other) === nameOf(target) && (operator === undefined ? isReset || isLess : operator === "-");
  });
}

/** True if `enabled` or `taken` occurs in a step, a constraint or one of these claims. */
function readsSteps(names: readonly string[], model: Model): boolean {
  const conditions = [...model.claims.filter(({ name }) => names.includes(name)), ...model.constraints];
  return [
    ...conditions.flatMap(({ predicate }) => predicate ?? []),
    ...allStatements(model).flatMap(ownExpressions),
  ].some((expr) => hasPart(expr, model.definitions, ({ kind }) => kind === "enabled" || kind === "taken"));
}

/** Returns the constant `k` if only `(… + x) mod k` and its own assignments read the raised variable. */
function modulusOf(raise: Span, model: Model): string | undefined {
  const assignments = allStatements(model).filter((each) => each.kind === "assign");
  const raises = assignments.filter(({ span }) => span.start === raise.start && span.end === raise.end);
  const [slot, ...otherSlots] = new Set(raises.map((each) => each.slot));
  if (slot === undefined || otherSlots.length > 0 || model.memory !== undefined) return undefined;
  const isRead = (part: ir.Expr): boolean => part.kind === "variable" && part.slot === slot;
  const own = assignments.filter((each) => each.slot === slot && hasPart(each.value, model.definitions, isRead));
  if (![...raises, ...own].every(({ value }) => isNeverRefused(value))) return undefined;
  const moduli = new Set<string>();
  const keysIn = (expr: ir.Expr): readonly ir.Expr[] | undefined => {
    if (expr.kind !== "apply") return expr.kind === "variable" && expr.slot === slot ? [] : undefined;
    return keysIn(expr.target)?.concat(expr.key);
  };
  const othersIn = (sum: ir.Expr) => termsOf(sum).flatMap((term) => keysIn(term) ?? term);
  // It enters every member, so that it also finds the reads of a refinement, of fairness and of a template.
  const readsWhole = (part: unknown): boolean => {
    if (typeof part !== "object" || part === null) return false;
    const node = part as ir.Expr | ir.Statement;
    if (node.kind === "variable") return node.slot === slot;
    if (node.kind === "assign" && node.slot === slot) return readsWhole([node.path, othersIn(unchecked(node.value))]);
    const isRemainder = node.kind === "arithmetic" && node.operator === "mod";
    if (isRemainder && ["literal", "constant"].includes(node.right.kind) && termsOf(node.left).some(keysIn)) {
      moduli.add(model.source.slice(node.right.span));
      return readsWhole(othersIn(node.left));
    }
    return Object.entries(part).some(([key, inner]) => !WITHOUT_READS.includes(key) && readsWhole(inner));
  };
  return readsWhole(model) || moduli.size > 1 ? undefined : [...moduli][0];
}

/** The members of a model that hold no expression about its own slots. */
const WITHOUT_READS = ["tree", "source", "type", "abstract"];

function termsOf(expr: ir.Expr): readonly ir.Expr[] {
  const isSum = expr.kind === "arithmetic" && (expr.operator === "+" || expr.operator === "-");
  return isSum ? [expr.left, expr.right].flatMap(termsOf) : [expr];
}

/** False if a raise may leave the type of its counter. A remainder would hide that error. */
function isNeverRefused(value: ir.Expr): boolean {
  if (value.kind !== "check" || value.type.kind === "int") return true;
  const { type, operand } = value;
  if (type.kind !== "range" || !type.isOpen || operand.kind !== "arithmetic") return false;
  const [from, added] = [operand.left.type, operand.right];
  return from.kind === "range" && from.low >= type.low && added.kind === "literal" && Number(added.value) >= 0;
}

/** Leaves out the channels that a deadlock always finds empty, and those whose messages stay when they are read. */
function mailboxesOf(model: Model): Counting["mailboxes"] {
  const { source, tree } = model;
  return tree.spec.declarations.flatMap((channel) => {
    if (channel.kind !== "channel" || channel.lossy || channel.duplicating) return [];
    const name = channel.name.text;
    const isRead = (each: ast.Statement): each is ast.StatementNode<"receive"> =>
      each.kind === "receive" && rootOf(each.channel)?.text === name;
    const reader = tree.spec.declarations.find((each) => declarationStatements(each).some(isRead));
    const [key] = (reader ? declarationStatements(reader) : []).filter(isRead).flatMap((each) => keysOf(each.channel));
    const body = model.actions.find(({ span }) => reader && isInside(span, reader.span))?.body ?? [];
    return {
      name,
      key: channel.key && { name: key?.kind === "name" ? key.text : "k", set: source.slice(channel.key.span) },
      crashed: listCrashConditions(model, body),
    };
  });
}
