import { formatDataNames } from "../../src/report/sharing/data-names.js";
import { statusWithWholePaths } from "../../src/report/sharing/short-paths.js";
import { checkSpec } from "./check.js";

/** The end of the message of E1441 for a module without data. */
const NO_DATA = "is not available here";

/**
 * Checks a spec that may come from a link or a page.
 *
 * @throws Error if the verdict needs data or whole paths that were not shared
 */
export const checkSharedSpec: typeof checkSpec = async (request, context) => {
  const { missingData } = request.spec;
  const refuseMissingData = (message: string): void => {
    if (missingData === undefined || !message.includes(NO_DATA)) return;
    const advice = "Ask the sender for a link or page with the data.";
    throw new Error(`The spec was shared without ${formatDataNames(missingData)}. ${advice}`);
  };
  const report = await checkSpec(request, context).catch((error: unknown) => {
    refuseMissingData(String(error));
    throw error;
  });
  for (const { message } of report.errors ?? []) refuseMissingData(message);
  const original = statusWithWholePaths(request.spec);
  const status = report.errors === undefined ? report.status : undefined;
  if (original === undefined || status === original || status === "incomplete") return report;
  throw new Error(
    `The model ${original} for its sender, but not with the shortened paths in this page. ` +
      "Check it with the original files.",
  );
};
