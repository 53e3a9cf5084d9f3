import type { Source } from "../../../core/base/source.js";
import type { Receiver } from "../../../core/contracts/lanes.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { SimulationResult } from "../../../core/contracts/simulation-result.js";
import type { Decided } from "../../decide/decision.js";
import { hasOtherConstants } from "../expected-result.js";
import { formatProfile, type TimedProfile } from "../profile.js";
import { formatSimulation } from "../simulation.js";
import { formatCheck, type ReportOptions } from "../text.js";
import { firstTraceOf, type TitledTrace } from "../titled-traces.js";
import type { SourceDisplay } from "../trace.js";
import { type FormatOfKind, isOfKind } from "./formats.js";
import { formatItf } from "./itf.js";
import { formatJson, formatSimulationJson } from "./json.js";
import { formatMermaid } from "./mermaid.js";

/**
 * Formats a result. Undefined if the format contains only a trace and the result has none. Such formats have no
 * profile. Only JSON contains `advice`: the caller prints it after a text.
 */
export function formatResult(
  result: Decided<CheckResult>,
  source: Source | undefined,
  format: FormatOfKind<"result" | "trace">,
  options: ReportOptions & { readonly advice?: readonly string[] | undefined },
  timed?: TimedProfile,
): string | undefined {
  if (isOfKind(format, "trace")) {
    const titled = firstTraceOf(result);
    return titled && formatForTool(titled, format, result.file, options.receivers);
  }
  switch (format) {
    case "text":
      return formatCheck(result, options) + (timed ? formatProfile(timed, options.style) : "");
    case "json":
      return formatJson(result, source, timed, options.warnings, options.advice);
  }
}

export function formatSimulationResult(
  result: Decided<SimulationResult>,
  format: FormatOfKind<"result">,
  options: SourceDisplay & Pick<ReportOptions, "warnings">,
): string {
  switch (format) {
    case "text":
      return formatSimulation(result, options);
    case "json":
      return formatSimulationJson(result, options.source, options.warnings);
  }
}

/** Formats one trace for another tool. `file` is the path of the spec. */
export function formatForTool(
  titled: TitledTrace,
  format: FormatOfKind<"trace">,
  file: string,
  receivers?: readonly Receiver[],
): string {
  switch (format) {
    case "itf":
      return formatItf(titled, file);
    case "mermaid":
      return formatMermaid(titled, receivers);
  }
}

/** Returns what a report says about the claims of a model. `claims`: those that were selected by name. */
export function selectionOf(model: Outline | undefined, claims: readonly string[] | undefined) {
  const isSelectedByName = claims !== undefined;
  return {
    chosen: hasOtherConstants(model?.source) ? undefined : model?.chosen,
    outline: model,
    receivers: model?.allReceivers,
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
