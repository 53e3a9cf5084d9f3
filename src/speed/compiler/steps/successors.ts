import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import { actorOfMember, FAILURE, TRANSFER } from "../../../core/contracts/branch-origin.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Block, Channel, Process, Type } from "../../../core/model/ir.js";
import { fairChoicesOf, stutterWordOf } from "../../../core/model/program/fair-choices.js";
import { sizeOf } from "../../../core/model/values/domain.js";
import type { Value } from "../../../core/model/values/value.js";
import { hasStatement } from "../../../core/model/visit.js";
import type { EmittedFunctions } from "../../abi/abi.js";
import type { Label, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { FunctionContext, stackType } from "../context/function-context.js";
import { countTransitions, type Frames, type ModuleContext, transitionsOf } from "../context/module-context.js";
import { memberPlace } from "../expressions/access.js";
import type { Choice } from "../expressions/iterate-sets.js";
import { pushConstant } from "../values/constants.js";
import { read } from "../values/places.js";
import type { Actors } from "./actor-numbers.js";
import { deferArms } from "./arms.js";
import { addToOrigin, returnUnlessWanted, setOrigin, setTransfer } from "./branch-origins.js";
import { type Branch, endBranch, onCopy, writeAlternative } from "./branches.js";
import { ifDistinct, mailboxAt, removeMessage, writeTransfer } from "./channels.js";
import { cacheableMembers } from "./footprint-masks.js";
import { forEachByMessage } from "./message-order.js";
import { unpackSource, writePacking } from "./pack-states.js";
import { writeRunningAlone } from "./run-alone.js";
import { type SleepSetEntry, type SleepSetPlan, SleepSets } from "./sleep-sets.js";
import { chooseBranches, writeStatements } from "./statements.js";

/** What the functions that execute branches share. */
export interface StepContext
  extends Pick<Branch, "arms" | "checkStep" | "isStrict" | "mayDraw" | "testUnwanted" | "part" | "actors"> {
  readonly context: ModuleContext;
  readonly frames: Frames;
  /** Address of a counter for each transition. Undefined for `enabled`, which emits nothing. */
  readonly tried: number | undefined;
  readonly omitsCrashes?: boolean;
  /** Defined if sleep sets are possible. The search decides whether to use them. */
  readonly sleepSets?: SleepSetPlan | undefined;
}

/** Returns a context for steps that emit their successors, with new counters. */
export function emittingIn(context: ModuleContext, actors?: Actors): StepContext {
  return { context, frames: context.frames, tried: context.allocate(4 * countTransitions(context.model)), actors };
}

/** `expand(state)` emits all successors of a state in a fixed order. */
export function expand(stepContext: StepContext): DefinedFunction {
  return writeExpand(writeMembers(stepContext).flat(), stepContext.context, stepContext.sleepSets);
}

/** Like `expand`, with a function for each member if their results can be cached. */
export function expandByMember(stepContext: StepContext): Pick<EmittedFunctions, "expand" | "members"> {
  const { context, sleepSets, checkStep } = stepContext;
  const codes = writeMembers(stepContext).flat();
  const members = checkStep === undefined ? cacheableMembers(context, sleepSets) : undefined;
  return {
    expand: writeExpand(codes, context, sleepSets),
    members: members?.map((member, at) => ({ ...member, expand: writeExpand([present(codes[at])], context) })),
  };
}

/** Like `expand`, with a function for each part of the steppers. */
export function expandByPart(
  stepContext: StepContext,
  sizes: readonly number[],
): Pick<EmittedFunctions, "expand" | "parts"> {
  const { context } = stepContext;
  const codes = writeMembers(stepContext);
  const whole = writeExpand(codes.flat(), context);
  const parts = sizes.map((size) => writeExpand(codes.splice(0, size).flat(), context));
  return { expand: whole, parts: { expand: parts, ...writePacking(context) } };
}

/** Returns the code of each member, by stepper. */
function writeMembers(stepContext: StepContext): MemberCode[][] {
  const { model } = stepContext.context;
  let next = 0;
  return model.steppers.map((stepper, index) => {
    const transition = next;
    next += transitionsOf(stepper, model);
    if (stepper.kind === "process") return membersOfProcess(index, stepper.process, transition, stepContext);
    const defined =
      stepper.kind === "action"
        ? writeAction(stepper.action, transition, stepContext, [])
        : writeLosses(present(model.channels[stepper.channel]), transition, stepContext);
    return [callStepper(defined, index, transition)];
  });
}

function writeExpand(steppers: readonly MemberCode[], context: ModuleContext, plan?: SleepSetPlan): DefinedFunction {
  const { defined, code, f } = context.beginFunction(["i32"], []);
  unpackSource(code.parameters[0], f);
  context.profiling?.beginState(code);
  const { sleepSets: cells } = context.host;
  const sleepSets = cells && plan && new SleepSets(context, code, plan, cells);
  writeRunningAlone(f, (member) => present(steppers[member])(f, undefined));
  for (const each of steppers) each(f, sleepSets);
  return defined;
}

/** Writes the code that emits the branches of a member of a process, of an action, or of the losses of a channel. */
type MemberCode = (f: FunctionContext, sleepSets: SleepSets | undefined) => void;

function callStepper(stepper: DefinedFunction, index: number, transition: number): MemberCode {
  return (f, sleepSets) => {
    const { code } = f;
    const entry = sleepSets?.entryOf(index, 0);
    const call = (): void => measure(f, transition, () => code.call(stepper));
    const emit = (): void => stopAfter(f, transition, entry, call, () => code.op("return"));
    if (entry === undefined) emit();
    else entry.unlessAsleep(code, { first: transition, count: 1, label: () => code.i32(0) }, emit);
  };
}

/** Runs the body, which pushes whether to stop. `stop` writes the code that does. */
function stopAfter(
  f: FunctionContext,
  transition: number | undefined,
  entry: SleepSetEntry | undefined,
  body: () => void,
  stop: () => void,
): void {
  const write = (): void => {
    body();
    f.code.if("none", stop);
  };
  if (entry === undefined || transition === undefined) write();
  else entry.emitBranches(f.code, transition, write);
}

/** Measures the body, which executes branches of a transition and pushes one number. */
function measure(
  { code, context: { profiling } }: FunctionContext,
  transition: number | undefined,
  body: () => void,
): void {
  if (profiling === undefined || transition === undefined) body();
  else profiling.measure(code, transition, body);
}

/** Returns the context of a function that works on the state in the first frame. */
export function createContext({ context, frames }: StepContext, defined: DefinedFunction): FunctionContext {
  const f = new FunctionContext(context, defined.code, undefined, frames);
  f.frame = frames.at(0);
  return f;
}

function countTried(transition: number, { tried }: StepContext, f: FunctionContext): void {
  if (tried === undefined) return;
  f.code.addAt(tried + transition * 4, 1);
  f.context.profiling?.countTried(f.code, transition);
}

function branchOf(
  transition: number,
  stepContext: StepContext,
  running: Process | undefined,
  body: Block = [],
): Omit<Branch, "next"> {
  const { context, tried, arms } = stepContext;
  const { model } = context;
  return {
    ...stepContext,
    transition: tried === undefined ? undefined : transition,
    running,
    fullMailboxes: arms,
    stuttered: arms !== undefined && fairChoicesOf(model).has(body) ? arms + 4 * stutterWordOf(model) : undefined,
  };
}

/** While a calm run delivers messages, it needs no step without a `receive`. */
function skipUnwantedEvent(body: Block, transition: number, stepContext: StepContext, f: FunctionContext): void {
  if (hasStatement(body, ({ kind }) => kind === "receive")) return;
  returnUnlessWanted(TRANSFER.none, f, branchOf(transition, stepContext, undefined));
}

/** Returns a function that executes the branches of an action. Its parameters are the wanted arguments, if any. */
export function writeAction(
  index: number,
  transition: number,
  stepContext: StepContext,
  wanted: readonly (Type | undefined)[],
): DefinedFunction {
  const { context } = stepContext;
  const { parameters, body } = present(context.model.actions[index]);
  const types = wanted.filter((type) => type !== undefined);
  const defined = context.function(types.map(stackType), ["i32"]);
  const f = createContext(stepContext, defined);
  const given = wanted.map((type, at) => {
    const before = wanted.slice(0, at).filter((each) => each !== undefined).length;
    return type && { type, local: present(defined.code.parameters[before]) };
  });
  const isEmitting = stepContext.tried !== undefined;
  if (isEmitting) setOrigin(0, 0, f);
  skipUnwantedEvent(body, transition, stepContext, f);
  const visit = (branch: Branch, chosen: readonly Choice[]): void => {
    if (isEmitting && chosen.length > 0) addToOrigin("actor", 1, f);
    countTried(transition, stepContext, f);
    stepContext.actors?.setAction(index, chosen, f);
    deferArms(body, branch.arms, f);
    onCopy(f, () => writeStatements(body, f, branch, endBranch));
  };
  writeAlternative(f, branchOf(transition, stepContext, undefined, body), (branch) =>
    chooseBranches({ binders: parameters, body }, f, branch, visit, given),
  );
  f.code.i32(0);
  return defined;
}

/** The most targets of a branch table. Each is a block around the previous ones. */
const MAX_TARGETS = 128;

/** The most functions for labels with a constant member. With more, all members share the functions. */
const MAX_FUNCTIONS = 200;

/** Handles the members in order, each at its current label. */
function membersOfProcess(stepper: number, index: number, transition: number, stepContext: StepContext): MemberCode[] {
  const { context, frames } = stepContext;
  const { labels } = present(context.model.processes[index]);
  const members = present(context.program.members[index]);
  const writeFor = (member: Value | undefined): readonly LabelFunction[] =>
    writeLabels(index, transition, stepContext, member);
  const shared = members.length * labels.length > MAX_FUNCTIONS ? writeFor(undefined) : undefined;
  const functions = members.map((member) => shared ?? writeFor(member));
  return members.map((member, number) => (f, sleepSets) => {
    f.frame = frames.at(0);
    stepContext.actors?.setMember(index, f);
    setOrigin(actorOfMember(index, number), 0, f);
    const entry = sleepSets?.entryOf(stepper, number);
    const stop = (): unknown => f.code.op("return");
    callCurrentLabel(member, index, present(functions[number]), shared !== undefined, f, stop, entry);
  });
}

/** A function that executes the branches from a label, and its transition, if branches are emitted. */
interface LabelFunction {
  readonly defined: DefinedFunction;
  readonly transition: number | undefined;
}

/** Returns the functions for all labels, for one member or for the member that is passed. */
export function writeLabels(
  index: number,
  transition: number,
  stepContext: StepContext,
  member: Value | undefined,
): readonly LabelFunction[] {
  const { labels } = present(stepContext.context.model.processes[index]);
  return labels.slice(0, -1).map((_, label) => ({
    defined: writeLabel(index, label, transition + label, stepContext, member),
    transition: stepContext.tried === undefined ? undefined : transition + label,
  }));
}

/** Calls the function for the member's current label. `stop` handles its request to stop. */
export function callCurrentLabel(
  member: Value | undefined,
  index: number,
  functions: readonly LabelFunction[],
  isShared: boolean,
  f: FunctionContext,
  stop: () => void,
  entry?: SleepSetEntry | undefined,
): void {
  const { code, context } = f;
  const process = present(context.model.processes[index]);
  const keys = context.memberType(process);
  const place = memberPlace(process.pc, member, f);
  const label = (): void => {
    read(place, f);
    code.op("i32.wrap_i64");
  };
  const dispatch = (low: number, high: number): void => {
    if (high - low > MAX_TARGETS) {
      const middle = (low + high) >> 1;
      label();
      code.i32(middle).op("i32.lt_u");
      code.if(
        "none",
        () => dispatch(low, middle),
        () => dispatch(middle, high),
      );
      return;
    }
    code.block("none", (done) => {
      const writeCases = (number: number, targets: readonly Label[]): void => {
        const step = number < high ? functions[number] : undefined;
        if (step === undefined) {
          label();
          if (low > 0) code.i32(low).op("i32.sub");
          code.brTable(targets, done);
          return;
        }
        code.block("none", (here) => writeCases(number + 1, [...targets, here]));
        const call = (): void => {
          if (isShared && member !== undefined && keys !== undefined) pushConstant(member, keys, f);
          code.call(step.defined);
        };
        stopAfter(f, step.transition, entry, () => measure(f, step.transition, call), stop);
        code.br(done);
      };
      writeCases(low, []);
    });
  };
  const emit = (): void => dispatch(0, functions.length);
  const first = functions[0]?.transition;
  if (entry === undefined || first === undefined) emit();
  else entry.unlessAsleep(code, { first, count: functions.length, label }, emit);
}

/** Returns the function for one label. Without `member`, it takes the member as a parameter. */
function writeLabel(
  index: number,
  label: number,
  transition: number,
  stepContext: StepContext,
  member: Value | undefined,
): DefinedFunction {
  const { context } = stepContext;
  const process = present(context.model.processes[index]);
  const { parameter } = process;
  const keys = context.memberType(process);
  const defined = context.function(keys === undefined || member !== undefined ? [] : [stackType(keys)], ["i32"]);
  const f = createContext(stepContext, defined);
  if (parameter !== undefined && keys !== undefined) {
    if (member !== undefined) f.bindConstant(parameter, keys, member);
    else f.bind(parameter, keys, present(defined.code.parameters[0]));
  }
  const whole = present(process.labels[label]).body;
  const body = stepContext.omitsCrashes ? withoutCrash(whole) : whole;
  skipUnwantedEvent(body, transition, stepContext, f);
  deferArms(body, stepContext.arms, f);
  countTried(transition, stepContext, f);
  const part = stepContext.part?.labels.includes(label) ? undefined : stepContext.part;
  writeAlternative(f, branchOf(transition, { ...stepContext, part }, process, whole), (branch) =>
    onCopy(f, () => writeStatements(body, f, branch, endBranch)),
  );
  f.code.i32(0);
  return defined;
}

/** Emits a branch for each mailbox and distinct message, by message, then by position. */
export function writeLosses(channel: Channel, transition: number, stepContext: StepContext): DefinedFunction {
  const { context } = stepContext;
  const defined = context.function([], ["i32"]);
  const f = createContext(stepContext, defined);
  const { code } = f;
  stepContext.actors?.setOther(f);
  setOrigin(0, FAILURE, f);
  const { type } = context.slot(channel.slot);
  const branch = branchOf(transition, stepContext, undefined);
  returnUnlessWanted(TRANSFER.loss, f, branch);
  const loseFrom = (index: Local | undefined): void => {
    const mailbox = mailboxAt(channel, index, f);
    const loseAt = (at: Local): void =>
      writeTransfer(channel, index, f, branch, (inner, note) => {
        countTried(transition, stepContext, f);
        const message = mailbox.element(at);
        setTransfer({ kind: TRANSFER.loss, channel, index, message }, f, inner);
        note?.(message);
        onCopy(f, () => {
          f.copyBeforeWrite();
          removeMessage(mailboxAt(channel, index, f), at, f);
          endBranch(f, inner);
        });
      });
    if (!ORDERS[channel.order].isSorted) forEachByMessage(mailbox, f, loseAt);
    else f.forEachIndex(mailbox.length, (at) => ifDistinct(mailbox, at, f, () => loseAt(at)));
  };
  if (type.kind === "function") f.forEachIndex(sizeOf(type.key), loseFrom);
  else loseFrom(undefined);
  code.i32(0);
  return defined;
}
