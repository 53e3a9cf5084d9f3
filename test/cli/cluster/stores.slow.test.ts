import { randomBytes } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openStore, requireConditionalWrites } from "../../../src/cli/cluster/open-store.js";
import { type Store, StoreError } from "../../../src/features/cluster/store.js";
import { isMissing, type S3Server, startS3 } from "./servers.js";

const bytesOf = (text: string) => new TextEncoder().encode(text);

async function read(store: Store, name: string, range?: { start: number; length: number }) {
  const bytes = await store.get(name, range);
  return bytes && new TextDecoder().decode(bytes);
}

/** `open` returns the store at a place, which is empty at first. */
function keepsTheContract(open: (place: string) => Store): void {
  it("reads files, ranges, and ranges beyond the end", async () => {
    const store = open("ranges");
    await store.put("a/b-1.x", [bytesOf("0123"), bytesOf(""), bytesOf("..456789").subarray(2)]);
    expect(await read(store, "a/b-1.x")).toBe("0123456789");
    for (const start of [0, 3, 9, 10, 11])
      for (const length of [0, 1, 4, 10, 99])
        expect(await read(store, "a/b-1.x", { start, length })).toBe("0123456789".slice(start, start + length));
    expect((await store.get("a/b-1.x", { start: 3, length: 4 }))?.byteOffset).toBe(0);
  });

  it("tells an empty file from a missing one", async () => {
    const store = open("empty");
    await store.put("empty", []);
    for (const range of [undefined, { start: 0, length: 0 }, { start: 0, length: 5 }, { start: 5, length: 5 }]) {
      expect(await read(store, "empty", range)).toBe("");
      expect(await read(store, "missing", range)).toBeUndefined();
      expect(await read(store, "no/folder", range)).toBeUndefined();
    }
  });

  it("keeps the bytes of one of several racing writers", async () => {
    const run = async (race: number) => {
      const texts = Array.from({ length: 3 }, (_, writer) => String(writer).repeat(1000));
      const seen = await Promise.all(
        texts.map(async (text) => {
          const store = open("races");
          await store.create(`race/${race}`, bytesOf(text));
          return read(store, `race/${race}`);
        }),
      );
      expect(new Set(seen).size).toBe(1);
      expect(texts).toContain(seen[0]);
    };
    await Promise.all([1, 2, 3, 4, 5].map(run));
    expect(await open("races").list("")).toHaveLength(5);
  });

  it("passes the test of conditional writes, which leaves nothing", async () => {
    await requireConditionalWrites(open("probe"));
    expect(await open("probe").list("")).toEqual([]);
  });

  it("lists and removes only what is named", async () => {
    const [store, neighbour] = [open("some"), open("some-more")];
    const names = ["out-1/a", "out-1/deep/b", "out-10/a", "run.json"];
    for (const name of names) await store.put(name, [bytesOf(name)]);
    await neighbour.put("run.json", []);
    expect((await store.list("")).sort()).toEqual(names);
    expect((await store.list("out-1/")).sort()).toEqual(["out-1/a", "out-1/deep/b"]);
    expect(await store.list("out-2/")).toEqual([]);
    await store.remove([]);
    await store.remove(["out-1/a", "out-1/deep/b", "out-1/missing", "no/folder"]);
    expect((await store.list("")).sort()).toEqual(["out-10/a", "run.json"]);
    expect(await store.get("out-1/a")).toBeUndefined();
    expect(await neighbour.list("")).toEqual(["run.json"]);
  });

  it("refuses a name that leaves the store", async () => {
    const [store, neighbour, name] = [open("inside"), open("beside"), "a/../../beside/file"];
    await neighbour.put("file", []);
    const acts = [
      store.get(name),
      store.put(`${name}2`, []),
      store.create(`${name}3`, bytesOf("")),
      store.remove([name]),
    ];
    await Promise.all(acts.map((act) => expect(act).rejects.toThrow(StoreError)));
    expect(await neighbour.list("")).toEqual(["file"]);
  });

  it("lists more than 1,000 names", async () => {
    const store = open("many");
    const names = Array.from({ length: 1010 }, (_, at) => `out/${at % 3}/${at}`);
    for (let at = 0; at < names.length; at += 32)
      await Promise.all(names.slice(at, at + 32).map((name) => store.put(name, [])));
    expect((await store.list("out/")).sort()).toEqual(names.toSorted());
    await store.remove(names.slice(0, 50));
    expect((await store.list("")).sort()).toEqual(names.slice(50).sort());
  });

  it("holds 40 MB from shared memory", async () => {
    const store = open("large");
    const bytes = Buffer.from(new SharedArrayBuffer(40e6)).fill(randomBytes(100_003));
    await store.put("large", [bytes.subarray(0, 7), bytes.subarray(7, 25e6), bytes.subarray(25e6)]);
    expect(bytes.equals((await store.get("large")) as Uint8Array)).toBe(true);
    const part = await store.get("large", { start: 4e6 + 1, length: 9e6 });
    expect(bytes.subarray(4e6 + 1, 13e6 + 1).equals(part as Uint8Array)).toBe(true);
  });

  it("works at a place with spaces and marks in its name", async () => {
    const store = open("a b+c&d=é%41(1)'#");
    await store.put("x/y", [bytesOf("z")]);
    expect([await store.list(""), await read(store, "x/y")]).toEqual([["x/y"], "z"]);
  });
}

/** The server starts while the folder is tested. */
let starting: Promise<S3Server> | undefined;
const isSkipped = isMissing("s3");
beforeAll(() => {
  starting = isSkipped ? undefined : startS3();
  starting?.catch(() => undefined);
});
afterAll(async () => (await starting)?.stop());

describe("a store in a folder", () => {
  let root: string;
  beforeAll(() => {
    root = mkdtempSync(join(tmpdir(), "everystep-store-"));
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));
  const open = (place: string) => openStore(join(root, place));

  keepsTheContract(open);

  it("removes folders that become empty, also while another process writes there", async () => {
    const work = async (name: string) => {
      for (let round = 0; round < 30; round++) {
        await open("shared").put(name, []);
        await open("shared").remove([name]);
      }
    };
    await Promise.all([work("a/b/1"), work("a/b/2")]);
    expect(readdirSync(join(root, "shared"))).toEqual([]);
  });

  it("lists nothing behind a symbolic link, unless that is the store itself", async () => {
    await open("target").put("a/file", []);
    await open("linking").put("own", []);
    for (const link of ["linking/id", "alias"]) symlinkSync(join(root, "target"), join(root, link));
    for (const folder of ["id/", "id/a/"]) expect(await open("linking").list(folder)).toEqual([]);
    expect(await open("alias").list("a/")).toEqual(["a/file"]);
  });

  it("says that it cannot be written", async () => {
    writeFileSync(join(root, "file"), "");
    await expect(requireConditionalWrites(open("file"))).rejects.toThrow(/file cannot be written \(ENOTDIR\)$/);
  });
});

describe.skipIf(isSkipped)("a store in SeaweedFS", { concurrent: true }, () => {
  let server: S3Server;
  beforeAll(async () => {
    server = (await starting) as S3Server;
  });

  keepsTheContract((place) => openStore(server.location(place), server.env));

  it.each([
    ["AWS_ACCESS_KEY_ID", "does not know the key in AWS_ACCESS_KEY_ID (InvalidAccessKeyId)"],
    ["AWS_SECRET_ACCESS_KEY", "refuses the key in AWS_SECRET_ACCESS_KEY (SignatureDoesNotMatch)"],
  ])("names a wrong %s", async (variable, clause) => {
    const store = openStore(server.location("a"), { ...server.env, [variable]: "wrong" });
    const error = new StoreError(`the store s3://runs/a ${clause}`);
    await expect(store.get("x")).rejects.toEqual(error);
    await expect(store.put("x", [new Uint8Array(20e6)])).rejects.toEqual(error);
  });

  it("does not take a missing bucket for a missing file", async () => {
    const store = openStore("s3://nowhere/a", server.env);
    await expect(store.get("x")).rejects.toThrow("there is no bucket nowhere");
    await expect(store.list("")).rejects.toThrow("there is no bucket nowhere");
    await expect(store.remove(["x"])).rejects.toThrow("there is no bucket nowhere");
    await expect(requireConditionalWrites(store)).rejects.toThrow(StoreError);
  });
});

it.each(["gs://bucket/a", "https://user:secret@host/a", "file:///a", ""])("%j is no store", (location) => {
  expect(() => openStore(location, {})).toThrow(/^a store is a folder or s3:\/\/bucket\/prefix(, not \w+:\/\/)?$/);
});
