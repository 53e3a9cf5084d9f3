import type { Span } from "../../../../../core/base/source.js";
import type { Expr, Parameter } from "../../../../../tla/core.js";
import type { Representation } from "../representation.js";
import type { Translation } from "../translation.js";

/*
 * The *parts* of a translation: what it has made of each use of each subexpression, apart from the conditions around
 * it. They say how an expression was reached, but not what its names mean. The guard resolves those itself.
 */

/** A variable of the spec of the probes. It stands for a variable, its next value, a symbolic set or a bound name. */
export interface Input {
  readonly id: string;
  readonly of: Representation;
}

/** An action over the inputs. That of a value has one `let`. */
export interface Probe {
  readonly id: string;
  /** On one line. Undefined if the value is just the input that it reads. */
  readonly text: string | undefined;
  readonly reads: readonly Input[];
  readonly numbers: readonly number[];
}

export interface ValueProbe extends Probe {
  readonly of: Representation;
}

/** The way from the root module to an expression: into a call, `LET` or instance, or past a bound name. */
export type Path = { readonly before: Path | undefined } & (
  | { readonly entered: Expr }
  | { readonly name: Parameter; readonly value: ValueProbe | undefined }
);

export interface Use {
  readonly expr: Expr;
  readonly path: Path | undefined;
}

/** The values of `Spec.variables`, as far as they have one. */
export type States = Readonly<Record<"now" | "next", readonly (ValueProbe | undefined)[]>>;

interface Common {
  readonly span: Span;
  readonly states: States;
  /** True if the evaluator may compute a value in it that a proof leaves unread. */
  hasUnread(): boolean;
}

export interface ValuePart extends Use, Common {
  readonly kind: "value" | "membership" | "bindings";
  readonly probe: ValueProbe;
  /** As in `Details`. */
  readonly isSafe: boolean;
  readonly isExact: boolean;
  /** As in `Position`. */
  readonly claimed: boolean | undefined;
}

/** The rest of an action or of the initial predicate, from some conjunct on. */
export interface StepPart extends Common {
  readonly kind: "step";
  readonly conjuncts: readonly Use[];
  readonly solvesFor: keyof States;
  readonly probe: Probe;
}

export type TranslatedPart = ValuePart | StepPart;

/** The probes can need more constants and atoms than the translation. */
export interface Parts extends Pick<Translation, "constants" | "atoms"> {
  /** The spec of the probes, without them. */
  readonly declarations: string;
  /** In the order of `Spec.variables`. */
  readonly variables: Readonly<Record<keyof States, readonly Input[]>>;
  /** The symbolic sets, by the names of their constants. */
  readonly subsets: ReadonlyMap<string, ValueProbe>;
  readonly probes: readonly Probe[];
  /** Each comes after those inside it. */
  readonly all: readonly TranslatedPart[];
  /** The places of the uses that have no part, since the probes would be too long or have no text. */
  readonly omitted: readonly Span[];
}
