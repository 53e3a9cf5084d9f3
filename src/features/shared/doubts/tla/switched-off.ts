import type { Expr } from "../../../../tla/core.js";
import { attempt } from "../../../../tla/engine/explain/parts.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { restrictionOf, writtenConjuncts } from "../../../../tla/engine/notes/conjuncts.js";
import { calledDefinition } from "../../../../tla/engine/terms.js";
import { openBodyOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import { armsOf, childrenOf, is, Level, part, setsOf, type Term } from "../../../../tla/evaluate/index.js";
import { toDatum } from "../../../../tla/values/index.js";
import {
  ALWAYS,
  allOf,
  anyOf,
  atomsOf,
  type Condition,
  isEmptySet,
  lazily,
  MAX_STARTS,
  opened,
  Switches,
  type SwitchKind,
} from "../switches.js";
import { Guards } from "./guards.js";
import { type Equation, KeptValues } from "./kept-values.js";

/** The assignments of further instances of an action are taken to be the same. */
const MAX_INSTANCES = 8;

/** A place in an action. */
interface Path {
  readonly action: string;
  readonly condition: Condition;
  /** Those among the guards around it. */
  readonly equations: readonly Equation[];
  readonly depth: number;
}

/** Finds the actions and arms that are idle on purpose: see features/shared/doubts/switches.ts. */
export class SwitchedOff {
  readonly #switches = new Switches();
  readonly #guards: Guards;
  readonly #kept: KeptValues;
  /** What enables each use of an idle action, or of an arm. */
  readonly #entries = new Map<string | Expr, Condition[]>();
  /** What enables each call of a definition inside an action. */
  readonly #calls = new Map<string, Condition[]>();
  /** For each action, what enables each assignment that may change a value. */
  readonly #changes = new Map<string, Condition[]>();

  /** @param idle the names of the actions that are not known to be taken */
  constructor(
    readonly machine: Machine,
    readonly idle: ReadonlySet<string>,
  ) {
    const { evaluator, instances, transitions } = machine;
    this.#guards = new Guards(evaluator, this.#switches, this.#addStarts());
    this.#kept = new KeptValues(evaluator);
    this.#addSettings();
    const conditions = new Map<Term, Condition>();
    const of = (term: Term): Condition =>
      conditions.getOrInsertComputed(term, () => lazily(() => this.#guards.conditionOf(term)));
    const roots = instances.map(({ term, use, transition, choices = [] }) => {
      const action = transitions[transition]?.name ?? "";
      const mayBeOff = idle.has(action) || choices.length > 0;
      // What disables a template disables all its instances.
      const condition = mayBeOff ? allOf([use ? of(use.template.term) : ALWAYS, of(term)]) : ALWAYS;
      this.#entries.getOrInsert(action, []).push(condition);
      return { term, action, condition };
    });
    const counts = new Map<Expr, number>();
    for (const { term, ...root } of roots) {
      const count = counts.get(term.expr) ?? 0;
      counts.set(term.expr, count + 1);
      if (count < MAX_INSTANCES) this.#visit(term, { ...root, equations: [], depth: 0 });
    }
    this.#switches.isComplete &&= this.#guards.flow.spend(0);
  }

  causeOf(actionOrArm: string | Expr): SwitchKind | undefined {
    return this.#switches.causeOf(anyOf(this.#entries.get(actionOrArm) ?? []));
  }

  /** Returns why an idle action needs no finding. No model is meant to switch off all its assignments. */
  excuseOf(action: string): SwitchKind | undefined {
    const { transitions } = this.machine;
    const mayMove = (name: string): boolean => this.#changes.has(name) || !this.#guards.flow.spend(0);
    return transitions.some(({ name }) => !this.idle.has(name) && mayMove(name)) ? this.causeOf(action) : undefined;
  }

  /** `name`: of an action, or of a definition inside one. */
  needsFlag(name: string): boolean {
    return this.#switches.needsFlag(anyOf([this.#entries, this.#calls].flatMap((each) => each.get(name) ?? [])));
  }

  isOff(term: Term): boolean {
    return this.#switches.causeOf(this.#guards.conditionOf(term)) !== undefined;
  }

  /** True if each assignment of an action keeps the value, or is switched off. */
  isMeantToStutter(action: string): boolean {
    return (this.#changes.get(action) ?? []).every((each) => this.#switches.causeOf(each) !== undefined);
  }

  #addStarts(): readonly Int32Array[] {
    const { evaluator, behaviour, spec, heap } = this.machine;
    const initial = behaviour?.initial ?? [];
    const starts: Int32Array[] = [];
    const addAll = (): boolean => {
      if (!evaluator.initial(initial, () => starts.push(evaluator.now.slice()) <= MAX_STARTS)()) return false;
      for (const [at, { name }] of spec.variables.entries())
        for (const value of new Set(starts.flatMap((values) => values[at] ?? [])))
          this.#switches.addValues(name, atomsOf(toDatum(heap, value)), ALWAYS);
      return true;
    };
    this.#switches.isComplete = !initial.some((term) => evaluator.hasEffect(term)) && attempt(addAll) === true;
    return starts;
  }

  /** A variable can carry a switch, as after `crashesLeft = MaxCrashes`. */
  #addSettings(): void {
    const { evaluator, behaviour, spec } = this.machine;
    for (const { expr, instance } of (behaviour?.initial ?? []).flatMap((term) => writtenConjuncts(term.expr))) {
      const start = instance === undefined ? restrictionOf(expr) : undefined;
      if (start?.operator !== "equal") continue;
      const setting = start.right.kind === "function" ? start.right.body : start.right;
      if (setting.kind !== "call" || setting.args.length > 0) continue;
      if (!spec.constants.some((each) => each === setting.target)) continue;
      const value = this.#guards.constantOf(evaluator.term(setting));
      if (typeof value === "boolean" || value === 0 || isEmptySet(value))
        this.#switches.addAssignment(start.variable.name, [], opened("flag"));
    }
  }

  #visit(written: Term, outer: Path): void {
    const guards = this.#guards;
    if (this.machine.evaluator.level(written) < Level.action) return;
    const called = calledDefinition(written);
    if (called !== undefined) this.#calls.getOrInsert(called.name, []).push(outer.condition);
    const term = guards.evaluator.resolve(written);
    const { expr } = term;
    const path = { ...outer, depth: outer.depth + 1 };
    if (expr.kind === "unary" && expr.operator === "unchanged") return;
    if (expr.kind === "and") {
      const equations = [...path.equations, ...this.#kept.equationsIn(term)];
      for (const item of expr.items) this.#visit(part(term, item), { ...path, equations });
    } else if (!guards.flow.spend(path.depth)) {
      this.#addAssignment(term, term, path);
    } else if (expr.kind === "or" || expr.kind === "if" || expr.kind === "case") {
      for (const [index, arm] of (expr.kind === "or" ? expr.items : armsOf(expr)).entries()) {
        const own = lazily(() => allOf([guards.entryOf(term, index), guards.conditionOf(part(term, arm))]));
        const condition = allOf([path.condition, own]);
        this.#entries.getOrInsert(arm, []).push(condition);
        this.#visit(part(term, arm), { ...path, condition });
      }
    } else if (is(term, "exists") || is(term, "forall")) {
      for (const set of setsOf(term.expr.binders))
        this.#switches.addValues("", guards.atomsIn(part(term, set), ""), path.condition);
      this.#visit(openBodyOf(term), path);
    } else {
      this.#visitRelation(term, path);
    }
  }

  #visitRelation(term: Term, path: Path): void {
    const { expr } = term;
    const [left = term, right = term] = childrenOf(expr).map((each) => part(term, each));
    const operator = expr.kind === "binary" ? expr.operator : expr.kind;
    if (operator === "box") this.#visit(left, path);
    else if (operator !== "equal" && operator !== "in") this.#addAssignment(term, term, path);
    else if (this.machine.evaluator.level(left) < Level.action) this.#addAssignment(right, left, path);
    else for (const value of this.#kept.valuesOf(term) ?? [right]) this.#addAssignment(left, value, path);
  }

  #addAssignment(target: Term, written: Term, path: Path): void {
    const guards = this.#guards;
    const value = guards.evaluator.resolve(written);
    if ((is(value, "if") || is(value, "case")) && guards.flow.spend(path.depth)) {
      for (const [index, arm] of armsOf(value.expr).entries()) {
        const condition = allOf([path.condition, lazily(() => guards.entryOf(value, index))]);
        this.#addAssignment(target, part(value, arm), { ...path, condition });
      }
    } else if (target === written || !this.#kept.isKept(target, value, { guards: path.equations })) {
      this.#changes.getOrInsert(path.action, []).push(path.condition);
      for (const { name } of this.machine.evaluator.uses(target))
        this.#switches.addAssignment(name, guards.atomsIn(value, name), path.condition);
    }
  }
}

const ANALYSES = new WeakMap<Machine, Map<string, SwitchedOff>>();

/** Returns the analysis that the notes and the findings of one result share. */
export function analysisOf(machine: Machine, idle: ReadonlySet<string>): SwitchedOff {
  const known = ANALYSES.getOrInsertComputed(machine, () => new Map<string, SwitchedOff>());
  return known.getOrInsertComputed(JSON.stringify([...idle].sort()), () => new SwitchedOff(machine, idle));
}

/** An analysis has a budget and values of the heap, so the next search needs its own. */
export function forgetAnalyses(machine: Machine): void {
  ANALYSES.delete(machine);
}

/** Runs an analysis after the search. What only it evaluates must not cause a finding. */
export function withoutWarnings<T>({ effects: { warnings } }: Machine, analyse: () => T): T {
  const earlier = new Set(warnings.keys());
  const result = analyse();
  for (const key of warnings.keys()) if (!earlier.has(key)) warnings.delete(key);
  return result;
}
