import { ORDERS } from "../base/channel-order.js";
import { present } from "../base/present.js";
import { isInside, type Span } from "../base/source.js";
import {
  type CallBranch,
  type Calls,
  keepingLast,
  type Parameter,
  type Signature,
  type WantedCall,
} from "../contracts/calls.js";
import { writtenName } from "../contracts/outline.js";
import type { NamedValue, TraceStep } from "../contracts/result.js";
import type { Fault } from "../contracts/transition-system.js";
import { crashBlockOf, withoutCrash } from "../model/crashes.js";
import type { Binding, Block, CallSite, Label, Model, Pattern, Process, Statement, Stepper } from "../model/ir.js";
import { allStatements } from "../model/steps.js";
import { fromDatum, toDatum } from "../model/values/datum.js";
import type { Value } from "../model/values/value.js";
import { bindingsOf, namesOfBinders, statementsIn } from "../model/visit.js";
import { BRANCH_CHOICE, branchChoiceIn, branchesTaken } from "./branch-choice.js";
import { argumentsOf, innermostCall, type ProcedureParameter, procedureParameters } from "./call-arguments.js";
import { blockedIn } from "./explain/deadlock.js";
import { describeBranches, type Instance } from "./explain/step.js";
import { type Frame, State, type StepEvent } from "./semantics/frame.js";
import type { Interpreter } from "./semantics/interpreter.js";
import { eachBranch } from "./semantics/successors.js";

/** An action, a process or a lossy channel. */
interface Source {
  readonly stepper: Stepper;
  /** A model without the other sources. */
  readonly alone: Model;
  /** The names under which a trail records temporaries. They are no choices. */
  readonly temporaries: ReadonlySet<Binding>;
  /** One entry for each of its transitions, and a last one for `on crash`. */
  readonly kinds: readonly StepKind[];
  readonly bindings: readonly Binding[];
  /** For each argument of a step, its binding, if it has a single name. */
  readonly positions: readonly (Binding | undefined)[];
}

interface StepKind {
  /** The copies of a label share this list. */
  readonly names: readonly Signature[];
  /** The names that its own text binds, and no macro. */
  readonly own: ReadonlySet<Binding>;
  /** In a procedure: the call, and the parameters that it adds to the first of `names`. */
  readonly within?: { readonly call: CallSite; readonly parameters: readonly ProcedureParameter[] } | undefined;
}

/** With more blocked branches than this, a call is not explained. */
const MAX_EXPLAINED = 100_000;

/** `definitions`: the names of the definitions without parameters. */
export function callsOf(system: Interpreter, definitions: readonly string[]): Calls<State> {
  const { model } = system.program;
  const temporaries = temporariesOf(model);
  const sources = model.steppers.map((stepper) => sourceOf(stepper, model, temporaries));
  const signaturesOf = ({ kinds }: Source) => [...new Set(kinds.map(({ names }) => names))];
  const byName = new Map(
    sources.flatMap((source) =>
      signaturesOf(source)
        .flat()
        .map(({ name }) => [name, source]),
    ),
  );
  const datumOf = keepingLast(toDatum);
  return {
    signatures: sources.flatMap(signaturesOf),
    definitions: [...definitions, ...model.constants.map(({ name }) => name)],
    branches(state, wanted, most = Infinity) {
      const branches: CallBranch<State>[] = [];
      for (const source of wanted === undefined ? sources : [present(byName.get(wanted.name))])
        addBranches(branches, source, instanceOf(source, wanted), state, system, most);
      return branches;
    },
    waits(state, wanted) {
      const source = present(byName.get(wanted.name));
      const instance = instanceOf(source, wanted);
      if (!addBranches([], source, instance, state, system, MAX_EXPLAINED)) return [];
      const isWanted = ({ name, from, written, isCrash }: TraceStep): boolean =>
        (isCrash ? [`${name}.crash`] : [name, `${name}.${written?.from ?? from}`]).includes(wanted.name);
      return blockedIn(system.frame(state), isWanted, instance);
    },
    value: (state, slot) => datumOf(present(state.values[slot]), slot),
    bags: model.channels.flatMap(({ order, slot }) => (ORDERS[order].isSorted ? [slot] : [])),
    branchChoice: BRANCH_CHOICE,
    hash: (state) => state.hash,
    equals: (left, right) => left.equals(right),
  };
}

function instanceOf({ stepper, positions }: Source, wanted: WantedCall | undefined): Instance {
  return { stepper, arguments: positions.map((binding) => binding && requiredValue(binding, wanted)) };
}

/** Returns false if it has stopped after `most` branches. */
function addBranches(
  branches: CallBranch<State>[],
  { stepper, alone, kinds, bindings, temporaries }: Source,
  instance: Instance,
  state: State,
  system: Interpreter,
  most: number,
): boolean {
  const { length: first } = branches;
  let left = most;
  let described: ReturnType<typeof describeBranches> | undefined;
  const add = (fault: Fault | undefined, frame: Frame, transition: number): boolean => {
    const { trail = [] } = frame;
    const { length } = branches;
    const args = stepper.kind === "lose" ? lostMessage(trail) : frame.boundOf(bindings).map(namedValue);
    const { names, own, within } = present(kinds.at(frame.isCrash ? -1 : transition));
    const calls = names.map(({ name }) => ({ name, args }));
    if (within !== undefined) {
      const before = system.frame(state).bindAll(frame.boundOf(bindings));
      present(calls[0]).args = [...args, ...argumentsOf(within.call, within.parameters, before)];
    }
    branches.push({
      next: fault === undefined ? new State(frame.values, state) : undefined,
      fault,
      calls,
      describe() {
        described ??= describeBranches(system, state, instance);
        return present(described[length - first]).step;
      },
      choices(name) {
        const bound = trail.filter((event) => event.kind === "name").filter(({ binding }) => !temporaries.has(binding));
        const values = bound.sort((a, b) => Number(own.has(b.binding)) - Number(own.has(a.binding))).map(namedValue);
        const signature = names.find((each) => each.name === name);
        const hasBranches = signature?.choices.some((each) => each.name === BRANCH_CHOICE);
        return hasBranches ? [...values, branchesTaken(trail)] : values;
      },
    });
    return --left > 0;
  };
  const hasTrail = system.hasCrashes || stepper.kind === "lose" || kinds.some(({ names }) => names[0]?.choices.length);
  const frame = hasTrail ? system.frame(state).startTrail() : system.frame(state);
  const end = (at: Frame, transition: number): boolean => add(undefined, at, transition);
  const visitor = most === Infinity ? { end, fault: add } : { end, fault: add, blocked: () => --left > 0 };
  eachBranch(alone, frame, visitor, instance.arguments);
  return left > 0;
}

function namedValue({ binding, value }: { readonly binding: Binding; readonly value: Value }): NamedValue {
  return { name: binding.name, value: toDatum(value) };
}

function requiredValue({ name, type }: Binding, wanted: WantedCall | undefined): Value | undefined {
  const scalar = wanted?.scalars.get(name);
  if (typeof scalar !== "string") return scalar;
  const variants = type.kind === "variants" ? type.variants : [];
  const isVariant = variants.some((each) => each.name === scalar && each.fields.length === 0);
  return isVariant ? fromDatum({ variant: scalar }, type) : undefined;
}

function lostMessage(trail: readonly StepEvent[]): readonly NamedValue[] {
  const { key, message } = trail.at(-1) as Extract<StepEvent, { readonly message: Value }>;
  const keys = key === undefined ? [] : [{ name: "key", value: toDatum(key) }];
  return [...keys, { name: "message", value: toDatum(message) }];
}

function temporariesOf(model: Model): ReadonlySet<Binding> {
  return new Set(allStatements(model).flatMap((each) => (each.kind === "assign" ? (each.shownAs ?? []) : [])));
}

function sourceOf(stepper: Stepper, model: Model, temporaries: ReadonlySet<Binding>): Source {
  const common = { stepper, temporaries, alone: { ...model, steppers: [stepper] } };
  switch (stepper.kind) {
    case "action": {
      const { name, parameters, body, span } = present(model.actions[stepper.action]);
      const bindings = namesOfBinders(parameters).filter((binding) => binding.name !== "");
      const positions = parameters.flatMap(({ patterns }) =>
        patterns.map((pattern) => (pattern.kind === "binding" ? pattern.binding : undefined)),
      );
      const names = [{ name, parameters: bindings, choices: [...choicesIn(body), ...branchChoiceIn(body)] }];
      return { ...common, kinds: [{ names, own: boundWithin(span, body) }], bindings, positions };
    }
    case "process": {
      const process = present(model.processes[stepper.process]);
      const parameters = process.parameter === undefined ? [] : [process.parameter];
      return { ...common, kinds: kindsOf(process, parameters), bindings: parameters, positions: parameters };
    }
    case "lose": {
      const { name, key, message } = present(model.channels[stepper.channel]);
      const parameters = [
        ...(key === undefined ? [] : [{ name: "key", type: key }]),
        { name: "message", type: message },
      ];
      const names = [{ name: `lose ${name}`, parameters, choices: [] }];
      return { ...common, kinds: [{ names, own: new Set() }], bindings: [], positions: [] };
    }
  }
}

function kindsOf(process: Process, parameters: readonly Binding[]): readonly StepKind[] {
  const { name, span } = process;
  const labels = process.labels.slice(0, -1);
  const byName = Map.groupBy(labels, (label) => writtenName(label));
  const allChoices: Parameter[] = [];
  const ofProcess = { name, parameters, choices: allChoices };
  const byLabel = new Map<Label, StepKind>();
  for (const [written, copies] of byName) {
    const added = procedureParameters(copies, process.parameter);
    const bound = choicesOfCopies(copies);
    const choices = [...bound, ...branchChoiceOf(copies)];
    allChoices.push(...bound.map((each) => ({ ...each, isOptional: true })));
    const names = [{ name: `${name}.${written}`, parameters: [...parameters, ...added], choices }, ofProcess];
    for (const label of copies) {
      const call = innermostCall(label);
      const own = boundWithin(call?.declaration ?? span, label.body);
      byLabel.set(label, { names, own, within: call && { call, parameters: added } });
    }
  }
  allChoices.push(...branchChoiceOf(labels));
  const kinds = labels.map((label) => present(byLabel.get(label)));
  const crash = crashBlockOf(process);
  if (crash === undefined) return kinds;
  const names = [{ name: `${name}.crash`, parameters, choices: [...choicesIn(crash), ...branchChoiceIn(crash)] }];
  const bodies = labels.flatMap(({ body }) => body);
  return [...kinds, { names, own: boundWithin(span, bodies) }];
}

function branchChoiceOf(labels: readonly Label[]): readonly Parameter[] {
  return branchChoiceIn(labels.flatMap(({ body }) => withoutCrash(body)));
}

/** The last step of a procedure runs on in its caller, so the copies of a label can bind different names. */
function choicesOfCopies(copies: readonly Label[]): readonly Parameter[] {
  const lists = copies.map(({ body }) => choicesIn(withoutCrash(body)));
  if (copies[0]?.copyOf === undefined) return lists.flat();
  const distinct = new Map(lists.flat().map((each) => [JSON.stringify([each.name, each.type]), each]));
  return [...distinct.values()].map((choice) => {
    const isCertain = lists.every((list) => list.some(({ name, isOptional }) => name === choice.name && !isOptional));
    return { ...choice, isOptional: !isCertain };
  });
}

function boundWithin(outer: Span, body: Block): ReadonlySet<Binding> {
  const own = statementsIn(body).filter(({ span }) => isInside(span, outer));
  return new Set(own.flatMap(patternsOf).flatMap(bindingsOf));
}

function choicesIn(body: Block): readonly Parameter[] {
  const certain = new Set(certainStatements(body));
  return statementsIn(body).flatMap((statement) =>
    patternsOf(statement)
      .flatMap(bindingsOf)
      .flatMap(({ name, type }) => (name === "" ? [] : [{ name, type, isOptional: !certain.has(statement) }])),
  );
}

/** Returns statements that every branch through a block executes. */
function certainStatements(block: Block): readonly Statement[] {
  const jump = block.findIndex((each) => statementsIn([each]).some(({ kind }) => kind === "goto"));
  const before = jump < 0 ? block : block.slice(0, jump + 1);
  return before.flatMap((each) => (each.kind === "pick" ? [each, ...certainStatements(each.body)] : [each]));
}

function patternsOf(statement: Statement): readonly Pattern[] {
  if (statement.kind === "pick") return statement.binders.flatMap(({ patterns }) => patterns);
  return statement.kind === "receive" || (statement.kind === "let" && !statement.isParameter)
    ? [statement.pattern]
    : [];
}
