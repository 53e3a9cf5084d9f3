import { describe, expect, it, onTestFinished } from "vitest";
import { chromium, openBrowser, TIMEOUT_MS } from "../open-browser.js";
import { serve } from "../serve.js";
import { UsedProfile } from "./used-profile.js";

describe.skipIf(chromium === undefined)("a used profile", () => {
  const opened = openBrowser("/");

  it("keeps the scripts of a closed tab, but nothing that the tab has stored", async () => {
    const { address, requests, close } = await serve("/", { mayCache: true });
    onTestFinished(close);
    const profile = await UsedProfile.create(opened.browser, address);
    onTestFinished(() => profile.close());
    for (const visit of ["first", "second"]) {
      const page = await profile.newPage();
      page.setDefaultTimeout(TIMEOUT_MS);
      await page.goto(address);
      expect(await page.evaluate("localStorage.length + sessionStorage.length"), visit).toBe(0);
      await page.evaluate(() => {
        sessionStorage.setItem("now", "stored");
        for (const event of ["beforeunload", "visibilitychange", "pagehide"])
          addEventListener(event, () => localStorage.setItem(event, "stored"));
      });
      expect(() => page.clock.install()).toThrow("later tests");
      await profile.clear();
    }
    const scripts = requests.filter((name) => name.endsWith(".js"));
    expect(scripts).not.toEqual([]);
    expect(scripts).toEqual([...new Set(scripts)]);
  });
});
