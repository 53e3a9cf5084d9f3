import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { unknownCode } from "../node/errors.js";
import { type ExitStatus, status } from "./exit-status.js";
import { writeOut } from "./terminal.js";

const folder = new URL("../../docs/errors/", import.meta.url);

/** Runs `everystep explain [CODE]`: prints the page about an error, or a list of all titles. */
export function runExplain(code: string | undefined): ExitStatus {
  const codes = readdirSync(fileURLToPath(folder))
    .filter((name) => /^[EW][0-9]{4}\.md$/.test(name))
    .map((name) => name.slice(0, -3))
    .sort();
  if (code === undefined) {
    writeOut(codes.map((each) => `${titleOf(readPage(each), each)}\n`).join(""));
    return status.done;
  }
  const wanted = code.toUpperCase();
  if (!codes.includes(wanted)) throw unknownCode(code, codes);
  writeOut(readPage(wanted));
  return status.done;
}

function readPage(code: string): string {
  const text = readFileSync(new URL(`${code}.md`, folder), "utf8");
  return text.endsWith("\n") ? text : `${text}\n`;
}

/** Returns the title `E0203: …` from the first line of the page, `# E0203: …`. */
function titleOf(text: string, code: string): string {
  const [first = ""] = text.split("\n", 1);
  const title = first.replace(/^#+\s*/, "");
  return title.startsWith(code) ? title : `${code}: ${title}`;
}
