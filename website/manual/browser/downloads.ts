import "./downloads.css";

/** Puts the site's own address into the command that installs Everystep. Only `npm run site` writes that command. */
export function showDownloadAddress(): void {
  const place = document.querySelector<HTMLElement>("[data-download]");
  if (place === null) return;
  const { protocol, host, pathname } = new URL(place.dataset.download ?? "", location.href);
  // An address may have these signs, but a shell would interpret them.
  const path = pathname.replace(/[!$&'()*,;[\]^|]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
  place.textContent = `${protocol}//${host}${path}`;
}
