import type { Span } from "../../core/base/source.js";
import type { Warning } from "../../core/base/warning.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Atom, RefinedSpec, ViewPart } from "../../core/contracts/spec-parts.js";
import type { Callee } from "../wasm/function-builder.js";
import type { Module } from "../wasm/module-builder.js";
import type { HostedCode, MayBeHosted } from "./hosted.js";
import type { Nodes, Recode, StoredLayout } from "./stored-layout.js";
import type { TreeReader } from "./value-tree.js";

/*
 * The interface between compiled code and the search that runs it. Compiled code is functions in a module whose memory
 * is `env.memory`. It calls
 *
 *   emit(state, transition) → stop       a branch ended in this packed state; transition -1: initial state
 *   fault(transition, location) → stop   a branch ended in an error
 *   verdict(kind, index, truth, number)
 *
 * and provides
 *
 *   initial()                            emits all initial states
 *   expand(state)                        emits all successors of the state, in the order of the interpreter
 *   checkState(state, number) → inside   evaluates the undecided invariants and reachables, then the constraints
 *   mayTerminate(state) → truth
 *
 * `expand` also checks the undecided step invariants and refinements, before the step is emitted; `number` is 0 then.
 * If `stop` is not zero, the code returns at once. The search may then expand the same state again, and skips the
 * branches that it has. `verdict` is called only for an invariant or step invariant that is not true, a reachable that
 * is not false, and an error in a constraint. States outside a constraint are counted in `excluded`. A truth is 0 for
 * false, 1 for true, or 2 plus the location of an error. Errors at different spans have different locations.
 */

/** The claim kinds of `verdict`, indexed by its first argument. */
export const claimKinds = ["invariant", "reachable", "constraint"] as const;

/** The first argument of `verdict` for a step invariant. The refinements follow the step invariants. */
export const STEP_INVARIANT = claimKinds.length;

/** Truth values. From `FAULT` on, the value is `FAULT` plus the location of an error. */
export const FALSE = 0;
export const TRUE = 1;
export const FAULT = 2;

/** Functions that compiled code imports. */
export interface HostFunctions {
  readonly emit: Callee;
  readonly fault: Callee;
  readonly verdict: Callee;
  /** Returns the time in milliseconds. If present, compiled code measures the cost of each transition. */
  readonly now?: Callee | undefined;
  /** See hosted.ts. Undefined unless the code `isHosted` or `mayAsk`. */
  readonly evaluate?: Callee | undefined;
  /** Defined in a walk. */
  readonly draws?: DrawFunctions | undefined;
  /** Defined in a walk: the address of the `BranchOrigin` of the emitted branch, without its transition. */
  readonly origin?: number | undefined;
  /** Defined in a calm run: `isWanted(transfer) → i32`, which is `Draws.filter`. */
  readonly isWanted?: Callee | undefined;
  /** Undefined if every branch is to be emitted. */
  readonly sleepSets?: SleepSetCells | undefined;
}

/** `open(size - 1: i64, isBlocked)`, `next() → i64` and `takeRun() → i32` of core/contracts/draws.ts. */
export interface DrawFunctions extends Readonly<Record<"open" | "next" | "takeRun", Callee>> {
  /** The address of the number of successors so far. */
  readonly successors: number;
}

/** The largest number of processes in a sleep set: one bit each, in one byte. */
export const MAX_ASLEEP = 8;

/** Addresses of 32-bit cells for the sleep sets (speed/compiler/steps/sleep-sets.ts). */
export interface SleepSetCells {
  /** The sleep set of the state being expanded. */
  readonly expanded: number;
  /** The sleep set of the next successor, if this branch is the first to find it. */
  readonly next: number;
  /** Not zero while the emitted branches are only to be counted. */
  readonly countOnly: number;
  /** Number of branches of the expanded state. Compiled code adds those that it does not emit. */
  readonly branches: number;
}

export interface SleepSetEffect {
  /** The byte of the patterns of earlier steps that is the successor's sleep set. Undefined if that is empty. */
  readonly column: number | undefined;
  /** The bits that the step adds to these patterns if it is enabled. */
  readonly pattern: bigint;
}

/** Results are cached for up to this many 32-bit words of a state, and this many members. */
export const MAX_CACHED_WORDS = 4;
export const MAX_CACHED_MEMBERS = 16;

/** A member of a process, or an action without parameters. */
export interface CacheableMember {
  /** `expand(state)` emits the branches of this member alone. */
  readonly expand: Callee;
  /** The bits of its label in a state. */
  readonly label: { readonly bit: number; readonly width: number };
  /** By label. `mask` has all bits that the step reads or writes, and those of the label. */
  readonly labels: readonly (SleepSetEffect & { readonly mask: bigint })[];
}

/** The module that compiled code is written to. Others may write to it as well. */
export interface EmitTarget {
  readonly module: Module;
  readonly host: HostFunctions;
  /** The first free memory address. */
  readonly base: number;
  /**
   * Defined in the search for hangs: predicates of states, for `EmittedFunctions.atoms`. Lowered code then writes the
   * `BranchOrigin`, with a hash of the step's fair groups as its `transfer`.
   */
  readonly atoms?: readonly Atom[] | undefined;
  /** If defined, lowered code can record its steps, and these `CompiledStatePredicates.atomNumbers`. */
  readonly recordedAtoms?: readonly number[] | undefined;
}

/** The visited set compares narrower states in full. */
export const MIN_KEYED_WORDS = 5;

/** A compiled spec. Each worker writes its own module, with its own memory. */
export interface CompiledModel extends MayBeHosted {
  /** 32-bit words per packed state. */
  readonly words: number;
  /**
   * If defined, this many 64-bit words at the start identify a state. Of several states with one key, the search keeps
   * the first. Such a state has at least `MIN_KEYED_WORDS` words.
   */
  readonly keyWords64?: number | undefined;
  /** True if a key may list the views of an orbit. Releases up to 0.5.0 have other keys there, and may lose states. */
  readonly mayListViews?: boolean | undefined;
  /** See `Symmetry`. */
  readonly labellingLimit?: number | undefined;
  readonly variableOrder?: readonly number[] | undefined;
  readonly transitions: number;
  readonly invariants: number;
  readonly reachables: number;
  readonly constraints: number;
  readonly stepInvariants: number;
  readonly sites: number;
  /** True if compiled code measures the cost of transitions. It then needs `HostFunctions.now`. */
  readonly isProfiled?: boolean | undefined;
  /** True if compiled code uses `HostFunctions.sleepSets`. */
  readonly hasSleepSets?: boolean | undefined;
  /** True if the search is to decide `SearchCounters.standstill`. */
  readonly watchesStandstills?: boolean | undefined;
  /** What the evaluators of hosted code in this thread have warned about, by offset. */
  readonly warnings?: { readonly found: ReadonlyMap<number, Warning>; add(warning: Warning): void } | undefined;
  /** True if hosted code can reach an effect: see `EffectMode`. */
  readonly hasEffects?: boolean | undefined;
  /** True if it leaves out writes of registers. `Engine.conclude` then needs `EndedSearch.numbered`. */
  readonly dropsWrites?: boolean | undefined;
  /** @throws Unsupported */
  write(target: EmitTarget): EmittedFunctions;
  /** If defined, only this code has the initial states. @throws Unsupported */
  writeInitial?(target: EmitTarget): EmittedInitial;
  /** Undefined if this is not a spec; then only the same code can continue with its states. */
  storage?(): StateStorage;
  /** Compiles predicates of states. If `hasActors` is false, all actors are 0. Undefined if this is not a spec. */
  statePredicates?(atoms: readonly Atom[], hasActors?: boolean): CompiledStatePredicates;
  /** The same, with the branches that count for `FairChoices`. Successors are not permuted. */
  fairChoices?(atoms: readonly Atom[]): CompiledStatePredicates;
  /** Compiles predicates of steps. */
  stepPredicates?(atoms: readonly Atom[]): CompiledStepPredicates;
  /** Compiles the view of a state: the values of some expressions. An error is a value of its own. */
  view?(parts: readonly ViewPart[]): CompiledView;
  /** Compiles a refinement mapping and the steps of the abstract spec. */
  mappedSteps?(refined: RefinedSpec): CompiledMappedSteps;
  /** Like `statePredicates`, for orbits. Successors are representatives, and the actor is the node of a label. */
  labelledSteps?(ofStates: readonly Atom[], ofSteps: readonly Atom[], hasActors?: boolean): CompiledStatePredicates;
}

/**
 * The words of a step's label: its actor, whether it changes the state, and the truth of each predicate of steps. The
 * members of the symmetric types follow, in the order that makes the successor a representative.
 */
export const labelWords = { actor: 0, isChanging: 1, truths: 2 } as const;

/** Numbers the labels of `CompiledModel.labelledSteps`. */
export interface LabelDecoder {
  /** Returns the number of the label at the start of `words`, or 0 for a stuttering step that receives nothing. */
  decode(actor: number, words: Int32Array): number;
}

/** Converts packed states to values and to other layouts. */
export interface StateStorage {
  readonly layout: StoredLayout;
  /** True if states refer to nodes that `layout` does not show. They have no flat form, so no node may be dropped. */
  readonly hasHiddenNodes?: boolean;
  /** Defined for lowered code with keys. True if a packed state has the key that the evaluator gives its values. */
  readonly hasRightKey?: ((state: Uint32Array, nodes: Nodes) => boolean) | undefined;
  /** Returns the layout of release 0.1.0, whose checkpoints describe none. It has no sparse maps. */
  firstLayout(): StoredLayout;
  /**
   * Returns a function that packs states stored in another layout.
   *
   * @param oldNodes the nodes that stored states refer to
   * @param newNodes the nodes that packed states refer to
   * @throws Unreadable
   */
  recoder(layout: StoredLayout, oldNodes: Nodes, newNodes: Nodes): Recode;
  /** Returns the values of a packed state, in the order of `Model.variables`. */
  values(state: Uint32Array, nodes: Nodes): readonly Datum[];
  /** Defined for lowered code. Returns a function from a packed state to its `Engine.ids`, for one heap. */
  idReader?(nodes: Nodes): (state: Uint32Array) => Int32Array;
  /**
   * Returns a reader for each of the first variables of `layout`. They are valid until nodes are dropped.
   *
   * @param initial an unpacked initial state
   */
  trees(nodes: Nodes, initial: Uint32Array): readonly TreeReader[];
}

/** A spec compiled to evaluate predicates of single steps. */
export interface CompiledStepPredicates extends MayBeHosted {
  /**
   * Does not call `HostFunctions.verdict`.
   *
   * @throws Unsupported
   */
  write(target: EmitTarget): EmittedStepPredicates;
  /** Writes the predicates without `expand`, for steps that are already found. */
  writeTruths(target: EmitTarget): EmittedPredicates;
}

export interface EmittedPredicates extends EmittedCode, Pick<EmittedFunctions, "evaluated" | "witnessed"> {
  /** `before(state)` and `after(state)` set the packed states before and after the step. */
  readonly before: Callee;
  readonly after: Callee;
  /** `truth() → truth`, one for each predicate: its value in the step that is set. */
  readonly truths: readonly Callee[];
}

export interface EmittedStepPredicates extends EmittedPredicates, Pick<EmittedFunctions, "expand"> {}

/** A spec compiled to evaluate the state predicates of temporal claims. */
export interface CompiledStatePredicates extends MayBeHosted {
  /** True if the graph has to be compared with the engine. */
  readonly isLowered?: boolean | undefined;
  /** The number of predicates, if they are so costly that all workers should evaluate them together with the steps. */
  readonly eagerPredicates?: number | undefined;
  /** Defined if the search can record steps (hosted.ts): the number of each predicate, the same in all threads. */
  readonly atomNumbers?: readonly number[] | undefined;
  /** Those of the eager predicates that no check needs in an open state. They may have the truth `FAULT` there. */
  readonly unusedIfOpen?: ReadonlySet<number> | undefined;
  /** True if a step back to its own state is kept, unless its actor is 0. */
  readonly hasLoops?: boolean | undefined;
  /**
   * Does not call `HostFunctions.verdict`.
   *
   * @throws Unsupported
   */
  write(target: EmitTarget): EmittedStatePredicates;
}

/** The actor of a branch whose atoms lowered code could not evaluate. */
export const FAILED_ACTOR = -1;

export interface EmittedStatePredicates extends EmittedCode, Pick<EmittedFunctions, "expand" | "members"> {
  /** Address of a 32-bit cell: the process or action instance whose branch is being emitted. */
  readonly actor: number;
  /** The exclusive upper bound of these numbers, or 0 if they depend on the heap and have no small bound. */
  readonly actors: number;
  /** `truth(state) → truth`, one for each predicate. */
  readonly truths: readonly Callee[];
}

export type Instances = Pick<EmittedStatePredicates, "actor" | "actors">;

/** A spec compiled to evaluate a view. */
export interface CompiledView extends MayBeHosted {
  /**
   * Does not call `HostFunctions.verdict`.
   *
   * @throws Unsupported
   */
  write(target: EmitTarget): EmittedView;
}

export interface EmittedView extends EmittedCode, Pick<EmittedFunctions, "expand"> {
  /** `view(state) → number`: the number of the view, the same for equal ones. */
  readonly view: Callee;
  readonly instances: Instances;
}

/** A refinement mapping and the steps of the abstract spec. */
export interface CompiledMappedSteps {
  /**
   * Does not call `HostFunctions.verdict`.
   *
   * @throws Unsupported
   */
  write(target: EmitTarget): EmittedMappedSteps;
}

export interface EmittedMappedSteps extends Pick<EmittedFunctions, "end" | "heap"> {
  /** Of a packed mapped state. */
  readonly layout: StoredLayout;
  /** `map(state, isPermuted) → number`: the same for equal mapped states, or 0 if the mapping fails. */
  readonly map: Callee;
  /** By symmetric type, the address of the permutation that `map` may apply first: the image of each member. */
  readonly permutation: ReadonlyMap<string, number>;
  /** `truth(state) → truth` for each condition of fairness. A mapped state is in the heap node of its number. */
  readonly conditions: readonly Callee[];
  /** `expand(number)` emits the successors of a mapped state: `emit(number, actor) → stop`. */
  readonly expand: Callee;
}

/** The functions and addresses of compiled code in a module. */
export interface EmittedFunctions {
  /** `truth(state) → truth` for each of `EmitTarget.atoms`. Only lowered code has them. */
  readonly atoms?: readonly Callee[] | undefined;
  readonly initial: Callee;
  readonly expand: Callee;
  /** Defined for `EmitTarget.recordedAtoms`. The module then exports `recordedTruth(atom, state) → truth`. */
  readonly recording?: RecordingCells | undefined;
  /** The parts of `expand`, in order. Undefined if their results are not to be cached. */
  readonly members?: readonly CacheableMember[] | undefined;
  /** Defined for `CompileModelOptions.parts`. */
  readonly parts?: EmittedParts | undefined;
  readonly checkState: Callee;
  /** The bits of a state that `checkState` reads. Undefined if its results are not to be cached. */
  readonly checkedBits?: bigint | undefined;
  readonly mayTerminate: Callee;
  /** Returns the location of the errors at a span. Lowered code does not tell errors apart. */
  readonly errorLocation?: ((span: Span) => number) | undefined;
  /** See `TransitionSystem.hasCrashes`. */
  readonly hasCrashes?: boolean | undefined;
  /** The first address after its own memory. */
  readonly end: number;
  /** Addresses of 32-bit counters: see `Counters`. */
  readonly tried: number;
  readonly evaluated: number;
  readonly witnessed: number;
  /** The place of `Counters.arms`. */
  readonly arms?: { readonly address: number; readonly words: number } | undefined;
  /** Address of one byte for each invariant, reachable, step invariant and refinement: 0 once it is decided. */
  readonly undecided: number;
  /** Address of two words for each constraint: the number of states outside it, and their lowest state number. */
  readonly excluded: number;
  /** Address of the measured costs (`costColumns`). Undefined if `HostFunctions.now` is missing. */
  readonly profile?: number | undefined;
  /**
   * Address of one byte for each transition: 1 once it changed a state. Defined only under symmetry reduction, where a
   * packed state stands for its orbit and does not show the change.
   */
  readonly moved?: number | undefined;
  /** See heap-layout.ts: `intern(address, words)` → node number, `rehash()`. Undefined if nothing is interned. */
  readonly heap: { readonly intern: Callee; readonly rehash: Callee } | undefined;
  readonly hosted?: HostedCode | undefined;
}

/** For a search that takes only some steps at a time, and changes states itself. */
export interface EmittedParts {
  /** `expand(state)` for each part. */
  readonly expand: readonly Callee[];
  /** `unpack(state)` writes the state at the address `whole`. `pack() → state` packs its representative. */
  readonly unpack: Callee;
  readonly pack: Callee;
  readonly whole: number;
}

/** `expand` writes an entry of the step log at `next`, unless `limit` is 0. It sets that to 0 for lack of room. */
export interface RecordingCells {
  /** Addresses of 32-bit cells that hold addresses. */
  readonly next: number;
  readonly limit: number;
  /** The room for entries, or for one state. An entry has the address of its state in place of its number. */
  readonly start: number;
  readonly end: number;
}

export type EmittedInitial = EmittedCode & Pick<EmittedFunctions, "initial">;

export type EmittedCode = Pick<EmittedFunctions, "end" | "heap" | "hosted">;

/*
 * The cost of each transition, as compiled code measures it: one row of four numbers (f64) for each transition, and a
 * last row for the clock itself.
 *
 *   tried   as `Counters.tried`; clock row: states expanded
 *   taken   branches that ended in a successor
 *   timed   number of measurements; clock row: states measured
 *   time    total milliseconds, including one clock read each; clock row: the shortest time of a clock read
 */

/** Bytes per row, and byte offsets of the columns. */
export const COST_ROW_BYTES = 32;
export const costColumns = { tried: 0, taken: 8, timed: 16, time: 24 } as const;
