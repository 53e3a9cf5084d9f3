import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium } from "playwright-core";

/**
 * Returns the path of Chromium; undefined if it is not installed. `CHROMIUM` names one that is not on the PATH.
 *
 * @throws Error if it is missing and `CI` is set: the tests that need it must not be skipped there
 */
export function findChromium(): string | undefined {
  return findBrowser("Chromium", ["chromium", "chromium-browser", "google-chrome"]);
}

/** The same for Firefox and `FIREFOX`. */
export function findFirefox(): string | undefined {
  return findBrowser("Firefox", ["firefox-esr", "firefox"]);
}

function findBrowser(browser: string, programs: readonly string[]): string | undefined {
  const variable = browser.toUpperCase();
  const folders = (process.env.PATH ?? "").split(delimiter);
  const places = folders.flatMap((folder) => programs.map((name) => join(folder, name)));
  const found = [process.env[variable] ?? "", ...places].find((path) => path !== "" && existsSync(path));
  if (found === undefined && process.env.CI) throw new Error(`there is no ${browser} on the PATH, nor in ${variable}`);
  return found;
}

/** Without these, Chromium talks to its maker at each start. */
export const QUIET_FLAGS = [
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

const DISABLED_FEATURES = [
  // Each new profile would load these pages of the address bar, for more than a second of processor time.
  ...["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"],
  // Chromium reads only the last list, so this one has to name what Playwright disables. These contact other hosts:
  ...["AimEnabled", "LensOverlay", "MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints"],
  "PreconnectToSearch",
  // These disturb automation:
  ...["AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose"],
  ...["HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "PaintHolding", "SuppressFullscreenFromUnfocusedView"],
  ...["TcpPortRandomizationWin", "ThirdPartyStoragePartitioning"],
];

/** A page of a test lives for seconds. With these flags, V8 optimises later and collects garbage less often. */
export const FOR_SHORT_VISITS = `--js-flags=${[
  "--invocation-count-for-maglev=10000",
  "--invocation-count-for-turbofan=100000",
  "--wasm-tiering-budget=1000000000",
  "--min-semi-space-size=16",
  "--initial-old-space-size=256",
  "--single-threaded-gc",
].join(" ")}`;

/** The services for drawing and for the network run as threads of the browser. That saves about 5 %. */
export const FEWER_PROCESSES = [
  "--in-process-gpu",
  // This replaces the list of Playwright, so it repeats that. Without the last one, Chromium contacts its maker.
  "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface,SkipListAccountsWithoutGaiaCookies",
];

/** A script that ticks "Open links with the editor". A blank page has no storage. */
export const PREFER_EDITOR = 'try { localStorage.setItem("everystep-first-view", "editor"); } catch {}';

export function launch(executablePath: string, ...flags: readonly string[]): Promise<Browser> {
  const args = ["--disable-gpu", `--disable-features=${DISABLED_FEATURES.join()}`, ...QUIET_FLAGS, ...flags];
  return chromium.launch({ executablePath, args });
}
