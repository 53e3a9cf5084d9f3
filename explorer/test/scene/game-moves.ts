import type { Page } from "playwright-core";
import { expectText, poll, waitForVerdict } from "../open-browser.js";

export const viewport = { width: 960, height: 540 };

export const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
export const expectStanding = (page: Page) => expectText(page, ".game-bar > p");
export const expectWords = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));

/** Clicks these buttons in turn, and waits for the state with this number. */
export async function move(page: Page, state: number, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).first().click();
  await expectWords(page).toMatch(new RegExp(`^(State ${state}|Step ${state} fails):`));
}

/** @param switches the listeners to whom Michael lies, if he has several */
export async function playMichael(page: Page, ...switches: readonly string[]): Promise<void> {
  await waitForVerdict(page);
  await button(page, "Try to break it").click();
  await button(page, /^Choose traitor/).click();
  await button(page, "Michael").click();
  await move(page, 1, /^Steps of Romanos · loyal/);
  await button(page, "Deliver attack from Romanos to Michael").click();
  for (const name of switches) await page.getByRole("group", { name, exact: true }).getByText("retreat").click();
  await move(page, 2, /lies: “he said retreat”/);
  await move(page, 3, "Deliver attack from Romanos to Zoe");
}
