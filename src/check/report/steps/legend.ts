import type { Trace } from "../../../core/contracts/result.js";
import { formatKnown, formatLabels } from "../../../core/report/step.js";

/** Explains the notation of steps that `memory` splits. Its examples are the first that the printed `lines` have. */
export function formatLegend(shown: readonly { readonly trace?: Trace | undefined }[], lines: readonly string[]) {
  const steps = shown.flatMap(({ trace }) => trace?.states.flatMap(({ step }) => step ?? []) ?? []);
  const findPrinted = (texts: string[]) =>
    [...new Set(texts)].find((text) => lines.some((line) => line.includes(text)));
  const part = findPrinted(steps.filter(({ isUnfinished }) => isUnfinished).map(formatLabels));
  const known = findPrinted(steps.flatMap(formatKnown));
  return [
    ...(part ? [`\`${part}\`: that statement is not finished, because each shared read or write is a step.`] : []),
    ...(known ? [`\`${known}\`: no other process writes this, so reading it takes no step.`] : []),
  ];
}
