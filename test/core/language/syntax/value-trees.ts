import type * as ast from "../../../../src/core/language/syntax/ast.js";
import { Chance } from "./chance.js";

/* Random types, expressions and patterns, with parentheses where an operand needs them. */

const span = { start: 0, end: 0 };
const BINARY: readonly ast.BinaryOperator[] = [
  "~>",
  "until",
  "<=>",
  "=>",
  "or",
  "and",
  "==",
  "!=",
  "<",
  "<=",
  ">",
  ">=",
  "in",
  "not in",
  "subset of",
  "union",
  "\\",
  "intersect",
  "..",
  "+",
  "-",
  "++",
  "*",
  "div",
  "mod",
];
const BOUND: readonly ast.BinaryOperator[] = ["+", "-", "*", "div", "mod"];

/** Forms that end where their last part ends, and operators: as operands they stand in parentheses. */
const LOOSE = new Set(["unary", "binary", "at", "is", "with", "quantifier", "the", "let", "if", "fold"]);

/** Grows the trees of values. Each level has less depth left. */
export class ValueGrower extends Chance {
  // -------------------------------------------------------------------------------------------------------- types

  protected type(depth: number): ast.TypeExpr {
    const inner = (): ast.TypeExpr => this.type(depth - 1);
    const leaves: (() => ast.TypeExpr)[] = [
      () => ({ kind: "boolType", span }),
      () => ({ kind: "intType", span }),
      () => ({ kind: "namedType", name: this.name(), span }),
      () => ({ kind: "rangeType", low: this.bound(depth), high: this.perhaps(() => this.bound(depth)), span }),
      () => ({ kind: "symmetricType", size: this.bound(depth), span }),
    ];
    if (depth <= 0) return this.one(...leaves);
    return this.one<ast.TypeExpr>(
      ...leaves,
      () => ({ kind: "recordType", fields: this.list(() => this.field(depth - 1), 1), span }),
      () => ({ kind: "tupleType", items: this.list(inner, 2), span }),
      () => ({ kind: "optionType", of: inner(), span }),
      () => ({ kind: "setType", of: inner(), span }),
      () => ({ kind: "seqType", of: inner(), max: this.perhaps(() => this.bound(depth - 1)), span }),
      () => this.#functionType(depth),
    );
  }

  #functionType(depth: number): ast.TypeExpr {
    return { kind: "functionType", key: this.type(depth - 1), value: this.type(depth - 1), span };
  }

  protected field(depth: number): ast.FieldDeclaration {
    return { name: this.word(), type: this.type(depth), span };
  }

  protected bound(depth: number): ast.Expr {
    const atom = (): ast.Expr =>
      this.one<ast.Expr>(
        () => ({ kind: "int", value: this.below(20), span }),
        () => ({ kind: "name", text: this.name().text, span }),
        () => ({ kind: "call", callee: this.name(), arguments: [this.expr(depth - 1)], span }),
        () => ({ kind: "paren", inner: this.expr(depth - 1), span }),
      );
    return this.one<ast.Expr>(
      atom,
      () => ({ kind: "unary", operator: "-", operand: atom(), span }),
      () => ({ kind: "binary", operator: this.of(BOUND), left: atom(), right: atom(), span }),
    );
  }

  // -------------------------------------------------------------------------------------------------- expressions

  protected expr(depth: number): ast.Expr {
    const inner = (): ast.Expr => this.expr(depth - 1);
    const tight = (): ast.Expr => operand(inner());
    const leaves: (() => ast.Expr)[] = [
      () => ({ kind: "int", value: this.below(20), span }),
      () => ({ kind: "bool", value: this.flip(), span }),
      () => ({ kind: "none", span }),
      () => ({ kind: "name", text: this.name().text, span }),
    ];
    if (depth <= 0) return this.one(...leaves);
    const pattern = (): ast.Pattern => this.pattern(2);
    const several = (fewest = 1): ast.Expr[] => this.list(inner, fewest);
    const binders = (): ast.Binder[] => this.list(() => this.binder(depth - 1), 1);
    return this.one<ast.Expr>(
      ...leaves,
      () => ({ kind: "call", callee: this.name(), arguments: several(), span }),
      // `taken` is a name before a declaration, and among statements before what may call a macro.
      () => ({
        kind: "paren",
        inner: { kind: "taken", step: { name: { text: "Go", span }, arguments: [], span }, span },
        span,
      }),
      () => ({ kind: "enabled", step: this.step(depth - 1), span }),
      () => ({ kind: "index", target: tight(), keys: several(), span }),
      () => ({ kind: "field", target: tight(), name: this.word(), span }),
      () => ({ kind: "suffix", target: tight(), from: inner(), span }),
      () => ({ kind: "prime", operand: tight(), span }),
      () => ({ kind: "unary", operator: this.of(["not", "-", "always", "eventually"]), operand: tight(), span }),
      () => ({ kind: "binary", operator: this.of(BINARY), left: tight(), right: tight(), span }),
      () => this.#at(tight()),
      () => {
        const fields = this.list(() => this.word());
        const tested = { kind: "variant", name: this.name(), arguments: fields.map(pattern), fields, span } as const;
        return { kind: "is", subject: tight(), pattern: tested, span };
      },
      () => ({ kind: "with", target: tight(), updates: this.list(() => this.#update(depth - 1), 1), span }),
      () => ({
        kind: "quantifier",
        quantifier: this.of(["forall", "exists"]),
        binders: binders(),
        body: inner(),
        span,
      }),
      () => ({ kind: "the", pattern: pattern(), set: tight(), body: inner(), span }),
      () => ({ kind: "let", pattern: pattern(), value: tight(), body: inner(), span }),
      () => ({ kind: "if", condition: inner(), then: inner(), else: inner(), span }),
      () => ({
        kind: "fold",
        accumulator: this.name(),
        initial: inner(),
        pattern: pattern(),
        set: tight(),
        condition: this.perhaps(tight),
        body: inner(),
        span,
      }),
      () => ({ kind: "filter", pattern: pattern(), set: tight(), predicate: inner(), span }),
      () => ({ kind: "seqMap", element: inner(), binders: binders(), span }),
      () => ({ kind: "map", element: inner(), binders: binders(), hasBraces: true, span }),
      () => ({
        kind: "call",
        callee: { text: this.of(["sum", "union"]), span },
        arguments: [{ kind: "map", element: inner(), binders: binders(), hasBraces: false, span }],
        span,
      }),
      () => ({ kind: "set", elements: this.list(tight), span }),
      () => ({ kind: "function", binders: binders(), body: inner(), span }),
      () => ({ kind: "seq", elements: this.list(tight), span }),
      () => ({ kind: "record", fields: this.list(() => ({ name: this.word(), value: inner() }), 1), span }),
      () => ({ kind: "tuple", items: several(2), span }),
      () => ({
        kind: "match",
        subject: inner(),
        arms: this.list(() => ({ pattern: pattern(), body: inner(), span }), 1),
        span,
      }),
      () => ({
        kind: "typeSet",
        type: this.one(
          () => ({ kind: "boolType", span }),
          () => this.#functionType(2),
        ),
        span,
      }),
      () => ({ kind: "paren", inner: inner(), span }),
    );
  }

  #at(process: ast.Expr): ast.Expr {
    const labels = this.list(() => this.path(), 1);
    if (labels.length > 1 && this.flip()) {
      const ranking = [1, labels.length - 1].map((size) => ({ size, hasBraces: size > 1 || this.flip() }));
      return { kind: "at", process, labels, hasBraces: false, ranking, span };
    }
    const negation = this.perhaps(() => ({ isNegated: true as const }));
    return { kind: "at", process, labels, hasBraces: labels.length > 1 || this.flip(), ...negation, span };
  }

  #update(depth: number): ast.Update {
    const value = this.expr(depth);
    return this.one<ast.Update>(
      () => ({ kind: "field", name: this.word(), value, span }),
      () => ({ kind: "index", keys: this.list(() => this.expr(depth), 1), value, span }),
    );
  }

  protected binder(depth: number): ast.Binder {
    const condition = this.perhaps(() => operand(this.expr(depth)));
    return { patterns: this.list(() => this.pattern(1), 1), set: operand(this.expr(depth)), condition, span };
  }

  protected step(depth: number): ast.StepReference {
    return { name: this.name(), arguments: this.list(() => this.perhaps(() => this.expr(depth))), span };
  }

  /** Literal parts and values take turns; a part is never empty. */
  protected template(): ast.Template {
    const literal = (): string => this.of(["goes ", " to {", "}", " // "]);
    const parts = this.list(literal).flatMap((text) => [text, this.expr(2)]);
    if (this.below(3) > 0) return { parts, span };
    return { parts, span, condition: this.expr(2), otherwise: this.perhaps(() => this.template()) };
  }

  protected pattern(depth: number): ast.Pattern {
    const inner = (): ast.Pattern => this.pattern(depth - 1);
    const leaves: (() => ast.Pattern)[] = [
      () => ({ kind: "name", text: this.name().text, span }),
      () => ({ kind: "wildcard", span }),
      () => ({ kind: "none", span }),
      () => ({ kind: "bool", value: this.flip(), span }),
      () => ({ kind: "int", value: this.below(20) - 10, span }),
      () => ({ kind: "equal", value: this.bound(1), span }),
    ];
    if (depth <= 0) return this.one(...leaves);
    return this.one<ast.Pattern>(
      ...leaves,
      () => ({ kind: "variant", name: this.name(), arguments: this.list(inner, 1), span }),
      () => {
        const fields = this.list(() => this.word(), 1);
        return { kind: "variant", name: this.name(), arguments: fields.map(inner), fields, span };
      },
      () => ({ kind: "record", fields: this.list(() => ({ name: this.word(), pattern: inner() }), 1), span }),
      () => ({ kind: "tuple", items: this.list(inner, 2), span }),
    );
  }
}

function operand(inner: ast.Expr): ast.Expr {
  return LOOSE.has(inner.kind) ? { kind: "paren", inner, span } : inner;
}
