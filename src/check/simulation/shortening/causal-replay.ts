import type { Message, Move, Moves } from "./moves.js";

/*
 * Replays the moves of a run after others were left out. Without the first `Timeout`, the second sends `Vote(1)`
 * instead of `Vote(2)`. The move that received `Vote(2)` then receives `Vote(1)`, and the one that received the old
 * `Vote(1)` is left out too.
 */

export class CausalReplay<S> {
  readonly #moves: Moves<S>;
  readonly #isStrict: boolean;
  /** For each message that the run sends, those that the replay has sent in its place. */
  readonly #renamed = new Map<string, string[]>();

  /**
   * @param kept the number of moves at the start of the run that stay
   * @param isStrict false to make a move also with another message, or at another label
   */
  constructor(moves: Moves<S>, run: readonly Move<S>[], kept: number, isStrict: boolean) {
    this.#moves = moves;
    this.#isStrict = isStrict;
    for (const [at, move] of run.entries())
      for (const { text } of move.sent()) this.#renamed.getOrInsertComputed(text, () => (at < kept ? [text] : []));
  }

  /** Returns the enabled move that is most like `wanted`, if there is any. */
  follow(wanted: Move<S>, state: S): Move<S> | undefined {
    const messages = wanted.taken.flatMap((text) => this.#renamed.get(text) ?? text);
    const isCaused = this.#isStrict && wanted.taken.some((text) => this.#renamed.has(text));
    if (isCaused && messages.length === 0) return undefined;
    const countTaken = ({ taken }: Move<S>): number => taken.filter((text) => messages.includes(text)).length;
    const [best] = this.#moves
      .like(wanted, state, this.#isStrict ? messages : undefined)
      .filter((move) => !this.#isStrict || move.step.from === wanted.step.from)
      .filter((move) => !isCaused || countTaken(move) > 0)
      .map((move) => ({ move, taken: countTaken(move), distance: distanceOf(move, wanted) }))
      .sort((one, other) => other.taken - one.taken || one.distance - other.distance);
    if (best !== undefined) this.#rename(wanted.sent(), best.move.sent());
    return best?.move;
  }

  /** Pairs the messages to each mailbox in their order. */
  #rename(old: readonly Message[], sent: readonly Message[]): void {
    const left = [...sent];
    for (const { mailbox, text } of old) {
      const at = left.findIndex((message) => message.mailbox === mailbox);
      const paired = at < 0 ? [] : left.splice(at, 1).map((message) => message.text);
      this.#renamed.set(text, [...new Set([...(this.#renamed.get(text) ?? []), ...paired])]);
    }
  }
}

function distanceOf<S>({ choices, rank }: Move<S>, wanted: Move<S>): number {
  const same = choices.filter((choice, at) => choice === wanted.choices[at]).length;
  return Math.max(choices.length, wanted.choices.length) - same + (rank === wanted.rank ? 0 : 1 / 2);
}
