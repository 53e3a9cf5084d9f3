import type { CheckResult } from "everystep";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import type { SpecInput } from "../../types.js";
import type { Snapshot } from "./link.js";

/** The file that the page was opened for: the data in an HTML report or a saved page, or from `everystep explore`. */
export interface GivenFile extends Snapshot {
  /** The result of `everystep check`. */
  readonly result?: CheckResult | undefined;
  /** Identifies the file of `everystep explore`, without its path. */
  readonly fileId?: string | undefined;
  /** The address of a hosted explorer. */
  readonly linkBase?: string | undefined;
}

const element = document.getElementById("run");

/** The run that is embedded in the page, if any. */
export const savedRun: GivenFile | undefined = element?.textContent ? JSON.parse(element.textContent) : undefined;

/** The document before the page is rendered, if the explorer is in one file. */
export const ownDocument = element === null ? undefined : `<!doctype html>\n${document.documentElement.outerHTML}\n`;

/** Returns the result in the page, if it is that of this spec with these settings. */
export function savedResultOf(spec: SpecInput): CheckResult | undefined {
  const inputs = (of: SpecInput) => [
    of.text,
    of.model,
    of.constants,
    of.allClaims === true,
    of.checksDeadlock,
    of.files,
    of.data,
  ];
  return savedRun !== undefined && isSameDatum(inputs(spec), inputs(savedRun.spec)) ? savedRun.result : undefined;
}
