import { vi } from "vitest";
import { createProgram } from "../../src/cli/commands-and-options.js";
import { reportFailure } from "../../src/cli/report-failure.js";
import { useLanguage } from "../../src/core/report/values.js";
import type { Outcome } from "../support/command.js";

export function traceInProcess(path: string, options: readonly string[]): Promise<Outcome> {
  return runInProcess("trace", [path, ...options]);
}

/** Runs a command in this process. Two calls must not overlap. */
export async function runInProcess(command: string, options: readonly string[]): Promise<Outcome> {
  const args = [command, ...options];
  vi.stubEnv("NO_COLOR", "1");
  const printed = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((name) =>
    vi.spyOn(process[name], "write").mockImplementation((text) => {
      printed[name] += String(text);
      return true;
    }),
  );
  try {
    await createProgram(command).parseAsync(args, { from: "user" });
    return { status: Number(process.exitCode), ...printed };
  } catch (error) {
    const status = reportFailure(error, args);
    return { status, ...printed };
  } finally {
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllEnvs();
    process.exitCode = undefined;
    useLanguage();
  }
}
