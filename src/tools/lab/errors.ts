import { type Diagnostic, error, hintText, joinCode, suggestionHint } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";

/* E080x: errors of a lab. E081x: errors of an answer. */

export function unknownMark(span: Span, word: string, known: readonly string[]): Diagnostic {
  const hint = suggestionHint(`@${word}`, known) ?? `the marks are ${joinCode(known)}`;
  return error("E0801", span, `\`@${word}\` is not a mark`, { hint });
}

export function misplacedMark(span: Span, message: string, hint?: string): Diagnostic {
  return error("E0801", span, message, { hint });
}

export function incompleteLab(span: Span, lacks: "answer" | "model"): Diagnostic {
  return lacks === "answer"
    ? error("E0802", span, "this spec is not a lab: it marks nothing for a student to write", {
        hint: "write `// @answer` on the line above such a declaration",
      })
    : error("E0802", span, "this lab has no model, so it checks no answer", { hint: "add `model lab { holds … }`" });
}

export function labWithParts(span: Span): Diagnostic {
  return error("E0802", span, "a lab cannot have parts: its handout is one file", {
    hint: "move their declarations here, or to a spec for `import`",
  });
}

export function uncheckedClaim(span: Span, name: string): Diagnostic {
  return error("E0802", span, `no model of this lab checks \`${name}\``, {
    hint: `add \`holds ${name}\` or \`fails ${name}\` to a model`,
  });
}

export function unknownUse(span: Span, name: string, visible: Iterable<string>): Diagnostic {
  return error("E0803", span, `the handout declares no \`${name}\``, { hint: suggestionHint(name, visible) });
}

export function hiddenIsUsed(span: Span, name: string): Diagnostic {
  return error("E0803", span, `\`${name}\` is hidden, but the handout would name it here`, {
    hint: "mark this declaration `// @hidden` too. Hidden claims need a hidden model",
  });
}

export function brokenHandout(span: Span, cause: string): Diagnostic {
  return error("E0804", span, `the handout would have an error: ${cause}`, {
    hint: "give each answer a `// @start` of the right type",
  });
}

export function missingDeclaration(heading: string, name: string, declared: Iterable<string>): Diagnostic {
  const message = `the answer does not declare \`${heading}\``;
  const similar = hintText(suggestionHint(name, declared))?.replace("did you mean", "is it misspelt as");
  return { code: "E0810", severity: "error", message, notes: [], ...(similar && { hint: similar }) };
}

export function otherDeclaration(span: Span, message: string): Diagnostic {
  return error("E0810", span, message);
}

export function forbiddenName(span: Span, name: string, exercise: string, uses: readonly string[]): Diagnostic {
  const allowed = uses.length === 0 ? "only its parameters" : `${joinCode(uses)}, and its parameters`;
  return error("E0811", span, `\`${exercise}\` may not use \`${name}\``, { hint: `it may use ${allowed}` });
}

export function notTaken(span: Span, heading: string): Diagnostic {
  return error("E0811", span, `an answer cannot add \`${heading}\` to the lab`, {
    hint: "it can add definitions, macros, constants and types",
  });
}

export function builtinReplaced(span: Span, name: string): Diagnostic {
  return error("E0811", span, `the lab uses the built-in \`${name}\``, { hint: "give yours another name" });
}

/** The hint for an unknown name in an answer with an `import` of its own. */
export function unreadImport(heading: string): string {
  return `an answer reads no file of its own, so \`${heading}\` has no effect: copy the declarations that you need`;
}

/** Replaces an error whose message or excerpt would show a hidden declaration. */
export function errorInHidden(code: string): Diagnostic {
  const message = `the answer does not fit a hidden part of the lab (${code})`;
  const hint = "keep the parameters, labels and types of the handout, and allow for other constants";
  return { code: "E0812", severity: "error", message, notes: [], hint };
}
