/*
 * In a new profile, Chromium starts a process, downloads the page and compiles its scripts. That is a quarter of the
 * time of a short test. So a test opens a new tab in a used profile, which keeps only its process and its caches.
 */

import type { Browser, BrowserContext, Page } from "playwright-core";

/** With this flag, all tabs of a profile share one process. */
export const ONE_PROCESS_PER_PROFILE = "--renderer-process-limit=1";

export class UsedProfile {
  /** The address from which a tab has loaded Z3. */
  #solver: string | undefined;

  /** @param keeper an idle tab of the site, which keeps the process alive */
  private constructor(private readonly keeper: Page) {}

  static async create(browser: Browser, address: string): Promise<UsedProfile> {
    const context = await browser.newContext();
    forbidLastingChanges(context);
    const keeper = await context.newPage();
    await keeper.goto(`${address}icon.svg`, { timeout: 0 });
    return new UsedProfile(keeper);
  }

  async newPage(): Promise<Page> {
    const page = await this.keeper.context().newPage();
    page.on("request", (request) => {
      if (request.url().endsWith("/z3.bin")) this.#solver = request.url();
    });
    return page;
  }

  /** Closes the tabs of a test, and deletes their drafts and settings. */
  async clear(): Promise<void> {
    if (this.#solver !== undefined) await this.#keepCompiled(this.#solver);
    for (const page of this.keeper.context().pages()) {
      if (page === this.keeper) continue;
      // The explorer stores its draft as it unloads, and `close` need not wait for that.
      await page.goto("about:blank");
      await page.close();
    }
    await this.keeper.evaluate("localStorage.clear()");
  }

  close(): Promise<void> {
    return this.keeper.context().close();
  }

  /** While a module of WebAssembly is alive, V8 uses its machine code for each module with the same bytes. */
  async #keepCompiled(address: string): Promise<void> {
    await this.keeper.evaluate(`window.z3 ??= fetch(${JSON.stringify(address)})
      .then((response) => response.arrayBuffer())
      .then(WebAssembly.compile)`);
  }
}

function forbidLastingChanges(context: BrowserContext): void {
  const refuse = (): never => {
    throw new Error("This would affect later tests. Use `openInNewProfile`.");
  };
  Object.assign(context, { addInitScript: refuse, grantPermissions: refuse, route: refuse, setOffline: refuse });
  Object.assign(context.clock, { install: refuse, pauseAt: refuse, setFixedTime: refuse, setSystemTime: refuse });
}
