import { Map as ImmutableMap, List } from "immutable";
import { present } from "../../base/present.js";
import type { AssumedFairness } from "../../contracts/assumed.js";
import { datumText } from "../../contracts/datum-text.js";
import type { Permutation } from "../../contracts/permutations.js";
import type { FairGroup, Fairness, Transfers } from "../../contracts/temporal.js";
import { type Fault, resultOrFault } from "../../contracts/transition-system.js";
import { visibleChangeOf } from "../../model/bookkeeping.js";
import type { Expr, FairnessGroup, StepPart, Stepper, StepReference } from "../../model/ir.js";
import { type ExprAtom, type ExprCondition, trueAtom } from "../../model/program/atoms.js";
import type { Program } from "../../model/program/program.js";
import { toDatum } from "../../model/values/datum.js";
import { freeNamesIn } from "../../model/values/evaluation-rules.js";
import { permuteUntyped } from "../../model/values/permute.js";
import { same, type Value } from "../../model/values/value.js";
import { namesOfBinders } from "../../model/visit.js";
import { forEachChoice } from "../semantics/binders.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame, type StepEvent } from "../semantics/frame.js";
import type { RequiredArguments } from "../semantics/successors.js";
import { FairMessages } from "./fair-loss.js";

/** A member of a declared group: an action or process with its arguments, where undefined allows any value. */
interface Member extends Pick<StepReference, "kind" | "index"> {
  readonly wanted: RequiredArguments;
  readonly part: StepPart | undefined;
}

interface DeclaredGroup {
  readonly group: number;
  readonly members: readonly Member[];
  /** Index into `Actors.conditions`; undefined if the steps count from every state. */
  readonly condition: number | undefined;
  /** True if the declaration itself says which change it forces. */
  readonly namesOutcome: boolean;
  /** Index into `Actors.stutterAtoms`; undefined if no member has a part. */
  readonly stutterAtom: number | undefined;
}

/** An actor that has a number for each set of groups to which its steps belong. */
interface ActorVariants {
  readonly always: readonly number[];
  readonly conditional: readonly DeclaredGroup[];
  /** Index into `Actors.conditions`. If it is false, the step changes only counts of time, and belongs to no group. */
  readonly change: number | undefined;
  readonly byGroups: Map<string, number>;
}

/** A group among those of the same action, process or declaration. `groupFor` returns the one with other values. */
interface GroupInstance {
  readonly values: readonly Value[];
  groupFor(values: readonly Value[]): number | undefined;
}

export const NO_ACTOR = 0;

/**
 * Each member of a `fair process` and each choice of parameters of a `fair action` is a group. A `fairness` declaration
 * has one group for each choice of its names.
 */
export class Actors implements Fairness {
  readonly groups: FairGroup[] = [];
  /** An error in the sets or arguments of a declaration. The declared groups then have no steps. */
  readonly fault: Fault | undefined;
  readonly loss: FairMessages | undefined;
  readonly #program: Program;
  readonly #declared: readonly DeclaredGroup[];
  readonly #actors = ImmutableMap<List<string | Value>, number>().asMutable();
  readonly #groupsOf: (readonly number[])[] = [[]];
  readonly conditions: ExprCondition[] = [];
  /** For each group that names a label or a branch: whether it has a stuttering branch. */
  readonly stutterAtoms: ExprAtom[] = [];
  /** By actor and group: the actor that lacks this group. */
  readonly #without = new Map<number, Map<number, number>>();
  readonly #variants = new Map<number, ActorVariants>();
  readonly #instances: GroupInstance[] = [];
  /** By actor: the group that the word `fair` gives it. */
  readonly #ownGroups = new Map<number, number | undefined>();
  /** By actor and transfers: the actor of its steps that have them. */
  readonly #transferring = new Map<string, number>();
  readonly #change: number | undefined;

  constructor(program: Program) {
    this.#program = program;
    if (program.model.channels.some(({ hasFairLoss }) => hasFairLoss)) this.loss = new FairMessages(program.model);
    const declared = resultOrFault(() => program.model.fairness.flatMap((each) => this.#declare(each)));
    this.#declared = Array.isArray(declared) ? declared : [];
    this.fault = Array.isArray(declared) ? undefined : declared;
    const counting = program.model.steppers.flatMap((each) =>
      each.kind !== "lose" && this.mayBeFair(each) && this.#stepperOf(each)[1].mayOnlyCount
        ? this.#stepperOf(each)[1]
        : [],
    );
    const change = counting[0] && trueAtom(visibleChangeOf(program.model, counting[0].span));
    this.#change = change && this.conditions.push({ ...change, about: "step" }) - 1;
  }

  groupsOf(actor: number): readonly number[] {
    return this.#groupsOf[actor] ?? [];
  }

  /** True if some steps of the stepper belong to a fair group. */
  mayBeFair(stepper: Stepper): boolean {
    if (stepper.kind === "lose") return false;
    const [index, { fairness }] = this.#stepperOf(stepper);
    const isNamed = ({ kind, index: other }: Member): boolean => kind === stepper.kind && other === index;
    return fairness !== "none" || this.#declared.some(({ members }) => members.some(isNamed));
  }

  actor(stepper: Stepper, values: readonly Value[]): number {
    if (stepper.kind === "lose" || !this.mayBeFair(stepper)) return NO_ACTOR;
    const key = List([stepper.kind, this.#stepperOf(stepper)[0], ...values]);
    const known = this.#actors.get(key);
    if (known !== undefined) return known;
    const actor = this.#addActor(stepper, values);
    this.#actors.set(key, actor);
    return actor;
  }

  /** Returns the actor of a branch with this trail. It has the same groups as `actor`, under the same conditions. */
  withTransfers(actor: number, trail: readonly StepEvent[]): number {
    const transfers = this.loss?.transfersIn(trail);
    if (transfers === undefined) return actor;
    return this.#transferring.getOrInsertComputed(`${actor} ${transfers.lost} ${transfers.received}`, () => {
      const added = this.#newActor(this.groupsOf(actor), transfers);
      const variants = this.#variants.get(actor);
      if (variants) this.#variants.set(added, { ...variants, byGroups: new Map([[variants.always.join(), added]]) });
      return added;
    });
  }

  #newActor(groups: readonly number[], transfers: Transfers | undefined): number {
    if (transfers !== undefined) this.loss?.transfers.set(this.#groupsOf.length, transfers);
    return this.#groupsOf.push(groups) - 1;
  }

  actorWhere(actor: number, isTrue: (condition: number) => boolean): number {
    const variants = this.#variants.get(actor);
    if (variants === undefined) return actor;
    const { always, conditional, change, byGroups } = variants;
    const counted = conditional.filter(({ condition }) => condition !== undefined && isTrue(condition));
    const groups = change === undefined || isTrue(change) ? [...always, ...counted.map(({ group }) => group)] : [];
    const variant = byGroups.getOrInsertComputed(groups.join(), () =>
      this.#newActor(groups, this.loss?.transfersOf(actor)),
    );
    this.#variants.set(variant, variants);
    return variant;
  }

  /** Returns the groups of a stuttering step. `isTrue` evaluates one of `stutterAtoms` in its state. */
  stutteringGroupsOf(actor: number, isTrue: (atom: number) => boolean): readonly number[] {
    const variants = this.#variants.get(actor);
    if (variants === undefined) return this.groupsOf(actor);
    const counted = variants.conditional.filter(
      ({ namesOutcome, stutterAtom }) => !namesOutcome && (stutterAtom === undefined || isTrue(stutterAtom)),
    );
    return [...variants.always, ...counted.map(({ group }) => group)];
  }

  actorWithout(actor: number, groups: readonly number[]): number {
    let rest = actor;
    for (const group of this.groupsOf(actor)) if (groups.includes(group)) rest = this.#leave(rest, group);
    return rest;
  }

  #leave(actor: number, group: number): number {
    const known = this.#without.getOrInsertComputed(actor, () => new Map<number, number>());
    return known.getOrInsertComputed(group, () => {
      const others = this.groupsOf(actor).filter((each) => each !== group);
      return this.#newActor(others, this.loss?.transfersOf(actor));
    });
  }

  permuteGroup(group: number, by: Permutation): number {
    const { values, groupFor } = present(this.#instances[group]);
    return present(groupFor(values.map((value) => permuteUntyped(value, by))));
  }

  #addGroup(group: FairGroup, instance: GroupInstance): number {
    this.#instances.push(instance);
    return this.groups.push(group) - 1;
  }

  #stepperOf(stepper: Exclude<Stepper, { kind: "lose" }>) {
    const { actions, processes } = this.#program.model;
    if (stepper.kind === "action") return [stepper.action, present(actions[stepper.action])] as const;
    return [stepper.process, present(processes[stepper.process])] as const;
  }

  #addActor(stepper: Exclude<Stepper, { kind: "lose" }>, values: readonly Value[]): number {
    const [index, { fairness, name, mayOnlyCount }] = this.#stepperOf(stepper);
    const named = this.#declared.filter(({ members }) =>
      members.some(
        ({ kind, index: other, wanted }) => kind === stepper.kind && other === index && hasArguments(values, wanted),
      ),
    );
    const instance: GroupInstance = { values, groupFor: (others) => this.#ownGroups.get(this.actor(stepper, others)) };
    const own =
      fairness === "none" ? [] : [this.#addGroup({ strength: fairness, name: groupName(name, values) }, instance)];
    const always = [...own, ...named.filter(({ condition }) => condition === undefined).map(({ group }) => group)];
    const conditional = named.filter(({ condition }) => condition !== undefined);
    const actor = this.#groupsOf.push(always) - 1;
    this.#ownGroups.set(actor, own[0]);
    const change = mayOnlyCount && this.#change;
    if (conditional.length > 0 || change !== undefined)
      this.#variants.set(actor, { always, conditional, change, byGroups: new Map([[always.join(), actor]]) });
    return actor;
  }

  #declare({ strength, binders, group, condition, writtenCondition: written, span }: FairnessGroup): DeclaredGroup[] {
    const frame = new Frame(this.#program);
    const declared: DeclaredGroup[] = [];
    const stutters = group.some(({ part }) => part !== undefined) ? stutterTestOf(group, span) : undefined;
    const groups = ImmutableMap<List<Value>, number>().asMutable();
    forEachChoice(binders, frame, (values) => {
      groups.set(List(values), this.groups.length);
      const instance: GroupInstance = { values: [...values], groupFor: (others) => groups.get(List(others)) };
      const members = group.map((step) => memberOf(step, frame));
      const steps = members.map((member) => this.#nameOf(member)).join(" or ");
      const about = condition && frame.summaryOf(condition).isStep ? "step" : "state";
      const namesOutcome = written !== undefined && frame.summaryOf(written).isStep;
      const outcome = namesOutcome ? valuesText(written, group, frame) : "";
      const name = written === undefined ? steps : `${steps} when ${frame.text(written.span)}${outcome}`;
      const names = frame.boundOf(namesOfBinders(binders));
      declared.push({
        group: this.#addGroup({ strength, name, declared: span }, instance),
        members,
        condition: condition && this.conditions.push({ ...trueAtom(condition), names, about }) - 1,
        namesOutcome,
        stutterAtom: stutters && this.stutterAtoms.push({ ...trueAtom(stutters), names }) - 1,
      });
      return true;
    });
    return declared;
  }

  #nameOf({ kind, index, wanted, part }: Member): string {
    const { actions, processes } = this.#program.model;
    const { name } = present(kind === "action" ? actions[index] : processes[index]);
    return groupName(name, wanted) + (part === undefined ? "" : `.${part.text}`);
  }
}

/** Lists the fairness as written, first that of branches, labels and outcomes. */
export function listDeclaredFairness(program: Program): AssumedFairness[] {
  const { actions, processes, fairness } = program.model;
  const frame = new Frame(program);
  const textOf = ({ kind, index, arguments: values, part }: StepReference): string => {
    const { name } = present(kind === "action" ? actions[index] : processes[index]);
    const texts = values.map((value) => (value === undefined ? "_" : frame.text(value.span)));
    return name + (texts.length === 0 ? "" : `(${texts.join(", ")})`) + (part === undefined ? "" : `.${part.text}`);
  };
  const describe = ({ strength, group, writtenCondition }: FairnessGroup): AssumedFairness => {
    const steps = group.map(textOf).join(" or ");
    return { strength, name: writtenCondition ? `${steps} when ${frame.text(writtenCondition.span)}` : steps };
  };
  return [
    ...fairness.filter(({ condition }) => condition !== undefined).map(describe),
    ...[...processes, ...actions.filter(({ isTick }) => !isTick)].flatMap(({ fairness: strength, name }) =>
      strength === "none" ? [] : { strength, name },
    ),
    ...fairness.filter(({ condition }) => condition === undefined).map(describe),
  ];
}

function stutterTestOf(group: readonly StepReference[], span: FairnessGroup["span"]): Expr {
  const node = { type: { kind: "bool" }, span } as const;
  return group
    .map((step): Expr => ({ kind: "enabled", ...node, step, stutters: true }))
    .reduce((left, right) => ({ kind: "or", ...node, left, right }));
}

function memberOf({ kind, index, arguments: values, part }: StepReference, frame: Frame): Member {
  return {
    kind,
    index,
    part,
    wanted: values.map((value) => (value === undefined ? undefined : evaluate(value, frame))),
  };
}

/** Returns ` (t = 1)` for the names in a condition that the arguments of the steps do not show. */
function valuesText(condition: Expr, group: readonly StepReference[], frame: Frame): string {
  const shown = group.flatMap((step) => step.arguments.flatMap((each) => (each ? freeNamesIn(each) : [])));
  const names = frame.describeNames(freeNamesIn(condition).filter((name) => !shown.includes(name)));
  return names.length === 0 ? "" : ` (${names.map(({ name, value }) => `${name} = ${datumText(value)}`).join(", ")})`;
}

function hasArguments(values: readonly Value[], wanted: RequiredArguments): boolean {
  return wanted.every((want, at) => want === undefined || same(want, present(values[at])));
}

export function groupName(name: string, values: RequiredArguments): string {
  if (values.length === 0) return name;
  return `${name}(${values.map((value) => (value === undefined ? "_" : datumText(toDatum(value)))).join(", ")})`;
}
