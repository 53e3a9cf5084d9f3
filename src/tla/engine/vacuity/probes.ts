import { present } from "../../../core/base/present.js";
import { hasArm } from "../../../core/contracts/arms.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import type { Machine, Predicate } from "../machine.js";
import type { Premise } from "./requirements.js";

/*
 * Finds out which premises of claims a search meets. Each has a bit after those of the arms (core/contracts/arms.ts),
 * so that workers, checkpoints and cluster jobs join them. A probe runs only until its premise is met, and only once
 * the outer ones are.
 */

export function armOf(premise: Premise, { firstPremiseArm }: Machine): number {
  return firstPremiseArm + premise.index;
}

/** After this many evaluations that meet no new premise, the probes are merged into the claim. */
const FIRST_PATIENCE = 64;

/** Like `Machine.claim`, for the states and steps of a search. An item loses its probes once all premises are met. */
export function probedClaims(machine: Machine, claims: readonly number[]): readonly Predicate[] {
  const codes = claims.map((claim, at) =>
    probedClaim(machine, claim, () => {
      codes[at] = machine.claim(claim);
    }),
  );
  return codes;
}

function probedClaim(machine: Machine, claim: number, onAllMet: () => void): Predicate {
  const code = machine.claim(claim);
  const { name, part } = present(machine.claims[claim]);
  const probes = new Probes(machine, claim, part === "step");
  const { open } = probes;
  if (open.size === 0) return code;
  const { wideSets } = machine.evaluator;
  let merged: Predicate | undefined;
  let patience = FIRST_PATIENCE;
  let idleRuns = 0;
  return () => {
    if (open.size === 0 || wideSets.draws !== undefined) return code();
    if (merged !== undefined && resultOrFault(merged) === true) return true;
    if (!code()) return false;
    if (probes.run()) {
      merged = undefined;
      idleRuns = 0;
      if (open.size === 0) onAllMet();
    } else if (++idleRuns === patience) {
      merged = machine.predicate(machine.requirements.forbidding(claim, new Set(open.keys())), name);
      patience *= 2;
    }
    return true;
  };
}

/** Returns a predicate that probes a state for claims about steps, and is true. Undefined if they need none. */
export function stateProbesOf(machine: Machine, claims: readonly number[]): Predicate | undefined {
  const all = claims.map((claim) => new Probes(machine, claim, false)).filter(({ open }) => open.size > 0);
  if (all.length === 0) return undefined;
  const { wideSets } = machine.evaluator;
  return () => {
    machine.effects.isWarningAnError = true;
    try {
      for (const probes of all) if (probes.open.size > 0 && wideSets.draws === undefined) probes.run();
    } finally {
      machine.effects.isWarningAnError = false;
    }
    return true;
  };
}

class Probes {
  /** The premises that are not met and wait for no other, with their probes. */
  readonly open = new Map<Premise, Predicate>();
  readonly #premises: readonly Premise[];

  constructor(
    private readonly machine: Machine,
    private readonly claim: number,
    isOfStep: boolean,
  ) {
    this.#premises = machine.requirements.premises.filter((each) => each.claim === claim && each.isOfStep === isOfStep);
    this.#openAfter(undefined);
  }

  /** Returns true if another premise is met. */
  run(): boolean {
    const { arms } = this.machine.evaluator;
    let isAnyMet = false;
    for (const [premise, isUnmet] of this.open) {
      const arm = armOf(premise, this.machine);
      // Under `SYMMETRY`, it has an error if a permuted state meets the premise.
      if (!hasArm(arms.taken, arm) && resultOrFault(isUnmet) === true) continue;
      arms.take([arm]);
      this.open.delete(premise);
      this.#openAfter(premise);
      isAnyMet = true;
    }
    return isAnyMet;
  }

  #openAfter(met: Premise | undefined): void {
    const { name } = present(this.machine.claims[this.claim]);
    for (const premise of this.#premises)
      if (premise.awaited === met) this.open.set(premise, this.machine.predicate(premise.probe, name));
  }
}
