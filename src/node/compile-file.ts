import { refuseSeveral } from "../check/decide/decide.js";
import { formatOneLine } from "../check/report/explain-violation.js";
import { withMemoryObserver } from "../core/base/memory-observer.js";
import type { PlusCalChoice, Renewed } from "../core/base/pluscal.js";
import type { Source } from "../core/base/source.js";
import { resolvePath } from "../core/base/sources/paths.js";
import { type StoredFile, storedReader } from "../core/base/sources/read-log.js";
import type { Combination } from "../core/contracts/language/combinations.js";
import { Unsupported } from "../core/contracts/language/unsupported.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { Outline } from "../core/contracts/outline.js";
import type { Compilation } from "../core/language/compilation.js";
import { choiceOf, isStepsModel } from "../core/language/model.js";
import { findMissingSpecs } from "../core/language/modules/parts.js";
import { createCompiler } from "../features/assembly/steps/compile.js";
import type { Model } from "../index.js";
import { languageOf } from "../speed/language.js";
import type { Spec, SpecInput } from "../tla/core.js";
import type { DataOptions } from "./data-files.js";
import {
  CallError,
  callError,
  deadlockNotChecked,
  onlyForSteps,
  optionOfOtherLanguage,
  unknownClaim,
} from "./errors.js";
import { createFileReader, readSpec, refuseMissingFolder } from "./files.js";
import type { Run } from "./saved-run.js";
import type { ReadText } from "./text-memory.js";
import { hasInput } from "./watch/inputs.js";

export interface SpecOptions extends DataOptions {
  readonly model?: string | undefined;
  /** The parsed values of `--const`. */
  readonly constants?: Readonly<Record<string, string>> | undefined;
  /** The sets of `--each`. They need `isListing`. */
  readonly each?: Readonly<Record<string, string>> | undefined;
  /** True to return only the `combinations` if constants have several values. Otherwise such a model is refused. */
  readonly isListing?: boolean | undefined;
  readonly root?: string | undefined;
  /** False to leave out the check for deadlock. */
  readonly deadlock?: boolean | undefined;
  /** Optional warnings to enable. */
  readonly warn?: readonly string[] | undefined;
  /** The configuration of a TLA+ module, and the folders with further modules. */
  readonly config?: string | undefined;
  readonly library?: readonly string[] | undefined;
  /** True to give a module without a configuration an empty one. */
  readonly mayLackConfig?: boolean | undefined;
  /** What to check of a module with PlusCal. */
  readonly pluscal?: PlusCalChoice | undefined;
  /** True if a saved search of these texts is resumed. */
  readonly isStored?: boolean | undefined;
  /** Receives each line that `Print` of TLA+ writes. */
  readonly onPrint?: ((text: string) => void) | undefined;
  /** The seed, if the model is simulated. A TLA+ module can read the mode, and draw random values. */
  readonly simulationSeed?: number | undefined;
  /** The selected claims. In TLA+, they may be definitions that the configuration does not list. */
  readonly claims?: readonly string[] | undefined;
  /** The constants that a proof varies. In TLA+, they need no value. */
  readonly varying?: readonly string[] | undefined;
}

export interface FileCompilation<M extends Outline = Model> extends Omit<Compilation, "model"> {
  readonly model: M | undefined;
  /** All texts of a TLA+ model. */
  readonly input?: SpecInput;
  /** The real paths of the data files that it has looked for. */
  readonly dataPaths?: readonly string[];
  readonly renewed?: Renewed<FileCompilation<Outline>>;
  /** The text of the spec, then those of the files it refers to. */
  readonly texts: readonly string[];
  /** The path of each text. */
  readonly paths: readonly string[];
}

/**
 * Reads and compiles a file of any language. Its errors are in `diagnostics`.
 *
 * @throws CallError if a file cannot be read, or for an option of another language
 */
export async function compileAnyFile(
  path: string,
  options: SpecOptions,
  readText = readSpec,
): Promise<FileCompilation<Outline>> {
  if (languageOfFile(path) === "steps") return compileFile(path, options, readText);
  const { compileTlaFile } = await import("./tla-files.js");
  return unlessSeveral(await compileTlaFile(path, options, readText), options);
}

/** Returns the members of a saved run from which its model can be compiled again. */
export function filesOf({ model, input }: FileCompilation<Outline>): Pick<Run, "files" | "input"> {
  return { files: model !== undefined && isStepsModel(model) ? model.tree.files : [], ...(input && { input }) };
}

/** Returns the paths of the files that a compilation has read or looked for. */
export function inputsOf({ source, input, paths, dataPaths = [] }: FileCompilation<Outline>): readonly string[] {
  if (input !== undefined) return [...[input, input.config, ...input.modules].map(({ name }) => name), ...dataPaths];
  return paths.map((path, at) => (at === 0 ? path : resolvePath(source.name, path)));
}

/** @throws CallError if the file is TLA+. `what`: a command or a function. */
export function refuseTla(what: string, path: string, hint?: string): void {
  if (languageOfFile(path) === "tla") throw onlyForSteps(what, path, hint);
}

/**
 * Reads and compiles the `.steps` spec in a file. Its errors are in `diagnostics`.
 *
 * @throws CallError if the file cannot be read, or if the folder of `--root` does not exist
 */
export function compileFile(path: string, options: SpecOptions, readText = readSpec): FileCompilation {
  refuseTlaOptions(options);
  if (options.root !== undefined) refuseMissingFolder(options.root);
  return unlessSeveral(createFileCompiler(path, readText(path), options.root, readText)(options), options);
}

function unlessSeveral<C extends FileCompilation<Outline>>(compiled: C, { varying }: SpecOptions): C {
  if (compiled.model !== undefined) refuseSeveral(compiled, varying);
  return compiled;
}

/** Returns the constants that a model was given, as by `--const`. */
export function givenOf(model: Outline): Combination {
  return languageOf(model).instance(model).given;
}

/** Returns the text of the assumption that excludes the constants of a compilation. */
export function describeExclusion({ excludedBy, source }: Pick<Compilation, "excludedBy" | "source">) {
  return excludedBy && `\`${formatOneLine(source.slice(excludedBy))}\` is false`;
}

/** @throws CallError if an option is only for TLA+ */
export function refuseTlaOptions({ allowRead, allowWrite, env, config, library, pluscal }: SpecOptions): void {
  if (pluscal !== undefined) throw optionOfOtherLanguage("--pluscal", "tla");
  if (config !== undefined) throw optionOfOtherLanguage("--config", "tla", "`--model NAME` chooses a model");
  const lists = { "--library": library, "--allow-read": allowRead, "--allow-write": allowWrite, "--env": env };
  for (const [name, list] of Object.entries(lists)) if (list?.length) throw optionOfOtherLanguage(name, "tla");
}

/** Returns a function that compiles the text of a file with different options. `stored` precede the disk. */
export function createFileCompiler(
  path: string,
  text: string,
  root: string | undefined,
  readText: ReadText = readSpec,
  stored?: readonly StoredFile[],
): (options: Omit<SpecOptions, "root">) => FileCompilation {
  const texts = [text];
  const paths = [path];
  const disk = createFileReader(path, root, readText);
  const reader = stored === undefined ? disk : storedReader(stored, disk);
  const read = (name: string): string => {
    const found = reader(name);
    texts.push(found);
    paths.push(name);
    return found;
  };
  const compile = createCompiler(text, { name: path, read: Object.assign(read, { identify: reader.identify }) });
  let { observer } = readText;
  return ({ model, constants, each, isListing, warn, deadlock: checksDeadlock }) => {
    const atomicity = warn?.includes("atomicity") ?? false;
    const options = { model, constants, each, isListing, atomicity, checksDeadlock };
    const compilation = withMemoryObserver(observer, () => compile(options));
    // Further models reuse the tree, and the memory may then be that of a search.
    observer = undefined;
    // The files of a saved run need not be on the disk.
    const isOnDisk = stored === undefined && compilation.model !== undefined;
    const missing = isOnDisk ? findMissingSpecs(compilation.source, hasInput) : [];
    return { ...compilation, diagnostics: [...compilation.diagnostics, ...missing], texts, paths };
  };
}

/** Converts the compiler's refusal of a spec to an error for the user. Other errors stay. */
export function unsupported(error: unknown, source: Source): unknown {
  if (!(error instanceof Unsupported)) return error;
  const hint = "the reference interpreter supports it: `--engine reference`";
  const { diagnostic } = callError("E0750", `the compiled engine does not support ${error.construct}`, hint);
  return new CallError({ ...diagnostic, source, ...(error.span && { span: error.span }) });
}

export function refuseUnknownClaims(model: Outline, names: readonly string[]): void {
  if (model.isDeadlockAllowed && names.includes("deadlock")) throw deadlockNotChecked();
  const known = [...new Set(model.claims.map(({ name }) => name)), "deadlock"];
  for (const name of names) if (!known.includes(name)) throw unknownClaim(name, known);
}

/** Returns the data from which another thread can compile a model again. */
export function cloneableInputOf(model: Outline) {
  const { source } = model;
  return isStepsModel(model)
    ? { text: source.text, name: source.name, files: model.tree.files, ...choiceOf(model) }
    : (model as Outline & { readonly spec: Spec }).spec.input;
}
