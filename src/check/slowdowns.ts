import type { CheckNote, Slowdown } from "../engine/note.js";

/** Collects what costs a check its speed, its workers or its disk. Reports the first of each name at once. */
export class Slowdowns {
  readonly notes: CheckNote[] = [];

  constructor(private readonly onSlowdown: ((note: CheckNote) => void) | undefined) {}

  readonly add = ({ name, message, span = { start: 0, end: 0 } }: Slowdown): void => {
    if (this.notes.some((note) => note.name === name)) return;
    const note = { kind: "search slowed", name, message, span } as const;
    this.notes.push(note);
    this.onSlowdown?.(note);
  };
}
