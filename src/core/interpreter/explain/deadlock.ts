import { present } from "../../base/present.js";
import { cover, isInside, type Span } from "../../base/source.js";
import { lineAt } from "../../base/sources/locate.js";
import { datumText, keyText } from "../../contracts/datum-text.js";
import type { Draws } from "../../contracts/draws.js";
import { BlockedBranches, type Needs } from "../../contracts/nearest-first.js";
import type { NamedValue, TraceStep, Wait } from "../../contracts/result.js";
import type { BlockedBranch } from "../../contracts/step-code.js";
import type { Part } from "../../contracts/transition-system.js";
import type { Binder, Expr, Model } from "../../model/ir.js";
import type { Program } from "../../model/program/program.js";
import { toDatum } from "../../model/values/datum.js";
import { bindingsOf } from "../../model/visit.js";
import { matches } from "../semantics/binders.js";
import type { BlockingPoint, BranchVisitor, RunningProcess } from "../semantics/branches.js";
import { mailboxOf } from "../semantics/channels.js";
import type { Frame } from "../semantics/frame.js";
import { eachInitialBranch } from "../semantics/initial-states.js";
import { elementsIn, iterate } from "../semantics/sets.js";
import { InformativeParts } from "../semantics/subexpression-values.js";
import {
  eachBranch,
  type SuccessorVisitor,
  type TransitionSource,
  transitionSources,
} from "../semantics/successors.js";
import { interpretedWork } from "../semantics/work.js";
import { decidingParts, partsOfCases, withoutWhole } from "./predicate.js";
import { lacksFairness, requirementsAt } from "./requirements.js";
import { bindingsIn, describeStep, type Instance } from "./step.js";
import { argumentNamer, describeOpenCall } from "./var-arguments.js";

/*
 * Explains a deadlock. The branches out of the state are run again. If one ends at a guard, a mailbox or an empty set,
 * this is reported with the values that cause it, once for each process or action and position in the text.
 */

const MAX_INITIAL_BRANCHES = 10_000;
/** With more blocked branches, the deadlock of a walk is explained by the values of a draw. */
const MAX_COUNTED_BRANCHES = 20_000;

/** `isWanted` selects branches by their step up to the point at which it is blocked. */
export function blockedIn(
  frame: Frame,
  isWanted?: (step: TraceStep) => boolean,
  only?: Instance,
  draws?: Draws,
): readonly Wait[] {
  const model = only === undefined ? frame.program.model : { ...frame.program.model, steppers: [only.stepper] };
  const sources = transitionSources(model);
  let blockedSteps = new BlockedSteps();
  let remaining = draws === undefined ? Infinity : MAX_COUNTED_BRANCHES;
  const visitor: SuccessorVisitor = {
    omitsCrashes: isWanted === undefined,
    end: () => true,
    fault: () => {
      // A walk has met no error here, so a range is too wide to be listed.
      if (remaining < Infinity) remaining = 0;
      return remaining > 0;
    },
    blocked: (point, at, transition, running) => {
      if (isWanted === undefined && sources[transition]?.transition.isOfBuffer) return true;
      if (isWanted?.(describeStep(present(sources[transition]), at, running, false)) === false) return true;
      const member = running?.instance === undefined ? "" : datumText(toDatum(running.instance));
      const source = present(sources[transition]);
      blockedSteps.add(`${transition} ${member}`, point, at, running, needsOf(source, point, at, running), () => {
        const step = describeStep(source, at, running, false);
        return { ...step, kind: step.kind === "label" ? "label" : "action" };
      });
      return --remaining > 0;
    },
  };
  eachBranch(model, frame.startTrail(), visitor, only?.arguments);
  if (remaining > 0) return blockedSteps.list;
  [blockedSteps, remaining] = [new BlockedSteps(draws), Infinity];
  eachBranch(model, frame.startTrail(), { ...visitor, draws }, only?.arguments);
  return blockedSteps.list;
}

/** See `StepCode.eachBlocked`. */
export function eachBlockedIn(frame: Frame, visit: (branch: BlockedBranch) => void, maxWork = Infinity): boolean {
  const sources = transitionSources(frame.program.model);
  let remaining = MAX_COUNTED_BRANCHES;
  const end = interpretedWork() + maxWork;
  const count = (): boolean => --remaining > 0 && interpretedWork() <= end;
  eachBranch(frame.program.model, frame.startTrail(), {
    omitsCrashes: true,
    end: count,
    fault: count,
    blocked(point, at, transition, running) {
      if (sources[transition]?.transition.isOfBuffer) return count();
      const source = present(sources[transition]);
      const step = describeStep(source, at, running, false);
      const describe = (listsCases = false): Wait => {
        const wait = describeWait(point, at, running, { ...step, kind: step.kind === "label" ? "label" : "action" });
        const parameters = parametersOf(step, frame.program.model);
        const cases = listsCases && point.kind === "when" ? partsOfCases(point.condition, at) : [];
        return { ...wait, ways: wait.ways.map((way) => ({ ...way, parts: [...way.parts, ...cases], parameters })) };
      };
      const values = (at.trail ?? []).flatMap((event) => (event.kind === "argument" ? [event.value] : []));
      const hasRead = (at.accesses?.all().length ?? 0) > 0 || (at.trail?.length ?? 0) > values.length;
      const isImpossible = !hasRead && point.kind !== "send" && point.kind !== "receive";
      const isUnfair = lacksFairness(source.stepper, values, frame.withoutBindings());
      const needs = needsOf(source, point, at, running);
      visit({ step, transition, point: `${transition} ${point.span.start}`, isImpossible, isUnfair, needs, describe });
      return count();
    },
  });
  return count();
}

function needsOf(
  source: TransitionSource,
  point: BlockingPoint,
  frame: Frame,
  running: RunningProcess | undefined,
): Needs {
  const owner = running?.process.name ?? source.transition.name;
  return { owner, isProcess: running !== undefined, requirements: requirementsAt(point, frame) };
}

function parametersOf(step: TraceStep, { actions, processes }: Model): readonly NamedValue[] {
  // In a procedure, the name of a parameter can mean something else.
  if (step.written || step.calls) return [];
  const isOwn = ({ name }: { readonly name: string }): boolean => name === step.name;
  const patterns = actions.find(isOwn)?.parameters.flatMap((binder) => binder.patterns);
  const bindings = patterns?.map((each) => (each.kind === "binding" ? each.binding : undefined));
  const member = processes.find(isOwn)?.parameter;
  return step.arguments.flatMap((value, at) => {
    const name = (bindings ?? [member])[at]?.name;
    return name ? { name, value } : [];
  });
}

/** Lists the conditions that rule out every initial state. Only those of the latest stage count. */
export function blockedAtStart(program: Program): readonly Wait[] {
  let reached = -1;
  let remaining = MAX_INITIAL_BRANCHES;
  let blockedSteps = new BlockedSteps();
  const visitor: BranchVisitor = {
    end: () => true,
    fault: () => true,
    blocked: (point, frame) => {
      const { initialisations, variables } = program.model;
      const isValue = point.kind === "first value";
      const stage = isValue ? initialisations.indexOf(point.initialisation) : initialisations.length;
      if (stage > reached) blockedSteps = new BlockedSteps();
      reached = Math.max(stage, reached);
      if (stage === reached) {
        const name = isValue ? present(variables[point.initialisation.slot]).name : "init";
        const bindings = bindingsIn(frame.trail ?? [], frame.program.model);
        blockedSteps.add("", point, frame, undefined, { owner: name, requirements: [] }, () => ({
          kind: "start",
          name,
          from: undefined,
          arguments: [],
          bindings,
        }));
      }
      remaining -= 1;
      return remaining > 0;
    },
  };
  eachInitialBranch(program, visitor, []);
  return blockedSteps.list;
}

/** The process or action that is blocked, and the choices on its branch. */
type BlockedStep = Pick<Wait, "kind" | "name" | "from"> & Pick<TraceStep, "arguments" | "bindings">;

class BlockedSteps {
  readonly #branches = new BlockedBranches();
  readonly #choices = new Set<string>();

  constructor(readonly draws?: Draws) {}

  get list(): readonly Wait[] {
    return this.#branches.list();
  }

  /** Adds a blocked branch. `owner` distinguishes processes that are blocked at the same position. */
  add(
    owner: string,
    point: BlockingPoint,
    frame: Frame,
    running: RunningProcess | undefined,
    needs: Needs,
    describe: () => BlockedStep,
  ): void {
    const key = `${owner} ${point.span.start}`;
    if (frame.program.model.memory && running) {
      // The branches of a split step can differ only in the order of their reads.
      const choices = key + JSON.stringify(bindingsIn(frame.trail ?? [], frame.program.model));
      if (this.#choices.has(choices)) return;
      this.#choices.add(choices);
    }
    const branch = { needs, describe: () => describeWait(point, frame, running, describe()) };
    const written = () => describePoint(point, frame).text;
    this.#branches.add(key, branch, { written, isSampled: this.draws?.isInChoice });
  }
}

function describeWait(
  point: BlockingPoint,
  frame: Frame,
  running: RunningProcess | undefined,
  step: BlockedStep,
): Wait {
  const { kind, name, from, arguments: values, bindings } = step;
  const { reason, span, text, parts } = describeWithArguments(point, frame, running, from);
  const place = lineAt(frame.program.model.source, span.start);
  return { kind, name, from, reason, ...place, text, ways: [{ arguments: values, bindings, parts }], untold: 0 };
}

interface PointDescription extends Pick<Wait, "reason" | "text"> {
  readonly span: Span;
  readonly parts: readonly Part[];
}

/** Like `describePoint`, with arguments for `var` parameters. `from` is the label at which the step starts. */
function describeWithArguments(
  point: BlockingPoint,
  frame: Frame,
  running: RunningProcess | undefined,
  from: string | undefined,
): PointDescription {
  const written = describePoint(point, frame);
  if (point.kind !== "when" && point.kind !== "pick") return written;
  const label = running?.process.labels.find(({ name }) => name === from);
  const call = label?.copyOf?.calls.at(-1);
  if (call?.isBuiltIn && isInside(point.span, call.declaration))
    return { ...written, ...describeOpenCall(call, frame, running) };
  const rename = argumentNamer(
    point.kind === "when" ? [point.condition] : point.binders.map(({ set }) => set),
    frame,
    running,
  );
  const parts = written.parts.map((part) => ({ ...part, text: rename(part.text) }));
  return { ...written, text: rename(written.text), parts };
}

function describePoint(point: BlockingPoint, frame: Frame): PointDescription {
  const { source } = frame.program.model;
  const { span } = point;
  const text = source.slice(span);
  switch (point.kind) {
    case "when":
      if (point.isFence) return { reason: "false", span, text: "when its writes have reached memory", parts: [] };
      return { reason: "false", span, text, parts: decidingParts(point.condition, frame) };
    case "send":
    case "receive": {
      const { channel, key, messages } = mailboxOf(point, frame);
      const name = key === undefined ? channel.name : `${channel.name}[${keyText(toDatum(key))}]`;
      const compared = point.kind === "receive" ? comparedParts(point.mismatches, frame) : [];
      const parts = [{ text: name, value: toDatum(messages) }, ...compared];
      return { reason: point.kind === "send" ? "full" : "no message", span, text, parts };
    }
    case "pick":
    case "parameters": {
      const empty = findEmpty(point.binders, frame);
      if (point.kind === "pick" && point.isOfWhen)
        return { reason: "false", span, text, parts: partsOf(empty.set, frame) };
      const at = point.kind === "pick" ? cover({ start: span.start, end: span.start }, empty.set.span) : empty.set.span;
      const names = empty.patterns.flatMap(bindingsOf).map(({ name }) => name);
      const chosen = point.kind === "pick" ? source.slice(at) : `${names.join(", ") || "_"} in ${source.slice(at)}`;
      return { reason: "empty", span: at, text: chosen, parts: partsOf(empty.set, frame) };
    }
    case "first value": {
      const { initial } = point.initialisation;
      const parts = initial.kind === "in" ? partsOf(initial.set, frame) : [];
      return { reason: "empty", span, text, parts };
    }
  }
}

/** Returns the values that a pattern expects. */
function comparedParts(comparisons: readonly Expr[], frame: Frame): readonly Part[] {
  const expected = comparisons.flatMap((each) => (each.kind === "equal" ? each.right : []));
  const parts = new InformativeParts();
  parts.addWithin(expected, frame);
  return parts.list;
}

/** Finds the first binder without elements, after the first choices for those before it. */
function findEmpty(binders: readonly Binder[], frame: Frame): Binder {
  for (const binder of binders) {
    const [first] = iterate(elementsIn(binder.set, frame));
    if (first === undefined) return binder;
    for (const pattern of binder.patterns) matches(pattern, first, frame);
  }
  return present(binders.at(-1));
}

function partsOf(set: Expr, frame: Frame): readonly Part[] {
  const parts = new InformativeParts();
  parts.addWithin([set], frame);
  return withoutWhole(set, parts.list, frame);
}
