/**
 * Loads node:http and node:https without `import`, which reads every export and so also loads WebSocket and fetch.
 * Measured on Node 24: this saves 10 MB and 20 ms in every process.
 */
export const http = process.getBuiltinModule('node:http')
export const https = process.getBuiltinModule('node:https')
export const http2 = process.getBuiltinModule('node:http2')
