import type { Diagnostic } from "../base/diagnostic.js";
import { present } from "../base/present.js";
import type { Query } from "../contracts/engine.js";
import { catchFault } from "../contracts/transition-system.js";
import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { evaluate } from "../interpreter/semantics/expressions.js";
import { Frame, newEnvironment, type State } from "../interpreter/semantics/frame.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Expr } from "../model/ir.js";
import type { Program } from "../model/program/program.js";
import { toDatum } from "../model/values/datum.js";
import { compileConditions, compileQueries } from "./compile-queries.js";
import { type Model, withTree } from "./model.js";

export type CompiledQuery = Query<State> | { readonly diagnostics: readonly Diagnostic[] };

/** Compiles expressions in the terms of one model, each text once. */
export class QueryCompiler {
  readonly #program: Program;
  readonly #compiled = new Map<string, CompiledQuery>();

  constructor(program: Program) {
    this.#program = program;
  }

  /** A condition has to be true or false. */
  compile(text: string, kind: "value" | "condition"): CompiledQuery {
    return this.#compiled.getOrInsertComputed(`${kind} ${text}`, () => this.#compile(text, kind));
  }

  #compile(text: string, kind: "value" | "condition"): CompiledQuery {
    const compile = kind === "value" ? compileQueries : compileConditions;
    const model = withTree(this.#program.model);
    const { model: copy, expressions, diagnostics } = compile(model, [text], evaluateConstants, true);
    return copy === undefined ? { diagnostics } : queryOf(present(expressions[0]), programOfCopy(copy, this.#program));
  }
}

/** Returns the program of a copy with further expressions. It takes the values of constants from the original. */
export function programOfCopy(copy: Model, { model, constants }: Program): Program {
  // An expression may be the first to decide a type: `[]` is a sequence unless it meets a map.
  const types = new Map(copy.constants.map(({ name, type }) => [name, JSON.stringify(type)]));
  const known = new Map(
    model.constants.flatMap(({ name, type }, at) =>
      types.get(name) === JSON.stringify(type) ? [[name, present(constants[at])] as const] : [],
    ),
  );
  return programOf(copy, known);
}

/** `expr` belongs to the model of the program. */
export function queryOf(expr: Expr, program: Program): Query<State> {
  return {
    type: expr.type,
    valueIn: (state) =>
      catchFault(
        () => ({ value: toDatum(evaluate(expr, new Frame(program, state.values, newEnvironment(program)))) }),
        (fault) => ({ fault }),
      ),
  };
}
