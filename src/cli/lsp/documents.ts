import { readdirSync, realpathSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { TextDocumentContentChangeEvent } from "vscode-languageserver/node";
import { attempt } from "../../node/attempt.js";
import { isInside, readSpec } from "../../node/files.js";
import { createLanguageService, type LanguageService } from "../../service/service.js";
import type { CheckRequest } from "./check-process.js";

interface Open {
  /** The URI as the client writes it. */
  readonly uri: string;
  version: number;
}

/** The open documents, and the other specs in the folders of the workspace. */
export class Documents {
  readonly service: LanguageService = createLanguageService({
    read: (uri) => this.#read(uri),
    specs: () => this.#listSpecs(),
  });
  readonly #open = new Map<string, Open>();
  #folders: readonly string[] = [];
  #current: string | undefined;

  /** The document of the latest request, for commands without arguments. */
  get current(): string | undefined {
    return this.#current;
  }

  set folders(uris: readonly string[]) {
    this.#folders = uris.filter((uri) => uri.startsWith("file:")).map((uri) => pathOf(uri, ""));
  }

  get uris(): readonly string[] {
    return [...this.#open.keys()];
  }

  open(uri: string, version: number, text: string): void {
    const same = normalizeUri(uri);
    this.#open.set(same, { uri, version });
    this.#current = same;
    this.service.open(same, text);
  }

  change(uri: string, version: number, changes: readonly TextDocumentContentChangeEvent[]): void {
    const same = normalizeUri(uri);
    const document = this.#open.get(same);
    if (document === undefined) return;
    document.version = version;
    this.#current = same;
    this.service.change(same, changes);
  }

  close(uri: string): void {
    this.#open.delete(normalizeUri(uri));
    this.service.close(normalizeUri(uri));
  }

  /** A file may have changed on the disk. The text of an open document counts instead of its file. */
  changeFile(uri: string): void {
    if (!this.isOpen(normalizeUri(uri))) this.service.refresh(normalizeUri(uri));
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
    return this.isOpen(uri) ? this.service.text(uri) : attempt(() => this.#read(uri));
  }

  checkOf(uri: string, model: string | undefined): CheckRequest {
    const folder = this.#folders[0] ?? process.cwd();
    const path = pathOf(uri, folder);
    const texts = Object.fromEntries(this.uris.map((each) => [pathOf(each, folder), this.service.text(each)]));
    return { uri: this.toClientUri(uri), path, model, root: this.#rootOf(path), texts };
  }

  /** The folder that a spec can refer to: that of the workspace, or its own. */
  #rootOf(path: string): string {
    return this.#folders.find((folder) => isInside(path, folder)) ?? dirname(path);
  }

  #read(uri: string): string {
    const path = pathOf(uri, "");
    const roots = [...this.#folders, ...this.uris.map((open) => dirname(pathOf(open, process.cwd())))];
    const isAllowed = (at: string): boolean =>
      roots.some((root) => isInside(at, root) || isInside(at, attempt(() => realpathSync(root)) ?? root));
    if (!uri.startsWith("file:") || !isAllowed(path)) throw new Error("it is outside of the workspace");
    const text = readSpec(path);
    if (!isAllowed(realpathSync(path))) throw new Error("it is outside of the workspace");
    return text;
  }

  #listSpecs(): readonly string[] {
    return this.#folders.flatMap((folder) => listSpecs(folder)).map(uriOf);
  }
}

/** Returns the specs below a folder. Skips hidden folders and those of packages. */
function listSpecs(folder: string): readonly string[] {
  return (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^\.|^node_modules$/.test(entry.name) ? [] : listSpecs(path);
    return entry.name.endsWith(".steps") ? [path] : [];
  });
}

/*
 * Editors encode the URI of a file differently: `file:///c%3A/a.steps`, `file:///c:/a.steps`. Here each file has
 * one URI, in which every part of the path is encoded.
 */

export function uriOf(path: string): string {
  const parts = path.split(sep).map(encodeURIComponent).join("/");
  return `file://${parts.startsWith("/") ? "" : "/"}${parts}`;
}

/** Returns the one form of a URI. That of a document without a file stays as it is. */
export function normalizeUri(uri: string): string {
  const path = filePath(uri);
  return path === undefined ? uri : uriOf(path);
}

/** Returns the path of a document. One that was never saved gets a place in `folder`. */
export function pathOf(uri: string, folder: string): string {
  return filePath(uri) ?? join(folder, decodeURIComponent(uri.split(/[:/]/).at(-1) || "unsaved.steps"));
}

function filePath(uri: string): string | undefined {
  // The URI may have a host, or an encoded slash.
  return uri.startsWith("file:") ? attempt(() => fileURLToPath(uri)) : undefined;
}
