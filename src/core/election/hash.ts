/** SHA-256 of the UTF-8 text, 32 bytes. */
export type Hash = (text: string) => Uint8Array
