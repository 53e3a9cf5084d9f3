import type { Messages } from "./messages.js";

/** The lines of `Print`. A search that starts again in the same order does not repeat them. */
export class UserOutput {
  /** The lines for `-userFile`. */
  readonly kept: string[] = [];
  #printed = 0;
  #position = 0;

  constructor(
    private readonly out: Messages,
    private readonly isForFile: boolean,
  ) {}

  print(text: string): void {
    if (this.#position++ < this.#printed) return;
    this.#printed += 1;
    if (this.isForFile) this.kept.push(`${text}\n`);
    else this.out.line(text);
  }

  /** Returns a function to call before all that follows this point is evaluated again. */
  mark(): () => void {
    const position = this.#position;
    return () => {
      this.#position = position;
    };
  }
}
