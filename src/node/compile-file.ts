import { type Compilation, createCompiler } from "../compile.js";
import { Unsupported } from "../compiler/abi/unsupported.js";
import type { Model } from "../index.js";
import type { Source } from "../source.js";
import { type StoredFile, storedReader } from "../sources/read-log.js";
import { CallError, callError, unknownClaim } from "./errors.js";
import { createFileReader, readSpec, refuseMissingFolder } from "./files.js";

export interface SpecOptions {
  readonly model?: string | undefined;
  /** The parsed values of `--const`. */
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly root?: string | undefined;
  /** Optional warnings to enable. */
  readonly warn?: readonly string[] | undefined;
}

export interface FileCompilation extends Compilation {
  /** The text of the spec, then those of the files it refers to. */
  readonly texts: readonly string[];
}

/**
 * Reads and compiles the spec in a file. Its errors are in `diagnostics`.
 *
 * @throws CallError if the file cannot be read, or if the folder of `--root` does not exist
 */
export function compileFile(path: string, options: SpecOptions, readText = readSpec): FileCompilation {
  if (options.root !== undefined) refuseMissingFolder(options.root);
  return createFileCompiler(path, readText(path), options.root, readText)(options);
}

/** Returns a function that compiles the text of a file with different options. `stored` precede the disk. */
export function createFileCompiler(
  path: string,
  text: string,
  root: string | undefined,
  readText = readSpec,
  stored?: readonly StoredFile[],
): (options: Omit<SpecOptions, "root">) => FileCompilation {
  const texts = [text];
  const disk = createFileReader(path, root, readText);
  const reader = stored === undefined ? disk : storedReader(stored, disk);
  const read = (name: string): string => {
    const found = reader(name);
    texts.push(found);
    return found;
  };
  const compile = createCompiler(text, { name: path, read: Object.assign(read, { identify: reader.identify }) });
  return ({ model, constants, warn }) => {
    const compilation = compile({ model, constants, atomicity: warn?.includes("atomicity") ?? false });
    return { ...compilation, texts };
  };
}

/** Converts the compiler's refusal of a spec to an error for the user. Other errors stay. */
export function unsupported(error: unknown, source: Source): unknown {
  if (!(error instanceof Unsupported)) return error;
  const hint = "the reference interpreter supports it: `--engine reference`";
  const { diagnostic } = callError("E0750", `the compiled engine does not support ${error.construct}`, hint);
  return new CallError({ ...diagnostic, source, ...(error.span && { span: error.span }) });
}

export function refuseUnknownClaims(model: Model, names: readonly string[]): void {
  const known = [...model.claims.map(({ name }) => name), "deadlock"];
  for (const name of names) if (!known.includes(name)) throw unknownClaim(name, known);
}
