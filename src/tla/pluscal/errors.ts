/* The reasons to refuse an algorithm. */
import {
  asMisreading,
  type Diagnostic,
  error,
  type Hint,
  type Note,
  suggestionHint,
  warning,
} from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { type Named, type Statement, Unreadable } from "./tree.js";

export function refuse(diagnostic: Diagnostic): never {
  throw new Unreadable([diagnostic]);
}

/** Returns the text of a statement without its label and its blocks. */
export function placeOf({ spans }: Statement): Span {
  return spans.at(-1) ?? { start: 0, end: 0 };
}

function macroNotes({ macroCall }: Statement): Note[] {
  return macroCall === undefined ? [] : [{ message: "the macro is called here", span: macroCall }];
}

export function syntaxError(span: Span, message: string, hint: Hint): Diagnostic {
  return error("E1401", span, message, { hint });
}

/** `reason` follows "because". */
export function missingLabel(statement: Statement, reason: string): Diagnostic {
  const { macroCall, spans } = statement;
  const message = `this statement needs a label, because ${reason}`;
  const isInsideMacro = macroCall !== undefined && macroCall !== spans[0];
  const repair = isInsideMacro ? "move it out of the macro and label it" : "write a label such as `step:` before it";
  const hint = `${repair}. Label each further operation too: the real system must run each step atomically`;
  if (isInsideMacro) return error("E1402", placeOf(statement), message, { hint, notes: macroNotes(statement) });
  return error("E1402", macroCall ?? placeOf(statement), message, { hint });
}

export function missingLabelInWith(statement: Statement, reason: string): Diagnostic {
  const hint = "a `with` cannot contain a label: move the statement behind it, and keep the bound value in a variable";
  return { ...missingLabel(statement, reason), hint };
}

export function misplaced(span: Span, message: string, hint: string): Diagnostic {
  return error("E1403", span, message, { hint });
}

/** `advice` is the hint if no known name is similar. */
export function unknownName(kind: string, { name, span }: Named, known: Iterable<string>, advice: string): Diagnostic {
  return error("E1404", span, `unknown ${kind} \`${name}\``, { hint: suggestionHint(name, known) ?? advice });
}

export function assignedBoundName({ name, span }: Named, binder: Span): Diagnostic {
  const notes = [{ message: "it is bound here", span: binder }];
  const hint = "assign a variable, and give the two different names";
  return error("E1404", span, `\`${name}\` cannot be assigned, because a \`with\` binds it`, { hint, notes });
}

export function ignoredCode(span: Span): Diagnostic {
  const hint = "move the end of the algorithm behind it, or put it into a comment";
  const ignored = warning("W0222", span, "this code is ignored, because the algorithm has ended", { hint });
  return asMisreading(ignored, "code behind the end of the algorithm was not read");
}

/** Without `other`, the translation declares the name. */
export function declaredTwice({ name, span }: Named, other: Span | undefined): Diagnostic {
  if (other === undefined)
    return error("E1405", span, `the translation declares or uses \`${name}\` itself`, { hint: "choose another name" });
  const notes = [{ message: "the other declaration", span: other }];
  return error("E1405", span, `\`${name}\` is declared twice`, { hint: "rename one of them", notes });
}

export function assignedTwice(statement: Statement, { name, span }: Named, first: Span, hint: string): Diagnostic {
  const notes = [{ message: "the first assignment", span: first }, ...macroNotes(statement)];
  return error("E1406", span, `\`${name}\` is assigned twice in one step`, { hint, notes });
}

export function wrongArgumentCount({ name, span }: Named, parameters: readonly Named[], count: number): Diagnostic {
  const takes = `${parameters.length} argument${parameters.length === 1 ? "" : "s"}`;
  const hint = `it is declared as \`${name}(${parameters.map((each) => each.name).join(", ")})\``;
  return error("E1407", span, `\`${name}\` takes ${takes}, but this call has ${count}`, { hint });
}

export function unassignableArgument(span: Span, parameter: string): Diagnostic {
  const hint = "pass a variable, or a part of one such as `x[i]`";
  return error("E1407", span, `the macro assigns to \`${parameter}\`, but this argument is not a variable`, { hint });
}

export function tooLarge(span: Span, message = "this algorithm is too large to translate"): Diagnostic {
  return error("E1408", span, message, { hint: "move parts of it into procedures or definitions" });
}

export function ignoredOptions(span: Span, hint: string): Diagnostic {
  const ignored = warning("W0220", span, "the PlusCal options are ignored from here on", { hint });
  return asMisreading(ignored, "a PlusCal option was dropped");
}
