import { existsSync } from "node:fs";
import { limits } from "../../core/base/limits.js";
import { Source } from "../../core/base/source.js";
import { formatDiagnostics } from "../../core/report/diagnostics.js";
import { sanitize } from "../../core/report/printable-text.js";
import { loadTla, type Rewritten } from "../../features/assembly/languages.js";
import { decodeForEditing } from "../../node/decode-text.js";
import { CallError } from "../../node/errors.js";
import { withActualEnding } from "../../node/file-names.js";
import { readBytes, refuseUnwritable, writeOutput } from "../../node/files.js";
import { styleFor, writeError, writeOut } from "../terminal.js";
import { type PcalFlags, parseFlags } from "./flags.js";

/** The exit status of `pcal.trans` for any error. */
const FAILED = 255;

/** Runs `everystep pcal`. Returns its exit status. */
export async function runPcal(args: readonly string[]): Promise<number> {
  try {
    return await translateFile(parseFlags(args));
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    writeError(formatDiagnostics([error.diagnostic], undefined, styleFor(process.stderr)));
    return FAILED;
  }
}

async function translateFile({ stem, unixEOL, ...options }: PcalFlags): Promise<number> {
  const path = withActualEnding(`${stem}.tla`);
  const configPath = withActualEnding(`${stem}.cfg`);
  const oldPath = `${stem}.old`;
  const bytes = readBytes(path, limits.fileSize.value);
  const module = decodeForEditing(bytes, path);
  const source = new Source(path, module.text);
  const { rewritten, diagnostics } = (await loadTla()).rewriteModule(module.text, options);
  if (diagnostics.length > 0) writeError(formatDiagnostics(diagnostics, source, styleFor(process.stderr)));
  if (rewritten === undefined) return FAILED;
  const ended = (text: string): string => (unixEOL ? text.replace(/\r\n?/g, "\n") : text);
  const outputs = new Map([[path, module.encode(ended(rewritten.module))]]);
  if (!rewritten.options.nocfg) {
    const configBytes = existsSync(configPath) ? readBytes(configPath, limits.fileSize.value) : Buffer.of();
    const config = decodeForEditing(configBytes, configPath);
    outputs.set(configPath, config.encode(ended(rewritten.configure(config.text))));
  }
  for (const file of outputs.keys()) refuseUnwritable(file);
  const { noold } = rewritten.options;
  if (!noold) writeOutput(oldPath, bytes);
  const fate = noold ? "the edits are replaced" : `${sanitize(oldPath)} keeps it`;
  if (rewritten.wasEdited) writeError(`warning: the translation had been edited; ${fate}\n`);
  writeOut(`${formatLabels(rewritten, source)}Parsing completed.\nTranslation completed.\n`);
  for (const [file, content] of outputs) {
    writeOutput(file, content);
    writeOut(`New file ${sanitize(file)} written.\n`);
  }
  return 0;
}

function formatLabels({ addedLabels, options }: Rewritten, source: Source): string {
  if (addedLabels.length === 0) return "";
  if (!options.reportLabels) return "Labels added.\n";
  const lines = addedLabels.map(({ name, span }) => {
    const { line, column } = source.position(span.start);
    return `  ${name} at line ${line}, column ${column}\n`;
  });
  return `The following ${lines.length === 1 ? "label was" : "labels were"} added:\n${lines.join("")}`;
}
