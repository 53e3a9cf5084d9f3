import { takeName } from "../../../../core/language/syntax/fresh-names.js";
import { named } from "./code.js";
import type { Line } from "./lines.js";
import type { Code, Id } from "./node.js";
import { Recording } from "./parts/recording.js";
import { RECURSION_HELP, refuse } from "./translation.js";
import type { Type } from "./types.js";

const MAX_WORK = 150_000;
const MAX_LENGTH = 400_000;

/** The names and declarations of the spec that is being written. */
export class Draft {
  /** For each atom, the members of its enum: those that it meets in some type. */
  readonly enums = new Map<string, readonly string[]>();
  readonly declarations = new Map<string, { readonly line: Line; readonly type?: Type }>();
  /** What the spec calls the set of all values of a type, by its key. */
  readonly setNames = new Map<string, string>();
  recording = new Recording();
  /** True once the spec is printed. Its enums then stay as they are. */
  isFinished = false;
  readonly #ids = new Map<string, string>();
  readonly #taken = new Set<string>();
  #locals = 0;
  #work = 0;

  /** Forgets the declarations, but keeps enums and global ids. */
  restart(): void {
    this.declarations.clear();
    this.recording = new Recording();
    this.#locals = 0;
    this.resetWork();
  }

  resetWork(): void {
    this.#work = 0;
  }

  /** Counts the work for something of this length. */
  count(length = 0): void {
    this.#work += 1 + length / 1000;
    if (this.#work > MAX_WORK || length > MAX_LENGTH)
      refuse("a recursion or a formula that is this large once it is expanded", undefined, RECURSION_HELP);
  }

  /** Counts the work for a tree, and returns it. */
  spend(code: Code): Code {
    this.count(code.length);
    return code;
  }

  /** Returns one id for each prefix and key. A letter follows its only `_`, so it is no keyword and no local. */
  global(prefix: string, name: string, key = name): string {
    return this.#ids.getOrInsertComputed(`${prefix} ${key}`, () => {
      const stem = `${prefix}_${name.replace(/[^A-Za-z0-9]/g, "").replace(/^(?![A-Za-z])/, "x")}`;
      return takeName(stem, this.#taken);
    });
  }

  local(name = "x"): Id {
    return named(`${name.replace(/[^A-Za-z]/g, "") || "x"}_${++this.#locals}`);
  }

  enumOf(atom: string): readonly string[] {
    return this.enums.getOrInsertComputed(atom, () => [atom]);
  }

  unite(atoms: readonly string[]): void {
    const enums = new Set(atoms.map((atom) => this.enumOf(atom)));
    if (enums.size < 2) return;
    if (this.isFinished) refuse("this mixture of values");
    const all = [...enums].flat().sort();
    for (const atom of all) this.enums.set(atom, all);
  }
}

/** That of the running translation, which is synchronous. */
export let draft = new Draft();

export function withDraft<T>(inner: Draft, write: () => T): T {
  const outer = draft;
  draft = inner;
  try {
    return write();
  } finally {
    draft = outer;
  }
}
