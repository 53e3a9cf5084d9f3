import { cached } from "../../../base/cached.js";
import type { Span } from "../../../base/source.js";
import { CUT } from "./text.js";
import { RECURSION_HELP, refuse, type Site } from "./translation.js";
import type { Type } from "./types.js";

const MAX_WORK = 150_000;
const MAX_TEXT = 400_000;

/** The names and declarations of the text that is being written. */
export class Draft {
  /** For each atom, the members of its enum: those that it meets in some type. */
  readonly enums = new Map<string, readonly string[]>();
  readonly declarations = new Map<string, { readonly text: string; readonly type?: Type }>();
  /** What the spec calls the set of all values of a type, by its key. */
  readonly setNames = new Map<string, string>();
  readonly #ids = new Map<string, string>();
  readonly #taken = new Set<string>();
  #sites: Pick<Site, "span" | "doubt">[] = [];
  #locals = 0;
  #work = 0;

  /** Forgets the text, but keeps enums and global ids. */
  restart(): void {
    this.declarations.clear();
    this.#sites = [];
    this.#locals = 0;
    this.resetWork();
  }

  resetWork(): void {
    this.#work = 0;
  }

  /** Counts the work for a text, and returns it. */
  spend(text = ""): string {
    this.#work += 1 + text.length / 1000;
    if (this.#work > MAX_WORK || text.length > MAX_TEXT)
      refuse("a recursion or a formula that is this large once it is expanded", undefined, RECURSION_HELP);
    return text;
  }

  /** Returns one id for each prefix and key. A letter follows its only `_`, so it is no keyword and no local. */
  global(prefix: string, name: string, key = name): string {
    return cached(this.#ids, `${prefix} ${key}`, () => {
      const stem = `${prefix}_${name.replace(/[^A-Za-z0-9]/g, "").replace(/^(?![A-Za-z])/, "x")}`;
      let id = stem;
      for (let count = 2; this.#taken.has(id); count++) id = `${stem}${count}`;
      this.#taken.add(id);
      return id;
    });
  }

  local(name = "x"): string {
    return `${name.replace(/[^A-Za-z]/g, "") || "x"}_${++this.#locals}`;
  }

  enumOf(atom: string): readonly string[] {
    return cached(this.enums, atom, () => [atom]);
  }

  unite(atoms: readonly string[]): void {
    const enums = new Set(atoms.map((atom) => this.enumOf(atom)));
    if (enums.size < 2) return;
    const all = [...enums].flat().sort();
    for (const atom of all) this.enums.set(atom, all);
  }

  /** Marks a text with its origin. */
  site(text: string, span: Span, doubt?: string): string {
    return `\uE000${this.#sites.push({ span, doubt }) - 1}\uE001${text}\uE002`;
  }

  /** Removes all marks. */
  finish(marked: string): { readonly text: string; readonly sites: readonly Site[] } {
    const sites: Site[] = [];
    const open: Omit<Site, "end">[] = [];
    let removed = 0;
    const text = marked.replaceAll(CUT, "").replace(/\uE000(\d+)\uE001|\uE002/g, (mark, index, at: number) => {
      const site = this.#sites[Number(index)];
      if (site !== undefined) open.push({ ...site, start: at - removed });
      else sites.push({ ...(open.pop() as Site), end: at - removed });
      removed += mark.length;
      return "";
    });
    return { text, sites };
  }
}

/** That of the running translation, which is synchronous. */
export let draft = new Draft();

export function withNewDraft<T>(write: () => T): T {
  const outer = draft;
  draft = new Draft();
  try {
    return write();
  } finally {
    draft = outer;
  }
}
