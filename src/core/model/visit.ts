import type { Access, Binder, Binding, Block, Definition, Expr, Pattern, Statement, Template } from "./ir.js";

/** Returns another expression, or its argument unchanged. */
export type Change = (expr: Expr) => Expr;

/** Returns the expression with each expression directly inside it changed. Definitions are not entered. */
export function withChildren(expr: Expr, change: Change): Expr {
  const changeOptional = (part: Expr | undefined): Expr | undefined => part && change(part);
  switch (expr.kind) {
    case "literal":
    case "constant":
    case "variable":
    case "binding":
    case "domain":
      return expr;
    case "variant":
    case "call":
    case "recursiveCall":
    case "builtin":
      return { ...expr, arguments: expr.arguments.map(change) };
    case "record":
      return { ...expr, fields: expr.fields.map(change) };
    case "tuple":
      return { ...expr, items: expr.items.map(change) };
    case "set":
    case "seq":
      return { ...expr, elements: expr.elements.map(change) };
    case "not":
    case "negate":
    case "check":
    case "require":
    case "prime":
    case "always":
    case "eventually":
      return { ...expr, operand: change(expr.operand) };
    case "arithmetic":
    case "compare":
    case "equal":
    case "and":
    case "or":
    case "implies":
    case "iff":
    case "subset":
    case "union":
    case "difference":
    case "intersect":
    case "concat":
    case "until":
    case "leadsTo":
      return { ...expr, left: change(expr.left), right: change(expr.right) };
    case "member":
      return { ...expr, element: change(expr.element), set: change(expr.set) };
    case "interval":
      return { ...expr, low: change(expr.low), high: change(expr.high) };
    case "apply":
      return { ...expr, target: change(expr.target), key: change(expr.key) };
    case "element":
      return { ...expr, target: change(expr.target), index: change(expr.index) };
    case "field":
      return { ...expr, target: change(expr.target) };
    case "withField":
      return { ...expr, target: change(expr.target), value: change(expr.value) };
    case "withKey":
      return { ...expr, target: change(expr.target), key: change(expr.key), value: change(expr.value) };
    case "withElement":
      return { ...expr, target: change(expr.target), index: change(expr.index), value: change(expr.value) };
    case "if":
      return { ...expr, condition: change(expr.condition), then: change(expr.then), else: change(expr.else) };
    case "let":
      return { ...expr, value: change(expr.value), body: change(expr.body) };
    case "match": {
      const arms = expr.arms.map((arm) => ({ ...arm, body: change(arm.body) }));
      return { ...expr, subject: change(expr.subject), arms };
    }
    case "quantifier":
    case "function":
      return { ...expr, binders: withSets(expr.binders, change), body: change(expr.body) };
    case "entries": {
      const base = changeOptional(expr.base);
      const entries = expr.entries.map(({ key, value }) => ({ key: change(key), value: change(value) }));
      return { ...expr, base, entries };
    }
    case "the":
      return { ...expr, binder: withSet(expr.binder, change), body: change(expr.body) };
    case "filter":
      return { ...expr, binder: withSet(expr.binder, change), predicate: change(expr.predicate) };
    case "map":
      return { ...expr, binders: withSets(expr.binders, change), element: change(expr.element) };
    case "fold":
      return {
        ...expr,
        initial: change(expr.initial),
        binder: withSet(expr.binder, change),
        body: change(expr.body),
      };
    case "at":
      return { ...expr, instance: changeOptional(expr.instance) };
    case "enabled":
    case "taken": {
      const step = { ...expr.step, arguments: expr.step.arguments.map(changeOptional) };
      if (expr.kind === "enabled" && expr.outcome) return { ...expr, step, outcome: change(expr.outcome) };
      return { ...expr, step };
    }
  }
}

/** Returns the statement with each of its own expressions and each nested block changed. */
export function withParts(statement: Statement, change: Change, block: (block: Block) => Block): Statement {
  switch (statement.kind) {
    case "assign":
      return {
        ...statement,
        path: statement.path.map((access) => withAccess(access, change)),
        value: change(statement.value),
      };
    case "when":
      return { ...statement, condition: change(statement.condition) };
    case "assert":
      return { ...statement, condition: change(statement.condition), says: withHoles(statement.says, change) };
    case "let":
      return { ...statement, value: change(statement.value) };
    case "if":
      return {
        ...statement,
        condition: change(statement.condition),
        then: block(statement.then),
        else: block(statement.else),
      };
    case "either":
      return { ...statement, branches: statement.branches.map(block) };
    case "pick":
    case "for":
      return { ...statement, binders: withSets(statement.binders, change), body: block(statement.body) };
    case "match": {
      const arms = statement.arms.map((arm) => ({ ...arm, body: block(arm.body) }));
      return { ...statement, subject: change(statement.subject), arms };
    }
    case "send":
      return { ...statement, key: statement.key && change(statement.key), message: change(statement.message) };
    case "receive":
      return { ...statement, key: statement.key && change(statement.key) };
    case "goto":
      return statement;
  }
}

/** Replaces statements at any depth. Where `replace` returns undefined, it enters the blocks of the statement. */
export function replaceStatements(block: Block, replace: (statement: Statement) => Block | undefined): Block {
  const inBlock = (inner: Block): Block => replaceStatements(inner, replace);
  return block.flatMap((each) => replace(each) ?? withParts(each, (expr) => expr, inBlock));
}

export function withHoles(template: Template | undefined, change: Change): Template | undefined {
  if (template === undefined) return undefined;
  return {
    parts: template.parts.map((part) => (typeof part === "string" ? part : change(part))),
    condition: template.condition && change(template.condition),
    otherwise: withHoles(template.otherwise, change),
  };
}

export function withAccess(access: Access, change: Change): Access {
  switch (access.kind) {
    case "key":
      return { ...access, key: change(access.key) };
    case "element":
      return { ...access, index: change(access.index) };
    case "field":
      return access;
  }
}

function withSets(binders: readonly Binder[], change: Change): readonly Binder[] {
  return binders.map((binder) => withSet(binder, change));
}

function withSet(binder: Binder, change: Change): Binder {
  return { ...binder, set: change(binder.set) };
}

/** Calls `visit` on each expression directly inside an expression, in the order of evaluation. */
export function eachChild(expr: Expr, visit: (child: Expr) => void): void {
  withChildren(expr, asChange(visit));
}

/** Returns the expressions directly inside an expression, in the order of evaluation. */
export function childrenOf(expr: Expr): readonly Expr[] {
  const children: Expr[] = [];
  eachChild(expr, (child) => children.push(child));
  return children;
}

export function unchecked(expr: Expr): Expr {
  return expr.kind === "check" ? unchecked(expr.operand) : expr;
}

function asChange(visit: (child: Expr) => void): Change {
  return (child) => {
    visit(child);
    return child;
  };
}

/** Calls `visit` on the expression and on all its subexpressions, outer ones first. Does not enter definitions. */
export function eachExpr(expr: Expr, visit: (expr: Expr) => void): void {
  visit(expr);
  eachChild(expr, (child) => eachExpr(child, visit));
}

/** Returns the expression, its subexpressions, and then those of each definition that they call. */
export function allParts(expr: Expr, definitions: readonly Definition[]): readonly Expr[] {
  const parts: Expr[] = [];
  // Iteration over a set includes the elements added meanwhile.
  const roots = new Set([expr]);
  for (const root of roots) {
    eachExpr(root, (part) => {
      parts.push(part);
      const called = part.kind === "call" || part.kind === "recursiveCall" ? definitions[part.definition] : undefined;
      if (called !== undefined) roots.add(called.body);
    });
  }
  return parts;
}

/** True if the expression, a subexpression, or one in a definition that they call, satisfies the condition. */
export function hasPart(expr: Expr, definitions: readonly Definition[], isSought: (part: Expr) => boolean): boolean {
  return allParts(expr, definitions).some((part) => isSought(part));
}

/** Calls the visitor on all statements of a block and of nested blocks, outer ones first, and on their expressions. */
export function eachStatement(
  block: Block,
  visitor: { statement?: (statement: Statement) => void; expr?: (expr: Expr) => void },
): void {
  for (const statement of block) {
    visitor.statement?.(statement);
    const { expr } = visitor;
    if (expr !== undefined) for (const own of ownExpressions(statement)) eachExpr(own, expr);
    for (const inner of blocksOf(statement)) eachStatement(inner, visitor);
  }
}

/** Returns all statements of a block and of nested blocks, outer ones first. */
export function statementsIn(block: Block): readonly Statement[] {
  const statements: Statement[] = [];
  eachStatement(block, { statement: (statement) => statements.push(statement) });
  return statements;
}

export function hasStatement(block: Block, isSought: (statement: Statement) => boolean): boolean {
  return block.some((each) => isSought(each) || blocksOf(each).some((inner) => hasStatement(inner, isSought)));
}

export function hasSend(block: Block): boolean {
  return hasStatement(block, ({ kind }) => kind === "send");
}

/** Returns the label of each `goto` in a block. */
export function targetsIn(body: Block): readonly number[] {
  return statementsIn(body).flatMap((each) => (each.kind === "goto" ? [each.label] : []));
}

/** Returns the expressions of a statement, without those of nested blocks. */
export function ownExpressions(statement: Statement): readonly Expr[] {
  const own: Expr[] = [];
  const add = asChange((expr) => own.push(expr));
  withParts(statement, add, (block) => block);
  return own;
}

/** Returns the blocks directly inside a statement. */
export function blocksOf(statement: Statement): readonly Block[] {
  switch (statement.kind) {
    case "if":
      return [statement.then, statement.else];
    case "either":
      return statement.branches;
    case "pick":
    case "for":
      return [statement.body];
    case "match":
      return statement.arms.map((arm) => arm.body);
    case "assign":
    case "when":
    case "assert":
    case "let":
    case "send":
    case "receive":
    case "goto":
      return [];
  }
}

export function eachTemplateExpr(template: Template | undefined, visit: (expr: Expr) => void): void {
  withHoles(template, asChange(visit));
}

/** Calls `visit` on the names that a pattern binds, from left to right. */
export function eachBinding(pattern: Pattern, visit: (binding: Binding) => void): void {
  if (pattern.kind === "binding") visit(pattern.binding);
  for (const [, inner] of subpatternsOf(pattern)) eachBinding(inner, visit);
}

/** Returns the patterns directly inside a pattern, each with the index of the item that it matches. */
export function subpatternsOf(pattern: Pattern): Iterable<readonly [index: number, pattern: Pattern]> {
  switch (pattern.kind) {
    case "variant":
      return pattern.arguments.entries();
    case "tuple":
      return pattern.items.entries();
    case "record":
      return pattern.fields.map((each) => [each.field, each.pattern] as const);
    case "binding":
    case "wildcard":
    case "literal":
      return [];
  }
}

/** Returns the names that a pattern binds, in the order of the text. */
export function bindingsOf(pattern: Pattern): readonly Binding[] {
  const bindings: Binding[] = [];
  eachBinding(pattern, (binding) => bindings.push(binding));
  return bindings;
}

export function namesOfBinders(binders: readonly Binder[]): readonly Binding[] {
  return binders.flatMap(({ patterns }) => patterns.flatMap(bindingsOf));
}

/** Returns the names that an expression binds for its parts. No name is bound twice. */
export function namesBoundBy(expr: Expr): readonly Binding[] {
  if (expr.kind === "let") return bindingsOf(expr.pattern);
  if (expr.kind === "match") return expr.arms.flatMap(({ pattern }) => bindingsOf(pattern));
  if (expr.kind === "fold") return [expr.accumulator, ...namesOfBinders([expr.binder])];
  if ("binder" in expr) return namesOfBinders([expr.binder]);
  return "binders" in expr ? namesOfBinders(expr.binders) : [];
}

export function beforeJumps(block: Block, inserted: Block): Block {
  return replaceStatements(block, (each) => (each.kind === "goto" ? [...inserted, each] : undefined));
}
