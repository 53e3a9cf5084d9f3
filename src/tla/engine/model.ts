import { defaultEntriesOf } from "../../core/base/default-config.js";
import type { ClaimOutline, Outline, TlaOutline } from "../../core/contracts/outline.js";
import { type Remark, remarkOn } from "../../core/contracts/remark.js";
import type { NamedValue } from "../../core/contracts/result.js";
import type { Spec, SpecInput } from "../core.js";
import { datumOf } from "./explain/parts.js";
import type { Machine } from "./machine.js";

/** A TLA+ module with its configuration. Its assumptions are true. */
export interface TlaModel extends Outline {
  readonly spec: Spec;
  /** The spec as it is written, if `spec` lacks its bounds on the time. */
  readonly timedSpec?: Spec;
  /** That of the reference engine, on a heap of its own. Another thread needs `spec.input` and `machine.options`. */
  readonly machine: Machine;
  /** Those that have a finite value other than the model value of their own name. */
  readonly constants: readonly NamedValue[];
  /** The findings about its files, which every check reports. */
  readonly fileFindings: readonly Remark[];
  readonly tla: TlaOutline & { readonly moduleRemarks: readonly Remark[] };
  /** See `CompileTlaOptions`. */
  readonly listSiblings?: (() => readonly SpecInput["config"][]) | undefined;
}

export function modelOf(
  machine: Machine,
  fileFindings: readonly Remark[] = [],
  constants = constantsOf(machine),
): Omit<TlaModel, "language"> {
  const { spec, behaviour, claims, checksDeadlock } = machine;
  return {
    name: spec.name,
    source: spec.source,
    spec,
    machine,
    fileFindings,
    ...((spec.isCorrected || spec.hasOverrides) && { isCorrected: true }),
    chosen: undefined,
    constants,
    claims: claims.map(({ kind, part, name, doc, span }): ClaimOutline => {
      const definition = spec.names.get(name);
      const formula = definition?.kind === "definition" ? definition.body.span : span;
      return { kind, name, doc, span, predicate: part === "liveness" ? { span: formula } : undefined };
    }),
    constraints: behaviour === undefined ? [] : [...spec.constraints, ...spec.actionConstraints],
    sites: [],
    isDeadlockAllowed: behaviour === undefined || !checksDeadlock,
    tla: {
      configText: spec.input.config.text,
      defaultConfig: defaultEntriesOf(spec.input.config),
      postconditions: spec.postconditions.map(({ name }) => name),
      hasOnlyAssumptions: behaviour === undefined,
      pluscal: spec.pluscal.length > 0 ? spec.pluscal : undefined,
      moduleRemarks: spec.moduleNotes.map(({ code, span, message }) => remarkOn(code, { claims: [], span, message })),
      hasOverrides: spec.hasOverrides,
      followsTlc: machine.options.staysInConstraints === true,
    },
  };
}

function constantsOf({ spec, evaluator }: Machine): readonly NamedValue[] {
  return spec.constants.flatMap((target) => {
    const { name, arity, span } = target;
    const value = arity > 0 ? undefined : datumOf(evaluator, evaluator.term({ kind: "call", target, args: [], span }));
    const isOwnName = typeof value === "object" && value !== null && "variant" in value && value.variant === name;
    return value === undefined || isOwnName ? [] : [{ name, value }];
  });
}
