import { formatPartLines, formatWhyLines } from "../../check/report/explain-violation.js";
import { fillLines, REPORT_WIDTH, wrapWords } from "../../check/report/fill-lines.js";
import { firstOfRow, formatNumbers, formatTickRow, isMerged } from "../../check/report/steps/ticks.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { suggest } from "../../core/base/suggest.js";
import { notationOf } from "../../core/contracts/notation.js";
import type { Signal } from "../../core/contracts/time-slices.js";
import { formatDiagnostic } from "../../core/report/diagnostics.js";
import { groupDigits, joinWords, pluralize } from "../../core/report/phrases.js";
import { isEqual } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatChoices, formatStep } from "../../core/report/step.js";
import type { Style } from "../../core/report/style.js";
import { formatAvoidability } from "./avoidability-text.js";
import { actionsOf } from "./engine-of.js";
import { formatRun, type RunOfSteps } from "./run-text.js";
import type { ClaimValue, Stepper, StepperState, StepperStep } from "./stepper.js";
import {
  changesOf,
  formatChoiceLines,
  formatCodeLines,
  formatInitialLines,
  formatVisitLines,
  type Visit,
  visitsOf,
} from "./walk-text.js";
import { explainStep } from "./why-step.js";

/*
 * A walk by typed commands: a line of text goes in, and text comes out. It needs no terminal.
 *
 * The lines of a `run` are commands too. Several states may fit them, but a walk is in one. So it keeps such lines
 * open, and follows them again with the next line, which may choose another of these states.
 */

export interface Answer {
  readonly text: string;
  /** True if the command was wrong and did nothing. */
  readonly isError: boolean;
  readonly isEnd?: boolean | undefined;
}

export interface WalkOptions {
  readonly style: Style;
  /** The states and steps to begin after. Default: the initial state, or a choice of one. */
  readonly start?: readonly Visit[] | undefined;
  /** True if constants differ from those that the model declares. */
  readonly hasOtherConstants?: boolean | undefined;
  /** Stores the states so far. Throws an `Error` with the reason if that fails. */
  readonly save?: ((path: string, visits: readonly Visit[]) => void) | undefined;
}

interface Command {
  readonly use: string;
  /** Without it, `help` does not list the command. */
  readonly help?: string;
  run(argument: string, signal: Signal | undefined): string[] | Promise<string[]>;
}

const NO_STATES = "The module has no states. `print EXPR` evaluates an expression.";

/** An invalid command. */
class CommandError extends Error {}

/** The name of a step that is not enabled. */
class BlockedError extends CommandError {}

/** An action or a process with such a name takes precedence over the command. */
const YIELDING_COMMANDS = ["state", "run", "expect", "refused", "fails"];

/** The latest lines of a run, if more than the current state may fit them. */
interface OpenLines {
  /** The number of states before them. It is 0 if they also choose the initial state. */
  readonly at: number;
  readonly lines: readonly string[];
  /** True if the user was told so. Otherwise, names and `until` go on from the current state if they can. */
  readonly isAnnounced: boolean;
}

export class Walk {
  readonly #stepper: Stepper;
  readonly #options: WalkOptions;
  readonly #initial: readonly StepperState[];
  /** The states so far, and those that `back` left. The last one before `#at` is the current one. */
  #visits: Visit[];
  #at: number;
  #steps: readonly StepperStep[] = [];
  #open: OpenLines | undefined;
  /** The `expect` and `refused` lines that were true, for `run`. */
  #checks: NonNullable<RunOfSteps["checks"]> = [];

  constructor(stepper: Stepper, options: WalkOptions) {
    this.#stepper = stepper;
    this.#options = options;
    this.#initial = stepper.initialStates();
    const [only] = this.#initial.length === 1 ? this.#initial : [];
    this.#visits = [...(options.start ?? (only === undefined ? [] : [{ state: only, step: undefined }]))];
    this.#at = this.#visits.length;
    this.#enter();
  }

  /** Describes the current state. */
  show(isUnabridged = false): string {
    return joinLines(this.#view(isUnabridged));
  }

  /** Runs one line of input. */
  async answer(line: string, signal?: Signal): Promise<Answer> {
    const [, word = "", argument = ""] = /^\s*(\S*)\s*(.*?)\s*$/s.exec(line) ?? [];
    if (word === "") return { text: "", isError: false };
    if (/^(quit|exit|q)$/.test(word)) return { text: "", isError: false, isEnd: true };
    try {
      const isCommand = Object.hasOwn(this.#commands, word) && !YIELDING_COMMANDS.includes(word);
      const taken = isCommand ? undefined : await this.#takeLine(line.trim(), signal);
      return { text: joinLines(taken ?? (await this.#findCommand(word).run(argument, signal))), isError: false };
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      const text = line.trim();
      const hint = this.#isExpression(text) ? `\nTo see its value, type \`print ${sanitize(text)}\`.` : "";
      return { text: `${formatMessage(error.message)}${hint}\n`, isError: true };
    }
  }

  /** False for a mere number or command. */
  #isExpression(text: string): boolean {
    if (/^\d+$/.test(text) || Object.hasOwn(this.#commands, text)) return false;
    const state = this.#emptyState ?? this.#here?.state;
    return state !== undefined && this.#stepper.evaluate(state, text).kind !== "invalid";
  }

  /** Defined for a module that has only assumptions. */
  get #emptyState(): StepperState | undefined {
    const { model, variables } = this.#stepper;
    return model.tla?.hasOnlyAssumptions && variables.length === 0 ? { values: [], shows: [] } : undefined;
  }

  get #here(): Visit | undefined {
    return this.#visits[this.#at - 1];
  }

  get #style(): Style {
    return this.#options.style;
  }

  readonly #commands: Readonly<Record<string, Command>> = {
    back: { use: "back [N]", help: "take back the last step, or N steps", run: (steps) => this.#goBack(steps) },
    goto: { use: "goto N", run: (number) => this.#goto(parseNumber(number, "goto")) },
    print: { use: "print EXPR", help: "show the value of an expression here", run: (text) => this.#print(text) },
    until: {
      use: "until EXPR",
      help: "go to a nearest state in which EXPR is true",
      run: (condition, signal) => this.#runUntil(condition, signal),
    },
    why: {
      use: "why [NAME]",
      help: "explain a claim or a disabled step, and what can still be avoided",
      run: (name, signal) => this.#explain(name, signal),
    },
    code: {
      use: "code",
      help: "show the processes and actions, and where each process is",
      run: () => formatCodeLines(this.#stepper, this.#here?.state, this.#style),
    },
    steps: { use: "steps", help: "show this state again, with all its steps", run: () => this.#view(true) },
    state: {
      use: "state N",
      help: "go to state N of this trace",
      run: (number) => this.#goto(parseNumber(number, "state") + 1),
    },
    trace: { use: "trace", help: "list the steps so far", run: () => this.#formatSteps(0, this.#visits.length) },
    save: { use: "save FILE", help: "save this trace; `everystep trace` shows it", run: (path) => this.#save(path) },
    run: { use: "run [NAME]", help: "print the steps so far as a `run`, to paste", run: (name) => this.#asRun(name) },
    expect: {
      use: "expect EXPR",
      help: "confirm that EXPR is true here, and note it for `run`",
      run: (condition, signal) => this.#check(`expect ${condition}`, signal),
    },
    refused: {
      use: "refused STEP",
      help: "confirm that STEP is not enabled here, and note it for `run`",
      run: (step, signal) => this.#check(`refused ${step}`, signal),
    },
    fails: { use: "fails CLAIM", run: (claim, signal) => this.#confirmFailure(claim, signal) },
    help: { use: "help", help: "list the commands", run: () => this.#help() },
    quit: { use: "quit", help: "end, like Ctrl-D", run: () => [] },
  };

  /** Finds a command by its name or the beginning of it. */
  #findCommand(word: string): Command {
    const names = Object.keys(this.#commands);
    const name = names.find((each) => each.startsWith(word.toLowerCase()));
    const command = name === undefined ? undefined : this.#commands[name];
    if (command !== undefined) return command;
    const likely = suggest(word, names);
    const hint =
      likely === undefined
        ? "`print EXPR` shows a value, and `help` lists the commands"
        : `did you mean \`${likely}\`?`;
    throw new CommandError(`there is no command \`${word}\`: ${hint}`);
  }

  #view(isUnabridged = false): string[] {
    const here = this.#here;
    if (this.#stepper.model.tla?.hasOnlyAssumptions) return ["", NO_STATES];
    if (this.#initial.length === 0) return ["", "The spec has no initial state: `everystep check` shows the reason."];
    if (here === undefined) return formatInitialLines(this.#stepper, this.#initial, this.#style, isUnabridged);
    const before = this.#visits[this.#at - 2];
    return [
      ...formatVisitLines(this.#stepper, this.#at - 1, here, before, this.#style),
      ...formatChoiceLines(this.#stepper, here.state, this.#steps, this.#style, isUnabridged),
    ];
  }

  #enter(): void {
    const here = this.#here;
    this.#steps = here === undefined ? [] : this.#stepper.steps(here.state);
    this.#open = undefined;
  }

  /** Replaces all but the first `kept` states, and goes to the last one. */
  #replace(kept: number, visits: readonly Visit[]): void {
    this.#checks = this.#checks.filter(({ at }) => at < this.#at);
    this.#visits = [...this.#visits.slice(0, kept), ...visits];
    this.#at = this.#visits.length;
    this.#enter();
  }

  /** Takes the steps of a line, by their numbers, their names, or as a run does. Undefined if it has none. */
  async #takeLine(line: string, signal: Signal | undefined): Promise<string[] | undefined> {
    const isOfRun = this.#beginsWithStep(line);
    let blocked: BlockedError | undefined;
    try {
      const steps = isOfRun && this.#open?.isAnnounced ? undefined : this.#readSteps(line);
      if (steps !== undefined) return this.#take(steps);
    } catch (error) {
      if (!isOfRun || !(error instanceof CommandError)) throw error;
      if (error instanceof BlockedError) blocked = error;
    }
    if (!isOfRun) return undefined;
    return this.#follow(line, signal).catch((error: unknown) => {
      throw error instanceof CommandError ? (blocked ?? error) : error;
    });
  }

  get #hasRuns(): boolean {
    return this.#stepper.about.language !== "tla";
  }

  #beginsWithStep(line: string): boolean {
    if (!this.#hasRuns) return false;
    const { model } = this.#stepper;
    const names = ["lose", ...[...actionsOf(model), ...(model.processes ?? [])].map(({ name }) => name)];
    return names.some((name) => line.startsWith(name) && /^($|[\s(:;])/.test(line.slice(name.length)));
  }

  /** Follows a line of a run after the open ones. Returns what is new: nothing, if the walk stays where it is. */
  async #follow(line: string, signal: Signal | undefined): Promise<string[]> {
    this.#requireRuns();
    const { at, lines: earlier } = this.#open ?? { at: this.#at, lines: [] };
    const lines = [...earlier, line];
    const from = this.#visits[at - 1]?.state;
    const followed = await this.#stepper.follow({ lines: lines.join("\n"), ...(from && { from }) }, { signal });
    if (followed.kind === "invalid") throw new CommandError(this.#formatDiagnostics(followed.diagnostics));
    // A walk may break a claim.
    if (followed.kind === "fails" && followed.reason !== "claim")
      throw new CommandError([followed.message, ...followed.details].map(sanitize).join("\n  "));
    const first = from === undefined ? [{ state: present(followed.start), step: undefined }] : [];
    const visits = [...first, ...visitsOf(followed.steps)];
    const old = this.#visits.slice(at, this.#at);
    const changed = visits.findIndex(({ state }, index) => !isEqual(state.values, old[index]?.state.values));
    if (changed >= 0) this.#replace(at, visits);
    const isSeveral = followed.kind === "fails" || followed.states > 1;
    this.#open = isSeveral ? { at, lines, isAnnounced: true } : undefined;
    if (changed < 0) return [];
    const way = changed === visits.length - 1 ? [] : ["", ...this.#formatSteps(at + changed, this.#at)];
    const note = isSeveral ? ["", "Other states fit too. A further line of a run can choose one of them."] : [];
    return [...way, ...this.#view(), ...note];
  }

  #requireRuns(): void {
    if (!this.#hasRuns) throw new CommandError("only a `.steps` spec has runs");
  }

  async #check(line: string, signal: Signal | undefined): Promise<string[]> {
    const moved = await this.#follow(line, signal);
    this.#checks = [...this.#checks, { at: this.#at - 1, line: sanitize(line) }];
    return [...moved, "As expected."];
  }

  async #confirmFailure(claim: string, signal: Signal | undefined): Promise<string[]> {
    const settled = this.#visits.slice(0, this.#open?.at ?? this.#at);
    const isBroken = settled.some(({ step }) => step?.breaks.includes(claim));
    return [...(isBroken ? [] : await this.#follow(`fails ${claim}`, signal)), "As expected."];
  }

  #asRun(name: string): string[] {
    this.#requireRuns();
    if (name !== "" && !/^\p{L}[\p{L}\d_]*$/u.test(name))
      throw new CommandError("the name of a run is one word, like `run late_grant`");
    const { state: start } = this.#visits.slice(0, this.#at)[0] ?? this.#present;
    const steps = this.#visits.slice(1, this.#at).flatMap(({ step }) => step ?? []);
    const run = formatRun(this.#stepper, { name: name || "walk", start, steps, checks: this.#checks });
    const note = this.#options.hasOtherConstants ? ["// It needs a model with the values of `--const`."] : [];
    return ["", ...note, ...run.trimEnd().split("\n")];
  }

  /** Returns the numbers and names of the steps on a line; undefined if it does not begin with one. */
  #readSteps(line: string): readonly string[] | undefined {
    const named = /^\d/.test(line) ? undefined : this.#findNamedStep(line);
    if (named !== undefined) return [named];
    const words = splitOutsideBrackets(line);
    const [first = ""] = words;
    return /^\d/.test(first) || this.#findNamedStep(first) !== undefined ? words : undefined;
  }

  /**
   * Returns the number of the step that a text names: `P(1)`, `Send(1, 2)`, `P(1): ask`. Undefined if it names none.
   *
   * @throws CommandError if it names several, or a process that is blocked
   */
  #findNamedStep(text: string): string | undefined {
    const isNamed = (description: string): boolean =>
      description.startsWith(text) && /^($|[ :(])/.test(description.slice(text.length));
    const numbers = this.#steps.flatMap(({ description, step }, at) =>
      [description, formatStep(step) + formatChoices(step)].some(isNamed) ? [String(at + 1)] : [],
    );
    if (numbers.length > 1)
      throw new CommandError(`\`${text}\` can take one of several steps: ${joinWords(numbers, "or")}`);
    const blocked = this.#here && this.#stepper.blocked(this.#here.state);
    const waiting = numbers.length > 0 ? undefined : blocked?.find(({ description }) => isNamed(description));
    if (waiting !== undefined) throw new BlockedError(`it is blocked: ${waiting.description}`);
    return numbers[0];
  }

  /** Takes the steps with these numbers or names, one after another, or none of them. */
  #take(numbers: readonly string[]): string[] {
    const [visits, at, open, checks] = [this.#visits, this.#at, this.#open, this.#checks];
    try {
      for (const [index, number] of numbers.entries()) this.#takeOne(number, numbers.slice(0, index));
    } catch (error) {
      [this.#visits, this.#at] = [visits, at];
      this.#enter();
      [this.#open, this.#checks] = [open, checks];
      throw error;
    }
    return this.#view();
  }

  /** `before`: the steps of the same line. */
  #takeOne(word: string, before: readonly string[]): void {
    const number = /^\d/.test(word) ? word : (this.#findNamedStep(word) ?? word);
    const count = this.#here === undefined ? this.#initial.length : this.#steps.length;
    const index = /^\d+$/.test(number) ? Number(number) - 1 : -1;
    const where = before.length === 0 ? "here" : `after ${before.join(" ")}`;
    if (index < 0 || index >= count)
      throw new CommandError(`there is no step ${number} ${where}: ${formatChoiceRange(count)}`);
    const step = this.#here === undefined ? undefined : this.#steps[index];
    const state = this.#here === undefined ? this.#initial[index] : step?.state;
    if (state === undefined)
      throw new CommandError(`step ${number} ends in an error of the spec: ${step?.fault?.message ?? ""}`);
    this.#replace(this.#at, [{ state, step }]);
  }

  #goBack(argument: string): string[] {
    const steps = argument === "" ? 1 : parseNumber(argument, "back");
    const first = this.#initial.length === 1 || this.#options.start !== undefined ? 1 : 0;
    if (this.#at - steps < first)
      throw new CommandError(`only ${pluralize(this.#at - first, "step")} can be taken back`);
    return this.#move(this.#at - steps);
  }

  /** `number` counts the states from 1. */
  #goto(number: number): string[] {
    if (number > this.#visits.length || number < 1)
      throw new CommandError(`this trace has ${pluralize(this.#visits.length, "state")}`);
    return this.#move(number);
  }

  #move(at: number): string[] {
    this.#at = at;
    this.#enter();
    return this.#view();
  }

  #print(text: string): string[] {
    if (text === "") throw new CommandError("`print` needs an expression, like `print turn`");
    const state = this.#emptyState ?? this.#present.state;
    const result = this.#stepper.evaluate(state, text);
    if (result.kind === "invalid") throw new CommandError(this.#formatDiagnostics(result.diagnostics));
    if (result.kind === "value") return [`${sanitize(text)} is ${this.#style.changed(result.text)}`];
    return [
      `${sanitize(text)} has no value here: ${sanitize(result.fault.message)}`,
      ...formatPartLines(result.fault, this.#style),
    ];
  }

  async #runUntil(condition: string, signal: Signal | undefined): Promise<string[]> {
    const example = `turn ${notationOf(this.#stepper.about.language).equality} 1`;
    if (condition === "") throw new CommandError(`\`until\` needs a condition, like \`until ${example}\``);
    const line = `until ${condition}`;
    if (this.#hasRuns && (this.#here === undefined || this.#open?.isAnnounced)) {
      const moved = await this.#follow(line, signal);
      return moved.length === 0 ? ["It is true here."] : moved;
    }
    const found = await this.#stepper.find(this.#present.state, condition, { signal });
    switch (found.kind) {
      case "invalid":
        throw new CommandError(this.#formatDiagnostics(found.diagnostics));
      case "unknown":
        return [`Not found among the nearest ${pluralize(found.states, "state")}.`];
      case "nowhere": {
        const fault = found.fault && `In some of them it has no value: ${sanitize(found.fault.message)}`;
        const where = found.outside === 0 ? "" : " within the constraints";
        const none = `No state that can be reached from here${where} satisfies it`;
        return [`${none}: ${pluralize(found.states, "state")} visited.`, ...(fault === undefined ? [] : [fault])];
      }
      case "found": {
        if (found.steps.length === 0) return ["It is true here."];
        const first = this.#at;
        const { at, lines } = this.#open ?? { at: first, lines: [] };
        this.#replace(first, visitsOf(found.steps));
        this.#open = { at, lines: [...lines, line], isAnnounced: false };
        return ["", ...this.#formatSteps(first, this.#at), ...this.#view()];
      }
    }
  }

  async #explain(name: string, signal: Signal | undefined): Promise<string[]> {
    const { state } = this.#present;
    const claims = this.#stepper.claims(state);
    const isStep = name !== "" && claims.every((claim) => claim.name !== name);
    const ofStep = isStep ? explainStep(name, this.#stepper, state, this.#steps, this.#style) : undefined;
    if (name !== "") return ofStep ?? explainClaim(claims, name, this.#style);
    const special = claims.filter(({ kind, value }) => value === (kind === "reachable"));
    const others = claims.filter((claim) => !special.includes(claim)).map((claim) => sanitize(claim.name));
    const details = special.flatMap((claim) => explainClaim(claims, claim.name, this.#style));
    const named = `${joinWords(others)} (\`why NAME\` explains one)`;
    const ordinary =
      special.length === 0 ? `Nothing is violated or reached here. Claims: ${named}.` : `Other claims: ${named}.`;
    const visited = this.#visits.slice(0, this.#at).map((visit) => visit.state);
    return [
      ...details,
      ...(others.length === 0 ? [] : ["", ordinary]),
      ...(await formatAvoidability(this.#stepper, visited, this.#steps, this.#style, signal)),
    ];
  }

  #formatSteps(from: number, to: number): string[] {
    const digits = Math.max(3, this.#stepper.model.time ? 2 * String(to).length + 1 : String(to).length);
    const visits = this.#visits.slice(0, to);
    // Ticks before the first line, or after the current state, have a line of their own.
    const states = visits.map(({ state, step }, at) => ({ ...state, step: at < from ? undefined : step?.step }));
    const path = { states, isKept: (number: number) => number === this.#at - 1 };
    return visits.slice(from).flatMap(({ step }, index) => {
      const number = from + index;
      if (isMerged(path, number)) return [];
      const named = step === undefined ? ["initial state"] : [step.description, ...changesOf(step)];
      const texts = step?.step.isTick ? [formatTickRow(path, number)] : named;
      const here = number === this.#at - 1 && to === this.#visits.length && from === 0 ? "   ← here" : "";
      const indent = " ".repeat(digits + 4);
      const width = REPORT_WIDTH - indent.length - here.length;
      const [first, ...rest] = fillLines(texts, "; ", width).flatMap((line) => wrapWords(line, width));
      const marker = this.#style.faint(
        (firstOfRow(path, number) < number
          ? formatNumbers(firstOfRow(path, number), number)
          : groupDigits(number)
        ).padStart(digits),
      );
      return [`${marker}  ${first}${this.#style.strong(here)}`, ...rest.map((line) => indent + line)];
    });
  }

  #save(path: string): string[] {
    if (path === "") throw new CommandError("`save` needs the name of a file");
    if (this.#options.save === undefined) throw new CommandError("this trace cannot be saved");
    if (this.#here === undefined) throw new CommandError("choose an initial state first");
    try {
      this.#options.save(path, this.#visits.slice(0, this.#at));
    } catch (error) {
      throw new CommandError(error instanceof Error ? error.message : String(error));
    }
    return [`Saved ${pluralize(this.#at, "state")} in ${sanitize(path)}.`];
  }

  #help(): string[] {
    const commands = Object.values(this.#commands).filter(({ help }) => help !== undefined);
    const column = Math.max(...commands.map(({ use }) => use.length));
    return [
      `  ${"N".padEnd(column)}   take the step with this number; several numbers take several steps`,
      `  ${"NAME".padEnd(column)}   take a step by its name, such as P(1), Take(1, _), or P(1) P(2)`,
      ...commands.map(({ use, help }) => `  ${use.padEnd(column)}   ${help}`),
      "The first letters of a command are enough.",
    ];
  }

  get #present(): Visit {
    if (this.#stepper.model.tla?.hasOnlyAssumptions) throw new CommandError("the module has no states");
    if (this.#here === undefined) throw new CommandError("choose an initial state first");
    return this.#here;
  }

  #formatDiagnostics(diagnostics: readonly Diagnostic[]): string {
    return diagnostics.map((each) => formatDiagnostic(each, undefined, this.#style)).join("\n");
  }
}

function explainClaim(claims: readonly ClaimValue[], name: string, style: Style): string[] {
  const claim = claims.find((each) => each.name === name);
  if (claim?.why !== undefined) return ["", ...formatWhyLines(name, claim.why, "here", style)];
  if (claim?.fault !== undefined) return ["", `${sanitize(name)} has no value here: ${sanitize(claim.fault.message)}`];
  const names = claims.map((each) => `\`${each.name}\``);
  const known = names.length === 0 ? "" : `: there is ${joinWords(names)}`;
  throw new CommandError(`there is no action, process, invariant or reachable \`${name}\`${known}`);
}

/** Splits `P(0), Send(1, 2) 3` into three words. */
function splitOutsideBrackets(line: string): string[] {
  const words = [""];
  let depth = 0;
  for (const character of line) {
    if ("([{".includes(character)) depth += 1;
    if (")]}".includes(character)) depth -= 1;
    if (depth === 0 && /[\s,]/.test(character)) words.push("");
    else words[words.length - 1] += character;
  }
  return words.filter((word) => word !== "");
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

/** The text of a diagnostic has several lines, which are already printable. */
function formatMessage(message: string): string {
  return message.includes("\n") ? message : sanitize(message);
}

function formatChoiceRange(count: number): string {
  if (count === 0) return "no step is enabled";
  return count === 1 ? "there is only step 1" : `there are steps 1 to ${groupDigits(count)}`;
}

function parseNumber(argument: string, command: string): number {
  if (!/^\d+$/.test(argument)) throw new CommandError(`\`${command}\` needs a number`);
  return Number(argument);
}
