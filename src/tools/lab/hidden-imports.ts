import type { Source } from "../../core/base/source.js";
import type { AnySymbol } from "../../core/language/names/symbols.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { filesBehind, namesFrom } from "../editor/imports.js";
import { type Named, occurrencesIn } from "../editor/occurrences.js";
import { type Replacement, wordsIn } from "./declarations.js";
import type { Lab } from "./lab.js";

/* `// @hidden` above an `import` hides the names of its file, and the files that only hidden imports lead to. */

type Marked = Pick<Lab, "spec" | "resolved" | "hidden">;

/** Returns the names that the hidden imports of a lab add, or those that the others add. */
export function importedNames({ spec, resolved, hidden }: Marked, isHidden: boolean): readonly AnySymbol[] {
  const imports = declarationsOf(spec.declarations, "import").filter((d) => hidden.includes(d) === isHidden);
  return imports.flatMap((d) => namesFrom(resolved, d));
}

/** Returns the paths of the imported files that the handout does not need. */
export function hiddenFiles({ spec, resolved: { source }, hidden }: Marked): ReadonlySet<string> {
  const imports = declarationsOf(spec.declarations, "import");
  const behind = (isHidden: boolean): readonly string[] =>
    imports.flatMap((d) => (hidden.includes(d) === isHidden ? filesBehind(d.file.text, source) : []));
  const visible = behind(false);
  return new Set(behind(true).filter((path) => !visible.includes(path)));
}

/** Gives a fresh alias to each hidden import whose names occur in an answer, so that they mean nothing there. */
export function withSecretAliases({ resolved, hidden }: Marked, answer: Source): readonly Replacement[] {
  const { source } = resolved;
  return declarationsOf(hidden, "import").flatMap((d, index) => {
    const names = new Set<Named>(namesFrom(resolved, d));
    const words = new Set(wordsIn(answer, { start: 0, end: answer.text.length }));
    if (!(d.alias ? words.has(d.alias.text) : [...names].some(({ name }) => words.has(name)))) return [];
    let alias = `${d.alias?.text ?? `Hidden${index + 1}`}_`;
    while ((source.text + answer.text).normalize().includes(alias)) alias += "_";
    const isPrefixed = (named: Named): boolean =>
      d.alias === undefined ? names.has(named) : named.kind === "alias" && named.name === d.alias.text;
    const uses = occurrencesIn(resolved).filter(({ named, isDeclaration }) => !isDeclaration && isPrefixed(named));
    const spans = new Map(uses.map(({ span }) => [span.start, span]));
    return [
      { span: { start: d.file.span.end, end: d.span.end }, text: ` as ${alias}` },
      ...[...spans.values()].map((span) => ({ span, text: d.alias ? alias : `${alias}.${source.slice(span)}` })),
    ];
  });
}
