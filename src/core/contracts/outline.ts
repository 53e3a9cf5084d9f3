import type { CallError } from "../base/call-error.js";
import type { ChosenModel, ClaimKind, Site } from "../base/claims.js";
import type { Diagnostic } from "../base/diagnostic.js";
import type { PlusCalUsed } from "../base/pluscal.js";
import { present } from "../base/present.js";
import type { Source, Span } from "../base/source.js";
import type { Linearizable } from "./history.js";
import type { DeclaredLanes, Receiver } from "./lanes.js";
import type { Combination } from "./language/combinations.js";
import type { LanguageCore } from "./language.js";
import type { ReductionUsed } from "./reduction.js";
import type { Remark } from "./remark.js";
import type { Gap } from "./remarks/gap.js";

/** The parts of a model that the check and the reports read, in any language. Indices of claims refer to `claims`. */
export interface Outline extends Display, EarlierMeanings {
  readonly name: string;
  /** The file table that all spans refer to. */
  readonly source: Source;
  readonly language: LanguageCore;
  /** Undefined if the spec has no models or is checked without one. */
  readonly chosen: ChosenModel | undefined;
  readonly constants: readonly { readonly name: string; readonly isDerived?: true }[];
  /** Several claims may have one name, as parts of one formula. The name then selects all of them. */
  readonly claims: readonly ClaimOutline[];
  readonly constraints: readonly { readonly name: string; readonly span: Span; readonly bound?: string }[];
  /** True if deadlock is not checked. `TransitionSystem.mayTerminate` must then be true of every state. */
  readonly isDeadlockAllowed?: boolean;
  /** Implications and quantifiers of claims, by site number. */
  readonly sites: readonly Site[];
  /** Missing if the language has none. */
  readonly processes?: readonly ProcessOutline[];
  /** The `fairness` declarations of a `.steps` spec. */
  readonly fairness?: readonly unknown[];

  // Each feature has one member.
  readonly tla?: TlaOutline;
  /** Where the input was not read as it is written. */
  readonly misreadings?: readonly Gap[];
  /** Present if constants have several values, of which this model has only one. */
  readonly combinations?: readonly Combination[];
  /** Present if the model of a `.steps` spec has `memory`. */
  readonly memory?: object;
  /** Present if a `.steps` spec has time. */
  readonly time?: {
    readonly deadlines: readonly { readonly name: string }[];
    /** The slots of the hidden bits that only a tick changes. */
    readonly flags: readonly number[];
  };
  /** Present in a result of `Language.reduce`. */
  readonly reduction?: ReductionUsed & { readonly original: Outline };
  /** Only in a variant: the variables that are sets of messages, of which a search may keep only the largest. */
  readonly coveredSets?: readonly string[];
  /** Only in a result of `Evaluating.withTimeBound`. */
  readonly timeBound?: TimeBound | undefined;
  /** Only in a hunt that goes on after failures. */
  readonly passed?: Passed | undefined;
}

export interface TlaOutline {
  /** The text of the configuration. */
  readonly configText?: string;
  /** The entries that were taken for a module without a configuration, like `SPECIFICATION Spec`. */
  readonly defaultConfig?: readonly string[] | undefined;
  /** The names of the conditions that follow a complete search, whichever claims it selects. */
  readonly postconditions?: readonly string[];
  /** True if the model names no behaviour, and so has neither states nor claims. */
  readonly hasOnlyAssumptions?: boolean;
  /** The files whose translation of PlusCal is not current. */
  readonly pluscal?: readonly PlusCalUsed[] | undefined;
  /** The files whose algorithm needs a check of its own, because it differs from the translation in this model. */
  readonly differingAlgorithms?: readonly string[];
  /** Which files are community modules, and which only have the name of one. */
  readonly moduleRemarks?: readonly Remark[];
  /** True if a built-in operator replaces one in the file of a community module. Release 0.13.0 did not. */
  readonly hasOverrides?: boolean;
  /** True for `everystep tlc`, which keeps the statuses of TLC. */
  readonly followsTlc?: boolean;
  /** Present if the data of the model does not fit into memory. Its language then throws this error. */
  readonly dataError?: CallError;
}

interface Display {
  readonly allReceivers?: readonly Receiver[];
  readonly lanes?: DeclaredLanes;
  readonly shows?: readonly { readonly name: string }[];
}

/** Why a search that an earlier release has saved must not be continued. */
interface EarlierMeanings {
  /** True if an earlier release gave the same texts another meaning. */
  readonly isCorrected?: boolean;
  /** True if an `on crash` reads a stored name of a call or loop that it ends. Release 0.6.0 read a blank there. */
  readonly readsLostFrames?: boolean;
  /** True if a result of `Language.reduce` differs from the one with `hasOldResets`. */
  readonly hasNewResets?: boolean;
}

/** Failures that are known. A walker drops a branch that ends in one of the errors, and ends quietly in a deadlock. */
export interface Passed {
  readonly errors: readonly Span[];
  /** Their names, which can include `deadlock`. */
  readonly claims: readonly string[];
}

/** The time at which a spec ends its own search. */
export interface TimeBound {
  /** Since the search began or was resumed. */
  readonly seconds: number;
  /** The index of the constraint that is false from then on. Undefined if the spec requests an exit. */
  readonly constraint: number | undefined;
  /** Prints what the spec does then. */
  onReached(): void;
}

export interface ClaimOutline {
  /** True for a claim that `Rewriting.partialOrders` has added. It is always checked, and never reported. */
  readonly isProviso?: boolean;
  /** True for a claim that another search checks. It is never selected. */
  readonly isLeftOut?: boolean;
  /** Present if the claim has no meaning in this model. Selecting it is this error. */
  readonly refusal?: Diagnostic;
  readonly kind: ClaimKind;
  readonly name: string;
  readonly doc: string | undefined;
  /** The formula as written. Undefined for refinements, and in TLA+ for all but liveness. */
  readonly predicate: { readonly span: Span } | undefined;
  readonly refinement?: { readonly abstract: AbstractOutline } | undefined;
  /** If present, only a result of `Rewriting.monitor` can evaluate the claim. */
  readonly linearizable?: Linearizable | undefined;
  /** True if every model of the spec names claims or counts, and none names this claim. */
  readonly unnamed?: boolean | undefined;
  readonly span: Span;
}

/** The places at which the abstract spec of a refinement can have fairness. */
interface AbstractOutline {
  readonly actions: readonly MayBeFair[];
  readonly processes: readonly MayBeFair[];
  readonly fairness: readonly unknown[];
  readonly channels?: readonly { readonly hasFairLoss?: true }[];
}

interface MayBeFair {
  readonly fairness: "none" | "weak" | "strong";
}

export interface ProcessOutline {
  readonly name: string;
  /** Index of the variable that holds the label. */
  readonly pc: number;
  /** The last one is `done`. */
  readonly labels: readonly LabelOutline[];
  /** True if it has `on crash`. */
  readonly mayCrash?: true;
  /** The set of its members; undefined if it has no parameter. */
  readonly set: { readonly span: Span } | undefined;
  readonly span: Span;
}

export interface LabelOutline {
  readonly name: string;
  /** Present in a procedure: the name of all copies, `rpc.await`, and the calls in progress, the outermost first. */
  readonly copyOf?: { readonly name: string; readonly calls: readonly CallOutline[] };
  readonly span: Span;
}

interface CallOutline {
  /** The procedure in the text. */
  readonly declaration: Span;
  readonly span: Span;
}

export function writtenName({ name, copyOf }: LabelOutline): string {
  return copyOf?.name ?? name;
}

const MAX_TEXT_LENGTH = 60;

/** Returns the beginning of a piece of the spec's text, on one line. */
export function excerptOf(span: Span, { source }: Pick<Outline, "source">): string {
  const text = source.slice(span).replaceAll(/\s+/g, " ");
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
}

/** Returns the member `language` of a result or a trace. Those of a `.steps` spec have none. */
export function languageMember({ language }: Outline): { readonly language?: LanguageCore["name"] } {
  return language.name === "steps" ? {} : { language: language.name };
}

/** Returns the member `dataFiles` of a result, if the model has read any. */
export function dataFilesMember(model: Outline): { readonly dataFiles?: readonly string[] } {
  const files = model.language.evaluating?.dataFiles(model) ?? [];
  return files.length === 0 ? {} : { dataFiles: files.map(({ path }) => path) };
}

/** True for a refinement that has to preserve some fairness of its abstract spec. */
export function hasAbstractFairness(claim: number, model: Outline): boolean {
  const { kind, refinement } = present(model.claims[claim]);
  if (kind !== "refines" || refinement === undefined) return false;
  const { actions, processes, fairness, channels = [] } = refinement.abstract;
  if (channels.some(({ hasFairLoss }) => hasFairLoss)) return true;
  return fairness.length > 0 || [...actions, ...processes].some((each) => each.fairness !== "none");
}

/** True for an invariant that the states of the spec decide, which a `linearizable` claim is not. */
export function isStateInvariant({
  kind,
  linearizable,
}: {
  kind: ClaimKind | "deadlock";
  linearizable?: unknown;
}): boolean {
  return (kind === "invariant" || kind === "inductive invariant") && linearizable === undefined;
}

/** For a search that checks no inductive step. */
export function asPlainInvariant<C extends Pick<ClaimOutline, "kind">>(claim: C): C {
  return claim.kind === "inductive invariant" ? { ...claim, kind: "invariant" } : claim;
}
