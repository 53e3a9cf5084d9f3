/* The exchange of text with one context of Z3. Z3 goes on after an error, so every answer has to be as expected. */

import { scalarOf } from "../terms/evaluate.js";
import type { Scalar, Sort } from "../terms/term.js";
import { PRICES, SECOND, spend } from "../work.js";
import { type Limits, SolverError } from "./session.js";

/** A context of Z3. */
export interface Context {
  /** Runs SMT-LIB commands, and returns their output. */
  run(commands: string): string;
  close(): void;
}

export type Status = "sat" | "unsat" | "unknown";

const largestLimit = 2 ** 32 - 1;
/** Values are read as the arguments of a function that has no meaning. That is three times as fast as `get-value`. */
const rowLength = 32;
const preamble = [
  "(set-option :produce-unsat-cores true)(set-option :model.compact false)(set-option :pp.min_alias_size 1000000)",
  ...["Int", "Bool"].map((sort) => `(declare-fun row${sort} (${`${sort} `.repeat(rowLength)}) Int)`),
].join("");

export class Connection {
  private failure: string | undefined;
  private isClosed = false;
  private usedResources = 0;

  constructor(private readonly context: Context) {
    spend("context");
    this.send(preamble);
  }

  send(commands: string): void {
    spend("sentCharacter", commands.length);
    if (commands !== "") this.ask(commands, /^$/);
  }

  /** The limits are set only around the search: they are global in Z3, and would make `push` end in an error. */
  check(command: string, { milliseconds = Infinity, resources = Infinity }: Limits): Status {
    const limit = Math.ceil(Math.min(resources, ((milliseconds / 1000) * SECOND) / PRICES.resource));
    if (limit <= 0) return "unknown";
    const text = limit < largestLimit ? `(set-option :rlimit ${limit})${command}(set-option :rlimit 0)` : command;
    const status = this.ask(text, /^(sat|unsat|unknown)$/) as Status;
    const used = Number(this.ask("(get-info :rlimit)", /^\(:rlimit \d+\)$/).replace(/\D/g, ""));
    spend("search");
    spend("resource", (used - this.usedResources) >>> 0);
    this.usedResources = used;
    return status;
  }

  core(names: readonly string[]): Set<string> {
    if (names.length === 0) return new Set();
    const answer = this.ask("(get-unsat-core)", /^\([\w\s]*\)$/);
    const core = answer.match(/\w+/g) ?? [];
    return core.every((name) => names.includes(name)) ? new Set(core) : this.fail(answer);
  }

  /** Returns the values of some constants of one sort. */
  values(names: readonly string[], sort: Sort): Scalar[] {
    const values: Scalar[] = [];
    spend("readValue", names.length);
    const zero = sort === "Int" && 0;
    while (values.length < names.length) {
      const row = Array.from({ length: rowLength }, (_, index) => names[values.length + index] ?? zero);
      const answer = this.ask(`(eval (row${sort} ${row.join(" ")}))`, /^\(row\w+(\s+(\w+|\(-\s+\d+\)))+\)$/);
      const words = answer
        .replace(/-\s+/g, "-")
        .match(/[-\w]+/g)
        ?.slice(1);
      if (words?.length !== rowLength) this.fail(answer);
      // Z3 prints the name of a constant whose value does not matter.
      values.push(...words.map((word, index) => (word === row[index] ? zero : this.parse(word))));
    }
    return values.slice(0, names.length);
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

  private parse(word: string): Scalar {
    if (word === "true" || word === "false") return word === "true";
    return /^-?\d+$/.test(word) ? scalarOf(BigInt(word)) : this.fail(word);
  }

  private fail(answer: string): never {
    this.failure = `unexpected answer from the solver: ${answer.slice(0, 300)}`;
    throw new SolverError(this.failure);
  }
}
