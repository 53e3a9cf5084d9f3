import { computed } from "@preact/signals";
import { isAtFailure, suggestTab } from "./layout.js";
import { labOf } from "./session/lab.js";
import type { Session } from "./session/session.js";

/** Shows each failure as a diagram, and errors beside the spec, until the user chooses a tab or starts to edit. */
export function followResults({ shown, run, spec }: Session): void {
  computed(() => shown.value?.outcome).subscribe((outcome) => {
    isAtFailure.value = outcome?.status === "fails";
    const hasSteps = shown.peek()?.walk.steps.length !== 0;
    if (isAtFailure.peek() && hasSteps && labOf(spec.peek()) === undefined) suggestTab("Space-time");
  });
  run.subscribe((latest) => {
    if (latest.kind === "done" && latest.report.errors !== undefined) suggestTab("Spec");
  });
}
