import { isStackOverflow } from "../../base/limits.js";
import type { Span } from "../../base/source.js";
import { tooLarge, Unsupported } from "./unsupported-error.js";

export { Unsupported };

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

/** The construct of a lowering that has exceeded its counted limits. */
export const TOO_LARGE = "a spec that is so large when it is unrolled";
