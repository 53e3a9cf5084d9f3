import type { Engine } from "../../core/contracts/engine.js";
import type { StateList, StepVisitor } from "../../core/contracts/transition-system.js";
import { lateAccess } from "../engine/data.js";
import { effectsInSearch } from "../engine/findings.js";
import { Machine } from "../engine/machine.js";
import { load, type State } from "../engine/state.js";
import { TlaSystem } from "../engine/system.js";
import { isSampled, memoCheck } from "../packed/memo-check.js";
import { StateRows } from "./state-rows.js";

type Claims = Pick<Engine<State>, "invariants" | "stepInvariants">;

/** See `Engine.orderedSystem`. The spec must have no effect other than printing. */
export class OrderedSystem extends TlaSystem {
  readonly isMemoised: boolean;
  hasWrongMemo = false;
  readonly machine: Machine;
  readonly #agrees: ((number: number) => boolean) | undefined;
  #expanded = 0;

  constructor(plain: Machine, { invariants, stepInvariants }: Claims, isUnmemoised: boolean) {
    const mayMemoise = !isUnmemoised && effectsInSearch(plain).length === 0 && lateAccess(plain.spec) === undefined;
    const machine = mayMemoise ? memoising(plain) : plain;
    super(machine, invariants, stepInvariants);
    this.isMemoised = mayMemoise;
    this.machine = machine;
    this.#agrees = mayMemoise ? memoCheck(machine, invariants, stepInvariants) : undefined;
  }

  createList(): StateList<State> {
    return new StateRows(this.machine.spec.variables.length);
  }

  override successors(state: State, visitor: StepVisitor<State>): void {
    const number = this.#expanded++;
    if (this.#agrees !== undefined && isSampled(number)) {
      load(this.machine, state);
      this.hasWrongMemo ||= !this.#agrees(number);
    }
    super.successors(state, visitor);
  }
}

function memoising({ spec, heap, options, effects }: Machine): Machine {
  const machine = new Machine(spec, heap, { ...options, memoises: true });
  machine.effects.onFirstWarning = effects.onWarning;
  return machine;
}
