import type { Diagnostic } from "../../core/base/diagnostic.js";
import { hidesBuiltin, takesArguments } from "../../core/language/names/builtin-names.js";
import type { Declaration, VariantDeclaration } from "../../core/language/syntax/ast.js";
import { declarationStatements, declarationsOf, expressionsIn, variantsIn } from "../../core/language/syntax/visit.js";
import { keptDeclarations } from "./declarations.js";
import * as errors from "./errors.js";
import type { Lab } from "./lab.js";

/**
 * Reports declarations of an answer that would change what a call in the lab means: from a built-in function to the
 * answer's name, or from an exercise to the built-in function of its name.
 */
export function changedCalls(lab: Lab, declarations: readonly Declaration[]): readonly Diagnostic[] {
  const called = new Set(
    fixedDeclarations(lab)
      .flatMap(expressionsIn)
      .map((e) => (e.kind === "call" ? lab.resolved.symbolOf.get(e.callee) : undefined))
      .flatMap((symbol) => (symbol?.kind === "builtin" ? [symbol.name] : [])),
  );
  return declarations
    .flatMap((d): readonly (Declaration | VariantDeclaration)[] => (d.kind === "type" ? variantsIn(d) : [d]))
    .flatMap((d) => {
      if (!("name" in d)) return [];
      const { text, span } = d.name;
      if ("kind" in d && d.kind === "procedure") {
        const isAsked = lab.exercises.some((each) => each.name.text === text);
        return called.has(text) && !isAsked ? [errors.builtinReplaced(span, text)] : [];
      }
      if (takesArguments(d)) {
        const isNew = called.has(text) && !isHidingExercise(lab, text);
        return isNew ? [errors.builtinReplaced(span, text)] : [];
      }
      const message = `the lab asks for \`${text}\` with parameters`;
      return isHidingExercise(lab, text) ? [errors.otherDeclaration(span, message)] : [];
    });
}

/** Reports a macro that would take the place of the lab's `break` or `continue`. */
export function changedExits(lab: Lab, helpers: readonly Declaration[]): readonly Diagnostic[] {
  const statements = fixedDeclarations(lab).flatMap(declarationStatements);
  const exits = statements.filter(({ kind }) => kind === "break" || kind === "continue");
  return declarationsOf(helpers, "macro")
    .filter(({ name }) => exits.some(({ kind }) => kind === name.text))
    .map(({ name }) =>
      errors.otherDeclaration(name.span, `the lab uses \`${name.text}\`, so a macro needs another name`),
    );
}

/** Returns the declarations that see the names of an answer. Those of an imported file do not. */
function fixedDeclarations(lab: Lab): readonly Declaration[] {
  return [...keptDeclarations(lab)]
    .filter((d) => !lab.exercises.some(({ declaration }) => declaration === d))
    .filter((d) => !lab.resolved.imported.has(d));
}

function isHidingExercise({ exercises, resolved }: Lab, name: string): boolean {
  return exercises.some((each) => each.name.text === name) && hidesBuiltin(resolved.globals.get(name));
}
