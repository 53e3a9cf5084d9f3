import { isStackOverflow } from "../../../src/core/base/limits.js";
import { present } from "../../../src/core/base/present.js";
import { unlessThrown } from "../../../src/core/base/unless-thrown.js";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import type { Fault, TransitionSystem, Truth } from "../../../src/core/contracts/transition-system.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import type { CompiledModel, EmitTarget, EmittedFunctions } from "../../../src/speed/abi/abi.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import type { State } from "../../../src/tla/engine/state.js";
import { fromDatum, show } from "../../../src/tla/values/index.js";
import { Instance, STATE } from "../../support/compiled.js";
import type { RandomModel } from "../temporal/random-temporal.js";

/*
 * Runs lowered code in each state that it reaches, without a search and its guards. Each action and each claim must
 * have the result of the evaluator, or fail. It must fail where the evaluator has an error or a warning.
 */

export interface Compared {
  readonly states: number;
  /** The failures of lowered code, by what the evaluator has there. */
  readonly failures: Readonly<Record<"error" | "warning" | "result", number>>;
  readonly widenings: number;
}

const MAX_WIDENINGS = 2;

export function modelOf(files: RandomModel, rules: Partial<CompileTlaOptions> = {}): TlaModel {
  const file = (name: string) => (files[name] === undefined ? undefined : { name, text: files[name] });
  const options = { name: "M.tla", config: present(file("M.cfg")), findModule: (name: string) => file(`${name}.tla`) };
  const { model, diagnostics } = compileTla(present(files["M.tla"]), { ...options, ...rules });
  if (model === undefined) throw new Error(`refused: ${diagnostics[0]?.message}`);
  return model as TlaModel;
}

/** Throws at the first difference. */
export function compareLowered(model: TlaModel, isInterned = false): Compared | Unsupported {
  const claims = model.claims.flatMap(({ kind }, at) => (kind.endsWith("invariant") ? [at] : []));
  const { system } = tla.engine(model, claims);
  let compared: Compared | undefined;
  try {
    const lowering = present(tla.evaluating?.lowering)(model, claims, {
      maxNodes: 20_000,
      isInterned,
      isOver: () => false,
    });
    for (let widenings = 0; ; widenings++) {
      const comparison = new Comparison(model, system, lowering.lower().compiled);
      compared = { states: comparison.run(), failures: comparison.failures, widenings };
      const { undecided } = comparison;
      if (undecided === undefined || widenings === MAX_WIDENINGS || !lowering.widen(undecided)) return compared;
    }
  } catch (error) {
    if (error instanceof Unsupported) return compared ?? error;
    // A check stays on the evaluator in this case, too.
    if (isStackOverflow(error)) return compared ?? new Unsupported("an expression that is so deep", undefined);
    throw error;
  }
}

/** Compares only a compiled `Init`. Undefined if the evaluator finds no state for a sample. */
export function compareInitial(model: TlaModel): Compared | Unsupported | undefined {
  const limits = { maxNodes: 20_000, isInterned: true, initial: "solved", isOver: () => false } as const;
  const lowering = unlessThrown([Unsupported], () => present(tla.evaluating?.lowering)(model, [], limits));
  try {
    const compiled = lowering?.lower().compiled;
    if (compiled?.writeInitial === undefined) return undefined;
    const write = (target: EmitTarget) => {
      const written = present(compiled.writeInitial?.(target));
      const { initial } = written;
      return { ...written, expand: initial, checkState: initial, mayTerminate: initial } as EmittedFunctions;
    };
    const comparison = new Comparison(model, tla.engine(model, []).system, { ...compiled, write });
    return { states: comparison.compareInitial(), failures: comparison.failures, widenings: 0 };
  } catch (error) {
    if (error instanceof Unsupported) return error;
    throw error;
  }
}

/** What the evaluator gives for one action or predicate. Verdicts are written like those of `Instance`. */
interface Expected {
  readonly events: (State | string)[];
  problem?: "error" | "warning";
}

class Comparison {
  readonly failures = { error: 0, warning: 0, result: 0 };
  /** The first state in which only lowered code fails. */
  undecided: State | undefined;
  readonly #instance: Instance;
  readonly #storage;
  /** By their packed words. */
  readonly #states = new Map<string, State>();
  readonly #packed = new Map<string, string>();

  constructor(
    readonly model: TlaModel,
    readonly system: TransitionSystem<State>,
    compiled: CompiledModel,
  ) {
    this.#instance = new Instance(compiled);
    this.#storage = present(compiled.storage?.());
  }

  /** Returns the number of states. */
  compareInitial(): number {
    const expected: Expected = { events: [] };
    this.#evaluate(expected, () => {
      let truth: Truth = true;
      const onFault = (fault: Fault): boolean => {
        truth = fault;
        return true;
      };
      this.system.initial({ state: (state) => expected.events.push(state) > 0, fault: onFault });
      return truth;
    });
    this.#compare("Init", undefined, expected, this.#call("initial").events);
    return this.#states.size;
  }

  /** Returns the number of states. */
  run(): number {
    this.compareInitial();
    for (const [words, state] of this.#states) {
      const { error, warning, result } = this.failures;
      this.#instance.all.set(words.split(",").map(Number), STATE / 4);
      if (this.#comparePredicates(state)) this.#compareActions(state);
      const now = this.failures;
      if (now.result > result && now.error + now.warning === error + warning) this.undecided ??= state;
    }
    return this.#states.size;
  }

  /** The events are the branches and verdicts, in their order. */
  #call(name: string) {
    const events: string[] = [];
    this.#instance.branches = events;
    this.#instance.verdicts = events;
    return { result: this.#instance.call(name, STATE, 0), events };
  }

  /** Returns true if the state is inside the constraints. */
  #comparePredicates(state: State): boolean {
    const { system } = this;
    const { result, events } = this.#call("checkState");
    const starting = (prefix: string) => events.filter((event) => event.startsWith(prefix));
    for (let at = 0; at < system.invariants; at++) {
      const expected: Expected = { events: [] };
      if (!this.#evaluate(expected, () => system.invariant(at, state))) expected.events.push(`0.${at} false`);
      this.#compare(`invariant ${at}`, state, expected, starting(`0.${at} `));
    }
    const expected: Expected = { events: [] };
    const truths = Array.from({ length: system.constraints }, (_, at) =>
      this.#evaluate(expected, () => system.constraint(at, state)),
    );
    expected.events.push(`inside ${truths.every(Boolean)}`);
    this.#compare("constraints", state, expected, [...starting("2."), `inside ${result === 1}`]);
    return result === 1;
  }

  #evaluate(expected: Expected, predicate: () => Truth): boolean {
    const { warnings } = this.model.machine.effects;
    warnings.clear();
    const truth = predicate();
    if (typeof truth !== "boolean") expected.problem = "error";
    else if (warnings.size > 0) expected.problem ??= "warning";
    return truth === true;
  }

  #compareActions(state: State): void {
    const actual = new Map<number, string[]>();
    const pending: string[] = [];
    const { events } = this.#call("expand");
    for (const event of events) {
      pending.push(event);
      if (event.includes(":")) actual.getOrInsert(Number.parseInt(event, 10), []).push(...pending.splice(0));
    }
    const { all, byTransition } = this.#expand(state);
    for (const [at, { name }] of this.system.transitions.entries())
      this.#compare(name, state, present(byTransition[at]), actual.get(at) ?? []);
    const branches = events.filter((event) => event.includes(":"));
    if (!events.some(isFailure)) this.#compare("the order of actions", state, { events: all }, branches);
  }

  #expand(state: State) {
    const { system } = this;
    const { machine } = this.model;
    const byTransition = system.transitions.map((): Expected => ({ events: [] }));
    const ofInstance = (at: number) => present(byTransition[present(machine.instances[at]).transition]);
    const all: State[] = [];
    machine.effects.warnings.clear();
    machine.effects.onFirstWarning = () => {
      ofInstance(machine.instance).problem ??= "warning";
    };
    system.successors(state, {
      step: (next) => all.push(next) > 0,
      fault: (_, transition) => {
        present(byTransition[transition]).problem = "error";
        return true;
      },
    });
    machine.effects.onFirstWarning = undefined;
    for (const next of all) {
      const expected = ofInstance(present(next.instance));
      for (let at = 0; at < system.stepInvariants; at++)
        if (!this.#evaluate(expected, () => system.stepInvariant(at, state, next)))
          expected.events.push(`3.${at} false`);
      expected.events.push(next);
    }
    return { all, byTransition };
  }

  #compare(part: string, state: State | undefined, { events, problem }: Expected, actual: readonly string[]): void {
    const isSame = (event: string, at: number) => this.#matches(present(events[at]), event);
    if (actual.some(isFailure)) this.failures[problem ?? "result"] += 1;
    else if (problem !== undefined || events.length !== actual.length || !actual.every(isSame)) {
      const wanted = problem ?? events.map((event) => (typeof event === "string" ? event : this.#show(event.values)));
      const found = actual.map((event) => (event.includes(":") ? this.#show(this.#decode(wordsOf(event))) : event));
      throw new Error(`${part} in ${this.#show(state?.values ?? [])}\nevaluator: ${wanted}\nlowered: ${found}`);
    }
  }

  /** Also requires that states and their packed words correspond one to one. */
  #matches(expected: State | string, event: string): boolean {
    if (typeof expected === "string" || !event.includes(":")) return expected === event;
    const [words, values] = [wordsOf(event), expected.values.join()];
    const known = this.#states.get(words);
    if (known !== undefined) return this.system.equals(known, expected);
    this.#states.set(words, expected);
    const first = this.#packed.getOrInsert(`${values} ${expected.identity?.dropped}`, words);
    return first === words && this.#decode(words).join() === values;
  }

  #decode(words: string): readonly number[] {
    const data = this.#storage.values(Uint32Array.from(words.split(","), Number), this.#instance);
    return data.map((datum) => fromDatum(this.model.machine.heap, datum));
  }

  #show(values: Iterable<number>): string {
    return `(${Array.from(values, (value) => show(this.model.machine.heap, value)).join("; ")})`;
  }
}

const isFailure = (event: string): boolean => event.endsWith("!") || event.endsWith("fault");
const wordsOf = (branch: string): string => branch.slice(branch.indexOf(":") + 1);
