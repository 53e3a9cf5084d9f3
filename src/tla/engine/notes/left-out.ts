import type { Definition, Expr, Spec } from "../../core.js";
import { reachedFrom } from "../../evaluate/index.js";
import { commentsOn, paragraphsIn } from "./comments.js";

/* Recognises the definitions that have the form of a claim, but that a configuration leaves out on purpose. */

const WITNESS_NAME =
  /^(Witness|Fals[ey]|Bait|Canary|Probe|Reach|Cover|Debug)(?![a-z])|(Witness|Canary|Bait)(?=\d*$)|Vacu[io]/;
const CONDITION_NAME = /^([Ii]s|[Cc]an|[Hh]as)[A-Z]/;
const END_NAME = /^(All)?(Done|Finished|Terminated|Terminal|Quiescent|Idle)$/;
const INDUCTIVE_NAME = /^(I|Ind|Inductive)_?(Inv|TypeOK)/;
const CLAIM_NAME = /Safe|Correct|Consisten|Valid|Bounded|Unique|Single|Only|AtMost|i[sz]able/;
const CONSTRAINT_NAME = /constr(aints?)?$|^(State|MC|TLC|Model|Depth|Search)_?(Space)?(Bound|Limit)s?$/i;
const REMARKS: readonly RegExp[] = [
  /\b(not (model.)?checked|(left|stays?|remains?) (unchecked|disabled))\b/i,
  /\b(not an? (invariant|property)|non-?(propert|invariant)|invalid (propert|invariant))/i,
  /\b(expect\w*|meant|supposed|intended) (\w+ )?to (fail|be (violated|false))|\b(must|should|will) be violated/i,
  /\b(deliberately|intentionally) (false|violated|omitted|wrong)|\bnot (supposed|expected) to hold/i,
  /\b(does not|doesn't) hold ?([.!,:;]|$|in |for |since|because)|\b(property|invariant) (may|should|must) fail/i,
  /\b(vacuity|reachability) (witness|probe|check)|\b(TLC (finds|disproves)|state constraint)\b/i,
  /\b(produces|to (get|produce|generate|obtain)) an? (\w+ )?(execution|trace|counter-?example)/i,
];
/** A remark in such a sentence is about another model, or about the system: "If this does not hold, money is lost." */
const QUALIFIED = /\b(if|unless|without|otherwise|within|(that|which) (is|are))\b/i;
const KNOWN_FAILURE = /\b(is|are) violated\b/i;

/** @param vocabulary the names that the model uses, in lower case. A protocol can have witnesses or probes. */
export function isLeftOutOnPurpose(
  { name, span, body }: Definition,
  isTemporal: boolean,
  spec: Spec,
  vocabulary: string,
): boolean {
  const marker = WITNESS_NAME.exec(name)?.[0].toLowerCase();
  if (marker !== undefined && !vocabulary.includes(marker)) return true;
  if (isPlaceholder(body) || spec.input.config.text.includes(`${name}_alt`)) return true;
  if (!isTemporal && hasOtherPurpose(name, body, spec)) return true;
  const inConfig = paragraphsIn(spec.input.config.text).filter(({ text }) => text.split(/\W/).includes(name));
  // Properties are commented out because they are slow. An invariant needs a reason.
  if (isTemporal && (inConfig.length > 0 || lacksFairness(body, spec))) return true;
  const sentences = inConfig.flatMap(({ text }) => text.split(". ")).filter((text) => text.includes(name));
  const isInOneFile = spec.source.fileAt(span.start).start === spec.source.fileAt(body.span.start).start;
  const own = commentsOn(spec.source, { start: span.start, end: isInOneFile ? body.span.end : span.end });
  return says(sentences, [...REMARKS, KNOWN_FAILURE]) || says([own], REMARKS);
}

function says(comments: readonly string[], remarks: readonly RegExp[]): boolean {
  const statements = comments.flatMap((text) => text.split(/[.:;] /)).filter((text) => !QUALIFIED.test(text));
  return statements.some((text) => remarks.some((remark) => remark.test(text)));
}

/** True for `A => TRUE`. */
function isPlaceholder(body: Expr): boolean {
  return body.kind === "binary" && body.operator === "implies" && body.right.kind === "boolean" && body.right.value;
}

/** True for a condition, a constraint, a lemma of a proof, and any invariant in a model that is only for liveness. */
function hasOtherPurpose(name: string, body: Expr, { invariants, properties, input }: Spec): boolean {
  if (END_NAME.test(name)) return true;
  const isCondition = CONDITION_NAME.test(name) && !has(body, ({ kind }) => kind === "forall");
  const isConstraint = CONSTRAINT_NAME.test(name) && has(body, isUpperBound);
  if ((isCondition || isConstraint) && !CLAIM_NAME.test(name) && !has(body, isImplication)) return true;
  if (has(body, (expr) => expr.kind === "call" && expr.target.name === "TLCGet")) return true;
  if (invariants.length > 0) return INDUCTIVE_NAME.test(name);
  return properties.length > 0 && /(Live|[\W_]live|^live)[^\\/]*$/.test(input.config.name);
}

/** True for liveness in a model of safety. Stuttering would violate it. */
function lacksFairness(property: Expr, { specification, invariants }: Spec): boolean {
  if (invariants.length === 0 || (specification && has(specification.expr, isLiveness))) return false;
  return has(property, isLiveness) && !has(property, ({ kind }) => kind === "fairness");
}

function isLiveness(expr: Expr): boolean {
  return ["fairness", "eventually", "leadsTo"].includes("operator" in expr ? expr.operator : expr.kind);
}

function isImplication(expr: Expr): boolean {
  return expr.kind === "binary" && expr.operator === "implies";
}

function isUpperBound(expr: Expr): boolean {
  return expr.kind === "native" && /^(<=?|\.\.)$/.test(expr.name);
}

function has(root: Expr, isSought: (expr: Expr) => boolean): boolean {
  return [...reachedFrom([root])].some(isSought);
}
