import {
  correcting,
  type Diagnostic,
  didYouMean,
  error,
  type Hint,
  suggestionHint,
  warning,
} from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { isAbsolutePath } from "../../base/sources/paths.js";
import type { Withheld } from "../modules/exports.js";
import {
  type AnySymbol,
  declarationNote,
  declarationSpan,
  describeKind,
  firstNote,
  type HiddenVariant,
} from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

export function unreadableImport(span: Span, file: string, reason: string): Diagnostic {
  return error("E0227", span, `\`${file}\` cannot be imported: ${reason}`, { hint: hintOnPath(file) });
}

/** Returns what may be wrong with the path of a file that cannot be read. */
export function hintOnPath(path: string): string | undefined {
  if (isAbsolutePath(path)) return "write the path from the folder of this file";
  if (path.includes("\\")) return `write \`/\` between folders, on Windows too: \`"${path.replace(/\\+/g, "/")}"\``;
  return /^[^.]+$/.test(path) ? `write the whole name of the file: \`"${path}.steps"\`` : undefined;
}

/** `cycle`: the files, each with the span of its import of the next one. The last one imports the first. */
export function importCycle(cycle: readonly { readonly path: string; readonly span: Span }[]): Diagnostic {
  const names = [...cycle, ...cycle.slice(0, 1)].map(({ path }) => `\`${path}\``);
  const message = cycle.length === 1 ? `${names[0]} imports itself` : `imports form a cycle: ${names.join(" → ")}`;
  const notes = cycle.slice(0, -1).map(({ span }, at) => ({ message: `${names[at]} imports ${names[at + 1]}`, span }));
  return error("E0228", cycle.at(-1)?.span ?? { start: 0, end: 0 }, message, {
    notes,
    hint:
      cycle.length === 1 ? "remove this import" : "move the shared declarations to a file that imports none of these",
  });
}

export function importedTwice({ file }: ast.ImportDeclaration, first: ast.ImportDeclaration): Diagnostic {
  return error("E0229", file.span, `\`${file.text}\` is imported twice`, {
    notes: firstNote(first.file.span),
    hint: "remove one import: a file has one set of constants and types. For two sizes, give a definition a parameter",
  });
}

/** A declaration, and the import that makes it visible. `via` is undefined in the file that has the declaration. */
interface Visible<Via> {
  readonly symbol: AnySymbol;
  readonly via: Via;
}

export function importClash(
  name: string,
  first: Visible<ast.ImportDeclaration>,
  second: Visible<ast.ImportDeclaration | undefined>,
): Diagnostic {
  const { file } = second.via ?? first.via;
  const where = second.via === undefined ? "this file" : `\`${file.text}\``;
  const span = second.via?.file.span ?? declarationSpan(second.symbol) ?? file.span;
  const places = second.via === undefined ? [first.symbol] : [first.symbol, second.symbol];
  const alias = `write \`import "${file.text}" as Lib\`, and \`Lib.${name}\` for its \`${name}\``;
  const isConstant = second.via === undefined && first.symbol.kind === "const" && second.symbol.kind === "const";
  return error("E0230", span, `\`${name}\` is declared both in \`${first.via.file.text}\` and in ${where}`, {
    notes: places.flatMap((symbol) => declarationNote({ ...symbol, name })),
    hint: isConstant
      ? `to set the imported constant, write \`model M with ${name} = …\`; to keep both, ${alias}`
      : alias,
  });
}

export function aliasClash(span: Span, alias: ast.Name, other: AnySymbol | "another alias"): Diagnostic {
  const what = typeof other === "string" ? other : describeKind(other);
  return error("E0230", span, `\`${alias.text}\` is both the alias of an import and ${what}`, {
    notes: [{ message: "the alias is here", span: alias.span }],
    hint: `choose another name: \`${alias.text}.x\` would have two meanings`,
  });
}

const KINDS: Readonly<Partial<Record<Withheld["kind"], string>>> = {
  var: "variable",
  refines: "claim",
  linearizable: "claim",
};

export function notImported(span: Span, written: string, file: string, { name, kind, needs }: Withheld): Diagnostic {
  const state = needs ?? { name, kind };
  const noun = KINDS[state.kind] ?? state.kind;
  const reason =
    needs === undefined
      ? `it is ${noun === "action" ? "an" : "a"} ${noun} of \`${file}\``
      : `it needs the ${noun} \`${needs.name.text}\` of \`${file}\``;
  const declared = needs === undefined ? [name] : [name, needs.name];
  const hasValue = needs?.kind === "var" || needs?.kind === "channel";
  return error("E0231", span, `\`${written}\` is not imported: ${reason}`, {
    notes: declared.map((each) => ({ message: `\`${each.text}\` is declared here`, span: each.span })),
    hint: hasValue
      ? `an import brings no state: give \`${name.text}\` a parameter instead of \`${state.name.text}\``
      : "an import brings constants, types, definitions and macros, but no variables, steps or claims",
  });
}

/** A name by itself as a statement, in a file with imports. */
export function unknownMacro(name: ast.Name, symbol: AnySymbol | undefined, similar: string | undefined): Diagnostic {
  const what = symbol === undefined ? "is not declared here" : `is ${describeKind(symbol)}, not a macro or a procedure`;
  const hint = "only a `procedure` or a macro, `def Crash(s) { … }`, can be used as a statement";
  return error("E0203", name.span, `\`${name.text}\` ${what}`, {
    notes: declarationNote(symbol),
    hint: didYouMean(similar, name.text) ?? hint,
  });
}

/** `Q.x` in a pattern, where it cannot be a new name. */
export function notAVariant(name: ast.Name, symbol: AnySymbol | undefined, variants: readonly string[]): Diagnostic {
  const what = symbol === undefined ? "is not declared here" : `is ${describeKind(symbol)}, not a variant`;
  const hint = symbol === undefined ? suggestionHint(name.text, variants) : "compare with its value by `==`";
  return error("E0203", name.span, `\`${name.text}\` ${what}`, { hint });
}

/** `first`: the record or record type of `file` that has its fields in `order`. */
export function differentFieldOrder(span: Span, first: Span, file: string, order: readonly string[]): Diagnostic {
  const fields = order.map((name) => `${name}: …`).join(", ");
  return error("E0232", span, `these fields are in another order in \`${file}\`, and records compare in that order`, {
    notes: [{ message: "the other order is here", span: first }],
    hint: `to compare the records of both files alike, write \`{${fields}}\` here; to keep both orders, rename a field`,
  });
}

export function hiddenVariant(span: Span, name: string, variant: HiddenVariant): Diagnostic {
  return error("E0222", span, `the variant \`${name}\` is not in scope, so this name would match every value`, {
    hint: howToName(variant, "For any value, write `_`"),
  });
}

export function nameOfHiddenVariant(span: Span, name: string, variant: HiddenVariant): Diagnostic {
  return warning("W0105", span, `\`${name}\` is a new name that matches every value, not the variant \`${name}\``, {
    hint: howToName(variant, "For any value, choose another name"),
  });
}

function howToName({ written, file }: HiddenVariant, otherwise: string): Hint {
  if (written === undefined) return `for the variant, import \`${file}\`. ${otherwise}`;
  return correcting(`for the variant, write \`${written}\`. ${otherwise}`, "replace", written);
}
