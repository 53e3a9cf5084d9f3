import type { CallError } from "../core/base/call-error.js";
import type { ClaimOutline, Outline } from "../core/contracts/outline.js";
import type { Language } from "../speed/language.js";
import type { Named, Spec } from "./core.js";

/** Returns the outline of a spec whose data does not fit into memory. It evaluates nothing. */
export function unreadModel(spec: Spec, dataError: CallError): Outline {
  const refuse = (): never => {
    throw dataError;
  };
  const claimsOf = (kind: ClaimOutline["kind"], named: readonly Named[]): ClaimOutline[] =>
    named.map(({ name, doc, span }) => ({ kind, name, doc, span, predicate: undefined }));
  const language: Language = {
    name: "tla",
    engine: refuse,
    compile: refuse,
    reduce: () => undefined,
    doubts: [],
    instance: () => ({ given: {} }),
    unbounded: () => [],
    comparisons: () => [],
    stepTerms: refuse,
  };
  return {
    language,
    tla: { dataError },
    name: spec.name,
    source: spec.source,
    chosen: undefined,
    constants: [],
    claims: [...claimsOf("invariant", spec.invariants), ...claimsOf("property", spec.properties)],
    constraints: [],
    sites: [],
    isDeadlockAllowed: !spec.checksDeadlock,
  };
}
