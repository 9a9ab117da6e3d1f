/** Decodes the gzipped, base64-encoded text in an element. */
export function readCompressedElement(id: string): Promise<string> {
  const binary = atob(document.getElementById(id)?.textContent ?? "");
  const gzipped = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  return new Response(new Blob([gzipped]).stream().pipeThrough(new DecompressionStream("gzip"))).text();
}
