const UNITS = ["", "k", "m", "g", "t"];

/** The bytes of an amount and the letter of its unit, such as `1.5` and `g`. Without a letter, the amount is bytes. */
export function bytesOf(amount: string, unit: string): number {
  return Math.floor(Number(amount) * 1024 ** UNITS.indexOf(unit.toLowerCase()));
}
