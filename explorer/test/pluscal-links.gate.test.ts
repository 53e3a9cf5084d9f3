import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { linkTo, readLink, type Snapshot } from "../page/session/link.js";

const spec = { file: "A.tla", text: "\\* BEGIN TRANSLATION", model: undefined, constants: {} };
const choiceOf = async (hash: string) => ((await readLink(hash)) as Snapshot).spec.pluscal;

test.each([undefined, "file", "algorithm"] as const)("a link keeps the choice %s", async (pluscal) => {
  const link = await linkTo({ spec: { ...spec, pluscal } }, "file:///index.html");
  expect(await choiceOf(new URL(link).hash)).toBe(pluscal);
});

test("a link of 0.3.0 checks the translation in the file", async () => {
  expect(await choiceOf(`#1.${deflateRawSync(JSON.stringify({ spec })).toString("base64url")}`)).toBe("file");
});
