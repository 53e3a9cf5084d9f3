// Written by `everystep types` from the spec JobQueue. Do not edit.

export type Receipt = { job: number; attempt: number };

export type Job = "absent" | { tag: "ready"; value: { attempts: number } } | { tag: "leased"; value: { attempts: number; left: number } } | "finished" | "dead";

export type Worker = "idle" | { tag: "working"; value: { receipt: Receipt } } | { tag: "applied"; value: { receipt: Receipt } };

export type ObservedJob = "absent" | { tag: "ready"; value: { attempts: number | bigint } } | { tag: "leased"; value: { attempts: number | bigint; left: number | bigint } } | "finished" | "dead";

export type ObservedReceipt = { job: number | bigint; attempt: number | bigint };

export type ObservedWorker = "idle" | { tag: "working"; value: { receipt: ObservedReceipt } } | { tag: "applied"; value: { receipt: ObservedReceipt } };

/** What `start` receives. */
export type State = {
  job: Map<number, Job>;
  visible: Array<number>;
  worker: Map<number, Worker>;
  effects: Map<number, number>;
  keys: Set<number>;
  crashes: number;
};

/** What `observe` returns. */
export type Observed = {
  job?: Iterable<readonly [number | bigint, ObservedJob]> | { readonly [key: string]: ObservedJob } | ReadonlyArray<ObservedJob>;
  visible?: Iterable<number | bigint>;
  worker?: Iterable<readonly [number | bigint, ObservedWorker]> | { readonly [key: string]: ObservedWorker } | ReadonlyArray<ObservedWorker>;
  effects?: Iterable<readonly [number | bigint, number | bigint]> | { readonly [key: string]: number | bigint } | ReadonlyArray<number | bigint>;
  keys?: Iterable<number | bigint>;
  crashes?: number | bigint;
  finishedJobs?: Iterable<number | bigint>;
  deadJobs?: Iterable<number | bigint>;
  Jobs?: number | bigint;
  Workers?: number | bigint;
  Visibility?: number | bigint;
  MaxAttempts?: number | bigint;
  MaxCrashes?: number | bigint;
  ChecksReceipt?: boolean;
  Deduplicates?: boolean;
  [part: `${string}${"[" | "(" | "."}${string}`]: unknown;
};

export type Actions<System> = {
  Submit: (system: System, args: { j: number }, choices: { accepted: boolean }) => unknown;
  Tick: (system: System, args: object, choices: object) => unknown;
  Lease: (system: System, args: { w: number }, choices: { j: number; attempt: number }) => unknown;
  Extend: (system: System, args: { w: number }, choices: { r: Receipt; accepted: boolean }) => unknown;
  Apply: (system: System, args: { w: number }, choices: { r: Receipt }) => unknown;
  Ack: (system: System, args: { w: number }, choices: { r: Receipt; accepted: boolean }) => unknown;
  Nack: (system: System, args: { w: number }, choices: { r: Receipt; accepted: boolean }) => unknown;
  Crash: (system: System, args: { w: number }, choices: object) => unknown;
};

export type Driver<System> = {
  start(initial: State): System | PromiseLike<System>;
  stop?(system: System): unknown;
  actions: Actions<System>;
  observe(system: System): Observed | PromiseLike<Observed>;
};
