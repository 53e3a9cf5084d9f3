import { expect, it } from "vitest";
import { filesOf } from "../../scripts/manual/blocks.mjs";
import { check } from "../../src/index.js";
import { textOf } from "../support/models.js";
import { modelOf } from "../support/spec.js";

const files = filesOf(textOf("docs/textbook.md"));

/** The edits that the page describes in words. Its console blocks cover the specs as they stand. */
const EDITS: [file: string, before: string, after: string, verdict: string][] = [
  ["lock.steps", "raise:", "", "holds"],
  ["counter.steps", "inside -= 1", "leave: inside -= 1", "fails"],
  ["flags.steps", "when", "wait: when", "fails"],
  ["broadcast.steps", "send", "tell: send", "fails"],
  ["semaphore.steps", "1..2", "1..3", "fails"],
];

it.each(EDITS)("%s with `%s` changed to `%s` %s", async (file, before, after, verdict) => {
  const parts = files.find(({ name }) => name === file)?.text.split(before) ?? [];
  expect(parts).toHaveLength(2);
  expect(await check(modelOf(parts.join(after)))).toMatchObject({ status: verdict });
});
