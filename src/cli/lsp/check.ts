import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { CHECKS } from "../../check/decide/checks.js";
import { decide } from "../../check/decide/decide.js";
import { present } from "../../core/base/present.js";
import { languageOfFile } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { useLanguage } from "../../core/report/values.js";
import type { Progress } from "../../index.js";
import { checkWithin } from "../../node/check-within.js";
import { compileAnyFile, type FileCompilation } from "../../node/compile-file.js";
import { type ExitStatus, status } from "../exit-status.js";
import { explorerSpec } from "../explorer-spec.js";
import { ProgressLine } from "../progress.js";
import { readSpec, useOpenTexts } from "../read-spec.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { supervisor } from "../supervisor/supervision.js";
import { termination } from "../supervisor/supervisor-messages.js";
import { writeOut } from "../terminal.js";
import type { CheckReport } from "./protocol.js";
import { reportOf } from "./report.js";
import { pairOf } from "./tla-models.js";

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
  useLanguage(languageOfFile(path));
  const pair = languageOfFile(path) === "tla" ? pairOf(path, model) : undefined;
  if (pair !== undefined && !existsSync(pair.config))
    return refuse(`save \`${basename(pair.config)}\` beside the module, with a line such as \`SPECIFICATION Spec\``);
  const chosen = pair === undefined ? { model, root } : { config: pair.config };
  const compiled = await compileAnyFile(pair?.module ?? path, { ...chosen, isListing: true }, readSpec);
  if (compiled.combinations !== undefined)
    return refuse("the model has several values of a constant, so run `everystep test` in a terminal");
  if (compiled.model === undefined) return refuse(firstErrorOf(compiled));
  using interrupt = new Interrupt();
  using progress = new ProgressLine();
  const options = {
    // A model of a `.steps` spec can expect several failures.
    continue: pair === undefined,
    signal: interrupt.signal,
    supervisor,
    onProgress: (now: Progress) => progress.show(now),
  };
  const run = (each: Outline) => checkWithin(each, options, { workers });
  const { result, compilation } = await decide(compiled, CHECKS, { run });
  const report = reportOf(
    result,
    present(compilation.model),
    { ...explorerSpec(path, compilation, chosen), model },
    uri,
    compiled.diagnostics,
  );
  const dataFiles = compilation.input?.data?.files.flatMap((file) => [
    resolve(dirname(path), file.path),
    resolve(file.path),
  ]);
  print({ ...report, dataFiles });
  return status.done;
}

function print(report: CheckReport): void {
  writeOut(JSON.stringify(report));
}

function refuse(message: string): ExitStatus {
  print({ kind: "invalid", message });
  return status.wrong;
}

/** An error of TLA+ has its place, because the editor does not underline a false assumption or a closed file. */
function firstErrorOf({ diagnostics: [first], source: main, input }: FileCompilation<Outline>): string {
  const { message = "the spec has errors", span, source = main } = first ?? {};
  return input && span ? `${basename(source.name)}:${source.lineOf(span.start)}: ${message}` : message;
}
