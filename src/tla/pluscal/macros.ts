/* The macros of an algorithm, and their expansion. */
import type { Note } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { declaredTwice, refuse, tooLarge, unassignableArgument, unknownName, wrongArgumentCount } from "./errors.js";
import { concatenate, freeWords, substituteWords } from "./formulas.js";
import { duplicates } from "./rules.js";
import {
  type Assignment,
  allStatements,
  type Binder,
  type Formula,
  MAX_DEPTH,
  type Named,
  type Statement,
  Unreadable,
} from "./tree.js";

/** Macros that call macros can grow exponentially. */
const MAX_EXPANDED_WORDS = 200_000;

interface Macro extends Named {
  readonly parameters: readonly Named[];
  readonly body: readonly Statement[];
}

interface Call {
  readonly span: Span;
  readonly values: ReadonlyMap<string, Formula>;
}

export class Macros {
  readonly #macros = new Map<string, Macro>();
  /** The binders of the `with` statements in macros. */
  readonly #withs = new Set<Binder | undefined>();
  #expandedWords = 0;

  constructor(readonly corrections: Note[]) {}

  get all(): readonly Macro[] {
    return [...this.#macros.values()];
  }

  define(macro: Macro): void {
    const other = this.#macros.get(macro.name);
    if (other !== undefined) refuse(declaredTwice(macro, other.span));
    for (const error of duplicates(macro.parameters)) refuse(error);
    for (const { binder } of allStatements(macro.body)) this.#withs.add(binder);
    this.#macros.set(macro.name, macro);
  }

  /** Returns the statements that the call at `span` stands for. */
  expand(callee: Named, operands: readonly Formula[], span: Span): Statement[] {
    const advice = `define a macro before its first use; for a procedure, write \`call ${callee.name}(…)\``;
    const { parameters, body } =
      this.#macros.get(callee.name) ?? refuse(unknownName("macro", callee, this.#macros.keys(), advice));
    if (operands.length !== parameters.length) refuse(wrongArgumentCount(callee, parameters, operands.length));
    const values = new Map(parameters.map(({ name }, index) => [name, operands[index] ?? []]));
    try {
      const statements = body.map((each) => this.#statement(each, { span, values }, 0));
      statements[0]?.spans.unshift(span);
      return statements;
    } catch (thrown) {
      if (!(thrown instanceof Unreadable) || thrown.diagnostics.length > 0) throw thrown;
      return refuse(tooLarge(span, "the expansion of this macro is too large"));
    }
  }

  #statement(original: Statement, call: Call, depth: number): Statement {
    if (depth > MAX_DEPTH) throw new Unreadable();
    this.#count(original.spans.length + original.blocks.length);
    return {
      ...original,
      macroCall: call.span,
      spans: [...original.spans],
      formulas: original.formulas.map((each) => this.#counted(this.#substitute(each, original, call))),
      assignments: original.assignments.map((each) => this.#assignment(each, original, call)),
      blocks: original.blocks.map((block) => block.map((each) => this.#statement(each, call, depth + 1))),
    };
  }

  #assignment({ name, span, path, value }: Assignment, original: Statement, call: Call): Assignment {
    const [[variable = { text: name, span }, ...rest] = [], ...lines] = call.values.get(name) ?? [];
    if (!/^\d*[a-z_]/i.test(variable.text)) refuse(unassignableArgument(variable.span ?? call.span, name));
    return {
      name: variable.text,
      span: variable.span,
      path: this.#counted(concatenate([rest, ...lines], this.#substitute(path, original, call))),
      value: this.#counted(this.#substitute(value, original, call)),
    };
  }

  #substitute(formula: Formula, { macroCall }: Statement, { values }: Call): Formula {
    const free = new Set(freeWords(formula));
    return substituteWords(formula, (word) => {
      const { text, span, binder } = word;
      const value = values.get(text);
      if (value === undefined || binder === undefined) return free.has(word) ? value : undefined;
      const [name, ...more] = value.flat();
      if (name?.text === text && more.length === 0) return undefined;
      const declares = macroCall === undefined && !this.#withs.has(binder) && isSharedName(value, values);
      if (!declares && span) this.corrections.push({ span, message: "replaces this bound name with an argument" });
      return declares ? value : undefined;
    });
  }

  #counted(formula: Formula): Formula {
    this.#count(formula.reduce((sum, line) => sum + line.length + 1, 1));
    return formula;
  }

  #count(words: number): void {
    this.#expandedWords += words;
    if (this.#expandedWords > MAX_EXPANDED_WORDS) throw new Unreadable();
  }
}

/** True for `j` in `Fill(j, j + 1)`, which chooses the bound name in `macro Fill(i, e) { f := [i \in S |-> e] }`. */
function isSharedName(argument: Formula, values: Call["values"]): boolean {
  const [name, ...more] = argument.flat().map(({ text }) => text);
  if (more.length > 0 || !/^(?!TRUE$|FALSE$)\d*[a-z_]/i.test(name ?? "")) return false;
  return [...values.values()].some((other) => other !== argument && other.flat().some(({ text }) => text === name));
}
