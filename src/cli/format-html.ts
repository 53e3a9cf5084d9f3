import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { CheckResult } from "../index.js";
import { embedRun, readLinkBase } from "../report/formats/html-page.js";
import type { ExplorerSpec } from "./explorer-spec.js";
import { writeError } from "./terminal.js";

/** The explorer as one document, with an empty element for a run. It is compressed, as it repeats the site. */
export const ONE_FILE_PAGE = new URL("../site.html.gz", import.meta.url);

/** Returns the explorer with a run in it. The page is passed on to others, so it does not say where the spec is. */
export function formatHtml(spec: ExplorerSpec, result: CheckResult): string {
  const run = { spec, result: { ...result, file: spec.file }, linkBase: linkBaseOfEnvironment() };
  return embedRun(gunzipSync(readFileSync(ONE_FILE_PAGE)).toString(), run);
}

/** Returns the hosted explorer that `EVERYSTEP_LINK_BASE` names. Warns if the variable holds no address. */
export function linkBaseOfEnvironment(): string | undefined {
  const text = process.env.EVERYSTEP_LINK_BASE ?? "";
  const base = readLinkBase(text);
  if (text !== "" && base === undefined)
    writeError("EVERYSTEP_LINK_BASE is ignored: it must be an address such as https://example.org/everystep/.\n");
  return base;
}
