import { createRequire } from "node:module";
import { setTimeout } from "node:timers/promises";
import type * as BullMQ from "bullmq";
import type { Redis } from "ioredis";
import { sanitize } from "../../core/report/printable-text.js";
import { attempt } from "../../node/attempt.js";
import { writeError } from "../terminal.js";
import { packagesMissing, packageTooOld, queueUnusable } from "./errors.js";

/* The connection to Redis or Valkey. The packages are no dependencies of everystep, and only this file loads them. */

const CONNECT_MS = 4000;
const RECONNECT_MS = 300;
/** A connection that is silent for this long is replaced. BullMQ waits at most 10 s for a job. */
const SILENCE_MS = 12_000;
/** Commands wait while the server is away. Callers that have other work do not. */
const ANSWER_MS = 2000;
/** `package.json` accepts every version, because npm enforces a range even in a project that needs no cluster. */
const OLDEST = { bullmq: "6.0", ioredis: "5.4.1" };
/** Does what jobs do: a script writes to a stream, and uses keys of several hash slots. It leaves nothing behind. */
const PROBE = "redis.call('xadd', KEYS[1], '*', 'a', 'b') return redis.call('del', KEYS[1], KEYS[2])";
/** The errors of a primary that has become a replica. After such a failover, only new connections reach the primary. */
const DEMOTED = /\b(READONLY|MASTERDOWN|UNBLOCKED)\b/;
const FULL = /max number of clients/;
const MORE_CONNECTIONS = "raise its `maxclients`: a search needs two for each partition and each process";

export interface Connection {
  readonly bullmq: typeof BullMQ;
  readonly redis: Redis;
  /** The URL without its user and password. */
  readonly name: string;
}

function loadPackages(): { readonly bullmq: typeof BullMQ; readonly Redis: typeof Redis } {
  const require = createRequire(import.meta.url);
  try {
    for (const [name, oldest] of Object.entries(OLDEST)) {
      const { version }: { version: string } = require(`${name}/package.json`);
      if (version.localeCompare(oldest, "en", { numeric: true }) < 0) throw packageTooOld(name, version, oldest);
    }
    return { bullmq: require("bullmq"), Redis: require("ioredis").Redis };
  } catch (error) {
    throw error instanceof Error && "code" in error && error.code === "MODULE_NOT_FOUND" ? packagesMissing() : error;
  }
}

function parse(text: string) {
  const url = new URL(text);
  const [, db] = /^\/?(\d*)$/.exec(url.pathname) ?? [];
  const isRedis = url.protocol === "redis:" || url.protocol === "rediss:";
  if (!isRedis || url.hostname === "" || db === undefined || url.search + url.hash !== "") return undefined;
  const password = decodeURIComponent(url.password) || process.env.REDISCLI_AUTH;
  const options = {
    host: url.hostname.replace(/^\[(.*)\]$/, "$1"),
    port: Number(url.port || 6379),
    db: Number(db),
    ...(url.username && { username: decodeURIComponent(url.username) }),
    ...(password && { password }),
    ...(url.protocol === "rediss:" && { tls: /^[\d.]+$|:/.test(url.hostname) ? {} : { servername: url.hostname } }),
  };
  return { options, name: `${url.protocol}//${url.host}${db && `/${db}`}` };
}

/**
 * Connects to a queue. Once that has succeeded, the connection is restored whenever it is lost.
 *
 * @throws CallError E0780, E0784
 */
export async function connect(url: string): Promise<Connection> {
  const parsed = attempt(() => parse(url));
  if (parsed === undefined) {
    const hint = "write `redis://host:6379` or `rediss://user:password@host`, with `%40` for `@` in a password";
    throw queueUnusable("the value of `--cluster` is not the URL of a queue", hint);
  }
  const { options, name } = parsed;
  const { bullmq, Redis } = loadPackages();
  warnOnce();
  const redis = new Redis({
    ...options,
    maxRetriesPerRequest: null,
    keepAlive: 5000,
    connectTimeout: CONNECT_MS,
    socketTimeout: SILENCE_MS,
    retryStrategy: () => RECONNECT_MS,
    // The command still fails, so that its caller can name a server that remains a replica.
    reconnectOnError: ({ message }) => DEMOTED.test(message),
  });
  const failure = new Promise<never>((_, reject) =>
    redis.on("error", (error: NodeJS.ErrnoException) => error.code === "ETIMEDOUT" || reject(error)),
  );
  const answer = Promise.race([redis.ping(), failure]);
  try {
    // One timer would expire at once after a pause of this process.
    for (let waited = 0; waited < CONNECT_MS; waited += RECONNECT_MS)
      if ((await orSilence(answer, RECONNECT_MS)) !== undefined) return { bullmq, redis, name };
    throw new Error("it does not answer");
  } catch (error) {
    redis.disconnect();
    throw refusal(name, error);
  }
}

/**
 * Connects to a queue that can take jobs.
 *
 * @throws CallError E0780, E0784
 */
export async function connectForJobs(url: string): Promise<Connection> {
  const connection = await connect(url);
  const reason = await whyNoJobs(connection);
  if (reason !== undefined) {
    connection.redis.disconnect();
    throw queueUnusable(reason, "use a single server, version 5 or newer, that allows scripts, writes and `INFO`");
  }
  void watchConnections(connection);
  return connection;
}

/** Returns the reason why a queue refuses jobs; undefined if it takes them, or does not answer. */
export async function whyNoJobs({ redis, name }: Connection): Promise<string | undefined> {
  try {
    // BullMQ reads the version of the server with `INFO`.
    await orSilence(
      Promise.all([redis.eval(PROBE, 2, "everystep-probe-1", "everystep-probe-2"), redis.info("server")]),
    );
    return undefined;
  } catch (error) {
    return explainReply(name, error);
  }
}

/** Returns undefined for an error that is no answer of the server, such as a lost connection. */
export function explainReply(name: string, error: unknown): string | undefined {
  if (!(error instanceof Error) || error.name !== "ReplyError") return undefined;
  if (/^(CROSSSLOT|MOVED|ASK|CLUSTERDOWN)\b/.test(error.message)) return `the queue ${name} is in cluster mode`;
  // `watchConnections` reports that.
  if (FULL.test(error.message)) return undefined;
  return `the queue ${name} refuses jobs (${error.message.replace(/(, with args| script:).*|\.$/s, "")})`;
}

/**
 * Prints a line when the server begins to refuse connections, also those of other processes. A refused one often gets
 * only a reset, so this reads the count of the server. It ends with the connection.
 */
async function watchConnections({ redis, name }: Connection): Promise<void> {
  for (let before = Infinity; redis.status !== "end"; await setTimeout(ANSWER_MS, undefined, { ref: false })) {
    const stats = await redis.info("stats").catch(() => "");
    const count = Number(/^rejected_connections:(\d+)/m.exec(stats)?.[1] ?? before);
    if (count > before) {
      writeError(`${sanitize(`The queue ${name} refuses further connections; ${MORE_CONNECTIONS}.`)}\n`);
      return;
    }
    before = count;
  }
}

/** BullMQ repeats its warnings about the server, such as about its eviction policy, for each connection. */
function warnOnce(): void {
  const [warn, said] = [console.warn, new Set<unknown>()];
  console.warn = (text: unknown, ...rest: unknown[]): void => {
    if (!said.has(text)) warn(text, ...rest);
    said.add(text);
  };
}

function refusal(name: string, error: unknown): Error {
  const { code, message } = error as NodeJS.ErrnoException;
  const password = "put the password into the URL, or into the variable `REDISCLI_AUTH`";
  if (/^WRONGPASS|invalid password/.test(message)) return queueUnusable(`the queue ${name} refuses the password`);
  if (/^NOAUTH/.test(message)) return queueUnusable(`the queue ${name} needs a password`, password);
  if (FULL.test(message)) return queueUnusable(`the queue ${name} refuses further connections`, MORE_CONNECTIONS);
  if (/DB index|SELECT is not allowed/i.test(message))
    return queueUnusable(`the queue ${name} has no such database`, "remove the number at the end of the URL");
  const schemes = "`rediss://` is for a server with TLS, and `redis://` for one without";
  // A server that has no connection left may reset this one before its answer is read.
  const isReset = code === "ECONNRESET" || code === "EPIPE";
  const hint = /CERT|SIGNATURE/.test(code ?? "")
    ? "name the certificate of its authority in the variable `NODE_EXTRA_CA_CERTS`"
    : `${isReset ? "if it has no connection left, raise its `maxclients`" : "start Valkey or Redis there"}; ${schemes}`;
  // The text of a server may repeat the command that it refuses, with the password.
  const reason = code ?? (/auth|hello/i.test(message) ? "it refuses the login" : message);
  if (error instanceof Error && error.name === "ReplyError")
    return queueUnusable(`the queue ${name} answers: ${reason}`);
  return queueUnusable(`the queue ${name} cannot be reached (${reason})`, hint);
}

/** Returns undefined if there is no answer in time. */
export async function orSilence<T>(answer: Promise<T>, milliseconds = ANSWER_MS): Promise<T | undefined> {
  const timer = new AbortController();
  try {
    return await Promise.race([answer, setTimeout(milliseconds, undefined, { signal: timer.signal })]);
  } finally {
    timer.abort();
  }
}

/** Removes all keys of a run that has ended. It takes several steps, and the jobs could not go on from in between. */
export async function removeKeys({ redis }: Connection, id: string): Promise<void> {
  for await (const keys of redis.scanStream({ match: `everystep-${id}-*`, count: 1000 }))
    if (keys.length > 0) await redis.unlink(keys);
}
