import { hasOffset } from "../../core/base/source.js";
import { nameOf } from "../syntax/cursor.js";
import type { Token } from "../syntax/lexer.js";
import type { Declared } from "./declared.js";
import type { ModuleIndex, TlaFile } from "./file.js";
import type { Files } from "./files.js";
import { partnerOf } from "./tokens.js";

export interface Found<What extends Declared = Declared> {
  readonly file: TlaFile;
  readonly declared: What;
  /** True if other modules do not get it. */
  readonly isLocal?: boolean | undefined;
}

type Table = ReadonlyMap<string, Found>;

/** Looks up the names of one file, during one request. */
export class Names {
  readonly #tables = new Map<ModuleIndex, Table>();
  readonly #modules = new Map<string, TlaFile | undefined>();

  /** `root` is the file itself, or the module of a configuration. */
  constructor(
    readonly files: Files,
    readonly file: TlaFile,
    readonly root: TlaFile,
  ) {}

  /** Returns the declaration of the token with an index. */
  resolve(index: number): Found | undefined {
    const { tokens, fields } = this.file.index;
    const token = tokens[index];
    if (token === undefined || fields.has(token.start)) return undefined;
    const [before, after] = [tokens[index - 1]?.kind, tokens[index + 1]?.kind];
    const { isConfig } = this.file;
    const text = spellingOf(token);
    if (isModuleAt(tokens, index) || (isConfig && before === "[")) return this.module(text);
    if (before === "!") return this.membersAt(index).find(({ declared }) => declared.name.text === text);
    if (after === "<-" && !isConfig) return this.replacedAt(index).find(({ declared }) => declared.name.text === text);
    if (isConfig && tokens[index + 2]?.kind === "[")
      return this.#tableOf(this.module(tokens[index + 3]?.text ?? "")).get(text);
    const found = this.#lookUp(text, token.start);
    // The values of `pc` are strings.
    return token.kind !== "string" || found?.declared.kind === "label" ? found : undefined;
  }

  /** Returns the names that are bound at an offset, the innermost first. */
  localsAt(offset: number): Found[] {
    const { file } = this;
    const { scoped, algorithm } = file.index;
    const around = scoped.filter((each) => hasOffset(each, offset)).sort((one, other) => other.start - one.start);
    const ofAlgorithm = file.index.isInAlgorithm(offset) ? (algorithm?.children ?? []) : [];
    return [...around.map((each) => each.declared), ...ofAlgorithm].map((declared) => ({ file, declared }));
  }

  /** Returns the names of the modules around an offset, also those that are declared below it. */
  globalsAt(offset: number): Table[] {
    const { modules, outermost } = this.root.index;
    const around = this.file.isConfig ? [] : modules.filter(({ span }) => hasOffset(span, offset));
    const chosen = around.length > 0 ? around : outermost.slice(0, 1);
    return chosen.map((declared) => this.#tableOf({ file: this.root, declared }));
  }

  /** Returns what can stand at an index after `I!` or `I(x)!`. */
  membersAt(index: number): Found[] {
    const { tokens } = this.file.index;
    const instance = this.resolve(tokens[index - 2]?.kind === ")" ? partnerOf(tokens, index - 2) - 1 : index - 2);
    if (instance?.declared.module === undefined) return [];
    return this.#exportsOf(instance.declared.module, instance.file).filter((each) => !isReplaceable(each));
  }

  /** Returns the constants and variables of the latest `INSTANCE` before an index. */
  replacedAt(index: number): Found[] {
    const { tokens } = this.file.index;
    const keyword = tokens.findLastIndex(({ kind }, at) => at < index && kind === "INSTANCE");
    return this.#exportsOf(tokens[keyword + 1]?.text ?? "", this.file).filter(isReplaceable);
  }

  module(name: string, from = this.root): Found<ModuleIndex> | undefined {
    const isNamed = (module: ModuleIndex): boolean => module.name.text === name;
    if (!/^\w+$/.test(name)) return undefined;
    if (!this.#modules.has(name)) this.#modules.set(name, this.files.findModule(name, this.root.uri));
    const file = from.index.modules.some(isNamed) ? from : this.#modules.get(name);
    const declared = file?.index.modules.find(isNamed) ?? file?.index.outermost[0];
    return file && declared && { file, declared };
  }

  #lookUp(text: string, offset: number): Found | undefined {
    const locals = this.localsAt(offset).filter(({ declared }) => declared.name.text === text);
    const own = locals.find(({ declared }) => declared.name.span.start === offset);
    return own ?? locals[0] ?? this.globalsAt(offset).flatMap((table) => table.get(text) ?? [])[0];
  }

  #exportsOf(module: string, from: TlaFile): Found[] {
    return [...this.#tableOf(this.module(module, from)).values()].filter(({ isLocal }) => !isLocal);
  }

  #tableOf(module: Found<ModuleIndex> | undefined): Table {
    const table = new Map<string, Found>();
    if (module === undefined) return table;
    const known = this.#tables.get(module.declared);
    if (known !== undefined) return known;
    // Modules may form a cycle.
    this.#tables.set(module.declared, table);
    const { file } = module;
    const own = module.declared.names.map((declared) => ({ file, declared, isLocal: declared.isLocal }));
    const imported = module.declared.imports.flatMap(({ name, isInstance, isLocal }) =>
      this.#exportsOf(name.text, file).flatMap((each) =>
        isInstance && isReplaceable(each) ? [] : { ...each, isLocal },
      ),
    );
    imported.sort((one, other) => Number(one.file.isBuiltIn) - Number(other.file.isBuiltIn));
    for (const each of [...own, ...imported]) {
      const first = table.get(each.declared.name.text);
      if (first === undefined || (first.isLocal && first.declared === each.declared))
        table.set(each.declared.name.text, each);
    }
    return table;
  }
}

function isReplaceable({ declared: { kind, name } }: Found): boolean {
  if (kind === "name in the translation") return name.text === "pc" || name.text === "stack";
  return kind === "constant" || kind === "variable" || kind === "parameter";
}

/** Returns the name for which a token may stand. */
export function spellingOf(token: Token): string {
  return token.kind === "string" ? token.text.slice(1, -1) : nameOf(token).text;
}

/** True if the name of a module belongs at an index. */
export function isModuleAt(tokens: readonly Token[], index: number): boolean {
  let at = index - 1;
  while (tokens[at]?.kind === ",") at -= 2;
  return tokens[at]?.kind === "EXTENDS" || ["INSTANCE", "header"].includes(tokens[index - 1]?.kind ?? "");
}
