import { deflateRawSync } from "node:zlib";
import type { SpecInput } from "../../explorer/types.js";
import { type Fence, fencesOf, filesOf } from "../../scripts/manual/blocks.mjs";
import { otherFiles } from "../../src/core/language/syntax/spec-graph.js";
import { isBundled, read } from "./repository.js";

/* Finds what each block of a page opens in the explorer. explorer/page/session/link.ts reads these fragments. */

type Files = ReadonlyMap<string, string>;

/** Matches commands and output about the translator, the environment or access to files, which a browser lacks. */
const NEEDS_TERMINAL = /^\$ .* (pcal|--pluscal|--env|--allow-read|--allow-write) |^error (E0771|E1440|E1442)/;

/** Returns the fragment for each block that has a spec, by the `start` of the block. */
export function specLinksOf(page: string): ReadonlyMap<number, string | undefined> {
  const [fences, files] = [fencesOf(page), filesOf(page)];

  function fragmentOf({ language, rest, start, lines }: Fence): string | undefined {
    if (language === "console") return checkedSpec(lines);
    if (isBundled(rest)) return rest;
    const own = files.find((file) => file.start === start) ?? (language === "steps" ? unnamedSpec(lines) : undefined);
    // The answer to a lab can be a file with only a few declarations.
    if (own === undefined || (own.name.endsWith(".steps") && !/^spec /m.test(own.text))) return undefined;
    // A page can show several versions of a file. The next command sees the last one before it.
    const next = fences.find((fence) => fence.start > start && fence.language === "console");
    if (!own.name.endsWith(".steps") && next?.lines.some((line) => NEEDS_TERMINAL.test(line))) return undefined;
    const earlier = files.filter((file) => file.start < (next?.start ?? start));
    const texts = new Map([...files.toReversed(), ...earlier, own].map(({ name, text }) => [name, text]));
    const command = next?.lines.find((line) => line.startsWith("$ ") && line.split(" ").includes(own.name)) ?? "";
    const spec = own.name.endsWith(".steps") ? stepsSpec(own, texts, command) : tlaSpec(own.name, texts, command);
    return spec && `1.${deflateRawSync(JSON.stringify({ spec, isCalm: true })).toString("base64url")}`;
  }

  return new Map(fences.map((fence) => [fence.start, fragmentOf(fence)]));
}

/** Returns the spec of a block whose first command is a check that the explorer repeats. */
function checkedSpec([command = "", output = ""]: readonly string[]): string | undefined {
  if (output.startsWith("error")) return undefined;
  const [, path = "", model] = /^\$ (?:npx )?everystep check (\S+)(?: --model (\w+))?$/.exec(command) ?? [];
  return isBundled(path) ? path + (model ? `?model=${model}` : "") : undefined;
}

function unnamedSpec(lines: readonly string[]) {
  const text = `${lines.join("\n")}\n`;
  const name = /^spec (\w+)/m.exec(text)?.[1];
  return name === undefined ? undefined : { name: `${name.toLowerCase()}.steps`, text };
}

/** The spec has the model and the constants of the command that checks it. */
function stepsSpec({ name, text }: { name: string; text: string }, texts: Files, command: string): SpecInput {
  const others = otherFiles({ name, text }, { read: (path) => texts.get(path) ?? read(path) });
  const files = Object.fromEntries(others.flatMap((file) => (file.text === undefined ? [] : [[file.name, file.text]])));
  const constants = [...command.matchAll(/ --const (?:'(\w+)=([^']*)'|"(\w+)=([^"]*)"|(\w+)=([\w.-]+))/g)];
  return {
    file: name,
    text,
    model: / --model (\w+)/.exec(command)?.[1],
    constants: Object.fromEntries(constants.map((groups) => groups.slice(1).filter(Boolean))),
    ...(!Object.keys(files).every(isBundled) && { files }),
  };
}

/** Takes the name of a module or of a configuration. Returns undefined if the page has no such module. */
function tlaSpec(name: string, texts: Files, command: string): SpecInput | undefined {
  const file = name.endsWith(".cfg") ? (/\w+\.tla/.exec(command)?.[0] ?? name.replace(/cfg$/, "tla")) : name;
  const text = texts.get(file);
  if (text === undefined || !file.endsWith(".tla")) return undefined;
  const model = name === file ? (/[\w-]+\.cfg/.exec(command)?.[0] ?? file.replace(/tla$/, "cfg")) : name;
  const needed = new Set([file, model]);
  for (const each of needed) for (const word of texts.get(each)?.match(/\w+/g) ?? []) needed.add(`${word}.tla`);
  const files = Object.fromEntries([...texts].filter(([other]) => other !== file && needed.has(other)));
  const data = dataOf([text, ...Object.values(files)].join("\n"), texts);
  return { file, text, model: texts.has(model) ? model : undefined, constants: {}, files, data };
}

/** Returns the files of the page that the modules name in a string, because a browser cannot read them. */
function dataOf(modules: string, texts: Files): SpecInput["data"] {
  const files = [...texts].filter(([path]) => modules.includes(`"${path}"`)).map(([path, text]) => ({ path, text }));
  return files.length > 0 ? { files, strings: [] } : undefined;
}
