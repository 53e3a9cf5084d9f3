import { LITERAL, mapData } from "../check/report/sharing/replace.js";
import type { Datum } from "../core/contracts/datum.js";
import type { CheckResult } from "../core/contracts/result.js";
import { hasForm } from "../core/report/plain-data.js";
import { loadTla } from "../features/assembly/languages.js";
import type { Run } from "./saved-run.js";

/** Returns a run or a compilation without the variables of `--env` that its model does not read. */
export async function withoutUnreadVariables<Stored extends Pick<Run, "input"> & { readonly result?: CheckResult }>(
  stored: Stored,
): Promise<Stored> {
  const { input, result } = stored;
  if (input?.data?.environment === undefined) return stored;
  const { environment: given, ...rest } = input.data;
  const findModule = (name: string) => input.modules.find(({ module }) => module === name);
  const environment = (await loadTla()).readVariables(input.data, { ...input, findModule });
  const unread = new Map(Object.entries(given).filter(([name, value]) => environment?.[name] !== value));
  if (unread.size === 0) return stored;
  return {
    ...stored,
    input: { ...input, data: { ...rest, ...(environment && { environment }) } },
    ...(result && { result: withoutEntries(result, unread, environment ?? {}) }),
  };
}

/** An explanation or the message of an error can show all of `IOEnv`, or its domain. States stay as they are. */
function withoutEntries(result: CheckResult, unread: ReadonlyMap<string, string>, kept: object): CheckResult {
  const names = [...unread.keys()].map(RegExp.escape).join("|");
  const entry = new RegExp(`(\\b(${names}) \\|->|"(${names})" :>) ${LITERAL.source}`, "g");
  const isRead = ([key, value]: readonly [string | Datum, Datum]): boolean => {
    const name = hasForm(key, "string") ? key.string : String(key);
    return !hasForm(value, "string") || unread.get(name) !== value.string;
  };
  const domain = new Set([...unread.keys(), ...Object.keys(kept)]);
  const isName = (item: Datum): boolean => hasForm(item, "string") && domain.has(item.string);
  return mapData(result, (value, key) => {
    if (key === "trace") return value;
    if (typeof value === "string") return key === "message" ? value.replace(entry, "...") : value;
    const isDomain = key === "set" && Array.isArray(value) && value.length === domain.size && value.every(isName);
    if (isDomain) return value.filter(({ string }) => Object.hasOwn(kept, string));
    const isEntries = (key === "record" || key === "function") && Array.isArray(value);
    return isEntries && !value.every(isRead) ? value.filter(isRead) : undefined;
  });
}
