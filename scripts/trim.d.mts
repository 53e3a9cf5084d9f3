export function trimLibrary(dist: string): void;
export function minify(script: string): string;
