import { correcting, type Diagnostic, error, joinCode, suggestionHint } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote, describeKind } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { narratedName } from "../syntax/narration.js";

export function listWithoutMemory({ kind, span }: ast.LabelList): Diagnostic {
  const hint =
    kind === "atomic"
      ? "add `memory sequential`. Without it, every step is atomic"
      : "add `memory tso`. Without it, no write waits";
  return error("E0619", span, `\`${kind}\` needs \`memory\` in the same model`, { hint });
}

export function boundOfOtherLevel({ kind, span }: ast.MemoryOption, level: ast.MemoryChoice["level"]): Diagnostic {
  const bounded = kind === "max" ? "the writes that wait under `memory tso`" : "the integers of `memory safe`";
  return error("E0619", span, `\`memory ${level}\` takes no \`${kind}\``, {
    hint: correcting(`remove it: \`${kind}\` bounds ${bounded}`, "remove"),
  });
}

export function registerOfOtherLevel({ text, span }: ast.Name): Diagnostic {
  return error("E0619", span, "only `memory safe` takes a variable after `atomic`", {
    hint: correcting(`remove it: no read of a cell of \`${text}\` overlaps a write here`, "remove"),
  });
}

export function noRoomForWrites(span: Span, max: number): Diagnostic {
  return error("E0619", span, `\`max\` has to be at least 1, but is ${max}`, {
    hint: "for a machine in which no write waits, write `memory sequential`",
  });
}

export function unknownGhost(
  { text, span }: ast.Name,
  symbol: AnySymbol | undefined,
  known: readonly string[],
): Diagnostic {
  const found = symbol ? `\`${text}\` is ${describeKind(symbol)}` : `there is no variable \`${text}\``;
  return error("E0619", span, `\`except\` lists global variables, and ${found}`, {
    notes: declarationNote(symbol),
    hint: symbol ? "remove it from the list" : suggestionHint(text, known),
  });
}

/** `known`: the labels of all processes, as a model writes them. */
export function unknownListedLabel(
  kind: ast.LabelList["kind"],
  { owner, path, span }: ast.ListedLabel,
  symbol: AnySymbol | undefined,
  known: readonly string[],
): Diagnostic {
  const text = narratedName(owner, path);
  const message = `\`${kind}\` lists the labels of steps, as in \`Process.label\`, and \`${text}\` is not one`;
  if (symbol?.kind === "action")
    return error("E0205", span, message, { hint: correcting("remove it: an action is always one step", "remove") });
  const containing = (part: string) => known.filter((label) => `.${label}.`.includes(`.${part}.`));
  const close = [text, text.replace(/.*\./, "")].map(containing).find((labels) => labels.length > 0);
  const listed = close ?? (symbol ? containing(symbol.name) : []);
  const [first, second] = listed;
  const choice = second
    ? `choose from ${joinCode(listed)}`
    : first && correcting(`write \`${first}\``, "replace", first);
  return error("E0205", span, message, { hint: close ? choice : (suggestionHint(text, known) ?? choice) });
}

/** `where`: "a step of a process". */
export function flushedOutside(span: Span, where: string, via: AnySymbol | undefined): Diagnostic {
  return error("E0620", span, `${where} cannot use \`flushed\``, {
    notes: declarationNote(via),
    hint: "use it in a claim. To let a process wait for its own writes, write `fence before P.label` in the model",
  });
}
