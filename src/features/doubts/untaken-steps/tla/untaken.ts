import { closureOf } from "../../../../core/base/closure.js";
import { present } from "../../../../core/base/present.js";
import { hasArm, type Taken, type UntakenArm } from "../../../../core/contracts/arms.js";
import type { Expr } from "../../../../tla/core.js";
import type { ActionInstance } from "../../../../tla/engine/actions.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import { calledDefinition } from "../../../../tla/engine/terms.js";
import { ConstantFlow, openBodyOf } from "../../../../tla/engine/vacuity/constant-flow.js";
import { formulasIn } from "../../../../tla/evaluate/choices.js";
import {
  armsOf,
  bodyOf,
  is,
  Level,
  part,
  reachedFrom,
  subactionsOf,
  type Term,
} from "../../../../tla/evaluate/index.js";
import { analysisOf, type SwitchedOff, withoutWarnings } from "../../../shared/doubts/tla/switched-off.js";
import { raisesAlarm } from "./alarms.js";
import { describeArm } from "./describe.js";

/** See `withUntakenBranches`. */
export function findUntakenArms(model: TlaModel, taken: Taken): readonly UntakenArm[] {
  const { machine } = (model.reduction?.original ?? model) as TlaModel;
  const { arms } = model.machine.evaluator;
  const idle = new Set(
    model.machine.transitions.flatMap(({ name }, at) => (taken.transitions[at] === 0 ? [name] : [])),
  );
  const isTaken = (fork: Expr, index: number) => arms.at(fork, index).every((arm) => hasArm(taken.arms, arm));
  const walk = new ArmWalk(machine, isTaken, idle);
  const small = withoutWarnings(machine, () => {
    for (const instance of machine.instances)
      if (!idle.has(machine.transitions[instance.transition]?.name ?? "")) walk.visitInstance(instance);
    return machine.transitions.filter(({ name }) => idle.has(name) && walk.switchedOff.excuseOf(name) === "size");
  });
  const guards = closureOf(walk.guards, formulasIn);
  const next = machine.instances[0]?.path[0] ?? "Next";
  return [
    ...small.map(({ name, span }) => ({ name: next, phrase: `${name} with these constants`, span })),
    ...[...walk.found.values()].flatMap(({ fork, ...arm }) => (guards.has(fork) ? [] : [arm])),
  ];
}

/** True for an arm that leads to a value or label like `"panic"`, without further choices. It should stay untaken. */
function isDefensive(arm: Expr): boolean {
  const reached = [...reachedFrom([arm])];
  const isAlarm = (expr: Expr) => expr.kind === "string" && /panic|exception|unreachable|impossible/i.test(expr.value);
  return reached.some(isAlarm) && reached.every((expr) => armsOf(expr).length === 0);
}

const MAX_INSTANCES = 32;

/** An arm of a fork, inside that of another. */
interface EnteredArm {
  readonly term: Term;
  readonly index: number;
  readonly outer: EnteredArm | undefined;
}

/** Goes through actions as evaluate/actions.ts does, and stops at each arm that was not taken. */
class ArmWalk {
  readonly found = new Map<string, UntakenArm & { readonly fork: Expr }>();
  /** They record no arms. With other arguments, a definition in them can be an action. */
  readonly guards = new Set<Expr>();
  readonly #constants: ConstantFlow;
  readonly #places = new Map<Expr, string>();
  /** How many more instances of each action are visited. They differ only if constants turn an arm off. */
  readonly #remaining = new Map<Expr, number>();
  readonly #recursions = new Set<Expr | undefined>();
  #turnedOff = 0;
  #analysis: SwitchedOff | undefined;

  constructor(
    readonly machine: Machine,
    readonly isTaken: (fork: Expr, index: number) => boolean,
    readonly idle: ReadonlySet<string>,
  ) {
    this.#constants = new ConstantFlow(machine.evaluator);
  }

  get switchedOff(): SwitchedOff {
    this.#analysis ??= analysisOf(this.machine, this.idle);
    return this.#analysis;
  }

  visitInstance({ term, name, disjuncts = [] }: ActionInstance): void {
    const remaining = this.#remaining.get(term.expr) ?? MAX_INSTANCES;
    const untaken = disjuncts.find(({ fork, index }) => !this.#isAnyCopyTaken(fork, index));
    if (untaken !== undefined) {
      const isOpen = (): boolean => this.#constants.mayBe(true, term) && !this.switchedOff.isOff(term);
      this.#report(untaken.fork, untaken.index, untaken.name, isOpen);
    } else if (remaining > 0) {
      const before = this.#turnedOff;
      this.#visit(term, name, undefined, 0);
      this.#remaining.set(term.expr, this.#turnedOff === before ? 0 : remaining - 1);
    }
  }

  #visit(term: Term, name: string, outer: EnteredArm | undefined, depth: number): void {
    const hasArms = this.#hasArms(term);
    if (!hasArms) this.guards.add(term.expr);
    if (!hasArms || !this.#constants.spend(depth)) return;
    const { expr } = term;
    const arms = armsOf(expr);
    for (const [index, arm] of arms.entries()) {
      const entered = { term, index, outer };
      if (this.#isAnyCopyTaken(expr, index)) this.#visit(part(term, arm), name, entered, depth + 1);
      else if (!raisesAlarm(part(term, arm), this.machine))
        this.#report(expr, index, name, () => this.#isOpen(entered) && !this.switchedOff.causeOf(arm));
    }
    if (arms.length > 0) return;
    const definition = calledDefinition(term);
    const inner = definition === undefined || definition.isInLet ? name : definition.name;
    for (const each of this.#actionsIn(term)) this.#visit(each, inner, outer, depth + 1);
  }

  #hasArms(term: Term): boolean {
    const { evaluator, options } = this.machine;
    const { expr } = term;
    if (evaluator.level(term) >= Level.action) return true;
    if (options.countsWitnesses || !evaluator.arms.hasIfStatement(expr)) return false;
    // Another call of its macro may be in a choice that assigns nothing, where no arms are recorded.
    return !evaluator.arms.forks.some((other) => other !== expr && this.#placeOf(other) === this.#placeOf(expr));
  }

  #actionsIn(term: Term): readonly Term[] {
    if (is(term, "exists") || is(term, "forall")) return [openBodyOf(term)];
    const { expr } = term;
    const parts = subactionsOf(expr).map((each) => part(term, each));
    if (expr.kind === "binary" && expr.operator === "implies")
      return this.#constants.mayBe(true, part(term, expr.left)) ? parts : [];
    if (parts.length > 0) return parts;
    const recursions = this.#recursions;
    if (this.machine.evaluator.isRecursiveCall(term) && recursions.size === recursions.add(bodyOf(expr)).size)
      return [];
    const inner = this.machine.evaluator.unfold(term);
    return inner === undefined ? [] : [inner];
  }

  /** False if constants turn off the arm, or this use of one around it. */
  #isOpen(entered: EnteredArm | undefined): boolean {
    if (entered === undefined) return true;
    const { term, index, outer } = entered;
    const arm = part(term, present(armsOf(term.expr)[index]));
    return this.#constants.mayEnter(term, index) && this.#constants.mayBe(true, arm) && this.#isOpen(outer);
  }

  #report(fork: Expr, index: number, name: string, isOpen: () => boolean): void {
    const key = `${this.#placeOf(fork)} ${index}`;
    const arm = this.found.has(key) ? undefined : describeArm(this.machine.evaluator, fork, index);
    if (arm === undefined || isDefensive(present(armsOf(fork)[index]))) return;
    if (isOpen()) this.found.set(key, { ...arm, name, fork });
    else this.#turnedOff += 1;
  }

  /** A translation of PlusCal has a copy of a fork for each call of its macro. */
  #isAnyCopyTaken(fork: Expr, index: number): boolean {
    const isTakenCopy = (other: Expr): boolean =>
      index < armsOf(other).length && this.isTaken(other, index) && this.#placeOf(other) === this.#placeOf(fork);
    const { spec, evaluator } = this.machine;
    return this.isTaken(fork, index) || (spec.source.origins.length > 0 && evaluator.arms.forks.some(isTakenCopy));
  }

  #placeOf(fork: Expr): string {
    return this.#places.getOrInsertComputed(fork, () => {
      const { start, end } = this.machine.spec.source.origin(fork.span);
      return `${fork.kind} ${start} ${end}`;
    });
  }
}
