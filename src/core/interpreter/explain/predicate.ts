import { present } from "../../base/present.js";
import { briefText, datumText } from "../../contracts/datum-text.js";
import type { IsPassed } from "../../contracts/engine.js";
import type { Explanation, NamedValue } from "../../contracts/result.js";
import type { Part } from "../../contracts/transition-system.js";
import type { Binding, Expr, ExprNode } from "../../model/ir.js";
import { same, type Value } from "../../model/values/value.js";
import { namedValue } from "../../model/values/words.js";
import { allParts, bindingsOf, namesOfBinders } from "../../model/visit.js";
import { forEachChoice } from "../semantics/binders.js";
import { bindLet, holds, selectArm } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { bindArguments } from "../semantics/sets.js";
import { InformativeParts, isStandIn } from "../semantics/subexpression-values.js";
import { explainDisabled } from "./disabled.js";

/*
 * Explains why a predicate is true or false, by the parts that decide it. A false `and` leads to its first false side,
 * a false `forall` to a counterexample with its bindings. If both sides count, both are explained. A part that is not
 * divided further is reported with its value and the values of its operands.
 */
export function explainPredicate(predicate: Expr, frame: Frame, isPassed?: IsPassed, depth = MAX_DEPTH): Explanation {
  const value = holds(predicate, frame);
  const explainer = new PredicateExplainer(frame, false, isPassed, depth);
  explainer.explain(predicate, true);
  return { text: frame.text(predicate.span), value, bindings: explainer.bindings, parts: explainer.parts.list };
}

/** Returns witnesses and deciding parts in one list. A comparison itself is left out if its sides are listed. */
export function decidingParts(predicate: Expr, frame: Frame): readonly Part[] {
  const { parts, bindings } = explainPredicate(predicate, frame, undefined, 0);
  const shown = COMPARISONS.has(predicate.kind) ? withoutWhole(predicate, parts, frame) : parts;
  return [...bindings.map(({ name, ...rest }) => ({ text: name, ...rest })), ...shown];
}

/** Explains each case of the quantifiers that have no witness: `flag[1]` and `flag[2]` for `exists i in S: flag[i]`. */
export function partsOfCases(predicate: Expr, frame: Frame): readonly Part[] {
  const explainer = new PredicateExplainer(frame);
  explainer.cases = [];
  explainer.explain(predicate, true);
  return explainer.cases;
}

const COMPARISONS: ReadonlySet<Expr["kind"]> = new Set<Expr["kind"]>(["equal", "compare", "member", "subset"]);

export function withoutWhole(whole: Expr, parts: readonly Part[], frame: Frame): readonly Part[] {
  const others = parts.filter(({ text }) => text !== frame.text(whole.span));
  return others.length === 0 ? parts : others;
}

/** The most cases of a quantifier that are searched for a witness. */
const MAX_CASES = 1_000_000;
const MAX_LISTED_CASES = 5;
/** The most nested calls that are explained in the terms of their callers. */
const MAX_DEPTH = 3;

const MAX_VALUE_LENGTH = 40;

/** Leaves the names of fields. */
function withNamesReplaced(part: Part, texts: ReadonlyMap<string, string>): Part {
  const name = /(?<![\p{L}\d_]|(?<!\.)\.)(?!(?<=[{(,] ?)[\p{L}\d_]+:)[\p{L}\d_]+/gu;
  return { ...part, text: part.text.replace(name, (word) => texts.get(word) ?? word) };
}

/** True if the text needs no parentheses as an operand. */
function isOperand(text: string): boolean {
  const outer = text.replace(/\([^()]*\)|\[[^[\]]*\]|\{[^{}]*\}/g, "");
  return outer === text ? /^[\p{L}\d_#']*(\.[\p{L}\d_']+)*$/u.test(text) : isOperand(outer);
}

function wordsIn(text: string): readonly string[] {
  return text.split(/[^\p{L}\d_]+/u);
}

interface Bound {
  readonly name: string;
  readonly value: Value;
  readonly binding: Binding;
}

class PredicateExplainer {
  readonly parts = new InformativeParts();
  /** If present, it collects the result of `partsOfCases`. */
  cases: Part[] | undefined;
  readonly #bound: Bound[] = [];
  /** The names that a conclusion is going to bind. */
  readonly #reserved: Bound[] = [];
  /** True if values will replace the bound names, so that only a part can show where they come from. */
  #showsLets = false;

  constructor(
    readonly frame: Frame,
    readonly skipsPremises = false,
    readonly isPassed?: IsPassed,
    readonly depth = 0,
  ) {}

  get bindings(): readonly NamedValue[] {
    return this.#bound.map(({ binding, value }) => namedValue(binding, value, this.frame.program.model));
  }

  /** `isAlone`: this part decides by itself, so the names of definitions are unambiguous. */
  explain(expr: Expr, isAlone: boolean): void {
    if (isStandIn(expr, this.frame)) {
      this.#addLeaf(expr);
      return;
    }
    switch (expr.kind) {
      case "not":
      case "check":
      case "require":
        this.explain(expr.operand, isAlone);
        break;
      case "and":
      case "or":
        this.#explainJunction(expr, isAlone);
        break;
      case "implies":
        this.#explainImplication(expr, isAlone);
        break;
      case "iff":
        this.#explainBoth(expr);
        break;
      case "quantifier":
        this.#explainQuantifier(expr, isAlone);
        break;
      case "if":
        this.#explainWithPremise(expr.condition, holds(expr.condition, this.frame) ? expr.then : expr.else);
        break;
      case "let":
        if (this.#showsLets) this.#addLeaf(expr.value);
        bindLet(expr, this.frame);
        if (this.#tryBind(bindingsOf(expr.pattern))) this.explain(expr.body, isAlone);
        else this.#addLeaf(expr);
        break;
      case "match":
        this.#addLeaf(expr.subject);
        this.explain(selectArm(expr, this.frame), isAlone);
        break;
      case "call":
        this.#explainCall(expr, isAlone);
        break;
      case "enabled":
        this.#addLeaf(expr);
        if (!holds(expr, this.frame)) this.parts.list.push(...explainDisabled(expr.step, this.frame));
        break;
      default:
        this.#addLeaf(expr);
    }
  }

  #explainBoth({ left, right }: Pick<ExprNode<"and">, "left" | "right">): void {
    this.explain(left, false);
    this.explain(right, false);
  }

  #explainJunction(expr: ExprNode<"and" | "or">, isAlone: boolean): void {
    const isOr = expr.kind === "or";
    if (holds(expr, this.frame) !== isOr) this.#explainBoth(expr);
    else this.explain(holds(expr.left, this.frame) === isOr ? expr.left : expr.right, isAlone);
  }

  #explainImplication(expr: ExprNode<"implies">, isAlone: boolean): void {
    if (!holds(expr.left, this.frame)) this.explain(expr.left, isAlone);
    else if (holds(expr.right, this.frame)) this.explain(expr.right, isAlone);
    else this.#explainWithPremise(expr.left, expr.right);
  }

  /** If both bind a name, the conclusion gets it. */
  #explainWithPremise(premise: Expr, conclusion: Expr): void {
    if (!this.skipsPremises) {
      const trial = new PredicateExplainer(this.frame, true, this.isPassed);
      trial.#reserved.push(...this.#bound, ...this.#reserved);
      trial.explain(conclusion, false);
      this.#reserved.push(...trial.#bound);
      this.explain(premise, false);
    }
    this.explain(conclusion, false);
  }

  #explainQuantifier(expr: ExprNode<"quantifier">, isAlone: boolean): void {
    const isExists = expr.quantifier === "exists";
    let left = MAX_CASES;
    const named = (): readonly NamedValue[] => this.frame.describeNames(namesOfBinders(expr.binders));
    const goesOn = (): boolean =>
      --left >= 0 && (holds(expr.body, this.frame) !== isExists || this.isPassed?.(named()) === true);
    const hasWitness = !forEachChoice(expr.binders, this.frame, goesOn) && left >= 0;
    if (hasWitness && this.#tryBind(namesOfBinders(expr.binders))) this.explain(expr.body, isAlone);
    else this.#addLeaf(expr);
    if (hasWitness || this.cases === undefined) return;
    left = MAX_LISTED_CASES;
    forEachChoice(expr.binders, this.frame, () => {
      const values = new Map(named().map(({ name, value }) => [name, datumText(value)]));
      const own = new PredicateExplainer(this.frame);
      own.explain(expr.body, false);
      this.cases?.push(...own.parts.list.map((part) => withNamesReplaced(part, values)));
      return --left > 0;
    });
  }

  #explainCall(expr: ExprNode<"call">, isAlone: boolean): void {
    const { parameters, body } = present(this.frame.program.model.definitions[expr.definition]);
    this.#addLeaf(expr);
    const mayBind = isAlone || parameters.length === 0;
    if (!mayBind && this.depth === 0) return;
    bindArguments(expr, this.frame);
    if (mayBind && this.#tryBind(parameters)) this.explain(body, isAlone);
    else if (this.depth > 0) this.#explainForArguments(expr);
  }

  /** Explains one of several calls, with its arguments in place of the parameters: `now < ends[a]` for `holds(a)`. */
  #explainForArguments(call: ExprNode<"call">): void {
    const { definitions } = this.frame.program.model;
    const { parameters, body } = present(definitions[call.definition]);
    const inner = new PredicateExplainer(this.frame, false, undefined, this.depth - 1);
    inner.#showsLets = true;
    inner.explain(body, false);
    const texts = new Map(inner.bindings.map(({ name, value }) => [name, briefText(value, MAX_VALUE_LENGTH)]));
    for (const [at, { name }] of parameters.entries()) {
      const text = this.frame.text(present(call.arguments[at]).span);
      texts.set(name, isOperand(text) ? text : `(${text})`);
    }
    // A part that binds a name has `:` or `for`. With `a` for `i`, `{a in S: a != i}` would mean another set.
    const touched = new Set([...texts].flat().flatMap(wordsIn));
    const clashes = allParts(body, definitions)
      .flatMap((part) => (part.kind === "binding" && !parameters.includes(part.binding) ? part.binding.name : []))
      .filter((name) => touched.has(name));
    const isSafe = ({ text }: Part) => !/:|\bfor\b/.test(text) || !wordsIn(text).some((word) => clashes.includes(word));
    this.parts.addDetails(inner.parts.list.filter(isSafe).map((part) => withNamesReplaced(part, texts)));
  }

  /** Records the values of names. Returns false and records nothing if one of them already has another value. */
  #tryBind(bindings: readonly Binding[]): boolean {
    const bound = bindings.map((binding) => ({ name: binding.name, value: this.frame.lookUp(binding), binding }));
    const isRebound = ({ name, value }: Bound) => bound.some((each) => each.name === name && !same(each.value, value));
    if ([...this.#bound, ...this.#reserved].some(isRebound)) return false;
    this.#bound.push(...bound.filter(({ name }) => !this.#bound.some((each) => each.name === name)));
    return true;
  }

  #addLeaf(expr: Expr): void {
    if (expr.kind !== "literal" && expr.kind !== "binding") this.parts.add(expr, this.frame);
    this.parts.addWithin([expr], this.frame);
  }
}
