/* Under `--watch`, one thread runs a command many times. A variable that belongs to one run of it registers here. */

const resets: (() => void)[] = [];

export function onNewCommand(reset: () => void): void {
  resets.push(reset);
}

export function forgetCommand(): void {
  for (const reset of resets) reset();
}
