import { signal } from "@preact/signals";
import { readLinkBase } from "../../../src/check/report/formats/html-page.js";
import { readSetting, writeSetting } from "../settings.js";

/** The hosted explorer that copied links point to. If undefined, they point to this page. */
export const linkBase = signal(readLinkBase(readSetting("link-base") ?? ""));

export function setLinkBase(base: string | undefined): void {
  linkBase.value = base;
  writeSetting("link-base", base ?? "");
}
