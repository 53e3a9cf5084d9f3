/* The sentences about values of `--every` that have no initial state, or may have none. */

import { sanitize } from "../../../core/report/printable-text.js";
import { currentLanguage } from "../../../core/report/values.js";
import type { NoInitialState } from "../result.js";
import { formatValues } from "./verdicts.js";

export function explainNoInitialState({ values, assume }: NoInitialState): string[] {
  const places = values.map((each) => `for ${formatValues(each)}`).join(", nor ");
  const [keyword, start] =
    currentLanguage() === "tla" ? ["ASSUME", "`Init`"] : ["assume", "the initial values or `init`"];
  const exclusion = assume === undefined ? `an \`${keyword}\`` : `\`${keyword} ${sanitize(assume)}\``;
  return [
    `There is no initial state ${places}.`,
    `Any claim is true for such values. Correct ${start}.`,
    `If the real system never runs with them, add ${exclusion}.`,
  ];
}
