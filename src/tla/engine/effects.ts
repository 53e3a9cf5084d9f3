import type { Warning } from "../../core/base/warning.js";
import type { Datum } from "../../core/contracts/datum.js";
import { type Draws, finishHash, mix } from "../../core/contracts/draws.js";
import type { Slowdown } from "../../core/contracts/note.js";
import { SearchCounters } from "../../core/contracts/search-counters.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Definition, ExprNode } from "../core.js";
import { omissionError } from "../evaluate/enabled/subscripts.js";
import { type Hooks, UNREAD_WRITE } from "../library/index.js";
import {
  brief,
  fromDatum,
  fromInteger,
  fromString,
  functionFrom,
  kindOf,
  show,
  TRUE,
  textOf,
  toInteger,
  tupleOf,
  type Value,
  ValueError,
} from "../values/index.js";
import type { Machine } from "./machine.js";
import { describeAction, describeSpec, REVISION, UNKNOWN_ACTION } from "./reflection.js";
import { FailedReads } from "./registers/failed-reads.js";
import type { State } from "./state.js";
import { actionOf } from "./tlc-actions.js";

/*
 * Output, registers and random numbers. Only assumptions, the search and postconditions print and write registers.
 * States are evaluated again to describe them: that prints nothing, and its writes last until the next state.
 * In a search, random numbers depend on the seed and the state alone, so a state always has the same successors.
 * A state of a walk adds its level and the key of that walk. So each step draws anew, and a replay draws the same.
 */

/** Keys of `TLCGet` whose values never change. */
export const CONSTANT_KEYS = ["config", "spec", "revision"];
/** Keys whose values depend only on the state. */
export const STABLE_KEYS = ["level", "trace", "action", ...CONSTANT_KEYS];
const COUNTS = ["queue", "distinct", "initial", "generated", "diameter", "duration"] as const;
/** A simulation of TLC has these only as fields of `stats`. */
const KEYS_OF_SEARCH = ["queue", "distinct", "initial", "generated"];
/** A compiled search brings these up to date only after a batch. */
const LAGGING_KEYS = ["queue", "generated", "stats"];

export class Effects {
  readonly hooks: Hooks = {
    print: (text) => {
      if (this.#isLive && !this.isReplaying) this.onPrint?.(text);
    },
    mayWrite: (isRepeatable) => {
      if (!isRepeatable) this.#refuse?.();
      return (this.#isLive && !this.isReplaying) || this.isWritingOnly;
    },
    random: (bound) => this.#random(bound),
    get: (key) => this.failedReads.read(key, () => this.#get(key)),
    set: (key, value) => this.#set(key, value),
  };
  readonly onWarning = (warning: Warning): void => {
    const { span, message, omission } = warning;
    if (this.isWarningAnError) throw new EvaluationFault({ kind: "limit", span, message, parts: [] });
    if (omission !== undefined && this.#machine.options.isOmissionAnError) throw omissionError(warning);
    if (this.warnings.has(span.start)) return;
    this.warnings.set(span.start, warning);
    this.onFirstWarning?.(warning);
  };
  /** True while something is evaluated that the check itself may never need. No such result is memoised. */
  isWarningAnError = false;
  onFirstWarning: ((warning: Warning) => void) | undefined;
  /** The first warning at each offset. */
  readonly warnings = new Map<number, Warning>();
  readonly onDraw = (offset: number): void => this.#machine.randomCalls.onDraw(offset);
  /** Precedes each write of a register. */
  onWrite: ((key: Value, value: Value) => void) | undefined;
  onPrint: ((text: string) => void) | undefined;
  onSlowdown: (slowdown: Slowdown) => void = () => {};
  /** The constant definitions whose effects have taken place. */
  readonly evaluatedConstants = new Set<Definition>();
  readonly onConstant = (definition: Definition): void => {
    if (this.#isLive) this.evaluatedConstants.add(definition);
  };
  /** The state in `Machine.now`; undefined for constants and the initial predicate. */
  state: State | undefined;
  /** The state in `Machine.next`; undefined while `Next` makes it. */
  after: State | undefined;
  /** `State.walkKey` of the initial states that are being listed. */
  walkKey: number | undefined;
  /** Defined during a simulation. */
  walk: Pick<Draws, "run" | "position"> | undefined;
  /** Counts the random numbers, and the reads of counters and of registers that the search has written. */
  volatileReads = 0;
  randomNumbers = 0;
  /** Counts the calls that read or write what a search can change: registers, counts, files and the clock. */
  accesses = 0;
  readonly onAccess = ({ name, span, args: [key] }: ExprNode<"native">): void => {
    this.failedReads.site = span.start;
    const isConstant = name === "TLCGet" && key?.kind === "string" && CONSTANT_KEYS.includes(key.value);
    if (!isConstant && name !== UNREAD_WRITE && !/^(Print|Random)/.test(name)) this.accesses += 1;
  };
  readonly failedReads = new FailedReads();
  /** As in TLC, a successor counts as `generated` in its constraints, and a new state as `found` in its invariants. */
  pending: "generated" | "found" | undefined;
  /** True if `TLCSet("exit", TRUE)` was evaluated in this search or walk. */
  isExitRequested = false;
  /** While it is true, files are written although nothing else has an effect. */
  isWritingOnly = false;
  /** True while a walk is taken again, which writes only registers. */
  isReplaying = false;
  /** See `mute`. */
  isMuted = false;

  readonly #machine: Machine;
  /** The values of `TLCGet("spec")`, and of `TLCGet("action")` by instance. */
  readonly #descriptions = new Map<number | "spec" | undefined, Value>();
  #isLive = false;
  #isInAlias = false;
  /** Defined during `unmuted`. */
  #refuse: (() => never) | undefined;
  #counters = new SearchCounters();
  #initialBranches = 0;
  #startTime = Date.now();
  #registers = new Map<Value, Value>();
  /** The registers before the first search. */
  #assumed: ReadonlyMap<Value, Value> | undefined;
  #beforeInitial: ReadonlyMap<Value, Value> = new Map();
  readonly #passing = new Map<Value, Value>();
  /** The registers that were written since the search began. */
  readonly #written = new Set<Value>();
  /** The state of the random generator; undefined before the first number of an evaluation. */
  #stream: number | undefined;
  /** Defined while a constraint is evaluated. */
  #salt: (() => string) | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Starts a search, which has these counters. */
  watch(counters: SearchCounters): void {
    this.#assumed ??= this.#registers;
    this.#registers = new Map(this.#assumed);
    this.#counters = counters;
    this.#initialBranches = 0;
    this.#startTime = Date.now();
    this.#written.clear();
    this.isMuted = false;
  }

  /** Starts a search by compiled code, whose states are only replayed here. */
  mute(): void {
    this.watch(Object.assign(new SearchCounters(), { end: "stopped" }));
    this.isMuted = true;
  }

  /** Evaluates as a part of that search: see `EngineEffects.run`. */
  unmuted<T>(counters: SearchCounters, evaluate: () => T, refuse?: () => never): T {
    const muted = this.#counters;
    this.#counters = counters;
    this.#refuse = refuse;
    try {
      return evaluate();
    } finally {
      this.#counters = muted;
      this.#refuse = undefined;
    }
  }

  /** True while a search runs. A simulation is none. */
  get isSearching(): boolean {
    return this.#assumed !== undefined && this.#counters.end === undefined;
  }

  /** Returns a function that gives the registers their present values again. */
  saveRegisters(): () => void {
    const saved = [...this.#registers];
    return () => {
      this.#registers = new Map(saved);
    };
  }

  countInitial(): void {
    if (this.#counters.level === 0) this.#initialBranches += 1;
  }

  /** Sets the counts of a finished search, for postconditions. */
  conclude(
    counts: Pick<SearchCounters, "states" | "initial" | "steps" | "depth" | "expanded">,
    initialBranches: number,
  ): void {
    this.#counters = Object.assign(new SearchCounters(), counts, { end: "exhausted" });
    this.#initialBranches = initialBranches;
    this.walk = undefined;
    this.state = undefined;
  }

  /** Evaluates with effects. */
  live<T>(evaluate: () => T): T {
    return this.#with(true, evaluate);
  }

  /** Evaluates with effects, unless the search has ended. */
  searching<T>(evaluate: () => T): T {
    return this.#with(this.#counters.end === undefined, evaluate);
  }

  /** Interrupts an evaluation for others, which have no effects unless they request them. */
  aside<T>(evaluate: () => T): T {
    const [state, stream] = [this.state, this.#stream];
    try {
      return this.#with(false, evaluate);
    } finally {
      this.state = state;
      this.#stream = stream;
    }
  }

  inAlias<T>(evaluate: () => T): T {
    this.#isInAlias = true;
    try {
      return evaluate();
    } finally {
      this.#isInAlias = false;
    }
  }

  beginInitial(): void {
    this.isExitRequested = false;
    this.state = undefined;
    this.beginState();
    if (!this.repeatsInitial) this.#beforeInitial = new Map(this.#registers);
    else for (const [key, value] of this.#beforeInitial) this.#passing.set(key, value);
  }

  /** True in the later runs of `everystep tlc`. TLC evaluates initial states only once, before all runs. */
  get repeatsInitial(): boolean {
    return this.#machine.options.staysInConstraints === true && (this.walk?.run ?? 1) > 1;
  }

  /** Evaluates `Init`, or a predicate of its states. A repetition has no effects, and reads the first registers. */
  initially<T>(evaluate: () => T): T {
    return this.repeatsInitial ? this.aside(evaluate) : this.searching(evaluate);
  }

  beginState(): void {
    this.#stream = undefined;
    if (this.#passing.size > 0) this.#passing.clear();
  }

  /**
   * Returns a predicate whose random numbers do not depend on what was evaluated before.
   *
   * @param salt makes them independent of those that `Next` draws in the same state
   */
  isolate(predicate: () => boolean, salt?: () => string): () => boolean {
    return () => {
      const [stream, outer] = [this.#stream, this.#salt];
      [this.#stream, this.#salt] = [undefined, salt];
      try {
        return predicate();
      } finally {
        [this.#stream, this.#salt] = [stream, outer];
      }
    };
  }

  #with<T>(isLive: boolean, evaluate: () => T): T {
    const outer = this.#isLive;
    this.#isLive = isLive;
    try {
      return evaluate();
    } finally {
      this.#isLive = outer;
    }
  }

  /** Hashes the text of the state, as ids vary. */
  #startOfStream(): number {
    const { heap, options } = this.#machine;
    const text = Array.from(this.state?.values ?? [], (value) => show(heap, value)).join() + (this.#salt?.() ?? "");
    let hash = options.seed ?? 0;
    for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
    const { walkKey } = this.state ?? this;
    return walkKey === undefined ? hash : mix(mix(walkKey, this.state?.level ?? 0), hash);
  }

  /** A Weyl sequence with the finaliser of MurmurHash3. */
  #random(bound: number): number {
    this.#machine.evaluator.wideSets.effects += 1;
    this.volatileReads += 1;
    this.randomNumbers += 1;
    this.#stream ??= this.#startOfStream();
    this.#stream = (this.#stream + 0x9e3779b9) | 0;
    return Math.floor(((finishHash(this.#stream) >>> 0) / 2 ** 32) * bound);
  }

  #get(key: Value): Value {
    const { heap } = this.#machine;
    const name = this.#nameOf("TLCGet", key);
    if (name === undefined ? this.#written.has(key) : !STABLE_KEYS.includes(name)) this.volatileReads += 1;
    if (name !== undefined) return this.#named(name);
    const value = (this.#isLive ? undefined : this.#passing.get(key)) ?? this.#registers.get(key);
    if (value !== undefined) return value;
    const text = brief(heap, key);
    throw new ValueError(
      "key",
      `the register ${text} has no value`,
      `set it first, as in \`ASSUME TLCSet(${text}, 0)\``,
    );
  }

  #set(key: Value, value: Value): void {
    this.#machine.evaluator.wideSets.effects += 1;
    const name = this.#nameOf("TLCSet", key);
    if (name === undefined) this.onWrite?.(key, value);
    if (name === undefined && this.#isLive) this.#written.add(key);
    if (name === undefined) (this.#isLive ? this.#registers : this.#passing).set(key, value);
    else if (name !== "exit") throw new ValueError("key", `\`TLCSet(${JSON.stringify(name)}, …)\` is not supported`);
    else if (this.#isLive && value === TRUE) this.isExitRequested = true;
  }

  /** Returns undefined for the key of a register: a natural number, or a string that starts with `s:`. */
  #nameOf(operator: string, key: Value): string | undefined {
    const { heap } = this.#machine;
    const kind = kindOf(heap, key);
    if (kind === "string") return textOf(heap, key).startsWith("s:") ? undefined : textOf(heap, key);
    if (kind === "integer" && toInteger(heap, key) >= 0) return undefined;
    throw new ValueError("type", `\`${operator}\` needs a natural number or a string, not ${brief(heap, key)}`);
  }

  #named(name: string): Value {
    const { heap, spec, options, checksDeadlock } = this.#machine;
    const record = (fields: Record<string, Datum>): Value => fromDatum(heap, { record: Object.entries(fields) });
    if (LAGGING_KEYS.includes(name)) this.#refuse?.();
    if (options.staysInConstraints && options.mode === "simulate" && KEYS_OF_SEARCH.includes(name))
      throw new ValueError("key", `\`TLCGet("${name}")\` is not defined in a simulation`);
    const counts = this.#counts();
    const count = COUNTS.find((each) => each === name);
    if (count !== undefined) return fromInteger(heap, counts[count]);
    switch (name) {
      case "level":
        return fromInteger(heap, this.state?.level ?? 0);
      case "stats":
        return record({ ...counts, worker: 0, ...(options.mode === "simulate" && this.#ofRuns()) });
      case "config": {
        const seed = { string: String(options.seed ?? 0) };
        const { mode = options.mode ?? "bfs", ...limits } = spec.input.additions?.config ?? {};
        return record({ mode: { string: mode }, ...limits, deadlock: checksDeadlock, worker: 1, seed });
      }
      case "revision":
        return fromDatum(heap, REVISION);
      case "spec":
        return this.#descriptions.getOrInsertComputed(name, () => fromDatum(heap, describeSpec(this.#machine)));
      case "action":
        return this.#action(this.state?.instance);
      case "action'":
        return this.#action((this.after ?? this.#machine).instance);
      case "all":
      case "all:named":
        return this.#all(name === "all" ? "integer" : "string");
      case "trace":
        return this.#trace();
      // TLC needs this property to evaluate `\cdot`, so modules assume it.
      case "-Dtlc2.tool.impl.Tool.cdot":
        return fromString(heap, "true");
      default: {
        const isKnown = name.startsWith("-D");
        throw new ValueError("key", `\`TLCGet(${JSON.stringify(name)})\` is not ${isKnown ? "supported" : "defined"}`);
      }
    }
  }

  /** A search keeps one of the ways to a state. TLC has a placeholder there, with which a claim would mean nothing. */
  #action(instance: number | undefined): Value {
    const { heap, options } = this.#machine;
    if (this.#isInAlias || options.mode === "simulate")
      return this.#descriptions.getOrInsertComputed(instance, () =>
        fromDatum(heap, describeAction(this.#machine, instance)),
      );
    if (options.staysInConstraints || this.#salt !== undefined) return fromDatum(heap, UNKNOWN_ACTION);
    throw new ValueError("key", '`TLCGet("action")` is known only in `ALIAS` and in a simulation');
  }

  /** The further fields of `TLCGet("stats")` in a simulation. After it, each run counts as an initial state. */
  #ofRuns(): Record<string, Datum> {
    const traces = this.walk?.run ?? this.#counters.initial;
    const steps = new Map<string, number>();
    for (let at = this.state; at?.instance !== undefined; at = at.before) {
      const { name } = actionOf(this.#machine, at.instance);
      steps.set(name, (steps.get(name) ?? 0) + 1);
    }
    return { traces, behavior: { record: Object.entries({ actions: { record: [...steps] }, id: traces }) } };
  }

  #counts(): Record<(typeof COUNTS)[number], number> {
    const { states, initial, steps, depth, unexplored, level } = this.#counters;
    const { isSearching, pending } = this;
    const found = Number(isSearching && pending === "found");
    return {
      // The state that is being expanded has left the queue. An initial state enters it before it is checked.
      queue: isSearching && level > 0 ? unexplored - 1 : unexplored + found,
      distinct: states + found,
      initial,
      generated: this.#initialBranches + steps + Number(isSearching && pending === "generated"),
      diameter: Math.max(1, depth, found * (level + 1)),
      duration: Math.floor((Date.now() - this.#startTime) / 1000),
      // As in TLC, the diameter of a simulation is the number of its run.
      ...(this.walk && { generated: this.walk.position + 1, diameter: this.walk.run }),
    };
  }

  /** Returns the function from each register to its values in all workers, of which there is one. */
  #all(kind: "integer" | "string"): Value {
    const { heap } = this.#machine;
    const entries = [...this.#registers].filter(([key]) => kindOf(heap, key) === kind);
    const keys = entries.map(([key]) => key);
    const values = entries.map(([, value]) => tupleOf(heap, [value]));
    return functionFrom(heap, keys, values);
  }

  /** Returns the path to the state, as a sequence of records. */
  #trace(): Value {
    const { heap, spec } = this.#machine;
    const names = spec.variables.map(({ name }) => fromString(heap, name));
    const records: Value[] = [];
    for (let at = this.state; at !== undefined; at = at.before) records.push(functionFrom(heap, names, [...at.values]));
    return tupleOf(heap, records.reverse());
  }
}
