import type { ReductionUsed } from "../../core/contracts/reduction.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";

/** Returns the lines of a report about the option `reduce`. */
export function formatReduction({ locals, channels, mayHaveLongTraces, unreduced }: ReductionUsed): string {
  if (unreduced !== undefined) return `--reduce has no effect, ${sanitize(unreduced)}.`;
  const sentences = [
    locals.length > 0 && `States that differ only in old values of ${joinWords(namesOf(locals))} count as one.`,
    channels && `Steps that share only ${joinWords(namesOf(channels))} are not tried in every order.`,
    mayHaveLongTraces && "Shorter traces may exist.",
  ];
  return sentences.filter(Boolean).join("\n");
}

/** Returns the advice to use a reduction. */
export function formatReductionHint({ locals, channels }: ReductionUsed, remedy: string): string {
  if (channels !== undefined)
    return `Steps that share only ${joinWords(namesOf(channels))} need not be tried in every order. Try ${remedy}.`;
  const names = namesOf(locals);
  const keep = names.length === 1 ? "keeps a value that is" : "keep values that are";
  return `${joinWords(names)} ${keep} never read again. Try ${remedy}.`;
}

/** Returns the names without that of the process: `t`, or `rpc.t` in a procedure. */
function namesOf(locals: readonly string[]): string[] {
  return [...new Set(locals.map((name) => `\`${sanitize(name.slice(name.indexOf(".") + 1))}\``))];
}
