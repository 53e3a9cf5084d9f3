import type { Diagnostic } from "../../base/diagnostic.js";
import { enabledOutside, primedTwice, primeOutside, temporalInside, temporalOutside } from "../errors/claims.js";
import { flushedOutside } from "../errors/memory-lines.js";
import { notConstant, usedTooEarly } from "../errors/names.js";
import { notInRecursion } from "../errors/recursion.js";
import { takenOutside, takenPrimed } from "../errors/taken.js";
import type * as ast from "../syntax/ast.js";
import { memoryBoundsOf } from "../syntax/memory.js";
import { stepGroupsIn } from "../syntax/progress.js";
import { blockExpressions, boundsIn, declarationExpressions, definedOnly } from "../syntax/visit.js";
import type { Rule, StateUses, Subject, Use } from "./state-uses.js";
import { describeKind } from "./symbols.js";

/** Checks the level of each declaration: constants, one state, one step, or whole behaviours. */
export function checkLevels(spec: ast.Spec, uses: StateUses): readonly Diagnostic[] {
  const order = orderOf(spec.declarations);
  return spec.declarations.flatMap((d) => [
    ...boundsIn(d).flatMap((e) => uses.check(e, constantsOnly("a bound"))),
    ...checkDeclaration(order, uses, d),
  ]);
}

/** Maps each declaration to its position. */
type Order = ReadonlyMap<ast.Declaration, number>;

function orderOf(declarations: readonly ast.Declaration[]): Order {
  return new Map(declarations.map((declaration, position) => [declaration, position]));
}

function checkDeclaration(order: Order, uses: StateUses, d: ast.Declaration): readonly Diagnostic[] {
  const check = (rule: Rule, parts = declarationExpressions(d)) => parts.flatMap((e) => uses.check(e, rule));
  switch (d.kind) {
    case "import":
    case "include":
    case "type":
      return [];
    case "def":
      return uses.recursion.has(d) ? check(recursionRule(d, uses), [d.body]) : [];
    case "const":
      return check(constantsOnly("the value of a constant"));
    case "model":
      return [
        ...check(
          constantsOnly("the value of a constant"),
          d.constants.map(({ value }) => value),
        ),
        ...check(constantsOnly("a bound"), memoryBoundsOf(d)),
        ...check(oneState("a `compare`", true), declarationExpressions({ ...d, constants: [], memory: undefined })),
      ];
    case "narration":
      return check(oneState("a `narration`", false));
    case "assume":
      return check(
        constantsOnly(
          "an assumption",
          "claim it as an `invariant`. With `init { when p }`, the real system must ensure p at its start",
        ),
      );
    case "var":
      return check(initialValueRule(order, d));
    case "init":
      return check(oneState("a step of `init`", false));
    case "macro":
      return check(oneState("a `def` with statements", false));
    case "procedure":
      return check(oneState("a step of a procedure", false));
    case "action":
      return check(oneState("a step of an action", false));
    case "process": {
      const locals = orderOf(d.locals);
      return [
        ...check(constantsOnly("the set of a process"), definedOnly([d.parameter?.set])),
        ...d.locals.flatMap((local) => check(initialLocalRule(locals, local), declarationExpressions(local))),
        ...check(oneState("a step of a process", false), blockExpressions(d.body)),
      ];
    }
    case "fairness":
      return [
        ...check(fairnessRule, declarationExpressions({ ...d, condition: undefined })),
        ...check(oneStep(oneState("the `when` of a fairness group", false)), definedOnly([d.condition])),
      ];
    case "progress": {
      const rule = oneState("a line of `progress`", true);
      const conditions = stepGroupsIn(d).map(({ condition }) => condition);
      return declarationExpressions(d).flatMap((e) => uses.check(e, conditions.includes(e) ? oneStep(rule) : rule));
    }
    case "channel":
      return check(constantsOnly("a bound"));
    case "claim":
      return check(claimRule(d.claim));
    case "linearizable":
      return check(
        constantsOnly(
          "a `linearizable` claim",
          `describe a single copy with \`${d.object.text}\`, the parameters of the calls and constants`,
        ),
      );
    case "done":
      return check(oneState("`done when`", true));
    case "constraint":
      return check(oneState("a `constraint`", true));
    case "show": {
      const hint = 'to say something only in some states, write `says "…" if p`';
      const sets = declarationExpressions({ ...d, value: undefined, says: undefined });
      return [
        ...check(constantsOnly("the set of a `show`", hint), sets),
        ...check(oneState("a `show`", true), declarationExpressions({ ...d, parameters: [] })),
      ];
    }
    case "refines":
      return check(oneState("a refinement mapping", false, true));
  }
}

/** A recursive definition is a function of its arguments and of one state. */
function recursionRule(d: ast.DefDeclaration, { recursion }: StateUses): Rule {
  return ({ subject, span, via }) => {
    if (via !== undefined && recursion.has(via.declaration)) return undefined;
    if (subject.kind === "flushed") return flushedOutside(span, "a recursive definition", via);
    if (subject.kind === "taken") return notInRecursion(span, "taken", "taken", d.name.text, via?.name);
    if (subject.kind !== "prime" && subject.kind !== "enabled" && subject.kind !== "temporal") return undefined;
    const operator = subject.kind === "temporal" ? subject.operator : subject.kind === "prime" ? "'" : "enabled";
    return notInRecursion(span, subject.kind, operator, d.name.text, via?.name);
  };
}

function constantsOnly(where: string, hint?: string): Rule {
  return (use) => notConstant(use.span, where, describeUse(use), use.via, hint);
}

const fairnessRule: Rule = constantsOnly(
  "a fairness group",
  "to count only steps from some states, write `when q` after the group",
);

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
    case "flushed":
      return `\`${subject.kind}\` depends on the state`;
    case "now":
      return "`now` changes as time passes";
    case "prime":
      return "`'` refers to the state after a step";
    case "taken":
      return "`taken` depends on a step";
    case "temporal":
      return `\`${subject.operator}\` is about whole behaviours`;
  }
}

/** The initial value of a variable may use variables declared above it. */
function initialValueRule(order: Order, d: ast.VarDeclaration): Rule {
  return (use) => checkDeclaredAbove(use, use.subject.kind === "variable" ? use.subject.symbol : undefined, d, order);
}

/** The initial value of a local may use variables, the parameter and locals above it. */
function initialLocalRule(order: Order, d: ast.VarDeclaration): Rule {
  return (use) => {
    const { subject } = use;
    if (subject.kind === "variable") return undefined;
    return checkDeclaredAbove(use, subject.kind === "local" && subject.isOwn ? subject.symbol : undefined, d, order);
  };
}

/** `used`: the variable of the use, if it is in the same order as `d`. */
function checkDeclaredAbove(
  use: Use,
  used: { readonly name: string; readonly declaration: ast.VarDeclaration } | undefined,
  d: ast.VarDeclaration,
  order: Order,
): Diagnostic | undefined {
  if (use.subject.kind === "now") return undefined;
  if (used === undefined) return usedTooEarly(use.span, describeUse(use), d.name.text, use.via);
  if ((order.get(used.declaration) ?? Number.POSITIVE_INFINITY) < (order.get(d) ?? 0)) return undefined;
  const what = used.declaration === d ? "this is the variable itself" : `\`${used.name}\` is declared below it`;
  return usedTooEarly(use.span, what, d.name.text, use.via);
}

/** The expression may use one state. `where`: "a `show`". */
function oneState(where: string, mayUseEnabled: boolean, mayUseFlushed = mayUseEnabled): Rule {
  return (use) => {
    switch (use.subject.kind) {
      case "prime":
        return primeOutside(use.span, where, use.via);
      case "taken":
        return takenOutside(use.span, where, use.via);
      case "temporal":
        return temporalOutside(use.span, use.subject.operator, where, use.via);
      case "enabled":
        return mayUseEnabled ? undefined : enabledOutside(use.span, where, use.via);
      case "flushed":
        return mayUseFlushed ? undefined : flushedOutside(use.span, where, use.via);
      default:
        return undefined;
    }
  };
}

/** The expression may use a step, and whatever else `others` allows. */
function oneStep(others: Rule): Rule {
  return (use) => {
    const { subject } = use;
    if (subject.kind === "prime") return subject.isPrimed ? primedTwice(use.span, "a second `'`", use.via) : undefined;
    if (subject.kind === "taken") return subject.isPrimed ? takenPrimed(use.span, use.via) : undefined;
    return others(use);
  };
}

function claimRule(claim: ast.ClaimKind): Rule {
  const where = `${/^[aeiou]/.test(claim) ? "an" : "a"} \`${claim}\``;
  if (claim !== "step invariant" && claim !== "property") return oneState(where, true);
  return oneStep((use) => {
    const { subject } = use;
    if (subject.kind === "temporal" && subject.isPrimed) {
      return primedTwice(use.span, `\`${subject.operator}\``, use.via);
    }
    if (claim === "property" && subject.kind === "temporal" && subject.isInValue) {
      return temporalInside(use.span, subject.operator, use.via);
    }
    return claim === "property" ? undefined : oneState(where, true)(use);
  });
}
