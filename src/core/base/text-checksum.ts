/** FNV-1a, over UTF-16 code units. Stored links depend on it. */
export function checksum(text: string, basis = 0x811c9dc5): number {
  let sum = basis;
  for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
  return sum >>> 0;
}
