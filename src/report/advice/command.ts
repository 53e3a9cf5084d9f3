import { selectClaims } from "../../check/select-claims.js";
import type { GivenConstants } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";

/** The options of a check that its model does not show. */
export interface CommandFlags {
  readonly root?: string | undefined;
  readonly library?: readonly string[] | undefined;
  readonly deadlock?: boolean | undefined;
  readonly symmetry?: boolean | undefined;
  readonly reduce?: boolean | undefined;
}

interface Subject {
  readonly model: Outline;
  readonly claims: readonly string[];
  readonly flags: CommandFlags | "page";
}

/** Returns a command in backquotes, for the same model and without limits. */
export function formatCommand(
  command: "check" | "prove" | "simulate",
  { model, claims, flags }: Subject,
  further: readonly string[] = [],
  constants: GivenConstants = {},
): string {
  const { root, library = [], deadlock, reduce }: CommandFlags = flags === "page" ? {} : flags;
  const { config, given, addsClaims } = languageOf(model).instance?.(model) ?? {};
  const file = model.source.name;
  const usual = new Set(selectClaims(model, undefined).map((at) => model.claims[at]?.name));
  const isUsual = !addsClaims && claims.length === usual.size && claims.every((name) => usual.has(name));
  const options = {
    "--root": [root],
    "--library": library,
    "--config": config === file.replace(/\.tla$/, ".cfg") ? [] : [config],
    "--model": [model.chosen?.name],
    "--const": Object.entries({ ...given, ...constants }).map(([name, value]) => `${name}=${value}`),
    "--claim": isUsual ? [] : claims.length > 0 ? claims : ["deadlock"],
  };
  const words = [
    file,
    ...Object.entries(options).flatMap(([name, values]) => values.flatMap((value) => (value ? [name, value] : []))),
    ...(deadlock === false && command !== "prove" ? ["--no-deadlock"] : []),
    ...(reduce && command === "check" ? ["--reduce"] : []),
    ...further,
  ];
  const quoted = words.map((word) => (/^[\w./:=+@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`));
  return `\`everystep ${command} ${quoted.join(" ")}\``;
}
