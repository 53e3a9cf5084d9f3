import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { formatHeadingLines } from "../check/report/text.js";
import { UNDECODABLE } from "../core/base/source.js";
import type { Style } from "../core/report/style.js";
import { filesOf, inputsOf, type SpecOptions } from "../node/compile-file.js";
import { decodeStream, REPLACEMENT } from "../node/decode-text.js";
import { noTrace, runOfOtherSpec, undecodableLine } from "../node/errors.js";
import { refuseOutput, SAVED_RUN } from "../node/outputs.js";
import { formatSavedVariables, loadRun, saveRun } from "../node/saved-run.js";
import { withoutUnreadVariables } from "../node/unread-variables.js";
import { firstRunOf } from "../tools/stepping/first-run.js";
import { replay } from "../tools/stepping/replay.js";
import { createStepper, type Stepper } from "../tools/stepping/stepper.js";
import { describeReplay } from "../tools/stepping/two-runs.js";
import { formatResultLines, formatTwoRuns } from "../tools/stepping/two-runs-text.js";
import { Walk } from "../tools/stepping/walk.js";
import { isWalkResult, walkResult } from "../tools/stepping/walk-result.js";
import { type Visit, visitsOf } from "../tools/stepping/walk-text.js";
import { loadFile } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { compileAnySaved } from "./saved-model.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface StepCommand extends SpecOptions {
  /** A saved run. The walk begins where the replay of its trace ends. */
  readonly from: string | undefined;
}

const PROMPT = "> ";

/**
 * Runs `everystep step FILE`: reads commands from a terminal or a pipe until they end. From a pipe, each command is
 * also printed, and a wrong one makes the exit status 2.
 */
export async function runStep(path: string, command: StepCommand): Promise<ExitStatus> {
  const compilation = await loadFile(path, command);
  const { model } = compilation;
  if (model === undefined) return status.wrong;
  const style = styleFor(process.stdout);
  const stepper = createStepper(model);
  const loaded = command.from === undefined ? undefined : await loadWalk(command.from, stepper, style, command.root);
  const files = await withoutUnreadVariables(filesOf(compilation));
  const inputs = [...inputsOf(compilation), "/dev/stdin", ...(loaded?.inputs ?? [])];
  const save = (file: string, visits: readonly Visit[]): void => {
    refuseOutput(file, SAVED_RUN, inputs);
    saveRun(file, { result: walkResult(visits, stepper), source: model.source, ...files });
    writeError(formatSavedVariables(file, files));
  };
  const hasOtherConstants = Object.keys(command.constants ?? {}).length > 0;
  const walk = new Walk(stepper, { style, start: loaded?.visits, hasOtherConstants, save });
  const heading = formatHeadingLines(stepper.about, style, model.source);
  writeOut(`${heading.join("\n")}\n${loaded?.report ?? ""}${walk.show()}`);
  if (process.stdin.isTTY) writeOut(style.faint("\nType the number of a step. `help` lists the other commands.\n"));
  return process.stdin.isTTY ? runInteractively(walk) : runPiped(walk);
}

/** An expression of either language may end with a comment, whose encoding does not matter. */
const COMMENT = /(\/\/|\\\*|\(\*).*/;

async function runPiped(walk: Walk): Promise<ExitStatus> {
  let hasError = false;
  let number = 0;
  for await (const marked of createInterface({ input: Readable.from(decodeStream(process.stdin)) })) {
    number += 1;
    if (marked.replace(COMMENT, "").includes(UNDECODABLE)) throw undecodableLine(`line ${number} of the input`);
    const line = marked.replaceAll(UNDECODABLE, REPLACEMENT);
    writeOut(`\n${PROMPT}${line.trim()}\n`);
    const { text, isError, isEnd } = await walk.answer(line);
    writeOut(text);
    hasError ||= isError;
    if (isEnd) break;
  }
  return hasError ? status.wrong : status.done;
}

async function runInteractively(walk: Walk): Promise<ExitStatus> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout, prompt: `\n${PROMPT}` });
  let running: AbortController | undefined;
  terminal.on("SIGINT", () => {
    if (running === undefined) terminal.close();
    else running.abort();
  });
  terminal.prompt();
  for await (const line of terminal) {
    running = new AbortController();
    const { text, isEnd } = await walk.answer(line, running.signal);
    running = undefined;
    writeOut(text);
    if (isEnd) break;
    terminal.prompt();
  }
  terminal.close();
  writeOut("\n");
  return status.done;
}

/**
 * Replays the first trace of a saved run on this model. The report is empty if the run is one of this model.
 *
 * @throws CallError if there is no saved run or no trace in it, or if it has nothing in common with this spec
 */
async function loadWalk(
  path: string,
  stepper: Stepper,
  style: Style,
  root: string | undefined,
): Promise<{ visits: readonly Visit[]; report: string; inputs: readonly string[] }> {
  const saved = loadRun(path);
  const { result, source } = saved;
  const run = firstRunOf(result);
  if (run === undefined) throw noTrace(path);
  if (result.language !== stepper.about.language) throw runOfOtherSpec(path, stepper.about.file);
  const { compilation } = await compileAnySaved(stepper.about.file, saved, root);
  const replayed = replay(stepper, run.trace, { ...run, of: compilation.model });
  if (replayed === undefined) throw runOfOtherSpec(path, stepper.about.file);
  const after = visitsOf(replayed.steps);
  const visits = [{ state: replayed.start, step: undefined }, ...after];
  // A run of 0.2.0 has the values of `--const` in the form of `allText`.
  const isSameModel = source.allText === stepper.model.source.allText && result.model === stepper.about.model;
  // A walk may be continued in its own file.
  const inputs = isWalkResult(result) ? [] : [path];
  if (isSameModel && replayed.isIdentical) return { visits, report: "", inputs };
  const runs = describeReplay(run, stepper, replayed);
  const report = replayed.isIdentical ? `${formatResultLines(runs, style).join("\n")}\n` : formatTwoRuns(runs, style);
  return { visits, report: `\n${report}`, inputs };
}
