/* Reads an algorithm in either syntax, and expands its macros. It stops at the first error. */
import { correcting, type Note } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { bindBody } from "./binders.js";
import { assignedBoundName, misplaced, placeOf, refuse, syntaxError, tooLarge } from "./errors.js";
import { AFTER_SEQUENCE, AFTER_VARIABLES, type Construct, FORMS, RELATIONS, SEPARATING, STATEMENTS } from "./forms.js";
import { formulaOf } from "./formulas.js";
import { appendJump } from "./jumps.js";
import { Macros } from "./macros.js";
import type { PlusCalOptions } from "./options.js";
import {
  type Assignment,
  allStatements,
  type Formula,
  MAX_DEPTH,
  type Mentions,
  type Named,
  type Program,
  type Routine,
  type Statement,
  statement,
  type Variable,
} from "./tree.js";
import type { Words } from "./words.js";

export class Reader {
  readonly #corrections: Note[] = [];
  readonly #macros = new Macros(this.#corrections);
  /** The constructs around the next token, the innermost last. */
  readonly #open: Construct[] = [];
  #mentions: Mentions = { minusLabels: [], plusLabels: [], calls: [], writtenCalls: new Set() };
  #hasBraces = false;
  /** True while reading a statement that is a whole block without braces. */
  #isBare = false;
  /** The offset of the `return` or `goto` after the last `call` that was such a block. */
  #jumpAfterCall = -1;
  #hasDefaultValue = false;
  /** True after reading `fair` before the main body, which only version 1.5 of PlusCal has. */
  hasFairBody = false;

  constructor(
    readonly words: Words,
    readonly options: PlusCalOptions,
  ) {}

  program(): Program {
    const { words } = this;
    const { name, span } = this.#name();
    this.#hasBraces = words.accept("{");
    const variables = this.#variables();
    const definitions = words.accept("define") ? this.#inside("define", () => this.#definitions()) : [];
    while (words.accept("macro")) this.#inside("macro", () => this.#macro());
    const procedures: Routine[] = [];
    while (words.accept("procedure")) procedures.push(this.#inside("procedure", () => this.#procedure()));
    this.hasFairBody =
      this.options.version === "1.5" && ![words.peek(1), words.peek(2)].includes("process") && words.accept("fair");
    if (this.hasFairBody) words.accept("+");
    const threads: Routine[] = [];
    while (words.at("fair", "process")) threads.push(this.#inside("process", () => this.#process()));
    if (words.at("variable", "variables", "define", "macro", "procedure")) {
      const hint = "the order is: one `variables`, one `define`, macros, procedures, processes";
      refuse(misplaced(words.span, `\`${words.peek()}\` comes too late`, hint));
    }
    if (threads.length === 0) {
      // The translator adds what the main body mentions to the last procedure.
      const body = this.#body();
      threads.push({
        kind: "main",
        name: "",
        span,
        parameters: [],
        variables: [],
        body,
        mentions: procedures.length > 0 ? this.#freshMentions() : this.#mentions,
      });
      if (this.#hasBraces) this.#expect("}");
    }
    this.#close();
    const parts = { variables, definitions, macros: this.#macros.all, procedures, threads };
    return { name, span, hasDefaultValue: this.#hasDefaultValue, ...parts, corrections: this.#corrections };
  }

  get #construct(): Construct {
    return this.#open.at(-1) ?? "algorithm";
  }

  #inside<Result>(construct: Construct, read: () => Result): Result {
    if (this.#open.push(construct) > MAX_DEPTH)
      refuse(tooLarge(this.words.span, `statements are nested more than ${MAX_DEPTH} deep`));
    const result = read();
    this.#open.pop();
    return result;
  }

  #fail(expected: string): never {
    return this.words.fail(expected, `write \`${FORMS[this.#construct][this.#hasBraces ? 1 : 0]}\``);
  }

  #expect(text: string): void {
    if (!this.words.accept(text)) this.#fail(`\`${text}\``);
  }

  #name(): Named {
    if (!/^\w/.test(this.words.peek())) this.#fail("a name");
    return { span: this.words.span, name: this.words.next() };
  }

  #relation(): string {
    return this.words.at(...RELATIONS) ? this.words.next() : this.#fail("`=` or `\\in`");
  }

  /** `start` is the offset of the statement that ends here. */
  #semicolon(start = this.words.offset): void {
    if (!this.words.accept(";") && !this.words.at(...SEPARATING)) this.words.failWithoutSemicolon(start);
  }

  #close(): void {
    if (this.#hasBraces) this.#expect("}");
    else if (!this.words.accept("end")) this.#fail(`\`end ${this.#construct}\``);
    else if (!this.words.accept(this.#construct)) this.#fail(`\`${this.#construct}\` after \`end\``);
  }

  /** Reads the end of the innermost construct, and returns its content. */
  #ended<Content>(content: Content): Content {
    this.#close();
    if (!this.words.at("variable", "variables")) this.#semicolon();
    return content;
  }

  #freshMentions(): Mentions {
    this.#mentions = { minusLabels: [], plusLabels: [], calls: [], writtenCalls: new Set() };
    return this.#mentions;
  }

  #definitions(): Formula {
    if (this.#hasBraces) this.#expect("{");
    const definitions = this.words.optionalFormula();
    if (this.words.at(";", ",")) this.words.fail("a definition", "`define` takes no `;`, and `,` only inside brackets");
    return this.#ended(definitions);
  }

  #macro(): void {
    const head = { ...this.#name(), parameters: this.#inParentheses(() => this.#name()) };
    this.#expect(this.#hasBraces ? "{" : "begin");
    this.#macros.define({ ...head, body: this.#ended(this.#sequence(true)) });
  }

  #procedure(): Routine {
    const head = { ...this.#name(), mentions: this.#freshMentions() };
    const parameters = this.#inParentheses(() => this.#variable());
    return { kind: "procedure", ...head, parameters, variables: this.#variables(), body: this.#ended(this.#body()) };
  }

  #process(): Routine {
    const { words } = this;
    const given = ["wf", "sf"].find((each) => each === this.options.fairness) ?? "unfair";
    const fairness = words.accept("fair") ? (words.accept("+") ? "sf" : "wf") : given;
    this.#expect("process");
    if (this.#hasBraces) this.#expect("(");
    const head = { ...this.#name(), parameters: [], mentions: this.#freshMentions() };
    const process = { fairness, relation: this.#relation(), id: words.formula() };
    if (this.#hasBraces) this.#expect(")");
    return { kind: "process", ...head, process, variables: this.#variables(), body: this.#ended(this.#body()) };
  }

  #inParentheses<Item>(item: () => Item): Item[] {
    const items: Item[] = [];
    this.#expect("(");
    while (!this.words.accept(")")) {
      if (items.length > 0 && !this.words.accept(",")) this.words.fail("`,` or `)`", "write the list as `(a, b)`");
      items.push(item());
    }
    return items;
  }

  #variables(): Variable[] {
    const { words } = this;
    const variables: Variable[] = [];
    if (!words.accept("variable", "variables")) return variables;
    while (!words.at(...AFTER_VARIABLES, "variable", "variables")) {
      variables.push(this.#variable());
      if (words.at(":=", ":")) this.#fail("`=` or `\\in`");
      if (!words.accept(",")) this.#semicolon();
    }
    return variables;
  }

  #variable(): Variable {
    const { words } = this;
    const named = this.#name();
    if (this.#construct === "procedure" && words.at("\\in", "∈"))
      words.fail("`=`", "a variable of a procedure has one initial value; to choose among several, use `with`");
    if (words.at(...RELATIONS)) return { ...named, relation: words.next(), value: words.formula() };
    this.#hasDefaultValue = true;
    return { ...named, relation: "=", value: formulaOf("defaultInitValue") };
  }

  #body(): Statement[] {
    this.#expect(this.#hasBraces ? "{" : "begin");
    const body = this.#sequence();
    const calls = allStatements(body).flatMap(({ kind, name }) => (kind.startsWith("call") ? [name] : []));
    // Those in macros come last.
    this.#mentions.calls = [...new Set([...this.#mentions.calls, ...calls])];
    return body.length > 0 ? body : this.#failWithoutStatement();
  }

  #failWithoutStatement(): never {
    const hint = this.words.at(";") ? correcting("remove this `;`", "remove") : "to do nothing, write `skip`";
    return this.words.fail("a statement", hint);
  }

  #sequence(mayBeEmpty = false): Statement[] {
    const block: Statement[] = [];
    for (let isNeeded = !mayBeEmpty; isNeeded || !this.words.at(...AFTER_SEQUENCE); isNeeded = false) {
      this.#isBare = false;
      const followsCall = this.words.offset === this.#jumpAfterCall;
      for (const each of this.#labelled()) {
        if (!followsCall) block.push(each);
        else if (appendJump(block, each) > 1 || block.at(-2)?.kind === "while")
          this.#corrections.push({ span: placeOf(each), message: "moves this jump into the statement before it" });
      }
    }
    return block;
  }

  #block(mayBeEmpty = false): Statement[] {
    this.#isBare = true;
    return this.#hasBraces ? this.#labelled() : this.#sequence(mayBeEmpty);
  }

  /** Reads a statement, a call of a macro or a block in braces, with its label. */
  #labelled(): Statement[] {
    const label = this.words.peek(1) === ":" ? this.#label() : undefined;
    if (this.words.peek(1) === ":") refuseSecondLabel(this.words.span);
    const statements = this.#unlabelled();
    const [first] = statements;
    if (label === undefined) return statements;
    if (first === undefined) {
      this.#corrections.push({ span: label.span, message: "drops this label, because its macro is empty" });
      return [statement("skip", { label: label.name, spans: [label.span, label.span] })];
    }
    if (first.label !== "") refuseSecondLabel(first.spans[0] ?? label.span);
    first.label = label.name;
    first.spans.unshift(label.span);
    return statements;
  }

  #label(): Named {
    const { words } = this;
    const { span } = words;
    const name = /^"\w+"$/.test(words.peek()) ? this.#target() : this.#name().name;
    if (["Done", "Error", ...STATEMENTS, ...AFTER_SEQUENCE].includes(name))
      refuse(misplaced(span, `\`${name}\` cannot be a label`, "PlusCal reserves this name: choose another"));
    if (this.#open.includes("macro")) {
      const hint = "make the macro a procedure. If the real operation is atomic, label only the call";
      refuse(misplaced(span, "a macro cannot contain a label", hint));
    }
    if (this.#open.includes("with")) {
      const hint = "keep the bound value in a variable, and end the `with` here";
      refuse(misplaced(span, "a `with` cannot contain a label", hint));
    }
    words.next();
    if (words.accept("+")) this.#mentions.plusLabels.push(name);
    else if (words.accept("-")) this.#mentions.minusLabels.push(name);
    return { name, span };
  }

  #unlabelled(): Statement[] {
    const { words } = this;
    const { offset } = words;
    if (this.#hasBraces && words.accept("{")) return this.#inside(this.#construct, () => this.#ended(this.#sequence()));
    if (words.accept("if")) return this.#compound("if", () => this.#if(offset));
    if (words.accept("while")) return this.#compound("while", () => this.#while(offset));
    if (words.accept("either")) return this.#compound("either", () => this.#either(offset));
    if (words.accept("with")) return this.#compound("with", () => this.#with(offset, this.#hasBraces));
    if (words.at("{", "begin", "process", "fair", "procedure", "variable", "variables")) this.#fail("a statement");
    if (!/^\w/.test(words.peek()) || words.at(...AFTER_SEQUENCE)) this.#failWithoutStatement();
    const statements =
      words.peek(1) === "(" && !words.at(...STATEMENTS)
        ? this.#macros.expand(this.#name(), this.#operands(), words.spanFrom(offset))
        : [{ ...this.#simple(), spans: [words.spanFrom(offset)] }];
    this.#semicolon(offset);
    return statements;
  }

  #compound(construct: Construct, read: () => Statement): Statement[] {
    return [this.#inside(construct, () => (this.#hasBraces ? read() : this.#ended(read())))];
  }

  #condition(keyword: string): Formula {
    if (this.#hasBraces) this.#expect("(");
    const condition = this.words.formula();
    this.#expect(this.#hasBraces ? ")" : keyword);
    return condition;
  }

  #if(start: number): Statement {
    const { words } = this;
    const formulas = [this.#condition("then")];
    const spans = [words.spanFrom(start)];
    const isEmpty = words.at(...AFTER_SEQUENCE);
    const blocks = [this.#block(words.at("else", "elsif"))];
    const { offset } = words;
    if (this.#hasBraces && words.at("elsif")) this.#fail("`else if`");
    if (words.accept("elsif")) blocks.push([this.#inside("if", () => this.#if(offset))]);
    else blocks.push(words.accept("else") ? this.#block(!isEmpty) : []);
    return statement("if", { formulas, blocks, spans });
  }

  #while(start: number): Statement {
    const formulas = [this.#condition("do")];
    return statement("while", { formulas, spans: [this.words.spanFrom(start)], blocks: [this.#block()] });
  }

  #either(start: number): Statement {
    const spans = [this.words.spanFrom(start)];
    const blocks = [this.#block()];
    this.#expect("or");
    do blocks.push(this.#block());
    while (this.words.accept("or"));
    return statement("either", { blocks, spans });
  }

  #with(start: number, opensList: boolean): Statement {
    const { words } = this;
    if (opensList) this.#expect("(");
    const { name, span: nameSpan } = this.#name();
    const binding = { name, nameSpan, detail: this.#relation(), formulas: [words.formula()] };
    const spans = [words.spanFrom(start)];
    const end = this.#hasBraces ? ")" : "do";
    if (!words.accept(",", ";") && !words.at(end)) this.#fail(`\`${end}\``);
    const body = words.accept(end) ? this.#block() : [this.#inside("with", () => this.#with(words.offset, false))];
    const target = allStatements(body).flatMap(({ assignments }) =>
      assignments.filter((each) => each.name === name),
    )[0];
    if (target !== undefined) refuse(assignedBoundName({ name, span: target.span ?? nameSpan }, nameSpan));
    return statement("with", { ...binding, binder: bindBody(name, body), blocks: [body], spans });
  }

  #simple(): Statement {
    const { words } = this;
    if (words.accept("when", "await")) return statement("when", { formulas: [words.formula()] });
    if (words.at("print", "assert")) return statement(words.next(), { formulas: [words.formula()] });
    if (words.at("skip", "return")) return statement(words.next());
    if (words.accept("goto")) return statement("goto", { nameSpan: words.span, name: this.#target() });
    if (words.accept("call")) return this.#inside("call", () => this.#call());
    const assignments = [this.#assignment()];
    while (words.accept("||", "‖")) assignments.push(this.#assignment());
    return statement("assignment", { assignments });
  }

  #target(): string {
    if (/^"\w+"$/.test(this.words.peek())) return this.words.next().slice(1, -1);
    return this.#inside("goto", () => this.#name().name);
  }

  #operands(): Formula[] {
    return this.#inParentheses(() => this.words.formula());
  }

  #call(): Statement {
    const { words } = this;
    const { name, span: nameSpan } = this.#name();
    const call = { name, nameSpan, formulas: this.#operands() };
    if (!this.#mentions.calls.includes(name)) this.#mentions.calls.push(name);
    this.#mentions.writtenCalls.add(name);
    if (!["goto", "return"].includes(words.peek(1)) || !words.at(";")) return statement("call", call);
    // In `if (c) call F(); return; else …`, the jump can only belong to the call.
    const end = words.peek(1) === "goto" ? 3 : 2;
    if (this.#isBare && !["else", "or"].includes(words.peek(words.peek(end) === ";" ? end + 1 : end))) {
      this.#jumpAfterCall = words.offsetAt(1);
      return statement("call", call);
    }
    words.next();
    if (words.next() === "return") return statement("callReturn", call);
    return statement("callGoto", { ...call, detailSpan: words.span, detail: this.#target() });
  }

  #assignment(): Assignment {
    const { words } = this;
    const target = { ...this.#name(), path: words.optionalFormula() };
    if (words.accept(":=", "≔")) return { ...target, value: words.formula() };
    const hint = "to assign, write `x := …`; to wait for a condition, write `await …`";
    return refuse(syntaxError(words.spanFrom(target.span.start), "this is not a statement", hint));
  }
}

function refuseSecondLabel(span: Span): never {
  return refuse(misplaced(span, "this statement has a label already", "put `skip;` between them"));
}
