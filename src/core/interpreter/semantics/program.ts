import type { Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { catchFault, resultOrFault } from "../../contracts/transition-system.js";
import { assumptionFails, constantFaults } from "../../model/constant-errors.js";
import type { Expr, Model, Process } from "../../model/ir.js";
import type { Program } from "../../model/program/program.js";
import { summaryOf } from "../../model/values/evaluation-rules.js";
import { asSet, denseFunction, elementsOf, product, type Value } from "../../model/values/value.js";
import { allParts } from "../../model/visit.js";
import { valueText } from "./errors.js";
import { evaluate, holds } from "./expressions.js";
import { Frame } from "./frame.js";
import { withinWork } from "./work.js";

/** Reports errors in the values of a model's constants, and assumptions that are false. */
export function examineConstants(model: Model): readonly Diagnostic[] {
  const findFalse = (): readonly Diagnostic[] => {
    const program = programOf(model);
    const frame = new Frame(program);
    return model.assumptions
      .filter(({ condition }) => !holds(condition, frame))
      .map(({ condition, span }) => assumptionFails(span, constantsIn(condition, program)));
  };
  return catchFault(findFalse, (fault) => [constantFaults(fault)]);
}

/** Lists the constants in an assumption with their values: `N = 1`. */
function constantsIn(condition: Expr, { model, constants }: Program): readonly string[] {
  const used = new Set(allParts(condition, []).flatMap((expr) => (expr.kind === "constant" ? expr.index : [])));
  return [...used].map((index) => {
    const value = valueText(present(constants[index]));
    return `\`${present(model.constants[index]).name} = ${value}\``;
  });
}

const programs = new WeakMap<Model, Program>();

/**
 * Evaluates everything that depends on constants alone, once for each model.
 *
 * @param knownConstants values of constants by name
 * @throws EvaluationFault if evaluation fails
 */
export function programOf(model: Model, knownConstants?: ReadonlyMap<string, Value>): Program {
  if (knownConstants !== undefined) return evaluateProgram(model, knownConstants);
  return programs.getOrInsertComputed(model, () => evaluateProgram(model, new Map()));
}

function evaluateProgram(model: Model, knownConstants: ReadonlyMap<string, Value>): Program {
  const constants: Value[] = [];
  const partial: Program = { model, constants, members: [], labels: [] };
  const frame = new Frame(partial);
  for (const { name, value } of model.constants) {
    const known = knownConstants.get(name);
    constants.push(known === undefined ? evaluate(value, frame) : known);
  }
  const members = model.processes.map(({ set }) =>
    set === undefined ? [undefined] : elementsOf(asSet(evaluate(set, frame))),
  );
  const labels = model.processes.map((process) => labelsOf(process, model));
  return { model, constants, members, labels, blanks: blanksOf(model, members, frame), evaluateLiteral };
}

/** The search may never reach a literal, so its work is bounded: for each node, and in all. */
const LITERAL_WORK = { node: 100, all: 10_000_000 };

/** By program and expression. Several modules are compiled for one program. */
const literals = new WeakMap<Program, Map<Expr, { readonly value: Value | undefined }>>();

function evaluateLiteral(expr: Expr, program: Program): Value | undefined {
  const outcomes = literals.getOrInsertComputed(program, () => new Map());
  return outcomes.getOrInsertComputed(expr, () => {
    const work = Math.min(LITERAL_WORK.all, LITERAL_WORK.node * summaryOf(expr, program.model).nodes);
    // A copy of the program has no cached values, so the work does not depend on earlier evaluations.
    const frame = new Frame({ ...program });
    const outcome = resultOrFault(() => ({ value: withinWork(work, () => evaluate(expr, frame)) }));
    return "value" in outcome ? outcome : { value: undefined };
  }).value;
}

function blanksOf(model: Model, members: Program["members"], frame: Frame): ReadonlyMap<number, Value> {
  const blanks = new Map<number, Value>();
  for (const { slot, initial, parameter } of model.initialisations) {
    const { role, scope } = present(model.variables[slot]);
    if (scope?.kind !== "temporary" || initial.kind !== "value") continue;
    const blank = evaluate(initial.value, frame);
    const owners = parameter && role.kind === "local" ? members[role.process] : undefined;
    blanks.set(slot, owners ? denseFunction(owners.map((owner) => [present(owner), blank])) : blank);
  }
  return blanks;
}

function labelsOf(process: Process, model: Model): readonly Value[] {
  const { type } = present(model.variables[process.pc]);
  const labelType = type.kind === "function" ? type.value : type;
  return process.labels.map((_, index) => product(labelType, index, []));
}
