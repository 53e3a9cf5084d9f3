import { basename, delimiter, dirname, extname, join } from "node:path";
import { FILE_NOT_FOUND } from "../core/base/call-error.js";
import { namedModuleIn, wrongExpectation } from "../core/base/config-expectations.js";
import { didYouMean, hintText, INCOMPLETE_CONFIG } from "../core/base/diagnostic.js";
import { withMemoryObserver } from "../core/base/memory-observer.js";
import { Source } from "../core/base/source.js";
import { suggest } from "../core/base/suggest.js";
import type { Outline } from "../core/contracts/outline.js";
import { type CompileTlaOptions, loadTla, type TlaCompilation } from "../features/assembly/languages.js";
import type { SpecInput } from "../tla/core.js";
import { attempt } from "./attempt.js";
import type { FileCompilation, SpecOptions } from "./compile-file.js";
import { confinedHost } from "./data-files.js";
import { type CallError, callError, optionOfOtherLanguage, orCallError } from "./errors.js";
import { filesBeside, withActualEnding } from "./file-names.js";
import { findInPackage, refuseMissingFolder } from "./files.js";
import { hasSameStem, listNearConfigs, readSiblings } from "./near-configs.js";
import type { ReadText } from "./text-memory.js";
import { hasInput } from "./watch/inputs.js";

/* Finds the files of a TLA+ model: the root module, its configuration, and the modules that it names. */

/**
 * Reads and compiles a module with its configuration. `path` names either of them.
 *
 * @throws CallError if a file is missing or cannot be read, or for an option of `.steps` specs
 */
export async function compileTlaFile(
  path: string,
  options: SpecOptions,
  readText: ReadText,
): Promise<FileCompilation<Outline>> {
  refuseOptionsOfSteps(options);
  const name = isConfig(path) ? moduleBeside(path, options, readText) : path;
  const text = readText(name);
  const folders = [dirname(name), ...libraryOf(options)];
  const findModule = (module: string) => {
    const found = folders.map((folder) => join(folder, `${module}.tla`)).find((each) => hasInput(each));
    return found === undefined ? undefined : { name: found, text: readText(found) };
  };
  const { defaultConfig, proposeConfig, withSamples } = await loadTla();
  const propose = (): string | undefined => {
    const lines = proposeConfig(text, { name, findModule, pluscal: options.pluscal }, false);
    // A configuration needs no line breaks, but a comment would hide the rest.
    const entries = lines.filter((line) => !line.startsWith("\\*"));
    return entries.length === 0 ? undefined : `start from this proposal: \`${entries.join("  ")}\``;
  };
  const isNamed = options.config !== undefined || options.model !== undefined;
  const own = withEnding(name, ".cfg");
  const findConfig = (): SpecInput["config"] => {
    if (!isNamed && !isConfig(path) && !hasInput(own)) {
      if (options.mayLackConfig) return { name: own, text: "" };
      const { config, behaviour } = defaultConfig(text, { ...options, name, findModule });
      if (behaviour !== undefined && !mayMeanOtherConfig(name, options, behaviour.length > 0)) return config;
    }
    const found = isConfig(path) ? path : configOf(name, options, propose);
    return { name: found, text: readConfig(found, readText) };
  };
  const given = {
    name,
    findModule,
    pluscal: options.pluscal,
    constants: options.constants,
    config: withMemoryObserver(readText.observer, findConfig),
  };
  const config = withSamples(text, given, options.varying ?? []);
  const claims = (options.claims ?? []).filter((claim) => claim !== "deadlock");
  const {
    constants = {},
    pluscal = "auto",
    onPrint,
    isStored,
    each,
    isListing,
    varying,
    simulationSeed: seed,
  } = options;
  const mode = seed === undefined ? "bfs" : "simulate";
  const host = confinedHost(name, options);
  const others = { host, folders, findJavaClass: javaClassFinder(folders), onPrint, isStored, seed, mode } as const;
  const compilation = await compileModules(
    { name, text, config, constants, claims, pluscal, checksDeadlock: options.deadlock },
    findModule,
    { ...others, each, isListing, varying, listSiblings: () => readSiblings(name, config.name) },
    readText.observer,
  );
  const diagnostics = compilation.diagnostics.map((each) => {
    const hint = each.code === INCOMPLETE_CONFIG && config.text.trim() === "" ? propose() : undefined;
    return hint === undefined ? each : { ...each, hint };
  });
  return { ...compilation, diagnostics, dataPaths: [...host.readPaths] };
}

/** Returns a function that finds the compiled class, or else the Java source, with the name of a module. */
export function javaClassFinder(folders: readonly string[]): CompileTlaOptions["findJavaClass"] {
  const isThere = (file: string): boolean => folders.some((folder) => hasInput(join(folder, file)));
  return (module) => [`${module}.class`, `${module}.java`].find(isThere);
}

/** Compiles the texts of a saved run. */
export function compileTlaInput(input: SpecInput): Promise<FileCompilation<Outline>> {
  return compileModules(input, (name) => input.modules.find(({ module }) => module === name), {
    data: input.data,
    isStored: true,
  });
}

async function compileModules(
  root: Omit<SpecInput, "modules">,
  find: (module: string) => SpecInput["config"] | undefined,
  others: Partial<CompileTlaOptions> & Pick<SpecOptions, "each" | "isListing" | "varying">,
  observer?: () => void,
): Promise<FileCompilation<Outline>> {
  const { compileTla } = await loadTla();
  const { name, text, config, constants, claims, pluscal = "file" } = root;
  const given = {
    name,
    config,
    constants,
    claims,
    pluscal,
    ...(root.renewed && { renewed: root.renewed }),
    ...(root.checksDeadlock === false && { checksDeadlock: false }),
  };
  const found = new Map<string, SpecInput["modules"][number]>();
  const findModule = (module: string) => {
    const file = find(module);
    if (file !== undefined) found.set(module, { module, name: file.name, text: file.text });
    return file;
  };
  const withTexts = (compiled: TlaCompilation, choice: Pick<SpecInput, "renewed">): FileCompilation<Outline> => {
    const { model, diagnostics, source, data, renewed, combinations } = compiled;
    const excludedBy = compiled.isAssumptionFalse ? compiled.assumption : undefined;
    const input = { ...given, ...choice, text, modules: [...found.values()], ...(data && { data }) };
    const files = [input, config, ...input.modules, ...textsOf(data)];
    const [texts, paths] = [files.map((each) => each.text), files.map((each) => each.name)];
    const other = renewed && { ...renewed, compilation: withTexts(renewed.compilation, { renewed: renewed.files }) };
    return {
      model,
      models: [],
      diagnostics,
      source,
      texts,
      paths,
      input,
      excludedBy,
      ...(combinations && { combinations }),
      ...(other && { renewed: other }),
    };
  };
  const compiled = withMemoryObserver(observer, () => compileTla(text, { ...given, findModule, ...others }));
  return withTexts(compiled, {});
}

/** Returns data as further inputs of a checkpoint. No text file has a NUL, so that stands for a missing one. */
function textsOf(data: SpecInput["data"]): readonly SpecInput["config"][] {
  const environment = data?.environment ? [{ name: "IOEnv", text: JSON.stringify(data.environment) }] : [];
  return [...environment, ...(data?.files ?? []).map(({ path, text = "\0" }) => ({ name: path, text }))];
}

function refuseOptionsOfSteps({ root, warn = [], model, config }: SpecOptions): void {
  if (root !== undefined) throw optionOfOtherLanguage("--root", "steps", "`--library DIR` adds a folder of modules");
  if (warn.length > 0) throw optionOfOtherLanguage("--warn", "steps");
  if (model !== undefined && config !== undefined) throw twoConfigs(`--model ${model}`, `--config ${config}`);
}

function twoConfigs(one: string, other: string): CallError {
  return callError("E0771", `\`${one}\` and \`${other}\` both name a configuration`, "leave out one of them");
}

export function isConfig(path: string): boolean {
  return extname(path).toLowerCase() === ".cfg";
}

function withEnding(path: string, ending: string): string {
  return withActualEnding(path.slice(0, -extname(path).length) + ending);
}

const MAX_LISTED = 8;

function list(names: readonly string[]): string {
  const listed = names.slice(0, MAX_LISTED).map((name) => `\`${name}\``);
  return listed.join(", ") + (names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : "");
}

function moduleBeside(path: string, { model, config }: SpecOptions, readText: (path: string) => string): string {
  if (config !== undefined) throw twoConfigs(path, `--config ${config}`);
  if (model !== undefined) throw twoConfigs(path, `--model ${model}`);
  const text = attempt(() => readText(path)) ?? "";
  const named = namedModuleIn(text);
  const module = named === undefined ? withEnding(path, ".tla") : withActualEnding(join(dirname(path), named.text));
  if (hasInput(module)) return module;
  if (named !== undefined) throw wrongExpectation(new Source(path, text), named.span, `there is no file \`${module}\``);
  if (!hasInput(path)) throw callError(FILE_NOT_FOUND, `there is no file \`${path}\``, likelyConfig(path));
  const modules = filesBeside(path, ".tla");
  const example = modules.length === 1 ? join(dirname(path), modules[0] ?? "") : "MODULE.tla";
  const others = modules.length > 1 ? `; the folder has ${list(modules)}` : "";
  const comment = `\\* @everystep module ${basename(example, ".tla")}`;
  const hint = `add the comment \`${comment}\`, or check \`${example} --config ${path}\`${others}`;
  throw callError("E0771", `the configuration \`${path}\` has no module \`${basename(module)}\` beside it`, hint);
}

/** True if the default configuration would pass over the claims of a file beside the module. */
function mayMeanOtherConfig(module: string, { claims = [], constants = {} }: SpecOptions, hasSteps: boolean): boolean {
  if (claims.length > 0) return false;
  const needsModel = hasSteps && Object.keys(constants).length === 0;
  return listNearConfigs(module).some((name) => needsModel || hasSameStem(name, module));
}

function likelyConfig(path: string): string | undefined {
  const likely = suggest(basename(path), filesBeside(path, ".cfg"));
  return hintText(didYouMean(likely ? join(dirname(path), likely) : findInPackage(path)));
}

/** As in TLC, the ending of a configuration can be left out, and one that is not here can be beside the module. */
function configOf(module: string, { model, config }: SpecOptions, propose: () => string | undefined): string {
  const ended = (name: string): string => (isConfig(name) ? name : `${name}.cfg`);
  const beside = (name: string): string => withActualEnding(join(dirname(module), ended(name)));
  const own = model === undefined ? withEnding(module, ".cfg") : beside(model);
  const pathsOf = (name: string) => [name, withActualEnding(ended(name)), beside(name), join(dirname(module), name)];
  const found = (config === undefined ? [own] : pathsOf(config)).find((path) => hasInput(path));
  if (found !== undefined) return found;
  const others = [...new Set([...filesBeside(module, ".cfg"), ...listNearConfigs(module)])];
  const proposal = config === undefined && model === undefined ? propose() : undefined;
  const otherwise = proposal === undefined ? "" : `; or ${proposal}`;
  const hint =
    others.length > 0
      ? `choose one with \`--config\`: the folder of the module has ${list(others)}${otherwise}`
      : (proposal ?? "write one with lines such as `SPECIFICATION Spec`, `CONSTANT N = 3` and `INVARIANT TypeOK`");
  throw callError("E0771", `there is no configuration \`${config ?? own}\` for \`${module}\``, hint);
}

/** An empty configuration is allowed: the check then covers the assumptions. */
export function readConfig(path: string, readText: (path: string) => string): string {
  const text = orCallError(() => readText(path));
  if (typeof text === "string") return text;
  if (text.diagnostic.code === "E0706") return "";
  throw text;
}

/** Returns the folders of `--library`, then those of `TLA_LIBRARY`. */
function libraryOf({ library = [] }: SpecOptions): string[] {
  for (const folder of library) refuseMissingFolder(folder);
  return [...library, ...(process.env.TLA_LIBRARY ?? "").split(delimiter).filter((folder) => folder !== "")];
}
