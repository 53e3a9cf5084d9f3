import { everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

export const module = (name: string, body: string) => `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`;
const files = {
  "a.steps": "spec A\nvar n: 0..1 = 0\ndone when true\nmodel all { }\n",
  "M.tla": module("M", "VARIABLE x\nSpec == x = 0 /\\ [][x' = 1 - x]_x\nZero == x = 0"),
  "M.cfg": "\\* fails Zero\nSPECIFICATION Spec INVARIANT Zero",
  "Stray.tla": "no module",
  "setup.cfg": "[metadata]",
};
export const test = (line: string, more = {}) =>
  everystep(["test", "--workers", "1", ...line.split(" ")], { cwd: folderWith({ ...files, ...more }) });
