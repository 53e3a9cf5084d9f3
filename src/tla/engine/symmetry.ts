import { type Diagnostic, error } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Engine, Symmetry } from "../../core/contracts/engine.js";
import { findingOn } from "../../core/contracts/finding.js";
import type { Remark } from "../../core/contracts/remark.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import type { Spec } from "../core.js";
import { isWriting, Level } from "../evaluate/index.js";
import { termAtMost } from "./behaviour.js";
import { asymmetryOf, machineOf } from "./checked-machine.js";
import { lateAccess } from "./data.js";
import { unrepeatableCall } from "./findings.js";
import type { Machine } from "./machine.js";
import type { TlaModel } from "./model.js";
import { Orbits } from "./orbits.js";
import type { State } from "./state.js";
import { variableOrderOf } from "./variable-order.js";
import { compileViewLists } from "./view.js";

/**
 * Returns the `SYMMETRY` of a model. Undefined if it has none, or if keys already stand for orbits (identity.ts).
 *
 * @param selected all claims that are checked
 * @param engineWith makes an engine whose system runs on another machine
 */
export function symmetryOf(
  { spec, machine }: TlaModel,
  selected: readonly number[],
  storedOrder: readonly number[] | undefined,
  engineWith: (machine: Machine) => Engine<State>,
): Symmetry<State> | undefined {
  const orbits = machine.options.symmetry === "trusted" || !machine.behaviour ? undefined : Orbits.of(machine);
  if (orbits === undefined || orbits.group.length === 1) return undefined;
  const verifying = (): Machine => {
    const checked = machineOf(spec, machine.heap, { ...machine.options, symmetry: "verified" });
    checked.effects.onFirstWarning = machine.effects.onWarning;
    checked.effects.onPrint = machine.effects.onPrint;
    checked.effects.onSlowdown = (slowdown) => machine.effects.onSlowdown(slowdown);
    return checked;
  };
  const variableOrder = variableOrderOf(machine, storedOrder);
  const listViews = compileViewLists(machine, orbits);
  let eager: Engine<State> | undefined;
  const refuse = (): never => {
    throw new Error("internal error: liveness of TLA+ is checked without symmetry");
  };
  return {
    types: [{ name: present(spec.symmetry).name, size: 1 }],
    permutations: orbits.group.length,
    variableOrder,
    obstacle: obstacleOf(machine, selected),
    get eager() {
      eager ??= engineWith(verifying());
      return eager;
    },
    asymmetryOf: (fault) => asymmetryOf(spec, fault),
    isReducedInFirstRelease: () => false,
    orderDependentSites: new Set(),
    representative: (state) => {
      const { values, identity } = state;
      if (identity === undefined || spec.view === undefined)
        return { ...state, values: orbits.least(values, values.slice(), variableOrder) };
      const list = identity.isOutside ? undefined : listViews?.(values);
      return { ...state, identity: { ...identity, key: list ?? orbits.leastOf(identity.key) } };
    },
    toRepresentative: refuse,
    permute: refuse,
  };
}

/** Returns the error in the value of `SYMMETRY`, if there is one. */
export function checkSymmetry(machine: Machine): Diagnostic | undefined {
  const { spec, evaluator } = machine;
  if (spec.symmetry === undefined) return undefined;
  const { name } = spec.symmetry;
  const hint = "write `Permutations(S)` for a set `S` of model values, or a union of such sets";
  termAtMost(evaluator, spec.symmetry, Level.constant, "SYMMETRY");
  return catchFault(
    () => void Orbits.of(machine),
    ({ span, message }) => error("E1201", span, `\`${name}\` cannot be the \`SYMMETRY\`: ${message}`, { hint }),
  );
}

export function symmetryFindings({ symmetry }: Spec, isBroken = false): readonly Remark[] {
  return symmetry && isBroken ? [findingOn("symmetry broken", { name: symmetry.name, span: symmetry.expr.span })] : [];
}

function obstacleOf(machine: Machine, selected: readonly number[]): string | undefined {
  const liveness = machine.claims.find(({ part }, claim) => part === "liveness" && selected.includes(claim));
  if (liveness !== undefined) return `${liveness.name} is a liveness property`;
  if (machine.spec.possible.length > 0) return "the configuration has `_POSSIBLE`";
  // The reduction evaluates the constant definitions again, after their files may have changed.
  if (isWriting(machine.spec) && lateAccess(machine.spec) !== undefined) return "the spec reads and writes files";
  const call = unrepeatableCall(machine);
  return call && `the search evaluates \`${call.target.name}\``;
}
