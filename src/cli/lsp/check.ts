import { readFileSync } from "node:fs";
import type { Progress } from "../../index.js";
import { compileFile, refuseTla } from "../../node/compile-file.js";
import { type ExitStatus, status } from "../exit-status.js";
import { explorerSpec } from "../explorer-spec.js";
import { ProgressLine } from "../progress.js";
import { readSpec, useOpenTexts } from "../read-spec.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { checkSupervised } from "../supervisor/supervised-check.js";
import { termination } from "../supervisor/supervisor-messages.js";
import { writeOut } from "../terminal.js";
import type { CheckReport } from "./protocol.js";
import { reportOf } from "./report.js";

export interface EditorCheck {
  readonly uri: string;
  readonly model?: string;
  readonly root: string;
  readonly workers: number;
}

/**
 * Checks a model for the language server, and prints a `CheckReport`. Standard input has the texts of the open
 * documents by their paths, which count instead of the files.
 */
export async function runEditorCheck(path: string, { uri, model, root, workers }: EditorCheck): Promise<ExitStatus> {
  if (termination() === undefined) useOpenTexts(JSON.parse(readFileSync(0, "utf8")));
  refuseTla("everystep lsp", path);
  const compilation = compileFile(path, { model, root }, readSpec);
  const print = (report: CheckReport): void => writeOut(JSON.stringify(report));
  if (compilation.model === undefined) {
    const [first] = compilation.diagnostics;
    print({ kind: "invalid", message: first?.message ?? "the spec has errors" });
    return status.wrong;
  }
  const interrupt = new Interrupt();
  const progress = new ProgressLine();
  try {
    const options = {
      continue: true,
      signal: interrupt.signal,
      onProgress: (now: Progress) => progress.show(now),
    };
    const result = await checkSupervised(compilation.model, options, { workers });
    print(reportOf(result, compilation.model, explorerSpec(path, compilation, { root, model }), uri));
    return status.holds;
  } finally {
    progress.clear();
    interrupt.release();
  }
}
