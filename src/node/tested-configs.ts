/* Finds and compiles the TLA+ configurations of `everystep test`. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, parse, resolve } from "node:path";
import { expectsOnlyProofs } from "../check/expectations.js";
import { type ChosenModel, UNKNOWN_TLA_CLAIM } from "../core/base/claims.js";
import {
  findExpectation,
  hasExpectations,
  namedModuleIn,
  parseExpectations,
  wrongExpectation,
} from "../core/base/config-expectations.js";
import { suggestionHint } from "../core/base/diagnostic.js";
import { Source } from "../core/base/source.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { Outline } from "../core/contracts/outline.js";
import { loadTla } from "../features/assembly/languages.js";
import type { FileCompilation, SpecOptions } from "./compile-file.js";
import { callError, noSpecs } from "./errors.js";
import { hasEnding, withActualEnding } from "./file-names.js";
import { findSpecs, listSpecs } from "./files.js";
import { isMisnamedConfig, peek, suggestsConfig } from "./near-configs.js";
import { compileTlaFile, isConfig, readConfig } from "./tla-files.js";
import { noteInput } from "./watch/inputs.js";

const HOW = "a TLA+ configuration is tested if it has a comment like `\\* @everystep holds TypeOK`";

const IN_MODULE = "expectations are not read in a module";

export interface SkippedFile {
  readonly file: string;
  readonly reason: string;
}

interface FoundTests {
  readonly specs: readonly string[];
  readonly configs: readonly string[];
  /** The other files of the folders that may be meant as tests. */
  readonly skipped: readonly SkippedFile[];
}

/** Returns the files to test. A configuration that is only found in a folder is skipped if it expects nothing. */
export function findTests(paths: readonly string[]): FoundTests {
  const seen = new Set<string>();
  const found = paths.flatMap((path) => {
    if (!statSync(path, { throwIfNoEntry: false })?.isDirectory())
      return findSpecs([path]).flatMap((file) => (isTla(file) && !isConfig(file) ? configsOf(file) : file));
    const all = listSpecs(path, "");
    for (const each of all) seen.add(each);
    const configs = all.filter(isConfig);
    const files = [...listSpecs(path), ...configs.filter((each) => hasExpectations(peek(each)))];
    if (files.length === 0) throw noSpecs(path, configs.length > 0 ? HOW : undefined);
    return files;
  });
  const files = [...new Set(found)];
  const tested = new Set(files.map((file) => resolve(file)));
  const skipped = [...seen].flatMap((file) => {
    const reason = tested.has(resolve(file)) ? undefined : reasonToSkip(file);
    return reason === undefined ? [] : { file, reason };
  });
  return { specs: files.filter((file) => !isTla(file)), configs: files.filter(isTla), skipped };
}

function isTla(path: string): boolean {
  return languageOfFile(path) === "tla";
}

/** Returns undefined if nothing suggests that the file is a test. */
function reasonToSkip(file: string): string | undefined {
  if (isConfig(file)) {
    // Other programs have `.cfg` files too.
    const isOfTla = existsSync(moduleOf(file)) || /\b(SPECIFICATION|INIT|CONSTANTS?|INVARIANTS?)\s/.test(peek(file));
    return isOfTla ? "no `\\* @everystep` comment" : undefined;
  }
  if (isTla(file)) return findExpectation(peek(file)) && IN_MODULE;
  if (hasEnding(file, ".steps.txt")) return "the name does not end in `.steps`";
  const mayBeConfig = suggestsConfig(basename(file)) || hasEnding(file, ".txt");
  return mayBeConfig && isMisnamedConfig(file) ? "the name does not end in `.cfg`" : undefined;
}

export function moduleOf(config: string): string {
  return withActualEnding(join(dirname(config), namedModuleIn(peek(config))?.text ?? `${parse(config).name}.tla`));
}

function configsOf(module: string): readonly string[] {
  noteInput(dirname(module));
  const beside = readdirSync(dirname(module)).map((name) => join(dirname(module), name));
  const configs = beside.filter((each) => isConfig(each) && resolve(moduleOf(each)) === resolve(module));
  if (configs.length > 0) return configs.sort();
  const hint = `add \`\\* @everystep module ${parse(module).name}\` to one beside it`;
  throw callError("E0771", `there is no configuration for \`${module}\``, hint);
}

export interface CompiledTest {
  readonly compilation: FileCompilation<Outline>;
  readonly chosen: ChosenModel;
  /** That of the first expectation. */
  readonly line: number;
  /** The names under `POSTCONDITION` and `_POSSIBLE`. Only a complete search without a failure decides them. */
  readonly afterSearch: readonly string[];
}

/**
 * Compiles a configuration with the claims that its expectations name.
 *
 * @throws CallError if a file cannot be read, or an expectation is wrong
 */
export async function compileTest(
  path: string,
  { library, allowRead, env, memory, constants }: SpecOptions,
  readText: (path: string) => string,
): Promise<CompiledTest> {
  const source = new Source(path, readConfig(path, readText));
  const chosen = parseExpectations(source, parse(path).name);
  const named = [...chosen.expectations, ...(chosen.proofs ?? [])].filter((each) => "claim" in each);
  const claims = [...new Set(named.map(({ claim }) => claim))];
  const { config } = (await loadTla()).parseConfig(source.text, 0);
  refuseOtherSections(source, config, chosen);
  const varying = expectsOnlyProofs(chosen)
    ? chosen.proofs?.[0]?.every.filter((name) => chosen.proofs?.every(({ every }) => every.includes(name)))
    : [];
  const options = { library, allowRead, env, memory, constants, claims, varying, isListing: true };
  const compilation = await compileTlaFile(path, options, readText);
  refuseMarksInModules(compilation);
  const bounds = compilation.model?.constraints.map(({ name }) => name).concat(config?.view?.text ?? []);
  for (const each of named) {
    const unknown = compilation.diagnostics.find(
      ({ code, subject }) => code === UNKNOWN_TLA_CLAIM && subject === each.claim,
    );
    if (unknown !== undefined) throw wrongExpectation(source, each.span, unknown.message, unknown.hint);
    for (const name of "within" in each ? each.within : []) {
      if (bounds === undefined || bounds.includes(name)) continue;
      const message = `the configuration has no constraint or \`VIEW\` \`${name}\``;
      throw wrongExpectation(source, each.span, message, suggestionHint(name, bounds));
    }
  }
  const afterSearch = config ? [...config.postconditions, ...config.possible].map(({ text }) => text) : [];
  return { compilation, chosen, line: source.position(chosen.span.start).line, afterSearch };
}

function refuseMarksInModules({ input }: FileCompilation<Outline>): void {
  for (const { name, text } of input ? [input, ...input.modules] : []) {
    const mark = findExpectation(text);
    if (mark) throw wrongExpectation(new Source(name, text), mark, IN_MODULE, "move this comment to the configuration");
  }
}

type Sections = Record<
  "invariants" | "properties" | "postconditions" | "possible",
  readonly { readonly text: string }[]
>;

/** Refuses expectations that would take a name of `_POSSIBLE` or `POSTCONDITION` for an invariant. */
function refuseOtherSections(
  source: Source,
  config: Sections | undefined,
  { expectations, proofs = [] }: ChosenModel,
): void {
  for (const each of [...expectations, ...proofs]) {
    if (config === undefined || !("claim" in each)) continue;
    const isIn = (names: readonly { readonly text: string }[]) => names.some(({ text }) => text === each.claim);
    const refuse = (what: string, hint: string) =>
      wrongExpectation(source, each.span, `\`${each.claim}\` ${what}`, hint);
    if (isIn(config.invariants) || isIn(config.properties)) continue;
    if (isIn(config.postconditions)) {
      if ("every" in each || (each.kind === "fails" && each.steps !== undefined))
        throw refuse(
          "is a postcondition, which has no proof and no trace",
          "write only `holds` or `fails` and its name",
        );
    } else if (isIn(config.possible))
      throw refuse("is under `_POSSIBLE`, and is no claim", "leave it out: every test demands that it is possible");
  }
}
