import { present } from "../../core/base/present.js";
import {
  type Call,
  type CallBranch,
  type Calls,
  keepingLast,
  type Signature,
  type WantedCall,
} from "../../core/contracts/calls.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { NamedValue, TraceStep } from "../../core/contracts/result.js";
import { catchFault, type Fault } from "../../core/contracts/transition-system.js";
import type { TrailEntry } from "../evaluate/index.js";
import { Heap, toDatum, type Value } from "../values/index.js";
import type { NamedAction } from "./actions.js";
import { checkAssumptions } from "./conditions.js";
import { attempt, namedValues } from "./explain/parts.js";
import type { StepDescriber } from "./explain/steps.js";
import { effectsInSearch } from "./findings.js";
import { identified } from "./identity.js";
import { Machine } from "./machine.js";
import { byPreference, chainOf, isCallOf, nestingOf, parametersOf, signaturesOf } from "./signatures.js";
import { hashValues, haveSameValues, load, type State } from "./state.js";
import { type Binding, isConstant } from "./terms.js";

/** A heap never frees a value. When it has grown by this much, the states move to a new one. */
const MAX_HEAP_BYTES = 4 << 20;
const MAX_KEPT_CALLS = 10_000;

export function callsOf(
  machine: Machine,
  steps: StepDescriber,
  engineOn: (other: Machine) => Engine<State>,
): Calls<State> {
  const { heap, spec } = machine;
  const instances = machine.instances.map((action) => new Instance(machine, action));
  const byName = new Map<string, readonly Instance[]>();
  const byCall = new Map<string, readonly Instance[]>();
  const instancesOf = (wanted: WantedCall): readonly Instance[] => {
    const named = byName.getOrInsertComputed(wanted.name, (name) => instances.filter((each) => each.mayBeNamed(name)));
    if (named.length === 1) return named;
    if (byCall.size > MAX_KEPT_CALLS) byCall.clear();
    const key = JSON.stringify([wanted.name, ...wanted.scalars]);
    return byCall.getOrInsertComputed(key, () => named.filter((each) => each.mayHave(wanted)));
  };
  const convert = keepingLast((value: Value) => toDatum(heap, value));
  let renewAt: number | undefined;
  return {
    signatures: [...new Map(instances.flatMap((each) => each.signatures.map((s) => [JSON.stringify(s), s]))).values()],
    definitions: [...spec.names].flatMap(([name, meaning]) => {
      const isDefinition = meaning.kind === "definition" && meaning.body.kind !== "native";
      return (isDefinition && meaning.parameters.length === 0) || meaning.kind === "constant" ? [name] : [];
    }),
    branches(state, wanted, most = Infinity) {
      const branches: CallBranch<State>[] = [];
      load(machine, state);
      machine.effects.beginState();
      for (const instance of wanted ? instancesOf(wanted) : instances) instance.run(state, branches, most);
      return branches;
    },
    waits(state, wanted) {
      const chosen = instancesOf(wanted);
      const names = chosen.flatMap(({ signatures }) =>
        signatures.flatMap((chain) => (chain.some(({ name }) => name === wanted.name) ? chain : [])),
      );
      const actions = chosen.map(({ action }) => action);
      return steps.blocked(state, actions).filter((wait) => names.some(({ name }) => name === wait.name));
    },
    value: (state, slot) => convert(present(state.values[slot]), slot),
    random: effectsInSearch(machine).find(({ target }) => /(^|!)Random/.test(target.name))?.target.name,
    hash: ({ values }) => hashValues(values),
    equals: (one, other) =>
      one.identity?.dropped === other.identity?.dropped && haveSameValues(one.values, other.values),
    renew(states) {
      renewAt ??= MAX_HEAP_BYTES + 2 * heap.bytes;
      if (heap.bytes < renewAt) return undefined;
      const renewed = new Machine(spec, Heap.create(spec.order), machine.options);
      // The assumptions give the registers their values.
      checkAssumptions(renewed);
      const engine = engineOn(renewed);
      const move = ({ values, level }: State) => ({ ...engine.stateOf(Array.from(values, convert)), level });
      return { engine, states: states.map(move) };
    },
  };
}

/** A definition that names a branch, or an `\E`, with its values on that branch. */
interface Entered {
  readonly name: string | undefined;
  readonly isShown: boolean;
  readonly isInHelper: boolean;
  readonly values: readonly Binding[];
}

/** An instance of an action, with code that records the names of its branches. */
class Instance {
  readonly signatures: Calls<State>["signatures"];
  /** The calls of the instance itself, if their arguments are constant. */
  readonly #fixed: readonly Call[] | undefined;
  readonly #trail: TrailEntry[] = [];
  readonly #around: readonly { readonly name: string | undefined; readonly values: TrailEntry["values"] }[];
  readonly #constant: readonly Entered[] | undefined;
  readonly #code: () => boolean;
  /** The number of entries of the trail that repeat the name of the instance. */
  readonly #skipped: number;
  #end = 0;
  #state: State | undefined;
  #branches: CallBranch<State>[] = [];

  constructor(
    readonly machine: Machine,
    readonly action: NamedAction,
  ) {
    const { evaluator } = machine;
    const chain = chainOf(action);
    this.signatures = signaturesOf(evaluator, action);
    this.#around = chain.flatMap((each) => {
      const values = parametersOf(each).map((name, at) => ({
        name,
        code: evaluator.value(present(each.arguments[at])),
      }));
      const bound = each.bindings.map(({ name, value }) => ({ name, code: () => value }));
      return [
        { name: undefined, values: bound },
        { name: each.name, values },
      ];
    });
    const isFixed = chain.every((each) => each.arguments.every((term) => isConstant(evaluator, term)));
    this.#constant = isFixed ? this.#around.map(({ name, values }) => evaluated(name, values)) : undefined;
    this.#fixed = this.#constant && callsIn([], this.#constant, machine);
    this.#skipped = Number(isCallOf(action, action.term));
    this.#code = evaluator.recordingAction(action.term, { ...nestingOf(action), entries: this.#trail }, () => {
      const [values, level] = [machine.next.slice(), present(this.#state).level + 1];
      return this.#add(identified(machine, { values, level }, false), undefined);
    });
  }

  mayBeNamed(name: string): boolean {
    return this.signatures.some((chain) => chain.some((each) => each.name === name));
  }

  /** False only if a constant argument differs. */
  mayHave({ name, scalars }: WantedCall): boolean {
    const args = this.#fixed?.find((call) => call.name === name)?.args ?? [];
    const differs = ({ name: own, value }: NamedValue): boolean => {
      const scalar =
        typeof value === "object" && value !== null
          ? "string" in value
            ? value.string
            : "variant" in value && value.variant
          : value;
      return scalars.has(own) && scalars.get(own) !== scalar;
    };
    const isRecursive = (chain: readonly Signature[]) => chain.filter((each) => each.name === name).length > 1;
    return !args.some(differs) || this.signatures.some(isRecursive);
  }

  /** Appends the branches out of the state that is loaded. */
  run(state: State, branches: CallBranch<State>[], most: number): void {
    this.#end = branches.length + most;
    [this.#state, this.#branches, this.#trail.length] = [state, branches, 0];
    catchFault(this.#code, (fault) => this.#add(undefined, fault));
  }

  #add(next: State | undefined, fault: Fault | undefined): boolean {
    const { prefix } = this.action;
    const inner = this.#trail.slice(this.#skipped).map(({ definition, isShown, isInHelper, values }) => {
      return evaluated(definition && prefix + definition.name, values, isShown, isInHelper);
    });
    const around = this.#constant ?? this.#around.map(({ name, values }) => evaluated(name, values));
    const calls = inner.some(({ name }) => name !== undefined) ? undefined : this.#fixed;
    return this.#branches.push(new Branch(next, fault, inner, around, this.machine, calls)) < this.#end;
  }
}

/** An argument that has an error is left out: the action may not use it. */
function evaluated(
  name: string | undefined,
  codes: TrailEntry["values"],
  isShown = false,
  isInHelper = false,
): Entered {
  const values: Binding[] = [];
  for (const each of codes) {
    const value = attempt(each.code);
    if (value !== undefined) values.push({ name: each.name, value });
  }
  return { name, isShown, isInHelper, values };
}

function callsIn(inner: readonly Entered[], around: readonly Entered[], { evaluator }: Machine): readonly Call[] {
  const isNamed = ({ name }: Entered): boolean => name !== undefined;
  const named = byPreference(inner.filter(isNamed), around.filter(isNamed));
  return named.map(({ name = "", values }) => ({ name, args: namedValues(evaluator, values) }));
}

class Branch implements CallBranch<State> {
  #calls: readonly Call[] | undefined;

  /** `inner` is outermost first, and `around` innermost first. */
  constructor(
    readonly next: State | undefined,
    readonly fault: Fault | undefined,
    readonly inner: readonly Entered[],
    readonly around: readonly Entered[],
    readonly machine: Machine,
    calls: readonly Call[] | undefined,
  ) {
    this.#calls = calls;
  }

  get calls(): readonly Call[] {
    this.#calls ??= callsIn(this.inner, this.around, this.machine);
    return this.#calls;
  }

  choices(name: string): readonly NamedValue[] {
    const [inside, outside] = this.#split(name);
    return this.#valuesOf([...inside, ...outside]);
  }

  describe(): TraceStep {
    const { name, args } = present(this.calls[0]);
    const bindings = this.#valuesOf(this.#split(name)[0].filter((each) => each.name === undefined));
    const blank = { from: undefined, to: undefined, says: undefined, doc: undefined, messages: [] };
    return { kind: "action", name, arguments: args.map(({ value }) => value), bindings, ...blank };
  }

  /** Returns what is entered inside and outside a definition, the nearest first. */
  #split(name: string): readonly [readonly Entered[], readonly Entered[]] {
    const all = [...this.around.toReversed(), ...this.inner];
    const at = all.findIndex((each) => each.name === name);
    const inside = all.slice(at + 1).sort((one, other) => Number(one.isInHelper) - Number(other.isInHelper));
    return [inside, all.slice(0, at).reverse()];
  }

  #valuesOf(entered: readonly Entered[]): readonly NamedValue[] {
    return entered.flatMap(({ values }) => namedValues(this.machine.evaluator, values));
  }
}
