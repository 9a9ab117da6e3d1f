/**
 * Recognizes the starter code and the solutions of earlier releases, which were in JavaScript. Links and saved
 * work still hold them, and the page must not mistake them for a learner's own code.
 */
type Role = "starter" | "solution";

const HASHES_BY_STEP: Readonly<Record<string, Readonly<Record<Role, number>>>> = {
  "1": { starter: 0x153963af, solution: 0xade2d8ef },
  "2": { starter: 0x6b35c8b0, solution: 0x413c5054 },
  "3a": { starter: 0xb5cb3dd3, solution: 0x0149e583 },
  "3b": { starter: 0x1ab85fff, solution: 0x308d5024 },
  "3c": { starter: 0x0798d038, solution: 0x33cebce7 },
  "3d": { starter: 0x1ada9bc0, solution: 0x0617ac14 },
  "3e": { starter: 0xedc72139, solution: 0xbf8a011f },
  "4": { starter: 0xb1cb0cea, solution: 0xe7ce667d },
  "5a": { starter: 0x47c1d2f1, solution: 0x6b5ff285 },
  "5b": { starter: 0x6b5ff285, solution: 0x856fa103 },
  "5c": { starter: 0x856fa103, solution: 0xd0b2468e },
  "6a": { starter: 0xd6534bc9, solution: 0x28c4a45f },
  "6b": { starter: 0x2cd71ce3, solution: 0x29e4a6e5 },
  "6c": { starter: 0x29e4a6e5, solution: 0x891d2022 },
};

export function isReleasedCode(role: Role, stepId: string, code: string): boolean {
  return HASHES_BY_STEP[stepId]?.[role] === hashText(code);
}

const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** FNV-1a, with 32 bits. */
function hashText(text: string): number {
  let hash = FNV_OFFSET_BASIS;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), FNV_PRIME);
  }
  return hash >>> 0;
}
