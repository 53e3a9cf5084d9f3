import { cached } from "../../base/cached.js";
import { cover, type Span } from "../../base/source.js";
import type { BranchOrigin } from "../../engine/branch-origin.js";
import { MAX_LISTED } from "../../engine/draws.js";
import type { Transition } from "../../engine/transition-system.js";
import type { Definition, Expr, ExprNode } from "../core.js";
import type { Evaluator, Term } from "../evaluate/index.js";
import type { Behaviour } from "./behaviour.js";
import { type Binding, calledDefinition, constantCases, isConstant, MAX_DEPTH, partOf } from "./terms.js";

/*
 * Splits the next-state action into disjuncts, through `\/`, `LET`, instances, `\E` over constant sets, and calls with
 * constant arguments. The last definition entered names a disjunct. The order of the branches stays that of the text.
 */

/** An action with its name. */
export interface NamedAction {
  readonly term: Term;
  readonly name: string;
  readonly span: Span;
  /** The body of the definition. It is elsewhere if the configuration has replaced it. */
  readonly body?: Span;
  readonly definition?: Definition;
  readonly call?: ExprNode<"call">;
  /** The action in which that call occurs. */
  readonly outer?: NamedAction;
  readonly doc: string | undefined;
  readonly arguments: readonly Term[];
  /** The names that `\E` has bound since the definition was entered. */
  readonly bindings: readonly Binding[];
  /** The index of its disjunct in each `\/` since then. */
  readonly choices?: readonly number[];
  /** Its disjunct in each `\/` from `Next` on, with the name of the action there. */
  readonly disjuncts?: readonly { readonly fork: Expr; readonly index: number; readonly name: string }[] | undefined;
  /** True if an `\E` around it ranges over a wide set: see engine/draws.ts. */
  readonly isOfWideSet?: boolean | undefined;
  /** The value of the outermost `\E`, which is usually a process. */
  readonly member?: Binding["value"] | undefined;
  /** The names of the instances around it: `Buffer!`. */
  readonly prefix: string;
  /** The definitions that were entered, outermost first. */
  readonly path: readonly string[];
}

export interface ActionInstance extends NamedAction {
  /** Index into `Machine.transitions`. */
  readonly transition: number;
  readonly origin: Omit<BranchOrigin, "transition">;
}

/** Each instance has code of its own, so an `\E` that would exceed this number stays whole. */
const MAX_INSTANCES = 4096;

export function splitNext(
  evaluator: Evaluator,
  next: Behaviour["next"] | undefined,
): { readonly transitions: readonly Transition[]; readonly instances: readonly ActionInstance[] } {
  const found: NamedAction[] = [];
  const split = (action: NamedAction, copies: number, depth: number): void => {
    const parts = depth < MAX_DEPTH ? disjunctsOf(evaluator, action, MAX_INSTANCES / copies) : undefined;
    const factor = action.term.expr.kind === "exists" ? (parts?.length ?? 1) : 1;
    const before = found.length;
    if (parts === undefined) found.push(named(action));
    else for (const part of parts) split(part, copies * factor, depth + 1);
    // A `LET` keeps the values of its definitions only in code that includes it.
    const only = found.length === before + 1 ? found[before] : undefined;
    const isSame = only?.path === action.path && only.bindings.length === action.bindings.length;
    if (isSame && action.term.expr.kind === "let") found[before] = action;
  };
  if (next !== undefined) split({ ...next, doc: undefined, arguments: [], bindings: [], prefix: "", path: [] }, 1, 0);
  const transitions: Transition[] = [];
  const numbers = new Map<string, number>();
  const actors = new Map<NamedAction["member"], number>();
  const instances = found.map((action) => {
    const owner = action.path.length > 1 ? action : named({ ...action, term: withoutExists(action.term) });
    const [{ name }, span] = [owner, wholeSpan(owner, evaluator)];
    const key = `${name} ${span.start}`;
    const transition = numbers.get(key) ?? transitions.push({ kind: "action", name, span }) - 1;
    numbers.set(key, transition);
    const actor = cached(actors, action.member, () => actors.size);
    const alternative = (action.choices ?? []).reduce((sum, index) => sum + index, 0);
    return { ...action, transition, origin: { actor, alternative } };
  });
  return { transitions, instances };
}

/** Returns the numbers of the arms that contain an action. */
export function armsAround({ disjuncts = [] }: NamedAction, { arms }: Evaluator): readonly number[] {
  return disjuncts.flatMap(({ fork, index }) => arms.at(fork, index));
}

/** Returns the body of `\E m \in messages : Receive(m)`, for its name alone: its scope lacks the bound names. */
function withoutExists(term: Term): Term {
  const { expr } = term;
  return expr.kind === "exists" || expr.kind === "let" ? withoutExists(partOf(term, expr.body)) : term;
}

/** Returns the text of the definition that names an action. */
export function wholeSpan(
  { span, body = span }: Pick<NamedAction, "span" | "body">,
  { spec: { source } }: Evaluator,
): Span {
  return source.fileAt(span.start).start === source.fileAt(body.start).start ? cover(span, body) : span;
}

function disjunctsOf(evaluator: Evaluator, action: NamedAction, room: number): readonly NamedAction[] | undefined {
  const { term, bindings, choices = [], disjuncts = [], name } = action;
  const { expr } = term;
  if (expr.kind === "or")
    return expr.items.map((item, at) => ({
      ...action,
      term: partOf(term, item),
      choices: [...choices, at],
      disjuncts: [...disjuncts, { fork: expr, index: at, name }],
    }));
  if (expr.kind === "exists") {
    const cases = constantCases(evaluator, term, room + 1) ?? [];
    if (cases.length === 0 || cases.length > room) return undefined;
    const widthAt = (at: number): number => new Set(cases.map((each) => each.bindings[at]?.value)).size;
    const isOfWideSet = action.isOfWideSet || cases[0]?.bindings.some((_, at) => widthAt(at) > MAX_LISTED);
    return cases.map((each) => ({
      ...action,
      isOfWideSet,
      member: action.member ?? each.bindings[0]?.value,
      term: each.term,
      bindings: [...bindings, ...each.bindings],
    }));
  }
  const isFixed = (each: Term): boolean => each.expr.kind === "lambda" || isConstant(evaluator, each);
  if (expr.kind === "call" && !expr.args.every((each) => isFixed(partOf(term, each)))) return undefined;
  const inner = entered(evaluator, action);
  return inner && [inner];
}

/** Goes one step into a call, `LET` or instance. A definition gives the action its name. */
function entered(evaluator: Evaluator, action: NamedAction): NamedAction | undefined {
  const term = evaluator.unfold(action.term);
  if (term === undefined) return undefined;
  const definition = calledDefinition(action.term);
  const prefix = action.prefix + (definition?.name.slice(0, definition.name.lastIndexOf("!") + 1) ?? "");
  return { ...named(action), term, prefix };
}

/** Gives an action the name of the definition that its term calls, if any. */
export function named(action: NamedAction): NamedAction {
  const { term, prefix } = action;
  const definition = calledDefinition(term);
  if (definition === undefined || term.expr.kind !== "call") return action;
  const { name, span, doc, body } = definition;
  const values = term.expr.args.filter(({ kind }) => kind !== "lambda").map((each) => partOf(term, each));
  const path = [...action.path, prefix + name];
  return {
    term,
    name: prefix + name,
    span,
    body: body.span,
    definition,
    call: term.expr,
    outer: action,
    disjuncts: action.disjuncts,
    isOfWideSet: action.isOfWideSet,
    member: action.member,
    doc,
    arguments: values,
    bindings: [],
    prefix,
    path,
  };
}
