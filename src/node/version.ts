import { readFileSync } from "node:fs";

export function readVersion(): string {
  const { version: text }: { version: string } = JSON.parse(
    readFileSync(new URL("../../package.json", import.meta.url), "utf8"),
  );
  return text;
}
