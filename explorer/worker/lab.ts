import type { Diagnostic } from "everystep";
import { Source } from "../../src/core/base/source.js";
import { locateDiagnostic } from "../../src/core/base/sources/locate.js";
import { asksForProof } from "../../src/tools/lab/declarations.js";
import { gradeAnswer } from "../../src/tools/lab/grade.js";
import { handoutOf, isUntouched } from "../../src/tools/lab/handout.js";
import type { Grade, Lab } from "../../src/tools/lab/lab.js";
import { marksIn } from "../../src/tools/lab/marks.js";
import { describeProof } from "../../src/tools/lab/proofs.js";
import { readLab } from "../../src/tools/lab/read-lab.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import { MEMORY, type SpecError } from "./check.js";
import { type HintRun, runOfHint } from "./hint-run.js";
import { describeDiagnostic, placeIn } from "./spec-error.js";
import { readerFor } from "./spec-files.js";

/* Makes the handout of a lab, and grades the text of the editor. */

export interface LabReport {
  /** `broken`: the lab itself has errors. */
  readonly status: Grade["status"] | "broken";
  readonly cause: string;
  readonly errors?: readonly SpecError[];
  /** The teacher's comment on the model that shows the answer to be wrong. A hint includes it. */
  readonly comment?: string | undefined;
  readonly hint?: string | undefined;
  readonly run?: HintRun | undefined;
  readonly ignored?: readonly string[];
  /** Names of the declarations that the student writes. */
  readonly exercises?: readonly string[];
  readonly notes?: readonly string[] | undefined;
  /** True if the answer is wrong, and still that of the handout. */
  readonly isUntouched?: boolean;
  readonly isHandout?: boolean;
  /** Present if the student writes the invariants of a proof: the constants that it varies. */
  readonly every?: readonly string[] | undefined;
}

export interface GradeRequest {
  readonly spec: SpecInput;
  readonly lab: string;
  readonly seconds: number;
}

/** The latest grade. Another model or constant in the page does not change it. */
let latest: { readonly key: string; readonly report: LabReport } | undefined;

/** Returns a spec whose text is the handout of the given one. A teacher's file with errors has an empty handout. */
export async function openLab(spec: SpecInput): Promise<SpecInput> {
  const { lab } = await read(spec, spec.text);
  // A handout may hold a student's work, with errors that only the editor can correct.
  const isHandout = marksIn(spec.text).some(({ word }) => word === "handout");
  if (lab === undefined) return isHandout ? spec : { ...spec, lab: spec.text, text: "" };
  const isHidden = lab.hidden.some((each) => each.kind === "model" && each.name.text === spec.model);
  return { ...spec, lab: spec.text, text: handoutOf(lab), model: isHidden ? undefined : spec.model };
}

export async function gradeLab({ spec, lab: text, seconds }: GradeRequest, { signal }: Context): Promise<LabReport> {
  const key = JSON.stringify([spec.file, spec.text, text, spec.files, spec.sameFiles]);
  if (latest?.key === key) return latest.report;
  const { lab, diagnostics, source } = await read(spec, text);
  const answer = new Source(spec.file, spec.text);
  if (lab === undefined) {
    const errors = diagnostics.map((each) => errorOf({ source, ...locateDiagnostic(each, source) }, answer));
    return { status: "broken", cause: "the lab has errors", errors };
  }
  const isStart = isUntouched(lab, spec.text);
  // Opening a lab grades its start, which must not wait for Z3.
  const options = { seconds, memory: MEMORY, signal, hint: true, loadSolver: isStart ? undefined : loadSolver };
  const grade = await gradeAnswer(lab, answer, options);
  const proved = lab.proofs.map((proof) => `. Proved: ${describeProof(proof)}`).join("");
  const report: LabReport = {
    status: grade.status,
    cause: grade.status === "right" ? `your answer passes every model of the lab${proved}` : grade.cause,
    errors: grade.diagnostics.map((each) => errorOf(each, answer)),
    comment: grade.status === "wrong" && grade.hint === undefined ? commentOn(lab, grade.model) : undefined,
    hint: grade.hint?.text,
    run: await runOfHint(spec, lab, grade),
    ignored: grade.ignored,
    exercises: lab.exercises.map((each) => each.name.text),
    notes: grade.notes,
    isUntouched: (grade.status === "wrong" || grade.status === "unproved") && isStart,
    every: everyOf(lab),
    isHandout: !lab.hasSolution,
  };
  if (grade.status !== "limit" && grade.status !== "unproved" && !signal.aborted) latest = { key, report };
  return report;
}

/** Returns `LabReport.every` for the text of a lab. */
export async function everyOfLab(spec: SpecInput): Promise<LabReport["every"]> {
  const { lab } = await read(spec, spec.text);
  return lab && everyOf(lab);
}

function everyOf(lab: Lab): LabReport["every"] {
  return asksForProof(lab) ? lab.proofs[0]?.every : undefined;
}

async function loadSolver() {
  const loaded = await (await import("./solver.js")).loadSolver();
  if (loaded.kind === "solver") return loaded.solver;
  return `${loaded.message.charAt(0).toLowerCase()}${loaded.message.slice(1, -1)}`;
}

async function read(spec: SpecInput, text: string): Promise<ReturnType<typeof readLab>> {
  return readLab(text, { name: spec.file, read: await readerFor(spec) });
}

/** Only an error in the text of the editor shows its source: the lab's file has the solution. */
function errorOf(diagnostic: Diagnostic, answer: Source): SpecError {
  return describeDiagnostic(diagnostic, (span, source = answer) => {
    if (span === undefined || source.text === answer.text) return placeIn(source, span, true);
    return { line: source.lineOf(span.start), file: source.name === answer.name ? "The lab's file" : source.name };
  });
}

function commentOn({ spec }: Lab, model: string | undefined): string | undefined {
  return spec.declarations.find((each) => each.kind === "model" && each.name.text === model)?.doc;
}
