import type { Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import { catchFault, EvaluationFault } from "../../contracts/transition-system.js";
import { constantFaults, differentConstant, missingMember } from "../../model/constant-errors.js";
import type { GivenConstants } from "../../model/ir.js";
import { type Conversion, type MappedPart, type Model, type Refinement, typeName } from "../../model/ir.js";
import { membersOf, type Program } from "../../model/program/program.js";
import { same, type Value } from "../../model/values/value.js";
import { valueText } from "./errors.js";
import { evaluate, holds } from "./expressions.js";
import { Frame } from "./frame.js";
import { programOf } from "./program.js";

/* The abstract spec of a refinement, with the constants of the spec that refines it. */

/** @throws EvaluationFault of the kind `range`, at the span of the conversion, if the value has no counterpart */
export function convert(value: Value, conversion: Conversion | undefined, frame: Frame): Value {
  if (conversion === undefined) return value;
  const { parameter, body } = conversion;
  frame.bind(parameter, value);
  return catchFault(
    () => evaluate(body, frame),
    (fault) => {
      if (fault.kind === "range" && body.kind === "check" && body.operand.kind === "binding")
        throw new EvaluationFault(fault);
      // The parts of a conversion have no text of their own to quote.
      const { span, type } = body;
      const message = `\`${frame.text(span)}\` is ${valueText(value)}, which is not of type \`${typeName(type)}\``;
      throw new EvaluationFault({ kind: "range", message, span, parts: [] });
    },
  );
}

function counterpartOf(value: Value, conversion: Conversion | undefined, frame: Frame): Value | undefined {
  return unlessThrown([EvaluationFault], () => convert(value, conversion, frame));
}

/** Returns the values of the constants of a model, or the error in one of them. `given` replaces the first ones. */
export function evaluateConstants(model: Model, given?: GivenConstants): readonly Value[] | Diagnostic {
  if (given !== undefined) {
    const own = evaluateConstants(given.model);
    const [wrong] = "code" in own ? [own] : wrongConstants({ ...given, abstract: model }, programOf(given.model));
    if (wrong !== undefined) return { ...wrong, source: given.model.source };
  }
  return catchFault(
    () =>
      (given ? abstractProgramOf({ ...given, abstract: model }, programOf(given.model)) : programOf(model)).constants,
    constantFaults,
  );
}

type MappedConstants = Pick<Refinement, "abstract" | "constants">;

/** Requires that `examineRefinements` reports nothing. */
export function abstractProgramOf({ abstract, constants }: MappedConstants, program: Program): Program {
  const frame = new Frame(program);
  const values = constants.map(({ value, conversion }) => convert(evaluate(value, frame), conversion, frame));
  return programOf(abstract, new Map(values.map((value, at) => [present(abstract.constants[at]).name, value])));
}

/** Returns the members of the abstract process of a part, each with the value of the part's parameter for it. */
export function mappedMembersOf({ member }: MappedPart, abstract: Program, program: Program): [Value, Value][] {
  if (member === undefined) return [];
  const frame = new Frame(program);
  return membersOf(member.process, abstract).map((each) => [each, convert(each, member.conversion, frame)]);
}

/** Returns the text of the first `assume` that is false or ends in an error. */
export function findFalseAssumption(program: Program): string | undefined {
  const frame = new Frame(program);
  const found = program.model.assumptions.find(({ condition }) =>
    catchFault(
      () => !holds(condition, frame),
      () => true,
    ),
  );
  return found && frame.text(found.span);
}

/** Reports constants and process members without a counterpart. The model's own constants have no errors. */
export function examineRefinements(model: Model): readonly Diagnostic[] {
  return model.claims.flatMap(({ refinement }) => {
    if (refinement === undefined) return [];
    const program = programOf(model);
    const wrong = wrongConstants(refinement, program);
    if (wrong.length > 0) return wrong;
    return catchFault(
      () => missingMembers(refinement, program).slice(0, 1),
      (fault) => [{ ...constantFaults(fault), source: refinement.abstract.source }],
    );
  });
}

function wrongConstants({ abstract, constants }: MappedConstants, program: Program): readonly Diagnostic[] {
  const frame = new Frame(program);
  return constants.flatMap(({ value, conversion }, at) => {
    const own = evaluate(value, frame);
    if (counterpartOf(own, conversion, frame) !== undefined) return [];
    const { name, type } = present(abstract.constants[at]);
    return [differentConstant(value.span, name, `of type \`${typeName(type)}\``, `\`${valueText(own)}\``)];
  });
}

function missingMembers(refinement: Refinement, program: Program): readonly Diagnostic[] {
  const abstract = abstractProgramOf(refinement, program);
  const frame = new Frame(program);
  return refinement.parts.flatMap(({ member, value }) => {
    if (member === undefined) return [];
    const { process, conversion, namesake } = member;
    const ours = namesake === undefined ? undefined : membersOf(namesake, program);
    const missing = membersOf(process, abstract).find((each) => {
      const own = counterpartOf(each, conversion, frame);
      return own === undefined || ours?.some((other) => same(other, own)) === false;
    });
    if (missing === undefined) return [];
    return [missingMember(value.span, present(abstract.model.processes[process]).name, valueText(missing))];
  });
}
