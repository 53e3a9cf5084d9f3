import { present } from "../../base/present.js";
import type { Draws } from "../../contracts/draws.js";
import { EvaluationFault } from "../../contracts/transition-system.js";
import type { Expr, Initialisation, Type } from "../../model/ir.js";
import { membersOf, type Program } from "../../model/program/program.js";
import { MAX_SET_SIZE, sizeOf } from "../../model/values/domain.js";
import { denseFunction, type Value } from "../../model/values/value.js";
import { choicesAt } from "./binders.js";
import { alternativesOf, type BranchVisitor, exploreBranches, type Progress } from "./branches.js";
import { emptyMailboxes } from "./channels.js";
import { drawnFrom } from "./drawn-choices.js";
import { tooLarge } from "./errors.js";
import { evaluate } from "./expressions.js";
import { Frame, type StepEvent } from "./frame.js";
import { type Elements, elementsIn, iterate, valuesIn } from "./sets.js";
import { runBlock } from "./statements.js";

/** Enumerates initial values variable by variable, the last changing fastest, then the branches of `init`. */
export function eachInitialBranch(program: Program, visitor: BranchVisitor, trail?: readonly StepEvent[]): boolean {
  const { model } = program;
  const { initialisations } = model;
  const initialiseFrom = (at: number, frame: Frame): Progress => {
    const initialisation = initialisations[at];
    if (initialisation === undefined) return runBlock(model.init, frame, visitor, visitor.end);
    const point = { kind: "first value", initialisation, span: initialisation.span } as const;
    return alternativesOf(valuesFor(initialisation, frame, visitor.draws), point, frame, visitor, ([value]) => {
      const next = frame.assign(initialisation.slot, present(value));
      return { frame: next, run: () => initialiseFrom(at + 1, next) };
    });
  };
  const values = model.variables.map(() => null);
  const blank = new Frame(program, values, undefined, undefined, undefined, trail);
  return exploreBranches(blank, visitor, () => initialiseFrom(0, initialFrame(blank)));
}

/** Makes the frame in which mailboxes are empty and processes are at their first labels. */
function initialFrame(blank: Frame): Frame {
  const { model, labels } = blank.program;
  let frame = blank;
  for (const channel of model.channels) {
    if (channel.key && sizeOf(channel.key) > MAX_SET_SIZE) {
      throw tooLarge(present(model.variables[channel.slot]).span, frame);
    }
    frame = frame.assign(channel.slot, emptyMailboxes(channel));
  }
  model.processes.forEach(({ parameter, pc }, index) => {
    const first = present(present(labels[index])[0]);
    const all = membersOf(index, blank.program);
    frame = frame.assign(pc, parameter ? denseFunction(all.map((member) => [member, first])) : first);
  });
  return frame;
}

/** Members of a process choose the initial value of a local independently, the last changing fastest. */
function* valuesFor(
  initialisation: Initialisation,
  frame: Frame,
  draws: Draws | undefined,
): Generator<readonly [Value]> {
  const { slot, parameter } = initialisation;
  const { type, role } = present(frame.program.model.variables[slot]);
  if (parameter === undefined || role.kind !== "local" || type.kind !== "function") {
    for (const value of iterate(initialValues(initialisation, type, frame, draws))) yield [value];
    return;
  }
  const members = present(frame.program.members[role.process]).map(present);
  const points = members.map((member) => ({
    elements: () => {
      frame.bind(parameter, member);
      return initialValues(initialisation, type.value, frame, draws);
    },
    accept: () => true,
  }));
  for (const values of choicesAt(points)) {
    if (values instanceof EvaluationFault) throw values;
    yield [denseFunction(members.map((member, at) => [member, present(values[at])]))];
  }
}

function initialValues(
  { initial, span }: Initialisation,
  type: Type,
  frame: Frame,
  draws: Draws | undefined,
): Elements {
  switch (initial.kind) {
    case "value":
      return [evaluate(initial.value, frame)];
    case "in":
      return (draws && drawnFrom(initial.set, frame, draws)) ?? elementsIn(initial.set, frame);
    case "any": {
      const all: Expr = { kind: "domain", of: type, type: { kind: "set", of: type }, span };
      const elements = (draws && drawnFrom(all, frame, draws)) ?? valuesIn(type);
      if (elements === undefined) throw tooLarge(span, frame);
      return elements;
    }
  }
}
