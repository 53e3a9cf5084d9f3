import type { Engine } from "../../core/contracts/engine.js";
import { writtenTransitions } from "../../core/contracts/transition-system.js";
import type { Effort, SearchResult } from "./search-result.js";

/** The time that each part of a check and each step of the spec took, in seconds. */
export interface Profile {
  readonly engine: "generated" | "reference";
  /** Why the compiled engine has searched a TLA+ model without lowering it: a clause to follow "because". */
  readonly notLowered?: string | undefined;
  /** Time to compile or lower the model, and to allocate memory. */
  readonly prepare: number;
  /** The parts of `prepare` for TLA+: the search before the model was lowered, and all attempts to lower it. */
  readonly lowering?: LoweringProfile | undefined;
  /** The first search, without its pauses. */
  readonly search: number;
  /** The time of each kind of further search. */
  readonly further?: readonly { readonly name: string; readonly seconds: number }[] | undefined;
  /** Time to decide the temporal claims, in pauses of the search and after it. */
  readonly behaviours: number;
  /** Time to build verdicts, counterexamples and findings. */
  readonly conclude: number;
  /** One for each worker of the compiled engine; empty for the reference interpreter. */
  readonly workers: readonly WorkerProfile[];
  /** In the order of declaration. */
  readonly steps: readonly StepProfile[];
}

export interface LoweringProfile {
  readonly before: number;
  readonly lowering: number;
  /** The kind of code that has finished the search, if it was lowered: `unrolled` or `interned`. */
  readonly code?: string | undefined;
}

export interface WorkerProfile {
  /** Expanding states, packing and hashing their successors, and dropping recent duplicates. */
  readonly expand: number;
  /** Looking up states in the visited set. */
  readonly probe: number;
  /** Numbering new states and checking claims in them. */
  readonly accept: number;
  /** The rest: waiting for other workers. For the first worker this includes sequential work. */
  readonly idle: number;
}

/** An action, a label of a process or a procedure, or the losses of a channel. */
export interface StepProfile {
  /** `Read`, `P.Li3`, `lose road` */
  readonly name: string;
  /** Number of attempts: a process was at the label, the action had parameter values, or there was a message. */
  readonly tried: number;
  /** Number of branches that ended in a successor. */
  readonly taken: number;
  /** Total time, estimated from a sample. Undefined for steps outside the sample and the reference interpreter. */
  readonly seconds: number | undefined;
}

/** Seconds from the start of a check until each phase ended. */
export interface PhaseEnds {
  readonly engine: Profile["engine"];
  readonly prepared: number;
  readonly lowering?: Profile["lowering"];
  readonly searched: number;
  readonly claimsDecided: number;
  readonly concluded: number;
}

export function profileOf<S>(
  { system, counters: own }: Engine<S>,
  { effort, evaluations: counters = own, taken }: SearchResult<S>,
  { engine, prepared, lowering, searched, claimsDecided, concluded }: PhaseEnds,
): Profile {
  const search = searched - prepared;
  const scale = scaleOf(effort);
  return {
    engine,
    prepare: prepared,
    ...(lowering && { lowering }),
    search,
    behaviours: claimsDecided - searched,
    conclude: concluded - claimsDecided,
    workers: (effort?.workers ?? []).map(({ expand, probe, accept }) => ({
      expand: expand / 1000,
      probe: probe / 1000,
      accept: accept / 1000,
      idle: Math.max(0, search - (expand + probe + accept) / 1000),
    })),
    steps: writtenTransitions(system.transitions).map(({ name, copies }) => {
      const costs = effort?.costs ?? [];
      const sum = (part: (index: number) => number | undefined): number =>
        copies.reduce((total, index) => total + (part(index) ?? 0), 0);
      const isTimed = copies.some((index) => costs[index]?.time !== undefined);
      return {
        name,
        tried: sum((index) => costs[index]?.tried ?? counters.tried[index]),
        taken: sum((index) => costs[index]?.taken ?? taken[index]),
        seconds: isTimed ? (scale * sum((index) => costs[index]?.time)) / 1000 : undefined,
      };
    }),
  };
}

/** Steps cannot take longer than expansion as a whole, but an interrupted sample may say so. */
function scaleOf(effort: Effort | undefined): number {
  const expand = (effort?.workers ?? []).reduce((sum, worker) => sum + worker.expand, 0);
  const steps = (effort?.costs ?? []).reduce((sum, { time = 0 }) => sum + time, 0);
  return steps > expand ? expand / steps : 1;
}
