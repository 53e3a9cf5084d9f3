import { expect, it } from "vitest";
import { filesOf } from "../../scripts/manual/blocks.mjs";
import { check, remarksOf } from "../../src/index.js";
import { textOf } from "../support/models.js";
import { modelOf } from "../support/spec.js";

const files = filesOf(textOf("docs/textbook.md"));

/** The verdicts that the page states in words, without a console block. */
const VERDICTS: [file: string, verdict: string, remark?: string][] = [
  ["lock.steps", "fails"],
  ["counter.steps", "holds", "change never visible"],
  ["broadcast.steps", "holds", "no crash within broadcast"],
  ["vectors.steps", "fails"],
  ["semaphore.steps", "holds"],
];

it.each(VERDICTS)("%s %s", async (file, verdict, remark?: string) => {
  const result = await check(modelOf(files.find(({ name }) => name === file)?.text ?? ""));
  expect(result.status).toBe(verdict);
  if (remark !== undefined) expect(remarksOf(result).map(({ code }) => code)).toContain(remark);
});

/** The edits that the page describes in words. */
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
