import { CallError } from "../../core/base/call-error.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { locateDiagnostic } from "../../core/base/sources/locate.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Query } from "../../core/contracts/engine.js";
import type { ShowLine } from "../../core/contracts/result.js";
import { catchFault, EvaluationFault } from "../../core/contracts/transition-system.js";
import { Level, type Term } from "../evaluate/index.js";
import { resolveQuery } from "../modules/index.js";
import { toDatum, ValueError } from "../values/index.js";
import * as errors from "./errors.js";
import type { Machine } from "./machine.js";
import { load, type State } from "./state.js";

/* Expressions that only describe states: those that a user types, and `ALIAS`. */

export type CompiledQuery = Query<State> | { readonly diagnostics: readonly Diagnostic[] };

export function compileQuery(machine: Machine, text: string, kind: "value" | "condition"): CompiledQuery {
  const { evaluator, spec } = machine;
  const { expr, diagnostics, source } = resolveQuery(spec, text);
  const refuse = (found: readonly Diagnostic[]) => ({
    diagnostics: found.map((each) => locateDiagnostic(each, source)),
  });
  if (expr === undefined) return refuse(diagnostics);
  const term = evaluator.term(expr);
  const level = evaluator.level(term);
  if (level > Level.state) return refuse([errors.queryOfSteps(expr.span, level)]);
  const code = kind === "condition" ? evaluator.truth(term) : datumCode(machine, term);
  return {
    valueIn: (state) => {
      load(machine, state);
      machine.effects.beginState();
      return catchFault(
        () => ({ value: code() }),
        (fault) => ({ fault }),
      );
    },
  };
}

/**
 * Compiles `ALIAS`. It shows the fields of the record. Primed variables have the values of `after`.
 */
export function compileAlias(machine: Machine): (state: State, after?: State) => readonly ShowLine[] {
  const { evaluator, spec, heap } = machine;
  const { alias } = spec;
  if (alias === undefined) return () => [];
  const code = datumCode(machine, evaluator.term(alias.expr));
  return (state, after = state) => {
    load(machine, state, after);
    machine.effects.beginState();
    const value = catchFault(
      () => machine.effects.inAlias(code),
      ({ message }) => ({ fault: message }),
    );
    if (typeof value !== "object" || value === null || !("record" in value)) return [{ name: alias.name, value }];
    return value.record.map(([name, field]) => {
      const own = state.values[spec.variables.findIndex((variable) => variable.name === name)];
      const isSame = own !== undefined && JSON.stringify(toDatum(heap, own)) === JSON.stringify(field);
      return { name, value: field, alias: isSame ? "variable" : "field" };
    });
  };
}

export function datumCode({ evaluator, heap }: Pick<Machine, "evaluator" | "heap">, term: Term): () => Datum {
  const code = evaluator.value(term);
  return () => {
    try {
      return toDatum(heap, code());
    } catch (error) {
      if (!(error instanceof ValueError || error instanceof CallError)) throw error;
      const kind = error instanceof ValueError ? error.kind : "limit";
      const hint = error instanceof CallError && error.diagnostic.hint;
      const message = hint ? `${error.message}; ${hint}` : error.message;
      throw new EvaluationFault({ kind, message, span: term.expr.span, parts: [] });
    }
  };
}
