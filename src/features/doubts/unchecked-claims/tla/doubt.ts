import { noteOn } from "../../../../core/contracts/note.js";
import type { Remark } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { Definition, Expr, Spec } from "../../../../tla/core.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import {
  isRefinement,
  restrictionOf,
  type WrittenConjunct,
  writtenBody,
  writtenConjuncts,
} from "../../../../tla/engine/notes/conjuncts.js";
import { bodyOf, Level, reachedFrom, searchedIn } from "../../../../tla/evaluate/index.js";
import { partsOf } from "../../../../tla/expressions.js";
import { formulasOf, type TextFile } from "../../../../tla/modules/index.js";
import { isBoolean } from "../../../shared/doubts/tla/booleans.js";
import { usedByOtherModels } from "./other-models.js";

/*
 * TLA+ does not declare claims, so this guesses which definitions are meant as such. A candidate is a state predicate
 * that is no initial predicate, or a temporal formula that is no specification. It is left out if
 *
 * - each of its conjuncts is checked, here or by another configuration, or
 * - it is a helper: the model or an action uses it, or another candidate does, other than as a conjunct.
 *
 * What a theorem asserts, or is named like an invariant, is never a helper. `Init` may use `TypeOK`, for example.
 */

const INVARIANT_NAME = /Type(OK|Ok|Correct)$|Inv(ariant)?$/;
const INITIAL_NAME = /(^init|Init|INIT)(ial)?(?![a-z])/;
/** What the translation of PlusCal defines, whether or not the algorithm should end. */
const TERMINATION = /^<>\((\\A self \\in ProcSet: pc\[self\]|pc) = "Done"\)$/;

interface Formula {
  readonly definition: Definition;
  readonly level: number;
  readonly conjuncts: readonly WrittenConjunct[];
  readonly isAsserted: boolean;
}

export const uncheckedClaims: Doubt<TlaModel> = {
  omissions: ({ spec, timedSpec = spec, listSiblings }) => uncheckedPredicates(timedSpec, listSiblings),
};

/** Returns a note for each definition that looks like a claim, and that the configuration does not check. */
export function uncheckedPredicates(spec: Spec, listSiblings?: () => readonly TextFile[]): readonly Remark[] {
  const { definitions, theorems } = formulasOf(spec);
  const used = reachedFrom([...searchedIn(spec), ...spec.postconditions, ...spec.possible].map(({ expr }) => expr));
  const invariants = new Set(theorems.flatMap((each) => conclusionsOf(each, true)));
  const conclusions = new Set(theorems.flatMap((each) => conclusionsOf(each, false)));
  const checked = [...spec.invariants, ...spec.properties].flatMap(({ expr }) => writtenConjuncts(expr));
  const formulas = [...definitions].flatMap(([definition, level]): Formula[] => {
    const asserted = level === Level.temporal ? conclusions : invariants;
    const isAsserted = asserted.has(writtenBody(definition)) || INVARIANT_NAME.test(definition.name);
    if (level === Level.constant || (used.has(writtenBody(definition)) && !isAsserted)) return [];
    return [{ definition, level, isAsserted, conjuncts: writtenConjuncts(definition.body) }];
  });
  const specifications = formulas.filter(isSpecification);
  const behaviour = [
    ...specifications,
    ...formulas.filter((each) => isStep(each) || isInitial(each, specifications, spec)),
  ];
  const restrictions = [...used].flatMap((expr) => restrictionOf(expr) ?? []);
  const candidates = formulas.filter((each) => {
    if (each.level === Level.action || behaviour.includes(each) || isAmong(each.conjuncts, checked)) return false;
    if (!each.isAsserted && isAboutSearch(each.definition)) return false;
    return each.level === Level.state ? isBoolean(each.definition.body, restrictions) : isProperty(each, spec);
  });
  const helpers = reachedInside([...behaviour, ...candidates]);
  const assumed = behaviour.flatMap(({ conjuncts }) => conjuncts);
  const guards = behaviour.flatMap(({ level, conjuncts }) => (level === Level.action ? conjuncts : []));
  const isHelper = ({ definition, level, conjuncts }: Formula): boolean =>
    helpers.has(writtenBody(definition)) || isAmong(conjuncts, level === Level.state ? guards : assumed);
  const unchecked = candidates.filter((each) => each.isAsserted || !isHelper(each));
  if (unchecked.length === 0) return [];
  const elsewhere = new Set(usedByOtherModels(spec, [...definitions.keys()], listSiblings?.() ?? []));
  const covered = [...checked, ...[...elsewhere].flatMap(({ body }) => writtenConjuncts(body))];
  const claims = unchecked.filter(({ conjuncts }) => !isAmong(conjuncts, covered));
  return claims.flatMap((claim, at) => {
    const isPartOf = (part: Formula, whole: Formula): boolean => isAmong(part.conjuncts, whole.conjuncts);
    // Of two with the same conjuncts, like `P` and `[]P`, the first one stays.
    if (claims.some((other, index) => isPartOf(claim, other) && (index < at || !isPartOf(other, claim)))) return [];
    const parts = claims.filter((other) => other !== claim && isPartOf(other, claim));
    return noteOf(claim, parts);
  });
}

function noteOf({ definition: { name, span }, level }: Formula, parts: readonly Formula[]): Remark {
  const entry = `${level === Level.state ? "INVARIANT" : "PROPERTY"} ${name}`;
  const covered = parts.length === 0 ? "" : `, which covers ${parts.map((each) => each.definition.name).join(", ")}`;
  const message = `${name} is not checked: if it is a claim, add \`${entry}\`${covered}`;
  return noteOn("predicate not checked", { name, message, entry, span });
}

function isAboutSearch({ body }: Definition): boolean {
  return [...reachedFrom([body])].some((expr) => expr.kind === "call" && /^TLC[GS]et$/.test(expr.target.name));
}

function isAmong(some: readonly WrittenConjunct[], all: readonly WrittenConjunct[]): boolean {
  return some.every(({ expr, instance }) => all.some((other) => other.expr === expr && other.instance === instance));
}

/** Returns what the conjuncts of formulas use, without these conjuncts themselves. */
function reachedInside(formulas: readonly Formula[]): ReadonlySet<Expr> {
  return reachedFrom(formulas.flatMap(({ conjuncts }) => conjuncts.flatMap(({ expr }) => partsOf(expr))));
}

/** Returns the bodies of `P` and `Q` in `Spec => [](P /\ Q)`. */
function conclusionsOf(theorem: Expr, isAlwaysNeeded: boolean): readonly Expr[] {
  const within = (expr: Expr, isAlways: boolean): readonly Expr[] => {
    if (expr.kind === "and") return expr.items.flatMap((item) => within(item, isAlways));
    if (expr.kind === "unary" && expr.operator === "always") return within(expr.operand, true);
    const body = isAlways || !isAlwaysNeeded ? bodyOf(expr) : undefined;
    return body === undefined ? [] : [writtenBody({ body })];
  };
  return theorem.kind === "binary" && theorem.operator === "implies" ? within(theorem.right, false) : [];
}

/** True for `Init /\ [][Next]_v` and for fairness. `Abstract!Spec` is a claim of refinement. */
function isSpecification({ definition, level, conjuncts }: Formula): boolean {
  if (level !== Level.temporal) return false;
  return writtenConjuncts(writtenBody(definition)).some(({ expr, instance }) => {
    if (instance !== undefined && isRefinement(definition)) return false;
    if (expr.kind === "box") return conjuncts.some(({ isAlways }) => !isAlways);
    return isFairness(expr);
  });
}

function isFairness(expr: Expr, seen = new Set<Expr>()): boolean {
  const inner = expr.kind === "forall" ? expr.body : bodyOf(expr);
  if (inner === undefined || seen.has(expr)) return expr.kind === "fairness";
  return writtenConjuncts(inner).some((each) => isFairness(each.expr, seen.add(expr)));
}

/** False for a statement about steps, like `P /\ Next => P'`. */
function isStep({ level, conjuncts }: Formula): boolean {
  return level === Level.action && conjuncts.some(({ expr }) => expr.kind !== "binary" || expr.operator !== "implies");
}

function isInitial(
  { definition, level, conjuncts, isAsserted }: Formula,
  specifications: readonly Formula[],
  spec: Spec,
): boolean {
  if (level !== Level.state || isAsserted) return false;
  if (INITIAL_NAME.test(definition.name)) {
    if (conjuncts.some(({ expr }) => restrictionOf(expr))) return true;
    // `InitOnce == a \/ b` is a claim, unless it could give each variable a value.
    const assigned = new Set(
      [...reachedFrom([definition.body])].flatMap((expr) => restrictionOf(expr)?.variable ?? []),
    );
    const mayAssign = conjuncts.some(({ expr }) => ["exists", "or", "call"].includes(expr.kind));
    return mayAssign && assigned.size >= spec.variables.length;
  }
  const isAssignment = ({ expr }: WrittenConjunct): boolean => restrictionOf(expr)?.operator === "equal";
  return conjuncts.some(isAssignment) && specifications.some((each) => isAmong(conjuncts, each.conjuncts));
}

/** False for what no check can decide, like `\EE` and `Spec => P`. */
function isProperty({ definition, conjuncts, isAsserted }: Formula, { source }: Spec): boolean {
  if (definition.name === "Termination" && TERMINATION.test(source.slice(writtenBody(definition).span)))
    return isAsserted;
  return !conjuncts.some(({ expr }) => {
    if (expr.kind !== "binary" || expr.operator !== "implies") return expr.kind === "unsupported";
    return writtenConjuncts(expr.left).some((each) => each.expr.kind === "box");
  });
}
