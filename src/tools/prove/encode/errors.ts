import { type Cause, withCause } from "../../../core/base/cause.js";
import type { Source, Span } from "../../../core/base/source.js";
import { Unencodable } from "./system.js";

/** Refuses a construct. The innermost `locate` around the call adds the place. */
export function refuse(construct: string, hint?: string, cause?: Cause): never {
  const message = `\`prove\` cannot encode ${construct}`;
  throw new Unencodable(
    withCause({ code: "E1301", severity: "error", message, notes: [], ...(hint && { hint }) }, cause),
  );
}

/** The start of a phrase, and the cause by which a proof of TLA+ restates it. */
export type Construct = string | { readonly text: string; readonly cause: Cause };

export const SIZE: Construct = { text: "the size of", cause: "size of unlisted set" };
export const FOLD: Construct = { text: "a `fold` or a sum over", cause: "fold of unlisted set" };

export function refuseUnlisted(
  construct: Construct,
  hint = "use `forall` or `exists`, keep the result in a variable, or give the elements a small type of fixed size",
): never {
  const { text, cause } =
    typeof construct === "string" ? ({ text: construct, cause: "unlisted set" } as const) : construct;
  return refuse(`${text} a set whose elements cannot be listed`, hint, cause);
}

export function refuseOrder(): never {
  return refuse(
    "the order of the messages in an unordered mailbox without `max`",
    "use `forall`, `exists`, `range(c)`, `c == []` or `sum(1 for pattern in c)`. " +
      "If you give the channel a `max`, real senders must wait while the mailbox is full",
  );
}

export function refuseTooLarge(): never {
  const hint = "use smaller constants; the proof then says nothing about larger ones";
  return refuse("this, because its formula is too large", hint);
}

export function locate<T>(span: Span, source: Source, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof Unencodable) || error.diagnostic.span !== undefined) throw error;
    throw new Unencodable({ ...error.diagnostic, span, source });
  }
}
