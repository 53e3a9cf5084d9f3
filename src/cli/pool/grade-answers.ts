import { lstatSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { joinWords } from "../../core/report/phrases.js";
import { attempt } from "../../node/attempt.js";
import { CallError, errorCode, orCallError } from "../../node/errors.js";
import { isInside, isSameInode, readSpec } from "../../node/files.js";

/* Finds the answers that the arguments of `grade` stand for. docs/cli.md has the rules. */

export interface Absence {
  readonly status: "missing" | "misnamed" | "unreadable";
  readonly cause: string;
}

/** What one student has handed in. */
export type Submission = {
  readonly name: string;
  /** The answer's file, or the place where it should be. */
  readonly file: string;
} & ({ readonly text: string } | Absence);

export interface Search {
  /** The path of the lab. */
  readonly lab: string;
  /** The name of the answer in a student's folder. */
  readonly wanted: string;
  /** The path of the report. It is no answer, even if it is in the folder of the class. */
  readonly output: string | undefined;
}

/** Number of other files that the cause of a missing answer lists. */
const MAX_LISTED = 3;

/** Returns a submission for each student. If two have the same name, their paths are their names. */
export function findSubmissions(paths: readonly string[], search: Search): Submission[] {
  const [only] = paths.length === 1 ? paths : [];
  const distinct = [...new Map(paths.map((path) => [resolve(path), path])).values()];
  const found =
    only === undefined
      ? distinct.filter((path) => !isTeachers(path, search)).map((path) => readStudent(path, search))
      : isClass(only, search)
        ? readClass(only, search)
        : [readStudent(only, search)];
  const namesakes = Map.groupBy(found, ({ name }) => name);
  return found.map((each) => (namesakes.get(each.name)?.length === 1 ? each : { ...each, name: each.file }));
}

function isTeachers(path: string, { lab, output }: Search): boolean {
  const isReport = output !== undefined && resolve(path) === resolve(output) && !isSpecName(path);
  return isReport || resolve(path) === resolve(lab);
}

const isFolder = (path: string): boolean => attempt(() => statSync(path).isDirectory()) ?? false;
const isLink = (path: string): boolean => attempt(() => lstatSync(resolve(path)).isSymbolicLink()) ?? false;
const isSpecName = (name: string): boolean => name.endsWith(".steps");
const stemOf = (name: string): string => name.replace(/\.steps$/, "");
const isNamed = (name: string, wanted: string): boolean => name.normalize() === wanted.normalize();

/** Returns the names in a folder, without those that systems and tools add. */
function listNames(folder: string, search: Search): string[] {
  const isListed = (name: string): boolean =>
    !/^(\.|(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$)/.test(name) && !isTeachers(join(folder, name), search);
  return readdirSync(folder)
    .filter(isListed)
    .sort(new Intl.Collator("en", { numeric: true }).compare);
}

/** Returns the subfolders of a folder that have a file of the wanted name. */
function foldersWithAnswer(folder: string, names: readonly string[], search: Search): string[] {
  const namesIn = (name: string): string[] => attempt(() => listNames(join(folder, name), search)) ?? [];
  return names.filter((name) => namesIn(name).some((inner) => isNamed(inner, search.wanted)));
}

/** True unless the path is a file, or a folder that itself has the answer, perhaps in other case or with a suffix. */
function isClass(path: string, search: Search): boolean {
  const names = attempt(() => listNames(path, search));
  if (names === undefined) return false;
  const start = `${stemOf(search.wanted)}.`.normalize().toLowerCase();
  const isAnswer = (name: string): boolean =>
    isNamed(name, search.wanted) || (name.normalize().toLowerCase().startsWith(start) && !/\..*\.steps$/.test(name));
  return foldersWithAnswer(path, names, search).length > 0 || !names.some(isAnswer);
}

function readClass(folder: string, search: Search): Submission[] {
  const paths = listNames(folder, search).map((name) => join(folder, name));
  // Beside the folders of students, a list of the class or a README is no answer.
  const mayBeAnswer = (path: string): boolean => /\.steps/i.test(basename(path)) || isLink(path) || !hasFolders;
  const hasFolders = paths.filter(isFolder).length > paths.filter(isSpecName).length;
  return paths.flatMap((path): Submission[] => {
    if (isFolder(path) || isSpecName(path)) return [readStudent(path, search)];
    const name = basename(path);
    const cause = `the name \`${name}\` does not end in \`.steps\``;
    return mayBeAnswer(path) ? [{ name, file: path, status: "misnamed", cause }] : [];
  });
}

function readStudent(path: string, search: Search): Submission {
  const name = basename(resolve(path));
  if (isFolder(path)) return { name, ...readFolder(path, search) };
  const folder = dirname(path);
  if (!isNamed(name, search.wanted) || folder === ".")
    return { name: stemOf(name), file: path, ...readAnswer(path, undefined, search) };
  return { name: basename(resolve(folder)), file: path, ...readAnswer(path, folder, search) };
}

function readFolder(folder: string, search: Search): { file: string } & ({ text: string } | Absence) {
  const { wanted } = search;
  const file = join(folder, wanted);
  if (isLink(folder)) return { file, status: "unreadable", cause: "the student's folder is a symbolic link" };
  let names: string[];
  try {
    names = listNames(folder, search);
  } catch (error) {
    return { file, status: "unreadable", cause: `the folder cannot be read (${errorCode(error)})` };
  }
  const own = names.find((name) => isNamed(name, wanted));
  if (own !== undefined) return { file: join(folder, own), ...readAnswer(join(folder, own), folder, search) };
  const nested = foldersWithAnswer(folder, names, search).map((name) => join(name, wanted));
  const near = nested[0] ?? names.find((name) => isSimilar(name, wanted));
  if (near !== undefined)
    return { file: join(folder, near), status: "misnamed", cause: `found \`${near}\` instead of \`${wanted}\`` };
  const listed = names.slice(0, MAX_LISTED).map((name) => `\`${name}\``);
  if (names.length > MAX_LISTED) listed.push(`${names.length - MAX_LISTED} more`);
  const cause = names.length === 0 ? "the folder is empty" : `there is no \`${wanted}\`, only ${joinWords(listed)}`;
  return { file, status: "missing", cause };
}

/** True for `6_Clock (1).txt` and `6-clock.steps`, but not for `lab10.steps` and `lab1.steps`. */
function isSimilar(name: string, wanted: string): boolean {
  const wordsOf = (text: string): string =>
    ` ${text
      .normalize()
      .toLowerCase()
      .match(/\p{L}+|\p{N}+/gu)
      ?.join(" ")} `;
  return wordsOf(name).includes(wordsOf(stemOf(wanted)));
}

/** `folder`: the student's own, inside which a link may lead. */
function readAnswer(file: string, folder: string | undefined, { lab }: Search): { text: string } | Absence {
  const refuse = (reason: string): Absence => ({ status: "unreadable", cause: `\`${basename(file)}\` ${reason}` });
  try {
    if (lstatSync(file).isSymbolicLink()) {
      const target = attempt(() => realpathSync(file));
      if (target === undefined) return refuse("is a symbolic link that leads to no file");
      if (folder === undefined) return refuse("is a symbolic link");
      if (!isInside(target, realpathSync(folder))) return refuse("is a symbolic link that leads out of its folder");
    }
    // Opening a pipe would wait for a writer.
    if (!statSync(file).isFile()) return refuse("is not a regular file");
  } catch (error) {
    const code = errorCode(error);
    if (code === "ENOENT" || code === "ENOTDIR") return { status: "missing", cause: "there is no such file or folder" };
    return refuse(`cannot be read (${code})`);
  }
  if (resolve(file) !== resolve(lab) && isSameInode(file, lab)) return refuse("is a link to the lab");
  const text = orCallError(() => readSpec(file));
  return text instanceof CallError ? refuse(text.message.replace(`\`${file}\` `, "")) : { text };
}
