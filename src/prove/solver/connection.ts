/* The exchange of text with one context of Z3. Z3 goes on after an error, so every answer has to be as expected. */

import { scalarOf } from "../terms/evaluate.js";
import type { Scalar } from "../terms/term.js";
import { type Limits, SolverError } from "./session.js";

/** A context of Z3. */
export interface Context {
  /** Runs SMT-LIB commands, and returns their output. */
  run(commands: string): string;
  close(): void;
}

export type Status = "sat" | "unsat" | "unknown";

const largestLimit = 2 ** 32 - 1;

export class Connection {
  private failure: string | undefined;
  private isClosed = false;

  constructor(private readonly context: Context) {}

  send(commands: string): void {
    if (commands !== "") this.ask(commands, /^$/);
  }

  /** The limits are set only around the search: they are global in Z3, and would make `push` end in an error. */
  check(command: string, { milliseconds, resources }: Limits): Status {
    let text = command;
    const options = [
      ["timeout", milliseconds, largestLimit],
      ["rlimit", resources, 0],
    ] as const;
    for (const [option, limit = Infinity, none] of options) {
      if (limit <= 0) return "unknown";
      if (limit < largestLimit)
        text = `(set-option :${option} ${Math.ceil(limit)})${text}(set-option :${option} ${none})`;
    }
    return this.ask(text, /^(sat|unsat|unknown)$/) as Status;
  }

  core(names: readonly string[]): Set<string> {
    if (names.length === 0) return new Set();
    const answer = this.ask("(get-unsat-core)", /^\([\w\s]*\)$/);
    const core = answer.match(/\w+/g) ?? [];
    return core.every((name) => names.includes(name)) ? new Set(core) : this.fail(answer);
  }

  values(names: readonly string[]): Scalar[] {
    if (names.length === 0) return [];
    const answer = this.ask(`(get-value (${names.join(" ")}))`, /^\(\(/);
    const pairs = [...answer.matchAll(/\((\w+)\s+(?:(true|false)|(\d+)|\(-\s+(\d+)\))\)/g)];
    if (pairs.length !== names.length || pairs.some((pair, index) => pair[1] !== names[index])) this.fail(answer);
    return pairs.map((pair) => (pair[2] ? pair[2] === "true" : scalarOf(BigInt(pair[3] ?? `-${pair[4]}`))));
  }

  close(): void {
    if (!this.isClosed) this.context.close();
    this.isClosed = true;
    this.failure = "the connection to the solver is closed";
  }

  private ask(commands: string, expected: RegExp): string {
    if (this.failure) throw new SolverError(this.failure);
    this.failure = "the solver has stopped in the middle of a command";
    const answer = this.context.run(commands).trim();
    this.failure = undefined;
    return expected.test(answer) && !answer.includes("(error") ? answer : this.fail(answer);
  }

  private fail(answer: string): never {
    this.failure = `unexpected answer from the solver: ${answer.slice(0, 300)}`;
    throw new SolverError(this.failure);
  }
}
