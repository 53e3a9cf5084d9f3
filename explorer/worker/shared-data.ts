import { formatDataNames } from "../../src/check/report/sharing/data-names.js";
import { statusWithWholePaths } from "../../src/check/report/sharing/short-paths.js";
import { CallError } from "../../src/core/base/call-error.js";
import { causeOf } from "../../src/core/base/cause.js";
import { checkSpec } from "./check.js";

/**
 * Checks a spec that may come from a link or a page.
 *
 * @throws Error if the verdict needs data or whole paths that were not shared
 */
export const checkSharedSpec: typeof checkSpec = async (request, context) => {
  const { missingData } = request.spec;
  const refuseMissingData = (error: object): void => {
    if (missingData === undefined || causeOf(error) !== "no host") return;
    const advice = "Ask the sender for a link or page with the data.";
    throw new Error(`The spec was shared without ${formatDataNames(missingData)}. ${advice}`);
  };
  const report = await checkSpec(request, context).catch((error: unknown) => {
    if (error instanceof CallError) refuseMissingData(error.diagnostic);
    throw error;
  });
  for (const error of report.errors ?? []) refuseMissingData(error);
  const original = statusWithWholePaths(request.spec);
  const status = report.errors === undefined ? report.status : undefined;
  if (original === undefined || status === original || status === "incomplete") return report;
  throw new Error(
    `The model ${original} for its sender, but not with the shortened paths in this page. ` +
      "Check it with the original files.",
  );
};
