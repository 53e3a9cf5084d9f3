import type * as ast from "../../../../src/core/language/syntax/ast.js";
import { ValueGrower } from "./value-trees.js";

/* Random specs of every construct, without positions and without meaning. */

const span = { start: 0, end: 0 };
const CLAIMS: readonly ast.ClaimKind[] = [
  "invariant",
  "inductive invariant",
  "step invariant",
  "property",
  "reachable",
  "always possible",
];
const FAIRNESS: readonly ast.Fairness[] = ["none", "weak", "strong"];

/** The parser takes only the names of declared macros as statements. */
const MACRO: ast.Name = { text: "macro", span };
const PROCEDURE: ast.Name = { text: "rpc", span };

/** Grows trees from a seed. Each level has less depth left. */
export class Grower extends ValueGrower {
  /** Defined within a procedure. */
  #hasResult: boolean | undefined;

  spec(): ast.Spec {
    const macro: ast.Declaration = {
      kind: "macro",
      name: MACRO,
      parameters: [],
      body: { statements: [], span },
      doc: undefined,
      span,
    };
    const declarations = [...this.list(() => this.declaration(), 1, 4), this.#procedure(), macro];
    return { name: this.name(), doc: this.doc(), declarations, comments: [], span };
  }

  // ------------------------------------------------------------------------------------------------- declarations

  declaration(): ast.Declaration {
    const declared = { doc: this.doc(), span };
    const name = this.name();
    const expr = (): ast.Expr => this.expr(4);
    const block = (): ast.Block => this.block(3);
    return this.one<ast.Declaration>(
      () => ({ kind: "const", name, type: this.perhaps(() => this.type(3)), value: expr(), ...declared }),
      () => ({ kind: "assume", condition: expr(), ...declared }),
      () => ({
        kind: "type",
        name,
        definition: this.one(
          () => this.type(4),
          () => this.#variants(),
        ),
        ...declared,
      }),
      () => this.#local(),
      () => ({ kind: "init", body: block(), ...declared }),
      () => ({
        kind: "def",
        name,
        parameters: this.#parameters(),
        result: this.perhaps(() => this.type(2)),
        body: expr(),
        ...declared,
      }),
      () => ({
        kind: "macro",
        name,
        parameters: this.#parameters(),
        body: block(),
        ...declared,
      }),
      () => ({
        kind: "action",
        fairness: this.of(FAIRNESS),
        name,
        parameters: this.list(() => this.binder(2)),
        ...this.perhaps(() => ({ within: this.bound(2) })),
        says: this.perhaps(() => this.template()),
        body: block(),
        ...declared,
      }),
      () => ({
        kind: "process",
        fairness: this.of(FAIRNESS),
        name,
        parameter: this.perhaps(() => ({ name: this.name(), set: expr() })),
        ...this.perhaps(() => ({ within: this.bound(2) })),
        locals: this.list(() => this.#local()),
        body: this.#withoutLeadingVar(block()),
        ...declared,
      }),
      () => ({
        kind: "fairness",
        strength: this.of(["weak", "strong"]),
        binders: this.list(() => this.binder(2)),
        ...this.#stepGroup(),
        ...declared,
      }),
      () => ({ kind: "progress", claim: name, lines: this.list(() => this.#progressLine()), ...declared }),
      () => ({
        kind: "channel",
        name,
        key: this.perhaps(() => this.type(2)),
        message: this.type(3),
        max: this.perhaps(() => this.bound(2)),
        order: this.flip() ? "fifo" : "unordered",
        lossy: this.flip(),
        duplicating: this.flip(),
        ...this.perhaps(() => ({ delay: this.bound(2) })),
        ...declared,
      }),
      () => ({ kind: "claim", claim: this.of(CLAIMS), name, predicate: expr(), ...declared }),
      () => ({
        kind: "linearizable",
        name,
        object: this.name(),
        type: this.type(2),
        initial: this.expr(2),
        maxPending: this.perhaps(() => this.bound(2)),
        arms: this.list(() => this.#operationArm(), 1),
        ...declared,
      }),
      () => ({ kind: "import", file: { text: "lib/a.steps", span: name.span }, alias: undefined, ...declared }),
      () => ({ kind: "include", file: { text: "parts/a.steps", span: name.span }, ...declared }),
      () => ({ kind: "done", condition: expr(), ...declared }),
      () => ({ kind: "constraint", name, predicate: expr(), ...declared }),
      () => ({ kind: "show", parameters: [], name, value: expr(), says: undefined, ...declared }),
      () => ({
        kind: "show",
        name,
        parameters: [this.binder(2)],
        value: undefined,
        says: this.template(),
        ...declared,
      }),
      () => ({
        kind: "refines",
        isOfSteps: this.flip(),
        name,
        file: { text: "a.steps", span },
        mappings: this.list(() => this.#mapping()),
        ...declared,
      }),
      () => ({
        kind: "model",
        name,
        ...this.perhaps(() => ({ base: this.name() })),
        constants: this.list(() => ({ name: this.name(), value: expr() })),
        expectations: this.list(() => this.#expectation()),
        ...declared,
      }),
    );
  }

  #parameters(): ast.Parameter[] {
    return this.list(() => ({
      ...this.perhaps(() => ({ isVariable: true as const })),
      name: this.name(),
      type: this.perhaps(() => this.type(2)),
      span,
    }));
  }

  #procedure(): ast.Declaration {
    const result = this.perhaps(() => this.type(2));
    this.#hasResult = result !== undefined;
    const body = this.block(2);
    this.#hasResult = undefined;
    return { kind: "procedure", name: PROCEDURE, parameters: this.#parameters(), result, body, doc: this.doc(), span };
  }

  /** In a process, it would be a local. */
  #withoutLeadingVar({ statements }: ast.Block): ast.Block {
    return { statements: statements[0]?.kind === "var" ? [{ kind: "skip", span }, ...statements] : statements, span };
  }

  #local(): ast.VarDeclaration {
    const initial = this.one<ast.Initial>(
      () => ({ kind: "value", value: this.expr(3) }),
      () => ({ kind: "any", span }),
      () => ({ kind: "in", set: this.expr(3) }),
    );
    return { kind: "var", name: this.name(), type: this.type(3), initial, doc: this.doc(), span };
  }

  #variants(): ast.TypeExpr {
    const variant = (fewest: number): ast.VariantDeclaration => ({
      name: this.name(),
      fields: this.list(() => this.field(2), fewest),
      span,
    });
    const variants = this.flip() ? [variant(1)] : this.list(() => variant(0), 2);
    return { kind: "variantsType", variants, ...this.perhaps(() => ({ hasLeadingBar: true as const })), span };
  }

  #stepGroup(): ast.StepGroup {
    const group = this.list(() => ({ ...this.step(2), ...this.perhaps(() => ({ part: this.path() })) }), 1);
    return { group, condition: this.perhaps(() => this.expr(3)), span };
  }

  #progressLine(): ast.ProgressLine {
    const binders = (fewest = 0) => this.list(() => this.binder(2), fewest);
    return this.one<ast.ProgressLine>(
      () => ({ kind: "while", binders: [], items: [this.expr(3)], span }),
      () => ({ kind: "decreases", binders: binders(), items: this.list(() => this.expr(3), 1), span }),
      () => ({ kind: "helpful", binders: binders(), items: this.list(() => this.#stepGroup(), 1), span }),
      () => ({ kind: "least", binders: binders(1), items: [this.expr(3)], span }),
    );
  }

  #operationArm(): ast.OperationArm {
    const [when, becomes, returns, pending] = Array.from({ length: 4 }, () => this.perhaps(() => this.expr(2)));
    return {
      procedure: this.name(),
      patterns: this.list(() => this.pattern(2)),
      when,
      pick: this.perhaps(() => this.list(() => this.binder(2), 1)),
      becomes,
      returns,
      pending,
      span,
    };
  }

  #mapping(): ast.Mapping {
    const value = this.expr(3);
    const process = this.name();
    const parameter = this.perhaps(() => this.name());
    return this.one<ast.Mapping>(
      () => ({ kind: "variable", name: this.name(), value, span }),
      () => ({ kind: "at", process, parameter, value, span }),
      () => ({ kind: "local", process, parameter, name: this.name(), value, span }),
    );
  }

  #expectation(): ast.Expectation {
    const claims = this.list(() => this.name(), 1);
    return this.one<ast.Expectation>(
      () => ({ kind: "holds", claims, within: this.list(() => this.name()), span }),
      () => ({ kind: "fails", claims, steps: undefined, span }),
      () => ({ kind: "fails", claims: claims.slice(0, 1), steps: this.below(3), span }),
      () => ({ kind: "proved", claims, every: this.list(() => this.name()), span }),
      () => ({ kind: "deadlock", span }),
      () => ({ kind: this.of(["states", "steps", "depth"]), count: this.below(9999), span }),
    );
  }

  // --------------------------------------------------------------------------------------------------- statements

  block(depth: number): ast.Block {
    return { statements: this.list(() => this.statement(depth)), span };
  }

  statement(depth: number): ast.Statement {
    const expr = (): ast.Expr => this.expr(2);
    const block = (): ast.Block => this.block(depth - 1);
    const binders = (): ast.Binder[] => this.list(() => this.binder(1), 1);
    const value = (): ast.Expr =>
      this.flip() ? expr() : { kind: "call", callee: PROCEDURE, arguments: this.list(expr), span };
    const leaves: (() => ast.Statement)[] = [
      () => ({ kind: "skip", span }),
      () => ({ kind: "goto", label: this.label(), span }),
      () => ({
        kind: "label",
        name: this.name(),
        ...this.perhaps(() => ({ within: this.bound(1) })),
        says: this.perhaps(() => this.template()),
        span,
      }),
      () => ({ kind: "assign", target: this.#place(), value: expr(), span }),
      () => ({ kind: "when", condition: expr(), span }),
      () => ({ kind: "assert", condition: expr(), span }),
      () => ({ kind: "let", pattern: this.pattern(2), value: expr(), span }),
      () => ({ kind: "send", message: expr(), channel: this.#mailbox(), span }),
      () => ({ kind: "receive", pattern: this.pattern(2), channel: this.#mailbox(), span }),
      () => ({ kind: "macro", name: MACRO, arguments: this.list(expr), span }),
      () => ({ kind: "macro", name: PROCEDURE, arguments: this.list(expr, 1), span }),
      () => ({ kind: "macro", name: PROCEDURE, arguments: [], hasEmptyParentheses: true, span }),
      () => ({ kind: "assign", target: this.#place(), operator: this.of(["+", "-"]), value: value(), span }),
      () => ({ kind: "assert", condition: expr(), says: this.template(), span }),
      () => ({ kind: "var", name: this.name(), type: this.perhaps(() => this.type(2)), value: value(), span }),
      () => ({ kind: this.of(["break", "continue"]), span }),
    ];
    if (this.#hasResult !== undefined)
      leaves.push(() => ({ kind: "return", value: this.#hasResult ? value() : undefined, span }));
    if (depth <= 0) return this.one(...leaves);
    return this.one<ast.Statement>(
      ...leaves,
      () => ({
        kind: "if",
        branches: this.list(() => ({ condition: expr(), body: block() }), 1),
        else: this.perhaps(block),
        span,
      }),
      () => ({ kind: "either", branches: this.list(block, 2), span }),
      () => ({ kind: "pick", binders: binders(), body: block(), span }),
      () => ({ kind: "for", binders: binders(), body: block(), span }),
      () => ({ kind: "while", condition: expr(), body: block(), span }),
      () => ({
        kind: "match",
        subject: expr(),
        arms: this.list(() => ({ pattern: this.pattern(2), body: block(), span }), 1),
        span,
      }),
    );
  }

  #mailbox(): ast.Expr {
    const channel: ast.Expr = { kind: "name", text: this.name().text, span };
    return this.flip() ? channel : { kind: "index", target: channel, keys: this.list(() => this.expr(1), 1), span };
  }

  #place(): ast.Expr {
    const target = this.#mailbox();
    return this.flip() ? target : { kind: "field", target, name: this.word(), span };
  }
}
