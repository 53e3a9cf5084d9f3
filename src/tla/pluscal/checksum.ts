import { computeCrc32 } from "../../base/crc32.js";
import { Jumps } from "./jumps.js";
import { addLabels, closeCalls, renameClashes } from "./names.js";
import { printProgram } from "./printer.js";
import { Reader } from "./reader.js";
import { Unreadable } from "./tree.js";
import { Words } from "./words.js";

/** Some steps take more than linear time. */
const MAX_LENGTH = 2 ** 18;

/** Returns the CRC-32 of a text in UTF-8, in hexadecimal without leading zeros. */
export function checksum(text: string): string {
  return computeCrc32(new TextEncoder().encode(text), 0).toString(16);
}

/**
 * Returns the text whose checksum is `chksum(pcal)`, or undefined if the algorithm cannot be read. `lines` starts with
 * the line of `--algorithm`. `fairness` is that of a process without `fair`.
 */
export function printedAlgorithm(lines: readonly string[], fairness: string): string | undefined {
  if (lines.reduce((sum, line) => sum + line.length, 0) > MAX_LENGTH) return undefined;
  try {
    const program = new Reader(new Words(lines), fairness).program();
    addLabels(program);
    renameClashes(program);
    closeCalls(program);
    const { procedures, threads } = program;
    for (const routine of [...procedures, ...threads]) new Jumps(procedures, routine).replaceAll();
    return printProgram(program);
  } catch (thrown) {
    if (thrown instanceof Unreadable || thrown instanceof RangeError) return undefined;
    throw thrown;
  }
}
