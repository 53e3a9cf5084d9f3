import { formatCommand, type OptionChanges } from "../../base/advised-command.js";
import { selectClaims } from "../../check/select-claims.js";
import type { GivenConstants } from "../../engine/language.js";
import type { Outline } from "../../engine/outline.js";
import { languageOf } from "../../languages.js";

/** What is known of a check, beyond its model and its result. */
export interface CommandFlags {
  readonly symmetry?: boolean | undefined;
  /** The settings of the check, without limits. They may come from a checkpoint or from a program. */
  readonly options?: OptionChanges;
  /** The checkpoint from which a check without limits can go on. */
  readonly resumable?: string | undefined;
  /** Returns those of some invariants that the prover takes, as far as a trial has got. */
  readonly tryProver?: ((claims: readonly string[]) => ProverTrial) | undefined;
  readonly tried?: TriedEdit | undefined;
}

interface ProverTrial {
  readonly claims: readonly string[];
  readonly isStopped: boolean;
}

/** An edit after which a search has given a verdict. */
export interface TriedEdit {
  readonly lines: readonly string[];
  /** Present if that verdict is only about these claims. */
  readonly claims?: readonly string[] | undefined;
}

const ONLY_OF_CHECK = { "--continue": false, "--no-symmetry": false, "--reduce": false };
const DROPPED = { check: {}, simulate: ONLY_OF_CHECK, prove: { ...ONLY_OF_CHECK, "--no-deadlock": false } };

export interface Subject {
  /** On the page, edits and buttons take the place of options. */
  readonly flags: CommandFlags | "page";
  readonly model: Outline;
  readonly claims: readonly string[];
}

/** Returns a command in backquotes, for the same model and without limits. */
export function formatCommandFor(
  command: keyof typeof DROPPED,
  { model, claims, flags }: Subject,
  further: OptionChanges = {},
  constants: GivenConstants = {},
): string {
  const { config, given, addsClaims } = languageOf(model).instance?.(model) ?? {};
  const file = model.source.name;
  const usual = new Set(selectClaims(model, undefined).map((at) => model.claims[at]?.name));
  const isUsual = !addsClaims && claims.length === usual.size && claims.every((name) => usual.has(name));
  const options = {
    "--config": config === file.replace(/\.tla$/, ".cfg") ? [] : [config],
    "--model": [model.chosen?.name],
    "--const": Object.entries({ ...given, ...constants }).map(([name, value]) => `${name}=${value}`),
    "--claim": isUsual ? [] : claims.length > 0 ? claims : ["deadlock"],
  };
  const settings = flags === "page" ? undefined : flags.options;
  const others = Object.entries(settings ?? {}).filter(([name]) => !(name in options));
  const changes = { ...options, ...Object.fromEntries(others), ...DROPPED[command], ...further };
  return `\`${formatCommand(command, file, changes)}\``;
}
