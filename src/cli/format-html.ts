import { readFileSync } from "node:fs";
import type { CheckResult } from "../index.js";
import type { ExplorerSpec } from "./explorer-spec.js";

/** The explorer as one document, with an empty element for a run. */
const PAGE = new URL("../site.html", import.meta.url);
const RUN_ELEMENT = '<script type="application/json" id="run">';

/** Returns the explorer with a run in it. Text of the spec cannot end the element, because `<` is escaped. */
export function formatHtml(spec: ExplorerSpec, result: CheckResult): string {
  const run = JSON.stringify({ spec, result });
  const escaped = run.replace(/[<\u2028\u2029]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return readFileSync(PAGE, "utf8").replace(RUN_ELEMENT, () => RUN_ELEMENT + escaped);
}
