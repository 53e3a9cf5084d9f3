import { causeOf } from "../../core/base/cause.js";
import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Datum } from "../../core/contracts/datum.js";
import { briefText, keyText } from "../../core/contracts/datum-text.js";
import { EvaluationFault, type Fault, type FaultKind } from "../../core/contracts/transition-system.js";
import { type BranchVisitor, exploreBranches } from "../../core/interpreter/semantics/branches.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { type Frame, UnboundName } from "../../core/interpreter/semantics/frame.js";
import { eachInitialBranch } from "../../core/interpreter/semantics/initial-states.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { runBlock } from "../../core/interpreter/semantics/statements.js";
import { countWork, PART_WORK, withinWork } from "../../core/interpreter/semantics/work.js";
import type { Model } from "../../core/language/model.js";
import { CONSTANT_FAULT } from "../../core/model/constant-errors.js";
import type { Block, Expr, Statement } from "../../core/model/ir.js";
import { toDatum } from "../../core/model/values/datum.js";
import { eachExpr, ownExpressions, withParts } from "../../core/model/visit.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import type { AnsweredLab } from "./insert-answer.js";
import type { Case, Lab } from "./lab.js";
import { Secrets } from "./secrets.js";

/*
 * Runs a macro that is marked `// @test`: all its branches, once, from the first initial state. There is no search, so
 * the constants can be large. A right answer may be too costly for them, and must not fail for that.
 */

export type TestOutcome =
  | { readonly status: "passed" | "undecided" }
  /** `state`: the values that the answer may read, such as `cars = 5`. */
  | { readonly status: "failed"; readonly cause: string; readonly state: readonly string[] };

/** Evaluated nodes for one case. */
const CASE_WORK = 3_000_000;
/** A branch takes as long as this many nodes. */
const BRANCH_WORK = 5;

/** Limits of the checker, each with the constant above which a right answer may reach it. */
const LIMITS: Readonly<Partial<Record<FaultKind, number>>> = { limit: 0, recursion: 30, overflow: 2000 };

const MAX_VALUE_LENGTH = 60;
const MAX_ENTRIES = 4;

export function runTest({ lab, compileTest }: AnsweredLab, name: string, values: Case): TestOutcome {
  const compilation = withinWork(CASE_WORK, () => compileTest(values));
  const model = compilation?.model;
  if (model === undefined) {
    const error = compilation?.diagnostics.find((d) => d.code === CONSTANT_FAULT && causeOf(d) !== "limit of checker");
    return error ? { status: "failed", cause: error.message, state: [] } : { status: "undecided" };
  }
  const found = withinWork(CASE_WORK, () => findFailure(model, name)) ?? "undecided";
  if (typeof found === "string") return { status: found };
  const size = Math.max(1, ...values.map(({ text }) => Number(text) || 0));
  if (size > (LIMITS[found.fault.kind] ?? size)) return { status: "undecided" };
  return { status: "failed", cause: describeFailure(lab, model, found), state: describeState(lab, found) };
}

interface Failure {
  readonly fault: Fault;
  readonly statement: Statement | undefined;
  /** The frame before the statement. */
  readonly frame: Frame;
  readonly initial: Frame;
}

function findFailure(model: Model, name: string): Failure | "passed" | "undecided" {
  const announced = new Map<object, Statement>();
  const body = withAnnouncements(present(model.actions.find((each) => each.name === name)).body, announced);
  let outcome: Failure | "passed" | "undecided" = "undecided";
  let statement: Statement | undefined;
  let initial: Frame | undefined;
  const visitor: BranchVisitor = {
    end() {
      countWork(BRANCH_WORK);
      return true;
    },
    blocked(point) {
      statement = announced.get(point);
      return true;
    },
    fault(fault, frame) {
      outcome = { fault, statement, frame, initial: initial ?? frame };
      return false;
    },
  };
  eachInitialBranch(programOf(model), {
    fault: visitor.fault,
    end(frame) {
      initial = frame;
      if (exploreBranches(frame, visitor, () => runBlock(body, frame, visitor, visitor.end))) outcome = "passed";
      return false;
    },
  });
  return outcome;
}

/** Turns each statement `s` into `either { when false } or { s }`. A visitor then sees it, and its frame. */
function withAnnouncements(block: Block, announced: Map<object, Statement>): Block {
  return block.map((statement) => {
    const { span } = statement;
    const condition: Expr = { kind: "literal", value: false, type: { kind: "bool" }, span };
    const guard: Statement = { kind: "when", condition, span };
    announced.set(guard, statement);
    const nested = (inner: Block): Block => withAnnouncements(inner, announced);
    return { kind: "either", branches: [[guard], [withParts(statement, (expr) => expr, nested)]], span };
  });
}

/** Describes the calls of the answer in the failed statement, and nothing else of the test. */
function describeFailure(lab: Lab, model: Model, { fault, statement, frame }: Failure): string {
  const calls = new Map<string, string | undefined>();
  const addCall = (expr: Expr): void => {
    if (expr.kind !== "call") return;
    const { name } = present(model.definitions[expr.definition]);
    if (!lab.exercises.some((each) => each.name.text === name)) return;
    const values = expr.arguments.map((argument) => valueText(argument, frame));
    if (values.includes(undefined)) return;
    calls.set(values.length === 0 ? name : `${name}(${values.join(", ")})`, valueText(expr, frame));
  };
  for (const expr of statement ? ownExpressions(statement) : []) eachExpr(expr, addCall);
  const results = [...calls].flatMap(([call, value]) => (value === undefined ? [] : [`\`${call}\` is ${value}`]));
  if (fault.kind === "assert" && results.length > 0) return results.join(" and ");
  const [call] = [...calls].find(([, value]) => value === undefined) ?? [];
  const { message } = new Secrets(lab, model).error(fault);
  return call === undefined ? message : `\`${call}\` has an error: ${message}`;
}

function valueText(expr: Expr, frame: Frame): string | undefined {
  return unlessThrown([EvaluationFault, UnboundName], () =>
    withinWork(PART_WORK, () => briefText(toDatum(evaluate(expr, frame.copy())), MAX_VALUE_LENGTH)),
  );
}

/** Of a function, lists only the entries that the test has changed. */
function describeState({ exercises, hidden }: Lab, { frame, initial }: Failure): string[] {
  const entriesOf = (value: Datum) => (typeof value === "object" && value && "function" in value ? value.function : []);
  return frame.values.flatMap((value, slot) => {
    const { name, role, scope } = present(frame.program.model.variables[slot]);
    const isHidden = role.kind !== "variable" || hidden.some((d) => d.kind === "var" && d.name.text === name);
    if (isHidden || scope !== undefined || !exercises.some(({ uses }) => uses?.includes(name) ?? true)) return [];
    const [now, before] = [toDatum(value), entriesOf(toDatum(initial.value(slot)))];
    if (before.length === 0) return [`${name} = ${briefText(now, MAX_VALUE_LENGTH)}`];
    const changed = entriesOf(now)
      .filter((entry, at) => !isSameDatum(entry, before[at]))
      .map(([key, entry]) => `${name}[${keyText(key)}] = ${briefText(entry, MAX_VALUE_LENGTH)}`);
    return changed.length > MAX_ENTRIES ? [...changed.slice(0, 2), "…", ...changed.slice(-1)] : changed;
  });
}
