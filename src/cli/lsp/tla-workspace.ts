import { existsSync, readdirSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import type { TlaWorkspace } from "../../features/assembly/languages.js";
import { attempt } from "../../node/attempt.js";
import { isConfig, partnersOf } from "./tla-models.js";
import { pathOf, uriOf } from "./uris.js";

export function isTlaUri(uri: string): boolean {
  return /\.(tla|cfg)$/i.test(uri);
}

/** Returns undefined unless a document is TLA+. The editor's name of its language counts if no known ending does. */
export function tlaKindOf(uri: string, languageId: string): "module" | "config" | undefined {
  if (isTlaUri(uri)) return isConfig(uri) ? "config" : "module";
  if (/\.steps$/i.test(uri) || !/^tla(plus|\+)?([-_]?cfg)?$/i.test(languageId)) return undefined;
  return /cfg$/i.test(languageId) ? "config" : "module";
}

export function libraryFolders(): readonly string[] {
  return (process.env.TLA_LIBRARY ?? "").split(delimiter).flatMap((folder) => (folder === "" ? [] : resolve(folder)));
}

/** Finds modules as a check does: beside the file, then in `TLA_LIBRARY`. `read` throws if it has no text. */
export function tlaWorkspace(read: (uri: string) => string): TlaWorkspace {
  const foldersOf = (uri: string): readonly string[] => {
    const path = pathOf(uri);
    return [...(path === undefined ? [] : [dirname(path)]), ...libraryFolders()];
  };
  return {
    read: (uri) => (existsSync(pathOf(uri) ?? "") ? read(uri) : undefined),
    placesOf: (module, from) => foldersOf(from).map((folder) => uriOf(join(folder, `${module}.tla`))),
    modulesOf: (config) => {
      const path = pathOf(config);
      if (path === undefined || !isConfig(path)) return [];
      const names = partnersOf(path, (each) => attempt(() => read(uriOf(each))));
      return names.map((name) => uriOf(join(dirname(path), name)));
    },
    filesAround: (uri) =>
      foldersOf(uri).flatMap((folder) =>
        (attempt(() => readdirSync(folder)) ?? []).filter(isTlaUri).map((name) => uriOf(join(folder, name))),
      ),
  };
}
