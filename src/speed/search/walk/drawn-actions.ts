import { ALL_ACTIONS, ANY_ACTION, type Draws } from "../../../core/contracts/draws.js";

/** Runs an instance. Returns false if the visitor stopped. */
type RunInstance = (instance: number) => boolean;

/** Selects the instances of actions that run in a step of a walk. */
export class DrawnActions {
  readonly #count: number;
  readonly #narrow: number[] = [];
  /** The instances into which `\E` over a wide set has split an action. Only one enabled instance of each runs. */
  readonly #wide = new Map<number, number[]>();

  /** @param groups for each instance, a number for its wide action, or -1 */
  constructor(groups: readonly number[]) {
    this.#count = groups.length;
    for (const [at, group] of groups.entries())
      (group >= 0 ? this.#wide.getOrInsert(group, []) : this.#narrow).push(at);
  }

  /** True if all instances run. */
  areAllRun({ action }: Draws): boolean {
    return action === ALL_ACTIONS && this.#wide.size === 0;
  }

  /** `run` has to add each branch to `draws.successors`. */
  each(draws: Draws, run: RunInstance): boolean {
    if (draws.action === ANY_ACTION) return this.#untilEnabled(draws, run);
    if (draws.action !== ALL_ACTIONS) return run(draws.action);
    for (const instance of this.#narrow) if (!run(instance)) return false;
    for (const group of this.#wide.values()) {
      draws.resetActions();
      if (!this.#untilEnabled(draws, run, group)) return false;
    }
    return true;
  }

  #untilEnabled(draws: Draws, run: RunInstance, group?: readonly number[]): boolean {
    const count = group?.length ?? this.#count;
    const { successors } = draws;
    for (let at = draws.nextAction(count); at >= 0; at = draws.nextAction(count)) {
      if (!run(group?.[at] ?? at)) return false;
      if (draws.successors === successors) continue;
      if (group === undefined) draws.action = at;
      break;
    }
    return true;
  }
}
