import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Expr, Label, Model, Statement } from "../ir.js";

/** A label of a process, by their indices in the model. The span is where it is named. */
export interface LabelPlace {
  readonly process: number;
  readonly label: number;
  readonly span: Span;
}

/** In a variant of a model, a step ends a part before this statement. */
export interface Pause extends LabelPlace {
  readonly before: Statement;
}

/** What a model says about the machine that runs its processes. */
export interface MemorySettings {
  readonly level: "sequential" | "tso" | "safe";
  /** The slots of the variables after `except`. */
  readonly ghosts: readonly number[];
  /** The steps after `atomic`, with each copy of a procedure's label. */
  readonly atomic: readonly LabelPlace[];
  /** The slots of the variables after `atomic`. */
  readonly registers?: readonly number[] | undefined;
  readonly fences: readonly LabelPlace[];
  /** The number of writes that can wait in one process. It uses only constants. */
  readonly max?: Expr | undefined;
  /** The greatest value of an unbounded integer in a safe register. It uses only constants. */
  readonly upTo?: Expr | undefined;
  /** The index of the built-in definition `flushed`, if the spec uses it. Before the rewriting, it is `true`. */
  readonly flushed?: number | undefined;
  /** True if the reads of each variable have their own kind of entry in a log. That changes only the layout. */
  readonly separatesReads?: boolean;
  readonly span: Span;
}

export function isAmong(places: readonly LabelPlace[], process: number, label: number): boolean {
  return places.some((each) => each.process === process && each.label === label);
}

export function labelAt({ process, label }: LabelPlace, { processes }: Model): Label {
  return present(processes[process]?.labels[label]);
}
