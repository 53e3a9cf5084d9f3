import { formatCommand } from "../core/base/advised-command.js";
import { INVALID_BOUNDS, KINDS_OF_BOUNDS } from "../core/base/bounds.js";
import { CallError, callError, FILE_NOT_FOUND } from "../core/base/call-error.js";
import { type Diagnostic, didYouMean, hintText, joinCode } from "../core/base/diagnostic.js";
import { NOT_UTF8 } from "../core/base/source.js";
import { suggest } from "../core/base/suggest.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { LanguageName } from "../core/contracts/result.js";

/* Errors about files and the command line: E07xx. */

export { CallError, callError };

/** Returns the code of a system error, such as `EACCES`; undefined for other errors. */
export function errorCode(error: unknown): string | undefined {
  return error instanceof Error && "code" in error && "syscall" in error ? String(error.code) : undefined;
}

/** V8 has no error class for this: WebAssembly, buffers and threads each have messages of their own. */
export function isOutOfMemory(error: unknown): boolean {
  const messages =
    /could not allocate memory|Out of memory|allocation failed|\(OOM\)|ERR_WORKER_(OUT_OF_MEMORY|INIT_FAILED)/i;
  return messages.test(String(error));
}

/** An argument that is refused may be the URL of a queue with its password. */
export function withoutLogin(text: string): string {
  return text.replace(/(rediss?:\/\/).*@/gi, "$1");
}

/** `likely`: a similar file that exists. */
export function fileNotFound(path: string, likely: string | undefined): CallError {
  return callError(FILE_NOT_FOUND, `there is no file \`${withoutLogin(path)}\``, hintText(didYouMean(likely)));
}

/** `module`: a TLA+ file in the folder, if it has no `.steps` spec. */
export function folderGiven(path: string, module?: string): CallError {
  const hint =
    module === undefined
      ? `to check all specs in it, run \`${formatCommand("test", path)}\``
      : `name one of its TLA+ modules, as in \`${formatCommand("check", module)}\``;
  return callError("E0702", `\`${path}\` is a folder, not a file`, hint);
}

/** `reason`: the system's error code, such as `EACCES`. */
export function unreadable(path: string, reason: string): CallError {
  return callError("E0703", `\`${path}\` cannot be read (${reason})`);
}

export function binaryFile(path: string): CallError {
  return callError(
    "E0704",
    `\`${path}\` is not a text file: it contains NUL bytes`,
    "save it as UTF-8; some Windows editors and shells write UTF-16",
  );
}

/** `offset`: that of the first invalid byte. */
export function notText(path: string, encoding: string, offset: number): CallError {
  return callError(
    NOT_UTF8,
    `\`${path}\` is not ${encoding}: the byte at offset ${offset} is not part of any character`,
    "save it with the encoding UTF-8",
  );
}

/** `place`: `line 3 of app.log`. */
export function undecodableLine(place: string): CallError {
  return callError(
    NOT_UTF8,
    `${place} has a byte that is not part of any character`,
    "save it with the encoding UTF-8",
  );
}

export function emptyFile(path: string): CallError {
  const hint =
    languageOfFile(path) === "tla"
      ? "a module starts with `---- MODULE Name ----`"
      : "a spec starts with `spec Name`; `everystep new Name` writes a first one";
  return callError("E0706", `\`${path}\` is empty`, hint);
}

/** `bytes`: undefined for a pipe, which is not read to its end. */
export function tooLarge(path: string, bytes: number | undefined, limit: number): CallError {
  const size = bytes === undefined ? `more than ${limit} bytes` : `${bytes} bytes, and the limit is ${limit}`;
  return callError("E0707", `\`${path}\` is too large: ${size}`);
}

export function outsideRoot(path: string, root: string): CallError {
  const hint = "`--root DIR` sets the folder from which a spec can read files";
  return callError("E0708", `\`${path}\` is outside the folder \`${root}\``, hint);
}

export function absolutePath(path: string): CallError {
  return callError("E0708", `\`${path}\` is an absolute path`);
}

export function otherCase(path: string, actual: string): CallError {
  return callError(FILE_NOT_FOUND, `there is no file \`${path}\`, but \`${actual}\`: the case of its letters differs`);
}

export const CANNOT_WRITE = "E0710";

export function cannotWrite(path: string, reason: string): CallError {
  return callError(CANNOT_WRITE, `\`${path}\` cannot be written (${reason})`);
}

export function foreignFile(path: string): CallError {
  const message = `\`${path}\` was not written by this command, so it is not replaced`;
  return callError("E0795", message, "choose another name, or move the file");
}

export function folderNotFound(path: string, folder: string): CallError {
  return callError("E0711", `\`${path}\` cannot be written: there is no folder \`${folder}\``);
}

export function fileExists(path: string): CallError {
  return callError(
    "E0712",
    `\`${path}\` already exists, so nothing was written`,
    "choose another name, or remove the file first",
  );
}

export function invalidName(name: string): CallError {
  const hint = "a name is a letter, followed by letters, digits or `_`";
  return callError("E0713", `\`${name}\` cannot be the name of a spec`, hint);
}

export function notARun(path: string): CallError {
  const hint = "to save one, run `everystep check FILE --out RUN`";
  return callError("E0720", `\`${path}\` is not a saved run of everystep`, hint);
}

export function newerRun(path: string, version: number, known: number): CallError {
  const hint = "use the version of everystep that saved it, or a newer one";
  return callError(
    "E0721",
    `the saved run \`${path}\` has format ${version}, but this everystep reads only formats up to ${known}`,
    hint,
  );
}

/** `what`: the first error found. */
export function damagedRun(path: string, what: string): CallError {
  return callError("E0722", `the saved run \`${path}\` is damaged: ${what}`);
}

export function runWithoutModules(): CallError {
  return callError("E0722", "the run was saved without its TLA+ modules");
}

export function noTrace(path: string): CallError {
  const hint = "nothing failed, or the failure was saved without a trace; to see the verdict, use `--format text`";
  return callError("E0723", `the run \`${path}\` has no trace to show`, hint);
}

export function runOfOtherSpec(path: string, spec: string): CallError {
  const hint = "a replay needs an initial state, and a variable that the run has too";
  return callError("E0724", `\`${spec}\` does not reach state 0 of the run \`${path}\``, hint);
}

export function malformedConstant(text: string, option: string, hint: string): CallError {
  return callError("E0730", `\`${option} ${text}\` does not set a constant`, hint);
}

export function constantTwice(name: string, subject: string): CallError {
  return callError("E0731", `${subject} sets \`${name}\` twice`);
}

export function unknownClaim(name: string, claims: readonly string[], what = "claim"): CallError {
  const likely = suggest(name, claims);
  const known = claims.length === 0 ? "it has none" : `it has ${claims.map((claim) => `\`${claim}\``).join(", ")}`;
  return callError(
    "E0732",
    `the spec has no ${what} \`${name}\``,
    likely === undefined ? known : `did you mean \`${likely}\`? ${known}`,
  );
}

export function invalidBounds(reason: string): CallError {
  return callError(INVALID_BOUNDS, reason, KINDS_OF_BOUNDS);
}

export function noInductionOf(name: string): CallError {
  const message = `\`induct\` does not cover the \`linearizable\` claim \`${name}\``;
  return callError("E0732", message, "`everystep check` checks it");
}

export function unknownCode(code: string, codes: readonly string[]): CallError {
  const likely = suggest(code, codes);
  const all = "`everystep explain` lists all codes";
  return callError(
    "E0733",
    `there is no error \`${code}\``,
    likely === undefined ? all : `did you mean \`${likely}\`? ${all}`,
  );
}

/** `message`: commander's, which may end with a suggestion in parentheses on a line of its own. */
export function usageError(message: string): Diagnostic {
  const [what = "", ...guess] = message.replace(/^error: /, "").split("\n");
  const hint = guess.join(" ").replace(/^\((.*)\)$/, "$1");
  return callError("E0734", what, hint === "" ? undefined : hint).diagnostic;
}

/** `message`: the system's. */
export function systemError(message: string): Diagnostic {
  return callError("E0735", message).diagnostic;
}

export function noSpecs(path: string, hint = "specs are files with names that end in `.steps`"): CallError {
  return callError("E0740", `there is no spec under \`${path}\``, hint);
}

export function notACheckpoint(path: string): CallError {
  const hint = "to save one, run `everystep check FILE --checkpoint SAVED`";
  return callError("E0760", `\`${path}\` is not a checkpoint of everystep`, hint);
}

/** `found`, `known`: versions of the format. */
export function newerCheckpoint(path: string, found: number, known: number): CallError {
  const hint = "use the newer version that saved it, or start again with `--anew`";
  return callError(
    "E0761",
    `the checkpoint \`${path}\` has format ${found}, but this everystep reads only formats up to ${known}`,
    hint,
  );
}

export function incompatibleCheckpoint(path: string, why: string): CallError {
  const hint = "start again with `--anew`, and with `--checkpoint` in place of any `--resume`";
  return callError("E0761", `this everystep cannot resume the checkpoint \`${path}\`: ${why}`, hint);
}

/** `what`: the first error found. */
export function damagedCheckpoint(path: string, what: string): CallError {
  const hint = "to start again, add `--anew`";
  return callError("E0762", `the checkpoint \`${path}\` is damaged: ${what}`, hint);
}

export function changedSpec(path: string, spec: string): CallError {
  const hint = "a search can only resume with the same spec; to start again, add `--anew`";
  return callError("E0763", `\`${spec}\` has changed since the checkpoint \`${path}\` was saved`, hint);
}

export function otherSpec(path: string, saved: string, spec: string): CallError {
  const hint = "choose another file for this checkpoint; `--resume` without a spec continues the saved search";
  return callError("E0763", `the checkpoint \`${path}\` is of \`${saved}\`, and \`${spec}\` has another text`, hint);
}

/** `saved`, `given`: the option with its value, in the syntax of the command line. */
export function differentOptions(path: string, saved: string, given: string): CallError {
  const hint = "to resume with the saved options, use `--resume`; to start again, add `--anew`";
  return callError("E0764", `the checkpoint \`${path}\` was saved by a check with ${saved}, not with ${given}`, hint);
}

export function checkpointsUnsupported(): CallError {
  const hint = "leave out `--engine reference`";
  return callError("E0765", "the reference interpreter has no checkpoints", hint);
}

/** `option`: one that only the compiled engine supports. */
export function unsupportedOption(option: string): CallError {
  const hint = "leave out `--engine reference`, or the option";
  return callError("E0766", `the reference interpreter does not support \`${option}\``, hint);
}

/** `option`: `--every` or `--anew`. */
export function checkpointMissing(option: string): CallError {
  const hint = "add `--checkpoint FILE`";
  return callError("E0767", `\`${option}\` has no effect without a checkpoint`, hint);
}

/** `isDrawn`: true if the format is a picture, not data. */
export function tooManyNodes(max: number, isProjected: boolean, isDrawn: boolean): CallError {
  const project = "`--by EXPR` merges all states in which the expression has the same value";
  const coarser = "choose an expression with fewer values for `--by`";
  const data = isDrawn ? "; `--format json` allows more" : "";
  const hint = `${isProjected ? coarser : project}${data}, and \`--max-nodes\` raises the limit`;
  return callError("E0742", `the graph has more than ${max.toLocaleString("en-US")} nodes`, hint);
}

export function infiniteGraph(growing: readonly string[]): CallError {
  const message = `the graph is infinite: the values of ${joinCode(growing)} grow for ever`;
  return callError("E0742", message, "to draw a part of it, add a `constraint`");
}

export function portUnavailable(port: number, reason: string): CallError {
  const hint = "choose another port, or leave out `--port` to get a free one";
  return callError("E0743", `port ${port} cannot be used (${reason})`, hint);
}

export function noModels(path: string): CallError {
  const hint = "add `model all { }` to check that every claim holds, or `model small { holds I }` to check one";
  return callError("E0741", `\`${path}\` has no model, so there is nothing to test`, hint);
}

/** `what`: a command or a function. */
export function onlyForSteps(what: string, path: string, hint = "`everystep check` checks a TLA+ module"): CallError {
  return callError("E0770", `\`${what}\` is for .steps specs, and \`${path}\` is TLA+`, hint);
}

/** `language`: the one that has the option. */
export function optionOfOtherLanguage(option: string, language: LanguageName, hint = "leave it out"): CallError {
  const [own, other] = language === "tla" ? ["TLA+ modules", ".steps specs"] : [".steps specs", "TLA+ modules"];
  return callError("E0770", `\`${option}\` is for ${own}, not for ${other}`, hint);
}

export function replayOfSteps(): CallError {
  return optionOfOtherLanguage("--format tlc", "tla", "TLC cannot read such a spec; `--format itf` exports its trace");
}

export function deadlockNotChecked(): CallError {
  const hint = "remove `--no-deadlock`, or `CHECK_DEADLOCK FALSE` from the configuration";
  return callError("E0732", "`deadlock` is no claim: the check for deadlock is turned off", hint);
}

export function orCallError<T>(act: () => T): T | CallError {
  try {
    return act();
  } catch (error) {
    if (error instanceof CallError) return error;
    throw error;
  }
}

export function solverMissing(): CallError {
  const hint = "install it beside Everystep: `npm install --include=optional --save-dev z3-solver@5.5.0`";
  return callError("E1330", "a proof needs the optional package `z3-solver`, which is not installed", hint);
}
