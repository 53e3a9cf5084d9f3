import type { Node } from "ohm-js";
import { cover } from "../../../base/source.js";
import type {
  Arm,
  BinaryOperator,
  Binder,
  Expr,
  ExprOf,
  Name,
  Pattern,
  StepReference,
  Template,
  Update,
  VariantPattern,
} from "../ast.js";
import type { EverystepActionDict } from "../generated/everystep.ohm-bundle.js";
import { type FlatItem, foldOperators, isBinaryOperator, isUnaryOperator } from "../operator-precedence.js";
import {
  bindersOf,
  exprOf,
  listOf,
  nameOf,
  nameText,
  optional,
  patternOf,
  spanOf,
  stepReferenceOf,
} from "./ohm-nodes.js";
import { functionTypeOf } from "./types.js";

/** Nests the links of a chain. Each reaches to the end of the whole chain. */
function chainOf(whole: Node, heads: Node, last: Node, link: (head: Node, rest: Expr) => Expr): Expr {
  const { end } = spanOf(whole);
  return heads.children.reduceRight(
    (rest, head) => ({ ...link(head, rest), span: { start: spanOf(head).start, end } }),
    exprOf(last),
  );
}

function ifOf(this: Node, heads: Node, last: Node): Expr {
  return chainOf(this, heads, last, (head, rest) =>
    exprNode(head, "if", { condition: exprOf(head.child(1)), then: exprOf(head.child(3)), else: rest }),
  );
}

function exprNode<K extends keyof ExprOf>(source: Node, kind: K, parts: ExprOf[K]) {
  return { kind, span: spanOf(source), ...parts };
}

function numberOf(text: string): ExprOf["int"] {
  return { value: Number(text.replaceAll("_", "")), ...(/^0[xb]/.test(text) && { text }) };
}

function prefixItems(prefixes: Node): FlatItem[] {
  return prefixes.children.map((prefix) => {
    const operator = prefix.sourceString;
    if (!isUnaryOperator(operator)) throw new Error(`no prefix operator: ${operator}`);
    return { kind: "prefix", operator, span: spanOf(prefix) };
  });
}

function operandItems(prefixes: Node, operand: Node): FlatItem[] {
  return [...prefixItems(prefixes), { kind: "operand", expr: exprOf(operand) }];
}

function tailItems(tail: Node): readonly FlatItem[] {
  if (tail.ctorName === "Tail_is") return [{ kind: "is", pattern: testedPatternOf(tail.child(1).child(0)) }];
  const [first, second, third] = tail.children;
  if (first === undefined || second === undefined || third === undefined) return tail.children.flatMap(tailItems);
  if (tail.ctorName === "Tail_at") {
    const lower = third.children.map((level) => level.child(1));
    const labels = lower.length === 0 ? labelsOf(second) : rankingOf([second, ...lower]);
    return [{ kind: "at", ...labels, span: spanOf(tail) }];
  }
  if (tail.ctorName === "Tail_notAt") return [{ kind: "at", ...labelsOf(third), isNegated: true, span: spanOf(tail) }];
  return [{ kind: "infix", operator: operatorOf(first) }, ...operandItems(second, third)];
}

function testedPatternOf(form: Node): VariantPattern {
  const pattern = form.ctorName === "usedName" ? undefined : patternOf(form);
  if (pattern?.kind === "variant") return pattern;
  return { kind: "variant", name: nameOf(form), arguments: [], fields: [], span: spanOf(form) };
}

function operatorOf(infix: Node): BinaryOperator {
  const text = infix.sourceString;
  // Line breaks and comments may separate the two words of these operators.
  if (text.startsWith("not")) return "not in";
  if (text.startsWith("subset")) return "subset of";
  if (text.endsWith("~")) return "& ~";
  if (!isBinaryOperator(text)) throw new Error(`no operator: ${text}`);
  return text;
}

function labelsOf(atLabels: Node): { readonly labels: readonly Name[]; readonly hasBraces: boolean } {
  const alternative = atLabels.child(0);
  if (alternative.numChildren === 1) return { labels: [nameOf(alternative)], hasBraces: false };
  return { labels: listOf(alternative.child(1)).map(nameOf), hasBraces: true };
}

function rankingOf(phrases: readonly Node[]): Omit<ExprOf["at"], "process"> {
  const levels = phrases.map(labelsOf);
  const ranking = levels.map(({ labels, hasBraces }) => ({ size: labels.length, hasBraces }));
  return { labels: levels.flatMap(({ labels }) => labels), hasBraces: false, ranking };
}

function expressionOf(prefixes: Node, operand: Node, tails: Node): Expr {
  if (prefixes.numChildren === 0 && tails.numChildren === 0) return exprOf(operand);
  return foldOperators([...operandItems(prefixes, operand), ...tails.children.flatMap(tailItems)]);
}

export function applyPostfix(target: Expr, postfix: Node): Expr {
  const form = postfix.child(0);
  const span = cover(target.span, spanOf(form));
  switch (form.ctorName) {
    case "Postfix_index":
    case "TargetStep_index":
      return { kind: "index", target, keys: listOf(form.child(1)).map(exprOf), span };
    case "Postfix_suffix":
      return { kind: "suffix", target, from: exprOf(form.child(1)), span };
    case "Postfix_field":
    case "TargetStep_field":
      return { kind: "field", target, name: nameOf(form.child(1)), span };
    default:
      return { kind: "prime", operand: target, span };
  }
}

function withUpdates(target: Expr, phrase: Node): Expr {
  const updates = listOf(phrase.child(2)).map(updateOf);
  return { kind: "with", target, updates, span: cover(target.span, spanOf(phrase)) };
}

function updateOf(update: Node): Update {
  const form = update.child(0);
  const span = spanOf(form);
  if (form.ctorName === "Update_field") {
    return { kind: "field", name: nameOf(form.child(0)), value: exprOf(form.child(2)), span };
  }
  return { kind: "index", keys: listOf(form.child(1)).map(exprOf), value: exprOf(form.child(4)), span };
}

export function armsOf<Body>(arms: Node, bodyOf: (node: Node) => Body): Arm<Body>[] {
  return listOf(arms).map((arm) => ({
    pattern: patternOf(arm.child(0)),
    body: bodyOf(arm.child(2)),
    span: spanOf(arm),
  }));
}

export const expressions: EverystepActionDict<Expr> = {
  Expr: expressionOf,
  Bound: expressionOf,
  BoundPath: (root, steps) => steps.children.reduce(applyPostfix, exprOf(root)),
  BoundIf: ifOf,
  Operand(primary, postfixes, withs) {
    const target = postfixes.children.reduce(applyPostfix, exprOf(primary));
    return withs.children.reduce(withUpdates, target);
  },
  Primary_true(_word) {
    return exprNode(this, "bool", { value: true });
  },
  Primary_false(_word) {
    return exprNode(this, "bool", { value: false });
  },
  Primary_none(_word) {
    return exprNode(this, "none", {});
  },
  Primary_bool(_word) {
    return exprNode(this, "typeSet", { type: { kind: "boolType", span: spanOf(this) } });
  },
  Primary_done(_word) {
    return exprNode(this, "name", { text: "done" });
  },
  int(_digits) {
    return exprNode(this, "int", numberOf(this.sourceString));
  },
  Call_each(callee, _open, element, _for, binders, _close) {
    const span = cover(spanOf(element), spanOf(binders));
    const parts = { element: exprOf(element), binders: bindersOf(binders), hasBraces: false };
    return exprNode(this, "call", { callee: nameOf(callee), arguments: [{ kind: "map", span, ...parts }] });
  },
  Call_values(callee, _open, list, _close) {
    return exprNode(this, "call", { callee: nameOf(callee), arguments: listOf(list).map(exprOf) });
  },
  Call_empty(callee, _open, _close) {
    return exprNode(this, "call", { callee: nameOf(callee), arguments: [] });
  },
  Call_fields(callee, _open, list, _close) {
    const fields = listOf(list).map((field) => nameOf(field.child(0)));
    const values = listOf(list).map((field) => exprOf(field.child(2)));
    return exprNode(this, "call", { callee: nameOf(callee), arguments: values, fields });
  },
  Name(name) {
    return exprNode(this, "name", { text: nameText(name) });
  },
  Paren_one(_open, inner, _close) {
    return exprNode(this, "paren", { inner: exprOf(inner) });
  },
  Paren_tuple(_open, first, _commas, rest, _close) {
    return exprNode(this, "tuple", { items: [first, ...rest.children].map(exprOf) });
  },
  Paren_type(_open, key, tail, _close) {
    return exprNode(this, "typeSet", { type: functionTypeOf(key, tail) });
  },
  Bracket_empty(_open, _close) {
    return exprNode(this, "seq", { elements: [] });
  },
  Bracket_function(_open, binders, _colon, body, _close) {
    return exprNode(this, "function", { binders: bindersOf(binders), body: exprOf(body) });
  },
  Bracket_seq(_open, elements, _close) {
    return exprNode(this, "seq", { elements: listOf(elements).map(exprOf) });
  },
  Bracket_map(_open, element, _for, binders, _close) {
    return exprNode(this, "seqMap", { element: exprOf(element), binders: bindersOf(binders) });
  },
  Bracket_entries(_open, list, others, _close) {
    const entries = listOf(list).map((entry) => ({
      key: exprOf(entry.child(0)),
      value: exprOf(entry.child(2)),
      span: spanOf(entry),
    }));
    const [rest] = others.children.map((each) => each.child(1));
    return exprNode(this, "entries", { entries, rest: rest && { value: exprOf(rest.child(2)), span: spanOf(rest) } });
  },
  Bracket_others(_open, rest, _close) {
    return exprNode(this, "entries", { entries: [], rest: { value: exprOf(rest.child(2)), span: spanOf(rest) } });
  },
  Brace_empty(_open, _close) {
    return exprNode(this, "set", { elements: [] });
  },
  Brace_record(_open, list, _close) {
    const fields = listOf(list).map((field) => ({ name: nameOf(field.child(0)), value: exprOf(field.child(2)) }));
    return exprNode(this, "record", { fields });
  },
  Brace_filter(_open, pattern, _in, set, _colon, predicate, _close) {
    return exprNode(this, "filter", { pattern: patternOf(pattern), set: exprOf(set), predicate: exprOf(predicate) });
  },
  Brace_map(_open, element, _for, binders, _close) {
    return exprNode(this, "map", { element: exprOf(element), binders: bindersOf(binders), hasBraces: true });
  },
  Brace_set(_open, elements, _close) {
    return exprNode(this, "set", { elements: listOf(elements).map(exprOf) });
  },
  If: ifOf,
  Quantifier(word, binders, _colon, body) {
    const quantifier = word.sourceString === "forall" ? "forall" : "exists";
    return exprNode(this, "quantifier", { quantifier, binders: bindersOf(binders), body: exprOf(body) });
  },
  Let(heads, last) {
    return chainOf(this, heads, last, (head, body) =>
      exprNode(head, "let", { pattern: patternOf(head.child(1)), value: exprOf(head.child(3)), body }),
    );
  },
  Fold(_fold, accumulator, _equals, initial, _for, pattern, _in, set, condition, _colon, body) {
    return exprNode(this, "fold", {
      accumulator: nameOf(accumulator),
      initial: exprOf(initial),
      pattern: patternOf(pattern),
      set: exprOf(set),
      condition: optional(condition, conditionOf),
      body: exprOf(body),
    });
  },
  The(_the, pattern, _in, set, _colon, body) {
    return exprNode(this, "the", { pattern: patternOf(pattern), set: exprOf(set), body: exprOf(body) });
  },
  Match(_match, subject, _open, arms, _close) {
    return exprNode(this, "match", { subject: exprOf(subject), arms: armsOf(arms, exprOf) });
  },
  Taken(_taken, step) {
    return exprNode(this, "taken", { step: stepReferenceOf(step) });
  },
  DeadlineOf(_deadline, _of, step) {
    return exprNode(this, "enabled", { step: stepReferenceOf(step), isDeadline: true });
  },
  Enabled(_enabled, step) {
    return exprNode(this, "enabled", { step: stepReferenceOf(step) });
  },
};

export const binders: EverystepActionDict<readonly Binder[]> = {
  ActionParameters: (_open, list, _close) => bindersOf(list),
  Binders: (list) =>
    listOf(list).map((binder) => ({
      patterns: listOf(binder.child(0)).map(patternOf),
      set: exprOf(binder.child(2)),
      condition: optional(binder.child(3), conditionOf),
      span: spanOf(binder),
    })),
};

/** `when p` */
export function conditionOf(phrase: Node): Expr {
  return exprOf(phrase.child(1));
}

export const stepReferences: EverystepActionDict<StepReference> = {
  FairStep(step, _dot, path) {
    const part = optional(path, nameOf);
    return part === undefined ? stepReferenceOf(step) : { ...stepReferenceOf(step), part, span: spanOf(this) };
  },
  StepReference(name, list) {
    const stepArguments = optional(list, (phrase) => listOf(phrase.child(1)).map(stepArgumentOf)) ?? [];
    return { name: nameOf(name), arguments: stepArguments, span: spanOf(this) };
  },
};

export function stepArgumentOf(argument: Node): Expr | undefined {
  const form = argument.child(0);
  return form.ctorName === "StepArgument_any" ? undefined : exprOf(form.child(0));
}

/** `says`: a word, `says` or `else`, with the sentence after it. */
export function templateOf(says: Node): Template {
  const string = says.child(1).child(0);
  const parts: (string | Expr)[] = [];
  for (const part of string.child(1).children) {
    const form = part.child(0);
    if (form.ctorName === "templatePart_hole") parts.push(exprOf(form.child(2)));
    else {
      const text = form.ctorName === "templatePart_brace" ? "{" : form.sourceString;
      const last = parts.at(-1);
      if (typeof last === "string") parts[parts.length - 1] = last + text;
      else parts.push(text);
    }
  }
  const [choice] = says.child(1).child(1).children;
  if (choice === undefined) return { parts, span: spanOf(string) };
  const [other] = choice.child(2).children;
  return { parts, span: spanOf(string), condition: exprOf(choice.child(1)), otherwise: other && templateOf(other) };
}

export const patterns: EverystepActionDict<Pattern> = {
  Pattern_any(_wildcard) {
    return { kind: "wildcard", span: spanOf(this) };
  },
  Pattern_equal(_equal, minuses, operand, tails) {
    return { kind: "equal", value: expressionOf(minuses, operand, tails), span: spanOf(this) };
  },
  Pattern_variant(name, _open, list, _close) {
    return { kind: "variant", name: nameOf(name), arguments: listOf(list).map(patternOf), span: spanOf(this) };
  },
  Pattern_fields(name, _open, list, _close) {
    const fields = listOf(list).map((field) => nameOf(field.child(0)));
    const parts = listOf(list).map((field) => patternOf(field.child(2)));
    return { kind: "variant", name: nameOf(name), arguments: parts, fields, span: spanOf(this) };
  },
  Pattern_name(name) {
    return { kind: "name", text: nameText(name), span: spanOf(this) };
  },
  Pattern_none(_word) {
    return { kind: "none", span: spanOf(this) };
  },
  Pattern_true(_word) {
    return { kind: "bool", value: true, span: spanOf(this) };
  },
  Pattern_false(_word) {
    return { kind: "bool", value: false, span: spanOf(this) };
  },
  Pattern_int(minus, digits) {
    const number = numberOf(digits.sourceString);
    const isNegative = minus.numChildren > 0 && number.value > 0;
    return { kind: "int", ...(isNegative ? { value: -number.value } : number), span: spanOf(this) };
  },
  Pattern_record(_open, list, _close) {
    const fields = listOf(list).map((field) => ({ name: nameOf(field.child(0)), pattern: patternOf(field.child(2)) }));
    return { kind: "record", fields, span: spanOf(this) };
  },
  Pattern_tuple(_open, first, _commas, rest, _close) {
    return { kind: "tuple", items: [first, ...rest.children].map(patternOf), span: spanOf(this) };
  },
};
