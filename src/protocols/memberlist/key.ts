/** SHA-256 of empty input. */
const FILLER = /* @__PURE__ */ Uint8Array.fromHex('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855')

/** The AES-256 key of a secret as up to MetalLB 0.16.1: its first 32 bytes, padded with the SHA-256 of empty input. */
export function keyOf(secret: Uint8Array): Uint8Array {
  return Uint8Array.from([...secret.subarray(0, 32), ...FILLER]).slice(0, 32)
}
