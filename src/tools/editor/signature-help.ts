import type { SignatureHelp } from "../../core/base/editor/protocol.js";
import { builtins, hidesBuiltin } from "../../core/language/names/builtin-names.js";
import type { AnySymbol } from "../../core/language/names/symbols.js";
import { findOpenBracket, nestingOf, type Token } from "../../core/language/syntax/tokens.js";
import type { Analysis } from "./document.js";
import { docOf, signatureOf } from "./hover.js";
import { aliasBefore } from "./imports.js";

/** Returns the parameters of the call around an offset, and which of them stands there. */
export function signatureHelpAt(analysis: Analysis, offset: number): SignatureHelp | undefined {
  const before = analysis.parsed.tokens.filter(({ span, kind }) => span.end <= offset && kind !== "end");
  const call = callAround(before);
  if (call === undefined) return undefined;
  const { callee, argument } = call;
  const name = aliasBefore(analysis.source.text, callee.span.start, analysis.parsed.spec) + callee.text;
  const signatures = signaturesOf(analysis, name);
  if (signatures.length === 0) return undefined;
  const symbol = analysis.resolved.globals.get(name);
  const doc = symbol === undefined || (builtins.has(name) && !isOwnCall(symbol)) ? undefined : docOf(symbol);
  const fitting = signatures.findIndex(({ parameters }) => parameters.length > argument);
  return {
    signatures: signatures.map(({ label, parameters }) => ({
      label,
      parameters: parameters.map((text) => ({ label: text })),
      ...(doc === undefined ? {} : { documentation: doc }),
    })),
    activeSignature: Math.max(0, fitting),
    activeParameter: argument,
  };
}

/** Finds the last `(` after a name that is still open, and counts the commas after it. */
function callAround(tokens: readonly Token[]): { readonly callee: Token; readonly argument: number } | undefined {
  const open = findOpenBracket(tokens);
  if (open < 0 || tokens[open]?.text === "{") return undefined;
  const name = tokens[open - 1];
  if (tokens[open]?.text !== "(" || name?.kind !== "word") return callAround(tokens.slice(0, open));
  let depth = 0;
  const commas = tokens.slice(open + 1).filter((token) => {
    depth += nestingOf(token);
    return token.text === "," && depth === 0;
  });
  return { callee: name, argument: commas.length };
}

interface Signature {
  readonly label: string;
  readonly parameters: readonly string[];
}

function signaturesOf(analysis: Analysis, name: string): readonly Signature[] {
  const uses = builtins
    .get(name)
    ?.usage.split("` or `")
    .filter((use) => use.startsWith(`${name}(`));
  const symbol = analysis.resolved.globals.get(name);
  if (uses !== undefined && !isOwnCall(symbol))
    return uses.map((label) => ({ label, parameters: label.slice(name.length + 1, -1).split(", ") }));
  const parameters = symbol === undefined ? [] : parametersOf(analysis, symbol);
  return parameters.length === 0 ? [] : [{ label: `${name}(${parameters.join(", ")})`, parameters }];
}

/** True if help for a name that is also built in shows the spec's own. Tokens do not separate a macro from a call. */
function isOwnCall(symbol: AnySymbol | undefined): boolean {
  if (symbol?.kind === "procedure") return true;
  return hidesBuiltin(symbol) || (symbol?.kind === "macro" && symbol.declaration.parameters.length > 0);
}

/** Returns the parameters as they are written, those of a definition with their inferred types. */
function parametersOf(analysis: Analysis, symbol: AnySymbol): readonly string[] {
  const { source } = analysis.resolved;
  switch (symbol.kind) {
    case "definition":
      return signatureOf(analysis, symbol).parameters;
    case "variant":
      return symbol.declaration.fields.map(({ span }) => source.slice(span));
    case "macro":
    case "procedure":
      return symbol.declaration.parameters.map(({ span }) => source.slice(span));
    case "action":
      return symbol.declaration.parameters.flatMap(({ patterns, set }) =>
        patterns.map(({ span }) => `${source.slice(span)} in ${source.slice(set.span)}`),
      );
    case "process": {
      const { parameter } = symbol.declaration;
      return parameter === undefined ? [] : [`${parameter.name.text} in ${source.slice(parameter.set.span)}`];
    }
    default:
      return [];
  }
}
