/** Runs an asynchronous task in turns. A turn ends when the task awaits `pause`, or returns. */
export class Turns {
  hasBegun = false;
  isOver = false;
  #resume: () => void;
  #endTurn: (outcome?: Promise<void>) => void = () => {};

  constructor(task: (pause: () => Promise<void>) => Promise<void>) {
    const pause = (): Promise<void> =>
      new Promise((resume) => {
        this.#resume = resume;
        this.#endTurn();
      });
    this.#resume = () => {
      this.hasBegun = true;
      const outcome = task(pause);
      const end = (): void => {
        this.isOver = true;
        this.#endTurn(outcome);
      };
      outcome.then(end, end);
    };
  }

  get isRunning(): boolean {
    return this.hasBegun && !this.isOver;
  }

  /** Gives a running task all the turns that it needs to return. */
  async finish(): Promise<void> {
    while (this.isRunning) await this.take();
  }

  /** Requires a task that is not over. Rejects if the task does. */
  take(): Promise<void> {
    return new Promise((endTurn) => {
      this.#endTurn = endTurn;
      this.#resume();
    });
  }
}
