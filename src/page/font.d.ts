/** esbuild puts the bytes of the file in place of the import. */
declare module '*.woff2' {
  const bytes: Uint8Array<ArrayBuffer>
  export default bytes
}
