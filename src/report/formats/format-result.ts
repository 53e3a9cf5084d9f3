import type { Source } from "../../base/source.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { languageOf } from "../../languages.js";
import { joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";
import { formatProfile, type TimedProfile } from "../profile.js";
import { formatCheck, type ReportOptions } from "../text.js";
import { listTraces } from "../titled-traces.js";
import { formatItf } from "./itf.js";
import { formatJson } from "./json.js";
import { formatMermaid } from "./mermaid.js";

/** The formats of a trace that may need the model. `formatFigure` writes them. */
export type FigureFormat = "markdown" | "csv" | "svg";
export type ReportFormat = "text" | "json" | "itf" | "mermaid" | FigureFormat;

export function isFigureFormat(format: string): format is FigureFormat {
  return format === "markdown" || format === "csv" || format === "svg";
}

/**
 * Formats a result. Undefined if the format contains only a trace and the result has none. Such formats have no
 * profile.
 */
export function formatResult(
  result: CheckResult,
  source: Source | undefined,
  format: Exclude<ReportFormat, FigureFormat>,
  options: ReportOptions,
  timed?: TimedProfile,
): string | undefined {
  const [titled] = listTraces(result);
  switch (format) {
    case "text":
      return formatCheck(result, options) + (timed ? formatProfile(timed, options.style) : "");
    case "json":
      return formatJson(result, source, timed);
    case "itf":
      return titled && formatItf(titled, result.file);
    case "mermaid":
      return titled && formatMermaid(titled);
  }
}

/** Returns what a report says about the claims of a model. `claims`: those that were selected by name. */
export function selectionOf(model: Outline | undefined, claims: readonly string[] | undefined) {
  const isSelectedByName = claims !== undefined;
  return {
    hasWitnesses: isSelectedByName,
    expectedToFail: model ? expectedToFail(model) : new Set<string>(),
    isSelectedByName,
  };
}

/** Returns the claims that the chosen model expects to fail. A deadlock has the name `deadlock`. */
export function expectedToFail({ chosen }: Outline): ReadonlySet<string> {
  const names = chosen?.expectations.flatMap((expected) => {
    if (expected.kind === "deadlock") return ["deadlock"];
    return expected.kind === "fails" ? [expected.claim] : [];
  });
  return new Set(names);
}

/** Names the variables and channels that may grow for ever and that no constraint reads, if the search hit a limit. */
export function describeGrowth({ cut }: CheckResult, model: Outline): string | undefined {
  if (cut === undefined || cut.kind === "max-depth") return undefined;
  const names = (languageOf(model).unbounded?.(model) ?? []).map(sanitize);
  if (names.length === 0) return undefined;
  const verb = names.length === 1 ? "has" : "have";
  return (
    `${joinWords(names)} ${verb} no declared bound. If such a value grows for ever, the search never ends: ` +
    "declare a range or `max`, or add a `constraint`."
  );
}
