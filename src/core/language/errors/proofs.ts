import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";

/** Proofs of TLA+ use this code too. */
export const CANNOT_VARY = "E1310";

/* E131x: constants that a proof cannot leave symbolic. */

const FIXED_SIZE = "or prove the claim for fixed constants";

/** `candidates`: the names of the spec's constants that are integers or sets. */
export function cannotVary(span: Span, name: string, candidates: readonly string[]): Diagnostic {
  const names = candidates.map((each) => `\`${each}\``).join(", ");
  return error(
    CANNOT_VARY,
    span,
    `a proof for every \`${name}\` needs an integer constant or a constant set of that name`,
    {
      hint: names === "" ? "the spec has no such constants" : `the spec has ${names}`,
    },
  );
}

export function setWithoutFiniteType(span: Span, name: string): Diagnostic {
  return error(CANNOT_VARY, span, `a proof for every set \`${name}\` needs a declared type with finitely many values`, {
    hint: `say which elements it can have: \`const ${name}: set of 1..N = …\``,
  });
}

export function membersDependOnSet(span: Span, sets: readonly string[]): Diagnostic {
  return error("E1313", span, `a proof for every ${sets.join(", ")} needs the same processes for every set`, {
    hint: "declare a process for each value of the type, and begin its first step with `if p not in … { goto done }`",
  });
}

export function refinedSpecUsesSet(span: Span, sets: readonly string[]): Diagnostic {
  return error("E1313", span, `a proof for every ${sets.join(", ")} cannot vary a constant of a refined spec`, {
    hint: `make it a variable of the refined spec and map it, ${FIXED_SIZE}`,
  });
}

export function boundNotArithmetic(span: Span, every: readonly string[]): Diagnostic {
  return error("E1311", span, `a proof for every ${every.join(", ")} cannot use this expression in a bound`, {
    hint: `use sums, products, minima, maxima and division by a fixed number, ${FIXED_SIZE}`,
  });
}

export function boundInProgressBlock(span: Span, every: readonly string[]): Diagnostic {
  return error(
    "E1311",
    span,
    `this bound of a type in a \`progress\` block may exclude values of ${every.join(", ")}`,
    {
      hint: "declare the type outside the block; the proof then covers only the values for which it is not empty",
    },
  );
}

export function typesDependOnValue(span: Span): Diagnostic {
  return error("E1312", span, "the types that meet here may not agree for every value of the constants", {
    hint: `write the same bounds in both types, ${FIXED_SIZE}`,
  });
}

/** Rewords an error about two types that differ only in their symbolic bounds: it would print equal numbers. */
export function asErrorOfProof(found: Diagnostic): Diagnostic {
  if (found.code === "E0508")
    return { ...found, message: `${found.message}. With --every, an inner loop may be empty` };
  if (found.code.startsWith("E131") || found.span === undefined) return found;
  return { ...found, ...typesDependOnValue(found.span) };
}

export function meaningDependsOnValue(span: Span, every: readonly string[]): Diagnostic {
  return error("E1312", span, `this part of the spec is not compiled in the same way for every ${every.join(", ")}`, {
    hint: "prove the claim for fixed constants",
  });
}
