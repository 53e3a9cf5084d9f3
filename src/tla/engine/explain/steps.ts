import { present } from "../../../core/base/present.js";
import { lineAt } from "../../../core/base/sources/locate.js";
import { BlockedBranches, type Needs } from "../../../core/contracts/nearest-first.js";
import type { TraceStep, Wait } from "../../../core/contracts/result.js";
import type { BlockedBranch, ExecutedBranch } from "../../../core/contracts/step-code.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import { Level, reachedFrom, type Term } from "../../evaluate/index.js";
import { executedFrom } from "../../pluscal/labels.js";
import { type NamedAction, wholeSpan } from "../actions.js";
import type { Machine } from "../machine.js";
import { load, type State } from "../state.js";
import { type Ending, endingsOf } from "../system.js";
import { accessesOf } from "./accesses.js";
import { dataArgumentsOf } from "./data-arguments.js";
import { contradictedVariable, explainFault } from "./mistakes.js";
import { datumOf, namedValues, Parts, parametersOf } from "./parts.js";
import { decidingParts } from "./predicate.js";
import { Processes } from "./processes.js";
import { ReplacedSets } from "./replaced-sets.js";
import { fairnessTestOf, requirementsOf } from "./requirements.js";
import { effectsOf } from "./step-effects.js";
import { oneLine } from "./text.js";
import { Node, type Trail, Walk, type WalkVisitor } from "./walk.js";
import { witnessesOf } from "./witnesses.js";

const MAX_BLOCKED_VISITS = 10_000;

type About = Pick<Wait, "kind" | "process" | "contradicted">;

/** The instance of each described step of a walk. Without its draw, finding it again could list a wide set. */
export const walkedInstances = new WeakMap<TraceStep, number>();

/** Describes the steps of a machine, and why there are none. */
export class StepDescriber {
  readonly processes: Processes;
  readonly #machine: Machine;
  readonly #nodes = new Map<number, Node>();
  readonly #isUnfair = new Map<string, boolean>();
  readonly #intoStatements: WalkVisitor = { end: () => true, enters: (expr) => this.processes.isCompound(expr) };
  #replacedSets: ReplacedSets | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.processes = new Processes(machine);
  }

  step(state: State, branch: number): TraceStep {
    const endings = endingsOf(this.#machine, state, branch + 1);
    const instance = endings[branch]?.instance;
    // An action that reads registers may have other branches now than during the search.
    if (instance === undefined) return this.#describe(this.#whole());
    const own = endings.filter((each) => each.instance === instance);
    const { step } = this.#withEffects(present(this.#stepsOf(state, instance, own).at(-1)));
    if (this.#machine.evaluator.wideSets.draws !== undefined) walkedInstances.set(step, instance);
    return step;
  }

  branches(state: State, isBrief = false): readonly ExecutedBranch<State>[] {
    const byInstance = Map.groupBy(endingsOf(this.#machine, state), (ending) => ending.instance);
    const all = [...byInstance].flatMap(([instance, endings]) => this.#stepsOf(state, instance, endings));
    return isBrief ? all : all.map((branch) => this.#withEffects(branch));
  }

  /** Describes the branches of the action that has taken a step of a walk. In PlusCal, it describes all. */
  branchesLike(state: State, like: TraceStep): readonly ExecutedBranch<State>[] {
    const known = walkedInstances.get(like);
    if (known === undefined || like.process !== undefined) return this.branches(state, true);
    const { instances } = this.#machine;
    const endings = endingsOf(this.#machine, state).filter(
      ({ instance }) => instances[instance]?.name === instances[known]?.name,
    );
    return [...Map.groupBy(endings, ({ instance }) => instance)].flatMap(([instance, own]) => {
      const branches = this.#stepsOf(state, instance, own);
      for (const { step } of branches) walkedInstances.set(step, instance);
      return branches;
    });
  }

  /** Visits the blocked branches. A process of PlusCal has only those of the label at which it is. */
  eachBlocked(state: State, visit: (branch: BlockedBranch) => void): boolean {
    const { evaluator, instances, behaviour } = this.#machine;
    const isFair = fairnessTestOf(behaviour?.temporal.map(({ term }) => term) ?? []);
    let waiting: Wait["process"];
    let transition = 0;
    const blocked = (trail: Trail, guard: Term, emptySet: Term | undefined): boolean => {
      const step = waiting
        ? { ...this.#describe(trail.action), process: { ...waiting, to: undefined } }
        : this.#describeWithData(trail.action);
      const describe = (): Wait => {
        const about = { kind: "action", ...(waiting && { process: waiting }) } as const;
        const wait = this.#asWritten(this.#waitAt(about, trail, guard, emptySet));
        const parameters = namedValues(evaluator, parametersOf(evaluator, guard));
        return { ...wait, ways: wait.ways.map((way) => ({ ...way, parameters })) };
      };
      const isImpossible = trail.evaluations.every(({ term }) => evaluator.level(term) < Level.state);
      const isUnfair = this.#isUnfair.getOrInsertComputed(step.name, () => !isFair(trail.action));
      const needs = this.#needsOf(trail, guard, waiting);
      const leadsTo = (action: string): boolean =>
        emptySet !== undefined &&
        [...reachedFrom([guard.expr])].some((expr) => expr.kind === "call" && expr.target.name === action);
      const point = `${step.name} ${guard.expr.span.start}`;
      visit({ step, transition, point, isImpossible, isUnfair, needs, describe, leadsTo });
      return true;
    };
    evaluator.wideSets.beginEnumeration();
    const walk = this.#walkFrom(state, { ...this.#intoStatements, blocked }, MAX_BLOCKED_VISITS);
    let isComplete = true;
    for (const [index, action] of instances.entries()) {
      waiting = this.processes.waitingAt(index, state);
      transition = action.transition;
      if (waiting !== undefined || !this.processes.isOfAlgorithm(index)) walk.run([this.#nodeOf(index)], action);
      isComplete &&= !walk.isExhausted;
    }
    return isComplete;
  }

  /** Lists the first false guard of each branch, once for each action and place in the text. */
  blocked(state: State, only?: readonly NamedAction[]): readonly Wait[] {
    const { evaluator, instances } = this.#machine;
    evaluator.wideSets.beginEnumeration();
    const waits = new BlockedBranches();
    let process: Wait["process"];
    const blocked = (trail: Trail, guard: Term, emptySet: Term | undefined): boolean => {
      const contradicted = contradictedVariable(evaluator, trail, guard);
      const about = { kind: "action", ...(process && { process }), ...(contradicted && { contradicted }) } as const;
      this.#addWait(waits, about, trail, guard, emptySet);
      return true;
    };
    const walk = this.#walkFrom(state, { ...this.#intoStatements, blocked }, MAX_BLOCKED_VISITS);
    for (const [index, action] of instances.entries()) {
      if (only?.includes(action) === false) continue;
      process = this.processes.waitingAt(index, state);
      walk.run([this.#nodeOf(index)], action);
    }
    return waits.list().map((wait) => this.#asWritten(wait));
  }

  #asWritten(wait: Wait): Wait {
    if (wait.process === undefined) return wait;
    const ways = wait.ways.map((way) => ({ ...way, parts: this.processes.partsAsWritten(way.parts) }));
    return { ...wait, text: this.processes.asWritten(wait.text), ways };
  }

  explainFault(fault: Fault, state: State, branch: number): Fault {
    const { evaluator, instances, effects } = this.#machine;
    const instance = endingsOf(this.#machine, state, branch + 1)[branch]?.instance;
    if (instance === undefined) return fault;
    const walk = this.#walkFrom(state, this.#intoStatements);
    const { volatileReads } = effects;
    const trail = walk.run([this.#nodeOf(instance)], present(instances[instance])) ? undefined : walk.latest;
    const explained = trail && effects.volatileReads === volatileReads ? explainFault(evaluator, fault, trail) : fault;
    if (this.processes.places[instance] === undefined) return explained;
    return { ...explained, parts: this.processes.partsAsWritten(explained.parts) };
  }

  /** Lists the conjuncts that rule out the initial states. Only the branches that come furthest count. */
  blockedAtStart(): readonly Wait[] {
    const { evaluator, behaviour, spec, effects } = this.#machine;
    const [first] = behaviour?.initial ?? [];
    if (behaviour === undefined || first === undefined) return [];
    let waits = new BlockedBranches();
    let furthest = 0;
    const blocked = (trail: Trail, guard: Term, emptySet: Term | undefined): boolean => {
      if (trail.passed > furthest) waits = new BlockedBranches();
      furthest = Math.max(furthest, trail.passed);
      if (trail.passed === furthest) this.#addWait(waits, { kind: "start" }, trail, guard, emptySet);
      return true;
    };
    effects.beginInitial();
    const name = (spec.init ?? spec.specification)?.name ?? "";
    const nodes = behaviour.initial.map((term) => new Node(evaluator, term));
    new Walk(evaluator, true, { end: () => true, blocked }).run(nodes, { ...this.#whole(), term: first, name });
    return waits.list();
  }

  #walkFrom(state: State, visitor: WalkVisitor, maxVisits?: number): Walk {
    load(this.#machine, state);
    this.#machine.effects.beginState();
    return new Walk(this.#machine.evaluator, false, visitor, maxVisits);
  }

  /** Describes branches of one instance. Each gets the choices of a walk that ends in the same successor. */
  #stepsOf(state: State, instance: number, endings: readonly Ending[]): readonly ExecutedBranch<State>[] {
    const { evaluator, instances, next } = this.#machine;
    const action = present(instances[instance]);
    const found = new Map(endings.map((each): [string, Trail[]] => [each.next?.values.join() ?? "fault", []]));
    const wanted = endings.at(-1)?.fault === undefined ? endings.length : Number.POSITIVE_INFINITY;
    let count = 0;
    const end = (trail: Trail): boolean => {
      if (found.get(next.join())?.push(trail) !== undefined) count += 1;
      return count < wanted || [...found.values()].some(({ length }) => length === 0);
    };
    const walk = this.#walkFrom(state, { end });
    if (!walk.run([this.#nodeOf(instance)], action) && walk.latest) found.get("fault")?.push(walk.latest);
    // After an error, these are the values that the branch has assigned.
    const partial = next.slice();
    return endings.map((ending) => {
      const trails = found.get(ending.next?.values.join() ?? "fault") ?? [];
      load(this.#machine, state, ending.next);
      const trail = trails.length > 1 ? trails.shift() : trails[0];
      const witnesses = witnessesOf(trail?.guards.filter(({ level }) => level === Level.state) ?? []);
      const named = trail?.action ?? action;
      const label = this.processes.places[instance]?.label;
      const step = {
        ...(label ? this.#describe(named) : this.#describeWithData(named)),
        ...(witnesses.length > 0 && { witnesses }),
        ...this.processes.describe(instance, ending.next),
      };
      const accesses = () => {
        load(this.#machine, state, ending.next);
        if (ending.next === undefined) next.set(partial);
        return accessesOf(evaluator, trail?.evaluations ?? []);
      };
      const executed = () => (label ? executedFrom(label, trail?.choices ?? []) : [wholeSpan(named, evaluator)]);
      return { step, next: ending.next, fault: ending.fault, accesses, executed };
    });
  }

  /** A branch gets no effects if no walk has found it, or if its accesses depend on a random value or a register. */
  #withEffects(branch: ExecutedBranch<State>): ExecutedBranch<State> {
    const { volatileReads } = this.#machine.effects;
    const accesses = branch.accesses();
    if (accesses.length === 0 || this.#machine.effects.volatileReads > volatileReads) return branch;
    const effects = effectsOf(this.#machine, this.processes, branch.step, accesses);
    const used = this.#machine.spec.variables.filter((_, at) => accesses.some(({ slot }) => slot === at));
    const { arguments: values, dataArguments = [], process } = branch.step;
    const isAnonymous = values.length === dataArguments.length && process === undefined;
    const step = {
      ...branch.step,
      effects: [],
      ...effects,
      ...(isAnonymous && { variables: used.map(({ name }) => name) }),
    };
    return { ...branch, step };
  }

  #describe({ name, doc, arguments: terms, bindings }: NamedAction): TraceStep {
    const { evaluator } = this.#machine;
    const values = terms.map((term) => datumOf(evaluator, term));
    return {
      kind: "action",
      name,
      arguments: values.every((value) => value !== undefined) ? values : [],
      from: undefined,
      to: undefined,
      says: undefined,
      doc,
      bindings: namedValues(evaluator, bindings),
      messages: [],
    };
  }

  #describeWithData(action: NamedAction): TraceStep {
    const dataArguments = dataArgumentsOf(this.#machine.evaluator, action);
    return { ...this.#describe(action), ...(dataArguments.includes(0) && { dataArguments }) };
  }

  #needsOf(trail: Trail, guard: Term, process: Wait["process"]): Needs {
    const requirements = requirementsOf(trail, new Node(this.#machine.evaluator, guard));
    if (process === undefined) return { owner: trail.action.name, requirements };
    return { owner: process.name, isProcess: true, requirements: requirements.slice(1) };
  }

  #addWait(waits: BlockedBranches, about: About, trail: Trail, guard: Term, emptySet: Term | undefined): void {
    const { name } = trail.action;
    const needs =
      about.kind === "start" ? { owner: name, requirements: [] } : this.#needsOf(trail, guard, about.process);
    const describe = (): Wait => this.#waitAt(about, trail, guard, emptySet);
    waits.add(`${name} ${guard.expr.span.start} ${JSON.stringify(about.process)}`, { needs, describe });
  }

  #waitAt(about: About, trail: Trail, guard: Term, emptySet: Term | undefined): Wait {
    const { evaluator, spec } = this.#machine;
    const { expr } = guard;
    const isChoice = expr.kind === "exists" && emptySet !== undefined;
    const span = isChoice
      ? { start: expr.span.start, end: expr.binders.at(-1)?.set?.span.end ?? expr.span.end }
      : expr.span;
    const step = this.#describe(trail.action);
    const ofSet = new Parts(evaluator);
    if (emptySet !== undefined) {
      ofSet.add(emptySet);
      ofSet.addWithin(emptySet);
    }
    const parts = emptySet === undefined ? decidingParts(evaluator, guard) : ofSet.list;
    this.#replacedSets ??= new ReplacedSets(evaluator);
    const replaced = this.#replacedSets.behind(emptySet ?? guard, trail);
    return {
      ...about,
      name: step.name,
      from: undefined,
      reason: emptySet === undefined ? "false" : "empty",
      ...lineAt(spec.source, span.start),
      text: oneLine(evaluator, { ...expr, span }),
      ways: [{ arguments: step.arguments, bindings: step.bindings, parts }],
      untold: 0,
      ...(replaced && { replaced }),
    };
  }

  #nodeOf(instance: number): Node {
    const { evaluator, instances } = this.#machine;
    return this.#nodes.getOrInsertComputed(instance, () => new Node(evaluator, present(instances[instance]).term));
  }

  #whole(): NamedAction {
    const { next } = present(this.#machine.behaviour);
    return { ...next, doc: undefined, arguments: [], bindings: [], prefix: "", path: [] };
  }
}
