import { createProgram } from "./commands-and-options.js";
import { isRepeated } from "./repeat.js";
import { reportFailure } from "./report-failure.js";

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
