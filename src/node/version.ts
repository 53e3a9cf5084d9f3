import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { attempt } from "./attempt.js";

function readManifest(): { readonly version: string; readonly bugs?: { readonly url?: string } } {
  return JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
}

export function packageFolder(): string {
  return fileURLToPath(new URL("../../", import.meta.url));
}

export function readVersion(): string {
  return readManifest().version;
}

/** Completes "Please report it …". It never throws, because it runs after a crash. */
export function whereToReport(): string {
  const address = attempt(readManifest)?.bugs?.url;
  return address === undefined ? "where you got everystep" : `at ${address}`;
}
