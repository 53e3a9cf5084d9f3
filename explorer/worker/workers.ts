import { type Client, WorkerClient } from "./client.js";

/** Distributes the calls of the page over two workers. */
export interface Workers {
  /** Runs checks and other searches, in the first worker. */
  readonly search: Client;
  /** Runs the language service, in the second worker. */
  readonly service: Client;
  /** Runs short calls in the first worker, which has compiled the spec. During a search, it uses the second one. */
  readonly stepper: Client;
  /** Resolves when the first search ends or turns out to be long. Earlier work would delay the first verdict. */
  readonly startup: Promise<void>;
}

const MAX_STARTUP_MS = 1500;

export function createWorkers(started: Worker): Workers {
  const [first, second] = [new WorkerClient(started), new WorkerClient()];
  let searches = 0;
  let endStartup = (): void => {};
  const startup = new Promise<void>((resolve) => {
    endStartup = resolve;
    setTimeout(resolve, MAX_STARTUP_MS);
  });
  const search: Client["call"] = (...request) => {
    searches += 1;
    return first.call(...request).finally(() => {
      searches -= 1;
      endStartup();
    });
  };
  return {
    search: { call: search },
    service: second,
    stepper: { call: (...request) => startup.then(() => (searches === 0 ? first : second).call(...request)) },
    startup,
  };
}
