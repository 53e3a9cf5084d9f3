import { type Browser, launch } from "puppeteer-core";

/* Playwright needs a Firefox of its own. Puppeteer drives an installed one, by WebDriver BiDi. */

/** Puppeteer turns off updates, health reports and safe browsing. These are the other background connections. */
const QUIET_PREFERENCES = {
  "app.normandy.enabled": false,
  "browser.region.network.url": "",
  "browser.region.update.enabled": false,
  "datareporting.usage.uploadEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.systemAddon.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disablePrefetch": true,
  "network.trr.mode": 5,
  "telemetry.fog.test.localhost_port": -1,
  "toolkit.telemetry.enabled": false,
  "toolkit.telemetry.unified": false,
};

/** @param server the address of the test's own server. As the proxy, it gets any request for another host. */
export function launchFirefox(executablePath: string, server: string): Promise<Browser> {
  const { hostname, port } = new URL(server);
  const extraPrefsFirefox = {
    ...QUIET_PREFERENCES,
    "network.proxy.type": 1,
    "network.proxy.http": hostname,
    "network.proxy.http_port": Number(port),
    "network.proxy.ssl": hostname,
    "network.proxy.ssl_port": Number(port),
    "network.proxy.failover_direct": false,
    "network.proxy.allow_bypass": false,
  };
  // Without this variable, a released Firefox ignores that Puppeteer turns off its remote settings.
  const env = { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" };
  return launch({ browser: "firefox", executablePath, extraPrefsFirefox, env, timeout: 0, protocolTimeout: 0 });
}
