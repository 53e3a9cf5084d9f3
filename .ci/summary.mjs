// Prints the end of .ci/run from the folder with its reports, and sets its status.
// A stage that fails without a failed test counts as one failure.
import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const [folder] = process.argv.slice(2);
const failures = [];
let passed = 0;

console.log("\n== the stages");
for (const line of readFileSync(join(folder, "stages"), "utf8").trim().split("\n")) {
  const [stage, status, seconds] = line.split(" ");
  const report = join(folder, `${stage}.json`);
  const failedBefore = failures.length;
  if (existsSync(report)) JSON.parse(readFileSync(report, "utf8")).testResults.forEach(countFile);
  if (status !== "0" && failures.length === failedBefore) failures.push(`the stage ${stage}`);
  console.log(`${seconds.padStart(6)} s  ${stage}`);
}

if (failures.length > 0) console.log(`\n== the failures\n${failures.join("\n")}`);
console.log(`\n${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;

function countFile({ name, status, message, assertionResults }) {
  const file = relative(".", name);
  const failed = assertionResults.filter((test) => test.status === "failed");
  passed += assertionResults.filter((test) => test.status === "passed").length;
  for (const test of failed) failures.push(`${file} > ${test.fullName}: ${startOf(test.failureMessages[0])}`);
  if (status === "failed" && failed.length === 0) failures.push(`${file}: ${startOf(message)}`);
}

function startOf(message = "") {
  return message.split("\n")[0].slice(0, 160);
}
