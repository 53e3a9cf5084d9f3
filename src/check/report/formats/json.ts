import type { Source, Span } from "../../../core/base/source.js";
import type { Count, Datum } from "../../../core/contracts/datum.js";
import type { Remark, RemarkDetails, RemarkEvidence } from "../../../core/contracts/remark.js";
import type {
  CheckResult,
  CheckVerdicts,
  Choices,
  ClaimResult,
  EngineUsed,
  FaultResult,
  Loop,
  OtherChoice,
  Rising,
  StateChoices,
  Trace,
  TraceState,
  TraceVariable,
} from "../../../core/contracts/result.js";
import { withoutInternal } from "../../../core/contracts/scopes.js";
import type { SimulationResult } from "../../../core/contracts/simulation-result.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import { type SpanJson, toSpanJson } from "../../../core/report/diagnostics.js";
import type { Profile } from "../../outcome/profile.js";
import type { StartupTimes } from "../profile.js";
import type { Warning } from "../remarks/of-warnings.js";
import { remarksOf } from "../remarks/remarks.js";

/*
 * A result for programs. docs/api.md describes it, and docs/check.schema.json is generated from the types here (`npm
 * run schema`). A change that breaks existing readers increases `version`. Members that are undefined are omitted.
 */

export const version = 2;

/** What `everystep check --format json` writes. Members that are unknown or do not apply are omitted. */
export interface CheckDocument extends Omit<CheckVerdicts, "claims" | "faults" | "constraints" | "engine" | "spilled"> {
  readonly format: "everystep-check";
  readonly version: 2;
  readonly claims: readonly ClaimJson[];
  readonly faults: readonly FaultJson[];
  /** All that qualifies the verdicts. Omitted if there is nothing. */
  readonly remarks?: readonly RemarkJson[] | undefined;
  /** For an incomplete check: the lines that say how to reach a verdict, as in the text. Their words may change. */
  readonly advice?: readonly string[] | undefined;
  readonly constraints: readonly {
    readonly name: string;
    readonly outside: Count;
    readonly example: TraceJson | undefined;
    /** For the constraint `memory`: the line with its value, such as `memory tso max 6`. */
    readonly bound?: string | undefined;
  }[];
  readonly engine: EngineUsed["name"];
  readonly refused: EngineUsed["refused"];
  /** True if the search was repeated without memoisation, because a memoised result was wrong. */
  readonly unmemoised?: boolean | undefined;
  /** True if a TLA+ model was lowered to compiled code. */
  readonly lowered?: boolean | undefined;
  /** Bytes written to disk because memory did not hold them. */
  readonly spilled: Count | undefined;
  /** The symmetric types, if every state was visited. */
  readonly unreduced: readonly string[];
  /** With `--profile`, times in seconds. */
  readonly profile: (Profile & StartupTimes) | undefined;
}

/** What `everystep simulate --format json` writes. */
interface SimulationDocument
  extends Omit<
      SimulationResult,
      "claims" | "faults" | "shortened" | "sample" | "earlierSamples" | "remarks" | "checked" | "unchecked"
    >,
    Pick<CheckDocument, "version" | "claims" | "faults" | "remarks"> {
  readonly format: "everystep-simulate";
  readonly shortened?: Pick<CheckDocument, "claims" | "faults"> | undefined;
  readonly checked: readonly Pick<ClaimJson, "kind" | "name" | "linearizable">[];
  readonly unchecked: SimulationDocument["checked"];
  readonly sample: TraceJson | undefined;
}

interface At {
  readonly at: SpanJson | undefined;
}

export interface ClaimJson
  extends Omit<ClaimResult, "kind" | "span" | "trace" | "choices" | "isUnrefutedInside" | "isLeftAtViolation">,
    At {
  readonly kind: ClaimResult["kind"] | "linearizable";
  readonly trace: TraceJson | undefined;
  readonly choices: ChoicesJson | undefined;
}

export interface FaultJson
  extends Omit<Fault, "span" | "isOverlap" | "isAtLimit" | "isUnmet" | "hasSentence">,
    At,
    Omit<FaultResult, "fault" | "subject" | "trace" | "choices"> {
  readonly trace: TraceJson;
  readonly choices: ChoicesJson | undefined;
}

export interface RemarkJson extends Pick<Remark, "code" | "level" | "claims" | "message">, At {
  readonly evidence: EvidenceJson | undefined;
  readonly repair: { readonly advice: string; readonly edits: readonly EditJson[] } | undefined;
  readonly details: DetailsJson | undefined;
}

interface DetailsJson extends Omit<RemarkDetails, "assignments"> {
  readonly assignments: readonly (Pick<Remark, "message"> & At)[] | undefined;
}

interface EvidenceJson extends Omit<RemarkEvidence, "claims" | "faults"> {
  readonly claims: readonly ClaimJson[];
  readonly faults: readonly FaultJson[];
}

interface EditJson extends At {
  readonly text: string;
}

export interface ChoicesJson extends Omit<Choices, "states"> {
  readonly states: readonly StateChoicesJson[];
}

interface StateChoicesJson extends Omit<StateChoices, "others"> {
  readonly others: readonly AlternativeJson[];
}

interface AlternativeJson extends Omit<OtherChoice, "values"> {
  readonly values: Values | undefined;
}

export interface TraceJson extends Omit<Trace, "language" | "states" | "loop" | "variables"> {
  readonly variables: readonly Omit<TraceVariable, "type" | "keyName" | "lanes" | "isStack" | "procedure">[];
  readonly states: readonly StateJson[];
  readonly loop?: LoopJson | undefined;
}

interface LoopJson extends Omit<Loop, "rising"> {
  /** Present if `back` leads to a state like `start`, with higher numbers. */
  readonly rising?: RisingJson | undefined;
}

interface RisingJson extends Omit<Rising, "to"> {
  /** The state to which `back` leads. */
  readonly to: StateJson;
}

interface StateJson extends Omit<TraceState, "values"> {
  readonly values: Values;
}

/** The values of the variables, by name. */
type Values = Readonly<Record<string, Datum>>;

/** Returns a run of `check` as JSON text. Without a source there are no source positions. */
export function formatJson(
  result: CheckResult,
  source: Source | undefined,
  profile?: Profile & StartupTimes,
  warnings: readonly Warning[] = [],
  advice: readonly string[] = [],
): string {
  const { standstill: _, ...fields } = result;
  const { engine, symmetry } = result;
  const document: CheckDocument = {
    format: "everystep-check",
    version,
    ...fields,
    ...toClaimsAndFaults(result, source),
    remarks: toRemarksJson(remarksOf(result, warnings), source),
    advice: result.status === "incomplete" && advice.length > 0 ? advice : undefined,
    constraints: result.constraints.map(({ example, ...constraint }) => ({
      ...constraint,
      example: example && toTraceJson(example),
    })),
    engine: engine.name,
    refused: engine.refused,
    unmemoised: engine.isUnmemoised,
    lowered: engine.isLowered,
    spilled: result.spilled === 0 ? undefined : result.spilled,
    unreduced: symmetry?.unreduced === undefined ? [] : symmetry.types,
    profile,
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/** Returns the result of `simulate` as JSON text. */
export function formatSimulationJson(
  result: SimulationResult,
  source: Source | undefined,
  warnings: readonly Warning[] = [],
): string {
  const { earlierSamples: _, ...fields } = result;
  const document: SimulationDocument = {
    format: "everystep-simulate",
    version,
    ...fields,
    ...toClaimsAndFaults(result, source),
    shortened: result.shortened && toClaimsAndFaults({ ...result, ...result.shortened }, source),
    remarks: toRemarksJson(remarksOf(result, warnings), source),
    checked: result.checked.map(withKeyword),
    unchecked: result.unchecked.map(withKeyword),
    sample: result.sample && toTraceJson(result.sample),
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

function positionOf(span: Span | undefined, source: Source | undefined): SpanJson | undefined {
  return span && source && toSpanJson(span, source);
}

/** A search takes a `linearizable` claim for an invariant of its monitor. */
function withKeyword<C extends Pick<ClaimResult, "kind" | "linearizable">>(claim: C) {
  return { ...claim, kind: claim.linearizable ? ("linearizable" as const) : claim.kind };
}

function toClaimsAndFaults(
  result: Pick<CheckResult, "claims" | "faults">,
  source: Source | undefined,
): Pick<CheckDocument, "claims" | "faults"> {
  return {
    claims: result.claims.map(({ span, trace, choices, isUnrefutedInside, isLeftAtViolation, ...claim }) => ({
      ...withKeyword(claim),
      at: positionOf(span, source),
      trace: trace && toTraceJson(trace),
      choices: trace && choices && toChoicesJson(choices, trace),
    })),
    faults: result.faults.map((fault) => toFaultJson(fault, source)),
  };
}

export function toRemarksJson(remarks: readonly Remark[], source: Source | undefined): RemarkJson[] | undefined {
  if (remarks.length === 0) return undefined;
  const placed = <T extends { readonly span: Span }>({ span, ...rest }: T) => ({
    at: positionOf(span, source),
    ...rest,
  });
  return remarks.map(({ span, evidence, repair, details, ...remark }) => ({
    ...remark,
    at: span.end === 0 ? undefined : positionOf(span, source),
    evidence: evidence && { ...evidence, ...toClaimsAndFaults(evidence, source) },
    repair: repair && { ...repair, edits: repair.edits.map(placed) },
    details: details && { ...details, assignments: details.assignments?.map(placed) },
  }));
}

export function toFaultJson(
  {
    fault: { span, isOverlap, isAtLimit, isUnmet, hasSentence, ...fault },
    subject,
    trace,
    choices,
    ...place
  }: FaultResult,
  source: Source | undefined,
): FaultJson {
  return {
    ...fault,
    at: positionOf(span, source),
    ...place,
    trace: toTraceJson(trace),
    choices: choices && toChoicesJson(choices, trace),
  };
}

function toChoicesJson({ states, ...choices }: Choices, trace: Trace): ChoicesJson {
  const alternative = ({ values, ...other }: OtherChoice): AlternativeJson => ({
    ...other,
    values: values && toValues(trace, values),
  });
  return { ...choices, states: states.map((state) => ({ ...state, others: state.others.map(alternative) })) };
}

export function toTraceJson({ language: _, ...trace }: Trace): TraceJson {
  const { loop } = trace;
  const toState = (state: TraceState): StateJson => ({ ...state, values: toValues(trace, state.values) });
  return {
    ...trace,
    variables: withoutInternal(trace.variables, trace).map(({ name, role, process, scope }) => ({
      name,
      role,
      process,
      ...(scope && { scope }),
    })),
    states: trace.states.map(toState),
    loop: loop && { ...loop, rising: loop.rising && { ...loop.rising, to: toState(loop.rising.to) } },
  };
}

function toValues({ variables }: Trace, values: readonly Datum[]): Values {
  const entries = variables.map(({ name }, slot) => [name, values[slot] ?? null] as const);
  return Object.fromEntries(withoutInternal(entries, { variables }));
}
