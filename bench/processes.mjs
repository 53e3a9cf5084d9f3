// Runs a program, and measures its wall time, processor time and peak resident memory.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { takeTurns } from "./turns.mjs";

/** Milliseconds between samples. The system keeps sums and peaks, so only the last interval can be missed. */
const interval = 10;

/**
 * @param {string} program
 * @param {readonly string[]} args
 * @param {{
 *   cwd?: string, env?: object, seconds?: number, isKilled?: (stderr: string, processor?: number) => boolean
 * }} [options]
 *   `seconds`: the time limit
 * @returns {Promise<{
 *   status: number | null, stdout: string, stderr: string, seconds: number,
 *   processor: number | undefined, memory: number | undefined
 * }>} `processor`: seconds, `memory`: bytes; undefined if the system has no /proc
 */
export function measured(program, args, { cwd, env, seconds = 1800, isKilled } = {}) {
  return new Promise((resolve, reject) => {
    const start = performance.now();
    const child = spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"], timeout: seconds * 1000 });
    takeTurns(child);
    const texts = { stdout: "", stderr: "" };
    for (const name of ["stdout", "stderr"]) {
      child[name].setEncoding("utf8").on("data", (text) => {
        texts[name] += text;
      });
    }
    const used = { processor: undefined, memory: undefined };
    const sample = () => {
      used.processor = processorTime(child.pid) ?? used.processor;
      used.memory = peak(child.pid) ?? used.memory;
      if (isKilled?.(texts.stderr, used.processor)) child.kill("SIGKILL");
    };
    sample();
    const timer = setInterval(sample, interval);
    let end = start;
    child.on("exit", () => {
      end = performance.now();
      clearInterval(timer);
    });
    child.on("error", reject);
    child.on("close", (status) => resolve({ status, ...texts, seconds: (end - start) / 1000, ...used }));
  });
}

/** The most bytes that a process had resident so far. */
function peak(pid) {
  const line = /^VmHWM:\s+(\d+) kB$/m.exec(readProcFile(pid, "status"));
  return line === null ? undefined : Number(line[1]) * 1024;
}

/** Seconds that the threads of a process ran so far, in its own code and in the system's. */
export function processorTime(pid) {
  // The name may contain any character. The 12th and 13th fields after it are hundredths of a second.
  const fields = /\) (.*)$/s.exec(readProcFile(pid, "stat"))?.[1]?.split(" ");
  return fields === undefined ? undefined : (Number(fields[11]) + Number(fields[12])) / 100;
}

/** Returns an empty text if there is no such file. */
function readProcFile(pid, name) {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "utf8");
  } catch {
    return "";
  }
}
