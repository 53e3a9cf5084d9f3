import type { Diagnostic } from "../base/diagnostic.js";
import { hidesBuiltin, takesArguments } from "../steps/names/builtin-names.js";
import type { Declaration, VariantDeclaration } from "../steps/syntax/ast.js";
import { expressionsIn, variantsIn } from "../steps/syntax/visit.js";
import { keptDeclarations } from "./declarations.js";
import * as errors from "./errors.js";
import type { Lab } from "./lab.js";

/**
 * Reports declarations of an answer that would change what a call in the lab means: from a built-in function to the
 * answer's name, or from an exercise to the built-in function of its name.
 */
export function changedCalls(lab: Lab, declarations: readonly Declaration[]): readonly Diagnostic[] {
  const called = new Set(
    [...keptDeclarations(lab)]
      .filter((d) => !lab.exercises.some(({ declaration }) => declaration === d))
      // An imported file does not see the names of the answer.
      .filter((d) => !lab.resolved.imported.has(d))
      .flatMap(expressionsIn)
      .map((e) => (e.kind === "call" ? lab.resolved.symbolOf.get(e.callee) : undefined))
      .flatMap((symbol) => (symbol?.kind === "builtin" ? [symbol.name] : [])),
  );
  return declarations
    .flatMap((d): readonly (Declaration | VariantDeclaration)[] => (d.kind === "type" ? variantsIn(d) : [d]))
    .flatMap((d) => {
      if (!("name" in d)) return [];
      const { text, span } = d.name;
      if (takesArguments(d)) {
        const isNew = called.has(text) && !isHidingExercise(lab, text);
        return isNew ? [errors.builtinReplaced(span, text)] : [];
      }
      const message = `the lab asks for \`${text}\` with parameters`;
      return isHidingExercise(lab, text) ? [errors.otherDeclaration(span, message)] : [];
    });
}

function isHidingExercise({ exercises, resolved }: Lab, name: string): boolean {
  return (
    exercises.some(({ declaration }) => declaration.name.text === name) && hidesBuiltin(resolved.globals.get(name))
  );
}
