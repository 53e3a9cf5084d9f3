/*
 * Loaded into workers with `--require`. Files in the folder `FAULTS` cause faults at exact points of a search:
 *
 *   gate-L     jobs of level L wait before they write, and create `at-L`
 *   commit-L   has `SIGKILL` or `SIGSTOP`, and `before` or `after`: one worker gets that when it writes the manifest
 *   full       the store is full
 *   hang-PID   the store does not answer that process. A read that hangs creates `hung-PID`
 */
const { existsSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const files = require("node:fs/promises");
const { join } = require("node:path");
const { setTimeout } = require("node:timers/promises");

const { open, readFile, link } = files;
const pathOf = (name) => join(process.env.FAULTS, name);
const has = (name) => existsSync(pathOf(name));

files.open = async (path, flags) => {
  const level = flags === "wx" ? /\/new-(\d+)\//.exec(path)?.[1] : undefined;
  if (has(`gate-${level}`)) writeFileSync(pathOf(`at-${level}`), "");
  while (has(`gate-${level}`) || has(`hang-${process.pid}`)) await setTimeout(20);
  if (flags === "wx" && has("full"))
    throw Object.assign(new Error("full"), { code: "ENOSPC", syscall: "open", errno: -28 });
  return open(path, flags);
};

files.readFile = async (...args) => {
  if (has(`hang-${process.pid}`)) writeFileSync(pathOf(`hung-${process.pid}`), "");
  while (has(`hang-${process.pid}`)) await setTimeout(20);
  return readFile(...args);
};

files.link = async (draft, path) => {
  const name = `commit-${/level-(\d+)\.json$/.exec(path)?.[1]}`;
  const [signal, when] = has(name) ? readFileSync(pathOf(name), "utf8").split(" ") : [];
  if (signal !== undefined) renameSync(pathOf(name), pathOf(`taken-${name}`));
  if (when === "before") process.kill(process.pid, signal);
  await link(draft, path);
  if (when === "after") process.kill(process.pid, signal);
};
