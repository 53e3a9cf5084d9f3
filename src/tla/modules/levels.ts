import type { Span } from "../../core/base/source.js";
import type { Binder, Definition, Expr, ExprNode, Instance, Name } from "../core.js";
import { bindersOf, childrenOf } from "../expressions.js";
import { insides, spellingOf } from "./built-ins.js";
import type { Loader } from "./loader.js";
import { codes, type Problems, quote } from "./problems.js";
import type { Module } from "./scope.js";
import {
  ANY,
  COUNTS,
  IGNORED,
  join,
  Level,
  levelNames,
  MAX,
  milestonesOf,
  nest,
  OPAQUE,
  type Summary,
  VALUE,
} from "./uses.js";

/*
 * The levels of expressions, and SANY's rules for them (Lamport, "Specifying Systems", section 17.2).
 * A definition is summarised once: its level, and for each parameter, constant and variable how the body uses it.
 */

export class Levels {
  readonly #summaries = new Map<Definition | Expr, Summary>();
  readonly #open = new Set<Definition>();
  readonly #constantModules = new Map<Module, boolean>();
  /** What was summarised since the outermost definition began, and whether it met a cycle. */
  #recent: Definition[] = [];
  #isRecursive = false;
  #uses = new Map<Name, number>();

  constructor(
    private readonly loader: Loader,
    public problems: Problems,
  ) {}

  /** Checks all that the user's modules contain. It goes in the order of definition, which keeps the stack low. */
  checkAll(): void {
    const { loader } = this;
    for (const definition of loader.definitions) {
      const isChecked = !loader.homeOf(definition)?.isBuiltIn && definition.body.kind !== "instance";
      if (isChecked && !loader.theorems.has(definition.body)) this.of(definition);
    }
    for (const { expr, module } of loader.assumed) {
      const level = module.isBuiltIn ? Level.constant : this.ofExpr(expr);
      if (level === Level.constant) continue;
      this.#report(expr.span, `an assumption must be constant, but this is ${levelNames[level]}`, {
        hint: "to check a condition on variables, define it and list it under `INVARIANT` in the configuration",
      });
    }
    for (const [instance, module] of loader.instances) this.#checkInstance(instance, module);
  }

  of(definition: Definition): number {
    const { level } = this.#summaryOf(definition);
    // The other definitions of a cycle were summarised before this one was known.
    if (this.#isRecursive) for (const each of this.#recent) if (each !== definition) this.#summaries.delete(each);
    [this.#recent, this.#isRecursive] = [[], false];
    return level;
  }

  ofExpr(expr: Expr): number {
    return this.#summaryOfExpr(expr).level;
  }

  #summaryOfExpr(expr: Expr): Summary {
    const summary = this.#summaries.get(expr) ?? this.#summarise(expr);
    this.#summaries.set(expr, summary);
    return summary;
  }

  #summarise(expr: Expr): Summary {
    const outer = this.#uses;
    const uses = new Map<Name, number>();
    this.#uses = uses;
    const level = this.#walk(expr, ANY);
    this.#uses = outer;
    return { level, uses };
  }

  #summaryOf(definition: Definition): Summary {
    const known = this.#summaries.get(definition);
    if (known !== undefined) return known;
    if (this.#open.has(definition)) {
      this.#isRecursive = true;
      return { level: Level.constant, uses: new Map(definition.parameters.map((each) => [each, ANY])) };
    }
    this.#open.add(definition);
    const summary = this.#summarise(definition.body);
    this.#open.delete(definition);
    for (const each of this.loader.recursive.has(definition) ? definition.parameters : []) {
      // A parameter that replaces a variable of an instance cannot be an action either, but it is not primed.
      const use = summary.uses.get(each) ?? ANY;
      if ((use & MAX) >= Level.action || (use & OPAQUE) === 0) continue;
      this.#report(
        each.span,
        `the recursive operator ${quote(definition.name)} primes its parameter ${quote(each.name)}`,
      );
    }
    this.#summaries.set(definition, summary);
    if (!definition.isInLet) this.#recent.push(definition);
    return summary;
  }

  #use(name: Name, use: number): void {
    const known = this.#uses.get(name);
    this.#uses.set(name, known === undefined ? use : join(known, use));
  }

  /** Returns the level of `expr`, and records the uses of its names. */
  #walk(expr: Expr, use: number): number {
    const known = this.#summaries.get(expr);
    if (known !== undefined) {
      for (const [name, inner] of known.uses) this.#use(name, nest(use, inner));
      return known.level;
    }
    for (const left of milestonesOf(expr, this.#summaries)) this.#summaryOfExpr(left);
    switch (expr.kind) {
      case "call":
        return this.#call(expr, use);
      case "and":
      case "or":
        return this.#logic(expr.items, use, expr.kind === "and" ? "/\\" : "\\/");
      case "unary":
        return this.#unary(expr, use);
      case "binary":
        return this.#binary(expr, use);
      case "if":
        return this.#all([expr.condition, expr.then, expr.else], use, ANY, "`IF`");
      case "apply":
        return this.#all([expr.function, expr.key], use, VALUE, "the application of a function");
      case "let":
        for (const each of expr.definitions) if (each.body.kind !== "instance") this.#summaryOf(each);
        return this.#walk(expr.body, use);
      default:
        return this.#walkRare(expr, use);
    }
  }

  #walkRare(expr: Expr, use: number): number {
    switch (expr.kind) {
      case "native": {
        const ignored = IGNORED.get(expr.name) ?? [];
        const counted = expr.args.filter((_, index) => !ignored.includes(index));
        return this.#all(counted, use, expr.module === "Naturals" ? VALUE : ANY, quote(expr.name));
      }
      case "lambda": {
        const level = this.#walk(expr.body, use);
        for (const parameter of expr.parameters) this.#uses.delete(parameter);
        return level;
      }
      case "instance":
        return this.#instance(expr, use);
      case "case":
        return this.#all(childrenOf(expr), use, ANY, "`CASE`");
      case "forall":
      case "exists":
      case "function":
        return this.#binding(expr, expr.binders, use, ANY);
      case "image":
      case "choose":
      case "filter":
        return this.#binding(expr, bindersOf(expr), use, VALUE);
      case "set":
      case "tuple":
      case "product":
        return this.#all(expr.items, use, VALUE, `a ${expr.kind}`);
      case "record":
      case "recordSet":
        return this.#all(childrenOf(expr), use, expr.kind === "record" ? ANY : VALUE, "a set of records");
      case "except": {
        const level = this.#all(childrenOf(expr), use, VALUE, "`EXCEPT`");
        for (const { old } of expr.updates) this.#uses.delete(old);
        return level;
      }
      case "box":
      case "angle":
      case "fairness": {
        const form = expr.kind === "box" ? "`[A]_v`" : expr.kind === "angle" ? "`<<A>>_v`" : "a fairness condition";
        this.#part(expr.action, use, Level.action | OPAQUE, form);
        this.#part(expr.subscript, use, Level.state | OPAQUE, `the subscript of ${form}`);
        return expr.kind === "fairness" ? Level.temporal : Level.action;
      }
      default: {
        const inside = insides.get(expr);
        if (inside !== undefined) this.#walk(inside, nest(use, Level.temporal | OPAQUE));
        return inside === undefined ? Level.constant : Level.temporal;
      }
    }
  }

  /** Checks a part against its use in `owner`. Returns what it adds to the level of the whole. */
  #part(part: Expr, outer: number, inner: number, owner: string): number {
    const level = this.#walk(part, nest(outer, inner));
    const max = inner & MAX;
    if (level > max) {
      const hints = [undefined, "an expression can be primed only once", "`[]`, `<>` and `~>` belong outside actions"];
      this.#report(part.span, `${owner} cannot take ${levelNames[level]}`, { hint: hints[level === 3 ? 2 : max] });
    }
    return inner & COUNTS ? Math.min(level, max) : Level.constant;
  }

  #all(parts: readonly Expr[], outer: number, inner: number, owner: string): number {
    let level = 0;
    for (const part of parts) level = Math.max(level, this.#part(part, outer, inner, owner));
    return level;
  }

  #call({ target, args }: ExprNode<"call">, use: number): number {
    if (target.kind !== "definition") {
      this.#use(target, use);
      return Math.max(target.kind === "variable" ? Level.state : Level.constant, this.#all(args, use, ANY, ""));
    }
    const summary = this.#summaryOf(target);
    const { parameters } = target;
    for (const [name, inner] of summary.uses) {
      if (name.kind !== "parameter" || !parameters.includes(name)) this.#use(name, nest(use, inner));
    }
    let { level } = summary;
    for (let index = 0; index < args.length; index++) {
      const inner = summary.uses.get(parameters[index] as Name) ?? Level.temporal;
      level = Math.max(level, this.#part(args[index] as Expr, use, inner, quote(target.name)));
    }
    return level;
  }

  #logic(items: readonly Expr[], use: number, operator: string): number {
    let [highest, action, temporal]: [number, Expr?, Expr?] = [0];
    for (const item of items) {
      const level = this.#walk(item, use);
      if (level === Level.action) action ??= item;
      if (level === Level.temporal) temporal ??= item;
      highest = Math.max(highest, level);
    }
    if (action !== undefined && temporal !== undefined) {
      this.#report(action.span, `\`${operator}\` joins this action with a temporal formula`, {
        hint: "in a temporal formula, write an action `A` as `[][A]_vars` or `<><<A>>_vars`",
        notes: [{ message: "the temporal formula is here", span: temporal.span }],
      });
    }
    return highest;
  }

  #unary({ operator, operand }: ExprNode<"unary">, use: number): number {
    switch (operator) {
      case "not":
        return this.#walk(operand, use);
      case "prime":
      case "unchanged":
        this.#part(operand, use, Level.state | OPAQUE, operator === "prime" ? "a prime" : "`UNCHANGED`");
        return Level.action;
      case "enabled":
        this.#part(operand, use, Level.action | OPAQUE, "`ENABLED`");
        return Level.state;
      case "always":
      case "eventually": {
        const level = this.#walk(operand, nest(use, Level.temporal | OPAQUE));
        const [kind, form] = operator === "always" ? ["box", "[][A]_vars"] : ["angle", "<><<A>>_vars"];
        if (level === Level.action && operand.kind !== kind && operand.kind !== "let") {
          this.#report(operand.span, `\`${spellingOf(operator)}\` cannot take an action in this form`, {
            hint: `write \`${form}\` for the action \`A\`, so that stuttering steps do not matter`,
          });
        }
        return Level.temporal;
      }
      default:
        return this.#part(operand, use, VALUE, quote(spellingOf(operator)));
    }
  }

  #binary({ operator, left, right }: ExprNode<"binary">, use: number): number {
    if (operator === "implies" || operator === "equivalent")
      return this.#logic([left, right], use, spellingOf(operator));
    if (operator === "leadsTo") {
      for (const side of [left, right]) {
        if (this.#walk(side, nest(use, Level.temporal | OPAQUE)) !== Level.action) continue;
        this.#report(side.span, "`~>` and `-+->` cannot take an action", {
          hint: "use a condition on one state, without primes",
        });
      }
      return Level.temporal;
    }
    if (operator !== "compose") return this.#all([left, right], use, VALUE, quote(spellingOf(operator)));
    this.#all([left, right], use, Level.action | OPAQUE, "`\\cdot`");
    return Level.action;
  }

  #binding({ kind, body }: Expr & { body: Expr }, binders: readonly Binder[], use: number, inner: number): number {
    const level = this.#part(body, use, inner, kind === "choose" ? "`CHOOSE`" : "a set");
    const max = level === Level.temporal && kind !== "function" ? Level.state : Level.action;
    let highest = level;
    for (const { names, set } of binders) {
      for (const name of names) this.#uses.delete(name);
      const own = set === undefined ? Level.constant : this.#walk(set, use);
      if (set !== undefined && own > max)
        this.#report(set.span, `the set of a bound name cannot be ${levelNames[own]} here`);
      highest = Math.max(highest, Math.min(own, max));
    }
    return highest;
  }

  #instance({ instance, body }: ExprNode<"instance">, use: number): number {
    const summary = this.#summarise(body);
    const module = this.loader.instances.get(instance);
    const isConstant = module === undefined || this.#isConstant(module);
    let { level } = summary;
    const rest = new Map(summary.uses);
    for (const { declaration, expr } of instance.substitutions) {
      const max = isConstant ? Level.temporal : declaration.kind === "variable" ? Level.state : Level.constant;
      const used = rest.get(declaration);
      if (used === undefined) continue;
      rest.delete(declaration);
      const value = this.#summaryOfExpr(expr);
      const inner = join(used, max);
      for (const [name, each] of value.uses) this.#use(name, nest(use, nest(inner, each)));
      if (inner & COUNTS) level = Math.max(level, Math.min(value.level, inner & MAX));
    }
    for (const [name, inner] of rest) this.#use(name, nest(use, inner));
    return level;
  }

  /** True if a module has no variable and only constant definitions. Anything may then replace its constants. */
  #isConstant(module: Module): boolean {
    return this.#constantModules.getOrInsertComputed(module, () => {
      if (module.declarations.some(({ kind }) => kind !== "constant")) return false;
      return this.#ownDefinitions(module).every((each) => this.#summaryOf(each).level === Level.constant);
    });
  }

  #ownDefinitions(module: Module): readonly Definition[] {
    const { loader } = this;
    return module.definitions.filter((each) => !loader.homeOf(each)?.isBuiltIn && !loader.theorems.has(each.body));
  }

  #checkInstance({ substitutions }: Instance, module: Module): void {
    if (substitutions.length === 0) return;
    const isConstant = this.#isConstant(module);
    for (const { declaration, expr } of substitutions) {
      const { kind, name } = declaration;
      const level = this.ofExpr(expr);
      let max: number = isConstant ? Level.temporal : kind === "variable" ? Level.state : Level.constant;
      for (const each of isConstant && level === Level.temporal ? this.#ownDefinitions(module) : []) {
        max = Math.min(max, (this.#summaryOf(each).uses.get(declaration) ?? ANY) & MAX);
      }
      if (
        level === Level.temporal &&
        [...module.assumptions].some((each) => this.#summaryOfExpr(each.expr).uses.has(declaration))
      ) {
        max = Math.min(max, Level.action);
      }
      const what = `the ${kind} ${quote(name)} of \`${module.name}\``;
      if (level > max) {
        const hint =
          level === Level.state ? `if it changes, declare it as a \`VARIABLE\` in \`${module.name}\`` : undefined;
        this.#report(expr.span, `${levelNames[level]} cannot replace ${what}`, { hint });
      }
      if (expr.kind !== "lambda") continue;
      const { uses } = this.#summarise(expr.body);
      if (expr.parameters.some((each) => (uses.get(each) ?? 0) & OPAQUE)) {
        this.#report(expr.span, `an operator that takes its argument to other states cannot replace ${what}`);
      }
    }
  }

  #report(span: Span, message: string, extra?: Parameters<Problems["report"]>[3]): void {
    this.problems.report(codes.level, span, message, extra);
  }
}
