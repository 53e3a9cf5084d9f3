import { Bytes } from "./bytes.js";
import { type Callee, Code, type Global } from "./function-builder.js";
import { type ValueType, valueTypes } from "./opcodes.js";
import { requireSizes } from "./size-limits.js";

/*
 * Writes a WebAssembly module as bytes: a magic number, a version, then sections. Each section is an id, its length and
 * its contents. The ids: function types (1), imports (2), types of the defined functions (3), globals (6), exports (7),
 * bodies (10), initial memory contents (11). Functions are numbered, imported ones first. All integers are LEB128
 * (bytes.ts). Memory is always imported, because several modules share one.
 */

/** The magic number and the version. */
export const HEADER = [0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00];

export interface Signature<Parameters extends readonly ValueType[] = readonly ValueType[]> {
  readonly parameters: Parameters;
  readonly results: readonly ValueType[];
}

interface FunctionEntry extends Callee {
  readonly type: number;
  readonly code: Code;
}

/** A function defined in this module, with its body. */
export interface DefinedFunction<Parameters extends readonly ValueType[] = readonly ValueType[]> extends Callee {
  readonly code: Code<Parameters>;
}

export class Module {
  /** Writes the first instructions of each loop, in the functions that are defined from now on. */
  inEachIteration: ((code: Code) => void) | undefined;
  readonly #types = new Map<string, number>();
  readonly #signatures: Signature[] = [];
  readonly #imports: { readonly module: string; readonly name: string; readonly type: number }[] = [];
  readonly #functions: FunctionEntry[] = [];
  readonly #globals: Global[] = [];
  readonly #exports: { readonly name: string; readonly callee: Callee }[] = [];
  readonly #data: { readonly address: number; readonly bytes: Uint8Array }[] = [];

  /**
   * @param memory the module and name that memory is imported as, and its limits in pages of 64 KiB. Shared memory
   * needs an upper limit.
   */
  constructor(
    readonly memory: {
      readonly module: string;
      readonly name: string;
      readonly minimum: number;
      readonly maximum: number | undefined;
      readonly shared?: boolean;
    } = importedMemory(),
  ) {}

  /** Imports a function. All imports come before the first call of `function`. */
  import(module: string, name: string, signature: Signature): Callee {
    if (this.#functions.length > 0) throw new Error("internal error: an import after a function");
    this.#imports.push({ module, name, type: this.#indexOfType(signature) });
    return { index: this.#imports.length - 1 };
  }

  /** Defines a function; its body may be written at any time. It is exported if it has a name. */
  function<const Parameters extends readonly ValueType[]>(
    signature: Signature<Parameters>,
    exported?: string,
  ): DefinedFunction<Parameters> {
    const index = this.#imports.length + this.#functions.length;
    const code = new Code(signature.parameters, this.inEachIteration);
    const entry = { index, type: this.#indexOfType(signature), code };
    this.#functions.push(entry);
    if (exported !== undefined) this.#exports.push({ name: exported, callee: entry });
    return entry;
  }

  global(type: "i32" | "i64"): Global {
    const global = { index: this.#globals.length, type };
    this.#globals.push(global);
    return global;
  }

  export(name: string, callee: Callee): void {
    this.#exports.push({ name, callee });
  }

  /** Exports those of the functions that exist. */
  exportAll(callees: Readonly<Record<string, Callee | undefined>>): void {
    for (const [name, callee] of Object.entries(callees)) if (callee !== undefined) this.export(name, callee);
  }

  /** Sets the initial contents of memory from an address on. */
  data(address: number, bytes: Uint8Array): void {
    this.#data.push({ address, bytes });
  }

  /** @throws Unsupported if the module is too large for WebAssembly */
  encode(): Uint8Array<ArrayBuffer> {
    requireSizes({
      types: this.#signatures.length,
      functions: this.#functions.length,
      globals: this.#globals.length,
      imports: this.#imports.length + 1,
      exports: this.#exports.length,
      dataSegments: this.#data.length,
    });
    const module = new Bytes();
    module.all(HEADER);
    writeSection(module, 1, this.#signatures, writeSignature);
    writeSection(module, 2, [...this.#imports, this.memory], (out, each) => {
      out.name(each.module);
      out.name(each.name);
      if ("type" in each) {
        out.byte(0x00);
        out.unsigned(each.type);
        return;
      }
      out.byte(0x02);
      out.byte((each.maximum === undefined ? 0x00 : 0x01) | (each.shared === true ? 0x02 : 0x00));
      out.unsigned(each.minimum);
      if (each.maximum !== undefined) out.unsigned(each.maximum);
    });
    writeSection(module, 3, this.#functions, (out, { type }) => out.unsigned(type));
    writeSection(module, 6, this.#globals, (out, { type }) => {
      out.all([valueTypes[type], 0x01, type === "i32" ? 0x41 : 0x42, 0x00, 0x0b]);
    });
    writeSection(module, 7, this.#exports, (out, { name, callee }) => {
      out.name(name);
      out.byte(0x00);
      out.unsigned(callee.index);
    });
    writeHints(module, this.#functions);
    writeSection(module, 10, this.#functions, (out, { code }) => out.sized(code.encode()));
    writeSection(module, 11, this.#data, (out, { address, bytes }) => {
      out.byte(0x00);
      out.byte(0x41);
      out.signed(BigInt(address | 0));
      out.byte(0x0b);
      out.unsigned(bytes.length);
      out.all(bytes);
    });
    requireSizes({ moduleBytes: module.length });
    return module.view().slice();
  }

  #indexOfType(signature: Signature): number {
    const key = `${signature.parameters.join()}>${signature.results.join()}`;
    return this.#types.getOrInsertComputed(key, () => this.#signatures.push(signature) - 1);
  }
}

/** Writes the custom section of the proposal "Branch Hinting". An engine may ignore it. */
function writeHints(module: Bytes, functions: readonly FunctionEntry[]): void {
  const hinted = functions.map(({ index, code }) => ({ index, hints: code.hints })).filter(({ hints }) => hints.length);
  if (hinted.length === 0) return;
  const contents = new Bytes();
  contents.name("metadata.code.branch_hint");
  contents.unsigned(hinted.length);
  for (const { index, hints } of hinted) {
    contents.unsigned(index);
    contents.unsigned(hints.length);
    for (const { offset, isLikely } of hints) {
      contents.unsigned(offset);
      contents.byte(1);
      contents.byte(Number(isLikely));
    }
  }
  module.byte(0);
  module.sized(contents);
}

export function writeSignature(out: Bytes, { parameters, results }: Signature): void {
  requireSizes({ parameters: parameters.length, results: results.length });
  out.byte(0x60);
  for (const types of [parameters, results]) {
    out.unsigned(types.length);
    for (const type of types) out.byte(valueTypes[type]);
  }
}

/** Writes a section: the number of entries, then each. Writes nothing if there are none. */
export function writeSection<T>(
  module: Bytes,
  id: number,
  entries: readonly T[],
  write: (out: Bytes, entry: T) => void,
): void {
  if (entries.length === 0) return;
  const contents = new Bytes();
  contents.unsigned(entries.length);
  for (const entry of entries) write(contents, entry);
  module.byte(id);
  module.sized(contents);
}

/** Returns the usual import of memory. It has an upper limit if threads share it. */
export function importedMemory(maxPages?: number, isShared = maxPages !== undefined): Module["memory"] {
  return { module: "env", name: "memory", minimum: 1, maximum: maxPages, shared: isShared };
}
