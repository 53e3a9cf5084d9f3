import { correcting, type Diagnostic, error, warning } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { firstNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { hintOnPath } from "./imports.js";

type File = ast.IncludeDeclaration["file"];

export function unreadablePart({ text, span }: File, reason: string): Diagnostic {
  return error("E0240", span, `\`${text}\` cannot be included: ${reason}`, { hint: hintOnPath(text) });
}

/** `cycle`: each file includes the next one, and the last includes the first, at `span`. */
export function includeCycle(span: Span, cycle: readonly { readonly path: string }[]): Diagnostic {
  const names = [...cycle, ...cycle.slice(0, 1)].map(({ path }) => `\`${path}\``);
  const message = cycle.length === 1 ? `${names[0]} includes itself` : `includes form a cycle: ${names.join(" → ")}`;
  return error("E0241", span, message, { hint: ONE_NAMESPACE });
}

export function includedTwice({ text, span }: File, first: Span): Diagnostic {
  return error("E0241", span, `\`${text}\` is included twice`, { notes: firstNote(first), hint: ONE_NAMESPACE });
}

const ONE_NAMESPACE = correcting("remove this `include`: each file of a spec sees the names of all others", "remove");

/** `spec`: the path of the spec, from the folder of the file. */
export function notAPart({ text, span }: File, spec: string): Diagnostic {
  return error("E0242", span, `\`${text}\` cannot be included: it does not begin with \`part of\``, {
    hint: `begin that file with \`part of "${spec}"\`, and give it no \`spec\` line`,
  });
}

/** A part after `import` or `refines`. */
export function notASpec({ text, span }: File, spec: string): Diagnostic {
  return error("E0242", span, `\`${text}\` is not a spec, but a part of \`${spec}\``, {
    hint: "name that spec here, or share all declarations of the part with `include`",
  });
}

export function wrongSpecOfPart({ text, span }: File, reason: string): Diagnostic {
  return error("E0242", span, `this file is no part of \`${text}\`: ${reason}`, {
    hint: "name the file that begins with `spec`, and add an `include` of this file there",
  });
}

export function missingSpecOfPart({ text, span }: File, spec: string): Diagnostic {
  return warning("W0701", span, `this file is declared a part of \`${text}\`, which does not exist`, {
    hint: `an editor needs the spec of a part: write \`part of "${spec}"\``,
  });
}

/** `spec`: its path from the working directory. */
export function partByItself(span: Span, spec: string): Diagnostic {
  return error("E0243", span, "this file is a part of a spec, and cannot be checked by itself", {
    hint: `run the command on \`${spec}\`, which has to \`include\` this file`,
  });
}
