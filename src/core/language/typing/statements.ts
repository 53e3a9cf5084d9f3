import { type FixBuilder, insertion, withFix } from "../errors/fixes.js";
import { boundText, quote, shortText } from "../errors/quote-expression.js";
import { channelKey, mismatch } from "../errors/types.js";
import { varArgumentsOf } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { sentencesOf } from "../syntax/narration.js";
import { setOperationOf } from "../syntax/set-updates.js";
import { unknownStatement } from "../syntax/statement-kinds.js";
import { requireAssignable } from "./access.js";
import { inferUse } from "./calls.js";
import { inferBinders } from "./collections.js";
import type { Inference } from "./context.js";
import { check, checkDeclared, infer } from "./expressions.js";
import { collectionHint, forCollection } from "./operators.js";
import { inferArms, inferPattern, refuseComparison } from "./patterns.js";
import { checkSymmetricFor } from "./symmetric-loops.js";
import { inferAnnotation } from "./type-annotations.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, setOf, unbounded } from "./unify.js";

/** The result of the surrounding procedure or macro. */
interface Result {
  readonly name: string;
  readonly type: Type;
}

export function inferBlock(t: Inference, block: ast.Block, result?: Result): void {
  for (const statement of block.statements) inferStatement(t, statement, result);
}

function inferStatement(t: Inference, s: ast.Statement, result: Result | undefined): void {
  // A sentence may use names that its step binds further on.
  t.labelTemplates.push(...sentencesOf(s));
  switch (s.kind) {
    case "label":
    case "skip":
    case "goto":
    case "break":
    case "continue":
      return;
    case "return":
      if (s.value !== undefined) checkDeclared(t, s.value, result?.type, (is) => `\`${result?.name}\` returns ${is}`);
      return;
    case "var": {
      const written = s.type && inferAnnotation(t, s.type);
      const type = checkDeclared(t, s.value, written, (is) => `\`${s.name.text}\` is ${is}`);
      const symbol = t.symbol(s.name);
      if (symbol?.kind === "binding") t.bindingType.set(symbol, written ?? unbounded(t.types.prune(type)));
      return;
    }
    case "assign": {
      const target = infer(t, s.target);
      requireAssignable(t, s.target);
      if (s.operator !== undefined) checkIncrement(t, s, target);
      else check(t, s.value, target, `${quote(s.target)} is ${t.describe.value(target)}`);
      return;
    }
    case "when":
    case "assert":
      check(t, s.condition, BOOL, `\`${s.kind}\` needs a bool`);
      if (s.kind === "assert" && s.says !== undefined) inferTemplate(t, s.says);
      return;
    case "let":
      inferPattern(t, s.pattern, infer(t, s.value));
      refuseComparison(t, s.pattern, "let");
      return;
    case "if":
      for (const branch of s.branches) {
        check(t, branch.condition, BOOL, "the condition of an `if` must be a bool");
        inferBlock(t, branch.body, result);
      }
      if (s.else !== undefined) inferBlock(t, s.else, result);
      return;
    case "either":
      for (const branch of s.branches) inferBlock(t, branch, result);
      return;
    case "crash":
      inferBlock(t, s.body, result);
      return;
    case "pick":
    case "for":
      inferBinders(t, s.binders, `\`${s.kind}\``, s.kind === "for" ? "a set or a sequence" : "a set");
      inferBlock(t, s.body, result);
      if (s.kind === "for") t.finalChecks.push(() => checkSymmetricFor(t, s));
      return;
    case "while":
      check(t, s.condition, BOOL, "the condition of a `while` must be a bool");
      inferBlock(t, s.body, result);
      return;
    case "send": {
      const message = inferMailbox(t, s.channel);
      check(t, s.message, message, `${quote(s.channel)} carries ${t.describe.value(message)}`);
      return;
    }
    case "receive":
      inferPattern(t, s.pattern, inferMailbox(t, s.channel));
      return;
    case "match": {
      const subject = infer(t, s.subject);
      inferArms(t, s, subject);
      for (const arm of s.arms) inferBlock(t, arm.body, result);
      return;
    }
    case "macro": {
      const symbol = t.symbol(s.name);
      if (symbol?.kind === "macro" || symbol?.kind === "procedure") inferUse(t, s, symbol, s.arguments);
      for (const argument of varArgumentsOf(s, symbol)) requireAssignable(t, argument);
      return;
    }
    default:
      unknownStatement(s);
  }
}

/** `x += e` and `x -= e` take two ints or two sets. If neither side has a type yet, they are ints. */
function checkIncrement(t: Inference, s: ast.StatementNode<"assign">, type: Type): void {
  const { value, operator } = s;
  const before = t.diagnostics.length;
  const { kind } = t.types.nonOptional(type);
  const given = infer(t, value, kind === "set" || kind === "seq" ? type : INT);
  const isSet = kind === "set" || (kind === "unknown" && t.types.nonOptional(given).kind === "set");
  const of = t.fresh();
  if (isSet && t.types.unify(type, setOf(of))) {
    if (!inferSetUpdate(t, s, type, of, given) && t.diagnostics.length === before) reportNoSet(t, s, of, given);
  } else if (!t.types.unify(type, INT)) {
    reportNoIncrement(t, s, type);
  } else if (value.kind === "none" || (!t.types.unify(given, INT) && t.diagnostics.length === before)) {
    t.reportMismatch(value, given, INT, operator === "+" ? "`+=` adds ints" : "`-=` subtracts ints");
  }
}

/** Gives `s += e` the type of `s union e`, and `s -= e` that of `s \ e`. False if e does not fit. */
function inferSetUpdate(t: Inference, s: ast.StatementNode<"assign">, type: Type, of: Type, given: Type): boolean {
  const other = t.fresh();
  const joined = s.value.kind !== "none" && t.types.unify(given, setOf(other)) && t.types.join(of, other);
  if (joined) t.typeOf.set(setOperationOf(s), s.operator === "+" ? setOf(joined) : type);
  return Boolean(joined);
}

function reportNoSet(t: Inference, s: ast.StatementNode<"assign">, of: Type, given: Type): void {
  const { target, value, operator } = s;
  const but = `\`${operator}=\` needs ${t.describe.value(setOf(of))}`;
  if (value.kind === "none" || !t.types.unify(given, of)) {
    t.reportMismatch(value, given, setOf(of), but);
    return;
  }
  const [set, element] = [shortText(target), shortText(value)];
  const hint = set && element ? `write \`${set} ${operator}= {${element}}\`` : "for one element, add braces around it";
  const edits = [insertion(value.span.start, "{"), insertion(value.span.end, "}")];
  const fix: FixBuilder = () => ({ title: "Put the element in braces", edits });
  t.report(withFix(mismatch(value, t.describe.value(given), but, hint), fix));
}

/** Other languages also use `+=` for sequences. */
function reportNoIncrement(t: Inference, s: ast.StatementNode<"assign">, type: Type): void {
  const { target, value, operator = "+" } = s;
  const operation = { operator, left: target, right: value };
  const rewritten = forCollection(t, operation);
  const hint = rewritten ? `write \`${shortText(target)} := ${rewritten}\`` : collectionHint(t, operator, type);
  const fix: FixBuilder = (source) => {
    const text = `${source.slice(target.span)} := ${forCollection(t, operation, (e) => source.slice(e.span))}`;
    const title = rewritten ? `Replace with \`${text}\`` : `Replace \`${operator}=\` with an assignment`;
    return { title, edits: [{ span: s.span, text }] };
  };
  const hasFix = forCollection(t, operation, boundText) !== undefined;
  const but = `\`${operator}=\` is for ints and sets`;
  t.report(withFix(mismatch(target, t.describe.value(type), but, hint), hasFix ? fix : undefined));
}

function inferMailbox(t: Inference, e: ast.Expr): Type {
  const root = e.kind === "index" ? e.target : e;
  const symbol = t.symbol(root);
  const channel = symbol?.kind === "channel" ? t.channelType.get(symbol) : undefined;
  if (symbol === undefined || channel === undefined) {
    if (e.kind === "index") for (const key of e.keys) infer(t, key);
    return ERROR_TYPE;
  }
  if (channel.key === undefined && e.kind === "index") {
    t.report(channelKey(e.span, symbol, undefined));
    for (const key of e.keys) infer(t, key);
  } else if (channel.key !== undefined && e.kind !== "index") {
    t.report(channelKey(e.span, symbol, t.describe.text(channel.key)));
  } else {
    infer(t, e);
  }
  return channel.message;
}

export function inferTemplate(t: Inference, says: ast.Template): void {
  if (!t.hasDisplay) return;
  for (const part of says.parts) if (typeof part !== "string") infer(t, part);
  if (says.condition !== undefined) check(t, says.condition, BOOL, "the condition of a sentence must be a bool");
  if (says.otherwise !== undefined) inferTemplate(t, says.otherwise);
}
