import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { inject } from "vitest";
import type { Stage } from "../../scripts/stages.mjs";
import { build } from "./build.js";

/** The folder of the project. */
export const root = fileURLToPath(new URL("../../", import.meta.url));

const built = new Set<Stage>();

/** Brings stages of the build up to date. A test calls this before it reads their files in dist/. */
export function needs(...stages: Stage[]): void {
  const outdated = stages.filter((stage) => inject("outdatedStages").includes(stage) && !built.has(stage));
  if (outdated.length > 0) build(outdated);
  for (const stage of outdated) built.add(stage);
}

/** Returns the path of the built command, which can do all but `explore` and `--format html`. */
export function builtCommand(): string {
  needs("command", "library", "validators");
  return `${root}dist/cli/main.js`;
}

export interface CommandOptions {
  /** The project's folder by default. */
  readonly cwd?: string;
  /** What the command reads from standard input: nothing by default. */
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
}

export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the built command to its end, without colours unless `env` asks for them. */
export function everystep(args: readonly string[], options: CommandOptions = {}): Outcome {
  return run(process.execPath, [builtCommand(), ...args], options);
}

/** Runs any program to its end; throws when there is no such program. */
export function run(program: string, args: readonly string[], options: CommandOptions = {}): Outcome {
  const ended: SpawnSyncReturns<string> = spawnSync(program, args, {
    cwd: options.cwd ?? root,
    input: options.input ?? "",
    env: { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined, ...options.env },
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  if (ended.error !== undefined) throw ended.error;
  return { status: ended.status, stdout: ended.stdout, stderr: ended.stderr };
}

/** Returns the variables that run a script first: in the supervisor's thread, or in the threads of the command. */
export function preloading(thread: "supervisor" | "command", script: string): Record<string, string> {
  return {
    // With a flag of Node among its arguments, the command would not use its bytecode.
    NODE_OPTIONS: `--require ${JSON.stringify(`${root}test/support/preload.cjs`)}`,
    PRELOADED_SCRIPT: `if (require("node:worker_threads").isMainThread === ${thread === "supervisor"}) { ${script} }`,
  };
}
