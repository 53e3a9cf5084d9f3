import { present } from "../../core/base/present.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { CallError } from "../errors.js";
import { Child } from "./child.js";
import type { Driver } from "./driver.js";
import { brokenProtocol, hintFor, quote, silentProgram } from "./errors.js";
import type { Edge, Graph } from "./graph.js";
import type { Members } from "./plain-values.js";
import { type Answer, formatStart, formatStep } from "./protocol.js";
import { Subject } from "./run.js";
import { Timeout } from "./time-limit.js";

/** A call that has failed. The message continues "the program". After a crash, the cause is a line of its output. */
export class FailedCall extends Error {}

/** The calls that an error lists. */
const MAX_CALLS = 20;
/** The time that a program which has not answered gets to exit, and so to flush its output. */
const FLUSH_MS = 1000;

/** Finds the message of a crash in the error output of most languages. */
const CRASH = /^(?=\S).*(error|exception|panic|assert|fatal)/i;

const EMPTY_ERROR = "reported an error without a text. If there is no error, write `null` or leave `error` out.";
const LINE_BREAK = "end each answer with a line break, and send all other prints to standard error";
const UNENDED = "either the program hangs or ends in the middle of an answer, or the answer lacks its line break";
const SAME_NAMES = "give the same names in each `state`; some serializers omit null or empty values, so turn that off";
const AT_THE_END = "exit with status 0 at the end of the input";

/**
 * Drives a program through the protocol. One process serves all paths, unless it ends or hangs. After a violation of
 * the protocol, every call fails at once, and `close` throws the reason.
 */
export class ProgramDriver implements Driver {
  readonly subject: Subject;
  readonly actions: Driver["actions"];
  /** The process of the last call. */
  child: Child | undefined;
  /** The names in each `state`, and whether a step has ever changed their values. */
  compared: readonly string[] = [];
  hasChanged = false;
  isInterrupted = false;
  #isOpen = false;
  #hasAnswered = false;
  #state: Members = {};
  #path: string[] = [];
  readonly #requests = new Map<Edge, string>();
  /** For each action that has passed, whether one of its answers has followed a choice. */
  readonly #hasFollowed = new Map<string, boolean>();
  readonly #choosable: ReadonlySet<string>;

  /** `timeout`: milliseconds for each answer. */
  constructor(
    graph: Graph,
    readonly command: readonly string[],
    readonly timeout: number,
  ) {
    // The child has the time limit. That of a subject would cost a thread for each call.
    this.subject = new Subject(graph, this, Infinity);
    const signatures = graph.calls.signatures.flat();
    const take = (_: unknown, _args: Members, choices: Members) => this.#take(choices);
    this.actions = Object.fromEntries(signatures.map(({ name }) => [name, take]));
    const choices = signatures.flatMap((each) => each.choices.map(({ name }) => name));
    this.#choosable = new Set([...choices, ...this.subject.observer.variables]);
  }

  start(initial: Members): Promise<void> {
    if (this.isInterrupted) throw new FailedCall("was interrupted");
    if (this.child?.fault !== undefined) throw this.child.fault;
    if (!this.#isOpen) this.child = new Child(this.command, this.timeout);
    this.#isOpen = true;
    this.#path = [];
    return this.#take(initial);
  }

  observe(): Members {
    return this.#state;
  }

  /** Ends the process within two seconds, and starts no other. */
  interrupt(): void {
    this.isInterrupted = true;
    void this.child?.close(FLUSH_MS);
  }

  /**
   * Ends the process. The next path starts another.
   *
   * @param hasPassed true if a bad end of the program would otherwise go unnoticed
   * @throws CallError E0796, E0797
   */
  async close(hasPassed = false): Promise<void> {
    const { child } = this;
    if (child === undefined) return;
    this.#isOpen = false;
    await child.close();
    if (this.isInterrupted) return;
    if (hasPassed && child.rest.trim() !== "")
      child.fault ??= brokenProtocol(`the program printed ${quote(child.rest)} after its last answer`, LINE_BREAK);
    if (hasPassed && child.hasFailed)
      child.fault ??= brokenProtocol(`the program ${child.ending} after its last answer`, AT_THE_END);
    if (child.fault === undefined) return;
    const calls = [...(this.#path.length > MAX_CALLS ? ["…"] : []), ...this.#path.slice(-MAX_CALLS)];
    const notes = [
      `the path so far: ${calls.join(", ")}`,
      `the last request: ${truncate(child.lastRequest, 400)}`,
      ...child.errorLines.map((line) => `standard error: ${line}`),
    ].map((message) => ({ message: sanitize(message) }));
    throw new CallError({ ...child.fault.diagnostic, notes: child.hasStarted ? notes : [] });
  }

  /** Like `close`, for a process that only repeats a failure. Returns it, and ignores its `fault`. */
  async discard(): Promise<Child | undefined> {
    const { child } = this;
    this.#isOpen = false;
    await child?.close();
    this.child = undefined;
    return child;
  }

  async #take(choices: Members): Promise<void> {
    const child = present(this.child);
    const edge = present(this.subject.current);
    if (child.fault !== undefined) throw child.fault;
    this.#path.push(edge.call.text);
    const names = this.subject.namesOfChoices(edge);
    const hasFollowed = this.#hasFollowed.get(edge.call.name);
    let follows: Answer["follows"];
    try {
      const request = this.#requests.getOrInsertComputed(edge, () => this.#requestFor(edge));
      const answer = await this.#ask(child, request);
      follows = answer.follows;
      this.#accept(answer, edge, child);
      follows ??= [];
      this.#hasFollowed.set(edge.call.name, hasFollowed || follows.some((name) => names.includes(name)));
    } finally {
      // The run notes each choice that is read. A call that fails may have used any of them.
      this.subject.reads = follows ? "known" : hasFollowed === false ? "unlikely" : "assumed";
      for (const name of follows ?? names) if (names.includes(name)) void choices[name];
    }
  }

  #requestFor(edge: Edge): string {
    const { graph } = this.subject;
    const names = this.subject.namesOfChoices(edge);
    const choices = names.flatMap((name) => graph.choices(edge).find((each) => each.name === name) ?? []);
    return edge.from === graph.root ? formatStart(choices) : formatStep(edge.call.name, edge.call.args, choices);
  }

  /** @throws FailedCall, Timeout, or the fault of the child */
  async #ask(child: Child, request: string): Promise<Answer> {
    const answer = await child.ask(request).catch((late: Timeout) => late);
    if (answer !== undefined && !(answer instanceof Timeout)) {
      this.#hasAnswered = true;
      return answer;
    }
    const { answers, rest } = child;
    this.#isOpen = false;
    await child.close(this.#hasAnswered ? 0 : FLUSH_MS);
    const unended = answer === undefined ? child.rest : rest;
    if (unended.trim() !== "" && (answer !== undefined || !child.hasFailed))
      child.fault ??= brokenProtocol(`the program printed ${quote(unended)} without a line break`, UNENDED);
    if (!this.#hasAnswered)
      child.fault ??= silentProgram(
        answer === undefined ? child.ending : undefined,
        child.answers > answers,
        this.timeout,
      );
    const cause = child.errorLines.findLast((line) => CRASH.test(line));
    throw child.fault ?? answer ?? new FailedCall(child.ending, { cause });
  }

  /** @throws FailedCall, or the fault of the child */
  #accept({ state, follows, error }: Answer, { from }: Edge, child: Child): void {
    const { observer, graph } = this.subject;
    const refuse = (problem: string, hint: string): never => {
      child.fault ??= brokenProtocol(problem, hint);
      throw child.fault;
    };
    this.#state = state ?? {};
    const observed = observer.resolve(this.#state, (name) =>
      refuse(`\`state\` has ${quote(name)}, which is no variable or definition`, hintFor(name, observer.names)),
    );
    const unknown = follows?.find((name) => !this.#choosable.has(name));
    if (unknown !== undefined)
      refuse(`\`follows\` has ${quote(unknown)}, which is no choice or variable`, hintFor(unknown, this.#choosable));
    if (typeof error === "string")
      throw new FailedCall(error === "" ? EMPTY_ERROR : `reported an error: ${truncate(error, 2000)}`);
    const names = Object.keys(this.#state);
    if (this.compared.length === 0) this.compared = names;
    const added = names.find((name) => !this.compared.includes(name));
    const odd = added ?? this.compared.find((name) => !names.includes(name));
    if (odd !== undefined) refuse(`${quote(odd)} is in the \`state\` of some answers, but not of all`, SAME_NAMES);
    this.hasChanged ||= from !== graph.root && !this.subject.agrees(from, observed);
  }
}
