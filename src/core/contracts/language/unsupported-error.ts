import type { Span } from "../../base/source.js";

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
