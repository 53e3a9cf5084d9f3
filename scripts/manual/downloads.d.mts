export function offerDownloads(site: URL, version: string): void;
