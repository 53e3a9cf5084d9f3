import { formatCommand, type OptionChanges } from "../../../core/base/advised-command.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { selectClaims } from "../../../core/verdict/select-claims.js";
import { languageOf } from "../../../speed/language.js";

/** What is known of a check, beyond its model and its result. */
export interface CommandFlags {
  readonly symmetry?: boolean | undefined;
  /** True if a check that is cut off gets no details. */
  readonly isBrief?: boolean | undefined;
  /** True if `prove` accepts the spec, and an open claim. */
  readonly mayProve?: boolean | undefined;
  /** The settings of the check, without limits. They may come from a checkpoint or from a program. */
  readonly options?: OptionChanges;
}

export interface Subject {
  /** On the page, edits and buttons take the place of options. */
  readonly flags: CommandFlags | "page";
  readonly model: Outline;
  readonly claims: readonly string[];
}

/** Returns a command in backquotes, for the same model and without limits. */
export function formatCheckCommand({ model, claims, flags }: Subject, further: OptionChanges): string {
  const { config, given, addsClaims } = languageOf(model).instance(model);
  const file = model.source.name;
  const usual = new Set(selectClaims(model, undefined).map((at) => model.claims[at]?.name));
  const isUsual = !addsClaims && claims.length === usual.size && claims.every((name) => usual.has(name));
  const options = {
    "--config": config === file.replace(/\.tla$/, ".cfg") ? [] : [config],
    "--model": [model.chosen?.name],
    "--const": Object.entries(given).map(([name, value]) => `${name}=${value}`),
    "--claim": isUsual ? [] : claims.length > 0 ? claims : ["deadlock"],
  };
  const settings = flags === "page" ? undefined : flags.options;
  const others = Object.entries(settings ?? {}).filter(([name]) => !(name in options));
  const changes = { ...options, ...Object.fromEntries(others), ...further };
  return `\`${formatCommand("check", file, changes)}\``;
}

/** Returns the command that proves the invariants of the same model, in backquotes. */
export function formatProveCommand({ model }: Subject): string {
  const { given } = languageOf(model).instance(model);
  const constants = Object.entries(given).map(([name, value]) => `${name}=${value}`);
  const options = { "--model": [model.chosen?.name], "--const": constants, "--claim": [] };
  return `\`${formatCommand("prove", model.source.name, options)}\``;
}

/** Returns the line with the command that checks the claims which a holding model does not name. */
export function adviseOnUnchecked(result: CheckResult, model: Outline | undefined): string[] {
  const isRefused = (name: string) => model?.claims.some((claim) => claim.name === name && claim.refusal);
  const omitted = result.claims.filter(
    ({ kind, name, status }) => kind !== "deadlock" && status === "not selected" && !isRefused(name),
  );
  if (model?.chosen === undefined || result.status !== "holds" || omitted.length === 0) return [];
  const claims = [...new Set(omitted.map(({ name }) => name))];
  const command = formatCheckCommand({ model, claims, flags: {} }, {});
  return [sanitize(`To check ${claims.length === 1 ? claims[0] : "the other claims"}, run ${command}.`)];
}
