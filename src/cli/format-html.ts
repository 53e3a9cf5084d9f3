import { readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { embedRun, readLinkBase } from "../check/report/formats/html-page.js";
import { dataNamesOf, formatDataNames } from "../check/report/sharing/data-names.js";
import { mapData, pathReplacer } from "../check/report/sharing/replace.js";
import { withShortPaths } from "../check/report/sharing/short-paths.js";
import type { Outline } from "../core/contracts/outline.js";
import type { CheckResult } from "../core/contracts/result.js";
import type { FileCompilation, SpecOptions } from "../node/compile-file.js";
import { withoutUnreadVariables } from "../node/unread-variables.js";
import { explorerSpec, shortFileNames } from "./explorer-spec.js";
import { writeError } from "./terminal.js";

/** The explorer as one document, with an empty element for a run. It is compressed, as it repeats the site. */
export const ONE_FILE_PAGE = new URL("../site.html.br", import.meta.url);

/**
 * Returns the explorer with a run in it, and names its data on standard error. The page is passed on to others, so it
 * has no unread variable, and does not say where the files are.
 */
export async function formatHtml(
  path: string,
  compilation: FileCompilation<Outline>,
  options: SpecOptions,
  checked: CheckResult,
): Promise<string> {
  const read = await withoutUnreadVariables({ ...compilation, result: checked });
  // A check in the page has the claims of the configuration.
  const hasOtherClaims = read.input?.claims.length || checked.claims.some(({ status }) => status === "not selected");
  const status = hasOtherClaims ? undefined : checked.status;
  const { spec, shorten } = withShortPaths(explorerSpec(path, read, options), status);
  const result = shorten(withFileNames(read.result, shortFileNames(compilation, spec)));
  const names = dataNamesOf(spec.data);
  if (names !== undefined) {
    writeError(`The page contains ${formatDataNames(names)}.\n`);
    writeError("To share it without this data, open it, and choose Save … under Menu.\n");
  }
  const run = { spec, result: { ...result, file: spec.file }, linkBase: linkBaseOfEnvironment() };
  return embedRun(brotliDecompressSync(readFileSync(ONE_FILE_PAGE)).toString(), run);
}

/** Renames the files in places and messages. The strings of the spec keep their values. */
function withFileNames(result: CheckResult, names: ReadonlyMap<string, string>): CheckResult {
  const replace = pathReplacer(names);
  return mapData(result, (value, key) => (typeof value === "string" && key !== "string" ? replace(value) : undefined));
}

/** Returns the hosted explorer that `EVERYSTEP_LINK_BASE` names. Warns if the variable holds no address. */
export function linkBaseOfEnvironment(): string | undefined {
  const text = process.env.EVERYSTEP_LINK_BASE ?? "";
  const base = readLinkBase(text);
  if (text !== "" && base === undefined)
    writeError("EVERYSTEP_LINK_BASE is ignored: it must be an address such as https://example.org/everystep/.\n");
  return base;
}
