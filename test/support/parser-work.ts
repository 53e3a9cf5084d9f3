import { pexprs } from "ohm-js";

/** An internal of ohm-js 17.5.0. It is called for each application of a rule, and adds no frame to deep recursion. */
const application = pexprs.Apply.prototype as object as { toMemoKey(): string };

/** Calls `run`, and counts how often Ohm's parser looks up or stores the result of a rule. */
export function withParserWork<T>(run: () => T): readonly [result: T, work: number] {
  const { toMemoKey } = application;
  let work = 0;
  application.toMemoKey = function () {
    work += 1;
    return toMemoKey.call(this);
  };
  try {
    return [run(), work];
  } finally {
    application.toMemoKey = toMemoKey;
  }
}
