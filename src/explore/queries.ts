import type { Diagnostic } from "../diagnostic.js";
import type { Program } from "../engine/program.js";
import { EvaluationFault, type Fault } from "../engine/transition-system.js";
import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { evaluate } from "../interpreter/semantics/expressions.js";
import type { State } from "../interpreter/semantics/frame.js";
import { Frame, newEnvironment } from "../interpreter/semantics/frame.js";
import { programOf } from "../interpreter/semantics/program.js";
import { compileConditions, compileQueries } from "../model/compile-queries.js";
import type { Expr, Type } from "../model/ir.js";
import { present, type Value } from "../values/value.js";

/** An expression about a state that the spec does not contain, for example one that the user types. */
export interface Query {
  readonly type: Type;
  /** Returns the value, or the error in evaluating it. */
  valueIn(state: State): { readonly value: Value } | { readonly fault: Fault };
}

export type CompiledQuery = Query | { readonly diagnostics: readonly Diagnostic[] };

/** Compiles expressions in the terms of one model, each text once. */
export class QueryCompiler {
  readonly #program: Program;
  readonly #compiled = new Map<string, CompiledQuery>();

  constructor(program: Program) {
    this.#program = program;
  }

  /** A condition has to be true or false. */
  compile(text: string, kind: "value" | "condition"): CompiledQuery {
    const key = `${kind} ${text}`;
    const query = this.#compiled.get(key) ?? this.#compile(text, kind === "value" ? compileQueries : compileConditions);
    this.#compiled.set(key, query);
    return query;
  }

  #compile(text: string, compile: typeof compileQueries): CompiledQuery {
    const { model, constants } = this.#program;
    const { model: copy, expressions, diagnostics } = compile(model, [text], evaluateConstants);
    if (copy === undefined) return { diagnostics };
    const known = new Map(model.constants.map(({ name }, at) => [name, present(constants[at])]));
    return queryOf(present(expressions[0]), programOf(copy, known));
  }
}

/** `expr` belongs to the model of the program. */
export function queryOf(expr: Expr, program: Program): Query {
  return {
    type: expr.type,
    valueIn: (state) => {
      try {
        return { value: evaluate(expr, new Frame(program, state.values, newEnvironment(program))) };
      } catch (error) {
        if (error instanceof EvaluationFault) return { fault: error.fault };
        throw error;
      }
    },
  };
}
