import { correcting, type Diagnostic, type Hint, suggestionHint, withAdvice } from "../../base/diagnostic.js";
import type { Source } from "../../base/source.js";
import { relativePath } from "../../base/sources/paths.js";
import { notImported } from "../errors/imports.js";
import { isIn } from "./file-scopes.js";
import type { Part } from "./flatten.js";

/** An unknown name, type, step or constant of a model. */
const UNKNOWN: ReadonlySet<string> = new Set(["E0203", "E0204", "E0603"]);

/** Improves the error about an unknown name if another file declares it. Other diagnostics stay. */
export function explainUnknown(diagnostic: Diagnostic, parts: readonly Part[], source: Source): Diagnostic {
  const { code, span } = diagnostic;
  if (!UNKNOWN.has(code) || span === undefined || diagnostic.source !== undefined) return diagnostic;
  // A value of `--const` and a query belong to the root.
  const user = parts.find(({ module }) => isIn(span, module.spec)) ?? parts.at(-1);
  const written = source.slice(span).normalize();
  if (user === undefined || (user.names.has(written) && !user.exports.withheld.has(written))) return diagnostic;
  const withHint = (hint: Hint | undefined): Diagnostic =>
    hint === undefined ? diagnostic : withAdvice(diagnostic, { hint });
  const own = user === parts.at(-1) ? undefined : user.exports.withheld.get(written);
  if (own !== undefined) return notImported(span, written, user.module.path, own);
  if (user.names.has(written)) return diagnostic;

  const dot = written.indexOf(".");
  const [alias, name] = dot < 0 ? [undefined, written] : [written.slice(0, dot), written.slice(dot + 1)];
  const direct = user.module.imports.flatMap(({ module, declaration }) =>
    parts.filter((part) => part.module === module).map((part) => ({ part, declaration })),
  );
  const named = direct.filter(({ declaration }) => declaration.alias?.text === alias);
  for (const { part, declaration } of named) {
    const withheld = part.exports.withheld.get(name);
    if (withheld !== undefined) return notImported(span, written, declaration.file.text, withheld);
    // It is known, but of the wrong kind.
    if (part.names.has(name)) return diagnostic;
  }
  const hasName = (part: Part): boolean => part.names.has(name) && !part.exports.withheld.has(name);
  const nearby = direct.find(({ part }) => hasName(part))?.declaration;
  const meant = nearby?.alias ? `${nearby.alias.text}.${name}` : name;
  if (nearby !== undefined) return withHint(correcting(`write \`${meant}\``, "replace", meant));
  const aliased = direct.find(({ declaration }) => declaration.alias?.text === written)?.declaration;
  if (aliased && source.fileAt(aliased.span.start).start !== source.fileAt(span.start).start)
    return withHint(`each file that writes \`${written}.name\` needs the line \`import … as ${written}\``);
  if (aliased)
    return withHint(`\`${written}\` is an alias: write \`${written}.name\`, without blanks, for a name of its file`);
  const bare = direct.find(({ part, declaration }) => !declaration.alias && part.module.spec.name.text === written);
  if (bare !== undefined) return withHint(`leave out \`${written}.\`, or add \`as ${written}\` to the import`);
  const distant = parts.slice(0, -1).find((part) => part !== user && hasName(part));
  if (distant !== undefined) {
    const line = `import "${relativePath(user.module.path, distant.module.path)}"`;
    return withHint(`a file sees only the files that it imports itself: add \`${line}\`, and write \`${name}\``);
  }
  if (user !== parts.at(-1) && parts.at(-1)?.names.has(written))
    return withHint("an imported file cannot use the names of its importer: declare it here, or make it a parameter");
  const known = named.flatMap(({ part }) => [...part.names.keys()].map((each) => `${alias}.${each}`));
  return withHint(alias === undefined ? undefined : suggestionHint(written, known));
}
