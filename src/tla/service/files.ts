import { isStandardModule, libraryModule } from "../library/index.js";
import { TlaFile } from "./file.js";

/** The files around the open documents, by their URIs. */
export interface TlaWorkspace {
  /** Returns undefined if there is no such file. Throws an `Error` with the reason if it cannot be read. */
  read(uri: string): string | undefined;
  /** Returns the files in which to look for a module, in order. */
  placesOf(module: string, from: string): readonly string[];
  /** Returns the modules to which a configuration may belong. */
  modulesOf(config: string): readonly string[];
  /** Returns the modules and configurations that a file can name, or that can name it. */
  filesAround(uri: string): readonly string[];
}

/** The open documents and other files. A file stays the same object while its text stays the same. */
export class Files {
  readonly open = new Map<string, TlaFile>();
  readonly #others = new Map<string, TlaFile>();

  constructor(readonly workspace: TlaWorkspace) {}

  /** Returns undefined if the file is missing or cannot be read. */
  find(uri: string): TlaFile | undefined {
    try {
      return this.#read(uri);
    } catch {
      return undefined;
    }
  }

  /** Returns a module of the user. Throws if it cannot be read. */
  readModule(module: string, from: string): TlaFile | undefined {
    for (const uri of this.workspace.placesOf(module, from)) {
      const file = this.#read(uri);
      if (file !== undefined) return file;
    }
    return undefined;
  }

  /** Returns a module of the user, or a built-in one. */
  findModule(module: string, from: string): TlaFile | undefined {
    const places = isStandardModule(module) ? [] : this.workspace.placesOf(module, from);
    return places.flatMap((uri) => this.find(uri) ?? [])[0] ?? this.#keep(module, libraryModule(module), true);
  }

  #read(uri: string): TlaFile | undefined {
    return this.open.get(uri) ?? this.#keep(uri, this.workspace.read(uri), false);
  }

  #keep(uri: string, text: string | undefined, isBuiltIn: boolean): TlaFile | undefined {
    if (text === undefined) this.#others.delete(uri);
    else if (this.#others.get(uri)?.text !== text) this.#others.set(uri, new TlaFile(uri, text, isBuiltIn));
    return this.#others.get(uri);
  }
}

export function fileNameOf(uri: string): string {
  return uri.slice(uri.lastIndexOf("/") + 1);
}
