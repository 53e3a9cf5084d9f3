// Reads the fenced blocks of a page of the manual. docs/internals/manual.md describes their kinds.
import { readFileSync } from "node:fs";

const FILE_NAME = /^[\w-]+\.\w+$/;

export function fencesOf(page) {
  const lines = page.split(/\r?\n/);
  const fences = [];
  for (let at = 0; at < lines.length; at++) {
    const [, mark, language, rest] = /^(`{3,})(\w*) *(.*)$/.exec(lines[at]) ?? [];
    if (mark === undefined) continue;
    const end = lines.indexOf(mark, at + 1);
    if (end < 0) throw new Error(`line ${at + 1}: this block does not end`);
    fences.push({ language, rest: rest.trim(), start: at + 1, lines: lines.slice(at + 1, end) });
    at = end;
  }
  return fences;
}

export function filesOf(page) {
  const files = [];
  for (const { language, rest, start, lines } of fencesOf(page)) {
    if (language === "diff") {
      const [source, name = ""] = rest.split(" ");
      if (!FILE_NAME.test(name)) throw new Error(`line ${start}: a diff names its source and its target`);
      const text = files.findLast((file) => file.name === source)?.text ?? readFromRoot(source);
      files.push({ name, start, text: applyDiff(text, lines) });
    } else if (language !== "console" && FILE_NAME.test(rest)) {
      files.push({ name: rest, start, text: `${lines.join("\n")}\n` });
    }
  }
  return files;
}

/** Reads a spec of the repository. The paths in the result start at the root, where the files of a page lie. */
function readFromRoot(path) {
  const root = new URL("../../", import.meta.url);
  const file = new URL(path, root);
  const fromRoot = (other) => new URL(other, file).href.slice(root.href.length);
  return readFileSync(file, "utf8")
    .replaceAll("\r\n", "\n")
    .replace(/(?<=")[\w./-]+\.steps(?=")/g, fromRoot);
}

export function applyDiff(text, lines) {
  let result = `\n${text}`;
  for (const hunk of lines.join("\n").split("\n…\n")) {
    if (/^[^-+ \n]/m.test(hunk)) throw new Error(`each line of a diff begins with -, + or a space:\n${hunk}`);
    const [before, after] = [without("+", hunk), without("-", hunk)];
    if (before === "") {
      result += after;
      continue;
    }
    const parts = result.split(`\n${before}`);
    if (parts.length !== 2) throw new Error(`these lines occur ${parts.length - 1} times:\n${before}`);
    result = parts.join(`\n${after}`);
  }
  return result.slice(1);
}

/** Returns one side of a hunk: the lines that do not begin with `sign`. */
function without(sign, hunk) {
  const kept = hunk.split("\n").filter((line) => !line.startsWith(sign));
  return kept.map((line) => `${line.slice(1)}\n`).join("");
}

export function picturesOf(page) {
  const recipes = page.matchAll(/\]\(([^)\s]+\.svg)\).*\r?\n<!-- (everystep .*) -->$/gm);
  return [...recipes].map(([, path, command]) => ({ path, command }));
}
