import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Engine } from "../../contracts/engine.js";
import type { RefinementMapping, TemporalSemantics } from "../../contracts/temporal.js";
import { type Fault, resultOrFault } from "../../contracts/transition-system.js";
import type { Expr, MappedPart, Refinement } from "../../model/ir.js";
import type { RefinedModel } from "../../model/program/atoms.js";
import type { Program } from "../../model/program/program.js";
import { denseFunction, type Value } from "../../model/values/value.js";
import { childrenOf } from "../../model/visit.js";
import { abstractProgramOf, convert, findFalseAssumption, mappedMembersOf } from "../semantics/abstract-program.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame, newEnvironment, State } from "../semantics/frame.js";
import type { Actors } from "./fairness.js";

export type EngineOfProgram = (
  program: Program,
  claims: readonly number[],
) => Omit<Engine<State>, "temporal"> & { temporal(): TemporalSemantics<State> & { readonly fairness: Actors } };

/** Makes the mapping from states of a program to states of the spec that it refines, which has the same constants. */
export function refinementOf(refinement: Refinement, program: Program, engineOf: EngineOfProgram): InterpretedMapping {
  const { abstract, parts } = refinement;
  const abstractProgram = abstractProgramOf(refinement, program);
  const engine = engineOf({ ...abstractProgram, evaluateCompiled: program.evaluateCompiled }, []);
  const environment = newEnvironment(program);
  const members = parts.map((part) => mappedMembersOf(part, abstractProgram, program));
  const evaluatePart = ({ value, conversion, member }: MappedPart, slot: number, frame: Frame): Value => {
    const mapped = (): Value => convert(evaluate(value, frame), conversion, frame);
    if (member === undefined) return mapped();
    return denseFunction(
      present(members[slot]).map(([key, argument]) => {
        frame.bind(member.parameter, argument);
        return [key, mapped()];
      }),
    );
  };
  const conditions = () => engine.temporal().fairness.conditions;
  return {
    engine,
    spec: { ...refinement, program: abstractProgram, members, conditions },
    falseAssumption: findFalseAssumption(abstractProgram),
    outsideType: ({ kind, span }) => {
      if (kind !== "range") return undefined;
      const at = parts.findIndex(({ value, conversion }) =>
        [conversion?.body.span, ...typeCheckedSpans(value)].includes(span),
      );
      return abstract.variables[at]?.name;
    },
    mapped(state: State): State | Fault {
      const frame = new Frame(program, state.values, environment);
      return resultOrFault(() => new State(parts.map((part, slot) => evaluatePart(part, slot, frame))));
    },
  };
}

/** Returns the spans of the expressions that are checked against a type. Errors have them as operands. */
function typeCheckedSpans(expr: Expr): readonly Span[] {
  switch (expr.kind) {
    case "check":
      return [expr.operand.span, ...typeCheckedSpans(expr.operand)];
    case "let":
    case "function":
      return typeCheckedSpans(expr.body);
    case "record":
    case "tuple":
    case "set":
    case "seq":
    case "variant":
      return childrenOf(expr).flatMap(typeCheckedSpans);
    case "if":
      return [...typeCheckedSpans(expr.then), ...typeCheckedSpans(expr.else)];
    case "match":
      return expr.arms.flatMap(({ body }) => typeCheckedSpans(body));
    default:
      return [];
  }
}

export interface InterpretedMapping extends RefinementMapping<State> {
  readonly spec: RefinedModel;
}
