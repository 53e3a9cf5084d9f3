import { present } from "../../../core/base/present.js";
import { lineAt } from "../../../core/base/sources/locate.js";
import type { FalseConjunct } from "../../../core/contracts/rejection.js";
import type { Expr } from "../../core.js";
import type { Scope, Term } from "../../evaluate/index.js";
import { libraryNames } from "../../library/index.js";
import { type NamedAction, named } from "../actions.js";
import { datumOf } from "../explain/parts.js";
import { decidingParts } from "../explain/predicate.js";
import { oneLine } from "../explain/text.js";
import { Node, type Trail, Walk } from "../explain/walk.js";
import type { Machine } from "../machine.js";
import { haveSameValues, load, type State } from "../state.js";
import { endingsOf } from "../system.js";
import type { Cursor } from "./cursors.js";
import type { LogProgress } from "./furthest.js";

/** No further walk begins after this many blocked branches. */
const MAX_BRANCHES = 20_000;

/** What a false conjunct is about. One about the record alone usually only selects the action. */
export const About = { position: 0, record: 1, state: 2 } as const;

export interface BlockedBranch {
  readonly state: State;
  /** The state of the conjunct, which for a constraint is a successor, and the primed variables. */
  readonly now: State;
  readonly next: Int32Array;
  readonly trail: Trail;
  readonly guard: Term;
  readonly about: number;
  /** The cursors in its conditions. */
  readonly reads: readonly Cursor[];
  /** Whether it is in a constraint, its true conditions on the record, `about`, and all conjuncts that it passed. */
  readonly rank: readonly number[];
}

/** True if no step changes a state. */
export function isDeadEnd(machine: Machine, state: State): boolean {
  return endingsOf(machine, state).every(({ next }) => next && haveSameValues(next.values, state.values));
}

/** Lists the branches that could read a record, the furthest first. Empty if something else ends the behaviours. */
export function blockedBranches(progress: LogProgress, states: readonly State[]): BlockedBranch[] {
  const { machine, main, cursors } = progress;
  const { evaluator, spec, instances } = machine;
  const found: BlockedBranch[] = [];
  const known = new Map<Scope, Map<Expr, Cursor[]>>();
  const isOfLog = ({ records }: Cursor): boolean => main.some((each) => each.records === records);
  const readsIn = (term: Term): Cursor[] => {
    const ofScope = known.getOrInsertComputed(term.scope, () => new Map<Expr, Cursor[]>());
    return ofScope.getOrInsertComputed(term.expr, () => cursors.in(term).filter(isOfLog));
  };
  const mayRead = (term: Term): boolean => readsIn(term).length > 0 || cursors.in(term, false, true).some(isOfLog);
  const nodes = new Map<Term, Node>();
  const walk = (action: NamedAction, state: State, now = state, after?: State): void => {
    progress.isPartial ||= found.length > MAX_BRANCHES;
    if (found.length > MAX_BRANCHES) return;
    const blocked = (trail: Trail, guard: Term): boolean => {
      if (trail.passed === 0 && /^pc(\[self\])? = "/.test(oneLine(evaluator, guard.expr))) return true;
      const conditions = trail.evaluations.flatMap(({ term, assigns }) =>
        assigns === undefined ? [readsIn(term)] : [],
      );
      const matched = conditions.slice(0, -1).filter(({ length }) => length > 0).length;
      const isOfState = [...evaluator.uses(guard)].some((each) => !main.some(({ variables }) => variables.has(each)));
      const isOfRecord = readsIn(guard).length > 0 || evaluator.isClosed(guard);
      const about = isOfState ? About.state : isOfRecord ? About.record : About.position;
      const rank = [Number(after !== undefined), matched, about, trail.passed];
      found.push({ state, now, next: machine.next.slice(), trail, guard, about, reads: conditions.flat(), rank });
      return true;
    };
    load(machine, now, after);
    const node = nodes.getOrInsertComputed(action.term, () => new Node(evaluator, action.term));
    let ends = 0;
    const walker = new Walk(evaluator, false, { end: () => ++ends > 0, blocked, enters, isDetailed: true });
    // An action constraint that allows no step at all has a better reason than its difference from this one.
    const { length } = found;
    if (after !== undefined && now === state && walker.run([node], action) && ends === 0 && !walker.isExhausted) return;
    found.length = length;
    if (!walker.run([node], action, after?.values) || walker.isExhausted) progress.isPartial = true;
  };
  const reading = instances.filter(({ term }) => mayRead(term));
  const constraints = [...spec.constraints, ...spec.actionConstraints].map(({ expr }) => evaluator.term(expr));
  for (const state of states) {
    for (const action of reading.length > 0 ? reading : instances) walk(action, state);
    for (const { next } of endingsOf(machine, state)) {
      if (next === undefined || progress.position(next) <= progress.position(state)) continue;
      const index = progress.excluding(next) ?? -1;
      const term = constraints[index];
      // A view or a bound has ended the behaviour.
      if (term === undefined || !mayRead(term)) return [];
      const action = { ...present(instances[0]), term, name: "", arguments: [], bindings: [], prefix: "" };
      walk(action, state, index < spec.constraints.length ? next : state, next);
    }
  }
  return found.sort((one, other) => other.rank.map((each, at) => each - present(one.rank[at])).find(Boolean) ?? 0);
}

/** False for an operator of a built-in module, whose text the user does not have. */
function enters(expr: Expr): boolean {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return true;
  return !libraryNames.includes(expr.target.module);
}

export function describeBranch(machine: Machine, { now, next, trail, guard }: BlockedBranch): FalseConjunct {
  const { evaluator, spec } = machine;
  load(machine, now);
  machine.next.set(next);
  const actions = [trail.action, ...(trail.calls ?? []).map((term) => named({ ...trail.action, term }))];
  const calls = actions.flatMap(({ name, arguments: terms }, at) => {
    if (name === "" || `!${actions[at - 1]?.name}`.endsWith(`!${name}`)) return [];
    const values = terms.map((term) => datumOf(evaluator, term));
    return { name, arguments: values.every((value) => value !== undefined) ? values : [] };
  });
  const { line, file = spec.source.name } = lineAt(spec.source, guard.expr.span.start);
  return { text: oneLine(evaluator, guard.expr), file, line, calls, parts: decidingParts(evaluator, guard) };
}
