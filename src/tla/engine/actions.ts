import { present } from "../../core/base/present.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { cover, type Span } from "../../core/base/source.js";
import type { BranchOrigin } from "../../core/contracts/branch-origin.js";
import { MAX_LISTED } from "../../core/contracts/draws.js";
import type { Transition } from "../../core/contracts/transition-system.js";
import type { Definition, Expr, ExprNode } from "../core.js";
import { Cell } from "../evaluate/context.js";
import { type Evaluator, is, namesBoundBy, part, setsOf, type Term, type TermOf } from "../evaluate/index.js";
import type { Template, TemplateUse } from "../evaluate/solving/shared-action.js";
import type { Behaviour } from "./behaviour.js";
import { type Binding, type Conjunct, calledDefinition, constantCases, isConstant, MAX_DEPTH } from "./terms.js";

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
  readonly body?: Span | undefined;
  readonly definition?: Definition | undefined;
  readonly call?: ExprNode<"call"> | undefined;
  /** The action in which that call occurs. */
  readonly outer?: NamedAction | undefined;
  readonly doc: string | undefined;
  readonly arguments: readonly Term[];
  /** The names that `\E` has bound since the definition was entered. */
  readonly bindings: readonly Binding[];
  /** The index of its disjunct in each `\/` since then. */
  readonly choices?: readonly number[] | undefined;
  /** Its disjunct in each `\/` from `Next` on, with the name of the action there. */
  readonly disjuncts?: readonly { readonly fork: Expr; readonly index: number; readonly name: string }[] | undefined;
  /** True if an `\E` around it ranges over a wide set: see core/contracts/draws.ts. */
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
  readonly origin: Pick<BranchOrigin, "actor" | "alternative">;
  /** Defined if it shares its code with other instances. */
  readonly use: TemplateUse | undefined;
  /** Like `use`, however few the instances are. */
  readonly general: TemplateUse | undefined;
}

/** A template, with those of its disjuncts. All cases of an `\E` have the same. */
interface Fork extends Template {
  readonly parts: Map<number, Fork | undefined>;
  /** True for a `LET` that is known to stay whole. */
  isWhole?: boolean;
  /** The cases of an `\E` whose sets are the same in all instances. */
  cases?: readonly Conjunct[] | undefined;
}

/** An instance can get code of its own, so an `\E` that would exceed this number stays whole. */
const MAX_INSTANCES = 4096;
/** From this many instances on, they begin with shared code. */
const MANY_INSTANCES = 512;

/** @param isLikeTlc true if actions to which TLC gives different names must not share a transition */
export function splitNext(
  evaluator: Evaluator,
  next: Behaviour["next"] | undefined,
  { isLikeTlc = false } = {},
): { readonly transitions: readonly Transition[]; readonly instances: readonly ActionInstance[] } {
  const found: NamedAction[] = [];
  const uses: (TemplateUse | undefined)[] = [];
  const split = (
    action: NamedAction,
    fork: Fork | undefined,
    values: Binding[],
    copies: number,
    depth: number,
  ): void => {
    const parts =
      depth < MAX_DEPTH && !fork?.isWhole ? disjunctsOf(evaluator, action, fork, MAX_INSTANCES / copies) : undefined;
    const isExists = action.term.expr.kind === "exists";
    const factor = isExists ? (parts?.length ?? 1) : 1;
    const before = found.length;
    if (parts === undefined) found.push(named(action));
    parts?.forEach((part, at) => {
      const bound = isExists ? values.concat(part.bindings.slice(action.bindings.length)) : values;
      split(part, fork && partOfFork(evaluator, fork, at), bound, copies * factor, depth + 1);
    });
    // A `LET` keeps the values of its definitions only in code that includes it.
    const only = found.length === before + 1 ? found[before] : undefined;
    const isSame = only?.path === action.path && only.bindings.length === action.bindings.length;
    if (isSame && action.term.expr.kind === "let") {
      found[before] = action;
      // Only an `\E` is split in some instances and not in others.
      if (fork !== undefined && only.term.expr.kind !== "exists" && only.term.expr.kind !== "let") fork.isWhole = true;
    }
    if (parts === undefined || found[before] === action) uses[before] = fork && { template: fork, values };
  };
  if (next !== undefined) {
    const whole = { ...next, doc: undefined, arguments: [], bindings: [], prefix: "", path: [] };
    split(whole, { term: next.term, cells: [], parts: new Map() }, [], 1, 0);
  }
  const mayShare = found.length >= MANY_INSTANCES && !isSwitchedOff("shared-actions");
  const transitions: Transition[] = [];
  const numbers = new Map<string, number>();
  const actors = new Map<NamedAction["member"], number>();
  const transitionOf = (action: NamedAction): number => {
    const owner = action.path.length > 1 ? action : named({ ...action, term: withoutExists(action.term) });
    const [{ name }, span] = [owner, wholeSpan(owner, evaluator)];
    const key = `${name} ${span.start} ${isLikeTlc ? action.span.start : ""}`;
    return numbers.getOrInsertComputed(key, () => transitions.push({ kind: "action", name, span }) - 1);
  };
  const ofTemplates = new Map<object, { readonly transition: number; readonly isShared: boolean }>();
  const instances = found.map((action, at) => {
    const use = uses[at];
    const { transition, isShared } = ofTemplates.getOrInsertComputed(use?.template ?? action, () => ({
      transition: transitionOf(action),
      isShared: mayShare && use !== undefined && use.values.length > 0 && !evaluator.hasEffect(use.template.term),
    }));
    const actor = actors.getOrInsert(action.member, actors.size);
    const alternative = (action.choices ?? []).reduce((sum, index) => sum + index, 0);
    return changed(action, {
      transition,
      origin: { actor, alternative },
      use: isShared ? use : undefined,
      general: use,
    });
  });
  return { transitions, instances };
}

/** Like `{ ...action, ...changes }`, for which V8 makes a new shape each time. That is several times slower. */
function changed<T extends Partial<ActionInstance>>(action: NamedAction, changes: T): NamedAction & T {
  const { term, name, span, body, definition, call, outer, doc, bindings, choices, disjuncts } = action;
  const { isOfWideSet, member, prefix, path } = action;
  const copy = {
    term,
    name,
    span,
    body,
    definition,
    call,
    outer,
    doc,
    arguments: action.arguments,
    bindings,
    choices,
    disjuncts,
    isOfWideSet,
    member,
    prefix,
    path,
  } satisfies Record<keyof NamedAction, unknown>;
  return Object.assign(copy, changes);
}

/** See `DrawnActions`. */
export function wideGroupsOf(instances: readonly ActionInstance[]): readonly number[] {
  const numbers = new Map<Expr, number>();
  return instances.map(({ isOfWideSet, term }) => (isOfWideSet ? numbers.getOrInsert(term.expr, numbers.size) : -1));
}

/** Returns the numbers of the arms that contain an action. */
export function armsAround({ disjuncts = [] }: NamedAction, { arms }: Evaluator): readonly number[] {
  return disjuncts.flatMap(({ fork, index }) => arms.at(fork, index));
}

/** Returns the body of `\E m \in messages : Receive(m)`, for its name alone: its scope lacks the bound names. */
function withoutExists(term: Term): Term {
  const { expr } = term;
  return expr.kind === "exists" || expr.kind === "let" ? withoutExists(part(term, expr.body)) : term;
}

/** Returns the text of the definition that names an action. */
export function wholeSpan(
  { span, body = span }: Pick<NamedAction, "span" | "body">,
  { spec: { source } }: Evaluator,
): Span {
  return source.fileAt(span.start).start === source.fileAt(body.start).start ? cover(span, body) : span;
}

/** Goes the way that `disjunctsOf` goes to its part at an index. */
function partOfFork(evaluator: Evaluator, { term, cells, parts }: Fork, at: number): Fork | undefined {
  const { expr, scope } = term;
  return parts.getOrInsertComputed(expr.kind === "or" ? at : 0, () => {
    if (expr.kind !== "exists") {
      const inner = expr.kind === "or" ? part(term, present(expr.items[at])) : evaluator.unfold(term);
      return inner && { term: inner, cells, parts: new Map() };
    }
    const bound = namesBoundBy(expr).map((name) => [name, { kind: "cell", cell: new Cell() }] as const);
    const body = { expr: expr.body, scope: scope.with(bound) };
    return { term: body, cells: [...cells, ...bound.map(([, { cell }]) => cell)], parts: new Map() };
  });
}

/** Like `constantCases`. It evaluates the sets only once if they do not depend on the instance. */
function casesOf(evaluator: Evaluator, term: TermOf<"exists">, fork: Fork | undefined, most: number) {
  const { expr, scope } = term;
  if (fork?.cases !== undefined) {
    const names = namesBoundBy(expr);
    return fork.cases.map(({ bindings }) => {
      const bound = bindings.map(({ value }, at) => [present(names[at]), { kind: "value", value }] as const);
      return { term: { expr: expr.body, scope: scope.with(bound) }, bindings };
    });
  }
  const cases = constantCases(evaluator, term, most) ?? [];
  const isClosed = fork && setsOf(expr.binders).every((set) => evaluator.isClosed(part(fork.term, set)));
  if (isClosed && cases.length < most - 1) fork.cases = cases;
  return cases;
}

function disjunctsOf(
  evaluator: Evaluator,
  action: NamedAction,
  fork: Fork | undefined,
  room: number,
): readonly NamedAction[] | undefined {
  const { term, bindings, choices = [], disjuncts = [], name } = action;
  const { expr } = term;
  if (expr.kind === "or")
    return expr.items.map((item, at) =>
      changed(action, {
        term: part(term, item),
        choices: [...choices, at],
        disjuncts: [...disjuncts, { fork: expr, index: at, name }],
      }),
    );
  if (is(term, "exists")) {
    const cases = casesOf(evaluator, term, fork, room + 1);
    if (cases.length === 0 || cases.length > room) return undefined;
    const widthAt = (at: number): number => new Set(cases.map((each) => each.bindings[at]?.value)).size;
    const isOfWideSet =
      action.isOfWideSet || cases[0]?.bindings.some((_, at) => cases.length > MAX_LISTED && widthAt(at) > MAX_LISTED);
    return cases.map((each) =>
      changed(action, {
        isOfWideSet,
        member: action.member ?? each.bindings[0]?.value,
        term: each.term,
        bindings: [...bindings, ...each.bindings],
      }),
    );
  }
  const isFixed = (each: Term): boolean => each.expr.kind === "lambda" || isConstant(evaluator, each);
  // Each instance has the levels of its template, which has a part only if one was entered.
  const isKnown = fork !== undefined && fork.parts.size > 0;
  if (expr.kind === "call" && !isKnown && !expr.args.every((each) => isFixed(part(term, each)))) return undefined;
  const inner = entered(evaluator, action);
  return inner && [inner];
}

/** Goes one step into a call, `LET` or instance. A definition gives the action its name. */
function entered(evaluator: Evaluator, action: NamedAction): NamedAction | undefined {
  const term = evaluator.unfold(action.term);
  if (term === undefined) return undefined;
  const definition = calledDefinition(action.term);
  const prefix = action.prefix + (definition?.name.slice(0, definition.name.lastIndexOf("!") + 1) ?? "");
  return changed(named(action), { term, prefix });
}

/** Gives an action the name of the definition that its term calls, if any. */
export function named(action: NamedAction): NamedAction {
  const { term, prefix } = action;
  const definition = calledDefinition(term);
  if (definition === undefined || term.expr.kind !== "call") return action;
  const { name, span, doc, body } = definition;
  const values = term.expr.args.filter(({ kind }) => kind !== "lambda").map((each) => part(term, each));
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
