import { asMisreading, type Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { isInside, type Span } from "../../base/source.js";
import { type Level, ownLevelOf } from "../../model/analysis/levels.js";
import type { Expr, ExprNode, Model, Pattern } from "../../model/ir.js";
import { allParts, childrenOf, eachBinding, eachChild, hasPart } from "../../model/visit.js";
import { idleOnConstant, idleOnName, stepValueKept } from "../errors/warnings.js";
import type { Naming } from "./patterns.js";

/*
 * A bound name keeps its value below `'` and below temporal operators. This file warns where the text suggests that it
 * changes. It reads the lowered model, in which the arguments that are passed by name have replaced their parameters.
 */

/** The expression about a state or a step from which a name is computed. */
interface Origin {
  readonly value: Expr;
  readonly level: "state" | "step";
  /** The expression that names the value. */
  readonly scope: Span;
  /** True if the text of the value can replace the name. */
  readonly isWhole: boolean;
  /** True if the name ranges over the value. */
  readonly isElement: boolean;
  /** True outside all temporal operators. */
  readonly isAtStart: boolean;
}

/** By binding number. Names that depend only on constants have no origin. */
type Origins = ReadonlyMap<number, Origin | undefined>;

interface Use {
  readonly name: ExprNode<"binding">;
  readonly origin: Origin;
}

/** Adds to `warnings`, whose keys are the starts of their spans, and replaces none. */
export function warnOfKeptValues(model: Model, warnings: Map<number, Diagnostic>): void {
  const claims = model.claims.filter(({ kind }) => kind === "step invariant" || kind === "property");
  const fair = model.claims.filter(({ kind }) => kind === "property" || kind === "refines").map(({ name }) => name);
  const roots = [
    ...claims.map(({ predicate, name }) => ({ root: predicate, names: [name] })),
    ...model.fairness.map(({ condition }) => ({ root: condition, names: fair })),
  ];
  for (const { root, names } of roots)
    if (root !== undefined) new KeptValues(model, root, names, warnings).visit(root, new Map(), true);
}

/** Matches texts that need no parentheses before `'`. */
const POSTFIX = /^(?:\w+|\([^()]*\))(?:\.\w+|\[[^[\]]*\]|\([^()]*\)|')*$/;
const OPERATORS: Partial<Record<Expr["kind"], string>> = { prime: "'", leadsTo: "~>" };

class KeptValues {
  readonly #visitedCalls = new Set<string>();

  constructor(
    readonly model: Model,
    readonly root: Expr,
    /** The claims that depend on the root. */
    readonly claims: readonly string[],
    readonly warnings: Map<number, Diagnostic>,
  ) {}

  visit(expr: Expr, outer: Origins, isAtStart: boolean): void {
    const isTemporal = ownLevelOf(expr) === "temporal";
    if (isTemporal) this.#examineTemporal(expr, outer);
    if (expr.kind === "leadsTo" && isAtStart) eachChild(expr, (side) => this.#examineSide(side, expr, outer));
    if (expr.kind === "prime" && this.#has(expr, "state")) this.#examineTerms(expr, outer);
    else if (expr.kind === "prime") this.#warnOfPrime(expr, outer);
    if (expr.kind === "call") this.#visitCall(expr, outer, isAtStart);
    const inner = this.#bind(namingsOf(expr), expr, outer, isAtStart);
    eachChild(expr, (child) => this.visit(child, inner, isAtStart && !isTemporal));
  }

  #visitCall(call: ExprNode<"call">, outer: Origins, isAtStart: boolean): void {
    const { parameters, body } = present(this.model.definitions[call.definition]);
    const namings = parameters.map(
      (binding, at): Naming => ({ pattern: { kind: "binding", binding }, value: present(call.arguments[at]) }),
    );
    const inner = this.#bind(namings, call, outer, isAtStart);
    const key = [call.definition, isAtStart, ...parameters.map(({ number }) => inner.get(number)?.level)].join();
    if (this.#visitedCalls.has(key)) return;
    this.#visitedCalls.add(key);
    this.visit(body, inner, isAtStart);
  }

  #bind(namings: readonly Naming[], { kind, span: scope }: Expr, outer: Origins, isAtStart: boolean): Origins {
    if (namings.length === 0) return outer;
    const inner = new Map(outer);
    const isElement = !["let", "match", "call"].includes(kind);
    for (const { pattern, value } of namings) {
      const isWhole = pattern.kind === "binding" && kind === "let" && isInside(value.span, scope);
      const originAt = (level: Origin["level"]): Origin | undefined => {
        const earlier = usesIn(value, inner).find(({ origin }) => origin.level === level)?.origin;
        // Inside a definition, the repair has to name the parameter, not the argument.
        const isOfParameter = earlier?.level === "state" && !isInside(scope, earlier.scope);
        const own = { value, level, scope, isWhole, isElement, isAtStart };
        if (this.#has(value, level)) return own;
        if (earlier === undefined) return undefined;
        const inherited = { ...earlier, isWhole: isWhole && earlier.isWhole && value.kind === "binding" };
        return { ...(isOfParameter ? own : inherited), isElement: isElement || earlier.isElement };
      };
      const origin = originAt("step") ?? originAt("state");
      eachBinding(pattern, ({ number }) => inner.set(number, origin));
    }
    return inner;
  }

  /** Warns of `let c = x: (c + y)'`. In `(x - c)'`, the name is the old value on purpose. */
  #examineTerms(prime: Expr, origins: Origins): void {
    const terms = termsOf(prime);
    for (const use of usesIn(prime, origins)) {
      const { value, level, isElement } = use.origin;
      if (level !== "state" || isElement || !terms.includes(use.name)) continue;
      if (!this.#isRepeated(value, prime)) this.#warnOfName(use, prime);
    }
  }

  /** Warns of `let c = x: c == 2 ~> y == 1`. */
  #examineSide(side: Expr, leadsTo: Expr, origins: Origins): void {
    if (this.#has(side, "state") || this.#has(side, "step")) return;
    for (const use of usesIn(side, origins))
      if (use.origin.level === "state" && !use.origin.isElement) this.#warnOfName(use, leadsTo);
  }

  #isRepeated(value: Expr, within: Expr): boolean {
    return allParts(within, []).some((part) => this.#textOf(part) === this.#textOf(value));
  }

  #warnOfPrime(prime: Expr, origins: Origins): void {
    const uses = usesIn(prime, origins);
    for (const use of uses) this.#warnOfName(use, prime);
    if (uses.length > 0) return;
    const argument = allParts(prime, []).find(({ span }) => !isInside(span, prime.span));
    if (argument === undefined || !this.#hasUsefulSibling(prime))
      this.#addIdle(idleOnConstant((argument ?? prime).span, prime.span), "'");
  }

  /** True if another prime of its definition reads the state, as in `above(x, 0)` for `def above(a, b) = a' > b'`. */
  #hasUsefulSibling({ span }: Expr): boolean {
    const { definitions } = this.model;
    const owner = definitions.find((each) => isInside(span, each.span))?.span ?? span;
    const isSibling = (part: Expr) => part.kind === "prime" && part.span !== span && isInside(part.span, owner);
    return hasPart(this.root, definitions, (part) => isSibling(part) && this.#has(part, "state"));
  }

  #examineTemporal(formula: Expr, origins: Origins): void {
    const isIdle = !this.#has(formula, "state") && !this.#has(formula, "step");
    for (const use of usesIn(formula, origins)) {
      const { value, level, scope, isAtStart } = use.origin;
      if (level === "state" && isIdle) this.#warnOfName(use, formula);
      // Conditions have W0104.
      if (level === "state" || value.type.kind === "bool") continue;
      // `let d = x' - x: always x' - x == d` compares each step with the first one on purpose.
      const isDoubtful = isAtStart && isInside(formula.span, scope) && !this.#isRepeated(value, formula);
      if (isIdle || isDoubtful) this.#add(stepValueKept(value.span, use.name.binding.name, use.name.span));
    }
  }

  #warnOfName({ name, origin }: Use, { kind, span }: Expr): void {
    const text = this.#textOf(origin.value);
    const value = { ...origin, text: POSTFIX.test(text) ? text : `(${text})` };
    const operator = { text: OPERATORS[kind] ?? kind, span };
    this.#addIdle(idleOnName(name.span, name.binding.name, operator, value), operator.text);
  }

  #has(expr: Expr, level: Level): boolean {
    return hasPart(expr, this.model.definitions, (part) => ownLevelOf(part) === level);
  }

  #textOf({ span }: Expr): string {
    return this.model.source
      .slice(span)
      .replace(/\/\/.*/g, "")
      .replace(/\s+/g, " ");
  }

  /** Several claims can share the definition that has the operator. */
  #addIdle(warning: Diagnostic, operator: string): void {
    const { start } = present(warning.span);
    const known = this.warnings.get(start) ?? warning;
    const claims = new Set([...(known.misreading?.claims ?? []), ...this.claims]);
    this.warnings.set(start, asMisreading(known, `a \`${operator}\` has no effect`, [...claims]));
  }

  #add(warning: Diagnostic): void {
    const { start } = present(warning.span);
    this.warnings.getOrInsert(start, warning);
  }
}

const COMBINING: readonly Expr["kind"][] = ["prime", "arithmetic", "tuple", "record", "field", "union"];

/** Returns what a value is made of. Keys, arguments and the sides of comparisons are often kept on purpose. */
function termsOf(expr: Expr): readonly Expr[] {
  const children = childrenOf(expr);
  if (expr.kind === "apply" || expr.kind === "element") return termsOf(present(children[0]));
  const isMeasure = expr.kind === "builtin" && children.length === 1;
  return isMeasure || COMBINING.includes(expr.kind) ? children.flatMap(termsOf) : [expr];
}

function usesIn(expr: Expr, origins: Origins): readonly Use[] {
  return allParts(expr, []).flatMap((name) => {
    if (name.kind !== "binding") return [];
    const origin = origins.get(name.binding.number);
    return origin ? [{ name, origin }] : [];
  });
}

function namingsOf(expr: Expr): readonly Naming[] {
  if (expr.kind === "let") return [expr];
  if (expr.kind === "match") return expr.arms.map(({ pattern }) => ({ pattern, value: expr.subject }));
  const binders = "binders" in expr ? expr.binders : "binder" in expr ? [expr.binder] : [];
  // A filter changes no element.
  const naming = (pattern: Pattern, value: Expr): Naming =>
    value.kind === "filter" ? naming(pattern, value.binder.set) : { pattern, value };
  return binders.flatMap(({ patterns, set }) => patterns.map((pattern) => naming(pattern, set)));
}
