import type { StageWork } from "./result.js";
import { SECOND, workDone } from "./work.js";

/** A method of deciding claims. It keeps what it has learnt from one turn to the next. */
export interface Stage {
  readonly name: string;
  /** The budget of its first turn, in seconds of work. Each further turn has twice that of the one before. */
  readonly seconds: number;
  readonly maxTurns: number;
  /** False if a turn would change nothing at present. */
  isDue?(): boolean;
  run(seconds: number): void | Promise<void>;
}

/** Gives turns to stages in rounds, and records their work. */
export class Schedule {
  readonly #accounts = new Map<Stage, StageWork>();

  /** In the order of the first turns. */
  get work(): readonly StageWork[] {
    return [...this.#accounts.values()];
  }

  /** Ends as soon as nothing is open, or after a round in which no stage was due. */
  async run(stages: readonly Stage[], isOpen: () => boolean): Promise<void> {
    for (let hasRun = true; hasRun;) {
      hasRun = false;
      for (const stage of stages) {
        if (!isOpen()) return;
        const { turns, work } = this.#accounts.get(stage) ?? { turns: 0, work: 0 };
        if (turns === stage.maxTurns || stage.isDue?.() === false) continue;
        hasRun = true;
        const start = workDone();
        try {
          await stage.run(stage.seconds * 2 ** turns);
        } finally {
          const spent = Math.ceil((1000 * (workDone() - start)) / SECOND);
          this.#accounts.set(stage, { name: stage.name, turns: turns + 1, work: work + spent });
        }
      }
    }
  }
}
