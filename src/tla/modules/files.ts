import { type Origin, Source, type SourceFile } from "../../core/base/source.js";
import { normalizePath, relativePath } from "../../core/base/sources/paths.js";

export interface TextFile {
  /** Its name in messages, usually its path. */
  readonly name: string;
  readonly text: string;
}

/** The file table while it grows. */
export class FileTable {
  readonly #others: SourceFile[] = [];
  #origins: readonly Origin[] = [];
  #nextStart: number;

  constructor(readonly root: TextFile) {
    this.#nextStart = root.text.length + 1;
  }

  get source(): Source {
    return new Source(this.root.name, this.root.text, [...this.#others], this.#origins);
  }

  get nextStart(): number {
    return this.#nextStart;
  }

  addOrigins(origins: readonly Origin[]): void {
    this.#origins = this.#origins.concat(origins);
  }

  /** Returns the first offset of the text. */
  add({ name, text }: TextFile, isOnDisk: boolean): number {
    const start = this.#nextStart;
    const normal = (path: string): string => normalizePath(path.replaceAll("\\", "/"));
    const path = isOnDisk ? relativePath(normal(this.root.name), normal(name)) : undefined;
    this.#others.push({ source: new Source(name, text), start, path });
    this.#nextStart += text.length + 1;
    return start;
  }

  /** Returns the text of the `\*` lines directly above the line of an offset, if the offset is near its start. */
  commentAbove(offset: number): string | undefined {
    const file = this.#others.findLast(({ start }) => start <= offset);
    const { text } = file?.source ?? this.root;
    const at = offset - (file?.start ?? 0);
    const before = text.slice(Math.max(0, at - 1000), at).split("\n");
    const lines: string[] = [];
    for (const line of before.slice(1, -1).reverse()) {
      const [, comment] = /^\s*\\\*+(.*)/.exec(line) ?? [];
      if (comment === undefined) break;
      // Neither Apalache's annotations nor the marks of PlusCal and the Toolbox describe a definition.
      if (!/^\s*(@|(BEGIN|END) TRANSLATION)|definition\s+@/.test(comment)) lines.unshift(comment.trim());
    }
    return lines.join(" ").trim() || undefined;
  }
}
