import { formatLayout } from "../check/report/state-layout.js";
import { stateLayout } from "../index.js";
import { compileFile, refuseTla, type SpecOptions, unsupported } from "../node/compile-file.js";
import { printDiagnostics } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { readSpec } from "./read-spec.js";
import { styleFor, writeOut } from "./terminal.js";

export function runLayout(path: string, command: SpecOptions): ExitStatus {
  refuseTla("everystep layout", path);
  const { model, diagnostics, source } = compileFile(path, command, readSpec);
  printDiagnostics({ diagnostics, source }, "text");
  if (model === undefined) return status.wrong;
  try {
    writeOut(formatLayout(stateLayout(model), styleFor(process.stdout)));
  } catch (error) {
    throw unsupported(error, model.source);
  }
  return status.done;
}
