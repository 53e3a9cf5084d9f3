import { hasProof, isLab } from "../../../src/tools/lab/marks.js";
import { isTla } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import type { LabReport } from "../../worker/lab.js";
import type { Workers } from "../../worker/workers.js";
import { isEmbedded } from "./embedded.js";
import type { Snapshot } from "./link.js";

/* A lab in the page: `lab` of the spec is the teacher's file, and `text` is the student's answer. */

/** The time limit of grading, in seconds. */
const GRADE_SECONDS = 30;
/** The same for a lab with a proof. It includes the download of Z3. */
const PROOF_SECONDS = 120;
/** The worker cannot interrupt a single step. The page gives up on it this many seconds after the limit. */
const GRACE_SECONDS = 2;

/** Returns the lab that grades a text. Marks that are typed into the editor make the text its own lab. */
export function labOf({ file, lab, text }: SpecInput): string | undefined {
  if (isTla({ file })) return undefined;
  return lab ?? (!isEmbedded && isLab(text) ? text : undefined);
}

/** Replaces the text of a teacher's file with its handout. Any other snapshot stays as it is. */
export async function withHandout<Opened extends Snapshot>(opened: Opened, { search }: Workers): Promise<Opened> {
  if (opened.spec.lab !== undefined || isTla(opened.spec) || !isLab(opened.spec.text)) return opened;
  const every = hasProof(opened.spec.text) ? await search.call("everyOfLab", opened.spec) : undefined;
  return {
    ...opened,
    ...(every && { tab: "Proof", proof: { every } }),
    spec: await search.call("openLab", opened.spec),
    walk: undefined,
  };
}

/** Returns the documentation above `spec`, on one line. */
export function taskOf(lab: string): string {
  const [header = ""] = lab.split(/^[ \t]*spec\b/m, 1);
  return [...header.matchAll(/^\s*\/\/\/(.*)/gm)].map(([, line = ""]) => line.trim()).join(" ");
}

/** Returns the line of the first declaration to write, counted from 1. */
export function firstExerciseLine(text: string): number | undefined {
  const lines = text.split("\n");
  const mark = lines.findIndex((line) => /^\s*\/\/\s*@answer\b/.test(line));
  const at = lines.findIndex((line, index) => index > mark && !/^\s*(\/\/|$)/.test(line));
  if (mark < 0 || at < 0) return undefined;
  return lines[at]?.trimEnd().endsWith("{") ? at + 2 : at + 1;
}

/** Grades the text of a spec. Returns undefined if it has no lab. */
export async function grade(spec: SpecInput, { search }: Workers, cancel: AbortSignal): Promise<LabReport | undefined> {
  const lab = labOf(spec);
  if (lab === undefined) return undefined;
  const seconds = hasProof(lab) ? PROOF_SECONDS : GRADE_SECONDS;
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  const timer = setTimeout(abort, (seconds + GRACE_SECONDS) * 1000);
  cancel.addEventListener("abort", abort);
  const stopped = (): LabReport => ({
    status: "limit",
    cause: cancel.aborted ? "the check was cancelled" : `the check did not end within ${seconds} seconds`,
  });
  try {
    const report = await search.call("gradeLab", { spec, lab, seconds }, controller);
    return controller.signal.aborted && report.status === "limit" ? stopped() : report;
  } catch (error) {
    if (controller.signal.aborted) return stopped();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
