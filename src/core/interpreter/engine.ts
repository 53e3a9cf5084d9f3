import { present } from "../base/present.js";
import { isInside, type Span } from "../base/source.js";
import { hasArm } from "../contracts/arms.js";
import type { Engine } from "../contracts/engine.js";
import type { TraceVariable } from "../contracts/result.js";
import { readsConstrained } from "../language/constrained-variables.js";
import { mayReadOwnFrames } from "../language/crashes/own-frames.js";
import { executedSpans } from "../language/executed-spans.js";
import { keyNameOf } from "../language/key-names.js";
import { listingAt } from "../language/listing.js";
import { asWritten, type Model, routineAt, withTree } from "../language/model.js";
import { QueryCompiler } from "../language/queries.js";
import { requireStage } from "../language/stages.js";
import { localsOf } from "../language/syntax/visit.js";
import { readsOf } from "../model/analysis/live-locals.js";
import type { Variable } from "../model/ir.js";
import { listFullMailboxes } from "../model/program/full-mailboxes.js";
import type { Program } from "../model/program/program.js";
import { toDatum } from "../model/values/datum.js";
import { wordsOf } from "../model/values/words.js";
import { callsOf } from "./calls.js";
import { blockedAtStart, blockedIn } from "./explain/deadlock.js";
import { explainPredicate } from "./explain/predicate.js";
import { linesOf } from "./explain/shows.js";
import { describeBranch, describeBranches } from "./explain/step.js";
import { stepCodeOf } from "./explain/step-code.js";
import { decodeState } from "./semantics/decode-state.js";
import type { State } from "./semantics/frame.js";
import { Interpreter } from "./semantics/interpreter.js";
import { programOf } from "./semantics/program.js";
import { InterpretedSemantics } from "./temporal/semantics.js";

/** The engine of a `.steps` model. */
export interface InterpretedEngine extends Engine<State> {
  readonly model: Model;
  readonly program: Program;
  temporal(): InterpretedSemantics;
  withRealNow?(): InterpretedEngine;
}

/** Makes the reference interpreter, which defines the language. The model's constants have been checked. */
export function interpret(model: Model, claims: readonly number[]): InterpretedEngine {
  return engineOf(programOf(model), claims);
}

export function engineOf(program: Program, claims: readonly number[]): InterpretedEngine {
  const model = withTree(program.model);
  const { stages } = model.language;
  const kinds = (...among: readonly string[]): readonly number[] =>
    claims.filter((claim) => among.includes(present(model.claims[claim]).kind));
  const invariants = kinds("invariant", "inductive invariant");
  const reachables = kinds("reachable");
  const stepInvariants = kinds("step invariant");
  const system = new Interpreter(program, { invariants, reachables, stepInvariants });
  const queries = new QueryCompiler(program);
  const engine: InterpretedEngine = {
    model,
    program,
    system,
    invariants,
    reachables,
    stepInvariants,
    constants: program.constants.map(toDatum),
    variables: model.variables.map((variable) => traceVariable(variable, model)),
    values: (state) => state.values.map(toDatum),
    stateOf: (values) => decodeState(values, model),
    shows: (state) => model.shows.flatMap((show) => linesOf(show, system.frame(state))),
    describeStep: (state, branch) => describeBranch(system, state, branch),
    branches: (state) => describeBranches(system, state),
    calls: () => ({ ...callsOf(system, definitionNames(model)), types: declaredTypes(model) }),
    query: (text, kind) => queries.compile(text, kind),
    code: stepCodeOf(system, (step, executed) => executedSpans(model, step, executed)),
    listingAt: (label) => listingAt(label, model),
    explain: (claim, state, isPassed) => {
      const predicate = present(present(model.claims[claim]).predicate);
      const slots = readsOf([predicate], model);
      const reads = model.variables.flatMap(({ name }, slot) => (slots.has(slot) ? { variable: name, keys: [] } : []));
      return { ...explainPredicate(predicate, system.frame(state), isPassed), reads };
    },
    blocked: (state) => blockedIn(system.frame(state), undefined, undefined, system.draws),
    whyNoInitialState: () => blockedAtStart(program),
    temporal: () => new InterpretedSemantics(system, engineOf),
    symmetry: (selected = claims, choice) => stages.symmetry?.symmetryOf(program, selected, choice?.labellingLimit),
    counters: { tried: system.tried, arms: system.arms, ...system.siteCounters },
    mayCap: () => asWritten(model).constraints.length > 0 && !readsConstrained(asWritten(model)),
    gaps: (taken) => [
      ...(model.misreadings ?? []),
      ...(model.arms ?? []).flatMap(({ gap }, arm) => (gap && hasArm(taken, arm) ? gap : [])),
    ],
    fullMailboxes: (arms) => listFullMailboxes(model, arms),
    identity: () => identityOf(program),
    formerIdentity: () => formerIdentityOf(program),
  };
  if (model.time === undefined || model.time.isReal) return engine;
  const { withClock, withRealNow } = requireStage(model, "time");
  return withClock(engine, (mayIdle) => interpret(withRealNow(model, mayIdle), claims));
}

function definitionNames({ tree }: Model): readonly string[] {
  return tree.spec.declarations.flatMap((each) =>
    each.kind === "def" && each.parameters.length === 0 ? [each.name.text] : [],
  );
}

function declaredTypes({ tree }: Model) {
  return tree.spec.declarations.flatMap((each) => {
    if (each.kind !== "type") return [];
    const fields = each.definition.kind === "recordType" ? each.definition.fields : [];
    return { name: each.name.text, fields: fields.map(({ name }) => name.text) };
  });
}

/** Constants from outside follow the text in any order, so their values count. */
function identityOf({ model, constants }: Program, hasCrashMark = withTree(model).readsLostFrames): readonly unknown[] {
  const text = model.source.text.slice(0, withTree(model).tree.spec.span.end);
  const refined = model.claims.map(({ refinement }) => refinement?.abstract.source.text);
  const sources = [model.source, ...model.claims.map(({ refinement }) => refinement?.abstract.source)];
  const imported = sources.flatMap((each) => each?.others ?? []).filter(({ path }) => path !== undefined);
  // The checkpoints that older releases made of such a spec have states of other types.
  const marks = withTree(model).isCorrected ? ["without display"] : [];
  if (hasCrashMark) marks.push("values at the crash");
  // The text has the settings, but its models can differ in nothing else.
  if (withTree(model).memory) marks.push(`memory of ${withTree(model).tree.chosen?.name.text}`);
  return [text, constants.map(toDatum), refined, ...imported.map(({ source }) => source.text), ...marks];
}

function formerIdentityOf(program: Program) {
  const { readsLostFrames, claims } = withTree(program.model);
  if (!readsLostFrames) return undefined;
  const mayDiffer = claims.some(({ refinement }) => refinement?.abstract.readsLostFrames) || mayReadOwnFrames(program);
  return { identity: identityOf(program, false), hasSameStates: !mayDiffer };
}

function traceVariable(declared: Variable, model: Model): TraceVariable {
  const { name, role, type, scope, span, isBuffer } = declared;
  const words = wordsOf(model).ofSlot(model.variables.indexOf(declared));
  const process = "process" in role ? present(model.processes[role.process]) : undefined;
  const keyName = keyNameOf(process?.name ?? name, model);
  const variable = { name, role: role.kind, process: process?.name, type, ...(keyName && { keyName }), ...words };
  const lanes = model.lanes?.parts.get(name) ?? [];
  if (lanes.length > 0) return { ...variable, lanes };
  if (scope === undefined) return variable;
  // During the call in `var c: T = f()`, neither `c` nor a later local has its first value.
  const earlier = localsUpTo(span, model);
  const labels = scope.labels
    .map((label) => present(process?.labels[label]))
    .filter(({ copyOf }) => !copyOf?.calls.some((call) => earlier.some((local) => isInside(call.span, local))))
    .map((label) => label.name);
  return { ...variable, scope: { kind: scope.kind, labels }, ...(isBuffer && { isBuffer }) };
}

/** Returns the declarations of a procedure's locals up to the one with this name. Any other name has none. */
function localsUpTo(name: Span, model: Model): readonly Span[] {
  const routine = routineAt(name, model);
  const locals = routine?.kind === "procedure" ? localsOf(routine).map(({ span }) => span) : [];
  return locals.slice(0, locals.findIndex((local) => isInside(name, local)) + 1);
}
