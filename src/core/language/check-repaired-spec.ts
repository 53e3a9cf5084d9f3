import type { Diagnostic } from "../base/diagnostic.js";
import { Source, type Span } from "../base/source.js";
import { withBitOperators } from "./errors/bit-operators.js";
import { withoutEffectsOfBrokenCalls } from "./names/broken-calls.js";
import { resolveNames } from "./names/resolve-names.js";
import type { RepairedSpec } from "./syntax/parse.js";
import { inOriginal, isInBrokenPiece, originalSpan } from "./syntax/recovery/repaired-text.js";
import { inferTypes } from "./typing/infer-types.js";

/*
 * Finds errors of names and types in a file with syntax errors, so that one run reports all of them. Declarations that
 * had to be repaired are not checked. If a repaired declaration gives something a type, that type may be a guess, so
 * types are not checked at all.
 */

/** Refined specs are not read here, so this error says nothing about them. */
const UNREADABLE_SPEC = "E0610";

/**
 * Returns the syntax errors `found`, and the errors of names and types in the parts of a spec without such errors, at
 * their positions in the original text.
 */
export function errorsInRepairedSpec(
  { spec, text }: RepairedSpec,
  source: Source,
  found: readonly Diagnostic[],
): readonly Diagnostic[] {
  const { resolved, diagnostics } = resolveNames(spec, undefined, new Source("", text.text));
  // The keyword of a declaration may come from its repair.
  const declaring = text.broken
    .flatMap((piece) => [source.slice(originalSpan(text, piece)), text.text.slice(piece.start, piece.end)])
    .filter(mayDeclareNames);
  const claims = text.broken.filter((piece) =>
    /^\s*(\w+ )?(invariant|property|reachable|possible)\b/m.test(source.slice(originalSpan(text, piece))),
  );
  const inferred = inferTypes(resolved);
  const syntax = withBitOperators(found, inferred.typed, text, source);
  // Other files are not read here, and any name may come from them.
  if (spec.partOf || spec.declarations.some(({ kind }) => kind === "import" || kind === "include")) return syntax;
  const types = declaring.some(mayDeclareTypes) ? [] : inferred.diagnostics;
  const guessedNames = new Set(declaring.flatMap((piece) => piece.match(/[\p{L}\p{M}\d_]+/gu) ?? []));
  const isReliable = (span: Span): boolean => {
    const [name = ""] = /^[\p{L}\p{M}\d_]*/u.exec(text.text.slice(span.start, span.end)) ?? [];
    return !isInBrokenPiece(text, span) && !guessedNames.has(name);
  };
  const others = [...withoutEffectsOfBrokenCalls(diagnostics, resolved, text.broken), ...types]
    .filter(({ severity, span }) => severity === "error" && span !== undefined && isReliable(span))
    .filter((diagnostic) => (declaring.length === 0 && claims.length === 0) || !isUnknownName(diagnostic))
    .filter(({ code }) => code !== UNREADABLE_SPEC)
    .map((diagnostic) => inOriginal(text, diagnostic));
  return [...syntax, ...others];
}

/** True if other declarations may take the type of a name from this one. */
function mayDeclareTypes(piece: string): boolean {
  return /^\s*(spec|const|type|var|def|channel|atomic|procedure|func|function|fn)\b/m.test(piece);
}

/** The repaired declaration may be the one that declares such a name. */
function isUnknownName({ code }: Diagnostic): boolean {
  return ["E0203", "E0204", "E0601", "E0603", "E0630"].includes(code);
}

/** False for an expression, and for a declaration whose names no other one uses. */
function mayDeclareNames(piece: string): boolean {
  return /^\s*(spec|const|type|var|def|atomic|procedure|func|function|fn|process|channel|fair|strongly)\b/m.test(piece);
}
