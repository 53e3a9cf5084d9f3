/* Reads an algorithm in either syntax, and expands its macros. */
import { concatenate, formulaOf, substitute } from "./formulas.js";
import {
  type Assignment,
  type Formula,
  type Mentions,
  type Program,
  type Routine,
  type Statement,
  statement,
  Unreadable,
  type Variable,
} from "./tree.js";
import type { Words } from "./words.js";

const MAX_DEPTH = 100;
/** Macros that call macros can grow exponentially. */
const MAX_EXPANDED_WORDS = 50_000;

const AFTER_VARIABLES = ["begin", "{", "procedure", "process", "fair", "define", "macro"];

interface Macro {
  readonly parameters: readonly string[];
  readonly body: readonly Statement[];
}

export class Reader {
  readonly #macros = new Map<string, Macro>();
  #mentions: Mentions = { minusLabels: [], plusLabels: [], calls: [] };
  #hasBraces = false;
  #hasDefaultValue = false;
  #depth = 0;
  #expandedWords = 0;

  /** `fairness` is that of a process without `fair`. */
  constructor(
    readonly words: Words,
    readonly fairness: string,
  ) {}

  program(): Program {
    const { words } = this;
    const { span } = words;
    const name = words.next();
    this.#hasBraces = words.accept("{");
    const variables = this.#variables();
    let definitions: Formula = [];
    if (words.accept("define")) {
      if (this.#hasBraces) words.expect("{");
      definitions = words.formula();
      this.#end("define");
    }
    while (words.accept("macro")) {
      const macro = words.next();
      this.#macros.set(macro, { parameters: this.#inParentheses(() => words.next()), body: this.#body("macro") });
    }
    const procedures: Routine[] = [];
    while (words.accept("procedure")) procedures.push(this.#procedure());
    const threads: Routine[] = [];
    while (words.at("fair", "process")) threads.push(this.#process());
    if (threads.length === 0) {
      // The translator adds what the main body mentions to the last procedure.
      const body = this.#body("algorithm");
      threads.push({
        kind: "main",
        name: "",
        span,
        parameters: [],
        variables: [],
        body,
        mentions: this.#freshMentions(),
      });
    }
    return { name, span, hasDefaultValue: this.#hasDefaultValue, variables, definitions, procedures, threads };
  }

  #freshMentions(): Mentions {
    this.#mentions = { minusLabels: [], plusLabels: [], calls: [] };
    return this.#mentions;
  }

  #procedure(): Routine {
    const { span } = this.words;
    const name = this.words.next();
    const mentions = this.#freshMentions();
    const parameters = this.#inParentheses(() => this.#variable());
    const variables = this.#variables();
    return { kind: "procedure", name, span, parameters, variables, body: this.#body("procedure"), mentions };
  }

  #process(): Routine {
    const { words } = this;
    const fairness = words.accept("fair") ? (words.accept("+") ? "sf" : "wf") : this.fairness;
    words.expect("process");
    if (this.#hasBraces) words.expect("(");
    const { span } = words;
    const name = words.next();
    const process = { fairness, relation: words.next(), id: words.formula() };
    if (this.#hasBraces) words.expect(")");
    const mentions = this.#freshMentions();
    const variables = this.#variables();
    return { kind: "process", name, span, parameters: [], variables, body: this.#body("process"), mentions, process };
  }

  #inParentheses<Item>(item: () => Item): Item[] {
    const items: Item[] = [];
    this.words.expect("(");
    while (!this.words.accept(")")) {
      if (items.length > 0) this.words.expect(",");
      items.push(item());
    }
    return items;
  }

  #variables(): Variable[] {
    const variables: Variable[] = [];
    if (!this.words.accept("variable", "variables")) return variables;
    while (!this.words.at(...AFTER_VARIABLES)) {
      variables.push(this.#variable());
      this.words.accept(",", ";");
    }
    return variables;
  }

  #variable(): Variable {
    const { words } = this;
    const { span } = words;
    const name = words.next();
    if (words.at("=", "\\in", "∈")) return { name, span, relation: words.next(), value: words.formula() };
    this.#hasDefaultValue = true;
    return { name, span, relation: "=", value: formulaOf("defaultInitValue") };
  }

  #body(keyword: string): Statement[] {
    this.words.expect(this.#hasBraces ? "{" : "begin");
    const body = this.#sequence();
    this.#end(keyword);
    return body;
  }

  #end(keyword: string): void {
    this.words.expect(this.#hasBraces ? "}" : "end");
    if (!this.#hasBraces) this.words.expect(keyword);
    this.words.accept(";");
  }

  #sequence(): Statement[] {
    const parts: Statement[][] = [];
    while (!this.words.at("end", "else", "elsif", "or", "}")) parts.push(this.#labelled());
    return parts.flat();
  }

  #block(): Statement[] {
    return this.#hasBraces ? this.#labelled() : this.#sequence();
  }

  #nested<Result>(read: () => Result): Result {
    if (++this.#depth > MAX_DEPTH) throw new Unreadable();
    const result = read();
    this.#depth--;
    return result;
  }

  /** Reads a statement, a call of a macro or a block in braces, with its label. */
  #labelled(): Statement[] {
    const { words } = this;
    const { offset } = words;
    const label = words.peek(1) === ":" ? words.next() : "";
    const span = words.spanFrom(offset);
    if (label !== "") {
      words.next();
      if (words.accept("+")) this.#mentions.plusLabels.push(label);
      else if (words.accept("-")) this.#mentions.minusLabels.push(label);
    }
    const statements = this.#nested(() => {
      if (words.at("{")) return this.#body("");
      return this.#macros.has(words.peek()) && words.peek(1) === "(" ? this.#macroCall() : [this.#statement()];
    });
    if (label !== "" && statements[0] !== undefined) {
      statements[0].label = label;
      statements[0].spans.unshift(span);
    }
    return statements;
  }

  #statement(): Statement {
    const { words } = this;
    const { offset } = words;
    if (words.accept("if")) return this.#closed(this.#if(offset));
    if (words.accept("while")) {
      const formulas = [this.#condition("do")];
      return this.#closed(statement("while", { formulas, spans: [words.spanFrom(offset)], blocks: [this.#block()] }));
    }
    if (words.accept("either")) {
      const spans = [words.spanFrom(offset)];
      const blocks = [this.#block()];
      while (words.accept("or")) blocks.push(this.#block());
      return this.#closed(statement("either", { blocks, spans }));
    }
    if (words.accept("with")) {
      if (this.#hasBraces) words.expect("(");
      return this.#closed(this.#with(offset));
    }
    const simple = { ...this.#simple(), spans: [words.spanFrom(offset)] };
    words.accept(";");
    return simple;
  }

  #closed(compound: Statement): Statement {
    if (!this.#hasBraces) this.#end(compound.kind);
    return compound;
  }

  #condition(keyword: string): Formula {
    if (this.#hasBraces) this.words.expect("(");
    const condition = this.words.formula();
    this.words.expect(this.#hasBraces ? ")" : keyword);
    return condition;
  }

  #if(start: number): Statement {
    const formulas = [this.#condition("then")];
    const spans = [this.words.spanFrom(start)];
    const blocks = [this.#block()];
    const { offset } = this.words;
    if (this.words.accept("elsif")) blocks.push([this.#nested(() => this.#if(offset))]);
    else blocks.push(this.words.accept("else") ? this.#block() : []);
    return statement("if", { formulas, blocks, spans });
  }

  #with(start: number): Statement {
    const { words } = this;
    const binding = { nameSpan: words.span, name: words.next(), detail: words.next(), formulas: [words.formula()] };
    const spans = [words.spanFrom(start)];
    words.accept(",", ";");
    const body = words.accept(this.#hasBraces ? ")" : "do")
      ? this.#block()
      : [this.#nested(() => this.#with(words.offset))];
    return statement("with", { ...binding, blocks: [body], spans });
  }

  #simple(): Statement {
    const { words } = this;
    if (words.accept("when", "await")) return statement("when", { formulas: [words.formula()] });
    if (words.at("print", "assert")) return statement(words.next(), { formulas: [words.formula()] });
    if (words.at("skip", "return")) return statement(words.next());
    if (words.accept("goto"))
      return statement("goto", { nameSpan: words.span, name: words.next().replaceAll('"', "") });
    if (words.accept("call")) {
      const call = { nameSpan: words.span, name: words.next(), formulas: this.#inParentheses(() => words.formula()) };
      if (!this.#mentions.calls.includes(call.name)) this.#mentions.calls.push(call.name);
      words.accept(";");
      if (words.accept("goto")) return statement("callGoto", { ...call, detail: words.next().replaceAll('"', "") });
      return statement(words.accept("return") ? "callReturn" : "call", call);
    }
    const assignments: Assignment[] = [];
    do {
      const target = { span: words.span, name: words.next(), path: words.formula() };
      words.expect(":=", "≔");
      assignments.push({ ...target, value: words.formula() });
    } while (words.accept("||", "‖"));
    return statement("assignment", { assignments });
  }

  #macroCall(): Statement[] {
    const { words } = this;
    const { offset } = words;
    const { parameters = [], body = [] } = this.#macros.get(words.next()) ?? {};
    const operands = this.#inParentheses(() => words.formula());
    const call = words.spanFrom(offset);
    words.accept(";");
    const values = new Map(parameters.map((name, index) => [name, operands[index] ?? []]));
    return body.map((each, at) => ({
      ...this.#expand(each, values),
      spans: at === 0 ? [call, ...each.spans] : each.spans,
    }));
  }

  #expand(original: Statement, values: ReadonlyMap<string, Formula>): Statement {
    const expand = (formula: Formula): Formula => this.#counted(substitute(formula, values));
    const assignments = original.assignments.map(({ name, path, value }) => {
      const [[variable, ...rest] = [], ...lines] = values.get(name) ?? [];
      const whole = concatenate([rest, ...lines], expand(path));
      return { name: variable?.text ?? name, path: this.#counted(whole), value: expand(value) };
    });
    this.#counted([]);
    const blocks = this.#nested(() => original.blocks.map((block) => block.map((each) => this.#expand(each, values))));
    return { ...original, formulas: original.formulas.map(expand), assignments, blocks };
  }

  #counted(formula: Formula): Formula {
    this.#expandedWords += formula.reduce((sum, line) => sum + line.length + 1, 1);
    if (this.#expandedWords > MAX_EXPANDED_WORDS) throw new Unreadable();
    return formula;
  }
}
