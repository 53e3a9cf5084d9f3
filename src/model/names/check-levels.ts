import type { Diagnostic } from "../../diagnostic.js";
import type * as ast from "../../syntax/ast.js";
import {
  binderExpressions,
  blockExpressions,
  definedOnly,
  shownExpressions,
  templateExpressions,
  typeExpressions,
} from "../../syntax/visit.js";
import { enabledOutside, primedTwice, primeOutside, temporalInside, temporalOutside } from "../errors/claims.js";
import { notConstant, usedTooEarly } from "../errors/names.js";
import { describeKind } from "../symbols.js";
import type { Rule, StateUses, Subject, Use } from "./state-uses.js";

/** Checks the level of each declaration: constants, one state, one step, or whole behaviours. */
export function checkLevels(spec: ast.Spec, uses: StateUses): readonly Diagnostic[] {
  const order = orderOf(spec.declarations);
  return spec.declarations.flatMap((d) => checkDeclaration(order, uses, d));
}

/** Maps each declaration to its position. */
type Order = ReadonlyMap<ast.Declaration, number>;

function orderOf(declarations: readonly ast.Declaration[]): Order {
  return new Map(declarations.map((declaration, position) => [declaration, position]));
}

function isAbove(one: ast.Declaration, other: ast.Declaration, order: Order): boolean {
  return (order.get(one) ?? Number.POSITIVE_INFINITY) < (order.get(other) ?? 0);
}

function checkDeclaration(order: Order, uses: StateUses, d: ast.Declaration): readonly Diagnostic[] {
  const check = (rule: Rule, expressions: readonly ast.Expr[]) => expressions.flatMap((e) => uses.check(e, rule));
  switch (d.kind) {
    case "const":
      return [
        ...check(constantsOnly("the value of a constant"), [d.value]),
        ...check(boundRule, d.type === undefined ? [] : typeExpressions(d.type)),
      ];
    case "assume":
      return check(constantsOnly("an assumption", "to exclude initial states, write `init { when p }`"), [d.condition]);
    case "type":
      return check(boundRule, typeExpressions(d.definition));
    case "var":
      return [...check(boundRule, typeExpressions(d.type)), ...check(initialValueRule(order, d), initialExpression(d))];
    case "init":
      return check(oneState("a step of `init`", false), blockExpressions(d.body));
    case "def":
      return check(
        boundRule,
        [...d.parameters.map((p) => p.type), d.result].flatMap((type) =>
          type === undefined ? [] : typeExpressions(type),
        ),
      );
    case "macro":
      return [
        ...check(
          boundRule,
          d.parameters.flatMap(({ type }) => (type === undefined ? [] : typeExpressions(type))),
        ),
        ...check(oneState("a `def` with statements", false), blockExpressions(d.body)),
      ];
    case "action":
      return check(oneState("a step of an action", false), [
        ...d.parameters.flatMap(binderExpressions),
        ...blockExpressions(d.body),
        ...(d.says === undefined ? [] : templateExpressions(d.says)),
      ]);
    case "process": {
      const locals = orderOf(d.locals);
      return [
        ...check(constantsOnly("the set of a process"), d.parameter === undefined ? [] : [d.parameter.set]),
        ...d.locals.flatMap((local) => [
          ...check(boundRule, typeExpressions(local.type)),
          ...check(initialLocalRule(locals, local), initialExpression(local)),
        ]),
        ...check(oneState("a step of a process", false), blockExpressions(d.body)),
      ];
    }
    case "fairness":
      return [
        ...check(fairnessRule, [
          ...d.binders.flatMap(binderExpressions),
          ...d.group.flatMap((step) => definedOnly(step.arguments)),
        ]),
        ...check(oneState("the `when` of a fairness group", false), definedOnly([d.condition])),
      ];
    case "channel":
      return check(boundRule, [
        ...(d.key === undefined ? [] : typeExpressions(d.key)),
        ...typeExpressions(d.message),
        ...(d.max === undefined ? [] : [d.max]),
      ]);
    case "claim":
      return check(claimRule(d.claim), [d.predicate]);
    case "done":
      return check(oneState("`done when`", true), [d.condition]);
    case "constraint":
      return check(oneState("a `constraint`", true), [d.predicate]);
    case "show":
      return check(oneState("a `show`", true), shownExpressions(d));
    case "refines":
      return check(
        oneState("a refinement mapping", false),
        d.mappings.map((mapping) => mapping.value),
      );
    case "model":
      return check(
        constantsOnly("the value of a constant"),
        d.constants.map((constant) => constant.value),
      );
  }
}

function initialExpression(v: ast.VarDeclaration): readonly ast.Expr[] {
  return v.initial.kind === "value" ? [v.initial.value] : v.initial.kind === "in" ? [v.initial.set] : [];
}

function constantsOnly(where: string, hint?: string): Rule {
  return (use) => notConstant(use.span, where, describeUse(use), use.via, hint);
}

const fairnessRule: Rule = constantsOnly(
  "a fairness group",
  "to count only steps from some states, write `when q` after the group",
);

const boundRule: Rule = constantsOnly("a bound");

/** Returns "`x` is a variable", as the reason for an error. */
function describeUse(use: Use): string {
  const direct = describeSubject(use.subject);
  return use.via === undefined ? direct : `\`${use.via.name}\` uses it, and ${direct}`;
}

function describeSubject(subject: Subject): string {
  switch (subject.kind) {
    case "variable":
    case "channel":
    case "local":
      return `\`${subject.symbol.name}\` is ${describeKind(subject.symbol)}`;
    case "label":
      return `\`${subject.process.name}\` moves from label to label`;
    case "enabled":
      return "`enabled` depends on the state";
    case "prime":
      return "`'` refers to the state after a step";
    case "temporal":
      return `\`${subject.operator}\` is about whole behaviours`;
  }
}

/** The initial value of a variable may use variables declared above it. */
function initialValueRule(order: Order, d: ast.VarDeclaration): Rule {
  return (use) => {
    if (use.subject.kind === "variable" && isAbove(use.subject.symbol.declaration, d, order)) return undefined;
    const isSelf = use.subject.kind === "variable" && use.subject.symbol.declaration === d;
    const below =
      use.subject.kind === "variable" ? `\`${use.subject.symbol.name}\` is declared below it` : describeUse(use);
    return usedTooEarly(use.span, isSelf ? "this is the variable itself" : below, d.name.text, use.via);
  };
}

/** The initial value of a local may use variables, the parameter and locals above it. */
function initialLocalRule(order: Order, d: ast.VarDeclaration): Rule {
  return (use) => {
    const { subject } = use;
    if (
      subject.kind === "variable" ||
      (subject.kind === "local" && subject.isOwn && isAbove(subject.symbol.declaration, d, order))
    ) {
      return undefined;
    }
    const what =
      subject.kind !== "local" || !subject.isOwn
        ? describeUse(use)
        : subject.symbol.declaration === d
          ? "this is the variable itself"
          : `\`${subject.symbol.name}\` is declared below it`;
    return usedTooEarly(use.span, what, d.name.text, use.via);
  };
}

/** The expression may use one state. `where`: "a `show`". `mayUseEnabled`: it may contain `mayUseEnabled`. */
function oneState(where: string, mayUseEnabled: boolean): Rule {
  return (use) => {
    switch (use.subject.kind) {
      case "prime":
        return primeOutside(use.span, where, use.via);
      case "temporal":
        return temporalOutside(use.span, use.subject.operator, where, use.via);
      case "enabled":
        return mayUseEnabled ? undefined : enabledOutside(use.span, where, use.via);
      default:
        return undefined;
    }
  };
}

function claimRule(claim: ast.ClaimKind): Rule {
  const where = `${/^[aeiou]/.test(claim) ? "an" : "a"} \`${claim}\``;
  return (use) => {
    const { subject } = use;
    if (claim === "step invariant" || claim === "property") {
      if (subject.kind === "prime" && subject.isPrimed) return primedTwice(use.span, "a second `'`", use.via);
      if (subject.kind === "temporal" && subject.isPrimed) {
        return primedTwice(use.span, `\`${subject.operator}\``, use.via);
      }
      if (claim === "property" && subject.kind === "temporal" && subject.isInValue) {
        return temporalInside(use.span, subject.operator, use.via);
      }
      if (subject.kind === "prime" || claim === "property") return undefined;
    }
    return oneState(where, true)(use);
  };
}
