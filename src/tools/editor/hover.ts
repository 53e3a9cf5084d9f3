import { rangeOf } from "../../core/base/editor/positions.js";
import type { Hover } from "../../core/base/editor/protocol.js";
import type { Source, Span } from "../../core/base/source.js";
import { briefText } from "../../core/contracts/datum-text.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { builtins, FLUSHED, NOW, TIME } from "../../core/language/names/builtin-names.js";
import {
  type DefinitionSymbol,
  describeKind,
  isVarParameter,
  type ResolvedSpec,
} from "../../core/language/names/symbols.js";
import { TypeDescriber } from "../../core/language/typing/describe-types.js";
import type { Type, TypedSpec } from "../../core/language/typing/typed-spec.js";
import { partsOf, Unifier } from "../../core/language/typing/unify.js";
import { toDatum } from "../../core/model/values/datum.js";
import type { Analysis } from "./document.js";
import { keywordHelpAt, orderHelpAt } from "./keyword-help.js";
import { type Named, spanOfDeclaration } from "./occurrences.js";

const MAX_LINES = 12;
const MAX_VALUE_LENGTH = 200;

/** Returns the declaration of a name with its type, what it is, and its documentation; or help for a keyword. */
export function hoverAt(analysis: Analysis, offset: number): Hover | undefined {
  const found = analysis.nameAt(offset);
  if (found === undefined) return orderHelpAt(analysis, offset) ?? keywordHelpAt(analysis, offset);
  const { named, span } = found;
  const parts = [
    `\`\`\`everystep\n${headOf(analysis, named)}\n\`\`\``,
    [kindText(named) + originOf(analysis, named), constantValue(analysis, named)]
      .filter((part) => part !== undefined)
      .join(", "),
    docOf(named),
  ];
  const value = parts.filter((part) => part !== undefined && part !== "").join("\n\n");
  return { contents: { kind: "markdown", value }, range: rangeOf(analysis.source, span) };
}

export function kindText(named: Named): string {
  if (named.kind === "label") return `a label of \`${named.routine.name}\``;
  if (named.kind === "branch") return "the name of a branch: traces show it, and `fairness` can name it";
  if (named.kind === "field") return "a field";
  if (named.kind === "model") return "a model";
  if (named.kind === "run") return "a run: `everystep test` checks that it fits";
  if (named.kind === "alias") return "the alias of an import";
  if (named.kind === "binding" && isVarParameter(named))
    return "a `var` parameter: it stands for the variable that is passed";
  if (named.kind === "binding" && named.isVar)
    return named.isLasting ? "a local variable: it lasts for one call" : "a temporary: it ends with its block or step";
  return named.kind === "binding" ? "a bound name" : describeKind(named);
}

export function docOf(named: Named): string | undefined {
  if (named.kind === "builtin" && (named.name === "min" || named.name === "max"))
    return "Uses the order of `<`: sets and sequences compare by size, then by their elements.";
  if (named === NOW) return "The present instant. Steps take no time, and whole ticks pass between them.";
  if (named === TIME) return "The type of instants. Add a duration to one, or compare it with `now`.";
  if (named === FLUSHED) return "True if no unfinished step has had an effect, and no write waits in a buffer.";
  if (!("declaration" in named)) return undefined;
  return "doc" in named.declaration ? named.declaration.doc : undefined;
}

/** Returns the declaration without its body: `var number: Proc -> Ticket`, `process P(i in Proc)`, `i: Proc`. */
export function headOf(analysis: Analysis, named: Named): string {
  const text = (span: Span): string => shorten(declaringFile(analysis.resolved, named).table.slice(span));
  switch (named.kind) {
    case "builtin":
      return (builtins.get(named.name)?.usage ?? named.name).replace("` or `", "\n");
    case "label":
    case "branch":
      return named.name;
    case "binding": {
      const type = analysis.typed.bindingType.get(named);
      return type === undefined ? named.name : `${named.name}: ${new TypeText(analysis.typed).of(type)}`;
    }
    case "definition":
      return signatureOf(analysis, named).text;
    case "macro":
    case "procedure":
    case "action":
    case "process":
      return text({ start: named.declaration.span.start, end: named.declaration.body.span.start }).replace(
        /\{\s*$/,
        "",
      );
    default:
      return text(named.declaration.span);
  }
}

export interface SignatureText {
  readonly text: string;
  /** Each parameter as it stands in the text. */
  readonly parameters: readonly string[];
}

export function signatureOf(analysis: Analysis, symbol: DefinitionSymbol): SignatureText {
  const signature = analysis.typed.signature.get(symbol);
  const types = new TypeText(analysis.typed);
  const parameters = symbol.declaration.parameters.map(({ name }, index) => {
    const type = signature?.parameters[index];
    return type === undefined ? name.text : `${name.text}: ${types.of(type)}`;
  });
  const list = parameters.length === 0 ? "" : `(${parameters.join(", ")})`;
  const result = signature === undefined ? "" : `: ${types.of(signature.result)}`;
  return { text: `def ${symbol.name}${list}${result}`, parameters };
}

/** Returns the value of a constant in the chosen model, if the spec has no errors. */
function constantValue({ compilation }: Analysis, named: Named): string | undefined {
  const { model } = compilation;
  if (named.kind !== "const" || model === undefined) return undefined;
  const value = programOf(model).constants[model.constants.findIndex(({ name }) => name === named.name)];
  if (value === undefined) return undefined;
  const where = model.chosen === undefined ? "" : ` in model \`${model.chosen.name}\``;
  return `\`${briefText(toDatum(value), MAX_VALUE_LENGTH)}\`${where}`;
}

function originOf({ resolved }: Analysis, named: Named): string {
  const { table, path } = declaringFile(resolved, named);
  return path === undefined || table !== resolved.source ? "" : ` from \`${path}\``;
}

/** Returns the file table for the spans of a name's declaration, and the path of its file unless that is the spec's. */
export function declaringFile(resolved: ResolvedSpec, named: Named): { table: Source; path: string | undefined } {
  const abstract = abstractOf(resolved, named);
  const table = (abstract ?? resolved).source;
  const { path } = table.fileAt(spanOfDeclaration(named)?.start ?? 0);
  return { table, path: path ?? abstract?.parts.at(-1)?.module.path };
}

/** Returns the spec that declares a name, if a `refines` reads it from another file. */
function abstractOf({ abstracts }: ResolvedSpec, named: Named): ResolvedSpec | undefined {
  if (named.kind === "local") return [...abstracts.values()].find(({ processes }) => processes.has(named.process));
  const global = named.kind === "label" ? named.routine : named;
  return [...abstracts.values()].find(({ globals }) => globals.get(global.name) === global);
}

function shorten(text: string): string {
  const lines = text.trim().split("\n");
  return lines.length <= MAX_LINES ? lines.join("\n") : [...lines.slice(0, MAX_LINES), "…"].join("\n");
}

/** Writes inferred types as the author would, with the names of declared types. */
class TypeText {
  readonly #words = new TypeDescriber(new Unifier());
  /** The names of declared types that are no variants, by their text. Undefined if several have the same text. */
  readonly #names = new Map<string, string | undefined>();

  constructor(typed: TypedSpec) {
    for (const declaration of typed.resolved.spec.declarations) {
      if (declaration.kind !== "type") continue;
      const type = typed.writtenType.get(declaration.definition);
      if (type === undefined || !hasOwnText(type)) continue;
      const text = this.#words.text(type);
      this.#names.set(text, this.#names.has(text) ? undefined : declaration.name.text);
    }
  }

  of(type: Type): string {
    this.#nameParts(type);
    return this.#words.text(type);
  }

  #nameParts(type: Type): void {
    for (const part of partsOf(type)) this.#nameParts(part);
    const name = hasOwnText(type) ? this.#names.get(this.#words.text(type)) : undefined;
    if (name !== undefined) this.#words.aliases.set(type, name);
  }
}

function hasOwnText({ kind }: Type): boolean {
  return kind === "range" || kind === "record" || kind === "tuple";
}
