import { present } from "../../../../core/base/present.js";
import { resultOrFault } from "../../../../core/contracts/transition-system.js";
import { holds } from "../../../../core/interpreter/semantics/expressions.js";
import { Frame, type State } from "../../../../core/interpreter/semantics/frame.js";
import type { Binder, Definition, Expr, Model, Pattern } from "../../../../core/model/ir.js";
import type { Program } from "../../../../core/model/program/program.js";
import { namesIn, summaryOf } from "../../../../core/model/values/evaluation-rules.js";
import { childrenOf, hasPart, namesOfBinders } from "../../../../core/model/visit.js";
import type { StateSample } from "../../../shared/doubts/state-sample.js";

/** What surrounds a part of a claim, the outermost first. */
interface Context {
  readonly scopes: readonly (Binder | { readonly pattern: Pattern; readonly value: Expr })[];
  /** The part is evaluated only if these are true. */
  readonly guards: readonly Expr[];
}

/**
 * True if a site without a witness is no sign of an empty claim: its set has an element in some state, or a state
 * meets its premise. See docs/internals/findings.md.
 */
export function isMetElsewhere(program: Program, site: number, sample: StateSample<State>): boolean {
  const { claims, sites, definitions } = program.model;
  const isSite = (expr: Expr): boolean => "site" in expr && expr.site === site;
  const isTrueIn = (probe: Expr, { values }: State): boolean =>
    resultOrFault(() => holds(probe, new Frame(program, values, undefined, values))) === true;
  const visit = (expr: Expr, context: Context): boolean => {
    if (!isSite(expr))
      return hasPart(expr, definitions, isSite) && partsOf(expr, context, definitions).some((each) => visit(...each));
    const probe = probeOf(expr, context, program.model);
    if (probe === undefined || hasPart(probe, definitions, mayBeEndless)) return false;
    return sample.some((state) => isTrueIn(probe, state));
  };
  const predicate = claims[present(sites[site]).claim]?.predicate;
  return predicate !== undefined && visit(predicate, { scopes: [], guards: [] });
}

function partsOf(expr: Expr, context: Context, definitions: readonly Definition[]): [Expr, Context][] {
  const inside = (scopes: Context["scopes"]): Context => ({ ...context, scopes: [...context.scopes, ...scopes] });
  const given = (operand: Expr, isTrue: boolean): Context => {
    const guard: Expr = isTrue ? operand : { kind: "not", type: operand.type, span: operand.span, operand };
    return { ...context, guards: [...context.guards, guard] };
  };
  switch (expr.kind) {
    case "not":
    case "iff":
    case "prime":
      return childrenOf(expr).map((child) => [child, context]);
    case "and":
    case "or":
    case "implies":
      return [
        [expr.left, context],
        [expr.right, given(expr.left, expr.kind !== "or")],
      ];
    case "if":
      return [expr.then, expr.else].map((arm, at) => [arm, given(expr.condition, at === 0)]);
    case "quantifier":
      return [[expr.body, inside(expr.binders)]];
    case "let":
      return [[expr.body, inside([expr])]];
    case "call": {
      const { parameters, body } = present(definitions[expr.definition]);
      const patterns = parameters.map((binding): Pattern => ({ kind: "binding", binding }));
      return [[body, inside(expr.arguments.map((value, at) => ({ pattern: present(patterns[at]), value })))]];
    }
    default:
      return [];
  }
}

/** Returns a condition on a stuttering step that meets the site. Undefined if the search has ruled that out. */
function probeOf(expr: Expr, { scopes, guards }: Context, model: Model): Expr | undefined {
  const { definitions, source } = model;
  const node = { type: expr.type, span: expr.span, site: undefined };
  const exists = (binders: readonly Binder[], body: Expr): Expr => ({
    ...node,
    kind: "quantifier",
    quantifier: "exists",
    binders,
    body,
  });
  const and = (left: Expr, right: Expr): Expr => ({ ...node, kind: "and", left, right });
  let isWider = false;
  const close = (condition: Expr): Expr =>
    scopes.reduceRight((body, scope): Expr => {
      if ("value" in scope) return { ...node, kind: "let", pattern: scope.pattern, value: scope.value, body };
      if (namesOfBinders([scope]).some((name) => namesIn(body).includes(name))) return exists([scope], body);
      isWider = true;
      return body;
    }, condition);
  const reaching = (part: Expr): Expr => {
    if (part.kind === "quantifier") return exists(part.binders, reaching(part.body));
    return part.kind === "implies" ? and(part.left, reaching(part.right)) : { ...node, kind: "literal", value: true };
  };
  // Only a test of the element alone says that no such element is left. A relation to the state was never tested.
  const isOfElement = !summaryOf(conclusionOf(expr), model).isFlexible;
  if (expr.kind === "quantifier") {
    const probe = close(reaching(expr));
    return isOfElement && (isWider || guards.length > 0) ? probe : undefined;
  }
  const [left, right] = childrenOf(expr);
  const premise = [...guards, present(left)].reduce(and);
  if (!hasPart(premise, definitions, ({ kind }) => kind === "prime")) {
    const probe = close(premise);
    return isOfElement && isWider ? probe : undefined;
  }
  const kept = placesKeptBy(premise, model);
  const mayChange = (part: Expr): boolean => part.kind === "variable" && !kept.includes(source.slice(part.span));
  const isChange = (part: Expr): boolean =>
    part.kind === "prime" && !kept.includes(source.slice(part.operand.span)) && hasPart(part, definitions, mayChange);
  if (right === undefined || !hasPart(right, definitions, isChange)) return undefined;
  return close(and(premise, right));
}

function conclusionOf(expr: Expr): Expr {
  if (expr.kind === "quantifier") return conclusionOf(expr.body);
  return expr.kind === "implies" ? conclusionOf(expr.right) : expr;
}

/** Returns the text of x for each `x' == x` in a conjunction. */
function placesKeptBy(expr: Expr, model: Model): readonly string[] {
  if (expr.kind === "and") return childrenOf(expr).flatMap((side) => placesKeptBy(side, model));
  if (expr.kind !== "equal" || expr.negated) return [];
  const sides = childrenOf(expr).map((side) => (side.kind === "prime" ? side.operand : side));
  const [one, other] = sides.map(({ span }) => model.source.slice(span));
  return one === other ? [present(one)] : [];
}

/** A guard that the probe lacks may have kept the claim from evaluating such a part. */
function mayBeEndless(expr: Expr): boolean {
  return expr.kind === "recursiveCall" || (expr.kind === "builtin" && expr.name === "powerset");
}
