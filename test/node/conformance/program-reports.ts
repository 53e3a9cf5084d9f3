import { checkProgram, type ProgramOptions } from "../../../src/node/conformance/check-program.js";
import { temporaryFolder } from "../../support/files.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";

export const FOLDER = "test/node/conformance/programs";
const specOf = (name: string) => modelOf(textOf(`${FOLDER}/${name}.steps`));
export const dial = specOf("dial");

export function test(name: string, options: Partial<ProgramOptions> = {}) {
  const command = ["python3", `${FOLDER}/${name}.py`];
  return checkProgram(specOf(name), { command, typed: [], timeout: 600, ...options });
}

/** Returns a command that runs in a new folder. */
export function inFolder(...words: string[]): string[] {
  return ["sh", "-c", 'cd "$0" && exec "$@"', temporaryFolder(), ...words];
}
