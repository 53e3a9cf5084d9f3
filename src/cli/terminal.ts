import { coloured, plain, type Style } from "../core/report/style.js";
import { onNewCommand } from "../node/watch/command-state.js";

let hasOutput = false;
onNewCommand(() => {
  hasOutput = false;
});

export function hasWritten(): boolean {
  return hasOutput;
}

/** Writes to standard output. The stream buffers what a slow reader has not read. */
export function writeOut(text: string): void {
  hasOutput = true;
  process.stdout.write(text);
}

export function writeError(text: string): void {
  process.stderr.write(text);
}

/** Returns a style with colours for a terminal, unless `NO_COLOR` is set (no-color.org) or the terminal has none. */
export function styleFor(stream: NodeJS.WriteStream): Style {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env;
  if (NO_COLOR !== undefined && NO_COLOR !== "") return plain;
  if (FORCE_COLOR !== undefined && FORCE_COLOR !== "" && FORCE_COLOR !== "0") return coloured;
  return stream.isTTY && TERM !== "dumb" ? coloured : plain;
}
