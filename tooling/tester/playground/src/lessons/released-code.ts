/**
 * Recognizes the starter code and the solutions of earlier releases. Links and saved work still hold them,
 * and the page must not mistake them for a user's own code.
 */
type Role = "starter" | "solution";

/**
 * Hashes of each step's released code, oldest first. The oldest is the JavaScript version. If a starter was
 * identical to a solution, its hash appears only under `solution`.
 */
const HASHES_BY_STEP: Readonly<Record<string, Readonly<Record<Role, readonly number[]>>>> = {
  "1": { starter: [0x153963af, 0x95ed0035], solution: [0xade2d8ef, 0x8d03faf4] },
  "2": { starter: [0x6b35c8b0, 0x5fa543d4], solution: [0x413c5054, 0xc01fa94f] },
  "3a": { starter: [0xb5cb3dd3, 0x9f8bf88a], solution: [0x0149e583, 0xecc4ef93] },
  "3b": { starter: [0x1ab85fff, 0x49474881], solution: [0x308d5024, 0x96bda25a] },
  "3c": { starter: [0x0798d038, 0x05f1ad5e], solution: [0x33cebce7, 0x713fbbc6, 0x2baf2681] },
  "3d": { starter: [0x1ada9bc0, 0x6caac4f8], solution: [0x0617ac14, 0x3b7d0b3f, 0x954e9f8a] },
  "3e": { starter: [0xedc72139, 0xa1d84d3c], solution: [0xbf8a011f, 0xa41d6045, 0xaea402ef] },
  "4": { starter: [0xb1cb0cea, 0x67f43f83], solution: [0xe7ce667d, 0x42b64638, 0xccd50892] },
  "5a": { starter: [0x47c1d2f1, 0xf02c481f], solution: [0x6b5ff285, 0x513d998a] },
  "5b": { starter: [0x6b5ff285, 0xb6215f53], solution: [0x856fa103, 0x08ac3e55, 0x808a5650, 0x42c3a301] },
  "5c": {
    starter: [0x856fa103, 0x75cbbad4, 0x01e5c72d],
    solution: [0xd0b2468e, 0x1b416543, 0xfcf787d5, 0xa44aea94],
  },
  "6a": { starter: [0xd6534bc9, 0xe6ecab51], solution: [0x28c4a45f, 0x262863e0] },
  "6b": { starter: [0x2cd71ce3, 0x7aba1161], solution: [0x29e4a6e5, 0x3fad592d, 0x4eef84b8] },
  "6c": { starter: [0x29e4a6e5, 0x951c8802], solution: [0x891d2022, 0x6f9648fc, 0x89812bfd] },
};

export function isReleasedCode(role: Role, stepId: string, code: string): boolean {
  return HASHES_BY_STEP[stepId]?.[role].includes(hashText(code)) ?? false;
}

const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** FNV-1a, with 32 bits. */
export function hashText(text: string): number {
  let hash = FNV_OFFSET_BASIS;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), FNV_PRIME);
  }
  return hash >>> 0;
}
