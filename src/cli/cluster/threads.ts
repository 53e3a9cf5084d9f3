import { randomBytes } from "node:crypto";
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads";
import type { JobRequest } from "../../features/cluster/job.js";
import type { Resources } from "../../node/resource-limits.js";
import { COMMAND_THREAD } from "../entry-points.js";
import { STACK_MIB } from "../supervisor/supervise.js";
import type { CommandMessage } from "../supervisor/supervisor-messages.js";
import { CLUSTER_THREAD } from "./commands.js";
import type { Answer, JobAnswer, Request, ThreadSetup } from "./thread.js";

/** Bytes that the process needs without any states, and each of its threads. */
const BASE_BYTES = 88 << 20;
const THREAD_BYTES = 40 << 20;
const MIN_WORK_BYTES = 8 << 20;
const MAX_WORK_BYTES = 512 << 20;

/** Returns the number of threads for which a worker has memory. */
export function threadsWithin(memory: number, wanted: number): number {
  return Math.max(1, Math.min(wanted, Math.floor((memory - BASE_BYTES) / (2 * THREAD_BYTES))));
}

class Thread {
  readonly partitions = new Set<number>();
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #waiting: ((answer: Answer) => void)[] = [];
  readonly firstAnswer = this.#nextAnswer();

  constructor(setup: Omit<ThreadSetup, "port">, onEnd: (cause: unknown) => void) {
    const { port1, port2: port } = new MessageChannel();
    const workerData = { isTerminal: { stdout: false, stderr: false }, setup: { ...setup, port } };
    const resourceLimits = { stackSizeMb: STACK_MIB, maxYoungGenerationSizeMb: 8 };
    this.#worker = new Worker(COMMAND_THREAD, {
      argv: [CLUSTER_THREAD],
      workerData,
      transferList: [port],
      resourceLimits,
    })
      .on(
        "message",
        (message: CommandMessage) => message.kind === "print" && process[message.stream].write(message.text),
      )
      .on("error", onEnd)
      .on("exit", (status) => status !== 0 && onEnd(new Error(`a thread has ended with status ${status}`)));
    this.#port = port1.on("message", (answer: Answer) => this.#waiting.shift()?.(answer));
  }

  run(job: JobRequest): Promise<JobAnswer> {
    this.#port.postMessage({ job } satisfies Request);
    return this.#nextAnswer() as Promise<JobAnswer>;
  }

  release(partition: number): void {
    if (this.partitions.delete(partition)) this.#port.postMessage({ release: partition } satisfies Request);
  }

  end(): void {
    this.#port.close();
    void this.#worker.removeAllListeners("exit").terminate();
  }

  #nextAnswer(): Promise<Answer> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}

/** The threads of a worker. A partition stays with one of them, which has its visited states. */
export class Threads {
  /** The number of partitions that share the memory. */
  share = 1;
  readonly #threads: readonly Thread[];
  readonly #workBytes: number;
  readonly #visitedBytes: number;

  /** @param onEnd is called if a thread fails */
  constructor(
    setup: Omit<ThreadSetup, "port">,
    { workers, memory }: Required<Record<keyof Omit<Resources, "spill">, number>>,
    onEnd: (cause: unknown) => void,
  ) {
    const free = Math.max(2 * MIN_WORK_BYTES, memory - BASE_BYTES - workers * THREAD_BYTES);
    this.#workBytes = Math.max(MIN_WORK_BYTES, Math.min(MAX_WORK_BYTES, free / 4 / workers));
    this.#visitedBytes = free - workers * this.#workBytes;
    this.#threads = Array.from({ length: workers }, () => new Thread(setup, onEnd));
  }

  /** Resolves when all have compiled the spec. */
  async haveFingerprint(wanted: string): Promise<boolean> {
    const answers = await Promise.all(this.#threads.map(({ firstAnswer }) => firstAnswer));
    return answers.every((answer) => "fingerprints" in answer && answer.fingerprints.includes(wanted));
  }

  run(level: number, partition: number): Promise<JobAnswer> {
    const threads = this.#threads;
    const thread =
      threads.find(({ partitions }) => partitions.has(partition)) ??
      threads.reduce((least, each) => (each.partitions.size < least.partitions.size ? each : least));
    thread.partitions.add(partition);
    const visitedBytes = Math.floor(this.#visitedBytes / Math.max(1, this.share));
    const attempt = randomBytes(6).toString("hex");
    return thread.run({ level, partition, attempt, visitedBytes, workBytes: this.#workBytes });
  }

  release(partition: number): void {
    for (const thread of this.#threads) thread.release(partition);
  }

  end(): void {
    for (const thread of this.#threads) thread.end();
  }
}
