import { asMisreading, type Diagnostic, hintText, joinCode, suggestionHint } from "../core/base/diagnostic.js";
import type { DataHost } from "../tla/core.js";
import { callError } from "./errors.js";

/* The variables that `--env` gives a TLA+ module. An entry is `NAME`, or `NAME=VALUE`. */

function nameOf(entry: string): string {
  return entry.replace(/=.*/s, "");
}

/** Returns those of the named variables that the process has. */
export function inheritedVariables(names: readonly string[]): Record<string, string> {
  const set = names.filter((name) => Object.hasOwn(process.env, name)).sort();
  return Object.fromEntries(set.map((name) => [name, process.env[name] ?? ""]));
}

/** The last value of a name counts. The names are sorted, because a checkpoint compares the result as text. */
function variablesOf(entries: readonly string[]): Record<string, string> {
  const values = new Map<string, string>();
  for (const entry of entries) {
    const name = nameOf(entry);
    if (name !== entry) values.set(name, entry.slice(name.length + 1));
    else if (Object.hasOwn(process.env, name)) values.set(name, process.env[name] ?? "");
  }
  return Object.fromEntries([...values].sort(([one], [other]) => (one < other ? -1 : 1)));
}

function idleVariable(message: string, hint: string): Diagnostic {
  return { code: "W0307", severity: "warning", message, hint, notes: [] };
}

export function isIdleVariable({ code }: Diagnostic): boolean {
  return code === "W0307";
}

export function confinedVariables(entries: readonly string[]): Pick<DataHost, "environment" | "warnings"> {
  const names = new Set(entries.map(nameOf));
  const variables = variablesOf(entries);
  return {
    environment(wanted) {
      // If a variable were only hidden, the spec would check its default log, and not the one that the user named.
      const hidden = Object.keys(inheritedVariables(wanted.filter((name) => !names.has(name))));
      if (hidden.length === 0) return variables;
      const hint = `to allow it, add \`${hidden.map((name) => `--env ${name}`).join(" ")}\``;
      throw callError("E1440", `the spec may not read ${joinCode(hidden)} from the environment`, hint);
    },
    warnings: (isNamed, spelt) =>
      [...names].flatMap((name) => {
        const option = `\`--env ${name || '""'}\``;
        if (!isNamed(name)) {
          const unset = spelt.filter((each) => !Object.hasOwn(variables, each));
          const similar = Object.hasOwn(variables, name) ? hintText(suggestionHint(name, unset)) : undefined;
          const idle = idleVariable(
            `${option} names no variable that the model reads`,
            similar ?? "spell it as after `IOEnv`",
          );
          return similar === undefined ? idle : asMisreading(idle, `${option} has no effect`);
        }
        if (Object.hasOwn(variables, name)) return [];
        return idleVariable(`${option} names a variable that is not set`, `write \`--env ${name}=VALUE\``);
      }),
  };
}
