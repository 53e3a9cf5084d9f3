import { basename, dirname, join } from "node:path";
import type { Range } from "vscode-languageserver/node";
import { rangeOf } from "../../core/base/editor/positions.js";
import { LINE_END, Source } from "../../core/base/source.js";
import { languageOfFile } from "../../core/contracts/language.js";
import { declaredModels } from "../../core/language/syntax/declared-models.js";
import { includesIn, specOfPart } from "../../core/language/syntax/references.js";
import { otherFiles, textsWithParts } from "../../core/language/syntax/spec-graph.js";
import { loadTla } from "../../features/assembly/languages.js";
import { compile } from "../../features/assembly/steps/compile.js";
import { resolveUri } from "../../tools/editor/document.js";
import { everyChoices } from "../../tools/prove/table/every-choices.js";
import type { CheckRequest } from "./check-process.js";
import type { Documents } from "./documents.js";
import { headerOffset, isConfig, pairOf, partnersOf, type ReadText, readModel } from "./tla-models.js";
import { pathOf, uriOf } from "./uris.js";
import type { Verdict } from "./verdicts.js";

/** A model of an open spec. A spec without models is checked as a whole, and has one without a name. */
export interface ListedModel {
  readonly name: string | undefined;
  /** Its declaration, or the first line of the spec. In TLA+, the whole module or configuration. */
  readonly range: Range;
}

export function modelsOf(documents: Documents, uri: string): readonly ListedModel[] {
  if (languageOfFile(uri) === "tla") return tlaModelsOf(documents, uri);
  if (documents.isTla(uri)) return [];
  if (specOfPart(documents.text(uri) ?? "") !== undefined) return [];
  const own = documents.service.symbols(uri).filter(({ detail }) => detail === "model");
  const models = [...own.map(({ name, range }) => ({ name, range })), ...includedModels(documents, uri)];
  if (models.length > 0) return models.toSorted((one, other) => one.range.start.line - other.range.start.line);
  const line = (documents.text(uri) ?? "").split(LINE_END).findIndex((text) => /^\s*spec\s/.test(text));
  const range = { start: { line, character: 0 }, end: { line, character: 4 } };
  return line < 0 ? [] : [{ name: undefined, range }];
}

/** The models of a part stand at its `include`. */
function includedModels(documents: Documents, uri: string): readonly ListedModel[] {
  const source = new Source(uri, documents.text(uri) ?? "");
  const read = (path: string): string => documents.text(resolveUri(uri, path)) ?? "";
  return includesIn(source.text).flatMap(({ path, span }) =>
    textsWithParts({ name: uri, text: read(path), path }, { read })
      .flatMap(declaredModels)
      .map((name) => ({ name, range: rangeOf(source, span) })),
  );
}

function tlaModelsOf(documents: Documents, uri: string): readonly ListedModel[] {
  const [path, text = ""] = [pathOf(uri), documents.text(uri)];
  if (path === undefined) return [];
  const range = rangeOf(new Source(path, text), { start: headerOffset(text), end: text.length });
  const names = partnersOf(path, readerOf(documents));
  return (names.length > 0 || isConfig(path) ? names : [undefined]).map((name) => ({ name, range }));
}

/** Returns the present texts of all files that a check names, also of those that are missing. */
export function inputsOf(documents: Documents, uri: string, { path, model }: CheckRequest): Verdict["texts"] {
  const read = readerOf(documents);
  if (languageOfFile(path) === "tla")
    return new Map([...readModel(pairOf(path, model), read)].map(([file, text]) => [uriOf(file), text]));
  const text = documents.text(uri) ?? "";
  const beside = (other: string): string => join(dirname(path), other);
  const others = otherFiles({ name: path, text }, { read: (other) => read(beside(other)) ?? "" });
  const uris = [uri, ...others.map((other) => uriOf(beside(other.path)))];
  return new Map(uris.map((each) => [each, documents.text(each)]));
}

export async function constantsForEvery(
  documents: Documents,
  uri: string,
  model: string | undefined,
): Promise<readonly string[]> {
  const name = pathOf(uri);
  if (name === undefined || !documents.isOpen(uri)) return [];
  if (documents.isTla(uri)) {
    const pair = pairOf(name, model);
    const files = [...readModel(pair, readerOf(documents))].flatMap(([name, text]) => (text ? { name, text } : []));
    const findModule = (module: string) => files.find((each) => basename(each.name) === `${module}.tla`);
    return (await loadTla()).everyChoicesOf(files[0]?.text ?? "", { name: pair.module, findModule });
  }
  const read = (other: string): string => {
    const found = readerOf(documents)(join(dirname(name), other));
    if (found === undefined) throw new Error("there is no such file");
    return found;
  };
  const text = documents.text(uri) ?? "";
  const files = compile(text, { name, read, model, every: [] }).model?.tree.files;
  return everyChoices({ text, name, model, files }).names;
}

function readerOf(documents: Documents): ReadText {
  return (path) => documents.text(uriOf(path));
}
