/* Real servers for the tests, on free ports of loopback and in temporary folders. */
import { execFileSync, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { AwsClient } from "aws4fetch";

const HOST = "127.0.0.1";
const PROGRAMS = { queue: ["redis-server", "valkey-server"], s3: ["weed"] };

export interface QueueServer {
  /** With the password, if there is one. */
  readonly url: string;
  readonly port: number;
  /** With TLS: the certificate that a client has to trust, for example through `NODE_EXTRA_CA_CERTS`. */
  readonly caFile?: string;
  kill(): Promise<void>;
  /** Kills the server if it runs, and starts an empty one on the same port. */
  restart(): Promise<void>;
  stop(): Promise<void>;
}

export interface S3Server {
  location(prefix: string): string;
  /** Sets every variable that the store reads, so that none is inherited. */
  readonly env: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

/** For `describe.skipIf`. Prints what is missing. In CI it is false, so that starting the server fails the tests. */
export function isMissing(server: keyof typeof PROGRAMS): boolean {
  if (process.env.CI || findProgram(server) !== undefined) return false;
  process.stderr.write(`Tests are skipped: ${missingProgram(server)}.\n`);
  return true;
}

interface QueueOptions {
  readonly password?: string;
  readonly tls?: boolean;
  readonly isCluster?: boolean;
}

export async function startQueue({ password, tls, isCluster }: QueueOptions = {}): Promise<QueueServer> {
  const program = requireProgram("queue");
  const folder = mkdtempSync(join(tmpdir(), "everystep-queue-"));
  const port = await freePort();
  const options = {
    bind: HOST,
    save: "",
    appendonly: "no",
    "maxmemory-policy": "noeviction",
    ...(password === undefined ? {} : { requirepass: password }),
    ...(isCluster ? { "cluster-enabled": "yes", "cluster-port": await freePort() } : {}),
    ...(tls ? { port: 0, "tls-port": port, "tls-auth-clients": "no", ...makeCertificate(folder) } : { port }),
  };
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const start = () => startServer(program, args, folder, (log) => log.includes("Ready to accept connections"));
  let kill = await start().catch(removeAndThrow(folder));
  const user = password === undefined ? "" : `:${encodeURIComponent(password)}@`;
  return {
    url: `${tls ? "rediss" : "redis"}://${user}${HOST}:${port}`,
    port,
    ...(tls ? { caFile: join(folder, "certificate.pem") } : {}),
    kill: () => kill(),
    async restart() {
      await kill();
      kill = await start();
    },
    async stop() {
      await kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** One address for several queues, as managed services have. `moveTo` affects only new connections. */
export async function startRelay(first: QueueServer) {
  let target = first.port;
  const server = createServer((client) => {
    const queue = connect(target, HOST);
    client.pipe(queue).pipe(client);
    client.on("error", () => {}).on("close", () => queue.destroy());
    queue.on("error", () => {}).on("close", () => client.destroy());
  });
  const port = await freePort();
  await new Promise<void>((resolve) => server.listen(port, HOST, resolve));
  return {
    url: `redis://${HOST}:${port}`,
    moveTo(queue: QueueServer): void {
      target = queue.port;
    },
    stop: () => void server.close(),
  };
}

/** Starts SeaweedFS with one bucket. The keys in `env` cannot create another. */
export async function startS3(): Promise<S3Server> {
  const program = requireProgram("s3");
  const folder = mkdtempSync(join(tmpdir(), "everystep-s3-"));
  const identity = (name: string, actions: readonly string[]) => ({
    name,
    credentials: [{ accessKey: `made-up-${name}`, secretKey: `made-up-secret-of-${name}` }],
    actions,
  });
  const identities = [identity("owner", ["Admin"]), identity("user", ["Read", "Write", "List"])];
  writeFileSync(join(folder, "keys.json"), JSON.stringify({ identities }));
  const options: Record<string, string | number | boolean> = {
    dir: folder,
    ip: HOST,
    "ip.bind": HOST,
    "master.telemetry": false,
    "master.peers": "none",
    "master.volumeSizeLimitMB": 4096,
    "volume.max": 32,
    "volume.minFreeSpace": "100MiB",
    filer: true,
    "filer.localSocket": join(folder, "filer.sock"),
    s3: true,
    "s3.config": join(folder, "keys.json"),
    "s3.iam": false,
    "s3.localSocket": join(folder, "s3.sock"),
    "s3.port.iceberg": 0,
  };
  const parts = ["master", "volume", "filer", "s3"];
  for (const part of parts) for (const name of [`${part}.port`, `${part}.port.grpc`]) options[name] = await freePort();
  const args = ["server", ...Object.entries(options).map(([name, value]) => `-${name}=${value}`)];
  const endpoint = `http://${HOST}:${options["s3.port"]}`;
  const kill = await startServer(program, args, folder, () => makeBucket(`${endpoint}/runs`)).catch(
    removeAndThrow(folder),
  );
  return {
    location: (prefix) => `s3://runs/${prefix}`,
    env: s3Variables(endpoint),
    async stop() {
      await kill();
      // No option moves these sockets into the folder.
      for (const part of parts)
        rmSync(join(tmpdir(), `seaweedfs-${part}-grpc-${options[`${part}.port.grpc`]}.sock`), { force: true });
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export function s3Variables(endpoint: string): Record<string, string> {
  return {
    AWS_ENDPOINT_URL_S3: endpoint,
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: "made-up-user",
    AWS_SECRET_ACCESS_KEY: "made-up-secret-of-user",
    AWS_SESSION_TOKEN: "",
    AWS_REGION: "us-east-1",
    AWS_DEFAULT_REGION: "us-east-1",
  };
}

/** True once the bucket has taken two files. SeaweedFS 4.18 takes one at once, and no other in its first 15 s. */
async function makeBucket(url: string): Promise<boolean> {
  const keys = { accessKeyId: "made-up-owner", secretAccessKey: "made-up-secret-of-owner" };
  const client = new AwsClient({ ...keys, service: "s3", region: "us-east-1", retries: 0 });
  const send = async (path: string, init: RequestInit) => {
    const response = await client.fetch(url + path, {
      ...init,
      redirect: "error",
      signal: AbortSignal.timeout(30_000),
    });
    await response.arrayBuffer();
    return response.ok;
  };
  try {
    await send("", { method: "PUT" });
    const write = () => send("/ready", { method: "PUT", body: "ready" });
    return (await write()) && (await write()) && (await send("/ready", { method: "DELETE" }));
  } catch {
    return false;
  }
}

function makeCertificate(folder: string): Record<string, string> {
  const [certificate, key] = [join(folder, "certificate.pem"), join(folder, "key.pem")];
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2".split(" ");
  const subject = ["-subj", `/CN=${HOST}`, "-addext", `subjectAltName=IP:${HOST}`];
  execFileSync("openssl", [...request, ...subject, "-keyout", key, "-out", certificate], { stdio: "pipe" });
  return { "tls-cert-file": certificate, "tls-key-file": key };
}

/** Returns a function that kills the server and waits for its end. The server inherits no variable. */
async function startServer(
  program: string,
  args: readonly string[],
  folder: string,
  isReady: (log: string) => boolean | Promise<boolean>,
): Promise<() => Promise<void>> {
  const child = spawn(program, args, { cwd: folder, env: { HOME: folder }, stdio: ["ignore", "pipe", "pipe"] });
  let log = "";
  const note = (text: unknown) => {
    log = `${log}${text}`.slice(-8000);
  };
  child.on("error", note);
  for (const stream of [child.stdout, child.stderr]) stream.on("data", note);
  const signal = () => void child.kill("SIGKILL");
  process.on("exit", signal);
  const ended = new Promise((resolve) => child.once("close", resolve));
  const kill = async () => {
    process.off("exit", signal);
    signal();
    await ended;
  };
  for (const deadline = Date.now() + 60_000; !(await isReady(log)); await sleep(25)) {
    if (child.exitCode === null && child.signalCode === null && Date.now() < deadline) continue;
    await kill();
    throw new Error(`${program} did not start:\n${log}`);
  }
  return kill;
}

const givenPorts = new Set<number>();

/** Returns a port below those that the system gives to clients, so that none takes it while its server is down. */
async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(10_000, 32_768);
    const isFree = await new Promise<boolean>((resolve) => {
      const server = createServer().once("error", () => resolve(false));
      server.listen(port, HOST, () => server.close(() => resolve(true)));
    });
    if (!isFree || givenPorts.has(port)) continue;
    givenPorts.add(port);
    return port;
  }
}

function removeAndThrow(folder: string): (error: unknown) => never {
  return (error) => {
    rmSync(folder, { recursive: true, force: true });
    throw error;
  };
}

function findProgram(server: keyof typeof PROGRAMS): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return PROGRAMS[server].flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
}

function requireProgram(server: keyof typeof PROGRAMS): string {
  const program = findProgram(server);
  if (program === undefined) throw new Error(missingProgram(server));
  return program;
}

function missingProgram(server: keyof typeof PROGRAMS): string {
  return `${PROGRAMS[server].join(" or ")} is not on the PATH`;
}
