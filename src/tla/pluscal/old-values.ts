/* A statement reads the values that its step has assigned, but a definition reads those from before the step. */

import { closureOf } from "../../core/base/closure.js";
import type { OldValueNote } from "../../core/base/pluscal.js";
import { isInside, type Span } from "../../core/base/source.js";
import { parseModules } from "../syntax/parse.js";
import { freeWords, textOf } from "./formulas.js";
import type { Formula, Program, Word } from "./tree.js";

const HEADER = "---- MODULE Definitions ----\n";

export class OldValues {
  /** One for each use of a definition in the text, by its offset. */
  readonly notes = new Map<number, OldValueNote>();
  /** For each definition of `define`, the names that it reads without a prime. */
  readonly #reads = new Map<string, Set<string>>();

  /** A definition cannot read a local variable, but its parameters can have the same names. */
  readonly #globals: readonly string[];

  constructor({ definitions, variables }: Program) {
    this.#globals = variables.map(({ name }) => name);
    const { text, words } = textOf(definitions);
    const unprimed = new Set(unprimedWords(definitions));
    const placed = [...words].filter(([, word]) => unprimed.has(word));
    const namesIn = (span: Span) =>
      placed.flatMap(([start, word]) => (isInside({ start, end: start + 1 }, span) ? [word.text] : []));
    for (const unit of parseModules(`${HEADER}${text}\n====`, -HEADER.length).modules[0]?.units ?? [])
      if (unit.kind === "operator" || unit.kind === "function")
        this.#reads.set(unit.name.text, new Set(namesIn(unit.span)));
  }

  /** Records the definitions in an expression that read one of the assigned global variables. */
  read(formula: Formula, assigned: ReadonlySet<string>): void {
    if (assigned.size === 0) return;
    for (const { text: name, span } of unprimedWords(formula).filter(({ text }) => this.#reads.has(text))) {
      const reads = closureOf(this.#reads.get(name) ?? [], (each) => this.#reads.get(each));
      const variable = this.#globals.find((each) => assigned.has(each) && reads.has(each));
      if (variable === undefined || span === undefined) continue;
      const message = `${name} reads ${variable} from before this step assigned it; for the new value, pass it in`;
      this.notes.set(span.start, { name, message, span });
    }
  }
}

/** Leaves out `x` in `x'`, and `F` in `F(a)'`. */
function unprimedWords(formula: Formula): Word[] {
  const words = formula.flat();
  const primed = new Set<Word | undefined>();
  const callees: (Word | undefined)[] = [];
  for (const [at, word] of words.entries()) {
    if (word.text === "(") callees.push(words[at - 1]);
    const operand = word.text === ")" ? callees.pop() : word;
    if (words[at + 1]?.text === "'") primed.add(operand);
  }
  return freeWords(formula).filter((word) => !primed.has(word));
}
