import type { PlusCalUsed } from "../../../core/base/pluscal.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";

/** @param isSampled true for random runs, which show of no version that it holds */
export function listUncheckedAlgorithms(pluscal: readonly PlusCalUsed[] = [], isSampled = false): string[] {
  const unchecked = pluscal.filter(({ checked, verdicts }) => checked === "file" && verdicts === undefined);
  return [
    ...formatBothVerdicts(
      pluscal.filter(({ verdicts }) => verdicts),
      isSampled,
    ),
    ...unchecked.map(formatUncheckedAlgorithm),
  ];
}

export const VERDICTS = { holds: "holds", fails: "fails", incomplete: "is undecided" } as const;

function formatBothVerdicts(used: readonly PlusCalUsed[], isSampled: boolean): string[] {
  const { verdicts, checked } = used[0] ?? {};
  if (verdicts === undefined) return [];
  const { algorithm, file } = verdicts;
  const head = `The algorithm in ${joinWords(used.map((each) => sanitize(each.file)))}`;
  const words = isSampled ? { ...VERDICTS, holds: "passes these runs" } : VERDICTS;
  if (algorithm !== file) return [`${head} ${words[algorithm]}; its translation differs, and ${words[file]}.`];
  const both = { holds: isSampled ? "pass these runs" : "hold", fails: "fail", incomplete: "are undecided" }[file];
  const shown = file === "fails" && checked === "file" ? " The trace is that of the translation." : "";
  return [`${head} and its translation differ, and both ${both}.${shown}`];
}

function formatUncheckedAlgorithm({ file, translation, error }: PlusCalUsed): string {
  if (translation === "missing")
    return `The algorithm in ${sanitize(file)} was not checked${error === undefined ? "" : `: ${sanitize(error)}`}.`;
  const differs = translation === "not compared" ? "may differ" : "differs";
  const reason = error === undefined ? "" : ` The algorithm cannot be checked: ${sanitize(error)}.`;
  return `Checked the translation in ${sanitize(file)}, which ${differs} from the algorithm.${reason}`;
}
