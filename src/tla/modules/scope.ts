import type { Span } from "../../core/base/source.js";
import type { Declaration, Definition, Name, Named } from "../core.js";
import type * as ast from "../syntax/ast.js";

/** The `I` of `I(p) == INSTANCE M`. Its definitions are entries of their own, like `I!Op`. */
export interface InstanceName {
  readonly kind: "instance";
  readonly name: string;
  readonly module: string;
  /** The number of its parameters, with those of the instances before it in `name`. */
  readonly arity: number;
  readonly span: Span;
  /** True if it may lack definitions, because a module could not be loaded. */
  readonly isIncomplete: boolean;
}

export type Entry = Name | InstanceName;

export function arityOf(entry: Entry): number {
  return entry.kind === "definition" ? entry.parameters.length : entry.arity;
}

export function isDeclaration(entry: Entry): entry is Declaration {
  return entry.kind === "constant" || entry.kind === "variable";
}

/** A module and its names. While it is resolved, `names` also holds those that are bound at the current place. */
export class Module {
  readonly names = new Map<string, Entry>();
  /** The names that are `LOCAL`. */
  readonly locals = new Set<string>();
  /** The entries that only some releases of the community modules bring. Any other entry may take their names. */
  readonly optional = new Set<Entry>();
  /** The modules inside it, and inside those that it extends. */
  readonly inner = new Map<string, Module>();
  /** Its own, after those of the modules that it extends. */
  readonly assumptions = new Set<Named>();
  readonly extended: Module[] = [];
  readonly instantiated: Module[] = [];
  /** True if it may lack names, because a module could not be loaded. */
  isIncomplete = false;
  readonly #trail: { readonly name: string; readonly previous: Entry | undefined }[] = [];

  constructor(
    readonly syntax: ast.Module,
    readonly isBuiltIn: boolean,
    readonly outer?: Module,
  ) {}

  get name(): string {
    return this.syntax.name.text;
  }

  get declarations(): readonly Declaration[] {
    return [...this.names.values()].filter(isDeclaration);
  }

  /** True if its definitions mean the same in every instance. */
  get isClosed(): boolean {
    return this.declarations.length === 0 && (this.outer?.isClosed ?? true);
  }

  /** What a module gets that extends or instantiates it. */
  get exported(): readonly Entry[] {
    return [...this.names.values()].filter(({ name }) => !this.locals.has(name));
  }

  get definitions(): readonly Definition[] {
    return [...this.names.values()].filter((entry) => entry.kind === "definition");
  }

  find(name: string): Entry | undefined {
    return this.names.get(name) ?? this.outer?.find(name);
  }

  isOptional(entry: Entry): boolean {
    return this.optional.has(entry) || (this.outer?.isOptional(entry) ?? false);
  }

  /** Adds a name for good. It takes the place of an optional entry. */
  add(entry: Entry): void {
    const other = this.names.get(entry.name);
    if (other !== undefined && this.optional.delete(other)) {
      this.names.delete(entry.name);
      this.locals.delete(entry.name);
    }
    this.names.set(entry.name, entry);
  }

  findInner(name: string): Module | undefined {
    return this.inner.get(name) ?? this.outer?.findInner(name);
  }

  /** Adds a name until the innermost `within` ends. */
  bind(entry: Entry): void {
    this.#trail.push({ name: entry.name, previous: this.names.get(entry.name) });
    this.names.set(entry.name, entry);
  }

  within<T>(run: () => T): T {
    const mark = this.#trail.length;
    try {
      return run();
    } finally {
      for (const { name, previous } of this.#trail.splice(mark).reverse()) {
        if (previous === undefined) this.names.delete(name);
        else this.names.set(name, previous);
      }
    }
  }
}
