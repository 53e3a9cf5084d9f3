import type { FaultKind } from "../../core/contracts/transition-system.js";

/** An error of the spec in an operation on values. The evaluator adds the place. */
export class ValueError extends Error {
  constructor(
    readonly kind: FaultKind,
    message: string,
    readonly hint?: string,
  ) {
    super(message);
    this.name = "ValueError";
  }
}

export const SMALLER_CONSTANTS = "check the spec with smaller constants, which can miss a bug that needs larger ones";

/** A finite value exceeds a limit of Everystep. See `Fault.isAtLimit`. */
export class TooLargeValue extends ValueError {
  constructor(message: string, hint?: string) {
    super("limit", message, hint);
  }
}
