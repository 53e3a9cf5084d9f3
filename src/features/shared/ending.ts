import { closureOf } from "../../core/base/closure.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { type Ending, isWaitingForWork, type Run } from "../../core/contracts/ending.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Trace, Wait } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import { toOneLine } from "../../core/language/quote.js";
import type { Action, Block, Expr, Process, Statement } from "../../core/model/ir.js";
import { allStatements, allSteps } from "../../core/model/steps.js";
import { summaryOf } from "../../core/model/values/evaluation-rules.js";
import { blocksOf, hasPart, unchecked } from "../../core/model/visit.js";
import { findCause, findStops } from "./stops.js";

/*
 * Proposes a `done when` for a deadlock. A process has finished if it is done, or waits for work at the head of its
 * endless loop. An action is stuck if the run has made one of its guards true, which the action would reset, and
 * something else blocks it. The condition says that nothing is stuck. Where that excludes no deadlock, the advice
 * has to say so. The condition is tried on the other stops of the spec.
 */

/** Each guard that is evaluated compiles the spec again. */
const MAX_ACTIONS = 24;
const MAX_STARTERS = 3;
/** The further stops whose conditions may join that of the first. */
const MAX_JOINED = 2;

/** @param engine that of the searched model, which `model` is as written */
export function endingOf<S>(model: Model, engine: Engine<S>, trace: Trace, waits: readonly Wait[]): Ending {
  const [start, end] = [present(trace.states[0]), present(trace.states.at(-1))];
  const steps = allSteps(model);
  const isBlocked = (guard: Expr) => waits.some(({ text }) => text.includes(model.source.slice(guard.span)));
  const bounds = steps.flatMap(({ body }) => guardsOf(body)).filter((each) => isBlocked(each) && isBound(model, each));
  const cause = model === engine.model ? findCause(model, end.values, bounds) : undefined;
  const queries = new Map<string, ReturnType<typeof engine.query>>();
  const isTrue = (text: string, state: S): boolean | undefined => {
    const query = queries.getOrInsertComputed(text, () => engine.query(text, "condition"));
    const result = "valueIn" in query ? query.valueIn(state) : undefined;
    return result && "value" in result ? result.value === true : undefined;
  };
  const written = model.tree.spec.declarations.find(({ kind }) => kind === "done");
  const { condition, ...described } = describeStop(model, engine, trace, waits, isTrue);
  const ending = { ...described, cause, violated: written && model.source.slice(written.span) };
  if (condition === undefined || (cause && "channels" in cause)) return ending;

  const stops = findStops(engine, engine.stateOf(start.values), trace.states.length);
  if (written && cause === undefined && !stops.some(({ isAllowed }) => isAllowed)) return ending;
  const conditions = [condition];
  const findLeft = () => stops.find((stop) => !stop.isAllowed && !conditions.some((each) => isTrue(each, stop.state)));
  for (let left = findLeft(); left !== undefined && conditions.length <= MAX_JOINED; left = findLeft()) {
    const run = { variables: trace.variables, states: [start, { values: engine.values(left.state) }] };
    const other = describeStop(model, engine, run, engine.blocked(left.state), isTrue);
    if (other.condition === undefined || other.stuck.length > 0) break;
    conditions.push(other.condition);
  }
  const allowance = allowanceOf(model, conditions, written?.span);
  return { ...ending, allowance, leavesDeadlock: findLeft() !== undefined };
}

/** `condition` is true in the last state. It is missing if the stop does not look like an end. */
function describeStop<S>(
  model: Model,
  engine: Engine<S>,
  trace: Run,
  waits: readonly Wait[],
  isTrue: (condition: string, state: S) => boolean | undefined,
): Ending & { readonly condition: string | undefined } {
  const states = [0, -1].map((at) => engine.stateOf(present(trace.states.at(at)).values));
  const evaluate: Evaluate = (text) => {
    const [atStart, atEnd] = states.map((state) => isTrue(text, state));
    return { atStart, atEnd };
  };
  const blockedAtStart = model.processes.length === 0 ? [] : engine.blocked(present(states[0]));
  const unmet = blockedAtStart.flatMap(({ reason, text }) => (reason === "false" ? text : []));
  const isIdle = (wait: Wait): boolean => unmet.includes(wait.text) || isWaitingForWork(wait, trace);
  const isQuiet = (wait: Wait): boolean => wait.reason === "no message" && isWaitingForWork(wait, trace);
  const processes = model.processes.map((each) => describeProcess(model, each, { isIdle, isQuiet }, waits, evaluate));
  const hasClient = processes.some(({ isServer }) => !isServer);
  const considered = hasClient ? [] : model.actions.slice(0, MAX_ACTIONS);
  const actions = considered.map((action) => describeAction(model, action, waits, evaluate));
  const named = processes.filter(({ isImplied }) => !(hasClient && isImplied));
  const clauses = [
    ...named.map(({ clause }) => clause),
    ...actions.flatMap(({ spent }) => spent ?? []).slice(0, MAX_STARTERS),
    ...actions.flatMap(({ settled }) => settled ?? []),
  ];
  const stuck = [...processes, ...actions].flatMap((each) => each.stuck);
  // Nodes can wait for mail at several labels, of which one final state shows only some.
  const isListening =
    processes.every(({ isListening }) => isListening) && actions.every(({ stuck }) => stuck.length === 0);
  const goal = waits.some(isQuiet) && stuck.every(isQuiet) ? reachedGoalOf(model, evaluate) : undefined;
  const ofClients = processes.flatMap(({ isServer, clause }) => (isServer ? [] : clause));
  const condition = conjoin([...new Set(goal === undefined ? clauses : [...ofClients, goal])]);
  const isAllowed = isListening && trace.states.length > 1 && condition !== "" && evaluate(condition).atEnd;
  return {
    stuck,
    goal,
    hasClient,
    condition: isAllowed ? condition : undefined,
    allowsAll: goal === undefined && ![...named, ...actions].some(({ isSelective }) => isSelective),
    stoppable: named.flatMap(({ stoppable }) => stoppable),
  };
}

type Evaluate = (condition: string) => { readonly atStart: boolean | undefined; readonly atEnd: boolean | undefined };

/** Returns the conjunction of the p of all claims `eventually p`, if the run has made it true. */
function reachedGoalOf(model: Model, evaluate: Evaluate): string | undefined {
  const goalsOf = (expr: Expr, isAwaited = false): string[] => {
    if (!summaryOf(expr, model).isTemporal) return isAwaited ? [textOf(model, expr)] : [];
    if (expr.kind === "eventually" || (expr.kind === "always" && isAwaited)) return goalsOf(expr.operand, true);
    if (expr.kind === "and") return [expr.left, expr.right].flatMap((each) => goalsOf(each, isAwaited));
    if (expr.kind !== "quantifier" || expr.quantifier !== "forall") return [];
    const head = textOf(model, { span: { start: expr.span.start, end: expr.body.span.start } });
    return goalsOf(expr.body, isAwaited).map((body) => `${head.replace(/[ (]+$/, "")} ${body}`);
  };
  const goals = model.claims.flatMap(({ predicate }) => (predicate ? goalsOf(predicate) : []));
  if (goals.length === 0) return undefined;
  const goal = conjoin([...new Set(goals)]);
  const { atStart, atEnd } = evaluate(goal);
  return atEnd && !atStart ? goal : undefined;
}

function describeProcess(
  model: Model,
  process: Process,
  { isIdle, isQuiet }: Record<"isIdle" | "isQuiet", (wait: Wait) => boolean>,
  all: readonly Wait[],
  evaluate: Evaluate,
) {
  const { name, parameter, set, labels } = process;
  const head = labels[loopHeadOf(model, process)];
  const bounds = guardsOf(head?.body ?? []).flatMap((each) => (isBound(model, each) ? textOf(model, each) : []));
  const isSpent = ({ ways }: Wait): boolean =>
    ways.every(({ parts }) => parts.some(({ text }) => bounds.some((bound) => bound.includes(text))));
  const waits = all.filter((wait) => wait.kind === "label" && wait.name === name);
  const stuck = waits.filter((wait) => wait.from !== head?.name || !(isIdle(wait) || isSpent(wait)));
  const at = (quantifier: string, places: readonly string[]): string => {
    const place = places.length === 1 ? places[0] : `{${places.join(", ")}}`;
    if (!parameter || !set) return `${name} at ${place}`;
    return `${quantifier} ${parameter.name} in ${textOf(model, set)}: ${name}(${parameter.name}) at ${place}`;
  };
  const mayEnd = !head || evaluate(at("exists", ["done"])).atEnd;
  const listening = listeningLabelsOf(process).filter((label) => stuck.some(({ from }) => from === label));
  const places = [...new Set([...(head ? [head.name] : []), ...listening]), ...(mayEnd ? ["done"] : [])];
  const mayBlock = labels.some((each) => each !== head && isBlockable(each.body));
  const leadsToDone = (block: Block): boolean =>
    statementsOf(block).some((each) => each.kind === "goto" && each.label === labels.length - 1);
  const bodies = labels.map(({ body }) => body);
  const mayStop = bodies
    .flatMap(statementsOf)
    .some((each) => each.kind === "either" && each.hasCrash && each.branches.slice(1).some(leadsToDone));
  const rests = [
    ...labels.flatMap((each) => (isBlockable(each.body) ? each.name : [])),
    ...(mayStop || bodies.some(leadsToDone) ? ["done"] : []),
  ];
  return {
    stuck,
    isListening: stuck.every((wait) => isQuiet(wait) && listening.some((label) => label === wait.from)),
    isSelective: rests.some((each) => !places.includes(each)),
    stoppable: mayStop && mayEnd ? [name] : [],
    isServer: head !== undefined,
    isImplied: head !== undefined && !mayBlock,
    clause: at("forall", places),
  };
}

/** Returns the first label of an endless loop, or -1. A loop around the whole process may have a `goto done`. */
function loopHeadOf(model: Model, { labels }: Process): number {
  const jumps = labels.map(({ body }) => statementsOf(body).filter((each) => each.kind === "goto"));
  return labels.findIndex((_, head) => {
    const reached = closureOf(present(jumps[head]), ({ label }) => jumps[label]);
    const exits = [...reached].filter(({ label }) => label === labels.length - 1);
    const isEndless = exits.every((exit) => head === 0 && /^(goto )?done$/.test(textOf(model, exit)));
    return isEndless && [...reached].some(({ label }) => label === head);
  });
}

/** Returns the first label of each loop that can wait, unless the loop sends before it and so awaits an answer. */
function listeningLabelsOf({ labels }: Process): string[] {
  const heads = labels.flatMap(({ body }, at) =>
    statementsOf(body).flatMap((each) => (each.kind === "goto" && each.label <= at ? each.label : [])),
  );
  return heads.flatMap((head) => {
    const statements = labels
      .slice(head)
      .flatMap(({ name, body }) => statementsOf(body).map((each) => ({ name, each })));
    const first = statements.find(({ each }) => each.kind === "send" || each.kind === "receive");
    return first?.each.kind === "receive" ? first.name : [];
  });
}

/** `spent`: an action that starts work is disabled. `settled`: one that continues work has none left. */
function describeAction(model: Model, { name, body, parameters }: Action, waits: readonly Wait[], evaluate: Evaluate) {
  const binders = model.tree.spec.declarations
    .flatMap((each) => (each.kind === "action" && each.name.text === name ? each.parameters : []))
    .map((each) => textOf(model, each));
  const never = (...guards: readonly Expr[]): string =>
    (binders.length > 0 ? `forall ${binders.join(", ")}: ` : "") +
    guards.map((each) => negate(model, each)).join(" or ");
  const [guards, statements] = [guardsOf(body), statementsOf(body)];
  const isSimple = guards.length === 1 && statements.filter(isBlocking).length === 1;
  const blanks = parameters.flatMap(({ patterns }) => patterns.map(() => "_")).join(", ");
  const disabled = `not enabled ${name}${blanks && `(${blanks})`}`;
  if (evaluate(disabled).atStart === false)
    return { stuck: [], spent: isSimple && evaluate(never(...guards)).atEnd ? never(...guards) : disabled };
  const isWritten = (part: Expr): boolean =>
    part.kind === "variable" && statements.some((each) => each.kind === "assign" && each.slot === part.slot);
  const isBegun = (guard: Expr) => hasPart(guard, model.definitions, isWritten) && evaluate(never(guard)).atStart;
  const begun = guards.find(isBegun);
  if (begun === undefined) return { stuck: [] };
  const bounds = guards.filter((each) => each !== begun && (isBound(model, each) || isAlive(model, each, body)));
  const settled = never(begun, ...bounds);
  const isSelective =
    guards.length > bounds.length + 1 || statements.filter(isBlocking).some(({ kind }) => kind !== "when");
  return evaluate(settled).atEnd
    ? { stuck: [], settled, isSelective }
    : { stuck: waits.filter((wait) => wait.name === name) };
}

/** True for `n < e` if steps only add to `n`, and for `n > e` if they only subtract. */
function isBound(model: Model, guard: Expr): boolean {
  if (guard.kind !== "compare") return false;
  const counter = guard.left.kind === "apply" ? guard.left.target : guard.left;
  if (counter.kind !== "variable") return false;
  const values = allStatements(model).flatMap((each) =>
    each.kind === "assign" && each.slot === counter.slot ? unchecked(each.value) : [],
  );
  const operator = guard.operator.startsWith("<") ? "+" : "-";
  return values.length > 0 && values.every((value) => value.kind === "arithmetic" && value.operator === operator);
}

/** True for `i in up`, `i not in crashed`, `alive[i]` or `not down[i]` if other steps only ever make it false. */
function isAlive(model: Model, guard: Expr, own: Block): boolean {
  const test = guard.kind === "not" ? guard.operand : guard;
  const subject = test.kind === "member" ? test.set : test.kind === "apply" ? test.target : undefined;
  if (subject?.kind !== "variable") return false;
  const isNegated = (guard !== test) !== (test.kind === "member" && test.negated);
  const writesOf = (block: Block) =>
    statementsOf(block).flatMap((each) => (each.kind === "assign" && each.slot === subject.slot ? each.value : []));
  const writes = allSteps(model).flatMap(({ body }) => writesOf(body));
  const falsifies = (written: Expr): boolean => {
    const value = written.kind === "check" ? written.operand : written;
    return value.kind === "literal" ? value.value === isNegated : value.kind === (isNegated ? "union" : "difference");
  };
  return writesOf(own).length === 0 && writes.length > 0 && writes.every(falsifies);
}

function isBlocking(statement: Statement): boolean {
  return statement.kind === "pick" ? !statement.isOfLoop : statement.kind === "when" || statement.kind === "receive";
}

function isBlockable(block: Block): boolean {
  return block.some((each) => {
    if (each.kind !== "either") return isBlocking(each) || blocksOf(each).some(isBlockable);
    return each.branches.slice(0, each.hasCrash ? 1 : undefined).every(isBlockable);
  });
}

/** Includes nested statements, but neither a crash nor the exit of `while true`. */
export function statementsOf(block: Block): readonly Statement[] {
  const endless = block.findIndex(
    (each) => each.kind === "if" && each.condition.kind === "literal" && each.condition.value === true,
  );
  return block.slice(0, endless < 0 ? undefined : endless + 1).flatMap((each, at) => {
    const isFirstOnly = at === endless || (each.kind === "either" && each.hasCrash);
    return [
      each,
      ...blocksOf(each)
        .slice(0, isFirstOnly ? 1 : undefined)
        .flatMap(statementsOf),
    ];
  });
}

function guardsOf(block: Block): readonly Expr[] {
  const split = (expr: Expr): Expr[] => (expr.kind === "and" ? [expr.left, expr.right].flatMap(split) : [expr]);
  return statementsOf(block).flatMap((each) => (each.kind === "when" ? split(each.condition) : []));
}

const OPPOSITES: Readonly<Record<string, string>> = {
  "<": ">=",
  "<=": ">",
  ">": "<=",
  ">=": "<",
  "==": "!=",
  "!=": "==",
};

function negate(model: Model, guard: Expr): string {
  const text = textOf(model, guard);
  const [left, operator = "", right, ...more] = text.split(/ ([<>]=?|[=!]=) /);
  if ((guard.kind === "compare" || guard.kind === "equal") && right && more.length === 0)
    return `${left} ${OPPOSITES[operator]} ${right}`;
  if (guard.kind === "member" && text.split(" in ").length === 2)
    return guard.negated ? text.replace(" not in ", " in ") : text.replace(" in ", " not in ");
  return /^not \S+$/.test(text) ? text.slice("not ".length) : text.includes(" ") ? `not (${text})` : `not ${text}`;
}

function textOf({ source }: Model, { span }: { readonly span: Span }): string {
  return source.slice(span).replace(/(\s|\/\/.*)+/g, " ");
}

function enclose(text: string): string {
  return /:|=>|\b(or|if|let)\b/.test(text) ? `(${text})` : text;
}

/** Clauses with the same quantifier share it. */
function conjoin(clauses: readonly string[]): string {
  const prefixOf = (clause: string): string => /^forall [^:{[]*: /.exec(clause)?.[0] ?? "";
  const join = (parts: readonly string[]): string => (parts.length === 1 ? parts : parts.map(enclose)).join(" and ");
  const groups = [...new Set(clauses.map(prefixOf))].flatMap((prefix) => {
    const bodies = clauses.filter((each) => prefixOf(each) === prefix).map((each) => each.slice(prefix.length));
    return prefix === "" ? bodies : prefix + join(bodies);
  });
  return join(groups);
}

/** @param written the `done when` of the spec, which may have only one */
function allowanceOf(model: Model, conditions: readonly string[], written: Span | undefined): Ending["allowance"] {
  const { tree, source } = model;
  const old = written ? [toOneLine(source.slice(written)).replace(/^done when ?/, "")] : [];
  const all = [...old, ...conditions];
  const text = `done when ${all.map((each) => (all.length > 1 ? enclose(each) : each)).join(" or ")}`;
  if (written) return written.end <= source.text.length ? { text, span: written } : undefined;
  const own = tree.spec.declarations.filter(({ span }) => span.end <= source.text.length);
  const steps = own.filter(({ kind }) => ["action", "process", "claim", "linearizable"].includes(kind));
  const last = Math.max(0, ...steps.map(({ span }) => span.end));
  const end = last + (/^[ \t]*\/\/.*/.exec(source.text.slice(last))?.[0].length ?? 0);
  return { text, span: { start: end, end } };
}
