import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import { type CallBranch, type Calls, keepingLast, type Parameter, type WantedCall } from "../../engine/calls.js";
import type { NamedValue, TraceStep } from "../../engine/result.js";
import type { Fault } from "../../engine/transition-system.js";
import { crashBlockOf, withoutCrash } from "../ir/crashes.js";
import type { Binding, Block, Model, Pattern, Statement, Stepper } from "../ir/ir.js";
import { statementsIn } from "../program/program.js";
import { fromDatum, toDatum } from "../values/datum.js";
import { bindingsOf, namesOfBinders } from "../values/evaluation-rules.js";
import type { Value } from "../values/value.js";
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
  /** One entry for each of its transitions, and a last one for `on crash`. */
  readonly signatures: Calls<State>["signatures"];
  readonly bindings: readonly Binding[];
  /** For each argument of a step, its binding, if it has a single name. */
  readonly positions: readonly (Binding | undefined)[];
  /** The names that its own text binds, and no macro. */
  readonly own: ReadonlySet<Binding>;
}

/** With more blocked branches than this, a call is not explained. */
const MAX_EXPLAINED = 100_000;

/** `definitions`: the names of the definitions without parameters. */
export function callsOf(system: Interpreter, definitions: readonly string[]): Calls<State> {
  const { model } = system.program;
  const sources = model.steppers.map((stepper) => sourceOf(stepper, model));
  const byName = new Map(sources.flatMap((source) => source.signatures.flat().map(({ name }) => [name, source])));
  const datumOf = keepingLast(toDatum);
  return {
    signatures: sources.flatMap(({ signatures }) => signatures),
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
      const isWanted = ({ name, from, isCrash }: TraceStep): boolean =>
        (isCrash ? [`${name}.crash`] : [name, `${name}.${from}`]).includes(wanted.name);
      return blockedIn(system.frame(state), isWanted, instance);
    },
    value: (state, slot) => datumOf(present(state.values[slot]), slot),
    bags: model.channels.flatMap(({ fifo, slot }) => (fifo ? [] : [slot])),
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
  { stepper, alone, signatures, bindings, own }: Source,
  instance: Instance,
  state: State,
  system: Interpreter,
  most: number,
): boolean {
  const { length: first } = branches;
  let left = most;
  const add = (fault: Fault | undefined, frame: Frame, transition: number): boolean => {
    const { trail = [] } = frame;
    const { length } = branches;
    const args = stepper.kind === "lose" ? lostMessage(trail) : frame.boundOf(bindings).map(namedValue);
    branches.push({
      next: fault === undefined ? new State(frame.values, state) : undefined,
      fault,
      calls: present(signatures.at(frame.isCrash ? -1 : transition)).map(({ name }) => ({ name, args })),
      describe: () => present(describeBranches(system, state, instance)[length - first]).step,
      choices() {
        const names = trail.filter((event) => event.kind === "name");
        return names.sort((a, b) => Number(own.has(b.binding)) - Number(own.has(a.binding))).map(namedValue);
      },
    });
    return --left > 0;
  };
  const hasTrail = system.hasCrashes || stepper.kind === "lose" || signatures.some(([names]) => names?.choices.length);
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

function sourceOf(stepper: Stepper, model: Model): Source {
  const common = { stepper, alone: { ...model, steppers: [stepper] } };
  switch (stepper.kind) {
    case "action": {
      const { name, parameters, body, span } = present(model.actions[stepper.action]);
      const bindings = namesOfBinders(parameters).filter((binding) => binding.name !== "");
      const positions = parameters.flatMap(({ patterns }) =>
        patterns.map((pattern) => (pattern.kind === "binding" ? pattern.binding : undefined)),
      );
      const signatures = [[{ name, parameters: bindings, choices: choicesIn(body) }]];
      return { ...common, signatures, bindings, positions, own: boundWithin(span, body) };
    }
    case "process": {
      const process = present(model.processes[stepper.process]);
      const { name, parameter, labels, span } = process;
      const parameters = parameter === undefined ? [] : [parameter];
      const ofLabels = labels
        .slice(0, -1)
        .map((label) => ({ name: `${name}.${label.name}`, parameters, choices: choicesIn(withoutCrash(label.body)) }));
      const choices = ofLabels.flatMap((label) => label.choices.map((each) => ({ ...each, isOptional: true })));
      const signatures = ofLabels.map((label) => [label, { name, parameters, choices }]);
      const crash = crashBlockOf(process);
      if (crash !== undefined) signatures.push([{ name: `${name}.crash`, parameters, choices: choicesIn(crash) }]);
      const own = boundWithin(
        span,
        labels.flatMap(({ body }) => body),
      );
      return { ...common, signatures, bindings: parameters, positions: parameters, own };
    }
    case "lose": {
      const { name, key, message } = present(model.channels[stepper.channel]);
      const parameters = [
        ...(key === undefined ? [] : [{ name: "key", type: key }]),
        { name: "message", type: message },
      ];
      const signatures = [[{ name: `lose ${name}`, parameters, choices: [] }]];
      return { ...common, signatures, bindings: [], positions: [], own: new Set() };
    }
  }
}

function boundWithin({ start, end }: Span, body: Block): ReadonlySet<Binding> {
  const own = statementsIn(body).filter(({ span }) => start <= span.start && span.end <= end);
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
