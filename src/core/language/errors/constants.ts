import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";

/* E04xx: constants and bounds whose values are known. */

/** `written`: the text of the range, if its bounds are more than two numbers. */
export function emptyRange(span: Span, low: number, high: number, written: string | undefined): Diagnostic {
  const range =
    written === undefined
      ? `the range ${low}..${high}`
      : `with these constants \`${written}\` is ${low}..${high}, which`;
  return error("E0401", span, `${range} is empty: its first number is greater than its last`, {
    hint:
      written === undefined
        ? `did you mean \`${high}..${low}\`?`
        : "widen the range. If you change the constants instead, the real system must never run with these values",
  });
}

/** `part`: the quoted name or expression. */
export function boundNotConstant(span: Span, part: string): Diagnostic {
  return error("E0402", span, `a bound can only use constants, and ${part} is not constant`, {
    hint: "write the widest bound that can occur, and claim the narrower one in an invariant",
  });
}

export function boundCycle(span: Span, bound: string): Diagnostic {
  return error("E0406", span, `with these values, a bound depends on itself: ${bound} needs its own type`, {
    hint: "give the constants in it values and declared types that do not use this type",
  });
}

export function boundTooLarge(span: Span): Diagnostic {
  return error("E0403", span, "this bound is too large: integers are exact up to ±2^53");
}

export function boundDivision(span: Span, operator: "div" | "mod", value: number): Diagnostic {
  return error("E0404", span, `the right side of \`${operator}\` must be greater than 0, but is ${value}`);
}

export function countTooSmall(span: Span, what: string, value: number, least = 1): Diagnostic {
  return error("E0405", span, `${what} must be at least ${least}, but is ${value}`);
}

export function channelWithoutBuffer(span: Span): Diagnostic {
  return {
    ...countTooSmall(span, "the `max` of a channel", 0),
    hint:
      "for a rendezvous, give each sender its own mailbox with `max 1`, and let it wait until its message is taken: " +
      "`send m to c[i]  sent: when c[i] == []`",
  };
}

export function constantCycle(span: Span, names: readonly string[]): Diagnostic {
  const cycle = names.map((name) => `\`${name}\``).join(" → ");
  return error("E0406", span, `with these values, the constants depend on each other: ${cycle}`);
}

/** The first word of the declaration after `0..`, in a file that might import it as a name. */
export function keywordAsBound(span: Span, word: string): Diagnostic {
  return error("E0204", span, `\`${word}\` is the upper bound of a range here, but it is not declared`, {
    hint: "if the range has no upper bound, put it in parentheses: `(0..)`",
  });
}
