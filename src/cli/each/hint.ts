import { quoteForShell } from "../../core/base/advised-command.js";
import type { Combination } from "../../core/contracts/language/combinations.js";

/* TLA+ has no types, so `--const N=1..4` makes N a set, and an error comes late or never. This hint comes at once. */

const SET_OF_NUMBERS = /^(-?\d+\s*\.\.\s*-?\d+|\{[-\d\s]+(,[-\d\s]+)+\})$/;

/** `texts`: the modules and the configuration, in which `N = 3`, `1..N` or `N \in Nat` shows that N is a number. */
export function hintAtEach(constants: Combination, texts: readonly string[]): string[] {
  return Object.entries(constants).flatMap(([name, value]) => {
    const before = String.raw`\b${name}\s*([=<>+*-]+\s*\d+\b(?!\s*\.\.)|\\in\s*(Nat|Int)\b)`;
    const asNumber = new RegExp(String.raw`${before}|(\.\.|\s[<>]=?)\s*${name}\b(?![[.])`);
    if (!SET_OF_NUMBERS.test(value) || !texts.some((text) => asNumber.test(text))) return [];
    const advice = `To check each value, write \`--each ${quoteForShell(`${name}=${value}`)}\``;
    return `hint: \`${name}\` seems to be a number, but \`--const\` makes it a set. ${advice}`;
  });
}
