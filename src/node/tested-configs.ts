/* Finds and compiles the TLA+ configurations of `everystep test`. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, parse, resolve } from "node:path";
import { type ChosenModel, UNKNOWN_TLA_CLAIM } from "../base/claims.js";
import { hasExpectations, namedModuleIn, parseExpectations, wrongExpectation } from "../base/config-expectations.js";
import { suggestionHint } from "../base/diagnostic.js";
import { Source } from "../base/source.js";
import { expectsOnlyProofs } from "../check/expectations.js";
import { languageOfFile } from "../engine/language.js";
import type { Outline } from "../engine/outline.js";
import { loadTla } from "../languages.js";
import { attempt } from "./attempt.js";
import type { FileCompilation, SpecOptions } from "./compile-file.js";
import { callError, noSpecs } from "./errors.js";
import { findSpecs, listSpecs } from "./files.js";
import { compileTlaFile, isConfig, readConfig } from "./tla-files.js";

const HOW = "a TLA+ configuration is tested if it has a comment like `\\* @everystep holds TypeOK`";

/** Returns the files to test. A configuration that is only found in a folder is `skipped` if it expects nothing. */
export function findTests(paths: readonly string[]): Record<"specs" | "configs" | "skipped", readonly string[]> {
  const seen = new Set<string>();
  const found = paths.flatMap((path) => {
    if (!statSync(path, { throwIfNoEntry: false })?.isDirectory())
      return findSpecs([path]).flatMap((file) => (isTla(file) && !isConfig(file) ? configsOf(file) : file));
    const configs = listSpecs(path, ".cfg");
    for (const each of configs) seen.add(each);
    const files = [...listSpecs(path), ...configs.filter((each) => hasExpectations(peek(each)))];
    if (files.length === 0) throw noSpecs(path, configs.length > 0 ? HOW : undefined);
    return files;
  });
  const files = [...new Set(found)];
  // Other programs have `.cfg` files too.
  const isOfTla = (file: string) =>
    existsSync(moduleOf(file)) || /\b(SPECIFICATION|INIT|CONSTANTS?)\s/.test(peek(file));
  const skipped = [...seen].filter((file) => !files.includes(file) && isOfTla(file));
  return { specs: files.filter((file) => !isTla(file)), configs: files.filter(isTla), skipped };
}

function isTla(path: string): boolean {
  return languageOfFile(path) === "tla";
}

/** Reads leniently, so that a stray file is no error, and a wrong encoding hides no expectation. */
function peek(path: string): string {
  return attempt(() => readFileSync(path, "utf8").replaceAll("\0", "")) ?? "";
}

export function moduleOf(config: string): string {
  return join(dirname(config), namedModuleIn(peek(config))?.text ?? `${parse(config).name}.tla`);
}

function configsOf(module: string): readonly string[] {
  const beside = readdirSync(dirname(module)).map((name) => join(dirname(module), name));
  const configs = beside.filter((each) => isConfig(each) && resolve(moduleOf(each)) === resolve(module));
  if (configs.length > 0) return configs.sort();
  const hint = `add \`\\* @everystep module ${parse(module).name}\` to one beside it`;
  throw callError("E0771", `there is no configuration for \`${module}\``, hint);
}

/**
 * Compiles a configuration with the claims that its expectations name. `line` is that of the first expectation.
 *
 * @throws CallError if a file cannot be read, or an expectation is wrong
 */
export async function compileTest(
  path: string,
  { library, allowRead, env }: SpecOptions,
  readText: (path: string) => string,
): Promise<{ readonly compilation: FileCompilation<Outline>; readonly chosen: ChosenModel; readonly line: number }> {
  const source = new Source(path, readConfig(path, readText));
  const chosen = parseExpectations(source, parse(path).name);
  const named = [...chosen.expectations, ...(chosen.proofs ?? [])].filter((each) => "claim" in each);
  const claims = [...new Set(named.map(({ claim }) => claim))];
  await refuseOtherSections(source, chosen);
  const varying = expectsOnlyProofs(chosen)
    ? chosen.proofs?.[0]?.every.filter((name) => chosen.proofs?.every(({ every }) => every.includes(name)))
    : [];
  const compilation = await compileTlaFile(path, { library, allowRead, env, claims, varying }, readText);
  const constraints = compilation.model?.constraints.map(({ name }) => name);
  for (const each of named) {
    const unknown = compilation.diagnostics.find(
      ({ code, message }) => code === UNKNOWN_TLA_CLAIM && message.endsWith(`\`${each.claim}\``),
    );
    if (unknown !== undefined) throw wrongExpectation(source, each.span, unknown.message, unknown.hint);
    for (const name of "within" in each ? each.within : []) {
      if (constraints === undefined || constraints.includes(name)) continue;
      const message = `the configuration has no constraint \`${name}\``;
      throw wrongExpectation(source, each.span, message, suggestionHint(name, constraints));
    }
  }
  return { compilation, chosen, line: source.position(chosen.span.start).line };
}

/** Refuses expectations that would take a name of `_POSSIBLE` or `POSTCONDITION` for an invariant. */
async function refuseOtherSections(source: Source, { expectations, proofs = [] }: ChosenModel): Promise<void> {
  const { config } = (await loadTla()).parseConfig(source.text, 0);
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
