import type { Span } from "../../core/base/source.js";
import { EvaluationFault, type Fault } from "../../core/contracts/transition-system.js";
import { FALSE, FAULT, TRUE } from "../../speed/abi/abi.js";
import { heap as cells } from "../../speed/abi/heap-layout.js";
import type { HostEvaluator, HostedInstance, InternedForm } from "../../speed/abi/hosted.js";
import type { Nodes } from "../../speed/abi/stored-layout.js";
import { MemoryViews } from "../../speed/wasm/memory.js";
import type { Spec, SpecInput } from "../core.js";
import { machineOf } from "../engine/checked-machine.js";
import { Identifier, type Identity } from "../engine/identity.js";
import type { BranchVisitor, Machine, Predicate } from "../engine/machine.js";
import { Orbits } from "../engine/orbits.js";
import { decode, encoder } from "../lower/interned/constants.js";
import { Heap } from "../values/index.js";
import { ArchivedValues, lastPartOf } from "./archived-values.js";
import { EffectGate } from "./effect-gate.js";
import { FlatValues } from "./flat-values.js";
import { type Layout, layoutOf } from "./layout.js";
import { type ProgramData, written } from "./stubs.js";

/** What a function of `Stubs.define` does. */
export type Operation = (first: number, second: number) => number;

/** Returns the operations of a module, in the order in which their stubs are defined. */
export type Program<P> = (host: Host, parameters: P) => readonly Operation[];

/** The machine of one instance of hosted code, with access to the packed states in its memory. */
export class Host {
  readonly machine: Machine;
  readonly layout: Layout;
  /** The memory of the code. An array is valid until something is evaluated. */
  readonly views: MemoryViews;
  readonly verdict: (kind: number, index: number, truth: number, number: number) => void;
  readonly fault: (transition: number, location: number) => number;
  /** Defined if the code can reach an effect. */
  readonly gate: EffectGate | undefined;
  /** True in another thread than that of the check. */
  readonly isHelper: boolean;
  readonly #emit: (state: number, transition: number) => number;
  readonly #identifier: Identifier;
  readonly #orbits: Orbits | undefined;
  readonly #variableOrder: readonly number[] | undefined;
  readonly #evaluator: HostEvaluator;
  readonly #out: number;
  readonly #representative: Int32Array;
  readonly #saved: Int32Array;

  constructor(spec: Spec, data: ProgramData, instance: HostedInstance, evaluator: HostEvaluator) {
    const { options, isReduced, memoises, out } = data;
    const views = new MemoryViews(instance.memory, { isPrefix: true });
    const isAlone = (): boolean => views.get(cells.isContended) === 0;
    const noRoom = (): Error => {
      views.put(cells.full, 1);
      return new Error("no memory for more values");
    };
    const heap = Heap.attach(instance.store, { isAlone, noRoom }, spec.order);
    this.machine = machineOf(spec, heap, { ...options, memoises });
    const origin = written.get(data)?.effects;
    this.isHelper = origin === undefined;
    this.gate = data.effectPlan && new EffectGate(this, data.effectPlan, evaluator, origin);
    this.machine.effects.onSlowdown = (slowdown) => origin?.onSlowdown(slowdown);
    this.layout = layoutOf(spec, options);
    this.views = views;
    this.verdict = instance.function("host.verdict");
    this.#emit = instance.function("host.emit");
    this.fault = instance.function("host.fault");
    this.#identifier = new Identifier(this.machine, isReduced);
    this.#orbits = isReduced ? Orbits.of(this.machine) : undefined;
    this.#variableOrder = data.variableOrder;
    this.#evaluator = evaluator;
    this.#out = out;
    this.#saved = new Int32Array(spec.variables.length);
    this.#representative = new Int32Array(spec.variables.length);
    // In another thread, any verdict makes the first worker repeat the batch, and find the warning there.
    this.machine.effects.onFirstWarning = origin?.onWarning ?? (() => this.verdict(0, 0, FALSE, 0));
    this.machine.randomCalls.onFirstDraw = origin?.onDraw;
  }

  get recorder(): HostEvaluator["recorder"] {
    return this.#evaluator.recorder;
  }

  get sampling(): HostEvaluator["sampling"] {
    return this.machine.options.memoises && !this.machine.evaluator.isPlain ? this.#evaluator.sampling : undefined;
  }

  /** Copies the values of a packed state to `now`, or to another array. */
  load(state: number, into = this.machine.now): void {
    const { words } = this.views;
    const from = (state >>> 2) + this.layout.values;
    for (let at = 0; at < into.length; at++) into[at] = words[from + at] as number;
  }

  /**
   * Returns a visitor that emits each branch of the machine as the search knows it.
   *
   * @param onStep called for a successor in `next` just before it is emitted
   * @param onPacked called after that, with the address of the packed successor
   */
  visitor(onStep?: (transition: number) => void, onPacked?: (state: number) => void): BranchVisitor {
    const { now, next } = this.machine;
    const identifier = this.#identifier.isNeeded ? this.#identifier : undefined;
    return {
      state: (transition) => {
        const identity = identifier?.identify(transition < 0);
        if (transition >= 0) onStep?.(transition);
        this.#pack(transition < 0 ? now : next, identity);
        onPacked?.(this.#out);
        return this.#emit(this.#out, transition) === 0 && this.#goesOn();
      },
      fault: (fault, transition) => this.fault(transition, this.#locationOf(fault)) === 0 && this.#goesOn(),
    };
  }

  /** Evaluates a predicate to a truth of speed/abi/abi.ts. */
  truth(predicate: Predicate): number {
    try {
      return predicate() ? TRUE : FALSE;
    } catch (error) {
      if (!(error instanceof EvaluationFault)) throw error;
      return FAULT + this.#locationOf(error.fault);
    }
  }

  /** See `HostEvaluator`. */
  internedForm(nodes: Nodes): InternedForm {
    const { heap, now } = this.machine;
    const tokens = [...heap.ranks.keys()];
    const wordOf = encoder(heap, new Map(), (node) => 4 * nodes.intern(Uint32Array.from(node)));
    return {
      wordsAt: (address) => {
        this.load(address);
        return Uint32Array.from(now, wordOf);
      },
      put: (address, words) => {
        const known = new Map();
        for (let at = 0; at < now.length; at++)
          this.views.put(address + 4 * (this.layout.values + at), decode(heap, tokens, nodes, words[at] ?? 0, known));
      },
    };
  }

  #goesOn(): boolean {
    const { afterBranch } = this.#evaluator;
    if (afterBranch === undefined) return true;
    const { now } = this.machine;
    this.#saved.set(now);
    const goesOn = afterBranch();
    now.set(this.#saved);
    return goesOn;
  }

  #pack(given: Int32Array, identity: Identity | undefined): void {
    const { layout } = this;
    const orbits = this.#orbits;
    const values =
      orbits === undefined || layout.isKeyed ? given : orbits.least(given, this.#representative, this.#variableOrder);
    const { words } = this.views;
    const out = this.#out >>> 2;
    for (let at = 0, to = out + layout.values; at < values.length; at++) words[to + at] = values[at] as number;
    if (identity === undefined) return;
    if (layout.isKeyed) {
      words[out] = identity.key;
      words[out + 1] = identity.isOutside ? 1 : 0;
    }
    if (layout.dropped !== undefined) words[out + layout.dropped] = identity.dropped;
  }

  #locationOf({ span }: Fault): number {
    if (this.views.get(cells.full) !== 0) throw new RangeError("no memory for more values");
    return errorLocation(span);
  }
}

/** Is the same in every thread. Two spans with one start share a location only if their lengths differ by 509 n. */
export function errorLocation({ start, end }: Span): number {
  return (509 * start + ((end - start) % 509)) % 2 ** 30;
}

const resolved = new WeakMap<SpecInput, Spec>();

/** Builds the host and its operations at their first use, when the heap is the one that the search works with. */
export function evaluatorOf<P>(
  program: Program<P>,
  data: ProgramData,
  instance: HostedInstance,
  resolve: () => Spec,
): HostEvaluator {
  const spec = written.get(data)?.spec ?? resolved.getOrInsertComputed(data.input, resolve);
  let host: Host | undefined;
  let operations: readonly Operation[] | undefined;
  const hostOf = (): Host => {
    host ??= new Host(spec, data, instance, evaluator);
    return host;
  };
  const evaluator: HostEvaluator = {
    evaluate: (operation, first, second) => {
      operations ??= program(hostOf(), data.parameters as P);
      return (operations[operation] as Operation)(first, second);
    },
    archiveForm: (sealed) => {
      const { machine, views, layout } = hostOf();
      return new ArchivedValues(machine.heap, views, layout, sealed);
    },
    lastPartOf: (node) => lastPartOf(instance.store.words, node),
    internedForm: (nodes) => hostOf().internedForm(nodes),
    flatForm: () => {
      const { machine, views, layout } = hostOf();
      return new FlatValues(machine.heap, views, layout, spec.variables.length);
    },
  };
  return evaluator;
}
