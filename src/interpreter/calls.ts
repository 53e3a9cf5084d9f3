import { type CallBranch, type Calls, keepingLast, type Parameter, type WantedCall } from "../engine/calls.js";
import type { NamedValue } from "../engine/result.js";
import type { Fault } from "../engine/transition-system.js";
import type { Binding, Block, Model, Pattern, Statement, Stepper } from "../model/ir.js";
import { statementsIn } from "../program/program.js";
import { fromDatum, toDatum } from "../values/datum.js";
import { bindingsOf, namesOfBinders } from "../values/evaluation-rules.js";
import { present, type Value } from "../values/value.js";
import { type DescribedBranch, describeBranches } from "./explain/step.js";
import { type Frame, State } from "./semantics/frame.js";
import type { Interpreter } from "./semantics/interpreter.js";
import { eachBranch } from "./semantics/successors.js";

/** An action, a process or a lossy channel. */
interface Source {
  readonly stepper: Stepper;
  /** A model without the other sources. */
  readonly alone: Model;
  /** One entry for each of its transitions. */
  readonly signatures: Calls<State>["signatures"];
  readonly bindings: readonly Binding[];
  /** For each argument of a step, its binding, if it has a single name. */
  readonly positions: readonly (Binding | undefined)[];
}

export function callsOf(system: Interpreter): Calls<State> {
  const { model } = system.program;
  const sources = model.steppers.map((stepper) => sourceOf(stepper, model));
  const byName = new Map(sources.flatMap((source) => source.signatures.flat().map(({ name }) => [name, [source]])));
  const datumOf = keepingLast(toDatum);
  return {
    signatures: sources.flatMap(({ signatures }) => signatures),
    branches: (state, wanted) =>
      (wanted === undefined ? sources : (byName.get(wanted.name) ?? [])).flatMap((source) =>
        branchesOf(source, state, wanted, system),
      ),
    value: (state, slot) => datumOf(present(state.values[slot]), slot),
    hash: (state) => state.hash,
    equals: (left, right) => left.equals(right),
  };
}

function branchesOf(source: Source, state: State, wanted: WantedCall | undefined, system: Interpreter) {
  const { stepper, alone, signatures, bindings, positions } = source;
  const required = positions.map((binding) => binding && requiredValue(binding, wanted));
  const branches: CallBranch<State>[] = [];
  let described: readonly DescribedBranch[] | undefined;
  const add = (fault: Fault | undefined, frame: Frame, transition: number): boolean => {
    const { length: index } = branches;
    const describe = () => {
      described ??= describeBranches(system, state, { stepper, arguments: required });
      return present(described[index]).step;
    };
    const bound = frame.boundOf(bindings).map(({ binding, value }) => ({ name: binding.name, value: toDatum(value) }));
    const args = stepper.kind === "lose" ? lostMessage(describe()) : bound;
    const calls = present(signatures[transition]).map(({ name }) => ({ name, args }));
    const next = fault === undefined ? new State(frame.values, state) : undefined;
    return branches.push({ next, fault, calls, describe, choices: () => describe().bindings }) > 0;
  };
  const end = (frame: Frame, transition: number): boolean => add(undefined, frame, transition);
  eachBranch(alone, system.frame(state), { end, fault: add }, required);
  return branches;
}

function requiredValue({ name, type }: Binding, wanted: WantedCall | undefined): Value | undefined {
  const scalar = wanted?.scalars.get(name);
  if (typeof scalar !== "string") return scalar;
  const variants = type.kind === "variants" ? type.variants : [];
  const isVariant = variants.some((each) => each.name === scalar && each.fields.length === 0);
  return isVariant ? fromDatum({ variant: scalar }, type) : undefined;
}

function lostMessage({ messages }: DescribedBranch["step"]): readonly NamedValue[] {
  const { key, message } = present(messages[0]);
  return [...(key === undefined ? [] : [{ name: "key", value: key }]), { name: "message", value: message }];
}

function sourceOf(stepper: Stepper, model: Model): Source {
  const common = { stepper, alone: { ...model, steppers: [stepper] } };
  switch (stepper.kind) {
    case "action": {
      const { name, parameters, body } = present(model.actions[stepper.action]);
      const bindings = namesOfBinders(parameters).filter((binding) => binding.name !== "");
      const positions = parameters.flatMap(({ patterns }) =>
        patterns.map((pattern) => (pattern.kind === "binding" ? pattern.binding : undefined)),
      );
      const signatures = [[{ name, parameters: bindings, choices: choicesIn(body) }]];
      return { ...common, signatures, bindings, positions };
    }
    case "process": {
      const { name, parameter, labels } = present(model.processes[stepper.process]);
      const parameters = parameter === undefined ? [] : [parameter];
      const ofLabels = labels
        .slice(0, -1)
        .map((label) => ({ name: `${name}.${label.name}`, parameters, choices: choicesIn(label.body) }));
      const choices = ofLabels.flatMap((label) => label.choices.map((each) => ({ ...each, isOptional: true })));
      const signatures = ofLabels.map((label) => [label, { name, parameters, choices }]);
      return { ...common, signatures, bindings: parameters, positions: parameters };
    }
    case "lose": {
      const { name, key, message } = present(model.channels[stepper.channel]);
      const parameters = [
        ...(key === undefined ? [] : [{ name: "key", type: key }]),
        { name: "message", type: message },
      ];
      const signatures = [[{ name: `lose ${name}`, parameters, choices: [] }]];
      return { ...common, signatures, bindings: [], positions: [] };
    }
  }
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
