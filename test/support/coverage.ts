import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { join } from "node:path";
import { afterAll, expect } from "vitest";

/* Writes V8's block coverage of each test file for scripts/coverage.mjs. It starts before the first import of src/. */

async function startSession(): Promise<Session> {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
  return session;
}

// This file runs once for each test file, and a process has one session.
const ofProcess: typeof globalThis & { coverageSession?: Session } = globalThis;
ofProcess.coverageSession ??= await startSession();
const session = ofProcess.coverageSession;
const { testPath } = expect.getState();

afterAll(async () => {
  const { result } = await session.post("Profiler.takePreciseCoverage");
  const scripts = result.filter(({ url }) => url.includes("/.modules/"));
  const path = join(process.env.EVERYSTEP_COVERAGE ?? "", `${randomUUID()}.json`);
  writeFileSync(path, JSON.stringify({ testPath, scripts }));
});
