import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium } from "playwright-core";

/**
 * Returns the path of Chromium; undefined if it is not installed. `CHROMIUM` names one that is not on the PATH.
 *
 * @throws Error if it is missing and `CI` is set: the tests that need it must not be skipped there
 */
export function findChromium(): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const places = folders.flatMap((folder) =>
    ["chromium", "chromium-browser", "google-chrome"].map((name) => join(folder, name)),
  );
  const found = [process.env.CHROMIUM ?? "", ...places].find((path) => path !== "" && existsSync(path));
  if (found === undefined && process.env.CI) throw new Error("there is no Chromium on the PATH, nor in CHROMIUM");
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

export function launch(executablePath: string): Promise<Browser> {
  const args = ["--disable-gpu", `--disable-features=${DISABLED_FEATURES.join()}`, ...QUIET_FLAGS];
  return chromium.launch({ executablePath, args });
}
