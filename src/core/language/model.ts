import type { JoinedCode } from "../base/joined-code.js";
import type { LateWait } from "../base/late-wait.js";
import { isInside, type Span } from "../base/source.js";
import type { Combination } from "../contracts/language/combinations.js";
import type { Outline } from "../contracts/outline.js";
import type { Remark } from "../contracts/remark.js";
import type { Gap } from "../contracts/remarks/gap.js";
import type { LabelPlace, MemorySettings } from "../model/analysis/settings.js";
import type * as ir from "../model/ir.js";
import type { ModelChoice } from "./choose-model.js";
import type { ResolvedSpec } from "./names/symbols.js";
import type { RealChanges, Watched } from "./real-changes.js";
import type { StepsLanguage } from "./stages.js";
import type * as ast from "./syntax/ast.js";

/** The typed model of a `.steps` spec. The package exports this type. */
export interface Model extends ir.Model {
  readonly language: StepsLanguage;
  readonly claims: readonly ir.Claim<Model>[];
  readonly arms?: readonly MarkedArm[];
  /** Present if each access of a shared cell is a step. */
  readonly memory?: {
    readonly settings: MemorySettings;
    /** The model before the rewriting. Its processes and labels have the same indices. */
    readonly original: Model;
    readonly splitSteps: readonly LabelPlace[];
    /** The slots of the logs and queues. */
    readonly hidden: readonly number[];
    readonly views?: readonly ir.ProcessView[];
    /** True if no unfinished step has had an effect, and no write waits. */
    readonly flushed: ir.Expr;
  };
  /** Present if the spec has time. See docs/internals/time.md. */
  readonly time?: {
    /** The model before the rewriting, in which no time passes. Its slots and steps have the same indices. */
    readonly original: Model;
    /** The bounds that the verdicts assume. */
    readonly deadlines: readonly ir.Deadline[];
    /** See `Outline.time`. */
    readonly flags: readonly number[];
    /** Present if this expression rules out half ticks. */
    readonly countsTicks: Span | undefined;
    /** By place, the values of `t - now` that a search stores. */
    readonly spans: ReadonlyMap<string, { readonly low: number; readonly high: number }>;
    readonly turns: Turns;
    /** The offsets of the statements that `withCopiesMarked` watches. */
    readonly copies: ReadonlySet<number>;
    /** Both are present in a result of `withRealNow`. */
    readonly isReal?: true;
    readonly holds?: readonly Hold[];
  };
  /** Present in a variant with renumbered stamps. */
  readonly renumbering?: {
    /** The model before the rewriting. Its processes and labels have the same indices. */
    readonly original: Model;
    readonly families: readonly StampFamily[];
    watch(parts: Watched): RealChanges;
  };
  /** See `Outline.coveredSets`. */
  readonly coveredSets?: readonly string[];
  /** See `Outline.reduction`. */
  readonly reduction?: {
    readonly original: Model;
    readonly locals: readonly string[];
    readonly channels?: readonly string[];
  };
  /** True if displayed expressions would change a type or an order of fields, as they did up to release 0.4.0. */
  readonly isCorrected?: boolean;
  /** See `Outline.readsLostFrames`. */
  readonly readsLostFrames?: boolean;
  /** See `Outline.isDeadlockAllowed`. */
  readonly isDeadlockAllowed?: boolean;
  /** See `Outline.misreadings`. */
  readonly misreadings?: readonly Gap[];
  /** See `Outline.combinations`. */
  readonly combinations?: readonly Combination[];
  /** The syntax tree, so that further expressions can be compiled in its terms (compile-queries.ts). */
  readonly tree: Pick<ResolvedSpec, "spec" | "imported" | "files"> & {
    readonly chosen: ast.ModelDeclaration | undefined;
    readonly joined?: readonly JoinedCode[];
    readonly lateWaits?: readonly LateWait[];
    /** True if a check tries neither labels before waits nor split steps. Tests of many specs set it. */
    readonly skipsFinerSteps?: boolean;
  };
}

/** An instance of the actor holds up time while the condition is true of it. */
export interface Hold {
  readonly actor: {
    readonly stepper: Exclude<ir.Stepper, { kind: "lose" }>;
    readonly binders: readonly ir.Binder[];
    readonly steps: readonly { readonly body: ir.Block }[];
  };
  readonly bound: "within" | "delay";
  readonly condition: ir.Expr;
}

export interface MarkedArm extends ir.WrittenArm {
  /** Present in the arms of a monitor or a split step, which the text does not have. */
  readonly reports?: { readonly finding: Remark; readonly ifTaken: boolean };
  /** Present in an added arm that leaves claims undecided if a search takes it. */
  readonly gap?: Gap;
}

export function isStepsModel(model: Outline): model is Model {
  return model.language.name === "steps";
}

/** Returns a model that has passed through the interpreter or a rewriting, with the type that it had before. */
export function withTree(model: ir.Model): Model {
  if (!("tree" in model)) throw new Error("internal error: a model without a syntax tree");
  return model as Model;
}

/** Returns the model before `memory` has rewritten it. Analyses of the text read this one. */
export function asWritten(model: Model): Model {
  return model.memory?.original ?? model;
}

/** Returns the name of the model and the additional constants with which a spec was compiled. */
export function choiceOf({ source, tree, chosen }: Model): ModelChoice {
  const constants = (tree.chosen?.constants ?? [])
    .filter(({ name }) => name.span.start > source.text.length && source.fileAt(name.span.start).path === undefined)
    .map(({ name }) => [name.text, source.fileAt(name.span.start).source.text.slice(name.text.length + 1)]);
  return { model: chosen?.name || undefined, constants: Object.fromEntries(constants) };
}

/** True if a span is in a declaration that an `import` brings. */
export function isImported(span: Span, model: ir.Model): boolean {
  return [...withTree(model).tree.imported].some((each) => isInside(span, each.span));
}

export function mayDeadlock({ done, isDeadlockAllowed }: Model): boolean {
  const isTrue = (expr: ir.Expr): boolean =>
    expr.kind === "or" ? isTrue(expr.left) || isTrue(expr.right) : expr.kind === "literal" && expr.value === true;
  return !isDeadlockAllowed && (done === undefined || !isTrue(done));
}

/** Lets a model stop in every state. Its `done when` stays, so that findings and reductions see the same text. */
export function withDeadlockAllowed(model: Model): Model {
  const node = { type: { kind: "bool" }, span: model.tree.spec.name.span } as const;
  const always: ir.Expr = { kind: "literal", ...node, value: true };
  const done: ir.Expr = model.done ? { kind: "or", ...node, left: always, right: model.done } : always;
  return { ...model, done, isDeadlockAllowed: true };
}

/** Returns the process or the procedure whose text contains a span. */
export function routineAt(span: Span, { tree }: Model): ast.ProcessDeclaration | ast.ProcedureDeclaration | undefined {
  const routines = tree.spec.declarations.filter((each) => each.kind === "process" || each.kind === "procedure");
  return routines.find((each) => isInside(span, each.span));
}

/**
 * Where a value has stamps: it is one, has none, or has them in its parts. The parts are `[element]`, `[key, value]`,
 * the fields, or a list of fields for each variant. An option has the places of its value.
 */
export type Places = true | undefined | readonly Places[];

/** Stamps that are renumbered together. */
export interface StampFamily {
  /** By slot. Temporaries have none. */
  readonly places: readonly Places[];
  /** The slots that have places. */
  readonly slots: readonly number[];
  /** H: numbers up to this one keep their values. */
  readonly anchor: number;
  /** K: gaps below this one are exact. */
  readonly cap: number;
  /** True if no step or claim can tell how far the stamps are from the anchor. */
  readonly mayFloat: boolean;
  /** True in a variant in which the gap above the anchor is always wide. */
  readonly isFloating?: boolean;
  /** If this is above 1, a step or a claim reads the remainders of stamps, of which it is a common modulus. */
  readonly period: number;
  /** The least sound K. Below `cap`, a step can close a wide gap. */
  readonly leastCap: number;
  /** True in a variant whose `cap` is below the usual one. */
  readonly mayMerge?: boolean;
  /** Present if each owner has an order of its own. By the path of a stamp, the atoms that name its owner. */
  readonly owners?: ReadonlyMap<string, readonly string[]> | undefined;
}

export interface Turns {
  /** By place, the values of `t - now` at which a tick changes the result of a comparison. */
  readonly ages: Map<string, Set<number>>;
  /** The offsets of the comparisons whose duration is no constant. `ages` has only their last turn. */
  readonly varying: Set<number>;
}
