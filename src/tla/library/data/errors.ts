import { type CallError, callError } from "../../../core/base/call-error.js";
import { withCause } from "../../../core/base/cause.js";
import type { Diagnostic } from "../../../core/base/diagnostic.js";

/* The errors end the check without a verdict: they say nothing about the spec. */

export function noHost(what: string): CallError {
  const hint = "in a terminal, use `everystep check`; in a program, use `checkFile`, or give `compileTla` a `host`";
  const error = callError("E1441", `${what} is not available here, as in any browser`, hint);
  withCause(error.diagnostic, "no host");
  return error;
}

export function notRecorded(what: string): CallError {
  const hint = "check the module again, with `--engine reference`";
  return callError("E1441", `${what} is not among the data that was stored with the model`, hint);
}

export function noPrograms(operator: string): CallError {
  const hint = "run the program first, and let the spec read its output from a file";
  return callError("E1441", `\`${operator}\` is not supported: a spec cannot run programs`, hint);
}

export function unsupportedFormat(what: string, hint: string): CallError {
  return callError("E1441", `${what} is not supported`, hint);
}

export function missingFile(path: string): CallError {
  return callError("E1442", `there is no data file \`${path}\``);
}

export function missingVariable(name: string): CallError {
  const hint = `add \`--env ${name}=VALUE\`; for \`tlc\`, set it in the environment`;
  return callError("E1442", `\`IOEnv\` has no variable \`${name}\``, hint);
}

export function malformed(path: string, line: number, problem: string, hint?: string): CallError {
  return callError("E1443", `line ${line} of \`${path}\` ${problem}`, hint);
}

export function changedNumber(path: string, line: number, text: string, integer: number): Diagnostic {
  const shown = text.replace(/^(.{30}).+/, "$1…");
  const message = `line ${line} of \`${path}\` has the number ${shown}, which is read as ${integer}`;
  const hint = "as in TLC, numbers are integers of 32 bits: if the spec needs this one, use another unit or a string";
  const misreading = { reason: `the number ${shown} of \`${path}\` was read as ${integer}` };
  return { code: "W0306", severity: "warning", message, hint, notes: [], misreading };
}
