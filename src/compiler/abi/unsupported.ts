import { isStackOverflow } from "../../limits.js";
import type { Span } from "../../source.js";

/** Thrown if the compiler does not support a construct of a model. `construct` is a phrase for messages. */
export class Unsupported extends Error {
  constructor(
    readonly construct: string,
    readonly span: Span | undefined,
  ) {
    super(`the compiled engine does not support ${construct}`);
    this.name = "Unsupported";
  }
}

export function tooLarge(): Unsupported {
  return new Unsupported("an expression or a step of this size", undefined);
}

/** Returns the error if it says that the compiler does not take the model. An engine may have lower size limits. */
export function asUnsupported(error: unknown): Unsupported | undefined {
  if (error instanceof Unsupported) return error;
  const isTooLarge =
    isStackOverflow(error) ||
    (error instanceof WebAssembly.CompileError && /too large|too big|too many|exceeds/.test(error.message));
  return isTooLarge ? tooLarge() : undefined;
}

/** Runs the body, and adds the span to an `Unsupported` error that has none. */
export function withSpan<T>(span: Span, body: () => T): T {
  try {
    return body();
  } catch (error) {
    if (error instanceof Unsupported && error.span === undefined) throw new Unsupported(error.construct, span);
    throw error;
  }
}
