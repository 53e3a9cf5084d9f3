import type { Job } from "bullmq";
import { commitLevel } from "../../features/cluster/commit.js";
import type { SearchFiles } from "../../features/cluster/files.js";
import { Consumer } from "./consumer.js";
import { ATTEMPTS, type Jobs, type LevelData, type Member, shareOf } from "./jobs.js";
import { type Connection, explainReply } from "./queue.js";
import type { Run } from "./run-files.js";
import type { JobAnswer } from "./thread.js";
import type { Threads } from "./threads.js";

/** A worker that has had no tick for this many leases lets go. Its store may hang, while its leases are renewed. */
const STUCK_LEASES = 5;

/** Takes one hold job at a time. */
interface Slot {
  readonly holds: Consumer<{ readonly partition: number }>;
  /** Defined while it holds a partition. */
  searches?: Consumer<LevelData> | undefined;
  /** True while it finishes its last job. */
  isLeaving?: boolean;
}

export interface ShiftSetup {
  readonly connection: Connection;
  readonly jobs: Jobs;
  readonly run: Run;
  readonly files: SearchFiles;
  readonly threads: Threads;
  readonly member: Member & { readonly lease: number };
  readonly log: (text: string) => void;
}

/** The work of one worker on one search. */
export class Shift {
  readonly #setup: ShiftSetup;
  readonly #slots = new Set<Slot>();
  readonly #stuck: NodeJS.Timeout;
  readonly #refusals = new Set<string>();
  #commits: Consumer<LevelData> | undefined;
  #hasEnded = false;

  constructor(setup: ShiftSetup) {
    this.#setup = setup;
    this.#stuck = setTimeout(() => void this.letGo(), STUCK_LEASES * setup.member.lease);
  }

  /** Adapts its share to the other workers, and adds the jobs that the queue lacks. Must be called regularly. */
  async tick(): Promise<void> {
    const { jobs, run, member, threads, log } = this.#setup;
    const share = shareOf(member.id, await jobs.members(member), run.partitions);
    if (this.#hasEnded) return;
    this.#stuck.refresh();
    const slots = [...this.#slots].filter(({ isLeaving }) => !isLeaving);
    if (share !== slots.length) log(`Takes ${share} of ${run.partitions} partitions.`);
    threads.share = share;
    this.#commits ??= this.#consume("commit", (job) => this.#commit(job));
    for (let count = slots.length; count < share; count++) this.#addSlot();
    const idleLast = slots.sort((one, other) => Number(!one.searches) - Number(!other.searches));
    for (const slot of idleLast.slice(share)) void this.#drop(slot, false);
    for (const each of [this.#commits, ...slots.flatMap(({ holds, searches }) => [holds, searches])]) each?.tick();
    await jobs.addHolds();
    await this.#addOpenLevel();
  }

  /** Hands its jobs to the other workers at once. The next tick takes a share again. */
  async letGo(): Promise<void> {
    const closed = [this.#commits?.close(true), ...[...this.#slots].map((slot) => this.#drop(slot, true))];
    this.#commits = undefined;
    await Promise.allSettled([...closed, this.#setup.jobs.leave(this.#setup.member)]);
  }

  async end(): Promise<void> {
    this.#hasEnded = true;
    clearTimeout(this.#stuck);
    this.#setup.threads.end();
    await this.letGo();
    await this.#setup.jobs.close();
  }

  #consume<T>(queue: string, process: (job: Job<T>, signal: AbortSignal) => Promise<unknown>): Consumer<T> {
    const { connection, jobs, member, log } = this.#setup;
    const onError = (error: Error): void => {
      const reason = explainReply(connection.name, error);
      if (reason === undefined || this.#refusals.has(reason)) return;
      this.#refusals.add(reason);
      log(`This worker waits, because ${reason}.`);
    };
    return new Consumer({ connection, prefix: jobs.prefix, lease: member.lease, onError }, queue, process);
  }

  #addSlot(): void {
    const slot: Slot = { holds: this.#consume("hold", ({ data }, signal) => this.#hold(slot, data.partition, signal)) };
    this.#slots.add(slot);
  }

  async #drop(slot: Slot, isUrgent: boolean): Promise<void> {
    slot.isLeaving = true;
    await slot.searches?.close(isUrgent);
    await slot.holds.close(true);
    this.#slots.delete(slot);
  }

  /** A hold job never completes: it is abandoned. */
  #hold(slot: Slot, partition: number, signal: AbortSignal): Promise<never> {
    const searches = this.#consume<LevelData>(`part-${partition}`, (job) => this.#search(job, partition));
    slot.searches = searches;
    signal.addEventListener("abort", () => {
      slot.searches = undefined;
      void searches.close(true);
      this.#setup.threads.release(partition);
    });
    return new Promise(() => undefined);
  }

  /** The last failure is a result. A failed job would block its commit for ever if its level were added again. */
  async #search({ data: { level }, attemptsMade }: Job<LevelData>, partition: number): Promise<JobAnswer> {
    const answer = await this.#setup.threads.run(level, partition);
    if (!("failure" in answer)) return answer;
    this.#setup.log(`Level ${level} of partition ${partition} has failed: ${answer.failure}.`);
    if (answer.isFinal || attemptsMade + 1 >= ATTEMPTS) return answer;
    throw new Error(answer.failure);
  }

  async #commit(job: Job<LevelData>): Promise<void> {
    const { files, run, connection } = this.#setup;
    const { level } = job.data;
    const answers = Object.values(await job.getChildrenValues<JobAnswer>());
    const [failure] = answers.flatMap((answer) => ("failure" in answer ? [answer.failure] : []));
    if (failure !== undefined && (await files.find(level)) === undefined)
      throw new connection.bullmq.UnrecoverableError(failure);
    const results = answers.flatMap((answer) => ("result" in answer && answer.result) || []);
    await commitLevel(files, run, level, results, () => this.#addOpenLevel());
  }

  async #addOpenLevel(): Promise<void> {
    const latest = await this.#setup.files.latest();
    if (latest?.end === undefined) await this.#setup.jobs.addLevel((latest?.level ?? -1) + 1);
  }
}
