import { computed, effect } from "@preact/signals";
import { algorithmOf } from "../algorithms.js";
import { editableFiles } from "../spec-texts.js";
import type { SpecError } from "../worker/check.js";
import { isAtFailure, suggestTab } from "./layout.js";
import { hasCodeBeside } from "./panels.js";
import { labOf } from "./session/lab.js";
import type { Session } from "./session/session.js";

/** Shows each failure as a diagram, and errors beside the spec, until the user chooses a tab or starts to edit. */
export function followResults({ shown, run, spec, edits, line, isStale }: Session): void {
  const scrollTo = (error: SpecError | undefined): void => {
    const file = error?.file ?? spec.peek().file;
    if (error?.line === undefined || isStale.peek() || labOf(spec.peek()) !== undefined) return;
    if (!editableFiles(spec.peek()).includes(file) || spec.peek() === edits.fixed) return;
    edits.showFile(file);
    line.value = { line: error.line, isQuiet: true };
  };
  computed(() => shown.value?.outcome).subscribe((outcome) => {
    isAtFailure.value = outcome?.status === "fails";
    const hasSteps = shown.peek()?.walk.steps.length !== 0 || outcome?.weakness !== undefined;
    if (isAtFailure.peek() && hasSteps && labOf(spec.peek()) === undefined) suggestTab("Space-time");
    // The editor has just scrolled to the last step of the trace.
    const latest = run.peek();
    if (latest.kind === "done" && latest.report.errors === undefined && outcome === latest.report.outcomes[0])
      scrollTo(latest.report.fault);
  });
  effect(() => {
    const isWeak = shown.value?.outcome?.weakness !== undefined;
    hasCodeBeside.value = isWeak || algorithmOf(spec.value.file)?.hasCodeBeside === true;
  });
  run.subscribe((latest) => {
    if (latest.kind !== "done") return;
    const { report } = latest;
    if (report.errors !== undefined) suggestTab("Spec");
    if (report.errors !== undefined) scrollTo(report.errors[0]);
    else if (report.outcomes[0]?.trace === undefined) scrollTo(report.fault);
  });
}
