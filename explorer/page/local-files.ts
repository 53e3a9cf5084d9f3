import type { SpecInput } from "../types.js";
import { readDrafts } from "./drafts.js";
import { MAX_TEXT } from "./link.js";

const TEMPLATE = `spec New

var light: bool = false

action Switch {
  light := not light
}

reachable Lit: light
`;

/** Returns a spec to start from, with a file name that no draft has. */
export function newSpec(): SpecInput {
  const used = new Set(readDrafts().map(({ spec }) => spec.file));
  let file = "new.steps";
  for (let number = 2; used.has(file); number++) file = `new-${number}.steps`;
  return { file, text: TEMPLATE, model: undefined, constants: {} };
}

/** Reads a spec and the specs that it refines. The main file is the one that no other file names. */
export async function readFiles(chosen: readonly File[]): Promise<SpecInput | undefined> {
  const large = chosen.find(({ size }) => size > MAX_TEXT);
  if (large !== undefined) throw new Error(`${large.name} is too large for a spec.`);
  const all = await Promise.all(chosen.map(async (each) => ({ file: each.name, text: await each.text() })));
  const main = all.find(({ file }) => !all.some(({ text }) => text.includes(`"${file}"`))) ?? all[0];
  const files = Object.fromEntries(all.filter((each) => each !== main).map(({ file, text }) => [file, text]));
  return main && { ...main, model: undefined, constants: {}, files };
}

export function download({ file, text }: SpecInput): void {
  // The file name may come from a link, so its extension is not trusted.
  downloadFile(`${stemOf(file)}.steps`, text);
}

/** Milliseconds that a browser has to start a download. */
const DOWNLOAD_MS = 60_000;

export function downloadFile(name: string, text: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MS);
}

/** Returns `bakery.steps` for `specs/bakery.steps`. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Returns `bakery` for `specs/bakery.steps`. */
export function stemOf(path: string): string {
  return nameOf(path).replace(/\.steps$/, "");
}
