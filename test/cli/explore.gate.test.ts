import { spawn } from "node:child_process";
import { mkdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { text as textOf } from "node:stream/consumers";
import { describe, expect, it, onTestFinished } from "vitest";
import { FollowedSpec } from "../../src/cli/explorer-spec.js";
import { servePage } from "../../src/cli/page-server.js";
import { builtCommand, everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

needs("explorer", "manual", "page");

const get = (address: URL, options: object = {}): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    request(address, options, resolve).on("error", reject).end();
  });

async function server() {
  const folder = temporaryFolder();
  mkdirSync(join(folder, "site/assets"), { recursive: true });
  writeFileSync(join(folder, "secret.txt"), "secret");
  writeFileSync(join(folder, "site/index.html"), "<!doctype html>");
  writeFileSync(join(folder, "site/assets/a.js"), "1");
  mkdirSync(join(folder, "site/manual"));
  for (const name of ["index.html", "a.json", "a.png", "a.webp"]) writeFileSync(join(folder, "site/manual", name), "1");
  const page = await servePage(join(folder, "site"));
  onTestFinished(page.close);
  return { page, address: new URL(page.address), site: join(folder, "site") };
}

const plain = "text/plain; charset=utf-8";

describe("the server of `everystep explore`", () => {
  it.each([
    ["/", {}, 200, "text/html; charset=utf-8"],
    ["/assets/a.js", {}, 200, "text/javascript; charset=utf-8"],
    ["/assets/a.js?x", {}, 200, "text/javascript; charset=utf-8"],
    ["/manual/", {}, 200, "text/html; charset=utf-8"],
    ["/manual", {}, 302, undefined],
    ["/manual/a.json", {}, 200, "application/json"],
    ["/manual/a.png", {}, 200, "image/png"],
    ["/manual/a.webp", {}, 200, "image/webp"],
    ["/assets", {}, 404, plain],
    ["/../secret.txt", {}, 404, plain],
    ["/..%2fsecret.txt", {}, 404, plain],
    ["//secret.txt", {}, 404, plain],
    ["/", { method: "POST" }, 405, plain],
    ["/", { method: "HEAD" }, 200, "text/html; charset=utf-8"],
    ["/live", { method: "HEAD" }, 200, "text/event-stream"],
    ["/", { headers: { host: "localhost:8080" } }, 200, "text/html; charset=utf-8"],
    ["/", { headers: { host: "LOCALHOST" } }, 200, "text/html; charset=utf-8"],
    ["/", { headers: { host: "localhost.example.com:8080" } }, 421, plain],
    ["/", { headers: { host: "example.com" } }, 421, plain],
    ["/live", { headers: { host: "127.0.0.1.example.com" } }, 421, plain],
  ])("answers %s %j with %i", async (path, options, status, type) => {
    const { address } = await server();
    const { statusCode, headers } = await get(address, { path, ...options });
    expect([statusCode, headers["content-type"]]).toEqual([status, type]);
    expect(headers["access-control-allow-origin"]).toBeUndefined();
  });

  it("serves the installed Z3 with its licence, and no other file of that package", async () => {
    const { address } = await server();
    const script = await get(address, { path: "/z3/z3.js" });
    expect(script.headers["content-type"]).toContain("text/javascript");
    expect(await textOf(script)).toMatch(/export default initZ3;\n$/);
    const { headers } = await get(address, { path: "/z3/z3.bin", method: "HEAD" });
    expect(Number(headers["content-length"])).toBe(statSync("node_modules/z3-solver/build/z3-built.wasm").size);
    expect(await textOf(await get(address, { path: "/z3/LICENSE.txt" }))).toContain("MIT");
    expect((await get(address, { path: "/z3/node.js" })).statusCode).toBe(404);
  });

  it("listens on the loopback interface, and answers to its name", async () => {
    const { address } = await server();
    expect(address.hostname).toBe("127.0.0.1");
    expect((await get(address, { headers: { host: `localhost:${address.port}` } })).statusCode).toBe(200);
  });

  it("says why it refuses a name", async () => {
    const { address } = await server();
    expect(await textOf(await get(address, { headers: { host: "example.com" } }))).toContain("localhost");
  });

  it("goes on while the site is built anew", async () => {
    const { address, site } = await server();
    const statusOf = async (path: string) => (await get(address, { path })).statusCode;
    rmSync(site, { recursive: true });
    expect([await statusOf("/"), await statusOf("/b.js")]).toEqual([404, 404]);
    mkdirSync(site);
    writeFileSync(join(site, "b.js"), "2");
    expect(await statusOf("/b.js")).toBe(200);
  });

  it("sends the latest spec to every page, on one line", async () => {
    const { page, address } = await server();
    page.send({ text: "old" });
    page.send({ text: "two\nlines" });
    const response = await get(address, { path: "/live" });
    const [first] = await response.take(1).toArray();
    expect(String(first)).toBe('data: {"text":"two\\nlines"}\n\n');
  });
});

describe("a spec that is followed", () => {
  const spec = (condition: string) =>
    `spec A\nvar x: 0..2 = 0\naction Up { when x < 2 x := x + 1 }\ndone when ${condition}\nrefines B from "b.steps"\n`;
  const refined = "spec B\nvar x: 0..2 = 0\naction Up { when x < 2 x := x + 1 }\ndone when x == 2\n";

  it("is sent if it or a file that it refines changes", () => {
    const folder = temporaryFolder();
    const [a, b] = [join(folder, "a.steps"), join(folder, "b.steps")];
    writeFileSync(a, spec("x == 2"));
    const followed = new FollowedSpec(a, { model: "m", constants: { N: "3" } });
    const base = { file: "a.steps", model: "m", constants: { N: "3" } };
    expect(followed.readIfChanged()).toEqual({ ...base, text: spec("x == 2"), files: {} });
    expect(followed.readIfChanged()).toBeUndefined();
    writeFileSync(b, refined);
    expect(followed.readIfChanged()).toEqual({ ...base, text: spec("x == 2"), files: { "b.steps": refined } });
    // Many editors write a new file and rename it.
    writeFileSync(join(folder, "new"), spec("x > 1"));
    renameSync(join(folder, "new"), a);
    expect(followed.readIfChanged()?.text).toBe(spec("x > 1"));
    expect(followed.readIfChanged()).toBeUndefined();
  });

  it("has its path from the folder of `--root`", () => {
    const folder = temporaryFolder();
    mkdirSync(join(folder, "specs"));
    writeFileSync(join(folder, "specs/a.steps"), spec("x == 2").replace("b.steps", "../b.steps"));
    writeFileSync(join(folder, "b.steps"), refined);
    const followed = new FollowedSpec(join(folder, "specs/a.steps"), { root: folder });
    expect(followed.readIfChanged()).toMatchObject({ file: "specs/a.steps", files: { "b.steps": refined } });
  });
});

describe("everystep explore", () => {
  it("serves the front page without a file", async () => {
    const command = spawn(process.execPath, [builtCommand(), "explore", "--no-open"]);
    onTestFinished(() => void command.kill());
    const address = new URL(String(await command.stdout.take(1).toArray()).trim());
    expect(address.href).toBe(`${address.origin}/`);
    expect(await textOf(await get(address))).toContain("Everystep is a model checker");
  });

  it("refuses an option for a spec without a file", () => {
    const stderr = expect.stringContaining("option '--model' needs the argument 'file'");
    expect(everystep(["explore", "--no-open", "--model", "two"])).toMatchObject({ status: 2, stderr });
  });

  it("serves the page on the given port, if that is free, until Ctrl-C", async () => {
    const other = await server();
    const args = ["explore", "--no-open", "examples/01-counter.steps", "--port", other.address.port];
    expect(everystep(args)).toMatchObject({ status: 2, stderr: expect.stringContaining("E0743") });
    other.page.close();
    const command = spawn(process.execPath, [builtCommand(), ...args]);
    const [first] = await command.stdout.take(1).toArray();
    const address = new URL(String(first).trim());
    expect(address.port).toBe(other.address.port);
    expect(await textOf(await get(address))).toContain("<title>Everystep</title>");
    const ended = new Promise((resolve) => command.on("exit", resolve));
    command.kill("SIGINT");
    expect(await ended).toBe(0);
  });
});
