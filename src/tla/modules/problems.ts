import { type Diagnostic, type Extra, error, INCOMPLETE_CONFIG, isError, warning } from "../../core/base/diagnostic.js";
import { DiagnosticError } from "../../core/base/diagnostic-error.js";
import type { Span } from "../../core/base/source.js";

export const codes = {
  module: "E0901",
  unknown: "E0902",
  twice: "E0903",
  arity: "E0904",
  level: "E0905",
  instance: "E0906",
  misplaced: "E0907",
  size: "E0908",
  constant: "E0910",
  config: INCOMPLETE_CONFIG,
  invariant: "E0912",
  noNext: "E0913",
  moduleName: "W0301",
  ambiguous: "W0302",
  noEffect: "W0303",
  initialOnly: "W0304",
} as const;

const CONFIG_SYNTAX = "E0853";

/** The exit statuses of TLC by code, and in the order in which it looks for them. Any other code counts as E0901. */
const STATUSES: ReadonlyMap<string, number> = new Map([
  [CONFIG_SYNTAX, 255],
  [codes.module, 150],
  [codes.constant, 151],
  [codes.invariant, 76],
  [codes.config, 151],
  [codes.noNext, 75],
]);

/** Returns the exit status of TLC for the diagnostics of `loadSpec`. It is 0 if they have no error. */
export function tlcStatusOf(diagnostics: readonly Diagnostic[]): number {
  const found = new Set(diagnostics.filter(isError).map(({ code }) => (STATUSES.has(code) ? code : codes.module)));
  return [...STATUSES].find(([code]) => found.has(code))?.[1] ?? 0;
}

const MAX_PROBLEMS = 30;

/** Collects diagnostics, each once. */
export class Problems {
  #list: Diagnostic[] = [];
  #errors = 0;

  get list(): readonly Diagnostic[] {
    return this.#list;
  }

  get hasError(): boolean {
    return this.#errors > 0;
  }

  add(diagnostic: Diagnostic): void {
    const { span, message } = diagnostic;
    if (!this.#hasRoom(isError(diagnostic)) && diagnostic.misreading === undefined) return;
    if (this.#list.some((each) => each.span?.start === span?.start && each.message === message)) return;
    this.#list.push(diagnostic);
    if (isError(diagnostic)) this.#errors += 1;
  }

  addAll(diagnostics: readonly Diagnostic[]): void {
    for (const diagnostic of diagnostics) this.add(diagnostic);
  }

  /** `extra` may be a function, if it is costly. */
  report(code: string, span: Span, message: string, extra: Extra | (() => Extra) = {}): void {
    const isAnError = code.startsWith("E");
    if (!this.#hasRoom(isAnError)) return;
    this.add((isAnError ? error : warning)(code, span, message, typeof extra === "function" ? extra() : extra));
  }

  #hasRoom(isAnError: boolean): boolean {
    return (isAnError ? this.#errors : this.#list.length - this.#errors) < MAX_PROBLEMS;
  }
}

/** Ends the loading of a spec that exceeds a limit. */
export class TooLarge extends DiagnosticError {}

export function countArguments(count: number): string {
  return count === 0 ? "no arguments" : count === 1 ? "1 argument" : `${count} arguments`;
}

/** A name as a user writes it, in backquotes. */
export function quote(name: string): string {
  return `\`${name === "-." ? "-" : name}\``;
}
