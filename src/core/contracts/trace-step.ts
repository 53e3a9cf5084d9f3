import type { Span } from "../base/source.js";
import type { Count, Datum } from "./datum.js";
import type { Lane, PartSet } from "./lanes.js";
import type { WithWords } from "./language/bit-words.js";
import type { Type } from "./types.js";

export interface NamedValue extends WithWords {
  readonly name: string;
  readonly value: Datum;
}

/** A process of a PlusCal algorithm. An algorithm without processes counts as one, which has no `self`. */
export interface AlgorithmProcess {
  readonly name: string;
  /** Has `self` if the process is one of a set. */
  readonly arguments: readonly Datum[];
  readonly self: Datum | undefined;
}

export interface TraceStep {
  readonly kind: "action" | "label" | "lose";
  /** Name of the action or process; for `lose`, of the channel. */
  readonly name: string;
  /** Parameter values; for `lose`, the key of the mailbox. */
  readonly arguments: readonly Datum[];
  /** A label in a procedure has the path of its call: `charge.rpc.await`. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** Present if `from` or `to` is in a procedure: both labels without the path, as in `rpc.await`. */
  readonly written?: { readonly from: string; readonly to: string | undefined } | undefined;
  /** The calls of procedures and the returns from them, in order. Omitted if there are none. */
  readonly calls?: readonly CallEvent[] | undefined;
  readonly says: string | undefined;
  /** What a step without a sentence did, in order, apart from its messages: `reads number[1] = 0`, `got := db (0)`. */
  readonly effects?: readonly string[] | undefined;
  /** What the step read and wrote, also if it has a sentence. It begins with one access for each of `effects`. */
  readonly accesses?: readonly StepAccess[] | undefined;
  /** Under `memory`: present if the process stays inside the step of `from`. `to` is then that label too. */
  readonly isUnfinished?: true | undefined;
  /** Present if such a step finds a wait false by the values that it has read, and will read them again. */
  readonly isRetry?: true | undefined;
  /** Under `memory`: the expressions whose cells the step reads. `effects` names the reads, also beside a sentence. */
  readonly readSpans?: readonly Span[] | undefined;
  /** Under `memory`: values that it uses without an access, such as that of its own cell: `number[1] = 0`. */
  readonly known?: readonly string[] | undefined;
  /** The text with which the spec marks this step: `lie`. */
  readonly mark?: string | undefined;
  /** The names of the branches of `either` that the step takes, in order: `timeout`. */
  readonly branches?: readonly string[] | undefined;
  /** Present if the step is the `on crash` of its process. The process stops if `to` is `done`. */
  readonly isCrash?: true | undefined;
  /** Present if one tick passes. Only `now` changes. */
  readonly isTick?: true | undefined;
  /** The participant that takes the step, if the spec names it: `lock service`. */
  readonly actor?: string | undefined;
  /** For an action that translates a label of PlusCal: its process, and the labels before and after the step. */
  readonly process?: (AlgorithmProcess & { readonly from: string; readonly to: string | undefined }) | undefined;
  readonly doc: string | undefined;
  /** Names bound by `pick`, `let` and `receive`, and the last value of each `var` in the step, in order. */
  readonly bindings: readonly NamedValue[];
  /** Messages sent, received and lost, in order. */
  readonly messages: readonly MessageEvent[];
  /** Records and variants that the step found in sets by `in`, `exists`, `pick` or a filter, each with its variable. */
  readonly witnesses?: readonly NamedValue[] | undefined;
  /** For an action whose arguments name no participant: the variables that it reads or assigns. */
  readonly variables?: readonly string[] | undefined;
  /** For an action of `.steps`: the participant that the declarations choose. `actor` takes precedence. */
  readonly lane?: Lane | undefined;
  /** Positions of arguments that are data rather than the participant. Present if the first is among them. */
  readonly dataArguments?: readonly Count[] | undefined;
  /** Under `memory tso` and `memory safe`: what the step does with the waiting writes of its process. */
  readonly buffered?: readonly BufferedWrite[] | undefined;
}

/**
 * A write `waits` from a step of its process until it `arrives` in memory, the oldest first. Meanwhile a safe register
 * `flickers` to other values. These two are steps of the kind `action`, whose `lane` is that process.
 */
export interface BufferedWrite extends WithWords {
  /** A write is `dropped` if the only writer of the cell sees that value already. */
  readonly phase: "waits" | "arrives" | "flickers" | "dropped";
  /** `flag[0]` */
  readonly place: string;
  readonly value: Datum;
  /** Present under `memory safe`, where reports say that a write begins and ends. */
  readonly isSafe?: true | undefined;
}

/** A read of a value from before the step, or a write. The states have the values. */
export interface StepAccess {
  readonly kind: "read" | "write";
  /** The name of one of `Trace.variables`. */
  readonly variable: string;
  /** The keys and positions that lead to a part of the variable. The name of a field is a `string`. */
  readonly keys: readonly Datum[];
  /** Present if the parts of the variable that the step reads are too many, or unknown. */
  readonly isAssumed?: true | undefined;
  /** Present if the step changes the variable, but learns of it only whether a set or sequence is empty. */
  readonly isOfEmptiness?: true | undefined;
  /** The value of a read through the buffer of the process. It can differ from that in the state. */
  readonly seen?: Datum | undefined;
  /** The expression that a write copies: `got + 1`. */
  readonly source?: string | undefined;
  /** Present for a write whose text in `effects` is no assignment: `changes log`. */
  readonly isSummary?: true | undefined;
}

export interface MessageEvent {
  readonly kind: "send" | "receive" | "lose";
  readonly channel: string;
  readonly key: Datum | undefined;
  readonly message: Datum;
}

/** `words` describes the result. */
export interface CallEvent extends WithWords {
  readonly kind: "call" | "return";
  readonly procedure: string;
  /** Means this call alone after `at`: `charge.rpc`. */
  readonly path: string;
  /** Present in a call. */
  readonly arguments?: readonly CallArgument[] | undefined;
  /** Present in the return of a procedure with a result. */
  readonly result?: Datum | undefined;
}

/** `name` is that of the parameter. A `var` parameter has the part of a variable that it names: `forks[2]`. */
export type CallArgument = NamedValue | { readonly name: string; readonly text: string };

export interface TraceVariable extends WithWords {
  /** `b`, `road`, `P.at`, `P.unchecked`. Those of a process with a parameter are functions of it. */
  readonly name: string;
  readonly role: "variable" | "channel" | "pc" | "local";
  readonly process: string | undefined;
  /** Undefined in saved runs that lack it. */
  readonly type?: Type | undefined;
  /** In TLA+: the text of its `@type` annotation, without aliases. */
  readonly declaredType?: string | undefined;
  /** The declared name of the type of its keys, or of the set of its process. */
  readonly keyName?: string | undefined;
  /** In `.steps`: the sets of its keys, and of the fields for the sender and the receiver of its elements. */
  readonly lanes?: readonly PartSet[] | undefined;
  /** For `pc` of a PlusCal algorithm, whose role is `variable`: the processes whose labels it holds. */
  readonly processes?: readonly AlgorithmProcess[] | undefined;
  /** True for the waiting writes of a process, under `memory tso` and `memory safe`. */
  readonly isBuffer?: boolean | undefined;
  /** True for `stack` of a PlusCal algorithm. */
  readonly isStack?: boolean | undefined;
  /** True if a process of PlusCal declares it. */
  readonly isLocal?: boolean | undefined;
  /** The procedure of PlusCal that declares it. */
  readonly procedure?: string | undefined;
  /** Present if it belongs to a procedure, a loop or a step of a `.steps` spec. */
  readonly scope?: VariableScope | undefined;
}

/** The part of a spec in which a variable is in use. Elsewhere it has its initial value, and reports omit it. */
export interface VariableScope {
  /**
   * - `named`: a local or a parameter of a procedure, or the name of a `for` with labels.
   * - `hidden`: a key of a `var` argument, or the pending elements of such a `for`.
   * - `temporary`: it is in use only within a step.
   */
  readonly kind: "named" | "hidden" | "temporary";
  /** The labels of its process at which it is in use, as in `TraceStep.from`. */
  readonly labels: readonly string[];
}
