import { createInterface } from "node:readline";
import type { TraceState } from "../engine/result.js";
import { findStep } from "../explore/stepper.js";
import { Walk } from "../explore/walk.js";
import { walkResult } from "../explore/walk-result.js";
import type { Visit } from "../explore/walk-text.js";
import { createStepper, type Stepper } from "../index.js";
import type { SpecOptions } from "../node/compile-file.js";
import { noTrace, runOfOtherSpec } from "../node/errors.js";
import { loadRun, saveRun } from "../node/saved-run.js";
import { isSameDatum } from "../report/plain-data.js";
import { formatHeadingLines } from "../report/text.js";
import { listTraces } from "../report/titled-traces.js";
import { loadModel } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { styleFor, writeOut } from "./terminal.js";

export interface StepCommand extends SpecOptions {
  /** A saved run. The walk begins at the end of its trace. */
  readonly from: string | undefined;
}

const PROMPT = "> ";

/**
 * Runs `everystep step FILE`: reads commands from a terminal or a pipe until they end. From a pipe, each command is
 * also printed, and a wrong one makes the exit status 2.
 */
export async function runStep(path: string, command: StepCommand): Promise<ExitStatus> {
  const model = loadModel(path, command);
  if (model === undefined) return status.wrong;
  const style = styleFor(process.stdout);
  const stepper = createStepper(model);
  const start = command.from === undefined ? undefined : loadWalk(command.from, stepper);
  const save = (file: string, visits: readonly Visit[]) =>
    saveRun(file, { result: walkResult(visits, stepper), source: model.source });
  const walk = new Walk(stepper, { style, start, save });
  writeOut(`${formatHeadingLines(stepper.about, style).join("\n")}\n${walk.show()}`);
  if (process.stdin.isTTY) writeOut(style.faint("\nType the number of a step. `help` lists the other commands.\n"));
  return process.stdin.isTTY ? runInteractively(walk) : runPiped(walk);
}

async function runPiped(walk: Walk): Promise<ExitStatus> {
  let hasError = false;
  for await (const line of createInterface({ input: process.stdin })) {
    writeOut(`\n${PROMPT}${line.trim()}\n`);
    const { text, isError, isEnd } = await walk.answer(line);
    writeOut(text);
    hasError ||= isError;
    if (isEnd) break;
  }
  return hasError ? status.wrong : status.holds;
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
  return status.holds;
}

/**
 * Returns the states of the first trace in a saved run, found again by steps of this model.
 *
 * @throws CallError if there is no saved run or no trace in it, or if the model does not take these steps
 */
function loadWalk(path: string, stepper: Stepper): readonly Visit[] {
  const [titled] = listTraces(loadRun(path).result);
  if (titled === undefined) throw noTrace(path);
  const visits: Visit[] = [];
  for (const state of titled.trace.states) {
    const next = visitAfter(visits.at(-1), state, stepper);
    if (next === undefined) throw runOfOtherSpec(path, stepper.about.file, visits.length + 1);
    visits.push(next);
  }
  return visits;
}

function visitAfter(before: Visit | undefined, saved: TraceState, stepper: Stepper): Visit | undefined {
  if (before === undefined) {
    const state = stepper.initialStates().find(({ values }) => isSameDatum(values, saved.values));
    return state && { state, step: undefined };
  }
  const step = findStep(stepper, before.state, saved);
  return step?.state && { state: step.state, step };
}
