import { expect, test } from "vitest";
import { present } from "../../../src/base/present.js";
import { check } from "../../../src/check/check.js";
import { compile } from "../../../src/steps/compile.js";
import { ReadyThreads } from "../../support/threads.js";
import { comparable, modelOf } from "../../tla/packed/modules.js";
import { checkArchived, POST, POST_CONFIG, WORDS } from "./archived.js";

test.each([
  ["TLA+", () => modelOf(POST, `${POST_CONFIG} VIEW Seen`)],
  [".steps", () => present(compile(WORDS, { name: "words.steps" }).model)],
])("two workers that drop their values give the result of one: %s", async (_, model) => {
  const threads = new ReadyThreads();
  const packed = { workers: 2, threads, sizes: { wave: 64, records: 4096, wide: 8 } };
  const result = await checkArchived(model(), [5, 6], packed, { continue: true }).finally(() => threads.end());
  expect(threads.started).toBe(1);
  expect(comparable(result)).toEqual(comparable(await check(model(), { continue: true })));
});
