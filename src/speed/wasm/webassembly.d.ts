/** The part of the WebAssembly API used here. The standard library types of TypeScript have it only for browsers. */
declare namespace WebAssembly {
  interface MemoryDescriptor {
    readonly initial: number;
    readonly maximum?: number;
    readonly shared?: boolean;
  }

  class Memory {
    constructor(descriptor: MemoryDescriptor);
    readonly buffer: ArrayBufferLike;
    /** Returns the previous size in pages of 64 KiB. Throws a RangeError if there is not enough memory. */
    grow(pages: number): number;
  }

  /** Throws a RuntimeError if the function traps. */
  type ExportedFunction = (...numbers: readonly (number | bigint)[]) => number | bigint | undefined;
  type Imports = Readonly<
    Record<string, Readonly<Record<string, Memory | Table | ((...numbers: number[]) => unknown)>>>
  >;

  class Module {
    constructor(bytes: Uint8Array<ArrayBuffer>);
  }

  class Instance {
    constructor(module: Module, imports: Imports);
    readonly exports: Readonly<Record<string, ExportedFunction>>;
  }

  class Table {
    constructor(descriptor: { readonly element: "anyfunc"; readonly initial: number });
    set(index: number, value: unknown): void;
  }

  class RuntimeError extends Error {}
  class CompileError extends Error {}

  function validate(bytes: Uint8Array<ArrayBuffer>): boolean;
  function instantiate(module: Module, imports: Imports): Promise<Instance>;
  function compile(bytes: Uint8Array<ArrayBuffer>): Promise<Module>;
}
