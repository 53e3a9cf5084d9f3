import { resolvePath } from "../../../src/core/base/sources/paths.js";
import { otherFiles } from "../../../src/core/language/syntax/spec-graph.js";
import { configOf, isTla, textOf } from "../../spec-texts.js";
import { tlaTokens } from "../../tla-tokens.js";
import type { SpecInput } from "../../types.js";

const known = new WeakMap<SpecInput, ReadonlySet<string>>();

/** Returns the names of the files that a check of a spec reads. The texts may have errors. */
export function usedFiles(spec: SpecInput): ReadonlySet<string> {
  const names = known.get(spec) ?? (isTla(spec) ? filesOfModule(spec) : filesOfSpec(spec));
  known.set(spec, names);
  return names;
}

function filesOfSpec(spec: SpecInput): ReadonlySet<string> {
  const same = new Map(Object.entries(spec.sameFiles ?? {}));
  const identify = (path: string): string => {
    const name = resolvePath(spec.file, path);
    return same.get(name) ?? name;
  };
  const read = (path: string): string => textOf(spec, identify(path));
  const others = otherFiles({ name: spec.file, text: `${spec.text}\n${spec.lab ?? ""}` }, { read, identify });
  return new Set([spec.file, ...others.flatMap(({ key, name }) => [key, name])]);
}

function filesOfModule(spec: SpecInput): ReadonlySet<string> {
  const names = new Set([spec.file]);
  for (const name of names) for (const other of modulesNamedIn(textOf(spec, name))) names.add(`${other}.tla`);
  return names.add(configOf(spec));
}

/** Returns the names after `EXTENDS` and `INSTANCE`, also in further modules behind the first. */
function modulesNamedIn(text: string): readonly string[] {
  const tokens = tlaTokens(text, false);
  const comments = tokens.filter(({ type }) => type === "comment" || type === "string");
  const code = comments.map(({ end }, at) => text.slice(end, comments[at + 1]?.start)).join(" ");
  const lists = code.matchAll(/\bEXTENDS\s+(\w+(?:\s*,\s*\w+)*)|\bINSTANCE\s+(\w+)/g);
  const names = Array.from(lists, ([, extended, instance]) => (extended ?? instance ?? "").split(/\s*,\s*/)).flat();
  const rest = text.slice(tokens.at(-1)?.start);
  const hasFurther = rest.startsWith("====") && rest !== text && /-{4}\s*MODULE\b/.test(rest);
  return hasFurther ? [...names, ...modulesNamedIn(rest)] : names;
}
