import { createProgram } from "./commands-and-options.js";
import { reportFailure } from "./report-failure.js";

process.on("uncaughtException", (error) => process.exit(reportFailure(error)));
createProgram(process.argv[2])
  .parseAsync()
  .catch((error: unknown) => {
    process.exitCode = reportFailure(error);
  });
