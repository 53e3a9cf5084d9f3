import type { PlusCalUsed } from "../../base/pluscal.js";
import { joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";

export function listUncheckedAlgorithms(pluscal: readonly PlusCalUsed[] = []): string[] {
  const unchecked = pluscal.filter(({ checked, verdicts }) => checked === "file" && verdicts === undefined);
  return [
    ...formatBothVerdicts(pluscal.filter(({ verdicts }) => verdicts)),
    ...unchecked.map(formatUncheckedAlgorithm),
  ];
}

export const VERDICTS = { holds: "holds", fails: "fails", incomplete: "is undecided" } as const;

function formatBothVerdicts(used: readonly PlusCalUsed[]): string[] {
  const { verdicts, checked } = used[0] ?? {};
  if (verdicts === undefined) return [];
  const { algorithm, file } = verdicts;
  const head = `The algorithm in ${joinWords(used.map((each) => sanitize(each.file)))}`;
  if (algorithm !== file) return [`${head} ${VERDICTS[algorithm]}; its translation differs, and ${VERDICTS[file]}.`];
  const both = { holds: "hold", fails: "fail", incomplete: "are undecided" }[file];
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
