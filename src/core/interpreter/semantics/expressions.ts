import { Set as ImmutableSet, List } from "immutable";
import { present } from "../../base/present.js";
import { EvaluationFault, type Fault, resultOrFault } from "../../contracts/transition-system.js";
import { isRecursive } from "../../model/analysis/call-graph.js";
import type { Expr, ExprNode, Pattern } from "../../model/ir.js";
import { isEvaluatedOnce, sharedKey } from "../../model/values/evaluation-rules.js";
import { valueInType } from "../../model/values/maps.js";
import { lookUp } from "../../model/values/small-tables.js";
import { asBoolean, asInteger, asProduct, entriesOf, product, type Value } from "../../model/values/value.js";
import { evaluateApply, evaluateElement, evaluateField, evaluateView, withEntry, withField } from "./access.js";
import { matches } from "./binders.js";
import {
  evaluateEntries,
  evaluateFold,
  evaluateFunction,
  evaluateMap,
  evaluateQuantifier,
  evaluateThe,
} from "./comprehensions.js";
import { noMatch, noneUsed, noSuchProcess, outsideType } from "./errors.js";
import type { Frame } from "./frame.js";
import {
  evaluateArithmetic,
  evaluateBuiltin,
  evaluateComparison,
  evaluateConcat,
  evaluateEqual,
  evaluateMember,
  evaluateSetOperation,
  evaluateSubset,
} from "./operators.js";
import { evaluateRecursive } from "./recursion.js";
import { bindArguments, materializeSet } from "./sets.js";
import { isEnabled, isTaken } from "./successors.js";
import { countWork, evaluateLoop } from "./work.js";

/** Throws an `EvaluationFault` if evaluation fails. */
export function evaluate(expr: Expr, frame: Frame): Value {
  countWork(1);
  // These kinds are frequent, and never cached.
  switch (expr.kind) {
    case "binding":
      return frame.lookUp(expr.binding);
    case "apply":
      return evaluateApply(expr, frame);
    case "literal":
      return expr.value;
    case "equal":
      return evaluateEqual(expr, frame);
    case "and":
      return holds(expr.left, frame) && holds(expr.right, frame);
    case "or":
      return holds(expr.left, frame) || holds(expr.right, frame);
    case "implies":
      return evaluateImplication(expr, frame);
    case "compare":
      return evaluateComparison(expr, frame);
    default:
      return isEvaluatedOnce(expr, frame.program.model) ? evaluateOnce(expr, frame) : evaluateKind(expr, frame);
  }
}

type RarerExpr = Exclude<
  Expr,
  { kind: "binding" | "apply" | "literal" | "equal" | "and" | "or" | "implies" | "compare" }
>;

function evaluateKind(expr: RarerExpr, frame: Frame): Value {
  switch (expr.kind) {
    case "constant":
      return present(frame.program.constants[expr.index]);
    case "variable":
      frame.accesses?.addRead(expr.slot, undefined, frame.value(expr.slot), expr.span);
      return frame.value(expr.slot);
    case "variant":
      return product(expr.type, expr.variant, evaluateAll(expr.arguments, frame));
    case "record":
      return product(expr.type, 0, evaluateAll(expr.fields, frame));
    case "tuple":
      return product(expr.type, 0, evaluateAll(expr.items, frame));
    case "set":
      return ImmutableSet(evaluateAll(expr.elements, frame));
    case "seq":
      return List(evaluateAll(expr.elements, frame));
    case "call":
    case "recursiveCall":
      if (frame.trail && frame.program.model.definitions[expr.definition]?.isOfMonitor)
        return evaluate(expr, frame.withoutTrail());
      if (isRecursive(expr.definition, frame.program.model)) return evaluateLoop(expr, frame, evaluateRecursive);
      return evaluate(present(frame.program.model.definitions[expr.definition]).body, bindArguments(expr, frame));
    case "builtin":
      return evaluateBuiltin(expr, frame);
    case "element":
      return evaluateElement(expr, frame);
    case "field":
      return evaluateField(expr, frame);
    case "withField":
      return withField(expr, frame);
    case "withKey":
    case "withElement":
      return withEntry(expr, frame);
    case "negate":
      return 0 - asInteger(evaluate(expr.operand, frame));
    case "arithmetic":
      return evaluateArithmetic(expr, frame);
    case "not":
      return !holds(expr.operand, frame);
    case "iff":
      return holds(expr.left, frame) === holds(expr.right, frame);
    case "member":
      return evaluateMember(expr, frame);
    case "subset":
      return evaluateSubset(expr, frame);
    case "union":
    case "difference":
    case "intersect":
      return evaluateSetOperation(expr, frame);
    case "concat":
      return evaluateConcat(expr, frame);
    case "interval":
    case "domain":
      return materializeSet(expr, frame);
    case "filter":
      return evaluateLoop(expr, frame, materializeSet);
    case "if":
      return evaluate(holds(expr.condition, frame) ? expr.then : expr.else, frame);
    case "let":
      return evaluate(expr.body, bindLet(expr, frame));
    case "match":
      return evaluate(selectArm(expr, frame), frame);
    case "quantifier":
      return evaluateLoop(expr, frame, evaluateQuantifier);
    case "the":
      return evaluateLoop(expr, frame, evaluateThe);
    case "map":
      return evaluateLoop(expr, frame, evaluateMap);
    case "function":
      return evaluateLoop(expr, frame, evaluateFunction);
    case "entries":
      return evaluateEntries(expr, frame);
    case "fold":
      if (frame.trail && expr.viewOf !== undefined) return evaluateView(expr, expr.viewOf, frame);
      return evaluateLoop(expr, frame, evaluateFold);
    case "at":
      return isAt(expr, frame);
    case "enabled":
      return isEnabled(expr, frame);
    case "taken":
      return isTaken(expr, frame);
    case "check":
      return evaluateCheck(expr, frame);
    case "require":
      return evaluateRequire(expr, frame);
    case "prime":
      return evaluate(expr.operand, frame.withValues(present(frame.next)));
    case "always":
    case "eventually":
    case "until":
    case "leadsTo":
      throw new Error(`internal error: a temporal formula (${expr.kind}) evaluated in one state`);
  }
}

export function holds(expr: Expr, frame: Frame): boolean {
  return asBoolean(evaluate(expr, frame));
}

function evaluateAll(exprs: readonly Expr[], frame: Frame): readonly Value[] {
  return exprs.map((expr) => evaluate(expr, frame));
}

function evaluateImplication(expr: ExprNode<"implies">, frame: Frame): boolean {
  const isPremiseTrue = holds(expr.left, frame);
  frame.countSite(expr.site, isPremiseTrue);
  return !isPremiseTrue || holds(expr.right, frame);
}

export function bindLet(expr: Pick<ExprNode<"let">, "pattern" | "value" | "span">, frame: Frame): Frame {
  const value = evaluate(expr.value, frame);
  if (!matches(expr.pattern, value, frame)) throw noMatch(value, expr.span, expr.value, frame);
  return frame;
}

/** Returns the body of the first arm that matches, with its names bound. */
export function selectArm<Body>(
  expr: { readonly subject: Expr; readonly arms: readonly { readonly pattern: Pattern; readonly body: Body }[] },
  frame: Frame,
): Body {
  const subject = evaluate(expr.subject, frame);
  return present(expr.arms.find((arm) => matches(arm.pattern, subject, frame))).body;
}

function isAt(expr: ExprNode<"at">, frame: Frame): boolean {
  const process = present(frame.program.model.processes[expr.process]);
  const labels = frame.value(process.pc);
  const instance = expr.instance && evaluate(expr.instance, frame);
  const label = instance === undefined ? labels : lookUp(entriesOf(labels), instance);
  if (label === undefined) throw noSuchProcess(process.name, instance ?? null, expr, [present(expr.instance)], frame);
  frame.accesses?.addRead(process.pc, instance, label, expr.span);
  return expr.labels.includes(asProduct(label).shape.index);
}

function evaluateCheck(expr: ExprNode<"check">, frame: Frame): Value {
  const value = evaluate(expr.operand, frame);
  if (value === null && expr.type.kind !== "option") throw noneUsed(expr.operand, frame);
  const checked = valueInType(value, expr.type);
  if (checked === undefined) throw outsideType(expr.operand, value, expr.type, frame);
  return checked;
}

function evaluateRequire(expr: ExprNode<"require">, frame: Frame): Value {
  const value = evaluate(expr.operand, frame);
  if (value === null) throw noneUsed(expr.operand, frame);
  return value;
}

type Outcomes = Map<Expr, { readonly value: Value } | Fault>;

/** Keyed by program. If evaluation changes counters, keyed by the counters. */
const outcomesByOwner = new WeakMap<object, Outcomes>();

function evaluateOnce(expr: RarerExpr, frame: Frame): Value {
  const { program, siteCounters } = frame;
  const key = sharedKey(expr, program.model);
  const counters = frame.summaryOf(key).hasSites ? siteCounters : undefined;
  const outcomes = outcomesByOwner.getOrInsertComputed(counters ?? program, (): Outcomes => new Map());
  const outcome = outcomes.getOrInsertComputed(key, () => resultOrFault(() => ({ value: evaluateKind(expr, frame) })));
  if (!("value" in outcome)) throw new EvaluationFault(outcome);
  return outcome.value;
}
