export function minify(script: string): string;
