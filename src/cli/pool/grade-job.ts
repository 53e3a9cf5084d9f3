import { formatJson } from "../../check/report/formats/json.js";
import { Source } from "../../core/base/source.js";
import { type StoredFile, storedReader } from "../../core/base/sources/read-log.js";
import { formatDiagnostic, toDiagnosticJson } from "../../core/report/diagnostics.js";
import { coloured, plain } from "../../core/report/style.js";
import { gradeAnswer, type Stage } from "../../tools/lab/grade.js";
import { formatHint } from "../../tools/lab/hint-text.js";
import type { Hint } from "../../tools/lab/lab.js";
import { readLab } from "../../tools/lab/read-lab.js";
import { withLessOptimising } from "../supervisor/optimiser.js";
import type { Verdict } from "./grade-report.js";
import type { JobRunner } from "./pool-jobs.js";

export interface GradeSetup {
  readonly path: string;
  readonly text: string;
  /** The files that the lab imports or refines. A process that grades opens no file. */
  readonly files: readonly StoredFile[];
  readonly isColoured: boolean;
}

export interface GradeJob {
  /** Undefined for the lab's own solution. */
  readonly answer: { readonly file: string; readonly text: string } | undefined;
  readonly hasDetails: boolean;
  readonly costly?: readonly Stage[];
  /** See `GradeOptions`. */
  readonly remarks?: boolean;
}

/** Number of diagnostics that are reported for one answer. */
const MAX_DIAGNOSTICS = 20;

/** Reads the lab in a process of the pool, and returns the function that grades an answer there. */
export function prepareGrading({ path, text, files, isColoured }: GradeSetup): JobRunner<GradeJob, Verdict> {
  const { lab } = readLab(text, { name: path, read: storedReader(files) });
  if (lab === undefined) throw new Error("the lab has errors");
  const style = isColoured ? coloured : plain;
  return async ({ answer, hasDetails, costly, remarks }, { memory }, onStage) => {
    const source = answer === undefined ? lab.source : new Source(answer.file, answer.text);
    const options = { memory, hint: hasDetails, onStage, costly, remarks, loadSolver };
    const run = () => gradeAnswer(lab, source, options);
    const { diagnostics: all, hint, ...grade } = await (lab.proofs.length > 0 ? withLessOptimising(run) : run());
    if (!hasDetails) return grade;
    const diagnostics = all.slice(0, MAX_DIAGNOSTICS);
    const texts = diagnostics.map((diagnostic) => formatDiagnostic(diagnostic, source, style));
    if (hint !== undefined) texts.push(formatHint(hint, style).trimEnd());
    return {
      ...grade,
      diagnostics: diagnostics.map((diagnostic) => toDiagnosticJson(diagnostic, source)),
      ...(hint && { hint: toHintJson(hint) }),
      ...(texts.length > 0 && { details: texts.join("\n\n") }),
    };
  };
}

async function loadSolver() {
  const { loadZ3 } = await import("../../node/z3.js");
  return (await loadZ3()) ?? "the optional package z3-solver is not installed";
}

/** Leaves out source positions. They would refer to the lab with the answer in it, which is no file. */
function toHintJson({ kind, text, result }: Hint): NonNullable<Verdict["hint"]> {
  return { kind, text, result: result && JSON.parse(formatJson(result, undefined)) };
}
