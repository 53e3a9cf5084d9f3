import type * as ast from "./ast.js";
import { memoryBoundsOf } from "./memory.js";
import { sentencesOf } from "./narration.js";

export function subexpressions(e: ast.Expr): readonly ast.Expr[] {
  switch (e.kind) {
    case "int":
    case "bool":
    case "none":
    case "name":
      return [];
    case "call":
      return e.arguments;
    case "enabled":
    case "taken":
      return definedOnly(e.step.arguments);
    case "index":
      return [e.target, ...e.keys];
    case "suffix":
      return [e.target, e.from];
    case "field":
      return [e.target];
    case "prime":
    case "unary":
      return [e.operand];
    case "binary":
      return [e.left, e.right];
    case "at":
      return [e.process];
    case "is":
      return [e.subject, ...comparedIn(e.pattern)];
    case "with":
      return [e.target, ...e.updates.flatMap((u) => (u.kind === "field" ? [u.value] : [...u.keys, u.value]))];
    case "quantifier":
    case "function":
      return [...e.binders.flatMap(binderExpressions), e.body];
    case "map":
    case "seqMap":
      return [e.element, ...e.binders.flatMap(binderExpressions)];
    case "the":
      return [e.set, ...comparedIn(e.pattern), e.body];
    case "filter":
      return [e.set, ...comparedIn(e.pattern), e.predicate];
    case "let":
      return [e.value, e.body];
    case "if":
      return [e.condition, e.then, e.else];
    case "fold":
      return [e.initial, ...binderExpressions({ ...e, patterns: [e.pattern] }), e.body];
    case "set":
    case "seq":
      return e.elements;
    case "entries":
      return [...e.entries.flatMap(({ key, value }) => [key, value]), ...definedOnly([e.rest?.value])];
    case "record":
      return e.fields.map((f) => f.value);
    case "tuple":
      return e.items;
    case "match":
      return [e.subject, ...e.arms.map((arm) => arm.body)];
    case "typeSet":
      return typeExpressions(e.type);
    case "paren":
      return [e.inner];
  }
}

/** Returns the set of a binder, the values that its patterns compare with, and its condition. */
export function binderExpressions({ patterns, set, condition }: Omit<ast.Binder, "span">): readonly ast.Expr[] {
  return [set, ...patterns.flatMap(comparedIn), ...(condition === undefined ? [] : [condition])];
}

/** Returns the values that parts of a pattern have to equal: `V(== e)`. */
export function comparedIn(pattern: ast.Pattern): readonly ast.Expr[] {
  return pattern.kind === "equal" ? [pattern.value] : subpatterns(pattern).flatMap(comparedIn);
}

export function subpatterns(pattern: ast.Pattern): readonly ast.Pattern[] {
  switch (pattern.kind) {
    case "variant":
      return pattern.arguments;
    case "tuple":
      return pattern.items;
    case "record":
      return pattern.fields.map((field) => field.pattern);
    default:
      return [];
  }
}

/** Returns the patterns of the fields of a variant, in their declared order. A field that is left out has none. */
export function inFieldOrder(
  { arguments: parts, fields }: ast.VariantPattern,
  variant: ast.VariantDeclaration,
): readonly (ast.Pattern | undefined)[] {
  if (fields === undefined) return parts;
  return variant.fields.map(({ name }) => parts[fields.findIndex(({ text }) => text === name.text)]);
}

/**
 * Returns the conjuncts of a condition that are an `is`. Their names are bound where the condition is known to be true:
 * after `and`, `=>` and `then`, in the block of an `if`, and after the statement `when`.
 */
export function variantTestsIn(e: ast.Expr): readonly ast.ExprNode<"is">[] {
  if (e.kind === "paren") return variantTestsIn(e.inner);
  if (e.kind === "binary" && e.operator === "and") return [e.left, e.right].flatMap(variantTestsIn);
  return e.kind === "is" ? [e] : [];
}

export function testedPatterns(condition: ast.Expr): readonly ast.Pattern[] {
  return variantTestsIn(condition).map(({ pattern }) => pattern);
}

/** Returns the names in a pattern, from left to right: new ones, and variants without fields. */
export function namesIn(pattern: ast.Pattern): readonly Extract<ast.Pattern, { kind: "name" }>[] {
  return pattern.kind === "name" ? [pattern] : subpatterns(pattern).flatMap(namesIn);
}

/** Returns the patterns that an expression binds, from left to right. */
export function patternsOf(e: ast.Expr): readonly ast.Pattern[] {
  switch (e.kind) {
    case "quantifier":
    case "function":
    case "map":
    case "seqMap":
      return e.binders.flatMap((binder) => binder.patterns);
    case "the":
    case "filter":
    case "let":
    case "fold":
      return [e.pattern];
    case "match":
      return e.arms.map((arm) => arm.pattern);
    case "binary":
      return e.operator === "and" || e.operator === "=>" ? testedPatterns(e.left) : [];
    case "if":
      return testedPatterns(e.condition);
    default:
      return [];
  }
}

/** Returns the optional parts that are present. */
export function definedOnly<T>(items: readonly (T | undefined)[]): readonly T[] {
  return items.filter((item) => item !== undefined);
}

/** Lists nodes and all that they contain, outer ones first. */
function preorder<T>(nodes: readonly T[], childrenOf: (node: T) => readonly T[], found: T[] = []): readonly T[] {
  for (const node of nodes) {
    found.push(node);
    preorder(childrenOf(node), childrenOf, found);
  }
  return found;
}

/** Returns expressions and all their subexpressions. */
export function allExpressions(roots: readonly ast.Expr[]): readonly ast.Expr[] {
  return preorder(roots, subexpressions);
}

/** Returns types and all that they contain. */
export function allTypes(roots: readonly ast.TypeExpr[]): readonly ast.TypeExpr[] {
  return preorder(roots, subtypes);
}

/** Returns the expressions at any depth of a declaration. */
export function expressionsIn(d: ast.Declaration): readonly ast.Expr[] {
  return allExpressions([...boundsIn(d), ...declarationExpressions(d)]);
}

export function boundsIn(d: ast.Declaration): readonly ast.Expr[] {
  return [...typesIn(d).flatMap(typeExpressions), ...deadlinesIn(d)];
}

/** Returns the bounds after `within` and `delay`. */
export function deadlinesIn(d: ast.Declaration): readonly ast.Expr[] {
  if (d.kind === "channel") return definedOnly([d.delay]);
  return definedOnly([d, ...declarationStatements(d)].map((each) => ("within" in each ? each.within : undefined)));
}

/** Returns the bounds in a type, including nested ones. */
export function typeExpressions(t: ast.TypeExpr): readonly ast.Expr[] {
  switch (t.kind) {
    case "rangeType":
      return definedOnly([t.low, t.high]);
    case "seqType":
      return [...typeExpressions(t.of), ...(t.max === undefined ? [] : [t.max])];
    case "symmetricType":
      return [t.size];
    default:
      return subtypes(t).flatMap(typeExpressions);
  }
}

export function subtypes(t: ast.TypeExpr): readonly ast.TypeExpr[] {
  switch (t.kind) {
    case "boolType":
    case "intType":
    case "rangeType":
    case "namedType":
    case "symmetricType":
      return [];
    case "variantsType":
      return t.variants.flatMap((variant) => variant.fields.map((field) => field.type));
    case "recordType":
      return t.fields.map((field) => field.type);
    case "tupleType":
      return t.items;
    case "optionType":
    case "setType":
    case "seqType":
      return [t.of];
    case "functionType":
      return [t.key, t.value];
  }
}

/** Returns the expressions directly in a statement, without those of nested statements. */
export function statementExpressions(s: ast.Statement): readonly ast.Expr[] {
  switch (s.kind) {
    case "label":
    case "either":
    case "crash":
      return sentencesOf(s).flatMap(templateExpressions);
    case "skip":
    case "goto":
    case "break":
    case "continue":
      return [];
    case "return":
      return definedOnly([s.value]);
    case "assign":
      return [s.target, s.value];
    case "assert":
      return [s.condition, ...templateExpressions(s.says)];
    case "when":
    case "while":
      return [s.condition];
    case "let":
    case "var":
      return [s.value];
    case "if":
      return s.branches.map((branch) => branch.condition);
    case "pick":
    case "for":
      return s.binders.flatMap(binderExpressions);
    case "send":
      return [s.message, s.channel];
    case "receive":
      return [s.channel, ...comparedIn(s.pattern)];
    case "match":
      return [s.subject];
    case "macro":
      return s.arguments;
  }
}

/** Returns the blocks directly inside a statement, in source order. */
export function blocksOf(s: ast.Statement): readonly ast.Block[] {
  switch (s.kind) {
    case "if":
      return [...s.branches.map((branch) => branch.body), ...(s.else === undefined ? [] : [s.else])];
    case "either":
      return s.branches;
    case "pick":
    case "for":
    case "while":
    case "crash":
      return [s.body];
    case "match":
      return s.arms.map((arm) => arm.body);
    default:
      return [];
  }
}

/** Returns the statements at any depth of a block. */
export function statementsIn({ statements }: ast.Block): readonly ast.Statement[] {
  return preorder(statements, (s) => blocksOf(s).flatMap((block) => block.statements));
}

export function labelsIn(block: ast.Block): readonly ast.StatementNode<"label">[] {
  return statementsIn(block).filter((statement) => statement.kind === "label");
}

export function leadingVars({ statements }: ast.Block): readonly ast.StatementNode<"var">[] {
  const end = statements.findIndex(({ kind }) => kind !== "var");
  return statements.slice(0, end < 0 ? undefined : end).filter((statement) => statement.kind === "var");
}

/** Returns the `var` statements whose values last for the whole call. All others are temporaries. */
export function localsOf({ body }: ast.ProcedureDeclaration): readonly ast.StatementNode<"var">[] {
  return leadingVars(body).filter(({ type }) => type !== undefined);
}

/** Returns the statements at any depth of a declaration. */
export function declarationStatements(d: ast.Declaration): readonly ast.Statement[] {
  return "body" in d && d.kind !== "def" ? statementsIn(d.body) : [];
}

export function templateExpressions(template: ast.Template | undefined): readonly ast.Expr[] {
  if (template === undefined) return [];
  const { parts, condition, otherwise } = template;
  return definedOnly([
    ...parts.filter((part) => typeof part !== "string"),
    condition,
    ...templateExpressions(otherwise),
  ]);
}

/** The clauses of an arm of a `linearizable` claim, in their order. */
export const CLAUSES = ["when", "pick", "becomes", "returns", "pending"] as const;

function armExpressions({ when, pick = [], becomes, returns, pending }: ast.OperationArm): readonly ast.Expr[] {
  return definedOnly([when, ...pick.flatMap(binderExpressions), becomes, returns, pending]);
}

/** Returns the outermost expressions of a declaration, without the bounds of its types. */
export function declarationExpressions(d: ast.Declaration): readonly ast.Expr[] {
  switch (d.kind) {
    case "const":
      return [d.value];
    case "assume":
    case "done":
      return [d.condition];
    case "import":
    case "include":
    case "type":
      return [];
    case "var":
      return d.initial.kind === "any" ? [] : [d.initial.kind === "in" ? d.initial.set : d.initial.value];
    case "init":
    case "macro":
    case "procedure":
      return blockExpressions(d.body);
    case "def":
      return [d.body];
    case "action":
      return [...d.parameters.flatMap(binderExpressions), ...templateExpressions(d.says), ...blockExpressions(d.body)];
    case "process":
      return definedOnly([d.parameter?.set, ...d.locals.flatMap(declarationExpressions), ...blockExpressions(d.body)]);
    case "fairness":
      return [...d.binders.flatMap(binderExpressions), ...groupExpressions(d)];
    case "progress":
      return d.lines.flatMap((line) => [
        ...line.binders.flatMap(binderExpressions),
        ...(line.kind === "helpful" ? line.items.flatMap(groupExpressions) : line.items),
      ]);
    case "channel":
      return definedOnly([d.max]);
    case "claim":
    case "constraint":
      return [d.predicate];
    case "linearizable":
      return definedOnly([d.initial, d.maxPending, ...d.arms.flatMap(armExpressions)]);
    case "show":
      return definedOnly([...d.parameters.flatMap(binderExpressions), d.value, ...templateExpressions(d.says)]);
    case "refines":
      return d.mappings.map((mapping) => mapping.value);
    case "model":
      return definedOnly([
        ...d.constants.map((constant) => constant.value),
        ...memoryBoundsOf(d),
        d.comparison?.view,
        d.comparison?.ends,
      ]);
    case "narration":
      return d.steps.flatMap(({ clauses }) => clauses.flatMap(({ template }) => templateExpressions(template)));
  }
}

function groupExpressions({ group, condition }: ast.StepGroup): readonly ast.Expr[] {
  return definedOnly([...group.flatMap((step) => step.arguments), condition]);
}

/** Returns the variants of an enumeration or a tagged union, and none for other types. */
export function variantsIn({ definition }: ast.TypeDeclaration): readonly ast.VariantDeclaration[] {
  return definition.kind === "variantsType" ? definition.variants : [];
}

/** Returns the expressions directly in any statement of the block, including nested blocks. */
export function blockExpressions(block: ast.Block): readonly ast.Expr[] {
  return statementsIn(block).flatMap(statementExpressions);
}

type DeclarationOf<K extends ast.Declaration["kind"]> = Extract<ast.Declaration, { kind: K }>;

export function declarationsOf<K extends ast.Declaration["kind"]>(
  declarations: readonly ast.Declaration[],
  kind: K,
): DeclarationOf<K>[] {
  return declarations.filter((declaration): declaration is DeclarationOf<K> => declaration.kind === kind);
}

export function isClaim(d: ast.Declaration): d is DeclarationOf<"claim" | "refines" | "linearizable"> {
  return d.kind === "claim" || d.kind === "refines" || d.kind === "linearizable";
}

/** Returns the range in `s[a..b]`, which is several elements if s is a sequence; undefined for other keys. */
export function rangeIn(keys: readonly ast.Expr[]): ast.ExprNode<"binary"> | undefined {
  const [key, ...others] = keys;
  if (key === undefined || others.length > 0) return undefined;
  if (key.kind === "paren") return rangeIn([key.inner]);
  return key.kind === "binary" && key.operator === ".." ? key : undefined;
}

/** Returns each name that repeats an earlier one, with the first of them. */
export function repeatedNames(
  names: readonly ast.Name[],
): readonly { readonly name: ast.Name; readonly first: ast.Name }[] {
  const occurrences = new Map<string, ast.Name>();
  return names.flatMap((name) => {
    const first = occurrences.get(name.text);
    if (first !== undefined) return [{ name, first }];
    occurrences.set(name.text, name);
    return [];
  });
}

export function typesIn(d: ast.Declaration): readonly ast.TypeExpr[] {
  const inBody = declarationStatements(d).map((statement) => (statement.kind === "var" ? statement.type : undefined));
  return [...typesInHead(d), ...definedOnly(inBody)];
}

function typesInHead(d: ast.Declaration): readonly ast.TypeExpr[] {
  switch (d.kind) {
    case "const":
    case "var":
    case "linearizable":
      return definedOnly([d.type]);
    case "type":
      return [d.definition];
    case "def":
    case "macro":
    case "procedure":
      return definedOnly([...d.parameters.map(({ type }) => type), d.result]);
    case "process":
      return d.locals.map((local) => local.type);
    case "channel":
      return definedOnly([d.key, d.message]);
    default:
      return [];
  }
}

/** Returns the patterns whose names a `says` sentence of the step can use. */
export function patternsBoundBy(s: ast.Statement): readonly ast.Pattern[] {
  if (s.kind === "pick") return s.binders.flatMap((binder) => binder.patterns);
  if (s.kind === "when") return testedPatterns(s.condition);
  return s.kind === "let" || s.kind === "receive" ? [s.pattern] : [];
}

/** Returns the labels that a mapping `P at = …` can have as its value. */
export function mappedLabels(e: ast.Expr): readonly ast.Name[] {
  switch (e.kind) {
    case "name":
      return [e];
    case "paren":
      return mappedLabels(e.inner);
    case "if":
      return [...mappedLabels(e.then), ...mappedLabels(e.else)];
    case "match":
      return e.arms.flatMap(({ body }) => mappedLabels(body));
    default:
      return [];
  }
}

/** Returns the `x` of a path `x[k].f`. */
export function rootOf(e: ast.Expr): ast.ExprNode<"name"> | undefined {
  if (e.kind === "index" || e.kind === "field") return rootOf(e.target);
  return e.kind === "name" ? e : undefined;
}

/** Returns the keys of a path `x[k].f`. */
export function keysOf(e: ast.Expr): readonly ast.Expr[] {
  if (e.kind === "index") return [...keysOf(e.target), ...e.keys];
  return e.kind === "field" ? keysOf(e.target) : [];
}
