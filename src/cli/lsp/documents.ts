import { readdirSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import type { TextDocumentContentChangeEvent } from "vscode-languageserver/node";
import type { WorkspaceSymbol } from "../../core/base/editor/protocol.js";
import { shortestFirst } from "../../core/base/editor/symbol-search.js";
import { loadTla, type TlaService } from "../../features/assembly/languages.js";
import { attempt } from "../../node/attempt.js";
import { isInside, readSpec } from "../../node/files.js";
import { createLanguageService, type LanguageService } from "../../tools/editor/service.js";
import type { CheckRequest } from "./check-process.js";
import { isTlaUri, libraryFolders, tlaKindOf, tlaWorkspace } from "./tla-workspace.js";
import { normalizeUri, pathOf, uriOf } from "./uris.js";

/** The name under which a document without a file is checked. It does not end in `.steps`, as a spec's file would. */
const UNSAVED = "(unsaved)";

interface Open {
  /** The URI as the client writes it. */
  readonly uri: string;
  readonly isTla: boolean;
  version: number;
}

/** The open documents, and the other specs in the folders of the workspace. */
export class Documents {
  readonly service: LanguageService = createLanguageService({
    read: (uri) => this.#read(uri),
    identify: realPathOf,
    specs: () => this.#listSpecs(".steps"),
    refinable: (uri) => this.#listRefinable(uri),
  });
  readonly #open = new Map<string, Open>();
  /** The URIs of the files that the service has tried to read. */
  readonly #files = new Set<string>();
  #folders: readonly string[] = [];
  #current: string | undefined;
  #tla: TlaService | undefined;

  /** Must end before a document is opened. */
  async loadServices(): Promise<void> {
    const { TlaService } = await loadTla();
    this.#tla = new TlaService(tlaWorkspace((uri) => this.#textOf(uri)));
  }

  serviceOf(uri: string): LanguageService | TlaService {
    return (this.isTla(uri) && this.#tla) || this.service;
  }

  isTla(uri: string): boolean {
    return this.#open.get(uri)?.isTla ?? isTlaUri(uri);
  }

  workspaceSymbols(query: string): readonly WorkspaceSymbol[] {
    const ofTla = this.#tla?.workspaceSymbols(query, this.#listSpecs(".tla")) ?? [];
    return [...this.service.workspaceSymbols(query), ...ofTla].sort(shortestFirst);
  }

  /** The document of the latest request, for commands without arguments. */
  get current(): string | undefined {
    return this.#current;
  }

  set folders(uris: readonly string[]) {
    this.#folders = uris.flatMap((uri) => pathOf(normalizeUri(uri)) ?? []);
  }

  get uris(): readonly string[] {
    return [...this.#open.keys()];
  }

  open(uri: string, version: number, text: string, languageId: string): void {
    const same = normalizeUri(uri);
    const kind = tlaKindOf(same, languageId);
    this.#open.set(same, { uri, version, isTla: kind !== undefined });
    this.#current = same;
    if (kind === undefined) this.service.open(same, text);
    else this.#tla?.open(same, text, kind === "config");
  }

  change(uri: string, version: number, changes: readonly TextDocumentContentChangeEvent[]): void {
    const same = normalizeUri(uri);
    const document = this.#open.get(same);
    if (document === undefined) return;
    document.version = version;
    this.#current = same;
    this.serviceOf(same).change(same, changes);
  }

  close(uri: string): void {
    const same = normalizeUri(uri);
    const service = this.serviceOf(same);
    this.#open.delete(same);
    service.close(same);
  }

  /** A file may have changed on the disk. The text of an open document counts instead of its file. */
  changeFile(uri: string): void {
    if (!this.isOpen(normalizeUri(uri))) this.service.refresh(normalizeUri(uri));
  }

  /** Reads all files again. Some editors do not report changes on the disk. */
  refreshFiles(): void {
    for (const uri of this.#files) this.changeFile(uri);
  }

  /** Returns the key of an open document that a request is about; undefined if it is not open. */
  use(uri: string): string | undefined {
    const same = normalizeUri(uri);
    if (!this.isOpen(same)) return undefined;
    this.#current = same;
    return same;
  }

  version(uri: string): number | undefined {
    return this.#open.get(uri)?.version;
  }

  isOpen(uri: string): boolean {
    return this.#open.has(uri);
  }

  /** Returns the URI as the client writes it. */
  toClientUri(uri: string): string {
    return this.#open.get(uri)?.uri ?? uri;
  }

  /** Returns the text of an open document, or else that of its file; undefined if it cannot be read. */
  text(uri: string): string | undefined {
    return attempt(() => this.#textOf(uri));
  }

  #textOf(uri: string): string {
    return this.isOpen(uri) ? this.serviceOf(uri).text(uri) : this.#read(uri);
  }

  /** A document without a file takes part only in its own check, as if it were in the first folder. */
  checkOf(uri: string, model: string | undefined): CheckRequest {
    const path = pathOf(uri) ?? join(this.#folders[0] ?? process.cwd(), UNSAVED);
    const texts: Record<string, string> = {};
    for (const other of this.uris) {
      const file = pathOf(other);
      if (file !== undefined && file !== path) texts[file] = this.#textOf(other);
    }
    // Links can give one file two paths. The last text counts.
    texts[path] = this.#textOf(uri);
    return { uri: this.toClientUri(uri), path, model, root: this.#rootOf(path), texts };
  }

  /** The folder that a spec can refer to: that of the workspace, or its own. */
  #rootOf(path: string): string {
    return this.#folders.find((folder) => isInside(path, folder)) ?? dirname(path);
  }

  #read(uri: string): string {
    this.#files.add(uri);
    const path = pathOf(uri);
    const roots = [...this.#folders, ...this.uris.flatMap((open) => pathOf(open) ?? []).map(dirname)];
    if (isTlaUri(uri)) roots.push(...libraryFolders());
    const isAllowed = (at: string): boolean =>
      roots.some((root) => isInside(at, root) || isInside(at, attempt(() => realpathSync(root)) ?? root));
    if (path === undefined || !isAllowed(path)) throw new Error("it is outside of the workspace");
    const text = readSpec(path);
    if (!isAllowed(realpathSync(path))) throw new Error("it is outside of the workspace");
    return text;
  }

  /** Outside of the workspace, only the spec's own folder is listed, because it may be a whole home folder. */
  #listRefinable(uri: string): readonly string[] {
    const path = pathOf(uri);
    return path === undefined ? [] : this.#listBelow(this.#rootOf(path), ".steps");
  }

  /** Lists the workspace, and the folders of the open specs outside of it. */
  #listSpecs(ending: string): readonly string[] {
    const paths = this.uris.flatMap((uri) => pathOf(uri) ?? []);
    const roots = new Set([...this.#folders, ...paths.map((path) => this.#rootOf(path))]);
    return [...roots].flatMap((root) => this.#listBelow(root, ending));
  }

  #listBelow(root: string, ending: string): readonly string[] {
    return listSpecs(root, ending, this.#folders.includes(root)).map((path) => uriOf(path));
  }
}

/** Returns the URI itself if it has no file. */
function realPathOf(uri: string): string {
  const path = pathOf(uri);
  return path === undefined ? uri : (attempt(() => realpathSync.native(path)) ?? uri);
}

/** Returns the specs below a folder. Skips hidden folders and those of packages. */
function listSpecs(folder: string, ending: string, isRecursive = true): readonly string[] {
  return (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory())
      return !isRecursive || /^\.|^node_modules$/.test(entry.name) ? [] : listSpecs(path, ending);
    return entry.name.toLowerCase().endsWith(ending) ? [path] : [];
  });
}
