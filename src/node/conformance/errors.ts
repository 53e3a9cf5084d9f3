import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { didYouMean, hintText } from "../../core/base/diagnostic.js";
import { limits } from "../../core/base/limits.js";
import { suggest } from "../../core/base/suggest.js";
import { groupDigits, joinWords } from "../../core/report/phrases.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { attempt } from "../attempt.js";
import { type CallError, callError } from "../errors.js";

/* Errors in logs and tested programs, and models that cannot test a program: E079x. */

const MAX_LISTED = 12;

export function quote(name: string): string {
  return `\`${truncate(sanitize(name), 80)}\``;
}

export function listSome(texts: readonly string[]): string {
  const more = texts.length > MAX_LISTED ? [`${groupDigits(texts.length - MAX_LISTED)} more`] : [];
  return joinWords([...texts.slice(0, MAX_LISTED), ...more]);
}

/** Returns the similar name, or else all names. */
export function hintFor(name: string, names: Iterable<string>): string {
  const known = [...new Set(names)];
  const likely = known.find((each) => each.endsWith(`.${name}`)) ?? suggest(truncate(name, 200), known);
  const hint = hintText(didYouMean(likely));
  return hint ?? (known.length === 0 ? "there are none" : `known are ${listSome(known.map(quote))}`);
}

export function emptyLog(path: string): CallError {
  return callError("E0790", `the log in ${sanitize(path)} has no steps`, "a log has one JSON object a line");
}

/** `place`: `line 3 of app.log` */
export function malformedLog(place: string, problem: string, hint?: string): CallError {
  return callError("E0791", `${place}: ${problem}`, hint);
}

export function unknownInLog(place: string, problem: string, hint: string): CallError {
  return callError("E0792", `${place}: ${problem}`, hint);
}

export function tooManySteps(name: string): CallError {
  const message = `${name} has more than ${groupDigits(limits.testedSteps.value)} steps, too many to cover`;
  return callError(
    "E0793",
    message,
    "`--max-states`, or `maxStates` of `testProgram`, covers the nearest states; the others stay untested",
  );
}

export function pathsTooLong(name: string): CallError {
  const message = `the paths of ${name} have more than ${groupDigits(limits.writtenSteps.value)} steps in all`;
  return callError("E0793", message, "use smaller constants, or `--max-steps`; the other steps stay untested");
}

export function brokenModel(name: string, problem: string): CallError {
  return callError("E0794", sanitize(`${name} ${problem}`), "`everystep check` shows why");
}

export function randomModel(name: string, operator: string): CallError {
  const message = `${sanitize(name)} draws random values with ${quote(operator)}, so no program can follow it`;
  return callError("E0794", message, "choose the value with `\\E` instead");
}

/** The observed values leave too much open for a verdict. */
export class Undetermined extends TypeError {
  constructor(
    readonly problem: string,
    hint: string,
    options?: ErrorOptions,
  ) {
    super(`${problem}; ${hint}`, options);
  }
}

export function notStarted(file: string, code: string | undefined, platform = process.platform): CallError {
  const refuse = (reason: string | undefined, hint: string) =>
    callError("E0796", `${quote(file)} cannot be started: ${reason}`, hint);
  const line = code === "ENOENT" && platform !== "win32" ? firstLineOf(file) : undefined;
  if (line?.startsWith("#!")) {
    const hint = line.endsWith("\r") ? "the script has CRLF line ends: save it with LF" : "install it, or name another";
    return refuse(`the interpreter of its first line, ${quote(line)}, is missing`, hint);
  }
  const reason = { ENOENT: "there is no such program", EACCES: "it is not executable" }[code ?? ""] ?? code;
  const local =
    platform === "win32" ? "`cmd /c` before a .cmd or .bat file, such as npx or mvn" : "`./` before a local program";
  return refuse(reason, `no shell reads the command: write each argument as its own word, and ${local}`);
}

/** Finds a program as the system does. */
function firstLineOf(program: string): string | undefined {
  const folders = program.includes("/") ? [""] : (process.env.PATH ?? "").split(":");
  const path = folders.map((folder) => join(folder, program)).find(existsSync);
  return path && attempt(() => readFileSync(path, "utf8").split("\n", 1)[0]);
}

/**
 * @param ending undefined if the program was running at the time limit
 * @param hasAnsweredLater true if the answer came after the end of the input
 */
export function silentProgram(ending: string | undefined, hasAnsweredLater: boolean, milliseconds: number): CallError {
  if (ending !== undefined)
    return callError("E0796", `the program ${ending} before its first answer`, "it has to read and answer in a loop");
  const late = hasAnsweredLater ? ", but only after its input was closed" : "";
  const hint =
    "read one line at a time, and flush the output after each answer; a slow start needs a longer `--timeout`";
  return callError("E0796", `the program did not answer within ${groupDigits(milliseconds)} ms${late}`, hint);
}

export function brokenProtocol(problem: string, hint: string): CallError {
  return callError("E0797", problem, hint);
}

export function badReplay(problem: string): CallError {
  return callError("E0798", problem, "copy the command from the report of a failure");
}
