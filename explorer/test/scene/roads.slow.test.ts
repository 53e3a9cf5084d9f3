import { describe, expect, it } from "vitest";
import { axeViolations, chromium, linkTo, openBrowser, poll } from "../open-browser.js";
import { PROJECTOR } from "./first-view.js";

const RELAY = `spec Relay
type P = A | B | C
var got: P -> bool = [A: true, _: false]
var cut: set of set of P = {}
channel inbox: P of P max 2
action Tell(p in P, q in P \\ {p}) { when got[p] and not got[q] and inbox[q] == []  send p to inbox[q] }
action Hear(q in P) { receive p from inbox[q]  when {p, q} not in cut  got[q] := true }
action Storm { when cut == {}  cut := {{A, C}} }
action Calm { when cut != {}  cut := {} }
invariant Secret: not (got[B] and got[C])
`;

describe.skipIf(chromium === undefined)("a road in a game", () => {
  const opened = openBrowser("/", "picture");

  it("is cut and mended by a click", async () => {
    const page = await opened.open(linkTo(RELAY), PROJECTOR);
    const button = (name: string) => page.getByRole("button", { name });
    await button("Scene").click();
    await button("Try to break it").click();
    await button("Cut the road between A and C").click();
    await poll(() => page.locator(".scene .cut").count()).toBe(1);
    await button("Mend the road between A and C").waitFor();
    expect(await page.locator(".target.others").count()).toBe(0);
    expect(await axeViolations(page)).toEqual([]);
    await button("Mend the road between A and C").click();
    await poll(() => page.locator(".scene g.link").count()).toBe(1);
  });
});
