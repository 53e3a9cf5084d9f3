import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { NamedValue } from "../../contracts/result.js";
import type {
  Binding,
  CallEvent,
  Executed,
  Expr,
  MilestoneKind,
  NamedBranch,
  Pattern,
  Sighting,
  StatementNode,
} from "../../model/ir.js";
import type { ExprAtom } from "../../model/program/atoms.js";
import type { Program, SiteCounters } from "../../model/program/program.js";
import { summaryOf } from "../../model/values/evaluation-rules.js";
import { combineHashes, hashOf, same, type Value } from "../../model/values/value.js";
import { namedValue } from "../../model/values/words.js";
import type { Activation } from "./recursion.js";

/** An event on a branch through a step. Events are recorded only if the branch is described. */
export type StepEvent =
  | { readonly kind: "argument"; readonly value: Value }
  | { readonly kind: "branch" | "crash"; readonly branch: NamedBranch }
  /** The branch that was taken, named or not, of an `either` with `names`. */
  | { readonly kind: "either"; readonly names: readonly (NamedBranch | undefined)[]; readonly index: number }
  | { readonly kind: "name"; readonly binding: Binding; readonly value: Value; readonly isTemporary?: true }
  /** A call or an iteration begins or ends, and so replaces the value of a named variable. */
  | { readonly kind: "scope"; readonly slot: number; readonly old: Value }
  | (CallEvent & { readonly values: readonly Value[]; readonly result: Value | undefined; readonly pattern: Pattern })
  | {
      readonly kind: "send" | "receive" | "lose";
      readonly channel: number;
      readonly key: Value | undefined;
      readonly message: Value;
    };

/** A variable, or with a key one element of it, that a step reads or assigns. */
export interface Access {
  readonly kind: "read" | "write";
  readonly slot: number;
  readonly key: Value | undefined;
}

/** A variable or a part of one, with its value. */
export interface Place {
  readonly slot: number;
  /** Keys, positions, and names of fields. */
  readonly path: (Value | string)[];
  value: Value;
}

export interface Read extends Access, Place {
  readonly kind: "read";
  span: Span;
  key: Value | undefined;
  /** True if the value includes the waiting writes of the process. */
  isView?: true;
}

export interface Assignment extends Access, Place {
  readonly kind: "write";
  readonly old: Value;
  /** The value of the whole slot before the assignment. */
  readonly oldVariable: Value;
  readonly implicit: StatementNode<"assign">["implicit"];
  /** The right side. */
  readonly expr: Expr;
  /** The number of reads in the statement. */
  readonly reads: number;
  readonly lastRead: Read | undefined;
}

/** An element that a step has found in a variable: see `witnesses.ts`. */
export interface Witness {
  readonly slot: number;
  readonly value: Value;
}

/** A point of a split step, with the number of records of each kind that precede it. */
export interface Milestone {
  readonly kind: MilestoneKind;
  readonly events: number;
  readonly accesses: number;
}

/** A sighting, with the frame in which its expressions have their values. */
export type PassedSighting = Sighting & { readonly frame: Frame };

/** The accesses and the executed code on the branches through a step. They share the part before their choice. */
class AccessLog {
  /** After a place is evaluated, this is its read. */
  lastRead: Read | undefined;
  reads = 0;
  readonly #own: (Access | Read | Assignment)[] = [];
  readonly #executed: Executed[] = [];
  #witnesses: Witness[] = [];
  readonly #milestones: Milestone[] = [];
  readonly #sightings: PassedSighting[] = [];

  constructor(readonly shared: AccessLog | undefined = undefined) {}

  /** Adds an access whose value is unknown. */
  add(kind: Access["kind"], slot: number, key: Value | undefined): void {
    this.#own.push({ kind, slot, key });
  }

  addRead(slot: number, key: Value | undefined, value: Value, span: Span): void {
    this.lastRead = { kind: "read", slot, key, path: key === undefined ? [] : [key], value, span };
    this.reads += 1;
    this.#own.push(this.lastRead);
  }

  addView(slot: number, value: Value, span: Span): void {
    this.addRead(slot, undefined, value, span);
    present(this.lastRead).isView = true;
  }

  /** Records that the step uses only this part of what it has read. */
  narrow(read: Read | undefined, part: Value | string, value: Value, span: Span): void {
    if (read === undefined) return;
    read.path.push(part);
    read.value = value;
    read.span = span;
    this.lastRead = read;
  }

  addAssignment(assignment: Assignment): void {
    this.#own.push(assignment);
  }

  addExecuted(code: Executed): void {
    this.#executed.push(code);
  }

  addAll(accesses: readonly Access[]): void {
    for (const access of accesses) this.#own.push(access);
  }

  addMilestone(kind: MilestoneKind, events: number): void {
    this.#milestones.push({ kind, events, accesses: this.#own.length });
  }

  /** Their numbers are positions in the trail and in `all()`. */
  milestones(): readonly Milestone[] {
    const all: Milestone[] = [];
    let accesses = 0;
    for (const log of this.#chain()) {
      for (const own of log.#milestones) all.push({ ...own, accesses: accesses + own.accesses });
      accesses += log.#own.length;
    }
    return all;
  }

  addSighting(sighting: PassedSighting): void {
    this.#sightings.push(sighting);
  }

  sightings(): readonly PassedSighting[] {
    return this.#chain().flatMap((log) => log.#sightings);
  }

  addWitness(slot: number, value: Value): void {
    this.#witnesses.push({ slot, value });
  }

  /** Forgets the witnesses that `evaluate` finds in this variable. */
  withoutWitnesses<T>(slot: number | undefined, evaluate: () => T): T {
    const { length } = this.#witnesses;
    const result = evaluate();
    if (this.#witnesses.length > length)
      this.#witnesses = this.#witnesses.filter((witness, at) => at < length || witness.slot !== slot);
    return result;
  }

  /** The first log is left out, because the parameters of all actions are evaluated in it. */
  witnesses(): readonly Witness[] {
    const logs = this.#chain().slice(1);
    return logs.flatMap((log) => log.#witnesses);
  }

  all(): readonly Access[] {
    return this.#chain().flatMap((log) => log.#own);
  }

  /** Returns the accesses with values. Like `witnesses`, it leaves the first log out. */
  uses(): readonly (Read | Assignment)[] {
    const uses: (Read | Assignment)[] = [];
    for (const log of this.#chain().slice(1)) for (const access of log.#own) if ("path" in access) uses.push(access);
    return uses;
  }

  executed(): readonly Executed[] {
    return this.#chain().flatMap((log) => log.#executed);
  }

  #chain(): readonly AccessLog[] {
    const logs: AccessLog[] = [this];
    for (let log = this.shared; log !== undefined; log = log.shared) logs.push(log);
    return logs.reverse();
  }
}

/** Each access to a sequence asks for its text, in case it fails. */
const texts = new WeakMap<object, WeakMap<Span, string>>();

/**
 * The context of an evaluation. `values` and `trail` are never changed in place, but the environment is: after
 * backtracking to a choice, its names are bound again.
 */
export class Frame {
  constructor(
    readonly program: Program,
    /** One value for each of `Model.variables`. Inside a step, these are the values so far. */
    readonly values: readonly Value[] = [],
    /** By binding number. */
    readonly environment: Value[] = newEnvironment(program),
    /** The state after the step, in claims about steps. */
    readonly next: readonly Value[] | undefined = undefined,
    readonly siteCounters: SiteCounters | undefined = undefined,
    /** Undefined if nothing is recorded, like the accesses. */
    readonly trail: readonly StepEvent[] | undefined = undefined,
    readonly accesses: AccessLog | undefined = undefined,
    /** The innermost call of a recursive definition that is in progress. */
    readonly activation: Activation | undefined = undefined,
  ) {}

  /** Returns the frame for the body of a recursive definition. */
  inCall(activation: Activation): Frame {
    const { program, values, next, siteCounters, trail, accesses } = this;
    return new Frame(program, values, newEnvironment(program), next, siteCounters, trail, accesses, activation);
  }

  withValues(values: readonly Value[]): Frame {
    const { program, environment, siteCounters, trail, accesses } = this;
    return new Frame(program, values, environment, undefined, siteCounters, trail, accesses);
  }

  assign(slot: number, value: Value): Frame {
    // In Node 20, this is faster than `with`.
    const values = this.values.slice();
    values[slot] = value;
    return this.withValues(values);
  }

  /** Returns a frame with an environment of its own, so that bindings do not change this one. */
  copy(): Frame {
    const { program, values, environment, next, siteCounters, trail, accesses } = this;
    return new Frame(program, values, environment.slice(), next, siteCounters, trail, accesses, this.activation);
  }

  /** Returns a frame for the same state, without bindings and without recording. */
  withoutBindings(): Frame {
    return new Frame(this.program, this.values);
  }

  withoutTrail(): Frame {
    return new Frame(this.program, this.values, this.environment);
  }

  startTrail(): Frame {
    return new Frame(this.program, this.values, this.environment, this.next, this.siteCounters, [], new AccessLog());
  }

  /** Returns the frame of one branch after a choice. */
  record(...events: readonly StepEvent[]): Frame {
    const { program, values, environment, next, siteCounters, trail, accesses } = this;
    if (trail === undefined) return this;
    return new Frame(program, values, environment, next, siteCounters, [...trail, ...events], new AccessLog(accesses));
  }

  /** True if the branch is a crash. Requires a trail. */
  get isCrash(): boolean {
    return this.trail?.some(({ kind }) => kind === "crash") === true;
  }

  value(slot: number): Value {
    return present(this.values[slot]);
  }

  lookUp(binding: Binding): Value {
    const value = this.environment[binding.number];
    if (value === undefined) throw new UnboundName(binding);
    return value;
  }

  bind(binding: Binding, value: Value): void {
    this.environment[binding.number] = value;
  }

  bindAll(names: ExprAtom["names"]): this {
    for (const { binding, value } of names) this.bind(binding, value);
    return this;
  }

  /** Returns those of the names that are bound, with their values. */
  boundOf(bindings: readonly Binding[]): ExprAtom["names"] {
    return bindings.flatMap((binding) => {
      const value = this.environment[binding.number];
      return value === undefined ? [] : [{ binding, value }];
    });
  }

  describeNames(bindings: readonly Binding[]): readonly NamedValue[] {
    return bindings.map((binding) => namedValue(binding, this.lookUp(binding), this.program.model));
  }

  summaryOf(expr: Expr) {
    return summaryOf(expr, this.program.model);
  }

  countSite(site: number | undefined, isWitnessed: boolean): void {
    if (site === undefined || this.siteCounters === undefined || this.activation?.isRepeating) return;
    const { evaluated, witnessed } = this.siteCounters;
    evaluated[site] = (evaluated[site] ?? 0) + 1;
    if (isWitnessed) witnessed[site] = (witnessed[site] ?? 0) + 1;
  }

  /** Returns a piece of the spec's text on one line, without comments. */
  text(span: Span): string {
    const { source } = this.program.model;
    const known = texts.getOrInsertComputed(source, () => new WeakMap<Span, string>());
    return known.getOrInsertComputed(span, () =>
      source
        .slice(span)
        .replace(/\/\/[^\n]*/g, "")
        .replace(/\s+/g, " "),
    );
  }
}

/** A bug, except in `says`, which may use names that only another branch binds. */
export class UnboundName extends Error {
  constructor(binding: Binding) {
    super(`internal error: ${binding.name} is not bound`);
    this.name = "Unbound";
  }
}

export function newEnvironment(program: Program): Value[] {
  return new Array<Value>(program.model.bindings);
}

export class State {
  readonly hash: number;
  readonly #hashes: readonly number[];

  /** `before`: a state that shares most values with this one, whose hashes are reused. */
  constructor(
    readonly values: readonly Value[],
    before: State | undefined = undefined,
  ) {
    this.#hashes = values.map((value, slot) => {
      const reused = before !== undefined && before.values[slot] === value ? before.#hashes[slot] : undefined;
      return reused ?? hashOf(value);
    });
    this.hash = combineHashes(this.#hashes);
  }

  equals(other: State): boolean {
    return this.hash === other.hash && this.values.every((value, slot) => same(value, present(other.values[slot])));
  }
}
