// Written by ../write-types.mjs. An error means that an exported type is wider than in this release.
import type * as main from "everystep";
import type * as node from "everystep/node";
import type * as tla from "everystep/tla";
import type * as testing from "everystep/testing";

type Reads<Then, Today extends Then> = Today;

export type Exports = [
  Reads<OldDiagnostic, main.Diagnostic>,
  Reads<OldNote, main.Note>,
  Reads<OldSeverity, main.Severity>,
  Reads<OldWarningOptions, main.WarningOptions>,
  Reads<OldPosition, main.Position>,
  Reads<OldSource2, typeof main.Source>,
  Reads<OldSource, main.Source>,
  Reads<OldSpan, main.Span>,
  Reads<OldCheckOptions, main.CheckOptions>,
  Reads<OldProgress, main.Progress>,
  Reads<((...args: never) => ReadonlyArray<OldExpectationOutcome>), typeof main.compareExpectations>,
  Reads<OldExpectationOutcome, main.ExpectationOutcome>,
  Reads<OldInductionProgress, main.InductionProgress>,
  Reads<OldInductOptions, main.InductOptions>,
  Reads<OldProfile, main.Profile>,
  Reads<OldStepProfile, main.StepProfile>,
  Reads<OldWorkerProfile, main.WorkerProfile>,
  Reads<OldSimulateOptions, main.SimulateOptions>,
  Reads<{}, typeof main.Unsupported>,
  Reads<{}, main.Unsupported>,
  Reads<OldDatum, main.Datum>,
  Reads<OldHistory, main.History>,
  Reads<OldHistoryCall, main.HistoryCall>,
  Reads<OldLinearizable, main.Linearizable>,
  Reads<OldRemark, main.Remark>,
  Reads<OldRemarkEvidence, main.RemarkEvidence>,
  Reads<OldReleasedCheck, main.CheckResult>,
  Reads<OldReleasedFinding, main.Finding>,
  Reads<OldReleasedSimulation, main.SimulationResult>,
  Reads<OldStateLayout, main.StateLayout>,
  Reads<OldVariableLayout, main.VariableLayout>,
  Reads<OldFault, main.Fault>,
  Reads<OldFaultKind, main.FaultKind>,
  Reads<((...args: never) => ReadonlySet<number>), typeof main.causalFuture>,
  Reads<((...args: never) => ReadonlySet<number>), typeof main.causalPast>,
  Reads<((...args: never) => ReadonlySet<number>), typeof main.concurrentWith>,
  Reads<OldCausalArrow, main.CausalArrow>,
  Reads<OldCausalEvent, main.CausalEvent>,
  Reads<OldCausality, main.Causality>,
  Reads<OldCausalityOptions, main.CausalityOptions>,
  Reads<OldCausalOrder, main.CausalOrder>,
  Reads<((...args: never) => OldCausality), typeof main.causality>,
  Reads<((...args: never) => Promise<OldIndistinguishable>), typeof main.findIndistinguishable>,
  Reads<OldIndistinguishable, main.Indistinguishable>,
  Reads<OldIndistinguishableOptions, main.IndistinguishableOptions>,
  Reads<OldViewChange, main.ViewChange>,
  Reads<OldReplay, main.Replay>,
  Reads<OldReplayedStep, main.ReplayedStep>,
  Reads<OldReplayOptions, main.ReplayOptions>,
  Reads<((...args: never) => undefined | OldReplay), typeof main.replay>,
  Reads<OldGraphEdge, main.GraphEdge>,
  Reads<OldGraphNode, main.GraphNode>,
  Reads<OldGraphOptions, main.GraphOptions>,
  Reads<OldGraphPlaces, main.GraphPlaces>,
  Reads<OldGraphResult, main.GraphResult>,
  Reads<((...args: never) => OldGraphPlaces), typeof main.graphPlaces>,
  Reads<OldStateGraph, main.StateGraph>,
  Reads<OldBlockedStep, main.BlockedStep>,
  Reads<OldClaimValue, main.ClaimValue>,
  Reads<((...args: never) => OldStepper2), typeof main.createStepper>,
  Reads<OldEnding, main.Ending>,
  Reads<OldEvaluation, main.Evaluation>,
  Reads<OldFindOptions, main.FindOptions>,
  Reads<OldFollowed, main.Followed>,
  Reads<OldFound, main.Found>,
  Reads<OldRunOptions, main.RunOptions>,
  Reads<OldStepperState, main.StepperState>,
  Reads<OldStepperStep, main.StepperStep>,
  Reads<((...args: never) => Promise<OldReleasedCheck>), typeof main.check>,
  Reads<((...args: never) => OldCompilation), typeof main.compile>,
  Reads<((...args: never) => Promise<OldReleasedSimulation>), typeof main.simulate>,
  Reads<((...args: never) => Promise<OldGraphResult>), typeof main.stateGraph>,
  Reads<OldFormatOptions, main.FormatOptions<never>>,
  Reads<OldFormatReportOptions, main.FormatReportOptions>,
  Reads<OldFormatTraceOptions, main.FormatTraceOptions>,
  Reads<((...args: never) => string), typeof main.formatDiagnostics>,
  Reads<((...args: never) => string), typeof main.formatReport>,
  Reads<((...args: never) => string), typeof main.formatTrace>,
  Reads<OldRemarkedResult, main.RemarkedResult>,
  Reads<((...args: never) => ReadonlyArray<OldRemark>), typeof main.remarksOf>,
  Reads<OldGraphLayout, main.GraphLayout>,
  Reads<((...args: never) => string), typeof main.graphSvg>,
  Reads<OldLayoutEngine, main.LayoutEngine>,
  Reads<((...args: never) => OldGraphLayout), typeof main.layoutGraph>,
  Reads<((...args: never) => string), typeof main.graphDot>,
  Reads<((...args: never) => string), typeof main.graphMermaid>,
  Reads<((...args: never) => string), typeof main.formatSpaceTimeSvg>,
  Reads<OldSpaceTimeSvgOptions, main.SpaceTimeSvgOptions>,
  Reads<OldReportFormat, main.ReportFormat>,
  Reads<((...args: never) => string), typeof main.formatValue>,
  Reads<OldCheckpoint, main.Checkpoint>,
  Reads<OldCheckpoint, main.Restored>,
  Reads<OldCheckpointWriter, main.CheckpointWriter>,
  Reads<OldCheckpointWriter, main.Keeper>,
  Reads<OldSearchHead, main.SearchHead>,
  Reads<OldSnapshot, main.Snapshot>,
  Reads<OldThreads, main.Threads>,
  Reads<OldDisk, main.Disk>,
  Reads<OldDiskError, typeof main.DiskError>,
  Reads<OldDiskError2, main.DiskError>,
  Reads<OldDiskFile, main.DiskFile>,
  Reads<OldCompilation, main.Compilation>,
  Reads<OldCompileOptions, main.CompileOptions>,
  Reads<{}, main.Model>,
  Reads<OldRenaming, main.Renaming>,
  Reads<{ tokenTypes: readonly ["comment", "keyword", "string", "number", "operator", "type", "enumMember", "variable", "parameter", "property", "function", "event", "class", "macro", "label", "namespace"]; tokenModifiers: readonly ["declaration", "readonly", "defaultLibrary"] }, typeof main.semanticTokensLegend>,
  Reads<((...args: never) => OldLanguageService), typeof main.createLanguageService>,
  Reads<OldLanguageService, main.LanguageService>,
  Reads<OldLanguageServiceOptions, main.LanguageServiceOptions>,
  Reads<OldFormatted, main.Formatted>,
  Reads<((...args: never) => OldFormatted), typeof main.format>,
  Reads<((...args: never) => Promise<undefined | OldEvaluatorFactory>), typeof main.loadEvaluator>,
  Reads<((...args: never) => unknown), typeof main.serve>,
  Reads<OldThreadSetup, main.ThreadSetup>,
  Reads<((...args: never) => OldStateLayout), typeof main.stateLayout>,
  Reads<OldOutline, main.Outline>,
  Reads<OldStepper3, main.Stepper>,
  Reads<OldTextPosition, main.TextPosition>,
  Reads<OldTextRange, main.TextRange>,
  Reads<OldLocation, main.Location>,
  Reads<OldDocumentLink, main.DocumentLink>,
  Reads<OldTextEdit, main.TextEdit>,
  Reads<OldWorkspaceEdit, main.WorkspaceEdit>,
  Reads<OldContentChange, main.ContentChange>,
  Reads<OldEditorDiagnostic, main.EditorDiagnostic>,
  Reads<OldHover, main.Hover>,
  Reads<OldDocumentSymbol, main.DocumentSymbol>,
  Reads<OldWorkspaceSymbol, main.WorkspaceSymbol>,
  Reads<OldCompletionItem, main.CompletionItem>,
  Reads<OldSignatureHelp, main.SignatureHelp>,
  Reads<OldSemanticTokens, main.SemanticTokens>,
  Reads<OldFoldingRange, main.FoldingRange>,
  Reads<OldCodeAction, main.CodeAction>,
  Reads<OldCallArgument, main.CallArgument>,
  Reads<OldCallEvent, main.CallEvent>,
  Reads<OldFieldType, main.FieldType>,
  Reads<OldType, main.Type>,
  Reads<OldVariantType, main.VariantType>,
  Reads<OldAlgorithmProcess, main.AlgorithmProcess>,
  Reads<OldCut, main.Cut>,
  Reads<OldLanguageName, main.LanguageName>,
  Reads<OldMessageEvent, main.MessageEvent>,
  Reads<OldNamedValue, main.NamedValue>,
  Reads<OldTraceStep, main.TraceStep>,
  Reads<OldUnplacedFinding, main.UnplacedFinding>,
  Reads<OldCounts, main.Counts>,
  Reads<OldEngineUsed, main.EngineUsed>,
  Reads<OldStatus, main.Status>,
  Reads<OldCheckVerdicts, main.CheckVerdicts>,
  Reads<OldSymmetryUsed, main.SymmetryUsed>,
  Reads<OldRenumbering, main.Renumbering>,
  Reads<OldRenumberingAttempt, main.RenumberingAttempt>,
  Reads<OldBounded, main.Bounded>,
  Reads<OldRung, main.Rung>,
  Reads<OldWalksAfterCut, main.WalksAfterCut>,
  Reads<OldCrashCaveat, main.CrashCaveat>,
  Reads<OldCallCaveat, main.CallCaveat>,
  Reads<OldClaimStatus, main.ClaimStatus>,
  Reads<OldClaimResult, main.ClaimResult>,
  Reads<OldWait, main.Wait>,
  Reads<OldWaitingWay, main.WaitingWay>,
  Reads<OldAvoidable, main.Avoidable>,
  Reads<OldChoices, main.Choices>,
  Reads<OldStateChoices, main.StateChoices>,
  Reads<OldOtherChoice, main.OtherChoice>,
  Reads<OldInductionResult, main.InductionResult>,
  Reads<OldFaultResult, main.FaultResult>,
  Reads<OldExplanation, main.Explanation>,
  Reads<OldFailing, main.Failing>,
  Reads<OldFailingOf7, main.FailingOf<never, never>>,
  Reads<OldTrace, main.Trace>,
  Reads<OldLoop, main.Loop>,
  Reads<OldIdleActor, main.IdleActor>,
  Reads<OldAvoidedBranch, main.AvoidedBranch>,
  Reads<OldLoopFairness, main.LoopFairness>,
  Reads<OldTraceVariable, main.TraceVariable>,
  Reads<OldVariableScope, main.VariableScope>,
  Reads<OldTraceState, main.TraceState>,
  Reads<OldMappedStep, main.MappedStep>,
  Reads<OldShowLine, main.ShowLine>,
  Reads<OldShown, main.Shown>,
  Reads<OldClaimProof, node.ClaimProof>,
  Reads<OldProofVerdict, node.ProofVerdict>,
  Reads<OldReleasedProof, node.ProofResult>,
  Reads<OldCheckedFile, node.CheckedFile>,
  Reads<OldCheckFileOptions, node.CheckFileOptions>,
  Reads<OldCompileFileOptions, node.CompileFileOptions>,
  Reads<((...args: never) => Promise<OldCheckedFile2>), typeof node.checkFile>,
  Reads<((...args: never) => OldCompilation), typeof node.compileFile>,
  Reads<OldSpecError, typeof node.SpecError>,
  Reads<OldSpecError2, node.SpecError>,
  Reads<OldCallError2, typeof node.CallError>,
  Reads<OldCallError, node.CallError>,
  Reads<OldProvedFile, node.ProvedFile>,
  Reads<OldProveFileOptions, node.ProveFileOptions>,
  Reads<((...args: never) => Promise<OldProvedFile>), typeof node.proveFile>,
  Reads<OldReleasedProgress, node.ProofProgress>,
  Reads<((...args: never) => OldRun), typeof node.loadRun>,
  Reads<OldRun, node.Run>,
  Reads<((...args: never) => unknown), typeof node.saveRun>,
  Reads<OldNodeThreads, typeof node.NodeThreads>,
  Reads<OldNodeThreads2, node.NodeThreads>,
  Reads<OldSpillFiles, typeof node.SpillFiles>,
  Reads<OldSpillFiles2, node.SpillFiles>,
  Reads<OldCompileTlaOptions, tla.CompileTlaOptions>,
  Reads<OldTlaCompilation, tla.TlaCompilation>,
  Reads<OldDataHost, tla.DataHost>,
  Reads<OldSpecData, tla.SpecData>,
  Reads<OldWriteMode, tla.WriteMode>,
  Reads<OldPlusCalOptions, tla.PlusCalOptions>,
  Reads<OldRewritten, tla.Rewritten>,
  Reads<((...args: never) => { rewritten?: undefined | OldRewritten; diagnostics: ReadonlyArray<OldDiagnostic> }), typeof tla.rewriteModule>,
  Reads<OldEvaluatorFactory, typeof tla.createTlaEvaluator>,
  Reads<((...args: never) => OldTlaCompilation), typeof tla.compileTla>,
  Reads<{}, tla.TlcAction>,
  Reads<((...args: never) => number), typeof tla.statusOfRefusal>,
  Reads<OldGraphVisitor, tla.GraphVisitor>,
  Reads<OldTlcState, tla.TlcState>,
  Reads<OldTlcTrace, tla.TlcTrace>,
  Reads<OldTlcView, typeof tla.TlcView>,
  Reads<OldTlcView2, tla.TlcView>,
  Reads<OldSpecError, typeof testing.SpecError>,
  Reads<OldSpecError2, testing.SpecError>,
  Reads<OldCallError2, typeof testing.CallError>,
  Reads<OldCallError, testing.CallError>,
  Reads<OldCoverage, testing.Coverage>,
  Reads<OldUncoveredStep, testing.UncoveredStep>,
  Reads<((...args: never) => unknown), testing.Action<never>>,
  Reads<OldDriver, testing.Driver>,
  Reads<OldConformanceError, typeof testing.ConformanceError>,
  Reads<OldConformanceError2, testing.ConformanceError>,
  Reads<OldTestOptions, testing.TestOptions>,
  Reads<((...args: never) => Promise<OldCoverage>), typeof testing.testProgram>,
  Reads<OldReason, testing.Reason>,
];

type OldAbstractOutline = { actions: ReadonlyArray<OldMayBeFair>; processes: ReadonlyArray<OldMayBeFair>; fairness: ReadonlyArray<unknown>; channels?: undefined | ReadonlyArray<{ hasFairLoss?: undefined | true }> };
type OldAlgorithmProcess = { name: string; arguments: ReadonlyArray<OldDatum>; self: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } };
type OldArchiveForm = { writeKey: ((...args: never) => unknown); writeValue?: undefined | ((...args: never) => unknown); skipKey?: undefined | ((...args: never) => unknown); read: ((...args: never) => unknown); write: ((...args: never) => unknown) };
type OldArea = { start: number; isTaken: number; isChanged: number; stage: number; front: number; frontStates: number; out: number; shardRecords: number; base: number };
type OldAssumed = { fairness?: undefined | ReadonlyArray<OldAssumedFairness>; fairLoss?: undefined | ReadonlyArray<string>; mailboxes?: undefined | ReadonlyArray<OldFullMailbox> };
type OldAssumedFairness = { strength?: undefined | "weak" | "strong"; name: string };
type OldAvoidable = "unknown" | "open" | "yes" | "no";
type OldAvoidedBranch = { name: string; isAlwaysEnabled: boolean; declaration: string };
type OldBlockPlan = { words: number; words64: number; state: number; branches: number; next: number; found: number; states: number; excluded: number; records: number; out: number; ends: number; targets: number; latest: number; numbers: number; stepsBefore: number; lastSources: number; stepEnds: number; stepTargets: number; stepActors: number; stepBytes: number; truths: number; truthAreas: number; end: number };
type OldBlockedStep = { description: string; kind: "action" | "label" | "start"; name: string; from: undefined | string; reason: "false" | "full" | "no message" | "empty"; line: number; text: string; file?: undefined | string; process?: undefined | OldAlgorithmProcess & { from: string }; contradicted?: undefined | string; replaced?: undefined | string; ways: ReadonlyArray<OldWaitingWay>; untold: number; isSampled?: undefined | boolean };
type OldBound = string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound };
type OldBounded = { rung?: undefined | OldRung; renumbered?: undefined | OldRung; isAlone?: undefined | boolean; last?: undefined | ReadonlyArray<string>; idle?: undefined | OldBounds; byEvents?: undefined | ReadonlyArray<OldRung>; events?: undefined | ReadonlyArray<string>; hasCopies?: undefined | boolean; handlers?: undefined | ReadonlyArray<string> };
type OldBounds = { messages?: undefined | number; numbers?: undefined | number; lists?: undefined | number; counters?: undefined | { [key: string]: number }; events?: undefined | number; late?: undefined | number; deliveries?: undefined | number };
type OldBufferedWrite = { phase: "waits" | "arrives" | "flickers" | "dropped"; place: string; value: OldDatum; isSafe?: undefined | true };
type OldCallArgument = OldNamedValue | { name: string; text: string };
type OldCallCaveat = { undecided?: undefined | { claims: ReadonlyArray<string>; cut?: undefined | { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean }; reason?: undefined | string }; claims: ReadonlyArray<OldClaimResult>; faults: ReadonlyArray<OldFaultResult>; size?: undefined | string; repair?: undefined | OldCrashRepair };
type OldCallError = { diagnostic: OldDiagnostic; name: string; message: string; stack?: undefined | string; cause?: unknown };
type OldCallError2 = { captureStackTrace: {}; prepareStackTrace: {}; stackTraceLimit: number };
type OldCallEvent = { kind: "call" | "return"; procedure: string; path: string; arguments?: undefined | ReadonlyArray<OldCallArgument>; result?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } };
type OldCallOutline = { declaration: OldSpan; span: OldSpan };
type OldCausalArrow = { kind: "variable" | "received" | "lost" | "in transit"; from: undefined | number; to: undefined | number; fromColumn: number; toColumn: number; text: string; label?: undefined | string; access?: undefined | "write-read" | "read-write" | "write-write" };
type OldCausalEvent = { state: number; column: number; text: string; label?: undefined | string; effects?: undefined | ReadonlyArray<string>; isLoss: boolean; labels?: undefined | ReadonlyArray<string>; after: ReadonlyArray<number> };
type OldCausalOrder = "messages" | "variables";
type OldCausality = { order: OldCausalOrder; columns: ReadonlyArray<string>; columnLabels?: undefined | ReadonlyArray<ReadonlyArray<string>>; waits?: undefined | ReadonlyArray<ReadonlyArray<string>>; events: ReadonlyArray<OldCausalEvent>; arrows: ReadonlyArray<OldCausalArrow> };
type OldCausalityOptions = { order?: undefined | "messages" | "variables"; failing?: undefined | OldTraceStep };
type OldCheckFileOptions = { onNotice?: undefined | ((...args: never) => unknown); model?: undefined | string; constants?: undefined | OldReadonly3; root?: undefined | string; deadlock?: undefined | boolean; atomicity?: undefined | boolean; memory?: undefined | number; claims?: undefined | ReadonlyArray<string>; pluscal?: undefined | "algorithm" | "file" | "auto" | "tlc"; why?: undefined | boolean; every?: undefined | number; continue?: undefined | boolean; maxStates?: undefined | number; maxDepth?: undefined | number; symmetry?: undefined | boolean; reduce?: undefined | boolean; config?: undefined | string; library?: undefined | ReadonlyArray<string>; onPrint?: undefined | ((...args: never) => unknown); allowRead?: undefined | ReadonlyArray<string>; allowWrite?: undefined | ReadonlyArray<string>; env?: undefined | ReadonlyArray<string>; checkpoint?: undefined | string; resume?: undefined | string; anew?: undefined | boolean; engine?: undefined | "reference" | "generated"; workers?: undefined | number; spill?: undefined | string | false; seconds?: undefined | number; signal?: undefined | {}; onProgress?: undefined | ((...args: never) => unknown); onProfile?: undefined | ((...args: never) => unknown) };
type OldCheckOptions = { claims?: undefined | ReadonlyArray<string>; continue?: undefined | boolean; engine?: undefined | "reference" | "generated"; workers?: undefined | number; threads?: undefined | OldThreads; keeper?: undefined | OldCheckpointWriter; from?: undefined | OldCheckpoint; onRestart?: undefined | ((...args: never) => unknown); why?: undefined | boolean; symmetry?: undefined | boolean; reduce?: undefined | boolean; induct?: undefined | OldInductOptions; maxStates?: undefined | number; maxDepth?: undefined | number; seconds?: undefined | number; seed?: undefined | number; signal?: undefined | {}; onProfile?: undefined | ((...args: never) => unknown); onProgress?: undefined | ((...args: never) => unknown); memory?: undefined | number; resident?: undefined | ((...args: never) => number); available?: undefined | ((...args: never) => number); disk?: undefined | OldDisk };
type OldCheckVerdicts = { language?: undefined | "steps" | "tla"; spec: string; file: string; dataFiles?: undefined | ReadonlyArray<string>; defaultConfig?: undefined | ReadonlyArray<string>; model: undefined | string; constants: ReadonlyArray<OldNamedValue>; derivedConstants?: undefined | ReadonlyArray<string>; status: OldStatus; run?: undefined | OldRunVerdict; exact: boolean; counts: OldCounts; countsAfterDeadlock?: undefined | OldCounts; cut: undefined | { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean }; renumbering?: undefined | OldRenumbering; renumberingAttempt?: undefined | OldRenumberingAttempt; bounded?: undefined | OldBounded; isCutAmongInitial?: undefined | boolean; unexplored: number; walks?: undefined | OldWalksAfterCut; seconds: number; noStart?: undefined | ReadonlyArray<OldWait>; rejection?: undefined | OldLogRejection; claims: ReadonlyArray<OldClaimResult>; postconditions?: undefined | ReadonlyArray<{ name: string; status: "holds" | "fails" }>; faults: ReadonlyArray<OldFaultResult>; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; constraints: ReadonlyArray<{ name: string; outside: number; example: undefined | OldTrace; bound?: undefined | string }>; engine: OldEngineUsed; spilled: number; symmetry: undefined | OldSymmetryUsed; reduction?: undefined | OldReductionUsed };
type OldCheckedFile = { result: OldReleasedCheck; report: string; model: unknown; source: OldSource; files: ReadonlyArray<OldStoredFile>; input?: undefined | {}; warnings: ReadonlyArray<OldDiagnostic> };
type OldCheckedFile2 = { result: OldReleasedCheck; report: string; model: {}; source: OldSource; files: ReadonlyArray<OldStoredFile>; input?: undefined | {}; warnings: ReadonlyArray<OldDiagnostic> };
type OldCheckpoint = { head: OldSearchHead; seconds: number; end: ((...args: never) => unknown); take: ((...args: never) => unknown); damaged: ((...args: never) => {}); foreign?: undefined | ((...args: never) => {}) };
type OldCheckpointWriter = { due: ((...args: never) => boolean); keep: ((...args: never) => unknown) };
type OldChoices = { pointOfNoReturn: undefined | number; states: ReadonlyArray<OldStateChoices>; initial: undefined | { states: number; avoidable: number; open: number; unknown?: undefined | number } };
type OldChosenModel = { name: string; doc?: undefined | string; expectations: ReadonlyArray<OldExpectation>; isReduced?: undefined | true; bounds?: undefined | OldBounds; proofs?: undefined | ReadonlyArray<OldExpectedProof>; holding?: undefined | { name: string; omitted: ReadonlyArray<string> }; comparison?: undefined | OldDeclaredComparison; span: OldSpan };
type OldClaimKind = "invariant" | "inductive invariant" | "step invariant" | "property" | "reachable" | "always possible" | "refines" | "step refines";
type OldClaimName = { kind: "invariant" | "inductive invariant" | "step invariant" | "property" | "reachable" | "always possible" | "refines" | "step refines" | "deadlock"; name: string; linearizable?: undefined | OldLinearizable };
type OldClaimOutline = { isProviso?: undefined | boolean; isLeftOut?: undefined | boolean; refusal?: undefined | OldDiagnostic; kind: OldClaimKind; name: string; doc: undefined | string; predicate: undefined | { span: OldSpan }; refinement?: undefined | { abstract: OldAbstractOutline }; linearizable?: undefined | OldLinearizable; unnamed?: undefined | boolean; span: OldSpan };
type OldClaimProof = { kind: OldClaimKind; name: string; doc: undefined | string; span: OldSpan; lines?: undefined | ReadonlyArray<OldLineProof>; fairness?: undefined | ReadonlyArray<string>; draft?: undefined | string; status: OldProofStatus; method?: undefined | "search" | "induction"; states?: undefined | number; uses?: undefined | ReadonlyArray<string>; usesLemmas?: undefined | boolean; unconfirmed?: undefined | ReadonlyArray<string>; mayBeEmpty?: undefined | boolean; noInitialState?: undefined | OldNoInitialState; trace?: undefined | OldTrace; why?: undefined | OldExplanation; waits?: undefined | ReadonlyArray<OldWait>; fault?: undefined | OldFaultResult; size?: undefined | number; constants?: undefined | ReadonlyArray<OldNamedValue>; reason?: undefined | string; obstacle?: undefined | OldProofObstacle; waitsFor?: undefined | ReadonlyArray<string>; refusal?: undefined | OldDiagnostic; counterexample?: undefined | OldCounterexampleToInduction };
type OldClaimResult = { kind: "invariant" | "inductive invariant" | "step invariant" | "property" | "reachable" | "always possible" | "refines" | "step refines" | "deadlock"; name: string; doc: undefined | string; span: undefined | OldSpan; status: OldClaimStatus; isFalseAtEnd?: undefined | true; within: ReadonlyArray<string>; holdsWithout?: undefined | ReadonlyArray<string>; reason: undefined | string; isUnrefutedInside?: undefined | true; trace: undefined | OldTrace; why: undefined | OldExplanation; linearizable?: undefined | OldLinearizable; history?: undefined | OldHistory; induction?: undefined | OldInductionResult; choices?: undefined | OldChoices; waits?: undefined | ReadonlyArray<OldWait> };
type OldClaimStatus = "holds" | "holds within" | "fails" | "undecided" | "not checked yet" | "not selected";
type OldClaimValue = { name: string; kind: OldClaimKind; value: undefined | boolean; why: undefined | OldExplanation; fault: undefined | OldFault };
type OldCodeAction = { title: string; kind: "quickfix"; diagnostics: ReadonlyArray<OldEditorDiagnostic>; edit: OldWorkspaceEdit };
type OldCompilation = { model: undefined | {}; models: ReadonlyArray<string>; diagnostics: ReadonlyArray<OldDiagnostic>; source: OldSource };
type OldCompileFileOptions = { model?: undefined | string; constants?: undefined | OldReadonly3; root?: undefined | string; deadlock?: undefined | boolean; atomicity?: undefined | boolean };
type OldCompileOptions = { name?: undefined | string; read?: undefined | OldRead; atomicity?: undefined | boolean; checksDeadlock?: undefined | boolean; model?: undefined | string; constants?: undefined | OldReadonly3 };
type OldCompileTlaOptions = { config?: undefined | OldTextFile; findModule?: undefined | ((...args: never) => undefined | OldTextFile); findJavaClass?: undefined | ((...args: never) => undefined | string); listSiblings?: undefined | ((...args: never) => ReadonlyArray<OldTextFile>); host?: undefined | OldDataHost; data?: undefined | OldSpecData; isStored?: undefined | boolean; onPrint?: undefined | ((...args: never) => unknown); name: string; claims?: undefined | ReadonlyArray<string>; pluscal?: undefined | "algorithm" | "file" | "auto" | "tlc"; constants?: undefined | OldReadonly3; folders?: undefined | ReadonlyArray<string>; renewed?: undefined | ReadonlyArray<string>; seed?: undefined | number; symmetry?: undefined | "trusted" | "verified"; countsWitnesses?: undefined | boolean; checksDeadlock?: undefined | boolean; staysInConstraints?: undefined | boolean; isOmissionAnError?: undefined | boolean; isNewestFirst?: undefined | boolean; isUntimed?: undefined | boolean; mode?: undefined | "bfs" | "simulate"; hasFlatKeys?: undefined | boolean };
type OldCompletionItem = { label: string; kind: number; detail?: undefined | string; documentation?: undefined | string; textEdit?: undefined | OldTextEdit };
type OldConformanceError = { captureStackTrace: {}; prepareStackTrace: {}; stackTraceLimit: number };
type OldConformanceError2 = { kind: "error" | "mismatch" | "timeout"; replay: ReadonlyArray<string>; trace: OldTrace; actual?: undefined | OldReadonly7; expected?: undefined | OldReadonly7; name: string; message: string; stack?: undefined | string; cause?: unknown };
type OldContentChange = { range?: undefined | OldTextRange; text: string };
type OldCounterexampleToInduction = { trace: OldTrace; relevant: ReadonlyArray<number>; why: undefined | OldExplanation; error: undefined | { fault: OldFault; step: OldTraceStep }; size: undefined | number; constants?: undefined | ReadonlyArray<OldNamedValue> };
type OldCounts = { states: number; initial: number; steps: number; depth: number; outside: number };
type OldCoverage = { isComplete: boolean; steps: number; covered: number; unexplored: number; skipped: number; pairs: { total: number; covered: number }; paths: number; length: number; actions: ReadonlyArray<{ name: string; steps: number; covered: number }>; reasons: OldReadonly6; uncovered: ReadonlyArray<OldUncoveredStep>; report: string };
type OldCrashCaveat = { kind: OldCrashCaveatKind; claims: ReadonlyArray<OldClaimResult>; faults: ReadonlyArray<OldFaultResult>; size?: undefined | string; undecided?: undefined | { claims: ReadonlyArray<string>; cut?: undefined | { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean }; reason?: undefined | string }; repair?: undefined | OldCrashRepair };
type OldCrashCaveatKind = "crash at done" | "possible only by crash" | "reachable only by crash";
type OldCrashEdit = { span: OldSpan; text: string };
type OldCrashRepair = { advice: string; edits: ReadonlyArray<OldCrashEdit> };
type OldCut = { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean };
type OldDataHost = { read: {}; write: {}; environment: {}; warnings?: undefined | {}; reserve?: undefined | {}; isLenient?: undefined | boolean };
type OldDatum = null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true };
type OldDeclaredComparison = { title: string; model: undefined | string; view: undefined | string; ends: undefined | string };
type OldDeclaredLanes = { actions: ReadonlyMap<string, ReadonlyArray<OldLaneSource>>; subject?: undefined | string; parts: ReadonlyMap<string, ReadonlyArray<OldPartSet>> };
type OldDeclaredRun = { name: string; doc: undefined | string; span: OldSpan };
type OldDetailedRemark = { details?: undefined | OldRemarkDetails; code: string; level: string; claims: ReadonlyArray<string>; span: OldSpan; message: string; evidence?: undefined | OldRemarkEvidence; repair?: undefined | OldCrashRepair };
type OldDiagnostic = { code: string; severity: OldSeverity; message: string; span?: undefined | OldSpan; source?: undefined | OldSource; notes: ReadonlyArray<OldNote>; hint?: undefined | string };
type OldDisk = { create: ((...args: never) => OldDiskFile); written: number; isShared?: undefined | boolean };
type OldDiskError = { captureStackTrace: {}; prepareStackTrace: {}; stackTraceLimit: number };
type OldDiskError2 = { reason: string; name: string; message: string; stack?: undefined | string; cause?: unknown };
type OldDiskFile = { write: ((...args: never) => unknown); read: ((...args: never) => unknown); remove: ((...args: never) => unknown); handle?: undefined | object };
type OldDocumentLink = { range: OldTextRange; target: string };
type OldDocumentSymbol = { name: string; detail: string; kind: number; range: OldTextRange; selectionRange: OldTextRange; children: ReadonlyArray<OldDocumentSymbol> };
type OldDriver = { start: ((...args: never) => unknown | {}); stop?: undefined | ((...args: never) => unknown); actions: OldReadonly8; observe: ((...args: never) => object | {}) };
type OldEarlierSearch = { name: string; result: unknown; standstill?: undefined | "seen" | "none" | "unknown" | "unwatched"; isFinal: boolean };
type OldEditorDiagnostic = { range: OldTextRange; severity: 2 | 1; code: string; source: "everystep"; message: string; relatedInformation?: undefined | ReadonlyArray<{ location: OldLocation; message: string }> };
type OldEmittedParts = { expand: ReadonlyArray<{}>; unpack: {}; pack: {}; whole: number };
type OldEnding = "deadlock" | "done" | { fault: OldFault } | { outside: string };
type OldEngineUsed = { name: "reference" | "generated"; refused: undefined | string; isUnmemoised?: undefined | boolean; isLowered?: undefined | boolean; interpreted?: undefined | ReadonlyArray<string> };
type OldEvaluation = { kind: "value"; value: OldDatum; text: string } | { kind: "fault"; fault: OldFault } | { kind: "invalid"; diagnostics: ReadonlyArray<OldDiagnostic> };
type OldEvaluatorFactory = ((...args: never) => OldHostEvaluator);
type OldEveryRange = { name: string; from: number; conditions: ReadonlyArray<string>; only?: undefined | ReadonlyArray<number>; others?: undefined | ReadonlyArray<{ name: string; from: number }> };
type OldEveryScope = { integers: ReadonlyArray<string>; sets: ReadonlyArray<{ name: string; type: string }>; conditions: ReadonlyArray<string>; text?: undefined | string };
type OldExpectation = { kind: "holds"; claim: string; within: ReadonlyArray<string>; span: OldSpan } | { kind: "fails"; claim: string; steps: undefined | number; span: OldSpan } | { kind: "deadlock"; span: OldSpan } | { kind: "states" | "steps" | "depth"; count: number; span: OldSpan };
type OldExpectationOutcome = { text: string; span: undefined | OldSpan; passed: boolean; message: undefined | string };
type OldExpectedProof = { claim: string; every: ReadonlyArray<string>; span: OldSpan };
type OldExplanation = { text: string; value: boolean; bindings: ReadonlyArray<OldNamedValue>; parts: ReadonlyArray<OldPart>; partsOf?: undefined | { state: number; step: boolean }; failing?: undefined | ReadonlyArray<OldFailing> };
type OldFailing = OldFailingOf | OldFailingOf2 | OldFailingOf3 | OldFailingOf4 | OldFailingOf5 | OldFailingOf6;
type OldFailingOf = OldPick & { kind: "leads to nothing"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf2 = OldPick2 & { kind: "false" | "false of step" | "never true" | "never true of step" | "false again" | "false again of step" | "true" | "true of step" | "true from here" | "false from here"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf3 = OldPick3 & { kind: "no more" | "no more of step"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf4 = OldPick4 & { kind: "not until"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf5 = OldPick5 & { kind: "not before" | "not before of step"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf6 = OldPick6 & { kind: "and so on"; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFailingOf7 = OldPick10 & { kind: unknown; bindings?: undefined | ReadonlyArray<OldNamedValue>; again?: undefined | boolean };
type OldFalseConjunct = { text: string; file: string; line: number; calls: ReadonlyArray<{ name: string; arguments: ReadonlyArray<OldDatum> }>; parts: ReadonlyArray<OldPart> };
type OldFault = { message: string; kind: OldFaultKind; span: OldSpan; parts: ReadonlyArray<OldPart>; hint?: undefined | string };
type OldFaultKind = "function" | "none" | "empty" | "range" | "overflow" | "key" | "division" | "the" | "match" | "assert" | "unassigned" | "type" | "recursion" | "limit";
type OldFaultResult = { fault: OldFault; during: string; step: undefined | OldTraceStep; trace: OldTrace; choices?: undefined | OldChoices };
type OldField = { bit: number; form: OldForm };
type OldFieldType = { name: string; type: OldType };
type OldFindOptions = { maxStates?: undefined | number; signal?: undefined | {} };
type OldFlatForm = { writeKey?: undefined | ((...args: never) => unknown); write: ((...args: never) => unknown); read: ((...args: never) => unknown) };
type OldFoldingRange = { startLine: number; endLine: number; kind?: undefined | "comment" };
type OldFollowed = { kind: "fits"; start: OldStepperState; steps: ReadonlyArray<OldStepperStep>; states: number } | { kind: "fails"; start: undefined | OldStepperState; steps: ReadonlyArray<OldStepperStep>; line: { text: string; span: OldSpan }; reason: OldMisfitReason; message: string; details: ReadonlyArray<string> } | { kind: "invalid"; diagnostics: ReadonlyArray<OldDiagnostic> };
type OldForm = { width: number; low?: undefined | number; head?: undefined | OldField; fields?: undefined | ReadonlyArray<ReadonlyArray<OldField>>; row?: undefined | OldField & { stride: number; count: number }; node?: undefined | { words: 2 | 1; boxed: boolean; of: OldForm } };
type OldFormatOptions = { format?: undefined | unknown; color?: undefined | boolean; onWarning?: undefined | ((...args: never) => unknown) };
type OldFormatReportOptions = { model?: undefined | OldOutline; source?: undefined | OldSource; claims?: undefined | ReadonlyArray<string>; why?: undefined | boolean; warnings?: undefined | ReadonlyArray<OldWarning2>; full?: undefined | boolean; lanes?: undefined | boolean; columns?: undefined | ReadonlyArray<string>; format?: undefined | "text" | "json" | "itf" | "mermaid" | "markdown" | "csv" | "svg"; color?: undefined | boolean; onWarning?: undefined | ((...args: never) => unknown) };
type OldFormatTraceOptions = { full?: undefined | boolean; lanes?: undefined | boolean; columns?: undefined | ReadonlyArray<string>; model?: undefined | OldOutline; format?: undefined | unknown; color?: undefined | boolean; onWarning?: undefined | ((...args: never) => unknown) };
type OldFormatted = { text: string } | { diagnostics: ReadonlyArray<OldDiagnostic> };
type OldFound = { kind: "invalid"; diagnostics: ReadonlyArray<OldDiagnostic> } | { kind: "found"; steps: ReadonlyArray<OldStepperStep> } | { kind: "nowhere"; states: number; outside: number; fault: undefined | OldFault } | { kind: "unknown"; states: number };
type OldFoundInvariant = { name: string; count: number; text: string };
type OldFullMailbox = { channel: string; max: number };
type OldGraphCode = { hasSparseActors: boolean; predicates: number; known: number; knownWords: number; plan: OldBlockPlan; code: {}; end: number; hasHeap: boolean; hosted?: undefined | OldHostedCode };
type OldGraphEdge = { from: number; to: number; steps: ReadonlyArray<string>; sentences?: undefined | ReadonlyArray<string> };
type OldGraphLayout = { width: number; height: number; nodes: ReadonlyArray<OldPoint & OldSize & { lines: ReadonlyArray<string> }>; edges: ReadonlyArray<OldPoint & { path: string; lines: ReadonlyArray<string> }> };
type OldGraphNode = { label: ReadonlyArray<string>; states: number; isInitial: boolean; isEnd: boolean; isDeadlock: boolean; breaks: ReadonlyArray<string>; stepBreaks: ReadonlyArray<string>; outside: ReadonlyArray<string> };
type OldGraphOptions = { by?: undefined | ReadonlyArray<string>; maxNodes?: undefined | number; engine?: undefined | "reference" | "generated"; signal?: undefined | {}; workers?: undefined | number; threads?: undefined | OldThreads };
type OldGraphPlaces = { nodeOf: ((...args: never) => number); pathTo: ((...args: never) => Promise<undefined | ReadonlyArray<OldStepperState>>) };
type OldGraphResult = { graph: undefined | OldStateGraph; diagnostics: ReadonlyArray<OldDiagnostic> };
type OldGraphVisitor = { state?: undefined | ((...args: never) => unknown); step: ((...args: never) => unknown); excluded?: undefined | ((...args: never) => unknown); isStopped?: undefined | ((...args: never) => boolean) };
type OldGraphWorkerSetup = { block: OldLoadedCode; numbers: { shape: OldStateIndexShape; memory: {} }; outside: {}; predicates: number; blocks: number; edges: {}; kind: "graph"; index: number; memory: {} };
type OldHistory = { calls: ReadonlyArray<OldHistoryCall>; possibleResults: ReadonlyArray<OldDatum>; isResultUnlisted?: undefined | true };
type OldHistoryCall = { process: string; member?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true }; procedure: string; arguments: ReadonlyArray<OldDatum>; steps: ReadonlyArray<number>; status: "returned" | "unexplained" | "open" | "pending" | "crashed"; result?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } };
type OldHostEvaluator = { evaluate: ((...args: never) => number); afterBranch?: undefined | ((...args: never) => boolean); recorder?: undefined | OldStepRecorder; sampling?: undefined | OldSampling; newLevel?: undefined | ((...args: never) => number); slowPath?: undefined | OldSlowPathAccess; flatForm: ((...args: never) => OldFlatForm); archiveForm: ((...args: never) => OldArchiveForm); lastPartOf: ((...args: never) => number) };
type OldHostedCode = { language: string; data: unknown; store?: undefined | OldNodeStore };
type OldHover = { contents: { kind: "markdown"; value: string }; range: OldTextRange };
type OldIdleActor = { step: OldTraceStep; cause: "blocked" | "stuttering" | "interrupted" | "unfair" | "overtaken" | "unforced" | "branch"; state: number; waits: ReadonlyArray<OldWait>; enabledIn?: undefined | number; groups?: undefined | ReadonlyArray<string>; lacksFairness?: undefined | true };
type OldIndistinguishable = { kind: "found"; views: ReadonlyArray<OldViewChange>; start: OldStepperState; steps: ReadonlyArray<OldStepperStep>; changes: ReadonlyArray<number> } | { kind: "none"; views: ReadonlyArray<OldViewChange>; states: number; matched: number } | { kind: "undecided"; views: ReadonlyArray<OldViewChange>; states: number; reason: "error" | "limit" | "aborted" | "constraint"; fault: undefined | OldFault } | { kind: "invalid"; diagnostics: ReadonlyArray<OldDiagnostic> } | { kind: "fault"; state: number; fault: OldFault };
type OldIndistinguishableOptions = { view: string; condition: string; in?: undefined | OldStepper; maxStates?: undefined | number; signal?: undefined | {} };
type OldInductOptions = { samples?: undefined | number; seed?: undefined | number; onProgress?: undefined | ((...args: never) => unknown) };
type OldInductionCode = { module: {}; range: number; end: number; sizes: ReadonlyArray<number> };
type OldInductionProgress = { typeCorrect: undefined | number; samples: undefined | number; satisfying: number; steps: number };
type OldInductionResult = { initial: number; typeCorrect: undefined | number; satisfying: number; steps: number; sampled: undefined | { count: number; seed: number }; complete: boolean; reachable: undefined | boolean; error: undefined | { message: string; step: OldTraceStep } };
type OldInductionThreadSetup = { induction: OldInductionCode; range: {}; kind: "induction"; index: number; memory: {} };
type OldLabelOutline = { name: string; copyOf?: undefined | { name: string; calls: ReadonlyArray<OldCallOutline> }; span: OldSpan };
type OldLane = { name?: undefined | string; value?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } };
type OldLaneSource = { origin: string | number; part?: undefined | string | number; name?: undefined | string; processes: ReadonlyArray<string> };
type OldLanguageName = "steps" | "tla";
type OldLanguageService = { open: ((...args: never) => unknown); change: ((...args: never) => unknown); close: ((...args: never) => unknown); refresh: ((...args: never) => unknown); text: ((...args: never) => string); chooseModel: ((...args: never) => unknown); diagnostics: ((...args: never) => ReadonlyArray<OldEditorDiagnostic>); importedDiagnostics: ((...args: never) => OldReadonly5); links: ((...args: never) => ReadonlyArray<OldDocumentLink>); hover: ((...args: never) => undefined | OldHover); definition: ((...args: never) => undefined | OldLocation); references: ((...args: never) => ReadonlyArray<OldLocation>); highlights: ((...args: never) => ReadonlyArray<OldTextRange>); rename: ((...args: never) => OldRenaming); symbols: ((...args: never) => ReadonlyArray<OldDocumentSymbol>); workspaceSymbols: ((...args: never) => ReadonlyArray<OldWorkspaceSymbol>); completion: ((...args: never) => ReadonlyArray<OldCompletionItem>); signatureHelp: ((...args: never) => undefined | OldSignatureHelp); semanticTokens: ((...args: never) => OldSemanticTokens); foldingRanges: ((...args: never) => ReadonlyArray<OldFoldingRange>); formatting: ((...args: never) => ReadonlyArray<OldTextEdit>); codeActions: ((...args: never) => ReadonlyArray<OldCodeAction>) };
type OldLanguageServiceOptions = { read?: undefined | ((...args: never) => string); identify?: undefined | ((...args: never) => string); specs?: undefined | ((...args: never) => ReadonlyArray<string>); refinable?: undefined | ((...args: never) => ReadonlyArray<string>) };
type OldLayoutEngine = { graphlib: { Graph: {  } }; layout: ((...args: never) => unknown) };
type OldLineProof = { kind: "start" | "end" | "wait" | "decreases" | "helpful" | "fairness"; text: string; span: OldSpan; flaw?: undefined | string; advice?: undefined | string; status: OldProofStatus; method?: undefined | "search" | "induction"; states?: undefined | number; uses?: undefined | ReadonlyArray<string>; usesLemmas?: undefined | boolean; unconfirmed?: undefined | ReadonlyArray<string>; mayBeEmpty?: undefined | boolean; noInitialState?: undefined | OldNoInitialState; trace?: undefined | OldTrace; why?: undefined | OldExplanation; waits?: undefined | ReadonlyArray<OldWait>; fault?: undefined | OldFaultResult; size?: undefined | number; constants?: undefined | ReadonlyArray<OldNamedValue>; reason?: undefined | string; obstacle?: undefined | OldProofObstacle; waitsFor?: undefined | ReadonlyArray<string>; refusal?: undefined | OldDiagnostic; counterexample?: undefined | OldCounterexampleToInduction };
type OldLinearizable = { maxPending: number };
type OldLoadedCode = { code: OldGraphCode; memory: {}; isSeparate: boolean };
type OldLocation = { uri: string; range: OldTextRange };
type OldLogRejection = { file?: undefined | string; lines: ReadonlyArray<number>; index: number; length: number; record: OldDatum; claims: ReadonlyArray<number>; faults: ReadonlyArray<number>; reasons: ReadonlyArray<OldFalseConjunct>; isPartial?: undefined | boolean; state: ReadonlyArray<OldNamedValue>; steps: number };
type OldLoop = { start: number; back: undefined | OldTraceStep; seen?: undefined | OldMappedStep; fairness: ReadonlyArray<OldLoopFairness>; fairLoss?: undefined | ReadonlyArray<{ channel: string; lost: ReadonlyArray<string> }>; avoidedBranches?: undefined | ReadonlyArray<OldAvoidedBranch>; idleWithoutFairness?: undefined | ReadonlyArray<string>; idle?: undefined | ReadonlyArray<OldIdleActor>; hasMoreIdle?: undefined | boolean; isIntendedStop?: undefined | boolean };
type OldLoopFairness = { strength: "weak" | "strong"; name: string; treatment: "taken" | "impossible" | "never possible"; state: undefined | number };
type OldMappedStep = { name: string; step: OldTraceStep };
type OldMayBeFair = { fairness: "none" | "weak" | "strong" };
type OldMessageEvent = { kind: "lose" | "send" | "receive"; channel: string; key: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true }; message: OldDatum };
type OldMisfitReason = "error" | "step" | "fails" | "limit" | "until" | "expect" | "refused" | "claim";
type OldMismatch = { kind: "error" | "blocked" | "missing" | "ambiguous"; reasons: ReadonlyArray<string>; waits: ReadonlyArray<OldWait>; instead: ReadonlyArray<OldStepperStep> };
type OldNamedValue = { name: string; value: OldDatum };
type OldNames = { transitions: ReadonlyArray<string>; sites: ReadonlyArray<string>; invariants: ReadonlyArray<string>; reachables: ReadonlyArray<string>; constraints: ReadonlyArray<string>; stepInvariants?: undefined | ReadonlyArray<string> };
type OldNoInitialState = { values: ReadonlyArray<ReadonlyArray<OldNamedValue>>; assume?: undefined | string };
type OldNodeStore = { words: {}; buckets: {}; isShared: boolean; mayBeShared: boolean; limit: number; cacheBytes: number };
type OldNodeThreads = {  };
type OldNodeThreads2 = { failure: undefined | string; start: ((...args: never) => unknown); post: ((...args: never) => unknown); fork: ((...args: never) => OldThreads); end: ((...args: never) => unknown) };
type OldNote = { message: string; span?: undefined | OldSpan; source?: undefined | OldSource };
type OldOmit = { file: string; claims: ReadonlyArray<OldClaimProof>; language?: undefined | "tla"; spec: string; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; model: undefined | string; constants: ReadonlyArray<OldNamedValue>; status: OldProofStatus; notSelected?: undefined | ReadonlyArray<string>; boundedChannels?: undefined | ReadonlyArray<string>; errors: OldProofVerdict; basis?: undefined | OldProofBasis; derived?: undefined | ReadonlyArray<{ name: string; text: string }>; every: undefined | OldEveryRange; scope?: undefined | OldEveryScope; openLemmas?: undefined | ReadonlyArray<OldClaimProof>; lemmas: undefined | OldFoundInvariant; conjectures?: undefined | OldFoundInvariant; notProved: ReadonlyArray<{ kind: "invariant" | "inductive invariant" | "step invariant" | "property" | "reachable" | "always possible" | "refines" | "step refines" | "deadlock"; name: string }>; ignoredConstraints: ReadonlyArray<string>; cut: undefined | { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean }; seconds: number; stages?: undefined | ReadonlyArray<OldStageWork>; smt?: undefined | string };
type OldOmit2 = { states: number; constants: ReadonlyArray<OldNamedValue> };
type OldOrigin = { source: OldSpan; isCopy?: undefined | boolean; start: number; end: number };
type OldOtherChoice = { step: OldTraceStep; avoidable: OldAvoidable; values?: undefined | ReadonlyArray<OldDatum> };
type OldOutline = { language?: undefined | {}; isCorrected?: undefined | boolean; readsLostFrames?: undefined | boolean; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; defaultConfig?: undefined | ReadonlyArray<string>; name: string; source: OldSource; chosen: undefined | OldChosenModel; constants: ReadonlyArray<{ name: string; isDerived?: undefined | true }>; claims: ReadonlyArray<OldClaimOutline>; postconditions?: undefined | ReadonlyArray<string>; constraints: ReadonlyArray<{ name: string; span: OldSpan; bound?: undefined | string }>; sites: ReadonlyArray<OldSite>; processes?: undefined | ReadonlyArray<OldProcessOutline>; fairness?: undefined | ReadonlyArray<unknown>; receivers?: undefined | ReadonlyArray<OldReceiver>; lanes?: undefined | OldDeclaredLanes; shows?: undefined | ReadonlyArray<{ name: string }>; isDeadlockAllowed?: undefined | boolean; hasOnlyAssumptions?: undefined | boolean; dataError?: undefined | OldCallError; memory?: undefined | object; reduction?: undefined | OldReductionUsed & { original: OldOutline }; hasNewResets?: undefined | boolean; coveredSets?: undefined | ReadonlyArray<string>; timeBound?: undefined | OldTimeBound };
type OldPart = { text: string; value: OldDatum };
type OldPartSet = { part: string | number; name?: undefined | string; processes: ReadonlyArray<string> };
type OldPartial = { findings?: undefined | ReadonlyArray<OldReleasedFinding>; notes?: undefined | ReadonlyArray<OldReleasedNote>; assumes?: undefined | OldAssumed; crashCaveats?: undefined | ReadonlyArray<OldCrashCaveat>; callCaveat?: undefined | OldCallCaveat; ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark>; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; constants?: undefined | ReadonlyArray<OldNamedValue> };
type OldPick = { state: number; left: string; right: string };
type OldPick10 = {  };
type OldPick11 = { ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark>; crashCaveats?: undefined | ReadonlyArray<OldCrashCaveat> };
type OldPick12 = { variables: ReadonlyArray<{}>; symmetry: undefined | {}; postconditions: ReadonlyArray<{}> };
type OldPick13 = { name: string; part: "step" | "initial" | "always" | "liveness" };
type OldPick2 = { state: number; text: string };
type OldPick3 = { text: string };
type OldPick4 = { state: number; left: string; right: string; from: number };
type OldPick5 = { state: number; text: string; from: number };
type OldPick6 = { count: number };
type OldPick7 = { span: OldSpan; details?: undefined | OldRemarkDetails };
type OldPick8 = { file: string; language?: undefined | "steps" | "tla"; spec: string; model: undefined | string; constants: ReadonlyArray<OldNamedValue> };
type OldPick9 = { identify?: undefined | ((...args: never) => string) };
type OldPlan = { words64: number; keyWords64: number; state: number; record: number; bytes: number; batch: number; blocks: number; records: number; wide: number; entry: number; states: number; excluded: number; sleepSets: number; branches: number; starts: number; entries: number; positions: number; newCounts: number; memoryLimits: number; newRecords: number; shardRecords: number; bounds: number; bits: number; recordAt: number; newStates: number; predecessors: number; newExcluded: number; newSleepSets: number; branchIndices: number; end: number; words: number; transitions: number; constraints: number; hasPredicates: boolean; hasSleepSets?: undefined | boolean; isProfiled?: undefined | boolean; isHosted?: undefined | boolean; hasCeiling?: undefined | boolean; hasBranchLimit?: undefined | boolean; workers: number; shards: number; sizes?: undefined | OldSizes; memory?: undefined | number };
type OldPlusCalOptions = { fairness?: undefined | "wf" | "sf" | "wfNext" | "nof"; termination?: undefined | boolean; label?: undefined | boolean; reportLabels?: undefined | boolean; labelRoot?: undefined | string; lineWidth?: undefined | number; noDoneDisjunct?: undefined | boolean; nocfg?: undefined | boolean; noold?: undefined | boolean; version?: undefined | string };
type OldPlusCalUsed = { file: string; translation: OldTranslationState; checked: "algorithm" | "file"; error?: undefined | string; verdicts?: undefined | { algorithm: OldVerdict; file: OldVerdict } };
type OldPoint = { x: number; y: number };
type OldPosition = { line: number; column: number };
type OldProcessOutline = { name: string; pc: number; labels: ReadonlyArray<OldLabelOutline>; mayCrash?: undefined | true; set: undefined | { span: OldSpan }; span: OldSpan };
type OldProfile = { engine: "reference" | "generated"; notLowered?: undefined | string; prepare: number; lowering?: undefined | { before: number; lowering: number }; search: number; further?: undefined | ReadonlyArray<{ name: string; seconds: number }>; behaviours: number; conclude: number; workers: ReadonlyArray<OldWorkerProfile>; steps: ReadonlyArray<OldStepProfile> };
type OldProgress = { states: number; steps: number; depth: number; queue: number; seconds: number; isAmongInitial?: undefined | boolean; activity?: undefined | string; workers?: undefined | number };
type OldProofBasis = { specification: string; assumptions: ReadonlyArray<string>; replaced: ReadonlyArray<string>; ignored: ReadonlyArray<string> };
type OldProofObstacle = { step: undefined | string; conjunct: undefined | { text: string; span: OldSpan } };
type OldProofStatus = "fails" | "undecided" | "proved";
type OldProofVerdict = { status: OldProofStatus; method?: undefined | "search" | "induction"; states?: undefined | number; uses?: undefined | ReadonlyArray<string>; usesLemmas?: undefined | boolean; unconfirmed?: undefined | ReadonlyArray<string>; mayBeEmpty?: undefined | boolean; noInitialState?: undefined | OldNoInitialState; trace?: undefined | OldTrace; why?: undefined | OldExplanation; waits?: undefined | ReadonlyArray<OldWait>; fault?: undefined | OldFaultResult; size?: undefined | number; constants?: undefined | ReadonlyArray<OldNamedValue>; reason?: undefined | string; obstacle?: undefined | OldProofObstacle; waitsFor?: undefined | ReadonlyArray<string>; refusal?: undefined | OldDiagnostic; counterexample?: undefined | OldCounterexampleToInduction };
type OldProveFileOptions = { onProgress?: undefined | ((...args: never) => unknown); why?: undefined | boolean; claims?: undefined | ReadonlyArray<string>; constants?: undefined | OldReadonly3; every?: undefined | string | ReadonlyArray<string>; seconds?: undefined | number; smt?: undefined | boolean; signal?: undefined | {}; pluscal?: undefined | "algorithm" | "file" | "auto" | "tlc"; model?: undefined | string; root?: undefined | string; config?: undefined | string; library?: undefined | ReadonlyArray<string>; allowRead?: undefined | ReadonlyArray<string>; allowWrite?: undefined | ReadonlyArray<string>; env?: undefined | ReadonlyArray<string> };
type OldProvedFile = { result: OldReleasedProof; report: string; source: OldSource; warnings: ReadonlyArray<OldDiagnostic> };
type OldRead = ((...args: never) => string) & OldPick9;
type OldReader = { lane: string; variables?: undefined | ReadonlyArray<string> };
type OldReadonly = { states: number; initial: number; outside: number; steps: number; depth: number; expanded: number; level: number };
type OldReadonly2 = { taken: ReadonlyArray<number>; changed: ReadonlyArray<number>; tried: ReadonlyArray<number>; evaluated: ReadonlyArray<number>; witnessed: ReadonlyArray<number>; excluded: ReadonlyArray<number> };
type OldReadonly3 = { [key: string]: string };
type OldReadonly4 = { [key: string]: ReadonlyArray<OldTextEdit> };
type OldReadonly5 = { [key: string]: ReadonlyArray<OldEditorDiagnostic> };
type OldReadonly6 = { ambiguous: number; "not taken": number; "not reached": number; budget: number };
type OldReadonly7 = { [key: string]: unknown };
type OldReadonly8 = { [key: string]: undefined | ((...args: never) => unknown) };
type OldReason = "ambiguous" | "not taken" | "not reached" | "budget";
type OldReceiver = { channel: string; process: string; isByKey: boolean; readers?: undefined | ReadonlyArray<OldReader> };
type OldRecorderSetup = { atoms: ReadonlyArray<number>; words: {}; hasArchive: number; start: number; end: number };
type OldReductionUsed = { locals: ReadonlyArray<string>; channels?: undefined | ReadonlyArray<string>; mayHaveLongTraces?: undefined | boolean; unreduced?: undefined | string };
type OldReleasedCheck = { language?: undefined | "steps" | "tla"; spec: string; file: string; dataFiles?: undefined | ReadonlyArray<string>; defaultConfig?: undefined | ReadonlyArray<string>; model: undefined | string; constants: ReadonlyArray<OldNamedValue>; derivedConstants?: undefined | ReadonlyArray<string>; status: OldStatus; run?: undefined | OldRunVerdict; exact: boolean; counts: OldCounts; countsAfterDeadlock?: undefined | OldCounts; cut: undefined | { kind: "max-states" | "max-depth"; limit: number } | { kind: "time"; seconds: number } | { kind: "memory"; limit?: undefined | number; disk?: undefined | boolean; isByValues?: undefined | boolean; reason?: undefined | string } | { kind: "disk"; reason: string } | { kind: "cluster"; reason: string } | { kind: "interrupted"; isBySpec?: undefined | boolean; isAccepted?: undefined | boolean }; renumbering?: undefined | OldRenumbering; renumberingAttempt?: undefined | OldRenumberingAttempt; bounded?: undefined | OldBounded; isCutAmongInitial?: undefined | boolean; unexplored: number; walks?: undefined | OldWalksAfterCut; seconds: number; noStart?: undefined | ReadonlyArray<OldWait>; rejection?: undefined | OldLogRejection; claims: ReadonlyArray<OldClaimResult>; postconditions?: undefined | ReadonlyArray<{ name: string; status: "holds" | "fails" }>; faults: ReadonlyArray<OldFaultResult>; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; constraints: ReadonlyArray<{ name: string; outside: number; example: undefined | OldTrace; bound?: undefined | string }>; engine: OldEngineUsed; spilled: number; symmetry: undefined | OldSymmetryUsed; reduction?: undefined | OldReductionUsed; findings: ReadonlyArray<OldReleasedFinding>; notes?: undefined | ReadonlyArray<OldReleasedNote>; assumes?: undefined | OldAssumed; crashCaveats?: undefined | ReadonlyArray<OldCrashCaveat>; callCaveat?: undefined | OldCallCaveat; ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark> };
type OldReleasedFinding = { kind: "step never taken" | "label never reached" | "step changes nothing"; name: string; code?: undefined | string; message?: undefined | string; hiddenFrom?: undefined | ReadonlyArray<string> } & { span: OldSpan } | { kind: "left side never true" | "leads from nowhere" | "needs no step" | "always over an empty set"; claim: string; text: string; code?: undefined | string; message?: undefined | string } & { span: OldSpan } | { kind: "true of every behaviour"; claim: string; text: string; code?: undefined | string; message?: undefined | string } & { span: OldSpan } | { kind: "no claim depends on"; what: "variable" | "channel" | "constant"; name: string } & { span: OldSpan } | { kind: "fair to nothing"; name: string; unassigned?: undefined | ReadonlyArray<string>; message?: undefined | string } & { span: OldSpan } | { kind: "no fair behaviour"; name: string } & { span: OldSpan } | { kind: "fair branch only stutters"; name: string; instead: undefined | string; claims?: undefined | ReadonlyArray<string> } & { span: OldSpan } | { kind: "equal values add once"; name: string; instead: string } & { span: OldSpan } | { kind: "no model checks" | "model checks no claim"; name: string } & { span: OldSpan } | { kind: "update outside domain"; name: string; message: string } & { span: OldSpan } | { kind: "symmetry broken" | "view assumed"; name: string; message?: undefined | string } & { span: OldSpan } | { kind: "class not used"; name: string } & { span: OldSpan } | { kind: "cut off by a constraint"; name: string; outside: number } & { span: OldSpan };
type OldReleasedNote = OldUnplacedNote & OldPick7;
type OldReleasedProgress = { activity: string; result: OldReleasedProof };
type OldReleasedProof = OldOmit & OldPick11 & { smallSearch?: undefined | OldOmit2 & OldReleasedSearch };
type OldReleasedSearch = { notes: ReadonlyArray<OldReleasedNote>; ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark>; findings: ReadonlyArray<OldReleasedFinding>; callCaveat?: undefined | OldCallCaveat };
type OldReleasedSimulation = { steps: number; file: string; claims: ReadonlyArray<OldClaimResult>; faults: ReadonlyArray<OldFaultResult>; language?: undefined | "steps" | "tla"; spec: string; dataFiles?: undefined | ReadonlyArray<string>; defaultConfig?: undefined | ReadonlyArray<string>; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; model: undefined | string; constants: ReadonlyArray<OldNamedValue>; derivedConstants?: undefined | ReadonlyArray<string>; seed: number; mix?: undefined | boolean; calm?: undefined | boolean; runs: number; endings: { length: number; deadlock: number; done: number; constraint: number; violation: number }; status: "fails" | "no violation found"; stopped?: undefined | "interrupted" | "time"; checked: ReadonlyArray<OldClaimName>; unchecked: ReadonlyArray<OldClaimName>; notSelected?: undefined | ReadonlyArray<OldClaimName>; shortened?: undefined | { claims: ReadonlyArray<OldClaimResult>; faults: ReadonlyArray<OldFaultResult> }; sample: undefined | OldTrace; sampleSteps?: undefined | number; notes?: undefined | ReadonlyArray<OldReleasedNote>; ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark> };
type OldRemark = { code: string; level: string; claims: ReadonlyArray<string>; span: OldSpan; message: string; evidence?: undefined | OldRemarkEvidence; repair?: undefined | OldCrashRepair };
type OldRemarkDetails = { twin?: undefined | string; caveat?: undefined | string; gainsElements?: undefined | boolean; reached?: undefined | number; unscoped?: undefined | string; view?: undefined | string };
type OldRemarkEvidence = { claims: ReadonlyArray<OldClaimResult>; faults: ReadonlyArray<OldFaultResult>; premise?: undefined | string; isRepaired?: undefined | boolean; model?: undefined | string };
type OldRemarkedClaim = { kind: string; name: string; status?: undefined | string; span?: undefined | OldSpan; linearizable?: undefined | OldLinearizable };
type OldRemarkedResult = { smallSearch?: undefined | OldPartial; claims: ReadonlyArray<OldRemarkedClaim & { fairness?: undefined | ReadonlyArray<string> }>; pluscal?: undefined | ReadonlyArray<OldPlusCalUsed>; checked?: undefined | ReadonlyArray<OldRemarkedClaim>; boundedChannels?: undefined | ReadonlyArray<string>; errors?: undefined | { mayBeEmpty?: undefined | boolean }; findings?: undefined | ReadonlyArray<OldReleasedFinding>; notes?: undefined | ReadonlyArray<OldReleasedNote>; assumes?: undefined | OldAssumed; crashCaveats?: undefined | ReadonlyArray<OldCrashCaveat>; callCaveat?: undefined | OldCallCaveat; ownRemarks?: undefined | ReadonlyArray<OldDetailedRemark> };
type OldRenaming = OldWorkspaceEdit | { refused: string };
type OldRenewed = { compilation: OldTlaCompilation; files: ReadonlyArray<string>; excusedFaults: ReadonlyArray<string> };
type OldRenumbering = { growing: ReadonlyArray<string>; counts: OldCounts; variant?: undefined | string; channels?: undefined | ReadonlyArray<string> };
type OldRenumberingAttempt = { outcome: "refused" | "switched off" | "not endless" | "too large" | "failed" | "out of time" | "running"; variables: ReadonlyArray<string>; channels?: undefined | ReadonlyArray<string>; hasSets?: undefined | boolean; variants?: undefined | ReadonlyArray<string>; obstacle?: undefined | { line: number; file?: undefined | string; reason: string }; option?: undefined | "max-states" | "max-depth" | "expected count"; states?: undefined | number; claims?: undefined | ReadonlyArray<string>; seconds?: undefined | number };
type OldReplay = { start: OldStepperState; startNote: undefined | string; steps: ReadonlyArray<OldStepperStep>; pairs: ReadonlyArray<OldReplayedStep>; stop: undefined | OldMismatch & { original: number }; difference: undefined | { original: number; values: ReadonlyArray<OldValueDifference> }; isIdentical: boolean; isLoopClosed: undefined | boolean; claim: undefined | { name: string; status: "violated"; state: number } | { name: string; status: "error"; state: number; fault: OldFault } | { name: string; status: "undecided" | "not violated" | "ruled out" } };
type OldReplayOptions = { claim?: undefined | string; failingStep?: undefined | OldTraceStep; errorIn?: undefined | string; of?: undefined | OldOutline };
type OldReplayedStep = { original: undefined | number; step: undefined | OldStepperStep; notes: ReadonlyArray<string>; turn?: undefined | string };
type OldReportFormat = "text" | "json" | "itf" | "mermaid" | "markdown" | "csv" | "svg";
type OldRewritten = { module: string; wasEdited: boolean; options: OldPlusCalOptions; configure: ((...args: never) => string); addedLabels: ReadonlyArray<{ name: string; span: OldSpan }> };
type OldRun = { result: OldReleasedCheck; source: OldSource; warnings?: undefined | ReadonlyArray<OldWarning2>; files?: undefined | ReadonlyArray<OldStoredFile>; input?: undefined | {} };
type OldRunOptions = { maxStates?: undefined | number; signal?: undefined | { aborted: boolean } };
type OldRunVerdict = { name: string; doc?: undefined | string; misfit?: undefined | { reason: OldMisfitReason; line: number; file?: undefined | string; text: string; message: string; details: ReadonlyArray<string> } };
type OldRung = { bounds: OldBounds; conditions: ReadonlyArray<string>; within?: undefined | ReadonlyArray<string>; renumbered?: undefined | ReadonlyArray<string>; counts: OldCounts; claims: ReadonlyArray<string>; loops: ReadonlyArray<string>; reached: ReadonlyArray<string>; reachedOutside?: undefined | ReadonlyArray<string>; untaken: ReadonlyArray<string>; branches: ReadonlyArray<string>; unreached: ReadonlyArray<string>; crowded?: undefined | ReadonlyArray<string> };
type OldSampling = { numberOf: ((...args: never) => number); onDifference: ((...args: never) => unknown) };
type OldSavedArchive = { forms: readonly [number, number]; keys: number };
type OldSavedLog = { check: string; running: string; earlier: ReadonlyArray<OldEarlierSearch> };
type OldSavedSearch = { code?: undefined | string; layout?: undefined | OldStoredLayout; state: number; workers: number; sizes: { wave: number; records: number; wide: number }; shards: ReadonlyArray<number>; counts: OldReadonly; next: number; levelEnd: number; lists: ReadonlyArray<readonly [number, number]>; counted: OldReadonly2; arms?: undefined | ReadonlyArray<number>; standstill?: undefined | "seen" | "none" | "unknown" | "unwatched"; warnings?: undefined | ReadonlyArray<OldWarning>; heap: undefined | ReadonlyArray<number>; gaps?: undefined | ReadonlyArray<readonly [number, number]>; store?: undefined | number; sealed?: undefined | number; mayListViews?: undefined | boolean; archive?: undefined | OldSavedArchive };
type OldSearchHead = { told: ReadonlyArray<ReadonlyArray<number | "verdict" | "step" | "faulted" | "stuck">>; search: OldSavedSearch; names?: undefined | OldNames; spec?: undefined | string; shapes?: undefined | string; sum?: undefined | string; log?: undefined | OldSavedLog; reduced?: undefined | boolean; after?: undefined | string; labellingLimit?: undefined | number };
type OldSearchThreadSetup = { plan: OldPlan; shardPlan: OldShardPlan; memory: {}; shards: ReadonlyArray<{}>; code: OldWorkerCode; recorder: undefined | OldRecorderSetup; kind: "search"; index: number };
type OldSemanticTokens = { data: ReadonlyArray<number> };
type OldSeverity = "error" | "warning";
type OldShardPlan = { words64: number; keyWords64?: undefined | number; maxBytes: number; isShared: boolean };
type OldShowLine = { name: string; key?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true }; value: OldShown };
type OldShown = null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } | { said: string } | { fault: string };
type OldSignatureHelp = { signatures: ReadonlyArray<{ label: string; documentation?: undefined | string; parameters: ReadonlyArray<{ label: string }> }>; activeSignature: number; activeParameter: number };
type OldSimulateOptions = { seed?: undefined | number; mix?: undefined | boolean; calm?: undefined | boolean; runs?: undefined | number; steps?: undefined | number; claims?: undefined | ReadonlyArray<string>; engine?: undefined | "reference" | "generated"; workers?: undefined | number; threads?: undefined | OldThreads; seconds?: undefined | number; signal?: undefined | {} };
type OldSite = { kind: "implies" | "quantifier"; span: OldSpan; claim: number };
type OldSize = { width: number; height: number };
type OldSizes = { wave: number; records: number; wide?: undefined | number };
type OldSlowPathAccess = { isLate: boolean; atStep: ((...args: never) => unknown) };
type OldSnapshot = { head: OldSearchHead; pieces: ((...args: never) => {}) };
type OldSource = { name: string; text: string; others: ReadonlyArray<OldSourceFile>; origins: ReadonlyArray<OldOrigin>; nextStart: number; allText: string; withFile: ((...args: never) => OldSource); fileAt: ((...args: never) => OldSourceFile); origin: ((...args: never) => OldSpan); locate: ((...args: never) => { source: OldSource; span: OldSpan }); lineCount: number; line: ((...args: never) => string); lineStart: ((...args: never) => number); lineOf: ((...args: never) => number); position: ((...args: never) => OldPosition); slice: ((...args: never) => string) };
type OldSource2 = {  };
type OldSourceFile = { source: OldSource; start: number; path?: undefined | string };
type OldSpaceTimeSvgOptions = { title?: undefined | string; captions?: undefined | ReadonlyArray<string>; order?: undefined | "messages" | "variables"; failing?: undefined | OldTraceStep; errorIn?: undefined | string; error?: undefined | string; violated?: undefined | string; why?: undefined | OldExplanation; history?: undefined | OldHistory };
type OldSpan = { start: number; end: number };
type OldSpecData = { files: ReadonlyArray<{ path: string; text?: undefined | string }>; environment?: undefined | OldReadonly3; strings: ReadonlyArray<string>; isLenient?: undefined | boolean };
type OldSpecError = { captureStackTrace: {}; prepareStackTrace: {}; stackTraceLimit: number };
type OldSpecError2 = { diagnostics: ReadonlyArray<OldDiagnostic>; source: OldSource; name: string; message: string; stack?: undefined | string; cause?: unknown };
type OldSpillFiles = {  };
type OldSpillFiles2 = { isShared: true; create: ((...args: never) => OldDiskFile); close: ((...args: never) => unknown); written: number; resident: number };
type OldStageWork = { name: string; turns: number; work: number };
type OldStateChoices = { avoidable: OldAvoidable; others: ReadonlyArray<OldOtherChoice>; untold: number };
type OldStateGraph = { by: ReadonlyArray<string>; nodes: ReadonlyArray<OldGraphNode>; edges: ReadonlyArray<OldGraphEdge>; states: number; isComplete: boolean; file: string; language?: undefined | "steps" | "tla"; spec: string; model: undefined | string; constants: ReadonlyArray<OldNamedValue> };
type OldStateIndexShape = { words64: number; keyWords64?: undefined | number; ends: ReadonlyArray<number>; batch: number; workers: number };
type OldStateLayout = { spec: string; model: undefined | string; words: number; packed: number; variables: ReadonlyArray<OldVariableLayout>; magnitude: undefined | number };
type OldStatus = "holds" | "fails" | "incomplete";
type OldStepAccess = { kind: "read" | "write"; variable: string; keys: ReadonlyArray<OldDatum>; isAssumed?: undefined | true; isOfEmptiness?: undefined | true; seen?: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true }; source?: undefined | string; isSummary?: undefined | true };
type OldStepProfile = { name: string; tried: number; taken: number; seconds: undefined | number };
type OldStepRecorder = { atoms: ReadonlyArray<number>; begin: ((...args: never) => boolean); addStep: ((...args: never) => unknown); end: ((...args: never) => unknown) };
type OldStepper = { model: OldOutline; about: OldPick8; variables: ReadonlyArray<OldTraceVariable>; runs: ReadonlyArray<OldDeclaredRun>; follow: ((...args: never) => Promise<OldFollowed>); initialStates: ((...args: never) => ReadonlyArray<OldStepperState>); steps: ((...args: never) => ReadonlyArray<OldStepperStep>); blocked: ((...args: never) => ReadonlyArray<OldBlockedStep>); ending: ((...args: never) => undefined | "deadlock" | "done" | { fault: OldFault } | { outside: string }); claims: ((...args: never) => ReadonlyArray<OldClaimValue>); evaluate: ((...args: never) => OldEvaluation); find: ((...args: never) => Promise<OldFound>); avoidable: ((...args: never) => Promise<OldAvoidable>); describe: ((...args: never) => ReadonlyArray<{ text: string; changed: boolean }>); trace: ((...args: never) => OldTrace) };
type OldStepper2 = { model: unknown; about: OldPick8; variables: ReadonlyArray<OldTraceVariable>; runs: ReadonlyArray<OldDeclaredRun>; follow: ((...args: never) => Promise<OldFollowed>); initialStates: ((...args: never) => ReadonlyArray<OldStepperState>); steps: ((...args: never) => ReadonlyArray<OldStepperStep>); blocked: ((...args: never) => ReadonlyArray<OldBlockedStep>); ending: ((...args: never) => undefined | "deadlock" | "done" | { fault: OldFault } | { outside: string }); claims: ((...args: never) => ReadonlyArray<OldClaimValue>); evaluate: ((...args: never) => OldEvaluation); find: ((...args: never) => Promise<OldFound>); avoidable: ((...args: never) => Promise<OldAvoidable>); describe: ((...args: never) => ReadonlyArray<{ text: string; changed: boolean }>); trace: ((...args: never) => OldTrace) };
type OldStepper3 = { model: unknown; about: OldPick8; variables: ReadonlyArray<OldTraceVariable>; runs: ReadonlyArray<OldDeclaredRun>; follow: ((...args: never) => Promise<OldFollowed>); initialStates: ((...args: never) => ReadonlyArray<OldStepperState>); steps: ((...args: never) => ReadonlyArray<OldStepperStep>); blocked: ((...args: never) => ReadonlyArray<OldBlockedStep>); ending: ((...args: never) => undefined | "deadlock" | "done" | { fault: OldFault } | { outside: string }); claims: ((...args: never) => ReadonlyArray<OldClaimValue>); evaluate: ((...args: never) => OldEvaluation); find: ((...args: never) => Promise<OldFound>); avoidable: ((...args: never) => Promise<OldAvoidable>); describe: ((...args: never) => ReadonlyArray<{ text: string; changed: boolean }>); trace: ((...args: never) => OldTrace) };
type OldStepperState = { refused?: undefined | ReadonlyArray<string>; values: ReadonlyArray<OldDatum>; shows: ReadonlyArray<OldShowLine> };
type OldStepperStep = { description: string; actor: string; changes: ReadonlyArray<string>; step: OldTraceStep; state: undefined | OldStepperState; fault: undefined | OldFault; breaks: ReadonlyArray<string> };
type OldStoredFile = { path: string; text?: undefined | string; sameAs?: undefined | string };
type OldStoredLayout = { words: number; packed: number; chunks: ReadonlyArray<readonly [number, number]>; variables: ReadonlyArray<OldField & { name: string }>; node: readonly [number, number] };
type OldSymmetryUsed = { types: ReadonlyArray<string>; permutations: number; unreduced: undefined | string };
type OldTestOptions = { maxStates?: undefined | number; seconds?: undefined | number; timeout?: undefined | number; skip?: undefined | ((...args: never) => boolean); replay?: undefined | ReadonlyArray<string>; onNotice?: undefined | ((...args: never) => unknown); maxSteps?: undefined | number; pairs?: undefined | boolean; attempts?: undefined | number; model?: undefined | string; constants?: undefined | OldReadonly3; root?: undefined | string; config?: undefined | string; library?: undefined | ReadonlyArray<string>; allowRead?: undefined | ReadonlyArray<string>; allowWrite?: undefined | ReadonlyArray<string>; env?: undefined | ReadonlyArray<string> };
type OldTextEdit = { range: OldTextRange; newText: string };
type OldTextFile = { name: string; text: string };
type OldTextPosition = { line: number; character: number };
type OldTextRange = { start: OldTextPosition; end: OldTextPosition };
type OldThreadSetup = OldSearchThreadSetup | OldGraphWorkerSetup | OldInductionThreadSetup | OldWalkThreadSetup;
type OldThreads = { start: ((...args: never) => unknown); failure: undefined | string; end: ((...args: never) => unknown); fork?: undefined | ((...args: never) => OldThreads); post?: undefined | ((...args: never) => unknown) };
type OldTimeBound = { seconds: number; constraint: undefined | number; onReached: ((...args: never) => unknown) };
type OldTlaCompilation = { model: undefined | OldOutline; models: ReadonlyArray<string>; diagnostics: ReadonlyArray<OldDiagnostic>; source: OldSource; data?: undefined | OldSpecData; assumption?: undefined | OldSpan; isAssumptionFalse?: undefined | boolean; renewed?: undefined | OldRenewed };
type OldTlcState = { action: undefined | {}; values: ReadonlyArray<OldNamedValue>; view: undefined | null | number | boolean | { string: string } | { variant: string; arguments?: undefined | ReadonlyArray<OldDatum>; fields?: undefined | ReadonlyArray<string> } | { record: ReadonlyArray<readonly [string, OldDatum]> } | { tuple: ReadonlyArray<OldDatum> } | { set: ReadonlyArray<OldDatum> } | { seq: ReadonlyArray<OldDatum> } | { function: ReadonlyArray<readonly [OldDatum, OldDatum]>; sparse?: undefined | true } };
type OldTlcTrace = { states: ReadonlyArray<OldTlcState>; aliasProblem: undefined | string; loop: undefined | { start: number; action: undefined | {} } };
type OldTlcView = {  };
type OldTlcView2 = { spec: OldPick12; claims: ReadonlyArray<OldPick13>; isTautology: ((...args: never) => boolean); statusOfLiveness: ((...args: never) => number); omissionAlong: ((...args: never) => undefined | OldFaultResult); actions: ((...args: never) => ReadonlyArray<{}>); countInitial: ((...args: never) => number); checkPostconditions: ((...args: never) => ReadonlyArray<OldFaultResult>); readsCounterExample: ((...args: never) => boolean); postconditionSpan: ((...args: never) => undefined | OldSpan); trace: ((...args: never) => OldTlcTrace); traceOfPath: ((...args: never) => OldTlcTrace); statesOfWalk: ((...args: never) => ReadonlyArray<OldTlcState>); isWriting: ((...args: never) => boolean); observesOrder: ((...args: never) => boolean); visitGraph: ((...args: never) => number) };
type OldTrace = { language?: undefined | "steps" | "tla"; states: ReadonlyArray<OldTraceState>; arbitrary?: undefined | boolean; omitted?: undefined | number; loop?: undefined | OldLoop; lassoSteps?: undefined | number; variables: ReadonlyArray<OldTraceVariable> };
type OldTraceState = { step: undefined | OldTraceStep; values: ReadonlyArray<OldDatum>; shows: ReadonlyArray<OldShowLine>; seen?: undefined | OldMappedStep; refused?: undefined | ReadonlyArray<string> };
type OldTraceStep = { kind: "action" | "label" | "lose"; name: string; arguments: ReadonlyArray<OldDatum>; from: undefined | string; to: undefined | string; written?: undefined | { from: string; to: undefined | string }; calls?: undefined | ReadonlyArray<OldCallEvent>; says: undefined | string; effects?: undefined | ReadonlyArray<string>; accesses?: undefined | ReadonlyArray<OldStepAccess>; isUnfinished?: undefined | true; isRetry?: undefined | true; readSpans?: undefined | ReadonlyArray<OldSpan>; known?: undefined | ReadonlyArray<string>; mark?: undefined | string; branches?: undefined | ReadonlyArray<string>; isCrash?: undefined | true; actor?: undefined | string; process?: undefined | OldAlgorithmProcess & { from: string; to: undefined | string }; doc: undefined | string; bindings: ReadonlyArray<OldNamedValue>; messages: ReadonlyArray<OldMessageEvent>; witnesses?: undefined | ReadonlyArray<OldNamedValue>; variables?: undefined | ReadonlyArray<string>; lane?: undefined | OldLane; dataArguments?: undefined | ReadonlyArray<number>; buffered?: undefined | ReadonlyArray<OldBufferedWrite> };
type OldTraceVariable = { name: string; role: "variable" | "channel" | "pc" | "local"; process: undefined | string; type?: undefined | { kind: "bool" } | { kind: "int" } | { kind: "range"; low: number; high: number; isOpen?: undefined | true; lowBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound }; highBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } } | { kind: "variants"; name: string; variants: ReadonlyArray<OldVariantType> } | { kind: "record"; fields: ReadonlyArray<OldFieldType> } | { kind: "tuple"; items: ReadonlyArray<OldType> } | { kind: "option"; of: OldType } | { kind: "set"; of: OldType } | { kind: "seq"; of: OldType; max: undefined | number; maxBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } } | { kind: "function"; key: OldType; value: OldType; isDense?: undefined | true } | { kind: "symmetric"; name: string; size: number; sizeBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } }; keyName?: undefined | string; lanes?: undefined | ReadonlyArray<OldPartSet>; processes?: undefined | ReadonlyArray<OldAlgorithmProcess>; isBuffer?: undefined | boolean; isStack?: undefined | boolean; isLocal?: undefined | boolean; procedure?: undefined | string; scope?: undefined | OldVariableScope };
type OldTranslationState = "current" | "missing" | "outdated" | "different" | "not compared";
type OldType = { kind: "bool" } | { kind: "int" } | { kind: "range"; low: number; high: number; isOpen?: undefined | true; lowBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound }; highBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } } | { kind: "variants"; name: string; variants: ReadonlyArray<OldVariantType> } | { kind: "record"; fields: ReadonlyArray<OldFieldType> } | { kind: "tuple"; items: ReadonlyArray<OldType> } | { kind: "option"; of: OldType } | { kind: "set"; of: OldType } | { kind: "seq"; of: OldType; max: undefined | number; maxBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } } | { kind: "function"; key: OldType; value: OldType; isDense?: undefined | true } | { kind: "symmetric"; name: string; size: number; sizeBound?: undefined | string | number | { operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; left: OldBound; right: OldBound } };
type OldUncoveredStep = { action: string; args: OldReadonly7; from: OldReadonly7; to: OldReadonly7; reason: OldReason };
type OldUnplacedFinding = { kind: "step never taken" | "label never reached" | "step changes nothing"; name: string; code?: undefined | string; message?: undefined | string; hiddenFrom?: undefined | ReadonlyArray<string> } | { kind: "left side never true" | "leads from nowhere" | "needs no step" | "always over an empty set"; claim: string; text: string; code?: undefined | string; message?: undefined | string } | { kind: "true of every behaviour"; claim: string; text: string; code?: undefined | string; message?: undefined | string } | { kind: "no claim depends on"; what: "variable" | "channel" | "constant"; name: string } | { kind: "fair to nothing"; name: string; unassigned?: undefined | ReadonlyArray<string>; message?: undefined | string } | { kind: "no fair behaviour"; name: string } | { kind: "fair branch only stutters"; name: string; instead: undefined | string; claims?: undefined | ReadonlyArray<string> } | { kind: "equal values add once"; name: string; instead: string } | { kind: "no model checks" | "model checks no claim"; name: string } | { kind: "update outside domain"; name: string; message: string } | { kind: "symmetry broken" | "view assumed"; name: string; message?: undefined | string } | { kind: "class not used"; name: string } | { kind: "cut off by a constraint"; name: string; outside: number };
type OldUnplacedNote = { kind: "branch never taken" | "predicate not checked" | "variable grows" | "one element guessed" | "definition reads old value" | "search slowed"; name: string; message: string; entry?: undefined | string; part?: undefined | string; isEarly?: undefined | boolean; weakness?: undefined | "idle part" | "unchanged variables"; code?: undefined | string };
type OldValueDifference = { path: string; first: OldDatum; second: OldDatum };
type OldVariableLayout = { name: string; type: string; bits: number; interned: boolean; word: number; bit: number };
type OldVariableScope = { kind: "named" | "hidden" | "temporary"; labels: ReadonlyArray<string> };
type OldVariantType = { name: string; fields: ReadonlyArray<OldFieldType> };
type OldVerdict = "holds" | "fails" | "incomplete";
type OldViewChange = { value: OldDatum; state: number };
type OldWait = { kind: "action" | "label" | "start"; name: string; from: undefined | string; reason: "false" | "full" | "no message" | "empty"; line: number; text: string; file?: undefined | string; process?: undefined | OldAlgorithmProcess & { from: string }; contradicted?: undefined | string; replaced?: undefined | string; ways: ReadonlyArray<OldWaitingWay>; untold: number; isSampled?: undefined | boolean };
type OldWaitingWay = { arguments: ReadonlyArray<OldDatum>; bindings: ReadonlyArray<OldNamedValue>; parts: ReadonlyArray<OldPart>; rank?: undefined | number; parameters?: undefined | ReadonlyArray<OldNamedValue> };
type OldWalkCode = { plan: OldWalkPlan; code: {}; layout: OldStoredLayout; isCalm: boolean; end: number; hasHeap: boolean; hosted?: undefined | OldHostedCode; hasCrashes?: undefined | boolean };
type OldWalkPlan = { words64: number; state: number; branches: number; firstStored: number; iterations: number; maxIterations: number; current: number; successors: number; origin: number; transitions: number };
type OldWalkSettings = { seed: number; length: number; maxWalkWork?: undefined | number; unitsPerWork?: undefined | number; isMixed?: undefined | boolean; calmShare?: undefined | number; prefersChange?: undefined | boolean; picksActionFirst?: undefined | boolean };
type OldWalkThreadSetup = { code: OldWalkCode; settings: OldWalkSettings; log: {}; kind: "walk"; index: number; memory: {} };
type OldWalksAfterCut = { runs: number; steps: number; checked?: undefined | ReadonlyArray<string>; endWithin?: undefined | number; isUnconfirmed?: undefined | boolean };
type OldWarning = { span: OldSpan; message: string; omission?: undefined | { action: string; variables: ReadonlyArray<string> } };
type OldWarning2 = { span?: undefined | OldSpan; code: string; message: string; source?: undefined | OldSource };
type OldWarningOptions = { onWarning?: undefined | ((...args: never) => unknown) };
type OldWorkerCode = { code: {}; area: OldArea; hasHeap: boolean; tried: number; evaluated: number; witnessed: number; excluded: number; undecided: number; parts?: undefined | OldEmittedParts; hasCrashes?: undefined | boolean; end: number; arms?: undefined | { address: number; words: number }; profile?: undefined | number; moved?: undefined | number; hosted?: undefined | OldHostedCode };
type OldWorkerProfile = { expand: number; probe: number; accept: number; idle: number };
type OldWorkspaceEdit = { changes: OldReadonly4 };
type OldWorkspaceSymbol = { name: string; kind: number; containerName: string; location: OldLocation };
type OldWriteMode = { existing: "replace" | "append" | "overwrite" | "fail"; missing: "fail" | "create" };
