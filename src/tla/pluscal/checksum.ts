import { computeCrc32 } from "../../base/crc32.js";
import { Jumps } from "./jumps.js";
import { addLabels, closeCalls, renameClashes } from "./names.js";
import { printProgram } from "./printer.js";
import { Reader } from "./reader.js";
import { type Program, Unreadable } from "./tree.js";
import { KEYWORD, Words } from "./words.js";

/** Some steps take more than linear time. */
const MAX_LENGTH = 2 ** 18;

/** Returns the CRC-32 of a text in UTF-8, in hexadecimal without leading zeros. */
export function checksum(text: string): string {
  return computeCrc32(new TextEncoder().encode(text), 0).toString(16);
}

/** Returns the text whose checksum is `chksum(pcal)`, or undefined if the algorithm of a module cannot be read. */
export function printedAlgorithm(text: string, fairness: string): string | undefined {
  return readAlgorithm(text, 0, fairness, (program) => {
    closeCalls(program);
    const { procedures, threads } = program;
    for (const routine of [...procedures, ...threads]) new Jumps(procedures, routine).replaceAll();
    return printProgram(program);
  });
}

/**
 * Calls `use` with the algorithm of a module, with the labels and names of its translation. Returns undefined if there
 * is none that can be read. `start` is the offset of the text. `fairness` is that of a process without `fair`.
 */
export function readAlgorithm<T>(
  text: string,
  start: number,
  fairness: string,
  use: (program: Program) => T,
): T | undefined {
  const keyword = text.search(KEYWORD);
  const line = text.lastIndexOf("\n", keyword) + 1;
  if (keyword < 0 || text.length - line > MAX_LENGTH) return undefined;
  try {
    const program = new Reader(new Words(text.slice(line), start + line), fairness).program();
    addLabels(program);
    renameClashes(program);
    return use(program);
  } catch (thrown) {
    if (thrown instanceof Unreadable || thrown instanceof RangeError) return undefined;
    throw thrown;
  }
}
