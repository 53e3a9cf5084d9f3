import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { UNDECODABLE } from "../../src/core/base/source.js";
import { decodeForEditing, decodeStream } from "../../src/node/decode-text.js";
import { readSpec, readText } from "../../src/node/files.js";
import { builtCommand, everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

const latin = (text: string) => Buffer.from(text, "latin1");
const little = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");
const big = (text: string) => little(text).swap16();
const marked = (text: string) => Buffer.from(`\ufeff${text}`);
const fileWith = (name: string, bytes: Buffer) => join(folderWith({ [name]: bytes }), name);

async function streamed(bytes: Buffer): Promise<string> {
  let text = "";
  for await (const piece of decodeStream(Array.from(bytes, (byte) => Uint8Array.of(byte)))) text += piece;
  return text;
}

describe("a text", () => {
  it.each([(text: string) => Buffer.from(text), marked, little, big])("is the same in encoding %#", async (encode) => {
    for (const text of ["", "a", "é 𝑥 \ufffd\r\n"]) {
      const bytes = encode(text);
      const edited = decodeForEditing(bytes, "a");
      expect([readText(fileWith("a", bytes)), await streamed(bytes), edited.text]).toEqual([text, text, text]);
      expect(edited.encode(`${text}ü`)).toEqual(encode(`${text}ü`));
    }
  });

  it.each([
    [latin("ab\xe9c"), "UTF-8", 2],
    [Buffer.concat([marked("\ufffd"), latin("\xe9")]), "UTF-8", 6],
    [little("a\ud800b"), "UTF-16", 4],
    [big("a\udc00b"), "UTF-16", 4],
    [little("ab").subarray(0, -1), "UTF-16", 4],
  ])("with invalid bytes has a message with their place: %#", async (bytes, encoding, offset) => {
    expect(() => readText(fileWith("a", bytes))).toThrow(`is not ${encoding}: the byte at offset ${offset} `);
    expect(await streamed(bytes)).toContain(UNDECODABLE);
  });

  it("may end with a NUL only in UTF-16", () => {
    expect(readText(fileWith("a", little("a\0")))).toBe("a\0");
    expect(() => readText(fileWith("a", latin("a\0")))).toThrow("NUL bytes");
  });

  it("of TLA+ may have invalid bytes before a quote", () => {
    expect(readSpec(fileWith("A.tla", latin('(* \xe9 *) "\xe9"')))).toBe(`(* \ufffd *) "${UNDECODABLE}"`);
    expect(readSpec(fileWith("A.tla", little('(* \ud800 *) "\ud800"')))).toBe(`(* \ufffd *) "${UNDECODABLE}"`);
  });

  it("keeps all bytes of a code page when it is edited, also after a mark", () => {
    const all = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
    for (const bytes of [all, Buffer.concat([marked(""), all])]) {
      const { text, encode } = decodeForEditing(bytes, "a");
      expect([text.length, encode(text)]).toEqual([256, bytes]);
    }
  });
});

describe("Latin-1", () => {
  const files = {
    "A.tla": '---- MODULE A ----\nVARIABLE s\nInit == s = "a"\nSet == s\' = "é"\nNext == Set\n====\n',
    "A.cfg": "INIT Init NEXT Next",
  };
  const message = (place: string) => `error E0705: ${place} has a byte that is not part of any character`;

  it.each([
    ['{"action": "Set", "note": "\xe9"}\n', undefined],
    ['{"action": "Set"}\n{"state": {"s": "\xe9"}}\n', "line 2 of a.log"],
    ['{"#meta": {"by": "\xe9"}, "states": [{"s": "a"}]}', undefined],
    ['{"states": [{"s": "a"}, {"s": "\xe9"}]}', "state 1 of a.log"],
  ])("in a log is refused where it is compared: %#", (log, place) => {
    const cwd = folderWith({ ...files, "a.log": latin(log) });
    const { status, stderr } = everystep(["conform", "A.tla", "a.log", "--ignore", "note"], { cwd });
    expect([status, stderr.split("\n")[0]]).toEqual(place === undefined ? [0, ""] : [2, message(place)]);
  });

  it("in the input of `step` is refused outside a comment", () => {
    const input = latin("expect not s // \xe9\nexpect \xe9\n");
    const cwd = folderWith({ "a.steps": "spec A\nvar s: bool = false\naction Set { s := not s }\n" });
    const options = { cwd, input, encoding: "utf8" } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [builtCommand(), "step", "a.steps"], options);
    expect([status, stdout]).toEqual([2, expect.stringMatching(/\/\/ \ufffd\nAs expected.\n$/)]);
    expect(stderr).toContain(message("line 2 of the input"));
  });
});
