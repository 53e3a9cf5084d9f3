/* Recognises TLA+ configurations that are not found under their names, like `Count.cfg.txt`. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, parse, resolve } from "node:path";
import { limits } from "../core/base/limits.js";
import { attempt } from "./attempt.js";
import { decodeLoosely } from "./decode-text.js";
import { filesBeside, hasEnding, withActualEnding } from "./file-names.js";
import { isSpecName, noteInput } from "./watch/inputs.js";

const COMMENTS = /\\\*.*|\(\*[\s\S]*?(?:\*\)|$)/g;
const FIRST_WORD = /^\W*(SPECIFICATION|INIT|NEXT|CONSTANT|INVARIANT|PROPERT(Y|IE)|CONSTRAINT|CHECK_DEADLOCK)S?\s/;

/** Reads leniently, so that a stray file is no error, and a wrong encoding hides no expectation. */
export function peek(path: string): string {
  if (isSpecName(path)) noteInput(path);
  return attempt(() => decodeLoosely(readFileSync(path)).replaceAll("\0", "")) ?? "";
}

/** True for a file with the text of a configuration, but another ending. */
export function isMisnamedConfig(path: string): boolean {
  const stat = attempt(() => statSync(path));
  if (hasEnding(path, ".cfg") || !stat?.isFile() || stat.size > limits.fileSize.value) return false;
  const text = peek(path);
  const first = FIRST_WORD.exec(text.replace(COMMENTS, " "))?.[1];
  const mayBeLog = first === "INIT" && !/\bNEXT\s/.test(text);
  return first !== undefined && !mayBeLog && !/----\s*MODULE/.test(text);
}

/** True for names like `A.cfg`, `A.cfg.txt` and `A.config`. */
export function suggestsConfig(name: string): boolean {
  return /[\W_](cfg|cgf|cnf|conf)/i.test(name);
}

/** True if two names differ only in case, spaces, endings, or the suffix of a copy, as in `A (1).cfg`. */
export function hasSameStem(one: string, other: string): boolean {
  return stemOf(one).toLowerCase() === stemOf(other).toLowerCase();
}

function stemOf(path: string): string {
  return parse(path)
    .base.trim()
    .replace(/[.,\s(].*/, "");
}

/** Returns the names of the files beside a module that may be meant as its configuration: no other module has them. */
export function listNearConfigs(module: string): string[] {
  const beside = (name: string): string => join(dirname(module), name);
  const isOtherModule = (stem: string): boolean =>
    stem !== parse(module).name && existsSync(withActualEnding(beside(`${stem}.tla`)));
  return filesBeside(module).filter((name) => {
    if (hasEnding(name, ".cfg")) return !isOtherModule(parse(name).name);
    if (hasSameStem(name, module)) return /\.cfg/i.test(name) || isMisnamedConfig(beside(name));
    return suggestsConfig(name) && !isOtherModule(stemOf(name)) && isMisnamedConfig(beside(name));
  });
}

const MAX_SIBLING_BYTES = 4 << 20;

/** Returns the other configurations, and the modules, in the folders of a module and of its configuration. */
export function readSiblings(module: string, config: string): { name: string; text: string }[] {
  const pathsWith = (ending: string): string[] =>
    [module, config].flatMap((file) => filesBeside(file, ending).map((name) => resolve(dirname(file), name)));
  const configs = pathsWith(".cfg").filter((path) => path !== resolve(config));
  if (configs.length === 0) return [];
  let room = MAX_SIBLING_BYTES;
  return [...new Set([...configs, ...pathsWith(".tla")])].map((name) => {
    const stat = attempt(() => statSync(name));
    if (!stat?.isFile() || stat.size > room) return { name, text: "" };
    room -= stat.size;
    return { name, text: peek(name) };
  });
}
