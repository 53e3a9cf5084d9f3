import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { inspect } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import { requireConditionalWrites } from "../../../src/cli/cluster/open-store.js";
import { readS3Settings } from "../../../src/cli/cluster/s3-settings.js";
import { S3Store } from "../../../src/cli/cluster/s3-store.js";
import { StoreError } from "../../../src/features/cluster/store.js";
import { s3Variables } from "./servers.js";

type Reply = (response: ServerResponse, request: IncomingMessage, body: Buffer) => void;

const ok =
  (body = "", status = 200, headers = {}): Reply =>
  (response) =>
    response.writeHead(status, headers).end(body);
/** Like S3, it repeats the signed headers. */
const refuse =
  (status: number, code: string, headers = {}, more = ""): Reply =>
  (response, request) =>
    response
      .writeHead(status, headers)
      .end(`<Error><Code>${code}</Code>${more}<Message>${JSON.stringify(request.headers)}</Message></Error>`);
const reset: Reply = (response) => response.destroy();
const silence: Reply = () => {};
const cut: Reply = (response) => response.writeHead(200, { "content-length": 9 }).write("ab", () => response.destroy());
const stall: Reply = (response) => response.writeHead(200, { "content-length": 9 }).write("ab");
const page = (inner: string) => ok(`<ListBucketResult>${inner}</ListBucketResult>\n`);

/** Starts a server that gives these replies in turn, and then repeats the last. */
async function mock(replies: readonly Reply[], timeout = 10_000) {
  const requests: { request: IncomingMessage; body: Buffer }[] = [];
  const server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray());
    (replies[requests.push({ request, body }) - 1] ?? replies.at(-1))?.(response, request, body);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const close = () => void server.close().closeAllConnections();
  onTestFinished(close);
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const settings = readS3Settings("s3://runs/a", { ...s3Variables(endpoint), AWS_SESSION_TOKEN: "made-up-token" });
  return { store: new S3Store(settings, { attempts: 5, pause: 1, timeout }), requests, server, endpoint, close };
}

/** Returns the message of a `StoreError` that shows no key, token or signature. */
async function messageOf(act: () => unknown): Promise<string> {
  const error = await (async () => act())().catch((thrown) => thrown);
  expect(error).toBeInstanceOf(StoreError);
  expect(inspect(error)).not.toMatch(/made-up|Signature=|Credential=/);
  return (error as StoreError).message;
}

describe("a request is repeated", () => {
  it.each([
    ["500", refuse(500, "InternalError")],
    ["a 502 of a proxy", ok("<html>", 502)],
    ["SlowDown", refuse(503, "SlowDown")],
    ["429", ok("", 429)],
    ["RequestTimeout", refuse(400, "RequestTimeout")],
    ["409", refuse(409, "ConditionalRequestConflict")],
    ["a reset", reset],
  ])("after %s", async (_, fault) => {
    const { store, requests } = await mock([fault, fault, refuse(412, "PreconditionFailed")]);
    await store.create("x", Buffer.from("abc"));
    const sent = requests.map(({ request, body }) => [request.url, request.headers["if-none-match"], `${body}`]);
    expect(sent).toEqual(Array(3).fill(["/runs/a/x", "*", "abc"]));
    expect(requests[2]?.request.headers["x-amz-security-token"]).toBe("made-up-token");
  });

  it.each([
    ["a cut body", cut],
    ["a body that stalls", stall],
    ["silence", silence],
    ["a part of the range", ok("c", 206, { "content-range": "bytes 2-2/6" })],
    ["another range", ok("abc", 206, { "content-range": "bytes 0-2/6" })],
  ])("after %s", async (_, fault) => {
    const { store } = await mock([fault, ok("cde", 206, { "content-range": "bytes 2-4/6" })], 400);
    expect(`${await store.get("x", { start: 2, length: 3 })}`).toBe("cde");
  });

  it("until no attempt is left", async () => {
    const { store, requests } = await mock([refuse(503, "SlowDown")]);
    expect(await messageOf(() => store.get("x"))).toBe("the store s3://runs/a keeps failing (SlowDown)");
    expect(requests).toHaveLength(5);
  });

  it("less often if the endpoint has never answered", async () => {
    const { store, requests } = await mock([reset, reset, reset, ok(), reset]);
    await messageOf(() => store.get("x"));
    expect(requests).toHaveLength(3);
    await store.get("x");
    await messageOf(() => store.get("x"));
    expect(requests).toHaveLength(9);
  });
});

describe("an error names its cause and no secret", () => {
  it.each([
    [refuse(404, "NoSuchBucket"), "does not exist: there is no bucket runs (NoSuchBucket)"],
    [ok("<html>", 404), "does not answer like S3: check AWS_ENDPOINT_URL (HTTP 404)"],
    [refuse(403, "AccessDenied"), "denies access: the keys must allow to get, put, delete and list (AccessDenied)"],
    [refuse(403, "SignatureDoesNotMatch"), "refuses the key in AWS_SECRET_ACCESS_KEY"],
    [refuse(400, "ExpiredToken"), "refuses the token in AWS_SESSION_TOKEN"],
    [refuse(403, "RequestTimeTooSkewed"), "the clock of this machine is wrong"],
    [refuse(403, "QuotaExceeded"), "is full (QuotaExceeded)"],
    [refuse(507, "XMinioStorageFull"), "is full"],
    [refuse(501, "NotImplemented"), "such as conditional writes"],
    [refuse(301, "PermanentRedirect", { "x-amz-bucket-region": "eu-west-1" }), "set AWS_REGION to eu-west-1"],
    [refuse(400, "AuthorizationHeaderMalformed", {}, "<Region>eu-west-2</Region>"), "set AWS_REGION to eu-west-2"],
    [refuse(307, "TemporaryRedirect", { location: "/elsewhere" }), "redirects to another address"],
    [refuse(400, "made-up-token", {}, "<Region>made-up-token</Region>"), "(HTTP 400)"],
  ])("%#: $1", async (reply, clause) => {
    const { store, requests } = await mock([reply]);
    const acts = [() => store.get("x"), () => store.put("x", []), () => store.list(""), () => store.remove(["x"])];
    for (const act of acts) expect(await messageOf(act)).toContain(clause);
    expect(requests).toHaveLength(acts.length);
  });

  it("a closed port", async () => {
    const { store, endpoint, close } = await mock([]);
    close();
    const message = `the store s3://runs/a cannot be reached at ${endpoint} (ECONNREFUSED)`;
    expect(await messageOf(() => store.get("x"))).toBe(message);
  });

  it("a server that ignores If-None-Match", async () => {
    let kept: Buffer | undefined;
    const { store } = await mock([
      (response, { method }, body) => {
        if (method !== "GET") kept = method === "PUT" ? body : undefined;
        response.end(method === "GET" ? kept : "");
      },
    ]);
    expect(await messageOf(() => requireConditionalWrites(store))).toContain("does not honour conditional writes");
    expect(kept).toBeUndefined();
  });

  it("a file beyond the limit of one PUT", async () => {
    const { store, requests } = await mock([ok()]);
    const pieces = Array(5 * 1024 + 1).fill(new Uint8Array(2 ** 20));
    expect(await messageOf(() => store.put("x", pieces))).toContain("more than 5 GiB");
    expect(requests).toEqual([]);
  });

  it("a large file that is refused before it is sent", async () => {
    const { store, server } = await mock([]);
    server.on("checkContinue", (request, response) => refuse(403, "QuotaExceeded")(response, request, Buffer.of()));
    expect(await messageOf(() => store.put("x", [new Uint8Array(20e6)]))).toContain("is full");
  });
});

describe("the store", () => {
  it("sends a large file to a server that never says to continue", async () => {
    const { store, server, requests } = await mock([ok()]);
    server.on("checkContinue", (request, response) => server.emit("request", request, response));
    await store.put("x", [new Uint8Array(2e6)]);
    expect(requests.map(({ body }) => body.length)).toEqual([2e6]);
  });

  it("cuts the range out of a whole file", async () => {
    const { store } = await mock([ok("abcdef")]);
    for (const start of [0, 2, 5, 9])
      expect([...((await store.get("x", { start, length: 3 })) ?? [0])]).toEqual([
        ...Buffer.from("abcdef".slice(start, start + 3)),
      ]);
  });

  it("follows tokens through empty and broken pages", async () => {
    const more = "<IsTruncated>true</IsTruncated>";
    const { store, requests } = await mock([
      page(`<Key>a/</Key><Key>a/1</Key>${more}<NextContinuationToken>+/=&amp;&#x41;&#66;</NextContinuationToken>`),
      ok("<ListBucketResult><Key>a/2</Key>"),
      page(more),
      page(`${more}<NextContinuationToken>last</NextContinuationToken>`),
      page("<Key>a/2</Key><IsTruncated>false</IsTruncated>"),
    ]);
    expect(await store.list("")).toEqual(["1", "2"]);
    const tokens = requests.map(({ request }) => request.url?.split("continuation-token=")[1]);
    expect(tokens).toEqual([undefined, ...Array(3).fill("%2B%2F%3D%26AB"), "last"]);
  });

  it("removes at most 16 files at once", async () => {
    let [open, most] = [0, 0];
    const { store, requests } = await mock([
      (response) => {
        most = Math.max(most, ++open);
        setTimeout(() => {
          open--;
          response.writeHead(204).end();
        }, 10);
      },
    ]);
    await store.remove(Array.from({ length: 60 }, (_, at) => `${at}`));
    expect(new Set(requests.map(({ request }) => request.url)).size).toBe(60);
    expect(most).toBeLessThanOrEqual(16);
  });
});

/** These tests make no store, so nothing can be sent. */
describe("the settings", () => {
  const keys = { AWS_ACCESS_KEY_ID: "made-up-user", AWS_SECRET_ACCESS_KEY: "made-up-secret" };

  it.each([
    ["s3://b", {}, "https://b.s3.us-east-1.amazonaws.com"],
    ["s3://b", { AWS_REGION: "", AWS_DEFAULT_REGION: "cn-north-1" }, "https://b.s3.cn-north-1.amazonaws.com.cn"],
    ["s3://b.c", { AWS_REGION: "eu-west-1", AWS_DEFAULT_REGION: "x" }, "https://s3.eu-west-1.amazonaws.com/b.c"],
    ["s3://b", { AWS_ENDPOINT_URL: "http://127.0.0.1:1/s3/" }, "http://127.0.0.1:1/s3/b"],
    ["s3://b", { AWS_ENDPOINT_URL: "x", AWS_ENDPOINT_URL_S3: "http://127.0.0.1:2" }, "http://127.0.0.1:2/b"],
  ])("of %s with %j give %s", (location, variables, url) => {
    expect(readS3Settings(location, { ...keys, ...variables }).url).toBe(url);
  });

  it("have one prefix for each place", () => {
    const prefixes = ["", "/", "/a/b", "//a//b/"].map((path) => readS3Settings(`s3://b${path}`, keys).prefix);
    expect(prefixes).toEqual(["", "", "a/b/", "a/b/"]);
  });

  it.each([
    ["s3://", {}, "s3://bucket/prefix"],
    ["s3://made-up-user:made-up/secret@b/a", {}, "s3://bucket/prefix"],
    ["s3://b/../c", {}, "`..`"],
    ["s3://b", { AWS_SECRET_ACCESS_KEY: "" }, "needs its keys"],
    ["s3://b", { AWS_SESSION_TOKEN: "made-up\ntoken" }, "AWS_SESSION_TOKEN is not one line"],
    ["s3://b", { AWS_REGION: "made-up/" }, "AWS_REGION is not"],
    ["s3://b", { AWS_ENDPOINT_URL: "http://made-up:made-up@127.0.0.1" }, "without a user, password"],
    ["s3://b", { AWS_ENDPOINT_URL: "127.0.0.1:1" }, "AWS_ENDPOINT_URL is not an http://"],
    ["s3://b", { AWS_ENDPOINT_URL: "http://127.0.0.1:made-up" }, "is not an http://"],
  ])("of %s with %j are refused", async (location, variables, clause) => {
    expect(await messageOf(() => readS3Settings(location, { ...keys, ...variables }))).toContain(clause);
  });
});
