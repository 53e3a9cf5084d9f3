import { expect, it } from "vitest";
import { labelMessage } from "../../../../src/check/report/messages/message-label.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";

const record = (fields: Record<string, Datum>): Datum => ({ record: Object.entries(fields) });
const name = (variant: string): Datum => ({ variant });
const variant = (kind: string, fields: Record<string, Datum>): Datum => ({
  variant: kind,
  fields: Object.keys(fields),
  arguments: Object.values(fields),
});

it.each<[string, Datum]>([
  ["retreat", record({ from: 1, order: name("retreat") })],
  ["retreat, from 3", record({ from: 3, order: name("retreat") })],
  ["ask, term 1", record({ term: 1, src: 1, dst: 2, kind: name("ask") })],
  ["Vote term 2, not granted", variant("Vote", { term: 2, granted: false, from: 1, to: 2 })],
  ["Reply, term 1, success", record({ mtype: name("Reply"), mterm: 1, msuccess: true, msource: 1, mdest: 2 })],
  ["min 1, max 2", record({ min: 1, max: 2 })],
  ["old red, new green", record({ old: name("red"), new: name("green") })],
  ["leader Zoe, term 1", record({ leader: name("Zoe"), term: 1 })],
  ["Put key 1, value 2", record({ from: 1, to: 2, body: variant("Put", { key: 1, value: 2 }) })],
  ["Number 1", variant("Number", { n: 1 })],
  ["Decided commit", variant("Decided", { verdict: name("commit") })],
  ["Plan 1, 2", { variant: "Plan", arguments: [1, 2] }],
  ["vector [4]", record({ vector: { function: [[1, 4]] } })],
  ["{from: 1, to: 2}", record({ from: 1, to: 2 })],
  ["7", 7],
])("labels a message from 1 to 2 as %s", (label, message) => {
  expect(labelMessage(message, (end, value) => value === (end === "sender" ? 1 : 2))).toBe(label);
});
