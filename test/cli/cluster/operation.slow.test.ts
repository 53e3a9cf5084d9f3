import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { builtCommand, needs, root } from "../../support/command.js";
import {
  expectEnded,
  expectIncomplete,
  expectWholeGrid,
  LONG_LEASE,
  type Running,
  resultOf,
  Site,
  until,
} from "./processes.js";
import { isMissing, type QueueServer, startQueue, startS3 } from "./servers.js";

needs("command", "library", "validators");

const PASSWORD = "made-up/p@ssword";

const TOKENS = `---- MODULE Tokens ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Node
VARIABLE log
Init == log = [n \\in Node |-> <<>>]
Next == \\E n \\in Node, word \\in {"get", "put"}: Len(log[n]) < 2 /\\ log' = [log EXCEPT ![n] = Append(@, word)]
Short == \\A n \\in Node: Len(log[n]) <= 2
Same == Permutations(Node)
====
`;
const TOKENS_CFG = "INIT Init NEXT Next CONSTANT Node = {a, b, c} SYMMETRY Same INVARIANT Short CHECK_DEADLOCK FALSE\n";

/** Its error may depend on the order of the values, so a second search visits all states. */
const LOGS = `
spec Logs
type A = symmetric 3
var log: A -> seq of 0..1 max 2 = [i in A: []]
action Write(i in A) { when len(log[i]) < 2  log[i] := append(log[i], 0) }
done when true
invariant I: exists i in A: last(log[i]) == 0
`;

async function expectRefused(running: Running, message: RegExp): Promise<void> {
  const { status, stdout, stderr } = await running.ended;
  expect({ status, output: stdout + stderr }).toEqual({ status: 2, output: expect.stringMatching(message) });
}

function expectNoSecret(site: Site, texts: readonly string[], ...secrets: string[]): void {
  const all = [...texts, ...site.processes.flatMap(({ stdout, stderr }) => [stdout, stderr])].join("\n");
  for (const secret of secrets.flatMap((each) => [each, encodeURIComponent(each)])) expect(all).not.toContain(secret);
}

async function keysOf(url: string, pattern: string): Promise<string[]> {
  const redis = new Redis(url);
  return redis.keys(pattern).finally(() => redis.disconnect());
}

describe.skipIf(isMissing("queue"))("a cluster", () => {
  let queue: QueueServer;
  beforeAll(async () => {
    queue = await startQueue({ password: PASSWORD });
  });
  afterAll(() => queue?.stop());

  it("is interrupted, stopped, continued and removed, and refuses another search", async (context) => {
    const site = new Site(context, queue.url);
    mkdirSync(site.path("store/notes"), { recursive: true });
    writeFileSync(site.path("store/notes/a.txt"), "mine");
    site.closeGates(5, 10);
    const first = site.check("grid.steps", "--progress");
    await first.says(/No worker is running .* everystep worker --cluster redis:\/\/127.0.0.1:\d+ --store store\n/);
    const worker = site.worker(LONG_LEASE);
    await first.says(/^20 states, depth 4, 1 worker, /m);
    await site.at(5, () => first.signal("SIGINT"));
    expect(await resultOf(first, 3)).toMatchObject({ status: "incomplete", cut: { kind: "interrupted" } });
    expect(first.stderr).toContain("The workers go on, and the same command attaches again.");

    await until(() => site.hasFault("at-10"));
    const [timed, watching] = [site.check("grid.steps", "--time", "1s"), site.check()];
    expect(await resultOf(timed, 3)).toMatchObject({ status: "incomplete", cut: { kind: "time" } });
    await watching.says(/Attached/);
    await site.everystep("cluster", "stop", "--store", "store").ended;
    await expectEnded([worker], "The search was stopped.\n");
    await expectIncomplete(watching, /^the search was stopped$/);
    site.removeFault("gate-10");

    const before = site.stored();
    writeFileSync(site.path("other.steps"), readFileSync(site.path("grid.steps"), "utf8").replace("3 * N", "N"));
    await Promise.all([
      expectRefused(site.check("other.steps"), /E0782.*has a search of another spec/s),
      expectRefused(site.check("grid.steps", "--const", "N=3"), /E0782.*of another model/s),
      expectRefused(site.check("grid.steps", "--max-depth", "3"), /E0782.*--max-depth/s),
    ]);
    expect(site.stored()).toEqual(before);

    const next = site.worker(LONG_LEASE);
    await expectWholeGrid(site.check("grid.steps", "--out", "grid.run"));
    await expectEnded([next]);
    expect((await site.everystep("trace", "grid.run").ended).stdout).toContain(
      "729 states, 2,673 transitions, depth 25",
    );
    const stored = site.stored();
    expect(Object.keys(stored).filter((path) => path.includes("/out-"))).toEqual([]);
    expectNoSecret(site, [...Object.values(before), ...Object.values(stored)], PASSWORD);

    const id = site.searchPath("").split("/").at(-2);
    const removed = await site.everystep("cluster", "remove", "--store", "store", "--cluster", queue.url).ended;
    expect(removed).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Removed \d+ files.\n$/) });
    expect(site.stored()).toEqual({ [site.path("store/notes/a.txt")]: "mine" });
    expect(await keysOf(queue.url, `*${id}*`)).toEqual([]);
  });

  it("does not say that workers go on if there is none", async (context) => {
    const check = new Site(context, queue.url).check("grid.steps", "--time", "1s");
    expect(await resultOf(check, 3)).toMatchObject({ cut: { kind: "time" } });
    expect(check.stderr).toContain("attaches again. To remove it: everystep cluster remove --store store\n");
    expect(check.stderr).not.toContain("workers go on");
  });

  it("searches a TLA+ module up to symmetry, through a queue with TLS", async (context) => {
    const own = await startQueue({ password: PASSWORD, tls: true });
    context.onTestFinished(() => own.stop());
    const site = new Site(context, own.url.replace(/:[^:]*@/, ""));
    writeFileSync(site.path("Tokens.tla"), TOKENS);
    writeFileSync(site.path("Tokens.cfg"), TOKENS_CFG);
    await expectRefused(site.worker(), /E0780.*SELF_SIGNED.*NODE_EXTRA_CA_CERTS/s);
    site.env = { NODE_EXTRA_CA_CERTS: own.caFile ?? "", REDISCLI_AUTH: PASSWORD };
    const worker = site.worker(LONG_LEASE, "--workers", "2");
    const { counts, symmetry } = await resultOf(site.check("Tokens.tla"), 0);
    // Multisets of three of the seven logs.
    expect(counts.states).toBe(84);
    expect(await resultOf(site.everystep("check", "Tokens.tla", "-f", "json"), 0)).toMatchObject({ counts, symmetry });
    await expectEnded([worker]);
    expectNoSecret(site, Object.values(site.stored()), PASSWORD);
  });

  it("searches again without symmetry if an error needs it", async (context) => {
    const site = new Site(context, queue.url);
    writeFileSync(site.path("logs.steps"), LOGS);
    const worker = site.worker(LONG_LEASE);
    const { counts, symmetry } = await resultOf(site.check("logs.steps", "--continue"), 1);
    expect([counts.states, symmetry.unreduced]).toEqual([27, expect.stringContaining("last(log[i])")]);
    expect(existsSync(site.searchPath("../search-1"))).toBe(true);
    await expectEnded([worker]);
  });

  it.skipIf(isMissing("s3"))("searches with a store in S3, although a worker is killed", async (context) => {
    const s3 = await startS3();
    context.onTestFinished(() => s3.stop());
    const site = new Site(context, queue.url);
    [site.env, site.store] = [s3.env, s3.location("grid")];
    const [killed, other] = [site.worker(), site.worker()];
    const check = site.check();
    await killed.says(/Takes/);
    await killed.kill();
    await expectWholeGrid(check);
    await expectEnded([other]);
    const remove = () => site.everystep("cluster", "remove", "--store", site.store);
    expect((await remove().ended).status).toBe(0);
    await expectRefused(remove(), /E0781: the store s3:\S+ has no search/);
    expectNoSecret(site, [], PASSWORD, s3.env.AWS_SECRET_ACCESS_KEY ?? "");
  });

  it("says if the queue is missing, or the password is wrong or missing", async (context) => {
    const gone = await startQueue();
    await gone.stop();
    const silent = createServer((socket) => socket.on("error", () => undefined).resume()).listen(0, "127.0.0.1");
    context.onTestFinished(() => void silent.close());
    await once(silent, "listening");
    const cases = [
      [`redis://127.0.0.1:${(silent.address() as AddressInfo).port}`, /E0780.*it does not answer/s],
      [gone.url.replace("//", "//:wrong-secret@"), /E0780.*cannot be reached \(ECONNREFUSED\)/s],
      [queue.url.replace(/:[^:]*@/, ":wrong-secret@"), /E0780.*refuses the password/s],
      [queue.url.replace(/:[^:]*@/, ""), /E0780.*needs a password/s],
      [`${queue.url}/99`, /E0780.*has no such database\nhint: remove the number/s],
    ] as const;
    for (const [url, message] of cases) {
      const site = new Site(context, url);
      await Promise.all([site.check(), site.worker()].map((each) => expectRefused(each, message)));
      expectNoSecret(site, [], "wrong-secret");
      expect(existsSync(site.path("store"))).toBe(false);
    }
    const mistyped = new Site(context, "").everystep("check", "grid.steps", "--clustr=redis://me:wrong@secret@host");
    await expectRefused(mistyped, /'--clustr=redis:\/\/host'/);
    const misplaced = new Site(context, "").everystep("check", "redis://me:wrong-secret@host");
    await expectRefused(misplaced, /there is no file `redis:\/\/host`/);
  });

  it("needs its packages, and a check without it loads none of them", async (context) => {
    const site = new Site(context, queue.url);
    cpSync(`${root}dist/cli`, site.path("dist/cli"), { recursive: true });
    cpSync(`${root}package.json`, site.path("package.json"));
    for (const name of ["node", "check/report", "core/report"])
      cpSync(`${root}dist/${name}`, site.path("dist", name), { recursive: true });
    const check = (...flags: string[]) =>
      site.start([process.execPath, "dist/cli/main.js", "check", "grid.steps", "-f", "json", ...flags], {
        NODE_PATH: "",
      });
    const { bullmq, ioredis } = JSON.parse(readFileSync(`${root}package.json`, "utf8")).devDependencies;
    const tested = `npm install bullmq@${bullmq} ioredis@${ioredis}`;
    await expectRefused(check("--cluster", queue.url, "--store", "store"), new RegExp(`E0784.*${tested}`, "s"));
    for (const page of ["cluster", "errors/E0784"])
      expect(readFileSync(`${root}docs/${page}.md`, "utf8")).toContain(tested);
    for (const name of ["bullmq", "ioredis"]) {
      mkdirSync(site.path("node_modules", name), { recursive: true });
      writeFileSync(site.path("node_modules", name, "index.js"), "process.exit(99);");
    }
    await expectWholeGrid(check());
    for (const [bullmq, ioredis, message] of [
      ["5.81.6", "5.11.1", /E0784.*`bullmq` 6.0 or newer, but 5.81.6/],
      ["10.0.0", "4.28.5", /E0784.*`ioredis` 5.4.1 or newer, but 4.28.5/],
    ] as const) {
      for (const [name, version] of Object.entries({ bullmq, ioredis }))
        writeFileSync(site.path("node_modules", name, "package.json"), JSON.stringify({ version }));
      await expectRefused(check("--cluster", queue.url, "--store", "store"), message);
    }
  });

  it.for([
    [true, ["cluster", "addslotsrange", "0", "16383"], /E0780.*is in cluster mode/],
    [false, ["config", "set", "min-replicas-to-write", "1"], /E0780.*refuses jobs \(.*NOREPLICAS/],
    [false, ["acl", "setuser", "default", "-@scripting"], /E0780.*refuses jobs \(NOPERM/],
    [false, ["acl", "setuser", "default", "-@dangerous"], /E0780.*refuses jobs \(NOPERM.*'info/],
  ] as const)(
    "refuses a queue that answers but takes no jobs: %s, %j",
    async ([isCluster, command, message], context) => {
      const own = await startQueue({ isCluster });
      context.onTestFinished(() => own.stop());
      const redis = new Redis(own.url);
      await redis.call(command[0], ...command.slice(1)).finally(() => redis.disconnect());
      const site = new Site(context, own.url);
      await Promise.all([site.check(), site.worker()].map((each) => expectRefused(each, message)));
      expect(existsSync(site.path("store"))).toBe(false);
    },
  );

  it("warns once about the eviction policy", async (context) => {
    const own = await startQueue();
    context.onTestFinished(() => own.stop());
    const redis = new Redis(own.url);
    await redis.config("SET", "maxmemory-policy", "allkeys-lru").finally(() => redis.disconnect());
    const site = new Site(context, own.url);
    const both = [site.worker(LONG_LEASE), site.check("grid.steps", "--const", "N=1")];
    for (const each of both) expect((await each.ended).stderr.match(/Eviction policy/g)).toHaveLength(1);
  });

  it("runs the examples in the help of its commands", async (context) => {
    const site = new Site(context, queue.url);
    const examplesOf = async (command: string): Promise<string[][]> => {
      const { stdout } = await site.everystep(command, "--help").ended;
      const lines = stdout.match(/(?<=^ {2}\$ everystep ).*/gm) ?? [];
      return lines.map((line) => line.replace(/rediss?:\S+/, queue.url).split(" "));
    };
    site.store = "states";
    const [worker = []] = await examplesOf("worker");
    const running = site.everystep(...worker);
    await expectWholeGrid(site.check("grid.steps", "--const", "N=1"), 1);
    await expectEnded([running]);
    for (const example of await examplesOf("cluster")) expect((await site.everystep(...example).ended).status).toBe(0);
    expect(site.stored()).toEqual({});
  });

  it("runs the commands of its page in the manual", async (context) => {
    const page = readFileSync(`${root}docs/cluster.md`, "utf8");
    const [onOneMachine = "", forSlurm = ""] = [...page.matchAll(/^```sh\n(.*?)^```$/gms)].map(([, text]) => text);
    // The page gives a pod the worker of Slurm.
    const forKubernetes = /^srun npx everystep (.*) &$/m.exec(forSlurm)?.[1]?.split(" ") ?? [];
    const own = await startQueue();
    context.onTestFinished(() => own.stop());
    const site = new Site(context, own.url);
    symlinkSync(`${root}specs`, site.path("specs"));
    // The packages and the queue are there already, and Slurm has one machine.
    const programs = { npm: ":", "redis-server": ":", srun: 'exec "$@"', npx: 'shift; exec node "$EVERYSTEP" "$@"' };
    for (const [name, text] of Object.entries(programs))
      writeFileSync(site.path(name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    const env = {
      PATH: `${site.folder}:${process.env.PATH}`,
      EVERYSTEP: builtCommand(),
      QUEUE: own.url,
      STORE: "store",
    };
    const play = (script: string) => site.start(["bash", "-ec", `trap 'kill $(jobs -p)' ERR\n${script}`], env).ended;
    const first = await play(onOneMachine.replace(/rediss?:\S+/g, own.url));
    expect(first, first.stderr).toMatchObject({ status: 0, stdout: expect.stringMatching(/Holds.*Removed/s) });
    const pod = site.everystep(
      ...forKubernetes.map((word) => ({ '"$QUEUE"': own.url, '"$STORE"': "store" })[word] ?? word),
    );
    await pod.says(/Waits for a search/);
    const second = await play(
      forSlurm.replace("big.steps", "specs/conformance/twophase.steps").replace(/--machines .*/, ""),
    );
    expect(second, second.stderr).toMatchObject({ status: 0, stdout: expect.stringContaining("80 states") });
    await expectEnded([pod]);
  });
});
