/* The built command as the processes of a cluster. */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, type TestContext } from "vitest";
import { builtCommand, type Outcome, root } from "../../support/command.js";
import { PATIENT_SUPERVISOR } from "../../support/command-clock.js";
import { temporaryFolder } from "../../support/files.js";

type Variables = Readonly<Record<string, string>>;

/** Shorter than the time limit of a test, so that the failure of one that hangs names its condition. */
const MAX_WAIT_MS = 300_000;

/** For a worker that no other has to replace. It keeps its jobs on a busy machine, and polls less often. */
export const LONG_LEASE = "--lease=1m";

/** Each state is reached on many paths, and again from later levels. */
const GRID = `
spec Grid
const N: int = 8
var x: 0..N = 0
var y: 0..N = 0
var z: 0..N = 0
action X { when x < N  x := x + 1 }
action Y { when y < N  y := y + 1 }
action Z { when z < N  z := z + 1 }
action Back { x := 0 }
invariant Bounded: x + y + z <= 3 * N
`;

export function gridCounts(n = 8) {
  const states = (n + 1) ** 3;
  return { states, initial: 1, steps: states + 3 * n * (n + 1) ** 2, depth: 3 * n + 1, outside: 0 };
}

export class Running {
  stdout = "";
  stderr = "";
  hasEnded = false;
  readonly ended: Promise<Outcome>;
  readonly #child;

  constructor(
    { onTestFinished }: TestContext,
    [program = "", ...args]: readonly string[],
    cwd: string,
    env: Variables,
  ) {
    const variables = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined, REDISCLI_AUTH: undefined, ...env };
    this.#child = spawn(program, args, { cwd, env: variables, stdio: ["ignore", "pipe", "pipe"] });
    for (const name of ["stdout", "stderr"] as const)
      this.#child[name].setEncoding("utf8").on("data", (text) => {
        this[name] += text;
      });
    this.ended = new Promise((resolve) =>
      this.#child.on("close", (status) => {
        this.hasEnded = true;
        resolve({ status, stdout: this.stdout, stderr: this.stderr });
      }),
    );
    onTestFinished(() => this.kill());
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.ended;
  }

  /** Waits for a text on standard error. */
  async says(pattern: RegExp): Promise<void> {
    await until(() => this.hasEnded || pattern.test(this.stderr));
    expect(this.stderr).toMatch(pattern);
  }
}

/** The caller's assertion, or the time limit of the test, reports a condition that stays false. */
export async function until(isTrue: () => boolean): Promise<void> {
  for (const deadline = Date.now() + MAX_WAIT_MS; !isTrue(); await sleep(20))
    if (Date.now() > deadline) throw new Error(`still false: ${isTrue}`);
}

/** A folder with `grid.steps` and a store, and the processes that a test starts there. */
export class Site {
  readonly folder: string;
  readonly processes: Running[] = [];
  env: Variables = {};
  store = "store";
  readonly #context: TestContext;
  readonly #queue: string;

  constructor(context: TestContext, queue: string) {
    this.folder = temporaryFolder(context.onTestFinished);
    this.#context = context;
    this.#queue = queue;
    mkdirSync(this.path("faults"));
    writeFileSync(this.path("grid.steps"), GRID);
    context.onTestFailed(() => {
      for (const { pid, stdout, stderr } of this.processes) console.log(`process ${pid}:\n${stderr}${stdout}`);
    });
  }

  path(...names: string[]): string {
    return join(this.folder, ...names);
  }

  start(command: readonly string[], env: Variables = {}): Running {
    const running = new Running(this.#context, command, this.folder, { ...this.env, ...env });
    this.processes.push(running);
    return running;
  }

  everystep(...args: string[]): Running {
    return this.start([process.execPath, builtCommand(), ...args], args.includes("--time") ? PATIENT_SUPERVISOR : {});
  }

  check(spec = "grid.steps", ...flags: string[]): Running {
    return this.everystep("check", spec, ...this.#places, "--partitions", "3", "--format", "json", ...flags);
  }

  worker(...flags: string[]): Running {
    const node = [process.execPath, builtCommand()];
    const command = [...node, "worker", ...this.#places, "--workers", "1", "--lease", "2s", ...flags];
    // With a flag of Node among its arguments, the command would not use its bytecode.
    const NODE_OPTIONS = `--require ${JSON.stringify(join(root, "test/cli/cluster/faults.cjs"))}`;
    return this.start(command, { NODE_OPTIONS, FAULTS: this.path("faults") });
  }

  /** See faults.cjs. */
  addFault(name: string, text = ""): void {
    writeFileSync(this.path("faults", name), text);
  }

  removeFault(name: string): void {
    rmSync(this.path("faults", name));
  }

  hasFault(name: string): boolean {
    return existsSync(this.path("faults", name));
  }

  closeGates(...levels: number[]): void {
    for (const level of levels) this.addFault(`gate-${level}`);
  }

  /** Waits until a job is in the middle of a level whose gate is closed, acts, and opens the gate. */
  async at(level: number, act: () => unknown): Promise<void> {
    await until(() => this.hasFault(`at-${level}`));
    await act();
    this.removeFault(`gate-${level}`);
  }

  /** Returns the files of the store with their bytes as text, by path. Nothing may be writing. */
  stored(): Record<string, string> {
    const paths = readdirSync(this.path(this.store), { recursive: true }).map((name) =>
      this.path(this.store, `${name}`),
    );
    const files = paths.filter((path) => statSync(path).isFile());
    return Object.fromEntries(files.map((path) => [path, readFileSync(path, "latin1")]));
  }

  /** Returns the path of a file or folder of the first search. */
  searchPath(name: string): string {
    const { content } = JSON.parse(readFileSync(this.path(this.store, "run.json"), "utf8"));
    return this.path(this.store, content.id, "search-0", name);
  }

  get #places(): string[] {
    return ["--cluster", this.#queue, "--store", this.store];
  }
}

export async function resultOf(check: Running, status: number) {
  const ended = await check.ended;
  expect(ended.status, ended.stderr).toBe(status);
  return JSON.parse(ended.stdout);
}

export async function expectWholeGrid(check: Running, n?: number): Promise<void> {
  expect(await resultOf(check, 0)).toMatchObject({ status: "holds", exact: true, counts: gridCounts(n) });
}

export async function expectIncomplete(check: Running, cause: RegExp): Promise<void> {
  const { status, cut, claims } = await resultOf(check, 3);
  expect({ status, cut }).toEqual({
    status: "incomplete",
    cut: { kind: "cluster", reason: expect.stringMatching(cause) },
  });
  expect(claims.map(({ status }: { status: string }) => status)).toEqual(["undecided", "undecided"]);
}

export async function expectEnded(workers: readonly Running[], sentence = "The search has ended.\n"): Promise<void> {
  for (const worker of workers)
    expect(await worker.ended).toMatchObject({ status: 0, stderr: expect.stringContaining(sentence) });
}
