/* The configuration of a model: a `.cfg` file, or a CONFIG block in a `.tla` file. It has the tokens of TLA+. */
import { type Diagnostic, didYouMean, warning } from "../../core/base/diagnostic.js";
import { suggest } from "../../core/base/suggest.js";
import type { Config, ConfigConstant, ConfigValue, Name, ParsedConfig } from "./ast.js";
import { Cursor, isWord, nameOf } from "./cursor.js";
import { attempt, checkSize, configError, Refusal } from "./errors.js";
import { findSwallowedLines, numberValue, type Token, tokenize } from "./lexer.js";
import { describe } from "./mistakes.js";
import { isOperator } from "./operators.js";

const SINGLE = ["SPECIFICATION", "INIT", "NEXT", "VIEW", "SYMMETRY", "ALIAS"];
const SINGULAR: ReadonlyMap<string, string> = new Map([
  ["CONSTANTS", "CONSTANT"],
  ["INVARIANTS", "INVARIANT"],
  ["PROPERTIES", "PROPERTY"],
  ["CONSTRAINTS", "CONSTRAINT"],
  ["ACTION_CONSTRAINTS", "ACTION_CONSTRAINT"],
  ["POSTCONDITIONS", "POSTCONDITION"],
]);
export const CONFIG_KEYWORDS = [...SINGLE, ...SINGULAR.values(), ...SINGULAR.keys(), "CHECK_DEADLOCK", "_POSSIBLE"];
const KEYWORDS = new Set([...CONFIG_KEYWORDS, "_PERIODIC", "_RL_REWARD"]);

/** Parses a `.cfg` file, or the CONFIG block of a `.tla` file. `start` is its offset in the file table. */
export function parseConfig(text: string, start: number): ParsedConfig {
  const result = attempt(() => {
    checkSize(text, start);
    const { from, to } = findBlock(text) ?? { from: 0, to: text.length };
    const parser = new ConfigParser(new Cursor(tokenize(text.slice(0, to), start, from)));
    const config = parser.config();
    const diagnostics = [...findSwallowedLines(text.slice(from, to), start + from), ...parser.warnings];
    return { config, interned: { tokens: [...parser.interned], strings: [] }, diagnostics };
  });
  if (!(result instanceof Refusal)) return result;
  return { config: undefined, interned: { tokens: [], strings: [] }, diagnostics: [result.diagnostic] };
}

function similarKeyword(name: string): string | undefined {
  return suggest(name.toUpperCase(), CONFIG_KEYWORDS);
}

/** Finds the CONFIG block with the name of the first module, or else the first block. */
function findBlock(text: string): { readonly from: number; readonly to: number } | undefined {
  const module = /----[ \t]*MODULE\s*(\w*)/.exec(text)?.[1];
  const headers = [...text.matchAll(/^-{4,}[ \t]*CONFIG[ \t]+(\w+)[ \t]*-{4,}/gm)];
  const header = headers.find(([, name]) => name === module) ?? headers[0];
  if (header === undefined) return undefined;
  const from = header.index + header[0].length;
  const length = text.slice(from).search(/^====/m);
  return { from, to: length < 0 ? text.length : from + length };
}

class ConfigParser {
  readonly interned = new Set<string>();
  readonly warnings: Diagnostic[] = [];
  readonly #names = new Map<string, Name[]>();
  readonly #constants: ConfigConstant[] = [];
  readonly #once = new Map<string, Token>();
  #checkDeadlock: boolean | undefined;

  constructor(readonly cursor: Cursor) {}

  config(): Config {
    while (!this.cursor.at("end")) {
      if (this.cursor.token.text === "_PERIODIC") this.#skipPeriodic();
      else this.#section();
    }
    const names = (keyword: string): Name[] => this.#names.get(keyword) ?? [];
    return {
      specification: names("SPECIFICATION")[0],
      init: names("INIT")[0],
      next: names("NEXT")[0],
      view: names("VIEW")[0],
      symmetry: names("SYMMETRY")[0],
      alias: names("ALIAS")[0],
      checkDeadlock: this.#checkDeadlock,
      constants: this.#constants,
      invariants: names("INVARIANT"),
      properties: names("PROPERTY"),
      constraints: names("CONSTRAINT"),
      actionConstraints: names("ACTION_CONSTRAINT"),
      postconditions: names("POSTCONDITION"),
      possible: names("_POSSIBLE"),
    };
  }

  #section(): void {
    const { cursor } = this;
    const { token } = cursor;
    if (!CONFIG_KEYWORDS.includes(token.text)) throw this.#unknownKeyword();
    const keyword = SINGULAR.get(cursor.next().text) ?? token.text;
    const names = this.#names.getOrInsert(keyword, []);
    if (keyword === "CONSTANT") {
      while (this.#isInSection()) this.#constants.push(this.#constant());
    } else if (keyword === "CHECK_DEADLOCK") {
      this.#claimOnce(token);
      if (cursor.token.text !== "TRUE" && cursor.token.text !== "FALSE") throw this.#unexpected("`TRUE` or `FALSE`");
      this.#checkDeadlock = cursor.next().text === "TRUE";
    } else if (SINGLE.includes(keyword)) {
      this.#claimOnce(token);
      names.push(this.#name(`a name after \`${keyword}\``));
    } else {
      while (this.#isInSection()) names.push(this.#name("a name or a keyword"));
    }
  }

  #skipPeriodic(): void {
    const keyword = this.cursor.next();
    this.#claimOnce(keyword);
    const { text } = this.#name("a name after `_PERIODIC`");
    const message = `\`_PERIODIC\` has no effect: \`${text}\` is not evaluated`;
    const hint = "TLC evaluates it from time to time, and stops if it is false; to end a search early, pass `--time`";
    this.warnings.push(warning("W0303", this.cursor.from(keyword), message, { hint }));
  }

  #isInSection(): boolean {
    return !this.cursor.at("end") && !KEYWORDS.has(this.cursor.token.text);
  }

  #claimOnce(keyword: Token): void {
    const first = this.#once.get(keyword.text);
    this.#once.set(keyword.text, keyword);
    if (first === undefined) return;
    const notes = [{ message: "the first is here", span: nameOf(first).span }];
    throw configError(keyword, `a configuration can have only one \`${keyword.text}\``, { notes });
  }

  #unknownKeyword(): Refusal {
    const { token, tokens } = this.cursor;
    if (KEYWORDS.has(token.text)) return configError(token, `the keyword \`${token.text}\` is not supported`);
    if (tokens.some(({ kind }) => kind === "header")) {
      const hint = "add `---- CONFIG Name ----`, the configuration and `====` after the module, or use a `.cfg` file";
      return configError(token, "this module has no CONFIG block", { hint });
    }
    if (!isWord(token)) return this.#unexpected("a keyword");
    const following = this.cursor.peek(1).kind;
    const usual = "the usual ones are `SPECIFICATION`, `INIT`, `NEXT`, `CONSTANT`, `INVARIANT` and `PROPERTY`";
    const hint =
      following === "=" || following === "<-"
        ? "write `CONSTANT` before the values of constants"
        : (didYouMean(similarKeyword(token.text)) ?? usual);
    return configError(token, `${describe(token)} is no keyword of a configuration`, { hint });
  }

  #name(expected: string): Name {
    const { cursor } = this;
    if (!isWord(cursor.token) || KEYWORDS.has(cursor.token.text)) throw this.#unexpected(expected);
    return cursor.word();
  }

  /** Reads a name or an operator, which may be that of an instance: `I!c`. */
  #qualifiedName(expected: string): Name {
    const { cursor } = this;
    const first = cursor.token;
    const parts: string[] = [];
    do {
      const isSymbol = isOperator(cursor.kind) && (parts.length > 0 || cursor.peek(1).kind === "<-");
      parts.push((isSymbol ? nameOf(cursor.next()) : this.#name(expected)).text);
    } while (cursor.accept("!"));
    return { text: parts.join("!"), span: cursor.from(first) };
  }

  #constant(): ConfigConstant {
    const { cursor } = this;
    const name = this.#qualifiedName("the name of a constant, or a keyword");
    if (cursor.accept("<-")) {
      const module = this.#module();
      const definition = isOperator(cursor.kind) ? nameOf(cursor.next()) : this.#name("the name of a definition");
      return { kind: "override", name, module, definition, span: cursor.from(name.span) };
    }
    const operands = cursor.accept("(") ? this.#values(")") : [];
    if (!cursor.accept("=")) {
      const keyword = cursor.at("==") ? undefined : similarKeyword(name.text);
      const hint = didYouMean(keyword) ?? "write `N = 3`, `Nodes = {a, b}` or `Name <- Definition`";
      throw configError(name.span, `expected \`=\` or \`<-\` after \`${name.text}\``, { hint });
    }
    const module = this.#module();
    return { kind: "value", name, operands, module, value: this.#value(), span: cursor.from(name.span) };
  }

  #module(): Name | undefined {
    const { cursor } = this;
    if (!cursor.at("[") || cursor.peek(2).kind !== "]") return undefined;
    cursor.next();
    const name = this.#name("the name of a module");
    cursor.next();
    return name;
  }

  #values(closing: string): ConfigValue[] {
    const outer = this.cursor.enter();
    const values = this.cursor.list(() => this.#value());
    if (!this.cursor.accept(closing)) throw this.#unexpected(`\`,\` or \`${closing}\``);
    this.cursor.leave(outer);
    return values;
  }

  #value(): ConfigValue {
    const { cursor } = this;
    const { token } = cursor;
    if (cursor.accept("{")) {
      return { kind: "set", items: cursor.accept("}") ? [] : this.#values("}"), span: cursor.from(token) };
    }
    const isNegative = cursor.peek(1).kind === "number" && cursor.accept("-");
    if (cursor.at("number")) {
      const value = numberValue(cursor.next());
      return { kind: "number", value: isNegative ? 0 - value : value, span: cursor.from(token) };
    }
    if (cursor.at("string")) {
      // TLC does not replace escapes in a configuration.
      const value = cursor.next().text.slice(1, -1);
      this.interned.add(value);
      return { kind: "string", value, span: cursor.from(token) };
    }
    const { text, span } = this.#isKeywordAsValue() ? cursor.word() : this.#name("a value");
    if (text === "TRUE" || text === "FALSE") return { kind: "boolean", value: text === "TRUE", span };
    this.interned.add(text);
    return { kind: "modelValue", name: text, span };
  }

  /** True before a model value like `INIT`. A keyword that starts a line more likely follows a missing value. */
  #isKeywordAsValue(): boolean {
    const { token } = this.cursor;
    return KEYWORDS.has(token.text) && (!token.isFirstInLine || [",", "}"].includes(this.cursor.peek(1).kind));
  }

  #unexpected(expected: string): Refusal {
    const { token } = this.cursor;
    const hint = hintFor(token, this.cursor.peek(-1));
    return configError(token, `expected ${expected}, found ${describe(token)}`, { hint });
  }
}

function hintFor({ kind, text }: Token, previous: Token): string | undefined {
  if (kind === "end" || kind === "name" || KEYWORDS.has(text)) return undefined;
  if (kind === "," && previous.kind !== ",") return "separate names and entries by white space, without commas";
  if (previous.kind === ",") return "remove the last comma";
  if (KEYWORDS.has(previous.text) && (kind === ":" || kind === "=" || kind === "==")) return `remove the \`${text}\``;
  if (previous.text === "CHECK_DEADLOCK") return undefined;
  if (kind === "#" || kind === "//") return "a comment starts with `\\*`, or stands between `(*` and `*)`";
  if (previous.kind === "<-") return "write `=` before a value, and `<-` before the name of a definition";
  const values = "a configuration has only names, numbers, strings, Booleans and sets of them";
  return `${values}; define anything else in the module, and use its name, as in \`Name <- Definition\``;
}
