import { present } from "../../core/base/present.js";
import { type Datum, isSame } from "../../core/contracts/datum.js";
import type { History, HistoryCall } from "../../core/contracts/history.js";
import type { Trace, TraceStep } from "../../core/contracts/result.js";
import { decodeState } from "../../core/interpreter/semantics/decode-state.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import type { Expr, Model } from "../../core/model/ir.js";
import { membersOf } from "../../core/model/program/program.js";
import { toDatum } from "../../core/model/values/datum.js";
import type { Calls, OpenCall } from "./calls.js";
import type { MonitorParts } from "./steps.js";

/** Lists the calls along a trace of `model` whose last step leaves the monitor without a way. */
export function historyOf(trace: Trace, monitor: MonitorParts, model: Model): History {
  const calls: GrowingCall[] = [];
  const open = new Map<string, GrowingCall>();
  for (const [at, { step }] of trace.states.entries()) {
    const inside = step && callOf(step, monitor.calls);
    if (step === undefined || inside === undefined) continue;
    const before = (expr: Expr): Datum => valueBefore(at, expr, trace, model);
    const caller = JSON.stringify([step.name, step.arguments]);
    if (!open.has(caller)) {
      if (step.isCrash) continue;
      calls.push(opened(step, inside, before));
      open.set(caller, present(calls.at(-1)));
    }
    const call = present(open.get(caller));
    call.steps.push(at);
    Object.assign(call, endOf(step, inside, monitor.calls, before));
    if (call.status !== "open") open.delete(caller);
    if (at === trace.states.length - 1) call.status = "unexplained";
  }
  const wrong = present(calls.find(({ status }) => status === "unexplained"));
  return {
    calls,
    possibleResults: possibleResults(trace, monitor, model),
    ...(isUnlisted(wrong, monitor.calls) && { isResultUnlisted: true }),
  };
}

function isUnlisted({ procedure, result }: HistoryCall, calls: Calls): boolean {
  const variant = typeof result === "object" && result !== null && "variant" in result ? result.variant : undefined;
  const isOther = (expr: Expr | undefined): boolean => {
    if (expr?.kind === "check") return isOther(expr.operand);
    return (
      expr?.kind === "variant" && expr.type.kind === "variants" && expr.type.variants[expr.variant]?.name !== variant
    );
  };
  return present(calls.operationOf({ procedure })).arms.every(({ returns }) => isOther(returns));
}

interface GrowingCall extends HistoryCall {
  readonly steps: number[];
  status: HistoryCall["status"];
}

/** Evaluates an expression of the process that takes a step, in the state before it. */
type Evaluate = (expr: Expr) => Datum;

function callOf({ kind, name, from }: TraceStep, calls: Calls): OpenCall | undefined {
  const process = kind === "label" ? calls.clients.find((each) => each.name === name) : undefined;
  return process && calls.callAt(present(process.labels.find((label) => label.name === from)), process);
}

function opened({ name, arguments: [member] }: TraceStep, call: OpenCall, before: Evaluate): GrowingCall {
  return {
    process: name,
    ...(member !== undefined && { member }),
    procedure: call.site.procedure,
    arguments: call.arguments.map(before),
    steps: [],
    status: "open",
  };
}

function endOf(step: TraceStep, call: OpenCall, calls: Calls, before: Evaluate): Partial<HistoryCall> {
  if (step.isCrash) return { status: "crashed" };
  const event = step.calls?.find(({ kind, path }) => kind === "return" && path === call.site.path);
  if (event === undefined) return {};
  const { result } = event;
  if (result === undefined) return { status: "returned" };
  const pending = calls.pendingResults(call);
  const isPending = pending !== undefined && elementsOf(before(pending)).some((each) => isSame(each, result));
  return { status: isPending ? "pending" : "returned", result };
}

function possibleResults(trace: Trace, { calls, ways, slot }: MonitorParts, model: Model): readonly Datum[] {
  const last = trace.states.length - 1;
  const { caller, call, operation } = present(callOf(present(trace.states[last]?.step), calls));
  if (operation.result === undefined) return [];
  const opened = ways.open(calls.terms.node("variable", ways.type, { slot }), caller, call);
  const results = ways.results(opened, caller, operation, operation.result);
  const bindings = Math.max(model.bindings, calls.terms.bindings);
  return elementsOf(valueBefore(last, results, trace, { ...model, bindings }));
}

function valueBefore(at: number, expr: Expr, { states }: Trace, model: Model): Datum {
  const program = programOf(model);
  const step = present(states[at]?.step);
  const frame = new Frame(program, decodeState(present(states[at - 1]).values, model).values);
  const process = model.processes.findIndex(({ name }) => name === step.name);
  const { parameter } = present(model.processes[process]);
  for (const member of membersOf(process, program))
    if (isSame([toDatum(member)], step.arguments)) frame.bind(present(parameter), member);
  return toDatum(evaluate(expr, frame));
}

function elementsOf(set: Datum): readonly Datum[] {
  return typeof set === "object" && set !== null && "set" in set ? set.set : [];
}
