import { present } from "../../../core/base/present.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { callText } from "../../../core/language/errors/suggested-uses.js";
import type { Binding, Expr } from "../../../core/model/ir.js";
import { freeNamesIn } from "../../../core/model/values/evaluation-rules.js";
import { childrenOf, hasPart } from "../../../core/model/visit.js";
import { sizeOfText } from "./atom.js";
import { Sort } from "./flow.js";
import { localName } from "./names.js";
import { namesIn } from "./scopes.js";
import type { Survey } from "./survey.js";
import {
  asOperand,
  type Bound,
  cheapest,
  combinations,
  conditionOf,
  distinct,
  guarded,
  INT,
  isNumber,
  isWithin,
  type Term,
  termOf,
} from "./term.js";

/* Takes terms from the text of the spec, and replaces their free names by the binders of a scope. */

const MAX_INSTANCES = 6;
const MAX_TERMS = 40;
const MAX_LENGTH = 160;
const CONDITIONS = new Set(["compare", "equal", "member", "subset", "quantifier", "call", "apply"]);
const NUMBERS = new Set(["call", "apply", "element", "field", "builtin", "fold"]);
const UNUSABLE = new Set(["prime", "enabled", "taken", "recursiveCall", "always", "eventually", "until", "leadsTo"]);
export const OPPOSITES: Readonly<Record<string, string>> = {
  "<": ">=",
  "<=": ">",
  ">": "<=",
  ">=": "<",
  "==": "!=",
  "!=": "==",
  in: "not in",
  "not in": "in",
};

/** Returns the conditions and numbers in the spec that are worth a term. */
export function writtenExpressions(survey: Survey): Expr[] {
  return [...survey.flow.expressions.keys()].filter((expr) => {
    if (!(expr.type.kind === "bool" ? CONDITIONS.has(expr.kind) : isNumber(expr) && NUMBERS.has(expr.kind)))
      return false;
    const text = survey.textOf(expr);
    // Lowering makes nodes whose text is a pattern, a binder, or that of another node.
    if (
      !/^[\w({[-]/.test(text) ||
      childrenOf(expr).some((child) => survey.textOf(child) === text && expr.kind !== "fold")
    )
      return false;
    if (expr.kind === "element" && !text.endsWith("]")) return false;
    return sizeOfText(text) <= MAX_LENGTH && isAboutOneState(expr, survey);
  });
}

export function writtenTerms(
  exprs: readonly Expr[],
  scope: readonly Bound[],
  places: readonly Term[],
  survey: Survey,
): Term[] {
  const names = namesIn(scope);
  const bound = places.filter(({ text }) => /^[\w.]+$/.test(text) && names.includes(present(text.split(".")[0])));
  const known = new Set(places.map(({ text }) => text));
  const terms = exprs.flatMap((expr) => {
    const free = [...new Map(parametersOf(expr, survey).map((each) => [each.number, each])).values()];
    if (expr.kind === "quantifier" && expr.quantifier === "forall" && free.length === 0) return [];
    const choices = free.map((binding) => valuesFor(binding, bound, survey));
    return combinations(choices, MAX_INSTANCES).flatMap((values) => {
      const given = new Map(free.map(({ number }, at) => [number, present(values[at])]));
      return new Instance(given, names, survey).termsOf(expr, known);
    });
  });
  const fresh = distinct(terms).filter(({ text }) => !known.has(text) && sizeOfText(text) <= MAX_LENGTH);
  return [...cheapest(fresh, MAX_TERMS), ...hintsOf(bound, survey)];
}

/** Returns the calls of all Boolean definitions. So an unused definition is a hint. */
function hintsOf(bound: readonly Term[], survey: Survey): Term[] {
  return survey.order.sorted(survey.model.definitions).flatMap(({ name, parameters, body }) => {
    if (body.type.kind !== "bool" || !survey.readsState(body) || !isAboutOneState(body, survey)) return [];
    const choices = parameters.map((parameter) => valuesFor(parameter, bound, survey));
    return combinations(choices, MAX_INSTANCES).map((values) => {
      const texts = values.map(({ text }) => text);
      return conditionOf(callText(name, texts), `not ${callText(name, texts)}`, values, -0.1);
    });
  });
}

/** True for an inequality in a claim, with arithmetic on some side. */
function isClaimedBound(expr: Expr, { model }: Survey): boolean {
  if (expr.kind !== "compare" || !childrenOf(expr).some(({ kind }) => kind === "arithmetic")) return false;
  return model.claims.some(
    ({ predicate }) => predicate && hasPart(predicate, model.definitions, (part) => part === expr),
  );
}

function isAboutOneState(expr: Expr, { model }: Survey): boolean {
  const isHidden = (part: Expr): boolean => part.kind === "variable" && isInternal(present(model.variables[part.slot]));
  return !hasPart(expr, model.definitions, (part) => UNUSABLE.has(part.kind) || isHidden(part));
}

function valuesFor(binding: Binding, bound: readonly Term[], { flow }: Survey): Term[] {
  return bound.filter(({ sort, type }) => sort.is(flow.binding(binding)) && isWithin(type, binding.type));
}

/** Returns the free names, after those of `let` are replaced by their values. */
function parametersOf(expr: Expr, survey: Survey): Binding[] {
  return freeNamesIn(expr).flatMap((binding) => {
    const value = survey.flow.namedValues.get(binding.number);
    return value === undefined ? [binding] : parametersOf(value, survey);
  });
}

/** Writes expressions with terms for their free names. */
class Instance {
  readonly #given: ReadonlyMap<number, Term>;
  readonly #names: readonly string[];
  readonly #survey: Survey;

  constructor(given: ReadonlyMap<number, Term>, names: readonly string[], survey: Survey) {
    this.#given = given;
    this.#names = names;
    this.#survey = survey;
  }

  termsOf(expr: Expr, known: ReadonlySet<string>): Term[] {
    const parts = [...this.#given.values()];
    const guards = this.#guardsOf(expr);
    const text = /^(forall|exists|fold)\b/.test(this.#write(expr)) ? `(${this.#write(expr)})` : this.#write(expr);
    if (expr.type.kind !== "bool") {
      const isCell = expr.kind === "apply" && this.#survey.hasCursor(this.#survey.flow.of(expr.key));
      const term: Term = {
        ...termOf(text, expr.type, this.#survey.flow.of(expr), parts, 0.4),
        role: isCell ? "cell" : undefined,
      };
      const isDerived =
        expr.kind === "builtin"
          ? ["least", "greatest"].includes(expr.name)
          : guards.some((guard) => / in \w+$/.test(guard));
      return isDerived ? [] : [guarded(term, ...guards)];
    }
    const [left, right] = childrenOf(expr);
    const operator = left && right && this.#survey.textOf({ span: { start: left.span.end, end: right.span.start } });
    const opposite = OPPOSITES[operator?.trim() ?? ""];
    if (!left || !right || opposite === undefined)
      return [guarded(conditionOf(text, `not ${text}`, parts, 0.2), ...guards)];
    const sides = [this.#write(left), this.#write(right)];
    const isComparedAnyway =
      isNumber(left) &&
      sides.every(
        (side) =>
          known.has(side) || side === "0" || (this.#survey.flow.of(left).constants.has(side) && !/^\d/.test(side)),
      );
    const negated = sides.join(` ${opposite} `);
    if (sides[0] === sides[1] || isComparedAnyway || known.has(negated)) return [];
    const terms = [conditionOf(text, negated, parts, 0.2)];
    if (isClaimedBound(expr, this.#survey)) {
      const [smaller, larger] = opposite.startsWith(">") ? sides : sides.toReversed();
      terms.push({
        ...termOf(`${larger} - ${asOperand(present(smaller))}`, INT, new Sort(), parts, 0.2),
        role: "slack",
      });
    }
    return terms.map((term) => guarded(term, ...guards));
  }

  #isClosed(expr: Expr): boolean {
    return parametersOf(expr, this.#survey).every(({ number }) => this.#given.has(number));
  }

  #valueOf(expr: Expr): Expr | undefined {
    const value = expr.kind === "binding" ? this.#survey.flow.namedValues.get(expr.binding.number) : undefined;
    return value && this.#isClosed(value) ? value : undefined;
  }

  #write(expr: Expr): string {
    let [text, start] = ["", expr.span.start];
    // The remaining names are bound inside the expression, and must not shadow those of the scope.
    const copyTo = (end: number): string =>
      this.#survey
        .textOf({ span: { start, end } })
        .replace(/(?<!\w|[^.]\.|^\.)\w+/g, (word) => (this.#names.includes(word) ? `${word}_` : word));
    for (const [{ span }, replacement] of this.#replacementsIn(expr).sort(([a], [b]) => a.span.start - b.span.start)) {
      if (span.start < start || span.end > expr.span.end) continue;
      text += copyTo(span.start) + replacement;
      start = span.end;
    }
    return text + copyTo(expr.span.end);
  }

  #replacementsIn(expr: Expr): (readonly [Expr, string])[] {
    const text = /^\w+$/.test(this.#survey.textOf(expr)) ? this.#replacementOf(expr) : undefined;
    return text === undefined ? childrenOf(expr).flatMap((child) => this.#replacementsIn(child)) : [[expr, text]];
  }

  #replacementOf(name: Expr): string | undefined {
    const value = this.#valueOf(name);
    if (value !== undefined) return asOperand(this.#write(value));
    if (name.kind === "binding") return this.#given.get(name.binding.number)?.text;
    const { variables, processes } = this.#survey.model;
    const target = name.kind === "apply" ? name.target : name;
    const variable = target.kind === "variable" ? variables[target.slot] : undefined;
    const process = variable?.role.kind === "local" ? processes[variable.role.process] : undefined;
    if (variable === undefined || process === undefined || (target !== name && process.parameter === undefined))
      return this.#argumentOf(name);
    const member = process.parameter && this.#given.get(process.parameter.number);
    return `${callText(process.name, member ? [member.text] : [])}.${localName(variable, process)}`;
  }

  /** Returns the part of a variable that a `var` parameter stands for. */
  #argumentOf(name: Expr): string | undefined {
    if (name.kind === "variable") return this.#survey.model.variables[name.slot]?.name;
    if (name.kind !== "apply" && name.kind !== "field") return undefined;
    const { target } = name;
    const whole = this.#replacementOf(target);
    if (name.kind === "apply") return whole && `${whole}[${this.#write(name.key)}]`;
    return whole && target.type.kind === "record" ? `${whole}.${target.type.fields[name.field]?.name}` : undefined;
  }

  /** Returns conditions that prevent the usual errors of an expression. */
  #guardsOf(expr: Expr): string[] {
    const inner = [...childrenOf(expr), this.#valueOf(expr)].flatMap((part) => (part ? this.#guardsOf(part) : []));
    return this.#isClosed(expr) ? [...inner, ...this.#ownGuardsOf(expr)] : inner;
  }

  #ownGuardsOf(expr: Expr): string[] {
    if (expr.kind === "require") return [`${this.#write(expr.operand)} != none`];
    if (expr.kind === "element") return [`${this.#write(expr.index)} in 1..len(${this.#write(expr.target)})`];
    if (expr.kind === "builtin" && ["head", "tail", "last", "min", "max"].includes(expr.name))
      return expr.arguments.map((each) => `${this.#write(each)} != ${each.type.kind === "seq" ? "[]" : "{}"}`);
    if (expr.kind !== "apply" || expr.target.type.kind !== "function") return [];
    const key = expr.key.kind === "check" ? expr.key.operand : expr.key;
    const type = (key.kind === "binding" && this.#given.get(key.binding.number)?.type) || key.type;
    const index = this.#survey.indexOf(expr.target.type.key, this.#survey.flow.of(key));
    const isSafe = key.kind === "literal" || / mod /.test(this.#write(key)) || isWithin(type, expr.target.type.key);
    return isSafe || index === undefined ? [] : [`${this.#write(key)} in ${index.set}`];
  }
}
