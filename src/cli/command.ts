import { createProgram } from "./commands-and-options.js";
import { reportFailure } from "./report-failure.js";
import { isRepeated } from "./supervisor/repeat.js";

process.on("uncaughtException", (error) => process.exit(reportFailure(error)));
void runCommand();

async function runCommand(): Promise<void> {
  do {
    try {
      await createProgram(process.argv[2]).parseAsync();
    } catch (error) {
      process.exitCode = reportFailure(error);
    }
  } while (await isRepeated());
}
